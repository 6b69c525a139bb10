package node

import (
	"context"
	"math"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/flush"
	"nervix/runtime/relay"
)

// Pace tells how many records a replay may feed at once, so that the results are those of records that came one by one.
type Pace uint8

// The paces, from the fastest one.
const (
	// ByBatch feeds records of different times together.
	ByBatch Pace = iota
	// ByInstant feeds only records of the same time together, because a node reads the clock.
	ByInstant
	// ByRecord feeds each record alone, because it may change what the next one meets.
	ByRecord
)

// PaceOf returns the pace at which an ingestor of a graph is fed.
func PaceOf(tasks []*Task, from *Task) Pace {
	readers := slices.ContainsFunc(tasks, func(t *Task) bool { return t.states != nil })
	evicts := slices.ContainsFunc(from.env.Revision.Branches, func(b revision.Branch) bool { return b.MaxInstances > 0 })
	if evicts || readers && from.reachesState(tasks, map[*relay.Relay]bool{}) {
		return ByRecord
	}
	return paceOfAll(tasks)
}

func paceOfAll(tasks []*Task) Pace {
	pace := ByBatch
	for _, t := range tasks {
		if pace = max(pace, t.work.pace()); t.readsClock || t.states != nil {
			pace = max(pace, ByInstant)
		}
	}
	return pace
}

// Timeless reports whether no result of a graph depends on when its rows arrive.
func Timeless(tasks []*Task) bool { return paceOfAll(tasks) == ByBatch }

// reachesState reports whether rows of the task can come to a materialized relay.
func (t *Task) reachesState(tasks []*Task, seen map[*relay.Relay]bool) bool {
	for out := range t.buffered() {
		if seen[out.target] {
			continue
		}
		if seen[out.target] = true; out.target.State() != nil {
			return true
		}
		for _, next := range tasks {
			consumes := slices.ContainsFunc(next.inputs, func(in *input) bool { return in.relay == out.target })
			if consumes && next.reachesState(tasks, seen) {
				return true
			}
		}
	}
	return false
}

// Begin is Start for a replay. The task gets no goroutine: it works when its owner calls Step. FLUSH IMMEDIATE
// takes no time. In a timeless graph no flush and no collection does.
func (t *Task) Begin(ctx context.Context, timeless bool) {
	hurry := func(buffer *flush.Buffer) {
		if policy := buffer.Policy(); timeless || policy.MaxBytes == 0 && policy.Interval <= flush.Brief {
			buffer.SetPolicy(revision.Flush{})
		}
	}
	for out := range t.buffered() {
		if out.buffer != nil && out.order == nil {
			hurry(out.buffer)
		}
	}
	for _, in := range t.inputs {
		if in.collect != nil {
			hurry(in.collect.buffer)
		}
	}
	if e, is := t.work.(*emitter); is {
		hurry(e.buffer)
	}
	if t.states != nil {
		t.states.start()
	}
	if t.progress != nil {
		t.progress.Open()
	}
	t.cancel = func() {}
	close(t.ended)
	t.machine.Work = budget.Work{Done: ctx.Done(), Account: t.accounts.scratch}
	t.work.start()
	t.wakeUp()
}

// Step does what waits and what is due, and reports whether there was anything.
func (t *Task) Step(ctx context.Context) bool {
	select {
	case <-t.notify:
	default:
		if due, pending := t.due(false); !pending || due > t.clock.Now() {
			return false
		}
	}
	for worked := true; worked && ctx.Err() == nil; {
		t.forget()
		worked = t.step(ctx)
		t.wake(ctx)
	}
	return true
}

// Stops returns the next time at which the clock of a replay must stop for the task.
func (t *Task) Stops() (int64, bool) { return t.due(true) }

// due returns the earliest deadline of the task. With urgent it leaves out those that may be met late.
func (t *Task) due(urgent bool) (earliest int64, found bool) {
	earliest = math.MaxInt64
	note := func(at int64, pending bool) {
		if pending {
			earliest, found = min(earliest, at), true
		}
	}
	at, pending := t.work.deadline()
	if urgent && pending {
		var from int64
		from, pending = t.work.urgentFrom(t.clock.Now())
		at = max(at, from)
	}
	note(at, pending)
	for _, in := range t.inputs {
		note(in.collect.deadline())
	}
	for _, out := range t.outputs {
		note(out.deadline())
	}
	for _, out := range t.errors {
		note(out.deadline())
	}
	return earliest, found
}

// Left returns the rows that the state of a task retains, and those that wait for materialized state.
func (t *Task) Left() (retained, waiting int) {
	if t.states != nil {
		for _, p := range t.states.release() {
			waiting += p.Rows
			t.states.park(p.Tag, p.Batch)
		}
	}
	return t.work.retains(), waiting
}

// Suspend ends the rounds of a generator. Other tasks go on.
func (t *Task) Suspend() { t.work.suspend(true) }

// outlives reports whether no branch of the task ends while it holds rows for a span.
func (t *Task) outlives(span int64) bool {
	return t.branches == nil || t.branches.TTL()/2 >= clock.Add(span, longestProbe.Nanoseconds())
}
