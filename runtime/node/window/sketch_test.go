package window

import (
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/store/statename"
)

// Saved sketches are merged with new values, so these must stay what they are.
func TestKeysOfSketchesNeverChange(t *testing.T) {
	require.Equal(t, []uint64{0xe220a8397b1dcdaf, 0x2d06800538d394c2, 0xc024000000000000, 0xc08f400000000000, 0x400fffffffffffff},
		[]uint64{hashOfBits(0), hashOfText(""), roundedKey(10), roundedKey(1003), roundedKey(-1)})
}

// addSaving adds values to groups in some batches, with a write after each and a crash after some.
func (k *keeper) addSaving(random *rand.Rand, groups []int64, column func(from, to int) arrow.Array) {
	for from := 0; from < len(groups); {
		to := min(len(groups), from+1+random.IntN(len(groups)/4))
		k.add(numbers(groups[from:to]...), column(from, to))
		if k.write(false); random.IntN(3) == 0 {
			k.succeed(k.plan, statename.Carry{}, true)
		}
		from = to
	}
}

func TestApproxCountDistinctStaysWithinItsError(t *testing.T) {
	random, exact := rand.New(rand.NewPCG(1, 0)), make([]map[int64]bool, 60)
	var groups, values []int64
	for group := range exact {
		exact[group] = map[int64]bool{}
		zipf := rand.NewZipf(random, 1.05, 1, 1<<40)
		for range int(math.Pow(1.19, float64(group))) + 300*(group%2) {
			value := int64(zipf.Uint64())
			groups, values, exact[group][value] = append(groups, int64(group)), append(values, value), true
		}
	}
	random.Shuffle(len(groups), func(a, b int) {
		groups[a], groups[b], values[a], values[b] = groups[b], groups[a], values[b], values[a]
	})
	texts := make([]string, len(values))
	for i, value := range values {
		texts[i] = "user " + strconv.FormatInt(value, 10)
	}
	for kind, column := range map[datatype.Kind]func(from, to int) arrow.Array{
		datatype.KindI64: func(from, to int) arrow.Array { return numbers(values[from:to]...) },
		datatype.KindString: func(from, to int) arrow.Array {
			column, _ := textColumn(texts[from:to], nil)
			return column
		},
	} {
		plan := totalsOf(datatype.Type{Kind: kind}, revision.AggregateApproxCountDistinct)
		once, saving := keep(t, plan), keep(t, plan)
		once.add(numbers(groups...), column(0, len(groups)))
		saving.addSaving(rand.New(rand.NewPCG(2, 0)), groups, column)
		results, squares, estimated := once.emit(false), 0.0, 0.0
		require.Equal(t, results, saving.emit(false))
		for _, result := range results {
			want, got := float64(len(exact[result[0].(int64)])), float64(result[1].(int64))
			if want <= exactHashes {
				require.Equal(t, want, got)
				continue
			}
			require.InEpsilon(t, want, got, 0.05)
			squares, estimated = squares+(got/want-1)*(got/want-1), estimated+1
		}
		require.Greater(t, estimated, 20.0)
		require.Less(t, math.Sqrt(squares/estimated), 0.02)
		_, bytes := once.Size()
		require.Less(t, bytes, int64(len(exact)*(registerCount+300)))
	}
}

func TestMergedSketchesEqualOneOfAllValues(t *testing.T) {
	for _, sizes := range [][]uint64{{100, 100}, {200, 200}, {10, 1_000_000}, {5000, 10}, {5000, 5000}} {
		var all, merged sketch
		next, count := uint64(0), uint64(0)
		for _, size := range sizes {
			var part sketch
			for next -= next / 4; size > 0; size, next = size-1, next+1 {
				all.note(hashOfBits(next))
				part.note(hashOfBits(next))
			}
			merged.merge(&part, 1)
			count = max(count, next)
		}
		require.Equal(t, all.distinct(), merged.distinct())
		require.InEpsilon(t, count, merged.distinct(), 0.05)
	}
}

