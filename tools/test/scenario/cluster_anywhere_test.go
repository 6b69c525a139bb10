package scenario

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/coder/websocket"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/controlplane/client"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/tools/harness/localcluster"
)

// TestEveryNodeAnswersForTheOthers has the cases in which a node is asked about what others own.
func TestEveryNodeAnswersForTheOthers(t *testing.T) {
	c := startCluster(t, lasting)
	c.part("chained", branchCrossesALongChain)
	c.part("followed", followersReadAndDoNotChange)
	c.part("looked", lookupsWorkEverywhereAtOnce)
	c.part("ruled", rulesDecideWhoSharesAnOwner)
	c.part("framed", socketsOfAllNodesReachOneSink)
	c.part("logged", recordsOfALogCrossTheNodes)
}

// next opens a subscription at a node. The function returns the next rows as JSON.
func (c *running) next(at *localcluster.Node, relay string) func() string {
	config := only(at)
	config.Domain = c.domain
	result, err := c.session(config).Execute(c.ctx, "CREATE SUBSCRIPTION s TO "+relay+";")
	c.must(err)
	c.must(result.Err())
	return func() string {
		rows, err := result.Subscriptions[0].Next(c.ctx)
		c.must(err)
		text, err := json.Marshal(rows.Record)
		c.must(err)
		return string(text)
	}
}

// tells returns the answer of one node, which cannot send its client to another.
func (c *running) tells(n *localcluster.Node, statement string) string {
	c.t.Helper()
	config := only(n)
	config.Domain = c.domain
	s := c.session(config)
	defer s.Close(c.ctx)
	return strings.Join(completed(c.t, c.ctx, s, statement), "\n")
}

func branchCrossesALongChain(c *running) {
	script := `CREATE SCHEMA key (tenant STRING); CREATE BRANCH tenants SCHEMA key TTL 1h; CREATE SCHEMA row (tenant STRING, id I64);
		CREATE WIRE JSON SCHEMA wire MODE STRICT (tenant STRING, id INTEGER); CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row;
		CREATE VHOST site 127.0.0.1; CREATE ENDPOINT rows ON site PATH '/chained' TYPE HTTP; CREATE RELAY r1 SCHEMA row BRANCHED BY tenants;
		CREATE INGESTOR rows FROM ENDPOINT rows MODE ` + acked + ` ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json
			TO r1 INHERIT ALL BRANCHED BY tenants SET tenant = output.tenant $FLUSH ON GENERAL ERROR LOG;`
	for i := 2; i <= 13; i++ {
		script += fmt.Sprintf("CREATE RELAY r%d SCHEMA row BRANCHED BY tenants; CREATE JUNCTION j%[1]d FROM r%d BRANCHED BY tenants TO r%[1]d INHERIT ALL $FLUSH;", i, i-1)
	}
	c.run("CREATE DOMAIN chained;", "ALTER DOMAIN SET PLACEMENT SUGGEST SEPARATION;", "BEGIN;"+clauses.Replace(script)+"COMMIT;")
	owners := c.owners()
	require.NotEqual(c.t, owners["junction j2"], owners["junction j3"])
	everywhere := func(want string) {
		for _, n := range c.Nodes {
			require.Regexp(c.t, "(?m)^"+want+"$", c.tells(n, "DESCRIBE RELAY r13 WHERE (tenant = 'acme');"), n.Name)
		}
	}
	everywhere("not exists")
	c.run("START;")
	everywhere("not exists")
	next := c.next(c.Nodes[0], "r13")
	c.posts(c.Nodes[0], "/chained", `{"tenant":"acme","id":7}`, http.StatusOK)
	require.JSONEq(c.t, `[{"tenant":"acme","id":7}]`, next())
	everywhere("exists")
	c.run("STOP;")
}

