# Operations of ALTER statements, applied left to right to one candidate.
package: statement
structs:
  - {name: AddField, doc: ADD FIELD of a schema., fields: [{name: Field, type: model.SchemaField, doc: The new field.}]}
  - {name: AddWireField, doc: ADD FIELD of a JSON or CBOR wire schema., fields: [{name: Field, type: model.WireJSONField, doc: The new field.}]}
  - {name: AddAVROField, doc: ADD FIELD of an AVRO wire schema., fields: [{name: Field, type: model.WireAVROField, doc: The new field.}]}
  - {name: DropField, doc: DROP FIELD., fields: [{name: Field, type: string, pattern: name, doc: The field.}]}
  - {name: RenameField, doc: RENAME FIELD., fields: [{name: Field, type: string, pattern: name, doc: The field.}, {name: To, type: string, pattern: name, doc: Its new name.}]}
  - {name: SetFieldType, doc: ALTER FIELD … SET TYPE of a schema., fields: [{name: Field, type: string, pattern: name, doc: The field.}, {name: Type, type: datatype.Type, doc: The new type.}]}
  - {name: SetWireFieldType, doc: ALTER FIELD … SET TYPE of a JSON or CBOR wire schema., fields: [{name: Field, type: string, pattern: name, doc: The field.}, {name: Type, type: model.JSONType, doc: The new type.}]}
  - {name: SetAVROFieldType, doc: ALTER FIELD … SET TYPE of an AVRO wire schema., fields: [{name: Field, type: string, pattern: name, doc: The field.}, {name: Type, type: model.AVROType, doc: The new type.}]}
  - {name: SetFieldOptional, doc: ALTER FIELD … SET or DROP OPTIONAL., fields: [{name: Field, type: string, pattern: name, doc: The field.}, {name: Optional, type: bool, doc: SET instead of DROP.}]}
  - {name: SetFieldSensitive, doc: ALTER FIELD … SET or DROP SENSITIVE., fields: [{name: Field, type: string, pattern: name, doc: The field.}, {name: Sensitive, type: bool, doc: SET instead of DROP.}]}
  - {name: SetFieldExternal, doc: ALTER FIELD … SET or DROP NAMED of a wire schema., fields: [{name: Field, type: string, pattern: name, doc: The field.}, {name: External, type: "?string", pattern: external, doc: "Key in the payload; absent for DROP."}]}
  - {name: SetWireMode, doc: MODE of a wire schema., fields: [{name: Mode, type: model.WireMode, doc: The new mode.}]}

  - {name: SetPartitions, doc: SET PARTITIONS of a branch., fields: [{name: Partitions, type: u64, bound: Partitions, min: 1, doc: The new count.}]}
  - {name: SetCapacity, doc: SET CAPACITY of a relay., fields: [{name: Capacity, type: u64, bound: Count, min: 1, doc: The new capacity.}]}
  - {name: SetSchema, doc: SET SCHEMA of a relay., fields: [{name: Schema, type: string, pattern: name, doc: The new schema.}]}
  - {name: SetBranching, doc: SET BRANCHED BY or UNBRANCHED., fields: [{name: Branching, type: model.Branching, doc: The new branch.}]}
  - {name: SetMaterialized, doc: SET or DROP MATERIALIZED STATE of a relay., fields: [{name: Materialized, type: bool, doc: SET instead of DROP.}]}

  - {name: SetSource, doc: SET FROM of an ingestor., fields: [{name: Source, type: model.Source, doc: The new source.}, {name: OpenMode, type: bool, doc: "It is a queue without MODE, which the registry chooses."}]}
  - {name: SetDecoding, doc: SET DECODE USING of an ingestor., fields: [{name: Codec, type: string, pattern: name, doc: The new codec.}]}
  - {name: SetTimestamp, doc: SET or DROP TIMESTAMP of an ingestor., fields: [{name: Timestamp, type: "?model.Timestamp", doc: "The event time; absent for DROP."}]}
  - {name: SetQuiesce, doc: SET QUIESCE of an ingestor., fields: [{name: Quiesce, type: model.Quiesce, doc: The new mode.}]}
  - {name: SetGeneralError, doc: SET GENERAL ERROR of an ingestor., fields: [{name: Action, type: model.ErrorAction, doc: The new policy.}, {name: Route, type: "?model.GeneralRoute", doc: "SEND TO; the action is LOG then."}]}

  - {name: AddInput, doc: ADD FROM., fields: [{name: Input, type: model.Input, doc: The new input.}]}
  - {name: DropInput, doc: DROP FROM., fields: [{name: Relay, type: string, pattern: relay, doc: The input.}]}
  - {name: SetInputWhere, doc: ALTER FROM … SET or DROP WHERE., fields: [{name: Relay, type: string, pattern: relay, doc: The input.}, {name: Where, type: "?model.Expression", doc: "The predicate; absent for DROP."}]}
  - {name: SetCollect, doc: SET or DROP COLLECT., fields: [{name: Collect, type: "?model.Collect", doc: "The collection; absent for DROP."}]}
  - {name: SetFilter, doc: SET or DROP FILTER WHERE., fields: [{name: Filter, type: "?model.Expression", doc: "The filter; absent for DROP."}]}
  - {name: SetAttachment, doc: SET ATTACHED or DETACHED., fields: [{name: Detached, type: bool, doc: DETACHED instead of ATTACHED.}]}
  - {name: AddState, doc: ADD MATERIALIZED STATE., fields: [{name: State, type: model.StateDependency, doc: The new dependency.}]}
  - {name: DropState, doc: DROP MATERIALIZED STATE of a dependency., fields: [{name: Relay, type: string, pattern: relay, doc: The materialized relay.}]}
  - {name: SetStatePolicy, doc: ALTER MATERIALIZED STATE., fields: [{name: Relay, type: string, pattern: relay, doc: The materialized relay.}, {name: Policy, type: model.StatePolicy, doc: The new policy.}]}
  - {name: AddRoute, doc: ADD ROUTE of a processor., fields: [{name: Route, type: model.Route, doc: The new route.}]}
  - {name: ReplaceRoute, doc: REPLACE ROUTE of a processor., fields: [{name: Route, type: model.Route, doc: The route that replaces the only one to its relay.}]}
  - {name: AddEntryRoute, doc: ADD ROUTE of an ingestor or reingestor., fields: [{name: Route, type: model.EntryRoute, doc: The new route.}]}
  - {name: ReplaceEntryRoute, doc: REPLACE ROUTE of an ingestor or reingestor., fields: [{name: Route, type: model.EntryRoute, doc: The route that replaces the only one to its relay.}]}
  - {name: AddSetRoute, doc: ADD ROUTE of a generator., fields: [{name: Route, type: model.SetRoute, doc: The new route.}]}
  - {name: ReplaceSetRoute, doc: REPLACE ROUTE of a generator., fields: [{name: Route, type: model.SetRoute, doc: The route that replaces the only one to its relay.}]}
  - {name: DropRoute, doc: DROP ROUTE TO., fields: [{name: Relay, type: string, pattern: relay, doc: The target relay of exactly one route.}]}
  - {name: SetKeys, doc: SET DEDUPLICATE ON., fields: [{name: Keys, type: "[]model.Expression", min: 1, doc: The new key tuple.}]}
  - {name: SetOrder, doc: SET BY of a reorderer., fields: [{name: By, type: "[]model.Expression", min: 1, doc: The new ordering tuple.}]}
  - {name: SetMaxTime, doc: SET MAX TIME., fields: [{name: MaxTime, type: model.Duration, doc: The new time.}]}
  - {name: SetGeneratorState, doc: SET MATERIALIZED STATE of a generator., fields: [{name: Relay, type: string, pattern: relay, doc: The materialized relay.}]}
  - {name: SetInterval, doc: SET EACH of a generator., fields: [{name: Interval, type: model.Duration, doc: The new time between rounds.}]}

  - {name: SetSink, doc: SET TO of an emitter; codec and construction stay., fields: [{name: Sink, type: model.Sink, doc: The new sink with its mode.}]}
  - {name: ModeBroker, doc: NO_ACK or a confirming mode of a broker., fields: [{name: Mode, type: model.SinkMode, doc: The mode.}]}
  - {name: ModeMQTT, doc: QOS of an MQTT sink., fields: [{name: QoS, type: u8, bound: SinkQuality, min: 0, max: 2, doc: "0, 1 or 2."}, {name: Mode, type: model.SinkMode, doc: "NO_ACK for 0, a confirming mode otherwise."}]}
  - {name: ModeJetStream, doc: JETSTREAM of a NATS sink., fields: [{name: Mode, type: model.SinkMode, doc: A confirming mode.}]}
  - {name: ModeSQS, doc: SINGLE or BATCH of an SQS sink., fields: [{name: Batch, type: bool, doc: BATCH instead of SINGLE.}, {name: Retry, type: model.Retry, doc: Infrastructure retry.}]}
  - {name: ModeRequest, doc: ACK of a request sink., fields: [{name: Retry, type: model.Retry, doc: Infrastructure retry.}]}
  - {name: SetSinkMode, doc: SET MODE of an emitter., fields: [{name: Mode, type: WrittenMode, doc: The mode as written; it must fit the sink.}]}
  - {name: SetClient, doc: SET CLIENT of an emitter., fields: [{name: Client, type: string, pattern: name, doc: The new client.}]}
  - {name: SetEncoding, doc: SET ENCODE USING or DROP ENCODE of an emitter., fields: [{name: Codec, type: string, pattern: "(name)?", doc: "The codec; empty for DROP."}]}
  - {name: SetFlush, doc: SET FLUSH of an emitter., fields: [{name: Flush, type: model.Flush, doc: The new flush.}]}
  - {name: SetCommit, doc: SET COMMIT EACH of an emitter that writes files., fields: [{name: Commit, type: model.CommitPolicy, doc: The new policy.}]}

  - {name: SetPlacementPolicy, doc: SET POLICY of a placement., fields: [{name: Policy, type: model.PlacementPolicy, doc: The new policy.}]}
  - {name: SetRank, doc: SET or DROP RANK of a placement., fields: [{name: Rank, type: u64, bound: Compared, doc: "The rank; 0 for DROP."}]}
  - {name: SetMembers, doc: SET FROM … TO of a placement., fields: [{name: From, type: "[]string", min: 1, pattern: name, doc: Node names.}, {name: To, type: "[]string", min: 1, pattern: name, doc: Node names.}]}
  - {name: RenameModel, doc: RENAME TO of a placement., fields: [{name: To, type: string, pattern: name, doc: The new name.}]}
unions:
  - {name: WrittenMode, doc: A publishing mode as SET MODE writes it., variants: [ModeBroker, ModeMQTT, ModeJetStream, ModeSQS, ModeRequest]}
  - name: Operation
    doc: One operation of an ALTER.
    variants: [AddField, AddWireField, AddAVROField, DropField, RenameField, SetFieldType, SetWireFieldType, SetAVROFieldType, SetFieldOptional, SetFieldSensitive, SetFieldExternal, SetWireMode, SetCapacity, SetSchema, SetBranching, SetMaterialized, SetSource, SetDecoding, SetTimestamp, SetQuiesce, SetGeneralError, AddInput, DropInput, SetInputWhere, SetCollect, SetFilter, SetAttachment, AddState, DropState, SetStatePolicy, AddRoute, ReplaceRoute, AddEntryRoute, ReplaceEntryRoute, AddSetRoute, ReplaceSetRoute, DropRoute, SetKeys, SetOrder, SetMaxTime, SetGeneratorState, SetInterval, SetSink, SetSinkMode, SetClient, SetEncoding, SetFlush, SetCommit, SetPlacementPolicy, SetRank, SetMembers, RenameModel, SetPartitions]
