group: collections
doc: Functions about ARRAY and VEC values with scalar elements.
functions:
  - {name: count, id: ListCount, signatures: ["(LIST<scalar>) -> I64", "(LIST<JSON>) -> I64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Number of elements, nulls included."}
  - {name: sum, id: ListSum, signatures: ["(LIST<N>) -> N"], null_rule: any, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Sum of the elements that are not null; null when there is none."}
  - {name: first, id: ListFirst, signatures: ["(LIST<S>) -> S", "(LIST<JSON>) -> JSON"], null_rule: any, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "First element; null when there is none."}
  - {name: last, id: ListLast, signatures: ["(LIST<S>) -> S", "(LIST<JSON>) -> JSON"], null_rule: any, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Last element; null when there is none."}
  - {name: nth, id: ListNth, signatures: ["(LIST<S>, int) -> S", "(LIST<JSON>, int) -> JSON"], null_rule: any, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Element at an index counted from 0; null when there is none."}