func followersReadAndDoNotChange(c *running) {
	leader, open := c.settle(), c.session(client.Config{Domain: "served"})
	completed(c.t, c.ctx, open, "BEGIN;", createRelay("unborn"))
	listed := func(n *localcluster.Node) string {
		return regexp.MustCompile(` (age|idle)=\S+`).ReplaceAllString(c.tells(n, "SHOW TRANSACTIONS;"), "")
	}
	c.domain = "served"
	require.Contains(c.t, listed(leader), open.Transaction()+" owner=admin domain=served state=OPEN pending=1")
	for _, follower := range c.Running(leader) {
		c.until(follower.Name+" lists what the leader does", func() bool { return listed(follower) == listed(leader) })
		raw := sessiontest.Web{Address: follower.Console}.Dial(c.t, "", nil)
		raw.Login("admin", "")
		result := raw.Ask(&wire.Execute{Domain: "served", Text: createRelay("refused")}).(*wire.Result)
		require.Equal(c.t, []string{string(failure.CodeNotLeader), leader.Name}, []string{result.Failures[0].Code, result.Redirect.Leader})
		require.Equal(c.t, wire.DispositionCompleted, raw.Ask(&wire.Execute{Domain: "served", Text: "DESCRIBE RELAY rows;"}).(*wire.Result).Disposition)
		require.IsType(c.t, &wire.SubscriptionOpened{}, raw.Ask(&wire.Execute{Domain: "served", Text: "CREATE SUBSCRIPTION s TO rows;"}))
	}
	completed(c.t, c.ctx, open, "REVERT;")
	c.holds(c.Nodes)
}

func lookupsWorkEverywhereAtOnce(c *running) {
	for _, step := range [][3]string{
		{"CREATE DOMAIN looked;", "DESCRIBE DOMAIN;", "looked"},
		{"CREATE SCHEMA row (id I64);", "SHOW CREATE SCHEMA row;", "id I64"},
		{createRelay("rows"), "DESCRIBE RELAY rows;", "rows"},
	} {
		c.run(step[0])
		for _, n := range c.Nodes {
			require.Contains(c.t, c.tells(n, step[1]), step[2], n.Name)
		}
	}
	c.run("CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER);", "CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row;", "CREATE RESOURCE files;")
	files := c.t.TempDir()
	c.must(errors.Join(os.WriteFile(filepath.Join(files, "rows.jsonl"), oneRow(7), 0o600), os.WriteFile(filepath.Join(files, "bad.jsonl"), []byte("no row"), 0o600)))
	s := c.session(client.Config{})
	result, err := s.Upload(c.ctx, "files", files)
	c.must(err)
	c.must(result.Err())
	result, err = s.Execute(c.ctx, strings.Replace(knownMap, "rows.jsonl", "bad.jsonl", 1))
	c.must(err)
	require.ErrorContains(c.t, result.Err(), "bad.jsonl")
	c.run(knownMap)
	for _, n := range c.Nodes {
		require.Equal(c.t, `{"id":7}`, c.tells(n, "LOOKUP known KEY 7;"), n.Name)
	}
}

func rulesDecideWhoSharesAnOwner(c *running) {
	pair := func(name string) string {
		return strings.ReplaceAll(createRelay("N1")+createRelay("N2")+createRelay("N3")+createRelay("N4")+`
			CREATE JUNCTION Na FROM N1 UNBRANCHED TO N2 INHERIT ALL $FLUSH; CREATE JUNCTION Nb FROM N2 UNBRANCHED TO N3 INHERIT ALL $FLUSH;`, " N", " "+name)
	}
	c.run("CREATE DOMAIN ruled;", "ALTER DOMAIN SET PLACEMENT SUGGEST SEPARATION;", clauses.Replace("BEGIN; CREATE SCHEMA row (id I64);"+
		pair("hard")+pair("soft")+pair("free")+`CREATE JUNCTION hardc FROM hard3 UNBRANCHED TO hard4 INHERIT ALL $FLUSH;
		CREATE RELAY rates SCHEMA row UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP;
		CREATE JUNCTION reader FROM free4 UNBRANCHED USING MATERIALIZED STATE rates REQUIRED SKIP TO soft4 INHERIT ALL $FLUSH;
		CREATE PLACEMENT hard FROM harda TO hardc REQUIRE COLOCATION; CREATE PLACEMENT soft FROM softa TO softb PREFER COLOCATION;
		CREATE PLACEMENT reads FROM rates TO reader REQUIRE COLOCATION; COMMIT;`), "START;")
	owners, host := c.owners(), c.owners()["junction harda"]
	require.Equal(c.t, []string{host, host}, []string{owners["junction hardb"], owners["junction hardc"]})
	require.Regexp(c.t, `members: harda,hardb,hardc\n +host: `+host, c.tells(c.Nodes[1], "DESCRIBE DOMAIN;"))
	require.Equal(c.t, owners["junction softa"], owners["junction softb"])
	require.NotEqual(c.t, owners["junction freea"], owners["junction freeb"])
	require.Regexp(c.t, `connected: true\n +covered: rates,reader\n`, c.tells(c.Nodes[1], "DESCRIBE PLACEMENT reads;"))
	require.Equal(c.t, []bool{true, true}, []bool{owners["relay rates"] != "", owners["relay rates"] == owners["junction reader"]})
	c.run("STOP;")
}

