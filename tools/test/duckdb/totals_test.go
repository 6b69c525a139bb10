package duckdb

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var yearRows = flag.Int("rows", 10_000, "the rows of the table of the totals")

// drawYear draws a table whose times cover 2025 and some days around it. They are up to three hours out of order, and
// their microseconds keep them apart.
func drawYear(t *testing.T, rows int) table {
	const span, disorder = 385 * 24 * time.Hour, 3 * 3600
	chosen := slices.DeleteFunc(slices.Clone(columns), func(c column) bool { return !strings.Contains("knmxybsuw", c.name) })
	return drawTable(t, append(chosen, column{"ts", "DATETIME", "TIMESTAMPTZ", true, func(r *rand.Rand, row int) any {
		second := int((span / time.Duration(rows) * time.Duration(row)).Seconds()) + r.IntN(disorder)
		return time.Date(2024, 12, 22, 0, 0, second, row*1000, time.UTC)
	}}), rows)
}

// total is a window with EMIT EACH over that table.
type total struct {
	name, width string
	// branched windows have a branch for each k.
	branched bool
	groups   []string
	// latest is the key of LATEST BY, and where the condition of its input.
	latest, where string
	// since and until are the bounds of the window of a row in SQL, in a zone. WIDTH ALL has none.
	since, until, zone string
}

func calendar(name, unit, zone string, branched bool, groups ...string) total {
	// A date begins with its first instant. Of a midnight that comes twice, DuckDB would take the second.
	begin := func(date string) string {
		return strings.ReplaceAll("if((?::TIMESTAMPTZ - INTERVAL 1 HOUR)::DATE = ?, ?::TIMESTAMPTZ - INTERVAL 1 HOUR, ?::TIMESTAMPTZ)", "?", "("+date+")::DATE")
	}
	first := fmt.Sprintf("date_trunc('%s', ts::DATE)", unit)
	return total{
		name: name, width: fmt.Sprintf("%s IN '%s' LATENESS 4h", unit, zone), branched: branched, groups: groups, zone: zone,
		since: begin(first), until: begin(first + " + INTERVAL 1 " + unit),
	}
}

var totals = []total{
	{name: "of_keys", width: "ALL", branched: true, groups: []string{"b"}},
	calendar("berlin", "DAY", "Europe/Berlin", true),
	// Its few rows move between groups all the time, which empty and return. PostgreSQL would not delete one with a null.
	{name: "of_rows", width: "ALL", branched: true, groups: []string{"s"}, latest: "n", where: "n IS NOT NULL AND k IS NOT NULL AND s IS NOT NULL"},
	{name: "of_table", width: "ALL", groups: []string{"k", "b"}, latest: "m", where: "m IS NOT NULL"},
	{name: "whole", width: "ALL"},
	{name: "of_pairs", width: "ALL", groups: []string{"k", "n"}},
	{
		name: "aligned", width: "100h ALIGNED LATENESS 4h", branched: true, groups: []string{"b"},
		since: "time_bucket(INTERVAL 100 HOUR, ts, TIMESTAMPTZ '1970-01-01')", until: "since + INTERVAL 100 HOUR",
	},
	// Havana skips a midnight and repeats another, and Lord Howe moves its clocks by half an hour.
	calendar("havana", "DAY", "America/Havana", false),
	calendar("lord_howe", "DAY", "Australia/Lord_Howe", false, "b"),
	calendar("new_york", "WEEK", "America/New_York", true, "b"),
	calendar("london", "MONTH", "Europe/London", false, "k", "b"),
	calendar("kathmandu", "YEAR", "Asia/Kathmandu", true),
}

// deleting tells the rows that delete their key, in both languages.
const deleting = "x < -30.0"

func (w total) selected() (set, columns string) {
	if w.latest != "" {
		return selected(aggregates, exact)
	}
	return selected(aggregates)
}

// graphOf reads the table from a source, and gives each total a relay of its name.
func graphOf(tb table, source string, partitions int, interval string, totals []total) string {
	var fields []string
	for _, c := range tb.columns {
		fields = append(fields, c.name+" "+c.ours+map[bool]string{false: " OPTIONAL"}[c.required])
	}
	graph := fmt.Sprintf(`CREATE BRANCH by_k (k STRING OPTIONAL) TTL 1h PARTITIONS %d;
		CREATE INGESTOR given FROM %s DECODE JSON (%s) TIMESTAMP AT ts INTO plain INTO keyed BRANCHED BY by_k;`, partitions, source, strings.Join(fields, ", "))
	for _, w := range totals {
		from, extent := "plain", w.width
		set, _ := w.selected()
		if w.branched {
			from, set = "keyed", set+", k = branch.k"
		}
		if w.latest != "" {
			from, extent = from+" WHERE "+w.where, extent+" LATEST BY "+w.latest+" DELETE WHEN "+deleting
		}
		if w.groups != nil {
			extent += " GROUP BY " + strings.Join(w.groups, ", ")
		}
		if w.since != "" {
			set += ", since = window_start(), until = window_end()"
		}
		graph += fmt.Sprintf("\nCREATE WINDOW PROCESSOR %s FROM %s WIDTH %s EMIT EACH %s INTO %[1]s SET %[5]s, closed = window_closed(), version = window_version();",
			w.name, from, extent, interval, set)
	}
	return graph
}

