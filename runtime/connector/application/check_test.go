package application

import (
	"encoding/json"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/handle"
)

func TestTheCheckTakesWhatArrowLibrariesWrite(t *testing.T) {
	text := datatype.Type{Kind: datatype.KindString}
	terms := handle.Terms{Rows: 2, Types: []string{"DATETIME", "ARRAY<JSON, 1>"}, Schema: &revision.Schema{Fields: []revision.Field{
		{Name: "at", Type: datatype.Type{Kind: datatype.KindDatetime}},
		{Name: "notes", Type: datatype.Type{Kind: datatype.KindArray, Length: 1, Element: &text}, Nullable: true, Document: true},
	}}}
	field := func(name string, of arrow.DataType) arrow.Field {
		return arrow.Field{Name: name, Type: of, Nullable: true}
	}
	at := field("at", &arrow.TimestampType{Unit: arrow.Nanosecond, TimeZone: "UTC"})
	notes := field("notes", arrow.FixedSizeListOfField(1, field("", arrow.BinaryTypes.String)))

	record, err := check(streamOf(t, `[{"at":1,"notes":["{ \"a\": 1 }"]},{"at":2}]`, at, notes), terms)
	require.NoError(t, err)
	require.True(t, record.Schema().Equal(columnar.ArrowSchema(terms.Schema)))
	shown, err := json.Marshal(record.Column(1))
	require.NoError(t, err)
	require.JSONEq(t, `[["{\"a\":1}"],null]`, string(shown))

	const declared = "field 1 is declared as 'at' DATETIME (timestamp[ns, tz=+00:00]), but given as "
	for want, stream := range map[string][]byte{
		declared + "timestamp[us]":         streamOf(t, `[]`, field("at", arrow.FixedWidthTypes.Timestamp_us), notes),
		declared + "'at' (timestamp[ns])":  streamOf(t, `[]`, field("at", &arrow.TimestampType{Unit: arrow.Nanosecond}), notes),
		declared + "'at' (int64)":          streamOf(t, `[]`, field("at", arrow.PrimitiveTypes.Int64), notes),
		declared + "'notes'":               streamOf(t, `[]`, notes, at),
		"but given as large_utf8":          streamOf(t, `[]`, at, field("notes", arrow.FixedSizeListOf(1, arrow.BinaryTypes.LargeString))),
		"but given as large_list":          streamOf(t, `[]`, at, field("notes", arrow.LargeListOf(arrow.BinaryTypes.String))),
		"but given as 'notes' (fixed_size": streamOf(t, `[]`, at, field("notes", arrow.FixedSizeListOf(2, arrow.BinaryTypes.String))),
		"but given as nothing":             streamOf(t, `[]`, at),
		"field 3 is declared as nothing":   streamOf(t, `[]`, at, notes, field("more", at.Type)),
		"field 'at': null":                 streamOf(t, `[{"at":1},{}]`, at, notes),
		"elements that are not null":       streamOf(t, `[{"at":1,"notes":[null]}]`, at, notes),
		"expected a JSON text":             streamOf(t, `[{"at":1,"notes":["{"]}]`, at, notes),
		"has 3 rows, at most 2":            streamOf(t, `[{"at":1},{"at":2},{"at":3}]`, at, notes),
		"more than one batch":              append(streamOf(t, `[]`, at, notes), 0),
	} {
		_, err := check(stream, terms)
		require.ErrorContains(t, err, want)
	}
}
