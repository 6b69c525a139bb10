package simulation_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/generated/setting"
	"nervix/tools/test/simulation"
)

func compacting(s *setting.Server) {
	electing(s)
	s.SnapshotLogEntries = 100
}

// TestFourthNodeJoins adds a node after the log was compacted, and needs its vote afterwards.
func TestFourthNodeJoins(t *testing.T) {
	scenario(t, compacting, func(t *testing.T, c *running) {
		for leader := c.settle(); c.status(leader).Applied < 150; {
			c.run(slices.Repeat([]string{createRelay("passing"), "DROP RELAY passing;"}, 5)...)
		}
		c.run(createRelay("early"))
		fourth := c.addFourth()
		leader := c.startAll()
		require.Equal(t, append(slices.Clone(threeNodes), "node-4"), c.status(fourth).Voters)
		c.holds(c.Nodes, "early")

		c.Running(leader, fourth)[0].Kill()
		c.completed(c.session(at(fourth)), createRelay("late"))
		c.holds(c.Running(), "early", "late")
	})
}

// TestWipedNodesJoinAgain replaces every disk in turn. The founder must join what exists.
func TestWipedNodesJoinAgain(t *testing.T) {
	scenario(t, electing, func(t *testing.T, c *running) {
		c.Nodes[0].Settings.FoundCluster = true
		var relays []string
		for i, n := range slices.Backward(c.Nodes) {
			relays = append(relays, fmt.Sprint("r", i))
			c.run(createRelay(relays[len(relays)-1]))
			n.Wipe()
			c.startAll()
			require.Equal(t, threeNodes, c.status(n).Voters)
			c.holds(c.Nodes, relays...)
		}
		c.post(1)
	})
}

// TestRemovedNodeStaysOutUntilItStartsAnew drops a node that is cut off, whose process then comes back.
func TestRemovedNodeStaysOutUntilItStartsAnew(t *testing.T) {
	scenario(t, electing, func(t *testing.T, c *running) {
		leader := c.settle()
		removed := c.Running(leader)[1]
		drop := "DROP NODE " + removed.Name + ";"
		others := c.Running(removed)
		c.sees(leader, removed, "connected")
		live, err := c.session(client.Config{}).Execute(c.ctx, drop)
		c.must(err)
		require.ErrorIs(t, live.Err(), failure.CodeLiveNode)
		require.ErrorContains(t, live.Err(), "cannot drop live node '"+removed.Name+"'")
		require.Equal(t, threeNodes, c.status(leader).Voters)
		removed.ToAll(c.Cut)
		c.sees(leader, removed, "unavailable")
		require.Contains(t, c.status(leader).Sections["warnings"], "- member '"+removed.Name+"' is unavailable")
		c.completed(c.session(at(leader)), drop, createRelay("without"))
		require.Equal(t, []string{others[0].Name, others[1].Name}, c.status(leader).Voters)
		for _, n := range others {
			n.Kill()
		}
		removed.ToAll(c.Heal)
		for _, n := range others {
			n.Start()
		}

		leader = c.settle(others...)
		// The removed process is heard again once it knows the others' new runs. A node that starts after that
		// becomes a voter, so the leader has had every chance to admit the removed one too.
		for _, n := range others {
			c.sees(removed, n, "connected")
		}
		fourth := c.addFourth()
		fourth.Start()
		c.settle(append(others, fourth)...)
		status := c.status(leader)
		require.Equal(t, []string{others[0].Name, others[1].Name, "node-4"}, status.Voters)
		require.Empty(t, status.Learners)
		c.holds([]*simulation.Node{removed})

		c.must(removed.Stop())
		c.startAll()
		c.holds(c.Nodes, "without")
	})
}
