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
  - name: RefusedRecord
    title: The refused record
    doc: "What ON GENERAL ERROR SEND TO reads in the scope error, beside the fields of the structured message error. The three forms of the payload are SENSITIVE if a field of the codec's schema is."
    fields:
      - {name: payload, type: STRING, doc: "The record as text; bytes that are not UTF-8 become U+FFFD."}
      - {name: payload_base64, type: STRING, doc: "The exact bytes in standard Base64."}
      - {name: bytes, type: U8, list: true, doc: "The exact bytes."}
      - {name: source, type: STRING, doc: "System and place, such as ENDPOINT /orders, KAFKA orders or NATS orders.new."}
      - {name: reason, type: STRING, doc: "Why the record was refused, without a value of it."}
      - {name: partition, type: I32, nullable: true, doc: "Partition of a Kafka record."}
      - {name: offset, type: I64, nullable: true, doc: "Offset of a Kafka record."}
