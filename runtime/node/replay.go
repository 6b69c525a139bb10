package node

import (
	"context"
	"fmt"
	"iter"
	"math"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
	"nervix/runtime/report"
)

// PaceOf returns the pace at which an ingestor of a graph is fed. With otherTimes its records arrive at other times
// than their own.
func PaceOf(tasks []*Task, from *Task, otherTimes bool) operator.Pace {
	readers := slices.ContainsFunc(tasks, func(t *Task) bool { return t.states != nil })
	keepsState := func(r *relay.Relay) bool { return r.State() != nil }
	if from.env.Evicts() || readers && reaches(tasks, from.buffered(), keepsState, map[*relay.Relay]bool{}) {
		return operator.ByRecord
	}
	if otherTimes && from.isAsked(operator.NeedsMarks) {
		return max(operator.ByInstant, paceOfAll(tasks))
	}
	return paceOfAll(tasks)
}

func paceOfAll(tasks []*Task) operator.Pace {
	pace, delay := operator.ByBatch, int64(0)
	for _, t := range tasks {
		if pace = max(pace, t.work.Pace()); t.readsClock || t.states != nil || t.losesMarks(tasks) {
			pace = max(pace, operator.ByInstant)
		}
		delay = clock.Add(delay, t.delay())
	}
	// A branch that ends takes its rows out of the buffers.
	if delay > 0 && slices.ContainsFunc(tasks, func(t *Task) bool { return t.mayEvictWithin(delay) }) {
		return max(pace, operator.ByInstant)
	}
	return pace
}

// Timeless reports whether no result of a graph depends on when its rows arrive.
func Timeless(tasks []*Task) bool { return paceOfAll(tasks) == operator.ByBatch }

// NeedsShares reports whether a result of a replay may depend on rows having shares of their own. No source listens there,
// but state treats such rows differently: it knows their positions, and pins their branches.
func NeedsShares(tasks []*Task) bool {
	return !Timeless(tasks) || slices.ContainsFunc(tasks, func(t *Task) bool {
		return (t.needs != 0 || t.writeAhead != nil) && !t.work.Shortcuts().IgnoresShares
	})
}

// mayEvictWithin reports whether a branch of the graph can end while rows are on their way for a span. The other half
// of its TTL is for windows; see operator.Outlives.
func (t *Task) mayEvictWithin(span int64) bool {
	return t.env.Evicts() || slices.ContainsFunc(t.env.Revision.Branches, func(b revision.Branch) bool { return b.TTL/2 < span })
}

// losesMarks reports whether error records of the task come to ALIGNED windows. They carry no watermark, so that only
// the time of their arrival tells whether they are late.
func (t *Task) losesMarks(tasks []*Task) bool {
	aligned := func(r *relay.Relay) bool {
		return slices.ContainsFunc(tasks, func(next *Task) bool { return next.needs&operator.NeedsMarks != 0 && next.consumes(r) })
	}
	return reaches(tasks, slices.Values(t.errors), aligned, map[*relay.Relay]bool{})
}

func (t *Task) consumes(r *relay.Relay) bool {
	return slices.ContainsFunc(t.inputs, func(in *input) bool { return in.relay == r })
}

// reaches reports whether the rows of some routes can come to a wanted relay.
func reaches(tasks []*Task, routes iter.Seq[*output], wanted func(*relay.Relay) bool, seen map[*relay.Relay]bool) bool {
	for out := range routes {
		if seen[out.target] {
			continue
		}
		if seen[out.target] = true; wanted(out.target) {
			return true
		}
		for _, next := range tasks {
			if next.consumes(out.target) && reaches(tasks, next.buffered(), wanted, seen) {
				return true
			}
		}
	}
	return false
}

// delaying lists the buffers in which rows only wait for their flush.
func (t *Task) delaying() (buffers []*flush.Buffer) {
	for out := range t.buffered() {
		if out.buffer != nil && out.order == nil {
			buffers = append(buffers, out.buffer)
		}
	}
	for _, in := range t.inputs {
		if in.collect.buffer != nil {
			buffers = append(buffers, in.collect.buffer)
		}
	}
	own, is := roleOf[operator.Buffering](t)
	if is {
		buffers = append(buffers, own.Buffer())
	}
	return buffers
}

func immediate(policy revision.Flush) bool {
	return policy.MaxBytes == 0 && policy.Interval <= flush.Brief
}

