package node

import (
	"nervix/runtime/batch"
	"nervix/runtime/node/operator"
)

// A source delivers a record again once it has failed or was given up. Nodes that retain rows therefore drop
// the abandoned copy before it takes part in a result: the record would count twice otherwise.

// withoutAbandoned dismisses the abandoned rows of a batch and returns the others, which may be none.
func (h *Host) withoutAbandoned(b *batch.Batch) *batch.Batch {
	if b.Acks.Unobserved() || h.env.Tracker.Failures() == 0 {
		return b
	}
	kept := make([]int32, 0, b.Rows)
	for row := range b.Rows {
		if operator.Dismiss(b.Acks.Row(row)) {
			b.Acks.Remove(row)
		} else {
			kept = append(kept, int32(row))
		}
	}
	return b.Take(kept)
}

// Review tells the task that records have failed. Abandoned rows that wait for state then leave without being
// tried: they take the room in the queue that their repetition needs.
func (t *Task) Review() {
	if t.states != nil {
		t.states.doubted.Store(true)
		t.wakeUp()
	}
}

// review dismisses the abandoned rows that wait for state.
func (d *dependencies) review() {
	for _, p := range d.take(d.parked.Abandoned()) {
		d.park(p.Tag, d.task.host.withoutAbandoned(p.Batch))
	}
}
