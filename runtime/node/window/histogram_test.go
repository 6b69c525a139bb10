package window

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
)

// histograms is a window over one F64 argument with percentiles of ten buckets from 0 to 100.
func histograms(delay int64, percents ...float64) *Set {
	plan := &revision.WindowProcessor{ArgumentTypes: []datatype.Type{f64}}
	for _, percent := range percents {
		plan.Accumulators = append(plan.Accumulators, revision.Accumulator{
			Aggregate: revision.AggregatePercentile, Type: datatype.Type{Kind: datatype.KindF64},
			Histogram: &revision.Histogram{Percent: percent, Buckets: 10, Minimum: 0, Maximum: 100, Delay: delay},
		})
	}
	return NewSet(plan, 0)
}

func arrived(state *window, list ...float64) {
	for _, value := range list {
		state.append(0, arguments{{reals: []float64{value}}}, 0)
	}
}

// percentiles returns the values of all accumulators at a time of the window's clock.
func percentiles(w *Set, state *window, clock int64) []float64 {
	var found []float64
	summary := &summary{layout: w.whole.layout}
	summary.add(&state.pane)
	for i := range w.plan.Accumulators {
		value, _ := w.percentile(state, summary.tally(0, &summary.slots[i]), i, clock)
		found = append(found, value)
	}
	return found
}

// The values are worked examples of the language.
func TestPercentiles(t *testing.T) {
	w, state := histograms(0, 50, 90, 0, 100), &window{pane: pane{values: make([]series, 1)}}
	arrived(state, 10, 20, 30)
	require.Equal(t, []float64{25, 35, 15, 35}, percentiles(w, state, 0))
	require.Equal(t, []int{-1, -1, -1, -1}, w.owners)
	w.depart(state, &state.pane, 1, 5)
	state.leave(1)
	require.Nil(t, state.departed)
	require.Equal(t, []float64{35, 35, 25, 35}, percentiles(w, state, 5))
}

func TestDepartedValuesCountForTheirDelay(t *testing.T) {
	w, state := histograms(10, 0, 100), &window{pane: pane{values: make([]series, 1)}}
	require.Equal(t, []int{0, 0}, w.owners)
	arrived(state, 10, 20, 30)
	w.depart(state, &state.pane, 2, 5)
	state.leave(2)
	require.Equal(t, []float64{15, 35}, percentiles(w, state, 14))
	require.Equal(t, []float64{35, 35}, percentiles(w, state, 15))
	require.Empty(t, state.departed[0].values)
}

func TestBucketsTakeEveryFiniteValue(t *testing.T) {
	h := &revision.Histogram{Buckets: 10, Minimum: 0, Maximum: 100}
	for value, bucket := range map[float64]int{-1: 0, 0: 0, 9.9: 0, 10: 1, 99.9: 9, 100: 9, 1e300: 9, -1e300: 0} {
		require.Equal(t, bucket, bucketOf(h, value), value)
	}
	wide := &revision.Histogram{Buckets: 2, Minimum: -math.MaxFloat64, Maximum: math.MaxFloat64}
	require.Equal(t, 0, bucketOf(wide, -math.MaxFloat64))
	require.Equal(t, 1, bucketOf(wide, math.MaxFloat64))
	require.Equal(t, math.MaxFloat64, bucketWidth(wide))
}

func TestPercentileTakesTheNearestRank(t *testing.T) {
	for _, rows := range []int{51, 251, 501} {
		w, state := histograms(0, 0), &window{pane: pane{values: make([]series, 1)}}
		for row := range rows {
			arrived(state, float64(row))
		}
		for tenths := range 1001 {
			*w.plan.Accumulators[0].Histogram = revision.Histogram{Percent: float64(tenths) / 10, Buckets: 512, Maximum: 512}
			rank := (tenths*(rows-1) + 500) / 1000
			require.Equal(t, []float64{float64(rank) + 0.5}, percentiles(w, state, 0), "%d tenths of %d rows", tenths, rows)
		}
	}
}
