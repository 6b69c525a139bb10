package connectortest

import (
	"errors"
	"sync/atomic"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// quiesceForms has a plan and cases for each form of ON QUIESCE in spec/connector.
var quiesceForms = map[string]struct {
	plan  revision.Quiesce
	cases map[string]func(*sourceTest)
}{
	"SUSPEND": {
		revision.Quiesce{Mode: revision.QuiesceModeSuspend},
		map[string]func(*sourceTest){"loses nothing": (*sourceTest).keepsAll, "stops": (*sourceTest).stopsHeld},
	},
	"BUFFER": {
		revision.Quiesce{Mode: revision.QuiesceModeBuffer, MaxBytes: 3, Overflow: revision.OverflowBackpressure},
		map[string]func(*sourceTest){"loses nothing": (*sourceTest).keepsAll, "stops": (*sourceTest).stopsHeld},
	},
	"OVERFLOW": {
		revision.Quiesce{Mode: revision.QuiesceModeBuffer, MaxBytes: 3, Overflow: revision.OverflowOldest},
		map[string]func(*sourceTest){
			"drops the oldest": func(s *sourceTest) { s.keepsOnly("2", "3", "4") },
			"drops the newest": func(s *sourceTest) {
				s.config.Quiesce.Overflow = revision.OverflowNewest
				s.keepsOnly("0", "1", "2")
			},
			"stops": (*sourceTest).stopsHeld, "waits out a handoff": (*sourceTest).waitsOutAHandoff,
		},
	},
	"DROP": {
		revision.Quiesce{Mode: revision.QuiesceModeDrop},
		map[string]func(*sourceTest){"drops all": func(s *sourceTest) { s.keepsOnly() }, "waits out a handoff": (*sourceTest).waitsOutAHandoff},
	},
	"REJECT": {
		revision.Quiesce{Mode: revision.QuiesceModeReject, RetryAfter: int64(time.Second)},
		map[string]func(*sourceTest){"refuses senders": (*sourceTest).rejects, "waits out a handoff": (*sourceTest).waitsOutAHandoff},
	},
}

func (s *sourceTest) keepsAll() { s.waitsOut(false) }

func (s *sourceTest) waitsOutAHandoff() { s.waitsOut(true) }

func (s *sourceTest) waitsOut(handoff bool) {
	s.start()
	release := s.graph.hold(handoff)
	sent := s.sending(numbers(10)...)
	eventually(s.t, "the hold", func() bool { return s.graph.Refusals() > 0 })
	release()
	require.NoError(s.t, sent())
	s.expect(numbers(10)...)
	require.Equal(s.t, 1, s.graph.Refusals(), "the source waits for the release and does not poll")
}

// stopsHeld ends a source during a hold. A record that was accepted must reach the successor.
func (s *sourceTest) stopsHeld() {
	s.config.Backlog = &connector.Backlog{}
	stop := s.start()
	s.graph.Hold()
	sent := s.sending("a")
	eventually(s.t, "the hold", func() bool { return s.graph.Refusals() > 0 })
	stop()
	s.graph = &Graph{}
	s.start()
	if sent() != nil {
		s.send("a")
	}
	s.send("b")
	s.expect("a", "b")
}

// keepsOnly sends five records of one byte into a hold. The loss is reported until records are admitted again.
func (s *sourceTest) keepsOnly(kept ...string) {
	var counted atomic.Int64
	s.config.Backlog = &connector.Backlog{Dropped: func(records int, _ connector.DropReason) { counted.Add(int64(records)) }}
	s.start()
	release, records := s.graph.Hold(), numbers(5)
	s.send(records[0])
	eventually(s.t, "the hold", func() bool { return s.graph.Refusals() > 0 })
	s.send(records[1:]...)
	eventually(s.t, "a report of the loss", func() bool {
		loss, is := errors.AsType[*failure.HoldOverflow](s.graph.State())
		return is && loss.Dropped == uint64(len(records)-len(kept))
	})
	release()
	s.expect(kept...)
	s.send("end")
	s.expect(append(kept, "end")...)
	eventually(s.t, "the end of the report", func() bool { return s.graph.State() == nil })
	require.EqualValues(s.t, len(records)-len(kept), counted.Load())
}

func (s *sourceTest) rejects() {
	s.start()
	release := s.graph.Hold()
	for range 2 {
		require.ErrorIs(s.t, s.peer.Send(messages("refused")), ErrRejected)
	}
	release()
	s.send("taken")
	s.expect("taken")
}
