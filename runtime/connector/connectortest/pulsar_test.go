package connectortest

import (
	"testing"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pulsar"
	"nervix/runtime/connector/pulsar/pulsartest"
	"nervix/runtime/connector/servertest"
)

func pulsarBroker(t *testing.T) (*pulsartest.Broker, *servertest.Proxy, *revision.Client) {
	broker := pulsartest.Start(t, "")
	proxy := servertest.NewProxy(t, broker.Address)
	return broker, proxy, &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: "pulsar://" + proxy.Address}}}
}

func (fixtures) PulsarSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		broker, proxy, client := pulsarBroker(t)
		return SourcePeer{
			Server: proxy, Keeps: true, LastHeader: true,
			Send: func(list []connector.Message) error {
				broker.Put("t", list...)
				return nil
			},
			Open: func(config connector.SourceConfig, instances uint64) (connector.Source, error) {
				config.Client, config.Source = client, &revision.PulsarSource{Topic: "t", Subscription: "s", Instances: instances}
				return pulsar.OpenSource(t.Context(), config)
			},
		}
	}
}

func (fixtures) PulsarSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		broker, proxy, client := pulsarBroker(t)
		return SinkPeer{
			Server: proxy, LastHeader: true, Received: func() []connector.Message { return broker.Messages("t") },
			Refused: connector.Message{Payload: make([]byte, pulsartest.Largest+1)}, Refusal: failure.CodeMessageTooLarge,
			Obstruct: func() func() {
				broker.Set(pulsartest.Policy{Refuse: func(string) string { return "PersistenceError" }})
				return func() { broker.Set(pulsartest.Policy{}) }
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client, config.Sink = client, &revision.PulsarSink{Topic: "t"}
				return pulsar.OpenSink(t.Context(), config)
			},
		}
	}
}
