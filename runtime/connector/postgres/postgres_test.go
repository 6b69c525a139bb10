package postgres

import (
	"crypto/sha512"
	"encoding/hex"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/table/tabletest"
)

type subject struct{ *tabletest.Subject }

func TestAgainstTheServer(t *testing.T) {
	s := subject{&tabletest.Subject{
		Database: postgrestest.Start(t), Opener: Open, Quote: quote, Stamp: "bigint DEFAULT txid_current()",
		Widen: "ALTER TABLE %s ALTER v TYPE bigint", Login: "CREATE USER %[1]s PASSWORD 'secret'; GRANT INSERT ON %[2]s TO %[1]s",
		Unchecked: revision.Setting{Key: "session_replication_role", Value: "replica"},
		Plan: func(to tabletest.Target) revision.Sink {
			return &revision.PostgresSink{Table: to.Table, Conflict: to.Conflict, MaxBatch: to.MaxBatch}
		},
	}}
	tabletest.Suite(t, s.Subject)
	t.Run("types", s.types)
	t.Run("an unknown name before a repeated key fails alone", s.unknownName)
	t.Run("a null in a key is told", func(t *testing.T) { s.NullKey(t, update, "ADD UNIQUE NULLS NOT DISTINCT (k)") })
	t.Run("constraints", s.constraints)
	t.Run("keys that only the database knows as equal", s.equalKeys)
	t.Run("repeated keys share a transaction", s.repeatedKeys)
	t.Run("trouble of a trigger blames no row", s.triggerTrouble)
	t.Run("rows that a trigger skips are told", s.skippingTrigger)
	t.Run("a value fails alone whatever the code", s.unlistedRefusals)
	t.Run("a fault of the table fails no row", s.faultsOfTheTable)
	t.Run("a fault of the table fails no row with ON CONFLICT", s.conflicts)
	t.Run("a row may wait for its partition", s.missingPartition)
	t.Run("a chunk that takes too long gets smaller", s.statementTimeout)
	t.Run("a host that only reads is passed over", s.readOnlyHost)
	t.Run("a refused login shows its message", s.refusedByAPooler)
	t.Run("sslrootcert=system", s.systemAuthorities)
	t.Run("a commit that a crash undoes is told", s.durability)
	t.Run("bytea as change capture gives it", s.literals)
	t.Run("a replica waits for its privilege and keeps identities", s.replica)
	t.Run("large rows", s.large)
	t.Run("sslmode", s.sslmode)
}

func (s subject) replica(t *testing.T) {
	name := s.Create(t, "k bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, v bigint")
	target := tabletest.Target{Table: name, Columns: tabletest.Pair, Conflict: &revision.Conflict{}}
	require.ErrorContains(t, s.Open(t, target).Trouble("[7]", "[1]"), replicaSetting)

	s.Must(t, "CREATE USER copier PASSWORD 'secret'; GRANT INSERT ON "+name+" TO copier")
	target.Settings = []revision.Setting{s.Unchecked, {Key: "addr", Value: "postgres://copier:secret@" + s.Address + "/shop"}}
	sink := s.Open(t, target)
	require.ErrorContains(t, sink.Trouble("[7]", "[1]"), "GRANT SET ON PARAMETER")
	s.Must(t, "GRANT SET ON PARAMETER session_replication_role TO copier")
	sink.Store("[7,7]", "[1,2]")
	require.Equal(t, "1", connectortest.Standing(sink.Notices, "skipped rows"))
	s.Must(t, "REVOKE SET ON PARAMETER session_replication_role FROM copier")
	require.ErrorContains(t, sink.Trouble("[8,9]", "[1,2]"), "session_replication_role", "each transaction sets the role")
	require.Equal(t, []string{"7"}, s.Must(t, "SELECT k FROM "+name))
}

func (s subject) literals(t *testing.T) {
	for setting, want := range map[string]string{"bytes": `\x5c7830306666`, "literal": `\x00ff`} {
		name := s.Create(t, "v bytea")
		sink := s.Open(t, tabletest.Target{
			Table: name, Columns: []revision.Field{tabletest.Column("v", datatype.KindString)}, Settings: []revision.Setting{{Key: "bytea", Value: setting}},
		})
		sink.Store(`["\\x00ff"]`)
		require.Equal(t, []string{want}, s.Must(t, "SELECT v FROM "+name))
		require.Equal(t, setting == "bytes", connectortest.Standing(sink.Notices, "bytea") != "")
	}
}

