package tabletest

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/net/certificate/certificatetest"
)

// Pair are the columns k and v.
var Pair = []revision.Field{Column("k", datatype.KindI64), Column("v", datatype.KindI64)}

// Suite runs the cases that hold for every SQL table, one after another.
func Suite(t *testing.T, s *Subject) {
	t.Run("rows count as written one after another", s.sequence)
	t.Run("IF NEWER and OR DELETE mirror a stream of changes", s.mirror)
	t.Run("a deletion fails alone", s.deletions)
	t.Run("a table may have only its key", s.onlyKey)
	t.Run("a copy may ignore foreign keys", s.foreignKeys)
	t.Run("a deletion finds what its columns have rounded", s.rounded)
	t.Run("chunks keep to MAX BATCH", s.chunks)
	t.Run("names and values stay text", s.text)
	t.Run("waits for its table and follows its columns", s.definition)
	t.Run("a column of another type changes no value", s.retyped)
	t.Run("rows that ON CONFLICT skips are told", s.skipped)
	t.Run("rows that IF NEWER skips are counted", s.outdated)
	t.Run("waits for its login and needs only INSERT", s.login)
	t.Run("gives up on a silent server", s.silence)
	t.Run("trusts only its authority", s.authority)
	t.Run("allocates nothing for a row", s.allocations)
}

// List writes values as a column for Rows.
func List[T any](values ...T) string {
	text, _ := json.Marshal(values) // numbers and texts always have a form
	return string(text)
}

// sequence compares with a model, on few keys and with values that fail a check.
func (s *Subject) sequence(t *testing.T) {
	for _, conflict := range []*revision.Conflict{nil, {}, {Columns: []string{"k"}}, {Columns: []string{"k"}, Update: true}} {
		name := s.Create(t, "k bigint PRIMARY KEY, v bigint CHECK (v >= 0)")
		random, model := rand.New(rand.NewPCG(1, 2)), map[int]int{}
		var keys, values []int
		var refused []bool
		for i := range 150 {
			key, value := random.IntN(40), i
			if random.IntN(12) == 0 {
				value = -1
			}
			_, exists := model[key]
			if value >= 0 && (!exists || conflict != nil && conflict.Update) {
				model[key] = value
			}
			keys, values, refused = append(keys, key), append(values, value), append(refused, value < 0 || exists && conflict == nil)
		}
		for i, reason := range s.Open(t, Target{Table: name, Conflict: conflict, MaxBatch: 32, Columns: Pair}).Reasons(List(keys...), List(values...)) {
			require.Equal(t, refused[i], reason != "", "row %d under %+v: %s", i, conflict, reason)
		}
		var want []string
		for _, key := range slices.Sorted(maps.Keys(model)) {
			want = append(want, fmt.Sprint(key, "|", model[key]))
		}
		require.Equal(t, want, s.Must(t, "SELECT k, v FROM "+name+" ORDER BY k"), "%+v", conflict)
	}
}

// mirror compares with a model, on few keys and with versions that are late, equal or null.
func (s *Subject) mirror(t *testing.T) {
	columns := []revision.Field{Pair[0], Column("version", datatype.KindI64), Pair[1], Column("OR DELETE", datatype.KindBool)}
	for _, newer := range []string{"", "version"} {
		name := s.Create(t, "k bigint PRIMARY KEY, version bigint, v bigint NOT NULL")
		conflict := &revision.Conflict{Columns: []string{"k"}, Update: true, Newer: newer, Deletes: true}
		sink, random := s.Open(t, Target{Table: name, Conflict: conflict, MaxBatch: 8, Columns: columns}), rand.New(rand.NewPCG(3, 4))
		stored, versions := map[int]int{}, map[int]int{} // the version 0 stands for null
		for round := range 12 {
			var rows [4][]any
			for i := range 25 {
				key, version := random.IntN(8), random.IntN(6)
				row := []any{key, version, 100*round + i, []any{true, false, false, nil}[random.IntN(4)]}
				if takes := newer == "" || versions[key] <= version; takes && row[3] == true {
					delete(stored, key)
					delete(versions, key)
				} else if takes {
					stored[key], versions[key] = 100*round+i, version
				}
				if version == 0 {
					row[1] = nil
				}
				if row[3] == true {
					row[2] = nil
				}
				for c := range row {
					rows[c] = append(rows[c], row[c])
				}
			}
			sink.Store(List(rows[0]...), List(rows[1]...), List(rows[2]...), List(rows[3]...))
			var want []string
			for _, key := range slices.Sorted(maps.Keys(stored)) {
				want = append(want, fmt.Sprint(key, "|", versions[key], "|", stored[key]))
			}
			require.Equal(t, want, s.Must(t, "SELECT k, coalesce(version, 0), v FROM "+name+" ORDER BY k"), "round %d under %+v", round, conflict)
		}
	}
}

