package simulation_test

import (
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var manyNodes = flag.Int("many-nodes", 7, "the nodes of the cluster in which not all vote")

func TestFiveOfManyNodesVote(t *testing.T) {
	simulate(t, func(w *world) {
		var names []string
		for i := range *manyNodes {
			names = append(names, fmt.Sprint("n", i))
		}
		// A cluster of release 2 has made a voter of each.
		w.allVote.Store(true)
		all := w.start(names...)
		w.until("all vote", func() bool { return len(all[0].status().Membership.Voters) == len(all) })
		w.allVote.Store(false)
		leader := w.agree(all...)
		leader.propose("x")
		voter := all[slices.IndexFunc(all, func(m *machine) bool { return m != leader && leader.status().Membership.IsVoter(m.status().Self) })]

		voter.wipe()
		voter.start()
		leader = w.agree(all...)
		require.True(w, leader.status().Membership.IsVoter(voter.status().Self), "a new store takes the seat of the former")

		voter.crash()
		time.Sleep(15 * time.Second)
		require.NoError(w, leader.running.Load().Group.Remove(w.Context(), voter.Name))
		require.Len(w, leader.status().Membership.Voters, 5, "the seat is never free")
		all = slices.DeleteFunc(all, func(m *machine) bool { return m == voter })
		w.agree(all...).propose("y")
		w.agree(all...)
		for _, m := range all {
			require.Equal(w, []string{"x", "y"}, m.state.commands())
		}
	})
}
