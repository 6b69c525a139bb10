package window

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMeanDeviationAndDistinctValues(t *testing.T) {
	for name, test := range map[string]struct {
		values          series
		mean, deviation float64
		distinct        int
	}{
		"negative":       {series{integers: []int64{-1, -3, -5}}, -3, 2, 3},
		"equal":          {series{reals: []float64{0.5, 0.5, 0.5}}, 0.5, 0, 1},
		"large integers": {series{integers: []int64{math.MaxInt64, math.MaxInt64 - 1, math.MaxInt64 - 2}}, 0x1p63, 1, 3},
		"large naturals": {series{naturals: []uint64{math.MaxUint64 - 2, math.MaxUint64, math.MaxUint64 - 1}}, 0x1p64, 1, 3},
		"large sum":      {series{reals: []float64{0x3p1022, 0x3p1022, 0x3p1022}}, 0x3p1022, 0, 1},
		"large squares":  {series{reals: []float64{-0x1p1023, 0, 0x1p1023}}, 0, 0x1p1023, 3},
		"small squares":  {series{reals: []float64{-0x1p-1000, 0, 0x1p-1000}}, 0, 0x1p-1000, 3},
	} {
		require.Equal(t, test.mean, test.values.mean(3), name)
		require.Equal(t, test.deviation, test.values.deviation(3), name)
		require.Equal(t, test.distinct, test.values.distinct(), name)
	}
	require.Zero(t, (&series{integers: []int64{7}}).deviation(1))
	require.Equal(t, 2, (&series{reals: []float64{math.NaN(), 0, math.NaN(), math.Copysign(0, -1)}}).distinct())
}
