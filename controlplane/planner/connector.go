package planner

import (
	"nervix/generated/model"
	"nervix/generated/revision"
)

// connectorLowering lowers the sources and sinks that spec/connector marks as running.
type connectorLowering struct{ *tables }

func (l connectorLowering) EndpointSource(m *model.EndpointSource) *revision.EndpointSource {
	return &revision.EndpointSource{Endpoint: l.endpoint(m.Endpoint)}
}

func (l connectorLowering) HTTPSource(m *model.HTTPSource) *revision.HTTPSource {
	plan := &revision.HTTPSource{Client: l.client(m.Client), Every: m.Every.Nanoseconds}
	if m.Page != nil {
		plan.Page = &revision.PollValue{Program: valueOf(m.Page.Program), Parameter: valueOf(m.Page.Parameter)}
	}
	if m.Cursor != nil {
		plan.Cursor = &revision.PollValue{Program: m.Cursor.Program, Parameter: m.Cursor.Parameter}
	}
	return plan
}

// valueOf returns the zero value for a part that is left out.
func valueOf[T any](part *T) (value T) {
	if part != nil {
		value = *part
	}
	return value
}

func (l connectorLowering) JetStreamSource(m *model.JetStreamSource) *revision.JetStreamSource {
	return &revision.JetStreamSource{Client: l.client(m.Client), Stream: m.Stream, Consumer: m.Consumer, Subject: valueOf(m.Subject), Instances: m.Instances}
}

func (l connectorLowering) RedisStreamSource(m *model.RedisStreamSource) *revision.RedisStreamSource {
	return &revision.RedisStreamSource{Client: l.client(m.Client), Stream: m.Stream, Group: m.Group, Field: m.Field, Instances: m.Instances}
}

func (l connectorLowering) RedisStreamSink(m *model.RedisStreamSink) *revision.RedisStreamSink {
	return &revision.RedisStreamSink{Client: l.client(m.Client), Stream: m.Stream, Field: m.Field, Keep: valueOf(m.Keep)}
}

func (l connectorLowering) ZeroMQSource(m *model.ZeroMQSource) *revision.ZeroMQSource {
	return &revision.ZeroMQSource{Client: l.client(m.Client)}
}

func (l connectorLowering) ZeroMQSink(m *model.ZeroMQSink) *revision.ZeroMQSink {
	return &revision.ZeroMQSink{Client: l.client(m.Client)}
}

func (l connectorLowering) HTTPSink(m *model.HTTPSink) *revision.HTTPSink {
	return &revision.HTTPSink{Client: l.client(m.Client)}
}

func (l connectorLowering) WebsocketsSource(m *model.WebsocketsSource) *revision.WebsocketsSource {
	return &revision.WebsocketsSource{Client: l.client(m.Client)}
}

func (l connectorLowering) KafkaSource(m *model.KafkaSource) *revision.KafkaSource {
	tombstones, _ := revision.ParseTombstones(m.Tombstones.String())
	return &revision.KafkaSource{
		Client: l.client(m.Client), Topic: m.Topic, Others: m.Others, ConsumerGroup: m.ConsumerGroup, Instances: m.Instances, Tombstones: tombstones,
	}
}

func (l connectorLowering) KafkaSink(m *model.KafkaSink) *revision.KafkaSink {
	lowered := &revision.KafkaSink{Client: l.client(m.Client), Topic: m.Topic}
	if m.Positions != nil {
		lowered.Positions = *m.Positions
	}
	return lowered
}

func (l connectorLowering) MQTTSource(m *model.MQTTSource) *revision.MQTTSource {
	return &revision.MQTTSource{Client: l.client(m.Client), Topic: m.Topic, Instances: m.Instances, Persistent: m.Persistent, QoS: m.QoS}
}

func (l connectorLowering) MQTTSink(m *model.MQTTSink) *revision.MQTTSink {
	return &revision.MQTTSink{Client: l.client(m.Client), Topic: m.Topic, QoS: m.QoS}
}

func (l connectorLowering) RedisSource(m *model.RedisSource) *revision.RedisSource {
	return &revision.RedisSource{Client: l.client(m.Client), Channel: m.Channel}
}

