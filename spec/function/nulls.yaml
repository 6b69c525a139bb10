group: null_handling
doc: Functions about null.
functions:
  - {name: coalesce, signatures: ["(T...) -> T"], null_rule: all, volatility: immutable, contexts: [everywhere], supported: true, doc: "First argument that is not null; all arguments are evaluated."}
  - {name: is_null, signatures: ["(any) -> BOOL"], null_rule: never, volatility: immutable, contexts: [everywhere], supported: true, doc: "Whether the argument is null. Also written x IS NULL.",
     examples: [["nullif(1, 1) IS NULL", "true"], ["1 IS NOT NULL", "true"]]}
  - {name: nullif, id: NullIf, signatures: ["(S, S) -> S"], null_rule: always, volatility: immutable, contexts: [everywhere], supported: true, doc: "Null when both arguments are equal, otherwise the first one.",
     examples: [["nullif('', '')", "null"]]}
