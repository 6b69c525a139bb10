package datafile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/file"
	"nervix/runtime/codec/format"
	"nervix/runtime/store/content"
	"nervix/tools/harness/effort"
)

// These tests read files as a server does, with the writers of this package at hand.

var (
	people = &revision.Schema{Fields: []revision.Field{{Name: "id", Type: integer}, {Name: "name", Type: text, Nullable: true}}}

	csvCodec     = &revision.Codec{Wire: &revision.TextWire{Format: revision.TextFormatCsv, Separator: ',', Header: true}}
	parquetCodec = &revision.Codec{Wire: &revision.ParquetWire{}}
	jsonCodec    = &revision.Codec{Wire: &revision.FieldWire{Format: revision.FieldFormatJson, Fields: []revision.WireField{
		{Name: "id", Type: revision.WireTypeInteger}, WireOf("name", &text),
	}}}
)

// serve returns the line and the values of each record, or its failure.
func serve(t *testing.T, of *revision.Codec, schema *revision.Schema, from file.Content, size int, objects bool) ([]string, error) {
	return serveAt(t, "a", of, schema, from, size, objects)
}

func serveAt(t *testing.T, path string, of *revision.Codec, schema *revision.Schema, from file.Content, size int, objects bool) (records []string, _ error) {
	files, err := file.NewFormat(of, schema)
	require.NoError(t, err)
	decoder, err := format.Decoder(of, schema, content.Files{})
	require.NoError(t, err)
	reader := files.Open(path, int64(size), from)
	reader.Objects = objects
	add := func(line int64, columns []arrow.Array, row int) {
		record := fmt.Sprint(line, ":")
		for _, column := range columns {
			record += " " + column.ValueStr(row)
		}
		records = append(records, record)
	}
	for {
		group, err := reader.Next()
		if err == io.EOF {
			return records, nil
		}
		if err != nil {
			return records, err
		}
		require.LessOrEqual(t, len(group.Lines), file.PieceRecords)
		for i := range group.Lines {
			if rest := group.From(i); rest.Record != nil {
				add(rest.Lines[0], rest.Record.Columns(), 0)
			} else if err := decoder.Append(rest.Records[0]); err != nil {
				records = append(records, rest.Starts[0].Locate(err).Error())
			} else if columns, rows := decoder.Finish(); rows > 0 {
				add(rest.Lines[0], columns, 0)
			}
		}
	}
}

func servePeople(t *testing.T, of *revision.Codec, saved string) ([]string, error) {
	return serve(t, of, people, strings.NewReader(saved), len(saved), false)
}

func packed(t *testing.T, extension, saved string) string {
	var to strings.Builder
	packer, err := packers[extension](&to)
	require.NoError(t, err)
	_, err = io.WriteString(packer, saved)
	require.NoError(t, errors.Join(err, packer.Close()))
	return to.String()
}

func parquetOf(t *testing.T, rows string, fields ...arrow.Field) string {
	batch, _, err := array.RecordFromJSON(memory.DefaultAllocator, arrow.NewSchema(fields, nil), strings.NewReader("["+rows+"]"))
	require.NoError(t, err)
	var to bytes.Buffer
	writer, err := pqarrow.NewFileWriter(batch.Schema(), &to, parquet.NewWriterProperties(parquet.WithMaxRowGroupLength(3000)), pqarrow.DefaultWriterProps())
	require.NoError(t, err)
	require.NoError(t, errors.Join(writer.Write(batch), writer.Close()))
	return to.String()
}

var peopleFields = []arrow.Field{{Name: "ID", Type: arrow.PrimitiveTypes.Int64, Nullable: true}, {Name: "name", Type: arrow.BinaryTypes.String, Nullable: true}}

func TestAServerReadsFilesAsPeopleSaveThem(t *testing.T) {
	const clean = "name,id\n\"Zoë\nZ\",1\n\n,2\n"
	for name, saved := range map[string]string{
		"clean": clean, "a mark": "\ufeff" + clean, "UTF-16": wide(clean), "CRLF": "Name,ID\r\n\"Zoë\nZ\",1\r\n\r\n,2", "empty rows": clean + ",\n",
		"gzip": packed(t, ".gz", wide(clean)), "zstd": packed(t, ".zst", clean), "lz4": packed(t, ".lz4", clean),
	} {
		records, err := servePeople(t, csvCodec, saved)
		require.NoError(t, err, name)
		require.Equal(t, []string{"2: 1 Zoë\nZ", "5: 2 (null)"}, records, name)
	}
	for saved, of := range map[string]*revision.Codec{
		"sep=,\nid\n7\n": csvCodec, "\r\n\r\n{\"id\":7}\r\n": jsonCodec, wide("[\n\n{\"id\":\n7}]"): jsonCodec,
	} {
		records, err := servePeople(t, of, saved)
		require.NoError(t, err, saved)
		require.Equal(t, []string{"3: 7 (null)"}, records, saved)
	}
}

