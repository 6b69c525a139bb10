package window

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
)

// aggregated returns an aggregate over some values, or its failure. The rows are summed up in parts of some size.
func aggregated(aggregate revision.Aggregate, values series, part int) any {
	kind, count := f64, len(values.integers)+len(values.naturals)+len(values.reals)
	if values.integers != nil {
		kind = i64
	} else if values.naturals != nil {
		kind = datatype.Type{Kind: datatype.KindU64}
	}
	accumulator := revision.Accumulator{Aggregate: aggregate, Type: f64, Percent: 50}
	if aggregate == revision.AggregateCountDistinct {
		accumulator.Type = i64
	}
	w := NewSet(&revision.WindowProcessor{ArgumentTypes: []datatype.Type{kind}, Accumulators: []revision.Accumulator{accumulator}}, 0)
	rows := &pane{times: make([]int64, count), values: []series{values}}
	for from := 0; from < count; from += part {
		w.whole.merge(w.summaryOfRows(rows, from, min(from+part, count)))
	}
	w.whole.countRows(rows, 0, count, 1)
	w.finish(&closing{state: w.newWindow(nil), tallied: &w.whole, rows: rows})
	done, columns, _ := w.Take()
	if len(done.Failed) > 0 {
		return done.Failed[0].Cause
	}
	return columns[0].GetOneForMarshal(0)
}

func TestMeanDeviationAndDistinctValues(t *testing.T) {
	for name, test := range map[string]struct {
		values          series
		mean, deviation float64
		distinct        int64
	}{
		"negative":       {series{integers: []int64{-1, -3, -5}}, -3, 2, 3},
		"equal":          {series{reals: []float64{0.5, 0.5, 0.5}}, 0.5, 0, 1},
		"large integers": {series{integers: []int64{math.MaxInt64, math.MaxInt64 - 1, math.MaxInt64 - 2}}, 0x1p63, 1, 3},
		"large naturals": {series{naturals: []uint64{math.MaxUint64 - 2, math.MaxUint64, math.MaxUint64 - 1}}, 0x1p64, 1, 3},
		"large sum":      {series{reals: []float64{0x3p1022, 0x3p1022, 0x3p1022}}, 0x3p1022, 0, 1},
		"large squares":  {series{reals: []float64{-0x1p1023, 0, 0x1p1023}}, 0, 0x1p1023, 3},
		"small squares":  {series{reals: []float64{-0x1p-1000, 0, 0x1p-1000}}, 0, 0x1p-1000, 3},
	} {
		for part := 1; part <= 3; part++ {
			require.Equal(t, test.mean, aggregated(revision.AggregateAvg, test.values, part), name)
			require.Equal(t, test.deviation, aggregated(revision.AggregateStddev, test.values, part), name)
			require.Equal(t, test.distinct, aggregated(revision.AggregateCountDistinct, test.values, part), name)
		}
	}
	require.Equal(t, 0.0, aggregated(revision.AggregateStddev, series{integers: []int64{7}}, 1))
	require.Equal(t, int64(2), aggregated(revision.AggregateCountDistinct, series{reals: []float64{math.NaN(), 0, math.NaN(), math.Copysign(0, -1)}}, 1))
}

func TestMedianOfExtremeValues(t *testing.T) {
	for want, values := range map[float64][]float64{0: {math.MaxFloat64, -math.MaxFloat64}, 2: {math.NaN(), 2, 1}, 3: {math.Inf(1), 3, math.Inf(-1)}} {
		require.Equal(t, want, aggregated(revision.AggregateQuantile, series{reals: values}, 3))
	}
	require.ErrorContains(t, aggregated(revision.AggregateQuantile, series{reals: []float64{1, math.NaN()}}, 3).(error), "not finite")
}
