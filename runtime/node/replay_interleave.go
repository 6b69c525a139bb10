package node

import (
	"context"
	"math"
	"slices"

	"nervix/runtime/batch"
	"nervix/runtime/node/operator"
)

// Interleaves reports whether the task must have the rows of both its inputs before it can process them in turns.
func (t *Task) Interleaves() bool {
	_, is := roleOf[operator.Interleaved](t)
	return is
}

// queue is what waits at one input of a task that Interleaves.
type queue struct {
	batches []*batch.Batch
	turns   []batch.Turn
	tags    []uint64
	// behind holds for each row how many rows of the other input must be processed before it, and done counts those that are.
	behind []int32
	done   int
}

// tagSlots bounds the tags that are told apart. Rows that share a slot only keep their order without need.
const tagSlots = 1 << 16

// Interleave processes what waits at both inputs as if the rows came in their turns. Only rows with equal tags can meet, so
// each input goes on as far as none of its rows would overtake such a row of the other one.
func (t *Task) Interleave(ctx context.Context) {
	step, _ := roleOf[operator.Interleaved](t)
	var queues [2]queue
	for i, in := range t.inputs {
		q := &queues[i]
		for b := in.consumer.Inbox.Take(); b != nil; b = in.consumer.Inbox.Take() {
			in.received.Count(b)
			q.batches, q.turns, q.tags = append(q.batches, b), append(q.turns, b.Origins.Turns...), append(q.tags, step.Tags(i, b)...)
		}
	}
	t.order(&queues)
	t.forget()
	for i := earlier(&queues); i >= 0 && ctx.Err() == nil; i = earlier(&queues) {
		q, other := &queues[i], &queues[1-i]
		t.gathering, t.gatheringFor = true, i
		t.timed.Tick(ctx, q.turns[q.done].At)
		rows := 1
		for rows < q.batches[0].Rows && int(q.behind[q.done+rows]) <= other.done {
			rows++
		}
		first, rest := q.batches[0].Cut(rows)
		q.batches[0], q.done = rest, q.done+rows
		if rest == nil {
			q.batches = q.batches[1:]
		}
		t.process(ctx, i, first)
	}
	t.gathering = false
	for _, out := range t.outputs {
		out.publishGathered(ctx)
	}
	t.worked++
	t.wakeUp()
}

// earlier returns the queue whose next row has the first turn; -1 when both are done.
func earlier(queues *[2]queue) int {
	left, right := &queues[0], &queues[1]
	switch {
	case left.done < len(left.turns) && (right.done == len(right.turns) || left.turns[left.done].Number <= right.turns[right.done].Number):
		return 0
	case right.done < len(right.turns):
		return 1
	}
	return -1
}

// order works out behind which rows of the other input each row must stay.
func (t *Task) order(queues *[2]queue) {
	if t.lastOfTag == nil {
		t.lastOfTag = new([2][tagSlots]int32)
	}
	last := t.lastOfTag
	// A step that cannot tag a batch leaves its queue short, and then all rows keep their order.
	mask := uint64(tagSlots - 1)
	for i := range queues {
		q := &queues[i]
		if len(q.tags) < len(q.turns) {
			mask, q.tags = 0, make([]uint64, len(q.turns))
		}
		q.behind = make([]int32, len(q.turns))
	}
	for i := earlier(queues); i >= 0; i = earlier(queues) {
		q := &queues[i]
		slot := q.tags[q.done] & mask
		q.behind[q.done] = last[1-i][slot]
		q.done++
		last[i][slot] = int32(q.done)
	}
	for i := range queues {
		queues[i].done = 0
		for _, tag := range queues[i].tags {
			last[i][tag&mask] = 0
		}
	}
}

// publishGathered publishes what a route has made during Interleave, in the order of the turns. A record that has
// taken both ways has one turn, and comes to the left input first.
func (o *output) publishGathered(ctx context.Context) {
	parts := slices.Concat(o.gathered[0], o.gathered[1])
	o.gathered = [2][]*batch.Batch{}
	merged, err := batch.Merge(parts, math.MaxInt)
	if err != nil {
		o.task.host.Internal(err, 0)
	}
	for _, b := range merged {
		o.publish(ctx, b.InTurns())
	}
}
