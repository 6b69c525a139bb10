machine: delivery
doc: One batch on its way to another node, as its sender sees it.
basis: [IC-256, IC-266]
initial: OPENING
states:
  - {name: OPENING, doc: "A stream is leased and the receiver is asked for capacity."}
  - {name: SENDING, doc: "Capacity is granted; the body flows."}
  - {name: RECEIVED, doc: "The receiving process has the whole body."}
  - {name: ADMITTED, doc: "The runtime accepted the batch; the channel is free and attached rows are awaited."}
  - {name: SETTLED, terminal: true, doc: "Nothing is awaited any more."}
  - {name: REFUSED, terminal: true, doc: "Never admitted, and never will be; every row failed."}
  - {name: INDETERMINATE, terminal: true, doc: "The receiver's process ended; every row failed, and the batch may have been admitted."}
events:
  - {name: GRANTED, doc: "The receiver reserved everything the batch needs."}
  - {name: CONFIRMED, doc: "The receiver has the body."}
  - {name: ADMITTED, doc: "The terminal admission outcome, or what reconciliation tells."}
  - {name: UNKNOWN, doc: "After a lost connection the same process says that it has no such body."}
  - {name: REFUSED, doc: "A refusal, a fence, or a cancellation that won."}
  - {name: ROWS_SETTLED, doc: "The last attached row has its outcome, or there is none."}
  - {name: SILENT, doc: "Fifteen passes without a report about an admitted batch."}
  - {name: EPOCH_CHANGED, doc: "The receiver is another process."}
transitions:
  - {from: [OPENING], event: GRANTED, to: SENDING, basis: [IC-259, IC-262]}
  - {from: [SENDING], event: CONFIRMED, to: RECEIVED, basis: [IC-266]}
  - {from: [OPENING, SENDING, RECEIVED], event: UNKNOWN, to: OPENING, effect: "sent again under the same identity", basis: [IC-334]}
  - {from: [OPENING], event: CONFIRMED, to: RECEIVED, effect: "told by reconciliation; nothing is sent again", basis: [IC-334]}
  - {from: [OPENING, SENDING, RECEIVED], event: ADMITTED, to: ADMITTED, effect: "the channel takes its next batch", basis: [IC-272, IC-344]}
  - {from: [OPENING, SENDING, RECEIVED], event: REFUSED, to: REFUSED, effect: "every row fails", basis: [IC-270, IC-310, IC-343]}
  - {from: [OPENING, SENDING, RECEIVED], event: EPOCH_CHANGED, to: INDETERMINATE, effect: "every row fails; the next batch opens a new channel", basis: [IC-341, IC-342]}
  - {from: [ADMITTED], event: ROWS_SETTLED, to: SETTLED, basis: [IC-274, IC-311]}
  - {from: [ADMITTED], event: SILENT, to: SETTLED, effect: "the open rows fail", basis: [IC-278, IC-291]}
