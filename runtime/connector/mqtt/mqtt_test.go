package mqtt

import (
	"context"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// client makes one from keys and values.
func client(settings ...string) *revision.Client {
	c := &revision.Client{Name: "c", System: Name}
	for i := 0; i < len(settings); i += 2 {
		c.Settings = append(c.Settings, revision.Setting{Key: settings[i], Value: settings[i+1]})
	}
	return c
}

func bothVersions(t *testing.T, check func(t *testing.T, version string)) {
	t.Parallel()
	for _, version := range []string{"5", "3.1.1"} {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			check(t, version)
		})
	}
}

func durable(topic string, instances uint64) *revision.MQTTSource {
	return &revision.MQTTSource{Topic: topic, Instances: instances, Persistent: true, QoS: 1}
}

// listen runs a source without an ACK mode until stop is called or the test ends.
func listen(t *testing.T, c *revision.Client, plan *revision.MQTTSource) (graph *connectortest.Graph, stop func()) {
	return new(node).listen(t, c, plan)
}

// node keeps what outlives the sources of an ingestor.
type node struct {
	connectortest.Heard
	sessions connector.Sessions
	notices  *connector.Notices // of the last source
	// ingestors are those of the domain, of which the first listens; nil stands for i alone.
	ingestors []string
}

func (n *node) listen(t *testing.T, c *revision.Client, plan *revision.MQTTSource) (graph *connectortest.Graph, stop func()) {
	if n.notices = n.Notices(); n.ingestors == nil {
		n.ingestors = []string{"i"}
	}
	n.sessions.Declare(n.ingestors)
	source, err := openSource(t.Context(), connector.SourceConfig{
		Domain: "d", Ingestor: n.ingestors[0], Client: c, Source: plan, Sessions: &n.sessions, Notices: n.notices,
		Delivery: revision.Delivery{Mode: revision.AckModeNoAck}, Quiesce: revision.Quiesce{Mode: revision.QuiesceModeSuspend},
	})
	require.NoError(t, err)
	graph = &connectortest.Graph{}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- source.Run(ctx, graph) }()
	stop = sync.OnceFunc(func() {
		cancel()
		require.NoError(t, <-ended)
	})
	t.Cleanup(stop)
	<-source.Ready()
	return graph, stop
}

func eventually(t *testing.T, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, connectortest.Patience, 5*time.Millisecond)
}

func expect(t *testing.T, graph *connectortest.Graph, records ...string) {
	t.Helper()
	eventually(t, func() bool { return len(graph.Records()) >= len(records) })
	require.Equal(t, records, graph.Records())
}

// emit opens a sink with a wide window and returns its Publish.
func emit(t *testing.T, c *revision.Client, topic string, qos byte, timeout time.Duration) func(payloads ...string) []error {
	s, err := openSink(t.Context(), connector.SinkConfig{
		Domain: "d", Emitter: "e", Client: c, Sink: &revision.MQTTSink{Topic: topic, QoS: qos},
		Delivery: revision.Delivery{Mode: revision.AckModeParallel, Window: 100_000, AckTimeout: int64(timeout)},
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close(context.Background())) })
	return func(payloads ...string) []error {
		messages, outcomes := make([]connector.Message, len(payloads)), make([]error, len(payloads))
		for i, payload := range payloads {
			messages[i].Payload = []byte(payload)
		}
		s.Publish(t.Context(), messages, outcomes)
		return outcomes
	}
}

func numbers(count int) (texts []string) {
	for i := range count {
		texts = append(texts, strconv.Itoa(i))
	}
	return texts
}
