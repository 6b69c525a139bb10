package main

import (
	"bytes"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// queries has each in NSPL, with its title in the first line, and in SQL. Both read the streams by their names.
//
//go:embed nexmark
var queries embed.FS

const nexmarkEvents = 250_000

// nexmark measures the chosen queries and returns their table. DuckDB is the judge as well as the peer.
func (b *bench) nexmark(chosen *regexp.Regexp, withPeer bool) string {
	paths, err := fs.Glob(queries, "nexmark/*.nspl")
	check(err)
	paths = slices.DeleteFunc(paths, func(path string) bool { return !chosen.MatchString(strings.TrimSuffix(path, ".nspl")) })
	if len(paths) == 0 || !withPeer {
		return ""
	}
	events := max(nexmarkEvents/b.scale, leastRecords)
	writeEvents(b.dir, events)
	table := "| row | work | results | CPU s per million | peak MB | DuckDB | share that `run` takes |\n| --- | --- | --: | --: | --: | --: | --: |\n"
	for _, path := range paths {
		name := strings.TrimSuffix(path, ".nspl")
		title, inputs := b.writeQuery(name)
		measure := func(of *fileFigures, program, arguments string) {
			cpu, peak := b.runTool(program, arguments, "", "")
			of.cpu, of.peak = append(of.cpu, cpu.Seconds()/float64(events)*1e6), max(of.peak, float64(peak)/1e6)
		}
		var own, peer fileFigures
		for range b.runs {
			measure(&own, runTool, "run query.nspl --threads 1 --out result=got.json"+inputs)
			measure(&peer, "duckdb", "-bail -f query.sql")
		}
		got, want := sortedRows(filepath.Join(b.dir, "got.json")), sortedRows(filepath.Join(b.dir, "want.json"))
		if len(want) == 0 || !slices.Equal(got, want) {
			fatal("%s: %d results instead of the %d of DuckDB, or other ones", name, len(got), len(want))
		}
		line := fmt.Sprintf("| %s | %s | %d | %.2f | %.0f | %.2f | %.2f |\n", name, title, len(got), middle(own.cpu), own.peak, middle(peer.cpu), middle(own.cpu)/middle(peer.cpu))
		fmt.Fprint(os.Stderr, line)
		table += line
	}
	return table + fmt.Sprintf("\n%s. Medians of %d runs of %d events.\n", machine(), b.runs, events)
}

var sqlColumns = strings.NewReplacer(" I64", ": 'BIGINT'", " STRING", ": 'VARCHAR'", " DATETIME", ": 'TIMESTAMP'")

// writeQuery writes both scripts of a query, with the streams that it reads. inputs are the flags for those.
func (b *bench) writeQuery(name string) (title, inputs string) {
	steps, err := queries.ReadFile(name + ".nspl")
	check(err)
	selection, err := queries.ReadFile(name + ".sql")
	check(err)
	graph, views := "CREATE DOMAIN nexmark;\n", "SET threads = 1;\n"
	for _, s := range streams {
		if regexp.MustCompile(`(FROM|WITH) ` + s.name + `\b`).Match(steps) {
			graph += fmt.Sprintf("CREATE INGESTOR %s FROM ENDPOINT '/%[1]s' MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s\n"+
				"  DECODE JSON (%s) TIMESTAMP AT ts INTO %[1]s;\n", s.name, s.fields)
			views += fmt.Sprintf("CREATE VIEW %s AS FROM read_json('%[1]s.jsonl', format = 'newline_delimited', columns = {%s});\n", s.name, sqlColumns.Replace(s.fields))
			inputs += fmt.Sprintf(" --in %s=%[1]s.jsonl", s.name)
		}
	}
	check(os.WriteFile(filepath.Join(b.dir, "query.nspl"), append([]byte(graph), steps...), 0o600))
	check(os.WriteFile(filepath.Join(b.dir, "query.sql"), fmt.Appendf(nil, "%sCOPY (%s) TO 'want.json';\n", views, selection), 0o600))
	title, _, _ = strings.Cut(strings.TrimPrefix(string(steps), "// "), "\n")
	return title, inputs
}

// sortedRows reads JSON lines into a form in which neither order nor the spelling of times and numbers matters.
func sortedRows(path string) (rows []string) {
	content, err := os.ReadFile(path)
	check(err)
	for line := range bytes.Lines(content) {
		var row map[string]any
		check(json.Unmarshal(line, &row))
		for name, value := range row {
			switch value := value.(type) {
			case float64:
				row[name] = fmt.Sprintf("%.13g", value)
			case string:
				if at, err := time.Parse(time.DateTime, strings.TrimSuffix(strings.Replace(value, "T", " ", 1), "+00:00")); err == nil {
					row[name] = at.UnixNano()
				}
			}
		}
		rows = append(rows, fmt.Sprint(row))
	}
	slices.Sort(rows)
	return rows
}
