machine: connection
doc: The connection of an emitter or client ingestor to its external system, as DESCRIBE shows it.
initial: CONNECTING
states:
  - {name: CONNECTING, doc: "The client is being instantiated or the first connection is being made."}
  - {name: READY, doc: "Records flow."}
  - {name: BACKING_OFF, doc: "A transient error is shown; the next attempt waits for its backoff."}
  - {name: RETRYING, doc: "Another attempt runs; the transient error stays visible."}
  - {name: DRAINING, doc: "No new record is taken; what was taken is being confirmed."}
  - {name: CLOSED, terminal: true, doc: "The connection is closed and its task has ended."}
events:
  - {name: CONNECTED, doc: "The external system answers and what is needed exists."}
  - {name: FAILED, doc: "An infrastructure failure, or something that must exist does not."}
  - {name: BACKOFF_ELAPSED, doc: "The backoff ends; it doubles up to its maximum."}
  - {name: DRAIN, doc: "A stop, pause or handoff asks to finish what was taken."}
  - {name: CLOSED, doc: "Everything taken is confirmed or negatively acknowledged, and the client is closed."}
transitions:
  - {from: [CONNECTING, RETRYING], event: CONNECTED, to: READY, effect: "transient error and backoff cleared"}
  - {from: [CONNECTING, READY, RETRYING], event: FAILED, to: BACKING_OFF, effect: "transient error and backoff shown"}
  - {from: [BACKING_OFF], event: BACKOFF_ELAPSED, to: RETRYING}
  - {from: [CONNECTING, READY, BACKING_OFF, RETRYING], event: DRAIN, to: DRAINING, basis: [CP-376]}
  - {from: [DRAINING], event: FAILED, to: SAME, effect: "what remains is negatively acknowledged", basis: [CP-380]}
  - {from: [DRAINING], event: CLOSED, to: CLOSED, basis: [CP-377]}
