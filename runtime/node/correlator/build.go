package correlator

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/correlate"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/store/statename"
)

var _ interface {
	operator.Sided
	operator.Interleaved
	operator.Timed
	operator.Stateful
} = (*correlator)(nil)

// Kind is the operator.Kind of a correlator.
type Kind struct{ Plan *revision.Correlator }

// Needs implements operator.Kind.
func (Kind) Needs() operator.Needs { return operator.NeedsPositions }

// SideRelays implements operator.Kind.
func (k Kind) SideRelays() []uint32 { return operator.Relays(k.Plan.LeftTimeout, k.Plan.RightTimeout) }

// Redates implements operator.Kind.
func (Kind) Redates() bool { return false }

// Restore implements operator.Kind.
func (k Kind) Restore(from operator.Planned) operator.RestoredTransform {
	return &restoredWaiting{Restoring: correlate.NewRestoring(from.Input, &from.Revision.Schemas[k.Plan.RightSchema])}
}

// Build implements operator.Kind.
func (k Kind) Build(host operator.Host, b operator.Builder) operator.Transform {
	plan, schemas := k.Plan, b.PairedInputs(host.Env().Schema(k.Plan.RightSchema))
	c := &correlator{
		host: host, machine: host.Machine(), plan: plan, where: b.Filter(&plan.Where, program.OperationCorrelate),
		encoded: columnar.RowKeys{Fold: true}, waiting: correlate.NewSet(plan.MaxTime, schemas.Left, schemas.Right),
	}
	if l, r := program.EqualityKeys(&plan.Where); l != nil {
		c.keys[left] = b.Values(l, program.Schemas{Left: schemas.Left}, program.OperationCorrelate)
		c.keys[right] = b.Values(r, program.Schemas{Right: schemas.Right}, program.OperationCorrelate)
	}
	for side, to := range [2]*uint32{plan.LeftTimeout, plan.RightTimeout} {
		if to != nil {
			c.timeouts[side] = b.SideRoute(*to)
		}
	}
	c.keySchema = b.DerivedRoutes(schemas)
	return c
}

func (c *correlator) SameAs(next operator.Transform) bool {
	other, same := next.(*correlator)
	if !same || c.plan.Right != other.plan.Right || c.plan.Match != other.plan.Match || c.plan.MaxTime != other.plan.MaxTime || !c.plan.Where.Equal(&other.plan.Where) {
		return false
	}
	for side := range c.timeouts {
		before, after := c.timeouts[side], other.timeouts[side]
		if (before == nil) != (after == nil) || before != nil && before.Relay() != after.Relay() {
			return false
		}
	}
	return true
}

func (c *correlator) Adopt(next operator.Transform) { c.keySchema = next.(*correlator).keySchema }

func (c *correlator) ForgetEnded() { c.Drop(c.waiting.Evicted()) }

// TakeState returns the stopped correlator itself.
func (c *correlator) TakeState() operator.StoppedState { return c }

func (c *correlator) SavedPart() operator.SavedTransform { return c.waiting }
func (c *correlator) Discard()                           { c.waiting.Discard() }

func (c *correlator) Size() (size operator.Size) {
	size.Rows, size.Bytes = c.waiting.Size()
	return size
}

func (c *correlator) PassTo(to operator.Transform, _ statename.Carry) bool {
	next, same := to.(*correlator)
	if !same || next.host.Branches() != c.host.Branches() {
		return false
	}
	next.waiting.TakeOver(c.waiting, next.host.Clock().Now())
	next.resuming = next.waiting.Pinned()
	return true
}

// restoredWaiting collects the saved rows of a correlator, and is its state until a task takes them.
type restoredWaiting struct {
	*correlate.Restoring
	cited *branch.Cited
}

func (r *restoredWaiting) Finish(cited *branch.Cited) operator.StoppedState {
	r.cited = cited
	return r
}

func (r *restoredWaiting) Discard() {}

func (r *restoredWaiting) Size() (size operator.Size) {
	size.Rows, size.Bytes = r.Restoring.Size(r.cited)
	return size
}

func (r *restoredWaiting) PassTo(to operator.Transform, _ statename.Carry) bool {
	c, same := to.(*correlator)
	if !same {
		return false
	}
	now := c.host.Clock().Now()
	r.Into(c.waiting, r.cited, now, func(side, count int, columns []arrow.Array) ([]uint64, error) {
		restored := &operator.Rows{Frame: program.Frame{Rows: count, Now: now}}
		c.side, *sideOf(&restored.Frame.Columns, side) = side, columns
		err := c.hash(restored)
		return c.arriving, err
	}, c.host.Internal)
	c.resuming = c.waiting.Pinned()
	return true
}
