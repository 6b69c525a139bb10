package app

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const sales = "day,k,x / 2026-03-02,a,1.5 / 2026-03-06,b,9.5 / 2026-04-06,a,7.5 / 2026-04-07,c,9.5 / 2026-04-08,a,1.25"

func TestOrdinaryQuestions(t *testing.T) {
	csv := func(more ...string) []string { return append(flags("--out-format", "csv"), more...) }
	const month = "date_trunc('month', day)"
	const months = " / 2026-03-01T00:00:00+00:00,2 / 2026-04-01T00:00:00+00:00,3"
	answers := map[string]trial{
		"the first rows":         {"a.csv", sales, csv("--limit", "2", "--fields", "k"), 0, "k / a / b", nil},
		"the first that pass":    {"a.csv", sales, csv("--limit", "2", "--where", "x > 2.0", "--fields", "k,x"), 0, "k,x / b,9.5 / a,7.5", nil},
		"the largest, with ties": {"a.csv", sales, csv("--order", "x DESC", "--limit", "3", "--fields", "k"), 0, "k / b / c / a", nil},
		"by a computed field":    {"a.csv", sales, csv("--set", "y = -x", "--order", "y DESC", "--limit", "1"), 0, "day,k,x,y / 2026-04-08,a,1.25,-1.25", nil},
		"all in order":           {"a.csv", sales, csv("--order", "k DESC, x", "--fields", "x"), 0, "x / 9.5 / 9.5 / 1.25 / 1.5 / 7.5", nil},
		"nulls come last":        {"a.csv", "k,x / a, / b,1", csv("--order", "x DESC", "--fields", "k"), 0, "k / b / a", nil},
		"a field of --set":       {"a.csv", sales, csv("--set", "m = "+month, "--by", "m"), 0, "m,count" + months, nil},
		"an expression":          {"a.csv", sales, csv("--by", month), 0, "date_trunc,count" + months, nil},
		"a named one":            {"a.csv", sales, csv("--by", "m = "+month), 0, "m,count" + months, nil},
		"through another field":  {"a.csv", sales, csv("--set", "h = x / 2.0, big = h > 2.0, s = sum(h)", "--by", "big"), 0, "big,s / false,1.375 / true,13.25", nil},
		"a replaced field":       {"a.csv", "k,n / a,1 / A,2", csv("--set", "k = lower(k), n = sum(n)", "--by", "k"), 0, "k,n / a,3", nil},
		"beside a field":         {"a.csv", sales, csv("--by", "k,x > 5.0", "--limit", "2"), 0, "k,group_1,count / a,false,2 / b,true,1", nil},
		"a filter on groups":     {"a.csv", sales, csv("--by", "k", "--set", "n = count(*)", "--having", "n > 1"), 0, "k,n / a,3", nil},
		"with aggregates":        {"a.csv", sales, csv("--by", "k", "--having", "max(x) > 9.0 OR count > 5", "--order", "min(x), k DESC"), 0, "k,count / c,1 / b,1", nil},
		"a filter after --set":   {"a.csv", sales, csv("--set", "y = x * 2.0", "--having", "y < 3.0", "--fields", "y"), 0, "y / 2.5", nil},
	}
	try(t, answers)
	for name, asked := range answers {
		t.Run("the graph of "+name, func(t *testing.T) {
			d := newDesk(t, map[string]string{asked.file: withLineEnds(asked.in)})
			graph, _ := d.ends(0, "", append(flags("run", asked.file, "--print-graph"), asked.flags...)...)
			require.NoError(t, os.WriteFile("a.nspl", []byte(graph), 0o600))
			d.gives(withLineEnds(asked.out), "", csv("a.nspl", asked.file)...)
		})
	}
	try(t, map[string]trial{
		"--where on a group": {"a.csv", sales, flags("--by", "k", "--set", "n = count(*)", "--where", "n > 1"), 2, "", []string{"--having"}},
		"a position":         {"a.csv", sales, flags("--by", "1"), 2, "", []string{"--by names no field '1'"}},
		"an open bracket":    {"a.csv", sales, flags("--by", "floor(x,k"), 2, "", []string{"error[syntax]", "in --by"}},
		"beyond the limit":   {"a.csv", "k,x / a,1 / b,0 / c", flags("--set", "y = 1 % x", "--limit", "1", "--fields", "k"), 0, `{"k":"a"}`, nil},
		"within the limit":   {"a.csv", "k,x / b,0 / a,1", flags("--set", "y = 1 % x", "--limit", "1", "--fields", "k"), 1, `{"k":"a"}`, []string{"line 2"}},
	})
}

