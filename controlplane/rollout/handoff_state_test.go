package rollout_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
)

// startKeysAndSums runs an endpoint, a deduplicator on b, windows of five rows on c and a sink on a.
func startKeysAndSums(w *world, mode string) {
	w.must(declarations + relays("r1", "r2", "r3") + ingestor("in", mode, "json", "r1", immediate))
	w.on("b", "CREATE DEDUPLICATOR once FROM r1 DEDUPLICATE ON input.v MAX TIME 1h BRANCHED BY by_k TO r2 INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;")
	w.on("c", sums("r2", "WIDTH 5 MESSAGES STEP 5 MESSAGES", "r3"))
	w.on("a", emitter("r3"))
	w.must("START;")
}

func (w *world) holdersOf(step string) []string {
	return slices.Sorted(slices.Values(w.machine.View().Holders("d", w.scheduled(step).Key)))
}

// postWithRepeats is postPatiently, and each record is followed by the first one of its branch. It returns the sums to expect.
func (w *world) postWithRepeats() (end func() []string) {
	ended := w.load(func(node, record string) bool {
		for _, record := range []string{record, row(node, 0)} {
			attempt, admitted := w.patiently(node, "in", record)
			if admitted && attempt != nil {
				settled, _ := attempt.Wait(w.Context(), time.Minute)
				admitted = settled && attempt.Err(0) == nil
			}
			if !admitted {
				w.Errorf("%s has failed", record)
			}
		}
		return true
	})
	return func() (results []string) {
		sent := ended()
		for _, name := range names {
			for first := 0; first+5 <= len(withKey(sent, name)); first += 5 {
				results = append(results, row(name, 5*first+10))
			}
		}
		return results
	}
}

func TestStateMovesWithItsStep(t *testing.T) {
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		for _, replicas := range sweep([]uint32{1, 0}) {
			t.Run(fmt.Sprint(seed, " with ", replicas), func(t *testing.T) {
				simulateWith(t, seed, replicas, func(w *world) {
					random := rand.New(rand.NewPCG(seed, 0))
					startKeysAndSums(w, []string{acknowledged, unacknowledged}[(seed+uint64(replicas))%2])
					end := w.postWithRepeats()
					for round := range times(6, 12) {
						elapse(time.Duration(random.IntN(400)) * time.Millisecond)
						node, before := names[random.IntN(3)], w.tasks()
						w.must([]string{
							relocate("DEDUPLICATOR once", node), relocate("WINDOW PROCESSOR sums", node), relocate("FROM RELAY r1 TO RELAY r3", node), "REBALANCE;",
							"DRAIN NODE " + node + "; UNCORDON NODE " + node + ";",
							"CREATE PLACEMENT near FROM once TO sums REQUIRE COLOCATION; DROP PLACEMENT near;",
						}[round%6])
						for at, task := range w.tasks() {
							require.True(w, before[at] == nil || before[at] == task, "%s has restarted in round %d", at, round)
						}
					}
					want := end()
					w.must("STOP;")
					require.ElementsMatch(w, want, w.take(), "%q", w.reported())
					require.Empty(w, w.reported())
					require.Zero(w, w.scheduled("once").Failovers+w.scheduled("sums").Failovers)
				})
			})
		}
	}
}

func TestDrainPromotesTheReplicaAndAnyOtherDestinationFetches(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startKeysAndSums(w, acknowledged)
		count := func(v int) {
			w.Helper()
			require.True(w, w.confirmed("a", "in", row("x", v)))
			require.True(w, w.confirmed("c", "in", row("x", 1)))
		}
		count(1)
		replica := w.scheduled("once").Replicas[0]
		other := map[string]string{"a": "c", "c": "a"}[replica]
		require.Equal(w, "- kind=deduplicator name=once from=b to="+replica+" replicas=b promoted_replica=yes", w.must("DRAIN NODE b;")[2])
		count(2)
		require.Regexp(w, "owner="+replica+" moves=yes replicas="+replica+" promoted_replica=no$", w.must(relocate("DEDUPLICATOR once", other))[4])
		require.Equal(w, []string{"a", "c"}, w.holdersOf("once"), "the answer waits for the copies")
		count(4)

		w.must("STOP; UNCORDON NODE b;" + relocate("DEDUPLICATOR once, WINDOW PROCESSOR sums", "b"))
		elapse(time.Second)
		require.Contains(w, w.holdersOf("sums"), "b", "the state of a stopped domain moves too")
		w.must("START;")
		count(8)
		count(16)
		elapse(time.Second)
		require.Equal(w, []string{row("x", 31)}, w.take())
	})
}

