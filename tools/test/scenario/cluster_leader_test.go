package scenario

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	wire "nervix/generated/session"
	"nervix/tools/harness/localcluster"
)

// watched is a subscription to rows.
type watched struct{ ids chan string }

func (c *running) watch(at *localcluster.Node) watched {
	s := c.session(client.Config{Address: at.Session})
	result, err := s.Execute(c.ctx, "CREATE SUBSCRIPTION rows TO rows;")
	c.must(err)
	c.must(result.Err())
	w := watched{ids: make(chan string, 64)}
	ctx, cancel := context.WithCancel(c.ctx)
	var reading sync.WaitGroup
	c.t.Cleanup(func() { cancel(); reading.Wait() })
	reading.Go(func() {
		for rows, err := range s.Watch(ctx, result.Subscriptions[0], func(wire.Notice) {}) {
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
func (c *running) passes(w watched, id int, to *localcluster.Node) {
	c.t.Helper()
	c.post(id, to)
	// A post that had to be repeated may show its row again. The reader sends an error when the context ends.
	next := <-w.ids
	for next == fmt.Sprint(id-1) {
		next = <-w.ids
	}
	require.Equal(c.t, fmt.Sprint(id), next)
}

// TestThawedLeaderStopsExecuting freezes the leader until another node has its ingestor. A broker tells who
// executes: each execution has a connection to it.
func TestThawedLeaderStopsExecuting(t *testing.T) {
	c := startCluster(t, electing)
	broker, err := natsserver.NewServer(&natsserver.Options{Host: "127.0.0.1", Port: -1, NoSigs: true, NoLog: true})
	c.must(err)
	broker.Start()
	t.Cleanup(broker.Shutdown)
	require.True(t, broker.ReadyForConnections(patience))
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
	former := c.settle()
	c.on(former, "CREATE CLIENT bus TYPE NATS CONFIG {'addr' = '"+broker.ClientURL()+"'};",
		`CREATE INGESTOR bus FROM NATS bus SUBJECT 'rows' QUEUE GROUP all_nodes INSTANCES 1 MODE NO_ACK SEQUENTIAL
		ON QUIESCE BUFFER MAX SIZE 1MiB ON OVERFLOW DROP OLDEST DECODE USING json
		TO rows INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`)
	first := connections(1)
	stale := c.session(client.Config{Address: former.Session})

	c.must(former.Freeze())
	leader := c.settle(c.Running(former)...)
	completed(t, c.ctx, c.session(client.Config{Address: leader.Session}), createRelay("meanwhile"))
	connections(2)

	c.must(former.Thaw())
	completed(t, c.ctx, stale, createRelay("thawed"))
	require.NotEqual(t, first, connections(1))
	require.Same(t, leader, c.settle())
	c.passes(c.watch(former), 1, former)
	c.holds(c.Nodes, "meanwhile", "thawed")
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
	for kill, verdict := range map[string]string{"path": "every total agrees", "windows": "every unique and every late flight arrived"} {
		t.Run(kill, func(t *testing.T) {
			t.Parallel()
			// The demo has a deadline of its own, and ends its servers.
			output, err := exec.Command(demo, "-bin", binaries, "-cluster", "-kill", kill).CombinedOutput()
			require.NoError(t, err, string(output))
			for _, want := range []string{`kill -9 of node-\d`, `flights answered 200 +│ +20000 `, `missing in departures +│ +0 `, verdict} {
				require.Regexp(t, want, string(output))
			}
		})
	}
}
