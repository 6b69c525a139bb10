package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet/file"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
)

const byParquet way = "Parquet"

var (
	parquetRow      = row{name: "parquet", in: byHTTP, out: byParquet, perPost: 1000, records: 3_000_000, expect: kept, graph: "parquet.nspl"}
	kafkaParquetRow = row{name: "kafka-parquet", in: byKafka, out: byParquet, records: 2_000_000, expect: kept, graph: "kafka-parquet.nspl"}
)

var duckdbParquet = `-c "SET threads = 1; COPY (SELECT * REPLACE (upper(value) AS value) FROM ` + fmt.Sprintf(duckdbInput, "TIMESTAMP") +
	` WHERE contains(value, 'x')) TO '$OUT' (FORMAT parquet, COMPRESSION snappy)"`

// parquet measures a server that writes objects, and DuckDB, which has the same records as a file. It returns their table.
func (b *bench) parquet(r *row, chosen *regexp.Regexp, withPeer bool) string {
	if !chosen.MatchString(r.name) {
		return ""
	}
	d := b.dataset(b.records(r), false)
	defer d.close()
	var own, peer fileFigures
	for range b.runs {
		got := b.run(r, d, &product{"nervix", func(s *setting) *child {
			s.environment = append(s.environment, "NERVIX_SINK_FOLDERS="+s.out)
			return b.server(r, s, b.bin)
		}})
		if got.lost != 0 {
			fatal("%s: %d results are lost", r.name, got.lost)
		}
		own.cpu, own.peak = append(own.cpu, got.cpu), max(own.peak, got.rss)
		fmt.Fprintf(os.Stderr, "%-10s nervix %9.0f records/s, CPU s per M %.2f, others %.0f %%\n", r.name, got.rate, got.cpu, got.noise)
		if withPeer {
			out := filepath.Join(b.dir, "out.parquet")
			cpu, peak := b.runTool("duckdb", duckdbParquet, d.path, out)
			if rows := checkParquet(d, out); rows != int64(d.facts.kept) {
				fatal("%s: DuckDB has written %d rows", r.name, rows)
			}
			check(os.Remove(out))
			peer.cpu, peer.peak = append(peer.cpu, cpu.Seconds()/float64(d.facts.records)*1e6), max(peer.peak, float64(peak)/1e6)
		}
	}
	table := "| row | tool | CPU s per million | peak MB |\n| --- | --- | --: | --: |\n" +
		fmt.Sprintf("| %s | Nervix, from %s to files in a folder | %.2f | %.0f |\n", r.name, r.in, middle(own.cpu), own.peak)
	if withPeer {
		table += fmt.Sprintf("| | DuckDB, from a file to a file | %.2f | %.0f |\n", middle(peer.cpu), peer.peak)
	}
	return table + fmt.Sprintf("\n%s. Medians of %d runs of %d records.\n", machine(), b.runs, d.facts.records)
}

// watchFolder counts rows by the footers of the files. At the end it compares each row with its record.
func watchFolder(folder string, d *dataset) *sink {
	check(os.Mkdir(folder, 0o700))
	s, quit, done := &sink{}, make(chan struct{}), make(chan struct{})
	list := func() []string {
		names, err := filepath.Glob(filepath.Join(folder, "items", "*.parquet"))
		check(err)
		return names
	}
	go func() {
		defer close(done)
		for counted := map[string]bool{}; ; {
			select {
			case <-quit:
				return
			case <-time.After(pollKafka):
			}
			for _, name := range list() {
				if !counted[name] {
					reader, err := file.OpenParquetFile(name, false)
					check(err)
					s.count.Add(reader.NumRows())
					check(reader.Close())
					counted[name] = true
				}
			}
		}
	}()
	s.stop = func() {
		close(quit)
		<-done
		s.count.Store(checkParquet(d, list()...))
		check(os.RemoveAll(folder))
	}
	return s
}

// checkParquet fails unless every row is what the filter and the mapping make of its record, once. It returns their number.
func checkParquet(d *dataset, names ...string) (rows int64) {
	var batches []arrow.RecordBatch
	for _, name := range names {
		content, err := os.Open(name)
		check(err)
		table, err := pqarrow.ReadTable(context.Background(), content, nil, pqarrow.ArrowReadProperties{}, memory.DefaultAllocator)
		check(err)
		_ = content.Close() // it was only read
		for reader := array.NewTableReader(table, 0); reader.Next(); {
			reader.RecordBatch().Retain()
			batches = append(batches, reader.RecordBatch())
		}
		rows += table.NumRows()
	}
	checkBatches(batches, d)
	return rows
}