func TestApproxPercentileStaysWithinItsError(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))
	draws := []func() float64{
		func() float64 { return math.Exp(3 * random.NormFloat64()) },
		func() float64 { return math.Floor(math.Pow(random.Float64(), -2)) },
		func() float64 { return -1e-200 * random.ExpFloat64() },
		func() float64 { return math.MaxFloat64 * (1 - random.Float64()*random.Float64()/2) },
	}
	plan, percents := totalsOf(f64), []float64{0, 1, 50, 90, 99.9, 100}
	for _, percent := range percents {
		plan.Accumulators = append(plan.Accumulators, revision.Accumulator{Aggregate: revision.AggregateApproxPercentile, Argument: 1, Type: f64, Percent: percent})
	}
	groups, values, sorted := make([]int64, 40_000), make([]float64, 40_000), make([][]float64, len(draws))
	for row := range groups {
		group := random.IntN(len(draws))
		groups[row], values[row] = int64(group), draws[group]()
		sorted[group] = append(sorted[group], values[row])
	}
	k := keep(t, plan)
	k.addSaving(random, groups, func(from, to int) arrow.Array { return numbers(values[from:to]...) })
	results := k.emit(false)
	require.Len(t, results, len(draws))
	for _, result := range results {
		all := slices.Sorted(slices.Values(sorted[result[0].(int64)]))
		for i, percent := range percents {
			rank, fraction := math.Modf(percent / 100 * float64(len(all)-1))
			require.InEpsilon(t, all[int(rank)]*(1-fraction)+all[min(int(rank)+1, len(all)-1)]*fraction, result[1+i], 0.008)
		}
	}
}

func TestApproxPercentileFailsOnlyWhereItsResultIsNotFinite(t *testing.T) {
	k := keep(t, totalsOf(f64, revision.AggregateApproxPercentile))
	k.add(numbers[int64](1, 1, 1, 2, 2), numbers(math.Inf(-1), 3, -math.NaN(), 1, math.NaN()))
	results := k.emit(false)
	require.Equal(t, []any{int64(1), 3.0}, results[0])
	require.ErrorContains(t, results[1][2].(error), "not finite")
}

func TestSketchesOfSmallGroupsAreSmall(t *testing.T) {
	const groups = 10_000
	keys := make([]int64, 2*groups)
	for row := range keys {
		keys[row] = int64(row / 2)
	}
	k, before := keep(t, totalsOf(i64, revision.AggregateApproxCountDistinct, revision.AggregateApproxPercentile)), heapBytes()
	k.add(numbers(keys...), numbers(keys...))
	written, _ := k.write(true)
	k.chain = nil
	heap := heapBytes() - before
	_, counted := k.Size()
	require.Less(t, written, 200*groups)
	require.Less(t, heap, int64(700*groups))
	require.InEpsilon(t, heap, counted, 0.3)
}

// Sums of squares and products would lose every digit of these.
func TestPairsFarFromZeroKeepTheirDigits(t *testing.T) {
	plan := totalsOf(f64, revision.AggregateCorr, revision.AggregateCovarSamp)
	plan.Groups, plan.Accumulators = nil, plan.Accumulators[1:]
	plan.Accumulators[0].Type, plan.Accumulators[1].Type = f64, f64
	for _, scale := range []float64{1, 0x1p-900, 0x1p900} {
		k := keep(t, plan)
		k.add(numbers[int64](1<<62+1, 1<<62+2, 1<<62+3, 1<<62+4), numbers((1e12+2)*scale, (1e12+1)*scale, (1e12+4)*scale, (1e12+3)*scale))
		result := k.emit(false)[0]
		require.InEpsilon(t, 0.6, result[0], 1e-14)
		require.InEpsilon(t, scale, result[1], 1e-14)
	}
}
