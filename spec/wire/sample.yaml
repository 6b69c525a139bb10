package: sample
stored: true
doc: |
  Records by which tests show that stored shapes may grow; no store holds them. What their first release
  had stands in released/0.shapes.
roots: [Twig, Tree]
enums:
  - name: Color
    doc: A color.
    values: [{name: GREEN, doc: In spring.}, {name: RED, doc: "In autumn, and in a later release."}]
structs:
  - name: Leaf
    doc: A record that is alone, in lists and in a union.
    fields: [{name: Width, type: u8, doc: Its width.}, {name: Name, type: string, doc: Came later.}]
  - name: Twig
    doc: A record that had no field.
    fields: [{name: Length, type: "?u32", doc: Came later.}]
  - name: Tree
    doc: A record that grew by every form of field.
    fields:
      - {name: Name, type: string, doc: Its name.}
      - {name: Young, type: bool, doc: A truth value.}
      - {name: Color, type: Color, doc: An enum.}
      - {name: Leaf, type: Leaf, doc: A record that grew.}
      - {name: Leaves, type: "[]Leaf", doc: Several of them.}
      - {name: Part, type: Part, doc: A union that grew.}
      - {name: Wet, type: bool, doc: Came later and fits a hole.}
      - {name: Shade, type: Color, doc: Came later.}
      - {name: Height, type: f64, doc: Came later.}
      - {name: Age, type: "?u64", doc: Came later.}
      - {name: Note, type: string, doc: Came later.}
      - {name: Mark, type: bytes, doc: Came later.}
      - {name: Tags, type: "[]string", doc: Came later.}
      - {name: Sprout, type: "?Leaf", doc: Came later.}
      - {name: Twigs, type: "[]Twig", doc: Came later.}
      - {name: Other, type: "?Part", doc: Came later.}
unions:
  - {name: Part, doc: A part of a tree., variants: [Leaf, Twig]}
