package scenario

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/archive"
	"nervix/controlplane/backup"
	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/tools/harness/localcluster"
)

// cuttable is a client whose connections can be cut.
func (c *running) cuttable() (_ *client.Client, cut func()) {
	var mu sync.Mutex
	var open []net.Conn
	return c.session(client.Config{Dial: func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
			if mu.Lock(); err == nil {
				open = append(open, conn)
			}
			mu.Unlock()
			return conn, err
		}}), func() {
			mu.Lock()
			defer mu.Unlock()
			for _, conn := range open {
				_ = conn.Close()
			}
		}
}

// TestBrokenConnectionsRepeatNeitherBackupNorRestore cuts the connection at a point, where the server then goes on.
func TestBrokenConnectionsRepeatNeitherBackupNorRestore(t *testing.T) {
	c := startPointed(t, alone)
	c.run(keptGraph)
	c.fill(0, 10_000)
	s, cut := c.cuttable()
	broken := func(at backup.Point, request func(context.Context) (*client.Result, error)) {
		h := c.hold(at, func(ctx context.Context, _ *client.Client) (*client.Result, error) { return request(ctx) })
		cut()
		h.proceed()
		c.must(h.result())
	}
	var file bytes.Buffer
	for _, at := range []backup.Point{backup.Released, backup.Downloading} {
		file.Reset()
		broken(at, func(ctx context.Context) (*client.Result, error) { return s.Backup(ctx, backUpAll, &file) })
	}
	_, metrics, err := fetch(c.ctx, "http://"+c.Nodes[0].Observability+"/metrics")
	c.must(err)
	require.Contains(t, metrics, `nervix_backups_total{outcome="success"} 2`+"\n")
	require.NotContains(t, metrics, "nervix_backup_last_success_timestamp_seconds 0\n")
	for _, at := range []backup.Point{backup.Uploading, backup.Created, backup.Completed} {
		c.run("STOP;", "DROP DOMAIN served;")
		broken(at, func(ctx context.Context) (*client.Result, error) {
			return s.Restore(ctx, restoreAll, bytes.NewReader(file.Bytes()))
		})
		c.keeps(10_000)
	}
}

// TestBackupTellsWhatItsPauseHasCostAndWhereGroupsStood also shows what a held cut does to a change, and a released one not.
func TestBackupTellsWhatItsPauseHasCostAndWhereGroupsStood(t *testing.T) {
	c, b := startPointed(t, alone), startCountingBrokers(t)
	c.run(keptGraph, "CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+b.log.ListenAddrs()[0]+"', 'auto.offset.reset' = 'earliest'};",
		clauses.Replace("CREATE INGESTOR log FROM KAFKA log TOPIC out OFFSET BY CONSUMER GROUP g MODE ACK SEQUENTIAL ACK TIMEOUT 10s"+
			" RETRY POLICY BACKOFF 10ms MAX 50ms ON QUIESCE SUSPEND DECODE USING json TO rows INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;"),
	)
	c.must(b.writer.ProduceSync(c.ctx, &kgo.Record{Topic: "out", Value: oneRow(1)}, &kgo.Record{Topic: "out", Value: oneRow(2)}).FirstErr())
	c.retains(2)
	var file bytes.Buffer
	var lines []string
	h := c.hold(backup.Paused, func(ctx context.Context, s *client.Client) (*client.Result, error) {
		result, err := s.Backup(ctx, backUpAll, &file)
		if err == nil {
			lines = result.Lines
		}
		return result, err
	})
	c.posts(h.node, "/rows", `{"id":3}`, 503)
	require.Contains(t, strings.Join(c.status(h.node).Sections["warnings"], ""), "a backup runs")
	released := &trap{backup.Released, make(chan string, 1), make(chan struct{})}
	c.trap.Store(released)
	other := c.session(client.Config{})
	changed := c.meanwhile(func(ctx context.Context) error {
		result, err := other.Execute(ctx, createRelay("later"))
		if err == nil {
			err = result.Err()
		}
		return err
	})
	h.proceed()
	<-released.reached
	changed()
	c.post(4)
	close(released.over)
	c.must(h.result())
	require.Regexp(t, `cut=quiesced .* dropped=0 rejected=1$`, lines[1])
	c.run("STOP;", "DROP DOMAIN served;")
	require.Contains(t, c.restore("RESTORE DOMAIN served AS copy FROM 'x';", file.Bytes()),
		"warning: consumer group 'g' of ingestor 'log' stood at out/0=2\nwarning: ingestor 'log' shares consumer group 'g' with its original")
	c.domain = "copy"
	require.NotContains(t, c.run("SHOW MODELS;"), "RELAY later")
	c.retains(2)
}

