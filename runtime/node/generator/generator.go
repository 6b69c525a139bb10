package generator

import (
	"context"
	"sync/atomic"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/timers"
	"nervix/runtime/program"
	"nervix/runtime/relay"
)

// generator makes a row for every route from the materialized state of each branch, in rounds of
// domain time that begin when the branch first has state. Rounds
// that were missed are not made up for.
type generator struct {
	operator.NoHooks
	host     operator.Host
	source   *relay.Relay
	interval int64
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema
	watch     *relay.Watch // nil before the first round
	rounds    timers.Heap[*round]
	byKey     map[*branch.Key]*round
	pressed   atomic.Bool // there is memory pressure
	flushes   atomic.Bool // pressure began, and what is pending leaves first
	leave     func()      // ends the control of the budget
}

// round is the next evaluation of one branch.
type round struct {
	timers.Timer
	key *branch.Key
}

var _ operator.Timed = (*generator)(nil)

// Kind is the operator.Kind of a generator.
type Kind struct{ Plan *revision.Generator }

// Needs implements operator.Kind.
func (Kind) Needs() operator.Needs { return 0 }

// SideRelays implements operator.Kind.
func (Kind) SideRelays() []uint32 { return nil }

// Redates implements operator.Kind.
func (Kind) Redates() bool { return false }

// Restore implements operator.Kind.
func (Kind) Restore(operator.Planned) operator.RestoredTransform { return nil }

// Build implements operator.Kind.
func (k Kind) Build(host operator.Host, b operator.Builder) operator.Transform {
	schemas := b.Input()
	return &generator{
		host: host, source: host.Env().Relays[b.Plan().States[0].Relay], interval: k.Plan.Interval, byKey: map[*branch.Key]*round{}, leave: func() {},
		keySchema: b.DerivedRoutes(program.Schemas{Branch: schemas.Branch, State: schemas.State}),
	}
}

func (g *generator) SameAs(next operator.Transform) bool {
	other, same := next.(*generator)
	return same && g.interval == other.interval
}

func (g *generator) Adopt(next operator.Transform) { g.keySchema = next.(*generator).keySchema }

// Process is never called: a generator has no inputs.
func (g *generator) Process(context.Context, *operator.Rows) {}

// Deadline lets new branches begin at once.
func (g *generator) Deadline() (int64, bool) {
	switch {
	case g.flushes.Load():
		return 0, true
	case g.host.In(operator.Suspended) || g.pressed.Load() || g.source.State() == nil:
		return 0, false
	}
	if g.watch == nil {
		g.watch = g.source.State().Watch(g.host.Wakeups())
	}
	for _, key := range g.watch.Fresh() {
		if g.byKey[key] == nil && !key.Evicted() {
			g.byKey[key] = &round{key: key}
			g.rounds.Arm(g.byKey[key], g.host.Clock().Now())
		}
	}
	return g.rounds.Next()
}

// Tick evaluates the branches whose round has come, all as one batch. The first one begins the cadence of
// the flushes.
func (g *generator) Tick(ctx context.Context, now int64) bool {
	if g.flushes.CompareAndSwap(true, false) {
		g.host.FlushRoutes(ctx)
		return false
	}
	_, begun := g.rounds.Next()
	if begun {
		g.host.BeginCadence(now)
	}
	var keys batch.Keys
	for next := g.rounds.Expired(now); next != nil; next = g.rounds.Expired(now) {
		due, _ := next.Due()
		missed := (now - due) / g.interval
		g.rounds.Arm(next, clock.Add(due+missed*g.interval, g.interval))
		keys.Row = append(keys.Row, uint32(len(keys.Table)))
		keys.Table = append(keys.Table, next.key)
	}
	if len(keys.Table) > 0 {
		g.generate(ctx, keys, now)
	}
	return false
}

func (g *generator) generate(ctx context.Context, keys batch.Keys, now int64) {
	columns, found, err := g.source.State().Read(keys)
	if err != nil {
		g.host.Internal(err, len(keys.Table))
		return
	}
	// A branch may have ended a moment ago.
	present := make([]int32, 0, len(found))
	for i, row := range found {
		if row >= 0 {
			present = append(present, int32(i))
		}
	}
	if len(present) == 0 {
		return
	}
	if keys.Table[0] == nil {
		keys = batch.Keys{}
	} else {
		keys = keys.Take(present)
	}
	count := len(present)
	times := make([]int64, count)
	for i := range times {
		times[i] = now
	}
	r := &operator.Rows{Low: times, High: times, Keys: keys, Acks: ack.Uniform(ack.NewRoot(1, g.host.Env().Tracker), count)}
	r.Frame.Rows, r.Frame.Now = count, now
	r.Frame.State = columnar.TakeAll(columns, batch.Pick(found, present))
	if g.keySchema != nil {
		r.Frame.Branch = operator.BranchColumns(g.keySchema, keys, count)
	}
	g.host.FanOut(ctx, r)
}

func (g *generator) Drop(keys []*branch.Key) {
	for _, key := range keys {
		if ended := g.byKey[key]; ended != nil {
			g.rounds.Disarm(ended)
			delete(g.byKey, key)
		}
	}
}

func (g *generator) Start() { g.leave = g.host.Env().Budget.Enlist(g) }

func (g *generator) Stop(error) {
	g.leave()
	if g.watch != nil {
		g.watch.End()
	}
}

// Pause implements budget.Intake: what is pending is published, and nothing is generated until Resume.
// Rounds that are missed meanwhile are not made up for.
func (g *generator) Pause() {
	g.flushes.Store(true)
	g.pressed.Store(true)
	g.host.WakeUp()
}

// Resume implements budget.Intake.
func (g *generator) Resume() {
	g.pressed.Store(false)
	g.host.WakeUp()
}
