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

// savedTable is what a table knows of its saved form beside the rows.
type savedTable struct {
	// running is what was saved last, and stopped tells that it changes no more.
	running int64
	stopped bool
	// version tells that the columns of savedEmission have changed.
	version bool
}

// Saving does nothing: no source waits for the table alone.
func (*Table) Saving(bool, error) {}

// Stop tells that Running changes no more, so that the next capture saves it.
func (t *Table) Stop() { t.saved.stopped = true }

// Capture returns what has changed since the previous call, or everything.
func (t *Table) Capture(whole bool) nodestate.Changes {
	saved := &t.saved
	changes := t.rows.Capture(whole, t.rows.Rows, t.former)
	changes.Live += 2
	silence := t.Running - saved.running
	aged := t.rows.Len() > 0 && (saved.stopped || silence >= Span(t.plan)/16)
	if whole || silence > 0 && (aged || len(changes.Named) > 0) {
		changes.AddIntegers(clockTable, savedRunning, []int64{t.Running})
		saved.running = t.Running
	}
	if whole || saved.version {
		changes.AddIntegers(versionTable, savedEmission, []int64{t.version, t.emitted, t.step})
		saved.version = false
	}
	return changes
}

// RestoringTable collects the saved state of a window with LATEST BY.
type RestoringTable struct {
	*table.Restoring
	into *Table
}

// NewRestoringTable begins that for a plan and the schema of its input.
func NewRestoringTable(plan *revision.WindowProcessor, input *revision.Schema) *RestoringTable {
	t := NewTable(plan, input)
	r := &RestoringTable{table.NewRestoring(t.rows.Rows, t.former), t}
	_, shapes := r.Shape()
	shapes[clockTable], shapes[versionTable] = savedRunning, savedEmission
	return r
}

// Add applies one section.
func (r *RestoringTable) Add(from nodestate.Section) {
	r.Restoring.Add(from)
	for _, saved := range from.Named {
		switch cell := saved.Integers; saved.Name {
		case clockTable:
			r.into.Running = cell(0)[0]
		case versionTable:
			r.into.version, r.into.emitted, r.into.step = cell(0)[0], cell(1)[0], cell(2)[0]
		}
	}
}

// Finish returns the rows. They get their groups in the table that takes them over.
func (r *RestoringTable) Finish(cited *branch.Cited) *Table {
	t := r.into
	t.rows.Restore(r.Restoring, cited)
	r.Into(t.former, cited, func(table.ID) {})
	t.emitted = min(t.emitted, t.rows.Serial()) // a restore numbers on from the last row that is left
	return t
}

// Fits reports whether a table can take another table over, as far as the name of their state does not tell.
func (t *Table) Fits(from *Table) bool { return from.rows.Fits(t.layout) }

// TakeOver continues with the rows of a predecessor. What that has not emitted is due at once.
func (t *Table) TakeOver(from *Table, now int64) {
	t.rows, t.former, t.emitted = from.rows, from.former, from.emitted
	t.Running, t.version, t.step = from.Running, from.version, from.step
	t.rows.Reshape(t.layout)
	t.former.Reshape(t.layout)
	t.rows.Succeed(t.rows.Rows, t.former)
	t.regroup(now)
}