func (s subject) durability(t *testing.T) {
	name := s.Create(t, "k bigint, v bigint")
	require.Empty(t, s.Durability(t, name))
	hasty := s.URL(s.Address) + map[bool]string{true: "&", false: "?"}[strings.Contains(s.URL(s.Address), "?")] + "options=-c%20synchronous_commit%3Doff"
	require.Contains(t, s.Durability(t, name, revision.Setting{Key: "addr", Value: hasty}), "synchronous_commit is off")
	s.Must(t, "ALTER TABLE "+name+" SET UNLOGGED")
	require.Contains(t, s.Durability(t, name), "is UNLOGGED")
	s.Must(t, "CREATE VIEW "+name+"_seen AS SELECT * FROM "+name)
	require.Contains(t, s.Durability(t, name+"_seen"), "'"+name+"' is UNLOGGED")
	s.Must(t, "CREATE TABLE "+name+"_all (k bigint, v bigint) PARTITION BY LIST (k); ALTER TABLE "+name+"_all ATTACH PARTITION "+name+" DEFAULT")
	require.Contains(t, s.Durability(t, name+"_all"), "'"+name+"' is UNLOGGED")
	s.Keyless(t, "k bigint, v bigint", "id serial PRIMARY KEY, k bigint, v bigint")
}

func (s subject) unknownName(t *testing.T) {
	name := s.Create(t, "k bigint PRIMARY KEY, v regclass")
	reasons := s.Open(t, tabletest.Target{
		Table: name, Conflict: &revision.Conflict{Columns: []string{"k"}, Update: true},
		Columns: []revision.Field{tabletest.Pair[0], tabletest.Column("v", datatype.KindString)},
	}).Reasons("[1,1]", `["private","pg_class"]`)
	require.Equal(t, []string{"a value does not fit the type of its column (column 'v' of type regclass, SQLSTATE 42P01)", ""}, reasons)
	require.Equal(t, []string{"1|pg_class"}, s.Must(t, "SELECT k, v FROM "+name))
}

