package: entity
imports: [shape]
roots: [Model]
enums:
  - {name: Kind, doc: Kinds., values: [{name: HOUSE, text: house, doc: A house.}, {name: ROAD, doc: A road.}]}
  - {name: Level, doc: Levels., values: [{name: DYNAMIC, doc: Low.}, {name: ENTITY_PAUSE, doc: Middle.}, {name: DOMAIN_PAUSE, doc: High.}]}
structs:
  - name: Change
    doc: A changed aspect.
    fields: [{name: Path, type: string, doc: Where.}, {name: Aspect, type: string, doc: What.}, {name: Level, type: Level, doc: How much.}, {name: Purges, type: bool, doc: Forgets.}]
  - name: Reference
    doc: A used Model.
    fields: [{name: Kind, type: Kind, doc: Kind.}, {name: Name, type: string, doc: Name.}, {name: Role, type: string, doc: Role.}, {name: Path, type: string, doc: Where.}]
  - name: Key
    doc: Identity.
    fields: [{name: Kind, type: Kind, doc: Kind.}, {name: Name, type: string, doc: Name.}]
  - name: Word
    doc: An expression without operands.
    fields: [{name: Text, type: string, doc: The word.}]
  - name: Sum
    doc: An expression with operands.
    fields: [{name: Terms, type: "[]Expression", min: 1, doc: The operands.}]
  - name: Door
    doc: A door to a road.
    fields:
      - {name: Road, type: string, ref: ROAD, role: exit, quiesce: ENTITY_PAUSE, aspect: doors, doc: The road.}
      - {name: Sign, type: "?Expression", quiesce: DYNAMIC, aspect: sign, doc: What is written on it.}
  - {name: Gas, doc: Burns gas., fields: []}
  - name: District
    doc: Heat from elsewhere.
    fields: [{name: Road, type: string, ref: ROAD, role: pipe, quiesce: ENTITY_PAUSE, aspect: pipe, doc: Along it.}]
  - name: House
    kind: HOUSE
    is: [Roofed]
    doc: A house.
    fields:
      - {name: Name, type: string, key: true, doc: Name.}
      - {name: Doors, type: "[]Door", quiesce: NESTED, otherwise: DOMAIN_PAUSE, aspect: doors, doc: The doors.}
      - {name: Heat, type: Heat, quiesce: NESTED, otherwise: ENTITY_PAUSE, untargeted: DYNAMIC, aspect: heat, doc: The heating.}
      - {name: Paint, type: shape.Color, quiesce: DYNAMIC, aspect: paint, purges: true, doc: Its color.}
  - name: Road
    kind: ROAD
    is: []
    doc: A road.
    fields: [{name: Name, type: string, key: true, doc: Name.}, {name: Lanes, type: "[]shape.Leaf", quiesce: DOMAIN_PAUSE, aspect: lanes, doc: Lanes.}]
unions:
  - {name: Expression, doc: What is written., variants: [Word, Sum]}
  - {name: Heat, doc: A heating., variants: [Gas, District]}
  - {name: Model, doc: A Model., traits: [{name: Roofed, doc: a Model has a roof.}], variants: [House, Road]}
