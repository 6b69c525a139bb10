package simulation_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	wire "nervix/generated/session"
	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
	"nervix/tools/test/simulation"
)

// watched is a subscription to rows that goes on after the loss of its server.
type watched struct {
	ids     chan string
	resumed chan struct{}
}

func (c *running) watch(n *simulation.Node) watched {
	s := c.session(at(n))
	result, err := s.Execute(c.ctx, "CREATE SUBSCRIPTION rows TO rows;")
	c.must(err)
	c.must(result.Err())
	w := watched{ids: make(chan string, 64), resumed: make(chan struct{})}
	var reading sync.WaitGroup
	c.t.Cleanup(reading.Wait)
	resume := sync.OnceFunc(func() { close(w.resumed) })
	reading.Go(func() {
		for rows, err := range s.Watch(c.ctx, result.Subscriptions[0], func(wire.Notice) { resume() }) {
			if err != nil {
				w.ids <- err.Error()
				return
			}
			for row := range int(rows.Record.NumRows()) {
				w.ids <- rows.Record.Column(0).ValueStr(row)
			}
		}
	})
	return w
}

// passes posts a row and requires it to be the next one of a subscription.
func (c *running) passes(w watched, id int, to *simulation.Node) {
	c.t.Helper()
	c.post(id, to)
	// A post that had to be repeated may show its row again. The reader sends an error when the context ends.
	next := <-w.ids
	for next == fmt.Sprint(id-1) {
		next = <-w.ids
	}
	require.Equal(c.t, fmt.Sprint(id), next)
}

func (c *running) resumes(w watched) {
	c.t.Helper()
	select {
	case <-w.resumed:
	case instead := <-w.ids:
		c.t.Fatalf("the subscription did not resume: %s", instead)
	}
}

// TestKilledLeaderIsReplaced kills the leader under an open transaction and a subscription.
func TestKilledLeaderIsReplaced(t *testing.T) {
	scenario(t, electing, func(t *testing.T, c *running) {
		former := c.settle()
		w := c.watch(former)
		c.passes(w, 1, former)
		open := c.session(at(former))
		c.completed(open, "BEGIN;", createRelay("before"))
		transaction := open.Transaction()
		require.NotEmpty(t, transaction)

		former.Kill()
		c.completed(open, createRelay("after"))
		require.Equal(t, transaction, open.Transaction())
		leader := c.settle()
		c.resumes(w)
		c.passes(w, 2, leader)
		c.passes(w, 3, c.Running(leader)[0])
		c.holds(c.Running())
		c.completed(open, "COMMIT;")

		require.Same(t, leader, c.startAll())
		c.holds(c.Nodes, "before", "after")
		c.passes(w, 4, former)
	})
}

// earliestElection of a steady cluster comes ten ticks after the last heartbeat, which is at most one tick old.
const earliestElection = 9 * time.Second

// TestStoppedLeaderHandsOver requires a successor sooner than the followers could miss the leader.
func TestStoppedLeaderHandsOver(t *testing.T) {
	scenario(t, steady, func(t *testing.T, c *running) {
		former := c.settle()
		w, s := c.watch(former), c.session(at(former))
		asked := time.Now()
		c.must(former.Stop())
		c.shows(c.Running()[0], "another leader", func(s localcluster.Status) bool { return s.Leader != "" && s.Leader != former.Name })
		require.Less(t, time.Since(asked), earliestElection)
		require.Equal(t, []string{"node-1", "node-2", "node-3"}, c.status(c.Running()[0]).Voters)

		former.Start()
		c.completed(s, createRelay("after"))
		leader := c.settle()
		c.resumes(w)
		c.passes(w, 1, leader)
		c.holds(c.Running(), "after")
		require.NotSame(t, former, leader)
		require.Equal(t, threeNodes, c.status(former).Voters)
		for _, peer := range c.Running(former) {
			c.sees(former, peer, "connected")
			c.sees(peer, former, "connected")
		}
	})
}

// TestEveryNodeHasWhatWasAnswered tries a token at the followers, whose endpoints ask no leader, right after it was made and dropped.
func TestEveryNodeHasWhatWasAnswered(t *testing.T) {
	scenario(t, steady, func(t *testing.T, c *running) {
		c = c.in("guarded")
		c.run("CREATE DOMAIN guarded;", strings.Replace(servedGraph, "'/rows' TYPE HTTP", "'/guarded' TYPE HTTP REQUIRE TOKEN", 1), "START;")
		leader := c.settle()
		s := c.session(at(leader))
		answers := func(token string, status int) {
			t.Helper()
			for _, n := range c.Running(leader) {
				answer, err := c.call(http.MethodPost, n.Settings.HTTPListen+"/guarded", token, oneRow(1))
				c.must(err)
				require.Equal(t, status, answer.Status, n.Name)
			}
		}
		for range effort.Times(4, 40) {
			token := c.completed(s, "CREATE TOKEN t EXPIRES IN 1h;")[1]
			answers(token, http.StatusOK)
			c.completed(s, "DROP TOKEN t;")
			answers(token, http.StatusUnauthorized)
		}
	})
}