func (s subject) types(t *testing.T) {
	s.Must(t, "CREATE TYPE mood AS ENUM ('ok'); CREATE DOMAIN code AS varchar(3) CONSTRAINT lower CHECK (VALUE <> 'A')")
	of := tabletest.Kinds
	text, float, instant := of(datatype.KindString), of(datatype.KindF64), of(datatype.KindDatetime)
	unfit := func(name string) string {
		return "a value does not fit the type of its column (column 'v' of type " + name + ", SQLSTATE 22P02)"
	}
	const tooLong = "a text is too long for its column (SQLSTATE 22001)"
	var values []tabletest.Value
	add := func(column string, kinds []datatype.Kind, json, want string) {
		values = append(values, tabletest.Value{Type: column, Kinds: kinds, JSON: json, Want: want})
	}
	add("bigint", of(datatype.KindI64), "-9223372036854775808", "-9223372036854775808")
	add("numeric", of(datatype.KindU64), "18446744073709551615", "18446744073709551615")
	add("bigint", of(datatype.KindU64), "18446744073709551615", "a number is out of the range of its column (column 'v' of type bigint, SQLSTATE 22003)")
	add("int", float, "2", "2")
	add("int", float, "1.5", unfit("integer"))
	add("float8", float, "0.30000000000000004", "0.30000000000000004")
	add("float8", float, "5e-324", "5e-324")
	add("float8", float, `"-Inf"`, "-Infinity")
	add("real", of(datatype.KindF32), `"NaN"`, "NaN")
	add("bool", of(datatype.KindBool), "true", "t")
	add("timestamptz", instant, `"2026-12-31T23:59:59.999999999Z"`, "2026-12-31 23:59:59.999999+00")
	add("timestamp", instant, `"1969-12-31T23:59:59.0000019Z"`, "1969-12-31 23:59:59.000001")
	add("text", instant, `"2026-12-31T23:59:59.999999999Z"`, "2026-12-31T23:59:59.999999999Z")
	add("date", instant, `"2026-12-31T23:59:59.999999999Z"`, "2026-12-31")
	add("varchar(3)", text, `"private"`, tooLong)
	add("char(3)", text, `"abc"`, "abc")
	add("code", text, `"private"`, tooLong)
	add("code", text, `"A"`, "it fails a check, or no partition takes it (constraint 'lower', SQLSTATE 23514)")
	add("text", text, `"a\u0000b"`, "a text holds the character NUL (column 'v' of type text, SQLSTATE 22021)")
	add("bytea", text, `"\\x41"`, `\x5c783431`)
	add("bytea", text, `"a\u0000é"`, `\x6100c3a9`)
	add("bytea", of(datatype.KindVec, datatype.KindString), `["\\"]`, `\x5b225c5c225d`)
	add("bytea[]", of(datatype.KindVec, datatype.KindString), `["\\x41","\u0000",""]`, `{"\\x5c783431","\\x00","\\x"}`)
	add(`"char"`, text, `"a"`, "a")
	add(`"char"`, text, `"ab"`, "a text is too long for its column (column 'v')")
	add("name", text, `"`+strings.Repeat("n", 63)+`"`, strings.Repeat("n", 63))
	add("name", text, `"`+strings.Repeat("n", 64)+`"`, "a text is too long for its column (column 'v')")
	add("time", instant, `"2026-12-31T23:59:59.999999999Z"`, "23:59:59.999999")
	add("timetz[]", of(datatype.KindVec, datatype.KindDatetime), `["2026-01-01T03:04:05Z"]`, "{03:04:05+00}")
	add("uuid", text, `"private"`, unfit("uuid"))
	add("mood", text, `"ok"`, "ok")
	add("tsvector", text, `"'private"`, "a value does not fit the type of its column (column 'v' of type tsvector, SQLSTATE 42601)")
	add("regclass", text, `"pg_class"`, "pg_class")
	for name, code := range map[string]string{"regclass": "42P01", "regtype": "42704", "regproc": "42883", "regnamespace": "3F000"} {
		add(name, text, `"private"`, "a value does not fit the type of its column (column 'v' of type "+name+", SQLSTATE "+code+")")
	}
	add("jsonb", text, `"{\"a\":1}"`, `{"a": 1}`)
	add("jsonb", of(datatype.KindVec, datatype.KindString), `["a\"\\\n"]`, `["a\"\\\n"]`)
	const document = `"{\"b\":[12345678901234567890.10,null],\"a\":\"é\\\"\"}"`
	add("json", of(datatype.KindJson), document, `{"b":[12345678901234567890.10,null],"a":"é\""}`)
	add("jsonb", of(datatype.KindJson), document, `{"a": "é\"", "b": [12345678901234567890.10, null]}`)
	add("text", of(datatype.KindJson), document, `{"b":[12345678901234567890.10,null],"a":"é\""}`)
	add("jsonb", of(datatype.KindVec, datatype.KindJson), `["{\"a\":1}","2"]`, `[{"a": 1}, 2]`)
	add("jsonb[]", of(datatype.KindVec, datatype.KindJson), `["{\"a\":1}","2"]`, `{"{\"a\": 1}",2}`)
	add("text[]", of(datatype.KindVec, datatype.KindString), `["NULL","a\",\\}",""]`, `{"NULL","a\",\\}",""}`)
	add("int[]", of(datatype.KindVec, datatype.KindArray, datatype.KindU8), "[[1,2],[3,4]]", "{{1,2},{3,4}}")
	add("timestamptz[]", of(datatype.KindVec, datatype.KindDatetime), `["2026-01-01T00:00:00.0000009Z"]`, `{"2026-01-01 00:00:00+00"}`)
	s.Values(t, values)
}

func (s subject) constraints(t *testing.T) {
	s.Must(t, `CREATE TABLE parents (id bigint PRIMARY KEY); INSERT INTO parents VALUES (1), (7), (8);
CREATE TABLE children (k bigint PRIMARY KEY, v bigint NOT NULL CONSTRAINT parent REFERENCES parents DEFERRABLE INITIALLY DEFERRED);
CREATE FUNCTION no_seven() RETURNS trigger LANGUAGE plpgsql AS
  $$BEGIN IF NEW.v = 7 THEN RAISE 'got %', NEW.v USING ERRCODE = 'U0001'; END IF; RETURN NEW; END$$;
CREATE TRIGGER no_seven BEFORE INSERT ON children FOR EACH ROW EXECUTE FUNCTION no_seven();
ALTER TABLE children ENABLE ROW LEVEL SECURITY; CREATE POLICY no_eight ON children WITH CHECK (v IS DISTINCT FROM 8);
CREATE USER limited PASSWORD 'secret'; GRANT INSERT ON children TO limited`)
	sink := s.Open(t, tabletest.Target{Table: "children", Columns: tabletest.Pair, Settings: []revision.Setting{
		{Key: "addr", Value: "host=127.0.0.1 port = " + strings.TrimPrefix(s.Address, "127.0.0.1:") + " user=limited password='secret' dbname=shop"},
	}})
	require.Equal(t, []string{
		"",
		"its key exists (constraint 'children_pkey', SQLSTATE 23505)",
		"a value is null that must not be (column 'v', SQLSTATE 23502)",
		"it violates a foreign key (constraint 'parent', SQLSTATE 23503)",
		"a trigger refuses it (SQLSTATE U0001)",
		"it violates a row security policy (SQLSTATE 42501)",
		"",
	}, sink.Reasons("[1,1,2,3,4,5,6]", "[1,1,null,2,7,8,1]"))
	require.Equal(t, []string{"1", "6"}, s.Must(t, "SELECT k FROM children ORDER BY k"))

	s.Must(t, "REVOKE INSERT ON children FROM limited")
	require.ErrorContains(t, sink.Trouble("[9]", "[1]"), "permission denied for table children")
}

