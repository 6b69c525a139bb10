package wasmprocessor

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/guest"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/wasm"
)

// processor gives the rows of each branch to a guest, and its output to the routes.
//
// Nothing of a callback takes effect before all of its output is valid and its save is taken. Any failure closes the
// instance, fails the rows that it held, and leaves the branch with its last save.
type processor struct {
	operator.NoHooks
	host       operator.Host
	writeAhead operator.WriteAhead
	outputs    []operator.Output
	plan       *revision.Guest // as it was built, without later resets
	program    *guest.Program
	rules      wasm.Rules
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema
	set       *wasm.Set
	resets    []revision.Reset
	// asked is the number of the last reset of any plan, and confirmed that of the last one which was seen on disk.
	// unusable is why a guest has not started after one; AwaitResets takes it.
	asked, confirmed atomic.Uint64
	unusable         error
	// emitted waits for the routes, so that they run once for the rows of many branches.
	emitted [][]*batch.Batch
	turn    guest.Turn
	// patience is the fuel that any operation may use while the domain stops, and proven the most that one has ended with.
	patience, proven int64
	measures         measures
}

// measures are safe for concurrent use.
type measures struct {
	callbacks, seconds, fuel, starts  prometheus.Counter
	instancesShown, savesShown        prometheus.Gauge
	instances, saves, mostFuel, stale atomic.Int64
	set                               atomic.Pointer[wasm.Set]
}

const (
	// messageBytes bounds an input of several rows, and sidecarBytes is what a row has in it beside its values.
	messageBytes, sidecarBytes = 1 << 20, 40
	// longestHold is how long a guest without a timer may keep a source waiting.
	longestHold = int64(time.Second)
	// shortestRepetition keeps a timer that sets the next one from stopping the clock of a replay.
	shortestRepetition = int64(time.Millisecond)
	// A stop tells a slow guest from one that spins by its earlier operations: it allows several times the fuel of the
	// largest, and at least that of some 30 ms. Once a guest has spun, only the first holds.
	firstPatience, provenFactor = 100_000_000, 4
)

func (g *processor) Start() {
	g.confirmed.Store(g.set.Applied)
	g.measures.set.Store(g.set)
	g.showSaves(g.set.SaveBytes())
}

// showSaves changes the gauge by a difference, because all partitions of the step share it.
func (g *processor) showSaves(bytes int64) {
	g.measures.savesShown.Add(float64(bytes - g.measures.saves.Swap(bytes)))
}

func (g *processor) Process(ctx context.Context, r *operator.Rows) {
	g.applyResets(ctx)
	waiting := r.Frame.Selection
	if waiting == nil {
		waiting = operator.Ascending(r.Frame.Rows)
	}
	// A repetition comes after its first copy: only that callback tells whether the state has taken the record over.
	for len(waiting) > 0 {
		var fresh []int32
		if fresh, waiting = g.sift(r, waiting); len(fresh) == 0 {
			g.awaitWrite(r.Acks.Copy(waiting), len(waiting))
			break
		}
		r.Frame.Selection = fresh
		for _, selected := range operator.ByBranch(r) {
			g.feed(ctx, r, selected)
		}
	}
	g.finish(ctx)
}

// sift tells the rows that the state has not seen from those that it has. It notes the positions of the first, and settles
// rows that must not reach the guest.
func (g *processor) sift(r *operator.Rows, selected []int32) (fresh, repeated []int32) {
	if r.Acks.Unobserved() {
		return selected, nil
	}
	seen, failed := g.writeAhead.Seen(), g.writeAhead.Err()
	seen.BeginBatch()
	fresh = make([]int32, 0, len(selected))
	// A row whose branch has lost its save in the meantime would get a result of an empty state, and count for no later one.
	evicted := g.set.Acknowledged && slices.ContainsFunc(r.Keys.Table, (*branch.Key).Evicted)
	for _, row := range selected {
		switch share := r.Acks.Row(int(row)); {
		case !share.Awaited():
			fresh = append(fresh, row)
		case operator.Dismiss(share):
		case failed != nil:
			share.Resolve(failed)
		case evicted && r.Keys.Key(int(row)).Evicted() && g.set.Find(r.Keys.Key(int(row))) == nil:
			share.Resolve(ack.ErrEvicted)
		case seen.Add(share.Position()):
			fresh = append(fresh, row)
		default:
			repeated = append(repeated, row)
		}
	}
	return fresh, repeated
}

// awaitWrite lets shares succeed with the next write.
func (g *processor) awaitWrite(shares ack.Set, rows int) {
	if rows > 0 {
		g.writeAhead.Acknowledge(shares)
	}
}

