package node

import (
	"context"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/node/window"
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

// mayEmit reports whether the consumers have taken the last emission of changes. The caller holds the lock. A replay empties
// its graph after each step, so only rows that wait for ever could be left there.
func (w *windowProcessor) mayEmit() bool {
	return w.task.env.Replayed || w.task.writeAhead.outbox.Taken(w.emitted)
}

// orEmission returns the earlier of a deadline and that of the changes. Consumers wake the task when they take a result.
func (w *windowProcessor) orEmission(at int64, pending bool) (int64, bool) {
	due, changed := w.windows.NextEmission()
	if changed && (!pending || due < at) {
		w.task.locked(func() {
			if w.mayEmit() {
				at, pending = due, true
			}
		})
	}
	return at, pending
}

func (w *windowProcessor) deadline() (int64, bool) { return w.orEmission(w.closingDeadline()) }

func (w *windowProcessor) tick(ctx context.Context, now int64) bool {
	if w.plan.Emit == nil {
		return w.closeDue(ctx, now)
	}
	if w.endless() {
		w.windows.Expire(now)
	} else if at, pending := w.closingDeadline(); pending && at <= now && w.closeDue(ctx, now) {
		return true
	}
	due, changed := w.windows.NextEmission()
	if changed && due <= now && w.mayEmit() {
		w.emitChanges(ctx, now)
	}
	return false
}

// flush does not wait for the consumers: a drain that sets the rows of a broken sink aside would never end.
func (w *windowProcessor) flush(ctx context.Context) {
	if _, changed := w.windows.NextEmission(); changed {
		w.task.changeState(ctx, func() {
			now := w.task.clock.Now()
			if w.endless() {
				w.windows.Expire(now)
			}
			w.emitChanges(ctx, now)
		})
	}
}

// emitChanges gives the changed groups to the routes, and all groups of their windows to those with a ranking.
func (w *windowProcessor) emitChanges(ctx context.Context, now int64) {
	plain := slices.DeleteFunc(slices.Clone(w.task.outputs), func(out *output) bool { return out.ranking != nil })
	ranked := slices.DeleteFunc(slices.Clone(w.task.outputs), func(out *output) bool { return out.ranking == nil })
	w.windows.EmitChanges(now, len(plain) > 0, len(ranked) > 0, mostEmissions, func(whole bool) {
		if whole {
			w.emit(ctx, now, nil, ranked)
		} else {
			w.emit(ctx, now, nil, plain)
		}
	})
	w.emitted = w.task.writeAhead.outbox.End()
}
