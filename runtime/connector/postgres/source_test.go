package postgres

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/table/tabletest"
)

func TestCaptureReadsRows(t *testing.T) {
	t.Parallel()
	cases{
		"operations and metadata":                     (*rig).operations,
		"a slot that comes late is a gap":             (*rig).lateSlot,
		"whole old rows":                              (*rig).wholeOldRows,
		"offsets ascend in the order of commits":      (*rig).orderOfCommits,
		"types are the same from both":                (*rig).types,
		"keys are compared by the server":             (*rig).keys,
		"partitions, column lists and row filters":    (*rig).publications,
		"a partition that is created has no snapshot": (*rig).newPartitions,
		"partitions without whole old rows":           (*rig).narrowPartitions,
		"a snapshot reads each row once":              (*rig).linear,
		"a table without a key":                       (*rig).keyless,
		"a table that does not fit stops the source":  (*rig).unfit,
		"columns change under load":                   (*rig).altered,
		"a locked table does not stop the stream":     (*rig).lockedTable,
		"wide rows and transactions are not held":     (*rig).bounded,
		"a failed record is repeated with later ones": (*rig).repeatsInOrder,
	}.run(t, postgrestest.StartLogical(t))
}

func (r *rig) operations() {
	r.fill(1)
	began := time.Now().Add(-time.Second)
	r.stream()
	r.sql("INSERT INTO % VALUES (2, 2, 'é\"\n'); UPDATE % SET v = 3 WHERE id = 1; UPDATE % SET id = 4 WHERE id = 1; DELETE FROM % WHERE id = 2")
	r.sql("BEGIN; INSERT INTO % VALUES (9); ROLLBACK; TRUNCATE %; INSERT INTO % VALUES (5)")
	r.expect(`snapshot {"id":1,"v":0,"big":null}`, `insert {"id":2,"v":2,"big":"é\"\n"}`, `update {"id":1,"v":3,"big":null}`,
		`delete {"id":1}`, `insert {"id":4,"v":3,"big":null}`, `delete {"id":2}`, `insert {"id":5,"v":null,"big":null}`)
	require.Empty(r.t, r.problem())
	first := r.changes(false)[0].Offset
	for i, c := range r.changes(false) {
		require.Equal(r.t, []any{r.name, first + int64(i), c.does() == "delete", i == 0}, []any{c.Topic, c.Offset, c.Tombstone, c.Unordered})
		require.WithinRange(r.t, c.Time, began, time.Now())
	}
	require.WithinRange(r.t, time.Unix(0, first), began, time.Now())
	require.Equal(r.t, fmt.Sprint("complete, from offset ", first), r.shows("snapshot"))
	require.Len(r.t, r.heard.Gaps(), 1)
	require.Contains(r.t, r.heard.Gaps()[0].Text, "was truncated")
}

func (r *rig) lateSlot() {
	r.plan.WithoutSnapshot = true
	exec := r.connect()
	require.NoError(r.t, exec("BEGIN; SELECT pg_current_xact_id()"))
	r.start()
	r.fill(1)
	require.NoError(r.t, exec("COMMIT"))
	r.expect()
	require.Len(r.t, r.heard.Gaps(), 1)
	require.Contains(r.t, r.heard.Gaps()[0].Text, "the changes in between are missing")
}

func (r *rig) wholeOldRows() {
	r.sql("ALTER TABLE % REPLICA IDENTITY FULL; INSERT INTO % VALUES (1, 0, " + large + ")")
	big := r.sql("SELECT big FROM %")[0]
	r.plan.WithoutSnapshot = true
	r.stream()
	r.sql("UPDATE % SET v = 1; UPDATE % SET id = 2; DELETE FROM %")
	row := func(does string, id int) string { return fmt.Sprintf(`%s {"id":%d,"v":1,"big":"%s"}`, does, id, big) }
	r.expect(row("update", 1), row("delete", 1), row("insert", 2), row("delete", 2))
}

