package datafile

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
	"time"
	"unicode/utf16"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/extensions"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"
	"pgregory.net/rapid"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/file"
	"nervix/runtime/codec/json"
	textcodec "nervix/runtime/codec/text"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func tableOf(columns ...Column) Table {
	table := Table{Schema: &revision.Schema{}}
	for _, column := range columns {
		table.Schema.Fields = append(table.Schema.Fields, revision.Field{Name: column.Name, Type: column.Type, Nullable: true})
		table.Fields = append(table.Fields, column.Wire())
	}
	return table
}

// copyRows decodes an input by a table and writes its rows. It returns the failures of records.
func copyRows(in *Input, table Table, out *Output) (failures []string, err error) {
	cut, err := in.Objects(table.Fields)
	if err != nil {
		return nil, err
	}
	decoder, err := json.NewDecoder(table.Codec(true), table.Schema)
	if err = errors.Join(err, out.Begin(table, nil)); err != nil {
		return nil, err
	}
	for {
		piece, err := cut()
		if errors.Is(err, io.EOF) {
			return failures, out.Close()
		} else if err != nil {
			return nil, err
		}
		for _, refusal := range piece.Refused {
			failures = append(failures, refusal.Error())
		}
		payloads := piece.Single()
		for i, record := range payloads.Records {
			if err := decoder.Append(record); err != nil {
				failures = append(failures, fmt.Sprintf("line %d: %s", payloads.Piece.Starts[i].Lines+1, errors.Unwrap(err)))
			}
		}
		if columns, rows := decoder.Finish(); rows > 0 {
			if err := out.Rows(columns, rows); err != nil {
				return nil, err
			}
		}
	}
}

// asJSON reads a stream with the schema that is inferred from it.
func asJSON(ctx context.Context, from io.Reader, format Format) (string, []string, error) {
	in, err := Open(ctx, Standard, from, format)
	if err != nil {
		return "", nil, err
	}
	defer in.Close()
	var inference Inference
	if err := inference.Sample(in, 100); err != nil || len(inference.Columns) == 0 {
		return "", nil, err
	}
	var written strings.Builder
	out, _ := Create(Standard, &written, JSON)
	failures, err := copyRows(in, tableOf(inference.Columns...), out)
	return written.String(), failures, err
}

func wide(text string) string {
	bytes := []byte{0xff, 0xfe}
	for _, unit := range utf16.Encode([]rune(text)) {
		bytes = append(bytes, byte(unit), byte(unit>>8))
	}
	return string(bytes)
}

func TestFilesAsPeopleSaveThemGiveTheSameRows(t *testing.T) {
	const want = `{"id":1,"name":"Zoë, \"Z\"","price":1.5,"ok":true}` + "\n" + `{"id":2,"price":-20.0,"ok":false}` + "\n"
	const csv = "id,name,price,ok\n1,\"Zoë, \"\"Z\"\"\",1.5,true\n2,,-20,false\n"
	for name, text := range map[string]string{
		"lines":                want,
		"lines with CRLF":      "\ufeff\r\n" + strings.ReplaceAll(want, "\n", "\r\n\r\n"),
		"lines in UTF-16":      wide(want),
		"an array":             "[" + strings.Replace(want, "\n", ",", 1) + "]",
		"documents":            strings.ReplaceAll(want, `,"`, ",\n  \""),
		"CSV":                  csv,
		"no last line end":     strings.TrimSpace(csv),
		"CRLF and a mark":      "\ufeff" + strings.ReplaceAll(csv, "\n", "\r\n"),
		"carriage returns":     strings.ReplaceAll(csv, "\n", "\r"),
		"UTF-16":               wide(csv),
		"a title":              "Export of today\n\n" + csv + "\n,,,\n",
		"a title with a comma": "Export, today\n" + csv,
		"a filled title":       "Export,,,\n" + csv,
		"a German export":      "sep=;\nid;name;price;ok\n1;\"Zoë, \"\"Z\"\"\";1,5;TRUE\n2;;-20;False\n",
		"tabs":                 "id\tname\tprice\tok\n1\tZoë, \"Z\"\t1.5\ttrue\n2\t\t-20\tfalse\n",
		"blanks and padding":   "id, name, price, ok\n 1, \"Zoë, \"\"Z\"\"\", 1.50 , true,\n2,,-2e1,false,\n",
	} {
		for _, from := range []io.Reader{strings.NewReader(text), iotest.OneByteReader(strings.NewReader(text))} {
			got, failures, err := asJSON(t.Context(), from, "")
			require.NoError(t, err, name)
			require.Empty(t, failures, name)
			require.Equal(t, want, got, name)
		}
	}
}

