package windowprocessor

import (
	"context"
	"math"
	"slices"
	"time"

	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
)

// With EMIT EACH, every result is stored. Its version is then on disk before anybody sees it, and the outbox knows when the
// consumers have taken it.

// totals is what the two transforms do differently for an emission.
type totals interface {
	// expire forgets what has had no row for its TTL.
	expire(now int64)
	// finishChanges finishes the changed groups if plain is set, and then all groups of their windows if whole is.
	// It calls take whenever enough results have gathered.
	finishChanges(now int64, plain, whole bool, take func(whole bool))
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
func (w *processor) mayEmit() bool {
	results := w.writeAhead.Results()
	if w.host.Env().Replayed || results.Taken(w.emitted) {
		return true
	}
	return w.writeAhead.Limit().Grows() && results.Published() && !w.host.Lagging()
}

// nextEmission returns the time from which the changes are to be emitted; false without any.
func (w *processor) nextEmission() (int64, bool) {
	due, changed := w.groups.NextEmission()
	return max(due, w.rested), changed
}

// orEmission returns the earlier of a deadline and that of the changes. Consumers wake the task when they take a result.
func (w *processor) orEmission(at int64, pending bool) (int64, bool) {
	due, changed := w.nextEmission()
	if changed && due < w.nextTry {
		w.writeAhead.Lock()
		if !w.mayEmit() {
			due = w.nextTry
		}
		w.writeAhead.Unlock()
	}
	if changed && (!pending || due < at) {
		return due, true
	}
	return at, pending
}

// emitDue emits the changes if their time has come and the consumers are ready.
func (w *processor) emitDue(ctx context.Context, now int64) {
	due, changed := w.nextEmission()
	switch {
	case changed && w.rested > now: // the notice of the wait stays
	case !changed || due > now:
		w.notices.Warn(delaySubject, "") // the window that waited may have closed
	case w.awaitSnapshots():
		w.delayForSnapshot(now)
	case w.mayEmit():
		w.emitChanges(ctx, now)
	default:
		w.delay(now, clock.Sub(now, due))
	}
}

// ResultLost makes all groups due again, because the groups of the lost result count as emitted.
func (w *processor) ResultLost() { w.groups.ChangeAll(w.host.Clock().Now()) }

// delay puts off an emission that is late by some time.
func (w *processor) delay(now, late int64) {
	if !w.writeAhead.Limit().Grows() {
		w.writeAhead.Limit().Hurry()
	}
	if late >= w.host.DomainTime(longDelay) {
		w.notices.Warn(delaySubject, delayWarning)
	}
	w.nextTry = clock.Add(now, min(max(late/4, w.host.DomainTime(operator.ShortestProbe)), w.host.DomainTime(longestTry)))
}

// Flush does not wait for the consumers: a drain that sets the rows of a broken sink aside would never end.
func (w *processor) Flush(ctx context.Context) {
	if _, changed := w.groups.NextEmission(); changed && !w.inSnapshot() {
		w.writeAhead.Change(ctx, func() {
			now := w.host.Clock().Now()
			w.totals.expire(now)
			w.emitChanges(ctx, now)
		})
	}
}

// emitChanges gives the changed groups to the routes, and all groups of their windows to those with a ranking.
func (w *processor) emitChanges(ctx context.Context, now int64) {
	plain := slices.DeleteFunc(slices.Clone(w.routes), func(out route) bool { return out.ranking != nil })
	ranked := slices.DeleteFunc(slices.Clone(w.routes), func(out route) bool { return out.ranking == nil })
	take := func(whole bool) {
		if whole {
			w.emit(ctx, now, nil, ranked)
		} else {
			w.emit(ctx, now, nil, plain)
		}
	}
	w.totals.finishChanges(now, len(plain) > 0, len(ranked) > 0, take)
	w.emitted, w.nextTry = w.writeAhead.Results().End(), math.MinInt64
	w.notices.Warn(delaySubject, "")
}
