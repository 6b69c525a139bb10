package connectortest

import (
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/driver"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/watermark"
)

// unnumbered are the acknowledging sources whose systems give records no usable position. They cannot tell what they
// have caught up with either.
var unnumbered = []string{driver.MQTT, driver.Pulsar, driver.RabbitMQ, driver.SQS}

// state counts records by their positions, as that of a step does.
type state struct {
	positions []connector.Position
	counted   []string
	floor     int64
	seen      map[[2]uint64]bool
}

func (s *state) add(record string, at connector.Position) {
	s.positions = append(s.positions, at)
	if at.Log != nil {
		committed, id := at.Log.Committed.Load(), [2]uint64{at.Log.ID, uint64(at.Offset)}
		if committed < s.floor || s.seen == nil {
			s.seen = map[[2]uint64]bool{}
		}
		if s.floor = committed; at.Offset < committed || s.seen[id] {
			return
		}
		s.seen[id] = true
	}
	s.counted = append(s.counted, record)
}

// Positions returns those of the admitted records; none when the source passes none.
func (g *Graph) Positions() []connector.Position {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Clone(g.state.positions)
}

// Counted lists the records with positions that a state would not take for repetitions.
func (g *Graph) Counted() []string {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Clone(g.state.counted)
}

func (s *sourceTest) countedOnce() {
	s.stall("b")
	stop := s.start()
	s.send("a", "b")
	s.expect("a", "b")
	stop()
	s.start()
	s.send("c")
	s.expect("a", "b", "b", "c")
	require.Equal(s.t, []string{"a", "b", "c"}, s.graph.Counted())
	last := s.graph.Positions()[3]
	eventually(s.t, "the state to forget", func() bool { return last.Log.Committed.Load() > last.Offset })
}

func (s *sourceTest) watermarkWaits() {
	progress, safe := watermark.New(&clock.Wall{}, true), make(chan struct{})
	progress.Open()
	progress.Want(true)
	s.config.Progress, s.graph.Outcome = progress, func(string, int) (<-chan struct{}, error) { return safe, nil }
	s.start()
	s.send("a")
	s.expect("a")
	require.Len(s.t, s.graph.Positions(), 1)
	offset, at := s.graph.Positions()[0].Offset, int64(time.Hour)
	progress.Observe(0, offset, offset, []int64{at}, nil)
	require.Never(s.t, func() bool { return progress.Watermark() >= at }, 300*time.Millisecond, 10*time.Millisecond)
	close(safe)
	eventually(s.t, "the watermark to follow the clock", func() bool { return progress.Watermark() > at })
}

// catchesUp has rows without times of their own. Two records are always unsettled.
func (s *sourceTest) catchesUp() {
	progress := watermark.New(&clock.Wall{}, false)
	progress.Open()
	progress.Await(true)
	var gates sync.Map
	gate := func(record string) chan struct{} {
		found, _ := gates.LoadOrStore(record, make(chan struct{}))
		return found.(chan struct{})
	}
	s.config.Progress, s.graph.Outcome = progress, func(record string, _ int) (<-chan struct{}, error) { return gate(record), nil }
	s.start()
	s.send("0")
	s.expect("0")
	sent := time.Now()
	caughtUp := func() bool {
		asked := time.Now()
		lag := progress.Tell("i", "node").Lag
		return lag != watermark.NoLag && asked.Add(-time.Duration(lag)).After(sent)
	}
	s.send("1")
	require.Never(s.t, caughtUp, 300*time.Millisecond, 10*time.Millisecond)
	settled := 0
	eventually(s.t, "the source to catch up", func() bool {
		if len(s.graph.Records()) > settled {
			s.send(strconv.Itoa(settled + 2))
			close(gate(strconv.Itoa(settled)))
			settled++
		}
		return caughtUp()
	})
}

func (s *sourceTest) loads() {
	s.config.Progress = watermark.New(&clock.Wall{}, false)
	s.config.Progress.Open()
	s.config.Progress.Await(true)
	caughtUp := func() bool { return s.config.Progress.Tell("i", "node").Lag != watermark.NoLag }
	release := s.graph.Block()
	s.send("a")
	s.start()
	eventually(s.t, "backpressure", func() bool { return s.graph.Attempts() > 0 })
	require.Never(s.t, caughtUp, 300*time.Millisecond, 10*time.Millisecond)
	release()
	eventually(s.t, "the source to catch up", caughtUp)
}
