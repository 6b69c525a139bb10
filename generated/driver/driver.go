// Code generated from spec/ by go generate. DO NOT EDIT.

// Package driver tells the data plane about the sources and sinks.
//
// It owns their names, what they offer, and what the engine must lend to them. It reads plans and
// never a Model. Main types: Source, Sink, Set.
package driver

import "nervix/generated/revision"

// Names of the systems.
const (
	Clickhouse  = "CLICKHOUSE"
	Client      = "CLIENT"
	Endpoint    = "ENDPOINT"
	File        = "FILES"
	HTTP        = "HTTP"
	Iceberg     = "ICEBERG"
	JetStream   = "NATS JETSTREAM"
	Kafka       = "KAFKA"
	Lines       = "LINES"
	MQTT        = "MQTT"
	MongoDB     = "MONGODB"
	MySQL       = "MYSQL"
	Nats        = "NATS"
	Parquet     = "PARQUET"
	Postgres    = "POSTGRES"
	Prometheus  = "PROMETHEUS"
	Pulsar      = "PULSAR"
	RabbitMQ    = "RABBITMQ"
	Redis       = "REDIS PUBSUB"
	RedisStream = "REDIS STREAM"
	SQS         = "SQS"
	Sentry      = "SENTRY"
	Syslog      = "SYSLOG"
	Websockets  = "WEBSOCKETS"
	ZeroMQ      = "ZEROMQ"
)