// The rows of COPY share a position in the WAL, and those of the first transaction lie before the second.
func (r *rig) orderOfCommits() {
	r.stream()
	exec := r.connect()
	require.NoError(r.t, exec("BEGIN; COPY % (id) FROM PROGRAM 'seq 2'"))
	r.sql("INSERT INTO % VALUES (3)")
	require.NoError(r.t, exec("COMMIT"))
	r.expect(`insert {"id":3,"v":null,"big":null}`, `insert {"id":1,"v":null,"big":null}`, `insert {"id":2,"v":null,"big":null}`)
	require.True(r.t, slices.IsSortedFunc(r.changes(false), func(a, b change) int { return int(a.Offset - b.Offset) }))
}

func (r *rig) types() {
	r.sql("CREATE DOMAIN %d AS int; CREATE DOMAIN %l AS %d[]; CREATE TYPE %e AS ENUM ('a b'); CREATE TYPE %c AS (a int, b text); ALTER TABLE % DROP v, DROP big")
	var columns, values, want string
	for i, c := range [][3]string{
		{"bigint", "-9223372036854775808", "-9223372036854775808"},
		{"numeric", "12345678901234567890.120", "12345678901234567890.120"},
		{"numeric", "NaN", `"NaN"`},
		{"float8", "0.30000000000000004", "0.30000000000000004"},
		{"float4[]", "{1e-7,-Infinity,NaN,NULL}", `[1e-07,"-Infinity","NaN",null]`},
		{"bool[]", "{t,f}", "[true,false]"},
		{"text", "", `""`},
		{"char(3)", "a", `"a  "`},
		{"text[]", `{{"NULL",NULL},{"","a\"\\,}"}}`, `[["NULL",null],["","a\"\\,}"]]`},
		{"int[]", "[0:1]={1,2}", "[1,2]"},
		{"int[]", "{}", "[]"},
		{"json", `{"a": [1.0]}`, `{"a": [1.0]}`},
		{"jsonb[]", `{"{\"a\": \"b\"}",1}`, `[{"a": "b"},1]`},
		{"timestamptz", "2026-01-02 03:04:05.678+09", `"2026-01-01T18:04:05.678Z"`},
		{"timestamp[]", `{"2026-01-02 03:04:05",infinity}`, `["2026-01-02T03:04:05Z","infinity"]`},
		{"timestamptz", "0044-03-15 12:00:00+00 BC", `"0044-03-15 12:00:00+00 BC"`},
		{"timestamp", "12026-01-02 03:04:05", `"12026-01-02 03:04:05"`},
		{"date", "2026-01-02", `"2026-01-02"`},
		{"interval", "1 day 2 hours", `"1 day 02:00:00"`},
		{"bytea", `\x00ff`, `"\\x00ff"`},
		{"box[]", "{(1,1),(0,0);(2,2),(0,0)}", `["(1,1),(0,0)","(2,2),(0,0)"]`},
		{"int2vector", "1 2", `"1 2"`},
		{"%d", "7", "7"},
		{"%l", "{7}", "[7]"},
		{"%e[]", `{"a b"}`, `["a b"]`},
		{"%c", "(1,a)", `"(1,a)"`},
	} {
		columns, values, want = columns+fmt.Sprint(", ADD c", i, " ", c[0]), values+", '"+c[1]+"'", want+fmt.Sprintf(`,"c%d":%s`, i, c[2])
	}
	r.sql("ALTER TABLE % " + columns[1:] + "; INSERT INTO % VALUES (1" + values + ")")
	r.addr += "?options=-cDateStyle=German%20-cextra_float_digits=-3%20-cIntervalStyle=iso_8601%20-cbytea_output=escape"
	r.stream()
	r.sql("INSERT INTO % VALUES (2" + values + ")")
	r.expect(`snapshot {"id":1`+want+"}", `insert {"id":2`+want+"}")
}

