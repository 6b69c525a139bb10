# Functions are numbered in the order of the files, and release 1 named saved state by these numbers.
# A new function therefore stands in a file that sorts behind strings.yaml.
group: window_statistics
doc: Further aggregates, and the bounds of the window; they stand in SET of a window processor only.
functions:
  - {name: avg, signatures: ["(num) -> F64"], null_rule: never, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Mean of the values; integers are added exactly."}
  - {name: stddev, signatures: ["(num) -> F64"], null_rule: never, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Sample standard deviation (divided by n - 1); 0 for a single row."}
  - {name: count_distinct, signatures: ["(S) -> I64"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Exact number of different values, also written count(DISTINCT x); all NaNs are one value, and so are both zeros."}
  - {name: window_start, signatures: ["() -> DATETIME"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Start of the window; of a session, and without a DURATION, the earliest time of its rows."}
  - {name: window_end, signatures: ["() -> DATETIME"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Start plus WIDTH, which the window does not cover; of a session, its last time plus GAP if that is earlier; without a DURATION, the latest time of its rows."}
  - {name: count_if, signatures: ["(BOOL) -> I64"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Number of rows in which the condition is true."}
  - {name: bool_and, signatures: ["(BOOL) -> BOOL"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Whether all values are true."}
  - {name: bool_or, signatures: ["(BOOL) -> BOOL"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "Whether any value is true."}
  - {name: arg_min, signatures: ["(T, S) -> T"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "The first argument in the row with the smallest second one; of several, the earliest. Rows in which either is null are left out."}
  - {name: arg_max, signatures: ["(T, S) -> T"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "The first argument in the row with the largest second one; of several, the earliest. Rows in which either is null are left out."}
  - {name: var_pop, signatures: ["(num) -> F64"], null_rule: never, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Population variance (divided by n)."}
  - {name: var_samp, signatures: ["(num) -> F64"], null_rule: always, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Sample variance (divided by n - 1); null for a single value."}
  - {name: stddev_pop, signatures: ["(num) -> F64"], null_rule: never, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Population standard deviation."}
  - {name: stddev_samp, signatures: ["(num) -> F64"], null_rule: always, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Sample standard deviation; null for a single value."}
  - {name: median, signatures: ["(num) -> F64"], null_rule: never, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "The middle value, or the mean of the two in the middle."}
  - {name: percentile, signatures: ["(num, const num) -> F64"], null_rule: never, volatility: stable, may_error: true, aggregate: true, contexts: [WindowSet], supported: true, doc: "Exact percentile from 0 to 100, interpolated between the two nearest values."}
  - {name: collect, signatures: ["(S) -> VEC<S>"], null_rule: never, volatility: stable, aggregate: true, contexts: [WindowSet], supported: true, doc: "The values in order of event time and arrival."}
