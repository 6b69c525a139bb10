package postgres

import (
	"fmt"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector/postgres/postgrestest"
)

func TestCaptureFollowsItsTables(t *testing.T) {
	t.Parallel()
	cases{
		"an attached partition gets its own snapshot":  (*rig).attached,
		"a table that was loaded without WAL is read":  (*rig).setLogged,
		"rows that leave with a table are a gap":       (*rig).losses,
		"a renamed column stops the source":            (*rig).renamed,
		"earlier changes follow a renamed column":      (*rig).renamedBehindBacklog,
		"missing columns and odd tables are told":      (*rig).reviewed,
		"REWIND gets past a byte that is not UTF-8":    (*rig).badByte,
		"release 4 can read the offsets until a raise": (*rig).upgrading,
	}.run(t, postgrestest.StartLogical(t))
}

const partitioned = `CREATE TABLE %p (id int PRIMARY KEY, v int) PARTITION BY RANGE (id); CREATE TABLE %p0 PARTITION OF %p FOR VALUES FROM (0) TO (10);
	INSERT INTO %p VALUES (1, 1); ALTER PUBLICATION % SET (publish_via_partition_root); ALTER PUBLICATION % ADD TABLE %p;`

// meanwhile runs statements while the source is stopped, and lets it catch up.
func (r *rig) meanwhile(text string) {
	r.t.Helper()
	r.stop()
	r.sql(text)
	r.stream()
}

func (r *rig) attached() {
	r.sql(partitioned + "CREATE USER %u REPLICATION PASSWORD 'u'; GRANT SELECT ON %, %p TO %u")
	r.addr, r.chunkRows = "postgres://"+r.name+"u:u@"+r.db.Address+"/shop", 1
	r.stream()
	r.meanwhile(`CREATE TABLE %p1 PARTITION OF %p FOR VALUES FROM (10) TO (20); INSERT INTO %p VALUES (11, 1);
		CREATE TABLE %p2 (v int, id int NOT NULL); INSERT INTO %p2 VALUES (2, 21); ALTER TABLE %p ATTACH PARTITION %p2 FOR VALUES FROM (20) TO (30); GRANT SELECT ON %p2 TO %u`)
	r.sql(`CREATE TABLE %p3 (LIKE %p) PARTITION BY HASH (id); CREATE TABLE %p30 PARTITION OF %p3 FOR VALUES WITH (MODULUS 1, REMAINDER 0);
		INSERT INTO %p3 VALUES (31, 3), (32, 3); ALTER TABLE %p ATTACH PARTITION %p3 DEFAULT`)
	r.await("the last partition", func() bool { return len(r.changes(false)) == 5 && r.complete() })
	r.meanwhile("")
	r.expect(`snapshot {"id":1,"v":1}`, `insert {"id":11,"v":1}`, `snapshot {"id":21,"v":2}`, `snapshot {"id":31,"v":3}`, `snapshot {"id":32,"v":3}`)
	require.Equal(r.t, r.name+"p", r.changes(false)[2].Topic)
	require.Empty(r.t, r.heard.Gaps())

	r.meanwhile("ALTER TABLE %p DETACH PARTITION %p0; UPDATE %p0 SET v = 4; ALTER TABLE %p ATTACH PARTITION %p0 FOR VALUES FROM (0) TO (5)")
	require.Equal(r.t, `[snapshot {"id":1,"v":4}]`, fmt.Sprint(r.changes(false)[5:]))
}

func (r *rig) setLogged() {
	r.sql("CREATE SCHEMA %s; CREATE TABLE %s.a (id int PRIMARY KEY); ALTER PUBLICATION % SET TABLES IN SCHEMA %s")
	r.stream()
	r.meanwhile("CREATE UNLOGGED TABLE %s.b (id int PRIMARY KEY); INSERT INTO %s.b VALUES (1); ALTER TABLE %s.b SET LOGGED")
	r.expect(`snapshot {"id":1}`)
}

func (r *rig) losses() {
	r.sql(partitioned)
	r.stream()
	for i, c := range [][2]string{
		{"TRUNCATE %p0", "table '%p0' was truncated"},
		{"ALTER TABLE %p DETACH PARTITION %p0; ALTER TABLE %p ATTACH PARTITION %p0 DEFAULT", "table '%p0' was detached"},
		{"DROP TABLE %p0", "table '%p0' was dropped"},
		{"ALTER PUBLICATION % DROP TABLE %; ALTER PUBLICATION % ADD TABLE %", "table '%' was out of the publication"},
		{"CREATE TABLE %new (LIKE %); DROP TABLE %; ALTER TABLE %new RENAME TO %", "table '%' was dropped"},
		{"ALTER TABLE %p RENAME TO %q", "table '%p' was renamed to '%q'"},
		{"ALTER PUBLICATION % DROP TABLE %q", "table '%q' was dropped, or is no longer published"},
	} {
		r.stop()
		r.plan.WithoutSnapshot = i > 2
		r.meanwhile(c[0])
		require.Len(r.t, r.gapTexts(), i+1)
		require.Contains(r.t, r.gapTexts()[i], c[1])
	}
	r.meanwhile("")
	require.Contains(r.t, r.shows("earlier gap"), "no longer published")
}

