# What all Models share: kinds, enums, quantities and the clauses of routes.
package: model
imports: [datatype]
roots: [Key, Model]
enums:
  - name: Kind
    doc: |
      The kind of a Model. A Model's key is its domain, kind and name.
      A RESOURCE is referred to like a Model but is none: it is content with versions.
    traits:
      - {name: Node, doc: models of the kind are scheduled and execute. The others only configure nodes.}
    values:
      - {name: RESOURCE, text: resource, is: [], doc: Uploaded content with numbered versions.}
      - {name: SCHEMA, text: schema, is: [], doc: Fields of a record.}
      - {name: WIRE_JSON_SCHEMA, text: wire json schema, is: [], doc: External JSON form of a record.}
      - {name: WIRE_CBOR_SCHEMA, text: wire cbor schema, is: [], doc: External CBOR form of a record.}
      - {name: WIRE_AVRO_SCHEMA, text: wire avro schema, is: [], doc: External AVRO form of a record.}
      - {name: CODEC, text: codec, is: [], doc: Translation between a wire format and a schema.}
      - {name: CLIENT, text: client, is: [], doc: Connection settings of an external system.}
      - {name: VHOST, text: vhost, is: [], doc: Host names served by the intake listener.}
      - {name: ENDPOINT, text: endpoint, is: [], doc: A path on a vhost.}
      - {name: SIGNALING_PROTOCOL, text: signaling protocol, is: [], doc: Handshake of a WebSocket.}
      - {name: BRANCH, text: branch, is: [], doc: A key space that isolates state.}
      - {name: RELAY, text: relay, is: [Node], doc: A bounded fan-out of batches.}
      - {name: HASH_MAP, text: hash map, is: [], doc: A lookup table from a resource.}
      - {name: UDF, text: udf, is: [], doc: A user-defined function.}
      - {name: INGESTOR, text: ingestor, is: [Node], doc: A source.}
      - {name: REINGESTOR, text: reingestor, is: [Node], doc: A mover of rows between branches.}
      - {name: GENERATOR, text: generator, is: [Node], doc: A source of rows from state by the clock.}
      - {name: JUNCTION, text: junction, is: [Node], doc: Stateless transforming fan-out.}
      - {name: DEDUPLICATOR, text: deduplicator, is: [Node], doc: Suppression of repeated keys.}
      - {name: REORDERER, text: reorderer, is: [Node], doc: Ordering of rows within a time.}
      - {name: WINDOW_PROCESSOR, text: window processor, is: [Node], doc: Aggregation over windows of rows.}
      - {name: CORRELATOR, text: correlator, is: [Node], doc: Pairing of rows of two sides.}
      - {name: INFERENCER, text: inferencer, is: [Node], doc: A model run over rows.}
      - {name: WASM_PROCESSOR, text: wasm processor, is: [Node], doc: A guest module run over rows.}
      - {name: EMITTER, text: emitter, is: [Node], doc: A sink.}
      - {name: PLACEMENT, text: placement, is: [], doc: A rule about where nodes run.}
      - {name: JOIN, text: join, is: [Node], doc: Enrichment of the rows of one side with those of another.}
  - name: ErrorAction
    doc: What a node-wide error policy does.
    values: [{name: IGNORE, doc: Acknowledge and record nothing.}, {name: LOG, doc: Report. A record that fails by its content is acknowledged.}]
  - name: WireMode
    doc: Whether undeclared payload fields are refused.
    values: [{name: STRICT, doc: Undeclared fields reject the record.}, {name: LOOSE, doc: Undeclared fields are ignored.}]
  - name: JSONType
    doc: External types of JSON and CBOR wire schemas.
    values: [{name: STRING, doc: Text.}, {name: NUMBER, doc: Any number.}, {name: INTEGER, doc: Integral number.}, {name: OBJECT, doc: Object.}, {name: ARRAY, doc: Array.}, {name: BOOLEAN, doc: Truth value.}, {name: "NULL", doc: Null only.}]
  - name: AVROType
    doc: External types of AVRO wire schemas.
    values: [{name: "NULL", doc: Null only.}, {name: BOOLEAN, doc: Truth value.}, {name: INT, doc: 32-bit integer.}, {name: LONG, doc: 64-bit integer.}, {name: FLOAT, doc: Single-precision number.}, {name: DOUBLE, doc: Double-precision number.}, {name: BYTES, doc: Bytes.}, {name: STRING, doc: Text.}, {name: RECORD, doc: Record.}, {name: ENUM, doc: One of fixed words.}, {name: ARRAY, doc: Array.}, {name: MAP, doc: Map.}, {name: FIXED, doc: A fixed number of bytes.}]
  - name: DocumentFormat
    doc: Document formats that jaq programs can reach.
    values: [{name: JSON, doc: JSON.}, {name: YAML, doc: YAML.}, {name: TOML, doc: TOML.}, {name: XML, doc: XML.}, {name: CBOR, doc: CBOR.}]
  - name: SignalingFormat
    doc: Form of the frames of a signaling protocol.
    values: [{name: JSON, doc: JSON.}, {name: YAML, doc: YAML.}, {name: TOML, doc: TOML.}, {name: XML, doc: XML.}, {name: CBOR, doc: CBOR.}, {name: RAW, doc: Uninterpreted bytes.}, {name: PROTOBUF, doc: Protobuf messages.}]
  - name: EndpointType
    doc: What an endpoint speaks.
    values: [{name: HTTP, doc: One request per record or batch.}, {name: WEBSOCKETS, doc: One frame per record.}]
  - name: Overflow
    doc: What a full quiesce buffer drops.
    values: [{name: NONE, doc: Backpressure; endpoints only.}, {name: OLDEST, doc: The oldest record.}, {name: NEWEST, doc: The newest record.}]
  - name: ClientType
    doc: External systems that a client can reach.
    values:
      - {name: KAFKA, doc: Apache Kafka.}
      - {name: PULSAR, doc: Apache Pulsar.}
      - {name: HTTP, doc: An HTTP server.}
      - {name: SENTRY, doc: Sentry.}
      - {name: PROMETHEUS, doc: Prometheus.}
      - {name: RABBITMQ, doc: RabbitMQ.}
      - {name: REDIS, doc: Redis.}
      - {name: MQTT, doc: An MQTT broker.}
      - {name: NATS, doc: Core NATS and JetStream.}
      - {name: ZEROMQ, doc: A ZeroMQ socket.}
      - {name: SQS, doc: Amazon SQS.}
      - {name: S3, doc: Amazon S3.}
      - {name: GCS, doc: Google Cloud Storage.}
      - {name: AZURE_BLOB, doc: Azure Blob Storage.}
      - {name: ICEBERG_REST, doc: An Iceberg REST catalogue.}
      - {name: CLICKHOUSE, doc: ClickHouse.}
      - {name: POSTGRES, doc: PostgreSQL.}
      - {name: MYSQL, doc: MySQL.}
      - {name: MONGODB, doc: MongoDB.}
      - {name: SYSLOG, doc: Syslog.}
      - {name: WEBSOCKETS, doc: A WebSocket server.}
      - {name: FOLDER, doc: A folder of the node.}
  - name: PlacementPolicy
    doc: What a placement asks of the nodes it pairs.
    values: [{name: NEUTRAL, doc: Nothing.}, {name: REQUIRE_COLOCATION, text: REQUIRE COLOCATION, doc: Always on one server.}, {name: PREFER_COLOCATION, text: PREFER COLOCATION, doc: On one server where possible.}, {name: SUGGEST_SEPARATION, text: SUGGEST SEPARATION, doc: On different servers where possible.}]
  - name: MatchOrder
    doc: Which of several partners a correlator takes.
    values: [{name: EARLIEST, doc: The earliest.}, {name: LATEST, doc: The latest.}]
  - name: CalendarUnit
    doc: The width of a calendar window.
    values: [{name: DAY, doc: From midnight.}, {name: WEEK, doc: From Monday.}, {name: MONTH, doc: From the first day.}, {name: YEAR, doc: From 1 January.}]
  - name: DimensionKind
    doc: How the length of a tensor axis is known.
    values: [{name: FIXED, doc: Written.}, {name: DYNAMIC, doc: By the value.}, {name: BATCH, doc: By the number of rows.}]
  - name: TensorElement
    doc: The type of the values of a tensor.
    values: [{name: F32, doc: Floats.}, {name: I64, doc: Integers.}, {name: STRING, doc: Texts.}, {name: F64, doc: Floats of double precision.}, {name: BOOL, doc: Truths.}]
  - name: IcebergStorage
    doc: Where an Iceberg table keeps its files.
    values: [{name: S3, doc: Amazon S3.}, {name: GCS, doc: Google Cloud Storage.}, {name: AZURE_BLOB, doc: Azure Blob Storage.}]
  - name: ObjectStorage
    doc: Where objects are kept.
    values: [{name: S3, doc: Amazon S3.}, {name: GCS, doc: Google Cloud Storage.}, {name: AZURE_BLOB, doc: Azure Blob Storage.}, {name: FOLDER, doc: A folder of the node.}]
  - name: Compression
    doc: How objects are compressed.
    values: [{name: NONE, doc: Not at all.}, {name: GZIP, doc: With gzip.}, {name: SNAPPY, doc: With Snappy; only Parquet.}, {name: ZSTD, doc: With Zstandard.}]
  - name: Tombstones
    doc: What becomes of a Kafka record without a value.
    values: [{name: SKIP, doc: It is acknowledged and makes no row.}, {name: KEEP, doc: It becomes a row whose fields are all null.}, {name: FAIL, doc: It is a general error of the ingestor.}]
  - name: Credential
    doc: What an endpoint asks of its senders.
    values: [{name: NONE, doc: Nothing.}, {name: TOKEN, doc: A token of a user.}, {name: CERTIFICATE, text: CLIENT CERTIFICATE, doc: A certificate from an authority in client-ca.crt of the vhost.}, {name: SIGNATURE, doc: A signature of the body.}]
