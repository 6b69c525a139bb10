# Functions are numbered in the order of the files, and release 1 named saved state by these numbers.
# A new function therefore stands in a file that sorts behind strings.yaml.
group: window_statistics
doc: Further aggregates, and the bounds of the window; they stand in SET of a window processor only.
functions:
  - {name: avg, signatures: ["(num) -> F64"], null_rule: never, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Mean of the values; integers are added exactly."}
  - {name: stddev, signatures: ["(num) -> F64"], null_rule: never, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Sample standard deviation (divided by n - 1); 0 for a single row."}
  - {name: count_distinct, signatures: ["(S) -> I64"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Exact number of different values; all NaNs are one value, and so are both zeros."}
  - {name: window_start, signatures: ["() -> DATETIME"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Start of the window; without a DURATION, the earliest time of its rows."}
  - {name: window_end, signatures: ["() -> DATETIME"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Start plus WIDTH, which the window does not cover; without a DURATION, the latest time of its rows."}
