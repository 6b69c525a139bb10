package connectortest

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/mqtt"
	"nervix/runtime/connector/mqtt/mqtttest"
)

// mqttClient speaks MQTT 3.1.1 in the sequential modes, and 5 in the others. Only the older one must be told the limit.
func mqttClient(b *mqtttest.Broker, sequential bool) *revision.Client {
	settings := []revision.Setting{{Key: "addr", Value: b.URL()}}
	if sequential {
		settings = append(settings, revision.Setting{Key: "protocol_version", Value: "3.1.1"}, revision.Setting{Key: "max_packet_bytes", Value: "4096"})
	}
	return &revision.Client{Name: "c", System: mqtt.Name, Settings: settings}
}

func (fixtures) MQTTSource() SourceFixture {
	return func(t *testing.T, mode string) SourcePeer {
		b := mqtttest.New(t, "max_inflight_messages 2000")
		filters := []string{"in/+", "in/#", "+/one", "in/one", "+/+", "in/+"}
		return SourcePeer{
			Server: b, Redefine: func() { filters = filters[1:] },
			Forget: func() bool { b.Forget(); return false },
			Send:   func(list []connector.Message) error { return b.Send("in/one", payloadsOf(list)...) },
			Open: func(config connector.SourceConfig, instances uint64) (connector.Source, error) {
				plan := &revision.MQTTSource{Topic: filters[0], Instances: instances}
				if strings.HasPrefix(mode, "ACK") || config.Quiesce.Mode == revision.QuiesceModeSuspend {
					plan.Persistent, plan.QoS = true, 1
				}
				config.Client, config.Source = mqttClient(b, strings.HasSuffix(mode, "SEQUENTIAL")), plan
				return mqtt.System().OpenSource(t.Context(), config)
			},
		}
	}
}

func (fixtures) MQTTSink() SinkFixture {
	return func(t *testing.T, mode string) SinkPeer {
		lines := []string{"max_packet_size 4096", "upgrade_outgoing_qos true"}
		b := mqtttest.New(t, lines...)
		b.Record("out")
		old, topic := false, "out"
		restart := func(more ...string) {
			b.Stop()
			b.Configure(append(more, lines...)...)
			b.Start()
		}
		return SinkPeer{
			Server: b, Refused: connector.Message{Payload: make([]byte, 5000)}, Refusal: failure.CodeMessageTooLarge,
			Received: func() []connector.Message { return messages(b.Recorded()...) },
			Obstruct: func() func() {
				// MQTT 3.1.1 cannot refuse a message, so there the broker refuses the login.
				rights := filepath.Join(t.TempDir(), "rights")
				require.NoError(t, os.WriteFile(rights, []byte("topic read #\n"), 0o600))
				restart("acl_file "+rights, "allow_anonymous "+strconv.FormatBool(!old))
				return func() { restart() }
			},
			Divert: func() string {
				topic = "other"
				return "out"
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				old = config.Delivery.Mode == revision.AckModeSequential
				config.Client = mqttClient(b, old)
				config.Sink = &revision.MQTTSink{Topic: topic, QoS: mode[len("QOS ")] - '0'}
				return mqtt.System().OpenSink(t.Context(), config)
			},
		}
	}
}

func payloadsOf(list []connector.Message) (payloads []string) {
	for _, message := range list {
		payloads = append(payloads, string(message.Payload))
	}
	return payloads
}
