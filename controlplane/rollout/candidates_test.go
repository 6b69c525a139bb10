package rollout_test

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/controlplane/rollout"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/record"
)

func TestDestinationIsJudgedAgainAfterTheDrain(t *testing.T) {
	for reason, change := range sweepNamed(map[string]func(*world){
		"terminating": func(w *world) { w.mark("c", terminating) },
		"cordoned":    func(w *world) { w.must("CORDON NODE c;") },
	}) {
		simulate(t, 1, func(w *world) {
			resume := startStuck(w)
			wait := w.meanwhile(relocate("JUNCTION one", "c"))
			elapse(time.Second)
			change(w)
			resume()
			_, late := wait()
			require.EqualError(w, late, "nothing can move onto node 'c': it is "+reason)
			_, early := w.try(relocate("JUNCTION one", "c"))
			require.EqualError(w, early, late.Error())
			require.Equal(w, "b c", w.owners("one", "two"), "it is live, and keeps what it has")
			w.post("c", "in", row("x", 2))
			elapse(time.Second)
			require.Equal(w, []string{row("x", 1), row("x", 2)}, w.take())
		})
	}
}

// The test plans the failover of node b itself. Each look at the nodes finds a later probe than the one before.
func TestFailoverIsPlannedAgainOnlyWhenHealthHasChanged(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		key := w.scheduled("one").Key
		w.resign()
		w.kill("b")
		plan := func(afterFirstLook func(*cluster.Peer)) (owners []string, looks int) {
			liveness := rollout.NewLiveness("a", always(unavailability), membership, func() []cluster.Peer {
				looks++
				time.Sleep(time.Millisecond)
				peers := w.nodes["a"].peers()
				for i := 0; looks > 1 && i < len(peers); i++ {
					afterFirstLook(&peers[i])
				}
				return peers
			})
			elapse(failover)
			rollout.New(rollout.Config{
				Self: "a", State: w.machine, Nodes: rollout.Several{Liveness: liveness}, Metrics: w.leader.metrics, Logger: slog.New(slog.DiscardHandler),
				Propose: func(_ context.Context, c record.Command) (state.Answer, error) {
					owners = append(owners, scheduler.Find(&record.DomainSchedule{Nodes: c.(*record.Reassignment).Nodes}, key).Primary)
					return state.Answer{}, nil
				},
			}).FailOver(w.Context(), "d")
			return owners, looks
		}
		first, looks := plan(func(*cluster.Peer) {})
		require.Equal(w, []int{1, 2}, []int{len(first), looks}, "one look to plan, and one to check")

		other, _ := plan(func(p *cluster.Peer) {
			if p.Node == first[0] {
				p.Stage = terminating
			}
		})
		require.ElementsMatch(w, []string{"a", "c"}, append(other, first...))

		none, _ := plan(func(p *cluster.Peer) { p.Available = true })
		require.Empty(w, none, "node b is back")
	})
}

func TestFailoverWaitsForNoProbeUploadOrLearner(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		w.must("CREATE RESOURCE files;")
		release := holdUntilReleased(func(w *world, wait func()) { w.distributing.Store(&wait) })(w)
		defer release()
		uploaded := make(chan error, 1)
		go func() { uploaded <- w.upload("files") }()
		w.learning.Store(true)
		w.probesHang.Store(true)
		elapse(time.Second)
		w.kill("b")
		elapse(failover)
		require.NotEqual(w, "b", w.owners("one"))
		w.must(relays("r4"))
		require.Empty(w, uploaded)
		release()
		require.NoError(w, <-uploaded)
	})
}

// The leader loses node b, which the other follower still reaches.
func TestCommandWaitsForNoFollowerToLoseANode(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		w.elect("c")
		elapse(time.Second)
		w.separate("b", "c")
		elapse(failover)
		require.False(w, w.nodes["a"].port.Node("b").Silent)
		require.NotEqual(w, "b", w.owners("one"))
		began := time.Now()
		w.must(replaced(junction("two", "r2 FILTER WHERE input.v > 0", "r3", immediate)))
		require.Less(w, time.Since(began), time.Second)
		require.True(w, w.confirmed("a", "in", row("x", 1)))
	})
}
