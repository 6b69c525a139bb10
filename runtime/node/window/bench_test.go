package window

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
)

// BenchmarkOverlap sums up a million rows of one hour in windows of an hour. A short step must cost little more than a long one.
func BenchmarkOverlap(b *testing.B) {
	plain := []revision.Accumulator{{Aggregate: revision.AggregateRows, Type: i64}, {Aggregate: revision.AggregateSum, Type: f64}, {Aggregate: revision.AggregateMax, Type: f64}}
	distinct := []revision.Accumulator{{Aggregate: revision.AggregateCountDistinct, Type: i64}}
	for _, c := range []struct {
		name       string
		aggregates []revision.Accumulator
		values     int
	}{{"plain", plain, 97}, {"distinct=100", distinct, 100}, {"distinct=10000", distinct, 10_000}, {"distinct=1000000", distinct, 1_000_000}} {
		random, values := rand.New(rand.NewPCG(0, 0)), make([]float64, 1_000_000)
		for i := range values {
			values[i] = float64(random.IntN(c.values)) / 7
		}
		for _, step := range []time.Duration{time.Hour, time.Second} {
			plan := &revision.WindowProcessor{
				Width: revision.WindowBound{Duration: int64(time.Hour)}, Step: revision.WindowBound{Duration: int64(step)}, Alignment: &revision.Alignment{},
				ArgumentTypes: []datatype.Type{f64}, Accumulators: c.aggregates,
			}
			b.Run(fmt.Sprint(c.name, "/step=", step), func(b *testing.B) {
				for b.Loop() {
					sumUpHour(b, NewSet(plan, 0), values)
				}
			})
		}
	}
}

// sumUpHour spreads values over an hour, and closes all of their windows.
func sumUpHour(b *testing.B, set *Set, values []float64) {
	closeUntil := func(at int64) {
		set.Closed = at
		set.CloseDue(math.MaxInt64, math.MaxInt)
		if _, _, err := set.Take(); err != nil {
			b.Fatal(err)
		}
	}
	times := make([]int64, 1000)
	for first := 0; first < len(values); first += len(times) {
		for i := range times {
			times[i] = int64(first+i) * (int64(time.Hour) / int64(len(values)))
		}
		column := columnar.Fixed(arrow.PrimitiveTypes.Float64, len(times), nil, arrow.GetBytes(values[first:][:len(times)]))
		set.Add(Rows{Arguments: []arrow.Array{column}, Count: len(times), Times: times}, math.MaxInt64)
		closeUntil(times[len(times)-1])
	}
	closeUntil(int64(2 * time.Hour))
}
