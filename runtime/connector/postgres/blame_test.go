package postgres

import (
	"fmt"
	"net"
	"testing"

	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/table/tabletest"
)

// triggered makes a table whose rows pass the statements of a trigger.
func (s subject) triggered(t *testing.T, columns, statements string) string {
	name := s.Create(t, columns)
	s.Must(t, "CREATE FUNCTION "+name+"() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN "+statements+"; RETURN NEW; END$$;"+
		"CREATE TRIGGER each BEFORE INSERT ON "+name+" FOR EACH ROW EXECUTE FUNCTION "+name+"()")
	return name
}

func (s subject) unlistedRefusals(t *testing.T) {
	s.Must(t, "CREATE EXTENSION hstore")
	s.FailsAlone(t, s.Create(t, "k bigint PRIMARY KEY, v hstore"), "a=>b", "a=>")
	s.FailsAlone(t, s.triggered(t, "k bigint PRIMARY KEY, v text NOT NULL", "PERFORM NEW.v::jsonpath"), "$.a", "$.[")
	s.FailsAlone(t, s.triggered(t, "k bigint PRIMARY KEY, v text", "PERFORM NEW.v::hstore"), "a=>b", "a=>")
	s.FailsAlone(t, s.Create(t, "k bigint PRIMARY KEY, v text, n text GENERATED ALWAYS AS (nullif(v, 'none')) STORED NOT NULL"), "some", "none")
	s.FailsAlone(t, s.Create(t, "k bigint PRIMARY KEY, v text, n int GENERATED ALWAYS AS (coalesce(v, 'none')::int) STORED"), "1", "many")
	s.FailsAlone(t, s.triggered(t, "k bigint PRIMARY KEY, v text", "PERFORM to_tsvector(NEW.v::regconfig, 'a')"), "english", "klingon")
	s.FailsAlone(t, s.Create(t, "k bigint PRIMARY KEY, v regtype"), "int", "a b c")
	s.Must(t, "CREATE DOMAIN word AS text CHECK (VALUE IS NOT NULL AND VALUE <> 'private')")
	s.FailsAlone(t, s.Create(t, "k bigint PRIMARY KEY, v word"), "fine", "private")

	// Each index reads a value of the row, though none has it as a plain column.
	for _, index := range []string{"(lower(v))", "(n) WHERE v = 'a'", "(n, (%[1]s))", "(derived)"} {
		name := s.Create(t, "k bigint, v text, n int DEFAULT 1, derived text GENERATED ALWAYS AS (v) STORED")
		s.Must(t, fmt.Sprintf("CREATE UNIQUE INDEX ON %[1]s "+index, name))
		reasons := s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Worded}).Reasons("[1,1,1]", `["a","a","b"]`)
		require.Contains(t, reasons[1], "its key exists", index)
		require.Empty(t, reasons[0]+reasons[2], index)
	}
}

