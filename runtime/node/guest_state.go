package node

import (
	"cmp"
	"context"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/node/wasm"
	"nervix/runtime/report"
	"nervix/runtime/store/statename"
)

// A reset that users ask for stands in the schedule, and the state remembers the number of the last one that it has had.
// Both the number and the emptied saves go to disk in one write. So whoever owns the step after any crash carries out
// exactly the resets that its state lacks, before its first row.

func (g *guestProcessor) resetDue() bool {
	return len(g.resets) > 0 && g.resets[len(g.resets)-1].Number > g.set.Applied
}

func (g *guestProcessor) applyResets(ctx context.Context) {
	for i := 0; g.resetDue(); i++ {
		asked := &g.resets[i]
		if asked.Number <= g.set.Applied {
			continue
		}
		for _, b := range g.set.All() {
			if !b.Named(asked.Branch) {
				continue
			}
			// Without an instance the guest may not even load its save, which is a reason for a reset.
			if b.Instance != nil || g.program.Reusable {
				g.flushBranch(ctx, b, g.task.clock.Now())
			}
			if ctx.Err() != nil {
				return // the successor flushes, and then resets
			}
			g.reset(b, wasm.ByStatement)
		}
		g.set.Applied = asked.Number
		g.noteReset(wasm.ByStatement)
	}
}

// reset begins the next generation of a branch. The rows that its guest holds come again.
func (g *guestProcessor) reset(b *wasm.Branch, cause wasm.Cause) {
	g.end(b, errInstanceEnded)
	g.set.Reset(b)
	g.noteReset(cause)
}

func (g *guestProcessor) noteReset(cause wasm.Cause) {
	g.set.NoteReset(wasm.LastReset{At: time.Now().UnixNano(), Cause: cause})
	g.task.writeAhead.want()
}

func (g *guestProcessor) tellReset(rejection error) {
	g.task.report(report.Warning, report.Event{Kind: report.StateLoss, Code: report.CodeOf(rejection), Message: textOf(rejection) + "; the branch begins anew"})
}

// PrecedeResets lets a WASM processor take the rows that are queued before it adopts a plan with further resets, so that they
// count for the state that ends. It does nothing for other steps, and gives up with the context.
func (t *Task) PrecedeResets(ctx context.Context, next *Task) {
	g, is := transformOf[*guestProcessor](t)
	successor, isToo := transformOf[*guestProcessor](next)
	if !is || !isToo || len(successor.resets) == 0 {
		return
	}
	_ = t.Call(ctx, func(own context.Context) { // the reset comes all the same
		if successor.resets[len(successor.resets)-1].Number <= g.set.Applied {
			return
		}
		for left := t.backlog(); left > 0 && ctx.Err() == nil && t.step(own); left-- {
		}
		for i := 0; i < len(t.inputs) && ctx.Err() == nil; i++ {
			t.processCollected(own, i)
		}
	})
}

func (g *guestProcessor) holds() (int, int64)       { return g.set.Size() }
func (g *guestProcessor) storesResults() bool       { return g.set.Acknowledged }
func (g *guestProcessor) earliest() int64           { return g.set.Earliest() }
func (g *guestProcessor) forgetEnded()              { g.drop(g.set.Evicted()) }
func (g *guestProcessor) savedPart() savedTransform { return g.set }
func (g *guestProcessor) takeState() stoppedState   { return stoppedGuests{g.set} }

// stoppedGuests is the state of a WASM processor that does not run: saves, and no rows.
type stoppedGuests struct{ set *wasm.Set }

func (stoppedGuests) discard() {}

func (k stoppedGuests) size() (size Size) {
	size.Rows, size.Bytes = k.set.Size()
	return size
}

func (k stoppedGuests) passTo(t *Task, _ statename.Carry) bool {
	g, same := transformOf[*guestProcessor](t)
	if same {
		g.set, k.set.Reusable = k.set, g.program.Reusable
	}
	return same
}

type restoredGuests struct{ *wasm.Restoring }

func (restorers) VisitGuest(*revision.Guest) restoredTransform {
	return restoredGuests{wasm.NewRestoring()}
}

func (r restoredGuests) finish(cited *branch.Cited) stoppedState {
	return stoppedGuests{r.Finish(cited)}
}

// GuestInspection is what a running WASM processor shows of itself.
type GuestInspection struct {
	wasm.Description
	// Identifier is that of the guest's messages; empty before its first start.
	Identifier string
	Reusable   bool
	// MostFuel is what the largest operation has used. Stale counts the rows of earlier instances that were dropped.
	Instances, MostFuel, Stale int64
}

// shownBranches bounds those of an inspection.
const shownBranches = 100

// InspectGuest returns nil for other steps, and for one that has not got its state. It is safe for concurrent use.
func (t *Task) InspectGuest() *GuestInspection {
	g, is := transformOf[*guestProcessor](t)
	if !is || g.measures.set.Load() == nil {
		return nil
	}
	m := &g.measures
	return &GuestInspection{
		Description: m.set.Load().Describe(shownBranches), Identifier: string(g.program.Identifier()), Reusable: g.program.Reusable,
		Instances: m.instances.Load(), MostFuel: m.mostFuel.Load(), Stale: m.stale.Load(),
	}
}

// With adds what another partition shows. Either may be nil.
func (g *GuestInspection) With(other *GuestInspection) *GuestInspection {
	if g == nil || other == nil {
		return cmp.Or(g, other)
	}
	g.Add(other.Description, shownBranches)
	g.Identifier, g.MostFuel = cmp.Or(g.Identifier, other.Identifier), max(g.MostFuel, other.MostFuel)
	g.Instances, g.Stale = g.Instances+other.Instances, g.Stale+other.Stale
	return g
}
