package connectortest

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
)

// ErrRejected is what SourcePeer.Send returns when the sender was told to come back later.
var ErrRejected = errors.New("the records were rejected")

// SourcePeer is the other side of a source.
type SourcePeer struct {
	// Open adds plan and client to a configuration and opens the source. All sources of a peer share one position.
	Open func(config connector.SourceConfig, instances uint64) (connector.Source, error)
	// Send returns when the system has accepted the messages in order. It may run on any goroutine.
	Send func(messages []connector.Message) error
	// Server is nil when the source is itself the listener. Senders then decide the size of groups.
	Server Server
	// Forget makes the system delete the records that it keeps for a source that is away. counted tells that the source
	// can learn their number. It is nil for a system that keeps none.
	Forget func() (counted bool)
	// Redefine gives the later sources another definition that covers the same messages, such as another filter. It is
	// nil where there is none.
	Redefine func()
	// Keeps stands for Forget where the system keeps records, but never tells a source that was away of deleted ones.
	Keeps bool
	// Unanswered tells of a listener whose protocol gives senders no answer.
	Unanswered bool
	// LastHeader tells that the system has one value for each name.
	LastHeader bool
	// Ordered tells that a failed record is repeated with all later ones.
	Ordered bool
	// Envelope is the bytes that the system adds to each record.
	Envelope int
}

func (p *SourcePeer) keeps() bool { return p.Keeps || p.Forget != nil }

var sourceModes = map[string]revision.AckMode{
	"":                  revision.AckModeNoAck, // a poll has no mode
	"NO_ACK SEQUENTIAL": revision.AckModeNoAck,
	"NO_ACK PARALLEL":   revision.AckModeNoAck,
	"ACK SEQUENTIAL":    revision.AckModeSequential,
	"ACK PARALLEL":      revision.AckModeParallel,
}

func conformSource(t *testing.T, declared *driver.Source, fixture SourceFixture) {
	modes := declared.Modes
	if len(modes) == 0 {
		modes = []string{""}
	}
	for _, mode := range modes {
		t.Run(mode, func(t *testing.T) {
			require.Contains(t, sourceModes, mode)
			subject := func(t *testing.T) *sourceTest {
				return &sourceTest{t: t, peer: fixture(t, mode), graph: &Graph{}, instances: 1, config: connector.SourceConfig{
					Domain: "d", Ingestor: "i", Delivery: delivery(sourceModes[mode]), Quiesce: quiesceForms[declared.Quiesce[0]].plan,
					Sessions: &connector.Sessions{},
				}}
			}
			run(t, subject, (*sourceTest).round, sourceCases(t, declared, sourceModes[mode]))
		})
	}
}

func sourceCases(t *testing.T, declared *driver.Source, mode revision.AckMode) map[string]func(*sourceTest) {
	cases := map[string]func(*sourceTest){
		"keeps order and groups under saturation": (*sourceTest).saturation,
		"stops under backpressure":                (*sourceTest).stopsBlocked,
		"starts while its system is away":         (*sourceTest).awayAtStart,
		"survives a restart of its system":        (*sourceTest).restarted,
	}
	polls := declared.Name == driver.HTTP || declared.Name == driver.Prometheus
	if declared.Name != driver.Endpoint && !polls { // a sender repeats, and a poll has no stream
		cases["reports a gap"] = (*sourceTest).gap
		cases["a change strands and doubles nothing"] = func(s *sourceTest) { s.changes(1, 1, 1) }
	}
	asks := len(declared.Modes) > 1 && declared.Name != driver.Endpoint && !slices.Contains(unnumbered, declared.Name)
	if polls || asks {
		cases["catches up only when its backlog is admitted"] = (*sourceTest).loads
	}
	if slices.Contains(countingLag, declared.Name) && mode == revision.AckModeParallel {
		cases["shows its lag under backpressure"] = func(s *sourceTest) { s.lags(s.graph.Block) }
		cases["shows its lag during a pause"] = func(s *sourceTest) { s.lags(s.graph.Hold) }
	}
	if declared.Headers {
		cases["passes headers"] = (*sourceTest).headers
	}
	if declared.Instanced {
		cases["instances share the records"] = (*sourceTest).shared
		cases["a change of instances strands and doubles nothing"] = func(s *sourceTest) { s.changes(3, 3, 2, 1, 2) }
	}
	if declared.Backlog {
		cases["passes its backlog on"] = (*sourceTest).backlog
		if !polls {
			cases["reports the gap of a predecessor"] = (*sourceTest).inheritedGap
			cases["reports the gap between two subscriptions"] = (*sourceTest).resubscribed
		}
	}
	if mode != revision.AckModeNoAck && declared.Name != driver.Endpoint { // the sender repeats a request
		cases["repeats a failed record"] = (*sourceTest).failed
		if mode == revision.AckModeParallel {
			cases["reads on while records wait for a commit"] = (*sourceTest).deferred
		}
		if !slices.Contains(unnumbered, declared.Name) {
			cases["state counts each record once"] = (*sourceTest).countedOnce
			cases["the watermark waits for an open record"] = (*sourceTest).watermarkWaits
			cases["catches up although it is never idle"] = (*sourceTest).catchesUp
		}
		cases["repeats after a timeout"] = (*sourceTest).silent
		cases["leaves an unsettled record to its successor"] = (*sourceTest).unsettled
	}
	for _, name := range declared.Quiesce {
		form, known := quiesceForms[name]
		require.True(t, known, "the suite has no case for ON QUIESCE %s", name)
		for title, check := range form.cases {
			cases["ON QUIESCE "+name+" "+title] = func(s *sourceTest) {
				s.config.Quiesce = form.plan
				s.config.Quiesce.MaxBytes *= uint64(1 + s.peer.Envelope)
				check(s)
			}
		}
	}
	return cases
}

