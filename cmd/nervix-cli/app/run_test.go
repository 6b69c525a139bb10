package app

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// desk is a folder in which commands run without a server.
type desk struct{ *testing.T }

func newDesk(t *testing.T, files map[string]string) desk {
	orders, err := os.ReadFile("../../../tools/demo/orders.nspl")
	require.NoError(t, err)
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("orders.nspl", orders, 0o600))
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	}
	return desk{t}
}

func offline(arguments []string, in io.Reader, out, errs io.Writer) Environment {
	return Environment{
		Arguments: arguments, In: in, Out: out, Err: errs, Interruptible: context.WithCancel,
		LookupEnv: func(string) (string, bool) { return "", false },
	}
}

// ends runs a command, expects an exit code and returns both streams.
func (d desk) ends(code int, in string, arguments ...string) (string, string) {
	d.Helper()
	var out, errs strings.Builder
	require.Equal(d, code, Run(d.Context(), offline(arguments, strings.NewReader(in), &out, &errs)), "%v\n%s%s", arguments, &out, &errs)
	return out.String(), errs.String()
}

// gives expects lines on standard output, and nothing else.
func (d desk) gives(want, in string, arguments ...string) {
	d.Helper()
	out, errs := d.ends(0, in, append([]string{"run"}, arguments...)...)
	require.Equal(d, strings.Fields(want), strings.Fields(out))
	require.Empty(d, errs)
}

func TestShortFormOfAJunction(t *testing.T) {
	d := newDesk(t, nil)
	const in = `{"User-Agent":"a,b=","amount":120,"n":{"x":[1]},"case":1} {"User-Agent":"c","amount":30.5}`
	d.gives(`{"User-Agent":"A,B=","amount":"120","n":{"x":[1]},"case":1,"twice":"120,b=120"}`, in,
		"--where", "amount > 100", "--set", "user_agent = upper(user_agent), amount = amount AS STRING, twice = concat(amount, ',b=', amount)")
	d.gives("amount,User-Agent 120.0,\"a,b=\" 30.5,c", in, "--fields", "amount,User-Agent", "--out-format", "csv")
	out, _ := d.ends(0, in, "run", "--print-schema")
	require.Contains(t, out, "user_agent STRING OPTIONAL NAMED 'User-Agent'")
	_, errs := d.ends(2, in, "run", "--where", "amout > 1")
	require.Contains(t, errs, "did you mean 'amount'?")
	const later = `{"a":1,"b":2}` + "\n\n" + `{"c":[1],"a":2,"b":"x","d":{}}` + "\n" + `{"a":0.5}`
	out, errs = d.ends(1, later, "run", "--sample", "1", "--where", "a > 0")
	require.Equal(t, `{"a":1,"b":2}`+"\n"+`{"a":2,"b":"x","c":[1],"d":{}}`+"\n", out)
	require.Contains(t, errs, "<standard input>, line 4, column 6: error[field_type]")
	require.Contains(t, errs, "from the first 1 record(s)")
	_, errs = d.ends(1, later, "run", "--sample", "1", "--out-format", "csv")
	require.Contains(t, errs, "line 3, column 2: error[undeclared_field]")
	_, errs = d.ends(0, later, "run", "--where", "b = 'x'")
	require.Contains(t, errs, "the values of 'b' have no single type")
	out, errs = d.ends(0, `{"Name":"x","name":"y"}`, "run", "--set", "newField = Name")
	require.Equal(t, `{"Name":"x","name":"y","newField":"x"}`+"\n", out)
	require.Contains(t, errs, "'Name' and 'name' are two fields")
	d.gives("n,zip 1,10000 2,01234", "n,zip\n1,10000\n2,01234\n", "--sample", "1", "--where", "n > 0", "--out-format", "csv")
	_, errs = d.ends(1, "n,zip\n1,10000\n2,01234\n", "run", "--sample", "1")
	require.Contains(t, errs, "line 3: error[field_type]: field 'zip'")
	_, errs = d.ends(2, `{"status":"500"}`, "run", "--where", "status >= 500")
	require.Contains(t, errs, "convert the text with AS I64")
	_, errs = d.ends(2, `{"a":1}`, "run", "--set", "month = time_floor(now(), '1M')")
	require.Contains(t, errs, "months and years")
	d.gives(`{"all":2,"from":1,"null":3,"":4}`, `{"all":1,"from":1,"null":3,"":4}`, "--set", "all_ = all_ + 1")
}

