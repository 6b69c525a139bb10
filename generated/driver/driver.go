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
	// OwnsOffsets tells that the domain stores the positions.
	OwnsOffsets bool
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
func (uses) VisitHTTPSource(p *revision.HTTPSource) SourceUse {
	return SourceUse{Source: &hTTPSource, Client: &p.Client, OwnsOffsets: p.Cursor != nil}
}

var prometheusSource = Source{
	Name: "PROMETHEUS", Headers: false, Caseless: false, Instanced: false, Backlog: true,
	Modes:   []string{},
	Quiesce: []string{"SUSPEND", "OVERFLOW"},
}

// VisitPrometheusSource describes a source.
func (uses) VisitPrometheusSource(p *revision.PrometheusSource) SourceUse {
	return SourceUse{Source: &prometheusSource, Client: &p.Client}
}

var kafkaSource = Source{
	Name: "KAFKA", Headers: true, Caseless: false, Instanced: true, Backlog: false,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitKafkaSource describes a source.
func (uses) VisitKafkaSource(p *revision.KafkaSource) SourceUse {
	return SourceUse{Source: &kafkaSource, Client: &p.Client, OwnsOffsets: p.ConsumerGroup == nil}
}

var postgresSource = Source{
	Name: "POSTGRES", Headers: false, Caseless: false, Instanced: false, Backlog: false,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitPostgresSource describes a source.
func (uses) VisitPostgresSource(p *revision.PostgresSource) SourceUse {
	return SourceUse{Source: &postgresSource, Client: &p.Client, OwnsOffsets: true}
}

var fileSource = Source{
	Name: "FILES", Headers: false, Caseless: false, Instanced: false, Backlog: false,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitFileSource describes a source.
func (uses) VisitFileSource(p *revision.FileSource) SourceUse {
	return SourceUse{Source: &fileSource, Client: &p.Client, OwnsOffsets: true}
}

var pulsarSource = Source{
	Name: "PULSAR", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitPulsarSource describes a source.
func (uses) VisitPulsarSource(p *revision.PulsarSource) SourceUse {
	return SourceUse{Source: &pulsarSource, Client: &p.Client}
}

var rabbitMQSource = Source{
	Name: "RABBITMQ", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitRabbitMQSource describes a source.
func (uses) VisitRabbitMQSource(p *revision.RabbitMQSource) SourceUse {
	return SourceUse{Source: &rabbitMQSource, Client: &p.Client}
}

var sQSSource = Source{
	Name: "SQS", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitSQSSource describes a source.
func (uses) VisitSQSSource(p *revision.SQSSource) SourceUse {
	return SourceUse{Source: &sQSSource, Client: &p.Client}
}

var redisSource = Source{
	Name: "REDIS PUBSUB", Headers: false, Caseless: false, Instanced: false, Backlog: true,
	Modes:   []string{"NO_ACK SEQUENTIAL"},
	Quiesce: []string{"OVERFLOW", "DROP"},
}

// VisitRedisSource describes a source.
func (uses) VisitRedisSource(p *revision.RedisSource) SourceUse {
	return SourceUse{Source: &redisSource, Client: &p.Client}
}

var redisStreamSource = Source{
	Name: "REDIS STREAM", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitRedisStreamSource describes a source.
func (uses) VisitRedisStreamSource(p *revision.RedisStreamSource) SourceUse {
	return SourceUse{Source: &redisStreamSource, Client: &p.Client}
}

var jetStreamSource = Source{
	Name: "NATS JETSTREAM", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitJetStreamSource describes a source.
func (uses) VisitJetStreamSource(p *revision.JetStreamSource) SourceUse {
	return SourceUse{Source: &jetStreamSource, Client: &p.Client}
}

var natsSource = Source{
	Name: "NATS", Headers: true, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"NO_ACK SEQUENTIAL"},
	Quiesce: []string{"OVERFLOW", "DROP"},
}

// VisitNatsSource describes a source.
func (uses) VisitNatsSource(p *revision.NatsSource) SourceUse {
	return SourceUse{Source: &natsSource, Client: &p.Client}
}

var mQTTSource = Source{
	Name: "MQTT", Headers: false, Caseless: false, Instanced: true, Backlog: true,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK SEQUENTIAL", "NO_ACK PARALLEL"},
	Quiesce: []string{"SUSPEND", "OVERFLOW", "DROP"},
}

// VisitMQTTSource describes a source.
func (uses) VisitMQTTSource(p *revision.MQTTSource) SourceUse {
	return SourceUse{Source: &mQTTSource, Client: &p.Client}
}

var zeroMQSource = Source{
	Name: "ZEROMQ", Headers: false, Caseless: false, Instanced: false, Backlog: true,
	Modes:   []string{"NO_ACK SEQUENTIAL"},
	Quiesce: []string{"SUSPEND", "OVERFLOW", "DROP"},
}

// VisitZeroMQSource describes a source.
func (uses) VisitZeroMQSource(p *revision.ZeroMQSource) SourceUse {
	return SourceUse{Source: &zeroMQSource, Client: &p.Client}
}

var endpointSource = Source{
	Name: "ENDPOINT", Headers: true, Caseless: true, Instanced: false, Backlog: false,
	Modes:   []string{"NO_ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"REJECT", "BUFFER"},
}

// VisitEndpointSource describes a source.
func (uses) VisitEndpointSource(p *revision.EndpointSource) SourceUse {
	return SourceUse{Source: &endpointSource, Endpoint: &p.Endpoint}
}

var websocketsSource = Source{
	Name: "WEBSOCKETS", Headers: false, Caseless: false, Instanced: false, Backlog: true,
	Modes:   []string{"NO_ACK SEQUENTIAL"},
	Quiesce: []string{"OVERFLOW", "DROP"},
}

// VisitWebsocketsSource describes a source.
func (uses) VisitWebsocketsSource(p *revision.WebsocketsSource) SourceUse {
	return SourceUse{Source: &websocketsSource, Client: &p.Client}
}

var syslogSource = Source{
	Name: "SYSLOG", Headers: false, Caseless: false, Instanced: false, Backlog: true,
	Modes:   []string{"NO_ACK SEQUENTIAL"},
	Quiesce: []string{"SUSPEND", "OVERFLOW", "DROP"},
}

// VisitSyslogSource describes a source.
func (uses) VisitSyslogSource(p *revision.SyslogSource) SourceUse {
	return SourceUse{Source: &syslogSource, Client: &p.Client}
}

var clientSource = Source{
	Name: "CLIENT", Headers: false, Caseless: false, Instanced: false, Backlog: false,
	Modes:   []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
	Quiesce: []string{"SUSPEND"},
}

// VisitClientSource describes a source.
func (uses) VisitClientSource(p *revision.ClientSource) SourceUse {
	return SourceUse{Source: &clientSource}
}

var kafkaSink = Sink{Name: "KAFKA", Headers: true, Rows: false, Routes: true, Modes: []string{"NO_ACK", "ACK"}}

// VisitKafkaSink describes a sink.
func (uses) VisitKafkaSink(p *revision.KafkaSink) SinkUse {
	return SinkUse{Sink: &kafkaSink, Client: &p.Client}
}

var pulsarSink = Sink{Name: "PULSAR", Headers: true, Rows: false, Modes: []string{"NO_ACK", "ACK"}}

// VisitPulsarSink describes a sink.
func (uses) VisitPulsarSink(p *revision.PulsarSink) SinkUse {
	return SinkUse{Sink: &pulsarSink, Client: &p.Client}
}

var rabbitMQSink = Sink{Name: "RABBITMQ", Headers: true, Rows: false, Routes: true, Modes: []string{"NO_ACK", "ACK"}}

// VisitRabbitMQSink describes a sink.
func (uses) VisitRabbitMQSink(p *revision.RabbitMQSink) SinkUse {
	return SinkUse{Sink: &rabbitMQSink, Client: &p.Client}
}

var redisSink = Sink{Name: "REDIS PUBSUB", Headers: false, Rows: false, Modes: []string{"NO_ACK"}}

// VisitRedisSink describes a sink.
func (uses) VisitRedisSink(p *revision.RedisSink) SinkUse {
	return SinkUse{Sink: &redisSink, Client: &p.Client}
}

var redisStreamSink = Sink{Name: "REDIS STREAM", Headers: true, Rows: false, Modes: []string{"NO_ACK", "ACK"}}

// VisitRedisStreamSink describes a sink.
func (uses) VisitRedisStreamSink(p *revision.RedisStreamSink) SinkUse {
	return SinkUse{Sink: &redisStreamSink, Client: &p.Client}
}

var mQTTSink = Sink{Name: "MQTT", Headers: false, Rows: false, Routes: true, Modes: []string{"QOS 0", "QOS 1 ACK", "QOS 2 ACK"}}

// VisitMQTTSink describes a sink.
func (uses) VisitMQTTSink(p *revision.MQTTSink) SinkUse {
	return SinkUse{Sink: &mQTTSink, Client: &p.Client}
}

var natsSink = Sink{Name: "NATS", Headers: true, Rows: false, Routes: true, Modes: []string{"NO_ACK", "JETSTREAM ACK"}}

// VisitNatsSink describes a sink.
func (uses) VisitNatsSink(p *revision.NatsSink) SinkUse {
	return SinkUse{Sink: &natsSink, Client: &p.Client}
}

var zeroMQSink = Sink{Name: "ZEROMQ", Headers: false, Rows: false, Modes: []string{"NO_ACK"}}

// VisitZeroMQSink describes a sink.
func (uses) VisitZeroMQSink(p *revision.ZeroMQSink) SinkUse {
	return SinkUse{Sink: &zeroMQSink, Client: &p.Client}
}

var sQSSink = Sink{Name: "SQS", Headers: true, Rows: false, Modes: []string{"SINGLE", "BATCH"}}

// VisitSQSSink describes a sink.
func (uses) VisitSQSSink(p *revision.SQSSink) SinkUse {
	return SinkUse{Sink: &sQSSink, Client: &p.Client}
}

var sentrySink = Sink{Name: "SENTRY", Headers: false, Rows: false, Modes: []string{"ACK"}}

// VisitSentrySink describes a sink.
func (uses) VisitSentrySink(p *revision.SentrySink) SinkUse {
	return SinkUse{Sink: &sentrySink, Client: &p.Client}
}

var syslogSink = Sink{Name: "SYSLOG", Headers: false, Rows: false, Modes: []string{"NO_ACK"}}

// VisitSyslogSink describes a sink.
func (uses) VisitSyslogSink(p *revision.SyslogSink) SinkUse {
	return SinkUse{Sink: &syslogSink, Client: &p.Client}
}

var clickhouseSink = Sink{Name: "CLICKHOUSE", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitClickhouseSink describes a sink.
func (uses) VisitClickhouseSink(p *revision.ClickhouseSink) SinkUse {
	return SinkUse{Sink: &clickhouseSink, Client: &p.Client}
}

var postgresSink = Sink{Name: "POSTGRES", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitPostgresSink describes a sink.
func (uses) VisitPostgresSink(p *revision.PostgresSink) SinkUse {
	return SinkUse{Sink: &postgresSink, Client: &p.Client}
}

var mySQLSink = Sink{Name: "MYSQL", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitMySQLSink describes a sink.
func (uses) VisitMySQLSink(p *revision.MySQLSink) SinkUse {
	return SinkUse{Sink: &mySQLSink, Client: &p.Client}
}

var mongoDBSink = Sink{Name: "MONGODB", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitMongoDBSink describes a sink.
func (uses) VisitMongoDBSink(p *revision.MongoDBSink) SinkUse {
	return SinkUse{Sink: &mongoDBSink, Client: &p.Client}
}

var icebergSink = Sink{Name: "ICEBERG", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitIcebergSink describes a sink.
func (uses) VisitIcebergSink(p *revision.IcebergSink) SinkUse {
	return SinkUse{Sink: &icebergSink, Client: &p.Client}
}

var parquetSink = Sink{Name: "PARQUET", Headers: false, Rows: true, Modes: []string{"ACK"}}

// VisitParquetSink describes a sink.
func (uses) VisitParquetSink(p *revision.ParquetSink) SinkUse {
	return SinkUse{Sink: &parquetSink, Client: &p.Client}
}

var linesSink = Sink{Name: "LINES", Headers: false, Rows: false, Modes: []string{"ACK"}}

// VisitLinesSink describes a sink.
func (uses) VisitLinesSink(p *revision.LinesSink) SinkUse {
	return SinkUse{Sink: &linesSink, Client: &p.Client}
}

var hTTPSink = Sink{Name: "HTTP", Headers: true, Rows: false, Modes: []string{"ACK"}}

// VisitHTTPSink describes a sink.
func (uses) VisitHTTPSink(p *revision.HTTPSink) SinkUse {
	return SinkUse{Sink: &hTTPSink, Client: &p.Client}
}

var clientSink = Sink{Name: "CLIENT", Headers: false, Rows: false, Modes: []string{"ACK"}}

// VisitClientSink describes a sink.
func (uses) VisitClientSink(p *revision.ClientSink) SinkUse {
	return SinkUse{Sink: &clientSink}
}
