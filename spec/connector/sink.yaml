# What emitters may declare per sink. One entry per variant of model.Sink.
# codec is REQUIRED, OPTIONAL or FORBIDDEN; construction is FULL, or VALUES for columns with WHERE.
# writes lists the functions beside write_header that INVOKE may call.
sinks:
  - variant: KafkaSink
    name: KAFKA
    doc: A Kafka topic.
    clients: [{field: Client, type: KAFKA}]
    names: [{field: Topic, clause: TOPIC}, {field: Positions, clause: EXACTLY ONCE USING TOPIC, optional: true}]
    mode: {field: Mode, offered: [NO_ACK, ACK]}
    codec: REQUIRED
    construction: FULL
    headers: true
    writes: [write_key, write_key_base64, write_timestamp, write_tombstone, write_topic]
  - variant: PulsarSink
    name: PULSAR
    doc: A Pulsar topic.
    clients: [{field: Client, type: PULSAR}]
    names: [{field: Topic, clause: TOPIC}]
    mode: {field: Mode, offered: [NO_ACK, ACK]}
    codec: REQUIRED
    construction: FULL
    headers: true
  - variant: RabbitMQSink
    name: RABBITMQ
    doc: A RabbitMQ queue or exchange.
    clients: [{field: Client, type: RABBITMQ}]
    names: [{field: Queue, clause: QUEUE}]
    mode: {field: Mode, offered: [NO_ACK, ACK]}
    codec: REQUIRED
    construction: FULL
    headers: true
    writes: [write_exchange, write_routing_key]
  - variant: RedisSink
    name: REDIS PUBSUB
    doc: A Redis channel.
    clients: [{field: Client, type: REDIS}]
    names: [{field: Channel, clause: CHANNEL}]
    mode: {field: Mode, offered: [NO_ACK]}
    codec: REQUIRED
    construction: FULL
  - variant: RedisStreamSink
    name: REDIS STREAM
    doc: A Redis stream.
    clients: [{field: Client, type: REDIS}]
    names: [{field: Stream, clause: KEY}, {field: Field, clause: FIELD}]
    mode: {field: Mode, offered: [NO_ACK, ACK]}
    codec: REQUIRED
    construction: FULL
    headers: true
  - variant: MQTTSink
    name: MQTT
    doc: An MQTT topic.
    clients: [{field: Client, type: MQTT}]
    names: [{field: Topic, clause: TOPIC}]
    mode: {field: Mode, offered: [QOS 0, QOS 1 ACK, QOS 2 ACK]}
    codec: REQUIRED
    construction: FULL
    writes: [write_topic, write_retain]
  - variant: NatsSink
    name: NATS
    doc: A NATS subject; the confirming mode publishes through JetStream.
    clients: [{field: Client, type: NATS}]
    names: [{field: Subject, clause: SUBJECT}]
    mode: {field: Mode, offered: [NO_ACK, JETSTREAM ACK]}
    codec: REQUIRED
    construction: FULL
    headers: true
    writes: [write_topic]
  - variant: ZeroMQSink
    name: ZEROMQ
    doc: A PUSH socket of ZeroMQ.
    clients: [{field: Client, type: ZEROMQ}]
    mode: {field: Mode, offered: [NO_ACK]}
    codec: REQUIRED
    construction: FULL
  - variant: SQSSink
    name: SQS
    doc: An SQS queue.
    clients: [{field: Client, type: SQS}]
    names: [{field: Queue, clause: QUEUE}]
    mode: {offered: [SINGLE, BATCH]}
    retry: true
    codec: REQUIRED
    construction: FULL
    headers: true
  - variant: SentrySink
    name: SENTRY
    doc: A Sentry project.
    clients: [{field: Client, type: SENTRY}]
    mode: {offered: [ACK]}
    retry: true
    codec: REQUIRED
    construction: FULL
  - variant: SyslogSink
    name: SYSLOG
    doc: A syslog receiver; the codec is a SYSLOG one.
    clients: [{field: Client, type: SYSLOG}]
    mode: {field: Mode, offered: [NO_ACK]}
    codec: REQUIRED
    construction: FULL
  - variant: ClickhouseSink
    name: CLICKHOUSE
    doc: A ClickHouse table.
    clients: [{field: Client, type: CLICKHOUSE}]
    names: [{field: Table, clause: TABLE}]
    mode: {offered: [ACK]}
    retry: true
    batched: true
    codec: FORBIDDEN
    construction: VALUES
  - variant: PostgresSink
    name: POSTGRES
    doc: A PostgreSQL table.
    clients: [{field: Client, type: POSTGRES}]
    names: [{field: Table, clause: TABLE}]
    mode: {offered: [ACK]}
    retry: true
    batched: true
    codec: FORBIDDEN
    construction: VALUES
  - variant: MySQLSink
    name: MYSQL
    doc: A MySQL table.
    clients: [{field: Client, type: MYSQL}]
    names: [{field: Table, clause: TABLE}]
    mode: {offered: [ACK]}
    retry: true
    batched: true
    codec: FORBIDDEN
    construction: VALUES
  - variant: MongoDBSink
    name: MONGODB
    doc: A MongoDB collection.
    clients: [{field: Client, type: MONGODB}]
    names: [{field: Collection, clause: COLLECTION}]
    mode: {offered: [ACK]}
    retry: true
    batched: true
    codec: FORBIDDEN
    construction: VALUES
  - variant: IcebergSink
    name: ICEBERG
    doc: An Iceberg table in object storage.
    clients: [{field: Client, by: Storage, types: [S3, GCS, AZURE_BLOB]}, {field: Catalog, type: ICEBERG_REST, clause: CATALOG}]
    names: [{field: Table, clause: TABLE}, {field: Location, clause: LOCATION}]
    mode: {offered: [ACK]}
    retry: true
    codec: FORBIDDEN
    construction: VALUES
  - variant: ParquetSink
    name: PARQUET
    doc: Parquet files in object storage or a folder.
    clients: [{field: Client, by: Storage, types: [S3, GCS, AZURE_BLOB, FOLDER]}]
    mode: {offered: [ACK]}
    retry: true
    codec: FORBIDDEN
    construction: VALUES
  - variant: LinesSink
    name: LINES
    doc: Files with a record on each line, in object storage or a folder.
    clients: [{field: Client, by: Storage, types: [S3, GCS, AZURE_BLOB, FOLDER]}]
    mode: {offered: [ACK]}
    retry: true
    codec: REQUIRED
    construction: FULL
  - variant: HTTPSink
    name: HTTP
    doc: Requests to an HTTP server, one for each record or BATCH. Without a body only WHERE and INVOKE remain of the construction.
    clients: [{field: Client, type: HTTP}]
    mode: {offered: [ACK]}
    retry: true
    codec: OPTIONAL
    construction: FULL
    headers: true
  - variant: ClientSink
    name: CLIENT
    doc: Records that client programs consume.
    mode: {field: Mode, offered: [ACK]}
    codec: FORBIDDEN
    construction: FULL
