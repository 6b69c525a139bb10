package node

import (
	"nervix/generated/revision"
	"nervix/runtime/ack"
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
	}
	if l, r := program.EqualityKeys(&plan.Where); l != nil {
		c.keys[left] = b.values(l, program.Schemas{Left: b.left}, program.OperationCorrelate)
		c.keys[right] = b.values(r, program.Schemas{Right: b.right}, program.OperationCorrelate)
	}
	for side, to := range [2]*uint32{plan.LeftTimeout, plan.RightTimeout} {
		if to != nil {
			target := b.env.Relays[*to]
			c.timeouts[side] = &timeout{to: target, sent: newEdge(b.env, b.planned.Identity, target.Name, true)}
		}
	}
	c.keySchema = b.derivedRoutes(schemas)
	return c
}

// VisitCorrelator returns nil: after a restart, acknowledging sources deliver the waiting rows again.
func (restorers) VisitCorrelator(*revision.Correlator) Restoring { return nil }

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
		if (before == nil) != (after == nil) || before != nil && before.to != after.to {
			return false
		}
	}
	return true
}

func (c *correlator) adopt(next transform) { c.keySchema = next.(*correlator).keySchema }

func (c *correlator) forgetEnded() { dropEnded(c.branches, c.dropBranch) }

func (c *correlator) takeWaiting() waitingRows {
	u := &unpairedRows{plan: c.plan, branches: c.branches}
	c.branches = nil
	for _, sides := range u.branches {
		for _, w := range sides {
			c.due.disarm(w)
			w.endAwaited(c.task)
			u.rows, u.bytes = u.rows+w.live, u.bytes+w.size()
		}
	}
	return u
}

// endAwaited detaches the rows that wait and ends those that do not stay.
func (w *waiting) endAwaited(task *Task) {
	for _, row := range w.alive(nil) {
		if !task.detach(w.rows[row].share) {
			w.end(row)
		}
		w.rows[row].share = ack.Share{}
	}
	w.compact()
}

// unpairedRows are the waitingRows of a correlator.
type unpairedRows struct {
	plan     *revision.Correlator
	branches map[*branch.Key]*[2]*waiting
	rows     int
	bytes    int64
}

func (u *unpairedRows) size() (int, int64) { return u.rows, u.bytes }

func (u *unpairedRows) passTo(from, t *Task) int {
	if !t.sameInputs(from) {
		return 0
	}
	c, same := transformOf[*correlator](t)
	if !same || c.plan.Right != u.plan.Right || !c.plan.Where.Equal(&u.plan.Where) {
		return 0
	}
	c.branches = u.branches
	for _, sides := range c.branches {
		for _, w := range sides {
			w.bytes = 0 // this correlator has not counted them yet
			c.arm(w)
		}
	}
	return u.rows
}
