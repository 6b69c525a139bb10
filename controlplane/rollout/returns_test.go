package rollout_test

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

// The slow report of the lost state holds c in the middle of its installation, while a has finished its own.
func TestRowWaitsWhileItsNewOwnerInstalls(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		w.must(declarations + relays("r1") + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("b", emitter("r1")+latest)
		w.must("START; CORDON NODE a;")
		w.kill("b")
		w.post("c", "in", row("x", 1))
		w.logDelay.Store(int64(4 * time.Second))
		elapse(unavailability + 2*time.Second)
		w.logDelay.Store(0)
		w.post("a", "in", row("x", 2))
		elapse(time.Minute)
		require.ElementsMatch(w, []string{row("x", 1), row("x", 2)}, w.take(), "%q", w.reported())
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
	for name, lose := range sweepNamed(map[string]func(*world) (back func()){
		"killed": func(w *world) func() {
			w.kill("b")
			return func() { w.start("b") }
		},
		"cut off": func(w *world) func() { return w.isolate("b") },
	}) {
		for how, between := range sweepNamed(map[string]time.Duration{"later": 30 * time.Second, "at once": 0}) {
			t.Run(name+" "+how, func(t *testing.T) {
				simulateWith(t, 1, 0, func(w *world) {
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

// The leader reaches both b and c, so neither is lost.
func TestChangeGivesUpNoRowBetweenTwoNodesThatAreApart(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		join := w.separate("b", "c")
		w.post("a", "in", row("x", 1))
		elapse(2 * unavailability)
		_, err := w.try(replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;"))
		require.ErrorIs(w, err, failure.CodeDrainTimeout)
		join()
		elapse(30 * time.Second)
		require.Equal(w, []string{row("x", 1)}, w.take())
	})
}

func TestRowsThatEndWithAMoveAreCounted(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.on("b", declarations+latest)
		w.must(relays("r1", "r2") + ingestor("config", acknowledged, "json", "latest", immediate) + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("c", strings.Replace(reader, "SKIP", "WAIT", 1)+emitter("r2"))
		w.must("START;")
		w.post("a", "in", row("x", 1))
		elapse(time.Second)
		w.must("ALTER DOMAIN SET PLACEMENT REQUIRE COLOCATION;")
		require.True(w, w.confirmed("a", "config", row("x", 100)))
		elapse(time.Second)
		require.Equal(w, []any{[]string{"b"}, 0, 1}, []any{[]string{w.scheduled("reader").Primary}, len(w.take()), w.lost()}, "%q", w.reported())
	})
}

func TestRowsThatALostNodeHasSentGoOn(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1") + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("a", emitter("r1"))
		w.must("ALTER RELAY r1 SET CAPACITY 1; START;")
		resume := w.stall()
		var sent []string
		for v := range 4 { // at the sink, in its queue, in the hands of the inlet, and in its queue
			sent = append(sent, row("x", v))
			w.post("b", "in", sent[v])
			elapse(time.Second)
		}
		w.kill("b")
		elapse(2 * unavailability)
		resume()
		elapse(time.Second)
		require.Equal(w, []any{sent, 0}, []any{w.take(), w.lost()})
	})
}

func TestStopDuringALossKeepsTheResultsOfState(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1", "r2") + ingestor("in", acknowledged, "json", "r1", immediate))
		w.on("b", sums("r1", "WIDTH 2 MESSAGES STEP 2 MESSAGES", "r2"))
		w.on("c", emitter("r2"))
		w.must("START;")
		w.kill("c")
		for v := range 5 {
			require.True(w, w.confirmed("a", "in", row("x", 1<<v)))
		}
		w.must("STOP; START;")
		require.True(w, w.confirmed("a", "in", row("x", 32)))
		elapse(time.Minute)
		require.Equal(w, []string{row("x", 3), row("x", 12), row("x", 48)}, w.take())
	})
}

func TestDrainThatTimesOutNamesANodeThatDoesNotAnswer(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		defer w.separate("b", "c")()
		w.post("a", "in", row("x", 1))
		elapse(time.Second)
		_, err := w.try(replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;"))
		for _, fault := range failure.Project(err) {
			require.Contains(w, fault.Hint, "node 'c' does not answer node 'b'", fault.Message)
		}
		require.ErrorIs(w, err, failure.CodeDrainTimeout)
	})
}

func TestRowsThatWaitForStateNameTheirRelay(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.on("b", declarations+latest+strings.Replace(latest, "latest", "second", 1))
		w.must(relays("r1", "r2") + ingestor("config", acknowledged, "json", "latest", immediate) + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("c", strings.Replace(reader, "REQUIRED SKIP", "REQUIRED WAIT USING MATERIALIZED STATE second REQUIRED WAIT", 1)+emitter("r2"))
		w.must("START;")
		w.post("a", "in", row("x", 1), row("x", 2), row("y", 3))
		elapse(time.Second)
		const waits = "junction 'reader' in domain 'd' on node 'c' has "
		require.Equal(w, []string{waits + "3 row(s) that wait for the state of relay 'latest'"}, w.troubles("c"))
		require.True(w, w.confirmed("a", "config", row("x", 100)))
		elapse(time.Second)
		require.Equal(w, []string{waits + "1 row(s) that wait for the state of relay 'latest'", waits + "2 row(s) that wait for the state of relay 'second'"}, w.troubles("c"))
		w.must("STOP;")
		require.Equal(w, []any{1, 3}, []any{len(w.troubles("c")), w.lost()})
		require.Contains(w, w.troubles("c")[0], waits+"dropped 3 row(s)")
	})
}
