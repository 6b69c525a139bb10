package text

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/codec/codectest"
	"nervix/runtime/codec/json"
)

var (
	headed   = &revision.TextWire{Format: revision.TextFormatCsv, Separator: ',', Header: true}
	headless = &revision.TextWire{Format: revision.TextFormatCsv, Separator: ';'}
	lone     = &revision.TextWire{Format: revision.TextFormatText}
	posted   = &revision.TextWire{Format: revision.TextFormatForm}

	people = codectest.Schema(
		codectest.Field("first_name", datatype.KindString, false), codectest.Field("age", datatype.KindU8, true),
		codectest.Field("note", datatype.KindString, true))
)

func open(t require.TestingT, wire *revision.TextWire, schema *revision.Schema) codec.Decoder {
	d, err := NewDecoder(&revision.Codec{Wire: wire}, schema)
	require.NoError(t, err)
	return d.Another()
}

func rowsOf(d codec.Decoder) (rows []string) {
	columns, count := d.Finish()
	for row := range count {
		rows = append(rows, strings.Join(codectest.Texts(columns, row), "|"))
	}
	return rows
}

func TestTablesAsPeopleSaveThem(t *testing.T) {
	d := open(t, headed, people)
	for payload, want := range map[string][]string{
		"\ufeffAge,Town, First Name \r\n 36 ,x,Ada\r\n\r\n,,\r\n,y,\"B,\"\"o\"\"\nb\"\r\n": {"Ada|36|(null)", "B,\"o\"\nb|(null)|(null)"},
		"first_name,note,age\r,\"\",007\r'=1\ra,,1\r":                                      {"|7|", "'=1|(null)|(null)", "a|1|(null)"},
		"\xff\xfef\x00i\x00r\x00s\x00t\x00-\x00n\x00a\x00m\x00e\x00\n\x00\xe9\x00":         {"é|(null)|(null)"},
		"first_name\n":                         nil,
		"sep=,\r\nfirst_name,age\r\nsep=,\r\n": {"sep=|(null)|(null)"},
	} {
		for refused, reason := range map[string]string{
			"":                                  "the payload is empty",
			"Ada,36":                            "line 1: malformed CSV: the header has no column for field 'first_name'",
			"first_name;age\nAda;36":            "may need SEPARATOR ';'",
			"sep=;\nfirst_name;age\nAda;36":     "line 1: malformed CSV: the line sep= names another separator; the codec needs SEPARATOR ';'",
			"FirstName\nAda":                    "call the field 'firstname'",
			"first_name,age,age\nAda,1,2":       "field 'age' stands twice",
			"first_name,age\n\"A\n\",\nB,300":   "line 4: field 'age': expected U8",
			"first_name\nA\nB,C":                "line 3: malformed CSV: the row has 2 cells instead of 1",
			"first_name,age,note\nA,1,\nB,4,5,": "line 3: malformed CSV: the row has 4 cells instead of 3",
			"first_name\nA\n\"B":                "line 3: malformed CSV: a quoted cell",
			"first_name\n\xe9":                  "expected STRING in UTF-8",
			strings.Repeat(",", 1<<15):          "more than 16384 cells",
		} {
			require.ErrorContains(t, d.Append([]byte(refused)), reason)
			require.Zero(t, d.Rows(), "a payload is refused as a whole")
		}
		require.NoError(t, d.Append([]byte(payload)))
		require.Equal(t, want, rowsOf(d))
	}
}

func TestAPayloadHasFewerRowsThanAFile(t *testing.T) {
	d, most := open(t, headless, people), []byte(strings.Repeat("a\n", codec.MaximumRecords))
	require.NoError(t, d.Append(most))
	require.ErrorIs(t, d.Append(append(most, 'b')), failure.CodeTooManyRecords)
	require.Equal(t, codec.MaximumRecords, d.Rows())
	file := d.Another()
	codec.Sequence(file, append(most, 'b'), func(_ int, err error) { t.Error(err) })
	require.Equal(t, codec.MaximumRecords+1, file.Rows())
}

func TestTextIsCastToItsField(t *testing.T) {
	for _, c := range []struct {
		kind                   datatype.Kind
		payload, want, refused string
	}{
		{datatype.KindF64, " 21.5\r\n", "21.5", "0x10"},
		{datatype.KindI64, "+7.0", "7", "7.5"},
		{datatype.KindBool, "ON", "true", "open"},
		{datatype.KindString, " a,\"b\"\n\n", " a,\"b\"\n", "\xff"},
		{datatype.KindU8, "0", "0", ""},
	} {
		d := open(t, lone, codectest.Schema(codectest.Field("value", c.kind, false)))
		require.ErrorContains(t, d.Append([]byte(c.refused)), "field 'value'")
		require.NoError(t, d.Append([]byte(c.payload)))
		require.Equal(t, []string{c.want}, rowsOf(d))
	}
}

