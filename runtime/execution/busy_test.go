package execution

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/pause"
)

// rest lets the rows of a bubble go as far as they can.
func rest() {
	time.Sleep(10 * time.Millisecond)
	synctest.Wait()
}

// pause engages an entity pause until a swap or the test ends it.
func (b *bench) pause(relays ...string) (release func()) {
	b.t.Helper()
	resume, err := b.engage(b.t.Context(), relays, false)
	require.NoError(b.t, err)
	b.t.Cleanup(resume)
	return resume
}

// inPlace applies a change in a bubble. It must neither wait nor rebuild the domain.
func (b *bench) inPlace(r *revision.ExecutionRevision, change revision.Change) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.t.Context(), time.Second)
	defer cancel()
	r.SourceDigest = []byte{2}
	outcome, err := b.host.Prepare(ctx, pause.Alone, r, &revision.ExecutionDelta{PredecessorDigest: []byte{1}, Change: change})
	require.NoError(b.t, err)
	require.NoError(b.t, outcome.Cause)
	require.NoError(b.t, ctx.Err())
	require.NoError(b.t, b.host.Activate(ctx, "shop"))
}

// exchange is the swap of one node.
func exchange(planned revision.Node, gates ...string) *revision.EntitySwap {
	return &revision.EntitySwap{Changed: []revision.Identity{planned.Identity}, GateRelays: gates}
}

// twoSteps is source → in → first → mid → second → out → sink.
func (b *bench) twoSteps() *revision.ExecutionRevision {
	r := b.passing("first")
	r.Relays = append(r.Relays, revision.Relay{Name: "mid", Branch: r.Relays[0].Branch, Capacity: 1})
	second := r.Nodes[2]
	second.Identity.Name = "second"
	plan := second.Plan.(*revision.Processor).Clone()
	plan.Inputs[0].Relay, r.Nodes[2].Plan.(*revision.Processor).Routes[0].Relay = 2, 2
	second.Plan = plan
	r.Nodes = append(r.Nodes, second)
	return r
}

// A node that stands at a gate of a swap takes its hot change with the next batch.
func TestHotChangeInFrontOfAClosedGate(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.run(b.twoSteps())
		b.pause("mid", "out")
		b.feed(`{"tenant":"a","amount":1}`)
		rest()
		b.feed(`{"tenant":"a","amount":2}`)
		rest()
		next := b.twoSteps()
		next.Nodes[2].Plan.(*revision.Processor).Routes[0].Flush = &revision.Flush{Interval: int64(time.Second), MaxBytes: 1 << 30}
		swap := exchange(next.Nodes[3], "mid", "out")
		swap.Dynamic = []revision.Identity{next.Nodes[2].Identity}
		b.inPlace(next, swap)
		rest()
		require.Len(t, b.await("the row at the gate", count(1)), 1, "the other one waits for the new flush")
		b.await("the new flush", count(2))
	})
}

// jam breaks the sink and feeds rows until every node waits for the one behind it.
func (b *bench) jam() (attempts []connector.Attempt) {
	b.sink.fail(errBroken)
	for i := range 6 {
		attempts = append(attempts, b.feed(fmt.Sprintf(`{"tenant":"a","amount":%d}`, i)))
		rest()
	}
	return attempts
}

// Hot changes of nodes that a sink holds up return at once and cost no row.
func TestHotChangeBehindABrokenSink(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.run(b.passing("pass"))
		attempts := b.jam()
		next := b.passing("pass")
		next.Nodes[1].Plan.(*revision.Emitter).Flush = revision.Flush{Interval: int64(time.Second), MaxBytes: 1 << 30}
		b.inPlace(next, &revision.Dynamic{Nodes: []revision.DynamicNode{{Node: next.Nodes[1].Identity}, {Node: next.Nodes[2].Identity}}})
		b.sink.fail(nil)
		rest()
		require.Len(t, b.await("the row in delivery", count(1)), 1, "the others wait for the new flush")
		require.Len(t, b.await("the new flush", count(len(attempts))), len(attempts))
	})
}

// A pause behind a broken sink is refused in time. The domain still stops, and starts with another sink.
func TestBrokenSinkIsReplacedAcrossAStop(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := b.passing("pass")
		b.run(r)
		attempts := b.jam()
		began := time.Now()
		_, err := b.engage(t.Context(), []string{"out"}, false)
		require.ErrorIs(t, err, failure.CodeEntityDrainTimeout)
		require.Equal(t, len(attempts), b.move(1, passive(r), &revision.Lifecycle{Mode: revision.BuildModePassive}).Abandoned)
		require.Equal(t, b.host.config.GateTimeout+b.host.config.DrainTimeout, time.Since(began))
		b.sink = &store{changed: make(chan struct{})}
		b.move(2, b.passing("pass"), &revision.Lifecycle{})
		b.feed(`{"tenant":"a","amount":1}`)
		b.await("delivery", count(1))
	})
}

// Buffered rows leave in time when the clock of the system is set back.
func TestRowsLeaveAfterTheClockIsSetBack(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		var set atomic.Int64
		b.host.config.Wall = clock.NewWall(func() int64 { return time.Now().UnixNano() + set.Load() })
		b.run(b.unique(&revision.Flush{Interval: int64(time.Second), MaxBytes: 1 << 30}))
		b.feed(`{"tenant":"a","amount":1}`)
		rest()
		set.Store(-int64(time.Hour))
		b.feed(`{"tenant":"a","amount":2}`)
		b.await("the flush", count(2))
	})
}
