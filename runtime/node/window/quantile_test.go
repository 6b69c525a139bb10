package window

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSelectingAgreesWithSorting(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))
	for range 2000 {
		values, spread := make([]float64, 1+random.IntN(300)), 1<<random.IntN(10)
		for i := range values {
			values[i] = float64(1-2*random.IntN(2)) / float64(random.IntN(spread)) // with infinities
		}
		sorted, rank := slices.Sorted(slices.Values(values)), random.IntN(len(values))
		selectRank(values, rank)
		slices.Sort(values[:rank])
		slices.Sort(values[rank+1:])
		require.Equal(t, sorted, values)
	}
}

func TestNaNIsTheGreatestValueOfAQuantile(t *testing.T) {
	for percent, want := range map[float64]float64{0: 1, 25: 2, 50: 3, 75: math.NaN(), 100: math.NaN()} {
		require.InDelta(t, want, quantile([]float64{3, math.NaN(), 1}, percent), 0)
	}
}

func BenchmarkMedian(b *testing.B) {
	all, values := make([]float64, 1<<16), make([]float64, 505)
	for i := range all {
		all[i] = rand.Float64()
	}
	for name, find := range map[string]func(){"sorting": func() { slices.Sort(values) }, "selecting": func() { quantile(values, 50) }} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				copy(values, all[rand.IntN(len(all)-len(values)):])
				find()
			}
		})
	}
}
