package duckdb

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/launch"
)

// question is put to both programs.
type question struct {
	name string
	// flags follow `nervix-cli run TABLE`, and query reads the view rows.
	flags []string
	query string
	// graph is a file that runs on the table in place of the flags.
	graph string
	// zone is that of the session of DuckDB; empty for UTC.
	zone string
	// key names the fields by which both answers are sorted. Without any, their order must agree.
	key []string
	// labels describe fields in the report of a difference.
	labels map[string]string
}

type row map[string]any

// compare asks each question about one table.
func compare(t *testing.T, questions []question) {
	duckdb := os.Getenv("DUCKDB")
	if duckdb == "" {
		t.Skip("make duckdb installs DuckDB and compares with it")
	}
	cli, err := launch.Program("nervix-cli", t.TempDir())
	require.NoError(t, err)
	table := drawTable(t)
	run, theirs := []string{"run", table}, []string{}
	for _, c := range columns {
		if theirs = append(theirs, c.name+": '"+c.theirs+"'"); c.ours != "" {
			run = append(run, "--type", c.name+"="+c.ours)
		}
	}
	prelude := fmt.Sprintf("SET autoinstall_known_extensions = false; CREATE VIEW rows AS FROM read_json('%s', columns = {%s});",
		table, strings.Join(theirs, ", "))
	for _, q := range questions {
		t.Run(q.name, func(t *testing.T) {
			script := fmt.Sprintf("%s SET TimeZone = '%s'; SELECT to_json(answer) FROM (%s) answer", prelude, cmp.Or(q.zone, "UTC"), q.query)
			want := answer(t, q.key, duckdb, "-no-init", "-bail", "-list", "-noheader", "-c", script)
			ours := slices.Concat(run, q.flags)
			if q.graph != "" {
				ours = []string{"run", q.graph, table}
			}
			got := answer(t, q.key, cli, ours...)
			require.NotEmpty(t, want)
			require.Equal(t, len(want), len(got), "rows")
			told := map[string]bool{}
			for i := range want {
				for name := range got[i] {
					require.Contains(t, want[i], name)
				}
				for name, value := range want[i] {
					if !told[name] && !same(value, got[i][name]) {
						told[name] = true
						t.Errorf("row %d: %s is %v, and %v in DuckDB", i, cmp.Or(q.labels[name], name), got[i][name], value)
					}
				}
			}
			if t.Failed() {
				t.Logf("repeat with -seed %d", *seed)
			}
		})
	}
}

// answer runs a program that writes JSON lines. Instants become one spelling.
func answer(t *testing.T, key []string, program string, arguments ...string) (rows []row) {
	var complaints bytes.Buffer
	command := exec.CommandContext(t.Context(), program, arguments...)
	command.Stderr = &complaints
	output, err := command.Output()
	require.NoError(t, err, "%s: %s", program, &complaints)
	for line := range bytes.Lines(output) {
		var r row
		require.NoError(t, json.Unmarshal(line, &r), "%s", line)
		for name, value := range r {
			text, _ := value.(string)
			for _, layout := range []string{time.RFC3339Nano, "2006-01-02 15:04:05.999999999-07", time.DateTime} {
				if at, err := time.Parse(layout, text); err == nil {
					r[name] = at.UTC().Format(time.RFC3339Nano)
				}
			}
		}
		rows = append(rows, r)
	}
	slices.SortStableFunc(rows, func(a, b row) (order int) {
		for _, name := range key {
			order = cmp.Or(order, cmp.Compare(fmt.Sprint(a[name]), fmt.Sprint(b[name])))
		}
		return order
	})
	return rows
}

// same lets the last digits of floats differ.
func same(want, got any) bool {
	switch want := want.(type) {
	case float64:
		got, is := got.(float64)
		return is && math.Abs(want-got) <= 1e-12*max(1, math.Abs(want))
	case []any:
		got, is := got.([]any)
		return is && slices.EqualFunc(want, got, same)
	}
	return want == got
}
