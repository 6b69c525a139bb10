package node

import (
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
	return !t.readsClock && !t.env.Evicts() && !t.losesMarks(tasks) && t.part.Count <= 1 && (t.delay() == 0 || sink) &&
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
	if t.work.Shortcuts().ReadsTurns || t.states != nil && t.work.Pace() == operator.ByBatch {
		return w.origin(t.inputs[0].relay) != nil
	}
	return t.work.Pace() == operator.ByBatch
}

// suitsSides is suits for a correlator.
func (w ways) suitsSides(t *Task, step operator.Interleaved) bool {
	// Pairs have no marks, so the clock tells whether they are late. Timeouts of many branches leave in the order of the clock.
	if len(t.inputs) != 2 || t.isAsked(operator.NeedsMarks) || !operator.Outlives(t.branches, step.Span()) || t.branches != nil && len(t.errors) > 0 {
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
		if !t.work.Shortcuts().KeepsTurns || len(t.inputs) != 1 {
			return nil
		}
		r = t.inputs[0].relay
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