func TestAServerNamesWhatIsWrongWithAWholeFile(t *testing.T) {
	table := parquetOf(t, `{"ID":1}`, peopleFields...)
	bare := &revision.Codec{Wire: &revision.TextWire{Format: revision.TextFormatCsv, Separator: ','}}
	for _, c := range []struct {
		of           *revision.Codec
		saved, cause string
	}{
		{csvCodec, "id;name\n1;a\n", "SEPARATOR ';'"},
		{csvCodec, "sep=;\nid;name\n1;a\n", "SEPARATOR ';'"},
		{bare, "1;a\n", "SEPARATOR ';'"},
		{csvCodec, "Export; today\n\nid,name\n1,a\n", "its header stands in line 3"},
		{csvCodec, "name\n", "no column for field 'id'"},
		{csvCodec, "Gr\xf6\xdfe\n1\n", "not UTF-8"},
		{csvCodec, wide("id\n1\n")[2:], "UTF-16 without a byte order mark"},
		{csvCodec, packed(t, ".gz", "id\n1\n")[:20], "cut short"},
		{csvCodec, packed(t, ".xz", "id\n1\n"), "does not read .xz"},
		{jsonCodec, table, "it is a file of parquet"},
		{jsonCodec, "[\n", "the array has no end"},
		{parquetCodec, "id\n1\n", "does not begin like"},
		{parquetCodec, table + table, "several files"},
		{parquetCodec, parquetOf(t, `{"name":"a"}`, peopleFields[1]), "no column for field 'id'"},
	} {
		records, err := servePeople(t, c.of, c.saved)
		require.ErrorIs(t, err, failure.CodeDamagedFile, c.cause)
		require.ErrorContains(t, err, c.cause)
		require.Empty(t, records, c.cause)
	}
}

func TestARowThatDoesNotFitKeepsItsPlaceOnAServer(t *testing.T) {
	var rows []string
	table, lines := []byte("id,name\n"), []byte(nil)
	bad := func(row int) bool { return row == 0 || row == 4095 || row > 5000 && row < 5400 && row%3 == 0 }
	for row := range 9000 {
		id := fmt.Sprint(row)
		if bad(row) {
			id = "null"
		}
		table, lines, rows = append(table, id+",n\n"...), append(lines, `{"id":`+id+`,"name":"n"}`+"\n"...), append(rows, `{"ID":`+id+`,"name":"n"}`)
	}
	for of, saved := range map[*revision.Codec]string{csvCodec: string(table), jsonCodec: string(lines), parquetCodec: packed(t, ".gz", parquetOf(t, strings.Join(rows, ","), peopleFields...))} {
		records, err := servePeople(t, of, saved)
		require.NoError(t, err)
		require.Len(t, records, len(rows))
		for row, record := range records {
			line := row + 1
			if of == csvCodec {
				line++
			}
			if bad(row) {
				require.Regexp(t, fmt.Sprintf(`^line %d\b.*field 'id'`, line), record)
			} else {
				require.Equal(t, fmt.Sprintf("%d: %d n", line, row), record)
			}
		}
	}
}

