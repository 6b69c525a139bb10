package simulation_test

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
	"nervix/tools/test/simulation"
)

// TestNodesComeAndGoDuringCommands has the cases in which every node is back in time.
func TestNodesComeAndGoDuringCommands(t *testing.T) {
	for domain, test := range map[string]func(*running){"paused": leaderChangesInAPause, "joined": nodesJoinAndRestartDuringABarrier} {
		t.Run(domain, func(t *testing.T) {
			scenario(t, lasting, func(_ *testing.T, c *running) { test(c.in(domain)) })
		})
	}
}

// leaderChangesInAPause stops the leader while a stalled sink holds up the drain of its change.
func leaderChangesInAPause(c *running) {
	former := c.settle()
	others := c.Running(former)
	l := c.startLine(unacked, others[0], others[1], others[0])
	load := l.startRows(each(others)...)
	resume := l.stall(others[0])
	altered, _ := c.begin(c.session(client.Config{}), "ALTER WIRE JSON SCHEMA wire MODE LOOSE;")
	for _, n := range others {
		c.until(n.Name+" pauses", func() bool {
			answer, err := c.offer(n, l.path(), oneRow(-1))
			c.must(err)
			return answer.Status == http.StatusServiceUnavailable
		})
	}
	former.Kill()
	c.shows(others[0], "another leader", func(s localcluster.Status) bool { return s.Leader != "" && s.Leader != former.Name })
	former.Start()
	resume()
	altered()
	for _, n := range c.Nodes {
		c.posts(n, l.path(), `{"id":-2,"unknown":true}`, http.StatusAccepted)
	}
	load.endExactly()
	require.Equal(c.t, []int{1, 3}, []int{l.arrived()[0], l.arrived()[-2]})
}

// nodesJoinAndRestartDuringABarrier holds a command with a silent node. Its result covers the processes that came meanwhile.
func nodesJoinAndRestartDuringABarrier(c *running) {
	leader := c.settle()
	silent := c.Running(leader)[0]
	l := c.startLine(acked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
	c.run("STOP;")
	fourth := c.addFourth()
	silent.ToAll(c.Cut)
	started, returned := c.begin(c.session(at(leader)), "START;")
	c.shows(leader, "the start", func(s localcluster.Status) bool {
		return slices.Contains(s.Sections["domains"], "- joined status=Running pace=UNPACED")
	})
	fourth.Start()
	c.shows(leader, "four voters", func(s localcluster.Status) bool { return len(s.Voters) == 4 })
	select {
	case <-returned:
		c.t.Fatal("START has not waited for the silent node")
	default:
	}
	silent.Kill()
	silent.ToAll(c.Heal)
	silent.Start()
	started()
	for id, n := range c.Nodes {
		l.send(n, id, http.StatusOK)
	}
	require.Equal(c.t, map[int]int{0: 1, 1: 1, 2: 1, 3: 1}, l.arrived())
}

// TestKilledOwnerLosesNothingThatWasAnswered kills the host of a group under load, and then drops it.
func TestKilledOwnerLosesNothingThatWasAnswered(t *testing.T) {
	scenario(t, failing, func(t *testing.T, c *running) {
		leader := c.settle()
		victim, other := c.Running(leader)[0], c.Running(leader)[1]
		l, beside := c.in("hit").startLine(acked, victim, victim, other), c.in("beside").startLine(acked, other, leader, other)
		l.run("CREATE PLACEMENT pair FROM first TO second REQUIRE COLOCATION;")
		held := []func(){l.holdRow(other), beside.holdRow(leader)}
		before, besideBefore := l.owners(), beside.owners()
		watched := l.subscribe(leader, "done")
		load, besideLoad := l.startRows(c.Nodes, c.Nodes, c.Nodes), beside.startRows(each(c.Running(victim))...)

		victim.Kill()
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
	})
}

// subscribe follows a relay from one node, without ever resuming. greatest returns the greatest id once the domain has stopped.
func (c *running) subscribe(n *simulation.Node, relay string) (greatest func() int64) {
	result, err := c.session(client.Config{Address: n.Settings.GRPCListen, OneRun: true}).Execute(c.ctx, "CREATE SUBSCRIPTION watched TO "+relay+";")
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

// TestNamesakeOfADomainInheritsNothingOnAFormerOwner replaces a domain while its owner is lost, and then fails over to it.
func TestNamesakeOfADomainInheritsNothingOnAFormerOwner(t *testing.T) {
	scenario(t, electing, func(t *testing.T, c *running) {
		first, second := c.Nodes[1], c.Nodes[2]
		const counted = "BEGIN; CREATE RELAY fresh SCHEMA row UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP; CREATE DEDUPLICATOR once " +
			"FROM rows DEDUPLICATE ON id MAX TIME 1h UNBRANCHED TO fresh INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG; COMMIT;"
		c.on(first, counted)
		c.post(7)
		c.must(first.Stop())
		c.on(second, "STOP;", "DROP DOMAIN served;", "CREATE DOMAIN served;", servedGraph, counted, "START;")
		c.startAll()
		c.run(c.only(first)...)
		c.must(second.Stop())
		c.moves("deduplicator once", first)
		require.Contains(t, strings.Join(c.run("SHOW RELAY fresh MATERIALIZED STATE;"), "\n"), "is empty")
		c.post(7, first)
		require.Contains(t, strings.Join(c.run("STOP;", "SHOW RELAY fresh MATERIALIZED STATE;"), "\n"), `{"id":7}`)
	})
}

// TestResumeFindsTheRowsOfALostOwner loses the owner of a stopped relay. Its reader has restarted, and so has no copy in memory.
func TestResumeFindsTheRowsOfALostOwner(t *testing.T) {
	scenario(t, electing, func(t *testing.T, c *running) {
		owner, reader := c.Nodes[1], c.Nodes[2]
		c.on(owner, "CREATE JUNCTION keep FROM rows INTO latest MATERIALIZED WHERE id = 7;")
		c.on(reader, "CREATE JUNCTION sum FROM rows WHERE id = 1 USING MATERIALIZED STATE latest REQUIRED SKIP INTO sums MATERIALIZED SET id = input.id + relay_state.latest.id;")
		c.post(7)
		c.run("STOP;", "START RESUME;", "STOP;")
		c.must(reader.Stop())
		c.startAll()
		c.run(c.only(reader)...)
		owner.Kill()
		c.moves("relay latest", reader)
		c.run("START RESUME;")
		c.post(1, reader)
		require.Contains(t, strings.Join(c.run("STOP;", "SHOW RELAY sums MATERIALIZED STATE;"), "\n"), `{"id":8}`)
		require.Contains(t, c.run("START;"), "emptied materialized relay 'latest', which had 1 row(s); START RESUME would have kept them")
	})
}

// moves waits until the leader has given a node of the domain served to an owner, and has installed that.
func (c *running) moves(node string, to *simulation.Node) {
	c.t.Helper()
	c.shows(to, node+" as its own", func(s localcluster.Status) bool { return s.Owners("served")[node] == to.Name })
	c.run(createRelay("passing"), "DROP RELAY passing;")
}
