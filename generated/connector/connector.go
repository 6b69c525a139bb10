// Code generated from spec/ by go generate. DO NOT EDIT.

// Package connector tells what the language knows of sources and sinks.
//
// It owns their clients, external names, modes, ON QUIESCE forms, headers, metadata and codecs, one
// constant description per variant of model.Source and model.Sink, and how a model fills it. It
// never judges a model and reaches no system.
package connector

import (
	"nervix/generated/datatype"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/generated/statement"
)

// Quiesce is a form of ON QUIESCE that sources offer.
type Quiesce uint8

// Forms of ON QUIESCE.
const (
	// QuiesceSuspend: The source stops reading; the system keeps what arrives.
	QuiesceSuspend Quiesce = iota
	// QuiesceReject: Senders are refused and told when to come back.
	QuiesceReject
	// QuiesceBuffer: A bounded buffer takes what arrives; a full one holds senders back.
	QuiesceBuffer
	// QuiesceOverflow: A bounded buffer takes what arrives; a full one drops.
	QuiesceOverflow
	// QuiesceDrop: What arrives is lost.
	QuiesceDrop
)

// Form gives the clause for people, without ON QUIESCE.
func (q Quiesce) Form() string {
	switch q {
	case QuiesceSuspend:
		return "SUSPEND"
	case QuiesceReject:
		return "REJECT RETRY AFTER <duration>"
	case QuiesceBuffer:
		return "BUFFER MAX SIZE <bytes>"
	case QuiesceOverflow:
		return "BUFFER MAX SIZE <bytes> ON OVERFLOW DROP (OLDEST | NEWEST)"
	case QuiesceDrop:
		return "DROP"
	}
	return ""
}

// CodecUse tells whether an emitter names a codec.
type CodecUse uint8

// Uses of a codec.
const (
	// CodecRequired: ENCODE USING is needed.
	CodecRequired CodecUse = iota
	// CodecOptional: ENCODE USING may be left out, WITHOUT BODY.
	CodecOptional
	// CodecForbidden: there is nothing to encode.
	CodecForbidden
)

// Source is what one source offers.
type Source struct {
	// Name is how FROM calls it.
	Name string
	// Entities are the entity prefixes that fit.
	Entities []statement.Entity
	// Modes are the offered delivery modes; none when the source has none.
	Modes []string
	// Ungrouped tells that PARALLEL takes no BATCH TIMEOUT.
	Ungrouped bool
	// Quiesce are the offered forms, in the order in which they are told to people.
	Quiesce []Quiesce
	// Headers tells whether records have headers.
	Headers bool
	// Metadata are the fields of the scope metadata; none when the source has none.
	Metadata []revision.Field
	// Codec tells whether DECODE USING is required; otherwise it is refused.
	Codec bool
	// Placed tells that it runs on an owner; otherwise it runs on every node.
	Placed bool
	// Instanced tells that INSTANCES is stored.
	Instanced bool
	// Rewind is nil for a source that cannot read its records again.
	Rewind *Rewind
}

// Rewind is how a source reads its records again.
type Rewind struct {
	// ToTime tells that REWIND may name a time. Otherwise Reason and Advice explain the refusal.
	ToTime         bool
	Reason, Advice string
}

// Sink is what one sink offers.
type Sink struct {
	// Name is how TO calls it.
	Name string
	// Modes are the offered publishing modes.
	Modes []string
	// Codec tells whether ENCODE USING may stand.
	Codec CodecUse
	// Values tells that VALUES and WHERE take the place of the construction.
	Values bool
	// Headers tells whether write_header may be invoked.
	Headers bool
	// Writes names the functions beside write_header that may be invoked.
	Writes []string
	// Batched tells that WITH MAX BATCH is stored.
	Batched bool
}

// Client is the use of a client.
type Client struct {
	// Path is the field that names it, below the source or sink.
	Path string
	// Clause is the clause that names it when it is not FROM or TO itself.
	Clause string
	Name   string
	// Type is what the client must reach.
	Type model.ClientType
}

// External is the name of something outside of the cluster.
type External struct {
	Path, Clause, Name string
}

