package node

import (
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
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
		if rest := t.host.withoutAwaited(b); rest.Rows > 0 {
			*list = append(*list, inherited{input, rest})
			r.rows, r.bytes = r.rows+rest.Rows, r.bytes+columnar.Bytes(rest.Columns)
		}
	}
	if t.states != nil {
		for _, p := range t.states.release() {
			keep(&r.parked, p.Tag.input, p.Batch)
		}
	}
	sink, is := t.work.(operator.Sink)
	if is {
		sink.TakeAside(func(input int, b *batch.Batch) { keep(&r.aside, input, b) })
	}
	if r.rows == 0 {
		return nil
	}
	return r
}

// withoutAwaited settles the shares of a batch and returns the rows that no source awaits, which may be none.
func (h *Host) withoutAwaited(b *batch.Batch) *batch.Batch {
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

// PassTo gives the partitions of its step that are about to start here the rows that mean the same to them. The others
// are counted and reported as lost.
func (r *Waiting) PassTo(successors []*Task) {
	var inputs []inputShape
	for _, t := range successors {
		if t.env.Revision.StartVersion == r.from.env.Revision.StartVersion && (t.part.Within(r.from.part) || r.from.part.Within(t.part)) {
			inputs = append(inputs, t.inputShapes()...)
		}
	}
	r.pass(r.parked, inputs, func(t *Task, each inherited) { t.inherited = append(t.inherited, each) })
	r.pass(r.aside, inputs, func(t *Task, each inherited) { t.work.(operator.Sink).SetAside(each.input, each.batch) })
	r.from.lost = 0 // Stop has reported these
	r.from.host.lose(r.rows, ack.ErrStopped)
	r.from.host.reportLoss(ack.ErrStopped)
}

// pass divides batches among the inputs that read the partitions of their relays now.
func (r *Waiting) pass(list []inherited, inputs []inputShape, add func(*Task, inherited)) {
	before := r.from.inputShapes()
	for _, p := range list {
		var pieces []*batch.Batch
		for _, in := range inputs {
			if !in.equal(before[p.input]) {
				continue
			}
			if pieces == nil {
				pieces = p.batch.Partitions(in.part.Count)
			}
			if piece := pieces[in.part.Number]; piece != nil {
				add(in.task, inherited{in.number, piece})
				in.task.pending.Add(int64(piece.Rows))
				r.rows, pieces[in.part.Number] = r.rows-piece.Rows, nil
			}
		}
	}
}

// inputShape is what the rows of an input mean, in any execution of a domain.
type inputShape struct {
	relay    string
	schema   *revision.Schema
	branches *branch.Registry // nil when unbranched
	// The rest tells whose input it is, and which partition of the relay it reads.
	task   *Task
	number int
	part   partition.Part
}

func (s inputShape) equal(other inputShape) bool {
	return s.relay == other.relay && s.branches == other.branches && s.schema.Equal(other.schema)
}

func (t *Task) inputShapes() []inputShape {
	shapes := make([]inputShape, len(t.inputs))
	for i, in := range t.inputs {
		plan := &t.env.Revision.Relays[slices.Index(t.env.Relays, in.relay)]
		name, part := partition.Parse(plan.Name)
		shapes[i] = inputShape{relay: name, schema: t.env.Schema(plan.Schema), branches: t.env.Registry(plan.Branch), task: t, number: i, part: part}
	}
	return shapes
}
