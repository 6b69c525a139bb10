# Release 1 named saved state by the numbers of functions, so later ones stand in files that sort last.
group: context_and_identity
functions:
  - {name: row_id, id: RowID, signatures: ["() -> STRING"], null_rule: never, volatility: volatile, contexts: [EmitterSet, HeaderArgument, RequestPart, Values], supported: true, doc: "In an emitter, 32 hexadecimal digits that are the same whenever the row comes again, and that no other row has. A row without a position gets random ones."}
