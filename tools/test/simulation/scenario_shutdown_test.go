package simulation_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"nervix/controlplane/client"
	"nervix/generated/setting"
	"nervix/tools/test/simulation"
)

// stopBound is the longest gap in the rows during a stop, and the longest stop of all nodes.
const stopBound = 2 * time.Second

// drainingFor returns lasting settings with a drain timeout.
func drainingFor(timeout time.Duration) func(*setting.Server) {
	return func(s *setting.Server) {
		lasting(s)
		s.DrainTimeout = timeout
	}
}

func (c *running) stopTogether(nodes ...*simulation.Node) time.Duration {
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
	scenario(t, lasting, func(t *testing.T, c *running) {
		l := c.in("through").startLine(unacked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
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
			n.Start()
			c.await(func() error { return c.ready(n) })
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
		require.Less(t, l.out.longestGap(), stopBound)
		countsOnce(int(load.last.Load()))
	})
}

func TestNodesStopTogether(t *testing.T) {
	scenario(t, lasting, func(t *testing.T, c *running) {
		l := c.in("through").startLine(unacked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
		countsOnce, sent := l.addTotals(c.Nodes[0], c.Nodes[1]), 0
		send := func(to *simulation.Node) {
			sent++
			l.send(to, sent, http.StatusAccepted)
		}
		for _, together := range [][]*simulation.Node{c.Nodes, {c.settle(), c.Running(c.settle())[0]}} {
			c.session(client.Config{})
			for _, n := range c.Nodes {
				send(n)
			}
			took := c.stopTogether(together...)
			t.Log(len(together), "nodes have stopped in", took)
			require.Less(t, took, stopBound)
			rest := c.Running()
			if len(rest) > 0 {
				// It has no majority, and needs none for what it owns.
				send(rest[0])
				l.arrivesOnce(sent)
				took = c.stopTogether(rest[0])
				t.Log("the last node has stopped in", took)
				require.Less(t, took, stopBound)
			}
			c.startAll()
		}
		l.run("STOP;")
		l.arrivesOnce(sent)
		countsOnce(sent)
	})
}

func TestStuckNodesStopAtTheDrainTimeout(t *testing.T) {
	scenario(t, drainingFor(1500*time.Millisecond), func(t *testing.T, c *running) {
		l := c.in("through").startLine(unacked, c.Nodes[0], c.Nodes[0], c.Nodes[1])
		l.addTotals(c.Nodes[1], c.Nodes[2])
		defer l.stall(c.Nodes[2])()
		require.Less(t, c.stopTogether(c.Nodes[1]), 1500*time.Millisecond+stopBound)
		require.Regexp(t, `(?s)finish their work here.*drain-support phase finished" outcome=Abandoned.*terminal-teardown phase finished" outcome=Completed`, c.Nodes[1].Output())
		require.Equal(t, c.Nodes[1].Name, l.owners()["emitter out"])
		require.Less(t, c.stopTogether(c.Running()...), 1500*time.Millisecond+stopBound)
	})
}

// Each owner needs another node that stops for its last write.
func TestNodesThatStopTogetherKeepWhatTheyHaveAcknowledged(t *testing.T) {
	scenario(t, lasting, func(t *testing.T, c *running) {
		l := c.in("through").startLine(acked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
		countsOnce := l.addTotals(c.Nodes[0], c.Nodes[1])
		var answers []func()
		for i, n := range c.Nodes {
			answers = append(answers, c.meanwhile(func(context.Context) error {
				answer, err := c.offer(n, l.path(), oneRow(i+1))
				if err == nil && answer.Status != http.StatusOK {
					return errors.New(answer.Body)
				}
				return err
			}))
		}
		l.arrivesOnce(len(answers))
		took := c.stopTogether(c.Nodes...)
		t.Log("the nodes have stopped in", took)
		require.Less(t, took, stopBound)
		for _, accepted := range answers {
			accepted()
		}
		c.startAll()
		c.session(client.Config{})
		l.run("STOP;")
		countsOnce(len(answers))
	})
}

func TestEndpointsOfANodeEndAndReturnWithIt(t *testing.T) {
	scenario(t, lasting, func(t *testing.T, c *running) {
		c = c.in("both")
		leader := c.settle()
		l, n := c.startLine(acked, leader, leader, leader), c.Running(leader)[0]
		c.run("CREATE ENDPOINT frames ON site PATH '/frames' TYPE WEBSOCKETS;", clauses.Replace("CREATE INGESTOR frames FROM ENDPOINT frames MODE "+acked+
			" ON QUIESCE BUFFER MAX SIZE 1MiB DECODE USING json TO rows INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;"))
		frame := func(id int) error {
			conn, _, err := websocket.Dial(c.ctx, "ws://"+n.Settings.HTTPListen+"/frames", &websocket.DialOptions{HTTPClient: c.web()})
			if err != nil {
				return err
			}
			defer conn.CloseNow()
			err = conn.Write(c.ctx, websocket.MessageText, oneRow(id))
			_, answer, unread := conn.Read(c.ctx)
			err = cmp.Or(err, unread)
			if err == nil {
				require.Contains(t, string(answer), `"settled":1`)
			}
			return err
		}
		l.send(n, 1, http.StatusOK)
		c.must(frame(2))

		c.must(n.Stop())
		_, err := c.offer(n, l.path(), oneRow(3))
		require.Error(t, err)
		require.Error(t, frame(4))

		c.startAll()
		c.must((&sender{c: c, nodes: []*simulation.Node{n}}).post(l.path(), oneRow(5)))
		c.must(frame(6))
		require.Equal(t, []int{1, 2, 5, 6}, slices.Sorted(maps.Keys(l.arrived())))
	})
}

// The sink returns after the move has failed, and in time for the rest of the drain.
func TestShutdownWhoseMoveRunsOutOfTimeIsAbandoned(t *testing.T) {
	scenario(t, drainingFor(6*time.Second), func(t *testing.T, c *running) {
		leader := c.settle()
		stopping := c.Running(leader)[0]
		l := c.in("through").startLine(unacked, leader, leader, stopping)
		resume := l.stall(leader)
		stopped := c.meanwhile(func(context.Context) error { return stopping.Stop() })
		l.until("the move has failed", func() bool { return strings.Contains(stopping.Output(), "finish their work here") })
		resume()
		stopped()
		require.Contains(t, stopping.Output(), `drain-support phase finished" outcome=Abandoned`)
	})
}

func TestDescribeFollowsADrainedDeduplicator(t *testing.T) {
	scenario(t, lasting, func(t *testing.T, c *running) {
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
	})
}