// SourceUse is a source as an ingestor declares it.
type SourceUse struct {
	*Source
	Clients   []Client
	Externals []External
	// Instances is meaningful when the source is instanced.
	Instances uint64
	// Moded tells that the ingestor stores a mode.
	Moded bool
	Mode  model.SourceMode
	// Durable tells whether SUSPEND and the ACK modes are possible with its other settings.
	Durable bool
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

// SinkUse is a sink as an emitter declares it.
type SinkUse struct {
	*Sink
	Clients   []Client
	Externals []External
	// Moded tells that the emitter stores a mode.
	Moded bool
	Mode  model.SinkMode
	// Retry is the policy of a sink without a stored mode.
	Retry *model.Retry
	// Columns are the VALUES of a row sink.
	Columns []model.ColumnValue
	// MaxBatch is meaningful when the sink is batched.
	MaxBatch uint64
}

var (
	hTTPSource = Source{
		Name: "HTTP", Headers: true, Codec: true, Placed: true, Instanced: false, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityHTTPPoll},
		Modes:    []string{},
		Quiesce:  []Quiesce{QuiesceSuspend, QuiesceOverflow},
	}
	prometheusSource = Source{
		Name: "PROMETHEUS", Headers: false, Codec: true, Placed: true, Instanced: false, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityPrometheusQuery},
		Modes:    []string{},
		Quiesce:  []Quiesce{QuiesceSuspend, QuiesceOverflow},
	}
	kafkaSource = Source{
		Name: "KAFKA", Headers: true, Codec: true, Placed: true, Instanced: true, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityKafkaTopic},
		Modes:    []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceSuspend},
		Rewind:   &Rewind{ToTime: true},
		Metadata: []revision.Field{
			{Name: "topic", Type: datatype.Type{Kind: datatype.KindString}, Nullable: false},
			{Name: "partition", Type: datatype.Type{Kind: datatype.KindI32}, Nullable: false},
			{Name: "offset", Type: datatype.Type{Kind: datatype.KindI64}, Nullable: false},
			{Name: "key", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
			{Name: "timestamp", Type: datatype.Type{Kind: datatype.KindDatetime}, Nullable: true},
			{Name: "tombstone", Type: datatype.Type{Kind: datatype.KindBool}, Nullable: false},
			{Name: "key_base64", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
		},
	}
	postgresSource = Source{
		Name: "POSTGRES", Headers: false, Codec: true, Placed: true, Instanced: false, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityPostgresPublication},
		Modes:    []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceSuspend},
		Rewind:   &Rewind{Reason: "PostgreSQL keeps no earlier rows", Advice: "leave TO out, and it takes a new snapshot"},
		Metadata: []revision.Field{
			{Name: "table", Type: datatype.Type{Kind: datatype.KindString}, Nullable: false},
			{Name: "operation", Type: datatype.Type{Kind: datatype.KindString}, Nullable: false},
			{Name: "deleted", Type: datatype.Type{Kind: datatype.KindBool}, Nullable: false},
			{Name: "offset", Type: datatype.Type{Kind: datatype.KindI64}, Nullable: false},
			{Name: "timestamp", Type: datatype.Type{Kind: datatype.KindDatetime}, Nullable: false},
		},
	}
	fileSource = Source{
		Name: "FILES", Headers: false, Codec: true, Placed: true, Instanced: false, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityFiles},
		Modes:    []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceSuspend},
		Rewind:   &Rewind{Reason: "files have no order of time", Advice: "leave TO out, and it reads all files; MATCH or FILTER WHERE can narrow them"},
		Metadata: []revision.Field{
			{Name: "path", Type: datatype.Type{Kind: datatype.KindString}, Nullable: false},
			{Name: "line", Type: datatype.Type{Kind: datatype.KindI64}, Nullable: false},
		},
	}
	pulsarSource = Source{
		Name: "PULSAR", Headers: true, Codec: true, Placed: true, Instanced: true, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityPulsarTopic},
		Modes:    []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceSuspend},
	}
	rabbitMQSource = Source{
		Name: "RABBITMQ", Headers: true, Codec: true, Placed: true, Instanced: true, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityRabbitmqQueue},
		Modes:    []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceSuspend},
		Metadata: []revision.Field{
			{Name: "exchange", Type: datatype.Type{Kind: datatype.KindString}, Nullable: false},
			{Name: "routing_key", Type: datatype.Type{Kind: datatype.KindString}, Nullable: false},
			{Name: "redelivered", Type: datatype.Type{Kind: datatype.KindBool}, Nullable: false},
			{Name: "priority", Type: datatype.Type{Kind: datatype.KindI32}, Nullable: false},
			{Name: "timestamp", Type: datatype.Type{Kind: datatype.KindDatetime}, Nullable: true},
			{Name: "message_id", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
			{Name: "correlation_id", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
			{Name: "reply_to", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
			{Name: "type", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
			{Name: "content_type", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
			{Name: "content_encoding", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
			{Name: "expiration", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
			{Name: "user_id", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
			{Name: "app_id", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
		},
	}
	sQSSource = Source{
		Name: "SQS", Headers: true, Codec: true, Placed: true, Instanced: true, Ungrouped: false,
		Entities: []statement.Entity{statement.EntitySqsQueue},
		Modes:    []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceSuspend},
	}
	redisSource = Source{
		Name: "REDIS PUBSUB", Headers: false, Codec: true, Placed: true, Instanced: false, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityRedisChannel},
		Modes:    []string{"NO_ACK SEQUENTIAL"},
		Quiesce:  []Quiesce{QuiesceOverflow, QuiesceDrop},
	}
	redisStreamSource = Source{
		Name: "REDIS STREAM", Headers: true, Codec: true, Placed: true, Instanced: true, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityRedisStream},
		Modes:    []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceSuspend},
	}
	jetStreamSource = Source{
		Name: "NATS JETSTREAM", Headers: true, Codec: true, Placed: true, Instanced: true, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityNatsStream},
		Modes:    []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceSuspend},
		Metadata: []revision.Field{
			{Name: "subject", Type: datatype.Type{Kind: datatype.KindString}, Nullable: false},
		},
	}
	natsSource = Source{
		Name: "NATS", Headers: true, Codec: true, Placed: true, Instanced: true, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityNatsSubject},
		Modes:    []string{"NO_ACK SEQUENTIAL"},
		Quiesce:  []Quiesce{QuiesceOverflow, QuiesceDrop},
		Metadata: []revision.Field{
			{Name: "subject", Type: datatype.Type{Kind: datatype.KindString}, Nullable: false},
		},
	}
	mQTTSource = Source{
		Name: "MQTT", Headers: false, Codec: true, Placed: true, Instanced: true, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityMqttTopic},
		Modes:    []string{"ACK SEQUENTIAL", "ACK PARALLEL", "NO_ACK SEQUENTIAL", "NO_ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceSuspend, QuiesceOverflow, QuiesceDrop},
		Metadata: []revision.Field{
			{Name: "topic", Type: datatype.Type{Kind: datatype.KindString}, Nullable: false},
		},
	}
	zeroMQSource = Source{
		Name: "ZEROMQ", Headers: false, Codec: true, Placed: true, Instanced: false, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityZeromqSocket},
		Modes:    []string{"NO_ACK SEQUENTIAL"},
		Quiesce:  []Quiesce{QuiesceSuspend, QuiesceOverflow, QuiesceDrop},
	}
	endpointSource = Source{
		Name: "ENDPOINT", Headers: true, Codec: true, Placed: false, Instanced: false, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityHTTPEndpoint, statement.EntityWebsocketsEndpoint},
		Modes:    []string{"NO_ACK SEQUENTIAL", "ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceReject, QuiesceBuffer},
	}
	websocketsSource = Source{
		Name: "WEBSOCKETS", Headers: false, Codec: true, Placed: true, Instanced: false, Ungrouped: false,
		Entities: []statement.Entity{statement.EntityWebsocketsConnection},
		Modes:    []string{"NO_ACK SEQUENTIAL"},
		Quiesce:  []Quiesce{QuiesceOverflow, QuiesceDrop},
	}
	syslogSource = Source{
		Name: "SYSLOG", Headers: false, Codec: true, Placed: false, Instanced: false, Ungrouped: false,
		Entities: []statement.Entity{statement.EntitySyslogListener},
		Modes:    []string{"NO_ACK SEQUENTIAL"},
		Quiesce:  []Quiesce{QuiesceSuspend, QuiesceOverflow, QuiesceDrop},
		Metadata: []revision.Field{
			{Name: "peer_addr", Type: datatype.Type{Kind: datatype.KindString}, Nullable: true},
		},
	}
	clientSource = Source{
		Name: "CLIENT", Headers: false, Codec: false, Placed: true, Instanced: false, Ungrouped: true,
		Entities: []statement.Entity{statement.EntityClient},
		Modes:    []string{"ACK SEQUENTIAL", "ACK PARALLEL"},
		Quiesce:  []Quiesce{QuiesceSuspend},
	}
	kafkaSink = Sink{
		Name: "KAFKA", Codec: CodecRequired, Values: false, Headers: true, Batched: false, Writes: []string{"write_key", "write_key_base64", "write_timestamp", "write_tombstone", "write_topic"},
		Modes: []string{"NO_ACK", "ACK"},
	}
	pulsarSink = Sink{
		Name: "PULSAR", Codec: CodecRequired, Values: false, Headers: true, Batched: false,
		Modes: []string{"NO_ACK", "ACK"},
	}
	rabbitMQSink = Sink{
		Name: "RABBITMQ", Codec: CodecRequired, Values: false, Headers: true, Batched: false, Writes: []string{"write_exchange", "write_routing_key"},
		Modes: []string{"NO_ACK", "ACK"},
	}
	redisSink = Sink{
		Name: "REDIS PUBSUB", Codec: CodecRequired, Values: false, Headers: false, Batched: false,
		Modes: []string{"NO_ACK"},
	}
	redisStreamSink = Sink{
		Name: "REDIS STREAM", Codec: CodecRequired, Values: false, Headers: true, Batched: false,
		Modes: []string{"NO_ACK", "ACK"},
	}
	mQTTSink = Sink{
		Name: "MQTT", Codec: CodecRequired, Values: false, Headers: false, Batched: false, Writes: []string{"write_topic", "write_retain"},
		Modes: []string{"QOS 0", "QOS 1 ACK", "QOS 2 ACK"},
	}
	natsSink = Sink{
		Name: "NATS", Codec: CodecRequired, Values: false, Headers: true, Batched: false, Writes: []string{"write_topic"},
		Modes: []string{"NO_ACK", "JETSTREAM ACK"},
	}
	zeroMQSink = Sink{
		Name: "ZEROMQ", Codec: CodecRequired, Values: false, Headers: false, Batched: false,
		Modes: []string{"NO_ACK"},
	}
	sQSSink = Sink{
		Name: "SQS", Codec: CodecRequired, Values: false, Headers: true, Batched: false,
		Modes: []string{"SINGLE", "BATCH"},
	}
	sentrySink = Sink{
		Name: "SENTRY", Codec: CodecRequired, Values: false, Headers: false, Batched: false,
		Modes: []string{"ACK"},
	}
	syslogSink = Sink{
		Name: "SYSLOG", Codec: CodecRequired, Values: false, Headers: false, Batched: false,
		Modes: []string{"NO_ACK"},
	}
	clickhouseSink = Sink{
		Name: "CLICKHOUSE", Codec: CodecForbidden, Values: true, Headers: false, Batched: true,
		Modes: []string{"ACK"},
	}
	postgresSink = Sink{
		Name: "POSTGRES", Codec: CodecForbidden, Values: true, Headers: false, Batched: true,
		Modes: []string{"ACK"},
	}
	mySQLSink = Sink{
		Name: "MYSQL", Codec: CodecForbidden, Values: true, Headers: false, Batched: true,
		Modes: []string{"ACK"},
	}
	mongoDBSink = Sink{
		Name: "MONGODB", Codec: CodecForbidden, Values: true, Headers: false, Batched: true,
		Modes: []string{"ACK"},
	}
	icebergSink = Sink{
		Name: "ICEBERG", Codec: CodecForbidden, Values: true, Headers: false, Batched: false,
		Modes: []string{"ACK"},
	}
	parquetSink = Sink{
		Name: "PARQUET", Codec: CodecForbidden, Values: true, Headers: false, Batched: false,
		Modes: []string{"ACK"},
	}
	linesSink = Sink{
		Name: "LINES", Codec: CodecRequired, Values: false, Headers: false, Batched: false,
		Modes: []string{"ACK"},
	}
	hTTPSink = Sink{
		Name: "HTTP", Codec: CodecOptional, Values: false, Headers: true, Batched: false,
		Modes: []string{"ACK"},
	}
	clientSink = Sink{
		Name: "CLIENT", Codec: CodecForbidden, Values: false, Headers: false, Batched: false,
		Modes: []string{"ACK"},
	}
)

// Sources lists what every source offers, in the order of the spec. The list is new, its entries are
// shared.
func Sources() []*Source {
	return []*Source{&hTTPSource, &prometheusSource, &kafkaSource, &postgresSource, &fileSource, &pulsarSource, &rabbitMQSource, &sQSSource, &redisSource, &redisStreamSource, &jetStreamSource, &natsSource, &mQTTSource, &zeroMQSource, &endpointSource, &websocketsSource, &syslogSource, &clientSource}
}

// Sinks lists what every sink offers, in the order of the spec. The list is new, its entries are
// shared.
func Sinks() []*Sink {
	return []*Sink{&kafkaSink, &pulsarSink, &rabbitMQSink, &redisSink, &redisStreamSink, &mQTTSink, &natsSink, &zeroMQSink, &sQSSink, &sentrySink, &syslogSink, &clickhouseSink, &postgresSink, &mySQLSink, &mongoDBSink, &icebergSink, &parquetSink, &linesSink, &hTTPSink, &clientSink}
}

// UseSource describes a source; it is nil for none. The result shares its lists with the
// model and with other uses, which must not be changed.
func UseSource(m model.Source) *SourceUse {
	if m == nil {
		return nil
	}
	return model.VisitSource[*SourceUse](m, sources{})
}

// UseSink describes a sink; it is nil for none. The result shares its lists with the model and with
// other uses, which must not be changed.
func UseSink(m model.Sink) *SinkUse {
	if m == nil {
		return nil
	}
	return model.VisitSink[*SinkUse](m, sinks{})
}

// SourceLowering turns the model of each source into its plan.
type SourceLowering interface {
	HTTPSource(*model.HTTPSource) *revision.HTTPSource
	PrometheusSource(*model.PrometheusSource) *revision.PrometheusSource
	KafkaSource(*model.KafkaSource) *revision.KafkaSource
	PostgresSource(*model.PostgresSource) *revision.PostgresSource
	FileSource(*model.FileSource) *revision.FileSource
	PulsarSource(*model.PulsarSource) *revision.PulsarSource
	RabbitMQSource(*model.RabbitMQSource) *revision.RabbitMQSource
	SQSSource(*model.SQSSource) *revision.SQSSource
	RedisSource(*model.RedisSource) *revision.RedisSource
	RedisStreamSource(*model.RedisStreamSource) *revision.RedisStreamSource
	JetStreamSource(*model.JetStreamSource) *revision.JetStreamSource
	NatsSource(*model.NatsSource) *revision.NatsSource
	MQTTSource(*model.MQTTSource) *revision.MQTTSource
	ZeroMQSource(*model.ZeroMQSource) *revision.ZeroMQSource
	EndpointSource(*model.EndpointSource) *revision.EndpointSource
	WebsocketsSource(*model.WebsocketsSource) *revision.WebsocketsSource
	SyslogSource(*model.SyslogSource) *revision.SyslogSource
	ClientSource(*model.ClientSource) *revision.ClientSource
}

