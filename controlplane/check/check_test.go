package check_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/check"
	"nervix/generated/failure"
)

// Scripts and what is wrong with them. The argument "derive" sets the option, "syntax" stops after
// the text, "catalogue" runs a script first for the scripts that follow in the file.
func TestScripts(t *testing.T) {
	for _, path := range []string{"domains", "order", "cascades", "options", "targets", "definitions", "functions"} {
		catalogue := check.New(check.Options{})
		datadriven.RunTest(t, "testdata/"+path, func(t *testing.T, d *datadriven.TestData) string {
			if d.Cmd == "catalogue" {
				return describe(d.Input, catalogue.Script(d.Input, unwatched))
			}
			require.Equal(t, "check", d.Cmd)
			if d.HasArg("derive") || d.HasArg("syntax") {
				return describe(d.Input, check.New(check.Options{DeriveQuiesce: d.HasArg("derive"), SyntaxOnly: d.HasArg("syntax")}).Script(d.Input, unwatched))
			}
			return describe(d.Input, catalogue.Clone().Script(d.Input, unwatched))
		})
	}
}

func TestWarningOfAResultThatDependsOnItsBatch(t *testing.T) {
	const text = `CREATE UDF f WITH ROTO_0_11 ARGS (a I64) RETURNS I64 CODE 'fn f(a: I64Column) -> I64Column { match a.min() { Some(n) => a.sub_s(n), None => a } }';`
	checker := check.New(check.Options{})
	require.Empty(t, checker.Script(text, unwatched))
	require.Contains(t, describe(text, checker.Warnings()), `1 "min" depends_on_batch`)
}

func TestWarningsOfAModeThatDoesNotSuitItsEmitter(t *testing.T) {
	const (
		kafka    = "KAFKA log TOPIC t OFFSET BY DOMAIN MODE %s ON QUIESCE SUSPEND"
		endpoint = "ENDPOINT '/r' MODE %s ON QUIESCE REJECT RETRY AFTER 1s"
		files    = "EMITTER e FROM passed TO PARQUET ON FOLDER disk LOCATION 'm' COMMIT EACH 1m MAX SIZE 1MiB"
		table    = "EMITTER e FROM passed TO POSTGRES db INSERT TO TABLE t"
	)
	for _, c := range [][4]string{
		{kafka, "ACK SEQUENTIAL", files, "narrow_source: ACK SEQUENTIAL makes the graph crawl, because it lets only few records into each commit of emitter 'e' (write MODE ACK PARALLEL"},
		{kafka, "ACK PARALLEL MAX 500", files, "narrow_source: ACK PARALLEL MAX 500"},
		{kafka, "ACK SEQUENTIAL", table, "each transaction of emitter 'e'"},
		{kafka, "ACK SEQUENTIAL", "DETACHED " + files, "valid"},
		{kafka, "ACK PARALLEL MAX 500", table, "valid"},
		{kafka, "ACK PARALLEL ACK TIMEOUT 1s", files, "valid"},
		{kafka, "NO_ACK", files, "valid"},
		{endpoint, "ACK PARALLEL", files, "valid"},
		{endpoint, "ACK PARALLEL ACK TIMEOUT 10s", files, "late_commit: COMMIT EACH 1m of emitter 'e' comes later than ACK TIMEOUT 10s"},
	} {
		text := "CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = 'h:1'}; CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '/lake'};" +
			"CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://h/d'}; CREATE INGESTOR r FROM " + fmt.Sprintf(c[0], c[1]) + " DECODE JSON (n I64) INTO r;" +
			"CREATE JUNCTION pass FROM r INTO passed; CREATE " + c[2] + ";"
		checker := check.New(check.Options{})
		require.Empty(t, checker.Script(text, unwatched))
		require.Contains(t, describe(text, checker.Warnings()), c[3], c)
	}
}

