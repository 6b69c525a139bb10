package windowprocessor

import (
	"context"
	"math"
	"slices"
	"time"

	"nervix/generated/message"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/watermark"
)

// probe is the barrier that a window processor waits for, with what was true when it was sent.
type probe struct {
	*operator.Probe
	from    *operator.Upstream
	running int64
	// own is the watermark that holds if no source has delivered anything since it started.
	own int64
	// ceiling is the answer of operator.Upstream.Ceiling.
	ceiling int64
}

// closingDeadline returns the next time at which a window may close, or a group expire.
func (w *windowed) closingDeadline() (int64, bool) {
	due, pending := w.windows.Deadline()
	switch {
	case w.endless(): // it sends no barrier
	case w.plan.UntilEnd:
		return 0, false
	case w.overdue():
		return math.MinInt64, true
	case w.probe.Probe != nil:
		// A change of the graph may have ended the task at which the barrier stood.
		return math.MinInt64, w.probe.Arrived || w.probe.from != w.upstream()
	case w.plan.Alignment != nil:
		return w.nextProbe, true
	}
	return w.nextReading(due), pending
}

// overdue reports whether a barrier has shown windows to be over that are still open.
func (w *windowed) overdue() bool { return w.windows.DueAt(w.windows.Closed) }

// closeDue does the work of closingDeadline, and reports whether some is left.
func (w *windowed) closeDue(ctx context.Context, now int64) bool {
	from := w.upstream()
	w.readClock(now, from)
	if w.plan.Alignment != nil {
		w.followSources(from)
	}
	answered := w.probe.Probe != nil && w.probe.from == from && w.probe.Arrived
	if answered {
		w.accept(w.probe)
	}
	w.windows.CloseDue(now, mostEmissions)
	w.emit(ctx, now, nil, w.routes)
	if answered && w.plan.Alignment != nil {
		w.planProbe(now, w.probe.Cost)
		w.host.Readings().Closes.Store(w.nextClose())
	}
	w.probe = probe{}
	if !w.overdue() && w.wantsProbe(now) {
		w.probe = probe{from: from, running: w.windows.Running, own: watermark.None, ceiling: from.Ceiling()}
		if w.trustsRows(from) {
			w.probe.own = w.windows.OwnWatermark(now)
		}
		w.probe.Probe = from.Send(message.Barrier{
			Window: w.host.Identity().Name, Aligned: w.plan.Alignment != nil, Mark: watermark.Any, Held: math.MaxInt64, Floor: clock.Sub(w.windows.Latest, watermark.UnsetClock),
		})
	}
	return w.overdue()
}

func (w *windowed) nextClose() *int64 {
	due, pending := w.windows.Deadline()
	if !pending || w.plan.UntilEnd {
		return nil
	}
	return new(clock.Add(due, w.plan.Alignment.Lateness))
}

// followSources remembers how far each source has come, and tells those that have started anew.
func (w *windowed) followSources(from *operator.Upstream) {
	if w.resumed != from {
		w.resume(from)
	}
	// The rows are saved before their source has confirmed them, so the saved time of a source may lack the last attempts.
	if w.recovering {
		w.unconfirmed = w.windows.Latest
	}
	w.noteSources(from)
	if w.unconfirmed == watermark.None {
		return
	}
	trusted := w.trustsRows(from)
	for i, source := range from.Sources {
		if trusted || source.ChecksBacklog() {
			source.Resume(w.unconfirmed)
			w.windows.NoteSource(from.Names[i], source.Confirmed()) // so that noteSources does not take it for a new row
		}
	}
	if trusted {
		w.unconfirmed, w.recovering = watermark.None, false
	}
}

func (w *windowed) resume(from *operator.Upstream) {
	if w.resumed != nil {
		w.noteSources(w.resumed)
	}
	w.resumed, w.unconfirmed, w.heard = from, watermark.None, w.windows.Running
	w.recovering = w.windows.Latest != watermark.None && !from.OwnTimes() && !w.host.Env().Replayed
	w.windows.KeepSources(from.Names)
	for i, source := range from.Sources {
		latest, known := w.windows.Source(from.Names[i])
		if known {
			source.Resume(latest)
		}
	}
}

