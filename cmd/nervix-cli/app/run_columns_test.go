package app

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/compress"
	"github.com/apache/arrow-go/v18/parquet/file"
	"github.com/apache/arrow-go/v18/parquet/schema"
	"github.com/stretchr/testify/require"
)

func TestThreadsChangeNoOutput(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	table, lines := []byte("ts,k,v,pad\n"), []byte(nil)
	odd := map[int]string{4500: `"x"`, 9000: "9007199254740993", 9500: "1.10", 13000: "0", 13500: "1,2"}
	for i := range 14_000 {
		at, key, value := fmt.Sprintf("2026-03-01T10:%02d:%02dZ", i/600, i/10%60), random.IntN(50), fmt.Sprint(random.IntN(9), ".5")
		if text, is := odd[i]; is {
			value = text
		}
		table, lines = fmt.Appendf(table, "%s,%d,%s,p%040d\n", at, key, value, i), fmt.Appendf(lines, `{"ts":%q,"k":%d,"v":%s,"pad":"p%040d"}`+"\n", at, key, value, i)
	}
	d := newDesk(t, map[string]string{"a.csv": string(table), "b.csv": string(table), "a.json": string(lines), "p=1/a.json": string(lines)})
	d.ends(1, "", "run", "a.csv", "--out", "a.parquet")
	for _, command := range []string{
		"a.json --set w=1.0/v",
		"p=1/a.json --where v>2 --out-format csv",
		"a.csv --where v>2 --out-format parquet",
		"a.parquet --set w=1/(k-7) --out-format arrow",
		"a.csv b.csv a.json a.parquet --window 1m --by k --set s=sum(v)",
	} {
		out, errs := d.ends(1, "", strings.Fields("run --threads 1 "+command)...)
		threaded, told := d.ends(1, "", strings.Fields("run --threads 3 "+command)...)
		require.NotEmpty(t, out, command)
		require.Zero(t, strings.Compare(out, threaded), command)
		require.Equal(t, errs, told, command)
	}
	d.ends(2, "", "run", "a.csv", "--threads", "0")
	var errs strings.Builder
	require.Equal(t, 2, Run(t.Context(), offline(flags("run", "a.json", "--threads", "2"), nil, closedFile{}, &errs)))
	require.Contains(t, errs.String(), "write_failed")
}

type closedFile struct{}

func (closedFile) Write([]byte) (int, error) { return 0, os.ErrClosed }

// batch runs a command that writes one.
func (d desk) batch(arguments ...string) arrow.RecordBatch {
	out, _ := d.ends(0, "", append(flags("run", "--out-format", "arrow"), arguments...)...)
	reader, err := ipc.NewReader(strings.NewReader(out))
	require.NoError(d, err)
	batch, err := reader.Read()
	require.NoError(d, err)
	return batch
}

func TestColumnsKeepTypesThatNSPLLacks(t *testing.T) {
	integer := arrow.PrimitiveTypes.Int64
	place := arrow.StructOf(arrow.Field{Name: "x", Type: integer, Nullable: true}, arrow.Field{Name: "on", Type: arrow.FixedWidthTypes.Boolean, Nullable: true})
	columns := []typedColumn{
		{"id", integer, "[1,2,3,4]"},
		{"price", &arrow.Decimal128Type{Precision: 10, Scale: 2}, `["0.10","7.50","8.00","9.99"]`},
		{"exact", &arrow.Decimal128Type{Precision: 38, Scale: 2}, `["1.00",null,"-123456789012345678901234.56","2.00"]`},
		{"day", arrow.FixedWidthTypes.Date32, `["2026-03-01","9999-12-31",null,"1970-01-01"]`},
		{"local", &arrow.TimestampType{Unit: arrow.Millisecond}, "[1,2,null,4]"},
		{"place", place, `[{"x":1,"on":true},{"x":null,"on":false},null,{"x":4,"on":true}]`},
		{"list", arrow.ListOf(integer), "[[1],[2,null],null,[]]"},
		{"tags", arrow.MapOf(arrow.BinaryTypes.String, place), `[[],[{"key":"a","value":{"x":1}},{"key":"b","value":null}],null,[]]`},
		{"raw", arrow.BinaryTypes.Binary, `["eA==","/wA=",null,""]`},
	}
	d := newDesk(t, nil)
	writeTyped(t, "a", columns...)
	for _, where := range []string{"id > 1", "price > 5", "coalesce(place.x, 2) > 1"} {
		d.gives("", "", "a.parquet", "--where", where, "--out", "x.parquet")
		for _, batch := range []arrow.RecordBatch{d.batch("x.parquet"), d.batch("a.arrow", "--where", where)} {
			require.Len(t, batch.Columns(), len(columns))
			for i, c := range columns {
				want, _, err := array.FromJSON(memory.DefaultAllocator, c.of, strings.NewReader(c.values))
				require.NoError(t, err)
				require.Equal(t, c.name, batch.ColumnName(i))
				require.True(t, array.Equal(array.NewSlice(want, 1, 4), batch.Column(i)), "%s: %s is %s %v", where, c.name, batch.Column(i).DataType(), batch.Column(i))
			}
		}
	}
	types := func(arguments ...string) (names string) {
		for _, column := range d.batch(arguments...).Columns() {
			names += column.DataType().Name() + " "
		}
		return names
	}
	require.Equal(t, "date32 float64 utf8 ", types("a.parquet", "--set", "price = price * 2, raw = 'x'", "--fields", "day,price,raw"))
	require.Equal(t, "utf8 ", types("a.parquet", "--type", "price=STRING", "--fields", "price"))
	writeTyped(t, "b", typedColumn{"price", arrow.PrimitiveTypes.Float64, "[1]"})
	require.Equal(t, "float64 struct date32 ", types("a.parquet", "b.arrow", "--fields", "price,place,day"))
}