func TestWarningsOfRowsWithoutPositions(t *testing.T) {
	const (
		topic, post = "KAFKA log TOPIC t OFFSET BY DOMAIN", "ENDPOINT '/r'"
		pass, sift  = "JUNCTION j FROM r", "DEDUPLICATOR j FROM r DEDUPLICATE ON n MAX TIME 1h"
		plain       = "EMITTER e FROM j TO KAFKA log TOPIC u ENCODE JSON"
		keyed, once = plain + " INVOKE write_key(upper(row_id()))", "EMITTER e FROM j TO KAFKA log TOPIC u EXACTLY ONCE USING TOPIC p ENCODE JSON"
	)
	for _, c := range [][4]string{
		{post, pass, keyed, "unpositioned_rows: row_id() cannot tell when a row comes again, because ingestor 'r' reads a source without positions (put a deduplicator"},
		{post, pass, once, "EXACTLY ONCE cannot tell"},
		{topic + " MODE NO_ACK ON QUIESCE SUSPEND", sift, once, "ingestor 'r' reads without acknowledgement"},
		{topic, "DETACHED " + sift, keyed, "deduplicator 'j' is DETACHED"},
		{topic, pass, "DETACHED " + once, "emitter 'e' is DETACHED"},
		{topic + " MODE ACK SEQUENTIAL ON QUIESCE SUSPEND", pass, once, "each transaction of emitter 'e'"},
		{post, pass, plain, "valid"},
		{post, sift, once, "valid"},
		{topic, pass, keyed, "valid"},
		{"FILES ON FOLDER disk LOCATION 'in'", pass, once, "valid"},
	} {
		text := "CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = 'h:1'}; CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '/lake'};" +
			"CREATE INGESTOR r FROM " + c[0] + " DECODE JSON (n I64) INTO r; CREATE " + c[1] + " INTO j; CREATE " + c[2] + ";"
		checker := check.New(check.Options{})
		require.Equal(t, "valid\n", describe(text, checker.Script(text, unwatched)), c)
		require.Contains(t, describe(text, checker.Warnings()), c[3], c)
	}
}

func TestWarningsOfStepsThatTakeVersionsForRows(t *testing.T) {
	const table = "CREATE EMITTER e FROM totals TO POSTGRES db INSERT TO TABLE t "
	const window = "CREATE WINDOW PROCESSOR again FROM %s WIDTH 1h ALIGNED INTO again SET n = %s"
	const split = "CREATE JUNCTION split FROM totals INTO final WHERE closed INTO open;"
	for step, want := range map[string]string{
		table:                                  "each one is inserted as a new row",
		table + "ON CONFLICT ('k') DO UPDATE":  "an older one may overwrite a newer one",
		table + "ON CONFLICT ('k') DO NOTHING": "DO NOTHING keeps only the first one",
		table + "ON CONFLICT ('k') DO UPDATE IF NEWER 'version'": "valid",
		table + "ON CONFLICT ('k', 'version') DO NOTHING":        "valid",
		table + "WHERE closed":                                   "valid",

		fmt.Sprintf(window, "totals", "sum(n)"):              "every version counts in this window (read relay 'rows' instead, or keep only the final rows",
		fmt.Sprintf(window, "totals", "arg_max(n, version)"): "valid",
		fmt.Sprintf(window, "totals WHERE closed", "sum(n)"): "valid",
		fmt.Sprintf(window, "rows", "sum(n)"):                "valid",
		split + fmt.Sprintf(window, "open", "sum(n)"):        "every version counts",
		split + fmt.Sprintf(window, "final", "sum(n)"):       "valid",

		"CREATE DEDUPLICATOR d FROM totals DEDUPLICATE ON k, day MAX TIME 1h INTO d":             "lets only the first one pass",
		"CREATE DEDUPLICATOR d FROM totals DEDUPLICATE ON k, n MAX TIME 1h INTO d":               "valid",
		"CREATE DEDUPLICATOR d FROM totals WHERE n > 9 DEDUPLICATE ON k, day MAX TIME 1h INTO d": "valid",
		"CREATE RELAY pairs (n I64); CREATE CORRELATOR c LEFT FROM rows RIGHT FROM totals CORRELATE WHERE left.k = right.k MATCH LATEST MAX TIME 1m " +
			"ON CORRELATION TIMEOUT DROP, DROP TO pairs SET n = right.n": "every version takes a partner",
	} {
		text := "CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://h/d'}; CREATE RELAY rows (k STRING, n I64);" +
			"CREATE WINDOW PROCESSOR w FROM rows WIDTH DAY GROUP BY k EMIT EACH 1s TIMESTAMP AT END " +
			"INTO totals SET day = window_start(), n = sum(n), version = window_version(), closed = window_closed();" + step + ";"
		checker := check.New(check.Options{})
		require.Empty(t, checker.Script(text, unwatched), step)
		require.Contains(t, describe(text, checker.Warnings()), want, step)
	}
}

