package rollout_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/store/nodestate"
)

const once = "CREATE DEDUPLICATOR once FROM r1 DEDUPLICATE ON input.v MAX TIME 1d BRANCHED BY by_k TO r2 INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;"

// startCounting runs a deduplicator and a window of three rows on b with their replicas on c, and gives them two rows.
func startCounting(w *world) {
	w.on("a", declarations+relays("r1", "r2", "r3")+ingestor("in", acknowledged, "json", "r1", immediate)+emitter("r3"))
	w.must("CORDON NODE a; CORDON NODE c;" + once + sums("r2", "WIDTH 3 MESSAGES STEP 3 MESSAGES", "r3"))
	w.must("UNCORDON NODE a; UNCORDON NODE c; START;")
	require.True(w, w.confirmed("a", "in", row("x", 1)) && w.confirmed("a", "in", row("x", 2)))
}

// requireCounted requires that those rows are still known to both steps.
func requireCounted(w *world) {
	w.Helper()
	require.True(w, w.confirmed("a", "in", row("x", 2)) && w.confirmed("a", "in", row("x", 4)))
	elapse(time.Second)
	require.Equal(w, []string{row("x", 7)}, w.take())
	require.Zero(w, w.lost())
}

// requireCopies requires that the owner and the replicas of a step hold it at one position, and no other running node does.
func (w *world) requireCopies(name string) {
	w.Helper()
	entry := w.scheduled(name)
	wanted := slices.Sorted(slices.Values(append([]string{entry.Primary}, entry.Replicas...)))
	require.Len(w, wanted, 1+int(w.replicas))
	require.Equal(w, wanted, w.machine.View().Holders("d", entry.Key))
	place := nodestate.Place{Domain: "d", Kind: strings.ToLower(entry.Key.Kind.Text()), Name: name}
	owned, err := w.nodes[entry.Primary].store.Copy(place)
	require.NoError(w, err)
	require.NotNil(w, owned)
	for _, n := range w.nodes {
		if n.store == nil {
			continue
		}
		found, err := n.store.Copy(place)
		require.NoError(w, err)
		if slices.Contains(wanted, n.name) {
			require.Equal(w, owned, found, n.name)
		} else {
			require.Nil(w, found, n.name)
		}
	}
}

func (w *world) wipe(name string) {
	w.kill(name)
	w.disks[name] = vfs.NewCrashableMem()
	w.start(name)
}

const failover = unavailability + 2*time.Second

func TestStateGoesOnWithoutItsOwner(t *testing.T) {
	for name, fault := range sweepNamed(map[string]func(*world){
		"killed":  func(w *world) { w.kill("b"); elapse(failover) },
		"wiped":   func(w *world) { w.wipe("b"); elapse(time.Second) },
		"cut off": func(w *world) { heal := w.isolate("b"); elapse(failover); heal(); elapse(failover) },
		"killed while the domain is stopped": func(w *world) {
			w.must("STOP;")
			w.kill("b")
			elapse(failover)
			w.requireCopies("sums")
			w.must("START;")
		},
		"killed, and then its successor": func(w *world) {
			w.must("CORDON NODE a;")
			w.kill("b")
			elapse(failover)
			w.start("b")
			elapse(time.Second)
			w.kill("c")
			elapse(failover)
		},
	}) {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				startCounting(w)
				fault(w)
				requireCounted(w)
				elapse(2 * time.Second)
				w.requireCopies("once")
				w.requireCopies("sums")
			})
		})
	}
}

func TestAnIdleStateIsCopiedAgainUnasked(t *testing.T) {
	for _, statements := range sweep([]string{"", "STOP;"}) {
		simulate(t, 1, func(w *world) {
			startCounting(w)
			w.must(statements)
			elapse(2 * time.Second)
			w.wipe(w.scheduled("sums").Replicas[0])
			if w.leader.store == nil {
				w.elect("b")
			}
			elapse(2 * time.Second)
			w.requireCopies("sums")
		})
	}
}

