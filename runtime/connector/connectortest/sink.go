package connectortest

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// SinkPeer is the other side of a sink.
type SinkPeer struct {
	// Open adds plan and client to a configuration and opens the sink.
	Open func(config connector.SinkConfig) (connector.Sink, error)
	// Received returns everything that has arrived so far, in order.
	Received func() []connector.Message
	// Refused is a message that the system never takes, and Refusal the failure that the sink gives for it.
	Refused connector.Message
	Refusal failure.Code
	// Puzzling is a payload that the system always answers with a code that may as well concern itself; empty if there is none.
	Puzzling string
	Server   Server
	// Obstruct lets the running system refuse every record, as a full queue or a missing right does. It is called after
	// one record has arrived. A sink without an ACK mode needs none.
	Obstruct func() (mend func())
	// Misname lets Open name a queue, topic, table or bucket that does not exist, and returns a part of the failure. It is nil
	// where a sink cannot look for one.
	Misname func() (text string)
	// Divert lets Open name another topic that exists, and returns the one that Received reads. Only a sink that routes needs it.
	Divert func() (topic string)
	// LastHeader is that of SourcePeer.
	LastHeader bool
}

func conformSink(t *testing.T, declared *driver.Sink, fixture SinkFixture) {
	cases := map[string]func(*sinkTest){
		"keeps order over batches":         (*sinkTest).order,
		"refuses one record alone":         (*sinkTest).refusal,
		"starts while its system is away":  (*sinkTest).awayAtStart,
		"connects without a record":        (*sinkTest).connects,
		"survives a restart of its system": (*sinkTest).restarted,
	}
	if declared.Headers {
		cases["passes headers"] = (*sinkTest).headers
	}
	if declared.Routes {
		cases["a row chooses its topic"] = (*sinkTest).routes
	}
	for _, mode := range declared.Modes {
		acks := []revision.AckMode{revision.AckModeNoAck}
		if slices.Contains(strings.Fields(mode), "ACK") {
			acks = []revision.AckMode{revision.AckModeSequential, revision.AckModeParallel}
		} else if declared.Name == driver.SQS { // each of its modes waits for the answer
			acks = []revision.AckMode{revision.AckModeSequential}
		}
		for _, ack := range acks {
			subject := func(t *testing.T) *sinkTest { return &sinkTest{t: t, peer: fixture(t, mode), delivery: delivery(ack)} }
			own := maps.Clone(cases)
			if ack != revision.AckModeNoAck {
				own["blames no record for the state of its system"] = (*sinkTest).obstructed
			}
			t.Run(mode+" as "+ack.String(), func(t *testing.T) { run(t, subject, (*sinkTest).round, own) })
		}
	}
}

// sinkTest is one case.
type sinkTest struct {
	t        *testing.T
	peer     SinkPeer
	delivery revision.Delivery
	sink     connector.Sink
}

func (s *sinkTest) confirms() bool { return s.delivery.Mode != revision.AckModeNoAck }

// open opens a sink that lasts until end is called or the test ends.
func (s *sinkTest) open() (end func()) {
	holdings := &Holdings{}
	sink, err := s.peer.Open(connector.SinkConfig{Domain: "d", Emitter: "e", Delivery: s.delivery, Holding: holdings.Watch})
	require.NoError(s.t, err)
	s.sink = sink
	end = sync.OnceFunc(func() {
		ctx, cancel := context.WithTimeout(context.Background(), Patience)
		defer cancel()
		require.NoError(s.t, sink.Close(ctx))
		require.Zero(s.t, holdings.Watched(), "the memory budget still counts the sink")
	})
	s.t.Cleanup(end)
	return end
}

// publish reuses memory as an emitter does: outcomes are stale before the call, and payloads are overwritten after it.
func (s *sinkTest) publish(list []connector.Message) []error {
	outcomes := make([]error, len(list))
	connector.Fill(outcomes, errors.New("the sink set no outcome"))
	s.sink.Publish(s.t.Context(), list, outcomes)
	for _, message := range list {
		clear(message.Payload)
	}
	return outcomes
}

func (s *sinkTest) succeed(list []connector.Message) {
	s.t.Helper()
	require.NoError(s.t, errors.Join(s.publish(list)...))
}

func (s *sinkTest) received() (payloads []string) {
	for _, message := range s.peer.Received() {
		payloads = append(payloads, string(message.Payload))
	}
	return payloads
}

// expect requires exactly these records at the other side. Confirmed records must be there already.
func (s *sinkTest) expect(payloads ...string) {
	s.t.Helper()
	eventually(s.t, "the records", func() bool { return s.confirms() || len(s.received()) >= len(payloads) })
	require.Equal(s.t, payloads, s.received())
}

// round also shows that Close flushes.
func (s *sinkTest) round() {
	before, end := s.received(), s.open()
	s.succeed(messages("a"))
	end()
	s.expect(append(before, "a")...)
}

