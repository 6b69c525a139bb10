package main

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"
)

// fileRow is a piece of work from one file to another, for nervix-cli run and the tools that people use for it.
// Commands read $IN and write $OUT.
type fileRow struct {
	name, work string
	// from and to are the extensions of the files.
	from, to string
	// goal is the share of DuckDB's CPU time that run aims at.
	goal     float64
	commands map[string]string
	// right judges a result.
	right func(in, got []fileRecord) error
}

const (
	fileRecords = 1_000_000
	// mostMemory is what run may take, in MB. With Parquet it also holds pages and a row group.
	mostMemory, mostWithParquet = 150, 220
	runTool                     = "nervix-cli"
	// threaded names the figures of run with a thread for each core.
	threaded = "threads"
)

// fileTools are the programs with the share of their CPU time that run aims at; 0 is that of the row.
var fileTools = []struct {
	program, name string
	goal          float64
}{{runTool, "`nervix-cli run`", 1}, {threaded, "the same on all cores", 1}, {"duckdb", "DuckDB", 0}, {"mlr", "Miller", 0.1}, {"jq", "jq", 0.1}}

// duckdbInput names the columns, so that DuckDB spends nothing on finding them. One thread costs it the least CPU.
const duckdbInput = `read_json('$IN', format = 'newline_delimited', columns = {id: 'BIGINT', value: 'VARCHAR', tenant: 'VARCHAR', amount: 'DOUBLE', ts: '%s'})`

var fileRows = []fileRow{
	{
		name: "f1", work: "`contains` filter, `upper`, write JSON", right: rightRewriting, from: ".ndjson", to: ".json", goal: 0.5,
		commands: map[string]string{
			runTool: `run --threads 1 "$IN" --where "contains(value, 'x')" --set 'value = upper(value)' >"$OUT"`,
			"duckdb": `-c "SET threads = 1; COPY (SELECT * REPLACE (upper(value) AS value) FROM ` + fmt.Sprintf(duckdbInput, "VARCHAR") +
				` WHERE contains(value, 'x')) TO '$OUT' (FORMAT json)"`,
			"mlr": `--ijsonl --ojsonl filter 'contains($value, "x")' then put '$value = toupper($value)' "$IN" >"$OUT"`,
			"jq":  `-c 'select(.value | contains("x")) | .value |= ascii_upcase' "$IN" >"$OUT"`,
		},
	},
	{
		name: "f2", work: "count, sum and max in windows of 1 s, 1,000 tenants", right: rightWindows, from: ".ndjson", to: ".json", goal: 0.9,
		commands: map[string]string{
			runTool: `run --threads 1 "$IN" --window 1s --lateness 0s --by tenant --set 'n = count(*), total = sum(amount), top = max(amount)' >"$OUT"`,
			"duckdb": `-c "SET threads = 1; COPY (SELECT date_trunc('second', ts) AS window_start, tenant, count(*) AS n, sum(amount) AS total, max(amount) AS top FROM ` +
				fmt.Sprintf(duckdbInput, "TIMESTAMP") + ` GROUP BY ALL) TO '$OUT' (FORMAT json)"`,
			"mlr": `--ijsonl --ojsonl put '$window_start = substr($ts, 0, 18)' then stats1 -a count,sum,max -f amount -g window_start,tenant ` +
				`then rename amount_count,n,amount_sum,total,amount_max,top "$IN" >"$OUT"`,
			"jq": `-nc 'foreach (inputs, null) as $r ({}; ($r.ts[0:19]) as $w | if $w != .w then {w: $w, done: .open} else .done = null end | ` +
				`if $r then .open[$r.tenant] |= {window_start: $w, tenant: $r.tenant, n: (.n + 1), total: (.total + $r.amount), top: ([.top, $r.amount] | max)} else . end; ` +
				`.done // empty | .[])' "$IN" >"$OUT"`,
		},
	},
	rewritingRow("csv-filter", ".csv", duckdbCSV, 1.2),
	totalsRow("csv-totals", ".csv", duckdbCSV, 1),
	rewritingRow("pq-filter", ".parquet", "'$IN'", 2),
	totalsRow("pq-totals", ".parquet", "'$IN'", 1.2),
}

