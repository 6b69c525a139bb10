package rollout_test

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

var (
	firstSeed = flag.Uint64("first", 1, "the first seed of the changes")
	seedCount = flag.Uint64("seeds", 1, "how many seeds of changes run")
)

func eachSeed(t *testing.T, test func(*world, *rand.Rand)) {
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			simulate(t, seed, func(w *world) { test(w, rand.New(rand.NewPCG(seed, 0))) })
		})
	}
}

// startChain runs an endpoint, junctions on b and c, and a sink on a.
func startChain(w *world, mode string) {
	w.must(declarations + relays("r1", "r2", "r3") + ingestor("in", mode, "json", "r1", immediate))
	w.on("b", junction("one", "r1", "r2", "EACH 300ms MAX BATCH SIZE 1MiB"))
	w.on("c", junction("two", "r2", "r3", immediate))
	w.on("a", emitter("r3"))
	w.must("START;")
}

// load posts numbered records to every node until it is ended, and then returns those that send took.
func (w *world) load(send func(node, record string) bool) (end func() []string) {
	ctx, cancel := context.WithCancel(w.Context())
	var posting sync.WaitGroup
	taken := make([][]string, len(names))
	for i, name := range names {
		posting.Go(func() {
			for v := 0; ctx.Err() == nil; v++ {
				if record := row(name, v); send(name, record) {
					taken[i] = append(taken[i], record)
				}
				time.Sleep(70 * time.Millisecond)
			}
		})
	}
	return func() []string {
		cancel()
		posting.Wait()
		return slices.Concat(taken...)
	}
}

func replaced(statement string) string { return "CREATE OR REPLACE " + statement[len("CREATE "):] }

// changes are those of every level, and may come in any order.
func changes(round int) []string {
	return []string{
		fmt.Sprintf("ALTER RELAY r2 SET CAPACITY %d;", 1+round%3),
		replaced(junction("one", fmt.Sprintf("r1 FILTER WHERE input.v > -%d", round+1), "r2", immediate)),
		relays("side") + junction("sibling", "r2", "side", slowly) + "DROP JUNCTION sibling; DROP RELAY side;",
		"CREATE PLACEMENT near FROM one TO two REQUIRE COLOCATION; DROP PLACEMENT near;",
		fmt.Sprintf(`CREATE OR REPLACE JUNCTION two FROM r2 BRANCHED BY by_k
    TO r3 INHERIT ALL WHERE input.v %% %[1]d = 0 FLUSH IMMEDIATE ON MESSAGE ERROR LOG
    TO r3 INHERIT ALL WHERE input.v %% %[1]d != 0 FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`, 2+round),
		replaced(fmt.Sprintf("CREATE BRANCH by_k SCHEMA key TTL %dm;", 2+round)),
		"STOP; START;",
	}
}

// No source delivers these records again, so every drain has to cross the nodes.
func TestChangesLoseAndRepeatNothing(t *testing.T) {
	eachSeed(t, func(w *world, random *rand.Rand) {
		startChain(w, unacknowledged)
		end := w.load(func(node, record string) bool {
			_, admitted := w.offer(node, "in", record)
			return admitted
		})
		for round := range times(7, 14) {
			elapse(time.Duration(random.IntN(400)) * time.Millisecond)
			a, b := names[random.IntN(3)], names[random.IntN(3)]
			time.AfterFunc(time.Duration(random.IntN(60))*time.Millisecond, func() { w.Reset(a, b) })
			list := changes(round)
			w.must(list[(round+int(random.Uint32N(2)))%len(list)])
			if random.IntN(4) == 0 {
				w.elect(names[random.IntN(3)])
			}
		}
		sent := end()
		w.must("STOP;")
		require.ElementsMatch(w, sent, w.take(), "%q", w.reported())
		require.Zero(w, w.mismatches.Load(), "nodes that make the same change name the same phases")
	})
}

func TestFailoversLoseNothingThatWasConfirmed(t *testing.T) {
	eachSeed(t, func(w *world, random *rand.Rand) {
		startChain(w, acknowledged)
		end := w.load(func(node, record string) bool { return w.confirmed(node, "in", record) })
		for round := range times(1, 3) {
			elapse(time.Duration(random.IntN(1000)) * time.Millisecond)
			victim := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == w.leader.name })[random.IntN(2)]
			back := func() { w.start(victim) }
			if random.IntN(2) == 0 {
				back = w.isolate(victim)
			} else {
				w.kill(victim)
			}
			if random.IntN(2) == 0 {
				_, err := w.try(changes(round)[random.IntN(2)])
				require.NoError(w, err)
			}
			elapse(time.Duration(random.IntN(4)*random.IntN(12)) * time.Second)
			back()
			elapse(30 * time.Second)
			for _, name := range names {
				require.True(w, w.nodes[name].current.Load(), name)
				require.True(w, w.confirmed(name, "in", row("after", round)), "%s after %s: %q", name, victim, w.reported())
			}
			w.elect(names[random.IntN(3)])
		}
		confirmed := end()
		require.Subset(w, w.take(), confirmed)
	})
}

