package scenario

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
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
