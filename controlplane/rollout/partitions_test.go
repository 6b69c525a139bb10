package rollout_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/partition"
)

var (
	nodeCount      = flag.Int("nodes", 3, "the nodes of TestPartitionsSurviveFaults")
	partitionCount = flag.Int("partitions", 4, "the partitions of TestPartitionsSurviveFaults")
)

func partitioned(count int) string {
	return strings.Replace(declarations, "TTL 1m", fmt.Sprint("TTL 1h PARTITIONS ", count), 1)
}

// ownersOf lists the owner of each partition of a step.
func (w *world) ownersOf(name string, count int) (owners []string) {
	for number := range count {
		owners = append(owners, w.scheduled(partition.Part{Number: number, Count: count}.Name(name)).Primary)
	}
	return owners
}

// manyKeys returns a row of one value for each of twenty keys.
func manyKeys(value int) (rows []string) {
	for key := range 20 {
		rows = append(rows, row(fmt.Sprint("key", key), value))
	}
	return rows
}

// startTriples starts a deduplicator and a window of three rows behind a source that never repeats.
func (w *world) startTriples(partitions int) {
	w.must(partitioned(partitions) + relays("r1", "r2", "r3") + ingestor("in", unacknowledged, "json", "r1", immediate) + once +
		sums("r2", "WIDTH 3 MESSAGES STEP 3 MESSAGES", "r3") + emitter("r3") + "START;")
}

// requireNoAncestors requires that no disk has the state of a partition that was split.
func (w *world) requireNoAncestors() {
	for _, n := range w.nodes {
		places, err := n.store.Places("d")
		require.NoError(w, err)
		for _, place := range places {
			if place.Kind == "deduplicator" || place.Kind == "window processor" {
				require.Contains(w, w.stateful(), place.Name, n.name)
			}
		}
	}
}

func TestAPartitionMovesWithAllItsStepsAndTheirState(t *testing.T) {
	simulate(t, 1, func(w *world) {
		requireOwners := func(wanted ...string) {
			w.Helper()
			for _, name := range []string{"r1", "once", "r2", "sums", "r3"} {
				require.Equal(w, wanted, w.ownersOf(name, 6), name)
			}
		}
		w.startTriples(6)
		requireOwners("a", "b", "c", "a", "b", "c")
		w.post("a", "in", manyKeys(1)...)
		require.Contains(w, strings.Join(w.must(relocate("WINDOW PROCESSOR sums PARTITION 1", "c")), "\n"),
			"- kind=deduplicator name=once unit=partition:1 group=1 strategy=ignore reason=required owner=b moves=yes")
		requireOwners("a", "c", "c", "a", "b", "c")
		_, err := w.try(relocate("WINDOW PROCESSOR sums PARTITION 6", "c"))
		require.ErrorContains(w, err, "its numbers go from 0 to 5")

		w.post("b", "in", slices.Concat(manyKeys(1), manyKeys(10))...)
		w.must("DRAIN NODE c;")
		require.NotContains(w, w.ownersOf("sums", 6), "c")
		w.must("UNCORDON NODE c; REBALANCE;")
		require.ElementsMatch(w, []string{"a", "a", "b", "b", "c", "c"}, w.ownersOf("sums", 6))
		w.must("CREATE PLACEMENT near FROM sums TO sink REQUIRE COLOCATION;")
		requireOwners(slices.Repeat([]string{w.scheduled("sink").Primary}, 6)...)

		w.post("c", "in", slices.Concat(manyKeys(10), manyKeys(100))...)
		elapse(time.Second)
		require.ElementsMatch(w, manyKeys(111), w.take())
		require.Zero(w, w.lost())
	})
}