func TestOwnerStaysWhileItComesBackInTime(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		w.kill("b")
		elapse(unavailability - 2*time.Second)
		w.start("b")
		elapse(time.Minute)
		require.Equal(w, "b", w.scheduled("one").Primary)
		require.True(w, w.confirmed("b", "in", row("x", 1)))
	})
}

func TestFailoverDoesNotWaitForAStalledSink(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		resume := w.stall()
		for v := range 3 {
			w.post("a", "in", row("x", v))
			elapse(time.Second)
		}
		w.kill("b")
		elapse(unavailability + time.Second)
		require.Equal(w, []any{uint64(1), []string{"a", "c"}}, []any{w.scheduled("one").Failovers, w.scheduled("in").Listeners})
		w.post("c", "in", row("x", 3))
		resume()
		elapse(time.Second)
		require.Equal(w, []string{row("x", 0), row("x", 1), row("x", 2), row("x", 3)}, w.take())
	})
}

func TestDrainThatTimesOutNamesTheSinkAndResumesEveryNode(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		resume := w.stall()
		w.post("b", "in", row("x", 1))
		_, err := w.try(replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;"))
		require.ErrorIs(w, err, failure.CodeDrainTimeout)
		require.ErrorContains(w, err, "emitter 'sink'")
		resume()
		for _, name := range names {
			w.post(name, "in", row(name, 2))
		}
		elapse(time.Second)
		require.Len(w, w.take(), 4)
	})
}

func TestNextLeaderEndsThePauseOfTheFormer(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		resume := w.stall()
		w.post("b", "in", row("x", 1))
		var asking sync.WaitGroup
		asking.Go(func() { _, _ = w.try(replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;")) })
		elapse(time.Second)
		heal := w.isolate("a") // so it releases nothing
		w.elect("b")
		heal()
		resume()
		asking.Wait()
		elapse(3 * time.Second)
		require.Empty(w, w.machine.View().Unfinished())
		w.post("c", "in", row("x", 2))
		elapse(time.Second)
		require.Equal(w, []string{row("x", 1), row("x", 2)}, w.take())
	})
}

func TestDomainsRunWithoutALeader(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		w.resign()
		elapse(5 * time.Minute)
		require.True(w, w.confirmed("c", "in", row("x", 1)))
	})
}

func TestLostNodeCatchesUpWithWhatItMissed(t *testing.T) {
	for missed, runs := range sweepNamed(map[string]bool{"STOP; START;": true, "STOP;": false, "STOP; DROP DOMAIN d;": false, "STOP; DROP DOMAIN d; CREATE DOMAIN d;": false}) {
		simulate(t, 1, func(w *world) {
			startChain(w, acknowledged)
			heal := w.isolate("c")
			w.must(missed)
			elapse(5 * time.Minute)
			heal()
			elapse(time.Minute)
			_, listens := w.nodes["c"].sources.Load("in")
			require.Equal(w, []bool{runs, runs}, []bool{listens, w.confirmed("c", "in", row("x", 1))}, missed)
		})
	}
}

func TestColocationGoesToTheStateAndJoinsStates(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startWindows(w, "json", "WIDTH 2 MESSAGES STEP 2 MESSAGES")
		w.post("a", "in", row("x", 1))
		w.must("ALTER DOMAIN SET PLACEMENT REQUIRE COLOCATION;")
		require.Equal(w, []string{"c", "c"}, []string{w.scheduled("slow").Primary, w.scheduled("sink").Primary})
		w.post("b", "in", row("x", 2))
		elapse(5 * time.Second)
		require.Equal(w, []string{row("x", 3)}, w.take())

		w.must("ALTER DOMAIN SET PLACEMENT NEUTRAL;")
		w.on("b", latest)
		w.post("a", "in", row("x", 10))
		elapse(5 * time.Second)
		w.must("CORDON NODE c; ALTER DOMAIN SET PLACEMENT REQUIRE COLOCATION;")
		require.Equal(w, []any{"b b", []string{"c"}}, []any{w.owners("sums", "latest"), w.scheduled("sums").Replicas})
		w.post("b", "in", row("x", 20))
		elapse(5 * time.Second)
		require.Equal(w, []string{row("x", 30)}, w.take())
	})
}

// A COMMIT holds the placements of all its steps. Its later steps must not bring a lost owner back.
func TestCommitGoesOnAfterAFailover(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		w.must("BEGIN;" + replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;") + "STOP; START;" + relays("r4") + junction("three", "r3", "r4", immediate))
		w.kill("b")
		w.must("COMMIT;")
		for _, name := range []string{"one", "r1", "r2", "three", "r4"} {
			require.NotEqual(w, "b", w.scheduled(name).Primary, name)
		}
		w.post("c", "in", row("x", 1))
		elapse(time.Second)
		require.Equal(w, []string{row("x", 1)}, w.take())
	})
}
