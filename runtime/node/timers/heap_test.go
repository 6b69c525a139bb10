package timers

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

type chore struct{ Timer }

// Things come when they are due, the earliest first, whatever was moved or taken out before.
func TestScheduleAgainstList(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		var s Heap[*chore]
		chores, want := make([]chore, 8), map[*chore]int64{}
		for range rapid.IntRange(1, 60).Draw(rt, "steps") {
			one := &chores[rapid.IntRange(0, len(chores)-1).Draw(rt, "chore")]
			if rapid.IntRange(0, 3).Draw(rt, "disarmed") == 0 {
				s.Disarm(one)
				delete(want, one)
			} else {
				want[one] = rapid.Int64Range(-3, 3).Draw(rt, "due")
				s.Arm(one, want[one])
			}
			first := int64(math.MaxInt64)
			for _, due := range want {
				first = min(first, due)
			}
			due, pending := s.Next()
			require.Equal(rt, len(want) > 0, pending)
			require.Nil(rt, s.Expired(first-1))
			if pending {
				require.Equal(rt, first, due)
				require.Equal(rt, first, want[s.Expired(first)])
			}
		}
		for before := int64(math.MinInt64); len(want) > 0; {
			next := s.Expired(math.MaxInt64)
			require.GreaterOrEqual(rt, want[next], before)
			before = want[next]
			s.Disarm(next)
			delete(want, next)
		}
		require.Nil(rt, s.Expired(math.MaxInt64))
	})
}
