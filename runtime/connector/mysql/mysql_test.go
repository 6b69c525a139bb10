package mysql

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/mysql/mysqltest"
	"nervix/runtime/connector/table/tabletest"
)

type subject struct{ *tabletest.Subject }

func TestAgainstTheServer(t *testing.T) {
	s := subject{&tabletest.Subject{
		Database: mysqltest.Start(t), Opener: Open, Quote: quote, Stamp: "datetime(6) DEFAULT now(6)",
		Rounding: []tabletest.Rounded{{Type: "binary(5)", Kind: datatype.KindString, Value: `"abc"`}, {Type: "float(6, 2)", Kind: datatype.KindF64, Value: "0.126"}, {Type: "time(1)", Kind: datatype.KindString, Value: `"01:02:03.46"`}},
		Widen:    "ALTER TABLE %s MODIFY v bigint", Login: "CREATE USER %[1]s IDENTIFIED BY 'secret'; GRANT INSERT ON %[2]s TO %[1]s",
		Unchecked: revision.Setting{Key: "foreign_key_checks", Value: "false"},
		Plan: func(to tabletest.Target) revision.Sink {
			return &revision.MySQLSink{Table: to.Table, Conflict: to.Conflict, MaxBatch: to.MaxBatch}
		},
	}}
	tabletest.Suite(t, s.Subject)
	t.Run("types", s.types)
	t.Run("constraints", s.constraints)
	t.Run("a null does not become the present time", s.nullTimestamp)
	t.Run("a table without transactions gets no row twice", s.withoutTransactions)
	t.Run("a value fails alone whatever the code", s.unlistedRefusals)
	t.Run("a fault of the table fails no row", s.faultsOfTheTable)
	t.Run("a fault of the table fails no row with ON CONFLICT", s.conflicts)
	t.Run("rows that all replace each other are a warning", s.collapse)
	t.Run("a row may wait for its partition", s.missingPartition)
	t.Run("a chunk that is too much gets smaller", s.fullCache)
	t.Run("a server may lack a mode of MySQL", s.unknownMode)
	t.Run("large rows", s.large)
	t.Run("require_ssl", s.requireSSL)
	t.Run("a password passes without TLS", s.plainLogin)
	t.Run("a statement that timed out stores nothing later", s.abandoned)
}

// either chooses what the server under test answers.
func either(ofMySQL, ofMariaDB string) string {
	if mysqltest.IsMySQL() {
		return ofMySQL
	}
	return ofMariaDB
}

