package scenario

import (
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/runtime/net/certificate/certificatetest"
	"nervix/tools/harness/localcluster"
)

// TestEveryNodeTakesPart has the cases in which no node is lost.
func TestEveryNodeTakesPart(t *testing.T) {
	c := startCluster(t, steady)
	c.part("usable", usableEverywhereAtOnce)
	c.part("paced", oneClockOnAllNodes)
	c.part("cordoned", cordonedNodeGetsNothingNew)
	c.part("gathered", colocationLosesNoRow)
	c.part("altered", alterationsLoseNoRow)
	c.part("alive", stalledSinkKeepsItsSourceWaiting)
	c.part("waiting", statusNamesWhoWaits)
	c.part("secured", certificatesAreOnEveryListener)
	c.part("syslog", syslogListensOnEveryNode)
}

// usableEverywhereAtOnce tries each effect of a command once on every node, right after its result.
func usableEverywhereAtOnce(c *running) {
	l := c.startLine(acked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
	want := map[int]int{}
	for round, through := range c.Nodes {
		s, name := c.session(client.Config{Address: through.Session}), fmt.Sprint("door", round)
		completed(c.t, c.ctx, s, clauses.Replace(strings.ReplaceAll(`BEGIN; CREATE ENDPOINT NAME ON site PATH '/NAME' TYPE HTTP;
			CREATE RELAY NAME SCHEMA row UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP;
			CREATE JUNCTION NAME FROM NAME UNBRANCHED TO middle INHERIT ALL $FLUSH;
			CREATE INGESTOR NAME FROM ENDPOINT NAME MODE `+acked+` ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json
				TO NAME INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG; COMMIT;`, "NAME", name)))
		for i, n := range c.Nodes {
			id := 10*round + i
			c.posts(n, "/"+name, string(oneRow(id)), http.StatusOK)
			want[id] = 1
			require.Equal(c.t, want, l.arrived())
			require.Contains(c.t, c.asks(c.Nodes[(i+1)%3], "SHOW RELAY "+name+" MATERIALIZED STATE;"), fmt.Sprintf(`{"id":%d}`, id))
		}
		completed(c.t, c.ctx, s, "BEGIN; DROP INGESTOR "+name+"; DROP ENDPOINT "+name+"; COMMIT;")
		for _, n := range c.Nodes {
			c.posts(n, "/"+name, string(oneRow(-1)), http.StatusNotFound)
		}
	}
	c.run("STOP;")
	for _, n := range c.Nodes {
		l.send(n, 100, http.StatusServiceUnavailable)
	}
	c.run("START;")
	for _, n := range c.Nodes {
		l.send(n, 100, http.StatusOK)
	}
}

// asks returns what one node answers to a statement.
func (c *running) asks(n *localcluster.Node, statement string) string {
	c.t.Helper()
	s := c.session(client.Config{Address: n.Session})
	defer s.Close(c.ctx)
	return strings.Join(completed(c.t, c.ctx, s, statement), "\n")
}

// oneClockOnAllNodes has each node in turn stamp a row with the time of a domain that runs a day in a second.
func oneClockOnAllNodes(c *running) {
	out := newOutlet(c.t)
	graph := strings.NewReplacer("'/rows'", "'/paced'", "USING json\n", "USING json TIMESTAMP NOW\n").Replace(servedGraph)
	c.run("CREATE PACED DOMAIN paced WITH PERIOD 1000d SKEW 1000d;", graph, out.client(), "CREATE SCHEMA stamp (id I64, at DATETIME);",
		"CREATE WIRE JSON SCHEMA stamp MODE STRICT (id INTEGER, at STRING);", "CREATE CODEC stamp FROM WIRE JSON SCHEMA stamp TO SCHEMA stamp ENCODE at AS RFC3339;")
	for i, n := range c.Nodes {
		c.on(n, strings.Replace(clauses.Replace(fmt.Sprintf("CREATE EMITTER at%d FROM rows WHERE input.id %% 3 = %[1]d $POST $FLUSH ON GENERAL ERROR LOG;", i)),
			"json INHERIT ALL", "stamp SET id = input.id, at = now()", 1))
	}
	const rate, rows = 86400, 9
	for round, year := range []int{2090, 2001} {
		start, asked := time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC), time.Now()
		c.run(fmt.Sprintf("START AT '%s' TIME RATE %d;", start.Format(time.RFC3339), rate))
		started := time.Now()
		for id := round * rows; id < (round+1)*rows; id++ {
			// The clock began while START ran, and was read while the post ran.
			earliest := start.Add(time.Since(started) * rate)
			c.posts(c.Nodes[id/3%3], "/paced", string(oneRow(id)), http.StatusOK)
			require.WithinRange(c.t, stampOf(c.t, out, id), earliest, start.Add(time.Since(asked)*rate), "row %d", id)
		}
		c.run("STOP;")
	}
}

