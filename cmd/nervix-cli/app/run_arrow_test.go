package app

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/file"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
	"github.com/apache/arrow-go/v18/parquet/schema"
	"github.com/stretchr/testify/require"

	"nervix/runtime/columnar/arrowipc"
)

// typedColumn has its values as a list of JSON.
type typedColumn struct {
	name   string
	of     arrow.DataType
	values string
}

// writeTyped writes NAME.parquet and NAME.arrow.
func writeTyped(t *testing.T, name string, columns ...typedColumn) {
	var fields []arrow.Field
	var arrays []arrow.Array
	for _, c := range columns {
		values, _, err := array.FromJSON(memory.DefaultAllocator, c.of, strings.NewReader(c.values))
		require.NoError(t, err)
		fields, arrays = append(fields, arrow.Field{Name: c.name, Type: c.of, Nullable: true}), append(arrays, values)
	}
	writeBatch(t, name, array.NewRecordBatch(arrow.NewSchema(fields, nil), arrays, int64(arrays[0].Len())))
}

func writeBatch(t *testing.T, name string, batch arrow.RecordBatch) {
	file, err := os.Create(name + ".parquet")
	require.NoError(t, err)
	writer, err := pqarrow.NewFileWriter(batch.Schema(), file, nil, pqarrow.DefaultWriterProps())
	require.NoError(t, err)
	require.NoError(t, errors.Join(writer.Write(batch), writer.Close()))
	file, err = os.Create(name + ".arrow")
	require.NoError(t, err)
	stream := ipc.NewWriter(file, ipc.WithSchema(batch.Schema()))
	require.NoError(t, errors.Join(stream.Write(batch), stream.Close(), file.Close()))
}

func TestFloatsOfAnotherFileRoundNoIntegerInSilence(t *testing.T) {
	const id = "1234567890123456789"
	d := newDesk(t, map[string]string{"f.csv": "id\n5.5\n", "f.json": `{"id":5.5}`, "late.csv": "id\n1\n" + id + "\n"})
	writeTyped(t, "big", typedColumn{"id", arrow.PrimitiveTypes.Int64, "[" + id + "]"})
	writeTyped(t, "small", typedColumn{"id", arrow.PrimitiveTypes.Int64, "[-1]"})
	writeTyped(t, "late", typedColumn{"id", arrow.PrimitiveTypes.Int64, "[" + strings.Repeat("1,", 20_000) + id + "]"})
	writeTyped(t, "f", typedColumn{"id", arrow.PrimitiveTypes.Float64, "[5.5]"})
	for _, other := range []string{"f.parquet", "f.arrow", "f.csv", "f.json"} {
		for _, files := range [][]string{{"big.parquet", other}, {other, "big.arrow"}} {
			out, _ := d.ends(0, "", "run", files[0], files[1], "--out-format", "csv")
			require.ElementsMatch(t, []string{"id", id, "5.5"}, strings.Fields(out), files)
			_, errs := d.ends(0, "", "run", files[0], files[1], "--out", "x.parquet")
			require.Contains(t, errs, "'id'", files)
			out, _ = d.ends(0, "", "run", "x.parquet")
			require.Contains(t, out, `"`+id+`"`, files)
			_, errs = d.ends(0, "", "run", files[0], files[1], "--where", "id > 1")
			require.Contains(t, errs, "rounds 1 number(s)", files)
		}
	}
	d.gives(`{"id":-1.0} {"id":5.5}`, "", "small.parquet", "f.parquet")
	d.gives(`{"id":`+id+`} {"id":-1}`, "", "big.parquet", "small.parquet")
	for _, late := range []string{"late.parquet", "late.csv"} {
		_, errs := d.ends(0, "", "run", late, "f.parquet", "--sample", "1", "--out", "x.parquet")
		require.Contains(t, errs, late+": 'id' is read as F64, which rounds 1 number(s)")
	}
}

func TestTheZoneHoldsForTypedTimesWithoutOne(t *testing.T) {
	d := newDesk(t, map[string]string{"g.nspl": "CREATE SCHEMA s (local DATETIME); CREATE RELAY r SCHEMA s UNBRANCHED;"})
	local := &arrow.TimestampType{Unit: arrow.Microsecond}
	writeTyped(t, "a",
		typedColumn{"local", local, `["2026-03-01T10:00:00"]`},
		typedColumn{"utc", arrow.FixedWidthTypes.Timestamp_us, `["2026-03-01T10:00:00Z"]`},
		typedColumn{"list", arrow.ListOf(local), `[["2026-07-01T10:00:00"]]`},
		typedColumn{"twice", local, `["2026-10-25T02:30:00"]`},
		typedColumn{"day", arrow.FixedWidthTypes.Date32, `["2026-03-01"]`},
		typedColumn{"clock", arrow.BinaryTypes.String, `["10:00"]`})
	for _, file := range []string{"a.parquet", "a.arrow"} {
		berlin := func(more ...string) []string { return append(flags(file, "--zone", "Europe/Berlin"), more...) }
		d.gives(`{"local":"2026-03-01T10:00:00+00:00"}`, "", file, "--fields", "local")
		d.gives(`{"local":"2026-03-01T09:00:00+00:00","utc":"2026-03-01T10:00:00+00:00","list":["2026-07-01T08:00:00+00:00"]}`, "", berlin("--fields", "local,utc,list")...)
		d.gives(`{"day":"2026-02-28T23:00:00+00:00"}`, "", berlin("--where", "day = '2026-03-01'", "--fields", "day")...)
		d.gives(`{"day":"2026-03-01T09:00:00+00:00"}`, "", berlin("--time", "day,clock", "--fields", "day")...)
		d.gives(`{"local":"2026-03-01T09:00:00+00:00"}`, "", "g.nspl", "--in", "r="+file, "--out", "r=-", "--zone", "Europe/Berlin")
		_, errs := d.ends(0, "", append(flags("run"), berlin("--fields", "twice")...)...)
		require.Contains(t, errs, "show twice")
	}
}

