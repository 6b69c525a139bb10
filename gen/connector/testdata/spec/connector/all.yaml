facts:
  - {name: owns_offsets, doc: the domain stores the positions.}
quiesce:
  - {name: SUSPEND, form: SUSPEND, doc: The source stops reading.}
  - {name: DROP, form: DROP, doc: What arrives is lost.}
sources:
  - variant: MQTTSource
    name: MQTT
    backlog: true
    facts: {owns_offsets: "s.GroupName == nil"}
    rewind: {to: START, reason: a topic has no times, advice: leave TO out}
    doc: A topic.
    clients: [{field: Client, type: MQTT}]
    names: [{field: Topic, clause: TOPIC}, {field: GroupName, clause: GROUP, optional: true}]
    entities: [MQTT_TOPIC]
    instances: true
    mode: {field: Mode, offered: [ACK SEQUENTIAL, NO_ACK PARALLEL]}
    quiesce: [SUSPEND, DROP]
    durable: "s.Persistent"
    headers: true
    metadata: [{name: offset, type: I64}, {name: peer, type: STRING, nullable: true}]
    codec: true
    placed: true
  - variant: ClientSource
    name: CLIENT
    doc: Records.
    mode: {field: Mode, parallel: Parallel, offered: [ACK SEQUENTIAL]}
    quiesce: [SUSPEND]
    backlog: false
    codec: false
    placed: false
    rewind: {to: NOWHERE}
    facts: {owns_offsets: false}
sinks:
  - variant: IcebergSink
    name: ICEBERG
    doc: A table.
    clients: [{field: Client, by: Storage, types: [S3, GCS]}, {field: Catalog, type: ICEBERG_REST, clause: CATALOG}]
    mode: {offered: [ACK]}
    retry: true
    batched: true
    codec: FORBIDDEN
    construction: VALUES
  - variant: RedisSink
    name: REDIS
    doc: A channel.
    mode: {field: Mode, offered: [NO_ACK]}
    codec: REQUIRED
    construction: FULL
groups:
  - {name: tls, settings: [{name: tls_ca_file, doc: Authorities.}]}
clients:
  - {type: MQTT, open: true, groups: [tls], settings: [{name: addr, required: true, doc: Address.}, {name: mode, kind: choice, choices: [fast, safe], default: fast, doc: Mode.}, {name: wait_ms, kind: milliseconds, most: 9, only: emitter, doc: Wait.}]}