func (s subject) faultsOfTheTable(t *testing.T) {
	const pair = "k bigint PRIMARY KEY, v bigint"
	s.Must(t, "CREATE TABLE tenants (id int PRIMARY KEY); CREATE DOMAIN known AS int NOT NULL; CREATE DOMAIN size AS int CHECK (VALUE > 0)")
	for want, c := range map[string][3]string{
		"column 'tenant' must not be null": {"tenant int", "DELETE FROM %[1]s; ALTER TABLE %[1]s ALTER tenant SET NOT NULL", "ALTER TABLE %s ALTER tenant SET DEFAULT 1"},
		"of type known":                    {"other int", "DELETE FROM %[1]s; ALTER TABLE %[1]s ADD tenant known", "ALTER TABLE %s DROP tenant"},
		"constraint 'listed'":              {"tenant int DEFAULT 1", "ALTER TABLE %s ADD CONSTRAINT listed FOREIGN KEY (tenant) REFERENCES tenants NOT VALID", "ALTER TABLE %s DROP CONSTRAINT listed"},
		"constraint 'closed'":              {"other int", "ALTER TABLE %s ADD CONSTRAINT closed CHECK (false) NOT VALID", "ALTER TABLE %s DROP CONSTRAINT closed"},
		"constraint 'size_check'":          {"n size", "ALTER TABLE %s ALTER n SET DEFAULT 0", "ALTER TABLE %s ALTER n SET DEFAULT 1"},
		"SQLSTATE 22003":                   {"n smallint", "CREATE SEQUENCE %[1]s_n START 32768; ALTER TABLE %[1]s ALTER n SET DEFAULT nextval('%[1]s_n')", "ALTER TABLE %s ALTER n TYPE int"},
		"SQLSTATE 22001":                   {"n varchar(1)", "ALTER TABLE %s ALTER n SET DEFAULT current_user", "ALTER TABLE %s ALTER n TYPE text"},
		"SQLSTATE 2200H":                   {"id smallserial", "SELECT setval('%s_id_seq', 32767)", "SELECT setval('%s_id_seq', 1)"},
	} {
		require.Contains(t, s.Waits(t, s.Create(t, pair+", "+c[0]), c[1], c[2]), want)
	}

	for _, index := range []string{"(n)", "(n) INCLUDE (v)", "((n + 1))", "(n) WHERE n > 0", "((true))"} {
		name := s.Create(t, pair+", n int DEFAULT 1")
		require.Contains(t, s.Waits(t, name, "CREATE UNIQUE INDEX %[1]s_u ON %[1]s "+index, "DROP INDEX %s_u"), "names none of its columns", index)
	}
	audited := s.Create(t, pair+", n int DEFAULT 1")
	s.Must(t, "CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RETURN NULL; END$$;"+
		"CREATE TRIGGER each AFTER INSERT ON "+audited+" FOR EACH ROW EXECUTE FUNCTION audit()")
	require.Contains(t, s.Waits(t, audited, "ALTER TABLE %s ADD CONSTRAINT once UNIQUE (n)", "ALTER TABLE %s DROP CONSTRAINT once"), "constraint 'once'")

	secured := s.Create(t, pair)
	s.Must(t, "CREATE USER secured PASSWORD 'secret'; GRANT INSERT ON "+secured+" TO secured")
	require.Contains(t, s.Waits(t, secured, "ALTER TABLE %s ENABLE ROW LEVEL SECURITY", "CREATE POLICY open ON %s TO secured WITH CHECK (true)", revision.Setting{
		Key: "addr", Value: "postgres://secured:secret@" + s.Address + "/shop",
	}), "no row security policy")

	dynamic := s.Open(t, tabletest.Target{Table: s.triggered(t, "k bigint, v text", "EXECUTE 'TABLE ' || NEW.v"), Columns: tabletest.Worded})
	require.NotContains(t, dynamic.Trouble("[1]", `["private"]`).Error(), "private")

	// An answer that no list knows fails no row while every row gets it.
	s.Must(t, "CREATE TABLE rule (path text); INSERT INTO rule VALUES ('$')")
	name := s.triggered(t, pair, "PERFORM path::jsonpath FROM rule")
	require.Contains(t, s.Waits(t, name, "UPDATE rule SET path = '$.[' -- %s", "UPDATE rule SET path = '$' -- %s"), "SQLSTATE 42601")
}

func (s subject) conflicts(t *testing.T) {
	name := s.Create(t, "k bigint, v bigint")
	keyless := s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair, Conflict: &revision.Conflict{Columns: []string{"k"}}}).Sink.(connector.ConnectingSink)
	require.ErrorContains(t, keyless.Connect(t.Context()), "no unique or exclusion constraint", "before the first row")
	s.Must(t, "CREATE UNIQUE INDEX ON "+name+" (k)")
	require.NoError(t, keyless.Connect(t.Context()))

	s.WaitsBesideConflicts(t, func(event, condition string) string {
		return "CREATE FUNCTION %[1]s() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF " + condition + " THEN PERFORM ('$.[' || NEW.k)::jsonpath; END IF; " +
			"RETURN NEW; END $$; CREATE TRIGGER each " + event + " ON %[1]s FOR EACH ROW EXECUTE FUNCTION %[1]s()"
	}, "DROP FUNCTION %s CASCADE", "k")
}

func (s subject) missingPartition(t *testing.T) {
	partitioned := func() string {
		name := s.NewName()
		s.Must(t, "CREATE TABLE "+name+" (k bigint, v bigint CHECK (v > 0)) PARTITION BY RANGE (k);"+
			"CREATE TABLE "+name+"_0 PARTITION OF "+name+" FOR VALUES FROM (0) TO (10)")
		return name
	}
	name, wait := partitioned(), revision.Setting{Key: "missing_partition", Value: "Wait"}
	require.Contains(t, s.Waits(t, name, "SELECT FROM %s", "CREATE TABLE %[1]s_1 PARTITION OF %[1]s FOR VALUES FROM (10) TO (20)", wait), "no partition")
	require.NotEmpty(t, s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair, Settings: []revision.Setting{wait}}).Reasons("[2]", "[0]")[0])
	require.NotEmpty(t, s.Open(t, tabletest.Target{Table: partitioned(), Columns: tabletest.Pair}).Reasons("[12]", "[1]")[0])
}