// Files has the settings that name a local file or directory, by the System of a client.
var Files = map[string][]string{
	"KAFKA":        {"ssl.ca.location", "ssl.certificate.location", "ssl.key.location", "https.ca.location", "schema.registry.ssl.ca.location", "schema.registry.ssl.certificate.location", "schema.registry.ssl.key.location", "schema.directory"},
	"PULSAR":       {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"HTTP":         {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"SENTRY":       {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"PROMETHEUS":   {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"RABBITMQ":     {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"REDIS":        {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"MQTT":         {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"NATS":         {"credentials_file", "nkey_file", "tls_ca_file", "tls_cert_file", "tls_key_file"},
	"ZEROMQ":       {},
	"SQS":          {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"S3":           {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"GCS":          {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"AZURE_BLOB":   {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"FOLDER":       {},
	"ICEBERG_REST": {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"CLICKHOUSE":   {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"POSTGRES":     {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"MYSQL":        {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"MONGODB":      {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"SYSLOG":       {"tls_ca_file", "tls_cert_file", "tls_key_file"},
	"WEBSOCKETS":   {"tls_ca_file", "tls_cert_file", "tls_key_file"},
}

// Source describes a source.
type Source struct {
	Name string
	// Modes and Quiesce are the offered delivery modes and forms of ON QUIESCE, as the spec names them.
	Modes, Quiesce []string
	// Headers tells whether records have headers.
	Headers bool
	// Caseless tells that their names match in any capitals.
	Caseless bool
	// Instanced tells that INSTANCES consumers share the records.
	Instanced bool
	// Backlog tells that the system neither delivers again nor waits, so unadmitted records pass to the next source.
	Backlog bool
}

// Sink describes a sink.
type Sink struct {
	Name string
	// Modes are the offered publishing modes, as the spec names them.
	Modes []string
	// Headers tells whether records have headers.
	Headers bool
	// Rows tells that the sink takes the columns of VALUES instead of payloads.
	Rows bool
	// Routes tells that a row may choose its topic.
	Routes bool
}

// SourceUse is a source as one plan uses it.
type SourceUse struct {
	*Source
	// Client and Endpoint index the tables of the revision; nil when the source has none.
	Client, Endpoint *uint32
	// OwnsOffsets tells that the domain stores the positions, so that they need replicas and a place in backups.
	OwnsOffsets bool
	// HasPositions tells that a record can have a position that stays the same when the record comes again.
	HasPositions bool
	// SeesBacklog tells that the source knows where its log ends, and has caught up only when the records up to there have succeeded.
	SeesBacklog bool
	// LosesUnread tells that the system keeps no records while nobody reads, and does not refuse their senders.
	LosesUnread bool
	// SenderGroups tells that senders choose the groups of records, which may then be larger than MAX.
	SenderGroups bool
}

// SinkUse is a sink as one plan uses it.
type SinkUse struct {
	*Sink
	// Client indexes the clients of the revision; nil when the sink has none.
	Client *uint32
}

// Set has a value for every source and sink. An implementation that lacks one does not compile.
type Set[ForSource, ForSink any] interface {
	HTTPSource() ForSource
	PrometheusSource() ForSource
	KafkaSource() ForSource
	PostgresSource() ForSource
	FileSource() ForSource
	PulsarSource() ForSource
	RabbitMQSource() ForSource
	SQSSource() ForSource
	RedisSource() ForSource
	RedisStreamSource() ForSource
	JetStreamSource() ForSource
	NatsSource() ForSource
	MQTTSource() ForSource
	ZeroMQSource() ForSource
	EndpointSource() ForSource
	WebsocketsSource() ForSource
	SyslogSource() ForSource
	ClientSource() ForSource
	KafkaSink() ForSink
	PulsarSink() ForSink
	RabbitMQSink() ForSink
	RedisSink() ForSink
	RedisStreamSink() ForSink
	MQTTSink() ForSink
	NatsSink() ForSink
	ZeroMQSink() ForSink
	SQSSink() ForSink
	SentrySink() ForSink
	SyslogSink() ForSink
	ClickhouseSink() ForSink
	PostgresSink() ForSink
	MySQLSink() ForSink
	MongoDBSink() ForSink
	IcebergSink() ForSink
	ParquetSink() ForSink
	LinesSink() ForSink
	HTTPSink() ForSink
	ClientSink() ForSink
}

// Each passes every value of a set on with its description, which is shared and must not be changed.
func Each[ForSource, ForSink any](set Set[ForSource, ForSink], source func(*Source, ForSource), sink func(*Sink, ForSink)) {
	source(&hTTPSource, set.HTTPSource())
	source(&prometheusSource, set.PrometheusSource())
	source(&kafkaSource, set.KafkaSource())
	source(&postgresSource, set.PostgresSource())
	source(&fileSource, set.FileSource())
	source(&pulsarSource, set.PulsarSource())
	source(&rabbitMQSource, set.RabbitMQSource())
	source(&sQSSource, set.SQSSource())
	source(&redisSource, set.RedisSource())
	source(&redisStreamSource, set.RedisStreamSource())
	source(&jetStreamSource, set.JetStreamSource())
	source(&natsSource, set.NatsSource())
	source(&mQTTSource, set.MQTTSource())
	source(&zeroMQSource, set.ZeroMQSource())
	source(&endpointSource, set.EndpointSource())
	source(&websocketsSource, set.WebsocketsSource())
	source(&syslogSource, set.SyslogSource())
	source(&clientSource, set.ClientSource())
	sink(&kafkaSink, set.KafkaSink())
	sink(&pulsarSink, set.PulsarSink())
	sink(&rabbitMQSink, set.RabbitMQSink())
	sink(&redisSink, set.RedisSink())
	sink(&redisStreamSink, set.RedisStreamSink())
	sink(&mQTTSink, set.MQTTSink())
	sink(&natsSink, set.NatsSink())
	sink(&zeroMQSink, set.ZeroMQSink())
	sink(&sQSSink, set.SQSSink())
	sink(&sentrySink, set.SentrySink())
	sink(&syslogSink, set.SyslogSink())
	sink(&clickhouseSink, set.ClickhouseSink())
	sink(&postgresSink, set.PostgresSink())
	sink(&mySQLSink, set.MySQLSink())
	sink(&mongoDBSink, set.MongoDBSink())
	sink(&icebergSink, set.IcebergSink())
	sink(&parquetSink, set.ParquetSink())
	sink(&linesSink, set.LinesSink())
	sink(&hTTPSink, set.HTTPSink())
	sink(&clientSink, set.ClientSink())
}

// UseSource describes the plan of a source, which must not be nil.
func UseSource(plan revision.Source) SourceUse { return revision.VisitSource[SourceUse](plan, uses{}) }

// UseSink describes the plan of a sink, which must not be nil.
func UseSink(plan revision.Sink) SinkUse { return revision.VisitSink[SinkUse](plan, uses{}) }

// uses compiles only while the variants of revisions are exactly the connectors.
type uses struct{}

var hTTPSource = Source{
	Name: "HTTP", Headers: true, Caseless: true, Instanced: false, Backlog: true,
	Modes:   []string{},
	Quiesce: []string{"SUSPEND", "OVERFLOW"},
}

// VisitHTTPSource describes a source.
func (uses) VisitHTTPSource(s *revision.HTTPSource) SourceUse {
	return SourceUse{
		Source: &hTTPSource, Client: &s.Client,
		HasPositions: false, LosesUnread: false, OwnsOffsets: s.Cursor != nil, SeesBacklog: false, SenderGroups: false,
	}
}

var prometheusSource = Source{
	Name: "PROMETHEUS", Headers: false, Caseless: false, Instanced: false, Backlog: true,
	Modes:   []string{},
	Quiesce: []string{"SUSPEND", "OVERFLOW"},
}

// VisitPrometheusSource describes a source.
func (uses) VisitPrometheusSource(s *revision.PrometheusSource) SourceUse {
	return SourceUse{
		Source: &prometheusSource, Client: &s.Client,
		HasPositions: false, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
}

var kafkaSource = Source{
	Name: "KAFKA", Headers: true, Caseless: false, Instanced: true, Backlog: false,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitKafkaSource describes a source.
func (uses) VisitKafkaSource(s *revision.KafkaSource) SourceUse {
	return SourceUse{
		Source: &kafkaSource, Client: &s.Client,
		HasPositions: true, LosesUnread: false, OwnsOffsets: s.ConsumerGroup == nil, SeesBacklog: true, SenderGroups: false,
	}
}

var postgresSource = Source{
	Name: "POSTGRES", Headers: false, Caseless: false, Instanced: false, Backlog: false,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitPostgresSource describes a source.
func (uses) VisitPostgresSource(s *revision.PostgresSource) SourceUse {
	return SourceUse{
		Source: &postgresSource, Client: &s.Client,
		HasPositions: true, LosesUnread: false, OwnsOffsets: true, SeesBacklog: true, SenderGroups: false,
	}
}

var fileSource = Source{
	Name: "FILES", Headers: false, Caseless: false, Instanced: false, Backlog: false,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitFileSource describes a source.
func (uses) VisitFileSource(s *revision.FileSource) SourceUse {
	return SourceUse{
		Source: &fileSource, Client: &s.Client,
		HasPositions: true, LosesUnread: false, OwnsOffsets: true, SeesBacklog: true, SenderGroups: false,
	}
}

var pulsarSource = Source{
	Name: "PULSAR", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitPulsarSource describes a source.
func (uses) VisitPulsarSource(s *revision.PulsarSource) SourceUse {
	return SourceUse{
		Source: &pulsarSource, Client: &s.Client,
		HasPositions: false, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
}

var rabbitMQSource = Source{
	Name: "RABBITMQ", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitRabbitMQSource describes a source.
func (uses) VisitRabbitMQSource(s *revision.RabbitMQSource) SourceUse {
	return SourceUse{
		Source: &rabbitMQSource, Client: &s.Client,
		HasPositions: false, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
}

var sQSSource = Source{
	Name: "SQS", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitSQSSource describes a source.
func (uses) VisitSQSSource(s *revision.SQSSource) SourceUse {
	return SourceUse{
		Source: &sQSSource, Client: &s.Client,
		HasPositions: false, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
}

var redisSource = Source{
	Name: "REDIS PUBSUB", Headers: false, Caseless: false, Instanced: false, Backlog: true,
	Modes:   []string{"NO_ACK SEQUENTIAL"},
	Quiesce: []string{"OVERFLOW", "DROP"},
}

// VisitRedisSource describes a source.
func (uses) VisitRedisSource(s *revision.RedisSource) SourceUse {
	return SourceUse{
		Source: &redisSource, Client: &s.Client,
		HasPositions: false, LosesUnread: true, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
}

var redisStreamSource = Source{
	Name: "REDIS STREAM", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitRedisStreamSource describes a source.
func (uses) VisitRedisStreamSource(s *revision.RedisStreamSource) SourceUse {
	return SourceUse{
		Source: &redisStreamSource, Client: &s.Client,
		HasPositions: true, LosesUnread: false, OwnsOffsets: false, SeesBacklog: true, SenderGroups: false,
	}
}

var jetStreamSource = Source{
	Name: "NATS JETSTREAM", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitJetStreamSource describes a source.
func (uses) VisitJetStreamSource(s *revision.JetStreamSource) SourceUse {
	return SourceUse{
		Source: &jetStreamSource, Client: &s.Client,
		HasPositions: true, LosesUnread: false, OwnsOffsets: false, SeesBacklog: true, SenderGroups: false,
	}
}

var natsSource = Source{
	Name: "NATS", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"NO_ACK SEQUENTIAL"},
	Quiesce: []string{"OVERFLOW", "DROP"},
}

// VisitNatsSource describes a source.
func (uses) VisitNatsSource(s *revision.NatsSource) SourceUse {
	return SourceUse{
		Source: &natsSource, Client: &s.Client,
		HasPositions: false, LosesUnread: true, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
}

var mQTTSource = Source{
	Name: "MQTT", Headers: false, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK SEQUENTIAL", "NO_ACK PARALLEL"},
	Quiesce: []string{"SUSPEND", "OVERFLOW", "DROP"},
}

// VisitMQTTSource describes a source.
func (uses) VisitMQTTSource(s *revision.MQTTSource) SourceUse {
	return SourceUse{
		Source: &mQTTSource, Client: &s.Client,
		HasPositions: false, LosesUnread: !s.Persistent || s.QoS == 0, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
}

var zeroMQSource = Source{
	Name: "ZEROMQ", Headers: false, Caseless: false, Instanced: false, Backlog: true,
	Modes:   []string{"NO_ACK SEQUENTIAL"},
	Quiesce: []string{"SUSPEND", "OVERFLOW", "DROP"},
}

// VisitZeroMQSource describes a source.
func (uses) VisitZeroMQSource(s *revision.ZeroMQSource) SourceUse {
	return SourceUse{
		Source: &zeroMQSource, Client: &s.Client,
		HasPositions: false, LosesUnread: true, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
}

var endpointSource = Source{
	Name: "ENDPOINT", Headers: true, Caseless: true, Instanced: false, Backlog: false,
	Modes:   []string{"NO_ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"REJECT", "BUFFER"},
}

// VisitEndpointSource describes a source.
func (uses) VisitEndpointSource(s *revision.EndpointSource) SourceUse {
	return SourceUse{
		Source: &endpointSource, Endpoint: &s.Endpoint,
		HasPositions: false, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: true,
	}
}

var websocketsSource = Source{
	Name: "WEBSOCKETS", Headers: false, Caseless: false, Instanced: false, Backlog: true,
	Modes:   []string{"NO_ACK SEQUENTIAL"},
	Quiesce: []string{"OVERFLOW", "DROP"},
}

// VisitWebsocketsSource describes a source.
func (uses) VisitWebsocketsSource(s *revision.WebsocketsSource) SourceUse {
	return SourceUse{
		Source: &websocketsSource, Client: &s.Client,
		HasPositions: false, LosesUnread: true, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
}

var syslogSource = Source{
	Name: "SYSLOG", Headers: false, Caseless: false, Instanced: false, Backlog: true,
	Modes:   []string{"NO_ACK SEQUENTIAL"},
	Quiesce: []string{"SUSPEND", "OVERFLOW", "DROP"},
}

// VisitSyslogSource describes a source.
func (uses) VisitSyslogSource(s *revision.SyslogSource) SourceUse {
	return SourceUse{
		Source: &syslogSource, Client: &s.Client,
		HasPositions: false, LosesUnread: true, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
}

var clientSource = Source{
	Name: "CLIENT", Headers: false, Caseless: false, Instanced: false, Backlog: false,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitClientSource describes a source.
func (uses) VisitClientSource(s *revision.ClientSource) SourceUse {
	return SourceUse{
		Source:       &clientSource,
		HasPositions: true, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: true,
	}
}

var kafkaSink = Sink{Name: "KAFKA", Headers: true, Rows: false, Routes: true, Modes: []string{"NO_ACK", "ACK"}}

// VisitKafkaSink describes a sink.
func (uses) VisitKafkaSink(s *revision.KafkaSink) SinkUse {
	return SinkUse{Sink: &kafkaSink, Client: &s.Client}
}

var pulsarSink = Sink{Name: "PULSAR", Headers: true, Rows: false, Modes: []string{"NO_ACK", "ACK"}}

// VisitPulsarSink describes a sink.
func (uses) VisitPulsarSink(s *revision.PulsarSink) SinkUse {
	return SinkUse{Sink: &pulsarSink, Client: &s.Client}
}

var rabbitMQSink = Sink{Name: "RABBITMQ", Headers: true, Rows: false, Routes: true, Modes: []string{"NO_ACK", "ACK"}}

// VisitRabbitMQSink describes a sink.
func (uses) VisitRabbitMQSink(s *revision.RabbitMQSink) SinkUse {
	return SinkUse{Sink: &rabbitMQSink, Client: &s.Client}
}

var redisSink = Sink{Name: "REDIS PUBSUB", Headers: false, Rows: false, Modes: []string{"NO_ACK"}}

// VisitRedisSink describes a sink.
func (uses) VisitRedisSink(s *revision.RedisSink) SinkUse {
	return SinkUse{Sink: &redisSink, Client: &s.Client}
}

var redisStreamSink = Sink{Name: "REDIS STREAM", Headers: true, Rows: false, Modes: []string{"NO_ACK", "ACK"}}

// VisitRedisStreamSink describes a sink.
func (uses) VisitRedisStreamSink(s *revision.RedisStreamSink) SinkUse {
	return SinkUse{Sink: &redisStreamSink, Client: &s.Client}
}

var mQTTSink = Sink{Name: "MQTT", Headers: false, Rows: false, Routes: true, Modes: []string{"QOS 0", "QOS 1 ACK", "QOS 2 ACK"}}

// VisitMQTTSink describes a sink.
func (uses) VisitMQTTSink(s *revision.MQTTSink) SinkUse {
	return SinkUse{Sink: &mQTTSink, Client: &s.Client}
}

var natsSink = Sink{Name: "NATS", Headers: true, Rows: false, Routes: true, Modes: []string{"NO_ACK", "JETSTREAM ACK"}}

// VisitNatsSink describes a sink.
func (uses) VisitNatsSink(s *revision.NatsSink) SinkUse {
	return SinkUse{Sink: &natsSink, Client: &s.Client}
}

var zeroMQSink = Sink{Name: "ZEROMQ", Headers: false, Rows: false, Modes: []string{"NO_ACK"}}

// VisitZeroMQSink describes a sink.
func (uses) VisitZeroMQSink(s *revision.ZeroMQSink) SinkUse {
	return SinkUse{Sink: &zeroMQSink, Client: &s.Client}
}

var sQSSink = Sink{Name: "SQS", Headers: true, Rows: false, Modes: []string{"SINGLE", "BATCH"}}

// VisitSQSSink describes a sink.
func (uses) VisitSQSSink(s *revision.SQSSink) SinkUse {
	return SinkUse{Sink: &sQSSink, Client: &s.Client}
}

var sentrySink = Sink{Name: "SENTRY", Headers: false, Rows: false, Modes: []string{"ACK"}}

// VisitSentrySink describes a sink.
func (uses) VisitSentrySink(s *revision.SentrySink) SinkUse {
	return SinkUse{Sink: &sentrySink, Client: &s.Client}
}

var syslogSink = Sink{Name: "SYSLOG", Headers: false, Rows: false, Modes: []string{"NO_ACK"}}

// VisitSyslogSink describes a sink.
func (uses) VisitSyslogSink(s *revision.SyslogSink) SinkUse {
	return SinkUse{Sink: &syslogSink, Client: &s.Client}
}

var clickhouseSink = Sink{Name: "CLICKHOUSE", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitClickhouseSink describes a sink.
func (uses) VisitClickhouseSink(s *revision.ClickhouseSink) SinkUse {
	return SinkUse{Sink: &clickhouseSink, Client: &s.Client}
}

var postgresSink = Sink{Name: "POSTGRES", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitPostgresSink describes a sink.
func (uses) VisitPostgresSink(s *revision.PostgresSink) SinkUse {
	return SinkUse{Sink: &postgresSink, Client: &s.Client}
}

var mySQLSink = Sink{Name: "MYSQL", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitMySQLSink describes a sink.
func (uses) VisitMySQLSink(s *revision.MySQLSink) SinkUse {
	return SinkUse{Sink: &mySQLSink, Client: &s.Client}
}

var mongoDBSink = Sink{Name: "MONGODB", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitMongoDBSink describes a sink.
func (uses) VisitMongoDBSink(s *revision.MongoDBSink) SinkUse {
	return SinkUse{Sink: &mongoDBSink, Client: &s.Client}
}

var icebergSink = Sink{Name: "ICEBERG", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitIcebergSink describes a sink.
func (uses) VisitIcebergSink(s *revision.IcebergSink) SinkUse {
	return SinkUse{Sink: &icebergSink, Client: &s.Client}
}

var parquetSink = Sink{Name: "PARQUET", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitParquetSink describes a sink.
func (uses) VisitParquetSink(s *revision.ParquetSink) SinkUse {
	return SinkUse{Sink: &parquetSink, Client: &s.Client}
}

var linesSink = Sink{Name: "LINES", Headers: false, Rows: false, Modes: []string{"ACK"}}

// VisitLinesSink describes a sink.
func (uses) VisitLinesSink(s *revision.LinesSink) SinkUse {
	return SinkUse{Sink: &linesSink, Client: &s.Client}
}

var hTTPSink = Sink{Name: "HTTP", Headers: true, Rows: false, Modes: []string{"ACK"}}

// VisitHTTPSink describes a sink.
func (uses) VisitHTTPSink(s *revision.HTTPSink) SinkUse {
	return SinkUse{Sink: &hTTPSink, Client: &s.Client}
}

var clientSink = Sink{Name: "CLIENT", Headers: false, Rows: false, Modes: []string{"ACK"}}

// VisitClientSink describes a sink.
func (uses) VisitClientSink(s *revision.ClientSink) SinkUse {
	return SinkUse{Sink: &clientSink}
}
