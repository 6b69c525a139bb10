package scenario

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/runtime/connector/mqtt/mqtttest"
	"nervix/tools/harness/localcluster"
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

// totalRows is the width of the windows of addTotals.
const totalRows = 50

// addTotals passes the rows of a line through a deduplicator and a window too. The function posts the first row again,
// fills the last window after the rows up to an id, and requires that each has counted once.
func (l line) addTotals(keys, windows *localcluster.Node) (countsOnce func(last int)) {
	l.t.Helper()
	totals := line{l.running, newOutlet(l.t)}
	l.on(keys, strings.Replace(totals.out.client(), "sink", "totals", 1), createRelay("firsts"), createRelay("totals"),
		clauses.Replace("CREATE DEDUPLICATOR once FROM middle DEDUPLICATE ON id MAX TIME 1h UNBRANCHED TO firsts INHERIT ALL $FLUSH;"))
	l.on(windows, fmt.Sprintf("CREATE WINDOW PROCESSOR total FROM firsts WIDTH %d MESSAGES STEP %[1]d MESSAGES UNBRANCHED TO totals SET id = sum(input.id) ON MESSAGE ERROR LOG;", totalRows),
		strings.Replace(clauses.Replace("CREATE EMITTER totals FROM totals $POST $FLUSH ON GENERAL ERROR LOG;"), "sink", "totals", 1))
	return func(last int) { l.fillsTotals(totals, last) }
}

func (l line) fillsTotals(totals line, last int) {
	l.t.Helper()
	l.run("START;")
	rest := oneRow(1)
	for last%totalRows != 0 {
		last++
		rest = append(rest, oneRow(last)...)
	}
	answer, err := l.Running()[0].Post(l.ctx, l.path(), rest)
	l.must(err)
	require.Contains(l.t, []int{http.StatusOK, http.StatusAccepted}, answer.Status, answer.Body)
	l.run("STOP;")
	sum := 0
	for total, times := range totals.arrived() {
		sum += total * times
	}
	require.Equal(l.t, last*(last+1)/2, sum)
}

func TestDescribeFollowsADrainedDeduplicator(t *testing.T) {
	c := startCluster(t, lasting)
	leader := c.settle()
	former := c.Running(leader)[0]
	c.on(former, createRelay("firsts"), clauses.Replace("CREATE DEDUPLICATOR once FROM rows DEDUPLICATE ON id MAX TIME 1h UNBRANCHED TO firsts INHERIT ALL $FLUSH;"))
	describes := func(owner string, received, sent int, counting ...string) {
		t.Helper()
		text := strings.Join(c.run("DESCRIBE DEDUPLICATOR once;"), "\n")
		require.Contains(t, text, "\nowner: "+owner+"\n")
		nodes := strings.Join(slices.Sorted(slices.Values(counting)), ",")
		for _, kind := range []string{"messages", "batches"} {
			require.Regexp(t, fmt.Sprintf(`%s_total received relay=rows physical_node=%s total=%d `, kind, nodes, received), text)
			require.Regexp(t, fmt.Sprintf(`%s_total sent relay=firsts physical_node=%s total=%d `, kind, former.Name, sent), text)
		}
	}
	c.post(1)
	describes(former.Name, 1, 1, former.Name)
	lines := strings.Join(c.run("DRAIN NODE "+former.Name+";"), "\n")
	owner := c.owners()["deduplicator once"]
	require.Contains(t, lines, "name=once from="+former.Name+" to="+owner+" replicas="+former.Name+" promoted_replica=yes")
	// The key has moved, and the totals go on.
	c.post(1)
	describes(owner, 2, 1, former.Name, owner)
}
