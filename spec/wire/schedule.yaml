package: record
roots: [DomainSchedule]
enums:
  - name: DomainStatus
    doc: Lifecycle of a domain.
    values:
      - {name: CREATED, doc: Never started.}
      - {name: RUNNING, doc: Its graph executes.}
      - {name: STOPPED, doc: Its graph is passive.}
structs:
  - name: DomainClock
    doc: |
      The clock of a running paced domain: domain time is Logical plus Rate times the UTC that has
      passed since Wall. All parts are nanoseconds.
    fields:
      - {name: Period, type: i64, doc: Domain time between ticks; above 0.}
      - {name: Skew, type: i64, doc: How far from a tick an event may be.}
      - {name: Wall, type: i64, doc: UTC instant of START.}
      - {name: Logical, type: i64, doc: "Domain time at Wall, which is the first tick."}
      - {name: Rate, type: f64, doc: Speed; finite and above 0.}
  - name: SourceOrigin
    doc: Where the sources begin whose offsets the domain owns. Offsets from before it do not count.
    fields:
      - {name: Version, type: u64, doc: Start version of the START AT that set it.}
      - {name: At, type: "?i64", doc: "UTC nanoseconds; absent for what arrives from that START on."}
  - name: Reset
    doc: One RESET WASM PROCESSOR STATE.
    fields:
      - {name: Number, type: u64, doc: "Grows with each, also across a DROP of the processor."}
      - {name: Branch, type: bytes, doc: SHA-256 of the canonical text of a key; empty for all branches.}
      - {name: StartVersion, type: u64, doc: That of the execution which carries it out.}
  - name: SourceRewind
    doc: One REWIND INGESTOR.
    fields:
      - {name: Number, type: u64, doc: "Grows with each, also across a DROP of the ingestor."}
      - {name: At, type: "?i64", doc: "UTC nanoseconds of TO; absent for all data."}
      - {name: StartVersion, type: u64, doc: That of the domain at the statement. A START AT with a higher one came later.}
  - name: ScheduledNode
    doc: Where one node of the graph runs.
    fields:
      - {name: Key, type: model.Key, doc: The node.}
      - {name: Primary, type: string, doc: Owning cluster node; empty when every live node runs it.}
      - {name: Replicas, type: "[]string", doc: Cluster nodes that hold copies of its state; never the primary.}
      - {name: EveryNode, type: bool, doc: Whether it runs on every live node.}
      - {name: Former, type: "[]string", doc: Cluster nodes from which it was taken over. State under its name on any other node belongs to a dropped namesake.}
      - {name: Listeners, type: "[]string", doc: "The cluster nodes that run it when every live node does; empty while only one is live."}
      - {name: Failovers, type: u64, doc: "How often it has lost its owner. A move that counts here waits for no pause."}
      - {name: Recoveries, type: u64, doc: Those of the failovers after which it goes on with a copy of its state.}
      - {name: Resets, type: "[]Reset", doc: "The latest resets of a WASM processor, in order. Whoever owns it carries out those that its state has not had."}
      - {name: Rewind, type: "?SourceRewind", doc: "The latest rewind of an ingestor. Whoever owns it carries it out, unless its offsets have had it."}
  - name: DomainSchedule
    doc: |
      The committed schedule of a domain: the only durable definition from which execution
      revisions are derived.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Status, type: DomainStatus, doc: Its lifecycle.}
      - {name: StartVersion, type: u64, doc: Number of START statements that took effect; tells executions apart.}
      - {name: Clock, type: "?DomainClock", doc: Set while a paced domain runs.}
      - {name: Origin, type: "?SourceOrigin", doc: Set by the last START AT.}
      - {name: Models, type: "[]model.Model", doc: "Every model of the domain, by kind and name."}
      - {name: Nodes, type: "[]ScheduledNode", doc: "Every node of the models, by kind and name."}
      - {name: Resumes, type: u64, doc: That of the domain.}