func (r *rig) keys() {
	const collated = `text COLLATE "und-x-icu"`
	r.sql(`CREATE SCHEMA %s; CREATE EXTENSION citext SCHEMA %s; DROP PUBLICATION %`)
	r.sql(`CREATE TABLE %s."a ""b" ("k""" ` + collated + `, c %s.citext, n int, v int, big text, PRIMARY KEY (c, "k""", n) INCLUDE (v))`)
	r.sql(`INSERT INTO %s."a ""b" SELECT k, c, n, 0, ` + large + ` FROM unnest('{a,B,"'' \\\"",Ä}'::text[]) k, unnest('{x,Y,z}'::text[]) c, generate_series(9, 10) n`)
	r.sql("CREATE PUBLICATION % FOR TABLES IN SCHEMA %s")
	r.chunkRows = 5
	r.stream()
	r.sql(`UPDATE %s."a ""b" SET v = 1`)
	r.catchUp()
	var got []string
	for _, c := range r.changes(true) {
		f := c.fields()
		require.Equal(r.t, r.name+`s.a "b`, c.Topic)
		got = append(got, fmt.Sprintf("%v|%v|%v|%v", f[`k"`], f["c"], f["n"], f["big"]))
	}
	want := r.sql(`SELECT "k""", c, n, big FROM %s."a ""b" ORDER BY 2, 1, 3`)
	require.Equal(r.t, want, got[:len(want)])
	require.ElementsMatch(r.t, want, got[len(want):])
}

func (r *rig) publications() {
	r.sql(`CREATE TABLE %p (id int PRIMARY KEY, v int, secret text) PARTITION BY RANGE (id);
		CREATE TABLE %p1 PARTITION OF %p FOR VALUES FROM (0) TO (10); CREATE TABLE %p2 PARTITION OF %p FOR VALUES FROM (10) TO (20);
		INSERT INTO %p VALUES (1, 1, 's'), (2, 2, 's'), (11, 11, 's');
		ALTER TABLE % DROP big, ADD twice int GENERATED ALWAYS AS (2 * v) STORED; INSERT INTO % VALUES (5, 5); CREATE TABLE %child () INHERITS (%);
		INSERT INTO %child VALUES (6, 6);
		ALTER PUBLICATION % SET (publish_via_partition_root); ALTER PUBLICATION % ADD TABLE %p (id, v) WHERE (id <> 2)`)
	r.stream()
	r.sql("UPDATE %p SET id = 12 WHERE id = 1; UPDATE %p SET v = 0 WHERE id = 2; INSERT INTO % VALUES (7, 7)")
	r.expect(`snapshot {"id":5,"v":5}`, `snapshot {"id":1,"v":1}`, `snapshot {"id":11,"v":11}`, `delete {"id":1}`, `insert {"id":12,"v":1}`, `insert {"id":7,"v":7}`)
	require.Equal(r.t, r.name+"p", r.changes(false)[4].Topic)
	// Another filter has rows that no snapshot has read.
	r.sql("ALTER PUBLICATION % SET TABLE ONLY %, %p (id, v) WHERE (id = 2)")
	r.await("the new snapshot", func() bool { return len(r.changes(false)) == 7 })
	require.Equal(r.t, `snapshot {"id":2,"v":0}`, r.changes(false)[6].String())
}

func (r *rig) newPartitions() {
	r.sql(`CREATE TABLE %p (id serial PRIMARY KEY, v int) PARTITION BY RANGE (id); CREATE TABLE %p0 PARTITION OF %p FOR VALUES FROM (0) TO (10);
		ALTER PUBLICATION % SET TABLE %p`)
	r.stream()
	r.stop()
	r.sql("CREATE TABLE %p1 PARTITION OF %p FOR VALUES FROM (10) TO (20); INSERT INTO %p VALUES (11)")
	r.sql("CREATE TABLE %p2 (LIKE %p); INSERT INTO %p2 VALUES (21); ALTER TABLE %p ATTACH PARTITION %p2 FOR VALUES FROM (20) TO (30)")
	r.stream()
	r.expect(`insert {"id":11,"v":null}`, `snapshot {"id":21,"v":null}`)
}

