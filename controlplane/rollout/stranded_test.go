package rollout_test

import (
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/execution"
)

// lose kills a node and waits for its failover, while only one other may take its parts.
func (w *world) lose(name, heir string) {
	w.must("CORDON NODE a; CORDON NODE b; CORDON NODE c; UNCORDON NODE " + heir + ";")
	w.kill(name)
	elapse(unavailability + 2*time.Second)
}

func (w *world) troubles(name string) (texts []string) {
	for _, trouble := range w.nodes[name].app.Troubles("d") {
		texts = append(texts, trouble.Text)
	}
	return texts
}

func TestSupersededRowDoesNotReturnWithItsOwner(t *testing.T) {
	// A node that comes back late is the owner again in the first revision that it installs.
	for _, late := range sweep([]bool{false, true}) {
		simulateWith(t, 1, 0, func(w *world) {
			startState(w)
			w.on("b", reader)
			w.lose("b", "c")
			require.True(w, w.confirmed("a", "config", row("x", 200)))
			require.True(w, w.confirmed("a", "in", row("x", 1)))
			require.Equal(w, []string{row("x", 201)}, w.take())

			w.must("CORDON NODE c; UNCORDON NODE b;")
			if !late {
				w.start("b")
				elapse(time.Second)
			}
			w.kill("c")
			elapse(unavailability + 2*time.Second)
			if late {
				w.Cut("a", "b") // the probes find it, but no order does yet
				w.start("b")
				elapse(time.Second)
				w.Heal("a", "b")
				elapse(10 * time.Second)
			}
			require.Equal(w, "b", w.scheduled("latest").Primary)
			require.True(w, w.confirmed("a", "in", row("x", 2)))
			require.Empty(w, w.take())
		})
	}
}

func TestInheritedCopyOutlivesARestart(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		startState(w)
		w.on("c", reader)
		elapse(time.Second) // the copy comes in the background
		w.lose("b", "c")
		require.Contains(w, w.reported(), "c: relay 'latest' state loss in domain 'd': it has lost its owner, and begins on node 'c' with the copy that was there")
		w.kill("c")
		w.start("c")
		elapse(time.Second)
		require.True(w, w.confirmed("a", "in", row("x", 1)))
		require.Equal(w, []string{row("x", 101)}, w.take())
	})
}

func TestStrandedRowsAreCountedAndGoOnWhenTheirPartReturns(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		w.must(declarations + relays("r1", "r2") + ingestor("in", acknowledged, "json", "r1", immediate))
		w.on("b", sums("r1", "WIDTH 3 MESSAGES STEP 3 MESSAGES", "r2"))
		w.on("a", emitter("r2"))
		w.must("START;")
		require.True(w, w.confirmed("a", "in", row("x", 1)) && w.confirmed("a", "in", row("x", 2)))
		w.lose("b", "c")
		b := w.start("b")
		stranded := func() float64 {
			return testutil.ToFloat64(b.metrics.StrandedRows.With(metric.DomainLabels{Domain: "d"}))
		}
		elapse(time.Second)
		require.Equal(w, []string{"window processor 'sums' in domain 'd' on node 'b' has left 2 retained row(s) on the disk; it has another owner now"}, w.troubles("b"))
		require.Equal(w, 2.0, stranded())

		w.lose("c", "b")
		require.True(w, w.confirmed("a", "in", row("x", 4)))
		elapse(time.Second)
		require.Equal(w, []any{[]string{row("x", 7)}, []string(nil), 0.0}, []any{w.take(), w.troubles("b"), stranded()})
		const sums = "window processor 'sums' state loss in domain 'd': "
		require.Subset(w, w.reported(), []string{
			"c: " + sums + "it has lost its owner, and begins on node 'c' without its state",
			"b: " + sums + "it has another owner now; 2 retained row(s) stay on the disk of node 'b'",
			"b: " + sums + "it has lost its owner, and begins on node 'b' with what it left there earlier, which has 2 retained row(s)",
		})
	})
}

func TestChangeThatWaitsIsATrouble(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		_, resume := backUp(w)
		var asking sync.WaitGroup
		asking.Go(func() { w.must(replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;")) })
		elapse(5 * time.Second)
		require.Equal(w, []string{"a change in domain 'd' on node 'a' has waited 5s for rows to leave"}, w.troubles("a"))
		resume()
		asking.Wait()
		require.Empty(w, w.troubles("a"))
	})
}

// The node that stops first has no part between the two others.
func TestRowsArriveWhenAllNodesStopAtOnce(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		w.must(declarations + relays("r1", "r2") + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("c", junction("slow", "r1", "r2", "EACH 1h MAX BATCH SIZE 1MiB"))
		w.on("b", emitter("r2"))
		w.must("START;")
		w.post("c", "in", row("x", 1))
		elapse(time.Second)
		w.resign()
		w.nodes["a"].end() // the probes have yet to find that out
		w.terminate("b")
		w.terminate("c")
		require.Equal(w, []string{row("x", 1)}, w.take())
	})
}

