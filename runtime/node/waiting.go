package node

import (
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
)

// Waiting are the rows that waited in a step for state or a sink when its domain was rebuilt, and that no
// source delivers again. They carry no acknowledgements: those end with their execution.
type Waiting struct {
	from *Task
	// parked waited for state, and aside for the sink.
	parked, aside []inherited
	rows          int
	bytes         int64
}

// TakeWaiting takes the rows out of a task between Halt and Stop; nil when there are none. Rows that a source
// awaits fail, and are redelivered.
func (t *Task) TakeWaiting() *Waiting {
	t.forget()
	r := &Waiting{from: t}
	keep := func(list *[]inherited, input int, b *batch.Batch) {
		if rest := t.withoutAwaited(b); rest.Rows > 0 {
			*list = append(*list, inherited{input, rest})
			r.rows, r.bytes = r.rows+rest.Rows, r.bytes+columnar.Bytes(rest.Columns)
		}
	}
	if t.states != nil {
		for _, p := range t.states.release() {
			keep(&r.parked, p.Tag.input, p.Batch)
		}
	}
	if e, is := t.work.(*emitter); is {
		e.diversion.take(func(input int, b *batch.Batch) { keep(&r.aside, input, b) })
	}
	if r.rows == 0 {
		return nil
	}
	return r
}

// withoutAwaited settles the shares of a batch and returns the rows that no source awaits, which may be none.
func (t *Task) withoutAwaited(b *batch.Batch) *batch.Batch {
	kept := make([]int32, 0, b.Rows)
	for row := range b.Rows {
		if share := b.Acks.Row(row); share.Awaited() {
			share.Resolve(ack.ErrStopped)
		} else {
			share.Resolve(nil)
			kept = append(kept, int32(row))
		}
	}
	b.Acks = ack.Set{}
	return b.Take(kept)
}

// Bytes is what the rows hold.
func (r *Waiting) Bytes() int64 { return r.bytes }

// PassTo gives a task that has not started the rows that mean the same to it. The others are counted and reported
// as lost, which are all when the task is nil.
func (r *Waiting) PassTo(t *Task) {
	if t != nil && t.env.Revision.StartVersion == r.from.env.Revision.StartVersion {
		r.rows -= passBatches(r.parked, r.from, t, func(each inherited) { t.inherited = append(t.inherited, each) })
		r.rows -= passBatches(r.aside, r.from, t, func(each inherited) { t.work.(*emitter).diversion.add(each) })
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
