package simulation_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/generated/failure"
	"nervix/tools/test/simulation"
)

func birthOf(n *simulation.Node) string {
	return cluster.BirthText(n.Process().Consensus.Status().Membership.Birth)
}

// recoveredFromStale loses node-1 for good, and recovers from a survivor that has missed the domain late. The other has refused to rejoin.
func recoveredFromStale(t *testing.T, test func(c *running, stale, fresh *simulation.Node, birth string)) {
	scenario(t, electing, func(t *testing.T, c *running) {
		fresh, stale := c.Nodes[1], c.Nodes[2]
		birth := birthOf(stale)
		c.on(stale, createRelay("firsts"), clauses.Replace("CREATE DEDUPLICATOR once FROM rows DEDUPLICATE ON id MAX TIME 1h UNBRANCHED TO firsts INHERIT ALL $FLUSH;"))
		c.post(1)
		stale.Kill()
		c.settle()
		c.run("CREATE DOMAIN late;")
		c.post(2, fresh)
		c.killAll()

		stale.Settings.RecoverCluster, fresh.Settings.RejoinCluster = birth, birth
		stale.Start()
		c.settle()
		c.warns(stale, "deduplicator 'once' in domain 'served' has its state from before the recovery")
		for range 2 { // The second start finds its store set aside.
			refusal, is := errors.AsType[*failure.StoreNewer](fresh.Start().Wait())
			require.True(t, is)
			require.Greater(t, refusal.Index, refusal.Recovered)
			require.Contains(t, refusal.Hint(), "start 'node-2' with --recover-cluster "+birth)
		}
		c.warns(stale, "it does not rejoin; recover from it with --recover-cluster "+birth)
		require.Len(t, stale.Process().Consensus.Status().Membership.Members, 1)
		test(c, stale, fresh, birth)
	})
}

func (c *running) hasLate() bool {
	return slices.ContainsFunc(c.status(c.settle()).Sections["domains"], func(line string) bool { return strings.HasPrefix(line, "- late ") })
}

func TestNewerSurvivorRecoversAgain(t *testing.T) {
	recoveredFromStale(t, func(c *running, stale, fresh *simulation.Node, birth string) {
		c.run(slices.Repeat([]string{createRelay("passing"), "DROP RELAY passing;"}, 5)...)
		before := stale.Process().Consensus.Status().LastIndex
		stale.Settings.RecoverCluster, stale.Settings.RejoinCluster = "", birthOf(stale)
		fresh.Settings.RecoverCluster, fresh.Settings.RejoinCluster = birth, ""
		stale.Kill()
		time.Sleep(time.Second) // No operator is as quick as the simulation.
		require.Greater(c.t, fresh.Start().Consensus.Status().LastIndex, before, "its reigns come after those of the first recovery")
		stale.Start()
		c.settle()
		require.True(c.t, c.hasLate())
		c.post(3, stale)
	})
}

func TestNewerSurvivorRejoinsAnyway(t *testing.T) {
	recoveredFromStale(t, func(c *running, stale, fresh *simulation.Node, birth string) {
		// A wiped founder founds nothing with a survivor that waits for the recovered cluster.
		founder := c.Nodes[0]
		stale.Kill()
		founder.WipeStore()
		founder.Settings.FoundCluster, fresh.Settings.RejoinAnyway = true, birth
		founder.Start()
		fresh.Start()
		time.Sleep(6 * time.Second)
		require.Zero(c.t, founder.Process().Consensus.Status().LastIndex)

		c.startAll()
		require.False(c.t, c.hasLate())
		c.warns(fresh, "it rejoins with --rejoin-anyway "+birth+", so the changes in between are lost")
		c.warns(founder, "the cluster was recovered at ")
		c.post(3, fresh)
	})
}
