package node

import (
	"cmp"
	"context"
	"math"
	"time"

	"nervix/generated/message"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/window"
	"nervix/runtime/watermark"
)

// runningTime measures the domain time during which a window processor runs and none of its sources is stalled.
type runningTime struct {
	// The last reading was at the domain time at. stalled holds what each source of from had told then.
	at      int64
	from    *upstream
	stalled []int64
	// slow tells that the last reading met a stall.
	slow bool
	// deferred are stalls on other cluster nodes that were told after their time had counted. The total stands still for
	// them, but for no longer than most.
	deferred, most int64
}

// readClock brings the running time up to the domain time now. Stalls that overlap count twice, which only delays.
func (w *windowProcessor) readClock(now int64, from *upstream) {
	if window.Span(w.plan) == 0 {
		return
	}
	r := &w.running
	if r.from != nil && now > r.at {
		passed := now - r.at
		for i, source := range r.from.sources {
			stalled := source.Stalled()
			if _, remote := source.(*watermark.Remote); remote {
				r.deferred += stalled - r.stalled[i]
			} else {
				passed -= stalled - r.stalled[i]
			}
			r.stalled[i] = stalled
		}
		paid := min(r.deferred, max(0, passed))
		passed, r.deferred = passed-paid, min(r.deferred-paid, r.most)
		w.windows.Running, r.slow = clock.Add(w.windows.Running, max(0, passed)), passed < now-r.at
	}
	if r.from != from {
		r.from, r.stalled = from, r.stalled[:0]
		for _, source := range from.sources {
			r.stalled = append(r.stalled, source.Stalled())
		}
	}
	r.at = now
}

// probe is the barrier that a window processor waits for, with what was true when it was sent.
type probe struct {
	*barrier
	from    *upstream
	running int64
	// own is the watermark that holds if no source has delivered anything since it started.
	own int64
}

// Wall time between two barriers of ALIGNED windows, and between two looks at a stalled source. A window processor that gets
// no rows waits for a quarter of that silence, up to longestProbe, so that an idle domain costs next to nothing.
const (
	shortestProbe = 10 * time.Millisecond
	usualProbe    = 250 * time.Millisecond
	longestProbe  = 10 * time.Second
)

// mostEmissions bounds the rows of a batch of results. Time closes no further window once it has so many.
const mostEmissions = 4096

// RemoteInterval is the wall time between two questions for the progress of a source on another cluster node.
const RemoteInterval = 250 * time.Millisecond

func (w *windowProcessor) Start() {
	w.running.most, w.lastRows = w.task.host.DomainTime(4*RemoteInterval), w.task.clock.Now()
	w.readClock(w.lastRows, w.task.upstream.Load())
	w.emitted = w.task.writeAhead.outbox.End()
	w.windows.EmitFor(w.step, w.lastRows)
	if w.latest != nil {
		w.latest.started = w.lastRows
		w.forgetDeletions(w.lastRows)
	}
}

// closingDeadline returns the next time at which a window may close, or a group expire.
func (w *windowProcessor) closingDeadline() (int64, bool) {
	due, pending := w.windows.Deadline()
	switch {
	case w.endless(): // it sends no barrier
	case w.plan.UntilEnd:
		return 0, false
	case w.overdue():
		return math.MinInt64, true
	case w.probe.barrier != nil:
		// A change of the graph may have ended the task at which the barrier stood.
		return math.MinInt64, w.probe.arrived || w.probe.from != w.task.upstream.Load()
	case w.plan.Alignment != nil:
		return w.nextProbe, true
	}
	// The running time is read a few times in each window, so that a crash forgets little of it.
	wait := min(clock.Sub(due, w.windows.Running), max(window.Span(w.plan)/16, w.task.host.DomainTime(time.Second)))
	if w.running.slow && wait > 0 {
		wait = max(wait, w.task.host.DomainTime(shortestProbe))
	}
	return clock.Add(w.running.at, wait), pending
}

// urgentDeadline returns the time before which a replay need not stop its clock for a deadline, and false if it never does.
// Barriers wait until a window can be over. They become rarer while something upstream holds it open. Groups expire when
// they are needed next.
func (w *windowProcessor) urgentDeadline(now int64) (int64, bool) {
	at, pending := w.closingDeadline()
	if pending && w.plan.Alignment != nil {
		var due int64
		due, pending = w.windows.Deadline()
		due = clock.Add(due, w.plan.Alignment.Lateness)
		at = max(at, due, clock.Add(now, clock.Sub(now, due)/8))
	}
	return w.orEmission(at, pending && !w.endless())
}

// Pace allows batches for windows that are told by the rows alone, unless a branch can end while its window is open.
// The TTL of groups needs the time of each row.
func (w *windowProcessor) Pace() operator.Pace {
	if w.plan.Emit != nil && w.plan.Emit.TTL > 0 {
		return operator.ByInstant
	}
	if w.plan.Emit != nil || w.plan.Calendar != nil {
		return operator.ByBatch
	}
	aligned, open := w.plan.Alignment, cmp.Or(w.plan.Gap, w.plan.Width.Duration)
	if w.plan.UntilEnd || aligned != nil && w.task.outlives(clock.Add(open, aligned.Lateness)) || w.plan.Width.Duration == 0 && w.task.branches == nil {
		return operator.ByBatch
	}
	return operator.ByInstant
}