func request(host string, second, status int) string {
	at := time.Date(2026, 1, 1, 12, 0, second, 0, time.FixedZone("", 7200)).Format("02/Jan/2006:15:04:05 -0700")
	return fmt.Sprintf("%s - - [%s] \"GET / HTTP/1.1\" %d 1\n", host, at, status)
}

func TestErrorsPerMinuteAndHost(t *testing.T) {
	d := newDesk(t, map[string]string{
		"rotated.log": "",
		"new.log":     request("a", 3600, 500),
		"old.log":     request("a", 0, 500) + request("a", 61, 503) + request("a", 59, 502) + request("b", 62, 404) + request("b", 130, 500),
	})
	const want = `{"window_start":"2026-01-01T10:00:00+00:00","host":"a","count":2} {"window_start":"2026-01-01T10:01:00+00:00","host":"a","count":1}
		{"window_start":"2026-01-01T10:02:00+00:00","host":"b","count":1} {"window_start":"2026-01-01T11:00:00+00:00","host":"a","count":1}`
	flags := []string{"rotated.log", "new.log", "old.log", "--where", "status >= 500", "--window", "1m", "--by", "host"}
	d.gives(want, "", flags...)
	graph, _ := d.ends(0, "", append([]string{"run", "--print-graph"}, flags...)...)
	require.NoError(t, os.WriteFile("errors.nspl", []byte(graph), 0o600))
	d.gives(want, "", "errors.nspl", "old.log", "new.log")
	_, errs := d.ends(1, "", append([]string{"run", "--lateness", "0s"}, flags...)...)
	require.Contains(t, errs, "1 row(s) were late")
}

func TestTheTimesOfUsualLoggers(t *testing.T) {
	d := newDesk(t, nil)
	const want = `{"window_start":"2026-03-01T10:00:00+00:00","count":1}`
	for _, in := range []string{
		`{"time_local":"01\/Mar\/2026:11:00:05 +0100"}`, `{"at":"2026-03-01 10:00:00,123"}`, `{"at":"2026-03-01T10:00:00"}`, `{"time":1772359200123}`,
		`{"ts":1772359200.123}`, `{"t":1772359200123456}`, `{"timestamp":1772359200123456789}`, "t,x\n20260301100059,1\n", "2026-03-01 10:00:07 install\n",
	} {
		d.gives(want, in, "--window", "1m")
	}
	d.gives(want, `{"at":{"Micros":"1772359200123456"}}`, "--window", "1m", "--time", "at.micros")
	out, errs := d.ends(0, "birth,time\n1980-01-01,2026-03-01 10:00:00\n", "run", "--window", "1m")
	require.Equal(t, want+"\n", out)
	require.Contains(t, errs, "the windows go by 'time'")
}

func TestNestedFieldsAndNulls(t *testing.T) {
	d := newDesk(t, nil)
	const first = `{"ts":60,"request":{"host":"a","size":{"in":2}},"http.status":500}`
	const in = first + "\n" + `{"ts":61,"request":{"host":"a"},"http.status":503}` + "\n" + `{"ts":62,"http.status":200}`
	d.gives(first, in, "--where", "request.size.in > 1 AND 'request.host' != request.host")
	d.gives(`{"window_start":"1970-01-01T00:01:00+00:00","request.host":"a","n":2,"sized":1,"bytes":2}`, in, "--where", "http.status >= 500",
		"--window", "1m", "--time", "ts", "--by", "request.host", "--set", "n = count(*), sized = count(request.size.in), bytes = sum(request.size.in)")
}

func TestAnEmptyInputGivesAnEmptyOutput(t *testing.T) {
	d := newDesk(t, map[string]string{"out.csv": "earlier"})
	d.gives("", "\n", "--where", "a > 1", "--out", "out.csv")
	d.gives("", "", "out.csv", "--where", "a > 1")
	d.gives("a,b", "a,b\n", "--out-format", "csv")
}

