package node

import (
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/nodestate"
)

// State is what a stopped processor leaves to its successor. It has one owner at a time.
type State interface {
	// PassTo lets a task that has not started continue from the state. It returns false, and changes
	// nothing, when the state would mean something else to that task.
	PassTo(t *Task) bool
	// Bytes returns the size of the state.
	Bytes() int64
	// OpenWindows counts the windows and rows that are lost if the state is discarded.
	OpenWindows() (windows, rows int)
}

// TakeState returns the state of a stopped task; nil when its kind has none.
func (t *Task) TakeState() State { return t.work.takeState() }

// Saved returns the part of the state that outlives the process. It is nil exactly when NewRestoring returns nil.
func (t *Task) Saved() nodestate.Part { return t.work.savedPart() }

// Restoring collects the saved state of one processor.
type Restoring interface {
	// Shape returns the columns in which the state is saved.
	Shape() nodestate.Shape
	// Add applies one section.
	Add(from nodestate.Section)
	// State returns what was restored; live holds the living branches by incarnation.
	State(live map[uint64]*branch.Key) State
}

// NewRestoring begins a restore. It returns nil for a kind that saves nothing.
func NewRestoring(plan revision.ProcessorOperation) Restoring {
	return revision.VisitProcessorOperation[Restoring](plan, restorers{})
}

// restorers is the visitor of NewRestoring.
type restorers struct{}

// transformOf returns the transform of a task if it is a processor of kind T.
func transformOf[T transform](t *Task) (found T, is bool) {
	if p, isProcessor := t.work.(*processor); isProcessor {
		found, is = p.transform.(T)
	}
	return found, is
}

func dropEnded[State any](states map[*branch.Key]State, drop func(*branch.Key)) {
	for key := range states {
		if key.Evicted() {
			drop(key)
		}
	}
}
