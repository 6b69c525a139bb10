# Ingestors, reingestors and generators: where records enter a graph.
package: model
roots: [Ingestor]
structs:
  - name: AckSequential
    doc: One record in flight.
    fields: [{name: Timeout, type: Duration, doc: Longest silence of an attempt.}, {name: Retry, type: Retry, doc: Delays between attempts.}]
  - name: AckParallel
    doc: Several records in flight.
    fields:
      - {name: Max, type: u64, bound: Count, min: 1, doc: Records in flight.}
      - {name: BatchTimeout, type: "?Duration", doc: Longest wait for a full group; absent on client ingestors only.}
      - {name: Timeout, type: Duration, doc: Longest silence of an attempt.}
      - {name: Retry, type: Retry, doc: Delays between attempts.}
  - name: NoAckSequential
    doc: Records are taken without waiting, in order.
    fields: []
  - name: NoAckParallel
    doc: Records are taken without waiting.
    fields: []
  - name: EndpointAck
    doc: MODE ACK PARALLEL of an endpoint. The answer waits until the records are safe; the sender retries.
    fields:
      - {name: Max, type: u64, bound: Count, min: 1, doc: Records in flight. A larger piece of one body goes alone.}
      - {name: Timeout, type: Duration, doc: Longest wait for one piece of a body.}
  - name: EndpointSource
    doc: FROM ENDPOINT.
    fields:
      - {name: Endpoint, type: string, ref: ENDPOINT, role: endpoint, doc: The endpoint.}
      - {name: Ack, type: "?EndpointAck", doc: Absent for NO_ACK SEQUENTIAL.}
  - name: NatsSource
    doc: FROM NATS, NO_ACK SEQUENTIAL.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A NATS client.}
      - {name: Subject, type: string, pattern: external, doc: Verbatim subject.}
      - {name: QueueGroup, type: string, pattern: external, doc: Verbatim queue group.}
      - {name: Instances, type: u64, bound: Instances, min: 1, doc: Members of the group.}
  - name: KafkaSource
    doc: FROM KAFKA by consumer group or by the domain's own offsets.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A KAFKA client.}
      - {name: Topic, type: string, pattern: external, doc: "Verbatim topic, in which a star stands for any characters."}
      - {name: ConsumerGroup, type: "?string", pattern: external, doc: "Verbatim group; absent for OFFSET BY DOMAIN."}
      - {name: Instances, type: u64, bound: Instances, min: 1, doc: Members of the group.}
      - {name: Mode, type: SourceMode, only: [AckSequential, AckParallel, NoAckParallel], doc: "ACK SEQUENTIAL, ACK PARALLEL or NO_ACK PARALLEL."}
      - {name: Tombstones, type: Tombstones, doc: ON TOMBSTONE; SKIP when it is not written.}
      - {name: Others, type: "[]string", pattern: external, doc: The topics that follow the first.}
  - name: HTTPSource
    doc: FROM HTTP, a poll.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: An HTTP client.}
      - {name: Every, type: Duration, doc: Time between polls.}
      - {name: Page, type: "?NextPage", doc: Absent when a poll is one request.}
      - {name: Cursor, type: "?PollCursor", doc: Absent when a poll remembers nothing.}
  - name: NextPage
    doc: NEXT PAGE of a poll.
    fields:
      - {name: Program, type: "?string", doc: "The jaq program that finds it in an answer; absent for the header Link."}
      - {name: Parameter, type: "?string", doc: The parameter of the query that takes the value of the program; absent when that is a URL.}
  - name: PollCursor
    doc: CURSOR of a poll.
    fields:
      - {name: Program, type: string, doc: The jaq program that finds it in an answer.}
      - {name: Parameter, type: string, doc: The parameter of the query that takes it.}
  - name: JetStreamSource
    doc: FROM NATS JETSTREAM.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A NATS client.}
      - {name: Stream, type: string, pattern: external, doc: Verbatim stream.}
      - {name: Consumer, type: string, pattern: external, doc: Verbatim durable consumer.}
      - {name: Subject, type: "?string", pattern: external, doc: Verbatim filter of the consumer.}
      - {name: Instances, type: u64, bound: Instances, min: 1, doc: Connections that share the consumer.}
      - {name: Mode, type: SourceMode, only: [AckSequential, AckParallel, NoAckParallel], doc: "ACK SEQUENTIAL, ACK PARALLEL or NO_ACK PARALLEL."}
  - name: RedisStreamSource
    doc: FROM REDIS STREAM.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A REDIS client.}
      - {name: Stream, type: string, pattern: external, doc: Verbatim key.}
      - {name: Group, type: string, pattern: external, doc: Verbatim consumer group.}
      - {name: Field, type: string, pattern: external, doc: The field of an entry that holds the payload.}
      - {name: Instances, type: u64, bound: Instances, min: 1, doc: Consumers of the group.}
      - {name: Mode, type: SourceMode, only: [AckSequential, AckParallel, NoAckParallel], doc: "ACK SEQUENTIAL, ACK PARALLEL or NO_ACK PARALLEL."}
  - name: PostgresSource
    doc: FROM POSTGRES, the changes of the tables of a publication.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A POSTGRES client.}
      - {name: Publication, type: string, pattern: external, doc: Verbatim publication.}
      - {name: Slot, type: string, pattern: external, doc: Verbatim replication slot.}
      - {name: WithoutSnapshot, type: bool, doc: The rows that the tables already have are not read.}
      - {name: Mode, type: SourceMode, only: [AckSequential, AckParallel], doc: ACK SEQUENTIAL or ACK PARALLEL.}
  - name: FileSource
    doc: FROM FILES, whole files in a folder or in object storage.
    fields:
      - {name: Storage, type: ObjectStorage, doc: Where the files are.}
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A client of the storage.}
      - {name: Location, type: string, doc: Verbatim place below which the files lie.}
      - {name: Match, type: "?string", doc: Pattern of their names below the location; absent for all.}
      - {name: Every, type: "?Duration", doc: Time between listings; absent for one listing at each start.}
      - {name: InTimeOrder, type: bool, doc: The order of the names is that of the rows' times.}
      - {name: Mode, type: SourceMode, only: [AckSequential, AckParallel], doc: ACK SEQUENTIAL or ACK PARALLEL.}
      - {name: SkipsChanged, type: bool, doc: "ON CHANGE SKIP: a new version of a file that was read is not read."}
  - name: PrometheusSource
    doc: FROM PROMETHEUS, a query.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A PROMETHEUS client.}, {name: Query, type: string, doc: Verbatim query.}, {name: Every, type: Duration, doc: Time between queries.}]
  - name: PulsarSource
    doc: FROM PULSAR.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A PULSAR client.}
      - {name: Topic, type: string, pattern: external, doc: Verbatim topic.}
      - {name: Subscription, type: string, pattern: external, doc: Verbatim subscription.}
      - {name: Instances, type: u64, bound: Instances, min: 1, doc: Consumers of the subscription.}
      - {name: Mode, type: SourceMode, only: [AckSequential, AckParallel, NoAckParallel], doc: "ACK SEQUENTIAL, ACK PARALLEL or NO_ACK PARALLEL."}
  - name: QueueParallel
    doc: What ACK PARALLEL adds to the mode of a queue.
    fields: [{name: Max, type: u64, bound: Count, min: 1, doc: Records in flight.}, {name: BatchTimeout, type: Duration, doc: Longest wait for a full group.}]
  - name: RabbitMQSource
    doc: FROM RABBITMQ.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: A RABBITMQ client.}
      - {name: Queue, type: string, pattern: external, doc: Verbatim queue.}
      - {name: Instances, type: u64, bound: Instances, min: 1, doc: Consumers of the queue.}
      - {name: Mode, type: AckSequential, doc: What both ACK modes have.}
      - {name: Parallel, type: "?QueueParallel", doc: Absent for ACK SEQUENTIAL.}
  - name: SQSSource
    doc: FROM SQS.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: An SQS client.}
      - {name: Queue, type: string, pattern: external, doc: Verbatim queue.}
      - {name: Instances, type: u64, bound: Instances, min: 1, doc: Receivers of the queue.}
      - {name: Mode, type: AckSequential, doc: What both ACK modes have.}
      - {name: Parallel, type: "?QueueParallel", doc: Absent for ACK SEQUENTIAL.}
  - name: RedisSource
    doc: FROM REDIS PUBSUB, NO_ACK SEQUENTIAL.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A REDIS client.}, {name: Channel, type: string, pattern: external, doc: Verbatim channel.}]
  - name: MQTTSource
    doc: FROM MQTT.
    fields:
      - {name: Client, type: string, ref: CLIENT, role: client, doc: An MQTT client.}
      - {name: Topic, type: string, pattern: external, doc: Verbatim topic filter.}
      - {name: Instances, type: u64, bound: Instances, min: 1, doc: Subscribers.}
      - {name: Persistent, type: bool, doc: SESSION PERSISTENT instead of CLEAN.}
      - {name: QoS, type: u8, bound: SourceQuality, min: 0, max: 1, doc: 0 or 1.}
      - {name: Mode, type: SourceMode, doc: "Any mode; ACK modes need a persistent session and QoS 1."}
  - name: ZeroMQSource
    doc: FROM ZEROMQ, NO_ACK SEQUENTIAL.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A ZEROMQ client.}]
  - name: WebsocketsSource
    doc: FROM WEBSOCKETS, NO_ACK SEQUENTIAL.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A WEBSOCKETS client.}]
  - name: SyslogSource
    doc: FROM SYSLOG, a listener with NO_ACK SEQUENTIAL.
    fields: [{name: Client, type: string, ref: CLIENT, role: client, doc: A SYSLOG client.}]
  - name: ClientSource
    doc: FROM CLIENT, records that client programs publish.
    fields: [{name: Schema, type: string, ref: SCHEMA, role: schema, doc: Fields of the records.}, {name: Mode, type: SourceMode, only: [AckSequential, AckParallel], doc: ACK SEQUENTIAL or ACK PARALLEL without batch timeout.}, {name: Users, type: "[]string", pattern: name, doc: Who may produce; empty for all who may change the domain.}]
  - name: QuiesceSuspend
    doc: ON QUIESCE SUSPEND.
    fields: []
  - name: QuiesceBuffer
    doc: ON QUIESCE BUFFER.
    fields: [{name: MaxSize, type: ByteSize, doc: Bytes held.}, {name: Overflow, type: Overflow, doc: What a full buffer drops.}]
  - name: QuiesceDrop
    doc: ON QUIESCE DROP.
    fields: []
  - name: QuiesceReject
    doc: ON QUIESCE REJECT.
    fields: [{name: RetryAfter, type: Duration, doc: Delay told to the sender.}]
  - name: TimestampNow
    doc: TIMESTAMP NOW.
    fields: []
  - name: TimestampAt
    doc: TIMESTAMP AT a DATETIME field.
    fields: [{name: Field, type: string, pattern: name, doc: The field.}, {name: Metadata, type: bool, doc: It is a field of the metadata of the source.}]
  - name: BranchAssignment
    doc: One key assignment of BRANCHED BY … SET.
    fields: [{name: Scope, type: Scope, only: [BARE, BRANCH], doc: BARE or BRANCH as written.}, {name: Target, type: string, pattern: ident, doc: The key field.}, {name: Value, type: Expression, doc: The value.}]
  - name: EntryRoute
    doc: One TO of an ingestor or reingestor.
    fields:
      - {name: Relay, type: string, ref: RELAY, role: output, doc: The target relay.}
      - {name: Construction, type: Construction, doc: The output row.}
      - {name: Branching, type: Branching, doc: Branch of the target relay.}
      - {name: Keys, type: "[]BranchAssignment", doc: Key fields in written order.}
      - {name: Flush, type: Flush, doc: When buffered rows leave.}
      - {name: MessageError, type: MessageError, doc: Policy for failed rows.}
  - name: GeneralRoute
    doc: ON GENERAL ERROR SEND TO a relay.
    fields:
      - {name: Relay, type: string, ref: RELAY, role: error route, doc: The unbranched relay of refused records.}
      - {name: Set, type: "[]Assignment", with: {Scope: BARE}, doc: "Fields of the row; without any, they are taken from the scope error by name."}
  - name: Ingestor
    kind: INGESTOR
    is: []
    doc: A source with its routes.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Source, type: Source, quiesce: ENTITY_PAUSE, aspect: source, doc: Where records come from.}
      - {name: Quiesce, type: "?Quiesce", quiesce: ENTITY_PAUSE, aspect: quiesce mode, doc: What the external source meets during a hold.}
      - {name: Codec, type: string, ref: CODEC, role: codec, pattern: "(name)?", quiesce: ENTITY_PAUSE, aspect: codec, doc: Decodes the payloads; empty for client ingestors only.}
      - {name: Timestamp, type: "?Timestamp", quiesce: ENTITY_PAUSE, aspect: timestamp, doc: Event time; arrival time when absent.}
      - {name: Filter, type: "?Expression", quiesce: ENTITY_PAUSE, aspect: filter, doc: FILTER WHERE.}
      - {name: Routes, type: "[]EntryRoute", min: 1, quiesce: ENTITY_PAUSE, aspect: routes, doc: At least one.}
      - {name: GeneralError, type: ErrorAction, quiesce: ENTITY_PAUSE, aspect: general error, doc: Policy for source failures.}
      - {name: GeneralRoute, type: "?GeneralRoute", when: {GeneralError: [LOG]}, quiesce: ENTITY_PAUSE, aspect: general error, doc: Takes refused records. Failures without a record are logged.}
  - name: Reingestor
    kind: REINGESTOR
    is: [RowWise]
    doc: Moves rows to other branches.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Detached, type: bool, quiesce: ENTITY_PAUSE, aspect: attachment, doc: DETACHED instead of ATTACHED.}
      - {name: Inputs, type: "[]Input", min: 1, quiesce: ENTITY_PAUSE, aspect: inputs, doc: At least one.}
      - {name: Collect, type: "?Collect", quiesce: ENTITY_PAUSE, aspect: collection, doc: Input collection.}
      - {name: Filter, type: "?Expression", quiesce: ENTITY_PAUSE, aspect: filter, doc: FILTER WHERE.}
      - {name: States, type: "[]StateDependency", quiesce: ENTITY_PAUSE, aspect: materialized dependencies, doc: Dependencies in written order.}
      - {name: Routes, type: "[]EntryRoute", min: 1, quiesce: ENTITY_PAUSE, aspect: routes, doc: At least one.}
  - name: Generator
    kind: GENERATOR
    is: []
    doc: Emits rows from materialized state by the clock.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: State, type: string, ref: RELAY, role: materialized state, quiesce: ENTITY_PAUSE, aspect: state, doc: The materialized relay.}
      - {name: Interval, type: Duration, quiesce: ENTITY_PAUSE, aspect: interval, doc: EACH; the time between rounds.}
      - {name: Branching, type: Branching, quiesce: ENTITY_PAUSE, aspect: branching, doc: Branch of the relay and all outputs.}
      - {name: Routes, type: "[]SetRoute", min: 1, quiesce: ENTITY_PAUSE, aspect: routes, doc: At least one.}
unions:
  - {name: SourceMode, doc: How a source delivers and acknowledges., variants: [AckSequential, AckParallel, NoAckSequential, NoAckParallel]}
  - {name: Source, doc: Where an ingestor's records come from., variants: [EndpointSource, NatsSource, KafkaSource, HTTPSource, PrometheusSource, PulsarSource, RabbitMQSource, SQSSource, RedisSource, MQTTSource, ZeroMQSource, WebsocketsSource, SyslogSource, ClientSource, JetStreamSource, RedisStreamSource, PostgresSource, FileSource]}
  - {name: Quiesce, doc: What the external source meets during a hold., variants: [QuiesceSuspend, QuiesceBuffer, QuiesceDrop, QuiesceReject]}
  - {name: Timestamp, doc: Event time of an ingestor., variants: [TimestampNow, TimestampAt]}