func TestAWrongClockMakesNobodyLate(t *testing.T) {
	d := newDesk(t, nil)
	const now, window = 1767225600, `{"window_start":"%s+00:00","count":%d} `
	for name, wrong := range map[string]int64{"2026-01-01T01:00:00": now + 3600, "2036-01-01T00:00:00": 2082758400} {
		for place := range 3 {
			times := []int64{now, now + 1, now + 2, now + 3, now + 4}
			in := ""
			for _, at := range append(times[:place:place], append([]int64{wrong}, times[place:]...)...) {
				in += fmt.Sprintf("{\"t\":%d}\n", at*1000)
			}
			d.gives(fmt.Sprintf(window+window, "2026-01-01T00:00:00", 5, name, 1), in, "--window", "1m", "--time", "t")
		}
	}
}

func TestGraphOnFiles(t *testing.T) {
	const large = `{"tenant":"acme","item":"chair","amount":120,"card":"4111"}`
	d := newDesk(t, map[string]string{"in.csv": "Tenant,Item,Amount,Card,Note\nacme,chair,120,4111,x\nacme,lamp,30,4111,y\n", "other.csv": "a,b\n1,2\n"})
	d.gives(`{"tenant":"acme","item":"CHAIR","amount":120.0,"card":"<masked>"}`, "", "orders.nspl", "in.csv")
	d.gives(`{"tenant":"acme","item":"chair","amount":120.0,"card":"4111"}`, large, "orders.nspl", "--in", "orders=-", "--leak-sensitive")
	_, errs := d.ends(0, "", "run", "orders.nspl", "--in", "orders_in=in.csv", "--out", "orders=all.parquet")
	require.Equal(t, "1 row(s) reached relay:large_orders, which no --out names\n", errs)
	d.gives(`{"item":"CHAIR"} {"item":"LAMP"}`, "", "all.parquet", "--fields", "item")
	for reason, arguments := range map[string][]string{
		"it has no column 'tenant'":        {"other.csv", "--out", "new.csv"},
		"cannot read 'missing.csv'":        {"missing.csv"},
		"it begins at endpoint:orders_in":  {"--in", "order=in.csv"},
		"it ends at relay:large_orders":    {"in.csv", "--out", "large"},
		"'./in.csv' is named twice":        {"in.csv", "--out", "./in.csv"},
		"cannot write 'nowhere/out.jsonl'": {"in.csv", "--out", "nowhere/out.jsonl"},
		"orders.nspl is one already":       {"--where", "true"},
	} {
		out, errs := d.ends(2, "", append([]string{"run", "orders.nspl"}, arguments...)...)
		require.Empty(t, out)
		require.Contains(t, errs, reason)
	}
	require.NoFileExists(t, "new.csv")
}

func TestRecordsThatAPolicyKeepsAreNoFailures(t *testing.T) {
	d := newDesk(t, nil)
	graph, _ := d.ends(0, `{"a":1}`, "run", "--print-graph")
	graph = "CREATE SCHEMA letter (code STRING); CREATE RELAY letters SCHEMA letter UNBRANCHED;" +
		strings.Replace(graph, "INTO records", "INTO records ON GENERAL ERROR SEND TO letters SET code = error.operation", 1)
	require.NoError(t, os.WriteFile("letters.nspl", []byte(graph), 0o600))
	d.gives(`{"code":"decode"} {"code":"decode"}`, "{\"a\":true}\n{\"a\":1}\n{\n", "letters.nspl", "--out", "letters", "--out", "result=result.csv")
	written, err := os.ReadFile("result.csv")
	require.NoError(t, err)
	require.Equal(t, "a\n1\n", string(written))
}

func TestRowsLeaveWhileThePipeIsOpen(t *testing.T) {
	in, send := io.Pipe()
	results, out := io.Pipe()
	defer send.Close()
	ctx, interrupt := context.WithCancel(t.Context())
	code := make(chan int)
	go func() { code <- Run(ctx, offline([]string{"run", "--set", "a = a + 1"}, in, out, io.Discard)) }()
	lines := bufio.NewScanner(results)
	for i := range 3 {
		fmt.Fprintf(send, "{\"a\":%d}\n", i)
		require.True(t, lines.Scan())
		require.Equal(t, fmt.Sprintf(`{"a":%d}`, i+1), lines.Text())
	}
	interrupt()
	require.Equal(t, 130, <-code)
}