// sourceTest is one case. It may change config, instances and graph before each start.
type sourceTest struct {
	t         *testing.T
	peer      SourcePeer
	config    connector.SourceConfig
	instances uint64
	graph     *Graph
	heard     Heard
}

// start runs a source until stop is called or the test ends.
func (s *sourceTest) start() (stop func()) {
	graph, holdings := s.graph, &Holdings{}
	graph.Acknowledged, s.config.Holding = s.config.Delivery.Mode != revision.AckModeNoAck, holdings.Watch
	s.config.Notices = s.heard.Notices()
	source, err := s.peer.Open(s.config, s.instances)
	require.NoError(s.t, err)
	ctx, cancel := context.WithCancel(s.t.Context())
	ended := make(chan error, 1)
	go func() { ended <- source.Run(ctx, graph) }()
	uncounted := func() { require.Zero(s.t, holdings.Watched(), "the memory budget still counts the source") }
	stop = sync.OnceFunc(func() {
		cancel()
		require.NoError(s.t, receive(s.t, "the end of Run", ended))
		// A connection that waits for a successor counts until that has taken it over.
		if backlog := s.config.Backlog; backlog == nil || !backlog.Continued.Load() {
			uncounted()
		}
	})
	s.t.Cleanup(uncounted)
	s.t.Cleanup(stop)
	receive(s.t, "Ready", source.Ready())
	return stop
}

func receive[T any](t *testing.T, what string, from <-chan T) (value T) {
	t.Helper()
	select {
	case value = <-from:
	case <-time.After(Patience):
		t.Fatalf("waited in vain for %s", what)
	}
	return value
}

func (s *sourceTest) send(payloads ...string) {
	s.t.Helper()
	require.NoError(s.t, s.peer.Send(messages(payloads...)))
}

// sending sends in the background, because a listener keeps its senders waiting while it cannot admit.
func (s *sourceTest) sending(payloads ...string) (result func() error) {
	sent := make(chan error, 1)
	go func() { sent <- s.peer.Send(messages(payloads...)) }()
	return func() error { return receive(s.t, "the sender", sent) }
}

// expect waits until exactly these records were admitted.
func (s *sourceTest) expect(records ...string) {
	s.t.Helper()
	eventually(s.t, "the records", func() bool { return len(s.graph.Records()) >= len(records) })
	require.Equal(s.t, records, s.graph.Records())
}

// round also shows that a partial group leaves in time, and that a successor repeats nothing that succeeded.
func (s *sourceTest) round() {
	s.graph = &Graph{}
	stop, record := s.start(), rand.Text()
	s.send(record)
	s.expect(record)
	stop()
	require.Empty(s.t, s.graph.Headers(), "no program reads headers")
	require.Empty(s.t, s.heard.Gaps())
}

func (s *sourceTest) saturation() {
	bound, _ := connector.GroupBounds(s.config.Delivery)
	records := numbers(3*bound + 20)
	release := s.graph.Block()
	s.start()
	sent := s.sending(records...)
	eventually(s.t, "backpressure", func() bool { return s.graph.Attempts() > 0 })
	release()
	require.NoError(s.t, sent())
	s.expect(records...)
	if s.peer.Server != nil { // the sender of a request chooses the size of its group
		require.LessOrEqual(s.t, s.graph.MostInFlight(), bound)
		require.LessOrEqual(s.t, slices.Max(s.graph.Groups()), bound)
	}
	if bound > 1 {
		require.Greater(s.t, slices.Max(s.graph.Groups()), 1, "records that wait are admitted together")
	}
}

