// Code generated from spec/ by go generate. DO NOT EDIT.

package nspl

// Default is what a clause becomes when it is left out.
type Default[Tree any] struct {
	Text string
	Rule func(*NsplParser) Tree
}

// DefaultSourceMode stands for a missing MODE of a Kafka, Pulsar, JetStream, Redis stream,
// PostgreSQL, file or MQTT source, and otherwise that of a RabbitMQ or SQS source. With an ACK
// mode, MQTT also gets SESSION PERSISTENT QOS 1.
var DefaultSourceMode = Default[ILogModeContext]{"ACK PARALLEL", (*NsplParser).LogMode}

// DefaultEndpointMode stands for a missing MODE of an endpoint.
var DefaultEndpointMode = Default[IEndpointModeContext]{"ACK PARALLEL", (*NsplParser).EndpointMode}

// DefaultQueueMode stands for a missing MODE of a RabbitMQ or SQS source, if its ingestor already
// reads a queue in this mode or a node is not upgraded yet.
var DefaultQueueMode = Default[IAckSequentialContext]{"ACK SEQUENTIAL", (*NsplParser).AckSequential}

// DefaultSinkMode stands for a missing MODE of a Kafka, Pulsar, RabbitMQ or Redis stream sink.
var DefaultSinkMode = Default[IBrokerModeContext]{"ACK PARALLEL", (*NsplParser).BrokerMode}

// DefaultMQTTSinkMode stands for a missing MODE of an MQTT sink.
var DefaultMQTTSinkMode = Default[IMqttSinkModeContext]{"QOS 1 ACK PARALLEL", (*NsplParser).MqttSinkMode}

// DefaultClientMode stands for a missing MODE of FROM CLIENT and TO CLIENT; the mode behind QOS 1
// or QOS 2 of a sink.
var DefaultClientMode = Default[IAckModeContext]{"ACK PARALLEL", (*NsplParser).AckMode}

// DefaultRequestMode stands for a missing MODE of a sink to a table, HTTP or Sentry.
var DefaultRequestMode = Default[IRequestModeContext]{"ACK", (*NsplParser).RequestMode}

// DefaultPlainMode stands for a missing MODE of a Redis channel, ZeroMQ or syslog sink.
var DefaultPlainMode = Default[INoAckModeContext]{"NO_ACK", (*NsplParser).NoAckMode}

// DefaultParallel stands for a missing PARALLEL or its MAX in a mode.
var DefaultParallel = Default[IParallelContext]{"PARALLEL MAX 1024", (*NsplParser).Parallel}

// DefaultBatchTimeout stands for a missing BATCH TIMEOUT in a mode.
var DefaultBatchTimeout = Default[IBatchTimeoutContext]{"BATCH TIMEOUT 5ms", (*NsplParser).BatchTimeout}

// DefaultAckTimeout stands for a missing ACK TIMEOUT in a mode.
var DefaultAckTimeout = Default[IAckTimeoutContext]{"ACK TIMEOUT 30s", (*NsplParser).AckTimeout}

// DefaultRetry stands for a missing RETRY POLICY in a mode.
var DefaultRetry = Default[IRetryContext]{"RETRY POLICY BACKOFF 100ms MAX 5s", (*NsplParser).Retry}

// DefaultWaitingQuiesce stands for a missing ON QUIESCE and MODE of a source that can wait.
var DefaultWaitingQuiesce = Default[IQuiesceContext]{"ON QUIESCE SUSPEND", (*NsplParser).Quiesce}

// DefaultEndpointQuiesce stands for a missing ON QUIESCE and MODE of an endpoint.
var DefaultEndpointQuiesce = Default[IQuiesceContext]{"ON QUIESCE REJECT RETRY AFTER 1s", (*NsplParser).Quiesce}

// DefaultPushedQuiesce stands for a missing ON QUIESCE and MODE of any other source.
var DefaultPushedQuiesce = Default[IQuiesceContext]{"ON QUIESCE BUFFER MAX SIZE 16MiB ON OVERFLOW DROP OLDEST", (*NsplParser).Quiesce}

