package scenario

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/tools/harness/localcluster"
)

// TestNewOwnerOfAGroupWaitsForNoSession kills the owner of a consumer group whose session would outlast the test.
func TestNewOwnerOfAGroupWaitsForNoSession(t *testing.T) {
	c := startCluster(t, electing)
	leader := c.settle()
	victim := c.Running(leader)[0]
	l, b := c.in(t, "grouped").startLine(acked, leader, leader, leader), startCountingBrokers(t)
	l.on(victim, "CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+b.log.ListenAddrs()[0]+"', 'auto.offset.reset' = 'earliest', 'session.timeout.ms' = '290000'};",
		clauses.Replace("CREATE INGESTOR log FROM KAFKA log TOPIC out OFFSET BY CONSUMER GROUP g MODE ACK SEQUENTIAL ACK TIMEOUT 10s"+
			" RETRY POLICY BACKOFF 10ms MAX 50ms ON QUIESCE SUSPEND DECODE USING json TO rows INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;"))
	passes := func(id int) {
		c.must(b.writer.ProduceSync(c.ctx, &kgo.Record{Topic: "out", Value: oneRow(id)}).FirstErr())
		c.until("the record arrives", func() bool { return l.arrived()[id] > 0 })
	}
	passes(1)
	c.must(victim.Kill())
	passes(2)
}

// TestInstancesOfAGroupRunOnSeveralNodes counts each record once while one instance is moved and the node of another is killed.
func TestInstancesOfAGroupRunOnSeveralNodes(t *testing.T) {
	c, b := startCluster(t, localcluster.Config{}).in(t, "counted"), startCountingBrokers(t)
	graph := strings.NewReplacer("$LOG", b.log.ListenAddrs()[0], "$FAILING", b.failing.ListenAddrs()[0], "$ORDERS", "CONSUMER GROUP orders", "$PAYMENTS", "DOMAIN",
		"TTL 1h", "TTL 1h PARTITIONS 3", " TIMESTAMP AT at", "", "out FROM totals", "out FROM totals INSTANCES PER PARTITION").Replace(countingClauses.Replace(countingGraph))
	c.run("CREATE DOMAIN counted;", graph, "START;")
	owner := func(instance int) string { return c.owners()[fmt.Sprint("ingestor orders unit=instance:", instance)] }
	first, second := c.Node(owner(0)), c.Node(owner(1))
	require.NotEqual(t, first.Name, second.Name)
	third := c.Running(first, second)[0]
	for round, disturb := range []func(){
		func() {},
		func() {
			c.run("RELOCATE INGESTOR orders INSTANCE 1 ONTO NODE " + third.Name + " IGNORE PREFERENCES;")
			require.Equal(t, []string{first.Name, third.Name}, []string{owner(0), owner(1)})
		},
		func() { c.must(first.Kill()) },
	} {
		b.produceRound(t, c.ctx, round)
		disturb()
		orders := (round + 1) * ordersPerRound
		require.Equal(t, windowSums{orders, orders * (orders - 1) / 2}, c.awaitSums(b, orders, "counted")["counted"])
	}
}
