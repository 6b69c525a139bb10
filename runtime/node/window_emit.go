package node

import (
	"context"
	"math"
	"slices"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/node/window"
	"nervix/runtime/relay"
)

// With EMIT EACH, every result is stored. Its version is then on disk before anybody sees it, and the outbox knows when the
// consumers have taken it.

func (w *windowProcessor) endless() bool { return window.Endless(w.plan) }

// Redates reports whether a node dates its results at their emission, whatever the times of the rows that it has read.
func Redates(plan revision.Plan) bool {
	processor, is := plan.(*revision.Processor)
	if !is {
		return false
	}
	windows, is := processor.Operation.(*revision.WindowProcessor)
	return is && window.Endless(windows)
}

// redates is Redates for a task. To the windows behind it, it is a source of domain time, like a generator.
func (t *Task) redates() bool {
	w, is := transformOf[*windowProcessor](t)
	return is && w.endless()
}

const (
	// mostUntaken bounds the results that wait for a flush or a commit, as ack.Limit weighs them.
	mostUntaken = 256 << 20
	// longDelay is the wall time after which a delayed emission is told of, and longestTry the most between two tries.
	longDelay, longestTry = time.Minute, time.Second

	delaySubject = "emission"
	delayWarning = "its totals are more than a minute late, because the earlier ones are not taken yet; " +
		"look behind its routes and error routes for a sink that is down or slow, or for rows that wait for state"
)

// mayEmit reports whether the consumers have taken the last emission of changes. The caller holds the lock. A replay empties
// its graph after each step, so only rows that wait for ever could be left there.
//
// Where a flush or a commit lies ahead, the window goes on as a source does. It is then enough that no queue has a batch left.
func (w *windowProcessor) mayEmit() bool {
	t := w.task
	if t.env.Replayed || t.writeAhead.outbox.Taken(w.emitted) {
		return true
	}
	if !t.results.Grows() || !t.writeAhead.outbox.Published() {
		return false
	}
	for out := range t.buffered() {
		if slices.ContainsFunc(out.target.Partitions(), (*relay.Relay).Lags) {
			return false
		}
	}
	return true
}

// nextEmission returns the time from which the changes are to be emitted; false without any.
func (w *windowProcessor) nextEmission() (int64, bool) {
	due, changed := w.windows.NextEmission()
	if w.latest != nil {
		due = max(due, w.latest.rested)
	}
	return due, changed
}

// orEmission returns the earlier of a deadline and that of the changes. Consumers wake the task when they take a result.
func (w *windowProcessor) orEmission(at int64, pending bool) (int64, bool) {
	due, changed := w.nextEmission()
	if changed && due < w.nextTry {
		w.task.locked(func() {
			if !w.mayEmit() {
				due = w.nextTry
			}
		})
	}
	if changed && (!pending || due < at) {
		return due, true
	}
	return at, pending
}

func (w *windowProcessor) Deadline() (int64, bool) {
	at, pending := w.closingDeadline()
	if l := w.latest; l != nil && l.forgetting != math.MaxInt64 && (!pending || l.forgetting < at) {
		at, pending = l.forgetting, true
	}
	return w.orEmission(at, pending)
}

func (w *windowProcessor) Tick(ctx context.Context, now int64) bool {
	if w.plan.Emit == nil {
		return w.closeDue(ctx, now)
	}
	w.expire(now)
	if at, pending := w.closingDeadline(); !w.endless() && pending && at <= now && w.closeDue(ctx, now) {
		return true
	}
	switch due, changed := w.nextEmission(); {
	case !changed || due > now:
		w.task.notices.Warn(delaySubject, "") // the window that waited may have closed
	case w.mayEmit():
		w.emitChanges(ctx, now)
	default:
		w.delay(now, clock.Sub(now, due))
	}
	return false
}

func (w *windowProcessor) expire(now int64) {
	if !w.endless() {
		return
	}
	w.readClock(now, w.task.upstream.Load())
	if w.latest == nil {
		w.windows.Expire()
		return
	}
	w.windows.ExpireRows(now)
	w.forgetDeletions(now)
}

// delay puts off an emission that is late by some time.
func (w *windowProcessor) delay(now, late int64) {
	t := w.task
	if !t.results.Grows() {
		t.results.Hurry()
	}
	if late >= t.host.DomainTime(longDelay) {
		t.notices.Warn(delaySubject, delayWarning)
	}
	w.nextTry = clock.Add(now, min(max(late/4, t.host.DomainTime(shortestProbe)), t.host.DomainTime(longestTry)))
}

// Flush does not wait for the consumers: a drain that sets the rows of a broken sink aside would never end.
func (w *windowProcessor) Flush(ctx context.Context) {
	if _, changed := w.windows.NextEmission(); changed {
		w.task.changeState(ctx, func() {
			now := w.task.clock.Now()
			w.expire(now)
			w.emitChanges(ctx, now)
		})
	}
}

// emitChanges gives the changed groups to the routes, and all groups of their windows to those with a ranking.
func (w *windowProcessor) emitChanges(ctx context.Context, now int64) {
	plain := slices.DeleteFunc(slices.Clone(w.task.outputs), func(out *output) bool { return out.ranking != nil })
	ranked := slices.DeleteFunc(slices.Clone(w.task.outputs), func(out *output) bool { return out.ranking == nil })
	take := func(whole bool) {
		if whole {
			w.emit(ctx, now, nil, ranked)
		} else {
			w.emit(ctx, now, nil, plain)
		}
	}
	if w.latest != nil {
		w.emitRows(now, len(plain) > 0, len(ranked) > 0, take)
	} else {
		w.windows.EmitChanges(now, len(plain) > 0, len(ranked) > 0, mostEmissions, take)
	}
	w.emitted, w.nextTry = w.task.writeAhead.outbox.End(), math.MinInt64
	w.task.notices.Warn(delaySubject, "")
}