const duckdbCSV = `read_csv('$IN', auto_detect = false, header = true, columns = {id: 'BIGINT', value: 'VARCHAR', tenant: 'VARCHAR', amount: 'DOUBLE', ts: 'VARCHAR'})`

func rewritingRow(name, format, table string, goal float64) fileRow {
	return fileRow{
		name: name, work: "`contains` filter, `upper`, write the same format", right: rightRewriting, from: format, to: format, goal: goal,
		commands: map[string]string{
			runTool:  `run --threads 1 "$IN" --where "contains(value, 'x')" --set 'value = upper(value)' --csv-formulas --out "$OUT"`,
			"duckdb": `-c "SET threads = 1; COPY (SELECT * REPLACE (upper(value) AS value) FROM ` + table + ` WHERE contains(value, 'x')) TO '$OUT'"`,
		},
	}
}

func totalsRow(name, format, table string, goal float64) fileRow {
	return fileRow{
		name: name, work: "count, sum and max of three columns, 1,000 tenants", right: rightTotals, from: format, to: ".json", goal: goal,
		commands: map[string]string{
			runTool:  `run --threads 1 "$IN" --by tenant --set 'n = count(*), total = sum(amount), top = max(id)' --out "$OUT"`,
			"duckdb": `-c "SET threads = 1; COPY (SELECT tenant, count(*) AS n, sum(amount) AS total, max(id) AS top FROM ` + table + ` GROUP BY ALL) TO '$OUT'"`,
		},
	}
}

// fileRecord is a record of the input or of a result.
type fileRecord struct {
	ID                int64
	Value, Tenant, TS string
	Amount            float64
	Start             string `json:"window_start"`
	N                 int
	Total, Top        float64
}

func rightRewriting(in, got []fileRecord) error {
	var want []fileRecord
	for _, record := range in {
		if strings.Contains(record.Value, "x") {
			record.Value = strings.ToUpper(record.Value)
			want = append(want, record)
		}
	}
	if !slices.Equal(want, got) {
		return fmt.Errorf("%d records instead of %d, or other ones", len(got), len(want))
	}
	return nil
}

func rightTotals(in, got []fileRecord) error {
	want := map[string]fileRecord{}
	for _, record := range in {
		before := want[record.Tenant]
		want[record.Tenant] = fileRecord{N: before.N + 1, Total: before.Total + record.Amount, Top: max(before.Top, float64(record.ID))}
	}
	return sameGroups(want, got)
}

// second is the length of a time up to its fraction.
const second = len("2026-01-01T00:00:00")

func rightWindows(in, got []fileRecord) error {
	want := map[string]fileRecord{}
	for _, record := range in {
		key := record.TS[:second] + record.Tenant
		before := want[key]
		want[key] = fileRecord{N: before.N + 1, Total: before.Total + record.Amount, Top: max(before.Top, record.Amount)}
	}
	return sameGroups(want, got)
}

// sameGroups compares results with those that are wanted, by the start of their window and their tenant.
func sameGroups(want map[string]fileRecord, got []fileRecord) error {
	for _, window := range got {
		key := strings.Replace(window.Start[:min(second, len(window.Start))], " ", "T", 1) + window.Tenant
		if wanted, open := want[key]; !open || wanted.N != window.N || wanted.Top != window.Top || math.Abs(wanted.Total-window.Total) > 1e-6 {
			return fmt.Errorf("the window %s is wrong, or came twice", key)
		}
		delete(want, key)
	}
	if len(want) > 0 {
		return fmt.Errorf("%d windows are missing, such as %s", len(want), slices.Min(slices.Collect(maps.Keys(want))))
	}
	return nil
}

// fileFigures are the runs of one tool in one row.
type fileFigures struct {
	cpu, elapsed []float64 // seconds for a million records
	peak         float64   // MB
}

