package connectortest

import (
	"testing"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/zeromq"
	"nervix/runtime/connector/zeromq/zeromqtest"
)

func zeromqClient(address, bind string) *revision.Client {
	return &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: "tcp://" + address}, {Key: "bind", Value: bind}}}
}

func (fixtures) ZeroMQSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		address, _ := servertest.Address(t)
		return SourcePeer{
			Unanswered: true,
			Send:       func(list []connector.Message) error { return zeromqtest.Push(address, payloadsOf(list)...) },
			Open: func(config connector.SourceConfig, _ uint64) (connector.Source, error) {
				config.Client, config.Source = zeromqClient(address, "true"), &revision.ZeroMQSource{}
				return zeromq.OpenSource(t.Context(), config)
			},
		}
	}
}

func (fixtures) ZeroMQSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		s := zeromqtest.Bind(t, "PULL")
		return SinkPeer{
			Server: s, Refused: connector.Message{Payload: make([]byte, 16<<20+1)}, Refusal: failure.CodeMessageTooLarge,
			Received: func() []connector.Message { return messages(s.Recorded()...) },
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client, config.Sink = zeromqClient(s.Address, "false"), &revision.ZeroMQSink{}
				return zeromq.OpenSink(t.Context(), config)
			},
		}
	}
}