// REPLICA IDENTITY does not pass from a table to its partitions.
func (r *rig) narrowPartitions() {
	r.sql(`CREATE TABLE %p (id int PRIMARY KEY, big text) PARTITION BY RANGE (id); CREATE TABLE %p0 PARTITION OF %p DEFAULT; INSERT INTO %p VALUES (1, ` + large + `);
		ALTER TABLE %p REPLICA IDENTITY FULL; ALTER PUBLICATION % SET (publish_via_partition_root); ALTER PUBLICATION % SET TABLE %p`)
	r.plan.WithoutSnapshot = true
	r.stream()
	r.sql("UPDATE %p SET id = 2")
	r.expect(`delete {"id":1}`, `insert {"id":2,"big":"`+r.sql("SELECT big FROM %p")[0]+`"}`)
}

// linear has a table without statistics.
func (r *rig) linear() {
	r.sql("ALTER TABLE % SET (autovacuum_enabled = off)")
	r.fill(3000)
	r.chunkRows = 300
	r.stream()
	r.stop()
	read := 0
	r.await("the statistics of the session", func() bool {
		read = int(number([]byte(r.sql("SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables WHERE relname = '%'")[0])))
		return read >= 3000 && len(r.sql("SELECT 1 FROM pg_stat_activity WHERE application_name = 'nervix d.i'")) == 0
	})
	require.Less(r.t, read, 4000)
}

func (r *rig) keyless() {
	r.sql("ALTER TABLE % DROP CONSTRAINT %_pkey")
	r.start()
	r.awaitProblem("table '%' has no key by which a snapshot could go on; give it a primary key, or write WITHOUT SNAPSHOT")
	r.stop()
	r.plan.WithoutSnapshot = true
	r.start()
	r.sql("INSERT INTO % VALUES (1)")
	r.expect(`insert {"id":1,"v":null,"big":null}`)
}

func (r *rig) decodes(fields ...revision.WireField) {
	r.config.Codec = &revision.Codec{Wire: &revision.FieldWire{Fields: append(fields, revision.WireField{Name: "id", Type: revision.WireTypeInteger})}}
}

func (r *rig) unfit() {
	r.decodes(revision.WireField{Name: "v", Type: revision.WireTypeInteger})
	r.start()
	r.awaitProblem("table '%' leaves column 'v' out of its deletes; make the field OPTIONAL, or give the table REPLICA IDENTITY FULL")
	r.stop()
	r.decodes(revision.WireField{Name: "v", Type: revision.WireTypeInteger, Optional: true})
	r.stream()
	r.sql("INSERT INTO % VALUES (1, 1); ALTER TABLE % ALTER v TYPE text; INSERT INTO % VALUES (2, 'two')")
	r.awaitProblem("table '%' has strings in column 'v', which its field cannot take")
	r.stop()
	r.decodes(revision.WireField{Name: "v", Type: revision.WireTypeString, Optional: true})
	r.start()
	r.expect(`insert {"id":1,"v":1,"big":null}`, `insert {"id":2,"v":"two","big":null}`)
	require.Empty(r.t, r.shows("columns"))

	// Only a REWIND gets past changes that no codec for the present table can read.
	r.stop()
	r.sql("DELETE FROM % WHERE id = 2; ALTER TABLE % ADD n int DEFAULT 3, REPLICA IDENTITY FULL")
	r.decodes(revision.WireField{Name: "n", Type: revision.WireTypeInteger})
	r.start()
	r.awaitProblem("table '%' has no published column 'n'")
	require.Empty(r.t, r.heard.Gaps())
	r.rewind()
	require.Equal(r.t, `snapshot {"id":1,"v":"1","big":null,"n":3}`, r.changes(false)[2].String())
	require.Contains(r.t, r.heard.Gaps()[0].Text, "are skipped")
}