// DefaultSessionWidth stands for a missing WIDTH behind GAP.
var DefaultSessionWidth = Default[ISessionWidthContext]{"WIDTH 1d", (*NsplParser).SessionWidth}

// DefaultSessionLateness stands for a missing LATENESS behind GAP.
var DefaultSessionLateness = Default[IWindowLatenessContext]{"LATENESS 1m", (*NsplParser).WindowLateness}

// DefaultMaxLag stands for a missing MAX LAG behind MATCH LATEST.
var DefaultMaxLag = Default[IMaxLagContext]{"MAX LAG 0s", (*NsplParser).MaxLag}

// DefaultAsofLateness stands for a missing LATENESS behind MATCH ASOF.
var DefaultAsofLateness = Default[IWindowLatenessContext]{"LATENESS 1s", (*NsplParser).WindowLateness}

// DefaultWithinLateness stands for a missing LATENESS behind MATCH WITHIN.
var DefaultWithinLateness = Default[IWindowLatenessContext]{"LATENESS 1m", (*NsplParser).WindowLateness}

// DefaultIdle stands for a missing IDLE of a join.
var DefaultIdle = Default[IIdleContext]{"IDLE 10s", (*NsplParser).Idle}

// DefaultFlush stands for a missing FLUSH.
var DefaultFlush = Default[IFlushContext]{"FLUSH IMMEDIATE", (*NsplParser).Flush}

// DefaultTableFlush stands for a missing FLUSH of an emitter to a table.
var DefaultTableFlush = Default[IFlushContext]{"FLUSH EACH 10ms MAX BATCH SIZE 1MiB", (*NsplParser).Flush}

// DefaultMaxBatch stands for a missing WITH MAX BATCH.
var DefaultMaxBatch = Default[IMaxBatchContext]{"WITH MAX BATCH 1000", (*NsplParser).MaxBatch}

// DefaultClientBatch stands for a missing BATCH of TO CLIENT.
var DefaultClientBatch = Default[IClientBatchContext]{"BATCH MAX MESSAGES 1000 MAX SIZE 1MiB", (*NsplParser).ClientBatch}

// DefaultGuestFuel stands for a missing MAX FUEL of a WASM processor.
var DefaultGuestFuel = Default[IGuestFuelContext]{"MAX FUEL 1000000000", (*NsplParser).GuestFuel}

// DefaultGuestMemory stands for a missing MAX MEMORY of a WASM processor.
var DefaultGuestMemory = Default[IGuestMemoryContext]{"MAX MEMORY 64MiB", (*NsplParser).GuestMemory}

// DefaultPayloadField stands for a missing FIELD of a Redis stream.
var DefaultPayloadField = Default[IPayloadFieldContext]{"FIELD data", (*NsplParser).PayloadField}

// DefaultParquetCompression stands for a missing COMPRESSION of TO PARQUET.
var DefaultParquetCompression = Default[ICompressionContext]{"COMPRESSION SNAPPY", (*NsplParser).Compression}

// DefaultLinesCompression stands for a missing COMPRESSION of TO LINES.
var DefaultLinesCompression = Default[ICompressionContext]{"COMPRESSION GZIP", (*NsplParser).Compression}

// DefaultMethod stands for a missing METHOD of an emitter, and of a lookup with BODY.
var DefaultMethod = Default[IMethodContext]{"METHOD 'POST'", (*NsplParser).Method}

// DefaultLookupMethod stands for a missing METHOD of a lookup without BODY.
var DefaultLookupMethod = Default[IMethodContext]{"METHOD 'GET'", (*NsplParser).Method}

// DefaultRequestLimit stands for a missing PARALLEL MAX of a lookup.
var DefaultRequestLimit = Default[IRequestLimitContext]{"PARALLEL MAX 16", (*NsplParser).RequestLimit}

// DefaultMessageError stands for a missing ON MESSAGE ERROR.
var DefaultMessageError = Default[IMessageErrorContext]{"ON MESSAGE ERROR LOG", (*NsplParser).MessageError}

// DefaultGeneralError stands for a missing ON GENERAL ERROR.
var DefaultGeneralError = Default[IGeneralErrorContext]{"ON GENERAL ERROR LOG", (*NsplParser).GeneralError}