func TestInferenceKeepsValuesAsTheyWere(t *testing.T) {
	for text, want := range map[string]string{
		`{"a":{"b":[1,null]},"m":1,"l":[],"u":18446744073709551615,"h":1e999}|{"a":null,"m":"x","l":["y"],"u":0}`: `{"a":{"b":[1,null]},"m":1,"l":[],"u":18446744073709551615,"h":1e999}|{"m":"x","l":["y"],"u":0}`,
		`{"n":1,"s":-1}|{"n":0.5,"s":18446744073709551615}`:                                                       `{"n":1.0,"s":-1}|{"n":0.5,"s":18446744073709551615}`,
		`zip,phone,mixed,a,a,|007,+49,1,"",x,y|123,1,x,,x,y`:                                                      `{"zip":"007","phone":"+49","mixed":"1","a":"","a_column_5":"x","column_6":"y"}|{"zip":"123","phone":"1","mixed":"x","a_column_5":"x","column_6":"y"}`,
		`{"id":9007199254740993,"d":0.12345678901234567891}|{"id":1.5}`:                                           `{"id":9007199254740993,"d":0.12345678901234567891}|{"id":1.5}`,
		`n;price;version|1.200;1.234,5;1.5|7;2;1.10`:                                                              `{"n":1200,"price":1234.5,"version":"1.5"}|{"n":7,"price":2.0,"version":"1.10"}`,
		`n;price|1.200;2`:                                `{"n":1.2,"price":2}`,
		`[2026-03-01 10:00:00,5] failed|  at main`:       `{"line":"[2026-03-01 10:00:00,5] failed","time":"2026-03-01T10:00:00.500+00:00"}|{"line":"  at main","time":"2026-03-01T10:00:00.500+00:00"}`,
		`a,b|1,12E5|a,b|2,x`:                             `{"a":1,"b":"12E5"}|{"a":2,"b":"x"}`,
		`10:00:00 h sshd: hello, world|10:00:01 h: a, b`: `{"line":"10:00:00 h sshd: hello, world"}|{"line":"10:00:01 h: a, b"}`,
		`first line||second, line`:                       `{"line":"first line"}|{"line":"second, line"}`,
		`::1 - ann b [10/Oct/2000:13:55:36 -0700] "GET /a b HTTP/1.0" 503 -|w.test:443 10.0.0.1 - - [10/Oct/2000:13:55:37 +0000] "\x16" 400 7 "-" "a \"b\"" 0.5`: `{"host":"::1","client":"::1","user":"ann b","time":"2000-10-10T20:55:36+00:00","method":"GET","path":"/a b","protocol":"HTTP/1.0","status":503,"bytes":0}|` +
			`{"host":"w.test","client":"10.0.0.1","time":"2000-10-10T13:55:37+00:00","path":"\\x16","status":400,"bytes":7,"agent":"a \"b\"","rest":"0.5"}`,
	} {
		got, failures, err := asJSON(t.Context(), strings.NewReader(strings.ReplaceAll(text, "|", "\n")), "")
		require.NoError(t, err)
		require.Empty(t, failures)
		require.Equal(t, strings.ReplaceAll(want, "|", "\n")+"\n", got)
	}
}

func TestDamagedRowsAreNamedAndCostNoNeighbour(t *testing.T) {
	got, failures, err := asJSON(t.Context(), strings.NewReader("a,b\n1,\"x\ny\"\n2\n3,\"open\n4,\xff\n5,ž\n"), CSV)
	require.NoError(t, err)
	require.Equal(t, "{\"a\":1,\"b\":\"x\\ny\"}\n{\"a\":5,\"b\":\"ž\"}\n", got)
	require.Equal(t, []string{
		"line 4: malformed CSV: the row has 1 cells and the header 2", "line 5: malformed CSV: a quoted cell does not end with its quote",
		"line 6: malformed JSON: field 'b': a string is not UTF-8",
	}, failures)
}

func TestSpellingsOfOneInstant(t *testing.T) {
	want := time.Date(2026, 3, 1, 13, 5, 0, 0, time.UTC).UnixNano()
	for _, spelling := range []string{
		"2026-03-01 13:05", "2026/3/1 13:05:00", "2026.03.01 13:05", "1.3.2026 13:05", "01/Mar/2026:14:05:00 +0100", "1 March 2026 1:05 PM", "01-Mar-2026 13:05",
		"Mar 1, 2026, 1:05:00\u202fPM", "Sun, 01 Mar 2026 13:05:00 GMT", "Sun Mar  1 14:05:00 CET 2026", "20260301T130500Z", "2026-03-01 08:05:00 -0500 EST",
		"2026-03-01 14:05:00 UTC+1", "2026-03-01 1:05 p.m.", "2026-03-01T13:05Z", "2026-03-01 16:05:00 +03",
	} {
		at, is := ParseInstant([]byte(spelling))
		require.True(t, is, spelling)
		require.Equal(t, want, at, spelling)
	}
	for _, unclear := range []string{"01/03/2026", "1.3.26", "2026-02-30", "2026-03-01 13:05 IST", "2026-03-01 24:00", "Mar 1 13:05", "2026.1.2", "9999-12-31"} {
		_, is := ParseInstant([]byte(unclear))
		require.False(t, is, unclear)
	}
}