// question asks for the last version of each group. Without an end of the input, the last windows stay open.
func (w total) question(ended bool) question {
	q := question{name: w.name, zone: w.zone, key: slices.Clone(w.groups)}
	if w.branched {
		q.key = append(q.key, "k")
	}
	grouped, closed := slices.Clone(q.key), "false"
	if w.since != "" {
		q.key, grouped = append(q.key, "since"), append(grouped, w.since+" AS since", w.until+" AS until")
		closed = fmt.Sprint(ended, " OR until + INTERVAL 4 HOUR <= (SELECT max(ts) FROM rows)")
	}
	// Only the short form makes 0 of a sum of nulls.
	_, all := w.selected()
	all = strings.Replace(all, "coalesce(sum(m), 0)", "sum(m)", 1)
	from := "rows"
	if w.latest != "" {
		from = fmt.Sprintf("(FROM rows WHERE %s QUALIFY row_number() OVER (PARTITION BY %s%s ORDER BY ts DESC) = 1) WHERE (%s) IS NOT TRUE",
			w.where, w.latest, map[bool]string{true: ", k"}[w.branched], deleting)
	}
	q.query = fmt.Sprintf("SELECT *, %s AS closed FROM (SELECT %s FROM %s GROUP BY ALL)", closed, strings.Join(append(grouped, all), ", "), from)
	return q
}

// versions is what a sink makes of the results of a total.
type versions struct {
	question
	latest  map[string]row
	numbers map[string]int64
	// rows is the number of the table's rows that the latest versions count.
	rows int
}

func newVersions(q question) *versions {
	return &versions{question: q, latest: map[string]row{}, numbers: map[string]int64{}}
}

// add takes JSON lines in any order. A version may come again, but never with other values.
func (v *versions) add(t *testing.T, lines []byte) {
	for line := range bytes.Lines(lines) {
		var exactly struct{ Version int64 }
		require.NoError(t, json.Unmarshal(line, &exactly))
		r := parse(t, line)[0]
		delete(r, "version")
		key := v.keyOf(r)
		before, known := v.latest[key]
		switch {
		case exactly.Version == v.numbers[key]:
			require.Equal(t, before, r, "%s has repeated a version", v.name)
		case exactly.Version > v.numbers[key]:
			if known {
				v.rows -= int(before["rows"].(float64))
			}
			v.latest[key], v.numbers[key], v.rows = r, exactly.Version, v.rows+int(r["rows"].(float64))
		}
	}
}

// against leaves out the groups that have lost all rows.
func (v *versions) against(want []row) error {
	got := slices.DeleteFunc(slices.Collect(maps.Values(v.latest)), func(r row) bool { return r["rows"] == 0.0 })
	if err := v.differences(want, got); err != nil {
		return fmt.Errorf("%s: %w", v.name, err)
	}
	return nil
}

func TestTotalsUnderRun(t *testing.T) {
	table, folder := drawYear(t, *yearRows), t.TempDir()
	graph := filepath.Join(folder, "totals.nspl")
	require.NoError(t, os.WriteFile(graph, []byte("CREATE DOMAIN d;"+graphOf(table, "ENDPOINT '/rows'", 1, "1s", totals)), 0o600))
	run := []string{"run", graph, table.path}
	for _, w := range totals {
		run = append(run, "--out", w.name+"="+filepath.Join(folder, w.name+".jsonl"))
	}
	output(t, filepath.Join(programs(t), "nervix-cli"), run...)
	for _, w := range totals {
		lines, err := os.ReadFile(filepath.Join(folder, w.name+".jsonl"))
		require.NoError(t, err)
		got := newVersions(w.question(true))
		got.add(t, lines)
		require.NoError(t, got.against(table.ask(t, got.question)))
	}
}

// TestDaysOfAFile has a window without EMIT EACH, which gives each day once.
func TestDaysOfAFile(t *testing.T) {
	table, q := drawYear(t, *yearRows), question{zone: "Europe/Berlin"}
	set, all := selected(aggregates, exact)
	q.query = "SELECT date_trunc('day', ts) AS window_start, " + all + " FROM rows GROUP BY 1 ORDER BY 1"
	got := output(t, filepath.Join(programs(t), "nervix-cli"), "run", table.path, "--time", "ts", "--window", "day", "--zone", q.zone, "--set", set)
	require.NoError(t, q.differences(table.ask(t, q), parse(t, got)))
}
