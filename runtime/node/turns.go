package node

import (
	"context"
	"math"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
)

// Deduplicators, correlators and readers of materialized state depend on the order and the time in which rows come. A
// replay can still give them whole batches, if each row carries its batch.Turn. This file decides for which graphs that
// gives the results of single records, in the same order.

// ways has the only route into each relay of a graph.
type ways map[*relay.Relay]*output

// TakesTurns reports whether a graph that is not Timeless can be fed whole batches whose rows carry their turns.
func TakesTurns(tasks []*Task) bool {
	into := ways{}
	for _, t := range tasks {
		for out := range t.buffered() {
			// The rows of two routes would alternate by the batch. So would the error records of several programs.
			if into[out.target] != nil || out.construct != nil && slices.Contains(t.errors, out) {
				return false
			}
			into[out.target] = out
		}
	}
	readers := slices.ContainsFunc(tasks, (*Task).readsState)
	return !Timeless(tasks) && !slices.ContainsFunc(tasks, func(t *Task) bool {
		return !t.keepsOrder(tasks) || !into.suits(t) || readers && t.Interleaves()
	})
}

func (t *Task) readsState() bool { return t.states != nil }

// keepsOrder reports whether neither the clock nor the size of a batch changes the order of the task's rows.
func (t *Task) keepsOrder(tasks []*Task) bool {
	sink := len(t.outputs) == 0 && len(t.env.Revision.Branches) == 0
	return !t.readsClock && !t.evicts() && !t.losesMarks(tasks) && t.part.Count <= 1 && (t.delay() == 0 || sink) &&
		(len(t.inputs) <= 1 || t.Interleaves())
}

// suits reports whether a task gets the turns that it needs.
func (w ways) suits(t *Task) bool {
	if t.states != nil && slices.ContainsFunc(t.states.list, func(d dependency) bool { return w[d.relay] != nil && w.origin(d.relay) == nil }) {
		return false
	}
	if step, is := roleOf[operator.Interleaved](t); is {
		return w.suitsSides(t, step)
	}
	if _, is := transformOf[*deduplicator](t); is || t.states != nil && t.work.Pace() == operator.ByBatch {
		return w.origin(t.inputs[0].relay) != nil
	}
	return t.work.Pace() == operator.ByBatch
}

// suitsSides is suits for a correlator.
func (w ways) suitsSides(t *Task, step operator.Interleaved) bool {
	// Pairs have no marks, so the clock tells whether they are late. Timeouts of many branches leave in the order of the clock.
	if len(t.inputs) != 2 || t.isAsked(needsMarks) || !t.outlives(step.Span()) || t.branches != nil && len(t.errors) > 0 {
		return false
	}
	left, right := w.origin(t.inputs[0].relay), w.origin(t.inputs[1].relay)
	if left == nil || right == nil || left.Interleaves() || right.Interleaves() {
		return false
	}
	// A record that takes both ways comes to the left side first only if they are equally long.
	return left != right || w[t.inputs[0].relay].task == w[t.inputs[1].relay].task
}

// origin returns the ingestor or correlator from which rows come to a relay at once and with their turns; nil if they do not.
func (w ways) origin(r *relay.Relay) *Task {
	for range len(w) {
		out := w[r]
		if out == nil || !slices.Contains(out.task.outputs, out) {
			return nil
		}
		t := out.task
		if t.source != nil || t.Interleaves() {
			return t
		}
		p, is := t.work.(*processor)
		if !is || len(t.inputs) != 1 {
			return nil
		}
		switch p.Transform.(type) {
		case *junction, *unnester, *deduplicator:
			r = t.inputs[0].relay
		default:
			return nil
		}
	}
	return nil // a circle
}

// PaceInTurns is PaceOf for a graph that TakesTurns. Materialized state keeps no versions, so a batch may change it or read
// it, but not both.
func PaceInTurns(tasks []*Task, from *Task) operator.Pace {
	if !slices.ContainsFunc(tasks, (*Task).readsState) {
		return operator.ByBatch
	}
	var changes, reads bool
	keyed := map[*branch.Registry]bool{}
	for way := []*Task{from}; len(way) > 0; way = way[1:] {
		reads = reads || way[0].states != nil
		for out := range way[0].buffered() {
			if out.keys != nil && keyed[out.registry] {
				return operator.ByRecord // the second route would date the branches back
			}
			keyed[out.registry], changes = keyed[out.registry] || out.keys != nil, changes || out.target.State() != nil
			for _, next := range tasks {
				if next != from && next.consumes(out.target) {
					way = append(way, next)
				}
			}
		}
	}
	if changes && (reads || slices.ContainsFunc(tasks, (*Task).waitsForState)) {
		return operator.ByRecord
	}
	return operator.ByBatch
}

func (t *Task) waitsForState() bool {
	return t.states != nil && slices.ContainsFunc(t.states.list, func(d dependency) bool { return d.absent == revision.StateAbsenceWait })
}

// DateBranches makes the branches of a graph end after the turns of their last rows, if that ends materialized state which
// is read. It reports whether it does.
func DateBranches(tasks []*Task) bool {
	readers := slices.ContainsFunc(tasks, (*Task).readsState)
	for _, t := range tasks {
		t.datesBranches = readers
	}
	return readers
}

// lastTurns returns when the last row of each branch of a batch has arrived.
func lastTurns(b *batch.Batch) []int64 {
	last := make([]int64, len(b.Keys.Table))
	for row, ordinal := range b.Keys.Row {
		last[ordinal] = b.Origins.Turns[row].At
	}
	if b.Keys.Row == nil && len(last) > 0 {
		last[0] = b.Origins.Turns[len(b.Origins.Turns)-1].At
	}
	return last
}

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