func TestParquetGivesItsFieldsTheSameValuesAsColumnsAndAsPayloads(t *testing.T) {
	var fields []arrow.Field
	schema := new(revision.Schema)
	for i, c := range []struct {
		from arrow.DataType
		to   datatype.Type
	}{
		{arrow.FixedWidthTypes.Date32, datetime},
		{arrow.PrimitiveTypes.Int64, datetime},
		{&arrow.Decimal128Type{Precision: 20, Scale: 2}, integer},
		{arrow.BinaryTypes.String, text},
		{arrow.PrimitiveTypes.Float64, float},
		{arrow.PrimitiveTypes.Int16, integer},
		{arrow.ListOf(arrow.PrimitiveTypes.Int32), datatype.Type{Kind: datatype.KindVec, Element: &integer}},
		{arrow.BinaryTypes.String, boolean},
	} {
		name := string(rune('a' + i))
		fields = append(fields, arrow.Field{Name: name, Type: c.from, Nullable: true})
		schema.Fields = append(schema.Fields, revision.Field{Name: name, Type: c.to, Nullable: true, Document: name == "d"})
	}
	schema.Fields = append(schema.Fields, revision.Field{Name: "absent", Type: text, Nullable: true})
	of := &revision.Codec{Wire: parquetCodec.Wire, Dates: []uint32{0}, Epochs: []revision.EpochColumn{{Column: 1}}, Decimals: []revision.DecimalColumn{{Column: 2, Places: 2}}}
	saved := parquetOf(t, `{"a":1,"b":60,"c":"-12.30","d":"{\"k\": 1}","e":"NaN","f":7,"g":[1,2],"h":"yes"},{}`, fields...)
	for _, objects := range []bool{false, true} {
		records, err := serve(t, of, schema, strings.NewReader(saved), len(saved), objects)
		require.NoError(t, err)
		require.Equal(t, []string{
			`1: 1970-01-02T00:00:00Z 1970-01-01T00:01:00Z -1230 {"k":1} NaN 7 [1,2] true (null)`, "2:" + strings.Repeat(" (null)", len(schema.Fields)),
		}, records)
	}
}

func TestAFolderGivesTheFieldThatItsFilesLack(t *testing.T) {
	schema := &revision.Schema{Fields: append(slices.Clone(people.Fields), revision.Field{Name: "year", Type: integer, Nullable: true}, revision.Field{Name: "sky", Type: text, Nullable: true})}
	saved := parquetOf(t, `{"ID":1,"name":"a"},{"ID":2}`, peopleFields...)
	for path, values := range map[string]string{"name=b/year=2026/Sky=a%2Fb/0": "2026 a/b", "year=NULL/sky=%4EULL/0": "(null) NULL", "sky=__HIVE_DEFAULT_PARTITION__/0": "(null) (null)"} {
		for _, objects := range []bool{false, true} {
			records, err := serveAt(t, path, parquetCodec, schema, strings.NewReader(saved), len(saved), objects)
			require.NoError(t, err)
			require.Equal(t, []string{"1: 1 a " + values, "2: 2 (null) " + values}, records)
		}
	}
	_, err := serveAt(t, "sky=rain/0", csvCodec, schema, strings.NewReader("id\n1\n"), 5, false)
	require.ErrorContains(t, err, "SET it from metadata.path")
}

// failing is a store that gives up at an offset.
type failing struct {
	*strings.Reader
	at int64
}

var errStore = fmt.Errorf("the connection has ended: %w", io.EOF)

func (f failing) Read(to []byte) (int, error) {
	n, _ := f.Reader.Read(to[:min(int64(len(to)), f.at)])
	return n, errStore
}

func (f failing) ReadAt(to []byte, at int64) (int, error) {
	if at <= f.at && f.at < at+int64(len(to)) {
		return 0, errStore
	}
	return f.Reader.ReadAt(to, at)
}

func TestAFailureOfTheStoreIsNeitherDamageNorTheEnd(t *testing.T) {
	for of, saved := range map[*revision.Codec]string{csvCodec: "id\n1234567890\n", parquetCodec: parquetOf(t, `{"ID":1}`, peopleFields...)} {
		records, err := serve(t, of, people, failing{strings.NewReader(saved), 10}, len(saved), false)
		require.Same(t, errStore, err)
		require.Empty(t, records)
		_, err = serve(t, of, people, strings.NewReader(saved[:10]), len(saved), false)
		require.Same(t, io.ErrUnexpectedEOF, err)
	}
}

func TestDamagedParquetCostsAServerNoPanicAndLittleMemory(t *testing.T) {
	whole := parquetOf(t, `{"ID":1,"name":"a"},{"ID":2}`, peopleFields...)
	var before, after runtime.MemStats
	for at := 0; at < len(whole); at += effort.Times(5, 1) {
		for _, damage := range []string{"\x00", "\x7f", "\xfc\xff\xff\xff\x07", "\xfc\xff\xff\xff\x1f"} {
			runtime.ReadMemStats(&before)
			records, err := servePeople(t, parquetCodec, whole[:at]+damage+whole[min(at+len(damage), len(whole)):])
			if err != nil || len(records) < 2 {
				require.ErrorIs(t, err, failure.CodeDamagedFile, at)
			}
			runtime.ReadMemStats(&after)
			require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(300<<20), "%q at %d", damage, at)
		}
	}
}