structs:
  - name: Duration
    samples: [{Text: 1ms, Nanoseconds: 1000000}, {Text: 20s, Nanoseconds: 20000000000}, {Text: 1m, Nanoseconds: 60000000000}, {Text: 2h, Nanoseconds: 7200000000000}]
    doc: A span of time with the text it was written in, which SHOW CREATE repeats.
    fields: [{name: Text, type: string, doc: As written without blanks.}, {name: Nanoseconds, type: i64, bound: Span, doc: "The span; never negative."}]
  - name: ByteSize
    samples: [{Text: 512B, Bytes: 512}, {Text: 64KiB, Bytes: 65536}, {Text: 1MiB, Bytes: 1048576}]
    doc: An amount of bytes with the text it was written in.
    fields: [{name: Text, type: string, doc: As written without blanks.}, {name: Bytes, type: u64, bound: Size, doc: The amount.}]

  - name: Input
    doc: One relay in a FROM list.
    fields:
      - {name: Relay, type: string, ref: RELAY, role: input, quiesce: ENTITY_PAUSE, aspect: inputs, doc: The relay.}
      - {name: Where, type: "?Expression", quiesce: DYNAMIC, aspect: source predicate, doc: Source predicate.}
  - name: Collect
    doc: COLLECT FOR, which gathers the batches of an input list.
    fields:
      - {name: For, type: Duration, doc: Longest gathering.}
      - {name: MaxBatchSize, type: "?ByteSize", doc: Bytes that end a gathering.}
  - name: RequiredSkip
    doc: Rows without the state are skipped.
    fields: []
  - name: RequiredWait
    doc: Rows wait for the state.
    fields: []
  - name: DefaultState
    doc: Rows without the state see constants.
    fields: [{name: Set, type: "[]DefaultAssignment", min: 1, doc: Fields in written order.}]
  - name: DefaultAssignment
    doc: One field of a DEFAULT.
    fields: [{name: Field, type: string, pattern: name, doc: The field in lower case.}, {name: Value, type: Expression, doc: A constant.}]
  - name: StateDependency
    doc: USING MATERIALIZED STATE.
    fields:
      - {name: Relay, type: string, ref: RELAY, role: materialized state, doc: The materialized relay.}
      - {name: Policy, type: StatePolicy, doc: What happens while it has no state.}
  - name: InheritItem
    doc: One field of an INHERIT list.
    fields: [{name: Field, type: string, pattern: ident, doc: Input and output field.}, {name: LeakSensitive, type: bool, doc: Clears the sensitivity.}]
  - name: InheritAll
    doc: INHERIT ALL with its exceptions.
    fields: [{name: Except, type: "[]string", pattern: ident, distinct: true, doc: Input fields left out.}]
  - name: InheritFields
    doc: INHERIT with a list.
    fields: [{name: Items, type: "[]InheritItem", min: 1, distinct: true, doc: At least one field.}]
  - name: Assignment
    doc: One SET assignment.
    fields:
      - {name: Scope, type: Scope, only: [BARE, MESSAGE, OUTPUT, BRANCH], doc: "BARE, MESSAGE, OUTPUT or BRANCH as written."}
      - {name: Target, type: string, pattern: ident, doc: The assigned field.}
      - {name: Value, type: Expression, doc: The value.}
  - name: Construction
    doc: How a route builds its output row.
    fields:
      - {name: Inherit, type: "?Inherit", doc: Fields taken over from the input.}
      - {name: Set, type: "[]Assignment", doc: Assignments in written order.}
      - {name: Where, type: "?Expression", doc: Route predicate on the finished output.}
      - {name: Invoke, type: "[]Invocation", doc: Header writes of codec emitters in written order.}
  - name: Invocation
    doc: One INVOKE call.
    fields: [{name: Function, type: string, pattern: ident, doc: Lower-case name.}, {name: Arguments, type: "[]Expression", doc: Arguments in written order.}]
  - name: FlushImmediate
    doc: FLUSH IMMEDIATE, a fixed window of 100 microseconds.
    fields: []
  - name: FlushEach
    doc: FLUSH EACH with its size bound.
    fields: [{name: Interval, type: Duration, doc: Time from the first arrival.}, {name: MaxBatchSize, type: ByteSize, doc: Pending bytes that force a flush.}]
  - name: IgnoreError
    doc: ON MESSAGE ERROR IGNORE.
    fields: []
  - name: LogError
    doc: ON MESSAGE ERROR LOG.
    fields: []
  - name: SendError
    doc: ON MESSAGE ERROR SEND TO a relay.
    fields:
      - {name: Relay, type: string, ref: RELAY, role: error route, quiesce: ENTITY_PAUSE, aspect: error policy target, doc: The error relay.}
      - {name: Set, type: "[]Assignment", min: 1, quiesce: DYNAMIC, aspect: error policy, with: {Scope: BARE}, doc: Fields of the error record; their scope is BARE.}
  - name: Route
    doc: One TO of a junction, deduplicator, reorderer, join or inferencer.
    fields:
      - {name: Relay, type: string, ref: RELAY, role: output, quiesce: ENTITY_PAUSE, aspect: routes, doc: The target relay.}
      - {name: Construction, type: Construction, quiesce: DYNAMIC, aspect: route construction, doc: The output row.}
      - {name: Flush, type: Flush, quiesce: DYNAMIC, aspect: route flush, doc: When buffered rows leave.}
      - {name: MessageError, type: MessageError, quiesce: NESTED, aspect: error policy, otherwise: ENTITY_PAUSE, untargeted: DYNAMIC, doc: Policy for failed rows.}
  - name: SetRoute
    doc: One TO of a generator or correlator.
    fields:
      - {name: Relay, type: string, ref: RELAY, role: output, quiesce: ENTITY_PAUSE, aspect: routes, doc: The target relay.}
      - {name: Set, type: "[]Assignment", min: 1, quiesce: DYNAMIC, aspect: route construction, doc: Assignments in written order.}
      - {name: Where, type: "?Expression", quiesce: DYNAMIC, aspect: route construction, doc: Route predicate on the finished output.}
      - {name: Flush, type: Flush, quiesce: DYNAMIC, aspect: route flush, doc: When buffered rows leave.}
      - {name: MessageError, type: MessageError, quiesce: NESTED, aspect: error policy, otherwise: ENTITY_PAUSE, untargeted: DYNAMIC, doc: Policy for failed rows.}
  - name: Retry
    doc: RETRY POLICY; the delay doubles from Backoff to Max.
    fields: [{name: Backoff, type: Duration, doc: First delay.}, {name: Max, type: Duration, doc: Longest delay.}]

  - name: Key
    doc: Identity of a Model inside its domain.
    fields: [{name: Kind, type: Kind, doc: Its kind.}, {name: Name, type: string, pattern: name, doc: Its folded name.}]
