package window

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/watermark"
)

// inPlace leaves a plan those aggregates that can be summed up where their rows lie.
func inPlace(t *testing.T, plan *revision.WindowProcessor) *revision.WindowProcessor {
	require.False(t, foldsInPlace(newLayout(plan)))
	plan.Accumulators = slices.DeleteFunc(plan.Accumulators, func(a revision.Accumulator) bool {
		method := methodOf(a.Aggregate)
		return method == spreading || method == tallying || method == choosing && (a.Argument == wordColumn || a.By == wordColumn)
	})
	require.True(t, foldsInPlace(newLayout(plan)))
	return plan
}

func TestTotalsOfWholeBatchesAgreeWithAPlainLoop(t *testing.T) {
	forSeeds(t, 30, func(t *testing.T, random *rand.Rand) {
		plan := inPlace(t, withAggregates(&revision.WindowProcessor{UntilEnd: true}, random.IntN(3), false))
		agree(t, random, plan, drawTable(random, 1+random.IntN(300), 5))
	})
}

// Rows that name their branches are added one by one. Runs must give the same digits, whether they are retained or not.
func TestRunsOfRowsGiveWhatSingleRowsGive(t *testing.T) {
	forSeeds(t, 40, func(t *testing.T, random *rand.Rand) {
		step := 1 + random.Int64N(4)
		plan := inPlace(t, withAggregates(&revision.WindowProcessor{
			Width: revision.WindowBound{Duration: step*[]int64{1, 1, 2, leastOverlap}[random.IntN(4)] + random.Int64N(4)/3}, Step: revision.WindowBound{Duration: step},
			Alignment: &revision.Alignment{Lateness: random.Int64N(3)}, UntilEnd: random.IntN(4) == 0,
		}, random.IntN(3), false))
		rows, now := drawTable(random, []int{600, 600, 600, 3 * droppedRows}[random.IntN(4)], 0), int64(0)
		for i, whole := 0, random.IntN(2) == 0; i < len(rows); i++ {
			now += int64(random.IntN(len(rows)/15) / (len(rows)/15 - 1))
			rows[i].at = now - int64(random.IntN(100)/99*random.IntN(12))
			if whole {
				rows[i].cells[countColumn], rows[i].cells[realColumn] = random.Int64N(5), random.Float64()
			}
		}
		seed := random.Uint64()
		run := func(single, transient bool) (results []any) {
			set, cuts, mark := NewSet(plan, 0), rand.New(rand.NewPCG(seed, 0)), watermark.None
			if transient {
				set.Transient()
			}
			for left := rows; len(left) > 0; {
				some := left[:min(len(left), 1+cuts.IntN(len(rows)/3))]
				left = left[len(some):]
				r, stride := Rows{Arguments: columnsOf(some), Count: len(some)}, 1+cuts.IntN(2)
				for i, row := range some {
					r.Times, r.Marks, mark = repeated(r.Times, row.at, stride), repeated(r.Marks, mark, stride), max(mark, row.at)
					if stride > 1 {
						r.Times[2*i], r.Marks[2*i], r.Selection = future, future, append(r.Selection, int32(2*i+1))
					}
				}
				if single {
					r.Branches.Row = make([]uint32, len(r.Times))
				}
				refused, beyond := set.Add(r, future)
				if len(left) == 0 {
					set.CloseAll(future, math.MaxInt)
				} else if !plan.UntilEnd {
					set.Closed = mark - plan.Alignment.Lateness
					set.CloseDue(future, math.MaxInt)
				}
				done, columns, err := set.Take()
				require.NoError(t, err)
				retained, _ := set.Size()
				results = append(results, refused, beyond, set.Late, set.Latest, retained, done.Low, fmt.Sprint(columns))
			}
			_, bytes := set.Size()
			require.Zero(t, bytes)
			return results
		}
		want := run(true, false)
		require.Equal(t, want, run(false, false))
		require.Equal(t, want, run(false, true))
	})
}

func TestRunsCountCollections(t *testing.T) {
	list := datatype.Type{Kind: datatype.KindVec, Element: &i64}
	set := NewSet(&revision.WindowProcessor{
		Width: revision.WindowBound{Duration: 10}, Step: revision.WindowBound{Duration: 10}, Alignment: &revision.Alignment{},
		ArgumentTypes: []datatype.Type{list}, Accumulators: []revision.Accumulator{{Aggregate: revision.AggregateCount, Type: i64}},
	}, 0)
	set.Transient()
	// The second window begins behind a run that is summed up in its batch, and goes on in the next batch.
	for _, times := range [][]int64{append(make([]int64, 2*summedRows), 10, 11, 12), {13}} {
		lists := array.NewListBuilder(memory.DefaultAllocator, arrow.PrimitiveTypes.Int64)
		for _, at := range times {
			lists.Append(at != 11)
		}
		set.Add(Rows{Arguments: []arrow.Array{lists.NewArray()}, Count: len(times), Times: times}, future)
	}
	set.CloseAll(future, math.MaxInt)
	_, columns, err := set.Take()
	require.NoError(t, err)
	require.Equal(t, []int64{2 * summedRows, 3}, columns[0].(*array.Int64).Int64Values())
	_, bytes := set.Size()
	require.Zero(t, bytes)
}
