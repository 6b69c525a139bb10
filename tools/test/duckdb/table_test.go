package duckdb

import (
	"bytes"
	"encoding/json"
	"flag"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var seed = flag.Uint64("seed", 1, "the seed of the table")

const tableRows = 2000

// column is one of the table, with its type in NSPL and in SQL. Run infers a type that is not given.
type column struct {
	name, ours, theirs string
	// required columns have no null.
	required bool
	draw     func(r *rand.Rand, row int) any
}

var columns = []column{
	{"id", "I64", "BIGINT", true, func(_ *rand.Rand, row int) any { return row }},
	// ts grows, with pauses of a few minutes now and then.
	{"ts", "DATETIME", "TIMESTAMPTZ", true, func(r *rand.Rand, row int) any {
		return time.Date(2026, 3, 1, 10, row/50*7, row%50*3+r.IntN(3), 0, time.UTC)
	}},
	{"k", "STRING", "VARCHAR", false, oneOf("ann", "bob", "cy", "dee", "eve")},
	{"n", "I64", "BIGINT", false, func(r *rand.Rand, _ int) any { return r.IntN(11) - 5 }},
	{"m", "I64", "BIGINT", false, func(r *rand.Rand, _ int) any { return r.IntN(4001) - 2000 }},
	{"x", "F64", "DOUBLE", false, func(r *rand.Rand, _ int) any { return float64(r.IntN(1601)-800) / 16 }},
	{"y", "F64", "DOUBLE", false, func(r *rand.Rand, _ int) any { return r.NormFloat64() * 100 }},
	{"b", "BOOL", "BOOLEAN", false, oneOf(true, false)},
	{"s", "STRING", "VARCHAR", false, oneOf("", "tea", "Teapot", "a,b,,c", "50%", "a_b", "Größe", "日本語", "order-17", "a b/c+d", "12", "-7", "1.5", "nan", "inf")},
	{"p", "STRING", "VARCHAR", false, oneOf("", "%", "t%", "%A%", "___", `%\%`, `a\_b`, "GRÖ%", "%,%,%", "_本_", "tea", ",")},
	// u and w are skewed: a few values of u are in most rows, and w has a long tail.
	{"u", "I64", "BIGINT", false, func(r *rand.Rand, _ int) any { return rand.NewZipf(r, 1.05, 1, 1e9).Uint64() }},
	{"w", "F64", "DOUBLE", false, func(r *rand.Rand, _ int) any { return math.Exp(2 * r.ExpFloat64()) }},
	// t lies anywhere in some decades, or within hours of the end of a month, a year or summer time.
	{"t", "DATETIME", "TIMESTAMPTZ", false, func(r *rand.Rand, _ int) any {
		near := []int64{1774746000, 1792890000, 1767225600, 1709251200, 1772323200, r.Int64N(2e9)}[r.IntN(6)]
		return time.Unix(near+r.Int64N(60*3600)-30*3600, r.Int64N(1000)*1e6).UTC()
	}},
	{"l", "", "BIGINT[]", false, func(r *rand.Rand, _ int) any { return r.Perm(8)[:r.IntN(6)] }},
}

func oneOf[T any](values ...T) func(*rand.Rand, int) any {
	return func(r *rand.Rand, _ int) any { return values[r.IntN(len(values))] }
}

// table is a file of JSON lines.
type table struct {
	path    string
	columns []column
	lines   [][]byte
}

// drawTable skips the test without DuckDB.
func drawTable(t *testing.T, columns []column, rows int) table {
	if os.Getenv("DUCKDB") == "" {
		t.Skip("make duckdb installs DuckDB and compares with it")
	}
	r, tb := rand.New(rand.NewPCG(*seed, 0)), table{path: filepath.Join(t.TempDir(), "table.jsonl"), columns: columns}
	for i := range rows {
		row := map[string]any{}
		for _, c := range columns {
			if row[c.name] = c.draw(r, i); !c.required && r.IntN(6) == 0 {
				row[c.name] = nil
			}
		}
		line, err := json.Marshal(row)
		require.NoError(t, err)
		tb.lines = append(tb.lines, line)
	}
	require.NoError(t, os.WriteFile(tb.path, append(bytes.Join(tb.lines, []byte("\n")), '\n'), 0o600))
	return tb
}
