package rollout_test

import (
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

func TestDrainOutlivesItsLeader(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		w.must(replaced(junction("one", "r1", "r2", "EACH 1h MAX BATCH SIZE 1MiB")))
		w.post("a", "in", row("x", 1))
		for _, after := range []time.Duration{5, 8, 11, 14, 17, 20, 25} {
			var asking sync.WaitGroup
			asking.Go(func() { _, _ = w.try("STOP;") })
			elapse(after * time.Millisecond)
			w.elect("b")
			asking.Wait()
			elapse(time.Minute)
			require.Equal(w, []string{row("x", 1)}, w.take(), "after %d ms: %q", after, w.reported())
			w.elect("a")
			w.must("START;")
			w.post("a", "in", row("x", 1))
		}
	})
}

// postAll is a load that no source delivers again.
func (w *world) postAll() (end func() []string) {
	return w.load(func(node, record string) bool {
		_, admitted := w.offer(node, "in", record)
		return admitted
	})
}

// startDetour runs a chain that passes b twice, through relays that hold one batch.
func startDetour(w *world) {
	w.must(declarations + relays("r1", "r2", "r3", "r4") + ingestor("in", unacknowledged, "json", "r1", immediate))
	w.on("b", junction("one", "r1", "r2", immediate))
	w.on("c", junction("two", "r2", "r3", immediate))
	w.on("b", junction("three", "r3", "r4", immediate))
	w.on("a", emitter("r4"))
	for _, name := range []string{"r1", "r2", "r3", "r4"} {
		w.must("ALTER RELAY " + name + " SET CAPACITY 1;")
	}
	w.must("START;")
}

// The sink is slower than the posts, so that a batch waits at every inlet when the signal comes.
func TestNodeThatStopsInOrderLosesNothing(t *testing.T) {
	for _, victim := range sweep([]string{"b", "c"}) {
		t.Run(victim, func(t *testing.T) {
			simulate(t, *firstSeed, func(w *world) {
				startDetour(w)
				w.delay.Store(int64(600 * time.Millisecond))
				end := w.postAll()
				elapse(3 * time.Second)
				w.terminate(victim)
				elapse(time.Second)
				w.start(victim)
				elapse(2 * time.Second)
				w.delay.Store(0)
				sent := end()
				w.must("STOP;")
				got := w.take()
				require.Equal(w, []int{len(sent), 0}, []int{len(got), w.lost()}, "%q", w.reported())
				require.ElementsMatch(w, sent, got)
			})
		})
	}
}

// backUp fills the chain behind a stalled sink.
func backUp(w *world) (sent []string, resume func()) {
	startChain(w, unacknowledged)
	resume = w.stall()
	for v := range 5 {
		sent = append(sent, row("x", v))
		w.post("a", "in", sent[v])
		elapse(time.Second)
	}
	w.delay.Store(int64(700 * time.Millisecond))
	return sent, resume
}

func TestSignalDuringADrainLosesNothing(t *testing.T) {
	for _, change := range sweep([]string{"STOP;", replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;")}) {
		t.Run(change, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				sent, resume := backUp(w)
				var asking sync.WaitGroup
				asking.Go(func() { w.must(change) })
				elapse(time.Second)
				time.AfterFunc(time.Second, resume)
				w.terminate("c")
				w.start("c")
				asking.Wait()
				elapse(time.Minute)
				require.Equal(w, sent, w.take(), "%q", w.reported())
			})
		})
	}
}

func TestChangeDuringARestartLosesNothing(t *testing.T) {
	for name, change := range sweepNamed(map[string]string{"stop": "STOP;", "swap": changes(0)[1], "rebuild": changes(0)[5]}) {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				startChain(w, unacknowledged)
				w.terminate("c")
				w.post("a", "in", row("x", 1))
				var asking sync.WaitGroup
				asking.Go(func() { w.must(change) })
				elapse(3 * time.Second)
				w.start("c")
				asking.Wait()
				elapse(time.Minute)
				require.Equal(w, []string{row("x", 1)}, w.take(), "%q", w.reported())
			})
		})
	}
}

func TestBranchOutlivesTheRestartOfTheNodeThatIngestsIt(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startState(w)
		w.on("c", relays("r3")+junction("keep", "r1", "r3", immediate))
		w.must("STOP; START;") // r1 and r3 go to c
		require.True(w, w.confirmed("a", "config", row("x", 100)))
		elapse(50 * time.Second)
		require.True(w, w.confirmed("c", "in", row("x", 1)))
		elapse(6 * time.Second)
		w.terminate("c")
		elapse(8 * time.Second)
		w.start("c")
		elapse(5 * time.Second)
		w.on("b", reader)
		require.True(w, w.confirmed("c", "in", row("x", 2)))
		require.Equal(w, []string{row("x", 102)}, w.take())
	})
}

func TestChangeWaitsForANodeThatIsStillDraining(t *testing.T) {
	simulate(t, 1, func(w *world) {
		sent, resume := backUp(w)
		var restarting sync.WaitGroup
		restarting.Go(func() {
			w.terminate("c")
			sent = append(sent, row("x", 5))
			w.post("a", "in", sent[5])
			time.Sleep(time.Second)
			w.start("c")
		})
		elapse(time.Second)
		time.AfterFunc(time.Second, resume)
		w.must("STOP;")
		restarting.Wait()
		require.Equal(w, sent, w.take(), "%q", w.reported())
	})
}

// Rows that c sends under the new revision wait until the others have it, so these must not wait for its next process.
func TestOthersFinishAChangeWhileANodeStops(t *testing.T) {
	simulate(t, 1, func(w *world) {
		sent, resume := backUp(w)
		var asking sync.WaitGroup
		asking.Go(func() { w.must("STOP;") })
		elapse(time.Second)
		w.nodes["c"].agent.Leave()
		resume()
		elapse(drainTimeout / 2)
		require.Equal(w, revision.BuildModePassive, w.nodes["b"].app.Domain("d").Snapshot().Revision.Mode)
		asking.Wait()
		require.Equal(w, sent, w.take())
	})
}
