machine: command
doc: The execution of one ordered command under its execution reference.
basis: [CC-035]
initial: ADMITTED
states:
  - {name: ADMITTED, doc: "Identity and semantic effect are durable; no attempt has started."}
  - {name: APPLYING, doc: "An attempt is frozen and being applied."}
  - {name: COMPLETED, terminal: true, doc: "Applied and visible; the result is retained."}
  - {name: FAILED, terminal: true, doc: "Ended definitively without its effect; the result is retained."}
  - {name: EXPIRED, terminal: true, doc: "Only the reference is left."}
  - {name: RECLAIMED, terminal: true, doc: "Nothing is left; the retry fence refuses the reference."}
events:
  - {name: START, doc: "The execution owner starts or recovers the execution."}
  - {name: PROGRESS, doc: "Durable progress, or a retryable attempt under the same reference."}
  - {name: NON_TERMINAL, doc: "OutcomeUnknown, a redirect or a detached transaction for the current waiter."}
  - {name: REPEATED, doc: "The same request arrives again."}
  - {name: WAITER_LEFT, doc: "A waiter reaches its deadline or disconnects."}
  - {name: CONFLICT, doc: "The reference arrives with another request."}
  - {name: COMPLETED, doc: "Application and visibility are complete."}
  - {name: FAILED, doc: "A definitive failure."}
  - {name: VALIDITY_ENDED, doc: "The retry validity elapsed: since creation while applying, since finish afterwards."}
  - {name: FENCE_PASSED, doc: "The retry fence passes the creation time of the reference."}
transitions:
  - {from: [ADMITTED], event: START, to: APPLYING, effect: "attempt 1 frozen", basis: [CC-029, CC-035]}
  - {from: [APPLYING], event: START, to: SAME, effect: "a new owner resumes the attempt", basis: [CC-024]}
  - {from: [APPLYING], event: PROGRESS, to: SAME, effect: "attempt n + 1 when inputs changed before the effect", basis: [CC-030, CC-035]}
  - {from: [ADMITTED, APPLYING], event: NON_TERMINAL, to: SAME, effect: "disposition returned to the waiter only", basis: [CC-023]}
  - {from: [ADMITTED, APPLYING], event: REPEATED, to: SAME, effect: "joins", basis: [CC-009]}
  - {from: [ADMITTED, APPLYING], event: WAITER_LEFT, to: SAME, effect: "waiter detached", basis: [CC-004, CC-147]}
  - {from: [ADMITTED, APPLYING], event: VALIDITY_ENDED, to: SAME, effect: "an execution that is not finished never expires", basis: [CC-014]}
  - {from: [ADMITTED, APPLYING, COMPLETED, FAILED], event: CONFLICT, to: SAME, effect: "ExecutionReferenceConflict", basis: [CC-008, CC-019]}
  - {from: [APPLYING], event: COMPLETED, to: COMPLETED, effect: "terminal result stored", basis: [CC-105, CC-022]}
  - {from: [ADMITTED, APPLYING], event: FAILED, to: FAILED, effect: "terminal result stored", basis: [CC-035]}
  - {from: [COMPLETED, FAILED], event: REPEATED, to: SAME, effect: "retained result returned", basis: [CC-009]}
  - {from: [COMPLETED, FAILED], event: VALIDITY_ENDED, to: EXPIRED, effect: "the record shrinks to the reference", basis: [CC-016]}
  - {from: [EXPIRED, RECLAIMED], event: REPEATED, to: SAME, effect: "ExecutionReferenceExpired", basis: [CC-018, CC-036]}
  - {from: [EXPIRED], event: FENCE_PASSED, to: RECLAIMED, effect: "tombstone removed", basis: [CC-017]}
