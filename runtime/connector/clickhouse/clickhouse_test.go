package clickhouse

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/go-json-experiment/json/jsontext"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector/clickhouse/clickhousetest"
	"nervix/runtime/connector/table/tabletest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	column = tabletest.Column
	number = []revision.Field{column("k", datatype.KindI64)}
)

func open(t *testing.T, address string, target tabletest.Target) *tabletest.Sink {
	target.Settings = append([]revision.Setting{{Key: "addr", Value: address}}, target.Settings...)
	subject := tabletest.Subject{Database: &tabletest.Database{}, Opener: Open, Plan: func(target tabletest.Target) revision.Sink {
		return &revision.ClickhouseSink{Table: target.Table, MaxBatch: target.MaxBatch}
	}}
	opened := subject.Open(t, target)
	opened.Sink.(*sink).pause = 0
	return opened
}

func TestAddressesThatAreRefused(t *testing.T) {
	for address, want := range map[string]string{
		"clickhouse://u:private@h:9000": "is no address", "http://h/?password=private": "no parameters", "http://u:1/private@h": "no parameters",
	} {
		err := Check(&revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: address}}}, true)
		require.ErrorIs(t, err, failure.CodeConnectorSetting)
		require.ErrorContains(t, err, want)
		require.NotContains(t, err.Error(), "private")
	}
}

// scripted has a table with the column k, and lets a function answer each insert. It returns the tokens and rows of all.
func scripted(t *testing.T, answer func(w http.ResponseWriter, insert int, rows string)) (_ *tabletest.Sink, seen func() (tokens, rows []string)) {
	var mu sync.Mutex
	var tokens, inserts []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		body, _ := io.ReadAll(r.Body)
		statement, rows, _ := strings.Cut(string(body), "\n")
		if strings.HasPrefix(statement, "DESCRIBE") {
			_, _ = io.WriteString(w, `["k", "Int64", ""]`+"\n")
			return
		}
		rows = strings.NewReplacer("[", "", "]\n", "").Replace(rows)
		tokens, inserts = append(tokens, r.URL.Query().Get("insert_deduplication_token")), append(inserts, rows)
		answer(w, len(inserts), rows)
	}))
	t.Cleanup(server.Close)
	return open(t, server.URL, tabletest.Target{Table: "t", Columns: number}), func() (_, _ []string) {
		mu.Lock()
		defer mu.Unlock()
		return tokens, inserts
	}
}

func TestAnExceptionBehindTheStatusIsNoSuccess(t *testing.T) {
	sink, _ := scripted(t, func(w http.ResponseWriter, _ int, _ string) {
		_, _ = io.WriteString(w, "Code: 242. DB::Exception: private (SECRET). (TABLE_IS_READ_ONLY) (version 26.7.2.1 (official build))\n")
	})
	require.Regexp(t, "the server answers with code 242 TABLE_IS_READ_ONLY$", sink.Trouble(`[1,2]`).Error())
}

func TestARepetitionHasTheRowsAndTheTokenOfTheInsertInDoubt(t *testing.T) {
	sink, seen := scripted(t, func(w http.ResponseWriter, insert int, _ string) {
		if status, fails := map[int]int{1: http.StatusRequestEntityTooLarge, 2: http.StatusBadGateway}[insert]; fails {
			w.WriteHeader(status)
		}
	})
	rows, outcomes := sink.Rows(`[1,2,3,4]`), make([]error, 4)
	sink.Publish(t.Context(), rows, outcomes)
	require.ErrorContains(t, outcomes[3], "502 Bad Gateway")
	sink.Publish(t.Context(), rows, outcomes)
	require.NoError(t, errors.Join(outcomes...))
	tokens, inserts := seen()
	require.Equal(t, []string{"1234", "12", "12", "34"}, inserts)
	require.Equal(t, tokens[1], tokens[2])
	require.NotEqual(t, tokens[0], tokens[1])
}

func TestAnUnknownCodeThatEndsCostsNoRow(t *testing.T) {
	sink, _ := scripted(t, func(w http.ResponseWriter, insert int, _ string) {
		if insert < 3 {
			w.Header().Set("X-ClickHouse-Exception-Code", "4711")
		}
	})
	sink.Store(`[1,2]`)
}

func TestAnOutageWithAnUnknownCodeCostsFewInsertsAndNoRow(t *testing.T) {
	sink, seen := scripted(t, func(w http.ResponseWriter, _ int, _ string) { w.Header().Set("X-ClickHouse-Exception-Code", "4711") })
	require.ErrorContains(t, sink.Trouble("["+strings.Repeat("1,", 999)+"1]"), "code 4711")
	_, inserts := seen()
	require.Less(t, len(inserts), 3*mostSuspects)
}

