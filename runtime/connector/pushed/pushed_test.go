package pushed

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// system pushes what a test sends, and counts connections and acknowledgements.
type system struct {
	t            *testing.T
	config       connector.SourceConfig
	subscription Subscription
	limit        int64
	messages     chan Message
	put          chan struct{}
	sent         uint64
	connections  atomic.Int64
	acknowledged atomic.Uint64
	lost         atomic.Int64
	dropped      atomic.Uint64 // as last reported
}

// watched is a graph that notes reported drops.
type watched struct {
	*connectortest.Graph
	dropped *atomic.Uint64
}

func (w watched) Unready(err error, delay time.Duration) {
	if slow, is := errors.AsType[*failure.SlowConsumer](err); is {
		w.dropped.Store(slow.Dropped)
	}
	w.Graph.Unready(err, delay)
}

func newSystem(t *testing.T) *system {
	s := &system{t: t, limit: inboxBytes, messages: make(chan Message), put: make(chan struct{}, 16)}
	s.subscription = Subscription{Instances: 1, Key: "one", Receive: s.receive}
	s.config = connector.SourceConfig{
		Ingestor: "i", Client: &revision.Client{}, Backlog: &connector.Backlog{Lost: func(n int) { s.lost.Add(int64(n)) }},
		Delivery: revision.Delivery{Mode: revision.AckModeNoAck}, Quiesce: revision.Quiesce{Mode: revision.QuiesceModeSuspend},
	}
	t.Cleanup(s.config.Backlog.Discard)
	return s
}

