package watermark

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Both partitions always have records to read. The first one brings a row each second.
func TestOnlyAPartitionThatBringsRowsHoldsTheWatermark(t *testing.T) {
	for name, test := range map[string]struct {
		delayed bool
		want    int64
	}{"dropped records": {false, 109*second - jitter}, "rows of a minute ago": {true, 49 * second}} {
		s, c := started(true)
		for i := range int64(10) {
			s.CheckBacklog()([]int32{0, 1})
			s.Observe(0, i, i, []int64{(100 + i) * second}, nil)
			if test.delayed {
				s.Observe(1, i, i, []int64{(40 + i) * second}, nil)
			}
			end := s.Lap(1) // its rows are on their way already
			s.Settle(0)
			s.Settle(1)
			end()
			c.now += second
		}
		require.Equal(t, test.want, s.Watermark(), name)
	}
}

func TestDroppedRecordsAreSilenceUnlessTheyAreABacklog(t *testing.T) {
	s, c := started(true)
	s.Observe(0, 0, 0, []int64{10 * second}, nil)
	s.Settle(0)
	s.Begin()
	lap := func(seconds int64) {
		s.CheckBacklog()([]int32{0})
		end := s.Lap(0)
		c.now += seconds * second
		end()
	}
	for range 60 {
		lap(1)
	}
	require.Equal(t, second, s.Stalled(), "the first lap")
	require.Equal(t, 68*second-jitter, s.Watermark())
	lap(100)
	require.Equal(t, 98*second, s.Stalled())
}

func TestRowsBehindASettledOffsetHoldTheWatermark(t *testing.T) {
	s, _ := started(true)
	for i := range int64(3) {
		s.CheckBacklog()([]int32{0})
		s.Observe(0, 2*i+1, 2*i+2, []int64{(40 + i) * second}, nil)
	}
	s.CheckBacklog()([]int32{0})
	s.SettleTo(0, 5)
	require.Equal(t, 41*second, s.Watermark())
}
