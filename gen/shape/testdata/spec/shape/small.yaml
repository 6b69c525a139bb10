shapes:
  - name: Pair
    title: A pair
    doc: "Two values."
    basis: ["CP-002"]
    fields:
      - {name: first_value, type: U8, doc: "The first."}
      - {name: others, type: STRING, list: true, nullable: true, doc: "The others."}
