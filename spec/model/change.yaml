package: model
enums:
  - name: Level
    doc: |
      How much work a change pauses (CP-227 to CP-256). Levels are ordered;
      a batch takes the highest (CP-223).
    values:
      - {name: DYNAMIC, doc: Nothing pauses and buffered state stays.}
      - {name: ENTITY_PAUSE, doc: The affected relays and nodes drain first.}
      - {name: DOMAIN_PAUSE, doc: All attached work of the domain drains first.}
structs:
  - name: Change
    doc: One changed aspect of a Model.
    fields:
      - {name: Path, type: string, doc: "The changed field, such as routes[0].flush; empty when the Models differ in kind."}
      - {name: Aspect, type: string, doc: What people call it.}
      - {name: Level, type: Level, doc: What the change pauses in a running domain.}
      - {name: Purges, type: bool, doc: The node starts without its former state.}
  - name: Reference
    doc: One use of a Model by another.
    fields:
      - {name: Kind, type: Kind, doc: Kind of the used Model.}
      - {name: Name, type: string, doc: Its name.}
      - {name: Role, type: string, doc: "How it is used, such as input."}
      - {name: Path, type: string, doc: "The referring field, such as routes[0].relay."}
