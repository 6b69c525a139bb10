package rollout_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/consensus"
	"nervix/generated/revision"
)

func perPartition(emitter string) string {
	return strings.Replace(emitter, " TO NATS", " INSTANCES PER PARTITION TO NATS", 1)
}

// dropMember applies what DROP NODE puts into the log, which has named no members so far.
func (w *world) dropMember(name string) {
	w.log <- struct{}{}
	defer func() { <-w.log }()
	m, at := membership(), slices.Index(names, name)
	m.Members, m.Voters = slices.Delete(m.Members, at, at+1), slices.Delete(m.Voters, at, at+1)
	w.index += 2
	_, err := w.machine.Apply(w.Context(), []consensus.Entry{
		{Position: consensus.Position{Index: w.index - 1, Term: w.term}, Kind: consensus.EntryMembership, Membership: membership()},
		{Position: consensus.Position{Index: w.index, Term: w.term}, Kind: consensus.EntryMembership, Membership: m},
	})
	require.NoError(w, err)
}

func TestHeirsBeginEmptyWhenTheLastHolderIsDropped(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		w.on("a", partitioned(1)+relays("r1", "r2")+ingestor("in", unacknowledged, "json", "r1", immediate)+emitter("r2"))
		w.on("b", sums("r1", "WIDTH 2 MESSAGES STEP 2 MESSAGES", "r2"))
		w.must("START;")
		w.post("a", "in", manyKeys(1)...)
		w.must("STOP;")
		w.lose("b", "c")
		w.must("ALTER BRANCH by_k SET PARTITIONS 2; START;")
		require.Contains(w, strings.Join(w.reported(), "\n"), "node 'b'")
		w.dropMember("b")
		require.False(w, w.machine.View().IsHolder("b"))
		elapse(time.Second)
		w.post("a", "in", slices.Concat(manyKeys(10), manyKeys(100))...)
		elapse(time.Second)
		require.ElementsMatch(w, manyKeys(110), w.take())
		require.Contains(w, strings.Join(w.reported(), "\n"), "no node has a copy of its state")
	})
}

func TestForceTellsOfTheRowsOfAllPartitions(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(partitioned(4) + relays("r1") + ingestor("in", unacknowledged, "json", "r1", immediate) + perPartition(emitter("r1")) +
			"CREATE CLIENT other TYPE NATS CONFIG {}; START;")
		resume := w.stall()
		w.post("a", "in", manyKeys(1)...)
		elapse(time.Second)
		answer := w.must("ALTER EMITTER sink SET CLIENT other FORCE;")
		resume()
		elapse(time.Second)
		require.ElementsMatch(w, manyKeys(1), w.take())
		require.Contains(w, strings.Join(answer, "\n"), "handed 20 record(s)")
	})
}

func TestAStepThatChangesItsBranchJoinsItsPartitions(t *testing.T) {
	simulate(t, 1, func(w *world) {
		other := func(text string) string { return strings.ReplaceAll(text, "by_k", "other") }
		w.must(partitioned(2) + relays("r1") + ingestor("in", unacknowledged, "json", "r1", immediate) +
			"CREATE BRANCH other SCHEMA key TTL 1h PARTITIONS 2;" + other(relays("x1")) + perPartition(emitter("x1")) + "START;")
		w.must(relocate("RELAY r1", "c") + relocate("RELAY x1", "b"))
		w.must(replaced(perPartition(emitter("r1"))))
		require.Equal(w, []string{"c", "c"}, w.ownersOf("sink", 2))
		w.post("a", "in", manyKeys(1)...)
		elapse(time.Second)
		require.ElementsMatch(w, manyKeys(1), w.take())
	})
}

func TestAnEmitterIsDividedAndJoinedUnderLoad(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(partitioned(4) + relays("r1") + ingestor("in", unacknowledged, "json", "r1", immediate) + emitter("r1") + "START;")
		end := w.postAll()
		for _, next := range []string{perPartition(emitter("r1")), emitter("r1")} {
			time.Sleep(100 * time.Millisecond)
			w.must(replaced(next))
		}
		sent := end()
		elapse(time.Second)
		require.ElementsMatch(w, sent, w.take())
	})
}

