package nats

import (
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/connectortest"
)

func TestAReceiptOfADeletedStreamAcknowledgesNothingInTheNext(t *testing.T) {
	s, settled := newStored(t, 0), map[string]chan struct{}{"old": make(chan struct{}), "new": make(chan struct{})}
	graph := &connectortest.Graph{Outcome: func(record string, _ int) (<-chan struct{}, error) { return settled[record], nil }}
	s.add("old")
	end := s.consume("", graph)
	eventually(t, func() bool { return len(graph.Records()) == 1 })
	require.NoError(t, s.js.DeleteStream(t.Context(), "IN"))
	_, err := s.js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "IN", Subjects: []string{"in.*"}})
	require.NoError(t, err)
	s.add("new")
	eventually(t, func() bool {
		consumer, err := s.Consumer(t.Context(), "g")
		return err == nil && consumer.CachedInfo().NumAckPending == 1
	})
	close(settled["old"])
	eventually(t, func() bool { return len(graph.Records()) == 2 })
	end()
	require.Equal(t, []string{"old", "new"}, graph.Counted())
	successor := &connectortest.Graph{}
	s.consume("", successor)
	s.add("last")
	s.settles(successor, "new", "last")
}

func TestAStreamThatIsMadeAgainBetweenTwoPullsIsNoticed(t *testing.T) {
	s, settled := newStored(t, 0), map[string]chan struct{}{"a": make(chan struct{}), "b": make(chan struct{})}
	graph := &connectortest.Graph{Outcome: func(record string, _ int) (<-chan struct{}, error) { return settled[record], nil }}
	s.add("a", "b") // all that the source has room for
	s.consume("", graph)
	eventually(t, func() bool {
		consumer, err := s.Consumer(t.Context(), "g")
		return err == nil && consumer.CachedInfo().NumAckPending == 2
	})
	began := time.Now()
	require.NoError(t, s.js.DeleteStream(t.Context(), "IN"))
	_, err := s.js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "IN", Subjects: []string{"in.*"}})
	require.NoError(t, err)
	eventually(t, func() bool { return time.Since(began) > time.Second }) // a younger consumer passes for the same
	_, err = s.CreateConsumer(t.Context(), jetstream.ConsumerConfig{Durable: "g"})
	require.NoError(t, err)
	s.add("c", "d")
	close(settled["a"])
	eventually(t, func() bool { return len(s.heard.Gaps()) == 1 })
	close(settled["b"])
	s.settles(graph, "a", "b", "c", "d")
}