func stampOf(t *testing.T, out *outlet, id int) time.Time {
	for text := range out.received() {
		var stamp struct {
			ID int
			At time.Time
		}
		if require.NoError(t, json.Unmarshal([]byte(text), &stamp)); stamp.ID == id {
			return stamp.At
		}
	}
	require.FailNow(t, "the row has not arrived", id)
	return time.Time{}
}

func cordonedNodeGetsNothingNew(c *running) {
	cordoned := c.Nodes[1]
	l := c.startLine(acked, cordoned, cordoned, cordoned)
	owners := func(prefix string) (list []string) {
		script := "BEGIN;"
		for i := range 9 {
			script += fmt.Sprintf("CREATE JUNCTION %s%d FROM rows WHERE input.id < 0 UNBRANCHED TO done INHERIT ALL $FLUSH;", prefix, i)
		}
		c.run(clauses.Replace(script + "COMMIT;"))
		for node, owner := range c.owners() {
			if strings.HasPrefix(node, "junction "+prefix) {
				list = append(list, owner)
			}
		}
		return slices.Compact(slices.Sorted(slices.Values(list)))
	}
	listed := func(nodes string) {
		for _, n := range c.Nodes {
			c.shows(n, "the cordoned nodes "+nodes, func(s localcluster.Status) bool {
				return slices.Contains(s.Sections["raft"], "raft.cordoned_nodes: "+nodes)
			})
		}
	}
	c.run("CORDON NODE node-2;")
	listed("node-2")
	require.Equal(c.t, []string{"node-1", "node-3"}, owners("during"))
	require.Equal(c.t, "node-2", c.owners()["junction first"])
	l.send(cordoned, 1, http.StatusOK)

	c.run("UNCORDON NODE node-2;")
	listed("(none)")
	require.Contains(c.t, owners("after"), "node-2")
	refused(c.t, c.ctx, c.session(client.Config{}), "DROP NODE node-2;", failure.CodeLiveNode)
	c.run("STOP;", "DROP DOMAIN cordoned;")
}

