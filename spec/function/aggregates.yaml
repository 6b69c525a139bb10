group: aggregates
doc: Functions over all rows of a window, and its bounds; they stand in SET of a window processor only. Each [leaves out](../manual/aggregates.md#nulls) the rows in which its own argument is null. Without any value a count is 0, and any other is null.
functions:
  - {name: count, signatures: ["(any) -> I64", "() -> I64"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Number of values; count(*) is the number of rows."}
  - {name: sum, signatures: ["(N) -> N"], null_rule: never, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Sum over the rows; a result beyond the type fails the window, an intermediate sum does not."}
  - {name: min, signatures: ["(S) -> S"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Smallest value; floats in total order."}
  - {name: max, signatures: ["(S) -> S"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Largest value; floats in total order."}
  - {name: first, signatures: ["(T) -> T"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Value of the row that comes first by event time and arrival."}
  - {name: last, signatures: ["(T) -> T"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Value of the row that comes last by event time and arrival."}
  - {name: percentile_linear_histogram, signatures: ["(num, const num, const int, const num, const num, const STRING) -> F64"], null_rule: never, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Percentile over equal buckets between two bounds; leaving values are removed after a delay."}