func socketsOfAllNodesReachOneSink(c *running) {
	l := c.startLine(acked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
	c.run("CREATE ENDPOINT frames ON site PATH '/frames' TYPE WEBSOCKETS;",
		clauses.Replace("CREATE INGESTOR frames FROM ENDPOINT frames MODE "+unacked+" ON QUIESCE BUFFER MAX SIZE 1MiB"+intoRows))
	for id, n := range c.Nodes {
		conn, _, err := websocket.Dial(c.ctx, "ws://"+n.HTTP+"/frames", nil)
		c.must(err)
		defer conn.CloseNow()
		c.must(conn.Write(c.ctx, websocket.MessageText, oneRow(id)))
	}
	l.arrivesOnce(len(c.Nodes))
}

// recordsOfALogCrossTheNodes comes last, because it adds a node and restarts another.
func recordsOfALogCrossTheNodes(c *running) {
	l, b := c.startLine(acked, c.Nodes[0], c.Nodes[0], c.Nodes[0]), startCountingBrokers(c.t)
	var joins atomic.Int32
	b.log.ControlKey(kmsg.JoinGroup.Int16(), func(kmsg.Request) (kmsg.Response, error, bool) {
		joins.Add(1)
		return nil, nil, false
	})
	c.on(c.Nodes[0], createRelay("firsts"), clauses.Replace("CREATE DEDUPLICATOR once FROM rows DEDUPLICATE ON id MAX TIME 1h UNBRANCHED TO firsts INHERIT ALL $FLUSH;"))
	owner := c.Nodes[2]
	c.on(owner, "CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+b.log.ListenAddrs()[0]+"', 'auto.offset.reset' = 'earliest'};",
		clauses.Replace("CREATE INGESTOR log FROM KAFKA log TOPIC out OFFSET BY CONSUMER GROUP g "+confirmedGroups+intoRows))
	produce := func(id int) {
		c.must(b.writer.ProduceSync(c.ctx, &kgo.Record{Topic: "out", Value: oneRow(id)}).FirstErr())
	}
	described := func(total int) {
		want := regexp.MustCompile(fmt.Sprintf(`(?s)\nowner: %s\n.*messages_total sent relay=rows physical_node=%[1]s total=%d `, owner.Name, total))
		c.until("the first node tells what the owner has counted", func() bool { return want.MatchString(c.tells(c.Nodes[0], "DESCRIBE INGESTOR log;")) })
	}

	next := c.next(c.Nodes[1], "firsts")
	l.out.down.Store(true)
	produce(1)
	require.JSONEq(c.t, `[{"id":1}]`, next())
	c.until("the emitter fails", func() bool {
		return !strings.Contains(c.tells(c.Nodes[1], "DESCRIBE EMITTER out;"), "transient error: -")
	})
	require.Equal(c.t, []int{0, 0}, []int{len(l.arrived()), b.committed(c.t, "g")})
	l.out.down.Store(false)
	l.arrivesOnce(1)
	c.until("the offset is committed", func() bool { return b.committed(c.t, "g") == 1 })
	described(1)

	before := joins.Load()
	require.Positive(c.t, before)
	_, err := c.Add(c.ctx)
	c.must(err)
	c.startAll()
	c.run(createRelay("unrelated"), clauses.Replace("CREATE JUNCTION unrelated FROM firsts UNBRANCHED TO unrelated INHERIT ALL $FLUSH;"))
	produce(2)
	l.arrivesOnce(2)
	require.Equal(c.t, before, joins.Load(), "the consumer has kept its session")

	c.run(c.Only(owner)...) // so that nobody takes its steps over
	c.must(owner.Stop())
	c.startAll()
	described(2)
}

// committed returns the offset of a group in the topic out; 0 for none.
func (b *countingBrokers) committed(t *testing.T, group string) int {
	offsets, err := kadm.NewClient(b.writer).FetchOffsets(t.Context(), group)
	if !errors.Is(err, kerr.GroupIDNotFound) {
		require.NoError(t, err)
	}
	return int(max(offsets["out"][0].At, 0))
}
