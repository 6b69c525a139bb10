package reorderer

import (
	"context"

	"nervix/generated/revision"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// reorderer gives every row the tuple that it is sorted by. The rows wait in the buffers of the
// routes, which sort what they release. Those that it took over are stored as results of its write-ahead state.
type reorderer struct {
	operator.NoHooks
	operator.NoRows
	host operator.Host
	plan *revision.Reorderer
	by   *program.Values
}

var _ operator.Stateful = (*reorderer)(nil)

// Kind is the operator.Kind of a reorderer.
type Kind struct{ Plan *revision.Reorderer }

// Needs implements operator.Kind.
func (Kind) Needs() operator.Needs { return operator.NeedsPositions }

// SideRelays implements operator.Kind.
func (Kind) SideRelays() []uint32 { return nil }

// Redates implements operator.Kind.
func (Kind) Redates() bool { return false }

// Restore implements operator.Kind.
func (Kind) Restore(operator.Planned) operator.RestoredTransform { return operator.NoState{} }

// Build implements operator.Kind.
func (k Kind) Build(host operator.Host, b operator.Builder) operator.Transform {
	schemas := b.Input()
	o := &reorderer{host: host, plan: k.Plan, by: b.Values(&k.Plan.By, schemas, program.OperationReorder)}
	b.Routes(schemas, host.Clock())
	for _, out := range host.Outputs() {
		out.Sort(within(out.TakeFlush(), k.Plan.MaxTime), k.Plan.ByTypes)
	}
	return o
}

// within lets no row wait longer than MAX TIME, which runs from the first arrival of its branch like the interval of the flush.
// FLUSH IMMEDIATE, which has no size, waits for all of MAX TIME, because it would sort nothing otherwise.
func within(policy revision.Flush, maxTime int64) revision.Flush {
	if policy.Interval > maxTime || policy.MaxBytes == 0 && policy.Interval <= flush.Brief {
		policy.Interval = maxTime
	}
	return policy
}

func (o *reorderer) SavedPart() operator.SavedTransform { return operator.NoState{} }
func (o *reorderer) TakeState() operator.StoppedState   { return operator.NoState{} }
func (o *reorderer) Holds() (int, int64)                { return 0, 0 }

func (o *reorderer) SameAs(next operator.Transform) bool {
	other, same := next.(*reorderer)
	return same && o.plan.By.Equal(&other.plan.By)
}

// Adopt has nothing to take: MAX TIME is part of the flush policy of the routes.
func (o *reorderer) Adopt(operator.Transform) {}

func (o *reorderer) Process(ctx context.Context, r *operator.Rows) {
	result, whole := o.host.KeepValues(ctx, r, o.by, program.OperationReorder, o)
	if !whole || r.Count() == 0 {
		return
	}
	// The order in which the source had the rows says nothing about lateness any more.
	r.Order, r.Marks = result.Columns, nil
	o.host.FanOut(ctx, r)
}