// deletions are refused alone where the key is unfit or referred to, and delete no other row.
func (s *Subject) deletions(t *testing.T) {
	name := s.Create(t, "k decimal(10, 0) PRIMARY KEY, v bigint")
	s.Must(t, "INSERT INTO "+name+" VALUES (0, 0), (1, 1), (2, 2), (3, 3)")
	s.Must(t, "INSERT INTO "+s.Create(t, "k decimal(10, 0), FOREIGN KEY (k) REFERENCES "+name+" (k)")+" VALUES (2)")
	texts := []revision.Field{Column("k", datatype.KindString), Column("v", datatype.KindString), Column("OR DELETE", datatype.KindBool)}
	sink := s.Open(t, Target{Table: name, Columns: texts, Conflict: &revision.Conflict{Columns: []string{"k"}, Update: true, Deletes: true}})
	for i, reason := range sink.Reasons(`["abc","1","2","9",null]`, `["","unfit","","",""]`, "[true,true,true,true,true]") {
		require.Equal(t, i == 0 || i == 2, reason != "", "row %d: %s", i, reason)
	}
	require.Equal(t, []string{"0", "2", "3"}, s.Must(t, "SELECT k FROM "+name+" ORDER BY k"))

	// A null in a key equals only a null.
	name = s.Create(t, "k bigint, j bigint, v bigint, UNIQUE (k, j)")
	s.Must(t, "INSERT INTO "+name+" VALUES (NULL, 1, 1), (NULL, 2, 2), (1, NULL, 3), (1, 1, 4), (NULL, NULL, 5), (2, 2, 6)")
	s.Open(t, Target{
		Table: name, Conflict: &revision.Conflict{Columns: []string{"k", "j"}, Update: true, Deletes: true},
		Columns: []revision.Field{Pair[0], Column("j", datatype.KindI64), Pair[1], Column("OR DELETE", datatype.KindBool)},
	}).Store("[null,1,2]", "[1,null,2]", "[0,0,0]", "[true,true,true]")
	require.Equal(t, []string{"2", "4", "5"}, s.Must(t, "SELECT v FROM "+name+" ORDER BY v"))
}

func (s *Subject) onlyKey(t *testing.T) {
	name := s.Create(t, "k bigint, v bigint, PRIMARY KEY (k, v)")
	sink := s.Open(t, deleting(name, "k", "v"))
	sink.Store("[1,1,1,2,1,2,2]", "[1,2,2,1,1,1,1]", "[false,false,false,false,true,true,false]")
	require.Equal(t, []string{"12", "21"}, s.Must(t, "SELECT 10 * k + v FROM "+name+" ORDER BY k"))
	require.Empty(t, sink.standing("skipped rows"))
}

// deleting returns a target of Pair with OR DELETE.
func deleting(name string, key ...string) Target {
	return Target{
		Table: name, Columns: []revision.Field{Pair[0], Pair[1], Column("OR DELETE", datatype.KindBool)},
		Conflict: &revision.Conflict{Columns: key, Update: true, Deletes: true},
	}
}

// foreignKeys writes a child before its parent, and deletes a parent before its child.
func (s *Subject) foreignKeys(t *testing.T) {
	parents := s.Create(t, "k bigint PRIMARY KEY, v bigint")
	children := s.Create(t, "k bigint PRIMARY KEY, v bigint, FOREIGN KEY (v) REFERENCES "+parents+" (k)")
	s.Must(t, "INSERT INTO "+parents+" VALUES (1, 1); INSERT INTO "+children+" VALUES (1, 1)")
	for _, change := range [][]string{{parents, "[1]", "[1]", "[true]"}, {children, "[2]", "[2]", "[false]"}} {
		target, row := deleting(change[0], "k"), change[1:]
		checked := s.Open(t, target)
		require.Contains(t, checked.Reasons(row...)[0], "it violates a")
		require.Contains(t, checked.standing("foreign keys"), "'"+s.Unchecked.Key+"' = '"+s.Unchecked.Value+"'")
		target.Settings = []revision.Setting{s.Unchecked}
		s.Open(t, target).Store(row...)
	}
	require.Empty(t, s.Must(t, "SELECT k FROM "+parents))
	require.Equal(t, []string{"1", "2"}, s.Must(t, "SELECT v FROM "+children+" ORDER BY k"))
}

