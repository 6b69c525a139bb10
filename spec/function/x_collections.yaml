# Release 1 named saved state by the numbers of functions, so later ones stand in files that sort last.
group: collections
functions:
  - {name: min, id: ListMin, signatures: ["(LIST<S>) -> S"], null_rule: always, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Smallest element, as least finds it; null when there is none.",
     examples: [["min(numbers)", "1"]]}
  - {name: max, id: ListMax, signatures: ["(LIST<S>) -> S"], null_rule: always, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Largest element, as greatest finds it; null when there is none.",
     examples: [["max(numbers)", "8"]]}
  - {name: mean, id: ListMean, signatures: ["(LIST<num>) -> F64"], null_rule: always, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Mean of the elements in F64; null when there is none.",
     examples: [["mean(numbers)", "4.0"]]}
  - {name: slice, signatures: ["(LIST<T>, int, int) -> VEC<T>"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "So many elements from an index counted from 0, as far as they exist.",
     examples: [["slice(numbers, 1, 5)", "[1,8]"]]}