// overdue reports whether a barrier has shown windows to be over that are still open.
func (w *windowProcessor) overdue() bool { return w.windows.DueAt(w.windows.Closed) }

// closeDue does the work of closingDeadline, and reports whether some is left.
func (w *windowProcessor) closeDue(ctx context.Context, now int64) bool {
	from := w.task.upstream.Load()
	w.readClock(now, from)
	if w.plan.Alignment != nil {
		w.followSources(from)
	}
	answered := w.probe.barrier != nil && w.probe.from == from && w.probe.arrived
	if answered {
		w.accept(w.probe)
	}
	w.windows.CloseDue(now, mostEmissions)
	w.emit(ctx, now, nil, w.task.outputs)
	if answered && w.plan.Alignment != nil {
		w.planProbe(now, w.probe.cost)
		w.task.closes.Store(w.nextClose())
	}
	w.probe = probe{}
	if !w.overdue() && w.wantsProbe(now) {
		b := &barrier{hops: from.hops, Barrier: message.Barrier{
			Window: w.task.identity.Name, Aligned: w.plan.Alignment != nil, Mark: watermark.Any, Held: math.MaxInt64, Floor: clock.Sub(w.windows.Latest, watermark.UnsetClock),
		}}
		w.probe = probe{b, from, w.windows.Running, w.windows.OwnWatermark(now)}
		b.send()
	}
	return w.overdue()
}

func (w *windowProcessor) nextClose() *int64 {
	due, pending := w.windows.Deadline()
	if !pending || w.plan.UntilEnd {
		return nil
	}
	return new(clock.Add(due, w.plan.Alignment.Lateness))
}

// followSources remembers how far each source has come, and tells those that have started anew.
func (w *windowProcessor) followSources(from *upstream) {
	if w.resumed != from {
		w.resumed = from
		w.windows.KeepSources(from.names)
		for i, source := range from.sources {
			if !from.ownTimes() {
				source.Resume(w.windows.Latest)
			} else if latest, known := w.windows.Source(from.names[i]); known {
				source.Resume(latest)
			}
		}
	}
	if !from.ownTimes() {
		return
	}
	for _, name := range from.names {
		w.windows.SetSource(name, from.latest(name))
	}
}

func (w *windowProcessor) wantsProbe(now int64) bool {
	if w.plan.Alignment != nil {
		return w.nextProbe <= now
	}
	return w.windows.DueAt(w.windows.Running)
}

// accept takes over what a barrier has shown.
func (w *windowProcessor) accept(p probe) {
	if w.plan.Alignment == nil {
		w.windows.Closed = max(w.windows.Closed, min(p.running, w.windows.Running-w.running.deferred))
		return
	}
	mark, next := w.listeners.Join(p.Listeners)
	mark, w.expected = min(mark, p.Mark), watermark.None
	if next != watermark.Any {
		w.expected = clock.Sub(min(next, p.Mark, p.Held), w.plan.Alignment.Lateness)
	}
	if mark == watermark.Any {
		mark = p.own
	}
	w.windows.Closed = max(w.windows.Closed, clock.Sub(min(mark, p.Held), w.plan.Alignment.Lateness))
	if w.windows.Closed != watermark.None {
		w.task.watermark.Store(new(clock.Add(w.windows.Closed, w.plan.Alignment.Lateness)))
	}
}

// noteRows brings the next barrier forward. beyond tells that the rows may have ended a window.
func (w *windowProcessor) noteRows(now int64, beyond bool) {
	soon := w.earliestProbe
	if !beyond {
		soon = max(soon, clock.Add(now, w.task.host.DomainTime(usualProbe)))
	}
	w.lastRows, w.nextProbe = now, min(w.nextProbe, soon)
}

// planProbe times the next barrier for when an idle source reaches the end of the next window.
func (w *windowProcessor) planProbe(now int64, cost time.Duration) {
	quiet := min(clock.Sub(now, w.lastRows)/4, w.task.host.DomainTime(longestProbe))
	reached := max(w.windows.Closed, w.expected)
	switch {
	case w.plan.Gap > 0 || w.plan.UntilEnd:
		quiet = min(quiet, w.plan.Gap/16) // each instant makes rows late for a session
	case w.windows.Closed != watermark.None:
		quiet = min(quiet, clock.Sub(w.windows.EndAfter(w.windows.Closed), reached)) // the end of an empty window makes rows late too
	case reached != watermark.None:
		quiet = 0
	}
	wait := max(quiet, w.task.host.DomainTime(usualProbe))
	if due, pending := w.windows.Deadline(); pending {
		wait = min(wait, clock.Sub(due, reached))
	}
	w.earliestProbe = clock.Add(now, w.task.host.DomainTime(shortestProbe+10*cost))
	w.nextProbe = max(w.earliestProbe, clock.Add(now, wait))
}