func (w *windowed) noteSources(from *operator.Upstream) {
	for i, source := range from.Sources {
		if w.windows.NoteSource(from.Names[i], source.Confirmed()) {
			w.recovering = false
		}
	}
}

// trustsRows reports whether the latest row of the windows may move the watermark, although no source has confirmed its time.
func (w *windowed) trustsRows(from *operator.Upstream) bool {
	return len(from.Sources) == 0 || w.host.Env().Replayed || w.windows.Running-w.heard >= watermark.Patience
}

func (w *windowed) wantsProbe(now int64) bool {
	if w.plan.Alignment != nil {
		return w.nextProbe <= now
	}
	return w.windows.DueAt(w.windows.Running)
}

// accept takes over what a barrier has shown.
func (w *windowed) accept(p probe) {
	if w.plan.Alignment == nil {
		w.windows.Closed = max(w.windows.Closed, min(p.running, w.windows.Running-w.running.deferred))
		return
	}
	mark, next := w.listeners.Join(p.Listeners)
	mark, w.expected = min(mark, p.Mark), watermark.None
	if next != watermark.Any {
		w.expected = clock.Sub(min(next, p.Mark, p.Held, p.ceiling), w.plan.Alignment.Lateness)
	}
	if mark == watermark.Any {
		mark = p.own
	}
	w.windows.Closed = max(w.windows.Closed, clock.Sub(min(mark, p.Held, p.ceiling), w.plan.Alignment.Lateness))
	if w.windows.Closed != watermark.None {
		w.host.Readings().Watermark.Store(new(clock.Add(w.windows.Closed, w.plan.Alignment.Lateness)))
	}
}

// noteMarks follows the arrival of rows. Rows without a time of their own, such as error records, tell nothing about
// how far a source has come, and a repeat of them is never late.
func (w *windowed) noteMarks(from *operator.Upstream, marks []int64) {
	w.recovering = w.recovering && !from.Undated && !slices.Contains(marks, watermark.Undated)
	dated := func(mark int64) bool { return mark != watermark.Undated }
	if !from.Undated && (marks == nil || slices.ContainsFunc(marks, dated)) {
		w.heard = w.windows.Running
	}
}

// noteRows brings the next barrier forward. beyond tells that the rows may have ended a window.
func (w *windowed) noteRows(now int64, beyond bool) {
	soon := w.earliestProbe
	if !beyond {
		soon = max(soon, clock.Add(now, w.host.DomainTime(operator.UsualProbe)))
	}
	w.lastRows, w.nextProbe = now, min(w.nextProbe, soon)
}

// planProbe times the next barrier for when an idle source reaches the end of the next window.
func (w *windowed) planProbe(now int64, cost time.Duration) {
	quiet := min(clock.Sub(now, w.lastRows)/4, w.host.DomainTime(operator.LongestProbe))
	reached := max(w.windows.Closed, w.expected)
	switch {
	case w.plan.Gap > 0 || w.plan.UntilEnd:
		quiet = min(quiet, w.plan.Gap/16) // each instant makes rows late for a session
	case w.windows.Closed != watermark.None:
		quiet = min(quiet, clock.Sub(w.windows.EndAfter(w.windows.Closed), reached)) // the end of an empty window makes rows late too
	case reached != watermark.None:
		quiet = 0
	}
	wait := max(quiet, w.host.DomainTime(operator.UsualProbe))
	if due, pending := w.windows.Deadline(); pending {
		wait = min(wait, clock.Sub(due, reached))
	}
	w.earliestProbe = clock.Add(now, w.host.DomainTime(operator.ShortestProbe+10*cost))
	w.nextProbe = max(w.earliestProbe, clock.Add(now, wait))
}
