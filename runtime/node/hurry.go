package node

import (
	"context"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
)

// WaitOf returns the longest time for which a step keeps an awaited row back for a clock, and whether the source of the
// row also awaits the steps behind it.
func WaitOf(plan revision.Plan) (longest time.Duration, onward bool) {
	note := func(interval int64) {
		if interval > flush.Brief {
			longest = max(longest, time.Duration(interval))
		}
	}
	var inputs []revision.Input
	var routes []revision.Route
	switch plan := plan.(type) {
	case *revision.Ingestor:
		routes, onward = plan.Routes, true
	case *revision.Processor:
		if plan.Detached {
			return 0, false
		}
		if inputs, onward = plan.Inputs, NeedsOf(plan)&needsPositions == 0; onward { // or its state takes the rows over
			routes = plan.Routes
		}
	case *revision.Emitter:
		if plan.Detached {
			return 0, false
		}
		commit, _ := CommitOf(plan.Sink)
		note(max(commit.Interval, plan.Flush.Interval))
		inputs, onward = plan.Inputs, true
	}
	for _, in := range inputs {
		if in.Collect != nil {
			note(in.Collect.For)
		}
	}
	for _, route := range routes {
		if route.Flush != nil {
			note(route.Flush.Interval)
		}
	}
	return longest, onward
}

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

func (n *inferencer) Hurry(ctx context.Context) {
	if n.buffer.Lingering.Hurried() {
		n.Flush(ctx)
	}
}

// MostStaged bounds MAX SIZE of a commit, so that each of its files fits into one request. No source awaits more at once.
const MostStaged = 1 << 30

// CommitOf returns the COMMIT EACH of a sink, and false for one without.
func CommitOf(sink revision.Sink) (revision.Commit, bool) {
	switch sink := sink.(type) {
	case *revision.IcebergSink:
		return sink.Commit, true
	case *revision.ParquetSink:
		return sink.Objects.Commit, true
	case *revision.LinesSink:
		return sink.Objects.Commit, true
	default:
		return revision.Commit{}, false
	}
}