func TestACopyKeepsNaN(t *testing.T) {
	d := newDesk(t, nil)
	writeTyped(t, "a", typedColumn{"x", arrow.PrimitiveTypes.Float64, `["NaN",null,1.5,-1]`}, typedColumn{"y", arrow.PrimitiveTypes.Float32, `[null,"NaN",2,3]`})
	d.gives("", "", "a.parquet", "--where", "coalesce(x, 1) > 0", "--out", "b.parquet")
	copied := d.batch("b.parquet")
	require.Equal(t, "[NaN (null) 1.5]", copied.Column(0).(*array.Float64).String())
	require.Equal(t, "[(null) NaN 2]", copied.Column(1).(*array.Float32).String())
}

func TestASumThatOverflowsItsColumnShowsTheWayOut(t *testing.T) {
	d := newDesk(t, nil)
	writeTyped(t, "a", typedColumn{"x", arrow.PrimitiveTypes.Int16, "[30000,30000,20000,20000]"})
	_, errs := d.ends(1, "", "run", "a.parquet", "--by", "x", "--set", "s = sum(x)")
	require.Equal(t, 1, strings.Count(errs, "sum(x AS I64)"), errs)
	d.gives(`{"s":100000}`, "", "a.parquet", "--set", "s = sum(x AS I64)")
}

func TestParquetOfOlderAndNewerWriters(t *testing.T) {
	d, as, is := newDesk(t, nil), schema.ConvertedTypes, parquet.Repetitions
	group := func(name string, repetition parquet.Repetition, of schema.ConvertedType, fields ...schema.Node) *schema.GroupNode {
		return schema.MustGroup(schema.NewGroupNodeConverted(name, repetition, fields, of, -1))
	}
	// written gives each leaf the values from 1 on, one for each level of repetition.
	written := func(field schema.Node, repetitions ...int16) string {
		var to bytes.Buffer
		writer := file.NewParquetWriter(&to, group("row", is.Required, as.None, field))
		rows, err := writer.AppendRowGroupChecked()
		require.NoError(t, err)
		for range rows.NumColumns() {
			column, err := rows.NextColumn()
			require.NoError(t, err)
			level, count := column.Descr().MaxDefinitionLevel(), len(repetitions)
			_, err = column.(*file.Int32ColumnChunkWriter).WriteBatch([]int32{1, 2, 3}[:count], []int16{level, level, level}[:count], repetitions)
			require.NoError(t, err)
		}
		require.NoError(t, writer.Close())
		return to.String()
	}
	d.gives(`{"a":[[1,2],[3]]}`, written(group("a", is.Required, as.List, group("array", is.Repeated, as.List, schema.NewInt32Node("array", is.Repeated, -1))), 0, 2, 1))
	pairs := group("key_value", is.Repeated, as.MapKeyValue, schema.NewInt32Node("key", is.Optional, -1), schema.NewInt32Node("value", is.Optional, -1))
	d.gives(`{"m":[{"key":1,"value":1},{"key":2,"value":2}]}`, written(group("m", is.Optional, as.Map, pairs), 0, 1))

	// In the footer, the type with the number 11 becomes 9, which Parquet does not use.
	known := written(schema.Must(schema.NewPrimitiveNodeLogical("later", is.Optional, schema.NullLogicalType{}, parquet.Types.Int32, -1, -1)), 0)
	d.gives(`{"later":1}`, strings.Replace(known, "later\x6c\xbc", "later\x6c\x9c", 1))

	snappy, err := compress.GetCodec(compress.Codecs.Snappy)
	require.NoError(t, err)
	_, err = compress.Decode(snappy, nil, nil)
	require.NoError(t, err, "a page of only nulls")
}

