package node

import (
	"context"
	"slices"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/node/flush"
)

// Adopt returns a running processor the hot-applicable values of a new plan: predicates, collection, route
// construction, flush and error policies, MAX TIME. Buffers and branch state stay. The new task
// was prepared from the new plan and never ran. It is false when the plans differ in structure
// or the task awaits its state, and then nothing was changed.
//
// Adopt does not wait, because the task may stand at a closed gate or behind a broken sink. The batch
// in process ends by the old values; every batch that the task takes later meets the new ones.
func (t *Task) Adopt(next *Task) bool {
	running, successor := t.work.(*processor), next.work.(*processor)
	if t.Awaits() || !t.sameStructure(next) || !running.SameAs(successor.Transform) {
		return false
	}
	t.offer(func(ctx context.Context) {
		for i := range t.inputs {
			t.adoptCollect(ctx, i, next.inputs[i].collect)
		}
		t.env = next.env
		for i, in := range t.inputs {
			in.where = next.inputs[i].where
		}
		for i, out := range t.outputs {
			out.adopt(next.outputs[i])
		}
		running.filter, running.keySchema, running.derivesKey = successor.filter, successor.keySchema, successor.derivesKey
		running.Adopt(successor.Transform)
	})
	return true
}

// offer leaves a hot change for the goroutine of the task. It replaces one that still waits: each sets all values.
func (t *Task) offer(change func(context.Context)) {
	t.offered.Store(&change)
	t.wakeUp()
}

// adoptOffered applies the hot change that waits, if there is one.
func (t *Task) adoptOffered(ctx context.Context) {
	if t.offered.Load() != nil {
		(*t.offered.Swap(nil))(ctx)
	}
}

// Bequeath gives the rows that wait for state at a halted task to the new partitions of its step. They are the first
// ones that those process when they start, in their order. Rows of relays that none consumes fail: they have another
// shape, or no place here any more.
func (t *Task) Bequeath(successors []*Task) {
	if t.states == nil || len(successors) == 0 {
		return
	}
	for _, p := range t.states.release() {
		next, input := t.inputs[p.Tag.input].among(successors)
		if next == nil {
			t.host.GiveUp(p.Batch, ack.ErrStopped)
			continue
		}
		next.inherited = append(next.inherited, inherited{input, p.Batch})
		next.pending.Add(int64(p.Batch.Rows))
	}
}

// among returns the task that reads the same relay, and the number of that input; nil for none.
func (in *input) among(tasks []*Task) (*Task, int) {
	for _, t := range tasks {
		if at := slices.IndexFunc(t.inputs, func(other *input) bool { return other.relay == in.relay }); at >= 0 {
			return t, at
		}
	}
	return nil, 0
}

// inherited is a batch that waited at a predecessor.
type inherited struct {
	input int
	batch *batch.Batch
}

// processInherited processes what waited at a predecessor.
func (t *Task) processInherited(ctx context.Context) {
	list := t.inherited
	t.inherited = nil
	for _, each := range list {
		t.resume(ctx, each.input, each.batch)
	}
	t.measure()
}

// sameStructure runs beside the task, and reads only what no hot change writes.
func (t *Task) sameStructure(next *Task) bool {
	if t.identity != next.identity || len(t.inputs) != len(next.inputs) || len(t.outputs) != len(next.outputs) {
		return false
	}
	for i := range t.inputs {
		if t.inputs[i].relay != next.inputs[i].relay || t.inputs[i].consumer.Attached != next.inputs[i].consumer.Attached {
			return false
		}
	}
	for i := range t.outputs {
		if t.outputs[i].target != next.outputs[i].target || t.outputs[i].failed.destination() != next.outputs[i].failed.destination() {
			return false
		}
	}
	return t.states.same(next.states)
}

// adopt takes over programs and policies; pending rows stay and are judged by the new policy.
func (o *output) adopt(next *output) {
	o.construct, o.keys = next.construct, next.keys
	o.failed.policy, o.failed.count = next.failed.policy, next.failed.count
	if o.failed.send != nil {
		o.failed.send.construct, o.failed.send.partial = next.failed.send.construct, next.failed.send.partial
		o.failed.send.setPolicy(next.failed.send.buffer)
	}
	o.setPolicy(next.buffer)
}

func (o *output) setPolicy(next *flush.Buffer) {
	if o.buffer != nil && next != nil {
		o.buffer.SetPolicy(next.Policy())
	}
}