func (r *rig) altered() {
	r.fill(200)
	r.sql("UPDATE % SET big = " + large + " WHERE id < 20")
	r.decodes(revision.WireField{Name: "v", Type: revision.WireTypeInteger, Optional: true}, revision.WireField{Name: "big", Type: revision.WireTypeString, Optional: true})
	r.chunkRows = 4
	r.start()
	exec := r.connect()
	for i := range 24 {
		alter := []string{"ADD extra int", "ALTER extra TYPE text USING 'a1'", "ALTER v TYPE bigint", "DROP extra", "ALTER big TYPE varchar", "ALTER v TYPE int"}[i%6]
		require.NoError(r.t, exec(fmt.Sprint("UPDATE % SET v = v + 1 WHERE mod(id, 24) = ", i, "; ALTER TABLE % ", alter, "; UPDATE % SET v = v + 1 WHERE id = 1")))
	}
	r.agree("%")
}

func (r *rig) lockedTable() {
	r.sql("CREATE TABLE %b (" + usual + "); INSERT INTO %b SELECT generate_series(1, 9); ALTER PUBLICATION % ADD TABLE %b")
	exec := r.connect()
	r.chunkRows, r.decide = 1, inChunk(func() { _ = exec("BEGIN; LOCK %b") }, func([]change) fate { return safe })
	r.start()
	r.awaitWaiting("a lock", r.complete)
	r.sql("INSERT INTO % VALUES (1)")
	r.await("the insert", func() bool { return has(r.changes(false), "insert") })
	require.NoError(r.t, exec("COMMIT"))
	r.agree("%b")
	require.Empty(r.t, r.problem())
}

// bounded has 24 MB in the snapshot, in one transaction, and in the large values that its updates lack.
func (r *rig) bounded() {
	r.sql("INSERT INTO % SELECT n, 0, repeat('x', 1000000) FROM generate_series(1, 24) n")
	var holdings connectortest.Holdings
	var most, rows atomic.Int64
	r.config.Holding, r.decide = holdings.Watch, func(group []change) fate {
		for i := range group {
			rows.Add(int64(len(group[i].payload) / 1000000))
			group[i].payload = ""
		}
		most.Store(max(most.Load(), holdings.Bytes()))
		return safe
	}
	r.stream()
	r.sql("UPDATE % SET big = repeat('y', 1000000); UPDATE % SET v = 1")
	r.catchUp()
	require.EqualValues(r.t, 3*24, rows.Load())
	require.Less(r.t, most.Load(), int64(5*groupBytes/2))
}

func (r *rig) repeatsInOrder() {
	failed := false
	r.config.Delivery.Window, r.decide = 1, func(group []change) fate {
		if has(group, "delete") && !failed {
			failed = true
			return fails
		}
		return safe
	}
	r.stream()
	r.sql("INSERT INTO % VALUES (1); UPDATE % SET id = 2")
	r.expect(`insert {"id":1,"v":null,"big":null}`, `delete {"id":1}`, `insert {"id":2,"v":null,"big":null}`)
}

func TestCaptureKeepsItsPlace(t *testing.T) {
	t.Parallel()
	cases{
		"a slot is adopted":                         (*rig).adopts,
		"a transaction goes on in its middle":       (*rig).resumesATransaction,
		"a position was saved but not confirmed":    (*rig).unconfirmed,
		"a frozen owner is ended, another is not":   (*rig).heldSlot,
		"a slot that cannot go on waits for REWIND": (*rig).gaps,
		"a publication that is younger than a slot": (*rig).latePublication,
		"a standby is promoted":                     (*rig).promoted,
		"an idle table holds no WAL back":           (*rig).idle,
		"only a blocked source has a lag":           (*rig).lags,
		"a blocked source lets the server stop":     (*rig).blocked,
		"each precondition has its remedy":          (*rig).preconditions,
	}.run(t, postgrestest.StartLogical(t))
}

