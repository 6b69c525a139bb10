package rollout_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// stored returns the bytes that all disks have of the deduplicators and windows.
func (w *world) stored() (bytes int64) {
	for _, n := range w.nodes {
		places, err := n.store.Places("d")
		require.NoError(w, err)
		for _, place := range places {
			for offset, more := uint64(0), slices.Contains(w.stateful(), place.Name); more; {
				piece, err := n.store.Read(place, offset)
				require.NoError(w, err)
				for _, section := range piece.Sections {
					bytes += int64(len(section.Bytes))
				}
				offset, more = offset+uint64(len(piece.Sections)), piece.More
			}
		}
	}
	return bytes
}

// The domain is stopped, so the heirs keep what they were given.
func TestASplitStoresAStateOnceAndFetchesItOnceForEachNode(t *testing.T) {
	wide := func(value int) (rows []string) {
		for key := range 100 {
			rows = append(rows, row(fmt.Sprint(key, strings.Repeat("k", 4000)), value))
		}
		return rows
	}
	simulateWith(t, 1, 0, func(w *world) {
		w.startTriples(1)
		w.post("a", "in", slices.Concat(wide(1), wide(10))...)
		w.must("STOP;")
		whole, before := w.stored(), w.read.Load()
		w.must("ALTER BRANCH by_k SET PARTITIONS 12;")
		require.Less(w, w.stored(), whole*3/2)
		require.Less(w, w.read.Load()-before, 3*whole, "two nodes fetch it")
		w.must("START;")
		w.post("b", "in", slices.Concat(wide(10), wide(100))...)
		elapse(time.Second)
		require.ElementsMatch(w, wide(111), w.take())
	})
}

// Each state has several writes, of which later ones end or replace rows of earlier ones.
func TestASplitBringsBackNothingThatHasEnded(t *testing.T) {
	const split = "ALTER BRANCH by_k SET PARTITIONS 3;"
	saved := func(w *world, ingestor string, rows []string) {
		w.post("a", ingestor, rows...)
		elapse(3 * time.Second)
	}
	t.Run("aligned windows", func(t *testing.T) {
		at := func(v int, after time.Duration) (rows []string) {
			for key := range 20 {
				rows = append(rows, strings.Replace(dated(v, after), `"x"`, fmt.Sprintf(`"key%d"`, key), 1))
			}
			return rows
		}
		simulate(t, 1, func(w *world) {
			w.must(partitioned(1) + relays("r1", "r2") + ingestor("in", unacknowledged, byField, "r1", immediate) +
				sums("r1", minutes+" LATENESS 2m", "r2") + emitter("r2") + "START;")
			saved(w, "in", slices.Concat(at(1, 10*time.Second), at(10, 130*time.Second)))
			saved(w, "in", at(100, 190*time.Second))
			require.ElementsMatch(w, manyKeys(1), w.take())
			saved(w, "in", at(1000, 80*time.Second)) // It opens a window before those that are open.
			w.must(split)
			saved(w, "in", at(0, time.Hour))
			require.ElementsMatch(w, slices.Concat(manyKeys(1000), manyKeys(10), manyKeys(100)), w.take())
		})
	})
	t.Run("windows of rows", func(t *testing.T) {
		simulate(t, 1, func(w *world) {
			w.startTriples(1)
			saved(w, "in", slices.Concat(manyKeys(1), manyKeys(2)))
			saved(w, "in", slices.Concat(manyKeys(4), manyKeys(10)))
			w.must(split)
			saved(w, "in", slices.Concat(manyKeys(1), manyKeys(20), manyKeys(40)))
			require.ElementsMatch(w, slices.Concat(manyKeys(7), manyKeys(70)), w.take())
		})
	})
	t.Run("correlator and relay", func(t *testing.T) {
		simulate(t, 1, func(w *world) {
			w.must(partitioned(1) + latest + relays("x1", "x2", "r1", "r2") + reader + emitter("r2") +
				ingestor("config", unacknowledged, "json", "latest", immediate) +
				ingestor("one", unacknowledged, "json", "x1", immediate) + ingestor("two", unacknowledged, "json", "x2", immediate) +
				`CREATE CORRELATOR pairs LEFT FROM x1 RIGHT FROM x2 CORRELATE WHERE left.v = right.v MATCH EARLIEST MAX TIME 1h
				ON CORRELATION TIMEOUT DROP, DROP BRANCHED BY by_k TO r1 SET k = left.k, v = left.v FLUSH IMMEDIATE ON MESSAGE ERROR LOG; START;`)
			saved(w, "config", manyKeys(100))
			saved(w, "one", slices.Concat(manyKeys(1), manyKeys(2)))
			saved(w, "two", manyKeys(1))
			saved(w, "config", manyKeys(200))
			w.must(split)
			saved(w, "two", slices.Concat(manyKeys(1), manyKeys(2)))
			require.ElementsMatch(w, slices.Concat(manyKeys(101), manyKeys(202)), w.take())
		})
	})
}

func TestThePartitionsOfABranchMoveInOnePause(t *testing.T) {
	const count = 12
	simulate(t, 1, func(w *world) {
		w.must(partitioned(count) + relays("r1", "r2") + ingestor("in", unacknowledged, "json", "r1", immediate) +
			sums("r1", "WIDTH 2 MESSAGES STEP 2 MESSAGES", "r2") + perPartition(emitter("r2")) + "START;")
		w.post("a", "in", manyKeys(1)...)
		requireOnePause := func(owned map[string]int, move func()) {
			w.Helper()
			before := w.pauses.Load()
			move()
			require.EqualValues(w, len(names), w.pauses.Load()-before, "one on each node")
			for _, owner := range w.ownersOf("sums", count) {
				owned[owner]--
			}
			require.Equal(w, map[string]int{"a": 0, "b": 0, "c": 0}, owned)
		}
		requireOnePause(map[string]int{"a": 6, "b": 6, "c": 0}, func() {
			require.Equal(w, "drained node 'c' (moved 16 of 16 scheduled graph node(s))", w.must("DRAIN NODE c;")[0])
		})
		requireOnePause(map[string]int{"a": 4, "b": 4, "c": 4}, func() { w.must("UNCORDON NODE c; REBALANCE;") })
		w.post("a", "in", manyKeys(10)...)
		elapse(time.Second)
		require.ElementsMatch(w, manyKeys(11), w.take())

		before := w.pauses.Load()
		require.False(w, w.depart("b", 5*time.Second).Failed)
		require.EqualValues(w, len(names), w.pauses.Load()-before)
		require.False(w, w.machine.View().Holds("b"))
	})
}