func (s subject) statementTimeout(t *testing.T) {
	name := s.triggered(t, "k bigint, v text", "PERFORM pg_sleep(0.005)")
	s.CatchesUp(t, name, 160, "a", revision.Setting{Key: "addr", Value: s.URL(s.Address) + "?options=-c%20statement_timeout%3D300"})
}

// answering is a server that lets a function answer each login.
func answering(t *testing.T, login func(*pgproto3.Backend)) (address string) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	ended := make(chan struct{})
	t.Cleanup(func() { _ = listener.Close(); <-ended })
	go func() {
		defer close(ended)
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			backend := pgproto3.NewBackend(conn, conn)
			if _, err := backend.ReceiveStartupMessage(); err == nil {
				login(backend)
				_ = backend.Flush()
			}
			_ = conn.Close()
		}
	}()
	return listener.Addr().String()
}

func (s subject) readOnlyHost(t *testing.T) {
	standby := answering(t, func(b *pgproto3.Backend) {
		b.Send(&pgproto3.AuthenticationOk{})
		for b.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'}); b.Flush() == nil; b.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'}) {
			message, _ := b.Receive()
			if _, asks := message.(*pgproto3.Query); !asks {
				return
			}
			b.Send(&pgproto3.RowDescription{Fields: []pgproto3.FieldDescription{{Name: []byte("transaction_read_only")}}})
			b.Send(&pgproto3.DataRow{Values: [][]byte{[]byte("on")}})
			b.Send(&pgproto3.CommandComplete{CommandTag: []byte("SHOW")})
		}
	})
	name := s.Create(t, "k bigint, v bigint")
	both := revision.Setting{Key: "addr", Value: s.URL(standby+","+s.Address) + "?sslmode=disable"}
	s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair, Settings: []revision.Setting{both}}).Store("[1]", "[1]")
}

func (s subject) refusedByAPooler(t *testing.T) {
	pooler := answering(t, func(b *pgproto3.Backend) {
		b.Send(&pgproto3.ErrorResponse{Severity: "FATAL", Code: "XX000", Message: "Tenant or user not found"})
	})
	through := revision.Setting{Key: "addr", Value: s.URL(pooler) + "?sslmode=disable"}
	sink := s.Open(t, tabletest.Target{Table: "t", Columns: tabletest.Pair, Settings: []revision.Setting{through}})
	require.ErrorContains(t, sink.Trouble("[1]", "[1]"), "Tenant or user not found")
}

func (s subject) systemAuthorities(t *testing.T) {
	with := func(query string) tabletest.Target {
		return tabletest.Target{Table: "t", Columns: tabletest.Pair, Settings: []revision.Setting{{Key: "addr", Value: s.URL(s.Address) + query}}}
	}
	for _, query := range []string{"?sslmode=verify-full&sslrootcert=system", "?sslrootcert=system"} {
		require.ErrorContains(t, s.Open(t, with(query)).Trouble("[1]", "[1]"), "certificate signed by unknown authority")
	}
	require.ErrorContains(t, Check(s.Config(with("?sslrootcert=system&sslmode=require")).Client, true), "needs sslmode=verify-full")
}

func (s subject) skippingTrigger(t *testing.T) {
	name := s.Create(t, "k bigint, v bigint")
	s.Must(t, "CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'; "+
		"CREATE TRIGGER skip BEFORE INSERT ON "+name+" FOR EACH ROW EXECUTE FUNCTION skip()")
	s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair}).Skips(func() { s.Must(t, "DROP TRIGGER skip ON "+name) })

	name = s.Create(t, "k bigint PRIMARY KEY, v bigint")
	parted := s.NewName()
	s.Must(t, "CREATE TABLE "+parted+" (k bigint, v bigint) PARTITION BY RANGE (k); ALTER TABLE "+parted+" ATTACH PARTITION "+name+" DEFAULT")
	sink := s.Open(t, tabletest.Target{Table: parted, Columns: tabletest.Pair})
	sink.Store("[1,2,3]", "[1,2,3]")
	require.Empty(t, sink.Notices.List(), "the rows of partitions count")
}
