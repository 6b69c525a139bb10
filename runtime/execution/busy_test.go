package execution

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

// rest lets the rows of a bubble go as far as they can.
func rest() {
	time.Sleep(10 * time.Millisecond)
	synctest.Wait()
}

// pause engages an entity pause until a swap or the test ends it.
func (b *bench) pause(relays ...string) {
	b.t.Helper()
	resume, err := b.host.Pause(b.t.Context(), "shop", relays, false)
	require.NoError(b.t, err)
	b.t.Cleanup(resume)
}

// inPlace applies a change in a bubble. It must neither wait nor rebuild the domain.
func (b *bench) inPlace(r *revision.ExecutionRevision, change revision.Change) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.t.Context(), time.Second)
	defer cancel()
	r.SourceDigest = []byte{2}
	outcome, err := b.host.Prepare(ctx, r, &revision.ExecutionDelta{PredecessorDigest: []byte{1}, Change: change})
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