// reads gives the codec optional fields that take any value.
func (r *rig) reads(names ...string) {
	var fields []revision.WireField
	for _, name := range names {
		fields = append(fields, revision.WireField{Name: name, Type: revision.WireTypeObject, Optional: true})
	}
	r.decodes(fields...)
}

func (r *rig) renamed() {
	r.sql(partitioned + "DELETE FROM %p; ALTER TABLE % DROP big")
	r.reads("v")
	r.stream()
	r.sql("INSERT INTO % VALUES (1, 1); ALTER TABLE % RENAME v TO w; INSERT INTO % VALUES (2, 2)")
	r.awaitProblem("table '%' has had its column 'v' renamed to 'w'")
	require.Len(r.t, r.changes(true), 1)
	r.meanwhile("ALTER TABLE % RENAME w TO v")
	r.meanwhile("ALTER TABLE % RENAME v TO unseen; UPDATE % SET id = 1 WHERE id = 1; ALTER TABLE % RENAME unseen TO v")

	r.stop()
	r.sql("ALTER TABLE % RENAME v TO x; INSERT INTO % VALUES (3, 3)")
	r.start()
	r.awaitProblem("renamed to 'x'")
	r.stop()
	r.reads("v", "x") // the other table still has the former name
	r.start()
	r.expect(`insert {"id":1,"v":1}`, `insert {"id":2,"v":2}`, `update {"id":1,"v":1}`, `insert {"id":3,"x":3}`)
}

func (r *rig) renamedBehindBacklog() {
	r.sql("INSERT INTO % VALUES (1, 0, " + large + ")")
	r.plan.WithoutSnapshot = true
	big := r.sql("SELECT big FROM %")[0]
	r.reads("v", "big")
	r.stream()
	r.stop()
	r.reads("w", "big")
	r.meanwhile("UPDATE % SET v = 1; ALTER TABLE % RENAME v TO w; ALTER TABLE % RENAME big TO huge")
	r.expect(`update {"id":1,"w":1,"big":"` + big + `"}`)
}

func (r *rig) reviewed() {
	r.sql(partitioned + `ALTER PUBLICATION % SET (publish_via_partition_root = false);
		ALTER TABLE % DROP big, ADD twice int GENERATED ALWAYS AS (2 * id) STORED, DROP CONSTRAINT %_pkey, ADD PRIMARY KEY (id) DEFERRABLE`)
	r.reads("v", "twice")
	r.stream()
	require.Contains(r.t, r.shows("columns"), "no table has a published column 'twice'")
	require.Contains(r.t, r.shows("key"), "is deferrable")
	require.Contains(r.t, r.shows("partitions"), "publish_via_partition_root")
	require.Empty(r.t, r.shows("column v"))
	r.meanwhile("ALTER TABLE % DROP v, ADD w int; INSERT INTO % (id, w) VALUES (2, 2)")
	r.expect(`snapshot {"id":1,"v":1}`, `insert {"id":2,"w":2}`)
	require.Contains(r.t, r.shows("column v"), "has lost the column 'v'")

	// A new column is not mistaken for the dropped column in its place.
	r.meanwhile("INSERT INTO % (id, w) VALUES (3, 3); ALTER TABLE % DROP w, ADD v int")
	require.Equal(r.t, `insert {"id":3,"w":3}`, r.changes(false)[2].String())
	require.Contains(r.t, r.shows("column v"), "have other columns")
}

func (r *rig) badByte() {
	r.sql("CREATE DATABASE % ENCODING SQL_ASCII TEMPLATE template0")
	r.addr += "?dbname=" + r.name
	conn, err := pgconn.Connect(r.t.Context(), r.addr)
	require.NoError(r.t, err)
	defer conn.Close(r.t.Context())
	exec := func(text string) { require.NoError(r.t, conn.Exec(r.t.Context(), text).Close()) }
	exec("CREATE TABLE t (id int PRIMARY KEY, v text); CREATE PUBLICATION " + r.name + " FOR TABLE t")
	r.stream()
	exec(`INSERT INTO t VALUES (1, E'caf\xe9')`)
	r.awaitProblem("cannot be converted to UTF-8, so mend that row first; REWIND INGESTOR")
	exec("UPDATE t SET v = 'café'")
	r.rewind()
	r.expect(`snapshot {"id":1,"v":"café"}`)
}

func (r *rig) upgrading() {
	r.sql(partitioned + "CREATE TABLE %p1 (LIKE %p); INSERT INTO %p1 VALUES (11, 1); ALTER TABLE %p ATTACH PARTITION %p1 DEFAULT")
	r.config.Upgrading = func() bool { return true }
	r.stream()
	r.stop()
	require.Empty(r.t, r.stored().Capture.Published)
	require.Zero(r.t, r.stored().Capture.Commit)
	r.config.Upgrading = nil
	r.start()
	r.expect(`snapshot {"id":1,"v":1}`, `snapshot {"id":11,"v":1}`)
	require.Empty(r.t, r.heard.Gaps())
}