func TestForms(t *testing.T) {
	d := open(t, posted, people)
	require.NoError(t, d.Append([]byte("other=1&First+Name=A+%C3%A9%26%zz%4&&age=36&note=\n")))
	require.ErrorContains(t, d.Append([]byte("first_name=a&FIRST_NAME=b")), "stands twice")
	require.ErrorContains(t, d.Append([]byte("age=1")), "'first_name' is missing")
	require.ErrorContains(t, d.Append([]byte("first_name=%ff")), "UTF-8")
	require.ErrorContains(t, d.Append([]byte(`{"first_name":"a"}`)), "malformed FORM")
	require.NoError(t, d.Append([]byte("first_name=%41")))
	require.Equal(t, []string{"A é&%zz%4|36|(null)", "A|(null)|(null)"}, rowsOf(d))
}

func TestRowsComeBackFromCSV(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		schema := codectest.DrawSchema(t, codectest.Scalars())
		if len(schema.Fields) == 1 { // a lone null is written as an empty text
			schema.Fields[0].Nullable = false
		}
		wire := rapid.SampledFrom([]*revision.TextWire{headed, headless}).Draw(t, "wire")
		e, err := NewEncoder(&revision.Codec{Wire: wire}, schema)
		require.NoError(t, err)
		codectest.RoundTrip(t, schema, e, open(t, wire, schema), nil)
	})
}

// FuzzDecoders holds that a refused payload leaves no row, and that what is taken can be written and read again.
func FuzzDecoders(f *testing.F) {
	for _, seed := range []string{"string,i64,grid\r\n\"a\"\"\",1e2,\"[[1,2]]\"\n", "1;2;;;;;;;1.5;2;t;x", "string=%41+&doc=%7B%7D&bool=1", "doc\n\"[ 1 ]\""} {
		f.Add([]byte(seed))
	}
	schema := codectest.EveryKind(true)
	schema.Fields = append(schema.Fields, revision.Field{Name: "doc", Type: codectest.Scalar(datatype.KindString), Nullable: true, Document: true})
	f.Fuzz(func(t *testing.T, payload []byte) {
		for _, wire := range []*revision.TextWire{headed, headless, posted} {
			d := open(t, wire, schema)
			if d.Append(payload) != nil {
				require.Zero(t, d.Rows())
				continue
			}
			e, err := NewEncoder(&revision.Codec{Wire: headless}, schema)
			require.NoError(t, err)
			columns, rows := d.Finish()
			written, ends, failed := e.Encode(columns, rows, nil)
			again, from := open(t, headless, schema), int32(0)
			for row, end := range ends {
				if !slices.ContainsFunc(failed, func(f codec.RowError) bool { return f.Row == row }) {
					require.NoError(t, again.Append(written[from:end]))
					require.Equal(t, []string{strings.Join(codectest.Texts(columns, row), "|")}, rowsOf(again))
				}
				from = end
			}
		}
		for i := range schema.Fields {
			d := open(t, lone, codectest.Schema(schema.Fields[i]))
			require.Equal(t, d.Append(payload) == nil, len(rowsOf(d)) == 1)
		}
	})
}

func TestAFormTellsOfAnotherSpelling(t *testing.T) {
	err := open(t, posted, people).Append([]byte("age=3&FirstName=Ada"))
	require.ErrorIs(t, err, failure.CodeMissingField)
	require.EqualError(t, err, "required field 'first_name' is missing: its name has other underscores there; call the field 'firstname'")
}

func TestUntypedJSONReadsStringsAsCells(t *testing.T) {
	first, err := json.NewDecoder(codectest.FieldPlan(revision.FieldFormatJson, false, people), people)
	require.NoError(t, err)
	Untyped(first)
	d := first.Another()
	for _, age := range []string{`" 021"`, `""`, `7`} {
		require.NoError(t, d.Append([]byte(`{"first_name":"1","age":`+age+`}`)))
	}
	require.ErrorIs(t, d.Append([]byte(`{"first_name":"1","age":"old"}`)), failure.CodeFieldType)
	columns, _ := d.Finish()
	require.Equal(t, `["1" "1" "1"] [21 (null) 7]`, columns[0].String()+" "+columns[1].String())
}