func TestWarningsOfJoinsAndTables(t *testing.T) {
	const fields, keep = " DECODE JSON (at DATETIME, k STRING, n I64) ", "ON TOMBSTONE FAIL"
	post := func(name, rest string) string {
		return "CREATE INGESTOR " + name + " FROM ENDPOINT '/" + name + "'" + fields + rest + ";"
	}
	topic := func(reset, tombstones string) string {
		return "CREATE CLIENT c TYPE KAFKA CONFIG {'bootstrap.servers' = 'h:1', 'auto.offset.reset' = '" + reset + "'};" +
			"CREATE INGESTOR t FROM KAFKA c TOPIC t OFFSET BY DOMAIN " + tombstones + fields + "TIMESTAMP AT at INTO t;"
	}
	changes := func(snapshot, set string) string {
		return "CREATE CLIENT c TYPE POSTGRES CONFIG {'addr' = 'postgres://u@h/d'};" +
			"CREATE INGESTOR i FROM POSTGRES c PUBLICATION p SLOT s " + snapshot + fields + "INTO t INHERIT ALL " + set + ";"
	}
	join := func(right, match string) string {
		return "CREATE JOIN j FROM l WITH " + right + " ON k = right.k MATCH " + match + " ON MISSING DROP INTO j;"
	}
	const (
		reads  = "CREATE JUNCTION reads FROM l USING MATERIALIZED STATE m REQUIRED SKIP INTO reads;"
		totals = "CREATE WINDOW PROCESSOR w FROM r WIDTH ALL GROUP BY k EMIT EACH 1s INTO totals SET n = sum(n);"
		files  = "CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '/lake'}; CREATE %s EMITTER e FROM t TO PARQUET ON FOLDER disk LOCATION 'm' COMMIT EACH 1m MAX SIZE 1MiB;"
		again  = "CREATE WINDOW PROCESSOR again FROM %s WIDTH ALL %s EMIT EACH 1s INTO again SET n = sum(n);"
	)
	for steps, want := range map[string]string{
		post("m", "TIMESTAMP AT at INTO m MATERIALIZED") + reads: `"m" racing_state`,
		post("m", "INTO m MATERIALIZED") + reads:                 "valid",
		post("m", "TIMESTAMP AT at INTO m MATERIALIZED") + "CREATE JUNCTION sums FROM l USING MATERIALIZED STATE m REQUIRED SKIP TO m INHERIT ALL;": "valid",

		post("s", "INTO s") + join("s", "ASOF"):               "undated_side: the rows of ingestor 's'",
		post("s", "INTO s") + join("s", "WITHIN 1m AFTER"):    "undated_side",
		post("s", "TIMESTAMP NOW INTO s") + join("s", "ASOF"): "valid",

		topic("earliest", keep) + join("t", "ASOF"):                    "valid",
		topic("latest", keep) + join("t", "ASOF"):                      "ingestor 't' skips the records that its topic already holds",
		topic("earliest", "") + join("t", "LATEST"):                    "ingestor 't' skips tombstones",
		topic("earliest", "") + fmt.Sprintf(again, "t", "LATEST BY k"): "ingestor 't' skips tombstones",
		topic("latest", "") + join("t", "WITHIN 1m AFTER"):             "valid",

		changes("", "SET gone = metadata.deleted") + join("t", "LATEST"):                 "valid",
		changes("WITHOUT SNAPSHOT", "SET gone = metadata.deleted") + join("t", "LATEST"): "skips the rows that its tables already hold",
		changes("", "") + join("t", "LATEST"):                                            "passes a delete on like any other row",

		topic("earliest", keep) + join("t", "LATEST") + fmt.Sprintf(files, ""):         "ingestor 't' catches up only at each commit of emitter 'e'",
		topic("earliest", keep) + join("t", "LATEST") + fmt.Sprintf(files, "DETACHED"): "valid",

		join("r WHERE n > 0", "LATEST"):                                                      "a WHERE of join 'j' reads 'n'",
		join("r WHERE k != ''", "LATEST"):                                                    "valid",
		join("r WHERE n > 0", "WITHIN 1m AFTER"):                                             "valid",
		"CREATE JUNCTION f FROM r INTO some WHERE n > 0 INTO every;" + join("some", "ASOF"):  "a WHERE of junction 'f' reads 'n'",
		"CREATE JUNCTION f FROM r INTO some WHERE n > 0 INTO every;" + join("every", "ASOF"): "valid",
		fmt.Sprintf(again, "r WHERE n > 0", "LATEST BY k"):                                   "a WHERE of window processor 'again' reads 'n'",

		post("s", "INTO s") + "CREATE JOIN first FROM s WITH r ON k = right.k MATCH ASOF ON MISSING DROP INTO both;" + join("both", "LATEST"): "rows that wait in join 'first'",
		"CREATE JUNCTION copy FROM l INTO copy;" + join("copy", "LATEST"):                                                                     "ingestor 'l' also feeds the table of join 'j'",
		"CREATE JUNCTION copy FROM l INTO copy;" + join("copy", "ASOF"):                                                                       "valid",

		totals + join("totals", "WITHIN 1m AFTER"):                    "every version makes pairs of its own",
		totals + join("totals", "ASOF") + fmt.Sprintf(again, "j", ""): "valid",
		totals + fmt.Sprintf(again, "totals", ""):                     "write LATEST BY k behind WIDTH ALL",
		totals + fmt.Sprintf(again, "totals", "LATEST BY k"):          "valid",
		totals + "CREATE JOIN j FROM totals WITH l ON k = right.k MATCH LATEST ON MISSING DROP INTO j;" + fmt.Sprintf(again, "j", ""): "every version counts",
	} {
		text := post("l", "TIMESTAMP AT at INTO l") + post("r", "TIMESTAMP AT at INTO r") + steps
		checker := check.New(check.Options{})
		require.Equal(t, "valid\n", describe(text, checker.Script(text, unwatched)), steps)
		require.Contains(t, describe(text, checker.Warnings()), want, steps)
	}
}