func (s *Subject) rounded(t *testing.T) {
	for _, c := range append(s.Rounding, Rounded{"decimal(9, 2)", datatype.KindF64, "0.30000000000000004"}, Rounded{"decimal(9, 2)", datatype.KindString, `"1.005"`},
		Rounded{"timestamp(3)", datatype.KindDatetime, `"2026-01-02T03:04:05.1236Z"`}, Rounded{"date", datatype.KindDatetime, `"2026-01-02T03:04:05Z"`},
		Rounded{"float(24)", datatype.KindF64, "0.1"}, Rounded{"char(5)", datatype.KindString, `"a "`}) {
		name, value := s.Create(t, "k "+c.Type+" NOT NULL PRIMARY KEY, v "+c.Type+" NULL"), "["+c.Value+"]"
		sink := s.Open(t, Target{
			Table: name, Conflict: &revision.Conflict{Columns: []string{"k"}, Update: true, Newer: "v", Deletes: true},
			Columns: []revision.Field{Column("k", c.Kind), Column("v", c.Kind), Column("OR DELETE", datatype.KindBool)},
		})
		for deletes, rows := range []string{"1", "0"} {
			sink.Store(value, value, fmt.Sprintf("[%t]", deletes == 1))
			require.Equal(t, []string{rows}, s.Must(t, "SELECT count(*) FROM "+name), c.Type)
		}
	}
}

func (s *Subject) chunks(t *testing.T) {
	name := s.Create(t, "k bigint, v bigint, stamp "+s.Stamp)
	s.Open(t, Target{Table: name, MaxBatch: 2, Columns: Pair}).Store("[1,2,3,4,5]", "[0,0,0,0,null]")
	require.Equal(t, []string{"1|2|2", "3|4|2", "5|5|0"}, s.Must(t, "SELECT min(k), max(k), count(v) FROM "+name+" GROUP BY stamp ORDER BY 1"))
}

func (s *Subject) text(t *testing.T) {
	name, column := "Odd \"`'; -- $1 ? é.x", "V \"`') %s \\"
	space := strings.Join(s.Must(t, "SELECT table_schema FROM information_schema.tables WHERE table_name = '"+s.Create(t, "k int")+"'"), "")
	s.Must(t, "CREATE TABLE "+s.Quote(name)+" ("+s.Quote("select")+" int PRIMARY KEY, "+s.Quote(column)+" text)")
	texts := []string{"", "NULL", `\N`, `'); DROP TABLE t1; --`, `\'`, "\"`{a,b}$1?", "a\tb\r\nc ", "é🙂"}
	s.Open(t, Target{
		Table: space + "." + name, Conflict: &revision.Conflict{Columns: []string{"select"}, Update: true},
		Columns: []revision.Field{Column("select", datatype.KindI32), Column(column, datatype.KindString)},
	}).Store("[1,2,3,4,5,6,7,8]", List(texts...))
	require.Equal(t, texts, s.Must(t, "SELECT "+s.Quote(column)+" FROM "+s.Quote(name)+" WHERE "+s.Quote(column)+" IS NOT NULL ORDER BY "+s.Quote("select")))
}

func (s *Subject) definition(t *testing.T) {
	name := s.NewName()
	sink := s.Open(t, Target{Table: name, Columns: Pair})
	require.ErrorContains(t, sink.Trouble("[1,2]", "[1,2]"), name)
	s.Must(t, "CREATE TABLE "+name+" (k bigint)")
	require.Regexp(t, `column ["']v["']`, sink.Trouble("[1]", "[1]").Error())
	s.Must(t, "ALTER TABLE "+name+" ADD v smallint")
	require.Contains(t, sink.Reasons("[1,2]", "[1,100000]")[1], "a number is out of the range of its column (column 'v'")
	s.Must(t, fmt.Sprintf(s.Widen, name))
	sink.Store("[3]", "[100000]")
	require.Equal(t, []string{"1|1", "3|100000"}, s.Must(t, "SELECT k, v FROM "+name+" ORDER BY k"))
}

// retyped has values that the server takes without an error in the form of the earlier type.
func (s *Subject) retyped(t *testing.T) {
	name := s.Create(t, "k bigint, v float(24)")
	sink := s.Open(t, Target{Table: name, Columns: []revision.Field{Pair[0], Column("v", datatype.KindF64)}})
	sink.Store("[1]", "[2]")
	s.Must(t, fmt.Sprintf(s.Widen, name))
	require.NotEmpty(t, sink.Reasons("[2]", "[1.5]")[0])
	sink.Store("[3]", "[16777217]")
	require.Equal(t, []string{"1|2", "3|16777217"}, s.Must(t, "SELECT k, v FROM "+name+" ORDER BY k"))
}