func (s *sinkTest) order() {
	s.open()
	records := numbers(101)
	for batch := range slices.Chunk(records, 50) {
		s.succeed(messages(batch...))
	}
	s.expect(records...)
}

func (s *sinkTest) headers() {
	s.open()
	s.succeed(headed())
	s.expect("with", "without")
	got := s.peer.Received()
	requireHeaded(s.t, got[0].Headers, got[1].Headers, s.peer.LastHeader)
}

// routes also gives one row a topic that no system allows.
func (s *sinkTest) routes() {
	topic, list := s.peer.Divert(), messages("a", "own", "invalid", "b")
	s.open()
	for i, to := range map[int]string{0: topic, 2: strings.Repeat("# ", 200), 3: topic} {
		list[i].Attributes = &connector.Attributes{Topic: to, HasTopic: true}
	}
	outcomes := s.publish(list)
	require.NoError(s.t, errors.Join(outcomes[0], outcomes[1], outcomes[3]))
	require.True(s.t, connector.IsRecordError(outcomes[2]), "%v", outcomes[2])
	s.expect("a", "b")
}

func (s *sinkTest) refusal() {
	s.open()
	outcomes := s.publish(slices.Insert(messages("a", "b"), 1, s.peer.Refused))
	require.NoError(s.t, errors.Join(outcomes[0], outcomes[2]))
	require.ErrorIs(s.t, outcomes[1], s.peer.Refusal)
	require.True(s.t, connector.IsRecordError(outcomes[1]))
	s.expect("a", "b")
	if s.peer.Puzzling != "" {
		s.puzzle()
	}
}

// puzzle repeats what is not settled, as an emitter does. No list of codes may let one record hold up the others for good.
func (s *sinkTest) puzzle() {
	left, failed := messages("c", "d", s.peer.Puzzling, "e"), []string(nil)
	for try := 0; len(left) > 0; try++ {
		require.Less(s.t, try, 10, "%d records are stuck", len(left))
		sent, outcomes := left, make([]error, len(left))
		s.sink.Publish(s.t.Context(), sent, outcomes)
		left = nil
		for i, outcome := range outcomes {
			if connector.IsRecordError(outcome) {
				failed = append(failed, string(sent[i].Payload))
			} else if outcome != nil {
				left = append(left, sent[i])
			}
		}
	}
	require.Equal(s.t, []string{s.peer.Puzzling}, failed)
	s.expect("a", "b", "c", "d", "e")
}

// openImpatient shortens the wait for confirmations. A slow machine may then cause repetitions.
func (s *sinkTest) openImpatient() {
	if s.confirms() {
		s.delivery.AckTimeout = int64(time.Second)
	}
	s.open()
}

func (s *sinkTest) awayAtStart() {
	s.peer.Server.Stop()
	s.openImpatient()
	s.outage()
}

func (s *sinkTest) connect() error {
	require.Implements(s.t, (*connector.ConnectingSink)(nil), s.sink)
	return s.sink.(connector.ConnectingSink).Connect(s.t.Context())
}

func (s *sinkTest) connects() {
	s.peer.Server.Stop()
	end := s.open()
	require.Error(s.t, s.connect())
	s.peer.Server.Start()
	eventually(s.t, "a connection", func() bool { return s.connect() == nil })
	require.Empty(s.t, s.received())
	s.succeed(messages("a"))
	end()
	s.expect("a")
	if s.peer.Misname != nil {
		text := s.peer.Misname()
		s.open()
		require.ErrorContains(s.t, s.connect(), text)
		require.ErrorContains(s.t, s.connect(), text, "the look has created it")
	}
}

func (s *sinkTest) restarted() {
	s.openImpatient()
	s.retry("before")
	s.peer.Server.Stop()
	s.outage()
}

// obstructed holds a sink to the rule that only a record's own fault fails it.
func (s *sinkTest) obstructed() {
	s.openImpatient()
	s.retry("before")
	mend := s.peer.Obstruct()
	for _, count := range []int{1, window - 1, 1} {
		for _, outcome := range s.publish(messages(numbers(count)...)) {
			require.Error(s.t, outcome)
			require.False(s.t, connector.IsRecordError(outcome), "%v", outcome)
		}
	}
	mend()
	s.retry("after")
}

// outage publishes while the system is away and after it is back. Only a sink that confirms nothing may accept
// records meanwhile, and none may blame the records.
func (s *sinkTest) outage() {
	for _, outcome := range s.publish(messages(numbers(window - 1)...)) {
		if outcome != nil || s.confirms() {
			require.ErrorIs(s.t, outcome, failure.CodeSinkUnavailable)
			require.False(s.t, connector.IsRecordError(outcome))
		}
	}
	s.peer.Server.Start()
	s.retry("after")
}

// retry publishes a record until it succeeds, and waits for its arrival.
func (s *sinkTest) retry(payload string) {
	eventually(s.t, "a success", func() bool { return s.publish(messages(payload))[0] == nil })
	eventually(s.t, "the record", func() bool { return slices.Contains(s.received(), payload) })
}
