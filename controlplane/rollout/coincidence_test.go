package rollout_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/generated/failure"
)

// coinciding are changes of the chain that drain it. Each returns when it has succeeded.
var coinciding = map[string]func(*world){
	"shutdown":   func(w *world) { require.False(w, w.depart("c", 2*time.Minute).Failed) },
	"relocation": func(w *world) { w.must(relocate("JUNCTION two", "a")) },
	"swap":       func(w *world) { w.must(strings.ReplaceAll(changes(0)[4], "% 2", "% 1")) },
	"rebuild":    func(w *world) { w.must(changes(0)[5]) },
	"commit":     func(w *world) { w.must("BEGIN;" + changes(0)[5] + "COMMIT;") },
	"stop":       func(w *world) { w.must("STOP;") },
}

// postTo gives each node some rows in batches of their own, and returns them.
func postTo(w *world, nodes ...string) (sent []string) {
	for v := range 3 {
		for _, node := range nodes {
			sent = append(sent, row(node, v))
			w.post(node, "in", row(node, v))
		}
		elapse(100 * time.Millisecond)
	}
	return sent
}

func requireInOrder(w *world, sent []string) {
	w.Helper()
	elapse(5 * time.Second)
	got := w.take()
	for _, name := range names {
		require.Equal(w, withKey(sent, name), withKey(got, name), "%q", w.reported())
	}
	require.Zero(w, w.lost())
	require.Empty(w, w.reported())
}

func TestRowsForASilentNodeOutliveAChange(t *testing.T) {
	for name, change := range sweepNamed(coinciding) {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				startChain(w, unacknowledged)
				w.isolate("b")
				sent := postTo(w, "a", "c")
				change(w)
				requireInOrder(w, sent)
			})
		})
	}
}

// The leader reaches b when the change begins. The rows of c for it hold the drain up, or wait beside it.
func TestRowsForANodeThatIsLostInADrainGoOn(t *testing.T) {
	for name, change := range sweepNamed(coinciding) {
		if name == "stop" {
			continue // It drains once it is recorded, and a stopped domain has no new owner to take the rows.
		}
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				startDetour(w)
				w.must("ALTER RELAY r1 SET CAPACITY 8;")
				resume := w.stall()
				w.post("a", "in", row("a", 0))
				elapse(time.Second)
				w.separate("b", "c")
				sent := append(postTo(w, "c"), row("a", 0))
				time.AfterFunc(time.Second, func() { w.isolate("b") })
				time.AfterFunc(time.Second+failover, resume)
				change(w)
				requireInOrder(w, sent)
			})
		})
	}
}

// The moved junction has rows for the lost relay, and its former owner has no way to the new one after the move.
func TestRowsOfAMovedStepForALostNodeGoOn(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startDetour(w)
		w.must(replaced(junction("two", "r2", "r3", "EACH 1h MAX BATCH SIZE 1MiB")))
		sent := postTo(w, "a")
		w.separate("b", "c")
		time.AfterFunc(time.Second, func() { w.isolate("b") })
		w.must(relocate("JUNCTION two", "a") + "STOP;")
		requireInOrder(w, sent)
	})
}

func TestFailoversStayCountedUntilTheDomainIsDropped(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		w.must("STOP;")
		owned := float64(w.machine.View().CountOwned("b"))
		w.kill("b")
		elapse(failover)
		require.Positive(w, owned)
		for _, change := range []string{"", "START;", changes(0)[5], "STOP;"} {
			w.must(change)
			require.Equal(w, owned, w.failovers("a"), change)
		}
		w.must("DROP DOMAIN d;")
		require.Zero(w, w.failovers("a"))
	})
}

func TestOnlyAFailoverThatCannotBeMadeIsAnError(t *testing.T) {
	for refusal, lines := range map[error]int{&failure.NotLeader{}: 0, &failure.StoreWrite{}: 1} {
		simulate(t, 1, func(w *world) {
			startChain(w, acknowledged)
			w.refusal.Store(&refusal)
			w.kill("b")
			elapse(failover)
			w.mu.Lock()
			logged := slices.Clone(w.logged)
			w.mu.Unlock()
			require.Len(w, slices.DeleteFunc(logged, func(line string) bool { return !strings.Contains(line, "level=ERROR") }), lines)
		})
	}
}

func TestLostRowsNameTheNodeThatTheyWaitedFor(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		startChain(w, unacknowledged)
		w.separate("b", "c")
		postTo(w, "c")
		w.must("STOP;")
		require.Equal(w, []string{"c: relay 'r1' row loss in domain 'd': 3 row(s) that no source delivers again were lost on their way to node 'b'"}, w.reported())
	})
}

// The other nodes have stopped a moment ago, and no probe has failed yet.
func TestLastNodeWaitsForNoneThatHasStopped(t *testing.T) {
	for _, stage := range []cluster.Stage{cluster.Drained, cluster.Serving} {
		simulate(t, 1, func(w *world) {
			startChain(w, unacknowledged)
			w.on("a", relays("x1", "x2")+ingestor("other", unacknowledged, "json", "x1", immediate)+sums("x1", "WIDTH 2 MESSAGES STEP 2 MESSAGES", "x2"))
			w.must(relocate("RELAY x1", "a"))
			for _, name := range []string{"b", "c"} {
				w.closeHost(name, drainTimeout)
				w.mark(name, stage)
				w.nodes[name].end()
			}
			w.post("a", "other", row("x", 1)) // for a last write
			began, want, heal := time.Now(), time.Duration(0), func() {}
			if stage == cluster.Serving { // They have crashed, so only the probes tell.
				want = unavailability / 5
				heal = w.isolate("a")
			}
			w.closeHost("a", drainTimeout)
			require.InDelta(w, want.Seconds(), time.Since(began).Seconds(), 0.6)
			heal()
			w.nodes["a"].end()
			for _, name := range names {
				w.start(name)
			}
			w.elect("a")
			elapse(failover)
			w.must("DROP EMITTER sink;" + emitter("x2"))
			w.post("a", "other", row("x", 2))
			elapse(time.Second)
			require.Equal(w, []string{row("x", 3)}, w.take(), "the unconfirmed write is the newest")
		})
	}
}
