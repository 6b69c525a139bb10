package node

import (
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
)

func (b *processorBuilder) VisitCorrelator(plan *revision.Correlator) transform {
	b.left, b.right, b.input = b.input, b.env.Schema(plan.RightSchema), nil
	schemas := b.inputSide()
	c := &correlator{
		task: b.task, plan: plan, where: b.filter(&plan.Where, program.OperationCorrelate),
		encoded: columnar.RowKeys{Fold: true}, branches: map[*branch.Key]*[2]*waiting{},
		schemas: [2]*revision.Schema{b.left, b.right},
	}
	b.task.needs = needsOf{}.VisitCorrelator(plan)
	if l, r := program.EqualityKeys(&plan.Where); l != nil {
		c.keys[left] = b.values(l, program.Schemas{Left: b.left}, program.OperationCorrelate)
		c.keys[right] = b.values(r, program.Schemas{Right: b.right}, program.OperationCorrelate)
	}
	for side, to := range [2]*uint32{plan.LeftTimeout, plan.RightTimeout} {
		if to != nil {
			target := b.env.Relays[*to]
			c.timeouts[side] = &output{task: b.task, target: target, sent: newEdge(b.env, b.planned.Identity, target.Name, true)}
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

func (c *correlator) forgetEnded() { c.drop(endedOf(c.branches)) }

// takeState returns the stopped correlator itself.
func (c *correlator) takeState() keptTransform { return c }

func (c *correlator) size() Size { return Size{Rows: c.rows, Bytes: c.bytes} }

func (c *correlator) discard() {
	for _, w := range c.due.list {
		if w.pinned {
			w.key.Unpin()
		}
	}
}

// passTo clamps the arrivals to now, because the domain clock may have been set back.
func (c *correlator) passTo(t *Task) bool {
	next, same := transformOf[*correlator](t)
	if !same || t.meaning != c.task.meaning || t.branches != c.task.branches {
		return false
	}
	next.branches, next.rows, next.bytes, next.pins, next.serial = c.branches, c.rows, c.bytes, c.pins, c.serial
	next.resuming = c.pins > 0
	now := t.clock.Now()
	for _, w := range c.due.list {
		for row := len(w.rows) - 1; row >= 0 && w.rows[row].since > now; row-- {
			w.rows[row].since = now
		}
		w.timer = timer{}
		next.arm(w)
	}
	return true
}
