# What a client must know of a session besides spec/wire/session.fbs. The server takes these figures from
# generated/protocol, and page.md.tmpl quotes them.
figures:
  - {name: LoginSeconds, value: 10, doc: "The time from the start of a stream to Welcome or Refused."}
  - {name: LoginFrameBytes, value: 16384, doc: "The size of the first frame."}
  - {name: AnswerDivisor, value: 4, doc: "The divisor of the idle timeout that gives the time to answer a probe. The rest is the silence before the probe."}
  - {name: PingDivisor, value: 4, doc: "The divisor of that silence that gives the least time between two pings of a client."}
  - {name: UnansweredPings, value: 16, doc: "The number of Ping frames of a session whose Pong may wait to be sent."}
  - {name: PipesPerPeer, value: 8, doc: "The number of sessions that a node passes on to one other node."}
  - {name: SessionHandles, value: 32, doc: "The number of producers that a session may have, and likewise of consumers."}
  - {name: CreditBatches, value: 1024, doc: "The largest credit of a handle in batches."}
  - {name: SessionCreditBytes, value: 33554432, doc: "The credit of all producers of a session, and likewise of its consumers."}
  - {name: NodeCreditBytes, value: 134217728, doc: "The credit of all producers of a node, and likewise of its consumers."}
  - {name: SubmissionRows, value: 65536, doc: "The number of rows that a submitted batch may have."}
  - {name: SubmissionFrameBytes, value: 4194304, doc: "The size of the frame of a submitted batch, unless the limit of all frames is lower."}
  - {name: IngestorLogs, value: 1024, doc: "The number of logs of an ingestor that have had a producer within a day."}
  - {name: KeptVerdicts, value: 1024, doc: "The number of verdicts that a consumer can repeat."}
  - {name: WaitingBytes, value: 134217728, doc: "The size of the batches that wait for consumers on a node, from which emitters hold their relays back."}

# The Arrow type of each NSPL type. A test of runtime/columnar holds the
# engine to it.
arrow:
  - {nspl: U8, arrow: uint8}
  - {nspl: I8, arrow: int8}
  - {nspl: U16, arrow: uint16}
  - {nspl: I16, arrow: int16}
  - {nspl: U32, arrow: uint32}
  - {nspl: I32, arrow: int32}
  - {nspl: U64, arrow: uint64}
  - {nspl: I64, arrow: int64}
  - {nspl: F32, arrow: float32}
  - {nspl: F64, arrow: float64, note: NaN and infinities can occur in both float types}
  - {nspl: BOOL, arrow: bool}
  - {nspl: STRING, arrow: utf8, note: offsets of 32 bits}
  - {nspl: DATETIME, arrow: "timestamp[ns, tz=+00:00]", note: "a JavaScript number cannot hold it; read the 64 bits"}
  - {nspl: "ARRAY<I64, 3>", arrow: "fixed_size_list<item: int64>[3]", note: "further dimensions nest, the first outermost"}
  - {nspl: "VEC<I64>", arrow: "list<item: int64>", note: elements are never null}

# What a client sends for the statements of class CLIENT. Empty: it needs no server.
statements:
  USE: SelectDomain
  LIST DOMAINS: ListDomains
  UPLOAD RESOURCE: BeginUpload
  BACKUP: BeginBackup
  RESTORE: BeginRestore
  DESCRIBE BACKUP: ""
