package scenario

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

// failing loses a node after the default interval. A busy machine does not keep a living node silent for so long.
var failing = localcluster.Config{Settings: map[string]string{"raft-tick": "1s"}}

// begin gives a statement that must succeed, without waiting for it.
func (c *running) begin(statement string) (wait func()) {
	s := c.session(client.Config{})
	return c.meanwhile(func(ctx context.Context) error {
		result, err := s.Execute(ctx, statement)
		if err != nil {
			return err
		}
		return result.Err()
	})
}

// TestNodesComeAndGoDuringCommands has the cases in which every node is back in time.
func TestNodesComeAndGoDuringCommands(t *testing.T) {
	c := startCluster(t, lasting)
	c.part("paused", leaderChangesInAPause)
	c.part("joined", nodesJoinAndRestartDuringABarrier)
}

// leaderChangesInAPause stops the leader while a stalled sink holds up the drain of its change.
func leaderChangesInAPause(c *running) {
	former := c.settle()
	others := c.Running(former)
	l := c.startLine(unacked, others[0], others[1], others[0])
	load := l.startRows(each(others)...)
	resume := l.stall(others[0])
	altered := c.begin("ALTER WIRE JSON SCHEMA wire MODE LOOSE;")
	for _, n := range others {
		c.until(n.Name+" pauses", func() bool {
			answer, err := n.Post(c.ctx, l.path(), oneRow(-1))
			c.must(err)
			return answer.Status == http.StatusServiceUnavailable
		})
	}
	c.must(former.Kill())
	c.shows(others[0], "another leader", func(s localcluster.Status) bool { return s.Leader != "" && s.Leader != former.Name })
	c.must(former.Start())
	resume()
	altered()
	for _, n := range c.Nodes {
		c.posts(n, l.path(), `{"id":-2,"unknown":true}`, http.StatusAccepted)
	}
	load.endExactly()
	require.Equal(c.t, []int{1, 3}, []int{l.arrived()[0], l.arrived()[-2]})
}

// nodesJoinAndRestartDuringABarrier holds a command with a frozen node. Its result covers the processes that came meanwhile.
func nodesJoinAndRestartDuringABarrier(c *running) {
	leader := c.settle()
	frozen := c.Running(leader)[0]
	l := c.startLine(acked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
	c.run("STOP;")
	fourth, err := c.Add(c.ctx)
	c.must(err)
	c.must(frozen.Freeze())
	s := c.session(client.Config{Address: leader.Session})
	returned := make(chan struct{})
	started := c.meanwhile(func(ctx context.Context) error {
		defer close(returned)
		result, err := s.Execute(ctx, "START;")
		if err != nil {
			return err
		}
		return result.Err()
	})
	c.shows(leader, "the start", func(s localcluster.Status) bool {
		return slices.Contains(s.Sections["domains"], "- joined status=Running pace=UNPACED")
	})
	c.must(fourth.Start())
	c.shows(leader, "four voters", func(s localcluster.Status) bool { return len(s.Voters) == 4 })
	select {
	case <-returned:
		c.t.Fatal("START has not waited for the frozen node")
	default:
	}
	c.must(frozen.Kill())
	c.must(frozen.Start())
	started()
	for id, n := range c.Nodes {
		l.send(n, id, http.StatusOK)
	}
	require.Equal(c.t, map[int]int{0: 1, 1: 1, 2: 1, 3: 1}, l.arrived())
}

// holdRow leaves the row -7 in the buffer of a junction on one node. A restart of that junction would flush or lose it.
func (l line) holdRow(owner *localcluster.Node) (stillHeld func()) {
	l.on(owner, clauses.Replace(strings.ReplaceAll(`BEGIN; CREATE ENDPOINT held ON site PATH '/DOMAIN_held' TYPE HTTP;
		CREATE RELAY held SCHEMA row UNBRANCHED; CREATE RELAY released SCHEMA row UNBRANCHED;
		CREATE INGESTOR held FROM ENDPOINT held MODE `+unacked+` ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json TO held INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;
		CREATE JUNCTION hold FROM held UNBRANCHED TO released INHERIT ALL FLUSH EACH 1h MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG;
		CREATE EMITTER released FROM released $POST $FLUSH ON GENERAL ERROR LOG; COMMIT;`, "DOMAIN", l.domain)))
	l.posts(owner, l.path()+"_held", string(oneRow(-7)), http.StatusAccepted)
	return func() { require.Zero(l.t, l.arrived()[-7], "the buffer was flushed") }
}

// TestKilledOwnerLosesNothingThatWasAnswered kills the host of a group under load, and then drops it.
func TestKilledOwnerLosesNothingThatWasAnswered(t *testing.T) {
	c := startCluster(t, failing)
	leader := c.settle()
	victim, other := c.Running(leader)[0], c.Running(leader)[1]
	l, beside := c.in(t, "hit").startLine(acked, victim, victim, other), c.in(t, "beside").startLine(acked, other, leader, other)
	l.run("CREATE PLACEMENT pair FROM first TO second REQUIRE COLOCATION;")
	held := []func(){l.holdRow(other), beside.holdRow(leader)}
	before, besideBefore := l.owners(), beside.owners()
	watched := l.subscribe(leader, "done")
	load, besideLoad := l.startRows(c.Nodes, c.Nodes, c.Nodes), beside.startRows(each(c.Running(victim))...)

	c.must(victim.Kill())
	l.shows(leader, "no part on the victim", func(s localcluster.Status) bool {
		return !slices.Contains(slices.Collect(maps.Values(s.Owners("hit"))), victim.Name)
	})
	load.flows()
	after, failedOver := l.owners(), load.last.Load()
	require.Equal(t, after["junction first"], after["junction second"])
	for node, owner := range before {
		require.True(t, owner == victim.Name || after[node] == owner, "%s went from %s to %s", node, owner, after[node])
	}
	require.Equal(t, besideBefore, beside.owners())
	require.Contains(t, c.status(leader).Sections["schedule"],
		"- domain=hit kind=junction name=first owner="+after["junction first"]+" replicas=-")

	c.sees(leader, victim, "unavailable") // a failover counts from its last answer, and this from its first failed probe
	c.run("DROP NODE " + victim.Name + ";")
	require.Equal(t, []string{leader.Name, other.Name}, c.status(leader).Voters)
	for _, stillHeld := range held {
		stillHeld()
	}
	missing, _ := load.end()
	require.Empty(t, missing)
	besideLoad.endExactly()
	require.Equal(t, []int{1, 1}, []int{l.arrived()[-7], beside.arrived()[-7]})
	require.Greater(t, watched(), failedOver)
}

// subscribe follows a relay from one node, without ever resuming. greatest returns the greatest id once the domain has stopped.
func (c *running) subscribe(at *localcluster.Node, relay string) (greatest func() int64) {
	result, err := c.session(client.Config{Address: at.Session, OneRun: true}).Execute(c.ctx, "CREATE SUBSCRIPTION watched TO "+relay+";")
	c.must(err)
	c.must(result.Err())
	var id int64
	ended := c.meanwhile(func(ctx context.Context) error {
		for {
			rows, err := result.Subscriptions[0].Next(ctx)
			if err != nil {
				return ctx.Err()
			}
			id = max(id, slices.Max(rows.Record.Column(0).(*array.Int64).Values()))
		}
	})
	return func() int64 {
		ended()
		return id
	}
}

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
