package fleet_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The slow report of the lost row holds c in the middle of its installation, while a has finished its own.
func TestRowWaitsWhileItsNewOwnerInstalls(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1") + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("b", emitter("r1"))
		w.must("START; CORDON NODE a;")
		w.kill("b")
		w.post("c", "in", row("x", 1))
		w.logDelay.Store(int64(4 * time.Second))
		elapse(unavailability + 2*time.Second)
		w.logDelay.Store(0)
		w.post("a", "in", row("x", 2))
		elapse(time.Minute)
		require.Equal(w, []any{[]string{row("x", 2)}, 1}, []any{w.take(), w.lost()}, "%q", w.reported())
	})
}

// The source has given the first row up, and delivers it again.
func TestAbandonedRowCountsInNoStateOfAnotherNode(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1", "r2") + ingestor("in", acknowledged, "json", "r1", slowly))
		w.on("c", sums("r1", "WIDTH 2 MESSAGES STEP 2 MESSAGES", "r2")+emitter("r2"))
		w.must("START;")
		for _, node := range []string{"c", "b"} {
			attempt, _ := w.offer(node, "in", row("x", 1))
			elapse(time.Second)
			attempt.Abandon(context.DeadlineExceeded)
			require.True(w, w.confirmed(node, "in", row("x", 1)))
			require.True(w, w.confirmed(node, "in", row("x", 2)))
			elapse(time.Second)
			require.Equal(w, []string{row("x", 3)}, w.take(), node)
		}
	})
}

// The row that b has saved was replaced while b was away.
func TestFormerOwnerBringsNoOldRowsBack(t *testing.T) {
	for name, lose := range map[string]func(*world) (back func()){
		"killed": func(w *world) func() {
			w.kill("b")
			return func() { w.start("b") }
		},
		"cut off": func(w *world) func() { return w.isolate("b") },
	} {
		for how, between := range map[string]time.Duration{"later": 30 * time.Second, "at once": 0} {
			t.Run(name+" "+how, func(t *testing.T) {
				simulate(t, 1, func(w *world) {
					startState(w)
					w.must(replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;") + "CORDON NODE a;")
					back := lose(w)
					elapse(unavailability + 2*time.Second)
					require.Equal(w, "c", w.scheduled("latest").Primary)
					require.True(w, w.confirmed("a", "config", row("x", 200)))
					if between > 0 {
						back()
						back = func() {}
					}
					elapse(between)
					w.kill("c")
					elapse(unavailability + 2*time.Second)
					back()
					elapse(30 * time.Second)
					require.Equal(w, "b", w.scheduled("latest").Primary)
					w.must(reader)
					require.True(w, w.confirmed("a", "in", row("x", 1)))
					require.Empty(w, w.take())
				})
			})
		}
	}
}

func TestPauseWhoseEndANodeHasMissedBlocksNoChange(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		resume := w.stall()
		w.post("b", "in", row("x", 1))
		var asking sync.WaitGroup
		asking.Go(func() { w.must(replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;")) })
		elapse(time.Second)
		heal := w.isolate("c")
		resume()
		asking.Wait()
		heal()
		elapse(10 * time.Second)
		w.must(replaced("CREATE BRANCH by_k SCHEMA key TTL 2h;"))
		w.post("c", "in", row("x", 2))
		elapse(time.Second)
		require.Equal(w, []string{row("x", 1), row("x", 2)}, w.take())
	})
}
