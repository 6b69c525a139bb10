package windowprocessor

import (
	"cmp"
	"context"

	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/window"
)

// NextStop returns the time before which a replay need not stop its clock for a deadline, and false if it never does.
// Barriers wait until a window can be over. They become rarer while something upstream holds it open. Groups expire when
// they are needed next.
func (w *windowed) NextStop(now int64) (int64, bool) {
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
func (w *processor) Pace() operator.Pace {
	if w.plan.Emit != nil && w.plan.Emit.TTL > 0 {
		return operator.ByInstant
	}
	if w.plan.Emit != nil || w.plan.Calendar != nil {
		return operator.ByBatch
	}
	aligned, open := w.plan.Alignment, cmp.Or(w.plan.Gap, w.plan.Width.Duration)
	if w.plan.UntilEnd || aligned != nil && operator.Outlives(w.host.Branches(), clock.Add(open, aligned.Lateness)) || w.plan.Width.Duration == 0 && w.host.Branches() == nil {
		return operator.ByBatch
	}
	return operator.ByInstant
}

// Shortcuts needs shares only where they would pin a branch that could end otherwise.
func (w *windowed) Shortcuts() operator.Shortcuts {
	held := window.HoldsBranches(w.plan) || w.plan.UntilEnd
	return operator.Shortcuts{IgnoresShares: w.host.Branches() == nil || held && !w.host.Env().Evicts()}
}

func (w *windowed) AwaitsEnd() bool { return w.plan.UntilEnd && !w.concluded }

func (w *windowed) Conclude(ctx context.Context) (more bool) {
	w.writeAhead.Change(ctx, func() {
		now := w.host.Clock().Now()
		more = w.windows.CloseAll(now, mostEmissions)
		w.emit(ctx, now, nil, w.routes)
	})
	w.concluded = !more
	return more
}

// NextStop stops only for emissions. Rows expire when they are needed next.
func (w *latest) NextStop(int64) (int64, bool) { return w.orEmission(0, false) }
func (*latest) AwaitsEnd() bool                { return false }
func (*latest) Conclude(context.Context) bool  { return false }
