# The clauses in which expressions stand and what each scope reads in them.
# A scope that a clause does not list is not available.
group: contexts
doc: Clauses, what their scopes read, and named sets of them.
readings:
  - {name: Input, doc: The original row.}
  - {name: Working, doc: "The value that the route has set. Until then, the input's value; the scope message needs both schemas to declare the field alike."}
  - {name: Built, doc: "The row under construction; a field is readable once it has a value."}
  - {name: Finished, doc: "The finished row of the route. A bare name that the row lacks reads the input, where the clause has that scope."}
  - {name: Generated, doc: "The value that the route has set. Until then, the value that the node generated."}
  - {name: Branch, doc: The key of the concrete branch.}
  - {name: State, doc: The materialized state of the declared relays.}
  - {name: Metadata, doc: "The metadata of the source, where it has some."}
  - {name: Left, doc: The left row.}
  - {name: Right, doc: The right row.}
  - {name: Error, doc: The structured error.}
  - {name: Partial, doc: "The unfinished output, every field nullable."}
contexts:
  - {name: IngestorFilter, text: FILTER WHERE, doc: "FILTER WHERE of an ingestor.", scopes: {bare: Input, message: Input, input: Input, metadata: Metadata}}
  - {name: IngestorSet, text: SET, doc: "SET of an ingestor's route.", scopes: {bare: Working, message: Working, input: Input, output: Built, metadata: Metadata}}
  - {name: IngestorWhere, text: WHERE, doc: "WHERE of an ingestor's route.", scopes: {bare: Finished, message: Finished, input: Input, output: Finished, metadata: Metadata}}
  - {name: IngestorBranch, text: BRANCHED BY … SET, doc: "Key construction of an ingestor's route. A bare name that the key has not set reads output, or else input.", scopes: {bare: Built, branch: Built, message: Finished, output: Finished, input: Input}}
  - {name: SourcePredicate, text: FROM … WHERE, doc: "Source predicate of a processor.", scopes: {bare: Input, input: Input, branch: Branch, relay_state: State}}
  - {name: Filter, text: FILTER WHERE, doc: "FILTER WHERE of a processor.", scopes: {bare: Input, input: Input, branch: Branch, relay_state: State}}
  - {name: DeduplicateKey, text: DEDUPLICATE ON, doc: "Key of a deduplicator.", scopes: {bare: Input, input: Input, relay_state: State}}
  - {name: OrderKey, text: BY, doc: "Ordering of a reorderer or a junction.", scopes: {bare: Input, input: Input, relay_state: State}}
  - {name: RouteSet, text: SET, doc: "SET of a transforming route.", scopes: {bare: Working, message: Working, input: Input, output: Built, branch: Branch, relay_state: State}}
  - {name: RouteWhere, text: WHERE, doc: "WHERE of a transforming route.", scopes: {bare: Finished, message: Finished, input: Input, output: Finished, branch: Branch, relay_state: State}}
  - {name: ReingestorBranch, text: BRANCHED BY … SET, doc: "Key construction of a reingestor's route, with bare names as in an ingestor; relay_state is that of the incoming branch.", scopes: {bare: Built, branch: Built, message: Finished, output: Finished, input: Input, relay_state: State}}
  - {name: GeneratorSet, text: SET, doc: "SET of a generator's route.", scopes: {bare: Built, output: Built, branch: Branch, relay_state: State}}
  - {name: GeneratorWhere, text: WHERE, doc: "WHERE of a generator's route.", scopes: {bare: Finished, output: Finished, branch: Branch, relay_state: State}}
  - {name: AggregateArgument, text: an aggregate argument, doc: "An argument of a window aggregate.", scopes: {bare: Input, input: Input}}
  - {name: WindowSet, text: SET, doc: "SET of a window processor outside of aggregate arguments. It also reads the fields of GROUP BY, bare or as those of input.", scopes: {bare: Built, output: Built, branch: Branch, relay_state: State}}
  - {name: WindowWhere, text: WHERE, doc: "WHERE of a window processor's route.", scopes: {bare: Finished, output: Finished, branch: Branch, relay_state: State}}
  - {name: TensorInput, text: INPUTS, doc: "Input tensor of an inferencer.", scopes: {bare: Input, input: Input, branch: Branch, relay_state: State}}
  - {name: GeneratedSet, text: SET, doc: "SET of a route of an inferencer or WASM processor.", scopes: {bare: Generated, output: Built, branch: Branch, relay_state: State}}
  - {name: GeneratedWhere, text: WHERE, doc: "WHERE of a route of an inferencer or WASM processor.", scopes: {bare: Generated, output: Built, branch: Branch, relay_state: State}}
  - {name: LeftPredicate, text: LEFT FROM … WHERE, doc: "Source predicate of a correlator's left side.", scopes: {left: Left, branch: Branch, relay_state: State}}
  - {name: RightPredicate, text: RIGHT FROM … WHERE, doc: "Source predicate of a correlator's right side.", scopes: {right: Right, branch: Branch, relay_state: State}}
  - {name: Correlation, text: CORRELATE WHERE, doc: "Condition on a pair of rows.", scopes: {left: Left, right: Right}}
  - {name: CorrelatorSet, text: SET, doc: "SET of a correlator's route.", scopes: {output: Built, left: Left, right: Right, branch: Branch, relay_state: State}}
  - {name: CorrelatorWhere, text: WHERE, doc: "WHERE of a correlator's route.", scopes: {output: Finished, left: Left, right: Right, branch: Branch, relay_state: State}}
  - {name: EmitterPredicate, text: FROM … WHERE, doc: "Source predicate of an emitter.", scopes: {bare: Input, input: Input, relay_state: State}}
  - {name: EmitterSet, text: SET, doc: "SET of an emitter.", scopes: {bare: Working, message: Working, input: Input, output: Built, relay_state: State}}
  - {name: EmitterWhere, text: WHERE, doc: "WHERE of an emitter that constructs a row.", scopes: {bare: Finished, message: Finished, input: Input, output: Finished, relay_state: State}}
  - {name: HeaderArgument, text: INVOKE, doc: "An argument of a header write.", scopes: {bare: Finished, message: Finished, input: Input, output: Finished, relay_state: State}}
  - {name: RequestPart, text: METHOD and PATH, doc: "METHOD and PATH of an HTTP emitter.", scopes: {bare: Finished, message: Finished, input: Input, output: Finished, relay_state: State}}
  - {name: Values, text: VALUES, doc: "A column of a row sink.", scopes: {bare: Input, message: Input, input: Input, relay_state: State}}
  - {name: DirectWhere, text: WHERE, doc: "WHERE of an emitter that constructs no row.", scopes: {bare: Input, message: Input, input: Input, relay_state: State}}
  - {name: GroupKey, text: FIFO GROUP, doc: "Message group of a FIFO queue.", scopes: {bare: Input, message: Input, input: Input, relay_state: State}}
  - {name: Partition, text: PARTITION BY, doc: "A level of the folders of objects.", scopes: {bare: Input, message: Input, input: Input, relay_state: State}}
  - {name: Subscription, text: a subscription, doc: "WHERE of a session subscription.", scopes: {bare: Input, message: Input, input: Input}}
  - {name: ErrorSet, text: ON MESSAGE ERROR, doc: "SET of a message-error route; relay_state is the captured snapshot.", scopes: {bare: Built, input: Input, left: Left, right: Right, relay_state: State, error: Error, partial_output: Partial}}
  - {name: GeneralErrorSet, text: ON GENERAL ERROR, doc: "SET of the route for records that an ingestor refuses.", scopes: {bare: Built, error: Error}}
  - {name: StateDefault, text: DEFAULT, doc: "DEFAULT record of a materialized dependency.", constant: true, scopes: {bare: Built, output: Built}}
  - {name: Invoke, text: INVOKE, doc: "A complete INVOKE call."}
  - {name: RankingKey, text: ORDER BY, doc: "ORDER BY of a window processor's route.", scopes: {bare: Finished, output: Finished}}
  - {name: FunctionBody, text: the body of a function, doc: "The expression of a UDF; its arguments are the row.", scopes: {bare: Input}}
  - {name: JoinRight, text: WITH … WHERE, doc: "Source predicate of a join's right side.", scopes: {bare: Right, right: Right, branch: Branch}}
  - {name: JoinCondition, text: "ON", doc: "ON of a join.", scopes: {bare: Input, input: Input, right: Right}}
  - {name: JoinDelete, text: DELETE WHEN, doc: "DELETE WHEN of a join.", scopes: {bare: Right, right: Right}}
  - {name: JoinSet, text: SET, doc: "SET of a join's route.", scopes: {bare: Working, message: Working, input: Input, right: Right, output: Built, branch: Branch}}
  - {name: JoinWhere, text: WHERE, doc: "WHERE of a join's route.", scopes: {bare: Finished, message: Finished, input: Input, right: Right, output: Finished, branch: Branch}}
  - {name: LatestDelete, text: DELETE WHEN, doc: "DELETE WHEN behind LATEST BY.", scopes: {bare: Input, input: Input}}
  - {name: LookupKey, text: the key of a lookup, doc: "KEY, HASH, METHOD, PATH and BODY of a join that asks another system.", scopes: {bare: Input, input: Input}}
sets:
  - {name: everywhere, except: [Invoke]}
  - {name: not_in_defaults, except: [Invoke, StateDefault]}
  - {name: lookups, except: [Invoke, StateDefault, DeduplicateKey, OrderKey, AggregateArgument, Subscription, FunctionBody, JoinCondition, JoinDelete, LatestDelete]}
  - {name: header_sources, contexts: [IngestorFilter, IngestorSet, IngestorWhere, ErrorSet, GeneralErrorSet]}