func TestNothingIsAcknowledgedWithOneCopy(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must("CORDON NODE a; CORDON NODE c;" + declarations + relays("r1", "r2") + sums("r1", "WIDTH 3 MESSAGES STEP 3 MESSAGES", "r2"))
		w.must(ingestor("in", acknowledged, "json", "r1", immediate) + "START;")
		replica, spare := w.scheduled("sums").Replicas[0], "c"
		if replica == spare {
			spare = "a"
		}
		w.elect(spare)
		elapse(time.Second)
		tasks := w.nodes["b"].app.Domain("d").Snapshot().Tasks
		w.Cut("b", replica) // the leader still reaches both
		attempt, admitted := w.offer("b", "in", row("x", 1))
		require.True(w, admitted)
		began := time.Now()
		settled, _ := attempt.Wait(w.Context(), failover)
		require.True(w, settled)
		require.InDelta(w, unavailability, time.Since(began), float64(time.Second))
		require.NoError(w, attempt.Err(0), "a silent replica fails no write")
		require.Equal(w, []string{spare}, w.scheduled("sums").Replicas)
		w.Heal("b", replica)
		elapse(2 * time.Second)
		require.True(w, slices.Equal(tasks, w.nodes["b"].app.Domain("d").Snapshot().Tasks), "a task was exchanged")
		w.requireCopies("sums")
	})
}

// withoutHolders loses the owner and the replica of the window, which a takes over.
func withoutHolders(w *world) {
	w.must(declarations + relays("r1", "r2", "r3") + ingestor("in", acknowledged, "json", "r2", immediate))
	w.on("a", emitter("r3"))
	w.must("CORDON NODE a;" + sums("r2", "WIDTH 3 MESSAGES STEP 3 MESSAGES", "r3") + "UNCORDON NODE a; START;")
	require.True(w, w.confirmed("a", "in", row("x", 1)) && w.confirmed("a", "in", row("x", 2)))
	w.loseHolders("sums")
}

func (w *world) loseHolders(name string) {
	entry := w.scheduled(name)
	require.ElementsMatch(w, []string{"b", "c"}, append(entry.Replicas, entry.Primary))
	w.kill(entry.Primary)
	elapse(unavailability / 2)
	w.wipe(entry.Replicas[0])
	elapse(2 * failover)
}

func TestAStepWaitsForTheLastHolderOfItsState(t *testing.T) {
	simulate(t, 1, func(w *world) {
		withoutHolders(w)
		owner, lost := w.scheduled("sums").Primary, "b"
		if w.nodes[lost].store != nil {
			lost = "c"
		}
		waits := fmt.Sprintf("the saved state of window processor 'sums' in domain 'd' waits for node '%s'", lost)
		require.Equal(w, []string{fmt.Sprintf("window processor 'sums' in domain 'd' on node '%s' takes no rows (state_unavailable): %s", owner, waits)}, w.troubles(owner))
		require.Contains(w, w.reported(), owner+": warning in domain 'd': "+waits)
		attempt, admitted := w.offer("a", "in", row("x", 4))
		require.True(w, admitted)
		elapse(time.Second)
		require.Empty(w, w.take())

		w.start(lost)
		elapse(10 * time.Second)
		require.NoError(w, attempt.Err(0))
		require.Equal(w, []string{row("x", 7)}, w.take())
		require.Empty(w, w.troubles(owner))
	})
}

func TestAStepThatWaitsForItsStateCanBeChanged(t *testing.T) {
	for _, change := range sweep([]string{"DROP WINDOW PROCESSOR sums;", "STOP;", "STOP; START;", replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;")}) {
		simulate(t, 1, func(w *world) {
			withoutHolders(w)
			attempt, _ := w.offer("a", "in", row("x", 4))
			elapse(time.Second)
			began := time.Now()
			w.must(change)
			require.Less(w, time.Since(began), time.Second, change)
			settled, _ := attempt.Wait(w.Context(), time.Second)
			require.True(w, settled, change)
			require.Error(w, attempt.Err(0), change)
		})
	}
}

func TestAwaitedRowsAreNotShownAsNone(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must("CORDON NODE a;" + declarations + latest + ingestor("in", acknowledged, "json", "latest", immediate) + "UNCORDON NODE a; START;")
		require.True(w, w.confirmed("a", "in", row("x", 1)))
		shown := func() (int, error) {
			_, keys, err := w.nodes[w.scheduled("latest").Primary].app.Domain("d").Snapshot().State("latest")
			return len(keys), err
		}
		lost := w.scheduled("latest").Primary
		w.loseHolders("latest")
		_, err := shown()
		require.ErrorIs(w, err, failure.CodeStateUnavailable)

		w.start(lost)
		elapse(10 * time.Second)
		rows, err := shown()
		require.NoError(w, err)
		require.Equal(w, 1, rows)
	})
}