// colocationLosesNoRow joins running nodes by a rule, and then all of them by the default of the domain.
func colocationLosesNoRow(c *running) {
	l := c.startLine(unacked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
	load := l.startRows(each(c.Nodes)...)
	before := c.owners()
	c.run("CREATE PLACEMENT near FROM first TO second PREFER COLOCATION;")
	require.Equal(c.t, before, c.owners())

	c.run("ALTER PLACEMENT near SET POLICY REQUIRE COLOCATION;")
	owners := c.owners()
	require.Equal(c.t, owners["junction first"], owners["junction second"])
	require.Equal(c.t, "node-3", owners["emitter out"])
	load.flows()

	c.run("ALTER DOMAIN SET PLACEMENT REQUIRE COLOCATION;")
	owners = c.owners()
	require.Equal(c.t, []string{owners["emitter out"], owners["emitter out"]}, []string{owners["junction first"], owners["junction second"]})
	load.endExactly()
}

// alterationsLoseNoRow has no source that would repeat a lost row.
func alterationsLoseNoRow(c *running) {
	l := c.startLine(unacked, c.Nodes[2], c.Nodes[1], c.Nodes[0])
	c.run(createRelay("spare"))
	load := l.startRows(each(c.Nodes)...)
	for _, change := range [][2]string{
		{"DYNAMIC", "ALTER JUNCTION first SET FILTER WHERE input.id > 0;"},
		{"DYNAMIC", "ALTER EMITTER out SET FLUSH EACH 20ms MAX BATCH SIZE 1MiB;"},
		{"DYNAMIC", "ALTER RELAY middle SET CAPACITY 2;"},
		{"ENTITY_PAUSE", "ALTER JUNCTION second SET DETACHED;"},
		{"ENTITY_PAUSE", "ALTER EMITTER out SET DETACHED;"},
		{"ENTITY_PAUSE", "ALTER INGESTOR rows SET QUIESCE REJECT RETRY AFTER 2s;"},
		{"DOMAIN_PAUSE", "ALTER EMITTER out ADD FROM spare;"},
		{"DOMAIN_PAUSE", "ALTER WIRE JSON SCHEMA wire MODE LOOSE;"},
	} {
		require.Contains(c.t, strings.Join(c.run(change[1]), "\n"), "quiesce level: "+change[0], change[1])
		load.flows()
	}
	load.endExactly()
}

// stalledSinkKeepsItsSourceWaiting stalls for longer than the ACK TIMEOUT of a Kafka source on another node.
func stalledSinkKeepsItsSourceWaiting(c *running) {
	const timeout = 4 * time.Second
	l, b := c.startLine(acked, c.Nodes[1], c.Nodes[1], c.Nodes[2]), startCountingBrokers(c.t)
	c.on(c.Nodes[0], "CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+b.log.ListenAddrs()[0]+"', 'auto.offset.reset' = 'earliest'};",
		clauses.Replace(fmt.Sprint("CREATE INGESTOR log FROM KAFKA log TOPIC out OFFSET BY DOMAIN MODE ACK SEQUENTIAL ACK TIMEOUT ", timeout,
			" RETRY POLICY BACKOFF 10ms MAX 50ms ON QUIESCE SUSPEND DECODE USING json TO rows INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;")))
	resume := l.out.stall()
	c.must(b.writer.ProduceSync(c.ctx, &kgo.Record{Topic: "out", Value: oneRow(1)}, &kgo.Record{Topic: "out", Value: oneRow(2)}).FirstErr())
	c.until("the emitter calls", func() bool { return l.out.asked.Load() > 0 })
	// The length of the stall is the point of the test, not a wait for something.
	<-time.After(timeout + 2*time.Second)
	resume()
	// A repetition of the first record would come before the second.
	c.until("the second record arrives", func() bool { return l.arrived()[2] > 0 })
	require.Equal(c.t, map[int]int{1: 1, 2: 1}, l.arrived())
	c.run("STOP;")
}

// statusNamesWhoWaits fills the relay in front of a stalled sink.
func statusNamesWhoWaits(c *running) {
	l := c.startLine(unacked, c.Nodes[1], c.Nodes[1], c.Nodes[2])
	c.run("ALTER RELAY done SET CAPACITY 1;")
	load := l.startRows(c.Nodes)
	resume := l.out.stall()
	const wait = `from=node-2 to=node-3 for=\S+: .*room in the relay`
	for _, n := range c.Nodes {
		c.shows(n, "the batch that waits", func(s localcluster.Status) bool {
			return slices.ContainsFunc(s.Sections["warnings"], regexp.MustCompile("^- a batch waits: domain=waiting relay=done "+wait).MatchString)
		})
		described := regexp.MustCompile(`waiting \d: ` + wait)
		c.until(n.Name+" describes the wait", func() bool { return described.MatchString(c.asks(n, "DESCRIBE RELAY done;")) })
	}
	resume()
	load.endExactly()
	c.shows(c.Nodes[0], "no wait", func(s localcluster.Status) bool {
		return !strings.Contains(strings.Join(s.Sections["warnings"], ""), "waits")
	})
}

func certificatesAreOnEveryListener(c *running) {
	c.startLine(acked, c.Nodes[0], c.Nodes[0], c.Nodes[0])
	c.run("CREATE RESOURCE certs;")
	upload := func() *certificatetest.Authority {
		authority, err := certificatetest.NewAuthority()
		c.must(err)
		bundle, err := authority.Issue("secure.test")
		c.must(err)
		files := c.t.TempDir()
		c.must(bundle.Write(files))
		result, err := c.session(client.Config{}).Upload(c.ctx, "certs", files)
		c.must(err)
		c.must(result.Err())
		return authority
	}
	presents := func(authority *certificatetest.Authority) {
		c.t.Helper()
		for _, n := range c.Nodes {
			connection, err := (&tls.Dialer{Config: &tls.Config{RootCAs: authority.Pool(), ServerName: "secure.test"}}).DialContext(c.ctx, "tcp", n.HTTPS)
			require.NoError(c.t, err, n.Name)
			c.must(connection.Close())
		}
	}
	first := upload()
	c.run("CREATE VHOST secure secure.test WITH TLS certs VERSION 1;")
	presents(first)
	second := upload()
	c.run("REBIND RESOURCE certs TO VERSION 2 FOR VHOST secure;")
	presents(second)
	// Neither a running nor a stopped domain pauses for another version.
	for _, then := range []string{"STOP;", "START;"} {
		for version, authority := range []*certificatetest.Authority{first, second} {
			lines := c.run(fmt.Sprintf("REBIND RESOURCE certs TO VERSION %d FOR VHOST secure;", version+1))
			require.Contains(c.t, strings.Join(lines, "\n"), "quiesce level: DYNAMIC")
			presents(authority)
		}
		c.run(then)
	}

	// The copy of one node is damaged, so that node alone cannot install the next version.
	damaged := c.Running(c.settle())[1]
	keys := func() []string {
		var found []string
		c.must(filepath.WalkDir(contentsOf(damaged), func(path string, entry fs.DirEntry, err error) error {
			if err == nil && entry.Name() == "tls.key" {
				found = append(found, path)
			}
			return err
		}))
		return found
	}
	former := keys()
	upload()
	fresh := slices.DeleteFunc(keys(), func(path string) bool { return slices.Contains(former, path) })
	require.Len(c.t, fresh, 1)
	c.must(errors.Join(os.Remove(fresh[0]), os.WriteFile(fresh[0], []byte("damaged"), 0o600)))
	result, err := c.session(client.Config{}).Execute(c.ctx, "REBIND RESOURCE certs TO VERSION 3 FOR VHOST secure;")
	c.must(err)
	require.ErrorContains(c.t, result.Err(), damaged.Name)
	presents(second)
	require.Contains(c.t, c.asks(damaged, "SHOW CREATE VHOST secure;"), "VERSION 2;")
	for _, n := range c.Nodes {
		c.posts(n, "/secured", string(oneRow(1)), http.StatusOK)
		// A test that fails shows these logs.
		require.NotRegexp(c.t, `-----BEGIN|MI[GHI][A-Za-z0-9+/]{40}`, n.Output(), "a certificate or a key")
	}
}
