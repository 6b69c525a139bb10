package node

import (
	"context"
	"time"

	"nervix/runtime/node/operator"
)

// ReadsOn reports whether a step goes on while its rows wait for a clock, as an ingestor and a window with EMIT EACH do.
func (t *Task) ReadsOn() bool { return t.Progress() != nil || t.results.Free != nil }

// Expect tells such a step the longest WaitOf on the ways of its rows.
func (t *Task) Expect(wait time.Duration) {
	origin, is := t.work.(operator.Origin)
	if is {
		origin.Expect(wait)
	} else {
		t.results.Expect(wait)
	}
}

// urge is the Wake of every ack.Lingering of the task.
func (t *Task) urge() {
	t.hurried.Store(true)
	t.wakeUp()
}

// heedSources lets the sources hurry the rows in the inputs and routes.
func (t *Task) heedSources() {
	for b := range t.buffers() {
		b.buffer.Lingering.Wake = t.urge
	}
	for _, out := range t.outputs {
		if out.order != nil {
			out.buffer.Lingering.Wake = nil // the time decides which rows are sorted together
		}
	}
}

// hurry passes on the rows without which a source cannot go on. It first takes what is queued, so that all leaves together.
func (t *Task) hurry(ctx context.Context) {
	if !t.hurried.Load() {
		return
	}
	for left := t.Queued(); left > 0 && t.step(ctx); left-- {
	}
	t.hurried.Store(false)
	for i, in := range t.inputs {
		if in.collect.buffer != nil && in.collect.buffer.Lingering.Hurried() {
			t.processCollected(ctx, i)
		}
	}
	t.work.Hurry(ctx)
	for out := range t.buffered() {
		if out.buffer != nil && out.buffer.Lingering.Hurried() {
			out.flushAll(ctx)
		}
	}
}

// MostStaged bounds MAX SIZE of a commit, so that each of its files fits into one request. No source awaits more at once.
const MostStaged = 1 << 30
