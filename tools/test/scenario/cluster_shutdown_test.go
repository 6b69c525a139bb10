package scenario

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

// The default leaves room for a busy machine, and still tells a stop from the timeout of a drain.
var stopBound = flag.Duration("stop-bound", 10*time.Second, "the longest gap in the rows during a stop, and the longest stop of all nodes; 2s on an idle machine")

func (c *running) stopTogether(nodes ...*localcluster.Node) time.Duration {
	c.t.Helper()
	var stopping errgroup.Group
	began := time.Now()
	for _, n := range nodes {
		stopping.Go(n.Stop)
	}
	c.must(stopping.Wait())
	return time.Since(began)
}

// No node is ever lost here, so the rows flow only if the one that is away has left nothing behind.
func TestRollingRestartIsNotNoticed(t *testing.T) {
	c := startCluster(t, lasting)
	l := c.in(t, "through").startLine(unacked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
	countsOnce := l.addTotals(c.Nodes[0], c.Nodes[1])
	load := l.startRows(c.Nodes, c.Nodes, c.Nodes)
	for _, n := range c.Nodes {
		c.must(n.Stop())
		asked := l.out.asked.Load()
		load.flows()
		l.until("rows arrive without "+n.Name, func() bool { return l.out.asked.Load() > asked+5 })
		require.NotContains(t, slices.Collect(maps.Values(l.owners())), n.Name)
		l.run(createRelay("without_"+strings.TrimPrefix(n.Name, "node-")), "DROP RELAY without_"+strings.TrimPrefix(n.Name, "node-")+";")
		require.Regexp(t, `(?s)admission phase finished" outcome=Completed.*handed its steps over.*drain-support phase finished" outcome=Completed.*`+
			`terminal-teardown phase finished" outcome=Completed`, n.Output())
		c.must(n.Start())
		c.must(c.Until(c.ctx, func() error { return n.Ready(c.ctx) }))
		load.flows()
	}
	require.Contains(t, c.status(c.settle()).Sections["raft"], "raft.cordoned_nodes: (none)")
	require.Regexp(t, `^rebalanced all domains \(moved [1-9]`, l.run("REBALANCE;")[0])
	loads := map[string]int{}
	for step, owner := range l.owners() {
		if !strings.HasPrefix(step, "relay ") && step != "ingestor rows" {
			loads[owner]++
		}
	}
	require.Equal(t, map[string]int{"node-1": 2, "node-2": 2, "node-3": 2}, loads)
	load.endExactly()
	t.Log("the longest gap:", l.out.longestGap())
	require.Less(t, l.out.longestGap(), *stopBound)
	countsOnce(int(load.last.Load()))
}

func TestNodesStopTogether(t *testing.T) {
	c := startCluster(t, lasting)
	l := c.in(t, "through").startLine(unacked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
	countsOnce, sent := l.addTotals(c.Nodes[0], c.Nodes[1]), 0
	send := func(to *localcluster.Node) {
		sent++
		l.send(to, sent, http.StatusAccepted)
	}
	for _, together := range [][]*localcluster.Node{c.Nodes, {c.settle(), c.Running(c.settle())[0]}} {
		c.session(client.Config{})
		for _, n := range c.Nodes {
			send(n)
		}
		took := c.stopTogether(together...)
		t.Log(len(together), "nodes have stopped in", took)
		require.Less(t, took, *stopBound)
		if rest := c.Running(); len(rest) > 0 {
			// It has no majority, and needs none for what it owns.
			send(rest[0])
			l.arrivesOnce(sent)
			took = c.stopTogether(rest[0])
			t.Log("the last node has stopped in", took)
			require.Less(t, took, *stopBound)
		}
		c.startAll()
	}
	l.run("STOP;")
	l.arrivesOnce(sent)
	countsOnce(sent)
}

// The sink keeps a drain waiting, so that the test can look at it.
func TestDrainingNodeIsShownAndTakesNothingNew(t *testing.T) {
	c := startCluster(t, lasting)
	leader := c.settle()
	stopping, other := c.Running(leader)[0], c.Running(leader)[1]
	l := c.in(t, "through").startLine(unacked, stopping, other, leader)
	draining := func(because string) {
		l.shows(other, "the drain", func(s localcluster.Status) bool {
			return slices.ContainsFunc(s.Sections["warnings"], func(line string) bool {
				return strings.HasPrefix(line, "- node '"+stopping.Name+"' is draining, because "+because+"; it still owns ")
			})
		})
	}
	onto := "RELOCATION JUNCTION second ONTO NODE " + stopping.Name + " IGNORE PREFERENCES;"
	reader := l.session(client.Config{Address: other.Session})
	require.Contains(t, completed(t, c.ctx, reader, "DESCRIBE "+onto)[4], "owner="+other.Name+" moves=yes")

	resume, admin := l.stall(leader), l.session(client.Config{})
	drained := c.meanwhile(func(ctx context.Context) error {
		result, err := admin.Execute(ctx, "DRAIN NODE "+stopping.Name+";")
		if err != nil {
			return err
		}
		return result.Err()
	})
	draining("of DRAIN NODE")
	resume()
	drained()
	require.Contains(t, c.status(leader).Sections["raft"], "raft.cordoned_nodes: "+stopping.Name)
	require.NotContains(t, slices.Collect(maps.Values(l.owners())), stopping.Name)
	l.run("UNCORDON NODE "+stopping.Name+";", "RELOCATE JUNCTION first ONTO NODE "+stopping.Name+" IGNORE PREFERENCES;", "CORDON NODE "+stopping.Name+";")

	resume = l.stall(leader)
	stopped := c.meanwhile(func(context.Context) error { return stopping.Stop() })
	draining("it is terminating")
	result, err := reader.Execute(c.ctx, "DESCRIBE "+onto)
	c.must(err)
	require.ErrorContains(t, result.Err(), "it is terminating")
	for _, address := range []string{stopping.Session, stopping.HTTP, stopping.Observability} {
		l.until(address+" is closed", func() bool { return refuses(address) })
	}
	require.True(t, stopping.Running())
	resume()
	stopped()
	require.NotEqual(t, stopping.Name, l.owners()["junction first"])

	c.must(stopping.Start())
	c.settle()
	require.Contains(t, c.status(leader).Sections["raft"], "raft.cordoned_nodes: "+stopping.Name, "the cordon of an operator stays")
	l.run("UNCORDON NODE "+stopping.Name+";", "RELOCATE JUNCTION first ONTO NODE "+stopping.Name+" IGNORE PREFERENCES;")

	// A second signal is a crash: nothing moves, and the others wait for the node.
	resume = l.stall(leader)
	ended := c.meanwhile(func(ctx context.Context) error {
		if err := stopping.Stop(); err == nil || !strings.Contains(err.Error(), "ended with 130") {
			t.Error("the second signal has not decided:", err)
		}
		return nil
	})
	draining("it is terminating")
	l.until("the admission has ended", func() bool { return strings.Count(stopping.Output(), "admission phase finished") == 2 })
	c.must(syscall.Kill(stopping.PID(), syscall.SIGINT))
	ended()
	require.Regexp(t, `drain-support phase finished" outcome=Forced\n.*a second signal has come.*phase=drain-support\n$`, stopping.Output())
	require.Equal(t, stopping.Name, c.status(leader).Owners(l.domain)["junction first"])
	resume()
}

func refuses(address string) bool {
	conn, err := net.DialTimeout("tcp", address, time.Second)
	if err == nil {
		_ = conn.Close() // It has told what it should.
	}
	return err != nil
}

func TestStuckNodesStopAtTheDrainTimeout(t *testing.T) {
	config := localcluster.Config{Settings: maps.Clone(lasting.Settings)}
	config.Settings["drain-timeout"] = "1500ms"
	c := startCluster(t, config)
	l := c.in(t, "through").startLine(unacked, c.Nodes[0], c.Nodes[0], c.Nodes[1])
	l.addTotals(c.Nodes[1], c.Nodes[2])
	defer l.stall(c.Nodes[2])()
	require.Less(t, c.stopTogether(c.Nodes[1]), 1500*time.Millisecond+*stopBound)
	require.Regexp(t, `(?s)finish their work here.*drain-support phase finished" outcome=Abandoned.*terminal-teardown phase finished" outcome=Completed`, c.Nodes[1].Output())
	require.Equal(t, c.Nodes[1].Name, l.owners()["emitter out"])
	require.Less(t, c.stopTogether(c.Running()...), 1500*time.Millisecond+*stopBound)
}

// Each owner needs another node that stops for its last write.
func TestNodesThatStopTogetherKeepWhatTheyHaveAcknowledged(t *testing.T) {
	c := startCluster(t, lasting)
	l := c.in(t, "through").startLine(acked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
	countsOnce := l.addTotals(c.Nodes[0], c.Nodes[1])
	var answers []func()
	for i, n := range c.Nodes {
		answers = append(answers, c.meanwhile(func(ctx context.Context) error {
			answer, err := n.Post(ctx, l.path(), oneRow(i+1))
			if err == nil && answer.Status != http.StatusOK {
				return errors.New(answer.Body)
			}
			return err
		}))
	}
	l.arrivesOnce(len(answers))
	took := c.stopTogether(c.Nodes...)
	t.Log("the nodes have stopped in", took)
	require.Less(t, took, *stopBound)
	for _, accepted := range answers {
		accepted()
	}
	c.startAll()
	c.session(client.Config{})
	l.run("STOP;")
	countsOnce(len(answers))
}

func TestEndpointsOfANodeEndAndReturnWithIt(t *testing.T) {
	c := startCluster(t, lasting).in(t, "both")
	leader := c.settle()
	l, n := c.startLine(acked, leader, leader, leader), c.Running(leader)[0]
	c.run("CREATE ENDPOINT frames ON site PATH '/frames' TYPE WEBSOCKETS;", clauses.Replace("CREATE INGESTOR frames FROM ENDPOINT frames MODE "+acked+
		" ON QUIESCE BUFFER MAX SIZE 1MiB DECODE USING json TO rows INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;"))
	frame := func(id int) error {
		conn, _, err := websocket.Dial(c.ctx, "ws://"+n.HTTP+"/frames", nil)
		if err != nil {
			return err
		}
		defer conn.CloseNow()
		err = conn.Write(c.ctx, websocket.MessageText, oneRow(id))
		_, answer, unread := conn.Read(c.ctx)
		if err = cmp.Or(err, unread); err == nil {
			require.Contains(t, string(answer), `"settled":1`)
		}
		return err
	}
	l.send(n, 1, http.StatusOK)
	c.must(frame(2))

	c.must(n.Stop())
	_, err := n.Post(c.ctx, l.path(), oneRow(3))
	require.Error(t, err)
	require.Error(t, frame(4))

	c.startAll()
	_, err = (&localcluster.Sender{Nodes: []*localcluster.Node{n}}).Post(c.ctx, l.path(), oneRow(5))
	c.must(err)
	c.must(frame(6))
	require.Equal(t, []int{1, 2, 5, 6}, slices.Sorted(maps.Keys(l.arrived())))
}