func TestRowsThatWaitForStateOutlastASplitOnTheirNode(t *testing.T) {
	const waits = " USING MATERIALIZED STATE latest REQUIRED WAIT TO NATS"
	whole, divided := strings.Replace(emitter("r1"), " TO NATS", waits, 1), strings.Replace(perPartition(emitter("r1")), " TO NATS", waits, 1)
	const split = "ALTER BRANCH by_k SET PARTITIONS 4;"
	for name, c := range sweepNamed(map[string]struct {
		step, change string
		spreads      bool
	}{
		"one emitter":      {whole, split, false},
		"partitions":       {divided, split, false},
		"other nodes":      {divided, "UNCORDON NODE b;" + split, true},
		"emitter divided":  {whole, replaced(divided), false},
		"emitter rejoined": {divided, replaced(whole), false},
	}) {
		t.Run(name, func(t *testing.T) {
			simulateWith(t, 1, 0, func(w *world) {
				w.must("CORDON NODE b; CORDON NODE c;" + partitioned(2) + latest + relays("r1") + c.step +
					ingestor("config", unacknowledged, "json", "latest", immediate) + ingestor("in", unacknowledged, "json", "r1", immediate) + "START;")
				w.post("a", "in", manyKeys(1)...)
				elapse(time.Second)
				w.must(c.change)
				w.post("a", "config", manyKeys(2)...)
				elapse(time.Second)
				require.Len(w, w.take(), 20-w.lost())
				require.Equal(w, c.spreads, w.lost() > 0)
			})
		})
	}
}

func TestRetainedRowsAreCountedAfterASplitOfAStoppedDomain(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.startTriples(4)
		w.post("a", "in", manyKeys(1)...)
		w.must("STOP; ALTER BRANCH by_k SET PARTITIONS 16; DROP WINDOW PROCESSOR sums;")
		require.Equal(w, len(manyKeys(1)), w.lost())
	})
}

func TestRetainedRowsAreCountedAfterARestartInAStoppedDomain(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.startTriples(4)
		w.post("a", "in", manyKeys(1)...)
		w.must("STOP;")
		w.kill("b")
		w.start("b")
		for w.nodes["b"].app.Domain("d") == nil {
			elapse(time.Millisecond)
		}
		require.Equal(w, len(manyKeys(1)), w.summed())
	})
}

// The window has the rows of the deduplicator, and the sink has not, so the heirs publish them again.
func TestInheritedResultsCountOnce(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(partitioned(1) + relays("r1", "r2", "r3") + ingestor("in", acknowledged, "json", "r1", immediate) + once +
			sums("r2", "WIDTH 9 MESSAGES STEP 9 MESSAGES", "r3") + emitter("r2") + "START;")
		resume := w.stall()
		for _, record := range manyKeys(1)[:4] {
			require.True(w, w.confirmed("a", "in", record))
		}
		for _, count := range []string{"2", "6"} {
			elapse(time.Second)
			w.must("STOP; ALTER BRANCH by_k SET PARTITIONS " + count + "; START;")
		}
		resume()
		elapse(10 * time.Second)
		require.Subset(w, w.take(), manyKeys(1)[:4])
		require.Equal(w, 4, w.summed())
	})
}

// summed returns the rows in the open windows of all nodes.
func (w *world) summed() (rows int) {
	for _, n := range w.nodes {
		rows += n.app.Domain("d").Loaded(w.Context()).Retained(revision.Identity{Kind: revision.NodeKindWindowProcessor, Name: "sums"})
	}
	return rows
}

// stopWithResults leaves a window with twenty results that the sink has not taken, and returns the steps.
func (w *world) stopWithResults(partitions int) (steps string) {
	steps = relays("r1", "r2") + ingestor("in", acknowledged, "json", "r1", immediate) + sums("r1", "WIDTH 1 MESSAGES STEP 1 MESSAGES", "r2") + emitter("r2")
	w.must(partitioned(partitions) + steps + "START;")
	defer w.stall()()
	w.post("a", "in", manyKeys(1)...)
	elapse(time.Second)
	w.must("STOP;")
	return steps
}

func TestAnInheritedResultIsLostOnce(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.stopWithResults(1)
		w.must("ALTER BRANCH by_k SET PARTITIONS 4; DROP WINDOW PROCESSOR sums;")
		require.Equal(w, 20, w.lost())
	})
}

// The name of a branch is part of the hash, so about half of the keys lie in the other partition afterwards.
func TestResultsThatAnotherBranchPutsIntoOtherPartitionsCountAsLost(t *testing.T) {
	simulate(t, 1, func(w *world) {
		steps := strings.NewReplacer("by_k", "other", "CREATE ", "CREATE OR REPLACE ").Replace(w.stopWithResults(2))
		w.must("CREATE BRANCH other SCHEMA key TTL 1h PARTITIONS 2; BEGIN;" + steps + "COMMIT; START;")
		elapse(10 * time.Second)
		require.Len(w, w.take(), 20-w.lost())
		require.Contains(w, strings.Join(w.reported(), "\n"), "another schema or branch")
	})
}