// feed gives rows of one branch to its guest, in messages of a bounded size.
func (g *processor) feed(ctx context.Context, r *operator.Rows, selected []int32) {
	if len(selected) == 0 {
		return
	}
	input := &batch.Batch{Columns: r.Frame.Input, Rows: len(selected), Low: r.Low, High: r.High, Marks: r.Marks, Acks: r.Acks.Copy(selected)}
	if len(selected) < r.Frame.Rows {
		input.Columns, input.Marks = columnar.TakeAll(r.Frame.Input, selected), batch.TakeMarks(r.Marks, selected)
		input.Low, input.High = batch.TakeTimes(r.Low, r.High, selected)
	}
	if parts := (int(columnar.Bytes(input.Columns)) + sidecarBytes*len(selected)) / messageBytes; parts > 0 && len(selected) > 1 {
		for size := max(1, len(selected)/(parts+1)); len(selected) > 0; selected = selected[min(size, len(selected)):] {
			g.feed(ctx, r, selected[:min(size, len(selected))])
		}
		return
	}
	b := g.set.Branch(r.Keys.Key(int(selected[0])))
	g.callback(ctx, b, r.Frame.Now, input, func(i *guest.Instance, in *wasm.Input) ([][]byte, error) {
		return i.Process(&g.turn, in.Columns, in.Rows, in.First)
	})
}

// callback runs one with all that belongs to it, and returns the failure that it has dealt with. Input is nil unless it is for rows.
func (g *processor) callback(ctx context.Context, b *wasm.Branch, now int64, input *batch.Batch, call func(*guest.Instance, *wasm.Input) ([][]byte, error)) error {
	began := time.Now()
	g.turn = guest.Turn{Now: now, Pending: len(b.Timers), LastHandle: b.LastHandle, Timers: g.turn.Timers[:0], Halted: func(used int64) bool {
		return ctx.Err() != nil || g.host.In(operator.Ending) && used > max(g.patience, provenFactor*g.proven)
	}}
	err := g.borrow(ctx, b)
	var in *wasm.Input
	if input != nil {
		in = b.Tokens.Add(input)
		g.set.Fed(b)
	}
	var messages [][]byte
	var decision *wasm.Decision
	var save []byte
	if err == nil {
		messages, err = call(b.Instance, in)
	}
	if err == nil && !g.turn.Reset {
		if decision, err = g.rules.Decide(messages, b.Instance.Identifier(), &b.Tokens, now); err != nil {
			err = b.Instance.Invalid(err.Error())
		} else {
			save, err = b.Instance.Save(&g.turn)
		}
	}
	if in != nil && decision == nil || err != nil {
		g.forgetPositions(in, func(wasm.Fate) bool { return true })
	}
	switch {
	case err != nil:
		g.fail(b, err)
	case g.turn.Reset:
		g.reset(b, wasm.ByGuest)
	default:
		g.commit(ctx, b, in, decision, save)
	}
	if g.set.Update(b); err == nil {
		g.proven = max(g.proven, g.turn.MostFuel)
	}
	m := &g.measures
	m.callbacks.Inc()
	m.seconds.Add(time.Since(began).Seconds())
	m.fuel.Add(float64(g.turn.Fuel))
	m.mostFuel.Store(max(m.mostFuel.Load(), g.turn.MostFuel))
	return err
}

// cutShort reports whether a stop has ended a callback.
func cutShort(err error) bool { return errors.Is(err, failure.CodeExecutionStopped) }

// borrow gives a branch an instance that has its save.
func (g *processor) borrow(ctx context.Context, b *wasm.Branch) (err error) {
	if ctx.Err() != nil {
		return ack.ErrStopped
	}
	if b.Instance != nil {
		return nil
	}
	if idle := g.set.Idlest(); idle != nil && g.program.Reusable {
		b.Instance, idle.Instance = idle.Instance, nil
		g.set.Update(idle)
		err = b.Instance.Switch(&g.turn, b.Key.String())
	} else {
		g.makeRoom(0)
		if b.Instance, err = g.program.Start(&g.turn, b.Key.String()); err == nil {
			g.measures.starts.Inc()
			g.measures.instances.Add(1)
			g.measures.instancesShown.Inc()
		}
	}
	if err != nil || len(b.Save) == 0 {
		return err
	}
	b.Tokens.Loaded()
	if err = b.Instance.Load(&g.turn, b.Save); errors.Is(err, failure.CodeGuestStateRejected) && g.plan.ResetRejected {
		g.tellReset(err)
		g.reset(b, wasm.ByRejection)
		g.turn.Pending, g.turn.Timers = 0, nil
		return g.borrow(ctx, b)
	}
	return err
}

