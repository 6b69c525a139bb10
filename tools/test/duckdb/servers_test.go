package duckdb

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/client"
	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/table/tabletest"
	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

// servers read a table from Kafka, whose records count once whatever is killed.
type servers struct {
	*localcluster.Cluster
	t      *testing.T
	table  table
	writer *kgo.Client
	// client is the statement that declares the broker, and sent the number of rows that it has.
	client string
	sent   int
}

const logSource = "KAFKA log TOPIC rows OFFSET BY CONSUMER GROUP totals"

// startServers takes further settings in pairs.
func startServers(t *testing.T, tb table, nodes int, logPartitions int32, pairs ...string) *servers {
	broker, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(logPartitions, sides[:]...), kfake.GroupMinSessionTimeout(time.Millisecond))
	require.NoError(t, err)
	t.Cleanup(broker.Close)
	// The fake broker does not answer a member that it drops during a rebalance, so rebalances have a short limit.
	s := &servers{t: t, table: tb, client: `CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '` + broker.ListenAddrs()[0] + `',
		'auto.offset.reset' = 'earliest', 'session.timeout.ms' = '1000', 'heartbeat.interval.ms' = '200', 'max.poll.interval.ms' = '3000'};`}
	s.writer, err = kgo.NewClient(kgo.SeedBrokers(broker.ListenAddrs()...), kgo.DefaultProduceTopic("rows"), kgo.RecordPartitioner(kgo.RoundRobinPartitioner()))
	require.NoError(t, err)
	t.Cleanup(s.writer.Close)
	settings := map[string]string{"raft-tick": "250ms", "node-unavailability-interval": "5s"}
	for pair := range slices.Chunk(pairs, 2) {
		settings[pair[0]] = pair[1]
	}
	s.Cluster = localcluster.Start(t, localcluster.Config{Binaries: programs(t), Nodes: nodes, Settings: settings})
	return s
}

func (s *servers) execute(texts ...string) {
	ctx, cancel := context.WithTimeout(s.t.Context(), effort.Patience)
	defer cancel()
	user, err := s.Dial(ctx, client.Config{Domain: "d"})
	require.NoError(s.t, err)
	defer user.Close(ctx)
	for _, text := range texts {
		result, err := user.Execute(ctx, text)
		require.NoError(s.t, err)
		require.NoError(s.t, result.Err())
	}
}

// send writes the table up to the end of one of some parts, which are counted from 1.
func (s *servers) send(part, parts int) {
	var records []*kgo.Record
	for ; s.sent < len(s.table.lines)*part/parts; s.sent++ {
		records = append(records, kgo.SliceRecord(s.table.lines[s.sent]))
	}
	require.NoError(s.t, s.writer.ProduceSync(s.t.Context(), records...).FirstErr())
}

func (s *servers) until(look func() error) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), effort.Patience)
	defer cancel()
	require.NoError(s.t, s.Until(ctx, look))
}

func atLeast(name string, counted, rows int) error {
	if counted < rows {
		return fmt.Errorf("%s counts %d of %d rows", name, counted, rows)
	}
	return nil
}

// ownerOfATotal waits until every window of a cluster has a replica.
func (s *servers) ownerOfATotal() (owner *localcluster.Node) {
	s.until(func() error {
		status, err := s.Nodes[0].Status(s.t.Context())
		owner = s.Node(status.Owners("d")["window_processor "+totals[0].name])
		if err == nil && len(s.Nodes) > 1 && slices.ContainsFunc(status.Sections["schedule"], func(line string) bool {
			return strings.Contains(line, "kind=window_processor") && strings.Contains(line, "replicas=-")
		}) {
			err = fmt.Errorf("replicas are missing: %q", status.Sections["schedule"])
		}
		return err
	})
	return owner
}

// inbox keeps the bodies of requests by their paths.
type inbox struct {
	mu     sync.Mutex
	bodies map[string][][]byte
}

func (i *inbox) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		panic(http.ErrAbortHandler)
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	i.bodies[r.URL.Path] = append(i.bodies[r.URL.Path], body)
}

func (i *inbox) take(path string) [][]byte {
	i.mu.Lock()
	defer i.mu.Unlock()
	defer delete(i.bodies, path)
	return i.bodies[path]
}

