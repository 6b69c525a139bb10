# Processors: junctions, deduplicators, reorderers, windows, correlators, joins, inferencers, WASM.
package: model
structs:
  - name: Junction
    kind: JUNCTION
    is: [RowWise]
    doc: Stateless transforming fan-out.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Inputs, type: "[]Input", min: 1, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: At least one.}
      - {name: Collect, type: "?Collect", quiesce: DYNAMIC, aspect: collection, doc: Input collection.}
      - {name: Filter, type: "?Expression", quiesce: DYNAMIC, aspect: filter, doc: FILTER WHERE.}
      - {name: Branching, type: Branching, quiesce: ENTITY_PAUSE, aspect: branching, doc: Branch of all inputs and outputs.}
      - {name: States, type: "[]StateDependency", quiesce: ENTITY_PAUSE, aspect: materialized dependencies, doc: Dependencies in written order.}
      - {name: Routes, type: "[]Route", min: 1, quiesce: NESTED, aspect: routes, otherwise: ENTITY_PAUSE, doc: At least one.}
      - {name: Unnest, type: "[]UnnestedList", quiesce: ENTITY_PAUSE, aspect: structure, doc: "UNNEST: the routes get one row for each element of these lists, which run side by side. The other fields are repeated."}
      - {name: Order, type: "[]RankingKey", quiesce: ENTITY_PAUSE, aspect: structure, doc: "ORDER BY: the routes get the rows at the end of the input, sorted. Ties keep their order."}
      - {name: Limit, type: u64, bound: Count, quiesce: ENTITY_PAUSE, aspect: structure, doc: "LIMIT: the most rows that the routes get of the whole input; 0 when absent."}
  - name: UnnestedList
    doc: One list of UNNEST. For the routes, its element takes its place in the input.
    fields:
      - {name: Field, type: string, pattern: name, doc: A VEC or ARRAY field of the input.}
      - {name: As, type: string, pattern: "(name)?", doc: Name of the element; empty for that of the list.}
  - name: Deduplicator
    kind: DEDUPLICATOR
    is: [RowWise, Stateful]
    doc: Suppresses rows whose key was seen recently.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Inputs, type: "[]Input", min: 1, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: At least one.}
      - {name: Collect, type: "?Collect", quiesce: DYNAMIC, aspect: collection, doc: Input collection.}
      - {name: Filter, type: "?Expression", quiesce: DYNAMIC, aspect: filter, doc: FILTER WHERE.}
      - {name: Keys, type: "[]Expression", min: 1, quiesce: ENTITY_PAUSE, aspect: key, purges: true, doc: Key tuple.}
      - {name: MaxTime, type: Duration, quiesce: DYNAMIC, aspect: MAX TIME, doc: How long a key is remembered.}
      - {name: Branching, type: Branching, quiesce: ENTITY_PAUSE, aspect: branching, doc: Branch of all inputs and outputs.}
      - {name: States, type: "[]StateDependency", quiesce: ENTITY_PAUSE, aspect: materialized dependencies, doc: Dependencies in written order.}
      - {name: Routes, type: "[]Route", min: 1, quiesce: NESTED, aspect: routes, otherwise: ENTITY_PAUSE, doc: At least one.}
  - name: Reorderer
    kind: REORDERER
    is: [RowWise, Stateful, WriteAhead]
    doc: Brings rows into order within a time.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Inputs, type: "[]Input", min: 1, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: At least one.}
      - {name: Collect, type: "?Collect", quiesce: DYNAMIC, aspect: collection, doc: Input collection.}
      - {name: Filter, type: "?Expression", quiesce: DYNAMIC, aspect: filter, doc: FILTER WHERE.}
      - {name: By, type: "[]Expression", min: 1, quiesce: ENTITY_PAUSE, aspect: ordering, doc: Ordering tuple; buffered rows leave before it changes.}
      - {name: MaxTime, type: Duration, quiesce: DYNAMIC, aspect: MAX TIME, doc: How long a row may wait for earlier ones.}
      - {name: Branching, type: Branching, quiesce: ENTITY_PAUSE, aspect: branching, doc: Branch of all inputs and outputs.}
      - {name: States, type: "[]StateDependency", quiesce: ENTITY_PAUSE, aspect: materialized dependencies, doc: Dependencies in written order.}
      - {name: Routes, type: "[]Route", min: 1, quiesce: NESTED, aspect: routes, otherwise: ENTITY_PAUSE, doc: At least one.}
  - name: WindowBound
    doc: A bound of WIDTH or STEP; a zero part is not written. WIDTH ALL and calendar windows have neither bound, and sessions have no STEP.
    fields:
      - {name: Messages, type: u64, bound: Count, doc: Row count; 0 when absent.}
      - {name: Duration, type: "?Duration", doc: Event time span.}
  - name: WindowAlignment
    doc: "ALIGNED: windows start at multiples of STEP since 1970-01-01T00:00Z, and the watermark closes them."
    fields:
      - {name: Offset, type: "?Duration", doc: "Moves every start to a later time; 22h gives the days of UTC+2."}
      - {name: Lateness, type: "?Duration", doc: How far the watermark must have passed the end of a window; 0 when absent.}
      - {name: LatenessAll, type: bool, doc: "LATENESS ALL: every window stays open until the input ends."}
  - name: WindowSession
    doc: "GAP: a window ends where its branch pauses, or when it has its WIDTH. The watermark closes it."
    fields:
      - {name: Gap, type: Duration, doc: A row that lies so far behind the last one begins a new session.}
      - {name: Lateness, type: Duration, doc: How far the watermark must have passed the end of a session.}
  - name: WindowCalendar
    doc: "WIDTH DAY, WEEK, MONTH or YEAR: a row belongs to the window that starts at date_trunc of its time."
    fields:
      - {name: Unit, type: CalendarUnit, doc: The width.}
      - {name: Zone, type: "?string", doc: "IN: the IANA name of a time zone; UTC when absent."}
  - name: WindowEmit
    doc: "EMIT EACH: the window emits the current row of each group that has changed, and saves its aggregates instead of its rows."
    fields:
      - {name: Each, type: Duration, doc: The longest time from a change of a group to its row.}
      - {name: TTL, type: "?Duration", doc: "WIDTH ALL forgets a group that has had no row for so long, or with LATEST BY a key; never when absent."}
  - name: WindowLatest
    doc: "LATEST BY: the window keeps the newest row of each key, and aggregates those."
    fields:
      - {name: Keys, type: "[]string", min: 1, pattern: name, doc: Fields of the input.}
      - {name: Delete, type: "?Expression", doc: "DELETE WHEN: a row for which it is true removes its key."}
  - name: RankingKey
    doc: One item of ORDER BY; nulls come last in both directions.
    fields: [{name: Value, type: Expression, doc: "A scalar of the finished row, or of the input of a junction."}, {name: Descending, type: bool, doc: DESC.}]
  - name: Ranking
    doc: ORDER BY of a window route. It sorts the rows of one window after WHERE; ties go by the grouped fields.
    fields:
      - {name: Keys, type: "[]RankingKey", min: 1, doc: In written order.}
      - {name: Limit, type: u64, bound: Count, doc: The most rows of one window; 0 when absent.}
      - {name: Field, type: string, pattern: "(name)?", doc: "RANK AS: the I64 field that numbers the rows from 1; empty when absent."}
  - name: WindowRoute
    doc: One TO of a window processor, which emits by its STEP and not by a flush.
    fields:
      - {name: Relay, type: string, ref: RELAY, role: output, quiesce: ENTITY_PAUSE, aspect: routes, doc: The target relay.}
      - {name: Set, type: "[]Assignment", min: 1, quiesce: ENTITY_PAUSE, aspect: aggregates, doc: Assignments in written order with at least one aggregate.}
      - {name: Where, type: "?Expression", quiesce: DYNAMIC, aspect: route construction, doc: Route predicate on the finished output.}
      - {name: MessageError, type: MessageError, quiesce: NESTED, aspect: error policy, otherwise: ENTITY_PAUSE, untargeted: DYNAMIC, doc: Policy for failed rows.}
      - {name: Ranking, type: "?Ranking", quiesce: DYNAMIC, aspect: route construction, doc: Absent for groups in the order of their first rows.}
  - name: WindowProcessor
    kind: WINDOW_PROCESSOR
    is: [Stateful, WriteAhead]
    doc: Aggregates over windows of rows.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Inputs, type: "[]Input", min: 1, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: At least one.}
      - {name: Collect, type: "?Collect", quiesce: DYNAMIC, aspect: collection, doc: Input collection.}
      - {name: Filter, type: "?Expression", quiesce: DYNAMIC, aspect: filter, doc: FILTER WHERE.}
      - {name: Width, type: WindowBound, quiesce: ENTITY_PAUSE, aspect: window model, doc: "When a window is complete. A duration runs from the time of its first row; a row at or after the end belongs to the next window. A row before the start counts in the open window. A row from the future counts at domain time."}
      - {name: Step, type: WindowBound, quiesce: ENTITY_PAUSE, aspect: window model, doc: "What leaves after an emission; with both kinds, by the one that closed the window."}
      - {name: Branching, type: Branching, quiesce: ENTITY_PAUSE, aspect: branching, doc: Branch of all inputs and outputs.}
      - {name: States, type: "[]StateDependency", quiesce: ENTITY_PAUSE, aspect: materialized dependencies, doc: Dependencies in written order.}
      - {name: Routes, type: "[]WindowRoute", min: 1, quiesce: NESTED, aspect: routes, otherwise: ENTITY_PAUSE, doc: At least one.}
      - {name: Alignment, type: "?WindowAlignment", quiesce: ENTITY_PAUSE, aspect: window model, doc: Absent for windows that start at their first row.}
      - {name: Groups, type: "[]string", pattern: name, quiesce: ENTITY_PAUSE, aspect: window model, doc: "GROUP BY: fields of the input. A route that does not set the field of the same name gets their values there."}
      - {name: All, type: bool, quiesce: ENTITY_PAUSE, aspect: window model, doc: "WIDTH ALL: one window that the end of the input closes."}
      - {name: Session, type: "?WindowSession", quiesce: ENTITY_PAUSE, aspect: window model, doc: Present for GAP; Width then holds a duration.}
      - {name: Calendar, type: "?WindowCalendar", quiesce: ENTITY_PAUSE, aspect: window model, doc: Present for a calendar window; Alignment then holds its lateness.}
      - {name: Emit, type: "?WindowEmit", quiesce: ENTITY_PAUSE, aspect: window model, doc: Absent for a window that emits only when it closes.}
      - {name: Latest, type: "?WindowLatest", quiesce: ENTITY_PAUSE, aspect: window model, doc: Absent for a window in which every row counts.}
      - {name: TimestampAtEnd, type: bool, quiesce: ENTITY_PAUSE, aspect: window model, doc: "TIMESTAMP AT END: a result is dated at the last instant of its window, instead of the earliest row of its group."}
  - name: TimeoutDrop
    doc: A row without partner is dropped.
    fields: []
  - name: TimeoutSend
    doc: A row without partner is sent to a relay.
    fields: [{name: Relay, type: string, ref: RELAY, role: timeout route, doc: The relay.}]
  - name: CorrelatorSide
    doc: LEFT or RIGHT of a correlator.
    fields:
      - {name: Inputs, type: "[]Input", min: 1, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: At least one.}
      - {name: Collect, type: "?Collect", quiesce: DYNAMIC, aspect: collection, doc: Input collection.}
      - {name: Timeout, type: TimeoutAction, quiesce: ENTITY_PAUSE, aspect: timeout route, doc: What happens to a row without partner.}
  - name: Correlator
    kind: CORRELATOR
    is: [Stateful, WriteAhead]
    doc: Pairs rows of two sides.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Left, type: CorrelatorSide, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: The left side.}
      - {name: Right, type: CorrelatorSide, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: The right side.}
      - {name: Where, type: Expression, quiesce: ENTITY_PAUSE, aspect: structure, doc: Condition on a pair.}
      - {name: Match, type: MatchOrder, quiesce: ENTITY_PAUSE, aspect: structure, doc: Which of several partners wins.}
      - {name: MaxTime, type: Duration, quiesce: ENTITY_PAUSE, aspect: timeout, doc: How long a row waits for a partner.}
      - {name: Branching, type: Branching, quiesce: ENTITY_PAUSE, aspect: branching, doc: Branch of all inputs and outputs.}
      - {name: States, type: "[]StateDependency", quiesce: ENTITY_PAUSE, aspect: materialized dependencies, doc: Dependencies in written order.}
      - {name: Routes, type: "[]SetRoute", min: 1, quiesce: NESTED, aspect: routes, otherwise: ENTITY_PAUSE, doc: At least one.}
  - name: JoinSide
    doc: FROM or WITH of a join.
    fields:
      - {name: Inputs, type: "[]Input", min: 1, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: At least one.}
      - {name: Collect, type: "?Collect", quiesce: DYNAMIC, aspect: collection, doc: Input collection.}
  - name: JoinTiming
    doc: How a join follows the event time of its sides.
    fields:
      - {name: Lateness, type: Duration, doc: How far the time of a side must have passed a row.}
      - {name: Idle, type: Duration, doc: After so long without a record the time of a source moves on by itself.}
  - name: JoinTable
    doc: How the keys of a right side disappear.
    fields:
      - {name: Delete, type: "?Expression", doc: "DELETE WHEN: a right row for which it is true removes its key."}
      - {name: TTL, type: "?Duration", doc: A left row matches no version that is so much older; any when absent.}
  - name: MatchLatest
    doc: The partner is the current row of the key.
    fields:
      - {name: MaxLag, type: Duration, doc: How far the table may be behind the arrival of a left row.}
      - {name: Table, type: JoinTable, doc: The right side.}
  - name: MatchAsof
    doc: The partner is the last row of the key that is not dated after the left row.
    fields: [{name: Timing, type: JoinTiming, doc: The times of the sides.}, {name: Table, type: JoinTable, doc: The right side.}]
  - name: MatchWithin
    doc: The partners are all rows of the key in a span around the time of the left row.
    fields:
      - {name: Before, type: "?Duration", doc: How much earlier a partner may be; 0 when absent.}
      - {name: After, type: "?Duration", doc: How much later it may be; 0 when absent.}
      - {name: Timing, type: JoinTiming, doc: The times of the sides.}
  - name: Join
    kind: JOIN
    is: [Stateful, WriteAhead]
    doc: Gives each row of the left side its partners of the right side.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Left, type: JoinSide, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: FROM.}
      - {name: Right, type: JoinSide, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: WITH.}
      - {name: Condition, type: Expression, quiesce: ENTITY_PAUSE, aspect: structure, doc: "ON: its equalities between the sides are the key."}
      - {name: Match, type: JoinMatch, quiesce: ENTITY_PAUSE, aspect: structure, doc: Which rows of the key are partners.}
      - {name: Missing, type: "?TimeoutAction", quiesce: ENTITY_PAUSE, aspect: missing rows, doc: "ON MISSING; absent for NULL, which gives the routes a partner of nulls."}
      - {name: Branching, type: Branching, quiesce: ENTITY_PAUSE, aspect: branching, doc: Branch of all inputs and outputs.}
      - {name: Routes, type: "[]Route", min: 1, quiesce: NESTED, aspect: routes, otherwise: ENTITY_PAUSE, doc: At least one.}
  - name: PostgresLookup
    doc: WITH POSTGRES, the row of a table or view.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A POSTGRES client.}
      - {name: Table, type: string, pattern: external, doc: Verbatim table.}
      - {name: Key, type: "[]ColumnValue", min: 1, doc: Columns in written order.}
  - name: RedisLookup
    doc: WITH REDIS, the value of a key.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A REDIS client.}
      - {name: Hash, type: bool, doc: HASH instead of KEY.}
      - {name: Key, type: Expression, doc: Key of a row.}
  - name: HTTPLookup
    doc: WITH HTTP, the answer to a request.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: An HTTP client.}
      - {name: Method, type: Expression, doc: Method of a row.}
      - {name: Path, type: Expression, doc: Path of a row.}
      - {name: Body, type: "?Expression", doc: Body of a row; none when absent.}
      - {name: Parallel, type: u64, bound: Requests, min: 1, doc: Requests in flight.}
  - name: LookupJoin
    kind: JOIN
    is: [RowWise]
    doc: Gives each row the answer of another system to its key.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Left, type: JoinSide, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: FROM.}
      - {name: Target, type: LookupTarget, quiesce: ENTITY_PAUSE, aspect: lookup, doc: WITH.}
      - {name: Codec, type: string, ref: CODEC, role: codec, quiesce: ENTITY_PAUSE, aspect: codec, doc: Decodes an answer as the right row.}
      - {name: Cache, type: "?Duration", quiesce: ENTITY_PAUSE, aspect: cache, doc: How long an answer is used again; never when absent.}
      - {name: Missing, type: "?TimeoutAction", quiesce: ENTITY_PAUSE, aspect: missing rows, doc: "ON MISSING; absent for NULL, which gives the routes a partner of nulls."}
      - {name: Branching, type: Branching, quiesce: ENTITY_PAUSE, aspect: branching, doc: Branch of all inputs and outputs.}
      - {name: Routes, type: "[]Route", min: 1, quiesce: NESTED, aspect: routes, otherwise: ENTITY_PAUSE, doc: At least one.}
  - name: TensorDimension
    doc: One axis of a tensor.
    fields:
      - {name: Kind, type: DimensionKind, doc: How its length is known.}
      - {name: Length, type: u32, bound: Elements, min: 1, when: {Kind: [FIXED]}, doc: Length of a FIXED axis; at least 1.}
  - name: Tensor
    doc: A named dense tensor of a model file.
    fields:
      - {name: Name, type: string, doc: Name in the model file.}
      - {name: Dimensions, type: "[]TensorDimension", doc: Axes in order; none for a scalar.}
      - {name: Element, type: TensorElement, doc: The type of its values.}
  - name: TensorInput
    doc: One input tensor with its value.
    fields: [{name: Tensor, type: Tensor, doc: The tensor.}, {name: Value, type: Expression, doc: The value of one row.}]
  - name: Inferencer
    kind: INFERENCER
    is: [RowWise]
    doc: Runs a model of a resource over rows.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Inputs, type: "[]Input", min: 1, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: At least one.}
      - {name: Collect, type: "?Collect", quiesce: DYNAMIC, aspect: collection, doc: Input collection.}
      - {name: Filter, type: "?Expression", quiesce: DYNAMIC, aspect: filter, doc: FILTER WHERE.}
      - {name: Resource, type: ResourceBinding, quiesce: ENTITY_PAUSE, aspect: model version, doc: Holds the model file.}
      - {name: File, type: string, quiesce: ENTITY_PAUSE, aspect: structure, doc: The model file inside the resource.}
      - {name: Tensors, type: "[]TensorInput", min: 1, quiesce: ENTITY_PAUSE, aspect: tensor bindings, doc: INPUTS in written order.}
      - {name: Outputs, type: "[]Tensor", min: 1, quiesce: ENTITY_PAUSE, aspect: tensor bindings, doc: OUTPUT SCHEMA in written order.}
      - {name: Branching, type: Branching, quiesce: ENTITY_PAUSE, aspect: branching, doc: Branch of all inputs and outputs.}
      - {name: States, type: "[]StateDependency", quiesce: ENTITY_PAUSE, aspect: materialized dependencies, doc: Dependencies in written order.}
      - {name: Routes, type: "[]Route", min: 1, quiesce: NESTED, aspect: routes, otherwise: ENTITY_PAUSE, doc: At least one; SET and WHERE only.}
  - name: GuestRoute
    doc: One TO of a WASM processor, whose guest decides when rows leave.
    fields:
      - {name: Relay, type: string, ref: RELAY, role: output, quiesce: ENTITY_PAUSE, aspect: routes, doc: The target relay.}
      - {name: Set, type: "[]Assignment", quiesce: DYNAMIC, aspect: route construction, doc: Assignments in written order.}
      - {name: Where, type: "?Expression", quiesce: DYNAMIC, aspect: route construction, doc: Route predicate on the finished output.}
      - {name: MessageError, type: MessageError, quiesce: NESTED, aspect: error policy, otherwise: ENTITY_PAUSE, untargeted: DYNAMIC, doc: Policy for failed rows.}
  - name: WASMProcessor
    kind: WASM_PROCESSOR
    is: [Stateful, WriteAhead]
    doc: Runs a guest module over rows.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Inputs, type: "[]Input", min: 1, quiesce: NESTED, aspect: inputs, otherwise: ENTITY_PAUSE, doc: At least one.}
      - {name: Collect, type: "?Collect", quiesce: DYNAMIC, aspect: collection, doc: Input collection.}
      - {name: Filter, type: "?Expression", quiesce: DYNAMIC, aspect: filter, doc: FILTER WHERE.}
      - {name: Resource, type: ResourceBinding, quiesce: ENTITY_PAUSE, aspect: module, purges: true, doc: Holds the module.}
      - {name: File, type: string, quiesce: ENTITY_PAUSE, aspect: module, purges: true, doc: The module inside the resource.}
      - {name: MaxFuel, type: u64, bound: Compared, min: 1, quiesce: ENTITY_PAUSE, aspect: structure, doc: Instructions per call; at least 1.}
      - {name: MaxMemory, type: u64, bound: GuestMemory, min: 1, quiesce: ENTITY_PAUSE, aspect: structure, doc: Bytes of linear memory; at least 1.}
      - {name: Branching, type: Branching, quiesce: ENTITY_PAUSE, aspect: branching, doc: Branch of all inputs and outputs.}
      - {name: States, type: "[]StateDependency", quiesce: ENTITY_PAUSE, aspect: materialized dependencies, doc: Dependencies in written order.}
      - {name: Routes, type: "[]GuestRoute", min: 1, quiesce: NESTED, aspect: routes, otherwise: ENTITY_PAUSE, doc: At least one with distinct relays.}
      - {name: ResetRejected, type: bool, quiesce: ENTITY_PAUSE, aspect: rejected state policy, doc: ON REJECTED STATE RESET.}
      - {name: GlobalError, type: ErrorAction, quiesce: ENTITY_PAUSE, aspect: global error, doc: Policy for failures of the guest.}
unions:
  - {name: TimeoutAction, doc: What happens to a row without partner., variants: [TimeoutDrop, TimeoutSend]}
  - {name: JoinMatch, doc: MATCH of a join., variants: [MatchLatest, MatchAsof, MatchWithin]}
  - {name: LookupTarget, doc: What a join asks for its right side., variants: [PostgresLookup, RedisLookup, HTTPLookup]}
