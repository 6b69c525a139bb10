package node

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/flush"
	"nervix/runtime/program"
)

// reorderer gives every row the tuple that it is sorted by. The rows wait in the buffers of the
// routes, which sort what they release. Those that it took over are stored as results of its write-ahead state.
type reorderer struct {
	noHooks
	noRows
	task *Task
	plan *revision.Reorderer
	by   *program.Values
}

func (b *processorBuilder) VisitReorderer(plan *revision.Reorderer) transform {
	schemas := b.inputSide()
	o := &reorderer{task: b.task, plan: plan, by: b.values(&plan.By, schemas, program.OperationReorder)}
	b.routes(schemas, b.env.Clock)
	for _, out := range b.task.outputs {
		out.reorder(plan)
	}
	b.task.needs = needsOf{}.VisitReorderer(plan)
	return o
}

func (restorers) VisitReorderer(*revision.Reorderer) restoredTransform { return noState{} }
func (sideRelays) VisitReorderer(*revision.Reorderer) []uint32         { return nil }

func (o *reorderer) savedPart() savedTransform { return noState{} }
func (o *reorderer) takeState() stoppedState   { return noState{} }
func (o *reorderer) holds() (int, int64)       { return 0, 0 }

func (o *reorderer) sameAs(next transform) bool {
	other, same := next.(*reorderer)
	return same && o.plan.By.Equal(&other.plan.By)
}

// adopt has nothing to take: MAX TIME is part of the flush policy of the routes.
func (o *reorderer) adopt(transform) {}

func (o *reorderer) process(ctx context.Context, r *rows) {
	result, whole := o.task.keepValues(ctx, r, o.by, program.OperationReorder, o)
	if !whole || r.count() == 0 {
		return
	}
	// The order in which the source had the rows says nothing about lateness any more.
	r.order, r.marks = result.Columns, nil
	o.task.fanOut(ctx, r)
}

// reorder makes a route sort what leaves its buffer. No row waits longer than MAX TIME, which runs
// from the first arrival of its branch like the interval of the flush. FLUSH IMMEDIATE, which has no size, waits
// for all of it: it would sort nothing otherwise.
func (o *output) reorder(plan *revision.Reorderer) {
	o.order, o.tuple = new(columnar.RowOrder), plan.ByTypes
	policy := o.buffer.Policy()
	if policy.Interval > plan.MaxTime || policy.MaxBytes == 0 && policy.Interval <= flush.Brief {
		policy.Interval = plan.MaxTime
	}
	o.buffer = flush.New(policy)
	o.buffer.Width = o.target.Schema.NumFields()
}

// tuples returns the tuples of stored rows. Those of another BY become nulls, which sort first.
func (o *output) tuples(stored []arrow.Array, rows int) []arrow.Array {
	columns := make([]arrow.Array, len(o.tuple))
	for i := range columns {
		if kind := columnar.ArrowType(o.tuple[i]); i < len(stored) && arrow.TypeEqual(stored[i].DataType(), kind) {
			columns[i] = stored[i]
		} else {
			columns[i] = columnar.Nulls(kind, rows)
		}
	}
	return columns
}

// orderOf returns the tuples of the rows that passed a route.
func (r *rows) orderOf(selected []int32) []arrow.Array {
	if selected == nil || len(selected) == r.count() {
		return r.order
	}
	if r.frame.Selection == nil {
		return columnar.TakeAll(r.order, selected)
	}
	positions, at := make([]int32, len(selected)), int32(0)
	for i, row := range selected {
		for r.frame.Selection[at] != row {
			at++
		}
		positions[i] = at
	}
	return columnar.TakeAll(r.order, positions)
}

// sorted sorts buffered rows by the tuples behind their columns, which it removes. Rows of one
// branch with equal tuples keep the order of their arrival.
func (o *output) sorted(b *batch.Batch) *batch.Batch {
	rows, width := ascending(b.Rows), o.target.Schema.NumFields()
	o.order.Sort(b.Columns[width:], rows)
	b.Columns = b.Columns[:width]
	for i, row := range rows {
		if int(row) != i {
			return b.Split(rows)[0]
		}
	}
	return b
}