func TestASplitKeepsTheStateOfEveryKey(t *testing.T) {
	for _, replicas := range sweep([]uint32{1, 0}) {
		simulateWith(t, 1, replicas, func(w *world) {
			w.startTriples(1)
			w.post("a", "in", manyKeys(1)...)
			w.must("ALTER BRANCH by_k SET PARTITIONS 3;")
			require.ElementsMatch(w, names, w.ownersOf("sums", 3))
			w.post("b", "in", slices.Concat(manyKeys(1), manyKeys(10))...)
			for _, count := range []int{1, 4} {
				_, err := w.try(fmt.Sprintf("ALTER BRANCH by_k SET PARTITIONS %d;", count))
				require.ErrorIs(w, err, failure.CodePartitionsNotMultiple)
			}
			_, err := w.try("BEGIN; ALTER BRANCH by_k SET PARTITIONS 6; CREATE VHOST other example.com; COMMIT;")
			require.ErrorContains(w, err, "cannot be split while vhost 'other' changes")
			_, _ = w.try("REVERT;")
			w.must("STOP; ALTER BRANCH by_k SET PARTITIONS 6; START;")
			w.post("c", "in", slices.Concat(manyKeys(1), manyKeys(10), manyKeys(100))...)
			elapse(2 * time.Second)
			require.ElementsMatch(w, manyKeys(111), w.take())
			require.Zero(w, w.lost())
			require.Empty(w, w.reported())
			w.requireNoAncestors()
		})
	}
}

func TestANodeThatStopsWaitsForTheHeirsOfItsState(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		w.must("CORDON NODE b;")
		w.startTriples(1)
		w.must("UNCORDON NODE b;" + relocate("WINDOW PROCESSOR sums", "b") + "CORDON NODE b;")
		w.post("a", "in", slices.Concat(manyKeys(1), manyKeys(10))...)
		var answer func() ([]string, error)
		_, release := w.catch(met, only("c"), func() { answer = w.meanwhile("ALTER BRANCH by_k SET PARTITIONS 2;") })
		time.AfterFunc(2*time.Second, release)
		w.mark("b", terminating)
		require.False(w, w.depart("b", drainTimeout).Failed)
		w.kill("b")
		_, _ = answer()
		elapse(failover)
		w.post("a", "in", manyKeys(100)...)
		elapse(time.Second)
		require.ElementsMatch(w, manyKeys(111), w.take())
	})
}

// The faults and the judge are those of TestStateSurvivesFaults.
func TestPartitionsSurviveFaults(t *testing.T) {
	defer func(three []string) { names = three }(names)
	names = strings.Split("abcdefghijklmnopqrstuvwxyz"[:*nodeCount], "")
	eachSeed(t, func(w *world, dice *rand.Rand) {
		w.partitions = *partitionCount
		defer startJudged(w, time.Second)()
		for _, fault := range sweep(dice.Perm(4)) {
			w.recover()
			w.strike([]string{"kill", "wipe", "cut", "terminate"}[fault], names[dice.IntN(len(names))], outage(dice))
		}
		w.recover()
		w.must("REBALANCE;")
	})
}

// A seed splits twice. Any twelve seeds in a row bring each fault to each point.
func TestSplitsSurviveFaults(t *testing.T) {
	eachSeedJudged(t, func(w *world, seed int, dice *rand.Rand) {
		for i, count := range sweep([]int{2, 4}) {
			time.Sleep(5 * time.Second)
			parent, split := w.scheduled(w.stateful()[0]), fmt.Sprintf("ALTER BRANCH by_k SET PARTITIONS %d;", count)
			var answer func() ([]string, error)
			at := []point{unrecorded, recorded, met, met}[(seed+i)%4]
			_, release := w.catch(at, anybody, func() { answer = w.meanwhile(split) })
			if (seed+i)%4 == 3 { // some heirs have holders
				release()
				time.Sleep(time.Duration(dice.Int64N(int64(40 * time.Millisecond))))
			}
			away := outage(dice)
			time.AfterFunc(time.Duration(dice.Int64N(int64(away))), release)
			w.Log(at)
			w.strike([]string{"kill", "wipe", "cut"}[(seed+i)%3], []string{parent.Primary, parent.Replicas[0], w.leader.name}[dice.IntN(3)], away)
			_, _ = answer()
			w.recover()
			w.must(split)
			w.recover()
			w.requireNoAncestors()
		}
	})
}
