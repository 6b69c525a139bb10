package connectortest

import (
	"testing"

	amqp "github.com/rabbitmq/amqp091-go"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/rabbitmq"
	"nervix/runtime/connector/rabbitmq/rabbitmqtest"
	"nervix/runtime/connector/servertest"
)

// rabbit is started by the first case, which runs alone, and lasts as long as the suite.
var rabbit = map[*testing.T]*rabbitmqtest.Broker{}

func (f fixtures) rabbitQueue(t *testing.T) (*rabbitmqtest.Queue, *servertest.Proxy, *revision.Client) {
	if rabbitmqtest.Need(t); rabbit[f.suite] == nil {
		rabbit[f.suite] = rabbitmqtest.New(f.suite)
	}
	proxy := servertest.NewProxy(t, rabbit[f.suite].Address)
	return rabbit[f.suite].Queue(t, nil), proxy, &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: "amqp://" + proxy.Address}}}
}

func (f fixtures) RabbitMQSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		queue, proxy, client := f.rabbitQueue(t)
		return SourcePeer{
			Server: proxy, Keeps: true, LastHeader: true,
			Send: func(list []connector.Message) error {
				publishings := make([]amqp.Publishing, len(list))
				for i, message := range list {
					publishings[i] = amqp.Publishing{Body: message.Payload, Headers: amqp.Table{}}
					for _, header := range message.Headers {
						publishings[i].Headers[header.Name] = header.Value
					}
				}
				return queue.Publish(publishings...)
			},
			Open: func(config connector.SourceConfig, instances uint64) (connector.Source, error) {
				config.Client, config.Source = client, &revision.RabbitMQSource{Queue: queue.Name, Instances: instances}
				return rabbitmq.OpenSource(t.Context(), config)
			},
		}
	}
}

func (f fixtures) RabbitMQSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		queue, proxy, client := f.rabbitQueue(t)
		name := queue.Name
		return SinkPeer{
			Server: proxy, Received: queue.Taken, LastHeader: true,
			Refused: connector.Message{Payload: make([]byte, rabbitmqtest.Largest+1)}, Refusal: failure.CodeMessageTooLarge,
			Obstruct: func() func() {
				queue.Delete()
				return func() { queue.Declare() }
			},
			Divert: func() string {
				name = rabbit[f.suite].Queue(t, nil).Name
				return queue.Name
			},
			Misname: func() string {
				name = "none"
				return "queue 'none' does not exist"
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client, config.Sink = client, &revision.RabbitMQSink{Queue: name}
				return rabbitmq.OpenSink(t.Context(), config)
			},
		}
	}
}
