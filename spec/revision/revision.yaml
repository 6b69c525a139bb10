package: revision
imports: [datatype]
roots: [Schema, WindowProcessor, ExecutionRevision]
enums:
  - name: Compression
    doc: How objects are compressed.
    values: [{name: NONE, doc: Not at all.}, {name: GZIP, doc: With gzip.}, {name: SNAPPY, doc: With Snappy.}, {name: ZSTD, doc: With Zstandard.}]
  - name: NodeKind
    doc: Kinds of scheduled nodes.
    traits:
      - {name: Retaining, doc: "the saved state of the kind retains rows, so that discarding the state deserves a warning."}
    values:
      - {name: RELAY, is: [], doc: Bounded fan-out.}
      - {name: INGESTOR, is: [], doc: Source.}
      - {name: JUNCTION, is: [], doc: Transforming fan-out.}
      - {name: DEDUPLICATOR, is: [], doc: Suppression of repeated keys.}
      - {name: REORDERER, is: [Retaining], doc: Sorting within a bounded time.}
      - {name: REINGESTOR, is: [], doc: Branch boundary.}
      - {name: CORRELATOR, is: [Retaining], doc: Pairing of two sides.}
      - {name: GENERATOR, is: [], doc: Rows from materialized state.}
      - {name: WINDOW_PROCESSOR, is: [Retaining], doc: Aggregation over windows.}
      - {name: EMITTER, is: [], doc: Sink.}
      - {name: LOOKUP, is: [], doc: "Hash map; it is no part of the graph, and every node holds it."}
      - {name: WASM_PROCESSOR, is: [], doc: A guest module run over rows.}
      - {name: INFERENCER, is: [], doc: A model run over rows.}
      - {name: JOIN, is: [Retaining], doc: Rows with their partners of equal keys.}
  - name: BuildMode
    doc: Whether a revision executes (EP-059).
    values: [{name: PASSIVE, doc: Definitions stay inspectable; nothing runs.}, {name: RUNNING, doc: Sources and tasks run.}]
  - name: ErrorAction
    doc: What a policy does with a failure.
    values: [{name: IGNORE, doc: Acknowledge and record nothing.}, {name: LOG, doc: Report; only a failure that can pass is acknowledged negatively.}, {name: SEND, doc: Route an error record; message errors only.}]
  - name: WireType
    doc: External JSON and CBOR types.
    values: [{name: STRING, doc: Text.}, {name: NUMBER, doc: Any number.}, {name: INTEGER, doc: Integral number.}, {name: OBJECT, doc: Object.}, {name: ARRAY, doc: Array.}, {name: BOOLEAN, doc: Truth value.}, {name: "NULL", doc: Null only.}]
  - name: AvroType
    doc: External AVRO types that carry values; the others fit no NSPL type.
    values: [{name: INT, doc: 32-bit integer.}, {name: LONG, doc: 64-bit integer.}, {name: FLOAT, doc: Single precision.}, {name: DOUBLE, doc: Double precision.}, {name: BOOLEAN, doc: Truth value.}, {name: STRING, doc: Text.}, {name: ARRAY, doc: Array; its items follow from the schema.}]
  - name: FieldFormat
    doc: Formats of schemaful codecs whose records name their fields.
    values: [{name: JSON, doc: RFC 8259.}, {name: CBOR, doc: RFC 8949; a map with text keys.}]
  - name: DocumentFormat
    doc: Formats that reach a schema through jaq programs.
    values: [{name: JSON, doc: RFC 8259.}, {name: YAML, doc: One YAML document.}, {name: TOML, doc: A TOML table.}, {name: XML, doc: One element.}, {name: CBOR, doc: One RFC 8949 item.}]
  - name: TextFormat
    doc: Formats whose values are texts without types of their own.
    values: [{name: CSV, doc: RFC 4180.}, {name: TEXT, doc: One value.}, {name: FORM, doc: application/x-www-form-urlencoded.}]
  - name: AckMode
    doc: How records are taken from a source or given to a sink.
    values: [{name: NO_ACK, doc: Without waiting.}, {name: SEQUENTIAL, doc: One at a time.}, {name: PARALLEL, doc: A window.}]
  - name: QuiesceMode
    doc: What an external source meets during a hold.
    values: [{name: SUSPEND, doc: Polling stops.}, {name: BUFFER, doc: Records wait in memory.}, {name: DROP, doc: Records are dropped.}, {name: REJECT, doc: Senders are told to retry.}]
  - name: Overflow
    doc: What a full quiesce buffer does.
    values: [{name: BACKPRESSURE, doc: The sender waits.}, {name: OLDEST, doc: The oldest record is dropped.}, {name: NEWEST, doc: The newest record is dropped.}]
  - name: Aggregate
    doc: Window accumulators.
    values: [{name: COUNT, doc: Values.}, {name: SUM, doc: Checked sum.}, {name: MIN, doc: Least value.}, {name: MAX, doc: Greatest value.}, {name: FIRST, doc: Value of the earliest row.}, {name: LAST, doc: Value of the latest row.}, {name: PERCENTILE, doc: Percentile of a linear histogram.}, {name: AVG, doc: Mean.}, {name: STDDEV, doc: Sample standard deviation.}, {name: COUNT_DISTINCT, doc: Different values.}, {name: WINDOW_START, doc: Start of the window; it has no argument.}, {name: WINDOW_END, doc: End of the window; it has no argument.}, {name: ROWS, doc: Number of rows; it has no argument.},
      {name: GROUPED, doc: The value that the rows of a group share.}, {name: COUNT_IF, doc: True values.}, {name: ARG_MIN, doc: Value of the row with the least key.}, {name: ARG_MAX, doc: Value of the row with the greatest key.},
      {name: VAR_POP, doc: Population variance.}, {name: VAR_SAMP, doc: Sample variance.}, {name: STDDEV_POP, doc: Population standard deviation.}, {name: STDDEV_SAMP, doc: Sample standard deviation; null for one value.},
      {name: QUANTILE, doc: Interpolated percentile.}, {name: COLLECT, doc: The values in order of time.},
      {name: APPROX_COUNT_DISTINCT, doc: Estimate of the different values.}, {name: APPROX_PERCENTILE, doc: Interpolated percentile of rounded values.}, {name: CORR, doc: Correlation of pairs.}, {name: COVAR_SAMP, doc: Sample covariance of pairs.},
      {name: WINDOW_VERSION, doc: Number that grows with each emission; it has no argument.}, {name: WINDOW_CLOSED, doc: Whether the result is the last one of its window; it has no argument.}]
  - name: CalendarUnit
    doc: The widths of calendar windows.
    values: [{name: DAY, doc: From midnight.}, {name: WEEK, doc: From Monday.}, {name: MONTH, doc: From its first day.}, {name: YEAR, doc: From January.}]
  - name: StateAbsence
    doc: What happens to rows whose branch has no materialized state.
    values: [{name: WAIT, doc: They wait for it.}, {name: SKIP, doc: They are dropped and succeed.}, {name: DEFAULT, doc: A constant record stands for it.}]
  - name: MatchOrder
    doc: Which matching row becomes the partner.
    values: [{name: EARLIEST, doc: The one that waits longest.}, {name: LATEST, doc: The one that came last.}]
  - name: JoinMatch
    doc: Which rows of its key are the partners of a left row.
    values: [{name: LATEST, doc: The current one.}, {name: ASOF, doc: The last one that is not dated after it.}, {name: WITHIN, doc: Each one in a span around its time.}]
  - name: Tombstones
    doc: What becomes of a Kafka record without a value.
    values: [{name: SKIP, doc: It is acknowledged and makes no row.}, {name: KEEP, doc: It becomes a row whose fields are all null.}, {name: FAIL, doc: It is a general error of the ingestor.}]