// LowerSource returns the plan of a source; nil for none.
func LowerSource(m model.Source, lowering SourceLowering) revision.Source {
	switch m := m.(type) {
	case *model.HTTPSource:
		return lowering.HTTPSource(m)
	case *model.PrometheusSource:
		return lowering.PrometheusSource(m)
	case *model.KafkaSource:
		return lowering.KafkaSource(m)
	case *model.PostgresSource:
		return lowering.PostgresSource(m)
	case *model.FileSource:
		return lowering.FileSource(m)
	case *model.PulsarSource:
		return lowering.PulsarSource(m)
	case *model.RabbitMQSource:
		return lowering.RabbitMQSource(m)
	case *model.SQSSource:
		return lowering.SQSSource(m)
	case *model.RedisSource:
		return lowering.RedisSource(m)
	case *model.RedisStreamSource:
		return lowering.RedisStreamSource(m)
	case *model.JetStreamSource:
		return lowering.JetStreamSource(m)
	case *model.NatsSource:
		return lowering.NatsSource(m)
	case *model.MQTTSource:
		return lowering.MQTTSource(m)
	case *model.ZeroMQSource:
		return lowering.ZeroMQSource(m)
	case *model.EndpointSource:
		return lowering.EndpointSource(m)
	case *model.WebsocketsSource:
		return lowering.WebsocketsSource(m)
	case *model.SyslogSource:
		return lowering.SyslogSource(m)
	case *model.ClientSource:
		return lowering.ClientSource(m)
	}
	return nil
}

// SinkLowering turns the model of each sink into its plan.
type SinkLowering interface {
	KafkaSink(*model.KafkaSink) *revision.KafkaSink
	PulsarSink(*model.PulsarSink) *revision.PulsarSink
	RabbitMQSink(*model.RabbitMQSink) *revision.RabbitMQSink
	RedisSink(*model.RedisSink) *revision.RedisSink
	RedisStreamSink(*model.RedisStreamSink) *revision.RedisStreamSink
	MQTTSink(*model.MQTTSink) *revision.MQTTSink
	NatsSink(*model.NatsSink) *revision.NatsSink
	ZeroMQSink(*model.ZeroMQSink) *revision.ZeroMQSink
	SQSSink(*model.SQSSink) *revision.SQSSink
	SentrySink(*model.SentrySink) *revision.SentrySink
	SyslogSink(*model.SyslogSink) *revision.SyslogSink
	ClickhouseSink(*model.ClickhouseSink) *revision.ClickhouseSink
	PostgresSink(*model.PostgresSink) *revision.PostgresSink
	MySQLSink(*model.MySQLSink) *revision.MySQLSink
	MongoDBSink(*model.MongoDBSink) *revision.MongoDBSink
	IcebergSink(*model.IcebergSink) *revision.IcebergSink
	ParquetSink(*model.ParquetSink) *revision.ParquetSink
	LinesSink(*model.LinesSink) *revision.LinesSink
	HTTPSink(*model.HTTPSink) *revision.HTTPSink
	ClientSink(*model.ClientSink) *revision.ClientSink
}

// LowerSink returns the plan of a sink; nil for none.
func LowerSink(m model.Sink, lowering SinkLowering) revision.Sink {
	switch m := m.(type) {
	case *model.KafkaSink:
		return lowering.KafkaSink(m)
	case *model.PulsarSink:
		return lowering.PulsarSink(m)
	case *model.RabbitMQSink:
		return lowering.RabbitMQSink(m)
	case *model.RedisSink:
		return lowering.RedisSink(m)
	case *model.RedisStreamSink:
		return lowering.RedisStreamSink(m)
	case *model.MQTTSink:
		return lowering.MQTTSink(m)
	case *model.NatsSink:
		return lowering.NatsSink(m)
	case *model.ZeroMQSink:
		return lowering.ZeroMQSink(m)
	case *model.SQSSink:
		return lowering.SQSSink(m)
	case *model.SentrySink:
		return lowering.SentrySink(m)
	case *model.SyslogSink:
		return lowering.SyslogSink(m)
	case *model.ClickhouseSink:
		return lowering.ClickhouseSink(m)
	case *model.PostgresSink:
		return lowering.PostgresSink(m)
	case *model.MySQLSink:
		return lowering.MySQLSink(m)
	case *model.MongoDBSink:
		return lowering.MongoDBSink(m)
	case *model.IcebergSink:
		return lowering.IcebergSink(m)
	case *model.ParquetSink:
		return lowering.ParquetSink(m)
	case *model.LinesSink:
		return lowering.LinesSink(m)
	case *model.HTTPSink:
		return lowering.HTTPSink(m)
	case *model.ClientSink:
		return lowering.ClientSink(m)
	}
	return nil
}

// among gives the type that belongs to an enum value.
func among(value int, types ...model.ClientType) model.ClientType {
	return types[min(value, len(types)-1)]
}

type sources struct{}

type sinks struct{}

// VisitHTTPSource describes a source.
func (sources) VisitHTTPSource(s *model.HTTPSource) *SourceUse {
	use := &SourceUse{
		Source: &hTTPSource, Durable: true,
		HasPositions: false, LosesUnread: false, OwnsOffsets: s.Cursor != nil, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeHTTP})
	return use
}

// VisitPrometheusSource describes a source.
func (sources) VisitPrometheusSource(s *model.PrometheusSource) *SourceUse {
	use := &SourceUse{
		Source: &prometheusSource, Durable: true,
		HasPositions: false, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypePrometheus})
	return use
}

// VisitKafkaSource describes a source.
func (sources) VisitKafkaSource(s *model.KafkaSource) *SourceUse {
	use := &SourceUse{
		Source: &kafkaSource, Durable: true,
		HasPositions: true, LosesUnread: false, OwnsOffsets: s.ConsumerGroup == nil, SeesBacklog: true, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeKafka})
	use.Externals = append(use.Externals, External{Path: "topic", Clause: "TOPIC", Name: s.Topic})
	if s.ConsumerGroup != nil {
		use.Externals = append(use.Externals, External{Path: "consumer_group", Clause: "CONSUMER GROUP", Name: *s.ConsumerGroup})
	}
	use.Instances = s.Instances
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitPostgresSource describes a source.
func (sources) VisitPostgresSource(s *model.PostgresSource) *SourceUse {
	use := &SourceUse{
		Source: &postgresSource, Durable: true,
		HasPositions: true, LosesUnread: false, OwnsOffsets: true, SeesBacklog: true, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypePostgres})
	use.Externals = append(use.Externals, External{Path: "publication", Clause: "PUBLICATION", Name: s.Publication})
	use.Externals = append(use.Externals, External{Path: "slot", Clause: "SLOT", Name: s.Slot})
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitFileSource describes a source.
func (sources) VisitFileSource(s *model.FileSource) *SourceUse {
	use := &SourceUse{
		Source: &fileSource, Durable: true,
		HasPositions: true, LosesUnread: false, OwnsOffsets: true, SeesBacklog: true, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: among(int(s.Storage), model.ClientTypeS3, model.ClientTypeGcs, model.ClientTypeAzureBlob, model.ClientTypeFolder)})
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitPulsarSource describes a source.
func (sources) VisitPulsarSource(s *model.PulsarSource) *SourceUse {
	use := &SourceUse{
		Source: &pulsarSource, Durable: true,
		HasPositions: false, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypePulsar})
	use.Externals = append(use.Externals, External{Path: "topic", Clause: "TOPIC", Name: s.Topic})
	use.Externals = append(use.Externals, External{Path: "subscription", Clause: "SUBSCRIPTION", Name: s.Subscription})
	use.Instances = s.Instances
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitRabbitMQSource describes a source.
func (sources) VisitRabbitMQSource(s *model.RabbitMQSource) *SourceUse {
	use := &SourceUse{
		Source: &rabbitMQSource, Durable: true,
		HasPositions: false, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeRabbitmq})
	use.Externals = append(use.Externals, External{Path: "queue", Clause: "QUEUE", Name: s.Queue})
	use.Instances = s.Instances
	use.Moded, use.Mode = true, &s.Mode
	if p := s.Parallel; p != nil {
		use.Mode = &model.AckParallel{Max: p.Max, BatchTimeout: &p.BatchTimeout, Timeout: s.Mode.Timeout, Retry: s.Mode.Retry}
	}
	return use
}

// VisitSQSSource describes a source.
func (sources) VisitSQSSource(s *model.SQSSource) *SourceUse {
	use := &SourceUse{
		Source: &sQSSource, Durable: true,
		HasPositions: false, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeSqs})
	use.Externals = append(use.Externals, External{Path: "queue", Clause: "QUEUE", Name: s.Queue})
	use.Instances = s.Instances
	use.Moded, use.Mode = true, &s.Mode
	if p := s.Parallel; p != nil {
		use.Mode = &model.AckParallel{Max: p.Max, BatchTimeout: &p.BatchTimeout, Timeout: s.Mode.Timeout, Retry: s.Mode.Retry}
	}
	return use
}

// VisitRedisSource describes a source.
func (sources) VisitRedisSource(s *model.RedisSource) *SourceUse {
	use := &SourceUse{
		Source: &redisSource, Durable: true,
		HasPositions: false, LosesUnread: true, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeRedis})
	use.Externals = append(use.Externals, External{Path: "channel", Clause: "CHANNEL", Name: s.Channel})
	return use
}