// skipped gives a table a column by which every new row conflicts.
func (s *Subject) skipped(t *testing.T) {
	name := s.Create(t, "k bigint PRIMARY KEY, v bigint")
	updating := s.Open(t, Target{Table: name, Columns: Pair, Conflict: &revision.Conflict{Columns: []string{"k"}, Update: true}})
	updating.Store("[1,1,1,1]", "[2,1,1,1]")
	updating.Store("[1,1,1]", "[1,1,1]")
	sink := s.Open(t, Target{Table: name, Columns: Pair, Conflict: &revision.Conflict{}})
	s.Must(t, "ALTER TABLE "+name+" ADD x int DEFAULT 0 UNIQUE")
	sink.Skips(func() { s.Must(t, "ALTER TABLE "+name+" DROP x") })
	require.Empty(t, updating.Notices.List(), "a row that the table has already is not skipped by DO UPDATE")
	sink.Store("[1,6]", "[1,6]")
	require.Equal(t, "4", sink.standing("skipped rows"))
}

func (s *Subject) outdated(t *testing.T) {
	name := s.Create(t, "k bigint PRIMARY KEY, v bigint CHECK (v < 9)")
	sink := s.Open(t, Target{Table: name, Columns: Pair, Conflict: &revision.Conflict{Columns: []string{"k"}, Update: true, Newer: "v"}})
	sink.Store("[1,2,3,4]", "[5,5,5,5]")
	sink.Store("[1,2,3,4,5]", "[4,5,6,null,1]")
	require.Equal(t, "2", sink.standing("skipped rows"))
	require.NotEmpty(t, sink.Reasons("[1,2]", "[4,9]")[1])
	require.Equal(t, "3", sink.standing("skipped rows"), "a statement that has failed counts nothing")
}

// Durability stores a row of Pair under MODE ACK, and returns the warning that a crash would lose it; empty without one.
func (s *Subject) Durability(t *testing.T, name string, settings ...revision.Setting) string {
	sink := s.Open(t, Target{Table: name, Columns: Pair, Settings: settings, Delivery: revision.Delivery{Mode: revision.AckModeSequential}})
	sink.Store("[1]", "[1]")
	return sink.standing("durability")
}

// Keyless requires a warning under ON CONFLICT DO NOTHING for tables in which no row of Pair can meet another.
func (s *Subject) Keyless(t *testing.T, tables ...string) {
	for _, columns := range append(tables, "k bigint UNIQUE, v bigint") {
		sink := s.Open(t, Target{Table: s.Create(t, columns), Columns: Pair, Conflict: &revision.Conflict{}})
		sink.Store("[1]", "[1]")
		require.Equal(t, slices.Contains(tables, columns), strings.Contains(sink.standing("keys"), "stored again"), columns)
	}
}

// NullKey requires a warning from the first row whose key k is null, until ALTER TABLE has applied a remedy.
func (s *Subject) NullKey(t *testing.T, conflict *revision.Conflict, remedy string) {
	name := s.Create(t, "id serial, k bigint UNIQUE, v bigint")
	sink := s.Open(t, Target{Table: name, Columns: Pair, Conflict: conflict})
	sink.Store("[1]", "[null]")
	require.Empty(t, sink.standing("null keys"))
	sink.Store("[null,null]", "[1,2]")
	require.Contains(t, sink.standing("null keys"), "has a null in its key")
	require.Equal(t, []string{"3"}, s.Must(t, "SELECT count(*) FROM "+name))
	s.Must(t, "DELETE FROM "+name+"; ALTER TABLE "+name+" "+remedy)
	sink.Store("[null]", "[3]")
	require.Empty(t, sink.standing("null keys"))
}

// standing returns the text of the fact or warning about a subject; empty without one.
func (s *Sink) standing(subject string) string {
	for _, notice := range s.Notices.List() {
		if notice.Subject == subject {
			return notice.Text
		}
	}
	return ""
}

// Skips requires a warning while the table skips every row of Pair, and none once it is mended.
func (s *Sink) Skips(mend func()) {
	s.Store("[2,3,4]", "[2,3,4]")
	require.Equal(s.t, "3", s.standing("skipped rows"))
	warned := func() bool { return strings.Contains(s.standing("skips"), "stores no row") }
	require.Eventually(s.t, warned, 30*time.Second, 10*time.Millisecond)
	mend()
	s.Store("[5]", "[5]")
	require.False(s.t, warned())
}

