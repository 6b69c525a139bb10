group: regular_expressions
doc: Pattern functions. A pattern is a run-time value of the RE2 family.
functions:
  - {name: regexp_like, signatures: ["(STRING, STRING) -> BOOL"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Whether the pattern matches anywhere."}
  - {name: regexp_replace, signatures: ["(STRING, STRING, STRING) -> STRING"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "All matches replaced; $1, $name and ${name} expand."}
  - {name: regexp_substr, signatures: ["(STRING, STRING) -> STRING"], null_rule: any, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "First match; null when there is none."}
