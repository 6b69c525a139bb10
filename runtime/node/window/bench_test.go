package window

import (
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
)

// BenchmarkOverlap sums up a million rows of one hour in windows of an hour. A short step must cost little more than a long one.
func BenchmarkOverlap(b *testing.B) {
	const rows, batchRows = 1_000_000, 1000
	values, times := make([]float64, batchRows), make([]int64, batchRows)
	for i := range values {
		values[i] = float64(i%97) / 7
	}
	column := columnar.Fixed(arrow.PrimitiveTypes.Float64, batchRows, nil, arrow.GetBytes(values))
	for _, step := range []time.Duration{time.Hour, time.Second} {
		b.Run(fmt.Sprint("step=", step), func(b *testing.B) {
			plan := &revision.WindowProcessor{
				Width: revision.WindowBound{Duration: int64(time.Hour)}, Step: revision.WindowBound{Duration: int64(step)}, Alignment: &revision.Alignment{},
				ArgumentTypes: []datatype.Type{f64}, Accumulators: []revision.Accumulator{
					{Aggregate: revision.AggregateRows, Type: i64}, {Aggregate: revision.AggregateSum, Type: f64}, {Aggregate: revision.AggregateMax, Type: f64},
				},
			}
			for b.Loop() {
				set := NewSet(plan, 0)
				closeUntil := func(at int64) {
					set.Closed = at
					set.CloseDue(math.MaxInt64, math.MaxInt)
					if _, _, err := set.Take(); err != nil {
						b.Fatal(err)
					}
				}
				for first := 0; first < rows; first += batchRows {
					for i := range times {
						times[i] = int64(first+i) * (int64(time.Hour) / rows)
					}
					set.Add(Rows{Arguments: []arrow.Array{column}, Count: batchRows, Times: times}, math.MaxInt64)
					closeUntil(times[batchRows-1])
				}
				closeUntil(int64(2 * time.Hour))
			}
		})
	}
}
