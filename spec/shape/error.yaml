shapes:
  - name: ErrorRecord
    title: The structured message error
    doc: "What an error route reads in the scope error: one failed message."
    fields:
      - {name: reference, type: STRING, doc: "Identity of the error, a UUIDv7; reports of the node name it too."}
      - {name: code, type: STRING, doc: "Stable code of what failed."}
      - {name: message, type: STRING, doc: "Text for people, without a value of the message."}
      - {name: operation, type: STRING, doc: "Step of the node in which the message failed."}
      - {name: operation_index, type: U32, nullable: true, doc: "Position among the operations of one kind, from 0."}
      - {name: fields, type: STRING, list: true, doc: "Paths of the fields that were read or written."}
      - {name: occurred_at, type: DATETIME, doc: "When the message failed."}