func TestTheLargestRowsOfManyBatches(t *testing.T) {
	var rows strings.Builder
	for n := range 20_000 {
		fmt.Fprintf(&rows, "{\"n\":%d,\"x\":%d}\n", n, n*7919%5000)
	}
	d := newDesk(t, map[string]string{"a.jsonl": rows.String() + "]\n"})
	out, _ := d.ends(1, "", "run", "a.jsonl", "--order", "x DESC", "--limit", "5", "--out-format", "csv")
	require.Equal(t, withLineEnds("n,x / 2321,4999 / 7321,4999 / 12321,4999 / 17321,4999 / 4642,4998"), out)
	d.gives(`{"n":0,"x":0}`+"\n", "", "a.jsonl", "--limit", "1")
}

func TestWindowsWaitForAJunctionThatSorts(t *testing.T) {
	const graph = `CREATE INGESTOR i FROM ENDPOINT '/i' DECODE JSON (at DATETIME, x I64) TIMESTAMP AT at INTO r;
CREATE JUNCTION top FROM r ORDER BY x DESC LIMIT 2 INTO top;
CREATE WINDOW PROCESSOR days FROM top WIDTH 1d ALIGNED INTO days SET x = sum(x);`
	d := newDesk(t, map[string]string{"g.nspl": graph, "a.csv": withLineEnds("at,x / 2026-03-01,8 / 2026-03-03,1 / 2026-03-05,9")})
	d.gives(withLineEnds(`{"x":8} / {"x":9}`), "", "g.nspl", "a.csv")
}

func TestAFailingRowCanBeFound(t *testing.T) {
	const cast = "error[cast_failed]: cannot cast value to I64, in "
	const graph = `CREATE INGESTOR i FROM ENDPOINT '/i' DECODE JSON (a STRING, pin STRING SENSITIVE OPTIONAL) INTO r WHERE a != 'skip';
CREATE JUNCTION j FROM r WHERE (coalesce(pin, '4711') AS I64) > 7 INTO typed SET p = a AS I64;`
	d := newDesk(t, map[string]string{
		"g.nspl": graph, "c.csv": withLineEnds(`a,b / 1,2 / x,3 /  / "4",y / 5,6`), "d.csv": withLineEnds("a,b / 1,2 / 2,3 / 3,z"),
		"j.jsonl": withLineEnds(`{"a":"skip"} /  / {"a":1} / {"a":"x"} / {"a":"1","pin":"y"} / {"a":"2"}`), "j.json": "[{\"a\":\"1\"},\n\n{\"a\":\"x\"}]",
	})
	fails := func(arguments ...string) string {
		_, errs := d.ends(1, "", append(flags("run"), arguments...)...)
		errs, _, _ = strings.Cut(errs, "error[records_failed]")
		return errs
	}
	texts, both := flags("--header", "--type", "a=STRING,b=STRING"), flags("--set", "p = a AS I64, q = b AS I64")
	require.Equal(t, withLineEnds("c.csv, line 3: "+cast+"p = a AS I64 / c.csv, line 5: "+cast+"q = b AS I64 / d.csv, line 4: "+cast+"q = b AS I64"),
		fails(append(append(texts, both...), "c.csv", "d.csv")...))
	require.Equal(t, "c.csv, line 3: "+cast+"WHERE (a AS I64) > 1\n", fails(append(texts, "c.csv", "--where", "(a AS I64) > 1")...))
	require.Equal(t, "c.csv, line 5: "+cast+"s = max(b AS I64)\n", fails(append(texts, "c.csv", "--set", "n = count(a), s = max(b AS I64)")...))
	require.Equal(t, "c.csv, line 3: "+cast+"t = from_epoch(a AS I64)\n", fails(append(texts, "c.csv", "--time", "t", "--set", "t = from_epoch(a AS I64)", "--window", "1h")...))
	require.Equal(t, "a group: error[division_by_zero]: division by zero, in s = count(*) % 0\n", fails("d.csv", "--header", "--set", "s = count(*) % 0"))
	d.ends(0, "", append(flags("run", "c.csv", "--out", "c.parquet"), texts...)...)
	require.Contains(t, fails(append(both, "c.parquet")...), "c.parquet, row 3: "+cast+"q = b AS I64")
	require.Contains(t, fails(append(both, "c.parquet", "--output", "json")...), `"in":"c.parquet","file":"c.parquet","row":2`)

	for _, threads := range []string{"1", "2"} {
		errs := fails("g.nspl", "j.jsonl", "--threads", threads)
		require.Contains(t, errs, "j.jsonl, line 4: junction 'j': "+cast+"p = a AS I64\n")
		require.Contains(t, errs, "j.jsonl, line 5: junction 'j': "+cast+"WHERE (coalesce(pin, '…') AS I64) > …\n")
	}
	require.Contains(t, fails("g.nspl", "j.json", "--output", "json"), `"in":"junction 'j'","file":"j.json","line":3`)
}

