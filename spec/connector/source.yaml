# What ingestors may declare per source. One entry per variant of model.Source.
#   endpoint      records arrive at the intake listener, through the endpoint in this field
#   backlog       the connection, and records that the system does not deliver again, pass to the next source
#   caseless      names of headers match in any capitals
#   owns_offsets  a Go condition on the plan p under which the domain stores the positions
quiesce:
  - {name: SUSPEND, form: SUSPEND, doc: The source stops reading; the system keeps what arrives.}
  - {name: REJECT, form: "REJECT RETRY AFTER <duration>", doc: Senders are refused and told when to come back.}
  - {name: BUFFER, form: "BUFFER MAX SIZE <bytes>", doc: A bounded buffer takes what arrives; a full one holds senders back.}
  - {name: OVERFLOW, form: "BUFFER MAX SIZE <bytes> ON OVERFLOW DROP (OLDEST | NEWEST)", doc: A bounded buffer takes what arrives; a full one drops.}
  - {name: DROP, form: DROP, doc: What arrives is lost.}
sources:
  - variant: HTTPSource
    name: HTTP
    backlog: true
    owns_offsets: "p.Cursor != nil"
    doc: A poll of an HTTP server.
    clients: [{field: Client, type: HTTP}]
    entities: [HTTP_POLL]
    quiesce: [SUSPEND, OVERFLOW]
    headers: true
    caseless: true
    codec: true
    placed: true
  - variant: PrometheusSource
    name: PROMETHEUS
    backlog: true
    doc: A query of a Prometheus server.
    clients: [{field: Client, type: PROMETHEUS}]
    entities: [PROMETHEUS_QUERY]
    quiesce: [SUSPEND, OVERFLOW]
    codec: true
    placed: true
  - variant: KafkaSource
    name: KAFKA
    owns_offsets: "p.ConsumerGroup == nil"
    doc: "Kafka topics, separated by commas. In a name, `*` stands for any characters."
    clients: [{field: Client, type: KAFKA}]
    names: [{field: Topic, clause: TOPIC}, {field: ConsumerGroup, clause: CONSUMER GROUP, optional: true}]
    entities: [KAFKA_TOPIC]
    instances: true
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL, NO_ACK PARALLEL]}
    quiesce: [SUSPEND]
    headers: true
    metadata: [{name: topic, type: STRING}, {name: partition, type: I32}, {name: offset, type: I64}, {name: key, type: STRING, nullable: true}, {name: timestamp, type: DATETIME, nullable: true}, {name: tombstone, type: BOOL}, {name: key_base64, type: STRING, nullable: true}]
    codec: true
    placed: true
  - variant: PostgresSource
    name: POSTGRES
    owns_offsets: "true"
    doc: The rows and changes of the tables of a PostgreSQL publication.
    clients: [{field: Client, type: POSTGRES}]
    names: [{field: Publication, clause: PUBLICATION}, {field: Slot, clause: SLOT}]
    entities: [POSTGRES_PUBLICATION]
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL]}
    quiesce: [SUSPEND]
    metadata: [{name: table, type: STRING}, {name: operation, type: STRING}, {name: deleted, type: BOOL}, {name: offset, type: I64}, {name: timestamp, type: DATETIME}]
    codec: true
    placed: true
  - variant: FileSource
    name: FILES
    owns_offsets: "true"
    doc: Whole files in object storage or a folder.
    clients: [{field: Client, by: Storage, types: [S3, GCS, AZURE_BLOB, FOLDER]}]
    entities: [FILES]
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL]}
    quiesce: [SUSPEND]
    metadata: [{name: path, type: STRING}, {name: line, type: I64}]
    codec: true
    placed: true
  - variant: PulsarSource
    name: PULSAR
    backlog: true
    doc: A Pulsar subscription.
    clients: [{field: Client, type: PULSAR}]
    names: [{field: Topic, clause: TOPIC}, {field: Subscription, clause: SUBSCRIPTION}]
    entities: [PULSAR_TOPIC]
    instances: true
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL, NO_ACK PARALLEL]}
    quiesce: [SUSPEND]
    headers: true
    codec: true
    placed: true
  - variant: RabbitMQSource
    name: RABBITMQ
    backlog: true
    doc: A RabbitMQ queue.
    clients: [{field: Client, type: RABBITMQ}]
    names: [{field: Queue, clause: QUEUE}]
    entities: [RABBITMQ_QUEUE]
    instances: true
    mode: {field: Mode, parallel: Parallel, offered: [ACK SEQUENTIAL, ACK PARALLEL]}
    quiesce: [SUSPEND]
    headers: true
    metadata:
      - {name: exchange, type: STRING}
      - {name: routing_key, type: STRING}
      - {name: redelivered, type: BOOL}
      - {name: priority, type: I32}
      - {name: timestamp, type: DATETIME, nullable: true}
      - {name: message_id, type: STRING, nullable: true}
      - {name: correlation_id, type: STRING, nullable: true}
      - {name: reply_to, type: STRING, nullable: true}
      - {name: type, type: STRING, nullable: true}
      - {name: content_type, type: STRING, nullable: true}
      - {name: content_encoding, type: STRING, nullable: true}
      - {name: expiration, type: STRING, nullable: true}
      - {name: user_id, type: STRING, nullable: true}
      - {name: app_id, type: STRING, nullable: true}
    codec: true
    placed: true
  - variant: SQSSource
    name: SQS
    backlog: true
    doc: An SQS queue.
    clients: [{field: Client, type: SQS}]
    names: [{field: Queue, clause: QUEUE}]
    entities: [SQS_QUEUE]
    instances: true
    mode: {field: Mode, parallel: Parallel, offered: [ACK SEQUENTIAL, ACK PARALLEL]}
    quiesce: [SUSPEND]
    headers: true
    codec: true
    placed: true
  - variant: RedisSource
    name: REDIS PUBSUB
    backlog: true
    doc: A Redis channel.
    clients: [{field: Client, type: REDIS}]
    names: [{field: Channel, clause: CHANNEL}]
    entities: [REDIS_CHANNEL]
    mode: {offered: [NO_ACK SEQUENTIAL]}
    quiesce: [OVERFLOW, DROP]
    codec: true
    placed: true
  - variant: RedisStreamSource
    name: REDIS STREAM
    backlog: true
    doc: A Redis stream, read by a consumer group.
    clients: [{field: Client, type: REDIS}]
    names: [{field: Stream, clause: KEY}, {field: Group, clause: GROUP}, {field: Field, clause: FIELD}]
    entities: [REDIS_STREAM]
    instances: true
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL, NO_ACK PARALLEL]}
    quiesce: [SUSPEND]
    headers: true
    codec: true
    placed: true
  - variant: JetStreamSource
    name: NATS JETSTREAM
    backlog: true
    doc: A JetStream stream, read by a durable consumer.
    clients: [{field: Client, type: NATS}]
    names: [{field: Stream, clause: STREAM}, {field: Consumer, clause: CONSUMER}, {field: Subject, clause: SUBJECT, optional: true}]
    entities: [NATS_STREAM]
    instances: true
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL, NO_ACK PARALLEL]}
    quiesce: [SUSPEND]
    headers: true
    metadata: [{name: subject, type: STRING}]
    codec: true
    placed: true
  - variant: NatsSource
    name: NATS
    backlog: true
    doc: A NATS subject, shared by a queue group.
    clients: [{field: Client, type: NATS}]
    names: [{field: Subject, clause: SUBJECT}, {field: QueueGroup, clause: QUEUE GROUP}]
    entities: [NATS_SUBJECT]
    instances: true
    mode: {offered: [NO_ACK SEQUENTIAL]}
    quiesce: [OVERFLOW, DROP]
    headers: true
    metadata: [{name: subject, type: STRING}]
    codec: true
    placed: true
  - variant: MQTTSource
    name: MQTT
    backlog: true
    doc: An MQTT topic filter. The ACK modes and SUSPEND need SESSION PERSISTENT QOS 1.
    clients: [{field: Client, type: MQTT}]
    names: [{field: Topic, clause: TOPIC}]
    entities: [MQTT_TOPIC]
    instances: true
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL, NO_ACK SEQUENTIAL, NO_ACK PARALLEL]}
    quiesce: [SUSPEND, OVERFLOW, DROP]
    durable: "m.Persistent && m.QoS == 1"
    metadata: [{name: topic, type: STRING}]
    codec: true
    placed: true
  - variant: ZeroMQSource
    name: ZEROMQ
    backlog: true
    doc: A PULL socket of ZeroMQ.
    clients: [{field: Client, type: ZEROMQ}]
    entities: [ZEROMQ_SOCKET]
    mode: {offered: [NO_ACK SEQUENTIAL]}
    quiesce: [SUSPEND, OVERFLOW, DROP]
    codec: true
    placed: true
  - variant: EndpointSource
    name: ENDPOINT
    endpoint: Endpoint
    doc: Requests or frames of the intake listener.
    entities: [HTTP_ENDPOINT, WEBSOCKETS_ENDPOINT]
    mode: {offered: [NO_ACK SEQUENTIAL, ACK PARALLEL]}
    quiesce: [REJECT, BUFFER]
    headers: true
    caseless: true
    codec: true
  - variant: WebsocketsSource
    name: WEBSOCKETS
    backlog: true
    doc: A WebSocket that the cluster opens.
    clients: [{field: Client, type: WEBSOCKETS}]
    entities: [WEBSOCKETS_CONNECTION]
    mode: {offered: [NO_ACK SEQUENTIAL]}
    quiesce: [OVERFLOW, DROP]
    codec: true
    placed: true
  - variant: SyslogSource
    name: SYSLOG
    backlog: true
    doc: A syslog listener on every node.
    clients: [{field: Client, type: SYSLOG}]
    entities: [SYSLOG_LISTENER]
    mode: {offered: [NO_ACK SEQUENTIAL]}
    quiesce: [SUSPEND, OVERFLOW, DROP]
    metadata: [{name: peer_addr, type: STRING, nullable: true}]
    codec: true
  - variant: ClientSource
    name: CLIENT
    doc: Records that client programs publish.
    entities: [CLIENT]
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL], ungrouped: true}
    quiesce: [SUSPEND]
    placed: true