func (s *Subject) login(t *testing.T) {
	name := s.Create(t, "k bigint, v bigint")
	sink := s.Open(t, Target{Table: name, Columns: Pair, Settings: []revision.Setting{{Key: "ADDR", Value: s.Scheme + "://newcomer:secret@" + s.Address + "/" + Name}}})
	refusal := sink.Trouble("[1]", "[2]").Error()
	require.Regexp(t, "authentication failed|Access denied", refusal)
	require.NotRegexp(t, "newcomer|secret", refusal)
	s.Must(t, fmt.Sprintf(s.Login, "newcomer", name))
	sink.Store("[1]", "[2]")
	require.Equal(t, []string{"1|2"}, s.Must(t, "SELECT k, v FROM "+name))
}

func (s *Subject) silence(t *testing.T) {
	name, gate := s.Create(t, "k bigint, v bigint"), NewGate(t, s.Address)
	through := revision.Setting{Key: "addr", Value: s.URL(gate.Address)}
	patient := s.Open(t, Target{Table: name, Columns: Pair, Settings: []revision.Setting{through, {Key: "timeout_ms", Value: "3600000"}}})
	patient.Store("[1]", "[1]")
	gate.Muted.Store(true)
	hasty := s.Open(t, Target{Table: name, Columns: Pair, Settings: []revision.Setting{through, {Key: "timeout_ms", Value: "20"}}})
	require.ErrorIs(t, hasty.Trouble("[2]", "[2]"), failure.CodeUnconfirmed)

	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	outcomes := make([]error, 1)
	patient.Publish(ctx, patient.Rows("[3]", "[3]"), outcomes)
	require.ErrorIs(t, outcomes[0], failure.CodeSinkUnavailable)

	gate.Stop()
	gate.Muted.Store(false)
	gate.Start()
	patient.Store("[4]", "[4]")
	require.Equal(t, []string{"1", "4"}, s.Must(t, "SELECT k FROM "+name+" ORDER BY k"))
}

// Trusting returns the setting for the authority in a directory.
func Trusting(directory string) revision.Setting {
	return revision.Setting{Key: "tls_ca_file", Value: filepath.Join(directory, "ca.crt")}
}

// Presenting returns the settings for the certificate in a directory, and for its authority.
func Presenting(directory string) []revision.Setting {
	return []revision.Setting{
		Trusting(directory), {Key: "tls_cert_file", Value: filepath.Join(directory, "tls.crt")}, {Key: "tls_key_file", Value: filepath.Join(directory, "tls.key")},
	}
}

func (s *Subject) authority(t *testing.T) {
	name := s.Create(t, "k bigint, v bigint")
	open := func(settings ...revision.Setting) *Sink {
		return s.Open(t, Target{Table: name, Columns: Pair, Settings: settings})
	}
	_, stranger := certificatetest.Mounted(t)
	require.ErrorContains(t, open(Trusting(stranger)).Trouble("[1]", "[1]"), "certificate signed by unknown authority")
	open(Trusting(s.Certificates)).Store("[2]", "[2]")

	// The server has no user of this kind without a certificate.
	certified := revision.Setting{Key: "addr", Value: s.Scheme + "://test@" + s.Address + "/" + Name}
	require.Error(t, open(certified, Trusting(s.Certificates)).Trouble("[3]", "[3]"))
	open(append(Presenting(s.Certificates), certified)...).Store("[4]", "[4]")
	require.Equal(t, []string{"2", "4"}, s.Must(t, "SELECT k FROM "+name+" ORDER BY k"))
}

func (s *Subject) allocations(t *testing.T) {
	const count = 2000
	name := s.Create(t, "k bigint PRIMARY KEY, s text, f double precision, d timestamp(6) NULL, l text")
	sink := s.Open(t, Target{Table: name, MaxBatch: count, Conflict: &revision.Conflict{Columns: []string{"k"}, Update: true}, Columns: []revision.Field{
		Column("k", datatype.KindI64), Column("s", datatype.KindString), Column("f", datatype.KindF64), Column("d", datatype.KindDatetime),
		Column("l", datatype.KindVec, datatype.KindString),
	}})
	keys := make([]int, count)
	for i := range keys {
		keys[i] = i % (count / 4)
	}
	all := func(value any) string { return List(slices.Repeat([]any{value}, count)...) }
	messages, outcomes := sink.Rows(List(keys...), all("text"), all(1.5), all("2026-01-02T03:04:05.678Z"), all([]string{"a"})), make([]error, count)
	require.Less(t, testing.AllocsPerRun(2, func() { sink.Publish(t.Context(), messages, outcomes) }), count/10.0)
	require.Equal(t, make([]error, count), outcomes)
}