func (s *system) receive(ctx context.Context, _ int, inbox *Inbox, subscribed func()) error {
	s.connections.Add(1)
	for subscribed(); ; s.put <- struct{}{} {
		select {
		case message := <-s.messages:
			inbox.Put(ctx, message)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (s *system) Acknowledge(number uint64) { s.acknowledged.Store(number) }

// send returns when the inbox has seen the messages.
func (s *system) send(kept bool, payloads ...string) {
	for _, payload := range payloads {
		s.sent++
		s.messages <- Message{Payload: []byte(payload), From: s, Number: s.sent, Kept: kept}
		<-s.put
	}
}

func (s *system) start(graph *connectortest.Graph) (stop func()) {
	opened := NewSource(s.config, s.subscription).(*source)
	opened.inboxBytes = s.limit
	ctx, cancel := context.WithCancel(s.t.Context())
	ended := make(chan error, 1)
	go func() { ended <- opened.Run(ctx, watched{graph, &s.dropped}) }()
	stop = sync.OnceFunc(func() {
		cancel()
		require.NoError(s.t, <-ended)
	})
	s.t.Cleanup(stop)
	<-opened.Ready()
	return stop
}

func eventually(t *testing.T, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, connectortest.Patience, time.Millisecond)
}

func expect(t *testing.T, graph *connectortest.Graph, records ...string) {
	t.Helper()
	eventually(t, func() bool { return len(graph.Records()) >= len(records) })
	require.Equal(t, records, graph.Records())
}

// blocked starts a source whose graph takes nothing, and lets it offer the record a.
func (s *system) blocked() (graph *connectortest.Graph, release, stop func()) {
	graph = &connectortest.Graph{}
	release, stop = graph.Block(), s.start(graph)
	s.send(false, "a")
	eventually(s.t, func() bool { return graph.Attempts() > 0 })
	return graph, release, stop
}

func TestASuccessorMissesNothing(t *testing.T) {
	for key, connections := range map[string]int64{"one": 1, "another": 2} {
		s := newSystem(t)
		s.config.Backlog.Continued.Store(true)
		_, _, stop := s.blocked()
		stop()
		s.send(false, "between")
		s.subscription.Key = key
		graph := &connectortest.Graph{}
		s.start(graph)
		s.send(false, "b")
		expect(t, graph, "a", "between", "b")
		require.Equal(t, connections, s.connections.Load())
	}
}

func TestWhatNobodyDeliversAgainIsCountedAtTheEnd(t *testing.T) {
	s := newSystem(t)
	_, _, stop := s.blocked()
	s.send(true, "kept")
	s.send(false, "b")
	stop()
	s.config.Backlog.Discard()
	require.EqualValues(t, 2, s.lost.Load())
	require.Zero(t, s.acknowledged.Load())
}

func TestALossyInboxCountsWhatItDrops(t *testing.T) {
	s := newSystem(t)
	s.subscription.Lossy, s.limit = true, 2*overhead
	s.config.Backlog.Dropped = func(records int, _ connector.DropReason) { s.lost.Add(int64(records)) }
	graph, release, _ := s.blocked()
	s.send(false, "b", "c", "d", "e", "f")
	require.ErrorIs(t, graph.State(), failure.CodeSlowConsumer)
	require.EqualValues(t, 3, s.dropped.Load(), "the report is exact while the graph stands still")
	require.EqualValues(t, 3, s.lost.Load())
	release()
	expect(t, graph, "a", "b", "c")
	eventually(t, func() bool { return graph.State() == nil })
	require.EqualValues(t, 3, s.dropped.Load())
}

func TestAFullInboxWaits(t *testing.T) {
	inbox := newInbox(1, nil, nil)
	inbox.Put(t.Context(), Message{Payload: []byte("a")})
	var putting sync.WaitGroup
	putting.Go(func() { inbox.Put(t.Context(), Message{Payload: []byte("b")}) })
	require.NoError(t, inbox.await(t.Context(), 2, time.After(10*time.Millisecond)))
	require.Equal(t, []Message{{Payload: []byte("a")}}, inbox.take(nil, 2))
	putting.Wait()
	require.Equal(t, []Message{{Payload: []byte("b")}}, inbox.take(nil, 2))
}

func TestAcknowledgementsStopBeforeAFailedRecord(t *testing.T) {
	s := newSystem(t)
	s.config.Delivery = revision.Delivery{
		Mode: revision.AckModeParallel, Window: 3, BatchTimeout: int64(time.Hour), AckTimeout: int64(time.Hour), Retry: revision.Retry{Backoff: 1},
	}
	second := make(chan struct{})
	graph := &connectortest.Graph{Acknowledged: true, Outcome: func(record string, before int) (<-chan struct{}, error) {
		if record == "b" && before == 0 {
			return nil, connectortest.ErrFailed
		}
		return map[int]chan struct{}{1: second}[before], nil
	}}
	s.start(graph)
	s.send(true, "a", "b", "c")
	expect(t, graph, "a", "b", "c", "b")
	require.EqualValues(t, 1, s.acknowledged.Load())
	close(second)
	eventually(t, func() bool { return s.acknowledged.Load() == 3 })
	expect(t, graph, "a", "b", "c", "b")
}

func TestNoMessageWaitsForACommitUntilItsSystemTakesItBack(t *testing.T) {
	for _, lost := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			s, window, root := newSystem(t), &ack.Limit{}, ack.NewRoot(1, nil)
			s.config.Delivery = revision.Delivery{Mode: revision.AckModeParallel, Window: 3, AckTimeout: int64(24 * time.Hour)}
			s.config.Limit, s.subscription.LongestOpen = window, 10*time.Minute
			connection, cut := context.WithCancel(t.Context())
			defer cut()
			s.subscription.Receive = func(ctx context.Context, n int, inbox *Inbox, subscribed func()) error {
				if connection.Err() == nil {
					ctx = connection
				}
				return s.receive(ctx, n, inbox, subscribed)
			}
			window.Expect(time.Hour)
			window.Add(root, 1)
			s.start(&connectortest.Graph{Acknowledged: true, Outcome: func(string, int) (<-chan struct{}, error) { return make(chan struct{}), nil }})
			s.send(true, "a")
			time.Sleep(9 * time.Minute)
			require.False(t, ack.Records(root).Hurried())
			if lost {
				cut()
			} else {
				time.Sleep(time.Minute)
			}
			time.Sleep(time.Second)
			require.True(t, ack.Records(root).Hurried())
		})
	}
}

func TestOneInstanceThatWorksHidesNoOther(t *testing.T) {
	s, refused, first := newSystem(t), errors.New("refused"), make(chan struct{})
	graph := &connectortest.Graph{}
	s.subscription.Instances = 2
	s.subscription.Receive = func(ctx context.Context, n int, inbox *Inbox, subscribed func()) error {
		if n == 0 {
			return refused
		}
		<-first
		return s.receive(ctx, n, inbox, subscribed)
	}
	go func() {
		defer close(first)
		for tick := time.Tick(time.Millisecond); graph.State() == nil; {
			<-tick
		}
	}()
	s.start(graph)
	require.ErrorIs(t, graph.State(), refused)
}