func TestTheReplicaOfAMaterializedRelayGetsNothingButItsState(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.on("b", declarations+latest+ingestor("config", acknowledged, "json", "latest", immediate))
		w.must("START;")
		require.True(w, w.confirmed("b", "config", row("x", 100)))
		elapse(time.Minute)
		w.requireCopies("latest")
		owner, replica := w.nodes["b"].store, w.nodes[w.scheduled("latest").Replicas[0]].store
		places, err := owner.Places("d")
		require.NoError(w, err)
		copied := map[string]bool{}
		for _, place := range places {
			owned, err := owner.Read(place, 0)
			require.NoError(w, err)
			held, err := replica.Read(place, 0)
			require.NoError(w, err)
			copied[place.Kind] = reflect.DeepEqual(owned, held)
		}
		require.Equal(w, map[string]bool{"relay": true, nodestate.KindBranch: false, "summaries": false}, copied)
	})
}

func TestMaterializedRowsGoOnWithoutTheirOwner(t *testing.T) {
	for _, readerOn := range sweep(names) {
		simulate(t, 1, func(w *world) {
			startState(w)
			w.on(readerOn, reader)
			require.True(w, w.confirmed("a", "config", row("y", 200)))
			w.kill("b")
			elapse(failover)
			require.True(w, w.confirmed("a", "in", row("x", 1)) && w.confirmed("c", "in", row("y", 2)))
			require.True(w, w.confirmed("a", "config", row("x", 300)) && w.confirmed("a", "in", row("x", 3)))
			require.Equal(w, []string{row("x", 101), row("y", 202), row("x", 303)}, w.take())
			w.requireCopies("latest")
		})
	}
}

func TestAWriteDoesNotGrowWithTheState(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.on("b", declarations+relays("r1", "r2")+ingestor("in", acknowledged, "json", "r1", immediate)+sums("r1", "WIDTH 1h DURATION STEP 1h DURATION", "r2"))
		w.must("START;")
		cost := func() int64 {
			before := w.written.Load()
			for range 20 {
				require.True(w, w.confirmed("b", "in", row("x", 1)))
			}
			return w.written.Load() - before
		}
		cost()
		small := cost()
		for block := range 200 {
			attempt, _ := w.offer("b", "in", slices.Repeat([]string{row(fmt.Sprint(block), 1)}, 100)...)
			settled, _ := attempt.Wait(w.Context(), time.Minute)
			require.True(w, settled)
		}
		require.InEpsilon(w, small, cost(), 0.25)
	})
}

func TestAnIdleStateCostsNoTraffic(t *testing.T) {
	traffic := func(replicas uint32) (bytes int64) {
		simulateWith(t, 1, replicas, func(w *world) {
			startCounting(w)
			elapse(5 * time.Second)
			before := w.written.Load()
			elapse(10 * time.Second)
			bytes = w.written.Load() - before
		})
		return bytes
	}
	require.InEpsilon(t, traffic(0), traffic(2), 0.05)
}

// The keys of the branches make the state larger than one request may be.
func TestALargeStateTravelsInPieces(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.on("b", declarations+relays("r1", "r2")+ingestor("in", acknowledged, "json", "r1", immediate)+sums("r1", "WIDTH 2 MESSAGES STEP 2 MESSAGES", "r2"))
		w.on("a", emitter("r2"))
		w.must("START;")
		key := func(n int) string { return strings.Repeat(fmt.Sprint(n%10), 100_000+n) }
		for n := range 100 {
			require.True(w, w.confirmed("b", "in", row(key(n), n)))
		}
		w.wipe("b")
		elapse(10 * time.Second)
		require.True(w, w.confirmed("b", "in", row(key(0), 1000)) && w.confirmed("b", "in", row(key(99), 1000)))
		elapse(time.Second)
		require.True(w, slices.Equal([]string{row(key(0), 1000), row(key(99), 1099)}, w.take()))
	})
}
