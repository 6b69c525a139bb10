package window

import (
	"math"
	"runtime"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
)

// overlapping returns windows with a step of 1 over one argument.
func overlapping(width int64, accumulators ...revision.Accumulator) *revision.WindowProcessor {
	return &revision.WindowProcessor{
		Width: revision.WindowBound{Duration: width}, Step: revision.WindowBound{Duration: 1}, Alignment: &revision.Alignment{},
		ArgumentTypes: []datatype.Type{i64}, Accumulators: accumulators,
	}
}

// addNumbers adds the numbers below a count as rows of one time.
func addNumbers(set *Set, at int64, count int) {
	values := make([]int64, count)
	for i := range values {
		values[i] = int64(i)
	}
	column := columnar.Fixed(arrow.PrimitiveTypes.Int64, count, nil, arrow.GetBytes(values))
	set.Add(Rows{Arguments: []arrow.Array{column}, Count: count, Times: repeated(nil, at, count)}, future)
}

func heapBytes() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// The branch never runs empty, which would end its slide.
func TestMemoryOfGroupsEndsWithThem(t *testing.T) {
	const width, burst = 10, 10_000
	plan := overlapping(width,
		revision.Accumulator{Aggregate: revision.AggregateGrouped, Type: i64}, revision.Accumulator{Aggregate: revision.AggregateMax, Type: i64},
		revision.Accumulator{Aggregate: revision.AggregateStddev, Type: f64}, revision.Accumulator{Aggregate: revision.AggregateCountDistinct, Type: i64})
	plan.Groups = []uint32{0}
	set := NewSet(plan, 0)
	set.Capture(true)
	before := heapBytes()
	for at := range int64(10 * width) {
		if addNumbers(set, at, 1); at < width/2 {
			addNumbers(set, at, burst)
		}
		set.Closed = at
		set.CloseDue(future, math.MaxInt)
		_, _, err := set.Take()
		require.NoError(t, err)
		set.Capture(false)
	}
	require.Less(t, heapBytes()-before, int64(10*burst))
	runtime.KeepAlive(set)
}

// After a pause many windows close at once, and each list has nearly all rows.
func TestLargeResultsLeaveInParts(t *testing.T) {
	const width, rows = 64, 100_000
	set := NewSet(overlapping(width, revision.Accumulator{Aggregate: revision.AggregateCollect, Type: datatype.Type{Kind: datatype.KindVec, Element: &i64}}), 0)
	addNumbers(set, 0, rows)
	set.Closed = future
	windows := 0
	for set.DueAt(future) {
		set.CloseDue(future, math.MaxInt)
		done, columns, err := set.Take()
		require.NoError(t, err)
		require.Less(t, columnar.Bytes(columns), int64(17<<20))
		windows += len(done.Low)
	}
	require.Equal(t, width, windows)
}
