machine: drain
doc: The phases of a drain, in each of which a node waits at the barrier for the other nodes that make the same change.
initial: AGREEING
states:
  - {name: AGREEING, doc: "Nothing has changed yet. A node is busy if it sees another revision of the domain than the leader."}
  - {name: CHECKING_GATES, doc: "A node is busy unless an earlier pause still holds the gates closed. If any is, all close them again."}
  - {name: FLUSHING_PRODUCERS, doc: "Behind the closed gate of a relay, the producers of the node have sent their batches to its owner."}
  - {name: FLUSHING_OWNER, doc: "The owner of that relay has sent its batches to the nodes of its consumers."}
  - {name: GATES_CLOSED, doc: "All gates are closed, and the consumers on the node have finished what they held."}
  - {name: PAUSING, doc: "One round of emptying a paused domain. A node is busy if it holds rows or has moved any."}
  - {name: STOPPING, doc: "One round of emptying a domain whose intakes are closed, while timers still run."}
  - {name: FREEZING, doc: "One round of emptying it with the timers standing still."}
  - {name: SETTLING, doc: "One round after the last writes of state, which acknowledge rows of other nodes."}
  - {name: EMPTY, doc: "No node holds a row on its way. Nobody waits in this phase."}
  - {name: REPORTING, doc: "One round of telling senders what became of the rows that have passed the closed gates."}
  - {name: HANDED_OVER, terminal: true, doc: "The node has ended the steps that go to other owners, and has written their state for the last time."}
events:
  - {name: CLOSE_GATES, doc: "The change pauses some relays."}
  - {name: NEXT_RELAY, doc: "The next of them, in the order of the flow, has batches that go from one node to another."}
  - {name: PAUSE, doc: "The change pauses the whole domain."}
  - {name: STOP, doc: "The change stops or rebuilds the domain."}
  - {name: BUSY, doc: "A node was busy in the round. Every node is in the first one."}
  - {name: MOVE, doc: "The change gives steps of a living owner to another."}
  - {name: DONE, doc: "All nodes have finished the phase."}
transitions:
  - {from: [AGREEING], event: CLOSE_GATES, to: CHECKING_GATES}
  - {from: [CHECKING_GATES, FLUSHING_OWNER], event: NEXT_RELAY, to: FLUSHING_PRODUCERS}
  - {from: [FLUSHING_PRODUCERS], event: DONE, to: FLUSHING_OWNER}
  - {from: [CHECKING_GATES, FLUSHING_OWNER], event: DONE, to: GATES_CLOSED, effect: "nodes wait there only if they have closed gates now, and the domain has a channel"}
  - {from: [AGREEING], event: PAUSE, to: PAUSING}
  - {from: [AGREEING], event: STOP, to: STOPPING}
  - {from: [PAUSING, STOPPING, FREEZING, SETTLING, REPORTING], event: BUSY, to: SAME, effect: "another round"}
  - {from: [STOPPING], event: DONE, to: FREEZING}
  - {from: [FREEZING], event: DONE, to: SETTLING}
  - {from: [PAUSING, SETTLING], event: DONE, to: EMPTY}
  - {from: [GATES_CLOSED], event: MOVE, to: REPORTING}
  - {from: [REPORTING], event: DONE, to: HANDED_OVER, effect: "only afterwards a new owner builds a step and loads its state"}
  - {from: [EMPTY], event: MOVE, to: HANDED_OVER}
