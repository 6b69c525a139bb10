package scenario

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/runtime/connector/mqtt/mqtttest"
)

const (
	confirmedGroups = "MODE ACK PARALLEL MAX 64 BATCH TIMEOUT 5ms ACK TIMEOUT 1m RETRY POLICY BACKOFF 10ms MAX 50ms ON QUIESCE SUSPEND"
	intoRows        = " DECODE USING json TO rows INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;"
)

// arrivesOnce waits for the rows below an id, and requires that none has come twice.
func (l line) arrivesOnce(ids int) {
	l.t.Helper()
	l.until(fmt.Sprint(ids, " rows arrive"), func() bool { return len(l.arrived()) >= ids })
	for id, times := range l.arrived() {
		require.Equal(l.t, 1, times, "row %d of %d", id, ids)
	}
}

// The records are on their way when each drain begins, so their sources must hear of them before they end.
func TestDrainedIngestorsGoOnWhereTheyWere(t *testing.T) {
	c := startCluster(t, lasting)
	l := c.in(t, "through").startLine(acked, c.Nodes[0], c.Nodes[2], c.Nodes[0])
	log, broker := startCountingBrokers(t), mqtttest.New(t)
	l.on(c.Nodes[1], "CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+log.log.ListenAddrs()[0]+"', 'auto.offset.reset' = 'earliest'};",
		"CREATE CLIENT broker TYPE MQTT CONFIG {'addr' = '"+broker.URL()+"', 'client_id' = 'n-{{instance}}'};",
		clauses.Replace("CREATE INGESTOR orders FROM KAFKA log TOPIC orders OFFSET BY CONSUMER GROUP orders "+confirmedGroups+intoRows),
		clauses.Replace("CREATE INGESTOR payments FROM KAFKA log TOPIC payments OFFSET BY DOMAIN "+confirmedGroups+intoRows),
		clauses.Replace("CREATE INGESTOR sensors FROM MQTT broker TOPIC sensors INSTANCES 2 SESSION PERSISTENT QOS 1 "+confirmedGroups+intoRows))
	connected := func() bool {
		return slices.Contains(strings.Split(strings.Join(l.run("DESCRIBE INGESTOR sensors;"), "\n"), "\n"), "ready: true")
	}
	sent := 0
	send := func() {
		var messages []string
		var records []*kgo.Record
		for i := range int32(150) {
			messages = append(messages, string(oneRow(sent)))
			records = append(records, &kgo.Record{Topic: "orders", Partition: i % 3, Value: oneRow(sent + 1)}, &kgo.Record{Topic: "payments", Value: oneRow(sent + 2)})
			sent += 3
		}
		c.must(broker.Send("sensors", messages...))
		c.must(log.writer.ProduceSync(c.ctx, records...).FirstErr())
	}
	l.until("the subscription stands", connected)
	send()
	l.arrivesOnce(sent)
	for range 3 {
		owner := l.owners()["ingestor sensors"]
		send()
		require.Regexp(t, `^drained node '`+owner+`' \(moved \d+ of`, l.run("DRAIN NODE " + owner + ";")[0])
		require.Contains(t, c.status(c.settle()).Sections["raft"], "raft.cordoned_nodes: "+owner)
		require.NotContains(t, slices.Collect(maps.Values(l.owners())), owner)
		l.until("the new owner is connected", connected)
		l.arrivesOnce(sent)
		l.run("UNCORDON NODE " + owner + ";")
	}
	send()
	l.arrivesOnce(sent)
	l.run("STOP;")
	l.arrivesOnce(sent)
}