func TestOwnerWithANewDiskSaysWhatItLacks(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		startWindows(w, "json", minutes)
		elapse(2 * time.Second)
		w.kill("c")
		w.start("c")
		elapse(time.Second)
		require.Empty(w, w.reported())
		w.kill("c")
		w.disks["c"] = vfs.NewCrashableMem()
		w.start("c")
		elapse(time.Second)
		require.Equal(w, []string{
			"c: window processor 'sums' state loss in domain 'd': no node has a copy of its state, so it begins on node 'c' without it",
		}, w.reported())
		require.Equal(w, 1.0, w.failovers("c"))
		require.Len(w, w.troubles("c"), 1)
		require.Contains(w, w.troubles("c")[0], "window processor 'sums' in domain 'd' on node 'c' began without its state at 2000-01-01T00:00:0")
		w.must("STOP; START;")
		require.Empty(w, w.troubles("c"))
	})
}

func (w *world) failovers(name string) float64 {
	return testutil.ToFloat64(w.nodes[name].metrics.FailoversTotal.With(metric.DomainLabels{Domain: "d"}))
}

func TestStoppedDomainTellsOfANewDiskToo(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		startWindows(w, "json", minutes)
		w.must("STOP;")
		w.kill("c")
		w.disks["c"] = vfs.NewCrashableMem()
		w.start("c")
		elapse(time.Second)
		require.Len(w, w.troubles("c"), 1)
		w.must("START;")
		require.Equal(w, []any{1.0, 1}, []any{w.failovers("c"), len(w.troubles("c"))})
	})
}

// strand leaves three rows of a window on b, and gives it two more on c.
func strand(w *world) {
	w.must(declarations + relays("r1", "r2") + ingestor("in", acknowledged, "json", "r1", immediate))
	w.on("b", sums("r1", "WIDTH 5 MESSAGES STEP 5 MESSAGES", "r2"))
	w.must("START;")
	for v := range 5 {
		if v == 3 {
			w.lose("b", "c")
			w.start("b")
			elapse(time.Second)
		}
		require.True(w, w.confirmed("a", "in", row("x", v)))
	}
}

func TestStrandedRowsCountWhenTheyAreDiscarded(t *testing.T) {
	for _, change := range sweep([]string{
		"DROP WINDOW PROCESSOR sums;", "STOP; DROP WINDOW PROCESSOR sums;", "STOP; DROP DOMAIN d;", replaced(sums("r1", "WIDTH 1m DURATION STEP 1m DURATION", "r2")),
	}) {
		simulateWith(t, 1, 0, func(w *world) {
			strand(w)
			var all execution.Inspection
			window := revision.Identity{Kind: revision.NodeKindWindowProcessor, Name: "sums"}
			for name, n := range w.nodes {
				readings, err := n.app.Domain("d").Snapshot().Readings()
				require.NoError(w, err)
				all.Add(window, name, readings)
			}
			w.must(change)
			discarded := 0.0
			for _, n := range w.nodes {
				discarded += testutil.ToFloat64(n.metrics.RetainedRowsDiscardedTotal.With(metric.LossLabels{Loss: metric.LossStopped}))
			}
			require.Equal(w, []any{5, 5.0, 0}, []any{all.Retained, discarded, len(w.troubles("b"))}, change)
			require.Contains(w, w.reported(), "b: window processor 'sums' state loss in domain 'd': a change dropped 3 retained row(s)")
		})
	}
}

func TestStrandedRowsKeepTheirAlarmInAStoppedDomain(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		strand(w)
		w.must("STOP;")
		require.Equal(w, 3.0, testutil.ToFloat64(w.nodes["b"].metrics.StrandedRows.With(metric.DomainLabels{Domain: "d"})))
	})
}

func TestNodeThatMissedADropSaysWhatItDiscards(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		strand(w)
		w.lose("b", "c")
		w.must("DROP WINDOW PROCESSOR sums;")
		w.start("b")
		elapse(time.Second)
		require.Contains(w, w.reported(), "b: window processor 'sums' state loss in domain 'd': "+
			"it was dropped while node 'b' was away; any rows that it retained there are discarded, and not counted")
	})
}

// Whoever repairs an outage starts the nodes one by one.
func TestLeaderAfterAnOutageWaitsForTheLastNode(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		startChain(w, acknowledged)
		w.resign()
		w.kill("b")
		w.kill("c")
		elapse(time.Minute)
		w.start("b")
		w.elect("a")
		elapse(unavailability - time.Second)
		require.Equal(w, "c", w.scheduled("two").Primary)
		elapse(2 * time.Second)
		require.NotEqual(w, "c", w.scheduled("two").Primary)
	})
}

func TestNodeThatTakesOrdersMayBecomeAnOwner(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		w.mu.Lock()
		w.unprobed = "b"
		w.mu.Unlock()
		elapse(time.Second)
		w.on("b", declarations+latest)
		require.Equal(w, "b", w.scheduled("latest").Primary)
	})
}
