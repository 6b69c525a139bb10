package operator

import (
	"context"
	"math"

	"nervix/runtime/batch"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/branch"
	"nervix/runtime/program"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
)

// Transform is what distinguishes one kind of processor.
type Transform interface {
	Hooks
	// Process handles the selected rows and takes over their shares.
	Process(ctx context.Context, r *Rows)
	// SameAs reports whether next differs only in what Adopt takes over. It runs beside the task,
	// so it must not read what Adopt writes.
	SameAs(next Transform) bool
	// Adopt takes over the hot-applicable values of a transform that SameAs accepted.
	Adopt(next Transform)
}

// Sided is a transform whose inputs differ in their schemas.
type Sided interface {
	// Place puts the rows of the numbered input where programs read them. It runs before the predicates and Process.
	Place(input int, frame *program.Frame)
}

// Interleaved is a Timed transform with two inputs, whose results depend on how their rows take turns.
type Interleaved interface {
	// Tags returns a number for each row of an input, or nil. Rows with different tags have no effect on each other.
	Tags(input int, b *batch.Batch) []uint64
	// Span is the longest time for which a row has an effect.
	Span() int64
}

// Stateful is a processor whose state outlives its task and its process.
type Stateful interface {
	// Holds returns the rows and the bytes of the state.
	Holds() (rows int, bytes int64)
	// Earliest returns a time that nothing made from those rows is older than.
	Earliest() int64
	// StoresResults reports whether the results of a change must be stored, as those of rows that the state took over from their sources are.
	StoresResults() bool
	// ForgetEnded drops inherited state of branches that were evicted before the task could be told.
	ForgetEnded()
	// TakeState returns the state of a stopped task.
	TakeState() StoppedState
	// SavedPart returns what captures it for the disk.
	SavedPart() SavedTransform
}

// NoRows is part of a stateful processor whose state holds no rows.
type NoRows struct{}

func (NoRows) Earliest() int64     { return math.MaxInt64 }
func (NoRows) StoresResults() bool { return false }
func (NoRows) ForgetEnded()        {}

// Size is what a state holds. Rows are lost if it is discarded.
type Size struct {
	Windows, Rows int
	Bytes         int64
}

// StoppedState is the part of a node.State that belongs to one kind of processor.
type StoppedState interface {
	// PassTo lets the transform of a task that has not started continue from the state, whose name allows that. It returns
	// false, and changes nothing, when the state would mean something else to that transform all the same.
	PassTo(next Transform, carry statename.Carry) bool
	Size() Size
	// Discard unpins the branches.
	Discard()
}

// RestoredTransform collects the part that belongs to one kind of processor.
type RestoredTransform interface {
	// Shape returns the columns of the entries, and those of the named tables.
	Shape() (nodestate.Shape, map[string]*arrow.Schema)
	Add(from nodestate.Section)
	Finish(cited *branch.Cited) StoppedState
}

// SavedTransform is the state of a transform that outlives the process.
type SavedTransform interface {
	// Capture returns what changed since the previous call, or everything. The lock of the write-ahead state is held.
	Capture(whole bool) nodestate.Changes
	// Saving tells whether a checkpointer runs. The cause is that of nodestate.Part.Released.
	Saving(on bool, cause error)
}
