package windowprocessor

import (
	"nervix/runtime/branch"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/window"
	"nervix/runtime/store/statename"
)

func (w *windowed) TakeState() operator.StoppedState { return stoppedWindows{w.windows} }
func (w *latest) TakeState() operator.StoppedState   { return stoppedTable{w.table} }

// These types hold the state of the two transforms between two tasks.
type (
	stoppedWindows struct{ *window.Set }
	stoppedTable   struct{ *window.Table }
)

func (s stoppedWindows) LeaveCounts()        { s.Late = 0 }
func (s stoppedWindows) Size() operator.Size { return sizeOf(s.Set) }
func (s stoppedTable) Size() operator.Size   { return sizeOf(s.Table) }

func sizeOf(state groups) operator.Size {
	rows, bytes := state.Size()
	return operator.Size{Windows: state.Open(), Rows: rows, Bytes: bytes}
}

func (s stoppedWindows) PassTo(next operator.Transform, carry statename.Carry) bool {
	w, same := next.(*windowed)
	if !same {
		return false
	}
	w.windows.TakeOver(s.Set, carry, w.host.Clock().Now())
	w.host.Readings().Late.Store(w.windows.Late)
	return true
}

func (s stoppedTable) PassTo(next operator.Transform, _ statename.Carry) bool {
	w, same := next.(*latest)
	if !same || !w.table.Fits(s.Table) {
		return false
	}
	w.table.TakeOver(s.Table, w.host.Clock().Now())
	return true
}

type (
	restoredWindows struct{ *window.Restoring }
	restoredTable   struct{ *window.RestoringTable }
)

func (r restoredWindows) Finish(cited *branch.Cited) operator.StoppedState {
	return stoppedWindows{r.Restoring.Finish(cited)}
}

func (r restoredTable) Finish(cited *branch.Cited) operator.StoppedState {
	return stoppedTable{r.RestoringTable.Finish(cited)}
}
