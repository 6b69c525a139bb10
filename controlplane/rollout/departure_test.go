package rollout_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

const terminating = cluster.Terminating

// mark sets what gossip tells of the present process of a node.
func (w *world) mark(name string, stage cluster.Stage) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.nodes[name].stage = stage
}

// askToDepart sends one request of a stopping node to another.
func (w *world) askToDepart(name, to string, budget time.Duration) (*message.DepartureStatus, error) {
	return interconnect.Call(w.Context(), w.nodes[name].hub, to, operation.StoppingNodeDrain, &message.Departure{Budget: int64(budget)})
}

// depart repeats that request at the leader until the moves have ended.
func (w *world) depart(name string, budget time.Duration) *message.DepartureStatus {
	w.mark(name, terminating)
	for end := time.Now().Add(budget); ; {
		status, err := w.askToDepart(name, w.leader.name, time.Until(end))
		require.NoError(w, err)
		if status.Done {
			return status
		}
	}
}

func TestStoppingNodeHasItsOwnStepsMovedAndSetsNoCordon(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		before := w.machine.View().Position
		_, err := w.askToDepart("b", "c", time.Minute)
		require.ErrorIs(w, err, failure.CodeRemoteRejected)
		require.Equal(w, before, w.machine.View().Position, "a node that does not lead changes nothing")

		w.mark("c", terminating)
		require.Equal(w, &message.DepartureStatus{Done: true, Account: []string{
			"drained node 'b' (moved 2 of 2 scheduled graph node(s))", "quiesce level: ENTITY_PAUSE",
			"- kind=junction name=one from=b to=a replicas=- promoted_replica=no", "- kind=relay name=r1 from=b to=a replicas=- promoted_replica=no",
		}}, w.depart("b", time.Minute))
		require.Equal(w, "a c", w.owners("one", "two"))
		require.Empty(w, w.machine.View().Cordoned)
		w.must(relays("r4") + junction("three", "r3", "r4", immediate))
		require.Equal(w, "a", w.owners("three"), "no terminating node gets new work")
		require.True(w, w.confirmed("b", "in", row("x", 1)), "it is still live")

		w.terminate("b")
		w.mark("b", cluster.Gone)
		began := time.Now()
		w.must(relays("r5"))
		require.Less(w, time.Since(began), time.Second, "nobody waits for a node that has said that it is gone")
		require.Equal(w, []string{"a", "c"}, w.scheduled("in").Listeners)

		w.start("b")
		elapse(time.Second)
		w.must(relocate("JUNCTION one", "b"))
	})
}

func TestStuckMoveLeavesTimeToTheOthers(t *testing.T) {
	simulate(t, 1, func(w *world) {
		defer startStuck(w)()
		began := time.Now()
		status := w.depart("b", 8*time.Second)
		require.InDelta(w, 4, time.Since(began).Seconds(), 0.5)
		require.True(w, status.Failed)
		require.Equal(w, "- kind=junction name=one from=b to=a failed: domain 'd' did not drain in the time that a stopping node has for one move", status.Account[2])
		require.Equal(w, "b c", w.owners("one", "spare"))
		w.post("a", "in", row("x", 2))
	})
}

func TestDepartureOutlivesItsRequestAndItsLeader(t *testing.T) {
	for _, leaders := range []int{1, 2} {
		simulate(t, 1, func(w *world) {
			resume := startStuck(w)
			w.mark("b", terminating)
			status, err := w.askToDepart("b", "a", 20*time.Second)
			require.NoError(w, err)
			require.False(w, status.Done)
			if leaders == 2 {
				w.elect("c")
				_, err = w.askToDepart("b", "a", 19*time.Second)
				require.ErrorIs(w, err, failure.CodeRemoteRejected)
				_, err = w.askToDepart("b", "c", 19*time.Second)
				require.NoError(w, err)
			}
			resume()
			elapse(5 * time.Second)
			require.Zero(w, w.machine.View().CountOwned("b"))
			require.Empty(w, w.machine.View().Unfinished())
			require.EqualValues(w, leaders-1, w.interruptions.Load())
			w.post("a", "in", row("x", 2))
			elapse(time.Second)
			require.Equal(w, []string{row("x", 1), row("x", 2)}, w.take())
		})
	}
}

func TestDestinationThatStopsTooPassesTheStepOn(t *testing.T) {
	simulate(t, 1, func(w *world) {
		resume := startStuck(w)
		w.must("CORDON NODE a;")
		w.mark("b", terminating)
		_, err := w.askToDepart("b", "a", time.Minute)
		require.NoError(w, err)
		w.must("UNCORDON NODE a;")
		time.AfterFunc(time.Second, resume)
		require.False(w, w.depart("c", time.Minute).Failed)
		require.False(w, w.depart("b", time.Minute).Failed)
		require.Zero(w, w.machine.View().CountOwned("b")+w.machine.View().CountOwned("c"))
		require.Equal(w, []string{row("x", 1)}, w.take())
	})
}
