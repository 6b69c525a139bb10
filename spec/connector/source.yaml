# What ingestors may declare per source. One entry per variant of model.Source.
#   endpoint      records arrive at the intake listener, through the endpoint in this field
#   caseless      names of headers match in any capitals
# Every source must state the following, because a default would be wrong without anybody noticing:
#   backlog       the connection, and records that the system does not deliver again, pass to the next source
#   codec         DECODE USING is required; otherwise it is refused
#   placed        the source runs on an owner; otherwise it runs on every node
#   rewind        REWIND goes back to NOWHERE, to any TIME, or only to the START; reason and advice then refuse a time
#   facts         each fact below: true, false, or a Go condition on s, which must suit both the Model and the plan
facts:
  - {name: owns_offsets, doc: "the domain stores the positions, so that they need replicas and a place in backups."}
  - {name: has_positions, doc: a record can have a position that stays the same when the record comes again.}
  - {name: sees_backlog, doc: "the source knows where its log ends, and has caught up only when the records up to there have succeeded."}
  - {name: loses_unread, doc: "the system keeps no records while nobody reads, and does not refuse their senders."}
  - {name: sender_groups, doc: "senders choose the groups of records, which may then be larger than MAX."}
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
    doc: A poll of an HTTP server.
    clients: [{field: Client, type: HTTP}]
    entities: [HTTP_POLL]
    quiesce: [SUSPEND, OVERFLOW]
    headers: true
    caseless: true
    codec: true
    placed: true
    rewind: {to: NOWHERE}
    facts: {owns_offsets: "s.Cursor != nil", has_positions: false, sees_backlog: false, loses_unread: false, sender_groups: false}
  - variant: PrometheusSource
    name: PROMETHEUS
    backlog: true
    doc: A query of a Prometheus server.
    clients: [{field: Client, type: PROMETHEUS}]
    entities: [PROMETHEUS_QUERY]
    quiesce: [SUSPEND, OVERFLOW]
    codec: true
    placed: true
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: false, sender_groups: false}
  - variant: KafkaSource
    name: KAFKA
    backlog: false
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
    rewind: {to: TIME}
    facts: {owns_offsets: "s.ConsumerGroup == nil", has_positions: true, sees_backlog: true, loses_unread: false, sender_groups: false}
  - variant: PostgresSource
    name: POSTGRES
    backlog: false
    doc: The rows and changes of the tables of a PostgreSQL publication.
    clients: [{field: Client, type: POSTGRES}]
    names: [{field: Publication, clause: PUBLICATION}, {field: Slot, clause: SLOT}]
    entities: [POSTGRES_PUBLICATION]
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL]}
    quiesce: [SUSPEND]
    metadata: [{name: table, type: STRING}, {name: operation, type: STRING}, {name: deleted, type: BOOL}, {name: offset, type: I64}, {name: timestamp, type: DATETIME}]
    codec: true
    placed: true
    rewind: {to: START, reason: PostgreSQL keeps no earlier rows, advice: "leave TO out, and it takes a new snapshot"}
    facts: {owns_offsets: true, has_positions: true, sees_backlog: true, loses_unread: false, sender_groups: false}
  - variant: FileSource
    name: FILES
    backlog: false
    doc: Whole files in object storage or a folder.
    clients: [{field: Client, by: Storage, types: [S3, GCS, AZURE_BLOB, FOLDER]}]
    entities: [FILES]
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL]}
    quiesce: [SUSPEND]
    metadata: [{name: path, type: STRING}, {name: line, type: I64}]
    codec: true
    placed: true
    rewind: {to: START, reason: files have no order of time, advice: "leave TO out, and it reads all files; MATCH or FILTER WHERE can narrow them"}
    facts: {owns_offsets: true, has_positions: true, sees_backlog: true, loses_unread: false, sender_groups: false}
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
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: false, sender_groups: false}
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
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: false, sender_groups: false}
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
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: false, sender_groups: false}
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
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: true, sender_groups: false}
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
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: true, sees_backlog: true, loses_unread: false, sender_groups: false}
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
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: true, sees_backlog: true, loses_unread: false, sender_groups: false}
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
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: true, sender_groups: false}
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
    durable: "s.Persistent && s.QoS == 1"
    metadata: [{name: topic, type: STRING}]
    codec: true
    placed: true
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: "!s.Persistent || s.QoS == 0", sender_groups: false}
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
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: true, sender_groups: false}
  - variant: EndpointSource
    name: ENDPOINT
    endpoint: Endpoint
    backlog: false
    doc: Requests or frames of the intake listener.
    entities: [HTTP_ENDPOINT, WEBSOCKETS_ENDPOINT]
    mode: {offered: [NO_ACK SEQUENTIAL, ACK PARALLEL]}
    quiesce: [REJECT, BUFFER]
    headers: true
    caseless: true
    codec: true
    placed: false
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: false, sender_groups: true}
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
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: true, sender_groups: false}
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
    placed: false
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false, has_positions: false, sees_backlog: false, loses_unread: true, sender_groups: false}
  - variant: ClientSource
    name: CLIENT
    backlog: false
    doc: Records that client programs publish.
    entities: [CLIENT]
    mode: {field: Mode, offered: [ACK SEQUENTIAL, ACK PARALLEL], ungrouped: true}
    quiesce: [SUSPEND]
    codec: false
    placed: true
    rewind: {to: NOWHERE}
    # Each producer decides whether its records have positions.
    facts: {owns_offsets: false, has_positions: true, sees_backlog: false, loses_unread: false, sender_groups: true}