func TestRecordsAreNotTakenForTheHeader(t *testing.T) {
	got, failures, err := asJSON(t.Context(), strings.NewReader("a,b\n1,2,3\n4,5,6\n7,8,9\n"), CSV)
	require.NoError(t, err)
	require.Empty(t, got)
	require.Len(t, failures, 3)
	got, failures, err = asJSON(t.Context(), strings.NewReader("name,city\nal,NY\nbo,LA, CA\ncy,SF, CA\ndi,X,Y\n"), CSV)
	require.NoError(t, err)
	require.Equal(t, `{"name":"al","city":"NY"}`+"\n", got)
	require.Len(t, failures, 3)
}

func TestArrowValuesWithoutATypePassUnchanged(t *testing.T) {
	schema := arrow.NewSchema([]arrow.Field{
		{Name: "list", Type: arrow.ListOf(arrow.PrimitiveTypes.Int64)},
		{Name: "until", Type: arrow.FixedWidthTypes.Date32},
		{Name: "id", Type: extensions.NewUUIDType()},
		{Name: "n", Type: &arrow.Decimal128Type{Precision: 38}},
		{Name: "money", Type: &arrow.Decimal128Type{Precision: 20, Scale: 2}},
		{Name: "price", Type: &arrow.Decimal128Type{Precision: 20, Scale: 2}},
	}, nil)
	batch, _, err := array.RecordFromJSON(memory.DefaultAllocator, schema, strings.NewReader(`[{"list":[1,null],"until":"9999-12-31","id":"c332f15a-0000-4000-8000-000000000000","n":"9007199254740993","money":"-123456789012345678.91","price":"0.10"}]`))
	require.NoError(t, err)
	var stream bytes.Buffer
	writer := ipc.NewWriter(&stream, ipc.WithSchema(schema))
	require.NoError(t, errors.Join(writer.Write(batch), writer.Close()))
	id, _ := file.TypeOf(extensions.NewUUIDType())
	require.Equal(t, text, id)
	got, failures, err := asJSON(t.Context(), &stream, "")
	require.NoError(t, err)
	require.Empty(t, failures)
	require.Equal(t, `{"list":[1,null],"until":"9999-12-31T00:00:00Z","id":"c332f15a-0000-4000-8000-000000000000","n":9007199254740993,"money":-123456789012345678.91,"price":0.1}`+"\n", got)
}

var everyKind = tableOf(
	Column{Name: "Some text", Type: text}, Column{Name: "i", Type: integer}, Column{Name: "u", Type: unsigned}, Column{Name: "f", Type: float},
	Column{Name: "small", Type: datatype.Type{Kind: datatype.KindI8}}, Column{Name: "b", Type: boolean}, Column{Name: "at", Type: datetime},
	Column{Name: "list", Type: datatype.Type{Kind: datatype.KindVec, Element: &text}},
)

func convert(t require.TestingT, from, to string) {
	in, err := Open(context.Background(), from, nil, "")
	require.NoError(t, err)
	defer in.Close()
	out, err := Create(to, nil, "")
	require.NoError(t, err)
	failures, err := copyRows(in, everyKind, out)
	require.NoError(t, err)
	require.Empty(t, failures)
}

func TestEveryFormatGivesBackWhatWasWritten(t *testing.T) {
	folder := t.TempDir()
	at := func(name string) string { return filepath.Join(folder, name) }
	texts := rapid.OneOf(rapid.String(), rapid.StringOf(rapid.SampledFrom([]rune("'=+-@\",;\r\n\t a1\ufeff"))))
	rapid.Check(t, func(t *rapid.T) {
		var lines []byte
		for range rapid.IntRange(0, 5).Draw(t, "rows") {
			lines = fmt.Appendf(lines, `{"i":%d,"u":%d,"f":%g,"small":%d,"b":%t`, rapid.Int64().Draw(t, "i"), rapid.Uint64().Draw(t, "u"),
				rapid.Float64().Draw(t, "f"), rapid.Int8().Draw(t, "small"), rapid.Bool().Draw(t, "b"))
			if rapid.Bool().Draw(t, "all") {
				value := textcodec.AppendString(nil, texts.Draw(t, "text"))
				lines = fmt.Appendf(lines, `,"Some text":%[1]s,"list":[%[1]s,""],"at":"1969-12-31T23:59:59.000000001Z"`, value)
			}
			lines = append(lines, "}\n"...)
		}
		require.NoError(t, os.WriteFile(at("in.jsonl"), lines, 0o600))
		name := "rows" + rapid.SampledFrom([]string{".jsonl", ".csv", ".TSV", ".arrow", ".arrows", ".parquet"}).Draw(t, "format") +
			rapid.SampledFrom([]string{"", "", "", ".gz", ".zst", ".xz", ".lz4"}).Draw(t, "compression")
		convert(t, at("in.jsonl"), at("want.jsonl"))
		convert(t, at("in.jsonl"), at(name))
		convert(t, at(name), at("got.jsonl"))
		want, _ := os.ReadFile(at("want.jsonl"))
		got, _ := os.ReadFile(at("got.jsonl"))
		require.Equal(t, string(want), string(got))
	})
}

