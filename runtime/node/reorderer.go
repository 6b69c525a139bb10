package node

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/flush"
	"nervix/runtime/program"
)

// reorderer gives every row the tuple that it is sorted by. The rows wait in the buffers of the
// routes, which sort what they release.
type reorderer struct {
	noHooks
	task *Task
	plan *revision.Reorderer
	by   *program.Values
}

func (b *processorBuilder) VisitReorderer(plan *revision.Reorderer) transform {
	schemas := b.inputSide()
	o := &reorderer{task: b.task, plan: plan, by: b.values(&plan.By, schemas, program.OperationReorder)}
	b.routes(schemas, b.env.Clock)
	for _, out := range b.task.outputs {
		out.reorder(plan.MaxTime)
	}
	return o
}

func (restorers) VisitReorderer(*revision.Reorderer) Restoring { return nil }
func (sideRelays) VisitReorderer(*revision.Reorderer) []uint32 { return nil }

func (o *reorderer) sameAs(next transform) bool {
	other, same := next.(*reorderer)
	return same && o.plan.By.Equal(&other.plan.By)
}

// adopt has nothing to take: MAX TIME is part of the flush policy of the routes.
func (o *reorderer) adopt(transform) {}

func (o *reorderer) process(ctx context.Context, r *rows) {
	result, err := o.by.Run(&o.task.machine, &r.frame)
	if err != nil {
		o.task.internal(err, r.count())
		r.acks.Resolve(err)
		return
	}
	r.restrictRoutes(ctx, o.task, &result)
	if r.count() == 0 {
		return
	}
	r.order = result.Columns
	o.task.fanOut(ctx, r)
}

// reorder makes a route sort what leaves its buffer. No row waits longer than maxTime, which runs
// from the first arrival of its branch like the interval of the flush.
func (o *output) reorder(maxTime int64) {
	o.order = new(columnar.RowOrder)
	policy := o.buffer.Policy()
	policy.Interval = min(policy.Interval, maxTime)
	o.buffer = flush.New(policy)
	o.buffer.Width = o.target.Schema.NumFields()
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
	rows := make([]int32, b.Rows)
	for i := range rows {
		rows[i] = int32(i)
	}
	width := o.target.Schema.NumFields()
	o.order.Sort(b.Columns[width:], rows)
	b.Columns = b.Columns[:width]
	for i, row := range rows {
		if int(row) != i {
			return b.Split(rows)[0]
		}
	}
	return b
}
