package execution

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/pause"
)

var (
	forcing     = pause.Identity{Node: "node-1", Run: 1, Number: 1}
	forcedScope = pause.Scope{Domain: "shop", Relays: []string{"out"}, Forced: []string{"sink"}}
)

// mute is a sink that never answers.
type mute struct{}

func (mute) Publish(ctx context.Context, _ []connector.Message, outcomes []error) {
	<-ctx.Done()
	connector.Fill(outcomes, ctx.Err())
}

func (mute) Close(ctx context.Context) error {
	<-ctx.Done()
	return ctx.Err()
}

func (mute) Undelivered() uint64 { return 9 }

func (b *bench) opens(sink connector.Sink) {
	b.host.config.Connectors["NATS"] = connector.System{
		OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) { return sink, nil },
	}
}

// tenantsOnly is a domain whose emitter does not publish the amounts.
func (b *bench) tenantsOnly() *revision.ExecutionRevision {
	r := b.passing("pass")
	r.Codecs = append(r.Codecs, revision.Codec{Name: "key_json", Schema: 1, Wire: &revision.FieldWire{
		Fields: []revision.WireField{{Name: "tenant", Type: revision.WireTypeString}},
	}})
	plan := r.Nodes[1].Plan.(*revision.Emitter)
	plan.Codec, plan.Construction = 1, inherit(0)
	return r
}

// replaceSink swaps the emitter for one with a working sink, and returns the handover.
func (b *bench) replaceSink() pause.Handover {
	b.sink = &store{changed: make(chan struct{})}
	b.opens(b.sink)
	next, began := b.passing("pass"), time.Now()
	outcome, err := b.apply(next, &revision.EntitySwap{Changed: []revision.Identity{next.Nodes[1].Identity}, GateRelays: []string{"out"}}, "sink")
	require.NoError(b.t, err)
	require.Equal(b.t, Outcome{}, outcome)
	require.LessOrEqual(b.t, time.Since(began), 2*forcedClose)
	handovers := b.host.Status(forcing).Handovers
	require.Len(b.t, handovers, 1)
	require.NoError(b.t, b.host.Release(b.t.Context(), forcing))
	return handovers[0]
}

// requireJamDelivered expects each record of jam once, in order and acknowledged.
func (b *bench) requireJamDelivered(attempts []connector.Attempt) {
	var want []string
	for i, attempt := range attempts {
		settled(b.t, attempt)
		require.NoError(b.t, attempt.Err(0))
		want = append(want, fmt.Sprintf(`{"tenant":"a","amount":%d}`, i))
	}
	require.Equal(b.t, want, b.await("delivery", count(len(want))))
}

func TestForcedEmitterHandsItsInputRowsOver(t *testing.T) {
	for name, c := range map[string]struct {
		edit               func(*revision.Emitter)
		hangs              bool
		wait               time.Duration
		least, unconfirmed int
	}{
		"retrying":        {least: 3, unconfirmed: 1},
		"hanging":         {hangs: true, least: 3, unconfirmed: 1},
		"after the lease": {edit: func(e *revision.Emitter) { e.Flush.MaxBytes = 1 }, wait: 11 * time.Second, least: 3, unconfirmed: 1},
		"buffering":       {edit: func(e *revision.Emitter) { e.Flush.Interval = int64(time.Hour) }, least: 6},
		"collecting":      {edit: func(e *revision.Emitter) { e.Inputs[0].Collect = &revision.Collect{For: int64(time.Hour)} }, least: 6},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, b *bench) {
				r := b.tenantsOnly()
				if c.edit != nil {
					c.edit(r.Nodes[1].Plan.(*revision.Emitter))
				}
				if c.hangs {
					b.opens(mute{})
				}
				b.run(r)
				attempts := b.jam()
				require.NoError(t, b.host.Engage(t.Context(), pause.Alone, forcing, forcedScope, 10*time.Second))
				time.Sleep(c.wait)
				h := b.replaceSink()
				require.GreaterOrEqual(t, h.Rows, c.least, "the rest waits at the gate")
				require.Equal(t, c.unconfirmed, h.Unconfirmed)
				require.Equal(t, c.hangs, strings.Contains(h.String(), "9 that its NO_ACK sink"))
				b.requireJamDelivered(attempts)
			})
		})
	}
}

func TestForcedEmitterGoesOnWhenItsCoordinatorVanishes(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.run(b.passing("pass"))
		attempts := b.jam()
		scope := forcedScope
		scope.Relays = []string{"in", "out"}
		require.NoError(t, b.host.Engage(t.Context(), pause.Alone, forcing, scope, time.Second))
		b.sink.fail(nil)
		time.Sleep(2 * time.Second)
		require.Equal(t, pause.Status{State: pause.Expired}, b.host.Status(forcing))
		b.requireJamDelivered(append(attempts, b.feed(`{"tenant":"a","amount":6}`)))
	})
}

