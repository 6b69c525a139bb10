package: shape
doc: Every form that a field can have.
roots: [All, Tree]
enums:
  - name: Color
    doc: A color.
    values: [{name: RED, text: red, doc: Warm.}, {name: DARK_BLUE, doc: Cold.}]
structs:
  - name: Leaf
    doc: The end of a tree.
    fields: [{name: Message, type: string, pattern: "name|", doc: A name that the wire form uses itself.}]
  - name: Pair
    doc: Two trees.
    fields: [{name: Left, type: Tree, only: [Leaf, Empty], doc: One.}, {name: Right, type: "?Tree", doc: Perhaps another.}]
  - name: Empty
    doc: Nothing.
    fields: []
  - name: Span
    doc: An amount with its text.
    samples: [{Text: 1k, Amount: 1000}, {Text: 2k, Amount: 2000}]
    fields: [{name: Text, type: string, doc: As written.}, {name: Amount, type: u64, doc: The amount.}]
  - name: Ink
    doc: A color with its depth.
    fields:
      - {name: Color, type: Color, doc: The color.}
      - {name: Inner, type: "?Ink", when: {Color: [DARK_BLUE]}, doc: Below it.}
  - name: All
    doc: All forms.
    fields:
      - {name: Flag, type: bool, doc: A truth value.}
      - {name: Count, type: "?u32", min: 1, max: 9, doc: An optional number.}
      - {name: Color, type: Color, only: [DARK_BLUE], doc: A value.}
      - {name: MaxRGBTint, type: "?Color", doc: An optional value.}
      - {name: Ratio, type: f64, doc: A fraction.}
      - {name: Secret, type: bytes, sensitive: true, doc: Not for logs.}
      - {name: Names, type: "[]string", min: 1, distinct: true, doc: Texts.}
      - {name: Blobs, type: "[]bytes", doc: Byte strings.}
      - {name: Numbers, type: "[]i64", doc: Numbers.}
      - {name: Colors, type: "[]Color", doc: Values.}
      - {name: Span, type: Span, doc: A sampled record.}
      - {name: Ink, type: Ink, with: {Color: DARK_BLUE}, doc: A record whose members depend on each other.}
      - {name: Leaf, type: Leaf, doc: A record.}
      - {name: Other, type: "?Leaf", doc: An optional record.}
      - {name: Leaves, type: "[]Leaf", distinct: true, doc: Records.}
      - {name: Trees, type: "[]Tree", doc: Alternatives.}
unions:
  - {name: Tree, doc: A tree., variants: [Pair, Leaf, Empty]}