func (l connectorLowering) RedisSink(m *model.RedisSink) *revision.RedisSink {
	return &revision.RedisSink{Client: l.client(m.Client), Channel: m.Channel}
}

func (l connectorLowering) NatsSource(m *model.NatsSource) *revision.NatsSource {
	return &revision.NatsSource{Client: l.client(m.Client), Subject: m.Subject, QueueGroup: m.QueueGroup, Instances: m.Instances}
}

func (l connectorLowering) NatsSink(m *model.NatsSink) *revision.NatsSink {
	return &revision.NatsSink{Client: l.client(m.Client), Subject: m.Subject}
}

func (l connectorLowering) PostgresSource(m *model.PostgresSource) *revision.PostgresSource {
	return &revision.PostgresSource{Client: l.client(m.Client), Publication: m.Publication, Slot: m.Slot, WithoutSnapshot: m.WithoutSnapshot}
}

func (l connectorLowering) FileSource(m *model.FileSource) *revision.FileSource {
	lowered := &revision.FileSource{Client: l.client(m.Client), Location: m.Location, InTimeOrder: m.InTimeOrder, SkipsChanged: m.SkipsChanged}
	if m.Match != nil {
		lowered.Match = *m.Match
	}
	if m.Every != nil {
		lowered.Every = m.Every.Nanoseconds
	}
	return lowered
}

func (l connectorLowering) PrometheusSource(m *model.PrometheusSource) *revision.PrometheusSource {
	return &revision.PrometheusSource{Client: l.client(m.Client), Query: m.Query, Every: m.Every.Nanoseconds}
}

func (l connectorLowering) RabbitMQSource(m *model.RabbitMQSource) *revision.RabbitMQSource {
	return &revision.RabbitMQSource{Client: l.client(m.Client), Queue: m.Queue, Instances: m.Instances}
}

func (l connectorLowering) RabbitMQSink(m *model.RabbitMQSink) *revision.RabbitMQSink {
	return &revision.RabbitMQSink{Client: l.client(m.Client), Queue: m.Queue}
}

// takeOwnRoute gives a sink the exchange and the routing key that are the same for all rows. No row is to blame for those.
func takeOwnRoute(sink *revision.RabbitMQSink, calls []model.Invocation) {
	for _, call := range calls {
		switch name, constant := call.Arguments[0].(*model.StringLiteral); {
		case constant && call.Function == "write_exchange":
			sink.Exchange = name.Value
		case constant && call.Function == "write_routing_key":
			sink.Queue = name.Value
		case call.Function == "write_exchange":
			sink.Computed = true
		}
	}
}

func (l connectorLowering) SQSSource(m *model.SQSSource) *revision.SQSSource {
	return &revision.SQSSource{Client: l.client(m.Client), Queue: m.Queue, Instances: m.Instances}
}

func (l connectorLowering) SQSSink(m *model.SQSSink) *revision.SQSSink {
	_, byBranch := m.Group.(*model.FIFOGroupBranch)
	return &revision.SQSSink{Client: l.client(m.Client), Queue: m.Queue, Batch: m.Batch, ByBranch: byBranch}
}

func (l connectorLowering) PulsarSource(m *model.PulsarSource) *revision.PulsarSource {
	return &revision.PulsarSource{Client: l.client(m.Client), Topic: m.Topic, Subscription: m.Subscription, Instances: m.Instances}
}

func (l connectorLowering) PulsarSink(m *model.PulsarSink) *revision.PulsarSink {
	return &revision.PulsarSink{Client: l.client(m.Client), Topic: m.Topic}
}

func (l connectorLowering) SentrySink(m *model.SentrySink) *revision.SentrySink {
	return &revision.SentrySink{Client: l.client(m.Client)}
}

func (l connectorLowering) SyslogSource(m *model.SyslogSource) *revision.SyslogSource {
	return &revision.SyslogSource{Client: l.client(m.Client)}
}

func (l connectorLowering) SyslogSink(m *model.SyslogSink) *revision.SyslogSink {
	return &revision.SyslogSink{Client: l.client(m.Client)}
}
