# Emitters: where records leave a graph.
package: model
roots: [Emitter]
structs:
  - name: SinkNoAck
    doc: NO_ACK publishing.
    fields: [{name: Retry, type: Retry, doc: Infrastructure retry.}]
  - name: SinkAckSequential
    doc: One publication awaits its confirmation at a time.
    fields: [{name: Timeout, type: Duration, doc: Ambiguity bound.}, {name: Retry, type: Retry, doc: Infrastructure retry.}]
  - name: SinkAckParallel
    doc: A window of publications awaits confirmation.
    fields: [{name: Max, type: u64, bound: Count, min: 1, doc: Window.}, {name: Timeout, type: Duration, doc: Ambiguity bound.}, {name: Retry, type: Retry, doc: Infrastructure retry.}]
  - name: KafkaSink
    doc: TO KAFKA.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A KAFKA client.}
      - {name: Topic, type: string, pattern: external, doc: Verbatim topic.}
      - {name: Mode, type: SinkMode, doc: Publishing mode.}
      - {name: Positions, type: "?string", pattern: external, doc: The topic of EXACTLY ONCE; absent without that.}
  - name: NatsSink
    doc: TO NATS; a confirming mode publishes through JetStream.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A NATS client.}, {name: Subject, type: string, pattern: external, doc: Verbatim subject.}, {name: Mode, type: SinkMode, doc: Publishing mode.}]
  - name: PulsarSink
    doc: TO PULSAR.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A PULSAR client.}, {name: Topic, type: string, pattern: external, doc: Verbatim topic.}, {name: Mode, type: SinkMode, doc: Publishing mode.}]
  - name: RabbitMQSink
    doc: TO RABBITMQ.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A RABBITMQ client.}, {name: Queue, type: string, pattern: external, doc: Verbatim queue.}, {name: Mode, type: SinkMode, doc: Publishing mode.}]
  - name: RedisSink
    doc: TO REDIS PUBSUB, NO_ACK.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A REDIS client.}, {name: Channel, type: string, pattern: external, doc: Verbatim channel.}, {name: Mode, type: SinkNoAck, doc: The only mode.}]
  - name: RedisStreamSink
    doc: TO REDIS STREAM.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A REDIS client.}
      - {name: Stream, type: string, pattern: external, doc: Verbatim key.}
      - {name: Field, type: string, pattern: external, doc: The field of an entry that holds the payload.}
      - {name: Keep, type: "?u64", bound: Count, min: 1, doc: KEEP LAST; absent when nothing is trimmed.}
      - {name: Mode, type: SinkMode, doc: Publishing mode.}
  - name: MQTTSink
    doc: TO MQTT.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: An MQTT client.}
      - {name: Topic, type: string, pattern: external, doc: Verbatim topic.}
      - {name: QoS, type: u8, bound: SinkQuality, min: 0, max: 2, doc: "0 with NO_ACK; 1 or 2 with a confirming mode."}
      - {name: Mode, type: SinkMode, doc: Publishing mode.}
  - name: ZeroMQSink
    doc: TO ZEROMQ, NO_ACK.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A ZEROMQ client.}, {name: Mode, type: SinkNoAck, doc: The only mode.}]
  - name: FIFOGroupBranch
    doc: FIFO GROUP FROM BRANCH.
    fields: []
  - name: FIFOGroupValue
    doc: FIFO GROUP with an expression.
    fields: [{name: Value, type: Expression, doc: A STRING per row.}]
  - name: SQSSink
    doc: TO SQS.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: An SQS client.}
      - {name: Queue, type: string, pattern: external, doc: "Verbatim queue; ends in .fifo exactly with a group."}
      - {name: Group, type: "?FIFOGroup", doc: Message group of a FIFO queue.}
      - {name: Batch, type: bool, doc: BATCH requests instead of SINGLE ones.}
      - {name: Retry, type: Retry, doc: Infrastructure retry.}
  - name: SentrySink
    doc: TO SENTRY.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A SENTRY client.}, {name: Retry, type: Retry, doc: Infrastructure retry of a request.}]
  - name: SyslogSink
    doc: TO SYSLOG, NO_ACK.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A SYSLOG client.}, {name: Mode, type: SinkNoAck, doc: The only mode.}]
  - name: ColumnValue
    doc: One column of a row sink.
    fields: [{name: Column, type: string, doc: Verbatim column.}, {name: Value, type: Expression, doc: Its value.}]
  - name: Conflict
    doc: ON CONFLICT of a row sink.
    fields:
      - {name: Columns, type: "[]string", doc: Target columns in written order.}
      - {name: Update, type: bool, doc: DO UPDATE instead of DO NOTHING.}
      - {name: Newer, type: "?string", doc: "IF NEWER: the column by which an older row leaves the stored one alone."}
      - {name: Delete, type: "?Expression", doc: "OR DELETE WHEN: where it holds, the stored row is deleted instead."}
  - name: ClickhouseSink
    doc: TO CLICKHOUSE.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A CLICKHOUSE client.}, {name: Table, type: string, pattern: external, doc: Verbatim table.}, {name: Values, type: "[]ColumnValue", min: 1, doc: Columns in written order.}, {name: MaxBatch, type: u64, bound: Count, min: 1, doc: Most rows of a request.}, {name: Retry, type: Retry, doc: Infrastructure retry of a request.}]
  - name: PostgresSink
    doc: TO POSTGRES.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A POSTGRES client.}, {name: Table, type: string, pattern: external, doc: Verbatim table.}, {name: Values, type: "[]ColumnValue", min: 1, doc: Columns in written order.}, {name: Conflict, type: "?Conflict", doc: DO UPDATE needs columns.}, {name: MaxBatch, type: u64, bound: Count, min: 1, doc: Most rows of a request.}, {name: Retry, type: Retry, doc: Infrastructure retry of a request.}]
  - name: MySQLSink
    doc: TO MYSQL.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A MYSQL client.}, {name: Table, type: string, pattern: external, doc: Verbatim table.}, {name: Values, type: "[]ColumnValue", min: 1, doc: Columns in written order.}, {name: Conflict, type: "?Conflict", doc: Without columns.}, {name: MaxBatch, type: u64, bound: Count, min: 1, doc: Most rows of a request.}, {name: Retry, type: Retry, doc: Infrastructure retry of a request.}]
  - name: MongoDBSink
    doc: TO MONGODB.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A MONGODB client.}, {name: Collection, type: string, pattern: external, doc: Verbatim collection.}, {name: Values, type: "[]ColumnValue", min: 1, doc: Fields in written order.}, {name: Conflict, type: "?Conflict", doc: With columns.}, {name: MaxBatch, type: u64, bound: Count, min: 1, doc: Most rows of a request.}, {name: Retry, type: Retry, doc: Infrastructure retry of a request.}]
  - name: CommitPolicy
    doc: COMMIT EACH of a sink that writes files.
    fields: [{name: Interval, type: Duration, doc: Time from the first buffered row.}, {name: MaxSize, type: ByteSize, doc: Bytes that force a commit.}]
  - name: IcebergSink
    doc: TO ICEBERG.
    fields:
      - {name: Storage, type: IcebergStorage, doc: Where the files go.}
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A client of the storage.}
      - {name: Table, type: string, pattern: external, doc: Verbatim table.}
      - {name: Values, type: "[]ColumnValue", min: 1, doc: Columns in written order.}
      - {name: Location, type: string, doc: Verbatim location of the table.}
      - {name: Catalog, type: string, ref: CLIENT, role: catalog, doc: An ICEBERG_REST client.}
      - {name: Commit, type: CommitPolicy, doc: When files become visible.}
      - {name: Retry, type: Retry, doc: Infrastructure retry of a request.}
  - name: Objects
    doc: Where, how and when a sink writes objects.
    fields:
      - {name: Location, type: string, doc: Verbatim place below which the objects lie.}
      - {name: Partitions, type: "[]ColumnValue", doc: Levels of folders in written order.}
      - {name: Compression, type: Compression, doc: Of each object.}
      - {name: Commit, type: CommitPolicy, doc: When objects are written.}
  - name: ParquetSink
    doc: TO PARQUET.
    fields:
      - {name: Storage, type: ObjectStorage, doc: Where the objects go.}
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A client of the storage.}
      - {name: Values, type: "[]ColumnValue", min: 1, doc: Columns in written order.}
      - {name: Objects, type: Objects, doc: What is written.}
      - {name: Retry, type: Retry, doc: Infrastructure retry of a request.}
  - name: LinesSink
    doc: TO LINES; each line is what the emitter's codec makes.
    fields:
      - {name: Storage, type: ObjectStorage, doc: Where the objects go.}
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A client of the storage.}
      - {name: Objects, type: Objects, doc: What is written.}
      - {name: Retry, type: Retry, doc: Infrastructure retry of a request.}
  - name: HTTPSink
    doc: TO HTTP; the body is what the emitter's codec makes.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: An HTTP client.}
      - {name: Method, type: Expression, doc: Method of a row.}
      - {name: Path, type: Expression, doc: Path of a row.}
      - {name: Retry, type: Retry, doc: Infrastructure retry of a request.}
  - name: ClientSink
    doc: TO CLIENT, records that client programs consume.
    fields: [{name: Schema, type: string, ref: SCHEMA, role: schema, doc: Fields of the records.}, {name: Mode, type: SinkMode, only: [SinkAckSequential, SinkAckParallel], doc: ACK SEQUENTIAL or ACK PARALLEL.}, {name: Users, type: "[]string", pattern: name, doc: Who may consume; empty for all who may change the domain.}]
  - name: ClientBatch
    doc: BATCH of an emitter to clients or to an HTTP server.
    fields: [{name: MaxMessages, type: u64, bound: ClientBatch, min: 1, max: 65536, doc: Most records of a batch.}, {name: MaxSize, type: ByteSize, doc: Most bytes of a batch.}]
  - name: Emitter
    kind: EMITTER
    is: []
    doc: A sink.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Inputs, type: "[]EmitterInput", min: 1, quiesce: NESTED, aspect: inputs, otherwise: DOMAIN_PAUSE, doc: At least one.}
      - {name: Collect, type: "?Collect", quiesce: ENTITY_PAUSE, aspect: collection, doc: Input collection.}
      - {name: States, type: "[]StateDependency", quiesce: ENTITY_PAUSE, aspect: materialized dependencies, doc: Dependencies in written order.}
      - {name: Sink, type: Sink, quiesce: ENTITY_PAUSE, aspect: sink, doc: Where records go.}
      - {name: Codec, type: string, ref: CODEC, role: codec, pattern: "(name)?", quiesce: ENTITY_PAUSE, aspect: codec, doc: "Encodes the payloads; empty for row sinks, TO CLIENT and WITHOUT BODY."}
      - {name: Construction, type: Construction, quiesce: ENTITY_PAUSE, aspect: construction, doc: "The output row; row sinks have WHERE only."}
      - {name: Batch, type: "?ClientBatch", quiesce: ENTITY_PAUSE, aspect: batching, doc: Required for TO CLIENT and optional for TO HTTP.}
      - {name: Flush, type: Flush, quiesce: DYNAMIC, aspect: flush, doc: When buffered rows are published.}
      - {name: MessageError, type: MessageError, quiesce: ENTITY_PAUSE, aspect: error policy, doc: Policy for failed rows.}
      - {name: GeneralError, type: ErrorAction, quiesce: ENTITY_PAUSE, aspect: error policy, doc: Policy for sink failures.}
      - {name: PerPartition, type: bool, quiesce: DOMAIN_PAUSE, aspect: instances, doc: It runs once in each partition of its inputs.}
  - name: EmitterInput
    doc: One relay in the FROM list of an emitter.
    fields:
      - {name: Relay, type: string, ref: RELAY, role: input, quiesce: DOMAIN_PAUSE, aspect: inputs, doc: The relay.}
      - {name: Where, type: "?Expression", quiesce: ENTITY_PAUSE, aspect: source predicate, doc: Source predicate.}
unions:
  - {name: SinkMode, doc: How a sink publishes., variants: [SinkNoAck, SinkAckSequential, SinkAckParallel]}
  - {name: FIFOGroup, doc: Message group of an SQS FIFO queue., variants: [FIFOGroupBranch, FIFOGroupValue]}
  - {name: Sink, doc: Where an emitter's records go., variants: [KafkaSink, NatsSink, PulsarSink, RabbitMQSink, RedisSink, MQTTSink, ZeroMQSink, SQSSink, SentrySink, SyslogSink, ClickhouseSink, PostgresSink, MySQLSink, MongoDBSink, IcebergSink, HTTPSink, ClientSink, ParquetSink, LinesSink, RedisStreamSink]}
