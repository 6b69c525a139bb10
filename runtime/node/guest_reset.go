package node

import (
	"cmp"
	"context"
	"errors"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/guest"
	"nervix/runtime/node/wasm"
	"nervix/runtime/relay"
	"nervix/runtime/report"
)

// A reset that users ask for stands in the schedule, and the state remembers the number of the last one that it has had.
// Both the number and the emptied saves go to disk in one write. So whoever owns the step after any crash carries out
// exactly the resets that its state lacks, before its first row.

func lastReset(resets []revision.Reset) uint64 {
	if len(resets) == 0 {
		return 0
	}
	return resets[len(resets)-1].Number
}

func (g *guestProcessor) resetDue() bool { return lastReset(g.resets) > g.set.Applied }

func (g *guestProcessor) applyResets(ctx context.Context) {
	for i := 0; g.resetDue(); i++ {
		asked := &g.resets[i]
		if asked.Number <= g.set.Applied {
			continue
		}
		named := g.set.Named(asked.Branch)
		var running []*wasm.Branch
		for _, b := range named {
			if b.Instance != nil {
				running = append(running, b)
			}
		}
		if running == nil {
			running = named[:min(len(named), 1)]
		}
		for _, b := range named {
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
		// The other branches borrow an instance with their next rows, as before.
		for _, b := range running {
			err := g.callback(ctx, b, g.task.clock.Now(), nil, func(*guest.Instance, *wasm.Input) ([][]byte, error) { return nil, nil })
			g.unusable = cmp.Or(g.unusable, err)
		}
	}
}

// TryReset starts a fresh guest for each branch that a reset names, takes its save, and changes nothing. Of very many
// branches it tries those that it comes to until a time. A WASM processor whose state has not come has none to try.
func (t *Task) TryReset(ctx context.Context, branch []byte, until time.Time) error {
	g, _ := transformOf[*guestProcessor](t)
	var failed error
	err := t.Call(ctx, func(own context.Context) {
		var named []*wasm.Branch
		t.locked(func() { named = g.set.Named(branch) })
		failed = g.tryFresh(named, until, func(int64) bool { return ctx.Err() != nil || own.Err() != nil })
	})
	if err != nil {
		return err
	}
	return failed
}

func (g *guestProcessor) tryFresh(branches []*wasm.Branch, until time.Time, halted func(int64) bool) (err error) {
	var fresh *guest.Instance
	discard := func() {
		if fresh != nil {
			fresh.Close()
		}
	}
	defer discard()
	for _, b := range branches {
		turn := &guest.Turn{Now: g.task.clock.Now(), Halted: halted}
		if fresh != nil && g.program.Reusable {
			err = fresh.Switch(turn, b.Key.String())
		} else {
			discard()
			fresh, err = g.program.Start(turn, b.Key.String())
		}
		if err == nil {
			_, err = fresh.Save(turn)
		}
		if err != nil || time.Now().After(until) {
			break
		}
	}
	return err
}

// AwaitResets waits until a WASM processor has carried out the resets of its plan, has started their guests, and all
// holders have that state. It fails with failure.ResetUnusable, and does nothing for other steps.
func (t *Task) AwaitResets(ctx context.Context) error {
	g, is := transformOf[*guestProcessor](t)
	if !is || t.Awaits() || g.asked.Load() <= g.confirmed.Load() {
		return nil
	}
	var failed error
	err := t.Call(ctx, func(own context.Context) {
		t.adoptOffered(own)
		t.changeState(own, func() {
			g.applyResets(own)
			g.finish(own)
		})
		t.awaitWrite(own)
		t.locked(func() {
			if failed = cmp.Or(own.Err(), t.writeAhead.failed); failed == nil {
				g.confirmed.Store(g.set.Applied)
				failed, g.unusable = g.unusable, nil
			}
		})
	})
	if err == nil {
		err = failed
	}
	if err == nil || errors.Is(err, relay.ErrClosed) { // the installation that has ended the task waits for its successor
		return nil
	}
	return (&failure.ResetUnusable{Processor: t.identity.Name}).WithCause(err)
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
	g.task.host.report(report.Warning, report.Event{Kind: report.StateLoss, Code: report.CodeOf(rejection), Message: textOf(rejection) + "; the branch begins anew"})
}

// PrecedeResets lets a WASM processor take the rows that are queued before it adopts a plan with further resets, so that they
// count for the state that ends. It does nothing for other steps, and gives up with the context.
func (t *Task) PrecedeResets(ctx context.Context, next *Task) {
	g, is := transformOf[*guestProcessor](t)
	successor, isToo := transformOf[*guestProcessor](next)
	if !is || !isToo || len(successor.resets) == 0 {
		return
	}
	g.asked.Store(successor.asked.Load())
	_ = t.Call(ctx, func(own context.Context) { // the reset comes all the same
		if lastReset(successor.resets) <= g.set.Applied {
			return
		}
		for left := t.backlog(); left > 0 && ctx.Err() == nil && t.step(own); left-- {
		}
		for i := 0; i < len(t.inputs) && ctx.Err() == nil; i++ {
			t.processCollected(own, i)
		}
	})
}
