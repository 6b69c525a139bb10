package command

import (
	"fmt"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

// pipeline queues and commits so many statements, relays and junctions in turn. The domain runs, so that
// the report has every statement reach all that follow it.
func pipeline(t testing.TB, statements int, measure func(n *node, run func())) {
	n := start(t, nil)
	defer n.stop()
	for _, text := range split(t, `CREATE DOMAIN d; CREATE SCHEMA s (a I64); CREATE RELAY r0 SCHEMA s UNBRANCHED; START; BEGIN;`) {
		n.must("1", "d", text)
	}
	measure(n, func() {
		for i := 1; i <= statements/2; i++ {
			n.must("1", "d", fmt.Sprintf(`CREATE RELAY r%d SCHEMA s UNBRANCHED;`, i))
			n.must("1", "d", fmt.Sprintf(`CREATE JUNCTION j%d FROM r%d UNBRANCHED TO r%d INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`, i, i-1, i))
		}
		n.must("1", "d", `COMMIT;`)
	})
	require.Equal(t, statements+2, n.modelCount("d"))
}

// The test counts allocations and bytes of the log, which the load of the machine does not change.
// BenchmarkTransaction has the time.
func TestTransactionCostsInProportion(t *testing.T) {
	cost := func(statements int) (allocations, logged float64) {
		pipeline(t, statements, func(n *node, run func()) {
			var before, after runtime.MemStats
			synced := n.raft.Observations().SyncedBytes
			runtime.ReadMemStats(&before)
			run()
			runtime.ReadMemStats(&after)
			allocations, logged = float64(after.Mallocs-before.Mallocs), float64(n.raft.Observations().SyncedBytes-synced)
		})
		return allocations, logged
	}
	cost(10) // The parser fills its caches.
	fewAllocations, fewLogged := cost(100)
	allocations, logged := cost(1000)
	t.Logf("ten times the statements: %.1f times the allocations, %.1f times the log", allocations/fewAllocations, logged/fewLogged)
	require.LessOrEqual(t, allocations, 12*fewAllocations)
	require.LessOrEqual(t, logged, 12*fewLogged)
}

func BenchmarkTransaction(b *testing.B) {
	for _, statements := range []int{100, 1000} {
		b.Run(fmt.Sprint(statements), func(b *testing.B) {
			b.StopTimer()
			for range b.N {
				pipeline(b, statements, func(_ *node, run func()) {
					b.StartTimer()
					run()
					b.StopTimer()
				})
			}
		})
	}
}
