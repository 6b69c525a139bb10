machine: step
doc: One frozen step of a committing transaction or of an ordinary command's attempt.
initial: UNATTEMPTED
states:
  - {name: UNATTEMPTED, doc: "Nothing of the step has happened."}
  - {name: APPLYING, doc: "The authoritative effect is durable; nodes are finishing it."}
  - {name: APPLIED, terminal: true, doc: "The effect is usable on every live node."}
  - {name: FAILED, terminal: true, doc: "The step ended definitively without its effect."}
events:
  - {name: EFFECT_RECORDED, doc: "The authoritative effect is durable."}
  - {name: COMPLETED, doc: "Activation, handoff, drain, source readiness, lifecycle and gate release are complete."}
  - {name: FAILED, doc: "A definitive failure."}
  - {name: ROLLED_BACK, doc: "A listener cannot install the VHOSTs of a step that paused nothing."}
  - {name: RECOVER, doc: "A new leader takes the step up."}
transitions:
  - {from: [UNATTEMPTED], event: EFFECT_RECORDED, to: APPLYING, basis: [CP-124]}
  - {from: [UNATTEMPTED, APPLYING], event: FAILED, to: FAILED, basis: [CP-124]}
  - {from: [UNATTEMPTED, APPLYING], event: RECOVER, to: SAME, effect: "resumes where it was", basis: [CC-111]}
  - {from: [APPLYING], event: COMPLETED, to: APPLIED, basis: [CC-104]}
  - {from: [APPLYING], event: ROLLED_BACK, to: FAILED, effect: "effect removed, replaced schedule restored in the same record", basis: [CP-164]}
