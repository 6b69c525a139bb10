package operator

import (
	"context"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
)

// A replay runs a graph over files on a simulated clock, for the command run. This file has all that a step must tell a replay.

// Pace tells how many records a replay may feed at once, and still get the same results as with single records.
type Pace uint8

// The paces are ordered from the fastest to the slowest.
const (
	// ByBatch feeds records of different times together.
	ByBatch Pace = iota
	// ByInstant feeds only records of the same time together, because a step reads the clock.
	ByInstant
	// ByRecord feeds each record alone, because a record may change the result of the next record.
	ByRecord
)

// Shortcuts tell a replay what work it may save without changing a result. The zero value allows nothing, and is always right.
type Shortcuts struct {
	// KeepsTurns tells that the step passes rows on at once and in order, each with its batch.Turn.
	KeepsTurns bool
	// ReadsTurns tells that the step can take whole batches whatever its Pace, if each row has its batch.Turn.
	ReadsTurns bool
	// IgnoresShares tells that a Stateful step gives the same results for rows that no source awaits.
	IgnoresShares bool
	// RightIsTable tells that only the last rows of the right side count, so that its files may be read first.
	RightIsTable bool
}

// Concluding is a transform that may keep results back until the input of a replay has ended.
type Concluding interface {
	// NextStop returns the next time at which the clock of the replay must stop for the step. Other deadlines may be met late.
	NextStop(now int64) (at int64, pending bool)
	// AwaitsEnd reports whether the step still needs a call of Conclude.
	AwaitsEnd() bool
	// Conclude tells that no more rows will come. The step publishes some of what it has kept back, and reports whether more is left.
	Conclude(ctx context.Context) (more bool)
}

// Following is a transform that follows its sources even while the clock of a replay stands still.
type Following interface {
	// SourcesMoved tells that the sources have read on.
	SourcesMoved()
}

// Interleaved is a Timed transform with two inputs, whose results depend on how their rows take turns.
type Interleaved interface {
	// Tags returns a number for each row of an input, or nil. Rows with different tags have no effect on each other.
	Tags(input int, b *batch.Batch) []uint64
	// Span is the longest time for which a row has an effect.
	Span() int64
}

// Outlives reports whether none of some branches can end while a step holds their rows for a span. The branches may be nil.
func Outlives(branches *branch.Registry, span int64) bool {
	return branches == nil || branches.TTL()/2 >= clock.Add(span, LongestProbe.Nanoseconds())
}
