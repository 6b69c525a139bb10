package scenario

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

// TestEveryNodeHasWhatWasAnswered reads the status, which asks no leader, of each node right after each answer.
func TestEveryNodeHasWhatWasAnswered(t *testing.T) {
	c := startCluster(t, steady)
	leader := c.settle()
	sessions := map[*localcluster.Node]*client.Client{}
	for _, n := range c.Nodes {
		sessions[n] = c.session(client.Config{Address: n.Session})
	}
	for round := range 40 {
		verb, cordoned := "CORDON", leader.Name
		if round%2 == 1 {
			verb, cordoned = "UNCORDON", "(none)"
		}
		completed(t, c.ctx, sessions[leader], fmt.Sprintf("%s NODE %s;", verb, leader.Name))
		for _, n := range c.Running(leader) {
			require.Contains(t, completed(t, c.ctx, sessions[n], "SHOW CLUSTER STATUS;"), "raft.cordoned_nodes: "+cordoned, n.Name)
		}
	}
}
