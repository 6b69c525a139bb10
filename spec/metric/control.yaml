area: control_plane
doc: Sessions, commands, consensus and storage.
families:
  - {name: sessions, type: watched, doc: "Open sessions"}
  - {name: session_requests_total, type: counter, label_set: Class, doc: "Finished requests by failure class"}
  - {name: session_request_seconds, type: histogram, buckets: [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 30, 60], doc: "Time from the arrival of a request to its result"}
  - {name: connections_refused_total, type: counter, label_set: Door, doc: "Connections that a listener ended to keep its bounds"}
  - {name: streams_refused_total, type: counter, label_set: Door, doc: "Streams that did not become sessions, and request bodies that were ended for their rate or compression"}
  - {name: session_events_dropped_total, type: counter, doc: "Notices discarded for slow clients, and rows that DROPPING or stalled subscriptions lost"}
  - {name: authentication_failures_total, type: counter, doc: "Refused authentications"}
  - {name: permission_denied_total, type: counter, doc: "Requests of sessions that were refused for a missing right"}
  - {name: audit_write_failures_total, type: counter, doc: "Audit lines that could not be written to their file and went to standard error"}
  - {name: commands_total, type: counter, label_set: Disposition, doc: "Executions of ordered commands by how they ended on this node", basis: [CC-157]}
  - {name: command_seconds, type: histogram, buckets: [0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 10, 30, 60], doc: "Time from the start of an execution to its terminal result, waits for locks included"}
  - {name: command_history, type: watched, doc: "Executions in the command history", basis: [CC-026]}
  - {name: transactions_live, type: watched, doc: "OPEN and COMMITTING transactions", basis: [CP-186]}
  - {name: changes_total, type: counter, label_set: Level, doc: "Applied changes by executed quiesce level", basis: [CP-223]}
  - {name: drain_seconds, type: histogram, label_set: Level, buckets: [0.001, 0.01, 0.1, 0.5, 1, 5, 10, 30, 60], doc: "Time a pause needed to drain"}
  - {name: domain_applied_revision, type: gauge, label_set: Domain, doc: "Cluster revision that the node applied for a domain"}
  - {name: domain_running, type: gauge, label_set: Domain, doc: "1 while the domain runs"}
  - {name: raft_leader, type: watched, doc: "1 while the node leads"}
  - {name: raft_term, type: watched, doc: "Current term"}
  - {name: raft_committed_index, type: watched, doc: "Last committed log entry"}
  - {name: raft_applied_index, type: watched, doc: "Last log entry applied durably"}
  - {name: raft_proposals_total, type: counter, label_set: Outcome, doc: "Changes proposed on this node by outcome"}
  - {name: raft_proposal_seconds, type: histogram, buckets: [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5], doc: "Time from a proposal to its durable application or its refusal"}
  - {name: raft_snapshots_total, type: counter, doc: "Log compactions to a snapshot"}
  - {name: store_sync_seconds, type: histogram, buckets: [0.0005, 0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1], doc: "Time of one synced write of the log"}
  - {name: store_healthy, type: watched, doc: "1 while the directories of the store are in place, are writable and have room; at 0 changes are refused"}
  - {name: store_size_bytes, type: watched, doc: "Bytes of all files below the store's directory"}