func TestWarningsOfKeysThatLoseResults(t *testing.T) {
	const day, all, top = "WIDTH DAY GROUP BY k", "WIDTH ALL GROUP BY k", " ORDER BY n DESC LIMIT 10 RANK AS place"
	const same, stays = "the table keeps only one of them (add ", "drops out of the first 10"
	for _, c := range []struct{ window, route, values, key, want string }{
		{day, "", "", "'day'", same + "k to the key"},
		{day, ", text = format_time(day, '%F')", "", "'text'", same},
		{day, top, "", "'day'", same + "the field of RANK AS"},
		{all, top, "", "'k'", stays},
		{day, top, "", "'day', 'k'", stays},
		{day, "", "VALUES {'k' = input.day, 'version' = input.version}", "'k'", same},

		{day, "", "", "'day', 'k'", "valid"},
		{day, ", id = upper(input.k)", "", "'id'", "valid"},
		{day, ", id = max(k)", "", "'id'", "valid"},
		{day, ", id = uuid_v4()", "", "'id'", "valid"},
		{day, "", "VALUES {'day' = lower(input.k), 'version' = input.version}", "'day'", "valid"},
		{day + ", label", "", "", "'day', 'k'", "valid"},
		{"WHERE k = 'a' " + day, "", "", "'day'", "valid"},
		{day, " WHERE k = 'a'", "", "'day'", "valid"},
		{day, " ORDER BY n LIMIT 1", "", "'day'", "valid"},
		{all, top, "", "'place'", "valid"},
		{all, ", stamp = version" + top, "", "'k', 'stamp'", "valid"},
		{all, " ORDER BY n RANK AS place", "", "'k'", "valid"},
		{"WIDTH DAY", "", "", "'day'", "valid"},

		{day, ", p = approx_percentile(input.n, 0.95)", "", "'k'", `"0.95" out_of_range: approx_percentile counts from 0 to 100, so 0.95 gives almost the smallest value; did you mean 95?`},
		{day, ", p = approx_percentile(input.n, 99.9), q = approx_percentile(input.n, 0.0)", "", "'k'", "valid"},
	} {
		text := "CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://h/d'}; CREATE RELAY rows (k STRING, label STRING, n I64);" +
			"CREATE WINDOW PROCESSOR w FROM rows " + c.window + " EMIT EACH 1s INTO totals SET day = window_start(), n = sum(n), version = window_version()" + c.route +
			"; CREATE EMITTER e FROM totals TO POSTGRES db INSERT TO TABLE t " + c.values + " ON CONFLICT (" + c.key + ") DO UPDATE IF NEWER 'version';"
		checker := check.New(check.Options{})
		require.Equal(t, "valid\n", describe(text, checker.Script(text, unwatched)), text)
		require.Contains(t, describe(text, checker.Warnings()), c.want, text)
	}
}

