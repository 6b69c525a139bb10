package node

import (
	"context"
	"slices"

	"nervix/runtime/relay"
)

// awaitsEnd reports whether the task still keeps results back until the input of a replay has ended.
func (t *Task) awaitsEnd() bool { return t.concluding != nil && t.concluding.AwaitsEnd() }

// NextToConclude returns a task of a replay whose windows wait for the end of the input, and to which no other one has
// windows to send; nil without any. Of tasks in a cycle the first goes first.
func NextToConclude(tasks []*Task) *Task {
	var first *Task
	for _, t := range tasks {
		if !t.awaitsEnd() {
			continue
		}
		feeds := func(other *Task) bool {
			return other != t && reaches(tasks, other.buffered(), t.consumes, map[*relay.Relay]bool{})
		}
		if !slices.ContainsFunc(tasks, func(other *Task) bool { return (other.awaitsEnd() || other.heldOpen()) && feeds(other) }) {
			return t
		}
		if first == nil {
			first = t
		}
	}
	if slices.ContainsFunc(tasks, func(t *Task) bool { return t.heldOpen() && !t.HeldBy().awaitsEnd() }) {
		return nil // those windows close when their holder is overtaken
	}
	return first
}

// heldOpen reports whether the task has windows that would close but for the rows of another.
func (t *Task) heldOpen() bool {
	_, pending := t.Stops()
	return pending && t.HeldBy() != nil
}

// Conclude lets a task that NextToConclude has found publish some of its results, and reports whether more are left.
func (t *Task) Conclude(ctx context.Context) (more bool) {
	defer t.wakeUp()
	return t.concluding.Conclude(ctx)
}