// pyarrow wrote the file: k with a dictionary and v from 1000 to 1099, in two row groups of several pages.
func TestAPageThatDoesNotMatchItsChecksumIsRefused(t *testing.T) {
	sound, err := os.ReadFile("testdata/checksums.parquet")
	require.NoError(t, err)
	value := func(v uint64) string { return string(binary.LittleEndian.AppendUint64(nil, v)) }
	d := newDesk(t, map[string]string{
		"sound.parquet":      string(sound),
		"value.parquet":      strings.Replace(string(sound), value(1095), value(7), 1),
		"dictionary.parquet": strings.Replace(string(sound), "\x01\x00\x00\x00b", "\x01\x00\x00\x00c", 1),
	})
	d.gives(`{"s":104950}`, "", "sound.parquet", "--set", "s = sum(v)")
	for file, place := range map[string]string{"value.parquet": "group 2, a page of column 2", "dictionary.parquet": "group 1, a page of column 1"} {
		out, errs := d.ends(2, "", "run", file)
		require.Empty(t, out)
		require.Contains(t, errs, "it is damaged: in row "+place+" does not match its checksum")
	}
}

// The footer of the second file fits the first, whose rows alone would be read.
func TestJoinedFilesOfColumnsAreRefused(t *testing.T) {
	d := newDesk(t, nil)
	writeTyped(t, "a", typedColumn{"v", arrow.PrimitiveTypes.Int64, "[1]"}, typedColumn{"k", arrow.BinaryTypes.String, `["PAR1PAR1 ARROW1ARROW1"]`})
	writeTyped(t, "b", typedColumn{"v", arrow.PrimitiveTypes.Int64, "[2]"}, typedColumn{"k", arrow.BinaryTypes.String, `["PAR1PAR1 ARROW1ARROW1"]`})
	for _, name := range []string{"a", "b"} {
		stream, err := os.ReadFile(name + ".arrow")
		require.NoError(t, err)
		batch, err := arrowipc.Decode(stream)
		require.NoError(t, err)
		file, err := os.Create(name + ".feather")
		require.NoError(t, err)
		writer, err := ipc.NewFileWriter(file, ipc.WithSchema(batch.Schema()))
		require.NoError(t, err)
		require.NoError(t, errors.Join(writer.Write(batch), writer.Close(), file.Close()))
	}
	for _, ending := range []string{".parquet", ".feather"} {
		d.gives(`{"s":1}`, "", "a"+ending, "--set", "s = sum(v)")
		first, err := os.ReadFile("a" + ending)
		require.NoError(t, err)
		second, err := os.ReadFile("b" + ending)
		require.NoError(t, err)
		out, errs := d.ends(2, string(first)+string(second), "run", "-")
		require.Empty(t, out)
		require.Contains(t, errs, "it holds several files, one behind the other", ending)
	}
}

func TestWhatOnlyPandasKnowsIsTold(t *testing.T) {
	d := newDesk(t, nil)
	const described = `{"index_columns":[{"kind":"range","name":"id","start":101,"stop":102,"step":1}],
		"columns":[{"name":"month","field_name":"month","numpy_type":"period[M]"}]}`
	values, _, err := array.FromJSON(memory.DefaultAllocator, arrow.PrimitiveTypes.Int64, strings.NewReader("[674]"))
	require.NoError(t, err)
	schema := arrow.NewSchema([]arrow.Field{{Name: "month", Type: values.DataType()}}, new(arrow.MetadataFrom(map[string]string{"pandas": described})))
	writeBatch(t, "a", array.NewRecordBatch(schema, []arrow.Array{values}, 1))
	for _, file := range []string{"a.parquet", "a.arrow"} {
		out, errs := d.ends(0, "", "run", file)
		require.JSONEq(t, `{"month":674}`, out)
		require.Contains(t, errs, "pandas has left its index 'id' out")
		require.Contains(t, errs, "'month' has the type period[M] of pandas")
	}
}