// VisitRedisStreamSource describes a source.
func (sources) VisitRedisStreamSource(s *model.RedisStreamSource) *SourceUse {
	use := &SourceUse{
		Source: &redisStreamSource, Durable: true,
		HasPositions: true, LosesUnread: false, OwnsOffsets: false, SeesBacklog: true, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeRedis})
	use.Externals = append(use.Externals, External{Path: "stream", Clause: "KEY", Name: s.Stream})
	use.Externals = append(use.Externals, External{Path: "group", Clause: "GROUP", Name: s.Group})
	use.Externals = append(use.Externals, External{Path: "field", Clause: "FIELD", Name: s.Field})
	use.Instances = s.Instances
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitJetStreamSource describes a source.
func (sources) VisitJetStreamSource(s *model.JetStreamSource) *SourceUse {
	use := &SourceUse{
		Source: &jetStreamSource, Durable: true,
		HasPositions: true, LosesUnread: false, OwnsOffsets: false, SeesBacklog: true, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeNats})
	use.Externals = append(use.Externals, External{Path: "stream", Clause: "STREAM", Name: s.Stream})
	use.Externals = append(use.Externals, External{Path: "consumer", Clause: "CONSUMER", Name: s.Consumer})
	if s.Subject != nil {
		use.Externals = append(use.Externals, External{Path: "subject", Clause: "SUBJECT", Name: *s.Subject})
	}
	use.Instances = s.Instances
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitNatsSource describes a source.
func (sources) VisitNatsSource(s *model.NatsSource) *SourceUse {
	use := &SourceUse{
		Source: &natsSource, Durable: true,
		HasPositions: false, LosesUnread: true, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeNats})
	use.Externals = append(use.Externals, External{Path: "subject", Clause: "SUBJECT", Name: s.Subject})
	use.Externals = append(use.Externals, External{Path: "queue_group", Clause: "QUEUE GROUP", Name: s.QueueGroup})
	use.Instances = s.Instances
	return use
}

// VisitMQTTSource describes a source.
func (sources) VisitMQTTSource(s *model.MQTTSource) *SourceUse {
	use := &SourceUse{
		Source: &mQTTSource, Durable: s.Persistent && s.QoS == 1,
		HasPositions: false, LosesUnread: !s.Persistent || s.QoS == 0, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeMqtt})
	use.Externals = append(use.Externals, External{Path: "topic", Clause: "TOPIC", Name: s.Topic})
	use.Instances = s.Instances
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitZeroMQSource describes a source.
func (sources) VisitZeroMQSource(s *model.ZeroMQSource) *SourceUse {
	use := &SourceUse{
		Source: &zeroMQSource, Durable: true,
		HasPositions: false, LosesUnread: true, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeZeromq})
	return use
}

// VisitEndpointSource describes a source.
func (sources) VisitEndpointSource(s *model.EndpointSource) *SourceUse {
	use := &SourceUse{
		Source: &endpointSource, Durable: true,
		HasPositions: false, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: true,
	}
	return use
}

// VisitWebsocketsSource describes a source.
func (sources) VisitWebsocketsSource(s *model.WebsocketsSource) *SourceUse {
	use := &SourceUse{
		Source: &websocketsSource, Durable: true,
		HasPositions: false, LosesUnread: true, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeWebsockets})
	return use
}

// VisitSyslogSource describes a source.
func (sources) VisitSyslogSource(s *model.SyslogSource) *SourceUse {
	use := &SourceUse{
		Source: &syslogSource, Durable: true,
		HasPositions: false, LosesUnread: true, OwnsOffsets: false, SeesBacklog: false, SenderGroups: false,
	}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeSyslog})
	return use
}

// VisitClientSource describes a source.
func (sources) VisitClientSource(s *model.ClientSource) *SourceUse {
	use := &SourceUse{
		Source: &clientSource, Durable: true,
		HasPositions: true, LosesUnread: false, OwnsOffsets: false, SeesBacklog: false, SenderGroups: true,
	}
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitKafkaSink describes a sink.
func (sinks) VisitKafkaSink(s *model.KafkaSink) *SinkUse {
	use := &SinkUse{Sink: &kafkaSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeKafka})
	use.Externals = append(use.Externals, External{Path: "topic", Clause: "TOPIC", Name: s.Topic})
	if s.Positions != nil {
		use.Externals = append(use.Externals, External{Path: "positions", Clause: "EXACTLY ONCE USING TOPIC", Name: *s.Positions})
	}
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitPulsarSink describes a sink.
func (sinks) VisitPulsarSink(s *model.PulsarSink) *SinkUse {
	use := &SinkUse{Sink: &pulsarSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypePulsar})
	use.Externals = append(use.Externals, External{Path: "topic", Clause: "TOPIC", Name: s.Topic})
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitRabbitMQSink describes a sink.
func (sinks) VisitRabbitMQSink(s *model.RabbitMQSink) *SinkUse {
	use := &SinkUse{Sink: &rabbitMQSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeRabbitmq})
	use.Externals = append(use.Externals, External{Path: "queue", Clause: "QUEUE", Name: s.Queue})
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitRedisSink describes a sink.
func (sinks) VisitRedisSink(s *model.RedisSink) *SinkUse {
	use := &SinkUse{Sink: &redisSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeRedis})
	use.Externals = append(use.Externals, External{Path: "channel", Clause: "CHANNEL", Name: s.Channel})
	use.Moded, use.Mode = true, &s.Mode
	return use
}

// VisitRedisStreamSink describes a sink.
func (sinks) VisitRedisStreamSink(s *model.RedisStreamSink) *SinkUse {
	use := &SinkUse{Sink: &redisStreamSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeRedis})
	use.Externals = append(use.Externals, External{Path: "stream", Clause: "KEY", Name: s.Stream})
	use.Externals = append(use.Externals, External{Path: "field", Clause: "FIELD", Name: s.Field})
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitMQTTSink describes a sink.
func (sinks) VisitMQTTSink(s *model.MQTTSink) *SinkUse {
	use := &SinkUse{Sink: &mQTTSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeMqtt})
	use.Externals = append(use.Externals, External{Path: "topic", Clause: "TOPIC", Name: s.Topic})
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitNatsSink describes a sink.
func (sinks) VisitNatsSink(s *model.NatsSink) *SinkUse {
	use := &SinkUse{Sink: &natsSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeNats})
	use.Externals = append(use.Externals, External{Path: "subject", Clause: "SUBJECT", Name: s.Subject})
	use.Moded, use.Mode = true, s.Mode
	return use
}

// VisitZeroMQSink describes a sink.
func (sinks) VisitZeroMQSink(s *model.ZeroMQSink) *SinkUse {
	use := &SinkUse{Sink: &zeroMQSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeZeromq})
	use.Moded, use.Mode = true, &s.Mode
	return use
}

// VisitSQSSink describes a sink.
func (sinks) VisitSQSSink(s *model.SQSSink) *SinkUse {
	use := &SinkUse{Sink: &sQSSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeSqs})
	use.Externals = append(use.Externals, External{Path: "queue", Clause: "QUEUE", Name: s.Queue})
	use.Retry = &s.Retry
	return use
}

// VisitSentrySink describes a sink.
func (sinks) VisitSentrySink(s *model.SentrySink) *SinkUse {
	use := &SinkUse{Sink: &sentrySink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeSentry})
	use.Retry = &s.Retry
	return use
}

// VisitSyslogSink describes a sink.
func (sinks) VisitSyslogSink(s *model.SyslogSink) *SinkUse {
	use := &SinkUse{Sink: &syslogSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeSyslog})
	use.Moded, use.Mode = true, &s.Mode
	return use
}

// VisitClickhouseSink describes a sink.
func (sinks) VisitClickhouseSink(s *model.ClickhouseSink) *SinkUse {
	use := &SinkUse{Sink: &clickhouseSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeClickhouse})
	use.Externals = append(use.Externals, External{Path: "table", Clause: "TABLE", Name: s.Table})
	use.Retry = &s.Retry
	use.Columns = s.Values
	use.MaxBatch = s.MaxBatch
	return use
}

// VisitPostgresSink describes a sink.
func (sinks) VisitPostgresSink(s *model.PostgresSink) *SinkUse {
	use := &SinkUse{Sink: &postgresSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypePostgres})
	use.Externals = append(use.Externals, External{Path: "table", Clause: "TABLE", Name: s.Table})
	use.Retry = &s.Retry
	use.Columns = s.Values
	use.MaxBatch = s.MaxBatch
	return use
}

// VisitMySQLSink describes a sink.
func (sinks) VisitMySQLSink(s *model.MySQLSink) *SinkUse {
	use := &SinkUse{Sink: &mySQLSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeMysql})
	use.Externals = append(use.Externals, External{Path: "table", Clause: "TABLE", Name: s.Table})
	use.Retry = &s.Retry
	use.Columns = s.Values
	use.MaxBatch = s.MaxBatch
	return use
}

// VisitMongoDBSink describes a sink.
func (sinks) VisitMongoDBSink(s *model.MongoDBSink) *SinkUse {
	use := &SinkUse{Sink: &mongoDBSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeMongodb})
	use.Externals = append(use.Externals, External{Path: "collection", Clause: "COLLECTION", Name: s.Collection})
	use.Retry = &s.Retry
	use.Columns = s.Values
	use.MaxBatch = s.MaxBatch
	return use
}

// VisitIcebergSink describes a sink.
func (sinks) VisitIcebergSink(s *model.IcebergSink) *SinkUse {
	use := &SinkUse{Sink: &icebergSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: among(int(s.Storage), model.ClientTypeS3, model.ClientTypeGcs, model.ClientTypeAzureBlob)})
	use.Clients = append(use.Clients, Client{Path: "catalog", Clause: "CATALOG", Name: s.Catalog, Type: model.ClientTypeIcebergRest})
	use.Externals = append(use.Externals, External{Path: "table", Clause: "TABLE", Name: s.Table})
	use.Externals = append(use.Externals, External{Path: "location", Clause: "LOCATION", Name: s.Location})
	use.Retry = &s.Retry
	use.Columns = s.Values
	return use
}