func TestListsOfEveryLayoutMayHoldNulls(t *testing.T) {
	d, item := newDesk(t, nil), arrow.PrimitiveTypes.Int32
	words := &arrow.DictionaryType{IndexType: arrow.PrimitiveTypes.Int8, ValueType: item}
	for _, of := range []arrow.DataType{arrow.LargeListOf(item), arrow.ListViewOf(item), arrow.ListOf(words)} {
		lists, _, err := array.FromJSON(memory.DefaultAllocator, of, strings.NewReader("[[1,null]]"))
		require.NoError(t, err)
		d.gives(`{"l":[1,null]}`, streamOf(t, lists))
		d.gives(`{"l":[1,null]}`, streamOf(t, dictionaryOf(t, lists)))
	}
}

func TestListsOfAFixedSizeWithNullsGoToParquet(t *testing.T) {
	d := newDesk(t, nil)
	lists, _, err := array.FromJSON(memory.DefaultAllocator, arrow.FixedSizeListOf(1, arrow.PrimitiveTypes.Int32), strings.NewReader("[[1],null,[2]]"))
	require.NoError(t, err)
	d.gives("", streamOf(t, lists), "--out", "x.parquet")
	d.gives(`{"l":[1]} {} {"l":[2]}`, "", "x.parquet")
}

func streamOf(t *testing.T, column arrow.Array) string {
	var stream strings.Builder
	writer, fields := ipc.NewWriter(&stream), []arrow.Field{{Name: "l", Type: column.DataType(), Nullable: true}}
	require.NoError(t, writer.Write(array.NewRecordBatch(arrow.NewSchema(fields, nil), []arrow.Array{column}, int64(column.Len()))))
	require.NoError(t, writer.Close())
	return stream.String()
}

func dictionaryOf(t *testing.T, value arrow.Array) arrow.Array {
	index, _, err := array.FromJSON(memory.DefaultAllocator, arrow.PrimitiveTypes.Int8, strings.NewReader("[0]"))
	require.NoError(t, err)
	return array.NewDictionaryArray(&arrow.DictionaryType{IndexType: index.DataType(), ValueType: value.DataType()}, index, value)
}

func TestAFailedOutputLeavesTheEarlierFilesOfTheOthers(t *testing.T) {
	const graph = `CREATE INGESTOR numbers FROM ENDPOINT '/numbers' DECODE JSON (n I64) INTO numbers;
CREATE JUNCTION copy FROM numbers INTO copies;`
	newDesk(t, map[string]string{"two.nspl": graph, "a.json": strings.Repeat(`{"n":1}`+"\n", 100), "kept.json": "earlier"})
	for _, more := range []string{"--threads 1", "--threads 2", "--threads 1 --out-format parquet"} {
		var errs strings.Builder
		command := strings.Fields("run two.nspl a.json --out numbers=kept.json --out copies=- " + more)
		require.Equal(t, 2, Run(t.Context(), offline(command, nil, closedFile{}, &errs)))
		require.Contains(t, errs.String(), "write_failed")
		kept, err := os.ReadFile("kept.json")
		require.NoError(t, err)
		require.Equal(t, "earlier", string(kept), more)
	}
}

func TestATextThatBeginsWithNULComesBackFromCSV(t *testing.T) {
	const record = `{"s":"\u0000a","i":1}`
	d := newDesk(t, nil)
	d.ends(0, record, "run", "--out", "a.csv")
	d.gives(record, "", "a.csv")
}
