package connectors

import (
	"nervix/generated/driver"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clickhouse"
	"nervix/runtime/connector/kafka"
	"nervix/runtime/connector/lake"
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

// Checks returns the checks of settings. They stand apart from the openers, so that the linker leaves those out of the client.
func Checks() connector.Checks {
	c := connector.NewChecks(checks{})
	c.SourceRules = map[string]connector.Rules{kafka.Name: kafka.SourceRules(), mqtt.Name: mqtt.SourceRules(), nats.Name: nats.SourceRules()}
	c.SinkRules = map[string]connector.Rules{kafka.Name: kafka.SinkRules(), mqtt.Name: mqtt.SinkRules(), nats.Name: nats.SinkRules()}
	c.SinkRules[driver.Iceberg], c.SinkRules[driver.Parquet], c.SinkRules[driver.Lines] = lake.IcebergRules(), lake.ObjectRules(), lake.ObjectRules()
	c.SinkRules[driver.MySQL], c.SinkRules[driver.MongoDB] = mysql.Rules(), mongodb.Rules()
	c.SourceRules[driver.JetStream], c.SourceRules[driver.File] = nats.StreamRules(), lake.ObjectRules()
	c.SourceRules[driver.RabbitMQ], c.SinkRules[driver.RabbitMQ] = rabbitmq.Rules(), rabbitmq.Rules()
	c.SourceRules[driver.SQS], c.SinkRules[driver.SQS] = sqs.Rules(), sqs.Rules()
	c.SourceRules[driver.Pulsar], c.SinkRules[driver.Pulsar] = pulsar.Rules(), pulsar.Rules()
	return c
}

type checks struct{}

func (checks) JetStreamSource() connector.Check   { return nats.Check }
func (checks) RedisStreamSource() connector.Check { return redis.Check }
func (checks) RedisStreamSink() connector.Check   { return redis.Check }
func (checks) ZeroMQSource() connector.Check      { return zeromq.Check }
func (checks) ZeroMQSink() connector.Check        { return zeromq.Check }

func (checks) EndpointSource() connector.Check   { return nil }
func (checks) HTTPSource() connector.Check       { return web.CheckPoll }
func (checks) HTTPSink() connector.Check         { return web.CheckSink }
func (checks) WebsocketsSource() connector.Check { return web.CheckSocket }
func (checks) IcebergSink() connector.Check      { return lake.CheckIceberg }
func (checks) FileSource() connector.Check       { return lake.CheckObjects }
func (checks) ParquetSink() connector.Check      { return lake.CheckObjects }
func (checks) LinesSink() connector.Check        { return lake.CheckObjects }
func (checks) KafkaSource() connector.Check      { return kafka.CheckSource }
func (checks) KafkaSink() connector.Check        { return kafka.CheckSink }
func (checks) MQTTSource() connector.Check       { return mqtt.Check }
func (checks) MQTTSink() connector.Check         { return mqtt.Check }
func (checks) NatsSource() connector.Check       { return nats.Check }
func (checks) NatsSink() connector.Check         { return nats.Check }
func (checks) RedisSource() connector.Check      { return redis.Check }
func (checks) RedisSink() connector.Check        { return redis.Check }
func (checks) PostgresSink() connector.Check     { return postgres.Check }
func (checks) PostgresSource() connector.Check   { return postgres.Check }
func (checks) MySQLSink() connector.Check        { return mysql.Check }
func (checks) MongoDBSink() connector.Check      { return mongodb.Check }
func (checks) SQSSource() connector.Check        { return sqs.Check }
func (checks) SQSSink() connector.Check          { return sqs.Check }
func (checks) PulsarSource() connector.Check     { return pulsar.Check }
func (checks) PulsarSink() connector.Check       { return pulsar.Check }
func (checks) ClickhouseSink() connector.Check   { return clickhouse.Check }
func (checks) PrometheusSource() connector.Check { return web.CheckQuery }
func (checks) SentrySink() connector.Check       { return web.CheckSentry }
func (checks) RabbitMQSource() connector.Check   { return rabbitmq.Check }
func (checks) RabbitMQSink() connector.Check     { return rabbitmq.Check }
func (checks) SyslogSource() connector.Check     { return syslog.CheckSource }
func (checks) SyslogSink() connector.Check       { return syslog.CheckSink }
func (checks) ClientSource() connector.Check     { return nil }
func (checks) ClientSink() connector.Check       { return nil }