func TestRowsAreWrittenWithoutAllocation(t *testing.T) {
	opened := open(t, "http://127.0.0.1:1", tabletest.Target{Table: "t", Columns: []revision.Field{
		column("a", datatype.KindI64), column("b", datatype.KindF64), column("c", datatype.KindF64), column("d", datatype.KindDatetime),
		column("e", datatype.KindString), column("f", datatype.KindJson), column("g", datatype.KindBool),
	}})
	s := opened.Sink.(*sink)
	for _, written := range []string{"UInt8", "Float32", "Decimal(5, 2)", "DateTime64(3)", "String", "Map(String, Array(Int8))", "Bool"} {
		s.shapes = append(s.shapes, shapeOf(written, 0))
	}
	rows, outcomes := opened.Rows(`[1]`, `[1.5]`, `[1.999]`, `["2026-01-05T09:30:00.5Z"]`, `["a"]`, `["{\"a\":[1]}"]`, `[true]`), make([]error, 1)
	require.Zero(t, testing.AllocsPerRun(10, func() { s.fill(rows, outcomes) }))
	require.Equal(t, `[1,1.5,2.00,"2026-01-05T09:30:00.5Z","a",{"a":[1]},1]`+"\n", string(s.data))
}

func FuzzEveryValueThatIsTakenIsJSON(f *testing.F) {
	f.Add("Map(UInt8, Array(Nullable(Decimal(5, 2))))", `{"1":[9.995,null,-0.004,"1e-7"]}`)
	f.Add("SimpleAggregateFunction(max, DateTime64(9, 'a,b'))", `"2026-01-05 09:30:00"`)
	f.Add("Array(Int128)", `[-0,1.0,1e30]`)
	f.Fuzz(func(t *testing.T, written, document string) {
		var v values
		v.document.WriteString(document)
		v.decoder.Reset(&v.document)
		if data, err := v.json(nil, shapeOf(written, 0)); err == nil {
			require.True(t, jsontext.Value(data).IsValid(jsontext.AllowDuplicateNames(true)), "%s", data)
		}
	})
}