func TestAnErrorMasksTheConstantsOfAHeader(t *testing.T) {
	const graph = `CREATE RELAY r (a STRING); CREATE CLIENT c TYPE KAFKA CONFIG {'bootstrap.servers' = '127.0.0.1:9092'};
CREATE EMITTER e FROM r TO KAFKA c TOPIC t ENCODE JSON INVOKE write_header('login', concat('hunter', (a AS I64) AS STRING));`
	_, errs := newDesk(t, map[string]string{"g.nspl": graph, "a.jsonl": `{"a":"x"}`}).ends(1, "", "run", "g.nspl", "a.jsonl")
	require.Contains(t, errs, "a.jsonl, line 1: emitter 'e': error[cast_failed]: cannot cast value to I64, in the header 'login' = concat('…', ")
}

func TestAFailureOfAllRowsIsToldOnce(t *testing.T) {
	many := func(row string) string { return strings.Repeat(" / "+row, 30) }
	dated := func(format string) []string {
		return flags("--window", "1h", "--time", "Date,Time", "--time-format", format)
	}
	titled := `"Source","Survey", /  / "Updated","2017-03-23", /  / "Name","Code","Unit","1960","1961",` + many(`"a","b","c","1","2",`)
	for name, c := range map[string]struct {
		in, told     string
		asked, helps []string
	}{
		"a title":        {titled, "31 of its 32 records fail in this way; --skip 4 takes line 5 for the header", nil, flags("--skip", "4")},
		"a short header": {"a,b" + many("r,1,2"), "--skip 1 --no-header", nil, flags("--skip", "1", "--no-header")},
		"a date alone":   {"Date,Time" + many("13/03/2004,19:00:00"), "--time-format '%d/%m/%Y' spells only the date", dated("%d/%m/%Y %H:%M:%S"), dated("%d/%m/%Y")},
		"an expression":  {"k,n" + many("a,0"), "30 of its 30 records fail in this way\n", flags("--set", "m = 1 % n"), nil},
	} {
		t.Run(name, func(t *testing.T) {
			d := newDesk(t, map[string]string{"a.csv": withLineEnds(c.in)})
			_, errs := d.ends(1, "", append(flags("run", "a.csv"), c.asked...)...)
			require.Contains(t, errs, c.told)
			require.Equal(t, 1, strings.Count(errs, "a.csv, line "), errs)
			_, errs = d.ends(1, "", append(flags("run", "a.csv", "--output", "json"), c.asked...)...)
			require.Equal(t, 20, strings.Count(errs, `"in":"a.csv"`), errs)
			d.ends(0, "", append(flags("run", "a.csv"), c.helps...)...)
		})
	}
	const places = `{"type":"all","features":[{"properties":{"mag":6}},{"properties":{"mag":1}}]}`
	try(t, map[string]trial{
		"the pattern": {"a.csv", "Date,Time / 13/03/2004,19:00:00", dated("%d/%m/%Y %H"), 1, "", []string{"expected DATETIME as '%d/%m/%Y %H'"}},
		"a list":      {"a.json", places, flags("--where", "properties.mag > 5"), 2, "", []string{"unknown field 'properties.mag'", "--each features"}},
		"its records": {"a.json", places, flags("--where", "properties.mag > 5", "--each", "features"), 0, `{"properties":{"mag":6}}`, nil},
		"exceptions":  {"a.csv", "k,n / a,1 / b / c / d,1", flags("--fields", "k"), 1, `{"k":"a"} / {"k":"d"}`, []string{"line 3", "line 4"}},
	})
}