func TestCutShortFilesAreRefused(t *testing.T) {
	folder := t.TempDir()
	source := filepath.Join(folder, "in.jsonl")
	require.NoError(t, os.WriteFile(source, bytes.Repeat([]byte(`{"i":1,"Some text":"abc"}`+"\n"), 1000), 0o600))
	for _, name := range []string{"a.jsonl.gz", "a.csv.zst", "a.jsonl.xz", "a.parquet", "a.arrow", "a.arrows"} {
		convert(t, source, filepath.Join(folder, name))
		whole, err := os.ReadFile(filepath.Join(folder, name))
		require.NoError(t, err)
		_, _, err = asJSON(t.Context(), bytes.NewReader(whole[:len(whole)*2/3]), "")
		require.ErrorIs(t, err, failure.ClassConfiguration, name)
	}
}

func TestSpreadsheetsGetNoFormula(t *testing.T) {
	for value, want := range map[string]string{"=1+1": "'=1+1", "@a": "'@a", "-2+cmd": "'-2+cmd", "'=1": "''=1", "-12.5": "-12.5", "+49 (30) 1": "+49 (30) 1", "it's": "it's"} {
		require.Equal(t, want, string((&csvWriter{}).appendText(nil, value)))
		require.Equal(t, value, string((&csvWriter{formulas: true}).appendText(nil, value)))
	}
}

func TestAnAbandonedOutputLeavesTheEarlierFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "out.csv")
	require.NoError(t, os.WriteFile(path, []byte("earlier"), 0o600))
	out, err := Create(path, nil, "")
	require.NoError(t, err)
	require.NoError(t, errors.Join(out.Begin(everyKind, nil), out.Flush()))
	out.Abandon()
	left, _ := os.ReadDir(filepath.Dir(path))
	text, _ := os.ReadFile(path)
	require.Len(t, left, 1)
	require.Equal(t, "earlier", string(text))
}

type endless struct{}

func (endless) Read(to []byte) (int, error) { return copy(to, bytes.Repeat([]byte("x"), len(to))), nil }

func TestAnEndlessRecordIsRefused(t *testing.T) {
	_, _, err := asJSON(t.Context(), endless{}, Text)
	require.ErrorContains(t, err, "has more than 64 MiB")
}

func TestRandomTextsEndWithoutAPanic(t *testing.T) {
	parts := strings.Split("a|1|1,5|52.520|+|-|NA|inf|#|;|,|\t|\"|\n|\n|\r| | - |2026-03-01|Mar 1| 10:00:05| PM| CET|+03|[|] \"|\" 200 1|{\"a\":|}|]|null|\xfc|é", "|")
	rapid.Check(t, func(r *rapid.T) {
		for range 4 {
			text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(append(parts, "|")), 0, 40).Draw(r, "parts"), "")
			for _, format := range []Format{"", JSON, CSV, Access, Text} {
				if _, _, err := asJSON(t.Context(), strings.NewReader(text), format); err != nil {
					require.ErrorIs(r, err, failure.ClassConfiguration)
				}
			}
		}
	})
}

func FuzzText(f *testing.F) {
	for _, seed := range []string{
		"a,b\n1,\"2\"\"\n", "[{\"a\":1},\n{\"a\":[]}", `h - - [1] "GET / HTTP/1" 200 1 "a\"`, "sep=;\n;\r",
		"#a\n#b;c\nx;1\n\nd;e\n1,5;\xfc", "[Sun Mar  1 1:00:05.1 p.m. GMT+1 2026] x\r20260301T100000Z", "w | a:b c - d [1] \"\" 200 1 x",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, format := range []Format{JSON, CSV, Access, Text} {
			if _, _, err := asJSON(t.Context(), strings.NewReader(text), format); err != nil {
				require.ErrorIs(t, err, failure.ClassConfiguration)
			}
		}
	})
}
