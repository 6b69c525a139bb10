package execution

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/machine"
	"nervix/runtime/pause"
)

// recordingBarrier returns at once, as that of a single server does, and notes the waits.
type recordingBarrier struct {
	pause.Barrier
	waits []string
}

func (r *recordingBarrier) Wait(_ context.Context, phase machine.DrainState, busy bool) bool {
	r.waits = append(r.waits, fmt.Sprint(phase, " ", busy))
	return busy
}

// Nodes of release 2 are matched by the count of their waits, so neither their number nor their order may change.
func TestWaitsAtTheBarrier(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t)
		b.host.config.alarm = nil
		r := b.passing("pass")
		b.run(r)
		waits := func(change func(pause.Barrier) error) []string {
			barrier := &recordingBarrier{Barrier: pause.Alone}
			require.NoError(t, change(barrier))
			// A task that is just awake counts as busy. All nodes learn that from the wait, and repeat the round together.
			return slices.Compact(barrier.waits)
		}
		number := uint64(0)
		engage := func(scope pause.Scope) []string {
			number++
			id := pause.Identity{Node: "leader", Number: number}
			defer func() { require.NoError(t, b.host.Release(t.Context(), id)) }()
			return waits(func(barrier pause.Barrier) error { return b.host.Engage(t.Context(), barrier, id, scope, time.Hour) })
		}
		remove := func(barrier pause.Barrier) error { return b.host.Remove(t.Context(), barrier, "shop") }

		require.Empty(t, engage(pause.Scope{Domain: "shop"}))
		require.Equal(t, []string{"CHECKING_GATES true"}, engage(pause.Scope{Domain: "shop", Relays: []string{"in"}}))
		require.Equal(t, []string{"PAUSING true", "PAUSING false"}, engage(pause.Scope{Domain: "shop", Whole: true}))
		stop := []string{"STOPPING true", "STOPPING false", "FREEZING true", "FREEZING false", "SETTLING true", "SETTLING false"}
		require.Equal(t, stop, waits(remove))
		b.run(passive(r))
		require.Empty(t, waits(remove), "a stopped domain has nothing to drain")
	})
}
