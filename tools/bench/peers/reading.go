package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// mostForReading is the CPU time that a server aims at, as a multiple of that of run.
const mostForReading = 1.5

// reading gives one file to a server and to run, which both do the work of w1a. It returns their table.
func (b *bench) reading(chosen *regexp.Regexp) (table string) {
	for _, format := range []string{"", "csv", "parquet"} {
		r := &row{name: "read-" + cmp.Or(format, "json"), in: byFile, out: byFile, format: format, records: 2 * fileRecords, expect: kept, graph: "files.nspl"}
		if !chosen.MatchString(r.name) {
			continue
		}
		d := b.dataset(b.records(r), false)
		path, out := strings.TrimSuffix(d.path, "ndjson")+cmp.Or(format, "ndjson"), filepath.Join(b.dir, "out.json")
		if _, err := os.Stat(path); err != nil {
			writeTable(path, readRecords(d.path))
		}
		var server, run fileFigures
		for range b.runs {
			got := b.run(r, d, b.nervix(r, "nervix", b.bin))
			cpu, peak := b.runTool(runTool, fileRows[0].commands[runTool], path, out)
			lines, err := os.ReadFile(out)
			check(err)
			var counted sink
			if counted.take(lines, nil); got.lost != 0 || counted.count.Load() != int64(d.facts.kept) {
				fatal("%s: the server has lost %d results, and run has given %d of %d", r.name, got.lost, counted.count.Load(), d.facts.kept)
			}
			check(os.Remove(out))
			server.cpu, server.peak = append(server.cpu, got.cpu), max(server.peak, got.rss)
			run.cpu, run.peak = append(run.cpu, cpu.Seconds()/float64(d.facts.records)*1e6), max(run.peak, float64(peak)/1e6)
		}
		d.close()
		table = cmp.Or(table, "| row | CPU s per million: server | `run` | ratio | at most | peak MB: server | `run` |\n| --- | --: | --: | --: | --: | --: | --: |\n")
		table += fmt.Sprintf("| %s | %.2f | %.2f | **%.2f** | %.1f | %.0f | %.0f |\n",
			r.name, middle(server.cpu), middle(run.cpu), middle(server.cpu)/middle(run.cpu), mostForReading, server.peak, run.peak)
	}
	if table != "" {
		table += fmt.Sprintf("\n%s. Medians of %d runs.\n", machine(), b.runs)
	}
	return table
}
