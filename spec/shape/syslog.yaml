shapes:
  - name: SyslogRecord
    title: The syslog record
    doc: "What a SYSLOG codec reads and writes: the parts of one message of RFC 5424. It also reads the older form of RFC 3164. Its schema may declare any of these fields with exactly these types."
    fields:
      - {name: facility, type: U8, doc: "Facility, 0 to 23."}
      - {name: severity, type: U8, doc: "Severity, 0 to 7."}
      - {name: version, type: U16, doc: "Version of the protocol; 1 for RFC 5424, and 0 for the older form, which is written as 1."}
      - {name: timestamp, type: DATETIME, nullable: true, doc: "When the event happened, by the sender's clock."}
      - {name: hostname, type: STRING, nullable: true, doc: "Host of the sender."}
      - {name: app_name, type: STRING, nullable: true, doc: "Program of the sender."}
      - {name: proc_id, type: STRING, nullable: true, doc: "Process of the sender."}
      - {name: msg_id, type: STRING, nullable: true, doc: "Kind of the message."}
      - {name: structured_data, type: STRING, nullable: true, doc: "Structured elements in the text form of RFC 5424."}
      - {name: message, type: STRING, nullable: true, doc: "Free text."}
