package node

import (
	"context"
	"slices"

	"nervix/runtime/relay"
)

// awaitsEnd reports whether the task has windows that only the end of a replay's input closes, and has not closed them.
// A join awaits it too, to release the left rows that it still stores, and so does a junction that sorts.
func (t *Task) awaitsEnd() bool {
	join, joins := t.sides.(*sides)
	if joins {
		return !join.ended
	}
	w, is := transformOf[*windowProcessor](t)
	return is && w.plan.UntilEnd && !w.concluded || t.sortsAll()
}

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

// Conclude emits some of the windows that NextToConclude has found, and reports whether more are left.
func (t *Task) Conclude(ctx context.Context) (more bool) {
	join, joins := t.sides.(*sides)
	if joins {
		join.ended = true
		t.wakeUp()
		return false
	}
	if s, selects := transformOf[*selector](t); selects {
		t.wakeUp()
		return s.conclude(ctx)
	}
	w, _ := transformOf[*windowProcessor](t)
	t.changeState(ctx, func() {
		now := t.clock.Now()
		more = w.windows.CloseAll(now, mostEmissions)
		w.emit(ctx, now, nil, t.outputs)
	})
	w.concluded = !more
	t.wakeUp()
	return more
}
