# What a clause becomes when it is left out. The text is read by the rule of the grammar, as if it stood there.
# A released default never changes: `apply` would find every file that relies on it changed.
defaults:
  - {name: SourceMode, rule: logMode, text: ACK PARALLEL, without: "`MODE` of a Kafka, Pulsar, JetStream, Redis stream or MQTT source, and otherwise that of a RabbitMQ or SQS source. With an `ACK` mode, MQTT also gets `SESSION PERSISTENT QOS 1`"}
  - {name: EndpointMode, rule: endpointMode, text: ACK PARALLEL, without: "`MODE` of an endpoint"}
  - {name: QueueMode, rule: ackSequential, text: ACK SEQUENTIAL, without: "`MODE` of a RabbitMQ or SQS source, if its ingestor already reads a queue in this mode or a node is not upgraded yet"}
  - {name: SinkMode, rule: brokerMode, text: ACK PARALLEL, without: "`MODE` of a Kafka, Pulsar, RabbitMQ or Redis stream sink"}
  - {name: MQTTSinkMode, rule: mqttSinkMode, text: QOS 1 ACK PARALLEL, without: "`MODE` of an MQTT sink"}
  - {name: ClientMode, rule: ackMode, text: ACK PARALLEL, without: "`MODE` of `FROM CLIENT` and `TO CLIENT`; the mode behind `QOS 1` or `QOS 2` of a sink"}
  - {name: RequestMode, rule: requestMode, text: ACK, without: "`MODE` of a sink to a table, HTTP or Sentry"}
  - {name: PlainMode, rule: noAckMode, text: NO_ACK, without: "`MODE` of a Redis channel, ZeroMQ or syslog sink"}
  - {name: Parallel, rule: parallel, text: PARALLEL MAX 1024, without: "`PARALLEL` or its `MAX` in a mode"}
  - {name: BatchTimeout, rule: batchTimeout, text: BATCH TIMEOUT 5ms, without: "`BATCH TIMEOUT` in a mode"}
  - {name: AckTimeout, rule: ackTimeout, text: ACK TIMEOUT 30s, without: "`ACK TIMEOUT` in a mode"}
  - {name: Retry, rule: retry, text: RETRY POLICY BACKOFF 100ms MAX 5s, without: "`RETRY POLICY` in a mode"}
  - {name: WaitingQuiesce, rule: quiesce, text: ON QUIESCE SUSPEND, without: "`ON QUIESCE` and `MODE` of a source that can wait"}
  - {name: EndpointQuiesce, rule: quiesce, text: ON QUIESCE REJECT RETRY AFTER 1s, without: "`ON QUIESCE` and `MODE` of an endpoint"}
  - {name: PushedQuiesce, rule: quiesce, text: ON QUIESCE BUFFER MAX SIZE 16MiB ON OVERFLOW DROP OLDEST, without: "`ON QUIESCE` and `MODE` of any other source"}
  - {name: SessionWidth, rule: sessionWidth, text: WIDTH 1d, without: "`WIDTH` behind `GAP`"}
  - {name: SessionLateness, rule: windowLateness, text: LATENESS 1m, without: "`LATENESS` behind `GAP`"}
  - {name: Flush, rule: flush, text: FLUSH IMMEDIATE, without: "`FLUSH`"}
  - {name: TableFlush, rule: flush, text: FLUSH EACH 10ms MAX BATCH SIZE 1MiB, without: "`FLUSH` of an emitter to a table"}
  - {name: MaxBatch, rule: maxBatch, text: WITH MAX BATCH 1000, without: "`WITH MAX BATCH`"}
  - {name: PayloadField, rule: payloadField, text: FIELD data, without: "`FIELD` of a Redis stream"}
  - {name: ParquetCompression, rule: compression, text: COMPRESSION SNAPPY, without: "`COMPRESSION` of `TO PARQUET`"}
  - {name: LinesCompression, rule: compression, text: COMPRESSION GZIP, without: "`COMPRESSION` of `TO LINES`"}
  - {name: Method, rule: method, text: METHOD 'POST', without: "`METHOD`"}
  - {name: MessageError, rule: messageError, text: ON MESSAGE ERROR LOG, without: "`ON MESSAGE ERROR`"}
  - {name: GeneralError, rule: generalError, text: ON GENERAL ERROR LOG, without: "`ON GENERAL ERROR`"}