func (s *sourceTest) stopsBlocked() {
	s.graph.Block()
	stop := s.start()
	sent := s.sending("a")
	eventually(s.t, "backpressure", func() bool { return s.graph.Attempts() > 0 })
	stop()
	if err := sent(); s.peer.Server == nil && !s.peer.Unanswered {
		require.Error(s.t, err, "a listener must not accept what it did not admit")
	}
}

func (s *sourceTest) headers() {
	s.config.Headers = true
	s.start()
	require.NoError(s.t, s.peer.Send(headed()))
	s.expect("with", "without")
	got := s.graph.Headers()
	require.Len(s.t, got, 2)
	requireHeaded(s.t, got[0], got[1], s.peer.LastHeader)
}

// shared allows fewer repetitions than a second consumer of everything would make: a rebalance may cause some.
func (s *sourceTest) shared() {
	s.instances = 3
	stop, records := s.start(), numbers(30)
	for _, record := range records {
		s.send(record)
		eventually(s.t, "the record", func() bool { return slices.Contains(s.graph.Records(), record) })
	}
	stop()
	require.Less(s.t, len(s.graph.Records()), 2*len(records))
}

func (s *sourceTest) backlog() {
	s.config.Backlog = &connector.Backlog{}
	s.graph.Block()
	stop := s.start()
	s.send("a")
	eventually(s.t, "backpressure", func() bool { return s.graph.Attempts() > 0 })
	stop()
	s.graph = &Graph{}
	s.start()
	s.send("b")
	s.expect("a", "b")
}

func (s *sourceTest) failed() {
	s.graph.Outcome = func(record string, before int) (<-chan struct{}, error) {
		if record == "b" && before < 4 {
			return nil, ErrFailed
		}
		return nil, nil
	}
	s.start()
	s.send("a", "b")
	s.expect("a", "b", "b", "b", "b", "b")
	s.send("c")
	s.expect("a", "b", "b", "b", "b", "b", "c")
	const ms = time.Millisecond
	require.Equal(s.t, []time.Duration{ms, 2 * ms, 4 * ms, 4 * ms}, s.graph.Backoffs())
	require.NoError(s.t, s.graph.State())
}

func (s *sourceTest) deferred() {
	commit := make(chan struct{})
	s.config.Limit, s.graph.Outcome = &ack.Limit{}, func(record string, before int) (<-chan struct{}, error) {
		return commit, map[bool]error{true: ErrFailed}[record == "0" && before == 0]
	}
	s.config.Limit.Expect(time.Minute)
	s.start()
	for n := range 2 {
		s.send(numbers(2)[n])
		s.expect(numbers(n + 1)...)
	}
	close(commit)
	want := []string{"0", "1", "0"} // the failure doubles no other record
	if s.peer.Ordered {
		want = append(want, "1")
	}
	s.expect(want...)
	s.send("2")
	s.expect(append(want, "2")...)
}

// stall leaves the first delivery of a record without an outcome.
func (s *sourceTest) stall(stalled string) {
	s.graph.Outcome = func(record string, before int) (<-chan struct{}, error) {
		if record == stalled && before == 0 {
			return make(chan struct{}), nil
		}
		return nil, nil
	}
}

func (s *sourceTest) silent() {
	s.config.Delivery.AckTimeout = int64(20 * time.Millisecond)
	s.stall("a")
	s.start()
	s.send("a")
	s.expect("a", "a")
}

func (s *sourceTest) unsettled() {
	s.stall("b")
	stop := s.start()
	s.send("a", "b")
	s.expect("a", "b")
	stop()
	s.graph = &Graph{}
	s.start()
	s.send("c")
	s.expect("b", "c")
}

func (s *sourceTest) server() Server {
	if s.peer.Server == nil {
		s.t.Skip("the source is the listener")
	}
	return s.peer.Server
}

func (s *sourceTest) awayAtStart() {
	s.server().Stop()
	s.start()
	require.ErrorIs(s.t, s.graph.State(), failure.CodeSourceUnavailable, "the reason is known at Ready")
	require.EqualValues(s.t, connector.DefaultRetry.Backoff, s.graph.Backoffs()[0])
	s.recovers()
}

func (s *sourceTest) restarted() {
	server := s.server()
	s.start()
	s.send("before")
	s.expect("before")
	server.Stop()
	eventually(s.t, "a report of the outage", func() bool { return errors.Is(s.graph.State(), failure.CodeSourceUnavailable) })
	s.recovers()
}

// recovers sends repeatedly: a system without storage loses what comes before the source has subscribed again.
func (s *sourceTest) recovers() {
	s.server().Start()
	eventually(s.t, "the recovery", func() bool {
		if !slices.Contains(s.graph.Records(), "after") {
			s.send("after")
			return false
		}
		return s.graph.State() == nil
	})
}
