package rollout_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// startWindows runs an endpoint, a junction on b that holds rows for two seconds, windows on c and a sink on a.
func startWindows(w *world, decoding, bounds string) {
	w.must(declarations + relays("r1", "r2", "r3") + ingestor("in", unacknowledged, decoding, "r1", immediate))
	w.on("b", junction("slow", "r1", "r2", slowly))
	w.on("c", sums("r2", bounds, "r3"))
	w.on("a", emitter("r3"))
	w.must("START;")
}

const (
	byField = "dated_json TIMESTAMP AT at"
	minutes = "WIDTH 1m DURATION STEP 1m DURATION ALIGNED"
)

// The node that got the first row gets no other. On its own it would hold the window open for fifty seconds.
func TestEndpointHasComeAsFarAsItsLatestPostOnAnyNode(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startWindows(w, byField, minutes)
		w.post("a", "in", dated(1, 10*time.Second))
		w.post("b", "in", dated(2, 20*time.Second))
		elapse(10 * time.Second)
		require.Empty(w, w.take())
		w.post("c", "in", dated(4, 70*time.Second))
		elapse(5 * time.Second)
		require.Equal(w, []string{row("x", 3)}, w.take())
	})
}

// A barrier reads the nodes one after the other. Whenever the two posts come, the first must not be late.
func TestRowIsNotLateBecauseOfALaterPostToAnotherNode(t *testing.T) {
	for _, pair := range sweep([][2]string{{"a", "b"}, {"b", "a"}, {"c", "a"}, {"a", "c"}}) {
		simulate(t, 1, func(w *world) {
			w.must(declarations + relays("r1", "r2") + ingestor("in", unacknowledged, byField, "r1", slowly))
			w.on("c", sums("r1", minutes, "r2")+emitter("r2"))
			w.must("START;")
			var want []string
			for minute := range 12 {
				start := time.Duration(minute) * time.Minute
				// These hold the barrier at the second node while the first gets its row.
				w.post(pair[1], "in", dated(1, start+time.Second))
				elapse(time.Duration(300+minute*130) * time.Millisecond)
				w.post(pair[0], "in", dated(2, start+50*time.Second))
				elapse(10 * time.Millisecond)
				w.post(pair[1], "in", dated(0, start+61*time.Second))
				elapse(8 * time.Second)
				want = append(want, row("x", 3))
			}
			require.Equal(w, want, w.take())
			require.Empty(w, w.reported())
		})
	}
}

// The node that an idle endpoint has on each machine must not let time pass for a slow stream on another.
func TestIdleListenerMakesNoRowLate(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startWindows(w, byField, minutes+" LATENESS 2s")
		w.post("a", "in", dated(1, time.Second))
		for second := range 50 {
			elapse(1500 * time.Millisecond)
			w.post("b", "in", dated(1, time.Duration(2+second)*time.Second))
		}
		elapse(30 * time.Second)
		require.Equal(w, []string{row("x", 51)}, w.take())
	})
}

func TestWindowWaitsForRowsOnOtherNodes(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startWindows(w, "json", "WIDTH 5s DURATION STEP 5s DURATION")
		w.post("a", "in", row("x", 1))
		elapse(4900 * time.Millisecond)
		w.post("b", "in", row("x", 2))
		elapse(20 * time.Second)
		require.Equal(w, []string{row("x", 3)}, w.take())
	})
}

func TestSilenceOfANodeIsNoSilenceOfItsSource(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1", "r2") + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("a", sums("r1", "WIDTH 20s DURATION STEP 20s DURATION", "r2")+emitter("r2"))
		w.must("START;")
		w.post("a", "in", row("x", 1))
		elapse(time.Second)
		heal := w.isolate("b")
		elapse(8 * time.Second)
		heal()
		elapse(16 * time.Second)
		require.Empty(w, w.take(), "17 s of the 20 have counted")
		elapse(8 * time.Second)
		require.Equal(w, []string{row("x", 1)}, w.take())
	})
}

func TestBarrierEndsInACycleOverNodes(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1", "r2", "r3") + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("a", sums("r1", "WIDTH 5s DURATION STEP 5s DURATION", "r2"))
		w.on("b", "CREATE JUNCTION back FROM r2 BRANCHED BY by_k TO r1 INHERIT ALL WHERE input.v < 0 FLUSH IMMEDIATE ON MESSAGE ERROR LOG;")
		w.on("c", emitter("r2"))
		w.must("START;")
		w.post("c", "in", row("x", 1), row("x", 2))
		elapse(10 * time.Second)
		require.Equal(w, []string{row("x", 3)}, w.take())
	})
}

const (
	latest = "CREATE RELAY latest SCHEMA row BRANCHED BY by_k WITH MATERIALIZED STATE LAST BY TIMESTAMP;"
	reader = `CREATE JUNCTION reader FROM r1 BRANCHED BY by_k USING MATERIALIZED STATE latest REQUIRED SKIP
    TO r2 SET k = input.k, v = input.v + relay_state.latest.v FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`
	beats = `CREATE GENERATOR beats USING MATERIALIZED STATE latest EACH 10s BRANCHED BY by_k
    TO r2 SET k = branch.k, v = relay_state.latest.v FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`
)

func startState(w *world) {
	w.on("b", declarations+latest)
	w.must(relays("r1", "r2") + ingestor("config", acknowledged, "json", "latest", immediate) + ingestor("in", acknowledged, "json", "r1", immediate))
	w.on("a", emitter("r2"))
	w.must("START;")
	require.True(w, w.confirmed("a", "config", row("x", 100)))
}

func TestReaderOnAnotherNodeHasTheWholeState(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		startState(w)
		w.on("c", reader)
		require.True(w, w.confirmed("c", "in", row("x", 1)))
		require.True(w, w.confirmed("a", "config", row("x", 200)))
		require.True(w, w.confirmed("c", "in", row("x", 2)))
		w.kill("c")
		w.start("c")
		elapse(time.Second)
		require.True(w, w.confirmed("c", "in", row("x", 3)))
		require.Equal(w, []string{row("x", 101), row("x", 202), row("x", 203)}, w.take())

		w.kill("b")
		elapse(unavailability + 2*time.Second)
		require.Equal(w, "c", w.scheduled("latest").Primary, "the copy is there")
		require.True(w, w.confirmed("a", "in", row("x", 4)))
		w.kill("c")
		w.start("c")
		elapse(time.Second)
		require.True(w, w.confirmed("a", "in", row("x", 5)))
		require.Equal(w, []string{row("x", 204), row("x", 205)}, w.take())
	})
}

func TestBranchIsIdleSinceItsLastIngestionOnAnyNode(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startState(w)
		// The rows of the generator come back to its node.
		w.on("b", beats+relays("r3")+junction("again", "r2", "r3", immediate))
		for range 6 {
			elapse(30 * time.Second)
			require.True(w, w.confirmed("c", "in", row("x", 1))) // r1 has no consumer
		}
		require.Len(w, w.take(), 19)
		elapse(5 * time.Minute)
		require.InDelta(w, 6, len(w.take()), 1, "for one TTL")
	})
}