// delay bounds the time for which the buffers of the task hold a row.
func (t *Task) delay() (total int64) {
	for _, buffer := range t.delaying() {
		if policy := buffer.Policy(); !immediate(policy) {
			total = clock.Add(total, policy.Interval)
		}
	}
	return total
}

// Begin is Start for a replay. The task gets no goroutine: it works when its owner calls Step. FLUSH IMMEDIATE
// takes no time. In a timeless graph no flush and no collection does.
func (t *Task) Begin(ctx context.Context, timeless bool) {
	for _, buffer := range t.delaying() {
		if timeless || immediate(buffer.Policy()) {
			buffer.SetPolicy(revision.Flush{})
		}
	}
	progress := t.Progress()
	if progress != nil {
		progress.Open()
	}
	close(t.ended)
	t.start(ctx, func() {})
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
	at, pending := t.deadline()
	if t.concluding != nil && urgent {
		at, pending = t.concluding.NextStop(t.clock.Now())
	}
	note(at, pending)
	for b := range t.buffers() {
		note(b.buffer.Deadline())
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
	return t.unfinished(), waiting
}

// unfinished returns the rows of the state that have yet to leave in a result. A total that never closes has none,
// and a join releases its own at the end.
func (t *Task) unfinished() int {
	if t.redates || t.Joins() {
		return 0
	}
	retained, _ := t.holds()
	return retained
}

// HeldBy returns the first task that holds the ALIGNED windows of this one open with rows that no time sets free: they
// wait for state, for a window to fill, or for the end of the input. It returns nil when there is none.
func (t *Task) HeldBy() *Task {
	if t.needs&operator.NeedsMarks == 0 {
		return nil
	}
	for _, h := range t.upstream[operator.Left].Load().hops {
		if h.task != t && !h.task.overtaken && h.task.stuck() {
			return h.task
		}
	}
	return nil
}

func (t *Task) stuck() bool {
	_, pending := t.deadline()
	return t.states != nil && t.states.parked.Bytes() > 0 || !pending && t.unfinished() > 0 || t.awaitsEnd()
}

// Overtake lets windows close without the rows that the task retains.
func (t *Task) Overtake() { t.overtaken = true }

// ReportEvicted tells of the rows that were on their way when their branches ended. A server tells at once of those that are lost.
func (t *Task) ReportEvicted() {
	if t.evicted == 0 {
		return
	}
	t.host.Report(report.Warning, report.Event{
		Kind: report.RowLoss, Rows: t.evicted, Code: report.CodeOf(ack.ErrEvicted), Message: fmt.Sprintf("%d waiting row(s) were discarded: their branch has expired or was evicted", t.evicted),
	})
	t.evicted = 0
}

// Empty publishes what the buffers of a task hold, without waiting for their deadlines.
func (t *Task) Empty(ctx context.Context) {
	for i := range t.inputs {
		t.processCollected(ctx, i)
	}
	t.work.Flush(ctx)
	t.flushRoutes(ctx)
}

// SourcesMoved tells a task of a replay that its sources have read on, although the clock may not have moved.
func (t *Task) SourcesMoved() {
	step, follows := roleOf[operator.Following](t)
	if follows {
		step.SourcesMoved()
	}
}

// FillsTables reports whether the rows of an ingestor end in LATEST tables and nowhere else, and no step on their way
// depends on when they come.
func FillsTables(tasks []*Task, from *Task) bool {
	fills := false
	for way := []*Task{from}; len(way) > 0; way = way[1:] {
		t := way[0]
		if t.stateful != nil || t.states != nil || t.readsClock || t.env.Evicts() || t.work.Pace() != operator.ByBatch || len(t.outputs) == 0 {
			return false
		}
		for out := range t.buffered() {
			if out.target.State() != nil {
				return false
			}
			tasks = slices.DeleteFunc(slices.Clone(tasks), func(next *Task) bool {
				if next.hasTable(out.target) {
					fills = true
				} else if next.consumes(out.target) {
					way = append(way, next)
					return true
				}
				return false
			})
		}
	}
	return fills
}

// hasTable reports whether the task is a join whose LATEST table reads a relay.
func (t *Task) hasTable(r *relay.Relay) bool {
	return t.work.Shortcuts().RightIsTable && slices.ContainsFunc(t.inputsOf(operator.Right), func(in *input) bool { return in.relay == r })
}