func (r *rig) adopts() {
	r.fill(2)
	r.sql("SELECT pg_create_logical_replication_slot('%', 'pgoutput')")
	r.sql("DELETE FROM % WHERE id = 1")
	r.start()
	r.expect(`delete {"id":1}`, `snapshot {"id":2,"v":0,"big":null}`)
	// A REWIND keeps a slot that can go on, and so its deletes. It is carried out once.
	r.stop()
	r.sql("UPDATE % SET id = 3")
	r.rewind()
	r.stop()
	r.start()
	r.expect(`delete {"id":1}`, `snapshot {"id":2,"v":0,"big":null}`, `delete {"id":2}`, `insert {"id":3,"v":0,"big":null}`, `snapshot {"id":3,"v":0,"big":null}`)
	require.True(r.t, slices.IsSortedFunc(r.changes(true), func(a, b change) int { return int(a.Offset - b.Offset) }))
	require.Empty(r.t, r.heard.Gaps())
}

func (r *rig) resumesATransaction() {
	r.config.Delivery.Window = 1
	r.stream()
	r.stop()
	r.fill(50)
	r.startUntilCrash(func(group []change) fate {
		if !strings.HasPrefix(group[0].payload, `{"id":31,`) {
			return safe
		}
		r.await("the save", func() bool { return r.stored().Capture.Changes == 30 })
		return crashes
	})
	// The second reading is that of the publication as it was.
	r.sql("ALTER PUBLICATION % SET TABLE % WHERE (id > 45)")
	r.plan.WithoutSnapshot = true
	r.start()
	r.agree("%")
	require.Len(r.t, r.changes(false), 50)
	require.Len(r.t, r.changes(true), 51)
}

// release stops the source, and waits until the server has noticed.
func (r *rig) release() {
	r.stop()
	r.await("a free slot", func() bool {
		return len(r.sql("SELECT 1 FROM pg_replication_slots WHERE slot_name = '%' AND active")) == 0
	})
}

func (r *rig) unconfirmed() {
	r.stream()
	r.sql("SELECT pg_copy_logical_replication_slot('%', '%old')")
	r.fill(1)
	r.catchUp()
	r.release()
	r.sql("SELECT pg_drop_replication_slot('%'); SELECT pg_copy_logical_replication_slot('%old', '%'); SELECT pg_drop_replication_slot('%old')")
	r.sql("DELETE FROM %")
	r.start()
	r.expect(`insert {"id":1,"v":0,"big":null}`, `delete {"id":1}`)
	require.Len(r.t, r.changes(true), 2)
}

type ownership struct {
	id        string
	confirmed atomic.Bool
}

func (o *ownership) ID() string                     { return o.id }
func (o *ownership) Confirmed(context.Context) bool { return o.confirmed.Load() }

func (r *rig) heldSlot() {
	first, second := &ownership{id: "a"}, &ownership{id: "a"}
	first.confirmed.Store(true)
	r.config.Ownership = first
	r.stream()
	holder := r.sql("SELECT active_pid FROM pg_replication_slots WHERE slot_name = '%'")
	other := newRig(r.t, r.db, usual)
	other.plan = r.plan
	stranger := &ownership{id: "b"}
	stranger.confirmed.Store(true)
	for owner, problem := range map[*ownership]string{nil: "is in use by process " + holder[0], stranger: "is in use", second: "does not confirm"} {
		if other.config.Ownership = nil; owner != nil {
			other.config.Ownership = owner
		}
		other.start()
		other.awaitProblem(problem)
		other.stop()
	}
	require.Equal(r.t, holder, r.sql("SELECT active_pid FROM pg_replication_slots WHERE slot_name = '%'"))
	first.confirmed.Store(false)
	second.confirmed.Store(true)
	other.config.Ownership = second
	other.stream()
	r.awaitProblem("does not confirm")
	r.fill(1)
	other.expect(`insert {"id":1,"v":0,"big":null}`)
	require.Empty(r.t, r.changes(true))
}