// makeRoom closes idle instances while all have too much memory, but for some of the most recently used.
func (g *processor) makeRoom(kept int) {
	for g.set.Idle() > kept && g.program.Crowded() {
		g.close(g.set.Idlest())
	}
}

// close ends the instance of a branch, with the timers that only it knows.
func (g *processor) close(b *wasm.Branch) {
	if b.Instance != nil {
		b.Instance.Close()
		g.measures.instances.Add(-1)
		g.measures.instancesShown.Dec()
	}
	if b.Instance = nil; !g.program.Reusable {
		b.Timers = nil
	}
	g.set.Update(b)
}

func (g *processor) Deadline() (int64, bool) {
	if g.patience == 0 && g.host.In(operator.Ending) {
		return 0, false // a timer that was cut short is still due
	}
	at, pending := g.set.Next()
	if g.resetDue() || !pending && g.runsOut() && g.set.Unflushed() != nil {
		return g.host.Clock().Now(), true
	}
	return at, pending
}

// runsOut reports whether the input of a replay has ended. The timers that are set then still fire, but no later ones.
func (g *processor) runsOut() bool { return g.host.Env().Replayed && g.host.In(operator.Suspended) }

func (g *processor) Tick(ctx context.Context, now int64) (more bool) {
	g.applyResets(ctx)
	for b := g.set.Due(now); b != nil && ctx.Err() == nil; b = g.set.Due(now) {
		if len(b.Timers) == 0 {
			g.flushBranch(ctx, b, now)
			continue
		}
		if g.fire(ctx, b, now) {
			break
		}
	}
	if _, pending := g.set.Next(); !pending && g.runsOut() {
		g.flushAll(ctx)
	}
	g.finish(ctx)
	return false
}

// fire runs the first timer of a branch, and reports whether a stop has cut it short. A saved one then stays, since
// the save still counts on it.
func (g *processor) fire(ctx context.Context, b *wasm.Branch, now int64) (cut bool) {
	timer, generation := g.set.TakeTimer(b), b.Generation
	g.set.Fed(b)
	err := g.callback(ctx, b, now, nil, func(i *guest.Instance, _ *wasm.Input) ([][]byte, error) {
		if b.Generation != generation {
			return nil, nil // it has ended with a rejected save
		}
		return i.Timeout(&g.turn, timer.Handle)
	})
	cut = cutShort(err)
	if cut && g.program.Reusable && b.Generation == generation {
		g.set.AddTimers(b, []guest.Timer{timer})
		g.set.Update(b)
	}
	return cut
}

// addTimers keeps those of a callback.
func (g *processor) addTimers(b *wasm.Branch, forRows bool) {
	if !forRows && g.runsOut() {
		return
	}
	for i := 0; i < len(g.turn.Timers) && !forRows; i++ {
		g.turn.Timers[i].Due = max(g.turn.Timers[i].Due, clock.Add(g.turn.Now, shortestRepetition))
	}
	g.set.AddTimers(b, g.turn.Timers)
}

func (g *processor) flushBranch(ctx context.Context, b *wasm.Branch, now int64) {
	// A guest without an instance and a save has nothing.
	if g.set.Flushed(b) && (b.Instance != nil || len(b.Save) > 0) {
		err := g.callback(ctx, b, now, nil, func(i *guest.Instance, _ *wasm.Input) ([][]byte, error) { return i.Flush(&g.turn) })
		if cutShort(err) && ctx.Err() != nil {
			g.set.Fed(b) // for the successor
		}
	}
	b.FlushAt = nil
	g.set.Update(b)
}

func (g *processor) flushAll(ctx context.Context) {
	for b := g.set.Unflushed(); b != nil && ctx.Err() == nil; b = g.set.Unflushed() {
		g.flushBranch(ctx, b, g.host.Clock().Now())
	}
}

// Flush asks the guests for what they hold back. Rows that they keep all the same must not hold up a drain, so their
// sources are told to deliver them again.
func (g *processor) Flush(ctx context.Context) {
	g.writeAhead.Change(ctx, func() {
		g.applyResets(ctx)
		g.flushAll(ctx)
		for b := range g.set.Holding {
			if g.host.In(operator.Emptying) && b.Tokens.Awaited() {
				g.end(b, errInstanceEnded)
			}
		}
		g.finish(ctx)
	})
}

func (g *processor) Drop(keys []*branch.Key) {
	for _, key := range keys {
		if b := g.set.Find(key); b != nil {
			g.end(b, ack.ErrEvicted)
			g.set.Remove(b)
		}
	}
	g.showSaves(g.set.SaveBytes())
}

func (g *processor) Stop(err error) {
	for _, b := range g.set.All() {
		g.end(b, err)
	}
	g.showSaves(0)
}
