package avro

import (
	"encoding/binary"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	peer "github.com/twmb/avro"
	"pgregory.net/rapid"

	"nervix/generated/failure"
)

func recordOf(fields string) string {
	return `{"type":"record","name":"R","namespace":"shop","fields":[` + fields + `]}`
}

func resolutionOf(t *testing.T, from, to string) (*Resolution, error) {
	writer, err := Parse(recordOf(from), nil)
	require.NoError(t, err)
	reader, err := Parse(recordOf(to), nil)
	require.NoError(t, err)
	return Resolve(writer, reader)
}

func datumOf(t *testing.T, fields string, value map[string]any) []byte {
	datum, err := peer.MustParse(recordOf(fields)).Encode(value)
	require.NoError(t, err)
	return datum
}

const (
	colors = `{"type":"enum","name":"Color","symbols":["RED","BLUE"]}`
	millis = `{"type":"long","logicalType":"timestamp-millis"}`
)

func TestResolutionConvertsValues(t *testing.T) {
	for _, c := range []struct {
		from, to    string
		value, want any
	}{
		{`"int"`, `"long"`, -7, -7},
		{`"int"`, `"float"`, 3, 3.0},
		{`"long"`, `"double"`, 1 << 40, float64(1 << 40)},
		{`"long"`, `"int"`, 1 << 40, failure.CodeFieldType},
		{`"float"`, `"double"`, 1.5, 1.5},
		{`"bytes"`, `"string"`, []byte("a"), "a"},
		{`"boolean"`, `["null","boolean"]`, true, true},
		{`["string","null"]`, `["null","string"]`, nil, nil},
		{`["string","null"]`, `"string"`, nil, failure.CodeNullField},
		{`["string","long"]`, `"long"`, "a", failure.CodeFieldType},
		{colors, `"string"`, "BLUE", "BLUE"},
		{`"string"`, colors, "BLUE", "BLUE"},
		{`"string"`, colors, "GREEN", failure.CodeFieldType},
		{millis, `"long"`, 1500, 1500},
		{`{"type":"long","logicalType":"timestamp-micros"}`, millis, -1500, -2},
		{millis, `{"type":"long","logicalType":"timestamp-micros"}`, 1 << 60, failure.CodeFieldType},
		{millis, `"string"`, -500, "1969-12-31T23:59:59.5Z"},
		{`"string"`, millis, "1969-12-31T23:59:59.9995Z", -1},
		{`{"type":"int","logicalType":"date"}`, `"string"`, 2, "1970-01-03T00:00:00Z"},
		{`{"type":"array","items":["null","int"]}`, `{"type":"array","items":"long"}`, []any{1, 2}, []any{1, 2}},
	} {
		from, to := `{"name":"v","type":`+c.from+`}`, `{"name":"v","type":`+c.to+`}`
		r, err := resolutionOf(t, from, to)
		require.NoError(t, err, c)
		got, err := r.Append(nil, datumOf(t, from, map[string]any{"v": c.value}))
		if want, fails := c.want.(error); fails {
			require.ErrorIs(t, err, want, c)
			continue
		}
		require.NoError(t, err, c)
		require.Equal(t, datumOf(t, to, map[string]any{"v": c.want}), got, c)
	}
}

func TestResolutionRefusesWhatNeverFits(t *testing.T) {
	for from, reason := range map[string]string{
		`{"name":"w","type":"string"}`: "field 'v' is required",
		`{"name":"v","type":"long"}`:   "written as long and cannot become string",
		`{"name":"v","type":{"type":"bytes","logicalType":"decimal","precision":4}}`: "cannot become",
	} {
		_, err := resolutionOf(t, from, `{"name":"v","type":"string"}`)
		require.ErrorContains(t, err, reason)
	}
}

func TestResolutionSkipsReordersAndFillsFields(t *testing.T) {
	from := `{"name":"next","type":["null","R"]},{"name":"c","type":` + colors + `},{"name":"m","type":{"type":"map","values":"Color"}},
		{"name":"nothing","type":{"type":"array","items":"null"}},{"name":"renamed","aliases":["id"],"type":"int"},
		{"name":"f","type":{"type":"fixed","name":"other.F","size":1}},{"name":"g","type":{"type":"array","items":"other.F"}}`
	to := `{"name":"id","type":"long"},{"name":"c","type":"string"},{"name":"d","type":` + colors + `,"default":"BLUE"},
		{"name":"e","type":["null","Color"],"default":null}`
	r, err := resolutionOf(t, from, to)
	require.NoError(t, err)
	datum := datumOf(t, from, map[string]any{
		"next": nil, "c": "RED", "m": map[string]any{"k": "BLUE"}, "nothing": []any{nil, nil}, "renamed": 9, "f": []byte{1}, "g": []any{},
	})
	got, err := r.Append(nil, datum)
	require.NoError(t, err)
	require.Equal(t, "\x12\x06RED\x02\x00", string(got))
	require.Zero(t, testing.AllocsPerRun(10, func() { _, _ = r.Append(got[:0], datum) }))
	for cut := range datum {
		_, err := r.Append(nil, datum[:cut])
		require.ErrorIs(t, err, failure.CodeMalformedPayload)
	}
	reader := peer.MustParse(recordOf(to))
	rapid.Check(t, func(t *rapid.T) {
		at := rapid.IntRange(0, len(datum)-1).Draw(t, "at")
		damaged := slices.Concat(datum[:at], binary.AppendVarint(nil, rapid.Int64().Draw(t, "number")), datum[at+1:])
		if got, err := r.Append(nil, damaged); err == nil {
			_, err = reader.Decode(got, new(any))
			require.NoError(t, err)
		}
	})
}
