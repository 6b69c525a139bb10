package node

import (
	"context"
	"iter"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/node/flush"
)

// newCollector returns what joins the batches of one input until their time or size is over (COLLECT FOR).
func newCollector(plan *revision.Collect, on clock.Clock) timedBuffer {
	if plan == nil {
		return timedBuffer{}
	}
	return timedBuffer{flush.New(revision.Flush{Interval: plan.For, MaxBytes: plan.MaxBytes}), on}
}

// take processes a batch of an input, or collects it.
func (t *Task) take(ctx context.Context, input int, b *batch.Batch) {
	if collect := t.inputs[input].collect; collect.buffer != nil {
		collect.buffer.Add(b, collect.clock.Now())
		t.forgetEvicted(b)
		return
	}
	t.process(ctx, input, b)
}

func (t *Task) process(ctx context.Context, input int, b *batch.Batch) {
	if t.states != nil {
		t.states.resolve(ctx, input, b)
	} else {
		t.work.Consume(ctx, input, b, nil)
	}
	t.forgetEvicted(b)
}

// processDue processes what the inputs have collected long enough.
func (t *Task) processDue(ctx context.Context) {
	for i, in := range t.inputs {
		for in.collect.buffer != nil {
			now := in.collect.clock.Now()
			deadline, pending := in.collect.buffer.Deadline()
			if !pending || deadline > now {
				break
			}
			t.processPart(ctx, i, func() (*batch.Batch, error) { return in.collect.buffer.Due(now) })
		}
	}
}

// processCollected processes everything that an input has collected.
func (t *Task) processCollected(ctx context.Context, input int) {
	if collect := t.inputs[input].collect; collect.buffer != nil {
		t.processPart(ctx, input, collect.buffer.Flush)
	}
}

func (t *Task) processPart(ctx context.Context, input int, take func() (*batch.Batch, error)) {
	part, err := take()
	if err != nil {
		t.host.Internal(err, 0) // the rows have been failed
		return
	}
	if part != nil {
		t.moves.Add(1)
		t.process(ctx, input, part)
	}
}

// adoptCollect changes the collection of an input. What is collected is judged by the new bounds, or
// processed when there is no collection any more.
func (t *Task) adoptCollect(ctx context.Context, input int, next timedBuffer) {
	in := t.inputs[input]
	if in.collect.buffer != nil && next.buffer != nil {
		in.collect.buffer.SetPolicy(next.buffer.Policy())
		return
	}
	t.processCollected(ctx, input)
	in.collect = next
	t.heedSources()
}

// timedBuffer holds rows, by concrete branch, until a time on its clock: the domain's, or the wall.
type timedBuffer struct {
	buffer *flush.Buffer // nil where rows pass at once
	clock  clock.Clock
}

// buffers lists those of the inputs and the routes in which rows can wait.
func (t *Task) buffers() iter.Seq[*timedBuffer] {
	return func(yield func(*timedBuffer) bool) {
		for _, in := range t.inputs {
			if in.collect.buffer != nil && !yield(&in.collect) {
				return
			}
		}
		for _, list := range [2][]*output{t.outputs, t.errors} { // an iterator within this one would allocate
			for _, out := range list {
				if out.buffer != nil && !yield(&out.timedBuffer) {
					return
				}
			}
		}
	}
}

// buffered lists the routes, with those of errors.
func (t *Task) buffered() iter.Seq[*output] {
	return func(yield func(*output) bool) {
		for _, list := range [2][]*output{t.outputs, t.errors} {
			for _, out := range list {
				if !yield(out) {
					return
				}
			}
		}
	}
}

// flushRoutes publishes everything that waits in the routes.
func (t *Task) flushRoutes(ctx context.Context) {
	for out := range t.buffered() {
		out.flushAll(ctx)
	}
}
