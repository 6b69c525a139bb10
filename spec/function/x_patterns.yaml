# Release 1 named saved state by the numbers of functions, so later ones stand in files that sort last.
group: regular_expressions
functions:
  - {name: regexp_extract, signatures: ["(STRING, STRING, int?) -> STRING"], null_rule: always, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "A group of the first match, counted from 1; 0 or none is the whole match. Null without a match, or if the group has no part in it. Fails if the pattern has no such group.",
     examples: [["regexp_extract('order-17', '([a-z]+)-([0-9]+)', 2)", "\"17\""]]}