// VisitParquetSink describes a sink.
func (sinks) VisitParquetSink(s *model.ParquetSink) *SinkUse {
	use := &SinkUse{Sink: &parquetSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: among(int(s.Storage), model.ClientTypeS3, model.ClientTypeGcs, model.ClientTypeAzureBlob, model.ClientTypeFolder)})
	use.Retry = &s.Retry
	use.Columns = s.Values
	return use
}

// VisitLinesSink describes a sink.
func (sinks) VisitLinesSink(s *model.LinesSink) *SinkUse {
	use := &SinkUse{Sink: &linesSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: among(int(s.Storage), model.ClientTypeS3, model.ClientTypeGcs, model.ClientTypeAzureBlob, model.ClientTypeFolder)})
	use.Retry = &s.Retry
	return use
}

// VisitHTTPSink describes a sink.
func (sinks) VisitHTTPSink(s *model.HTTPSink) *SinkUse {
	use := &SinkUse{Sink: &hTTPSink}
	use.Clients = append(use.Clients, Client{Path: "client", Clause: "", Name: s.Client, Type: model.ClientTypeHTTP})
	use.Retry = &s.Retry
	return use
}

// VisitClientSink describes a sink.
func (sinks) VisitClientSink(s *model.ClientSink) *SinkUse {
	use := &SinkUse{Sink: &clientSink}
	use.Moded, use.Mode = true, s.Mode
	return use
}

// Setting is an entry of CONFIG by the type of its client and its name in lower case.
type Setting struct {
	Client model.ClientType
	Name   string
}

// Most has the largest value of each numeric setting.
var Most = map[Setting]uint64{
	{model.ClientTypeKafka, "request.timeout.ms"}:                 2147483647,
	{model.ClientTypeKafka, "metadata.max.age.ms"}:                86400000,
	{model.ClientTypeKafka, "connections.max.idle.ms"}:            2147483647,
	{model.ClientTypeKafka, "socket.connection.setup.timeout.ms"}: 2147483647,
	{model.ClientTypeKafka, "session.timeout.ms"}:                 2147483647,
	{model.ClientTypeKafka, "heartbeat.interval.ms"}:              2147483647,
	{model.ClientTypeKafka, "max.poll.interval.ms"}:               2147483647,
	{model.ClientTypeKafka, "fetch.wait.max.ms"}:                  2147483647,
	{model.ClientTypeKafka, "fetch.min.bytes"}:                    2147483647,
	{model.ClientTypeKafka, "fetch.max.bytes"}:                    2147483647,
	{model.ClientTypeKafka, "max.partition.fetch.bytes"}:          2147483647,
	{model.ClientTypeKafka, "fetch.message.max.bytes"}:            2147483647,
	{model.ClientTypeKafka, "linger.ms"}:                          2147483647,
	{model.ClientTypeKafka, "queue.buffering.max.ms"}:             2147483647,
	{model.ClientTypeKafka, "message.timeout.ms"}:                 2147483647,
	{model.ClientTypeKafka, "delivery.timeout.ms"}:                2147483647,
	{model.ClientTypeKafka, "message.max.bytes"}:                  2147483647,
	{model.ClientTypeKafka, "queue.buffering.max.kbytes"}:         2147483647,
	{model.ClientTypeKafka, "queue.buffering.max.messages"}:       2147483647,
	{model.ClientTypePulsar, "timeout_ms"}:                        2147483647,
	{model.ClientTypeHTTP, "timeout_ms"}:                          2147483647,
	{model.ClientTypeSentry, "timeout_ms"}:                        2147483647,
	{model.ClientTypePrometheus, "timeout_ms"}:                    2147483647,
	{model.ClientTypeMqtt, "keep_alive_seconds"}:                  65535,
	{model.ClientTypeMqtt, "max_packet_bytes"}:                    268435455,
	{model.ClientTypeSqs, "timeout_ms"}:                           2147483647,
	{model.ClientTypeS3, "timeout_ms"}:                            2147483647,
	{model.ClientTypeGcs, "timeout_ms"}:                           2147483647,
	{model.ClientTypeAzureBlob, "timeout_ms"}:                     2147483647,
	{model.ClientTypeIcebergRest, "timeout_ms"}:                   2147483647,
	{model.ClientTypeClickhouse, "timeout_ms"}:                    2147483647,
	{model.ClientTypePostgres, "timeout_ms"}:                      2147483647,
	{model.ClientTypeMysql, "timeout_ms"}:                         2147483647,
	{model.ClientTypeMongodb, "timeout_ms"}:                       2147483647,
	{model.ClientTypeSyslog, "max_message_size"}:                  2147483647,
	{model.ClientTypeWebsockets, "heartbeat_interval_ms"}:         2147483647,
	{model.ClientTypeWebsockets, "timeout_ms"}:                    2147483647,
}

// Files has the settings that name a local file or directory.
var Files = map[Setting]bool{
	{model.ClientTypeKafka, "ssl.ca.location"}:                          true,
	{model.ClientTypeKafka, "ssl.certificate.location"}:                 true,
	{model.ClientTypeKafka, "ssl.key.location"}:                         true,
	{model.ClientTypeKafka, "https.ca.location"}:                        true,
	{model.ClientTypeKafka, "schema.registry.ssl.ca.location"}:          true,
	{model.ClientTypeKafka, "schema.registry.ssl.certificate.location"}: true,
	{model.ClientTypeKafka, "schema.registry.ssl.key.location"}:         true,
	{model.ClientTypeKafka, "schema.directory"}:                         true,
	{model.ClientTypePulsar, "tls_ca_file"}:                             true,
	{model.ClientTypePulsar, "tls_cert_file"}:                           true,
	{model.ClientTypePulsar, "tls_key_file"}:                            true,
	{model.ClientTypeHTTP, "tls_ca_file"}:                               true,
	{model.ClientTypeHTTP, "tls_cert_file"}:                             true,
	{model.ClientTypeHTTP, "tls_key_file"}:                              true,
	{model.ClientTypeSentry, "tls_ca_file"}:                             true,
	{model.ClientTypeSentry, "tls_cert_file"}:                           true,
	{model.ClientTypeSentry, "tls_key_file"}:                            true,
	{model.ClientTypePrometheus, "tls_ca_file"}:                         true,
	{model.ClientTypePrometheus, "tls_cert_file"}:                       true,
	{model.ClientTypePrometheus, "tls_key_file"}:                        true,
	{model.ClientTypeRabbitmq, "tls_ca_file"}:                           true,
	{model.ClientTypeRabbitmq, "tls_cert_file"}:                         true,
	{model.ClientTypeRabbitmq, "tls_key_file"}:                          true,
	{model.ClientTypeRedis, "tls_ca_file"}:                              true,
	{model.ClientTypeRedis, "tls_cert_file"}:                            true,
	{model.ClientTypeRedis, "tls_key_file"}:                             true,
	{model.ClientTypeMqtt, "tls_ca_file"}:                               true,
	{model.ClientTypeMqtt, "tls_cert_file"}:                             true,
	{model.ClientTypeMqtt, "tls_key_file"}:                              true,
	{model.ClientTypeNats, "credentials_file"}:                          true,
	{model.ClientTypeNats, "nkey_file"}:                                 true,
	{model.ClientTypeNats, "tls_ca_file"}:                               true,
	{model.ClientTypeNats, "tls_cert_file"}:                             true,
	{model.ClientTypeNats, "tls_key_file"}:                              true,
	{model.ClientTypeSqs, "tls_ca_file"}:                                true,
	{model.ClientTypeSqs, "tls_cert_file"}:                              true,
	{model.ClientTypeSqs, "tls_key_file"}:                               true,
	{model.ClientTypeS3, "tls_ca_file"}:                                 true,
	{model.ClientTypeS3, "tls_cert_file"}:                               true,
	{model.ClientTypeS3, "tls_key_file"}:                                true,
	{model.ClientTypeGcs, "tls_ca_file"}:                                true,
	{model.ClientTypeGcs, "tls_cert_file"}:                              true,
	{model.ClientTypeGcs, "tls_key_file"}:                               true,
	{model.ClientTypeAzureBlob, "tls_ca_file"}:                          true,
	{model.ClientTypeAzureBlob, "tls_cert_file"}:                        true,
	{model.ClientTypeAzureBlob, "tls_key_file"}:                         true,
	{model.ClientTypeIcebergRest, "tls_ca_file"}:                        true,
	{model.ClientTypeIcebergRest, "tls_cert_file"}:                      true,
	{model.ClientTypeIcebergRest, "tls_key_file"}:                       true,
	{model.ClientTypeClickhouse, "tls_ca_file"}:                         true,
	{model.ClientTypeClickhouse, "tls_cert_file"}:                       true,
	{model.ClientTypeClickhouse, "tls_key_file"}:                        true,
	{model.ClientTypePostgres, "tls_ca_file"}:                           true,
	{model.ClientTypePostgres, "tls_cert_file"}:                         true,
	{model.ClientTypePostgres, "tls_key_file"}:                          true,
	{model.ClientTypeMysql, "tls_ca_file"}:                              true,
	{model.ClientTypeMysql, "tls_cert_file"}:                            true,
	{model.ClientTypeMysql, "tls_key_file"}:                             true,
	{model.ClientTypeMongodb, "tls_ca_file"}:                            true,
	{model.ClientTypeMongodb, "tls_cert_file"}:                          true,
	{model.ClientTypeMongodb, "tls_key_file"}:                           true,
	{model.ClientTypeSyslog, "tls_ca_file"}:                             true,
	{model.ClientTypeSyslog, "tls_cert_file"}:                           true,
	{model.ClientTypeSyslog, "tls_key_file"}:                            true,
	{model.ClientTypeWebsockets, "tls_ca_file"}:                         true,
	{model.ClientTypeWebsockets, "tls_cert_file"}:                       true,
	{model.ClientTypeWebsockets, "tls_key_file"}:                        true,
}

