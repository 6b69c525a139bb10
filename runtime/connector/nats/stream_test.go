package nats

import (
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/pushed"
)

// stored is the stream IN of the subjects in.*.
type stored struct {
	jetstream.Stream
	t     *testing.T
	js    jetstream.JetStream
	heard connectortest.Heard
}

func newStored(t *testing.T, most int64) *stored {
	t.Parallel()
	js, err := jetstream.New(connect(t, broker(t, -1, t.TempDir())), jetstream.WithDefaultTimeout(patience))
	require.NoError(t, err)
	stream, err := js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "IN", Subjects: []string{"in.*"}, MaxMsgs: most})
	require.NoError(t, err)
	return &stored{Stream: stream, t: t, js: js}
}

// add stores each payload under a subject of its own.
func (s *stored) add(payloads ...string) {
	for _, payload := range payloads {
		_, err := s.js.Publish(s.t.Context(), "in."+payload, []byte(payload))
		require.NoError(s.t, err)
	}
}

func (s *stored) consume(subject string, graph *connectortest.Graph) (end func()) {
	graph.Acknowledged = true
	source, err := OpenStream(s.t.Context(), connector.SourceConfig{
		Domain: "d", Ingestor: "i", Client: client(s.js.Conn().ConnectedUrl()), Notices: s.heard.Notices(),
		Source:   &revision.JetStreamSource{Stream: "IN", Consumer: "g", Subject: subject, Instances: 1},
		Delivery: revision.Delivery{Mode: revision.AckModeSequential, Window: 1, AckTimeout: int64(time.Hour)},
	})
	require.NoError(s.t, err)
	return run(s.t, source, graph)
}

// settles waits until the graph has exactly these records, and the server their acknowledgements.
func (s *stored) settles(graph *connectortest.Graph, records ...string) {
	s.t.Helper()
	eventually(s.t, func() bool {
		consumer, err := s.Consumer(s.t.Context(), "g")
		return err == nil && len(graph.Records()) >= len(records) && consumer.CachedInfo().NumAckPending == 0
	})
	require.Equal(s.t, records, graph.Records())
	require.Equal(s.t, records, graph.Counted())
}

func TestMessagesThatTheLimitsDeleteAreCounted(t *testing.T) {
	s, graph := newStored(t, 3), &connectortest.Graph{}
	s.consume("", graph)
	release := graph.Block()
	s.add("a", "b") // all that the source has room for
	eventually(t, func() bool {
		consumer, err := s.Consumer(t.Context(), "g")
		return err == nil && consumer.CachedInfo().NumAckPending == 2
	})
	s.add("lost", "lost", "c", "d", "e")
	<-time.After(3 * pushed.BacklogInterval) // the floor of the consumer passes the two that are still here
	release()
	s.settles(graph, "a", "b", "c", "d", "e")
	require.Len(t, s.heard.Gaps(), 1)
	require.EqualValues(t, 2, s.heard.Gaps()[0].Records)
}

func TestADeletedConsumerIsMadeAgainAndTold(t *testing.T) {
	s, graph := newStored(t, 0), &connectortest.Graph{}
	s.add("a")
	s.consume("", graph)
	s.settles(graph, "a")
	require.NoError(t, s.DeleteConsumer(t.Context(), "g"))
	s.add("b")
	s.settles(graph, "a", "a", "b")
	require.Len(t, s.heard.Gaps(), 1)
}

func TestTheSubjectReplacesTheFilter(t *testing.T) {
	s, graph := newStored(t, 0), &connectortest.Graph{}
	s.add("b", "a")
	end := s.consume("in.a", graph)
	s.settles(graph, "a")
	end()
	s.add("a", "c")
	end = s.consume("in.c", graph)
	s.settles(graph, "a", "c")
	end()
	s.consume("", graph)
	require.Contains(t, s.heard.Warnings()[0].Text, "only the subjects [in.c]")
	require.Empty(t, s.heard.Gaps())
}

func TestARecordThatOutlastsTheAckWaitComesOnce(t *testing.T) {
	s, settled := newStored(t, 0), make(chan struct{})
	graph := &connectortest.Graph{Outcome: func(string, int) (<-chan struct{}, error) { return settled, nil }}
	_, err := s.CreateConsumer(t.Context(), jetstream.ConsumerConfig{Durable: "g", AckWait: 10 * time.Millisecond})
	require.NoError(t, err)
	s.consume("", graph)
	s.add("a")
	require.Never(t, func() bool { return len(graph.Records()) > 1 }, 100*time.Millisecond, 10*time.Millisecond)
	// A repetition that crosses its acknowledgement does come again. So the broker stops repeating first.
	_, err = s.UpdateConsumer(t.Context(), jetstream.ConsumerConfig{Durable: "g", AckWait: time.Hour})
	require.NoError(t, err)
	require.Never(t, func() bool { return len(graph.Records()) > 1 }, 200*time.Millisecond, 10*time.Millisecond)
	close(settled)
	s.add("b")
	s.settles(graph, "a", "b")
}

func TestAConsumerThatCannotBeAcknowledgedIsRefused(t *testing.T) {
	s, graph := newStored(t, 0), &connectortest.Graph{}
	_, err := s.CreateConsumer(t.Context(), jetstream.ConsumerConfig{Durable: "g", AckPolicy: jetstream.AckAllPolicy})
	require.NoError(t, err)
	s.add("a")
	s.consume("", graph)
	eventually(t, func() bool { return graph.State() != nil })
	require.ErrorContains(t, graph.State(), "explicit acknowledgement")
	require.Empty(t, graph.Records())
}