func TestTypedColumnsOfOneNameAreKept(t *testing.T) {
	d := newDesk(t, map[string]string{"a.csv": "id_column_3,id,id\n1,2,3\n"})
	writeTyped(t, "a", typedColumn{"id", arrow.PrimitiveTypes.Int64, "[1]"}, typedColumn{"n", arrow.PrimitiveTypes.Int64, "[2]"}, typedColumn{"id", arrow.BinaryTypes.String, `["x"]`})
	for _, file := range []string{"a.parquet", "a.arrow"} {
		d.gives(`{"id":1,"n":2,"id_column_3":"x"}`, "", file)
		_, errs := d.ends(0, "", "run", file, "--where", "id > 0")
		require.Contains(t, errs, "column 3 is headed 'id' too; that name reads column 1, and id_column_3 the other")
	}
	d.gives(`{"id_column_3":1,"id":2,"id_column_3_column_3":3}`, "", "a.csv")
}

func TestJSONAndEnumsOfParquetAreReadAtAnyDepth(t *testing.T) {
	leaf := func(name string, of schema.LogicalType) schema.Node {
		return schema.Must(schema.NewPrimitiveNodeLogical(name, parquet.Repetitions.Required, of, parquet.Types.ByteArray, -1, -1))
	}
	document, enum := schema.JSONLogicalType{}, schema.EnumLogicalType{}
	inner := schema.FieldList{leaf("doc", document), leaf("kind", enum), leaf("raw", schema.NoLogicalType{})}
	root := schema.MustGroup(schema.NewGroupNode("row", parquet.Repetitions.Required, schema.FieldList{
		schema.MustGroup(schema.NewGroupNode("s", parquet.Repetitions.Required, inner, -1)),
		schema.MustGroup(schema.ListOf(leaf("l", document), parquet.Repetitions.Required, -1)),
		schema.MustGroup(schema.MapOf("m", leaf("key", enum), leaf("value", document), parquet.Repetitions.Required, -1)),
		leaf("e", enum), leaf("b", schema.BSONLogicalType{}),
	}, -1))
	d := newDesk(t, nil)
	to, err := os.Create("a.parquet")
	require.NoError(t, err)
	writer := file.NewParquetWriter(to, root)
	group, err := writer.AppendRowGroupChecked()
	require.NoError(t, err)
	for _, value := range []string{`{"a":1}`, "ON", "x", "[2]", "K", "true", "OFF", "x"} {
		column, err := group.NextColumn()
		require.NoError(t, err)
		_, err = column.(*file.ByteArrayColumnChunkWriter).WriteBatch([]parquet.ByteArray{[]byte(value)}, []int16{column.Descr().MaxDefinitionLevel()}, []int16{0})
		require.NoError(t, err)
	}
	require.NoError(t, writer.Close())
	out, errs := d.ends(0, "", "run", "a.parquet")
	require.JSONEq(t, `{"s":{"doc":{"a":1},"kind":"ON","raw":"eA=="},"l":[[2]],"m":[{"key":"K","value":true}],"e":"OFF","b":"eA=="}`, out)
	require.Equal(t, "a.parquet: 'b' has the type BSON of Parquet, which is read as the base64 of its bytes\n", errs)
	d.gives(`{"s.doc.a":1}`, "", "a.parquet", "--fields", "s.doc.a")
}

func TestCodecsOfTablesReadFilesAsOnAServer(t *testing.T) {
	const graph = `CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '/lake'};
		CREATE RELAY letters (payload STRING);
		CREATE INGESTOR past FROM FILES ON FOLDER disk LOCATION 'a' DECODE %s (id U8, ok BOOL) INTO kept %s;`
	d := newDesk(t, map[string]string{
		"plain.nspl":   fmt.Sprintf(graph, "PARQUET", ""),
		"letters.nspl": fmt.Sprintf(graph, "PARQUET", "ON GENERAL ERROR SEND TO letters"),
		"csv.nspl":     fmt.Sprintf(graph, "CSV", ""),
		"json.nspl":    fmt.Sprintf(graph, "JSON", ""),
		"a.csv":        "sep=,\nid,ok\n1,yes\n",
	})
	writeTyped(t, "a", typedColumn{"id", arrow.PrimitiveTypes.Int64, "[1,300,2]"}, typedColumn{"ok", arrow.BinaryTypes.String, `["yes","no","no"]`})
	out, errs := d.ends(1, "", "run", "plain.nspl", "a.parquet")
	require.Equal(t, `{"id":1,"ok":true}`+"\n"+`{"id":2,"ok":false}`+"\n", out)
	require.Contains(t, errs, "a.parquet, line 2: error[field_type]: field 'id'")
	out, _ = d.ends(0, "", "run", "letters.nspl", "a.parquet", "--out", "letters", "--out", "kept=kept.csv")
	require.Contains(t, out, `{\"id\":300,\"ok\":\"no\"}`)
	d.gives(`{"id":1,"ok":true}`, `{"id":1,"ok":true}`, "plain.nspl")
	d.gives(`{"id":1,"ok":true}`, "", "csv.nspl", "a.csv")
	d.gives(`{"id":1,"ok":true}`, "", "json.nspl", "a.csv")
	_, errs = d.ends(2, "", "run", "plain.nspl", "a.csv")
	require.Contains(t, errs, "decodes PARQUET, and this is csv")
}
