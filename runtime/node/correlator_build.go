package node

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/correlate"
	"nervix/runtime/program"
	"nervix/runtime/store/statename"
)

func (b *processorBuilder) VisitCorrelator(plan *revision.Correlator) transform {
	b.left, b.right, b.input = b.input, b.env.Schema(plan.RightSchema), nil
	schemas := b.inputSide()
	c := &correlator{
		task: b.task, plan: plan, where: b.filter(&plan.Where, program.OperationCorrelate),
		encoded: columnar.RowKeys{Fold: true}, waiting: correlate.NewSet(plan.MaxTime, b.left, b.right),
	}
	b.task.needs = needsOf{}.VisitCorrelator(plan)
	if l, r := program.EqualityKeys(&plan.Where); l != nil {
		c.keys[left] = b.values(l, program.Schemas{Left: b.left}, program.OperationCorrelate)
		c.keys[right] = b.values(r, program.Schemas{Right: b.right}, program.OperationCorrelate)
	}
	for side, to := range [2]*uint32{plan.LeftTimeout, plan.RightTimeout} {
		if to != nil {
			c.timeouts[side], _ = b.route(*to, nil, b.env.Clock)
			b.task.errors = append(b.task.errors, c.timeouts[side])
		}
	}
	c.keySchema = b.derivedRoutes(schemas)
	return c
}

func (sideRelays) VisitCorrelator(plan *revision.Correlator) (relays []uint32) {
	for _, to := range [2]*uint32{plan.LeftTimeout, plan.RightTimeout} {
		if to != nil {
			relays = append(relays, *to)
		}
	}
	return relays
}

func (c *correlator) sameAs(next transform) bool {
	other, same := next.(*correlator)
	if !same || c.plan.Right != other.plan.Right || c.plan.Match != other.plan.Match || c.plan.MaxTime != other.plan.MaxTime || !c.plan.Where.Equal(&other.plan.Where) {
		return false
	}
	for side := range c.timeouts {
		before, after := c.timeouts[side], other.timeouts[side]
		if (before == nil) != (after == nil) || before != nil && before.target != after.target {
			return false
		}
	}
	return true
}

func (c *correlator) adopt(next transform) { c.keySchema = next.(*correlator).keySchema }

func (c *correlator) forgetEnded() { c.drop(c.waiting.Evicted()) }

// takeState returns the stopped correlator itself.
func (c *correlator) takeState() stoppedState { return c }

func (c *correlator) savedPart() savedTransform { return c.waiting }
func (c *correlator) discard()                  { c.waiting.Discard() }

func (c *correlator) size() (size Size) {
	size.Rows, size.Bytes = c.waiting.Size()
	return size
}

func (c *correlator) passTo(t *Task, _ statename.Carry) bool {
	next, same := transformOf[*correlator](t)
	if !same || t.branches != c.task.branches {
		return false
	}
	next.waiting.TakeOver(c.waiting, t.clock.Now())
	next.resuming = next.waiting.Pinned()
	return true
}

// restoredWaiting collects the saved rows of a correlator, and is its state until a task takes them.
type restoredWaiting struct {
	*correlate.Restoring
	cited *branch.Cited
}

func (r restorers) VisitCorrelator(plan *revision.Correlator) restoredTransform {
	schemas := r.revision.Schemas
	rows := correlate.NewRestoring(&schemas[r.planned.Plan.(*revision.Processor).Schema], &schemas[plan.RightSchema])
	return &restoredWaiting{Restoring: rows}
}

func (r *restoredWaiting) finish(cited *branch.Cited) stoppedState {
	r.cited = cited
	return r
}

func (r *restoredWaiting) discard() {}

func (r *restoredWaiting) size() (size Size) {
	size.Rows, size.Bytes = r.Size(r.cited)
	return size
}

func (r *restoredWaiting) passTo(t *Task, _ statename.Carry) bool {
	c, same := transformOf[*correlator](t)
	if !same {
		return false
	}
	now := t.clock.Now()
	r.Into(c.waiting, r.cited, now, func(side, count int, columns []arrow.Array) ([]uint64, error) {
		restored := &rows{frame: program.Frame{Rows: count, Now: now}}
		c.side, *sideOf(&restored.frame.Columns, side) = side, columns
		err := c.hash(restored)
		return c.arriving, err
	}, t.internal)
	c.resuming = c.waiting.Pinned()
	return true
}
