machine: domain
doc: The replicated status of a domain. Starting and stopping are not statuses of their own - START and STOP answer only when every node has finished, and until then their command execution is applying.
initial: STOPPED
states:
  - {name: STOPPED, doc: "Passive - models are inspectable, nothing takes or moves records."}
  - {name: RUNNING, doc: "Sources, tasks and clock run."}
  - {name: PAUSED, doc: "A running domain whose intake is held for a DOMAIN_PAUSE alteration or a backup cut."}
events:
  - {name: START, doc: "START is recorded."}
  - {name: STOP, doc: "STOP is recorded."}
  - {name: PAUSE, doc: "A pause of the whole domain engages."}
  - {name: RESUME, doc: "The pause ends, with the new graph or the old one."}
  - {name: RECOVER, doc: "A process takes the domain up from its stored status."}
transitions:
  - {from: [STOPPED], event: START, to: RUNNING, effect: "new start version; materialized relay state cleared", basis: [EP-062]}
  - {from: [RUNNING], event: STOP, to: STOPPED, effect: "sources and tasks end, clock discarded, persisted state kept"}
  - {from: [RUNNING], event: PAUSE, to: PAUSED, effect: "intake and generators held, attached work drains", basis: [CP-256, CP-293]}
  - {from: [PAUSED], event: RESUME, to: RUNNING, basis: [CP-414, CP-294]}
  - {from: [STOPPED, RUNNING, PAUSED], event: RECOVER, to: SAME, effect: "passive surfaces or the running execution are rebuilt", basis: [EP-129]}