func TestStringsInAListAreDocumentsOnlyForAListOfDocuments(t *testing.T) {
	saved := parquetOf(t, `{"tags":["1","true"]},{"tags":["red"]},{"tags":["007",null]}`, arrow.Field{Name: "tags", Type: arrow.ListOf(arrow.BinaryTypes.String)})
	for _, objects := range []bool{false, true} {
		read := func(as datatype.Type) []string {
			schema := &revision.Schema{Fields: []revision.Field{{Name: "tags", Type: as, Document: true}}}
			records, err := serve(t, parquetCodec, schema, strings.NewReader(saved), len(saved), objects)
			require.NoError(t, err)
			return records
		}
		require.Equal(t, []string{`1: ["1","true"]`, `2: ["red"]`, `3: ["007",null]`}, read(text))
		documents := read(datatype.Type{Kind: datatype.KindVec, Element: &text})
		require.Equal(t, `1: ["1","true"]`, documents[0])
		require.Regexp(t, "^line 2", documents[1], "the row fails, and does not get an empty list")
	}
}

func TestAServerDecodesRepeatedValuesInSmallBatches(t *testing.T) {
	const rows = 1500
	long := strings.Repeat("a", 70_000)
	for _, c := range []struct {
		from     arrow.DataType
		to       datatype.Type
		value    string
		property parquet.WriterProperty
	}{
		{arrow.BinaryTypes.String, text, `"` + long + `"`, parquet.WithDictionaryFor("v", true)},
		{arrow.BinaryTypes.String, text, `"` + long + `"`, parquet.WithDictionaryFor("v", false)},
		{arrow.ListOf(arrow.BinaryTypes.String), datatype.Type{Kind: datatype.KindVec, Element: &text}, `["` + long + `"]`, parquet.WithDictionaryDefault(true)},
	} {
		shape := arrow.NewSchema([]arrow.Field{peopleFields[0], {Name: "v", Type: c.from, Nullable: true}}, nil)
		batch, _, err := array.RecordFromJSON(memory.DefaultAllocator, shape, strings.NewReader(`[{"ID":0,"v":`+c.value+`},{"ID":1,"v":`+c.value+`},{"ID":2}]`))
		require.NoError(t, err)
		var saved bytes.Buffer
		properties := parquet.NewWriterProperties(c.property, parquet.WithEncodingFor("v", parquet.Encodings.DeltaByteArray), parquet.WithStats(false))
		writer, err := pqarrow.NewFileWriter(shape, &saved, properties, pqarrow.DefaultWriterProps())
		require.NoError(t, err)
		for range rows / 3 {
			require.NoError(t, writer.WriteBuffered(batch))
		}
		require.NoError(t, writer.Close())

		files, err := file.NewFormat(parquetCodec, &revision.Schema{Fields: []revision.Field{people.Fields[0], {Name: "v", Type: c.to, Nullable: true}}})
		require.NoError(t, err)
		reader, before := files.Open("a", int64(saved.Len()), bytes.NewReader(saved.Bytes())), liveBytes()
		for row := 0; row < rows; {
			group, err := reader.Next()
			require.NoError(t, err)
			if row == 0 {
				require.Less(t, liveBytes(), before+48<<20, c.from)
			}
			for i := range group.Lines {
				require.EqualValues(t, row%3, group.Record.Column(0).(*array.Int64).Value(i))
				require.Equal(t, row%3 == 2, group.Record.Column(1).IsNull(i))
				if row%30 == 0 {
					require.True(t, group.Record.Column(1).ValueStr(i) == batch.Column(1).ValueStr(0))
				}
				row++
			}
		}
		_, err = reader.Next()
		require.Same(t, io.EOF, err)
	}
}

func liveBytes() uint64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return stats.HeapAlloc
}

// metered is a store that counts its requests.
type metered struct {
	*strings.Reader
	requests int
}

func (m *metered) ReadAt(to []byte, at int64) (int, error) {
	m.requests++
	return m.Reader.ReadAt(to, at)
}

func TestUnreadColumnsCostNoRequests(t *testing.T) {
	requests := func(fields ...arrow.Field) int {
		saved := parquetOf(t, `{"ID":1}`, fields...)
		store := &metered{Reader: strings.NewReader(saved)}
		records, err := serve(t, parquetCodec, people, store, len(saved), false)
		require.NoError(t, err)
		require.Equal(t, []string{"1: 1 (null)"}, records)
		return store.requests
	}
	require.Equal(t, requests(peopleFields[0]), requests(arrow.Field{Name: "unread", Type: arrow.StructOf(peopleFields...), Nullable: true}, peopleFields[0]))
}
