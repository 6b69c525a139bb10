package scenario

import (
	"context"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	wire "nervix/generated/session"
	"nervix/tools/trio"
)

// refersTo waits until a node answers a post with the address of the leader. It must take none meanwhile.
func (c *running) refersTo(n, leader *trio.Node) {
	c.t.Helper()
	c.must(c.Until(c.ctx, func() error {
		answer, err := n.Post(c.ctx, "/rows", oneRow(-1))
		c.must(err)
		require.Equal(c.t, http.StatusServiceUnavailable, answer.Status, answer.Body)
		require.NotEmpty(c.t, answer.RetryAfter)
		if answer.Leader != "http://"+leader.HTTP {
			return fmt.Errorf("%s names %q instead of %s at %s", n.Name, answer.Leader, leader.Name, leader.HTTP)
		}
		return nil
	}))
}

// watched is a subscription to rows that goes on after the loss of its server.
type watched struct {
	ids     chan string
	resumed chan struct{}
}

func (c *running) watch(at *trio.Node) watched {
	s := c.session(client.Config{Address: at.Session})
	result, err := s.Execute(c.ctx, "CREATE SUBSCRIPTION rows TO rows;")
	c.must(err)
	c.must(result.Err())
	w := watched{ids: make(chan string, 64), resumed: make(chan struct{})}
	ctx, cancel := context.WithCancel(c.ctx)
	var reading sync.WaitGroup
	c.t.Cleanup(func() { cancel(); reading.Wait() })
	resume := sync.OnceFunc(func() { close(w.resumed) })
	reading.Go(func() {
		for rows, err := range s.Watch(ctx, result.Subscriptions[0], func(wire.Notice) { resume() }) {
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
func (c *running) passes(w watched, id int, leader *trio.Node) {
	c.t.Helper()
	require.Same(c.t, leader, c.post(id, leader))
	// The reader sends an error when the context ends.
	require.Equal(c.t, fmt.Sprint(id), <-w.ids)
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
	c := startCluster(t, electing)
	former := c.settle()
	for _, n := range c.Running(former) {
		c.refersTo(n, former)
	}
	w := c.watch(c.Running(former)[0])
	c.passes(w, 1, former)
	open := c.session(client.Config{Address: former.Session})
	completed(t, c.ctx, open, "BEGIN;", createRelay("before"))
	transaction := open.Transaction()
	require.NotEmpty(t, transaction)

	c.must(former.Kill())
	completed(t, c.ctx, open, createRelay("after"))
	require.Equal(t, transaction, open.Transaction())
	leader := c.settle()
	c.resumes(w)
	c.passes(w, 2, leader)
	c.refersTo(c.Running(leader)[0], leader)
	c.holds(c.Running())
	completed(t, c.ctx, open, "COMMIT;")

	require.Same(t, leader, c.startAll())
	c.holds(c.Nodes, "before", "after")
	c.refersTo(former, leader)
}

// TestThawedLeaderStopsExecuting freezes the leader until another runs its domain. A broker tells who
// executes: each execution has a connection to it.
func TestThawedLeaderStopsExecuting(t *testing.T) {
	c := startCluster(t, electing)
	broker, err := natsserver.NewServer(&natsserver.Options{Host: "127.0.0.1", Port: -1, NoSigs: true, NoLog: true})
	c.must(err)
	broker.Start()
	t.Cleanup(broker.Shutdown)
	require.True(t, broker.ReadyForConnections(readyPatience))
	connections := func(count int) (ids []uint64) {
		c.must(c.Until(c.ctx, func() error {
			open, err := broker.Connz(nil)
			c.must(err)
			ids = nil
			for _, connection := range open.Conns {
				ids = append(ids, connection.Cid)
			}
			if len(ids) != count {
				return fmt.Errorf("the broker has the connections %v instead of %d", ids, count)
			}
			return nil
		}))
		return ids
	}
	c.run("CREATE CLIENT bus TYPE NATS CONFIG {'addr' = '"+broker.ClientURL()+"'};",
		`CREATE INGESTOR bus FROM NATS bus SUBJECT 'rows' QUEUE GROUP all_nodes INSTANCES 1 MODE NO_ACK SEQUENTIAL
		ON QUIESCE BUFFER MAX SIZE 1MiB ON OVERFLOW DROP OLDEST DECODE USING json
		TO rows INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`)
	former := c.settle()
	first := connections(1)
	w, stale := c.watch(former), c.session(client.Config{Address: former.Session})

	c.must(former.Freeze())
	leader := c.settle(c.Running(former)...)
	completed(t, c.ctx, c.session(client.Config{Address: leader.Session}), createRelay("meanwhile"))
	connections(2)

	c.must(former.Thaw())
	completed(t, c.ctx, stale, createRelay("thawed"))
	require.NotEqual(t, first, connections(1))
	require.Same(t, leader, c.settle())
	c.refersTo(former, leader)
	c.resumes(w)
	c.passes(w, 1, leader)
	c.holds(c.Nodes, "meanwhile", "thawed")
}

// TestStoppedLeaderHandsOver requires a successor sooner than the followers could miss the leader.
func TestStoppedLeaderHandsOver(t *testing.T) {
	// Ten ticks after the last heartbeat, which is at most one tick old.
	const earliestElection = 9 * time.Second
	c := startCluster(t, steady)
	former := c.settle()
	w, s := c.watch(former), c.session(client.Config{Address: former.Session})
	asked := time.Now()
	c.must(former.Stop())
	c.shows(c.Running()[0], "another leader", func(s trio.Status) bool { return s.Leader != "" && s.Leader != former.Name })
	require.Less(t, time.Since(asked), earliestElection)

	completed(t, c.ctx, s, createRelay("after"))
	leader := c.settle()
	c.resumes(w)
	c.passes(w, 1, leader)
	c.holds(c.Running(), "after")
}

// TestClusterDemoLosesNoFlight runs what make cluster-demo runs.
func TestClusterDemoLosesNoFlight(t *testing.T) {
	if testing.Short() {
		t.Skip("starts server processes")
	}
	t.Parallel()
	demo := filepath.Join(t.TempDir(), "nervix-demo")
	output, err := exec.Command("go", "build", "-o", demo, "nervix/tools/demo").CombinedOutput()
	require.NoError(t, err, string(output))
	// The demo has a deadline of its own, and ends its servers.
	output, err = exec.Command(demo, "-bin", binaries, "-cluster").CombinedOutput()
	require.NoError(t, err, string(output))
	for _, want := range []string{
		`kill -9 of the leader node-\d`, `flights answered 200 +│ 20000 `, `missing in departures +│ 0 `,
		`counted as new +│ 250 of 250`, `recent keys and open windows began anew`,
	} {
		require.Regexp(t, want, string(output))
	}
}