func TestAgainstClickHouse(t *testing.T) {
	s := clickhousetest.Start(t)
	sinkOf := func(t *testing.T, name string, columns ...revision.Field) *tabletest.Sink {
		return open(t, s.URL(s.Address), tabletest.Target{Table: name, Columns: columns})
	}
	const window = "SETTINGS non_replicated_deduplication_window = 10"
	text := column("v", datatype.KindString)
	// viewed gives a table a view, and returns a sink of the user old and the way to count the rows of both.
	viewed := func(t *testing.T, engine, view string) (*tabletest.Sink, func() string) {
		name := s.NewName()
		s.Must(t, "CREATE TABLE "+name+" (v String) ENGINE = "+engine)
		s.Must(t, "CREATE MATERIALIZED VIEW "+name+"_seen ENGINE = MergeTree ORDER BY n "+view+" AS SELECT toInt32(v) AS n FROM "+name)
		return open(t, "http://old@"+s.Address, tabletest.Target{Table: name, Columns: []revision.Field{text}}), func() string {
			return s.Must(t, "SELECT (SELECT count() FROM "+name+"), (SELECT count() FROM "+name+"_seen)")[0]
		}
	}
	t.Run("a value is stored as it is, or refused", func(t *testing.T) {
		const i64, f64, text, json, at = datatype.KindI64, datatype.KindF64, datatype.KindString, datatype.KindJson, datatype.KindDatetime
		for _, c := range []struct {
			column string
			kind   datatype.Kind
			values string
			// want has what is stored, or ! and a part of the reason.
			want []string
		}{
			{"UInt8", i64, `[255,256,-1,null]`, []string{"255", "!range", "!range", "!null"}},
			{"Nullable(Int32)", i64, `[-2147483648,-2147483649,null]`, []string{"-2147483648", "!range", `\N`}},
			{"Int8 DEFAULT 7", f64, `[2,2.5,null,1e300]`, []string{"2", "!no integer", "7", "!range"}},
			{"UInt64", text, `["18446744073709551615","18446744073709551616","007","private"]`, []string{"18446744073709551615", "!range", "7", "!no integer"}},
			{"Float32", f64, `[1.5,1e300,"-Inf","NaN"]`, []string{"1.5", "!range", "-inf", "nan"}},
			{"Float64", f64, `[0.30000000000000004,1e300]`, []string{"0.30000000000000004", "1e300"}},
			{"Decimal(5, 2)", f64, `[1.999,-0.125,999.994,999.995,1e-9]`, []string{"2", "-0.13", "999.99", "!range", "0"}},
			{"Decimal(2, 2)", f64, `[0.5,0.999]`, []string{"0.5", "!range"}},
			{"Bool", text, `["true","0","2"]`, []string{"true", "false", "!no boolean"}},
			{"DateTime('Asia/Tokyo')", at, `["2026-01-05T09:30:00.9Z","1960-01-01T00:00:00Z","2200-01-01T00:00:00Z"]`, []string{"2026-01-05 18:30:00", "!range", "!range"}},
			{"DateTime64(9, 'UTC')", at, `["1960-01-05T09:30:00.123456789Z","1800-01-01T00:00:00Z"]`, []string{"1960-01-05 09:30:00.123456789", "!range"}},
			{"DateTime64(3, 'Asia/Tokyo')", text, `["2026-01-05 09:30:00.5","2026-02-31 00:00:00","86400"]`, []string{"2026-01-05 09:30:00.500", "!no time", "1970-01-02 09:00:00.000"}},
			{"Date", at, `["2149-06-06T23:59:59Z","2149-06-07T00:00:00Z"]`, []string{"2149-06-06", "!range"}},
			{"LowCardinality(String)", text, `["é \"q\" \\ ']"]`, []string{`é "q" \ ']`}},
			{"String", json, `["{\"a\":[1]}"]`, []string{`{"a":[1]}`}},
			{"FixedString(2)", text, `["ab","private"]`, []string{"ab", "!code 131"}},
			{"UUID", text, `["private"]`, []string{"!code 376 CANNOT_PARSE_UUID"}},
			{"Enum8('a,(' = 1)", text, `["a,(","private"]`, []string{"a,(", "!code 691"}},
			{"Map(UInt8, Array(Int8))", json, `["{\"1\":[2]}","{\"300\":[]}","{\"1\":[300]}","[]"]`, []string{"{1:[2]}", "!range", "!range", "!shape"}},
			{"JSON", json, `["{\"a\":\n1}","2"]`, []string{`{"a":1}`, "!code 117"}},
			{"Array(Int8)", datatype.KindVec, `[[1,2],[1,300],[]]`, []string{"[1,2]", "!range", "[]"}},
		} {
			name, field, stored := s.Table(t, "`v` "+c.column, ""), column("v", c.kind), []string(nil)
			if c.kind == datatype.KindVec {
				field = column("v", c.kind, i64)
			}
			for i, reason := range sinkOf(t, name, field).Reasons(c.values) {
				if part, refused := strings.CutPrefix(c.want[i], "!"); refused {
					require.Contains(t, reason, part, "%s, row %d", c.column, i)
					require.NotContains(t, reason, "private")
				} else {
					require.Empty(t, reason, "%s, row %d", c.column, i)
					stored = append(stored, c.want[i])
				}
			}
			require.ElementsMatch(t, stored, s.Must(t, "SELECT v FROM "+name), c.column)
		}
	})
	t.Run("inserts have at most MAX BATCH rows", func(t *testing.T) {
		name := s.Table(t, "k Int64", "")
		s.Must(t, "SYSTEM STOP MERGES "+name)
		open(t, s.URL(s.Address), tabletest.Target{Table: name, Columns: number, MaxBatch: 2}).Store(`[1,2,3,4,5]`)
		require.Equal(t, []string{"[1,2]", "[3,4]", "[5]"}, s.Must(t, "SELECT groupArray(k) FROM "+name+" GROUP BY _part ORDER BY _part"))
	})
	t.Run("names stay text, and may name a database", func(t *testing.T) {
		s.Must(t, "CREATE DATABASE shop")
		s.Must(t, "CREATE TABLE shop.`a\\`b` (`c\\\\) d` Int8) ENGINE = Memory")
		odd := []revision.Field{column(`c\) d`, datatype.KindI64)}
		sinkOf(t, "shop.a`b", odd...).Store(`[1]`)
		open(t, "http://"+s.Address, tabletest.Target{Table: "a`b", Columns: odd, Settings: []revision.Setting{
			{Key: "database", Value: "shop"}, {Key: "user", Value: tabletest.User}, {Key: "password", Value: tabletest.Password},
		}}).Store(`[2]`)
		require.Equal(t, []string{"1", "2"}, s.Must(t, "SELECT * FROM shop.`a\\`b` ORDER BY 1"))
	})
	t.Run("a table that drops repetitions keeps equal rows", func(t *testing.T) {
		sink, counts := viewed(t, "MergeTree ORDER BY v "+window, window)
		rows, outcomes := sink.Rows(`["1","2"]`), make([]error, 2)
		for range 2 {
			sink.Publish(t.Context(), rows, outcomes)
			require.NoError(t, errors.Join(outcomes...))
		}
		sink.Store(`["1","2"]`)
		require.Equal(t, "4|4", counts())
	})
	t.Run("too many partitions make the inserts smaller", func(t *testing.T) {
		var keys []any
		for key := range 101 {
			keys = append(keys, key)
		}
		sink := sinkOf(t, s.Table(t, "k Int64", "PARTITION BY k"), number...)
		require.ErrorContains(t, sink.Trouble(tabletest.List(keys...)), "code 252")
		sink.Store(tabletest.List(keys...))
	})
	t.Run("too many parts leave the inserts as they are", func(t *testing.T) {
		name := s.Table(t, "k Int64", "SETTINGS parts_to_throw_insert = 1")
		sink := sinkOf(t, name, number...)
		sink.Store(`[0]`)
		require.ErrorContains(t, sink.Trouble(`[1,2,3,4]`), "code 252")
		s.Must(t, "SYSTEM STOP MERGES "+name)
		s.Must(t, "ALTER TABLE "+name+" RESET SETTING parts_to_throw_insert")
		sink.Store(`[1,2,3,4]`)
		require.Equal(t, []string{"2"}, s.Must(t, "SELECT uniq(_part) FROM "+name))
	})
	t.Run("an empty text that is no number fails alone", func(t *testing.T) {
		for _, number := range []string{"toInt32(v)", "toDecimal32(v, 2)"} {
			sink := sinkOf(t, s.Table(t, "v String, n MATERIALIZED "+number, ""), text)
			const empty = "an expression of the table reads an empty text as a number (code 32 ATTEMPT_TO_READ_AFTER_EOF)"
			require.Equal(t, []string{empty, "", empty, ""}, append(sink.Reasons(`[""]`), sink.Reasons(`["1","","3"]`)...))
		}
	})
	t.Run("an unknown code is the row's only if others pass", func(t *testing.T) {
		name := s.Table(t, "k Int64, part Array(Int64) MATERIALIZED arrayWithConstant(k, 1)", "")
		sink := sinkOf(t, name, number...)
		require.ErrorContains(t, sink.Trouble(`[-1,-2]`), "code 128")
		require.Equal(t, []string{"the server refuses its values and takes others (code 128 TOO_LARGE_ARRAY_SIZE)", ""}, sink.Reasons(`[-1,2]`))
		require.Equal(t, []string{"2"}, s.Must(t, "SELECT k FROM "+name))
	})
	t.Run("a constraint refuses one row, whatever it says", func(t *testing.T) {
		name := s.Table(t, "v String, CONSTRAINT short CHECK length(v) < 2", "")
		require.Equal(t, []string{"", "it violates a constraint (code 469 VIOLATED_CONSTRAINT)", ""}, sinkOf(t, name, text).Reasons(`["a",": while pushing to view a.b. ","c"]`))
		require.Equal(t, []string{"a", "c"}, s.Must(t, "SELECT v FROM "+name+" ORDER BY v"))
	})
	t.Run("a view that refuses a row doubles no other", func(t *testing.T) {
		for _, rows := range []string{`["","2","3","4"]`, `["1","2","x","4"]`} {
			sink, counts := viewed(t, "MergeTree ORDER BY v", "")
			sink.Store(rows)
			require.Equal(t, "4|0", counts())
			require.Regexp(t, "rows that views may lack 4 .*its views may lack them all", fmt.Sprint(sink.Notices.List()))
			sink, counts = viewed(t, "Null", "")
			require.Regexp(t, `^a materialized view refuses it[^(]*\([^(]*\)$`, strings.Join(sink.Reasons(rows), ""))
			require.Equal(t, "0|3", counts(), "only the view keeps rows")
		}
	})
	t.Run("rows wait for what is not their fault", func(t *testing.T) {
		crowded, _ := viewed(t, "MergeTree ORDER BY v", "SETTINGS parts_to_throw_insert = 1")
		crowded.Store(`["1"]`)
		require.ErrorContains(t, crowded.Trouble(`["2","3"]`), "code 252")
		s.Must(t, "CREATE TABLE narrow (k Int64) ORDER BY k")
		require.ErrorContains(t, open(t, "http://narrow@"+s.Address, tabletest.Target{Table: "narrow", Columns: number}).Trouble(`[1]`), "SHOW COLUMNS")
		sink := sinkOf(t, "late", number...)
		require.ErrorContains(t, sink.Trouble(`[300]`), "code 60 UNKNOWN_TABLE")
		s.Must(t, "CREATE TABLE late (other Int8) ENGINE = MergeTree ORDER BY tuple()")
		require.ErrorContains(t, sink.Trouble(`[300]`), "table 'late' has no column 'k'")
		s.Must(t, "ALTER TABLE late ADD COLUMN k Int16")
		sink.Store(`[300]`)
		wrong := open(t, "http://writer:private@"+s.Address, tabletest.Target{Table: "late", Columns: number}).Trouble(`[1]`)
		require.ErrorContains(t, wrong, "code 516")
		require.NotContains(t, wrong.Error(), "private")
	})
}
