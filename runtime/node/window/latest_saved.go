package window

import (
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/node/table"
	"nervix/runtime/store/nodestate"
)

// With LATEST BY, the rows are saved as the table of a join is, and the former rows as its left side. The clock and the version
// have these columns.
var (
	savedRunning  = nodestate.IntegerSchema("running")
	savedEmission = nodestate.IntegerSchema("version", "emitted", "step")
)

func (w *Set) captureRows(whole bool) nodestate.Changes {
	t, saved := w.table, &w.saved
	changes := t.rows.Capture(whole, t.rows.Rows, t.former)
	changes.Live += 2
	silence := w.Running - saved.running
	aged := t.rows.Len() > 0 && (saved.stopped || silence >= Span(w.plan)/16)
	if whole || silence > 0 && (aged || len(changes.Named) > 0) {
		changes.AddIntegers(clockTable, savedRunning, []int64{w.Running})
		saved.running = w.Running
	}
	if whole || saved.version {
		changes.AddIntegers(versionTable, savedEmission, []int64{w.version, t.emitted, w.step})
		saved.version = false
	}
	return changes
}

// RestoringRows collects the saved state of a window with LATEST BY.
type RestoringRows struct {
	*table.Restoring
	set *Set
}

// NewRestoringRows begins that for a plan and the schema of its input.
func NewRestoringRows(plan *revision.WindowProcessor, input *revision.Schema) *RestoringRows {
	w := NewLatest(plan, input)
	r := &RestoringRows{table.NewRestoring(w.table.rows.Rows, w.table.former), w}
	_, shapes := r.Shape()
	shapes[clockTable], shapes[versionTable] = savedRunning, savedEmission
	return r
}

// Add applies one section.
func (r *RestoringRows) Add(from nodestate.Section) {
	r.Restoring.Add(from)
	for _, saved := range from.Named {
		switch cell := saved.Integers; saved.Name {
		case clockTable:
			r.set.Running = cell(0)[0]
		case versionTable:
			r.set.version, r.set.table.emitted, r.set.step = cell(0)[0], cell(1)[0], cell(2)[0]
		}
	}
}

// Finish returns the rows. They get their groups in the set that takes them over.
func (r *RestoringRows) Finish(cited *branch.Cited) *Set {
	t := r.set.table
	t.rows.Restore(r.Restoring, cited)
	r.Into(t.former, cited, func(table.ID) {})
	t.emitted = min(t.emitted, t.rows.Serial()) // a restore numbers on from the last row that is left
	return r.set
}

// Fits reports whether a set can take another one over, as far as the name of their state does not tell.
func (w *Set) Fits(from *Set) bool {
	if w.table == nil || from.table == nil {
		return w.table == from.table
	}
	return from.table.rows.Fits(w.table.layout)
}

// takeOver continues with the rows of a predecessor. What that has not emitted is due at once.
func (t *latest) takeOver(from *latest, now int64) {
	t.rows, t.former, t.emitted = from.rows, from.former, from.emitted
	t.rows.Reshape(t.layout)
	t.former.Reshape(t.layout)
	t.rows.Succeed(t.rows.Rows, t.former)
	t.regroup(now)
}
