package node

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// reorderer gives every row the tuple that it is sorted by. The rows wait in the buffers of the
// routes, which sort what they release. Those that it took over are stored as results of its write-ahead state.
type reorderer struct {
	operator.NoHooks
	operator.NoRows
	task *Task
	plan *revision.Reorderer
	by   *program.Values
}

func (b *processorBuilder) VisitReorderer(plan *revision.Reorderer) operator.Transform {
	schemas := b.inputSide()
	o := &reorderer{task: b.task, plan: plan, by: b.Values(&plan.By, schemas, program.OperationReorder)}
	b.routes(schemas, b.env.Clock)
	for _, out := range b.task.outputs {
		out.reorder(plan)
	}
	b.task.needs = needsOf{}.VisitReorderer(plan)
	return o
}

func (restorers) VisitReorderer(*revision.Reorderer) operator.RestoredTransform { return noState{} }
func (sideRelays) VisitReorderer(*revision.Reorderer) []uint32                  { return nil }

func (o *reorderer) SavedPart() operator.SavedTransform { return noState{} }
func (o *reorderer) TakeState() operator.StoppedState   { return noState{} }
func (o *reorderer) Holds() (int, int64)                { return 0, 0 }

func (o *reorderer) SameAs(next operator.Transform) bool {
	other, same := next.(*reorderer)
	return same && o.plan.By.Equal(&other.plan.By)
}

// Adopt has nothing to take: MAX TIME is part of the flush policy of the routes.
func (o *reorderer) Adopt(operator.Transform) {}

func (o *reorderer) Process(ctx context.Context, r *operator.Rows) {
	result, whole := o.task.host.keepValues(ctx, r, o.by, program.OperationReorder, o)
	if !whole || r.Count() == 0 {
		return
	}
	// The order in which the source had the rows says nothing about lateness any more.
	r.Order, r.Marks = result.Columns, nil
	o.task.host.FanOut(ctx, r)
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
func orderOf(r *operator.Rows, selected []int32) []arrow.Array {
	if selected == nil || len(selected) == r.Count() {
		return r.Order
	}
	if r.Frame.Selection == nil {
		return columnar.TakeAll(r.Order, selected)
	}
	positions, at := make([]int32, len(selected)), int32(0)
	for i, row := range selected {
		for r.Frame.Selection[at] != row {
			at++
		}
		positions[i] = at
	}
	return columnar.TakeAll(r.Order, positions)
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
