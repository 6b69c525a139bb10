package main

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/compress"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
)

const (
	timeLayout = "2006-01-02T15:04:05.000Z"
	// groupRows is the size of a row group that DuckDB writes.
	groupRows = 122_880
)

// writeTable writes records as CSV or Parquet, without a tool that is measured.
func writeTable(path string, records []fileRecord) {
	var content bytes.Buffer
	if filepath.Ext(path) == ".csv" {
		content.WriteString("id,value,tenant,amount,ts\n")
		for _, r := range records {
			fmt.Fprintf(&content, "%d,%s,%s,%v,%s\n", r.ID, r.Value, r.Tenant, r.Amount, r.TS)
		}
	} else {
		batch := batchOf(records)
		properties := parquet.NewWriterProperties(parquet.WithCompression(compress.Codecs.Snappy), parquet.WithDictionaryDefault(false), parquet.WithDictionaryFor("tenant", true))
		check(pqarrow.WriteTable(array.NewTableFromRecords(batch.Schema(), []arrow.RecordBatch{batch}), &content, groupRows, properties, pqarrow.DefaultWriterProps()))
	}
	check(os.WriteFile(path, content.Bytes(), 0o600))
}

func batchOf(records []fileRecord) arrow.RecordBatch {
	rows := array.NewRecordBuilder(memory.DefaultAllocator, arrow.NewSchema([]arrow.Field{
		{Name: "id", Type: arrow.PrimitiveTypes.Int64, Nullable: true},
		{Name: "value", Type: arrow.BinaryTypes.String, Nullable: true},
		{Name: "tenant", Type: arrow.BinaryTypes.String, Nullable: true},
		{Name: "amount", Type: arrow.PrimitiveTypes.Float64, Nullable: true},
		{Name: "ts", Type: &arrow.TimestampType{Unit: arrow.Microsecond}, Nullable: true},
	}, nil))
	for _, r := range records {
		at, err := time.Parse(timeLayout, r.TS)
		check(err)
		rows.Field(0).(*array.Int64Builder).Append(r.ID)
		rows.Field(1).(*array.StringBuilder).Append(r.Value)
		rows.Field(2).(*array.StringBuilder).Append(r.Tenant)
		rows.Field(3).(*array.Float64Builder).Append(r.Amount)
		rows.Field(4).(*array.TimestampBuilder).AppendTime(at)
	}
	return rows.NewRecordBatch()
}

// readRecords reads JSON lines, or a table with the columns of the input.
func readRecords(path string) (records []fileRecord) {
	content, err := os.ReadFile(path)
	check(err)
	switch filepath.Ext(path) {
	case ".csv":
		rows, err := csv.NewReader(bytes.NewReader(content)).ReadAll()
		check(err)
		for _, cells := range rows[1:] {
			records = append(records, recordOf(cells...))
		}
	case ".parquet":
		table, err := pqarrow.ReadTable(context.Background(), bytes.NewReader(content), nil, pqarrow.ArrowReadProperties{}, memory.DefaultAllocator)
		check(err)
		for reader := array.NewTableReader(table, 0); reader.Next(); {
			c := reader.RecordBatch().Columns()
			for row, at := range c[4].(*array.Timestamp).Values() {
				records = append(records, recordOf(c[0].ValueStr(row), c[1].ValueStr(row), c[2].ValueStr(row), c[3].ValueStr(row), at.ToTime(arrow.Microsecond).Format(timeLayout)))
			}
		}
	default:
		for line := range bytes.Lines(content) {
			records = append(records, fileRecord{})
			check(json.Unmarshal(line, &records[len(records)-1]))
		}
	}
	return records
}

func recordOf(cells ...string) fileRecord {
	id, err := strconv.ParseInt(cells[0], 10, 64)
	check(err)
	amount, err := strconv.ParseFloat(cells[3], 64)
	check(err)
	return fileRecord{ID: id, Value: cells[1], Tenant: cells[2], Amount: amount, TS: cells[4]}
}