unions:
  - {name: Inherit, doc: What a construction takes over from its input., variants: [InheritAll, InheritFields]}
  - {name: Flush, doc: When a route's buffered rows leave., variants: [FlushImmediate, FlushEach]}
  - {name: MessageError, doc: What happens to a failed row., variants: [IgnoreError, LogError, SendError]}
  - {name: StatePolicy, doc: What happens while a materialized relay has no state., variants: [RequiredSkip, RequiredWait, DefaultState]}
  - name: Model
    doc: A declared entity of a domain.
    # These traits do not belong to Kind, because the two Models of the kind JOIN differ in them.
    traits:
      - {name: RowWise, doc: "a Model is a processor that passes rows on singly, so that each result stems from one row of a relay."}
      - {name: Stateful, doc: a Model is a processor with state that replicas copy. Such a processor gives its results positions of their own.}
      - {name: WriteAhead, doc: "the state of a processor takes rows over, so that their sources do not wait for the steps behind it."}
    flags:
      - {name: Detached, doc: a Model is a step that is declared DETACHED.}
    variants: [Schema, WireJSONSchema, WireCBORSchema, WireAVROSchema, Codec, Client, Vhost, Endpoint, SignalingProtocol, Branch, Relay, HashMap, UDF, Ingestor, Reingestor, Generator, Junction, Deduplicator, Reorderer, WindowProcessor, Correlator, Inferencer, WASMProcessor, Emitter, Placement, Join, LookupJoin]
