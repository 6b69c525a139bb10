package node

import (
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
)

// Retained are the rows that waited in a node for state or a sink when its domain was rebuilt, and that no
// source delivers again. They carry no acknowledgements: those end with their execution.
type Retained struct {
	from    *Task
	parked  []inherited
	waiting waitingRows // nil when the kind has none
	rows    int
	bytes   int64
}

// waitingRows are retained rows in the form that one kind of node keeps them in.
type waitingRows interface {
	size() (rows int, bytes int64)
	// passTo moves the rows of a task to its successor, unless they would mean something else to it.
	// It returns the number of rows moved.
	passTo(from, t *Task) int
}

// TakeRetained takes the rows out of a task between Halt and Stop; nil when there are none. Rows that a source
// awaits fail, and are redelivered.
func (t *Task) TakeRetained() *Retained {
	t.forget()
	r := &Retained{from: t}
	if t.states != nil {
		for _, p := range t.states.release() {
			if b := t.withoutAwaited(p.Batch); b.Rows > 0 {
				r.parked = append(r.parked, inherited{p.Tag, b})
				r.rows, r.bytes = r.rows+b.Rows, r.bytes+columnar.Bytes(b.Columns)
			}
		}
	}
	if r.waiting = t.work.takeWaiting(); r.waiting != nil {
		rows, bytes := r.waiting.size()
		r.rows, r.bytes = r.rows+rows, r.bytes+bytes
	}
	if r.rows == 0 {
		return nil
	}
	return r
}

// detach settles the share of a retained row, and reports whether the row stays because no source awaits it.
func (t *Task) detach(share ack.Share) (stays bool) {
	if !share.Awaited() {
		share.Resolve(nil)
		return true
	}
	share.Resolve(ack.ErrStopped)
	return false
}

// withoutAwaited detaches the rows of a batch and returns those that stay, which may be none.
func (t *Task) withoutAwaited(b *batch.Batch) *batch.Batch {
	kept := make([]int32, 0, b.Rows)
	for row := range b.Rows {
		if t.detach(b.Acks.Row(row)) {
			kept = append(kept, int32(row))
		}
	}
	b.Acks = ack.Set{}
	return b.Take(kept)
}

// Bytes is what the rows hold.
func (r *Retained) Bytes() int64 { return r.bytes }

// PassTo gives a task that has not started the rows that mean the same to it. The others are counted and reported
// as lost, which are all when the task is nil.
func (r *Retained) PassTo(t *Task) {
	if t != nil && t.env.Revision.StartVersion == r.from.env.Revision.StartVersion {
		r.rows -= passBatches(r.parked, r.from, t, func(each inherited) { t.inherited = append(t.inherited, each) })
		if r.waiting != nil {
			r.rows -= r.waiting.passTo(r.from, t)
		}
	}
	r.from.lost = 0 // Stop has reported these
	r.from.lose(r.rows, ack.ErrStopped)
	r.from.reportLoss(ack.ErrStopped)
}

// passBatches adds the batches of the inputs that a successor has too, and returns the number of their rows.
func passBatches(list []inherited, from, t *Task, add func(inherited)) (rows int) {
	before, after := from.inputShapes(), t.inputShapes()
	for _, p := range list {
		if input := slices.IndexFunc(after, before[p.input].equal); input >= 0 {
			add(inherited{input, p.batch})
			rows += p.batch.Rows
		}
	}
	t.pending.Add(int64(rows))
	return rows
}

// inputShape is what the rows of an input mean, in any execution of a domain.
type inputShape struct {
	relay    string
	schema   *revision.Schema
	branches *branch.Registry // nil when unbranched
}

func (s inputShape) equal(other inputShape) bool {
	return s.relay == other.relay && s.branches == other.branches && s.schema.Equal(other.schema)
}

func (t *Task) inputShapes() []inputShape {
	shapes := make([]inputShape, len(t.inputs))
	for i, in := range t.inputs {
		plan := &t.env.Revision.Relays[slices.Index(t.env.Relays, in.relay)]
		shapes[i] = inputShape{relay: plan.Name, schema: t.env.Schema(plan.Schema), branches: t.env.Registry(plan.Branch)}
	}
	return shapes
}