// files measures the chosen rows between files and returns their table.
func (b *bench) files(chosen *regexp.Regexp, withPeers bool) string {
	table := ""
	for _, r := range fileRows {
		if !chosen.MatchString(r.name) {
			continue
		}
		if table == "" {
			table = "| row | work | tool | CPU s per million | elapsed s | peak MB | share that `run` takes | wanted |\n| --- | --- | --- | --: | --: | --: | --: | --: |\n"
		}
		figures, label := b.measureFiles(&r, withPeers), r.name+" | "+r.work
		own := figures[runTool]
		for _, tool := range fileTools {
			if of := figures[tool.program]; of != nil {
				ratio := fmt.Sprintf("%.3f | %.1f", middle(own.cpu)/middle(of.cpu), cmp.Or(tool.goal, r.goal))
				if of == own || tool.program == threaded {
					ratio = "| "
				}
				table, label = table+fmt.Sprintf("| %s | %s | %.2f | %.2f | %.0f | %s |\n", label, tool.name, middle(of.cpu), middle(of.elapsed), of.peak, ratio), "| "
			}
		}
		most := mostMemory
		if r.from == ".parquet" {
			most = mostWithParquet
		}
		if own.peak >= float64(most) {
			fatal("%s: run took %.0f MB, and may take %d", r.name, own.peak, most)
		}
	}
	if table != "" {
		table += fmt.Sprintf("\n%s. Medians of %d runs.\n", machine(), b.runs)
	}
	return table
}

func middle(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

// measureFiles lets the tools take turns, and checks the first result of each in full.
func (b *bench) measureFiles(r *fileRow, withPeers bool) map[string]*fileFigures {
	d := b.dataset(max(fileRecords/b.scale, leastRecords), false)
	defer d.close()
	in, path := readRecords(d.path), strings.TrimSuffix(d.path, ".ndjson")+r.from
	if _, err := os.Stat(path); err != nil {
		writeTable(path, in)
	}
	figures, out := map[string]*fileFigures{}, filepath.Join(b.dir, "out"+r.to)
	for turn := range b.runs {
		for _, tool := range fileTools {
			program, command := tool.program, r.commands[tool.program]
			if program == threaded {
				program, command = runTool, strings.Replace(r.commands[runTool], "--threads 1", fmt.Sprint("--threads ", runtime.NumCPU()), 1)
			}
			if program != runTool && !withPeers || command == "" {
				continue
			}
			began := time.Now()
			cpu, peak := b.runTool(program, command, path, out)
			of := cmp.Or(figures[tool.program], &fileFigures{})
			of.elapsed = append(of.elapsed, time.Since(began).Seconds()/float64(len(in))*1e6)
			of.cpu, of.peak, figures[tool.program] = append(of.cpu, cpu.Seconds()/float64(len(in))*1e6), max(of.peak, float64(peak)/1e6), of
			fmt.Fprintf(os.Stderr, "%-10s %-10s CPU s per M %.2f, peak %.0f MB\n", r.name, tool.program, of.cpu[turn], float64(peak)/1e6)
			if turn == 0 {
				if err := r.right(in, readRecords(out)); err != nil {
					fatal("%s: %s: %v", r.name, tool.program, err)
				}
			}
			check(os.Remove(out))
		}
	}
	return figures
}

// runTool runs a program of the benchmark's folder, or of PATH, to its end.
func (b *bench) runTool(program, arguments, in, out string) (cpu time.Duration, peak int64) {
	path, err := exec.LookPath(program)
	for _, own := range []string{filepath.Join(b.bin, program), filepath.Join(b.bin, "tools", "bin", program), filepath.Join(b.bin, "flink", "bin", program)} {
		if _, missing := os.Stat(own); missing == nil {
			path, err = own, nil
		}
	}
	if err != nil {
		fatal("%s is missing: install it, or micromamba, with which make bench gets it; -alone measures no peer", program)
	}
	process := b.start(program, []string{"IN=" + in, "OUT=" + out}, "sh", "-c", `exec "$0" `+arguments, path)
	for ; process.running(); time.Sleep(poll) {
		peak = max(peak, process.peak())
	}
	if process.err != nil {
		log, _ := os.ReadFile(process.log)
		fatal("%s: %v: %s", program, process.err, log)
	}
	return process.cpu(), peak
}
