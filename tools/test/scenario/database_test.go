package scenario

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/runtime/connector/mysql/mysqltest"
	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
	"nervix/tools/harness/effort"
)

var databaseKills = flag.Int("database-kills", effort.Times(1, 2), "how often the tests of databases kill each side")

// dialect is what differs between the sinks for SQL tables.
type dialect struct {
	system, key string
	start       func(servertest.T) *tabletest.Database
}

// TestDatabases runs the scripts of testdata/database against each real server, and then kills both sides in turn.
// The scripts have these commands beside fill:
//
//	database use        export $SYSTEM, $KEY (the conflict target) and $ADDR, and copy the certificates to certs
//	database stop|start crash the server; run it again
//	sql TEXT [ROW…]     run statements; they must give exactly these rows, with | between values
func TestDatabases(t *testing.T) {
	if testing.Short() {
		t.Skip("starts server processes")
	}
	t.Parallel()
	for _, d := range []dialect{{"POSTGRES", "('id')", postgrestest.Start}, {"MYSQL", "", mysqltest.Start}} {
		t.Run(d.system, func(t *testing.T) {
			database := d.start(t)
			// A group returns when its parallel test has ended, so the two do not meet.
			t.Run("scripts", func(t *testing.T) {
				t.Run("of", func(t *testing.T) { scenarios(t, "database", d.actions(database)) })
			})
			t.Run("kills", func(t *testing.T) {
				t.Run("lose no confirmed row", func(t *testing.T) { d.kills(t, database) })
			})
		})
	}
}

func (d dialect) actions(database *tabletest.Database) map[string]action {
	var inUse sync.Mutex // a script may stop the database
	return map[string]action{
		"fill": fill,
		"database": func(ts *testscript.TestScript, _ bool, args []string) error {
			switch strings.Join(args, " ") {
			case "use":
				inUse.Lock()
				ts.Defer(inUse.Unlock)
				ts.Setenv("SYSTEM", d.system)
				ts.Setenv("KEY", d.key)
				ts.Setenv("ADDR", database.URL(database.Address))
				return os.CopyFS(ts.MkAbs("certs"), os.DirFS(database.Certificates))
			case "stop":
				database.Crash()
			case "start":
				database.Start()
			default:
				return errors.New("usage: database use|stop|start")
			}
			return nil
		},
		"sql": func(_ *testscript.TestScript, _ bool, args []string) error {
			rows, err := database.Query(args[0])
			if got, want := strings.Join(rows, "\n"), strings.Join(args[1:], "\n"); err == nil && got != want {
				return fmt.Errorf("the rows are\n%s", got)
			}
			return err
		},
	}
}

const storingGraph = `BEGIN;
CREATE SCHEMA row (id I64);
CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER);
CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row;
CREATE CLIENT db TYPE %[1]s CONFIG {'addr' = '%[2]s'};
CREATE VHOST site localhost;
CREATE ENDPOINT rows ON site PATH '/rows' TYPE HTTP;
CREATE RELAY rows SCHEMA row UNBRANCHED;
CREATE INGESTOR rows FROM ENDPOINT rows MODE ACK PARALLEL MAX 100 ACK TIMEOUT 10m ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json
    TO rows INHERIT ALL UNBRANCHED FLUSH EACH 2ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE EMITTER out FROM rows TO %[1]s db INSERT TO TABLE %[3]s VALUES {'id' = input.id} ON CONFLICT DO NOTHING WITH MAX BATCH 7
    MODE ACK RETRY POLICY BACKOFF 10ms MAX 50ms FLUSH EACH 5ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
COMMIT;`

// kills crashes the database and then the server in each round, while senders post to an endpoint in ACK mode.
func (d dialect) kills(t *testing.T, database *tabletest.Database) {
	table := database.Create(t, "id bigint PRIMARY KEY")
	graph := fmt.Sprintf(storingGraph, d.system, database.URL(database.Address), table)
	killsLoseNoRow(t, database, *databaseKills, graph, func() []string { return database.Must(t, "SELECT id FROM "+table) })
}

// killsLoseNoRow runs a form of storingGraph. ids reads what the database has.
func killsLoseNoRow(t *testing.T, database *tabletest.Database, kills int, graph string, ids func() []string) {
	p := begun(t)
	ctx, cancel := context.WithTimeout(t.Context(), time.Duration(2+kills)*patience)
	defer cancel()
	completed(t, ctx, sessionOf(t, ctx, p, client.Config{Domain: "served"}), "CREATE DOMAIN served;", graph, "START;")
	senders := []confirmedSender{{first: 0}, {first: 1 << 32}, {first: 2 << 32}, {first: 3 << 32}}
	for round := range kills {
		if round > 0 {
			require.NoError(t, p.start())
		}
		crashAmongSenders(t, ctx, p, database, senders)
	}

	stored, confirmed := map[string]bool{}, 0
	for _, id := range ids() {
		stored[`{"id":`+id+`}`] = true
	}
	for _, s := range senders {
		for _, record := range s.confirmed {
			require.True(t, stored[record], "%s was answered 200 and is missing", record)
		}
		confirmed += len(s.confirmed)
	}
	require.NotContains(t, p.written(), "message error", "an outage was blamed on a row")
	t.Logf("%d kills of each side: %d records were answered 200, %d are in the table", kills, confirmed, len(stored))
}

// crashAmongSenders ends each side at a random moment after some answers. Those after the first crash show that the
// emitter goes on by itself.
func crashAmongSenders(t *testing.T, ctx context.Context, p *process, database *tabletest.Database, senders []confirmedSender) {
	var running sync.WaitGroup
	var ending atomic.Bool
	defer ending.Store(true)
	answered := make(chan struct{}, 1)
	for i := range senders {
		running.Go(func() {
			for !ending.Load() { // a request may time out while the database recovers
				senders[i].run(t, "http://"+p.intake+"/rows", answered)
			}
		})
	}
	work := func() {
		for range 2*len(senders) + rand.IntN(10) {
			select {
			case <-answered:
			case <-ctx.Done():
			}
		}
		<-time.After(rand.N(15 * time.Millisecond)) // anywhere in the cycle of the flushes
	}
	work()
	database.Crash()
	database.Start()
	work()
	ending.Store(true)
	require.NoError(t, p.kill())
	running.Wait()
	require.NoError(t, ctx.Err())
}
