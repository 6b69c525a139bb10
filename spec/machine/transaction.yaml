machine: transaction
doc: A replicated transaction from BEGIN, which creates it, to the removal of its record.
initial: OPEN
states:
  - {name: OPEN, doc: "Statements are queued; the idle deadline runs."}
  - {name: COMMITTING, doc: "COMMIT is admitted; the frozen steps are applied one after the other and never replanned."}
  - {name: COMMITTED, terminal: true, doc: "Every step is applied and visible."}
  - {name: FAILED, terminal: true, doc: "A step failed definitively; the applied prefix stays."}
  - {name: REVERTED, terminal: true, doc: "The queue was discarded on request or by a clean close."}
  - {name: EXPIRED, terminal: true, doc: "The queue was discarded because the idle deadline passed."}
  - {name: RECLAIMED, terminal: true, doc: "The record is removed; the id is unknown."}
events:
  - {name: APPEND, doc: "A statement is admitted at its expected position."}
  - {name: APPEND_RETRY, doc: "A statement repeats an admitted append exactly."}
  - {name: APPEND_REFUSED, doc: "A statement is over a limit, ineligible, invalid, or reuses a reference."}
  - {name: ATTACH, doc: "The owner attaches a session."}
  - {name: ACCESS_REFUSED, doc: "Another user attaches or inspects."}
  - {name: UNBIND, doc: "The bound session is lost uncleanly, or leadership changes."}
  - {name: COMMIT_REFUSED, doc: "COMMIT with a stale, mismatched or incomplete preview, or a failing check."}
  - {name: COMMIT_ADMITTED, doc: "COMMIT is admitted with at least one operation; report, plan and fence are stored with it."}
  - {name: COMMIT_EMPTY, doc: "COMMIT is admitted with no operation."}
  - {name: COMMIT_REPEATED, doc: "COMMIT is repeated while it runs."}
  - {name: REVERT, doc: "REVERT from the bound session."}
  - {name: CLOSE, doc: "The bound session closes cleanly with nothing in flight."}
  - {name: IDLE_DEADLINE, doc: "The idle deadline passes."}
  - {name: STEP_EFFECT, doc: "The authoritative effect of a step is durable."}
  - {name: STEP_APPLIED, doc: "The application of a step is complete and more steps follow."}
  - {name: FINISHED, doc: "The last application is recorded and the visibility barrier is passed."}
  - {name: STEP_FAILED, doc: "A step fails definitively."}
  - {name: RECOVER, doc: "A new leader or a restarted process takes the transaction up."}
  - {name: RETENTION_ENDED, doc: "The tombstone retention passed."}
transitions:
  - {from: [OPEN], event: APPEND, to: SAME, effect: "position + 1, admission stored, deadline renewed", basis: [CP-079, CP-177]}
  - {from: [OPEN], event: APPEND_RETRY, to: SAME, effect: "stored admission returned, nothing renewed", basis: [CP-081]}
  - {from: [OPEN], event: APPEND_REFUSED, to: SAME, effect: "count and activity unchanged", basis: [CP-045, CP-078, CP-082]}
  - {from: [OPEN], event: ATTACH, to: SAME, effect: "binding moves, earlier session displaced, deadline renewed", basis: [CP-052, CP-177]}
  - {from: [OPEN, COMMITTING, COMMITTED, FAILED, REVERTED, EXPIRED], event: ACCESS_REFUSED, to: SAME, effect: "ownership refusal", basis: [CP-051, CP-142]}
  - {from: [OPEN], event: UNBIND, to: SAME, effect: "binding dropped", basis: [CP-054, CP-055]}
  - {from: [OPEN], event: COMMIT_REFUSED, to: SAME, effect: "typed refusal with identities, binding kept, deadline renewed", basis: [CP-085, CP-088, CP-092, CP-093, CP-177]}
  - {from: [OPEN], event: COMMIT_ADMITTED, to: COMMITTING, effect: "report, plan and mutation fence stored in the same entry", basis: [CP-087]}
  - {from: [OPEN], event: COMMIT_EMPTY, to: COMMITTED, effect: "no step, level DYNAMIC, no readable report", basis: [CP-149]}
  - {from: [OPEN], event: REVERT, to: REVERTED, effect: "queue discarded", basis: [CP-040]}
  - {from: [OPEN], event: CLOSE, to: REVERTED, effect: "queue discarded", basis: [CP-057]}
  - {from: [OPEN], event: IDLE_DEADLINE, to: EXPIRED, effect: "queue discarded", basis: [CP-176]}
  - {from: [COMMITTING], event: COMMIT_REPEATED, to: SAME, effect: "joins and waits for the terminal result", basis: [CP-167]}
  - {from: [COMMITTING], event: ATTACH, to: SAME, effect: "binding moves, progress reported"}
  - {from: [COMMITTING], event: UNBIND, to: SAME, effect: "binding dropped, the commit goes on", basis: [CP-162]}
  - {from: [COMMITTING], event: STEP_EFFECT, to: SAME, effect: "the step is applying", basis: [CP-118]}
  - {from: [COMMITTING], event: STEP_APPLIED, to: SAME, effect: "the next step may begin", basis: [CC-104]}
  - {from: [COMMITTING], event: FINISHED, to: COMMITTED, effect: "aggregate level stored, statements cleared", basis: [CP-121, CC-105]}
  - {from: [COMMITTING], event: STEP_FAILED, to: FAILED, effect: "statement number, error and prefix stored", basis: [CP-163, CC-114]}
  - {from: [COMMITTING], event: RECOVER, to: SAME, effect: "resumes at the applying step, no replanning", basis: [CP-090, CP-162]}
  - {from: [COMMITTING], event: IDLE_DEADLINE, to: SAME, effect: "ignored", basis: [CP-180]}
  - {from: [COMMITTED, FAILED, REVERTED, EXPIRED], event: ATTACH, to: SAME, effect: "outcome and aggregate output", basis: [CP-172]}
  - {from: [COMMITTED, FAILED, REVERTED, EXPIRED], event: RETENTION_ENDED, to: RECLAIMED, effect: "plan, report and unshared topology removed", basis: [CP-171, CP-172]}