const cities = `CREATE SCHEMA city (code STRING, name STRING);
CREATE WIRE JSON SCHEMA city MODE STRICT (code STRING, name STRING);
CREATE CODEC city FROM WIRE JSON SCHEMA city TO SCHEMA city;
CREATE RESOURCE cities;
UPLOAD RESOURCE cities VERSION 'cities';
CREATE HASH MAP cities KEY code FROM RESOURCE cities PATH 'all.jsonl' DECODE USING city;
CREATE SCHEMA trip (code STRING, name STRING OPTIONAL);
CREATE RELAY trips SCHEMA trip UNBRANCHED;
CREATE RELAY named SCHEMA trip UNBRANCHED;
CREATE JUNCTION naming FROM trips UNBRANCHED
  TO named INHERIT code SET name = lookup_hash_map('cities', code, 'name') FLUSH EACH 1h MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG;
`

func TestCheckFindsWhatRunRefuses(t *testing.T) {
	d := newDesk(t, map[string]string{
		"good/g.nspl": cities, "good/cities/all.jsonl": `{"code":"a","name":"Aachen"}`, "bad/g.nspl": cities, "bad/cities/all.jsonl": `{"code":1}`,
	})
	d.gives(`{"code":"a","name":"Aachen"} {"code":"b"}`, `{"code":"a"} {"code":"b"}`, "good/g.nspl")
	d.ends(0, "", "check", "--run", "good/g.nspl")
	d.ends(2, "", "run", "bad/g.nspl")
	d.ends(1, "", "check", "--run", "bad/g.nspl")
	out, errs := d.ends(0, "", "check", "bad/g.nspl")
	require.Empty(t, out)
	require.Contains(t, errs, " warning[")
}

// The batch is split until one row fails. Its other parts are then not split down to their rows.
func TestAnEndlessLoopThatTakesMemoryFailsItsBatch(t *testing.T) {
	d := newDesk(t, map[string]string{
		"g.nspl": `CREATE SCHEMA s (a I64); CREATE RELAY r SCHEMA s UNBRANCHED; CREATE RELAY o SCHEMA s UNBRANCHED;
			CREATE UDF f WITH ROTO_0_11 ARGS (a I64) RETURNS I64 CODE 'fn f(a: I64Column) -> I64Column { while true { "a".repeat(9000000); } a }';
			CREATE JUNCTION j FROM r UNBRANCHED TO o SET a = udf::f(input.a) FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`,
		"rows.csv": "a\n" + strings.Repeat("1\n", 32),
	})
	out, errs := d.ends(1, "", "run", "g.nspl", "rows.csv")
	require.Empty(t, out)
	require.Contains(t, errs, "32 record(s) or row(s) failed")
	require.Equal(t, 6, strings.Count(errs, "error[script_failed]"))
}

func TestCheckWarnsOfATransactionThatDoesNotEnd(t *testing.T) {
	const open = "BEGIN;\nCOMMIT;\nBEGIN;\nCREATE SCHEMA s (a I64);\n"
	d := newDesk(t, map[string]string{"open.nspl": open, "ended.nspl": open + "COMMIT;"})
	out, errs := d.ends(0, "", "check", "open.nspl")
	require.Empty(t, out)
	require.Contains(t, errs, "open.nspl:3:1: warning[input_ends_in_transaction]")
	_, errs = d.ends(0, "", "check", "ended.nspl")
	require.Empty(t, errs)
}

const totals = `CREATE SCHEMA sale (at DATETIME, code STRING, amount F64);
CREATE SCHEMA total (code STRING, amount F64, closed DATETIME);
CREATE RELAY sales SCHEMA sale UNBRANCHED;
CREATE RELAY totals SCHEMA total UNBRANCHED;
CREATE WINDOW PROCESSOR minutes FROM sales WIDTH 1m DURATION STEP 1m DURATION ALIGNED UNBRANCHED
  TO totals SET code = max(input.code), amount = sum(input.amount), closed = now() ON MESSAGE ERROR LOG;
`

