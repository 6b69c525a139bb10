package node

import (
	"context"
	"slices"
	"sync"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
	"nervix/runtime/watermark"
)

// barrier carries the watermark from the sources to one window processor or join, behind the rows that were read before it.
//
// It visits the tasks upstream in the order of the flow. It stays at each until the rows that the task had at its
// arrival have gone on. A watermark inside the batches would not do: a route flushes each branch by itself, a filter
// may let no batch through, and an idle source sends none.
//
// The task that it visits owns it.
type barrier struct {
	hops []hop // that are left; the last one is its sender, or an outlet on its way
	// Probe has what it has learnt so far, and what goes to other cluster nodes. Windows that are not aligned only
	// need to know that no row is still on its way.
	operator.Probe

	stage  int
	fences []func() bool // of the stage
	// done is closed at the arrival, unless it is nil.
	done chan struct{}
}

// hop is a task on the way of a barrier, with those of its relays that lead on.
type hop struct {
	task   *Task
	relays []*relay.Relay
}

// barriers are those that stand at a task.
type barriers struct {
	mu       sync.Mutex
	entering []*barrier
	visiting []*barrier // owned by the task
}

// send hands the barrier to its next task.
func (b *barrier) send() {
	t := b.hops[0].task
	t.barriers.mu.Lock()
	t.barriers.entering = append(t.barriers.entering, b)
	t.barriers.mu.Unlock()
	t.wakeUp()
}

// passBarriers sends on the barriers that have no more rows in front of them.
func (t *Task) passBarriers(ctx context.Context) {
	list := &t.barriers
	list.mu.Lock()
	list.visiting, list.entering = append(list.visiting, list.entering...), nil
	list.mu.Unlock()
	list.visiting = slices.DeleteFunc(list.visiting, func(b *barrier) bool {
		if !b.advance(ctx, t) {
			return false
		}
		if b.hops, b.stage = b.hops[1:], 0; len(b.hops) == 0 {
			b.Arrived = true
			if b.done != nil {
				close(b.done)
			}
		} else {
			b.send()
		}
		return true
	})
}

// stages are the places of a task where rows wait, in the order in which rows pass them.
var stages = [...]func(*barrier, *Task){
	(*barrier).remote, (*barrier).source, (*barrier).queued, (*barrier).collected, (*barrier).delayed,
	(*barrier).retained, (*barrier).unsent, (*barrier).routed, (*barrier).untaken,
}

// hastyStages are those of a barrier that pauses sources. Behind a long flush it would come when the memory is full.
const hastyStages = 2

// inputStages are those behind which the task has processed the rows in front of the barrier.
const inputStages = 4

// advance reports whether the barrier has passed all stages of a task.
func (b *barrier) advance(ctx context.Context, t *Task) bool {
	for {
		if b.fences = slices.DeleteFunc(b.fences, func(passed func() bool) bool { return passed() }); len(b.fences) > 0 {
			return false
		}
		if b.stage == len(stages) || b.stage == hastyStages && b.Side != nil && b.Side.Pause != nil {
			return true
		}
		if b.stage == inputStages && t.env.Replayed {
			b.completeTable(ctx, t)
		}
		stages[b.stage](b, t)
		b.stage++
	}
}

func (b *barrier) source(t *Task) {
	origin, originates := t.work.(operator.Origin)
	switch {
	case originates && b.Side != nil:
		origin.Heed(b.Side)
	case !b.Aligned:
	case originates:
		origin.Mark(&b.Barrier)
	case len(t.inputs) == 0 || t.redates:
		b.Mark = min(b.Mark, t.env.Clock.Now()) // a generator, or a total
	}
}

func (b *barrier) queued(t *Task) {
	until := t.worked + t.backlog()
	b.fences = append(b.fences, func() bool { return t.worked >= until || t.backlog() == 0 })
}

func (b *barrier) collected(t *Task) {
	for _, in := range t.inputs {
		if in.collect.buffer != nil {
			b.fences = append(b.fences, in.collect.buffer.Fence())
		}
	}
}

func (b *barrier) delayed(t *Task) {
	step, is := roleOf[operator.Delaying](t)
	if !is || !operator.IsPatient(&b.Barrier) {
		return
	}
	now := t.env.Clock.Now()
	b.fences = append(b.fences, func() bool {
		t.writeAhead.mu.Lock()
		defer t.writeAhead.mu.Unlock()
		return !step.Delays(now)
	})
}

// retained overtakes the rows that may stay for long, and holds the watermark back to their times.
func (b *barrier) retained(t *Task) {
	if t.identity.Kind == revision.NodeKindWindowProcessor && t.identity.Name == b.Window && len(b.hops) > 1 {
		return // a cycle through other cluster nodes has led back to the window
	}
	if t.env.Replayed && t.stateful == nil && t.awaitsEnd() { // it keeps rows back, and cannot tell their times
		if b.Aligned {
			b.Held = watermark.None
		} else if b.Side != nil {
			b.Side.Behind = true
		}
	}
	began := time.Now()
	if b.Aligned && t.states != nil && !t.overtaken && !t.redates {
		b.Held = min(b.Held, t.states.parked.Earliest())
	}
	if c := t.writeAhead; c != nil && len(b.hops) > 1 {
		c.mu.Lock()
		if b.Aligned {
			b.Held = min(b.Held, c.outbox.Earliest())
			if !t.overtaken {
				b.Held = min(b.Held, t.stateful.Earliest())
			}
		}
		c.mu.Unlock()
		b.fences = append(b.fences, c.outbox.Fence())
	}
	if !t.env.Replayed {
		b.Cost += time.Since(began)
	}
}

// unsent waits for the rows of an inferencer, and for those of an emitter: each may still become an error record.
func (b *barrier) unsent(t *Task) {
	own, is := roleOf[operator.Buffering](t)
	if is {
		b.fences = append(b.fences, own.Fence())
	}
}

func (b *barrier) routed(t *Task) {
	for out := range t.buffered() {
		if out.buffer != nil && slices.ContainsFunc(b.hops[0].relays, out.target.Has) {
			b.fences = append(b.fences, out.buffer.Fence())
		}
	}
}

// untaken lets a LATEST table catch up only with the stored results that consumers have taken. Their sources count them as
// settled, and a result that is on its way may still be lost with a cluster node, and come again behind the barrier.
func (b *barrier) untaken(t *Task) {
	c := t.writeAhead
	switch {
	case b.Side == nil || b.Aligned || c == nil || len(b.hops) == 1 || t.redates:
	case t.env.Replayed:
		b.Side.Behind = b.Side.Behind || !t.Joins() && t.awaitsEnd()
	default:
		end := c.outbox.End()
		b.fences = append(b.fences, func() bool {
			c.mu.Lock()
			defer c.mu.Unlock()
			b.Side.Behind = b.Side.Behind || c.outbox.Failing()
			return b.Side.Behind || c.outbox.Taken(end)
		})
	}
}