// Unreleased has the names of settings that the last release lacks, and name=value for such values of a choice.
var Unreleased = map[Setting]bool{
	{model.ClientTypePostgres, "session_replication_role"}:         true,
	{model.ClientTypePostgres, "session_replication_role=origin"}:  true,
	{model.ClientTypePostgres, "session_replication_role=replica"}: true,
	{model.ClientTypeMysql, "foreign_key_checks"}:                  true,
}

// Credentials has the settings that may hold secrets.
var Credentials = map[Setting]bool{
	{model.ClientTypeKafka, "ssl.ca.pem"}:                           true,
	{model.ClientTypeKafka, "ssl.certificate.pem"}:                  true,
	{model.ClientTypeKafka, "ssl.key.pem"}:                          true,
	{model.ClientTypeKafka, "ssl.key.password"}:                     true,
	{model.ClientTypeKafka, "sasl.username"}:                        true,
	{model.ClientTypeKafka, "sasl.password"}:                        true,
	{model.ClientTypeKafka, "sasl.oauthbearer.client.id"}:           true,
	{model.ClientTypeKafka, "sasl.oauthbearer.client.secret"}:       true,
	{model.ClientTypeKafka, "https.ca.pem"}:                         true,
	{model.ClientTypeKafka, "schema.registry.basic.auth.user.info"}: true,
	{model.ClientTypeKafka, "basic.auth.user.info"}:                 true,
	{model.ClientTypeKafka, "schema.registry.bearer.auth.token"}:    true,
	{model.ClientTypeKafka, "access_key_id"}:                        true,
	{model.ClientTypeKafka, "secret_access_key"}:                    true,
	{model.ClientTypeKafka, "session_token"}:                        true,
	{model.ClientTypeKafka, "role_external_id"}:                     true,
	{model.ClientTypePulsar, "token"}:                               true,
	{model.ClientTypeHTTP, "body"}:                                  true,
	{model.ClientTypeHTTP, "authorization"}:                         true,
	{model.ClientTypeHTTP, "headers"}:                               true,
	{model.ClientTypeHTTP, "oauth_client_id"}:                       true,
	{model.ClientTypeHTTP, "oauth_client_secret"}:                   true,
	{model.ClientTypeSentry, "dsn"}:                                 true,
	{model.ClientTypePrometheus, "authorization"}:                   true,
	{model.ClientTypePrometheus, "headers"}:                         true,
	{model.ClientTypePrometheus, "oauth_client_id"}:                 true,
	{model.ClientTypePrometheus, "oauth_client_secret"}:             true,
	{model.ClientTypePrometheus, "access_key_id"}:                   true,
	{model.ClientTypePrometheus, "secret_access_key"}:               true,
	{model.ClientTypePrometheus, "session_token"}:                   true,
	{model.ClientTypePrometheus, "role_external_id"}:                true,
	{model.ClientTypeNats, "credentials"}:                           true,
	{model.ClientTypeNats, "nkey"}:                                  true,
	{model.ClientTypeSqs, "access_key_id"}:                          true,
	{model.ClientTypeSqs, "secret_access_key"}:                      true,
	{model.ClientTypeSqs, "session_token"}:                          true,
	{model.ClientTypeSqs, "role_external_id"}:                       true,
	{model.ClientTypeS3, "access_key_id"}:                           true,
	{model.ClientTypeS3, "secret_access_key"}:                       true,
	{model.ClientTypeS3, "session_token"}:                           true,
	{model.ClientTypeS3, "sse.key"}:                                 true,
	{model.ClientTypeS3, "role_external_id"}:                        true,
	{model.ClientTypeGcs, "token"}:                                  true,
	{model.ClientTypeGcs, "credentials_json"}:                       true,
	{model.ClientTypeAzureBlob, "account_key"}:                      true,
	{model.ClientTypeAzureBlob, "sas_token"}:                        true,
	{model.ClientTypeAzureBlob, "client_secret"}:                    true,
	{model.ClientTypeAzureBlob, "connection_string"}:                true,
	{model.ClientTypeIcebergRest, "token"}:                          true,
	{model.ClientTypeIcebergRest, "credential"}:                     true,
	{model.ClientTypeIcebergRest, "header.*"}:                       true,
	{model.ClientTypeClickhouse, "user"}:                            true,
	{model.ClientTypeClickhouse, "password"}:                        true,
	{model.ClientTypeWebsockets, "heartbeat"}:                       true,
	{model.ClientTypeWebsockets, "authorization"}:                   true,
	{model.ClientTypeWebsockets, "headers"}:                         true,
	{model.ClientTypeWebsockets, "oauth_client_id"}:                 true,
	{model.ClientTypeWebsockets, "oauth_client_secret"}:             true,
}

// URLs has the settings whose URLs may have secrets as their login.
var URLs = map[Setting]bool{
	{model.ClientTypeKafka, "sasl.oauthbearer.token.endpoint.url"}: true,
	{model.ClientTypeKafka, "schema.registry.url"}:                 true,
	{model.ClientTypePulsar, "addr"}:                               true,
	{model.ClientTypeHTTP, "endpoint"}:                             true,
	{model.ClientTypeHTTP, "oauth_token_url"}:                      true,
	{model.ClientTypePrometheus, "addr"}:                           true,
	{model.ClientTypePrometheus, "oauth_token_url"}:                true,
	{model.ClientTypeRabbitmq, "addr"}:                             true,
	{model.ClientTypeRedis, "addr"}:                                true,
	{model.ClientTypeMqtt, "addr"}:                                 true,
	{model.ClientTypeNats, "addr"}:                                 true,
	{model.ClientTypeZeromq, "addr"}:                               true,
	{model.ClientTypeSqs, "endpoint"}:                              true,
	{model.ClientTypeS3, "endpoint"}:                               true,
	{model.ClientTypeClickhouse, "addr"}:                           true,
	{model.ClientTypePostgres, "addr"}:                             true,
	{model.ClientTypeMysql, "addr"}:                                true,
	{model.ClientTypeMongodb, "addr"}:                              true,
	{model.ClientTypeSyslog, "addr"}:                               true,
	{model.ClientTypeWebsockets, "endpoint"}:                       true,
	{model.ClientTypeWebsockets, "oauth_token_url"}:                true,
}

// Addresses has the settings that name hosts and ports.
var Addresses = map[Setting]bool{
	{model.ClientTypeKafka, "bootstrap.servers"}:                   true,
	{model.ClientTypeKafka, "sasl.oauthbearer.token.endpoint.url"}: true,
	{model.ClientTypeKafka, "schema.registry.url"}:                 true,
	{model.ClientTypePulsar, "addr"}:                               true,
	{model.ClientTypeHTTP, "endpoint"}:                             true,
	{model.ClientTypeHTTP, "oauth_token_url"}:                      true,
	{model.ClientTypeSentry, "dsn"}:                                true,
	{model.ClientTypePrometheus, "addr"}:                           true,
	{model.ClientTypePrometheus, "oauth_token_url"}:                true,
	{model.ClientTypeRabbitmq, "addr"}:                             true,
	{model.ClientTypeRedis, "addr"}:                                true,
	{model.ClientTypeMqtt, "addr"}:                                 true,
	{model.ClientTypeNats, "addr"}:                                 true,
	{model.ClientTypeZeromq, "addr"}:                               true,
	{model.ClientTypeSqs, "endpoint"}:                              true,
	{model.ClientTypeS3, "endpoint"}:                               true,
	{model.ClientTypeClickhouse, "addr"}:                           true,
	{model.ClientTypePostgres, "addr"}:                             true,
	{model.ClientTypeMysql, "addr"}:                                true,
	{model.ClientTypeMongodb, "addr"}:                              true,
	{model.ClientTypeSyslog, "addr"}:                               true,
	{model.ClientTypeWebsockets, "endpoint"}:                       true,
	{model.ClientTypeWebsockets, "oauth_token_url"}:                true,
}

// Queries has the settings whose URLs may have secrets as the values of parameters.
var Queries = map[Setting]bool{
	{model.ClientTypeHTTP, "endpoint"}:       true,
	{model.ClientTypeWebsockets, "endpoint"}: true,
}

