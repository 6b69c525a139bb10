# Release 1 named saved state by the numbers of functions, so later ones stand in files that sort last.
group: operators
doc: |
  The operators beyond arithmetic and plain comparisons; the manual tells [how tight they bind](../manual/expressions.md#operators).
  `NOT IN`, `NOT BETWEEN`, `NOT LIKE` and `IS NOT DISTINCT FROM` are their negations.
functions:
  - {name: concatenate, operator: "a || b", signatures: ["(STRING, STRING) -> STRING"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Both texts as one. Unlike concat, it is null if either is.",
     examples: [["'tea' || 'pot'", "\"teapot\""], ["'tea' || nullif('', '')", "null"]]}
  - {name: in, operator: "x IN (a, b, …)", signatures: ["(S, S...) -> BOOL"], null_rule: any, volatility: immutable, contexts: [everywhere], supported: true, doc: "Whether x equals an item; null if x is null, or if no item equals it and one is null. Constant items are prepared once as a set. NULL itself is no item.",
     examples: [["2 IN (1, 2, 3)", "true"], ["'de' NOT IN ('fr', 'it')", "true"]]}
  - {name: between, operator: "x BETWEEN low AND high", signatures: ["(S, S, S) -> BOOL"], null_rule: any, volatility: immutable, contexts: [everywhere], supported: true, doc: "x >= low AND x <= high, for numbers, texts and instants.",
     examples: [["5 BETWEEN 1 AND 5", "true"], ["5 NOT BETWEEN 9 AND 1", "true"]]}
  - {name: is_distinct, operator: "a IS DISTINCT FROM b", signatures: ["(S, S) -> BOOL"], null_rule: never, volatility: immutable, contexts: [everywhere], supported: true, doc: "a != b, where null is a value that equals only itself.",
     examples: [["1 IS DISTINCT FROM NULL", "true"], ["nullif(1, 1) IS NOT DISTINCT FROM nullif(2, 2)", "true"]]}
  - {name: like, signatures: ["(STRING, STRING) -> BOOL"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Also written x LIKE pattern. Whether the whole text fits the pattern, in which % is any text and _ any character. A backslash makes the next character stand for itself; at the end it stands for itself.",
     examples: [["'teapot' LIKE 'tea%'", "true"], ["'50%' LIKE '__\\%'", "true"]]}
  - {name: ilike, id: ILike, signatures: ["(STRING, STRING) -> BOOL"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Also written x ILIKE pattern. As like, in any capitals of Unicode.",
     examples: [["'Größe' ILIKE 'GRÖ%'", "true"]]}
