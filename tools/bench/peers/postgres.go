package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5"
)

const (
	byPostgres   way = "PostgreSQL"
	postgresPort     = "15439"
	postgresURL      = "postgres://postgres@127.0.0.1:" + postgresPort + "/postgres?sslmode=disable"
	// nobody runs the server when the benchmark runs as root, which PostgreSQL refuses.
	nobody = 65534
)

// postgresPrograms returns the folder of the server's programs; empty when it is not installed.
func postgresPrograms() string {
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	if path, err := exec.LookPath("initdb"); err == nil {
		path, err = filepath.EvalSymlinks(path) // the other programs may have no link
		check(err)
		found = append(found, path)
	}
	if len(found) == 0 {
		return ""
	}
	return filepath.Dir(found[len(found)-1])
}

// startPostgres runs a new server with the default settings, but for logical decoding. Its files are removed when it has ended.
func (b *bench) startPostgres(logical bool) *child {
	data := temporary(memoryFolder(), "nervix-bench-postgres-")
	attributes := &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if os.Geteuid() == 0 {
		attributes.Credential = &syscall.Credential{Uid: nobody, Gid: nobody}
		check(os.Chown(data, nobody, nobody))
	}
	command := func(program string, arguments ...string) *exec.Cmd {
		c := exec.Command(filepath.Join(postgresPrograms(), program), append(arguments, "-D", data)...)
		c.Dir, c.SysProcAttr = data, attributes
		return c
	}
	if output, err := command("initdb", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale").CombinedOutput(); err != nil {
		fatal("initdb: %v\n%s", err, output)
	}
	arguments := []string{"-h", "127.0.0.1", "-p", postgresPort, "-k", ""}
	if logical {
		arguments = append(arguments, "--wal_level=logical")
	}
	server := b.launch("postgres", command("postgres", arguments...), func() { _ = os.RemoveAll(data) })
	server.forks = true
	// After SIGTERM it would wait for its sessions, and a kill leaves its shared memory behind.
	onFailure(func() { _ = server.command.Process.Signal(os.Interrupt) })
	return server
}

// forked is the processor time of the running children of a process.
func forked(pid int) (sum time.Duration) {
	children, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%[1]d/children", pid))
	for id := range strings.FieldsSeq(string(children)) {
		if text, err := os.ReadFile("/proc/" + id + "/stat"); err == nil {
			sum += spent(text)
		}
	}
	return sum
}

func connectPostgres(server *child) (conn *pgx.Conn) {
	eventually(server, "PostgreSQL does not answer", func() bool {
		var err error
		conn, err = pgx.Connect(context.Background(), postgresURL)
		return err == nil
	})
	return conn
}

func (r *row) needsPostgres() bool { return r.in == byPostgres || r.out == byPostgres || r.asks }

// fillTable makes a table of a kind with a row for each record, so many in a transaction. The statements of setup come first.
func fillTable(server *child, d *dataset, kind, setup string, together int) {
	ctx, conn := context.Background(), connectPostgres(server)
	for statement := range strings.SplitSeq("CREATE "+kind+" TABLE items (id bigint PRIMARY KEY, value text, tenant text, amount float8, ts timestamptz);"+setup, ";") {
		_, err := conn.Exec(ctx, statement)
		check(err)
	}
	for first := 0; first < d.facts.records; first += together {
		_, err := conn.CopyFrom(ctx, pgx.Identifier{"items"}, []string{"id", "value", "tenant", "amount", "ts"},
			pgx.CopyFromSlice(min(together, d.facts.records-first), func(i int) ([]any, error) {
				var r item
				err := json.Unmarshal(d.record(first+i), &r)
				return []any{r.ID, r.Value, r.Tenant, r.Amount, r.TS}, err
			}))
		check(err)
	}
	_, err := conn.Exec(ctx, "VACUUM ANALYZE items")
	check(err)
	check(conn.Close(ctx))
}

const (
	recvlogical  = "pg_recvlogical"
	captureSetup = "CREATE PUBLICATION items FOR TABLE items WITH (publish = 'insert'); SELECT pg_create_logical_replication_slot('items', 'pgoutput')"
)

// receiveWAL measures PostgreSQL's own client, which writes the messages of the slot to a file as they are.
func (b *bench) receiveWAL(r *row, d *dataset) {
	s := b.set(r, d)
	b.openBroker(r, d, s)
	defer s.broker.stop()
	ctx, conn := context.Background(), connectPostgres(s.broker)
	var end string
	check(conn.QueryRow(ctx, "SELECT pg_current_wal_flush_lsn()::text").Scan(&end))
	check(conn.Close(ctx))
	client := b.start(recvlogical, nil, filepath.Join(postgresPrograms(), recvlogical), "--dbname", postgresURL, "--slot", "items", "--start", "--no-loop",
		"--endpos", end, "--file", s.out, "--option", "proto_version=1", "--option", "publication_names=items")
	<-client.exited
	if written, err := os.Stat(s.out); client.err != nil || err != nil || written.Size() < 50*int64(d.facts.records) {
		fatal("%s has not received the rows: see %s", recvlogical, client.log)
	}
	check(os.Remove(s.out))
	cpu := client.cpu().Seconds() / float64(d.facts.records) * 1e6
	b.results = append(b.results, result{row: r, product: recvlogical, cpu: cpu})
	fmt.Fprintf(os.Stderr, "%-10s %s: CPU s per M %.2f\n", r.name, recvlogical, cpu)
}

// watchTable makes the table of a run. It follows a sequence instead of counting rows, so that watching costs nothing.
// At the end it counts the rows and compares each with its record.
func watchTable(server *child, d *dataset) *sink {
	ctx, conn := context.Background(), connectPostgres(server)
	_, err := conn.Exec(ctx, "CREATE TABLE items (place bigserial, id bigint, value text, tenant text, amount float8, ts timestamptz)")
	check(err)
	s := &sink{}
	quit, done := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		for {
			select {
			case <-quit:
				return
			case <-time.After(pollKafka):
			}
			var count int64
			check(conn.QueryRow(ctx, "SELECT last_value * is_called::int FROM items_place_seq").Scan(&count))
			s.count.Store(count)
		}
	}()
	s.stop = func() {
		close(quit)
		<-done
		s.count.Store(checkTable(ctx, conn, d))
		check(conn.Close(ctx))
	}
	return s
}

// item is a record, and a row of the table.
type item struct {
	ID            int
	Value, Tenant string
	Amount        float64
	TS            time.Time
}

// checkTable fails unless every row is what the filter and the mapping make of its record, once. It returns their number.
func checkTable(ctx context.Context, conn *pgx.Conn, d *dataset) int64 {
	rows, err := conn.Query(ctx, "SELECT id, value, tenant, amount, ts FROM items")
	check(err)
	var got item
	seen := make([]bool, d.facts.records)
	tag, err := pgx.ForEachRow(rows, []any{&got.ID, &got.Value, &got.Tenant, &got.Amount, &got.TS}, func() error {
		var want item
		check(json.Unmarshal(d.record(got.ID), &want))
		kept := strings.Contains(want.Value, "x")
		if want.Value, got.TS = strings.ToUpper(want.Value), got.TS.UTC(); got != want || !kept || seen[got.ID] {
			return fmt.Errorf("a row is wrong or repeated: %+v", got)
		}
		seen[got.ID] = true
		return nil
	})
	check(err)
	return tag.RowsAffected()
}
