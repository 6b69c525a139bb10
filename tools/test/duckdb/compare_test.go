package duckdb

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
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
	// key names the fields by which the rows of both answers are paired. Without any, their order must agree.
	key []string
	// labels describe fields in the report of a difference.
	labels map[string]string
}

type row map[string]any

// compare asks each question about one table.
func compare(t *testing.T, questions []question) {
	table := drawTable(t, columns, tableRows)
	cli, run := filepath.Join(programs(t), "nervix-cli"), []string{"run", table.path}
	for _, c := range columns {
		if c.ours != "" {
			run = append(run, "--type", c.name+"="+c.ours)
		}
	}
	for _, q := range questions {
		t.Run(q.name, func(t *testing.T) {
			ours := slices.Concat(run, q.flags)
			if q.graph != "" {
				ours = []string{"run", q.graph, table.path}
			}
			require.NoError(t, q.differences(table.ask(t, q), parse(t, output(t, cli, ours...))))
		})
	}
}

// programs returns the folder of ours.
func programs(t *testing.T) string {
	built := t.TempDir()
	_, err := launch.Program("nervix-server", built)
	require.NoError(t, err)
	cli, err := launch.Program("nervix-cli", built)
	require.NoError(t, err)
	return filepath.Dir(cli)
}

// ask returns the answer of DuckDB.
func (tb table) ask(t *testing.T, q question) []row {
	var fields []string
	for _, c := range tb.columns {
		fields = append(fields, c.name+": '"+c.theirs+"'")
	}
	script := fmt.Sprintf(`SET autoinstall_known_extensions = false; CREATE VIEW rows AS FROM read_json('%s', columns = {%s});
		SET TimeZone = '%s'; SELECT to_json(answer) FROM (%s) answer`, tb.path, strings.Join(fields, ", "), cmp.Or(q.zone, "UTC"), q.query)
	rows := parse(t, output(t, os.Getenv("DUCKDB"), "-no-init", "-bail", "-list", "-noheader", "-c", script))
	require.NotEmpty(t, rows)
	return rows
}

func output(t *testing.T, program string, arguments ...string) []byte {
	var complaints bytes.Buffer
	command := exec.CommandContext(t.Context(), program, arguments...)
	command.Stderr = &complaints
	written, err := command.Output()
	require.NoError(t, err, "%s: %s", program, &complaints)
	return written
}

// parse reads JSON lines. Instants become one spelling.
func parse(t *testing.T, lines []byte) (rows []row) {
	for line := range bytes.Lines(lines) {
		var r row
		require.NoError(t, json.Unmarshal(line, &r), "%s", line)
		for name, value := range r {
			text, _ := value.(string)
			if len(text) < len(time.DateTime) {
				continue
			}
			for _, layout := range []string{time.RFC3339Nano, "2006-01-02 15:04:05.999999999-07", "2006-01-02 15:04:05.999999999-07:00", time.DateTime} {
				if at, err := time.Parse(layout, text); err == nil {
					r[name] = at.UTC().Format(time.RFC3339Nano)
				}
			}
		}
		rows = append(rows, r)
	}
	return rows
}

func (q question) keyOf(r row) (key string) {
	for _, name := range q.key {
		key += fmt.Sprint(r[name], " ")
	}
	return key
}

// differences tells the first one in each field.
func (q question) differences(want, got []row) (err error) {
	if len(want) != len(got) {
		return fmt.Errorf("%d rows, and %d in DuckDB, with -seed %d", len(got), len(want), *seed)
	}
	// Rows with the same key are compared in their order.
	waiting, told := map[string][]row{}, map[string]bool{}
	for _, r := range got {
		key := q.keyOf(r)
		waiting[key] = append(waiting[key], r)
	}
	for i, theirs := range want {
		key := q.keyOf(theirs)
		if len(waiting[key]) == 0 {
			return fmt.Errorf("the row %sis missing, with -seed %d", key, *seed)
		}
		ours := waiting[key][0]
		waiting[key] = waiting[key][1:]
		for name := range ours {
			if _, known := theirs[name]; !known {
				return fmt.Errorf("DuckDB has no field %s", name)
			}
		}
		for name, value := range theirs {
			if !told[name] && !same(value, ours[name]) && !estimates(name, value, ours[name]) {
				told[name] = true
				err = errors.Join(err, fmt.Errorf("row %d %swith -seed %d: %s is %v, and %v in DuckDB", i, key, *seed, cmp.Or(q.labels[name], name), ours[name], value))
			}
		}
	}
	return err
}

// estimates reports whether an approximate aggregate is within the error that the manual states. Three of a thousand
// counts may miss theirs, so another seed can fail.
func estimates(name string, exact, estimate any) bool {
	want, _ := exact.(float64)
	got, _ := estimate.(float64)
	off := math.Abs(got/want - 1)
	return name == roughCount && want > 256 && off <= 0.05 || strings.HasPrefix(name, roughPercentile) && off <= 0.01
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