func (s subject) types(t *testing.T) {
	of := tabletest.Kinds
	text, float, instant := of(datatype.KindString), of(datatype.KindF64), of(datatype.KindDatetime)
	const fraction = "a value is no whole number (column 'v')"
	var values []tabletest.Value
	add := func(column string, kinds []datatype.Kind, json, want string) {
		values = append(values, tabletest.Value{Type: column, Kinds: kinds, JSON: json, Want: want})
	}
	add("bigint", of(datatype.KindI64), "-9223372036854775808", "-9223372036854775808")
	add("bigint unsigned", of(datatype.KindU64), "18446744073709551615", "18446744073709551615")
	add("tinyint", of(datatype.KindU8), "200", "a number is out of the range of its column (column 'v', error 1264)")
	add("int", float, "2", "2")
	add("int", float, "1.5", fraction)
	add("int", text, `"-12"`, "-12")
	add("int", text, `"1 + 1"`, fraction)
	add("double", float, "0.30000000000000004", "0.30000000000000004")
	add("double", float, "1.7976931348623157e308", "1.7976931348623157e+308")
	add("double", float, `"NaN"`, "a number is not finite (column 'v')")
	add("decimal(30,10)", text, `"12345678901234567890.0123456789"`, "12345678901234567890.0123456789")
	add("decimal(5,2)", text, `"private"`, "a value does not fit the type of its column (column 'v', error 1366)")
	add("bool", of(datatype.KindBool), "true", "1")
	add("text", of(datatype.KindBool), "false", "false")
	add("datetime(6)", instant, `"2026-12-31T23:59:59.999999999Z"`, "2026-12-31 23:59:59.999999")
	add("timestamp(3) NULL", instant, `"2026-01-02T03:04:05.678Z"`, "2026-01-02 03:04:05.678")
	add("timestamp NULL", instant, `"1960-01-01T00:00:00Z"`, "a value does not fit the type of its column (column 'v', error 1292)")
	add("text", instant, `"2026-12-31T23:59:59.999999999Z"`, "2026-12-31T23:59:59.999999999Z")
	add("date", instant, `"2026-12-31T23:59:59Z"`, "2026-12-31")
	add("date", instant, `"2026-12-31T23:59:59.9Z"`, "2026-12-31")
	add("datetime", instant, `"2026-12-31T23:59:59.9Z"`, "2026-12-31 23:59:59")
	add("time", instant, `"2026-12-31T23:59:59.9Z"`, "23:59:59")
	add("date", text, `"2026-12-31 23:59:59.9"`, "2026-12-31")
	add("json", float, `1.5`, "1.5")
	add("time", instant, `"2026-12-31T23:59:58Z"`, "23:59:58")
	add("bit(8)", of(datatype.KindU8), "65", "A")
	add("bit(64)", of(datatype.KindI64), "-1", "a number is out of the range of its column (column 'v')")
	const noYear = "a date does not begin with a year of four digits (column 'v')"
	add("datetime", of(datatype.KindI64), "1701011010", noYear)
	add("timestamp NULL", float, "1701011010.5", noYear)
	add("date", text, `"01.02.03"`, noYear)
	add("date", of(datatype.KindI64), "20260102", "2026-01-02")
	add("datetime", text, `"20260102030405"`, "2026-01-02 03:04:05")
	add("time", of(datatype.KindI64), "130", "00:01:30")
	add("varchar(3)", text, `"private"`, "a text is too long for its column (column 'v', error 1406)")
	add("text CHARACTER SET latin1", text, `"é"`, "é")
	add("text CHARACTER SET latin1", text, `"🙂"`, "a value does not fit the type of its column (column 'v', error 1366)")
	add("blob", text, `"a\u0000\\b"`, "a\x00\\b")
	add("enum('ok')", text, `"private"`, "a value does not fit the type of its column (column 'v', error 1265)")
	const noMember = "a value is no member of its enum or set (column 'v')"
	add("enum('x','y')", text, `"1"`, noMember)
	add("enum('x','y')", text, `" +2 "`, noMember)
	add("enum('x','11')", float, "1", noMember)
	add("enum('2','1')", of(datatype.KindI64), "1", "1")
	add("enum('x','1')", text, `"1 "`, "1")
	add("set('a','b')", text, `"3"`, noMember)
	add("set('2','1')", text, `"1,2"`, "2,1")
	// MySQL stores JSON as a tree, and MariaDB as the text.
	add("json", of(datatype.KindVec, datatype.KindString), `["a\"\\\n"]`, either(`["a\"\\\n"]`, `["a\"\\\u000a"]`))
	const document = `"{\"b\":[1.5,null],\"a\":\"é\\\"\"}"`
	add("json", of(datatype.KindJson), document, either(`{"a": "é\"", "b": [1.5, null]}`, `{"b":[1.5,null],"a":"é\""}`))
	add("text", of(datatype.KindJson), document, `{"b":[1.5,null],"a":"é\""}`)
	add("json", of(datatype.KindVec, datatype.KindJson), `["{\"a\":1}","2"]`, either(`[{"a": 1}, 2]`, `[{"a":1},2]`))
	add("json", of(datatype.KindArray, datatype.KindF32), "[0.1,2]", either("[0.1, 2]", "[0.1,2]"))
	s.Values(t, values)
}

func (s subject) constraints(t *testing.T) {
	s.Must(t, `CREATE TABLE parents (id bigint PRIMARY KEY); INSERT INTO parents VALUES (1), (7), (8);
CREATE TABLE children (k bigint AUTO_INCREMENT PRIMARY KEY, v bigint NOT NULL,
  CONSTRAINT parent FOREIGN KEY (v) REFERENCES parents (id), CONSTRAINT no_eight CHECK (v <> 8));
CREATE TRIGGER no_seven BEFORE INSERT ON children FOR EACH ROW IF NEW.v = 7 THEN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'got 7'; END IF`)
	require.Equal(t, []string{
		"",
		"its key exists (key '" + either("children.PRIMARY", "PRIMARY") + "', error 1062)",
		"a value is null that must not be (column 'v', error 1048)",
		"it violates a foreign key (constraint 'parent', error 1452)",
		"a trigger refuses it (error 1644)",
		"it fails a check (constraint 'no_eight', error " + either("3819", "4025") + ")",
		"",
	}, s.Open(t, tabletest.Target{Table: "children", Columns: tabletest.Pair}).Reasons("[0,0,2,3,4,5,6]", "[1,1,null,2,7,8,1]"))
	require.Equal(t, []string{"0", "6"}, s.Must(t, "SELECT k FROM children ORDER BY k"))
}

func (s subject) withoutTransactions(t *testing.T) {
	s.Must(t, "CREATE TABLE plain (k bigint, v tinyint) ENGINE MyISAM; CREATE VIEW seen AS SELECT * FROM plain")
	for _, name := range []string{"plain", "seen"} {
		require.NotEmpty(t, s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair}).Reasons("[1,2,3]", "[1,1000,3]")[1])
	}
	require.Equal(t, []string{"1", "1", "3", "3"}, s.Must(t, "SELECT k FROM plain ORDER BY k"))
}

