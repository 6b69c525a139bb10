package scenario

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

// failing loses a node after the default interval. A busy machine does not keep a living node silent for so long.
var failing = localcluster.Config{Settings: map[string]string{"raft-tick": "1s"}}

// TestFrozenOwnerReturnsAfterItsFailover thaws a process that still runs what others own by now.
func TestFrozenOwnerReturnsAfterItsFailover(t *testing.T) {
	c := startCluster(t, failing)
	leader := c.settle()
	frozen := c.Running(leader)[0]
	others := c.Running(frozen)
	l := c.in(t, "hit").startLine(acked, frozen, leader, frozen)
	load := l.startRows(each(others)...)
	c.must(frozen.Freeze())
	c.shows(leader, "another owner", func(s localcluster.Status) bool { return s.Owners("hit")["emitter out"] != frozen.Name })
	load.flows()
	// The frozen node has missed this change.
	completed(t, c.ctx, l.session(client.Config{Address: leader.Session}), "ALTER JUNCTION first SET FILTER WHERE input.id != -1;")
	owners := c.status(leader).Owners("hit")

	c.must(frozen.Thaw())
	c.shows(leader, "three listeners", func(s localcluster.Status) bool {
		return slices.Contains(s.Sections["schedule"], "- domain=hit kind=ingestor name=rows owner=- replicas=- listeners=node-1,node-2,node-3")
	})
	for _, id := range []int{-1, -2} {
		_, err := (&localcluster.Sender{Nodes: []*localcluster.Node{frozen}}).Post(c.ctx, l.path(), oneRow(id))
		c.must(err)
	}
	require.Equal(t, owners, l.owners())
	missing, _ := load.end()
	require.Empty(t, missing)
	require.Zero(t, l.arrived()[-1])
	require.Positive(t, l.arrived()[-2])
}

// TestRecordsThatCrossNodesCountOnce restarts each node in turn while Kafka records cross all of them into windows.
func TestRecordsThatCrossNodesCountOnce(t *testing.T) {
	c := startCluster(t, lasting).in(t, "counted")
	b := startCountingBrokers(t)
	c.run("CREATE DOMAIN counted;", strings.NewReplacer("$LOG", b.log.ListenAddrs()[0], "$FAILING", b.failing.ListenAddrs()[0],
		"$ORDERS", "DOMAIN", "$PAYMENTS", "DOMAIN", "COMMIT;", `CREATE PLACEMENT into_keys FROM orders TO once SUGGEST SEPARATION;
		CREATE PLACEMENT into_windows FROM once TO minutes SUGGEST SEPARATION; COMMIT;`).Replace(countingClauses.Replace(countingGraph)), "START;")
	owners := c.owners()
	require.NotEqual(t, owners["ingestor orders"], owners["deduplicator once"])
	require.NotEqual(t, owners["deduplicator once"], owners["window_processor minutes"])
	rounds := 0
	for _, end := range []func(*localcluster.Node) error{(*localcluster.Node).Kill, (*localcluster.Node).Stop} {
		for _, n := range c.Nodes {
			b.produceRound(t, c.ctx, rounds)
			b.awaitCopies(t, c.ctx)
			c.must(end(n))
			c.startAll()
			rounds++
		}
	}
	// An order of the next day closes the last minutes, and stays in its own.
	c.must(b.writer.ProduceSync(c.ctx, orderRecord("orders", 100_000, 0)).FirstErr())
	orders := rounds * ordersPerRound
	want := windowSums{orders, orders * (orders - 1) / 2}
	require.Equal(t, map[string]windowSums{"counted": want, "minutes": want}, c.awaitSums(b, orders, "counted", "minutes"))
}