structs:
  - name: Field
    doc: One column.
    fields:
      - {name: Name, type: string, doc: Lower-case name.}
      - {name: Type, type: datatype.Type, doc: Exact type.}
      - {name: Nullable, type: bool, doc: Whether values may be null.}
      - {name: Sensitive, type: bool, doc: Whether values must not leave unmasked.}
      - {name: Document, type: bool, doc: "Whether its texts, also those inside of collections, are valid JSON without blanks."}
  - name: Schema
    doc: Columns of a batch.
    fields: [{name: Name, type: string, doc: Schema name; empty for a derived shape.}, {name: Fields, type: "[]Field", doc: In order.}]
  - name: Clock
    doc: "The clock of a running paced domain: domain time is Logical plus Rate times the UTC that has passed since Wall. All parts are nanoseconds."
    fields:
      - {name: Period, type: i64, doc: Domain time between ticks; above 0.}
      - {name: Skew, type: i64, doc: How far from a tick an event may be.}
      - {name: Wall, type: i64, doc: UTC instant of START.}
      - {name: Logical, type: i64, doc: "Domain time at Wall, which is the first tick."}
      - {name: Rate, type: f64, doc: Speed; finite and above 0.}
  - name: SourceOrigin
    doc: Where the sources begin whose offsets the domain owns. Offsets from before it do not count.
    fields:
      - {name: Version, type: u64, doc: Start version of the START AT that set it.}
      - {name: At, type: "?i64", doc: "UTC nanoseconds; absent for what arrives from that START on."}
  - name: StateMeaning
    doc: What the saved state of a node, a relay or a branch means. State that means something else is not read.
    fields:
      - {name: Text, type: string, doc: "Schemas, keys and definition that the state is laid out by; equal in every release."}
      - {name: Released, type: bytes, doc: "The name that release 1 gave to the same state, which was a digest of a plan."}
      - {name: Optional, type: "[]u32", doc: The arguments of a window that may be null.}
  - name: Branch
    doc: A key space.
    fields:
      - {name: Name, type: string, doc: Identity.}
      - {name: Schema, type: u32, doc: Index of the key schema in Schemas.}
      - {name: TTL, type: i64, doc: Idle nanoseconds before eviction.}
      - {name: MaxInstances, type: u64, doc: LRU bound; 0 for none.}
      - {name: State, type: "?StateMeaning", doc: Of the branches that are alive.}
      - {name: Partitions, type: u32, doc: MaxInstances bounds each of so many; 0 for one.}
  - name: WireField
    doc: One external field, in the order of the schema.
    fields:
      - {name: Name, type: string, doc: External key.}
      - {name: Type, type: WireType, doc: External type.}
      - {name: Optional, type: bool, doc: Whether it may be missing or null.}
      - {name: RFC3339, type: bool, doc: A DATETIME written as text.}
      - {name: Nested, type: bool, doc: Name is the path of a nested value.}
      - {name: Rest, type: bool, doc: It is the object of the members that no field has as its key.}
  - name: FieldWire
    doc: A JSON or CBOR wire schema.
    fields:
      - {name: Format, type: FieldFormat, doc: Wire format.}
      - {name: Strict, type: bool, doc: Undeclared external fields reject the record.}
      - {name: Fields, type: "[]WireField", doc: One per schema field.}
  - name: AvroField
    doc: One field of an AVRO record.
    fields:
      - {name: Column, type: u32, doc: Index of the schema field.}
      - {name: Name, type: string, doc: External name.}
      - {name: Type, type: AvroType, doc: External type.}
      - {name: Optional, type: bool, doc: A union of null and the type.}
      - {name: RFC3339, type: bool, doc: A DATETIME written as text.}
  - name: AvroWire
    doc: An AVRO wire schema. The record schema of its data is derived from it.
    fields:
      - {name: Record, type: string, doc: Name of the record.}
      - {name: Fields, type: "[]AvroField", doc: "One per schema field, in the order of the record."}
  - name: DocumentWire
    doc: Documents that jaq programs turn into rows and back.
    fields:
      - {name: Format, type: DocumentFormat, doc: Document format.}
      - {name: Ingestion, type: "?string", doc: Program from the document to a row; absent when the codec does not decode.}
      - {name: Emitting, type: "?string", doc: Program from a row to the document; absent when the codec does not encode.}
      - {name: MaxFuel, type: u64, doc: Instructions of a program for one record; 0 for the default.}
  - name: ProtobufWire
    doc: Messages that jaq programs turn into rows and back.
    fields:
      - {name: Content, type: ResourceVersion, doc: Holds the proto files.}
      - {name: Files, type: "[]string", doc: "Compiled files; every proto file when empty."}
      - {name: Includes, type: "[]string", doc: Directories that imports start at besides that of the resource.}
      - {name: Message, type: string, doc: Full name of the message.}
      - {name: Ingestion, type: "?string", doc: Program from the message to a row; absent when the codec does not decode.}
      - {name: Emitting, type: "?string", doc: Program from a row to the message; absent when the codec does not encode.}
      - {name: MaxFuel, type: u64, doc: Instructions of a program for one record; 0 for the default.}
  - name: SyslogWire
    doc: "Syslog messages of RFC 5424, whose parts are fields by their names."
    fields: []
  - name: TextWire
    doc: Texts that are read as the types of the schema.
    fields:
      - {name: Format, type: TextFormat, doc: The format.}
      - {name: Separator, type: u8, doc: Between the cells of CSV.}
      - {name: Header, type: bool, doc: The first row of CSV names the columns.}
  - name: ParquetWire
    doc: The columns of a Parquet file, found by the names of the schema. Only a source of files reads them.
    fields: []
  - name: Codec
    doc: A conversion between payloads and rows.
    fields:
      - {name: Name, type: string, doc: Codec name.}
      - {name: Schema, type: u32, doc: Index in Schemas.}
      - {name: Wire, type: CodecWire, doc: The external side.}
      - {name: Epochs, type: "[]EpochColumn", doc: The DATETIME fields that are numbers on the wire.}
      - {name: Dates, type: "[]u32", doc: The DATETIME fields that are days on the wire.}
      - {name: Decimals, type: "[]DecimalColumn", doc: The integer fields that have a decimal point on the wire.}
  - name: DecimalColumn
    doc: An integer that counts the last place of a decimal number.
    fields: [{name: Column, type: u32, doc: Index of the schema field.}, {name: Places, type: u8, doc: Digits behind the point.}]
  - name: EpochColumn
    doc: A DATETIME written as the time since the Unix epoch.
    fields: [{name: Column, type: u32, doc: Index of the schema field.}, {name: Milliseconds, type: bool, doc: Milliseconds instead of seconds.}]
  - name: ResourceVersion
    doc: One version of a resource of the domain; its content never changes.
    fields: [{name: Resource, type: string, doc: Name.}, {name: Version, type: u64, doc: Counted from 1.}]
  - name: HashMap
    doc: A lookup table of the records in one file.
    fields:
      - {name: Name, type: string, doc: Hash map name.}
      - {name: Codec, type: u32, doc: "Index in Codecs; its schema is that of the records."}
      - {name: Key, type: u32, doc: Scalar column whose canonical text is the key.}
      - {name: Content, type: ResourceVersion, doc: What holds the file.}
      - {name: Path, type: string, doc: File inside the resource.}
  - name: Setting
    doc: One connection setting; the value may be secret.
    fields: [{name: Key, type: string, doc: As written.}, {name: Value, type: string, sensitive: true, doc: Verbatim.}]
  - name: Client
    doc: Connection settings of an external system.
    fields: [{name: Name, type: string, doc: Client name.}, {name: System, type: string, doc: "KAFKA or NATS; selects the registered connector."}, {name: Mount, type: "?ResourceVersion", doc: Version whose directory the templates of Settings can name.}, {name: Settings, type: "[]Setting", doc: In written order.}, {name: Signaling, type: "?Signaling", doc: Handshake of a WebSocket.}]
  - name: Endpoint
    doc: An intake route.
    fields: [{name: Name, type: string, doc: Endpoint name.}, {name: Vhost, type: string, doc: Vhost name.}, {name: Hosts, type: "[]string", doc: Lower-case host names.}, {name: Path, type: string, doc: Exact path.}, {name: Secure, type: bool, doc: Requests arrive on the HTTPS listener.}, {name: Senders, type: "?Senders", doc: Absent when anybody may post.}, {name: Sockets, type: bool, doc: It speaks WebSocket.}, {name: Signaling, type: "?Signaling", doc: Handshake of a WebSocket.}]
  - name: Signaling
    doc: The handshake of a WebSocket before its data. Without Document and Sent its frames are plain text.
    fields:
      - {name: Name, type: string, doc: Protocol name.}
      - {name: Document, type: "?DocumentFormat", doc: Format of frames that are documents.}
      - {name: Sent, type: "?ProtobufWire", doc: Message of sent frames.}
      - {name: Awaited, type: "?ProtobufWire", doc: Message of awaited frames; present with Sent.}
      - {name: Fail, type: "[]string", doc: Programs that end the handshake on any frame.}
      - {name: AcceptData, type: bool, doc: Data counts before the first step.}
      - {name: Steps, type: "[]SignalingStep", doc: In order.}
      - {name: Timeout, type: i64, doc: Nanoseconds for all steps.}
  - name: SignalingStep
    doc: A SEND or a WAIT.
    fields:
      - {name: Send, type: "[]string", doc: Programs that make one frame each.}
      - {name: Matchers, type: "[]string", doc: Programs that each need a frame.}
      - {name: Fail, type: "[]string", doc: Programs that end the handshake during this step.}
      - {name: Capture, type: "?string", doc: Program that makes an object for $state of the matched frame.}
      - {name: AcceptData, type: bool, doc: Data counts after this step.}
  - name: Senders
    doc: Who may post to an endpoint.
    fields: [{name: Certificate, type: bool, doc: They present a client certificate instead of a token.}, {name: Users, type: "[]string", doc: Whose tokens count; empty for all who may change the domain.}, {name: Signature, type: "?Signature", doc: They sign the body instead.}]
  - name: Signature
    doc: HMAC-SHA256 of a body.
    fields: [{name: Header, type: string, doc: Holds it.}, {name: Secret, type: string, doc: Name of the key.}]
  - name: Certificate
    doc: What the HTTPS listener presents for a virtual host. It is no part of any node, so that another version exchanges none.
    fields:
      - {name: Vhost, type: string, doc: Vhost name.}
      - {name: Hosts, type: "[]string", doc: Lower-case host names.}
      - {name: Content, type: ResourceVersion, doc: What holds the bundle.}
  - name: Identity
    doc: Identity of a node inside its domain.
    fields: [{name: Kind, type: NodeKind, doc: Kind.}, {name: Name, type: string, doc: Name.}]
  - name: Placement
    doc: Where a node runs.
    fields: [{name: Primary, type: string, doc: Owning node; empty when every live node runs it.}, {name: Replicas, type: "[]string", doc: State replicas.}, {name: EveryNode, type: bool, doc: Endpoint ingestors run on every live node.}, {name: Listeners, type: "[]string", doc: "The nodes that run a listener; empty while only one is live."}, {name: Former, type: "[]string", doc: Earlier owners. They keep what they have saved.}, {name: Failovers, type: u64, doc: How often it has lost its owner.}, {name: Recoveries, type: u64, doc: Those of the failovers that kept its state.}]
  - name: BranchContract
    doc: The exact branch of a node's rows.
    fields: [{name: Branched, type: bool, doc: False means unbranched.}, {name: Branch, type: u32, doc: Index in Branches when branched.}]
  - name: Flush
    doc: When buffered rows leave.
    fields: [{name: Interval, type: i64, doc: "Nanoseconds from the first arrival; 100 microseconds for IMMEDIATE."}, {name: MaxBytes, type: u64, doc: Pending bytes that force a flush; 0 for none.}]
  - name: ErrorPolicy
    doc: Treatment of failed rows.
    fields: [{name: Action, type: ErrorAction, doc: The action.}, {name: Relay, type: u32, doc: Destination relay for SEND.}, {name: Construction, type: "?Construction", doc: Error record for SEND; reads INPUT ERROR PARTIAL_OUTPUT OUTPUT.}]
  - name: Relay
    doc: A bounded fan-out.
    fields: [{name: Name, type: string, doc: Relay name.}, {name: Schema, type: u32, doc: Index in Schemas.}, {name: Branch, type: BranchContract, doc: Branch of its rows.}, {name: Capacity, type: u64, doc: Queued batches per consumer and concrete branch.}, {name: Materialized, type: bool, doc: The latest row of each concrete branch is kept.}, {name: State, type: "?StateMeaning", doc: Of its materialized rows.}, {name: Partitions, type: "[]u32", doc: "Its partitions in Relays, which have the rows and the owners; empty if it is not divided."}]
  - name: Collect
    doc: "COLLECT FOR: batches of one relay and concrete branch are joined before they are processed."
    fields: [{name: For, type: i64, doc: Nanoseconds from the first arrival.}, {name: MaxBytes, type: u64, doc: Collected bytes that end it earlier; 0 for none.}]
  - name: Input
    doc: One consumed relay.
    fields: [{name: Relay, type: u32, doc: Index in Relays.}, {name: Where, type: "?Filter", doc: Source predicate.}, {name: Collect, type: "?Collect", doc: Input collection.}]
  - name: StateDependency
    doc: Materialized state that rows need. Its columns follow those of earlier dependencies in the source STATE.
    fields:
      - {name: Relay, type: u32, doc: The materialized relay in Relays.}
      - {name: Absent, type: StateAbsence, doc: What happens without state.}
      - {name: Default, type: "?Construction", doc: The record for DEFAULT; reads nothing.}
  - name: Route
    doc: One ordered output of a node.
    fields:
      - {name: Relay, type: u32, doc: Target in Relays.}
      - {name: Construction, type: Construction, doc: Output rows.}
      - {name: Keys, type: "?Construction", doc: "Builds the key columns of the target's branch; reads INPUT, STATE, OUTPUT (finished row) and BRANCH (earlier keys). Ingestors and reingestors only; without it rows keep their branch, or lose it when the target has none."}
      - {name: Flush, type: "?Flush", doc: Absent for window processors.}
      - {name: OnError, type: ErrorPolicy, doc: Failed rows.}
      - {name: Ranking, type: "?Ranking", doc: Of a window processor.}
  - name: Ranking
    doc: Sorts the finished rows of each window. Nulls come last, and ties go by the grouped values.
    fields:
      - {name: Keys, type: Values, doc: They read OUTPUT.}
      - {name: Descending, type: "[]u32", doc: The keys with DESC.}
      - {name: Limit, type: u64, doc: The most rows of one window; 0 for all.}
      - {name: Column, type: "?u32", doc: The I64 column that numbers the rows from 1.}
  - name: Retry
    doc: Delays that double from Backoff to Max.
    fields: [{name: Backoff, type: i64, doc: Nanoseconds.}, {name: Max, type: i64, doc: Nanoseconds.}]
  - name: Delivery
    doc: How records are taken or published.
    fields:
      - {name: Mode, type: AckMode, doc: Acknowledgement.}
      - {name: Window, type: u64, doc: Records in flight for PARALLEL; otherwise 1.}
      - {name: BatchTimeout, type: i64, doc: Nanoseconds that a partial group waits; sources only.}
      - {name: AckTimeout, type: i64, doc: Nanoseconds without progress that fail an attempt.}
      - {name: Retry, type: Retry, doc: Delays between attempts.}
  - name: HTTPSource
    doc: Polls of an HTTP server.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Every, type: i64, doc: Nanoseconds from one poll to the next.}, {name: Page, type: "?PollValue", doc: NEXT PAGE.}, {name: Cursor, type: "?PollValue", doc: CURSOR.}]
  - name: PollValue
    doc: What a poll takes from an answer into a later request.
    fields:
      - {name: Program, type: string, doc: The jaq program; empty for the header Link.}
      - {name: Parameter, type: string, doc: The parameter of the query that takes the value; empty when that is a URL.}
  - name: JetStreamSource
    doc: Durable pull consumer of a JetStream stream.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Stream, type: string, doc: Stream.}, {name: Consumer, type: string, doc: Consumer.}, {name: Subject, type: string, doc: Its filter; empty for none.}, {name: Instances, type: u64, doc: Connections.}]
  - name: RedisStreamSource
    doc: Consumer group of a Redis stream.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Stream, type: string, doc: Key.}, {name: Group, type: string, doc: Group.}, {name: Field, type: string, doc: Field of the payload.}, {name: Instances, type: u64, doc: Consumers.}]
  - name: RedisStreamSink
    doc: Redis stream.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Stream, type: string, doc: Key.}, {name: Field, type: string, doc: Field of the payload.}, {name: Keep, type: u64, doc: Entries that trimming leaves; 0 for no trimming.}]
  - name: ZeroMQSource
    doc: A PULL socket.
    fields: [{name: Client, type: u32, doc: Index in Clients.}]
  - name: ZeroMQSink
    doc: A PUSH socket.
    fields: [{name: Client, type: u32, doc: Index in Clients.}]
  - name: WebsocketsSource
    doc: A WebSocket that the node opens.
    fields: [{name: Client, type: u32, doc: Index in Clients.}]
  - name: HTTPSink
    doc: Requests to an HTTP server. Method and path are the last attributes of the construction.
    fields:
      - {name: Client, type: u32, doc: Index in Clients.}
      - {name: MediaType, type: string, doc: Of one record; empty for WITHOUT BODY.}
      - {name: MaxMessages, type: u64, doc: Most records of a request; 0 without BATCH.}
      - {name: MaxBytes, type: u64, doc: Most bytes of the body of a BATCH.}
      - {name: Fixed, type: bool, doc: "Method and path are constants, so no record can be at fault for them."}
  - name: EndpointSource
    doc: Records posted to an endpoint.
    fields: [{name: Endpoint, type: u32, doc: Index in Endpoints.}]
  - name: NatsSource
    doc: Core NATS subscription.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Subject, type: string, doc: Subject.}, {name: QueueGroup, type: string, doc: Queue group.}, {name: Instances, type: u64, doc: Subscriptions.}]
  - name: RedisSource
    doc: Subscription to a Redis channel.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Channel, type: string, doc: Channel.}]
  - name: MQTTSource
    doc: MQTT subscription.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Topic, type: string, doc: Topic filter.}, {name: Instances, type: u64, doc: Subscribers.}, {name: Persistent, type: bool, doc: The broker keeps the session between connections.}, {name: QoS, type: u8, doc: 0 or 1.}]
  - name: KafkaSource
    doc: Kafka topic.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Topic, type: string, doc: Topic.}, {name: ConsumerGroup, type: "?string", doc: Group that keeps the offsets; absent when the domain owns them.}, {name: Instances, type: u64, doc: Consumers.}, {name: Tombstones, type: Tombstones, doc: The rule for records without a value.}, {name: Others, type: "[]string", doc: "Further topics. In any of them, and in Topic, a star stands for any characters."}]
  - name: PostgresSource
    doc: Changes of the tables of a PostgreSQL publication.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Publication, type: string, doc: Publication.}, {name: Slot, type: string, doc: Replication slot.}, {name: WithoutSnapshot, type: bool, doc: The rows that the tables already have are not read.}]
  - name: FileSource
    doc: Whole files in a folder or in object storage.
    fields:
      - {name: Client, type: u32, doc: Index in Clients.}
      - {name: Location, type: string, doc: Verbatim location.}
      - {name: Match, type: string, doc: Pattern of the names below it; empty for all.}
      - {name: Every, type: i64, doc: Nanoseconds from one listing to the next; 0 for one listing at each start.}
      - {name: InTimeOrder, type: bool, doc: The source has an ordinary watermark.}
      - {name: SkipsChanged, type: bool, doc: A new version of a file that was read is not read.}
  - name: PrometheusSource
    doc: Instant queries of a Prometheus server.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Query, type: string, doc: PromQL.}, {name: Every, type: i64, doc: Nanoseconds of domain time from one query to the next.}]
  - name: RabbitMQSource
    doc: RabbitMQ queue.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Queue, type: string, doc: Queue.}, {name: Instances, type: u64, doc: Consumers.}]
  - name: SyslogSource
    doc: Syslog listener.
    fields: [{name: Client, type: u32, doc: Index in Clients.}]
  - name: Exchange
    doc: What a step and its producers or consumers agree on.
    fields:
      - {name: Schema, type: u32, doc: Index in Schemas.}
      - {name: Types, type: "[]string", doc: The type of each field in NSPL.}
      - {name: Contract, type: bytes, doc: "Digest of the fields, the mode and the routes. Handles outlive a change that keeps it."}
  - name: ClientSource
    doc: Batches that producers submit. The codec of the ingestor is derived, and reads files in a replay.
    fields: [{name: Exchange, type: Exchange, doc: With the producers.}]
  - name: ClientSink
    doc: Batches that consumers take. The codec of the emitter is derived, and shows the rows in a replay.
    fields:
      - {name: Exchange, type: Exchange, doc: With the consumers.}
      - {name: MaxMessages, type: u64, doc: Most rows of a batch.}
      - {name: MaxBytes, type: u64, doc: Most bytes of the Arrow stream of a batch.}
  - name: Quiesce
    doc: What the external source meets during a hold.
    fields: [{name: Mode, type: QuiesceMode, doc: The mode.}, {name: MaxBytes, type: u64, doc: Bound of BUFFER.}, {name: Overflow, type: Overflow, doc: Treatment of a full BUFFER.}, {name: RetryAfter, type: i64, doc: Nanoseconds told by REJECT.}]
  - name: Ingestor
    doc: Entrypoint plan.
    fields:
      - {name: Source, type: Source, doc: The connector's settings.}
      - {name: Delivery, type: Delivery, doc: ACK boundary.}
      - {name: Quiesce, type: Quiesce, doc: Hold behaviour.}
      - {name: Codec, type: u32, doc: Index in Codecs.}
      - {name: Metadata, type: "[]Field", doc: "Columns of the METADATA source, which the connector gives for every record; empty when it has none."}
      - {name: TimestampColumn, type: "?u32", doc: DATETIME column of the decoded schema; arrival time when absent.}
      - {name: Filter, type: "?Filter", doc: FILTER WHERE.}
      - {name: Routes, type: "[]Route", doc: Ordered routes.}
      - {name: GeneralError, type: ErrorAction, doc: Source failures.}
      - {name: GeneralRoute, type: "?ErrorPolicy", doc: SEND for refused records; its construction reads ERROR as a refused record.}
      - {name: TimestampMetadata, type: bool, doc: TimestampColumn is a column of Metadata.}
      - {name: Rewind, type: "?Rewind", doc: The latest one that users have asked for.}
  - name: Rewind
    doc: One REWIND INGESTOR. The offsets of a source remember the number of the last one that they have had.
    fields:
      - {name: Number, type: u64, doc: Grows with each.}
      - {name: At, type: "?i64", doc: "UTC nanoseconds of TO; absent for all data."}
      - {name: StartVersion, type: u64, doc: That of the domain at the statement. A START AT with a higher one came later.}
  - name: Junction
    doc: Processor plan of a junction.
    fields: [{name: Unnest, type: "[]u32", doc: "Columns of the input that hold lists. The routes read one row for each element, in which the elements stand for the lists."}, {name: Selection, type: "?Ranking", doc: "ORDER BY and LIMIT over the whole input of a replay. The keys read INPUT, and ties keep their order."}]
  - name: Deduplicator
    doc: Processor plan of a deduplicator.
    fields: [{name: Keys, type: Values, doc: Key tuple.}, {name: KeyTypes, type: "[]datatype.Type", doc: Types of the tuple.}, {name: MaxTime, type: i64, doc: Nanoseconds that a key is remembered.}]
  - name: Reorderer
    doc: Processor plan of a reorderer.
    fields: [{name: By, type: Values, doc: Ordering tuple.}, {name: ByTypes, type: "[]datatype.Type", doc: Types of the tuple.}, {name: MaxTime, type: i64, doc: Nanoseconds of domain time that a row waits at most.}]
  - name: Guest
    doc: Processor plan of a WASM processor. Its routes read what the guest has made as GENERATED.
    fields:
      - {name: Content, type: ResourceVersion, doc: What holds the module.}
      - {name: Path, type: string, doc: File inside the resource.}
      - {name: Fuel, type: u64, doc: Instructions of one operation.}
      - {name: Memory, type: u64, doc: Bytes of the linear memory of one instance.}
      - {name: ResetRejected, type: bool, doc: Whether a branch begins anew when the guest rejects its save.}
      - {name: GlobalError, type: ErrorAction, doc: Failures of the guest.}
      - {name: Resets, type: "[]Reset", doc: "The latest ones that users have asked for, in order."}
  - name: Reset
    doc: One RESET WASM PROCESSOR STATE. A state remembers the number of the last one that it has had.
    fields:
      - {name: Number, type: u64, doc: Grows with each.}
      - {name: Branch, type: bytes, doc: SHA-256 of the canonical text of a key; empty for all branches.}
  - name: Inference
    doc: Processor plan of an inferencer. Its routes read the outputs as GENERATED.
    fields:
      - {name: Content, type: ResourceVersion, doc: What holds the model.}
      - {name: Path, type: string, doc: File inside the resource.}
      - {name: Values, type: Values, doc: One row of each input.}
      - {name: Inputs, type: "[]Tensor", doc: In the order of the values.}
      - {name: Outputs, type: "[]Tensor", doc: Those that the routes can read.}
  - name: Tensor
    doc: An input or output of a model.
    fields:
      - {name: Name, type: string, doc: Name in the model file.}
      - {name: Element, type: datatype.Kind, doc: "F32, F64, I64, BOOL or STRING."}
      - {name: Lengths, type: "[]u32", doc: The axes of one row; 0 for one whose length the value tells.}
      - {name: Batch, type: "?u32", doc: Where the axis of the rows stands among them; absent if the model takes one row.}
  - name: Reingest
    doc: Processor plan of a reingestor, whose routes choose the branch of their rows.
    fields: []
  - name: Correlator
    doc: Processor plan of a correlator. The inputs are those of the left side, then those of the right.
    fields:
      - {name: Right, type: u32, doc: Index of the first input of the right side.}
      - {name: RightSchema, type: u32, doc: Schema of the right inputs; that of the processor is the left one.}
      - {name: Where, type: Filter, doc: Condition on a pair; reads LEFT and RIGHT.}
      - {name: Match, type: MatchOrder, doc: Choice among several partners.}
      - {name: MaxTime, type: i64, doc: Nanoseconds of domain time that a row waits for a partner.}
      - {name: LeftTimeout, type: "?u32", doc: Relay of left rows without partner; they are dropped when absent.}
      - {name: RightTimeout, type: "?u32", doc: Relay of right rows without partner; they are dropped when absent.}
  - name: Join
    doc: Processor plan of a join. The inputs are those of the left side, then those of the right. Its routes read INPUT and RIGHT. Spans are nanoseconds.
    fields:
      - {name: Right, type: u32, doc: Index of the first input of the right side.}
      - {name: RightSchema, type: u32, doc: Schema of the right inputs; that of the processor is the left one.}
      - {name: Match, type: JoinMatch, doc: Choice of the partners.}
      - {name: LeftKey, type: Values, doc: Key of a left row; reads INPUT.}
      - {name: RightKey, type: Values, doc: "Key of a right row, with the same types; reads RIGHT."}
      - {name: Where, type: "?Filter", doc: The further conditions of WITHIN; reads INPUT and RIGHT.}
      - {name: Before, type: i64, doc: How much earlier a partner of WITHIN may be.}
      - {name: After, type: i64, doc: How much later it may be.}
      - {name: Lateness, type: i64, doc: Of ASOF and WITHIN.}
      - {name: Idle, type: i64, doc: Silence after which a source advances to the time that it has caught up with; of ASOF and WITHIN.}
      - {name: MaxLag, type: i64, doc: How far the table of LATEST may be behind the arrival of a left row.}
      - {name: Delete, type: "?Filter", doc: Tells the right rows that delete their key; reads RIGHT.}
      - {name: TTL, type: i64, doc: Age from which a version matches nothing; 0 for none.}
      - {name: KeepsMissing, type: bool, doc: "A left row without partner goes to the routes, and every column of RIGHT is nullable there."}
      - {name: MissingRelay, type: "?u32", doc: "Relay of left rows without partner. Without it and KeepsMissing, they are dropped."}
  - name: Lookup
    doc: Processor plan of a join whose right side is another system. Its routes read INPUT and RIGHT.
    fields:
      - {name: Target, type: LookupTarget, doc: What is asked.}
      - {name: Key, type: Values, doc: What a row asks for; reads INPUT.}
      - {name: KeyTypes, type: "[]datatype.Type", doc: Types of the tuple.}
      - {name: Codec, type: u32, doc: Index in Codecs. It decodes an answer as a row of RIGHT.}
      - {name: Cache, type: i64, doc: Nanoseconds for which an answer is used again; 0 for none.}
      - {name: KeepsMissing, type: bool, doc: "A row without answer goes to the routes, and every column of RIGHT is nullable there."}
      - {name: MissingRelay, type: "?u32", doc: "Relay of rows without answer. Without it and KeepsMissing, they are dropped."}
  - name: PostgresLookup
    doc: Rows of a PostgreSQL table. The key has one value for each column.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Table, type: string, doc: Verbatim table.}, {name: Columns, type: "[]string", doc: Verbatim columns.}]
  - name: RedisLookup
    doc: Values of Redis. The key is one STRING.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Hash, type: bool, doc: The values are hashes instead of strings.}]
  - name: HTTPLookup
    doc: Answers of an HTTP server. The key has the method, the path and any body, each a STRING.
    fields:
      - {name: Client, type: u32, doc: Index in Clients.}
      - {name: MediaType, type: string, doc: Of the body; empty without one.}
      - {name: Parallel, type: u64, doc: Requests in flight.}
      - {name: Fixed, type: bool, doc: "Method and path are constants, so no row can be at fault for them."}
  - name: Generator
    doc: Plan of a generator, which has no inputs; its only dependency is the state that it reads.
    fields: [{name: Interval, type: i64, doc: Nanoseconds of domain time between rounds.}]
  - name: WindowBound
    doc: A bound; zero parts are unbounded.
    fields: [{name: Messages, type: u64, doc: Rows.}, {name: Duration, type: i64, doc: Nanoseconds.}]
  - name: Histogram
    doc: A percentile over equal buckets; values beyond a bound count for the bucket next to it.
    fields:
      - {name: Percent, type: f64, doc: From 0 to 100.}
      - {name: Buckets, type: u64, doc: At least 1.}
      - {name: Minimum, type: f64, doc: Lower bound.}
      - {name: Maximum, type: f64, doc: "Upper bound, above the lower one."}
      - {name: Delay, type: i64, doc: Nanoseconds for which values count after they left the window.}
  - name: Accumulator
    doc: One shared aggregate.
    fields: [{name: Histogram, type: "?Histogram", doc: For PERCENTILE only.}, {name: Aggregate, type: Aggregate, doc: The function.}, {name: Argument, type: u32, doc: Index of its value in Arguments.}, {name: Type, type: datatype.Type, doc: Result type.}, {name: By, type: u32, doc: "Index in Arguments of the key of ARG_MIN and ARG_MAX, and of the second value of CORR and COVAR_SAMP."}, {name: Percent, type: f64, doc: Of QUANTILE and APPROX_PERCENTILE.}, {name: Text, type: string, doc: "The first assignment that reads it, as errors quote it."}]
  - name: WindowProcessor
    doc: Processor plan of a window processor.
    fields:
      - {name: Width, type: WindowBound, doc: When a window is complete.}
      - {name: Step, type: WindowBound, doc: What leaves after an emission.}
      - {name: Arguments, type: Values, doc: Aggregate arguments over INPUT.}
      - {name: ArgumentTypes, type: "[]datatype.Type", doc: Their types.}
      - {name: Accumulators, type: "[]Accumulator", doc: "Columns of the AGGREGATE source, in order."}
      - {name: StateFingerprint, type: bytes, doc: Identity of the window model; retained rows of another one are not restored.}
      - {name: Alignment, type: "?Alignment", doc: Present for ALIGNED windows and for sessions.}
      - {name: Groups, type: "[]u32", doc: The GROUPED accumulators in the order of GROUP BY.}
      - {name: Gap, type: i64, doc: Nanoseconds of the pause that ends a session; 0 for other windows.}
      - {name: UntilEnd, type: bool, doc: Only the end of a replay's input closes windows.}
      - {name: Emit, type: "?Emit", doc: "Present for EMIT EACH. Without an alignment, the window never closes."}
      - {name: Calendar, type: "?Calendar", doc: "Present for aligned windows that follow a calendar. Width and Step then have the longest usual length of its unit."}
      - {name: Latest, type: "?LatestBy", doc: "Present for LATEST BY. The TTL of Emit is then that of a row."}
      - {name: TimestampAtEnd, type: bool, doc: "A final result is dated at the last instant of its window, and an earlier version at the latest row of its group."}
  - name: LatestBy
    doc: A window that aggregates the newest row of each key, and saves those rows.
    fields:
      - {name: Key, type: "[]u32", doc: Columns of the input.}
      - {name: Delete, type: "?Filter", doc: Tells the rows that delete their key; reads INPUT.}
  - name: Emit
    doc: How a window emits its groups while it is open. It saves their aggregates instead of its rows.
    fields:
      - {name: Interval, type: i64, doc: Nanoseconds of domain time that a change waits at most; above 0.}
      - {name: TTL, type: i64, doc: Nanoseconds of domain time without a row after which a group is forgotten; 0 for never.}
      - {name: Required, type: "[]u32", doc: The accumulators that the routes take to be never null.}
  - name: Calendar
    doc: Windows that begin where date_trunc puts a time.
    fields: [{name: Unit, type: CalendarUnit, doc: The width.}, {name: Zone, type: string, doc: IANA name; empty for UTC.}]
  - name: Alignment
    doc: Windows that the watermark closes. Unless they are sessions, they start at multiples of their step.
    fields: [{name: Offset, type: i64, doc: Nanoseconds by which every start is later; less than the step.}, {name: Lateness, type: i64, doc: Nanoseconds by which the watermark must have passed an end.}]
  - name: Processor
    doc: What all processors share.
    fields:
      - {name: Detached, type: bool, doc: Upstream is acknowledged at fan-out.}
      - {name: Inputs, type: "[]Input", doc: Consumed relays.}
      - {name: Schema, type: u32, doc: Schema of every input.}
      - {name: States, type: "[]StateDependency", doc: Materialized dependencies in order.}
      - {name: Filter, type: "?Filter", doc: FILTER WHERE.}
      - {name: Operation, type: ProcessorOperation, doc: The node operation.}
      - {name: Routes, type: "[]Route", doc: Ordered routes.}
  - name: Conflict
    doc: What a row sink does with a row whose key exists.
    fields:
      - {name: Columns, type: "[]string", doc: "The key; empty for every unique key."}
      - {name: Update, type: bool, doc: The row replaces the stored values instead of being skipped.}
      - {name: Newer, type: string, doc: The column in which a row must not be below the stored one to take effect; empty for none.}
      - {name: Deletes, type: bool, doc: "A last BOOL column follows those of VALUES. Where it is true, the stored row is deleted."}
  - name: PostgresSink
    doc: PostgreSQL table.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Table, type: string, doc: Verbatim table.}, {name: Conflict, type: "?Conflict", doc: Absent when a conflict fails the row.}, {name: MaxBatch, type: u64, doc: Rows of one transaction.}]
  - name: MySQLSink
    doc: MySQL or MariaDB table.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Table, type: string, doc: Verbatim table.}, {name: Conflict, type: "?Conflict", doc: Absent when a conflict fails the row.}, {name: MaxBatch, type: u64, doc: Rows of one statement.}]
  - name: SQSSource
    doc: SQS queue.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Queue, type: string, doc: Name or URL.}, {name: Instances, type: u64, doc: Receivers.}]
  - name: SQSSink
    doc: SQS queue. The key of a record is its FIFO group.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Queue, type: string, doc: Name or URL.}, {name: Batch, type: bool, doc: A call has several records.}, {name: ByBranch, type: bool, doc: The key is a hash of the branch.}]
  - name: PulsarSource
    doc: Shared subscription of a Pulsar topic.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Topic, type: string, doc: Topic.}, {name: Subscription, type: string, doc: Subscription.}, {name: Instances, type: u64, doc: Consumers.}]
  - name: PulsarSink
    doc: Pulsar topic.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Topic, type: string, doc: Topic.}]
  - name: ClickhouseSink
    doc: ClickHouse table.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Table, type: string, doc: Verbatim table.}, {name: MaxBatch, type: u64, doc: Rows of one insert.}]
  - name: MongoDBSink
    doc: MongoDB collection.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Collection, type: string, doc: Verbatim collection.}, {name: Conflict, type: "?Conflict", doc: Absent when a conflict fails the row.}, {name: MaxBatch, type: u64, doc: Rows of one command.}]
  - name: KafkaSink
    doc: Kafka topic.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Topic, type: string, doc: Topic.}, {name: Positions, type: string, doc: The topic of EXACTLY ONCE; empty without that.}]
  - name: RedisSink
    doc: Redis channel.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Channel, type: string, doc: Channel.}]
  - name: MQTTSink
    doc: MQTT topic.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Topic, type: string, doc: Topic.}, {name: QoS, type: u8, doc: "0, 1 or 2."}]
  - name: NatsSink
    doc: NATS subject; confirming modes publish through JetStream.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Subject, type: string, doc: Subject.}]
  - name: RabbitMQSink
    doc: RabbitMQ queue or exchange. What no row computes is the sink's own route.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Queue, type: string, doc: Routing key.}, {name: Exchange, type: string, doc: Empty for the default exchange.}, {name: Computed, type: bool, doc: "Each row computes its exchange, so Queue need not name a queue."}]
  - name: SentrySink
    doc: Sentry project.
    fields: [{name: Client, type: u32, doc: Index in Clients.}]
  - name: SyslogSink
    doc: Syslog receiver.
    fields: [{name: Client, type: u32, doc: Index in Clients.}]
  - name: Commit
    doc: When the staged rows of a sink are stored.
    fields: [{name: Interval, type: i64, doc: Nanoseconds from the first staged row.}, {name: MaxBytes, type: u64, doc: Staged bytes that force it.}]
  - name: IcebergSink
    doc: Iceberg table.
    fields: [{name: Client, type: u32, doc: Index in Clients; of the storage.}, {name: Catalog, type: u32, doc: Index in Clients.}, {name: Table, type: string, doc: Verbatim table.}, {name: Location, type: string, doc: Verbatim location.}, {name: Commit, type: Commit, doc: When a snapshot is added.}]
  - name: Objects
    doc: Where, how and when a sink writes objects.
    fields: [{name: Location, type: string, doc: Verbatim location.}, {name: Partitions, type: "[]string", doc: "Names of the levels of folders, whose values are the attributes of a record."}, {name: Compression, type: Compression, doc: Of each object.}, {name: Commit, type: Commit, doc: When objects are written.}]
  - name: ParquetSink
    doc: Parquet objects.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Objects, type: Objects, doc: What is written.}]
  - name: LinesSink
    doc: Objects with a record on each line.
    fields: [{name: Client, type: u32, doc: Index in Clients.}, {name: Objects, type: Objects, doc: What is written.}, {name: Extension, type: string, doc: "Of the records, such as jsonl."}]
  - name: Emitter
    doc: Emitter plan.
    fields:
      - {name: Detached, type: bool, doc: Upstream is acknowledged at fan-out.}
      - {name: Inputs, type: "[]Input", doc: Consumed relays.}
      - {name: Schema, type: u32, doc: Schema of every input.}
      - {name: States, type: "[]StateDependency", doc: Materialized dependencies in order.}
      - {name: Sink, type: Sink, doc: Exactly one sink.}
      - {name: Delivery, type: Delivery, doc: Publishing mode.}
      - {name: Codec, type: u32, doc: Index in Codecs.}
      - {name: Construction, type: Construction, doc: Output rows of the codec's schema.}
      - {name: Flush, type: Flush, doc: When buffered rows are published.}
      - {name: OnError, type: ErrorPolicy, doc: Failed rows.}
      - {name: GeneralError, type: ErrorAction, doc: Sink failures.}
      - {name: Identifies, type: bool, doc: Its construction calls row_id.}
  - name: RelayNode
    doc: A relay's own entry in the node table.
    fields: [{name: Relay, type: u32, doc: Index in Relays.}]
  - name: Node
    doc: One node of the node table.
    fields:
      - {name: Identity, type: Identity, doc: Kind and name.}
      - {name: SchemaFingerprint, type: bytes, doc: Fingerprint of the schemas that it touches.}
      - {name: Branch, type: BranchContract, doc: Branch of its rows.}
      - {name: Placement, type: Placement, doc: Where it runs.}
      - {name: GateRelays, type: "[]u32", doc: Relays that are gated to pause it.}
      - {name: PlanIdentity, type: bytes, doc: Digest of the plan; equal plans keep their prepared programs.}
      - {name: Plan, type: Plan, doc: Its typed plan.}
      - {name: State, type: "?StateMeaning", doc: Of what it saves; absent for nodes without saved state.}
  - name: ExecutionRevision
    doc: Everything that executes a domain (EP-012).
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: SourceDigest, type: bytes, doc: Digest of the complete scheduled domain (EP-012).}
      - {name: PredecessorDigest, type: bytes, doc: Digest that this revision was planned against; empty for an install.}
      - {name: HandoffFingerprint, type: bytes, doc: Digest of the committed schedule's established bytes.}
      - {name: ClusterRevision, type: u64, doc: Published control-plane revision.}
      - {name: Mode, type: BuildMode, doc: Running or passive.}
      - {name: StartVersion, type: u64, doc: Start generation of the domain.}
      - {name: Origin, type: "?SourceOrigin", doc: Set by the last START AT.}
      - {name: Clock, type: "?Clock", doc: Set while a paced domain runs; every other domain follows the wall.}
      - {name: Schemas, type: "[]Schema", doc: Shapes by index.}
      - {name: Branches, type: "[]Branch", doc: Key spaces by index.}
      - {name: Relays, type: "[]Relay", doc: Relays by index.}
      - {name: Codecs, type: "[]Codec", doc: Codecs by index.}
      - {name: HashMaps, type: "[]HashMap", doc: Lookup tables by index.}
      - {name: Clients, type: "[]Client", doc: Clients by index.}
      - {name: Endpoints, type: "[]Endpoint", doc: Intake routes by index.}
      - {name: Certificates, type: "[]Certificate", doc: "Of the virtual hosts with TLS; presented whether or not the domain runs."}
      - {name: Nodes, type: "[]Node", doc: "Every node, also those placed elsewhere."}
      - {name: Resumes, type: u64, doc: How many of the latest STARTs in a row have kept the materialized rows.}
unions:
  - {name: CodecWire, doc: The external side of a codec., variants: [FieldWire, AvroWire, DocumentWire, ProtobufWire, SyslogWire, TextWire, ParquetWire]}
  - {name: Source, doc: Where an ingestor's records come from., variants: [EndpointSource, NatsSource, KafkaSource, MQTTSource, RedisSource, HTTPSource, WebsocketsSource, ClientSource, PrometheusSource, RabbitMQSource, SyslogSource, ZeroMQSource, JetStreamSource, RedisStreamSource, SQSSource, PulsarSource, PostgresSource, FileSource]}
  - {name: ProcessorOperation, doc: The operation between filter and routes., variants: [Junction, Deduplicator, WindowProcessor, Reorderer, Reingest, Correlator, Generator, Guest, Inference, Join, Lookup]}
  - {name: LookupTarget, doc: The system that a lookup asks., variants: [PostgresLookup, RedisLookup, HTTPLookup]}
  - {name: Sink, doc: Where an emitter's records go., variants: [KafkaSink, NatsSink, PostgresSink, MySQLSink, MQTTSink, RedisSink, HTTPSink, ClientSink, RabbitMQSink, SentrySink, SyslogSink, MongoDBSink, ClickhouseSink, IcebergSink, ParquetSink, LinesSink, ZeroMQSink, RedisStreamSink, SQSSink, PulsarSink]}
  - {name: Plan, doc: The typed plan of a node., variants: [RelayNode, Ingestor, Processor, Emitter]}