func TestMaterializedRelayMovesWithItsRows(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startState(w)
		w.on("c", strings.Replace(reader, "SKIP", "WAIT", 1))
		require.True(w, w.confirmed("b", "config", row("y", 7)))
		for i, to := range []string{"a", "c", "b", "a"} {
			before := w.tasks()["c reader"]
			w.must(relocate("RELAY latest", to))
			require.True(w, w.confirmed("b", "in", row("x", 1)))
			require.True(w, w.confirmed(names[i%3], "config", row("x", 100*(i+2))))
			require.True(w, w.confirmed("a", "in", row("x", 2)))
			require.Equal(w, []string{row("x", 100*(i+1)+1), row("x", 100*(i+2)+2)}, w.take(), to)
			require.Same(w, before, w.tasks()["c reader"])
		}
		// This node has no copy but what it gets from the present owner.
		w.must(relocate("JUNCTION reader", "b"))
		require.True(w, w.confirmed("a", "in", row("y", 1)))
		require.Equal(w, []string{row("y", 8)}, w.take())
	})
}

func TestStoppingNodeIsReplacedAsAReplica(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startKeysAndSums(w, acknowledged)
		end := w.postWithRepeats()
		elapse(time.Second)
		w.must(relocate("WINDOW PROCESSOR sums", "b") + relocate("WINDOW PROCESSOR sums", "c"))
		require.Equal(w, []string{"b", "c"}, w.holdersOf("sums"))
		window := w.tasks()["c sums"]
		require.False(w, w.depart("b", time.Minute).Failed)
		require.False(w, w.machine.View().Holds("b"))
		require.Equal(w, [][]string{{"a", "c"}, {"a", "c"}}, [][]string{w.holdersOf("once"), w.holdersOf("sums")})
		require.Same(w, window, w.tasks()["c sums"], "another replica is no reason for a restart")
		want := end()
		w.terminate("b")
		w.mark("b", cluster.Gone)
		w.must("STOP;")
		require.ElementsMatch(w, want, w.take())
	})
}

// After the record every fault is a failover: the former owner is a holder until its successor has replaced it.
func TestNodeThatDiesDuringAMoveTakesNoStateWithIt(t *testing.T) {
	for _, victim := range sweep([]string{"b", "c"}) {
		for _, after := range moments(13*time.Millisecond, 150*time.Millisecond) {
			simulate(t, 1, func(w *world) {
				startKeysAndSums(w, acknowledged)
				w.must(relocate("DEDUPLICATOR once, WINDOW PROCESSOR sums", "a") + relocate("DEDUPLICATOR once, WINDOW PROCESSOR sums", "b"))
				require.True(w, w.confirmed("a", "in", row("x", 1)) && w.confirmed("a", "in", row("x", 2)))
				wait := w.meanwhile(relocate("DEDUPLICATOR once, WINDOW PROCESSOR sums", "c"))
				elapse(after)
				w.kill(victim)
				_, _ = wait() // It fails if the destination has died before the record.
				elapse(unavailability + 3*time.Second)
				for _, v := range []int{1, 2, 4, 8, 16} {
					require.True(w, w.confirmed("a", "in", row("x", v)), "%s after %s: %q", victim, after, w.reported())
				}
				elapse(time.Second)
				require.Equal(w, []string{row("x", 31)}, w.take(), "%s after %s: %q", victim, after, w.reported())
			})
		}
	}
}