func TestTheTimesOfJSONForARelayHaveAnySpelling(t *testing.T) {
	const step = "CREATE JUNCTION j FROM r INTO copied;"
	twice := func(at string) string { return strings.Repeat(`{"at":"`+at+`"}`+"\n", 2) }
	d := newDesk(t, map[string]string{
		"relay.nspl": "CREATE RELAY r (at DATETIME);" + step, "codec.nspl": "CREATE INGESTOR i FROM ENDPOINT '/i' DECODE JSON (at DATETIME) INTO r;" + step,
		"usual.json": `[{"at":"2001/02/01 00:47"}, {"at":"2001-02-01T00:47:00Z"}]`, "open.jsonl": twice("01/02/2001 00:47"),
	})
	rows, format := twice("2001-02-01T00:47:00+00:00"), flags("--time-format", "%d/%m/%Y %H:%M")
	d.gives(rows, "", "relay.nspl", "usual.json")
	d.gives(rows, "", "relay.nspl", "usual.json", "--time-format", "%Y/%m/%d %H:%M", "--time", "at")
	d.gives(rows, "", append(format, "relay.nspl", "open.jsonl")...)
	for told, asked := range map[string][]string{
		"--time-format names the spelling": flags("relay.nspl", "open.jsonl"),
		"expected DATETIME as '%d.%m.%Y'":  flags("relay.nspl", "open.jsonl", "--time-format", "%d.%m.%Y"),
		"SET a time with parse_time":       flags("codec.nspl", "open.jsonl"),
		"so --time-format has no effect; ": append(flags("codec.nspl", "usual.json"), format...),
	} {
		_, errs := d.ends(1, "", append(flags("run"), asked...)...)
		require.Contains(t, errs, told)
	}
}

func TestResultsThatDifferFromSQLAreTold(t *testing.T) {
	const nulls, timed = "k,v / a, / b,2", "at,v / 2026-03-01T10:00:00Z,1"
	const sums = `{"k":"a","s":0} / {"k":"b","s":2}`
	try(t, map[string]trial{
		"a sum of nulls":     {"a.csv", nulls, flags("--by", "k", "--set", "s = sum(v)"), 0, sums, []string{"null in SQL"}},
		"confirmed":          {"a.csv", nulls, flags("--by", "k", "--set", "s = sum(coalesce(v, 0))"), 0, sums, nil},
		"seven days":         {"a.csv", timed, flags("--window", "7d"), 0, `{"window_start":"2026-02-26T00:00:00+00:00","count":1}`, []string{"Thursdays", "--window week"}},
		"times as text":      {"a.csv", timed, toParquet, 0, `{"at":"2026-03-01T10:00:00Z","v":1}`, []string{"--type 'at=DATETIME'"}},
		"times as instants":  {"a.csv", timed, append(flags("--type", "at=DATETIME"), toParquet...), 0, `{"at":"2026-03-01T10:00:00+00:00","v":1}`, nil},
		"the text confirmed": {"a.csv", timed, append(flags("--type", "at=STRING"), toParquet...), 0, `{"at":"2026-03-01T10:00:00Z","v":1}`, nil},
	})
}
