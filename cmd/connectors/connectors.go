package connectors

import (
	"nervix/runtime/connector"
	"nervix/runtime/connector/application"
	"nervix/runtime/connector/clickhouse"
	"nervix/runtime/connector/intake"
	"nervix/runtime/connector/kafka"
	"nervix/runtime/connector/lake"
	"nervix/runtime/connector/lake/files"
	"nervix/runtime/connector/mongodb"
	"nervix/runtime/connector/mqtt"
	"nervix/runtime/connector/mysql"
	"nervix/runtime/connector/nats"
	"nervix/runtime/connector/postgres"
	"nervix/runtime/connector/pulsar"
	"nervix/runtime/connector/rabbitmq"
	"nervix/runtime/connector/redis"
	"nervix/runtime/connector/sqs"
	"nervix/runtime/connector/syslog"
	"nervix/runtime/connector/web"
	"nervix/runtime/connector/zeromq"
)

type connectors struct {
	table   *intake.Table
	clients *application.Table
	folders lake.Folders
	sources files.Folders
}

// Registry returns the openers. Endpoints take their records from one table, and handles meet their steps in the other.
// Emitters may write files within some folders, and ingestors may read those within others.
func Registry(written, read []string, readByDomain string) func(*intake.Table, *application.Table) connector.Registry {
	return func(table *intake.Table, clients *application.Table) connector.Registry {
		return connector.NewRegistry(connectors{table, clients, written, files.Folders{Shared: read, ByDomain: readByDomain}}).WithAskers(map[string]connector.AskerOpener{
			"POSTGRES": postgres.OpenAsker, "REDIS": redis.OpenAsker, "HTTP": web.OpenAsker,
		})
	}
}

func (connectors) IcebergSink() connector.SinkOpener   { return lake.OpenIceberg }
func (c connectors) ParquetSink() connector.SinkOpener { return c.folders.OpenParquet }
func (c connectors) LinesSink() connector.SinkOpener   { return c.folders.OpenLines }

func (c connectors) FileSource() connector.SourceOpener { return c.sources.Open }

func (connectors) HTTPSource() connector.SourceOpener       { return web.OpenPoll }
func (connectors) HTTPSink() connector.SinkOpener           { return web.OpenSink }
func (connectors) WebsocketsSource() connector.SourceOpener { return web.OpenSocket }
func (connectors) PostgresSource() connector.SourceOpener   { return postgres.OpenSource }

func (connectors) PrometheusSource() connector.SourceOpener { return web.OpenQuery }
func (connectors) SentrySink() connector.SinkOpener         { return web.OpenSentry }

func (connectors) JetStreamSource() connector.SourceOpener   { return nats.OpenStream }
func (connectors) RedisStreamSource() connector.SourceOpener { return redis.OpenStreamSource }
func (connectors) RedisStreamSink() connector.SinkOpener     { return redis.OpenStreamSink }
func (connectors) ZeroMQSource() connector.SourceOpener      { return zeromq.OpenSource }
func (connectors) ZeroMQSink() connector.SinkOpener          { return zeromq.OpenSink }

func (connectors) RabbitMQSource() connector.SourceOpener { return rabbitmq.OpenSource }
func (connectors) RabbitMQSink() connector.SinkOpener     { return rabbitmq.OpenSink }
func (connectors) SyslogSource() connector.SourceOpener   { return syslog.OpenSource }
func (connectors) SyslogSink() connector.SinkOpener       { return syslog.OpenSink }

func (c connectors) EndpointSource() connector.SourceOpener { return intake.System(c.table).OpenSource }
func (connectors) KafkaSource() connector.SourceOpener      { return kafka.System().OpenSource }
func (connectors) KafkaSink() connector.SinkOpener          { return kafka.System().OpenSink }
func (connectors) MQTTSource() connector.SourceOpener       { return mqtt.System().OpenSource }
func (connectors) MQTTSink() connector.SinkOpener           { return mqtt.System().OpenSink }
func (connectors) NatsSource() connector.SourceOpener       { return nats.System().OpenSource }
func (connectors) NatsSink() connector.SinkOpener           { return nats.System().OpenSink }
func (connectors) RedisSource() connector.SourceOpener      { return redis.System().OpenSource }
func (connectors) RedisSink() connector.SinkOpener          { return redis.System().OpenSink }

func (connectors) PostgresSink() connector.SinkOpener { return postgres.Open }
func (connectors) MySQLSink() connector.SinkOpener    { return mysql.Open }
func (connectors) MongoDBSink() connector.SinkOpener  { return mongodb.Open }

func (connectors) ClickhouseSink() connector.SinkOpener { return clickhouse.Open }

func (connectors) SQSSource() connector.SourceOpener    { return sqs.OpenSource }
func (connectors) SQSSink() connector.SinkOpener        { return sqs.OpenSink }
func (connectors) PulsarSource() connector.SourceOpener { return pulsar.OpenSource }
func (connectors) PulsarSink() connector.SinkOpener     { return pulsar.OpenSink }

func (c connectors) ClientSource() connector.SourceOpener { return c.clients.OpenSource }
func (c connectors) ClientSink() connector.SinkOpener     { return c.clients.OpenSink }