// describe returns a line per mistake: the statement, the text at fault, the code, the message.
func describe(text string, findings []check.Finding) string {
	var out strings.Builder
	for _, f := range findings {
		at := ""
		if p := f.Failure.Place; p.HasSpan() {
			at, _, _ = strings.Cut(text[p.Start:min(p.End, len(text))], "\n")
		}
		fmt.Fprintf(&out, "%d %q %s", f.Statement, at, f.Failure.Code)
		if f.Failure.Code != failure.CodeSyntax {
			out.WriteString(": " + f.Failure.Message)
		}
		if f.Failure.Hint != "" {
			fmt.Fprintf(&out, " (%s)", f.Failure.Hint)
		}
		if f.Node != "" {
			fmt.Fprintf(&out, " [%s]", f.Node)
		}
		for _, cause := range f.Failure.Causes {
			fmt.Fprintf(&out, " <- %s: %s", cause.Code, cause.Message)
		}
		out.WriteString("\n")
	}
	if len(findings) == 0 {
		return "valid\n"
	}
	return out.String()
}

// unwatched ignores progress.
func unwatched(int) {}

// Whatever a script is, it is judged without a panic, and every mistake has a place in it or is one
// of the whole.
func FuzzScript(f *testing.F) {
	f.Add("USE a; BEGIN; CREATE SCHEMA s (a I64); ALTER SCHEMA s DROP FIELD a; COMMIT; REVERT")
	f.Add("CREATE RELAY r SCHEMA s UNBRANCHED; CREATE SCHEMA s (a I64; DROP RELAY r; CREATE HTTP ENDPOINT INGESTOR i")
	f.Add("CREATE RESOURCE r; UPLOAD RESOURCE r VERSION '.'; REBIND RESOURCE r TO VERSION 1; CREATE DOMAIN d; USE e; STOP")
	f.Fuzz(func(t *testing.T, text string) {
		for _, found := range check.New(check.Options{}).Script(text, unwatched) {
			if place := found.Failure.Place; found.Statement > 0 && (!place.HasSpan() || place.Start > len(text)) {
				t.Fatalf("%+v", found)
			}
		}
	})
}

func TestWarningOfAnUnsetFieldThatHidesTheInput(t *testing.T) {
	for fields, want := range map[string]string{"y I64": "valid", "y I64, x I64 OPTIONAL": "input.x reads the field of the input"} {
		text := "CREATE RELAY a (x I64); CREATE RELAY b (" + fields + "); CREATE JUNCTION j FROM a TO b SET y = x + 1 WHERE x > y;"
		checker := check.New(check.Options{})
		require.Equal(t, "valid\n", describe(text, checker.Script(text, unwatched)))
		require.Contains(t, describe(text, checker.Warnings()), want)
	}
}
