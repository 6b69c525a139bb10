machine: restore
doc: The order of the entries of one RESTORE. Its end is that of its command.
initial: ADMITTED
states:
  - {name: ADMITTED, doc: "The archive is verified and planned; nothing has changed."}
  - {name: BETWEEN, doc: "Every domain that it has created is complete."}
  - {name: CREATED, doc: "A domain exists, stopped and empty."}
  - {name: DEFINING, doc: "That domain has its resource versions, and gets its models."}
  - {name: INSTALLING, doc: "The leader reigns over its states, and writes them to their holders."}
events:
  - {name: USERS, doc: "The users are imported."}
  - {name: DOMAIN, doc: "A domain is created."}
  - {name: VERSIONS, doc: "Its resource versions are imported."}
  - {name: MODELS, doc: "Some of its models are stored."}
  - {name: STATE, doc: "The leader begins a reign over its states."}
  - {name: COMPLETE, doc: "All holders have them."}
transitions:
  - {from: [ADMITTED], event: USERS, to: BETWEEN, effect: "ends a step", basis: [CP-316, CP-321]}
  - {from: [ADMITTED, BETWEEN], event: DOMAIN, to: CREATED, effect: "ends a step; the domain refuses START and every change but its DROP", basis: [CP-317]}
  - {from: [CREATED], event: VERSIONS, to: DEFINING, effect: "ends a step", basis: [CP-318, CP-324]}
  - {from: [DEFINING], event: MODELS, to: DEFINING, effect: "they are placed anew", basis: [CP-326]}
  - {from: [DEFINING, INSTALLING], event: STATE, to: INSTALLING, effect: "no node stores a write of an earlier attempt", basis: [CP-322]}
  - {from: [INSTALLING], event: COMPLETE, to: BETWEEN, effect: "ends a step; with RESUME the domain runs", basis: [CP-319, CP-329]}