// large has a row that no packet takes, and rows that exceed one together.
func (s subject) large(t *testing.T) {
	name := s.Create(t, "k bigint, v longtext")
	part := strings.Repeat("x", mysqltest.Packet/2-100)
	sink := s.Open(t, tabletest.Target{Table: name, Columns: []revision.Field{tabletest.Pair[0], tabletest.Column("v", datatype.KindString)}})
	outcomes := sink.Write("[1,2,3]", tabletest.List(part+part, part, part))
	require.ErrorIs(t, outcomes[0], failure.CodeMessageTooLarge)
	require.True(t, connector.IsRecordError(outcomes[0]))
	require.Equal(t, []error{nil, nil}, outcomes[1:])
	require.Equal(t, []string{"2|524188", "3|524188"}, s.Must(t, "SELECT k, length(v) FROM "+name+" ORDER BY k"))
}

func (s subject) requireSSL(t *testing.T) {
	name := s.Create(t, "k bigint, v bigint")
	s.Must(t, "CREATE USER careful REQUIRE SSL; GRANT ALL ON shop.* TO careful")
	open := func(query string, settings ...revision.Setting) *tabletest.Sink {
		// The certificate is not for this name.
		settings = append(settings, revision.Setting{Key: "addr", Value: "mysql://careful@" + strings.Replace(s.Address, "127.0.0.1", "localhost", 1) + "/shop" + query})
		return s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair, Settings: settings})
	}
	authority := tabletest.Trusting(s.Certificates)
	open("").Store("[1]", "[0]")
	require.ErrorContains(t, open("?require_ssl=false").Trouble("[2]", "[0]"), "Access denied")
	require.ErrorContains(t, open("?require_ssl=true").Trouble("[3]", "[0]"), "certificate")
	require.ErrorContains(t, open("?require_ssl=true", authority).Trouble("[4]", "[0]"), "wanted to match localhost")
	open("?require_ssl=true&verify_identity=false", authority).Store("[5]", "[0]")
	open("?require_ssl=true&verify_ca=false").Store("[6]", "[0]")
	require.Equal(t, []string{"1", "5", "6"}, s.Must(t, "SELECT k FROM "+name+" ORDER BY k"))
}

// plainLogin has a user whose password is not in the server's cache. MySQL then wants it under its public key.
func (s subject) plainLogin(t *testing.T) {
	name := s.Create(t, "k bigint, v bigint")
	s.Must(t, fmt.Sprintf(s.Login, "plain", name))
	address := revision.Setting{Key: "addr", Value: "mysql://plain:secret@" + s.Address + "/shop?require_ssl=false"}
	s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair, Settings: []revision.Setting{address}}).Store("[1]", "[2]")
}

// abandoned has a statement wait for a row lock. A prepared transaction holds that lock without a connection.
func (s subject) abandoned(t *testing.T) {
	name := s.Create(t, "k bigint PRIMARY KEY, v bigint")
	s.Must(t, "XA START 'lock'; INSERT INTO "+name+" VALUES (1, 0); XA END 'lock'; XA PREPARE 'lock'")
	sink := s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair, Settings: []revision.Setting{{Key: "timeout_ms", Value: "2000"}}})
	require.ErrorIs(t, sink.Trouble("[1]", "[1]"), failure.CodeUnconfirmed)
	sink.Store("[2]", "[2]")
	s.Must(t, "XA ROLLBACK 'lock'")
	require.Equal(t, []string{"2"}, s.Must(t, "SELECT k FROM "+name+" FOR UPDATE"))
}

func TestWrongSettingsAreNamedAndNotShown(t *testing.T) {
	for setting, want := range map[revision.Setting]string{
		{Key: "addr", Value: "u:hunter2@tcp(h)/d"}:                           "is no address such as",
		{Key: "addr", Value: "mysql://u:12/hunter2@h/d"}:                     "is no address such as",
		{Key: "addr", Value: "mysql://u:hunter2@h"}:                          "names no database",
		{Key: "addr", Value: "mysql://u@h/d?hunter2=true"}:                   "has a parameter other than",
		{Key: "addr", Value: "mysql://u@h/d?require_ssl=hunter2"}:            "has a parameter other than",
		{Key: "addr", Value: "mysql://h/d?require_ssl=false&verify_ca=true"}: "has require_ssl=false",
		{Key: "timeout_ms", Value: "0"}:                                      "must be a whole number from 1",
	} {
		client := &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: "mysql://h/d"}, setting}}
		_, err := Open(t.Context(), connector.SinkConfig{Sink: &revision.MySQLSink{Table: "t"}, Client: client})
		require.ErrorIs(t, err, failure.CodeConnectorSetting, setting.Value)
		require.ErrorContains(t, err, want)
		require.NotContains(t, err.Error(), "hunter2")
	}
}