// interrupted wants a source to report one gap and deliver nothing, until a REWIND.
func (r *rig) interrupted(reason string) {
	r.t.Helper()
	gaps, before := len(r.heard.Gaps()), len(r.changes(true))
	r.sql("INSERT INTO % SELECT count(*) + 1000 FROM %")
	r.start()
	r.awaitProblem(reason)
	require.Contains(r.t, r.problem(), "REWIND INGESTOR i")
	require.Len(r.t, r.heard.Gaps(), gaps+1)
	require.Len(r.t, r.changes(true), before)
	r.rewind()
	r.agree("%")
	r.release()
}

// set changes a setting of the server.
func (r *rig) set(name, value string, restart bool) (reset func()) {
	apply := func(text string) {
		if r.sql(text); restart {
			postgrestest.Shutdown(r.db)
			r.db.Start()
		} else {
			r.sql("SELECT pg_reload_conf()")
		}
	}
	apply("ALTER SYSTEM SET " + name + " = " + value)
	return func() { apply("ALTER SYSTEM RESET " + name) }
}

func (r *rig) gaps() {
	r.stream()
	r.release()
	r.sql("SELECT pg_drop_replication_slot('%')")
	r.interrupted("the slot is gone")

	r.fill(1)
	r.sql("SELECT pg_replication_slot_advance('%', pg_current_wal_lsn())")
	r.interrupted("the slot is further on")

	reset := r.set("max_slot_wal_keep_size", "0", false)
	r.await("the loss of the slot", func() bool {
		r.sql("UPDATE % SET v = 1; SELECT pg_switch_wal(); CHECKPOINT")
		return r.sql("SELECT wal_status FROM pg_replication_slots WHERE slot_name = '%'")[0] == "lost"
	})
	reset()
	r.interrupted("the server has invalidated the slot")

	r.saved = r.saved.Clone()
	r.saved.Capture.System++
	r.interrupted("the server is a different one")
}

func (r *rig) latePublication() {
	r.sql("DROP PUBLICATION %")
	r.sql("SELECT pg_create_logical_replication_slot('%', 'pgoutput')")
	r.fill(2)
	r.sql("CREATE PUBLICATION % FOR TABLE %")
	r.start()
	r.agree("%")
}

func (r *rig) promoted() {
	promote := func(standby *tabletest.Database) {
		standby.Must(r.t, "SELECT pg_promote()")
		r.use(standby)
	}
	r.stream()
	r.release()
	early := postgrestest.Standby(r.t, r.db)
	r.fill(1)
	r.stream()
	r.release()
	promote(postgrestest.Standby(r.t, r.db))
	r.sql("UPDATE % SET v = 1")
	r.start()
	r.expect(`insert {"id":1,"v":0,"big":null}`, `update {"id":1,"v":1,"big":null}`)
	require.Empty(r.t, r.heard.Gaps())
	require.EqualValues(r.t, 2, r.stored().Capture.Timeline)
	r.release()

	// This one has never got the insert, and has written more WAL than its primary since.
	r.saved = r.saved.Clone()
	r.saved.Capture.Timeline = 1
	promote(early)
	r.fill(20000)
	r.sql("DELETE FROM % WHERE id > 1")
	r.interrupted("the server's timeline has forked")
}

func (r *rig) idle() {
	r.sql("CREATE TABLE %busy (n int)")
	r.stream()
	r.config.Progress.Await(false)
	require.Contains(r.t, r.shows("WAL limit"), "max_slot_wal_keep_size sets no limit")
	r.release()
	r.sql("INSERT INTO %busy SELECT generate_series(1, 50000)")
	r.retained.Store(0)
	r.start()
	require.Greater(r.t, r.retained.Load(), int64(2<<20))
	r.config.Progress.Await(false)
	r.await("the slot to let go", func() bool {
		r.sql("CHECKPOINT")
		return r.retained.Load() < 1<<20
	})
	require.Regexp(r.t, `^\d\.\d MiB$`, r.shows("retained WAL"))
}

