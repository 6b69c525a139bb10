package format_test

import (
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/codectest"
	"nervix/runtime/codec/format"
	"nervix/runtime/store/content"
)

func TestEpochNumbersOnTheWire(t *testing.T) {
	fields := func(format revision.FieldFormat, wire revision.WireType) revision.CodecWire {
		return &revision.FieldWire{Format: format, Fields: []revision.WireField{{Name: "t", Type: wire}}}
	}
	avro := func(wire revision.AvroType) revision.CodecWire {
		return &revision.AvroWire{Record: "r", Fields: []revision.AvroField{{Name: "t", Type: wire}}}
	}
	const json, cbor, whole, number = revision.FieldFormatJson, revision.FieldFormatCbor, revision.WireTypeInteger, revision.WireTypeNumber
	jaq := &revision.DocumentWire{Ingestion: new("."), Emitting: new(".")}
	for name, c := range map[string]struct {
		wire         revision.CodecWire
		milliseconds bool
		payload      string
		want         int64
		refused      []string
	}{
		"JSON seconds":      {fields(json, whole), false, `{"t":1700000000}`, 1700000000e9, []string{`{"t":1700000000123}`, `{"t":1.5}`, `{"t":"1"}`}},
		"JSON milliseconds": {fields(json, whole), true, `{"t":-1500}`, -1500e6, []string{`{"t":99999999999999999999}`}},
		"JSON fraction":     {fields(json, number), false, `{"t":1700000000.123456789}`, 1700000000_123456789, []string{`{"t":1e99}`}},
		"CBOR milliseconds": {fields(cbor, whole), true, "\xa1\x61t\x39\x05\xdb", -1500e6, []string{"\xa1\x61t\x1b\xff\xff\xff\xff\xff\xff\xff\xff", "\xa1\x61t\xf9\x3e\x00"}},
		"CBOR fraction":     {fields(cbor, number), false, "\xa1\x61t\xfb\x3f\xf8\x00\x00\x00\x00\x00\x00", 1500e6, []string{"\xa1\x61t\xf9\x7e\x00"}},
		"AVRO long":         {avro(revision.AvroTypeLong), true, "\x03", -2e6, []string{"\xfe\xff\xff\xff\xff\xff\xff\xff\x7f"}},
		"AVRO double":       {avro(revision.AvroTypeDouble), false, "\x00\x00\x00\x00\x00\x00\xf8\x3f", 1500e6, []string{"\x00\x00\x00\x00\x00\x00\xf0\x7f"}},
		"jaq":               {jaq, false, `{"t":1700000000.123}`, 1700000000_123000000, []string{`{"t":"2024-01-01T00:00:00Z"}`}},
	} {
		t.Run(name, func(t *testing.T) {
			schema := codectest.Schema(codectest.Field("t", datatype.KindDatetime, false))
			plan := &revision.Codec{Name: "c", Wire: c.wire, Epochs: []revision.EpochColumn{{Milliseconds: c.milliseconds}}}
			decoder, err := format.Decoder(plan, schema, content.Files{})
			require.NoError(t, err)
			for _, payload := range c.refused {
				err := decoder.Append([]byte(payload))
				require.ErrorIs(t, err, failure.CodeFieldType, "%q", payload)
			}
			require.NoError(t, decoder.Append([]byte(c.payload)))
			columns, rows := decoder.Finish()
			require.Equal(t, 1, rows)
			require.EqualValues(t, c.want, columns[0].(*array.Timestamp).Value(0))
			encoder, err := format.Encoder(plan, schema, content.Files{})
			require.NoError(t, err)
			written, _, failed := encoder.Encode(columns, rows, nil)
			require.Empty(t, failed)
			require.Equal(t, c.payload, string(written))
		})
	}
}
