package node

import (
	"context"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/node/operator"
)

// park keeps rows until a state changes. During a drain they fail instead; see Draining.
func (d *dependencies) park(at parking, b *batch.Batch) {
	switch {
	case b.Rows == 0:
	case !d.task.in(operator.Draining):
		d.awaited = true
	case d.task.in(operator.Retaining):
		b = d.task.host.withoutAwaited(b)
	default:
		d.task.host.GiveUp(b, ack.ErrStopped)
		return
	}
	if b.Rows == 0 {
		return
	}
	d.list[at.lacks].waiting.Add(int64(b.Rows))
	b.Origins.Turns = nil // the rows go on at the time of their state
	d.parked.Add(b, at)
	d.account()
	if !d.uncounted {
		d.task.inputs[at.input].consumer.Inbox.Hold(b.Keys)
	}
}

// StateWait is a materialized relay that the rows of a task may wait for.
type StateWait struct {
	Relay string
	// Rows returns how many do now. It is safe for concurrent use.
	Rows func() int
}

// StateWaits lists the dependencies of a task with REQUIRED WAIT.
func (t *Task) StateWaits() (list []StateWait) {
	if t.states == nil {
		return nil
	}
	for _, each := range t.states.list {
		if each.absent == revision.StateAbsenceWait {
			list = append(list, StateWait{each.relay.Name, func() int { return int(each.waiting.Load()) }})
		}
	}
	return list
}

// Waiting returns the rows that a task has yet to pass on: in its inboxes and buffers, or for want of state.
func (t *Task) Waiting() int {
	rows := t.Pending()
	for _, in := range t.inputs {
		rows += in.consumer.Inbox.Rows()
	}
	for _, wait := range t.StateWaits() {
		rows += wait.Rows()
	}
	return rows
}

// count lets what waits count as queued, or not: publishers that wait for room must get on during a pause,
// before the gates close behind them.
func (d *dependencies) count(on bool) {
	if on != d.uncounted {
		return
	}
	d.uncounted = !on
	for key, at := range d.parked.Groups {
		keys := batch.Keys{Table: []*branch.Key{key}}
		if inbox := d.task.inputs[at.input].consumer.Inbox; on {
			inbox.Hold(keys)
		} else {
			inbox.Release(keys)
		}
	}
}

// account brings the bytes of what waits up to date.
func (d *dependencies) account() {
	d.task.accounts.relays.Add(d.parked.Bytes() - d.accounted)
	d.accounted = d.parked.Bytes()
}

// release takes what waits; nothing waits afterwards.
func (d *dependencies) release() []parked { return d.uncount(d.parked.TakeAll()) }

// take takes what waits in some branches.
func (d *dependencies) take(keys []*branch.Key) []parked { return d.uncount(d.parked.Take(keys)) }

// uncount gives back the room of batches that wait no more.
func (d *dependencies) uncount(list []parked) []parked {
	d.account()
	for _, p := range list {
		d.list[p.Tag.lacks].waiting.Add(-int64(p.Rows))
		if !d.uncounted {
			d.task.inputs[p.Tag.input].consumer.Inbox.Release(p.Keys)
		}
	}
	return list
}

// reject fails what waits.
func (d *dependencies) reject(err error) {
	for _, p := range d.release() {
		d.task.host.GiveUp(p.Batch, err)
	}
}

// retry tries the branches again that have got a state. During a pause nothing leaves: it would meet a gate.
func (d *dependencies) retry(ctx context.Context) {
	if d == nil {
		return
	}
	if d.task.in(operator.Draining) && (d.awaited || !d.task.in(operator.Retaining)) {
		d.awaited = false
		for _, p := range d.release() {
			d.park(p.Tag, p.Batch)
		}
	}
	if d.doubted.CompareAndSwap(true, false) {
		d.review()
	}
	d.count(!d.task.in(operator.Retaining | operator.Unblocking))
	if d.task.in(operator.Retaining) {
		return
	}
	var fresh []*branch.Key
	for _, watch := range d.watches {
		fresh = append(fresh, watch.Fresh()...)
	}
	if len(fresh) == 0 {
		return
	}
	for _, p := range d.take(fresh) {
		d.task.resume(ctx, p.Tag.input, p.Batch)
	}
}

// resume processes rows that have waited for state.
func (t *Task) resume(ctx context.Context, input int, b *batch.Batch) {
	t.moves.Add(1)
	if b = t.host.withoutAbandoned(b); b.Rows > 0 {
		t.process(ctx, input, b)
	}
}

// drop fails the rows of ended branches that wait.
func (d *dependencies) drop(keys []*branch.Key) {
	if d == nil {
		return
	}
	for _, p := range d.take(keys) {
		d.task.host.GiveUp(p.Batch, ack.ErrEvicted)
	}
}