func TestForcedEmitterDropsOnlyRowsOfRemovedInputs(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := b.tenantsOnly()
		plan := r.Nodes[1].Plan.(*revision.Emitter)
		plan.Inputs, plan.Flush.Interval = []revision.Input{{Relay: 0}, {Relay: 1}}, int64(time.Hour)
		plan.Detached = true
		b.run(r)
		attempts := b.jam()
		require.NoError(t, b.host.Engage(t.Context(), pause.Alone, forcing, forcedScope, time.Minute))
		require.Equal(t, "emitter 'sink' handed 6 record(s) to its successor; none was sent before; 6 of relays that it no longer reads were dropped",
			b.replaceSink().String())
		b.requireJamDelivered(attempts)
	})
}

// A sink may be down for longer than a branch lives.
func TestHandedRowsOutliveTheirBranch(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.opens(mute{})
		b.run(b.tenantsOnly())
		attempt := b.feed(`{"tenant":"a","amount":0}`)
		time.Sleep(2 * time.Minute)
		require.NoError(t, b.host.Engage(t.Context(), pause.Alone, forcing, forcedScope, time.Minute))
		require.Equal(t, 1, b.replaceSink().Rows)
		b.requireJamDelivered([]connector.Attempt{attempt})
	})
}

func TestForceIsRefusedInADomainPause(t *testing.T) {
	b := newBench(t)
	b.run(b.passing("pass"))
	err := b.host.Engage(t.Context(), pause.Alone, forcing, pause.Scope{Domain: "shop", Whole: true, Forced: []string{"sink"}}, time.Minute)
	require.ErrorIs(t, err, failure.CodeForceWithDomainPause)
	require.Equal(t, pause.Failed, b.host.Status(forcing).State)
}

// A swap that fails becomes a rebuild, which may fail too. The rows wait for the emitter that runs next.
func TestForcedRowsOutliveAFailedSwap(t *testing.T) {
	for _, mode := range []revision.AckMode{revision.AckModeNoAck, revision.AckModeParallel} {
		for failures := 1; failures <= 2; failures++ {
			inBubble(t, func(t *testing.T, b *bench) {
				r, next := b.tenantsOnly(), b.passing("pass")
				r.Nodes[0].Plan.(*revision.Ingestor).Delivery.Mode = mode
				b.opens(mute{})
				b.run(r)
				attempts := b.jam()
				require.NoError(t, b.host.Engage(t.Context(), pause.Alone, forcing, forcedScope, time.Minute))
				b.sink.fail(nil)
				opened, began := 0, time.Now()
				b.host.config.Connectors["NATS"] = connector.System{OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) {
					if opened++; opened <= failures {
						return nil, errBroken
					}
					return b.sink, nil
				}}
				outcome, err := b.apply(next, &revision.EntitySwap{Changed: []revision.Identity{next.Nodes[1].Identity}, GateRelays: []string{"out"}}, "sink")
				took := time.Since(began)
				require.True(t, outcome.Rebuilt)
				require.Equal(t, failures == 2, err != nil)
				require.NoError(t, b.host.Release(t.Context(), forcing))
				if err != nil {
					time.Sleep(time.Hour)
					b.run(next)
				}
				rest()
				var want []string
				for i, attempt := range attempts {
					if mode == revision.AckModeNoAck {
						want = append(want, fmt.Sprintf(`{"tenant":"a","amount":%d}`, i))
						continue
					}
					settled(t, attempt)
					require.Error(t, attempt.Err(0), "the source delivers it again")
				}
				require.Equal(t, want, b.await("nothing more", count(0)))
				require.Zero(t, b.lost("stopped"))
				require.Less(t, took, 2*forcedClose, "nothing waits for the dead sink")
			})
		}
	}
}

// A coordinator that is interrupted releases its pause, and installs the change later.
func TestForcedSwapNeedsNoEngagedPause(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.opens(mute{})
		b.run(b.tenantsOnly())
		attempts := b.jam()
		require.NoError(t, b.host.Engage(t.Context(), pause.Alone, forcing, forcedScope, time.Minute))
		require.NoError(t, b.host.Release(t.Context(), forcing))
		rest()
		b.sink.fail(nil)
		b.opens(b.sink)
		next := b.passing("pass")
		outcome, err := b.apply(next, &revision.EntitySwap{Changed: []revision.Identity{next.Nodes[1].Identity}, GateRelays: []string{"out"}}, "sink")
		require.NoError(t, err)
		require.Equal(t, Outcome{}, outcome)
		b.requireJamDelivered(attempts)
	})
}