// TestTotalsOnServers kills a node in the middle of the table. A single server starts again, and a cluster goes on with its replicas.
func TestTotalsOnServers(t *testing.T) {
	table, want := drawYear(t, *yearRows), map[string][]row{}
	for _, w := range totals {
		want[w.name] = table.ask(t, w.question(false))
	}
	for _, size := range []struct{ nodes, partitions int }{{1, 1}, {3, 1}, {3, 7}} {
		t.Run(fmt.Sprintf("%d nodes %d partitions", size.nodes, size.partitions), func(t *testing.T) {
			in := &inbox{bodies: map[string][][]byte{}}
			sink := httptest.NewServer(in)
			t.Cleanup(sink.Close)
			// A window does not wait for an idle partition of a topic, and days pass while another is written.
			s := startServers(t, table, size.nodes, 1)
			graph := s.client + graphOf(table, logSource, size.partitions, "50ms", totals) + "CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = '" + sink.URL + "'};"
			var got []*versions
			for _, w := range totals {
				graph += fmt.Sprintf("CREATE EMITTER %s_out FROM %[1]s TO HTTP sink PATH '/%[1]s' ENCODE JSON BATCH MAX MESSAGES 1000 MAX SIZE 1MiB;", w.name)
				got = append(got, newVersions(w.question(false)))
			}
			each := func(look func(*versions) error) {
				for _, v := range got {
					s.until(func() error {
						for _, body := range in.take("/" + v.name) {
							v.add(t, body)
						}
						return look(v)
					})
				}
			}
			counted := func(v *versions) error {
				if totals[slices.Index(got, v)].latest != "" {
					return atLeast(v.name, v.rows, 1)
				}
				return atLeast(v.name, v.rows, s.sent)
			}
			right := func(v *versions) error { return v.against(want[v.name]) }

			s.execute("CREATE DOMAIN d;", "BEGIN;"+graph+"COMMIT;", "START;")
			s.send(1, 3)
			each(counted)
			victim := s.ownerOfATotal()
			s.send(2, 3)
			<-time.After(rand.N(300 * time.Millisecond))
			require.NoError(t, victim.Kill())
			if size.nodes == 1 {
				require.NoError(t, victim.Start())
			}
			s.send(3, 3)
			each(counted)
			each(right)
			s.execute("STOP;") // A record that counts twice would show in what the drain emits.
			each(right)
		})
	}
}

// TestKillsLeaveTotalsRightInPostgres also splits the partitions, and takes the database away for 0.6 s for each kill.
func TestKillsLeaveTotalsRightInPostgres(t *testing.T) {
	kills := max(effort.Kills(6), 3)
	table, kept := drawYear(t, 300*kills), totals[:3]
	database, s := postgrestest.Start(t), startServers(t, table, 1, 3)
	graph := s.client + graphOf(table, logSource+" MODE ACK PARALLEL MAX 20 ON QUIESCE SUSPEND", 2, "10ms", kept) +
		"CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = '" + strings.ReplaceAll(database.URL(database.Address), "'", "%27") + "'};"
	for _, w := range kept {
		q := w.question(false)
		createTable(t, database, table, q)
		graph += fmt.Sprintf("CREATE EMITTER %s_out FROM %[1]s TO POSTGRES db INSERT TO TABLE %[1]s ON CONFLICT ('%s') DO UPDATE IF NEWER 'version' OR DELETE WHEN rows = 0;",
			w.name, strings.Join(q.key, "', '"))
	}
	s.execute("CREATE DOMAIN d;", "BEGIN;"+graph+"COMMIT;", "START;")
	counted := func() int {
		rows, err := strconv.Atoi(database.Must(t, `SELECT coalesce(sum("rows"), 0) FROM `+kept[0].name)[0])
		require.NoError(t, err)
		return rows
	}

	behind := 0
	for round := 1; round <= kills; round++ {
		if round == kills*2/3 {
			database.Crash()
			<-time.After(rand.N(100 * time.Millisecond))
		} else if counted() < s.sent {
			behind++
		}
		require.NoError(t, s.Nodes[0].Kill())
		// Each part is a backlog, so no partition of the topic is idle while another is days ahead.
		before := s.sent
		s.send(round, kills)
		_, err := s.StartAll(t.Context())
		require.NoError(t, err)
		switch round {
		case kills / 3:
			s.execute("ALTER BRANCH by_k SET PARTITIONS 6;")
		case kills * 2 / 3:
			<-time.After(time.Duration(kills) * 600 * time.Millisecond)
			database.Start()
		}
		s.until(func() error { return atLeast(kept[0].name, counted(), before+1) })
		<-time.After(rand.N(20 * time.Millisecond))
	}

	var looks []func() error
	for _, w := range kept {
		q := w.question(false)
		want := table.ask(t, q)
		looks = append(looks, func() error {
			got := newVersions(q)
			got.add(t, []byte(strings.Join(database.Must(t, "SELECT to_json(t) FROM "+w.name+" t"), "\n")))
			if len(got.latest) > len(want) {
				return fmt.Errorf("%s has %d rows for %d groups", w.name, len(got.latest), len(want))
			}
			return got.against(want)
		})
		s.until(looks[len(looks)-1])
	}
	s.execute("STOP;")
	for _, look := range looks {
		require.NoError(t, look())
	}
	t.Logf("%d of %d kills came while the table was behind the topic", behind, kills)
}

// createTable makes one with the name and the columns of a question, and a version.
func createTable(t *testing.T, database *tabletest.Database, tb table, q question) {
	definition := ""
	for _, c := range tb.ask(t, question{query: "DESCRIBE " + q.query}) {
		definition += fmt.Sprintf("%q %s, ", c["column_name"], strings.Replace(c["column_type"].(string), "DOUBLE", "float8", 1))
	}
	database.Must(t, fmt.Sprintf("CREATE TABLE %s (%sversion bigint, UNIQUE NULLS NOT DISTINCT (%s))", q.name, definition, strings.Join(q.key, ", ")))
}