func (r *rig) blocked() {
	var stalled atomic.Bool
	r.addr += "?options=-cwal_sender_timeout=1s"
	r.decide = func([]change) fate {
		if stalled.Swap(true) {
			return safe
		}
		return stalls
	}
	r.stream()
	r.fill(1)
	r.await("the insert", stalled.Load)
	const replied = "SELECT reply_time FROM pg_stat_replication"
	before := r.sql(replied)
	r.await("a status update", func() bool { return !slices.Equal(before, r.sql(replied)) })
	postgrestest.Shutdown(r.db)
	r.db.Start()
	r.expect(`insert {"id":1,"v":0,"big":null}`)
}

func (r *rig) preconditions() {
	r.fill(1)
	lacks := func(problem string, mend func()) {
		r.t.Helper()
		r.start()
		r.awaitProblem(problem)
		require.NotContains(r.t, r.problem(), "hush")
		r.release()
		mend()
	}
	by := func(text string) func() { return func() { r.sql(text) } }
	r.addr = "postgres://reader:hush@" + pooler(r.t) + "/shop?sslmode=disable"
	lacks("the connection leads through a pooler; let addr name the server itself", func() { r.addr = "postgres://reader:hush@" + r.db.Address + "/shop" })
	r.sql("CREATE USER reader PASSWORD 'hush'; ALTER USER reader SET default_transaction_read_only = on; DROP PUBLICATION %")
	r.sql("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots")
	lacks("wal_level is replica; ALTER SYSTEM SET wal_level = logical, and restart the server", r.set("wal_level", "replica", true))
	lacks(`publication '%' does not exist; CREATE PUBLICATION "%" FOR TABLE`, by("CREATE PUBLICATION % FOR TABLE %"))
	lacks("the user lacks the REPLICATION privilege; ALTER ROLE … REPLICATION", by("ALTER USER reader REPLICATION"))
	lacks("no WAL sender is free; raise max_wal_senders", r.set("max_wal_senders", "0", true))
	r.sql("SELECT pg_create_physical_replication_slot('%')")
	lacks("slot '%' belongs to another database or plugin; give SLOT another name", by("SELECT pg_drop_replication_slot('%')"))
	r.sql("SELECT pg_create_physical_replication_slot('other' || n) FROM generate_series(1, 64) n")
	lacks("no replication slot is free; drop one", by("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots"))
	exec := r.connect()
	require.NoError(r.t, exec("BEGIN; SELECT pg_current_xact_id()"))
	r.start()
	r.awaitProblem("slot '%' cannot be made while older transactions run")
	require.NoError(r.t, exec("COMMIT"))
	r.awaitProblem(`the user may not read all rows of table '%'; GRANT USAGE ON SCHEMA "public" and GRANT SELECT ON "public"."%"`)
	r.release()
	r.sql("GRANT SELECT ON % TO reader; ALTER TABLE % ENABLE ROW LEVEL SECURITY")
	lacks("BYPASSRLS", by("ALTER USER reader BYPASSRLS"))
	r.start()
	r.expect(`snapshot {"id":1,"v":0,"big":null}`)
}

// pooler refuses a login as PgBouncer does.
func pooler(t *testing.T) (address string) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			backend := pgproto3.NewBackend(conn, conn)
			_, _ = backend.ReceiveStartupMessage()
			backend.Send(&pgproto3.ErrorResponse{Severity: "FATAL", Code: "08P01", Message: "unsupported startup parameter: search_path"})
			_, _ = backend.Flush(), conn.Close()
		}
	}()
	return listener.Addr().String()
}