// TestDefinitionsAreEqualAfterARestore takes the examples through an archive, and a graph that needs several entries of the log.
func TestDefinitionsAreEqualAfterARestore(t *testing.T) {
	c := startCluster(t, localcluster.Config{Nodes: 1, Settings: map[string]string{"proposal-size-limit": "64KiB"}})
	c.run("STOP;", "DROP DOMAIN served;")
	runOf := func(file []byte) []any {
		read, err := archive.Read(bytes.NewReader(file))
		c.must(err)
		d := read.Domains[0]
		require.True(t, d.Clock != nil || d.Cut.Domain != "large")
		return []any{d.Running, d.StartVersion, d.Clock, d.Origin}
	}
	roundTrip := func(name string) {
		show := "SHOW CREATE DOMAIN " + name + ";"
		before := c.run(show)
		file, _ := c.backUp("BACKUP DOMAIN " + name + " TO 'x';")
		c.domain = name
		stop := func() { _, _ = c.session(client.Config{}).Execute(c.ctx, "STOP;"); c.run("DROP DOMAIN " + name + ";") }
		stop()
		require.NotContains(t, c.restore("RESTORE DOMAIN "+name+" FROM 'x' RESUME;", file), "could not make")
		require.Equal(t, before, c.run(show))
		again, _ := c.backUp("BACKUP DOMAIN " + name + " TO 'x';")
		require.Equal(t, runOf(file), runOf(again))
		stop()
	}
	for _, path := range []string{"tools/demo/orders.nspl", "tools/demo/flights.nspl", "tools/demo/shop.nspl", "tools/clientsuite/testdata/graph.nspl"} {
		text := textOf(t, path)
		if !strings.Contains(text, "CREATE DOMAIN") {
			text = "CREATE DOMAIN example; USE example;\n" + text
		}
		code, out := applied(t, &process{session: c.Nodes[0].Session}, text, func() string { return "y" })
		require.Zero(t, code, out)
		roundTrip(regexp.MustCompile(`CREATE (?:IF NOT EXISTS )?DOMAIN (\w+)`).FindStringSubmatch(text)[1])
	}
	c.domain = "large"
	c.run("CREATE PACED DOMAIN large WITH PERIOD 1s SKEW 1s;")
	for i := range 20 {
		c.run(fmt.Sprintf("CREATE CLIENT c%d TYPE KAFKA CONFIG {'bootstrap.servers' = '127.0.0.1:1', 'client.id' = '%s'};", i, strings.Repeat("x", 10_000)))
	}
	c.run("START AT NOW TIME RATE 2.0;")
	roundTrip("large")
}

// TestRestoreMayReplaceItsOwnSender takes the users of another cluster. The superuser is never left without its password.
func TestRestoreMayReplaceItsOwnSender(t *testing.T) {
	c := startCluster(t, alone)
	c.run("STOP;", "DROP DOMAIN served;", "CREATE USER ann WITH PASSWORD 'old';", "GRANT ADMIN ON CLUSTER TO ann;", "CREATE DOMAIN served;")
	file, _ := c.backUp(backUpAll)
	c.run("DROP DOMAIN served;", "ALTER USER ann SET PASSWORD 'new';", "ALTER USER admin SET PASSWORD 'set';")
	ann := c.as("ann", "new")
	result := c.succeeds(ann.Restore(c.ctx, "RESTORE CLUSTER FROM 'x' ON EXISTING USER REPLACE;", bytes.NewReader(file)))
	require.Contains(t, result.Lines[0], "users 0 created, 0 skipped, 2 replaced")
	c.succeeds(c.as("ann", "old").Backup(c.ctx, backUpAll, io.Discard))
	_, err := c.Dial(c.ctx, client.Config{})
	require.ErrorIs(t, err, failure.ClassAuthentication)
}
