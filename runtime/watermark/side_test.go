package watermark

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/message"
)

func TestABusySourceCatchesUpLapByLap(t *testing.T) {
	s, c := started(false)
	lag := func() int64 { return s.Tell("i", "n").Lag }
	require.Zero(t, lag(), "it cannot see a backlog")
	s.BacklogUnknown()
	require.EqualValues(t, NoLag, lag())
	s.CheckBacklog()([]int32{0})
	first := s.Lap(0)
	c.now += second
	s.CheckBacklog()([]int32{0, 1})
	other := s.Lap(1)
	require.EqualValues(t, NoLag, lag())
	c.now += second
	first()
	require.Equal(t, 2*second, lag())
	s.CheckBacklog()([]int32{1})
	require.Equal(t, 2*second, lag(), "the second partition was empty at the first backlog check")
	other()
	s.BacklogUnknown()
	require.Equal(t, second, lag())
	s.Stall(Paused, true)
	require.EqualValues(t, NoLag, lag())
}

func TestSilenceBeginsAnewAfterAPause(t *testing.T) {
	s, c := started(true)
	s.Observe(0, 0, 0, []int64{second}, nil)
	c.now += 9 * second
	require.Equal(t, 9*second, s.Tell("i", "n").Silence)
	s.Stall(Paused, true)
	c.now += 9 * second
	s.Stall(Paused, false)
	c.now += second
	require.Equal(t, second, s.Tell("i", "n").Silence)
	s.Begin()
	require.Zero(t, s.Tell("i", "n").Silence)
}

func TestTheTimeOfASide(t *testing.T) {
	const now = 2 * UnsetClock
	read := func(ingestor, node string, latest, silence int64) message.SourceReading {
		r := message.SourceReading{Listens: node != "", Silence: silence, Lag: 3, Progress: message.ListenerReading{Ingestor: ingestor, Node: node, Latest: latest, Mark: latest}}
		if latest == None {
			r.Progress.Mark = Any
		}
		return r
	}
	behind := read("a", "", 5, 0)
	behind.Progress.Busy = true
	for name, test := range map[string]struct {
		readings     []message.SourceReading
		stored, want int64
	}{
		"no row yet":                    {[]message.SourceReading{read("a", "", None, 99)}, None, Any},
		"no row since a restart":        {[]message.SourceReading{read("a", "", None, 5), read("b", "", None, 5)}, 7, 7},
		"a first post may come again":   {[]message.SourceReading{read("a", "", None, 4)}, 7, None},
		"a later post may come again":   {[]message.SourceReading{read("a", "", 5, 4)}, 7, 5},
		"it has not come again":         {[]message.SourceReading{read("a", "", 5, 5)}, 7, 7},
		"one source has no row":         {[]message.SourceReading{read("a", "", 5, 0), read("b", "", None, 0)}, 7, 5},
		"idle":                          {[]message.SourceReading{read("a", "", 5, 10)}, None, now - 3},
		"one source is idle":            {[]message.SourceReading{read("b", "", 5, 10), read("a", "", 8, 9)}, None, 8},
		"an endpoint idle on one node":  {[]message.SourceReading{read("a", "x", 5, 10), read("a", "y", 8, 9)}, None, 8},
		"an endpoint idle on all nodes": {[]message.SourceReading{read("a", "x", 5, 10), read("a", "y", None, 10)}, None, now - 3},
		"a clock that nobody has set":   {[]message.SourceReading{read("b", "", 5, 0), read("a", "", now-9, 0)}, None, now - 9},
		"a backlog of two years":        {[]message.SourceReading{behind, read("b", "", now-9, 0)}, None, 5},
	} {
		var side Side
		q := Question{Sent: now, Idle: 10, Latest: test.stored, Patience: 5}
		require.Equal(t, test.want, side.Join(test.readings, q).Next, name)
		answer := side.Join(test.readings, q)
		require.Equal(t, []any{test.want, "a"}, []any{answer.Mark, answer.Slowest}, name)
	}
}
