machine: arrival
doc: The last batch of one channel, as its receiver keeps it. A sender that offers it again learns from this state whether to send the body or what became of it, so no batch is admitted twice.
basis: [IC-256, IC-321, IC-335]
initial: UNKNOWN
states:
  - {name: UNKNOWN, doc: "Nothing of this sequence number is here."}
  - {name: RESERVED, doc: "Body, decoded batch, scratch and queue place are reserved."}
  - {name: RECEIVED, doc: "The body is here and waits for its turn in the channel."}
  - {name: ADMITTED, terminal: true, doc: "The runtime has it."}
  - {name: REFUSED, terminal: true, doc: "It did not decode, or its branch is gone."}
  - {name: CANCELLED, terminal: true, doc: "Fenced for good."}
events:
  - {name: OPENED, doc: "The sender asks for capacity."}
  - {name: BODY, doc: "Exactly the announced bytes have arrived."}
  - {name: LOST, doc: "The stream ended before the body was complete."}
  - {name: ADMIT, doc: "Its turn has come, the rows' watches are charged, and the payload is valid."}
  - {name: REFUSE, doc: "The payload or its branch is refused."}
  - {name: CANCEL, doc: "The sender cancels, its process or membership ends, or the branch is evicted."}
transitions:
  - {from: [UNKNOWN], event: OPENED, to: RESERVED, effect: "reserved within five seconds, or the stream is reset", basis: [IC-261, IC-262]}
  - {from: [RESERVED], event: OPENED, to: SAME, effect: "a repeated opening takes the reservation over", basis: [IC-333]}
  - {from: [RESERVED], event: BODY, to: RECEIVED, basis: [IC-265]}
  - {from: [RESERVED], event: LOST, to: UNKNOWN, effect: "reservation returned", basis: [IC-263]}
  - {from: [RECEIVED], event: ADMIT, to: ADMITTED, effect: "outcome sent, then the batch goes to the relay", basis: [IC-272, IC-273, IC-352]}
  - {from: [RECEIVED], event: REFUSE, to: REFUSED, effect: "outcome with the failure chain", basis: [IC-270]}
  - {from: [UNKNOWN, RESERVED, RECEIVED], event: CANCEL, to: CANCELLED, effect: "reservation returned", basis: [IC-343, IC-345]}
  - {from: [RECEIVED, ADMITTED, REFUSED, CANCELLED], event: OPENED, to: SAME, effect: "the state is the answer; no body is taken", basis: [IC-334, IC-335]}
  - {from: [ADMITTED], event: CANCEL, to: SAME, effect: "the admission is the answer", basis: [IC-344]}
