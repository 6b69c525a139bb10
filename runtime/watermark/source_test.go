package watermark

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const second = int64(time.Second)

type setClock struct{ now int64 }

func (c *setClock) Now() int64              { return c.now }
func (*setClock) Until(int64) time.Duration { return 0 }

func started(dated bool) (*Source, *setClock) {
	c := &setClock{now: 1_000_000 * second}
	s := New(c, dated)
	s.Stall(Starting, false)
	return s, c
}

// A source is busy for 100 s with rows that are a day old.
func TestBacklogStallsAndADelayedStreamDoesNot(t *testing.T) {
	for speed, stalled := range map[int64]int64{1: 5, 60: 100} {
		s, c := started(true)
		first := c.now - 86400*second
		s.Begin()
		for i := range int64(100) {
			s.Observe(0, 0, 0, []int64{first + i*speed*second}, nil)
			c.now += second
		}
		require.Equal(t, stalled*second, s.Stalled(), "at %d times the speed of the clock", speed)
	}
}

func TestIdleSourceFollowsTheClockByItsDelay(t *testing.T) {
	s, c := started(true)
	require.Equal(t, Any, s.Watermark())
	s.Observe(0, 0, 0, []int64{10 * second}, nil)
	s.Stall(Disconnected, true)
	c.now += 60 * second
	s.Stall(Disconnected, false)
	c.now += 5 * second
	require.Equal(t, 15*second-jitter, s.Watermark())
}

// One of two readers is always a group ahead, and has the latest one open when the system is asked.
func TestReadersThatOvertakeEachOtherMoveTheWatermark(t *testing.T) {
	s, _ := started(true)
	s.BacklogUnknown()
	for _, offset := range []int64{2, 1, 4, 3, 6, 5} {
		marks := []int64{0}
		s.Observe(0, offset, offset, []int64{offset * second}, marks)
		require.Less(t, marks[0], offset*second)
	}
	s.SettleTo(0, 4)
	s.CheckBacklog()([]int32{0})
	require.Equal(t, 3*second, s.Watermark())
}

func TestFastSenderCountsWhenItsTimeHasCome(t *testing.T) {
	s, c := started(true)
	s.Observe(0, 0, 0, []int64{10 * second, c.now + 5*second}, nil)
	require.Equal(t, 10*second, s.Watermark())
	c.now += 5 * second
	require.Equal(t, c.now, s.Watermark())
}

func TestRowWithoutATimeIsNeverLate(t *testing.T) {
	s, c := started(false)
	mark, times := s.Watermark(), []int64{c.now - second}
	s.Arrive(times)
	require.Equal(t, []int64{mark}, times)
}
