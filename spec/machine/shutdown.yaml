machine: shutdown
doc: The end of a server process. One deadline, counted from the first stop request, bounds all phases.
initial: SERVING
states:
  - {name: SERVING, doc: "The process starts or serves. A stop request during the start takes effect at its end."}
  - {name: ADMISSION, doc: "It marks itself terminating, closes its listeners, and lets another node lead."}
  - {name: DRAIN_SUPPORT, doc: "It has its steps moved to other nodes, and finishes what it has admitted, within the drain timeout."}
  - {name: TERMINAL_TEARDOWN, doc: "It ends sessions, commands, consensus and the interconnect, and closes its stores."}
  - {name: STOPPED, terminal: true, doc: "Every phase has finished. The exit code is 0."}
  - {name: FORCED, terminal: true, doc: "The process has exited in the middle of a phase. The other nodes see a crash."}
events:
  - {name: BEGIN, doc: "SIGINT or SIGTERM has come, or a listener has failed."}
  - {name: FINISHED, doc: "The phase is completed, or its work is abandoned."}
  - {name: FORCE, doc: "The deadline has passed, or a second signal has come."}
transitions:
  - {from: [SERVING], event: BEGIN, to: ADMISSION, basis: [CP-358]}
  - {from: [ADMISSION], event: FINISHED, to: DRAIN_SUPPORT, basis: [CP-364]}
  - {from: [DRAIN_SUPPORT], event: FINISHED, to: TERMINAL_TEARDOWN, basis: [CP-378]}
  - {from: [TERMINAL_TEARDOWN], event: FINISHED, to: STOPPED}
  - {from: [SERVING, ADMISSION, DRAIN_SUPPORT, TERMINAL_TEARDOWN], event: FORCE, to: FORCED, effect: "exit code 1 at the deadline, 128 plus the number of a signal", basis: [CP-359, CP-363]}