var update = &revision.Conflict{Columns: []string{"k"}, Update: true}

func (s subject) equalKeys(t *testing.T) {
	name := s.Create(t, "k numeric PRIMARY KEY, v bigint")
	columns := []revision.Field{tabletest.Column("k", datatype.KindString), tabletest.Pair[1]}
	s.Open(t, tabletest.Target{Table: name, Conflict: update, Columns: columns}).Store(`["1.0","2","1.00","01"]`, "[1,2,3,4]")
	require.Equal(t, []string{"1.0|4", "2|2"}, s.Must(t, "SELECT k, v FROM "+name+" ORDER BY k"))
}

func (s subject) repeatedKeys(t *testing.T) {
	name := s.Create(t, "k bigint PRIMARY KEY, v bigint")
	s.Open(t, tabletest.Target{Table: name, Conflict: update, Columns: tabletest.Pair}).Store("[1,2,1,1,3,2,4]", "[1,2,3,4,5,6,7]")
	require.Equal(t, []string{"{4,6,5,7}|1"}, s.Must(t, "SELECT array_agg(v ORDER BY k), count(DISTINCT xmin::text) FROM "+name))
}

func (s subject) triggerTrouble(t *testing.T) {
	name := s.Create(t, "k bigint, v bigint")
	s.Must(t, `CREATE FUNCTION busy() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RAISE 'got %', NEW.v USING ERRCODE = '40001'; END$$;
CREATE TRIGGER busy BEFORE INSERT ON `+name+` FOR EACH ROW EXECUTE FUNCTION busy()`)
	err := s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair}).Trouble("[1]", "[987654]")
	require.ErrorContains(t, err, "SQLSTATE 40001")
	require.NotContains(t, err.Error(), "987654")
}

// large has a key that no index takes, and rows that exceed a chunk together.
func (s subject) large(t *testing.T) {
	name := s.Create(t, "k text CONSTRAINT large PRIMARY KEY, v text")
	var key string
	for len(key) < 4000 { // it must not compress
		sum := sha512.Sum512([]byte(key))
		key += hex.EncodeToString(sum[:])
	}
	half := strings.Repeat("x", chunkBytes/2+1)
	sink := s.Open(t, tabletest.Target{Table: name, Columns: []revision.Field{tabletest.Column("k", datatype.KindString), tabletest.Column("v", datatype.KindString)}})
	require.Equal(t, []string{"", "a value is too large for the table or an index (constraint 'large', SQLSTATE 54000)", ""},
		sink.Reasons(tabletest.List("a", key, "b"), tabletest.List(half, "", half)))
	require.Equal(t, []string{"a|8388609", "b|8388609"}, s.Must(t, "SELECT k, octet_length(v) FROM "+name+" ORDER BY k"))
}

func (s subject) sslmode(t *testing.T) {
	s.Must(t, "CREATE FUNCTION secure() RETURNS bool LANGUAGE sql AS 'SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()'")
	name := s.Create(t, "k bigint, v bigint, secure bool DEFAULT secure()")
	open := func(query string, settings ...revision.Setting) *tabletest.Sink {
		// The certificate is not for this name.
		settings = append(settings, revision.Setting{Key: "addr", Value: s.URL(strings.Replace(s.Address, "127.0.0.1", "localhost", 1)) + query})
		return s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair, Settings: settings})
	}
	authority := tabletest.Trusting(s.Certificates)
	open("").Store("[1]", "[0]")
	open("?sslmode=disable").Store("[2]", "[0]")
	open("?sslmode=require").Store("[3]", "[0]")
	open("?sslmode=require", authority).Store("[4]", "[0]")
	open("?sslmode=verify-ca", authority).Store("[5]", "[0]")
	require.ErrorContains(t, open("?sslmode=verify-ca").Trouble("[6]", "[0]"), "certificate")
	require.ErrorContains(t, open("", authority).Trouble("[7]", "[0]"), "wanted to match localhost")
	require.Equal(t, []string{"1|t", "2|f", "3|t", "4|t", "5|t"}, s.Must(t, "SELECT k, secure FROM "+name+" ORDER BY k"))
}
