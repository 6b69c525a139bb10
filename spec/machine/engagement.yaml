machine: engagement
doc: One attempt to pause for a step of a committing transaction.
initial: REQUESTED
states:
  - {name: REQUESTED, doc: "The attempt is recorded; whether anything paused is not known."}
  - {name: CONFIRMED, doc: "Everything that the attempt asks for is paused."}
  - {name: FAILED, terminal: true, doc: "Refused before anything paused; it counts for nothing."}
  - {name: UNCERTAIN, doc: "Something may have paused; the attempt counts with all that it asked for."}
  - {name: RELEASED, terminal: true, doc: "What had paused goes on."}
events:
  - {name: CONFIRMED, doc: "Every participant confirms."}
  - {name: REFUSED, doc: "A participant refuses before it pauses anything."}
  - {name: TIMED_OUT, doc: "A deadline passed, or whoever asked is gone."}
  - {name: RELEASED, doc: "The cleanup is confirmed."}
transitions:
  - {from: [REQUESTED, UNCERTAIN], event: CONFIRMED, to: CONFIRMED, effect: "counts in the executed level", basis: [CP-131]}
  - {from: [REQUESTED], event: REFUSED, to: FAILED, effect: "the executed level stays as it is", basis: [CP-131, CP-133]}
  - {from: [REQUESTED], event: TIMED_OUT, to: UNCERTAIN, effect: "its possible scope counts in the executed level", basis: [CP-132]}
  - {from: [CONFIRMED, UNCERTAIN], event: RELEASED, to: RELEASED, effect: "the history stays", basis: [CP-131, CP-135]}