// Names has the settings of each type of client. A type that passes further settings on to its system has no entry.
var Names = map[model.ClientType][]string{
	model.ClientTypeKafka:       {"bootstrap.servers", "auto.offset.reset", "security.protocol", "ssl.ca.location", "ssl.ca.pem", "ssl.certificate.location", "ssl.certificate.pem", "ssl.key.location", "ssl.key.pem", "ssl.key.password", "enable.ssl.certificate.verification", "ssl.endpoint.identification.algorithm", "sasl.mechanism", "sasl.username", "sasl.password", "sasl.oauthbearer.method", "sasl.oauthbearer.token.endpoint.url", "sasl.oauthbearer.client.id", "sasl.oauthbearer.client.secret", "sasl.oauthbearer.scope", "sasl.oauthbearer.extensions", "https.ca.location", "https.ca.pem", "request.timeout.ms", "metadata.max.age.ms", "connections.max.idle.ms", "socket.connection.setup.timeout.ms", "session.timeout.ms", "heartbeat.interval.ms", "max.poll.interval.ms", "fetch.wait.max.ms", "fetch.min.bytes", "fetch.max.bytes", "max.partition.fetch.bytes", "fetch.message.max.bytes", "linger.ms", "queue.buffering.max.ms", "message.timeout.ms", "delivery.timeout.ms", "message.max.bytes", "queue.buffering.max.kbytes", "queue.buffering.max.messages", "client.id", "isolation.level", "partition.assignment.strategy", "acks", "enable.idempotence", "compression.type", "partitioner", "allow.auto.create.topics", "schema.registry.url", "schema.registry.basic.auth.user.info", "basic.auth.user.info", "schema.registry.bearer.auth.token", "schema.registry.ssl.ca.location", "schema.registry.ssl.certificate.location", "schema.registry.ssl.key.location", "schema.directory", "use.schema.id", "use.latest.version", "access_key_id", "secret_access_key", "session_token", "host_identity", "role_arn", "role_external_id"},
	model.ClientTypePulsar:      {"addr", "namespace", "tls_allow_insecure_connection", "token", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeHTTP:        {"endpoint", "method", "body", "batch_format", "fail_on_status", "retry_on_status", "authorization", "headers", "oauth_token_url", "oauth_client_id", "oauth_client_secret", "oauth_scope", "oauth_parameters", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeSentry:      {"dsn", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypePrometheus:  {"addr", "region", "authorization", "headers", "oauth_token_url", "oauth_client_id", "oauth_client_secret", "oauth_scope", "oauth_parameters", "access_key_id", "secret_access_key", "session_token", "host_identity", "role_arn", "role_external_id", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeRabbitmq:    {"addr", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeRedis:       {"addr", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeMqtt:        {"addr", "client_id", "emitter_client_id", "read_retained", "protocol_version", "keep_alive_seconds", "max_packet_bytes", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeNats:        {"addr", "credentials_file", "credentials", "nkey_file", "nkey", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeZeromq:      {"addr", "bind"},
	model.ClientTypeSqs:         {"endpoint", "region", "access_key_id", "secret_access_key", "session_token", "host_identity", "role_arn", "role_external_id", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeS3:          {"endpoint", "region", "access_key_id", "secret_access_key", "session_token", "sse.type", "sse.key", "path_style_access", "allow_anonymous", "host_identity", "role_arn", "role_external_id", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeGcs:         {"service_path", "token", "credentials_json", "host_identity", "no_auth", "allow_anonymous", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeAzureBlob:   {"account_name", "account_key", "sas_token", "tenant_id", "host_identity", "client_id", "client_secret", "authority_host", "connection_string", "endpoint", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeFolder:      {"path"},
	model.ClientTypeIcebergRest: {"uri", "warehouse", "prefix", "token", "credential", "oauth2-server-uri", "scope", "audience", "resource", "host_identity", "rest.sigv4-enabled", "rest.signing-name", "rest.signing-region", "header.*", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeClickhouse:  {"addr", "user", "password", "database", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypePostgres:    {"addr", "bytea", "session_replication_role", "missing_partition", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeMysql:       {"addr", "foreign_key_checks", "missing_partition", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeMongodb:     {"addr", "database", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeSyslog:      {"protocol", "addr", "max_message_size", "framing", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
	model.ClientTypeWebsockets:  {"endpoint", "heartbeat", "heartbeat_interval_ms", "heartbeat_answer", "authorization", "headers", "oauth_token_url", "oauth_client_id", "oauth_client_secret", "oauth_scope", "oauth_parameters", "timeout_ms", "tls_ca_file", "tls_cert_file", "tls_key_file", "tls_hostname_verification_enabled"},
}

// Aliases maps other names of settings to those in Names.
var Aliases = map[Setting]string{
	{model.ClientTypeKafka, "metadata.broker.list"}:        "bootstrap.servers",
	{model.ClientTypeKafka, "sasl.mechanisms"}:             "sasl.mechanism",
	{model.ClientTypeKafka, "request.required.acks"}:       "acks",
	{model.ClientTypeKafka, "compression.codec"}:           "compression.type",
	{model.ClientTypeS3, "s3.endpoint"}:                    "endpoint",
	{model.ClientTypeS3, "s3.region"}:                      "region",
	{model.ClientTypeS3, "access-key-id"}:                  "access_key_id",
	{model.ClientTypeS3, "s3.access_key_id"}:               "access_key_id",
	{model.ClientTypeS3, "s3.access-key-id"}:               "access_key_id",
	{model.ClientTypeS3, "secret-access-key"}:              "secret_access_key",
	{model.ClientTypeS3, "s3.secret_access_key"}:           "secret_access_key",
	{model.ClientTypeS3, "s3.secret-access-key"}:           "secret_access_key",
	{model.ClientTypeS3, "session-token"}:                  "session_token",
	{model.ClientTypeS3, "s3.session_token"}:               "session_token",
	{model.ClientTypeS3, "s3.session-token"}:               "session_token",
	{model.ClientTypeS3, "s3.sse.type"}:                    "sse.type",
	{model.ClientTypeS3, "s3.sse.key"}:                     "sse.key",
	{model.ClientTypeS3, "path-style-access"}:              "path_style_access",
	{model.ClientTypeS3, "s3.path_style_access"}:           "path_style_access",
	{model.ClientTypeS3, "s3.path-style-access"}:           "path_style_access",
	{model.ClientTypeS3, "allow-anonymous"}:                "allow_anonymous",
	{model.ClientTypeS3, "s3.allow_anonymous"}:             "allow_anonymous",
	{model.ClientTypeS3, "s3.allow-anonymous"}:             "allow_anonymous",
	{model.ClientTypeGcs, "endpoint"}:                      "service_path",
	{model.ClientTypeGcs, "service-path"}:                  "service_path",
	{model.ClientTypeGcs, "gcs.service_path"}:              "service_path",
	{model.ClientTypeGcs, "gcs.service-path"}:              "service_path",
	{model.ClientTypeGcs, "gcs.endpoint"}:                  "service_path",
	{model.ClientTypeGcs, "gcs.token"}:                     "token",
	{model.ClientTypeGcs, "credentials-json"}:              "credentials_json",
	{model.ClientTypeGcs, "gcs.credentials_json"}:          "credentials_json",
	{model.ClientTypeGcs, "gcs.credentials-json"}:          "credentials_json",
	{model.ClientTypeGcs, "host-identity"}:                 "host_identity",
	{model.ClientTypeGcs, "gcs.host_identity"}:             "host_identity",
	{model.ClientTypeGcs, "gcs.host-identity"}:             "host_identity",
	{model.ClientTypeGcs, "no-auth"}:                       "no_auth",
	{model.ClientTypeGcs, "gcs.no_auth"}:                   "no_auth",
	{model.ClientTypeGcs, "gcs.no-auth"}:                   "no_auth",
	{model.ClientTypeGcs, "allow-anonymous"}:               "allow_anonymous",
	{model.ClientTypeGcs, "gcs.allow_anonymous"}:           "allow_anonymous",
	{model.ClientTypeGcs, "gcs.allow-anonymous"}:           "allow_anonymous",
	{model.ClientTypeAzureBlob, "account-name"}:            "account_name",
	{model.ClientTypeAzureBlob, "azure.account_name"}:      "account_name",
	{model.ClientTypeAzureBlob, "azure.account-name"}:      "account_name",
	{model.ClientTypeAzureBlob, "adls.account_name"}:       "account_name",
	{model.ClientTypeAzureBlob, "adls.account-name"}:       "account_name",
	{model.ClientTypeAzureBlob, "account-key"}:             "account_key",
	{model.ClientTypeAzureBlob, "azure.account_key"}:       "account_key",
	{model.ClientTypeAzureBlob, "azure.account-key"}:       "account_key",
	{model.ClientTypeAzureBlob, "adls.account_key"}:        "account_key",
	{model.ClientTypeAzureBlob, "adls.account-key"}:        "account_key",
	{model.ClientTypeAzureBlob, "sas-token"}:               "sas_token",
	{model.ClientTypeAzureBlob, "azure.sas_token"}:         "sas_token",
	{model.ClientTypeAzureBlob, "azure.sas-token"}:         "sas_token",
	{model.ClientTypeAzureBlob, "adls.sas_token"}:          "sas_token",
	{model.ClientTypeAzureBlob, "adls.sas-token"}:          "sas_token",
	{model.ClientTypeAzureBlob, "tenant-id"}:               "tenant_id",
	{model.ClientTypeAzureBlob, "azure.tenant_id"}:         "tenant_id",
	{model.ClientTypeAzureBlob, "azure.tenant-id"}:         "tenant_id",
	{model.ClientTypeAzureBlob, "adls.tenant_id"}:          "tenant_id",
	{model.ClientTypeAzureBlob, "adls.tenant-id"}:          "tenant_id",
	{model.ClientTypeAzureBlob, "host-identity"}:           "host_identity",
	{model.ClientTypeAzureBlob, "azure.host_identity"}:     "host_identity",
	{model.ClientTypeAzureBlob, "azure.host-identity"}:     "host_identity",
	{model.ClientTypeAzureBlob, "adls.host_identity"}:      "host_identity",
	{model.ClientTypeAzureBlob, "adls.host-identity"}:      "host_identity",
	{model.ClientTypeAzureBlob, "client-id"}:               "client_id",
	{model.ClientTypeAzureBlob, "azure.client_id"}:         "client_id",
	{model.ClientTypeAzureBlob, "azure.client-id"}:         "client_id",
	{model.ClientTypeAzureBlob, "adls.client_id"}:          "client_id",
	{model.ClientTypeAzureBlob, "adls.client-id"}:          "client_id",
	{model.ClientTypeAzureBlob, "client-secret"}:           "client_secret",
	{model.ClientTypeAzureBlob, "azure.client_secret"}:     "client_secret",
	{model.ClientTypeAzureBlob, "azure.client-secret"}:     "client_secret",
	{model.ClientTypeAzureBlob, "adls.client_secret"}:      "client_secret",
	{model.ClientTypeAzureBlob, "adls.client-secret"}:      "client_secret",
	{model.ClientTypeAzureBlob, "authority-host"}:          "authority_host",
	{model.ClientTypeAzureBlob, "azure.authority_host"}:    "authority_host",
	{model.ClientTypeAzureBlob, "azure.authority-host"}:    "authority_host",
	{model.ClientTypeAzureBlob, "adls.authority_host"}:     "authority_host",
	{model.ClientTypeAzureBlob, "adls.authority-host"}:     "authority_host",
	{model.ClientTypeAzureBlob, "connection-string"}:       "connection_string",
	{model.ClientTypeAzureBlob, "azure.connection_string"}: "connection_string",
	{model.ClientTypeAzureBlob, "azure.connection-string"}: "connection_string",
	{model.ClientTypeAzureBlob, "adls.connection_string"}:  "connection_string",
	{model.ClientTypeAzureBlob, "adls.connection-string"}:  "connection_string",
	{model.ClientTypeAzureBlob, "azure.endpoint"}:          "endpoint",
	{model.ClientTypeAzureBlob, "adls.endpoint"}:           "endpoint",
}

// Only has the kind of step that alone reads a setting.
var Only = map[Setting]model.Kind{
	{model.ClientTypeKafka, "auto.offset.reset"}:             model.KindIngestor,
	{model.ClientTypeKafka, "request.timeout.ms"}:            model.KindEmitter,
	{model.ClientTypeKafka, "session.timeout.ms"}:            model.KindIngestor,
	{model.ClientTypeKafka, "heartbeat.interval.ms"}:         model.KindIngestor,
	{model.ClientTypeKafka, "max.poll.interval.ms"}:          model.KindIngestor,
	{model.ClientTypeKafka, "fetch.wait.max.ms"}:             model.KindIngestor,
	{model.ClientTypeKafka, "fetch.min.bytes"}:               model.KindIngestor,
	{model.ClientTypeKafka, "fetch.max.bytes"}:               model.KindIngestor,
	{model.ClientTypeKafka, "max.partition.fetch.bytes"}:     model.KindIngestor,
	{model.ClientTypeKafka, "fetch.message.max.bytes"}:       model.KindIngestor,
	{model.ClientTypeKafka, "linger.ms"}:                     model.KindEmitter,
	{model.ClientTypeKafka, "queue.buffering.max.ms"}:        model.KindEmitter,
	{model.ClientTypeKafka, "message.timeout.ms"}:            model.KindEmitter,
	{model.ClientTypeKafka, "delivery.timeout.ms"}:           model.KindEmitter,
	{model.ClientTypeKafka, "message.max.bytes"}:             model.KindEmitter,
	{model.ClientTypeKafka, "queue.buffering.max.kbytes"}:    model.KindEmitter,
	{model.ClientTypeKafka, "queue.buffering.max.messages"}:  model.KindEmitter,
	{model.ClientTypeKafka, "isolation.level"}:               model.KindIngestor,
	{model.ClientTypeKafka, "partition.assignment.strategy"}: model.KindIngestor,
	{model.ClientTypeKafka, "acks"}:                          model.KindEmitter,
	{model.ClientTypeKafka, "enable.idempotence"}:            model.KindEmitter,
	{model.ClientTypeKafka, "compression.type"}:              model.KindEmitter,
	{model.ClientTypeKafka, "partitioner"}:                   model.KindEmitter,
	{model.ClientTypeKafka, "allow.auto.create.topics"}:      model.KindEmitter,
	{model.ClientTypeKafka, "use.schema.id"}:                 model.KindEmitter,
	{model.ClientTypeKafka, "use.latest.version"}:            model.KindEmitter,
	{model.ClientTypeHTTP, "method"}:                         model.KindIngestor,
	{model.ClientTypeHTTP, "body"}:                           model.KindIngestor,
	{model.ClientTypeHTTP, "batch_format"}:                   model.KindEmitter,
	{model.ClientTypeHTTP, "fail_on_status"}:                 model.KindEmitter,
	{model.ClientTypeHTTP, "retry_on_status"}:                model.KindEmitter,
	{model.ClientTypeMqtt, "emitter_client_id"}:              model.KindEmitter,
	{model.ClientTypeMqtt, "read_retained"}:                  model.KindIngestor,
	{model.ClientTypeMqtt, "max_packet_bytes"}:               model.KindEmitter,
	{model.ClientTypePostgres, "session_replication_role"}:   model.KindEmitter,
}

// Need is another setting, with the values of it that give a setting its effect.
type Need struct {
	Name   string
	Values []string
}

// Needs has the settings whose effect depends on another one.
var Needs = map[Setting]Need{
	{model.ClientTypeKafka, "ssl.ca.location"}:                     {"security.protocol", []string{"ssl", "sasl_ssl"}},
	{model.ClientTypeKafka, "ssl.ca.pem"}:                          {"security.protocol", []string{"ssl", "sasl_ssl"}},
	{model.ClientTypeKafka, "ssl.certificate.location"}:            {"security.protocol", []string{"ssl", "sasl_ssl"}},
	{model.ClientTypeKafka, "ssl.certificate.pem"}:                 {"security.protocol", []string{"ssl", "sasl_ssl"}},
	{model.ClientTypeKafka, "ssl.key.location"}:                    {"security.protocol", []string{"ssl", "sasl_ssl"}},
	{model.ClientTypeKafka, "ssl.key.pem"}:                         {"security.protocol", []string{"ssl", "sasl_ssl"}},
	{model.ClientTypeKafka, "ssl.key.password"}:                    {"security.protocol", []string{"ssl", "sasl_ssl"}},
	{model.ClientTypeKafka, "sasl.mechanism"}:                      {"security.protocol", []string{"sasl_plaintext", "sasl_ssl"}},
	{model.ClientTypeKafka, "sasl.username"}:                       {"security.protocol", []string{"sasl_plaintext", "sasl_ssl"}},
	{model.ClientTypeKafka, "sasl.password"}:                       {"security.protocol", []string{"sasl_plaintext", "sasl_ssl"}},
	{model.ClientTypeKafka, "sasl.oauthbearer.method"}:             {"sasl.mechanism", []string{"oauthbearer"}},
	{model.ClientTypeKafka, "sasl.oauthbearer.token.endpoint.url"}: {"sasl.mechanism", []string{"oauthbearer"}},
	{model.ClientTypeKafka, "sasl.oauthbearer.client.id"}:          {"sasl.mechanism", []string{"oauthbearer"}},
	{model.ClientTypeKafka, "sasl.oauthbearer.client.secret"}:      {"sasl.mechanism", []string{"oauthbearer"}},
	{model.ClientTypeKafka, "sasl.oauthbearer.scope"}:              {"sasl.mechanism", []string{"oauthbearer"}},
	{model.ClientTypeKafka, "sasl.oauthbearer.extensions"}:         {"sasl.mechanism", []string{"oauthbearer"}},
	{model.ClientTypeKafka, "https.ca.location"}:                   {"sasl.mechanism", []string{"oauthbearer"}},
	{model.ClientTypeKafka, "https.ca.pem"}:                        {"sasl.mechanism", []string{"oauthbearer"}},
	{model.ClientTypeKafka, "role_arn"}:                            {"host_identity", []string{"true"}},
	{model.ClientTypeKafka, "role_external_id"}:                    {"role_arn", []string{}},
	{model.ClientTypeHTTP, "oauth_client_id"}:                      {"oauth_token_url", []string{}},
	{model.ClientTypeHTTP, "oauth_client_secret"}:                  {"oauth_token_url", []string{}},
	{model.ClientTypeHTTP, "oauth_scope"}:                          {"oauth_token_url", []string{}},
	{model.ClientTypeHTTP, "oauth_parameters"}:                     {"oauth_token_url", []string{}},
	{model.ClientTypePrometheus, "oauth_client_id"}:                {"oauth_token_url", []string{}},
	{model.ClientTypePrometheus, "oauth_client_secret"}:            {"oauth_token_url", []string{}},
	{model.ClientTypePrometheus, "oauth_scope"}:                    {"oauth_token_url", []string{}},
	{model.ClientTypePrometheus, "oauth_parameters"}:               {"oauth_token_url", []string{}},
	{model.ClientTypePrometheus, "role_arn"}:                       {"host_identity", []string{"true"}},
	{model.ClientTypePrometheus, "role_external_id"}:               {"role_arn", []string{}},
	{model.ClientTypeSqs, "role_arn"}:                              {"host_identity", []string{"true"}},
	{model.ClientTypeSqs, "role_external_id"}:                      {"role_arn", []string{}},
	{model.ClientTypeS3, "sse.key"}:                                {"sse.type", []string{"kms", "dsse-kms", "custom"}},
	{model.ClientTypeS3, "role_arn"}:                               {"host_identity", []string{"true"}},
	{model.ClientTypeS3, "role_external_id"}:                       {"role_arn", []string{}},
	{model.ClientTypeIcebergRest, "oauth2-server-uri"}:             {"credential", []string{}},
	{model.ClientTypeIcebergRest, "scope"}:                         {"credential", []string{}},
	{model.ClientTypeIcebergRest, "audience"}:                      {"credential", []string{}},
	{model.ClientTypeIcebergRest, "resource"}:                      {"credential", []string{}},
	{model.ClientTypeIcebergRest, "rest.signing-name"}:             {"rest.sigv4-enabled", []string{}},
	{model.ClientTypeIcebergRest, "rest.signing-region"}:           {"rest.sigv4-enabled", []string{}},
	{model.ClientTypeSyslog, "framing"}:                            {"protocol", []string{"tcp", "tls"}},
	{model.ClientTypeWebsockets, "heartbeat_interval_ms"}:          {"heartbeat", []string{}},
	{model.ClientTypeWebsockets, "heartbeat_answer"}:               {"heartbeat", []string{}},
	{model.ClientTypeWebsockets, "oauth_client_id"}:                {"oauth_token_url", []string{}},
	{model.ClientTypeWebsockets, "oauth_client_secret"}:            {"oauth_token_url", []string{}},
	{model.ClientTypeWebsockets, "oauth_scope"}:                    {"oauth_token_url", []string{}},
	{model.ClientTypeWebsockets, "oauth_parameters"}:               {"oauth_token_url", []string{}},
}