func TestTestsOfGraphs(t *testing.T) {
	d := newDesk(t, map[string]string{"sub/totals.nspl": totals, "sub/sales.csv": "at,code,amount\n2026-01-01 10:00:00,a,1\n", "sub/totals_test.yaml": "\ufeff" + `tests:
  - name: time passes in steps
    steps:
      - in: [&first {at: 2026-01-01T10:00:00Z, code: 007, amount: 0.1}, {<<: *first, amount: 0.2}]
      - after: 1m
        out: []
      - after: 1s
        in: [*first]
        out: [{code: 007, amount: 0.3, closed: "2026-01-01T11:01:00.1+01:00"}]
    errors: [late_row]
    out: []
  - name: a <wrong> sum
    in: sales.csv
    out:
      totals: [{code: a, amount: 2}]
    ignore: [closed]
  - name: failures
    in: [{code: a}]
    errors: [late_row]
`})
	out, _ := d.ends(1, "", "test", "--junit", "report.xml")
	require.Equal(t, `ok   sub/totals_test.yaml: time passes in steps
FAIL sub/totals_test.yaml: a <wrong> sum
     sub/totals_test.yaml:15: relay:totals: 1 row(s) wanted, 1 came (- missing, + not wanted)
       - {"code":"a","amount":2.0}
       + {"code":"a","amount":1.0,"closed":"2026-01-01T10:01:00.100+00:00"}
           amount: wanted 2, came 1
FAIL sub/totals_test.yaml: failures
     a failure that errors does not list: missing_field: sub/totals_test.yaml: line 18, column 1: required field 'at' is missing
     errors lists a failure that did not come: late_row
1 passed, 2 failed
`, out)
	report, err := os.ReadFile("report.xml")
	require.NoError(t, err)
	require.Contains(t, string(report), `<testsuite name="sub/totals_test.yaml" tests="3" failures="2" errors="0">`)
	require.Contains(t, string(report), `<testcase name="a &lt;wrong&gt; sum"`)
	out, _ = d.ends(0, "", "test", "sub/totals.nspl", "--only", "steps", "--output", "json")
	require.JSONEq(t, `{"type":"test","file":"sub/totals_test.yaml","name":"time passes in steps","outcome":"passed"}`, out)
	for text, reason := range map[string]string{
		"tests: [{expect: []}]":             "x_test.yaml:1: unknown key 'expect'",
		"tests: [{in: []}]":                 "expects nothing",
		"tests: [{out: [{amout: 1}]}]":      "relay:totals cannot give this row",
		"tests: [{out: {total: []}}]":       "no relay or emitter 'total'",
		"tests: [{node: hours, out: []}]":   "no ingestor, processor or emitter 'hours'",
		"tests: [{in: &a [[*a]], out: []}]": "contains itself",
	} {
		require.NoError(t, os.WriteFile("x_test.yaml", []byte(text+"\ngraph: sub/totals.nspl"), 0o600))
		out, _ = d.ends(2, "", "test", "x_test.yaml")
		require.Contains(t, out, reason)
	}
}

// BenchmarkRun is for profiles of the rows f1 and f2 of make bench.
func BenchmarkRun(b *testing.B) {
	const records = 500_000
	var text []byte
	for i := range records {
		text = fmt.Appendf(text, `{"id":%d,"value":"%s%c","tenant":"t%d","amount":%.2f,"ts":"%s"}`+"\n", i, strings.Repeat("abcdefghij", 10),
			'w'+i%2, rand.IntN(1000), rand.Float64()*1e4, time.UnixMilli(int64(i)).AddDate(56, 0, 0).UTC().Format("2006-01-02T15:04:05.000Z"))
	}
	path := filepath.Join(b.TempDir(), "in.jsonl")
	require.NoError(b, os.WriteFile(path, text, 0o600))
	for name, flags := range map[string][]string{
		"f1": {"--where", "contains(value, 'x')", "--set", "value = upper(value)"},
		"f2": {"--window", "1s", "--lateness", "0s", "--by", "tenant", "--set", "n = count(*), total = sum(amount), top = max(amount)"},
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				require.Zero(b, Run(b.Context(), offline(append([]string{"run", path}, flags...), nil, io.Discard, os.Stderr)))
			}
		})
	}
}
