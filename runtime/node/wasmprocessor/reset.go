package wasmprocessor

import (
	"cmp"
	"context"
	"errors"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/guest"
	"nervix/runtime/node/operator"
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

func (g *processor) resetDue() bool { return lastReset(g.resets) > g.set.Applied }

func (g *processor) applyResets(ctx context.Context) {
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
				g.flushBranch(ctx, b, g.host.Clock().Now())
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
			err := g.callback(ctx, b, g.host.Clock().Now(), nil, func(*guest.Instance, *wasm.Input) ([][]byte, error) { return nil, nil })
			g.unusable = cmp.Or(g.unusable, err)
		}
	}
}

// TryReset starts a fresh guest for each branch that a reset names, takes its save, and changes nothing. Of very many
// branches it tries those that it comes to until a time. A WASM processor whose state has not come has none to try.
func TryReset(ctx context.Context, step operator.Transform, branch []byte, until time.Time) error {
	g := step.(*processor)
	var failed error
	err := g.host.Call(ctx, func(own context.Context) {
		g.writeAhead.Lock()
		named := g.set.Named(branch)
		g.writeAhead.Unlock()
		failed = g.tryFresh(named, until, func(int64) bool { return ctx.Err() != nil || own.Err() != nil })
	})
	if err != nil {
		return err
	}
	return failed
}

func (g *processor) tryFresh(branches []*wasm.Branch, until time.Time, halted func(int64) bool) (err error) {
	var fresh *guest.Instance
	discard := func() {
		if fresh != nil {
			fresh.Close()
		}
	}
	defer discard()
	for _, b := range branches {
		turn := &guest.Turn{Now: g.host.Clock().Now(), Halted: halted}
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
func AwaitResets(ctx context.Context, step operator.Transform) error {
	g, is := step.(*processor)
	if !is || g.host.Awaits() || g.asked.Load() <= g.confirmed.Load() {
		return nil
	}
	var failed error
	err := g.host.Call(ctx, func(own context.Context) {
		g.writeAhead.Change(own, func() {
			g.applyResets(own)
			g.finish(own)
		})
		g.writeAhead.AwaitWrite(own)
		g.writeAhead.Lock()
		defer g.writeAhead.Unlock()
		failed = cmp.Or(own.Err(), g.writeAhead.Err())
		if failed == nil {
			g.confirmed.Store(g.set.Applied)
			failed, g.unusable = g.unusable, nil
		}
	})
	if err == nil {
		err = failed
	}
	if err == nil || errors.Is(err, relay.ErrClosed) { // the installation that has ended the task waits for its successor
		return nil
	}
	return (&failure.ResetUnusable{Processor: g.host.Identity().Name}).WithCause(err)
}

// reset begins the next generation of a branch. The rows that its guest holds come again.
func (g *processor) reset(b *wasm.Branch, cause wasm.Cause) {
	g.end(b, errInstanceEnded)
	g.set.Reset(b)
	g.noteReset(cause)
}

func (g *processor) noteReset(cause wasm.Cause) {
	g.set.NoteReset(wasm.LastReset{At: time.Now().UnixNano(), Cause: cause})
	g.writeAhead.Want()
}

func (g *processor) tellReset(rejection error) {
	g.host.Report(report.Warning, report.Event{Kind: report.StateLoss, Code: report.CodeOf(rejection), Message: operator.TextOf(rejection) + "; the branch begins anew"})
}

// PrecedeResets lets a WASM processor take the rows that are queued before it adopts a plan with further resets, so that they
// count for the state that ends. It does nothing for other steps, and gives up with the context.
func PrecedeResets(ctx context.Context, step, next operator.Transform) {
	g, is := step.(*processor)
	successor, isToo := next.(*processor)
	if !is || !isToo || len(successor.resets) == 0 {
		return
	}
	g.asked.Store(successor.asked.Load())
	_ = g.host.Call(ctx, func(own context.Context) { // the reset comes all the same
		if lastReset(successor.resets) > g.set.Applied {
			g.host.ProcessQueued(own, ctx)
		}
	})
}
