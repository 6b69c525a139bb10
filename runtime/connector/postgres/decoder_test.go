package postgres

import (
	"encoding/binary"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
)

// logged returns the CopyData of a message. A string ends with a zero, and a []string is a tuple.
func logged(parts ...any) []byte {
	to := append([]byte{'w'}, make([]byte, 24)...)
	for _, part := range parts {
		switch part := part.(type) {
		case rune:
			to = append(to, byte(part))
		case string:
			to = append(append(to, part...), 0)
		case []string:
			to = binary.BigEndian.AppendUint16(to, uint16(len(part)))
			for _, value := range part {
				if value == "n" || value == "u" {
					to = append(to, value...)
				} else {
					to = append(binary.BigEndian.AppendUint32(append(to, 't'), uint32(len(value))), value...)
				}
			}
		default:
			to, _ = binary.Append(to, binary.BigEndian, part)
		}
	}
	return to
}

var (
	orderRow = []string{"123456", "Ada Lovelace", "1999.95", "2026-01-02 03:04:05.678+00", "t", `{"a b",c}`}
	messages = [][]byte{
		logged('B', uint64(100), uint64(0), uint32(7)),
		logged('R', uint32(1), "public", "orders", 'd', uint16(6), '\x01', "id", uint32(20), uint32(0), '\x00', "customer", uint32(25), uint32(0),
			'\x00', "amount", uint32(1700), uint32(0), '\x00', "at", uint32(1184), uint32(0), '\x00', "paid", uint32(16), uint32(0), '\x00', "tags", uint32(1009), uint32(0)),
		logged('I', uint32(1), 'N', orderRow),
		logged('U', uint32(1), 'K', []string{"1", "n", "n", "n", "n", "n"}, 'N', []string{"2", "u", "n", "n", "n", "{}"}),
		logged('D', uint32(1), 'K', []string{"1", "n", "n", "n", "n", "n"}),
		logged('T', uint32(1), '\x00', uint32(1)),
		logged('C', '\x00', uint64(100), uint64(148), uint64(0)),
		append([]byte{'k', 0, 0, 0, 0, 0, 0, 1, 0}, make([]byte, 9)...),
	}
)

// decoderAfter has taken the first messages.
func decoderAfter(t testing.TB, count int) *decoder {
	d := &decoder{truncated: func(*relation) {}, prepare: func(of *relation) error {
		for i, column := range of.columns {
			one, _ := newShape(t.Context(), nil, []pgconn.FieldDescription{{Name: column.Name, DataTypeOID: textOID}})
			if one[0].form = forms[column.DataTypeOID]; column.DataTypeOID == 1009 {
				one[0].delimiter = ','
			}
			if of.shape = append(of.shape, one...); !of.anonymous[i] {
				of.key = append(of.key, i)
			}
		}
		of.deletes = true
		return fields{}.fit(of)
	}}
	for _, message := range messages[:count] {
		_, err := d.decode(message)
		require.NoError(t, err)
	}
	return d
}

func TestAMessageThatIsCutChangesNothing(t *testing.T) {
	for i, message := range messages {
		for size := range len(message) {
			d := decoderAfter(t, i)
			at, records := d.at, len(d.records)
			_, err := d.decode(message[:size])
			require.ErrorIs(t, err, failure.CodeBrokerProtocol)
			require.Equal(t, at, d.at)
			require.Len(t, d.records, records)
		}
	}
	require.Equal(t, mark{position: 256, next: 4, commit: 100, commitTime: epoch}, decoderAfter(t, len(messages)).at)
}

func FuzzStream(f *testing.F) {
	for i, message := range messages {
		f.Add(uint8(i), append(binary.BigEndian.AppendUint32([]byte{'d'}, uint32(4+len(message))), message...))
	}
	f.Add(uint8(0), []byte("E\x00\x00\x00\x08Mx\x00\x00"))
	f.Fuzz(func(t *testing.T, after uint8, received []byte) {
		d, s := decoderAfter(t, int(after)%len(messages)), &stream{unread: received}
		for tag, body, err := s.next(); tag != 0 && err == nil; tag, body, err = s.next() {
			before := d.at
			if _, err := d.decode(body); err != nil {
				require.Equal(t, before, d.at)
				return
			}
			require.GreaterOrEqual(t, d.at.position, before.position)
		}
		for i := 1; i < len(d.records); i++ {
			require.Greater(t, d.records[i].offset, d.records[i-1].offset)
		}
	})
}

func decodeInserts(d *decoder) {
	d.records = d.records[:0]
	for range 1024 {
		_, _ = d.decode(messages[2])
	}
}

func TestARowIsDecodedWithoutAllocation(t *testing.T) {
	d := decoderAfter(t, 3)
	require.Equal(t, `{"id":123456,"customer":"Ada Lovelace","amount":1999.95,"at":"2026-01-02T03:04:05.678Z","paid":true,"tags":["a b","c"]}`, string(d.records[0].payload))
	require.LessOrEqual(t, testing.AllocsPerRun(5, func() { decodeInserts(d) }), 3.0, "only the blocks")
}

func BenchmarkDecodeInserts(b *testing.B) {
	d := decoderAfter(b, 2)
	b.ReportAllocs()
	for b.Loop() {
		decodeInserts(d)
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(1024*b.N), "ns/row")
}

func TestATableIsComparedWithTheCodec(t *testing.T) {
	table := decoderAfter(t, 3).last
	for _, c := range []struct {
		field   revision.WireField
		strict  bool
		problem string
	}{
		{field: revision.WireField{Name: "id", Type: revision.WireTypeNumber}},
		{field: revision.WireField{Name: "other", Optional: true}},
		{field: revision.WireField{Name: "at", Type: revision.WireTypeString, RFC3339: true, Optional: true}},
		{field: revision.WireField{Name: "paid", Type: revision.WireTypeObject, Optional: true}},
		{field: revision.WireField{Name: "$.tags[0]", Type: revision.WireTypeString, Nested: true, Optional: true}},
		{field: revision.WireField{Name: "rest", Type: revision.WireTypeObject, Rest: true}, strict: true},
		{field: revision.WireField{Name: "other"}, problem: "has no published column 'other'"},
		{field: revision.WireField{Name: "id", Type: revision.WireTypeString}, problem: "has numbers in column 'id'"},
		{field: revision.WireField{Name: "tags", Type: revision.WireTypeString, Optional: true}, problem: "has arrays in column 'tags'"},
		{field: revision.WireField{Name: "$.tags[0]", Type: revision.WireTypeString, Nested: true}, problem: "leaves column 'tags' out of its deletes"},
		{field: revision.WireField{Name: "id", Type: revision.WireTypeInteger}, strict: true, problem: "has the column 'customer'"},
	} {
		err := fieldsOf(&revision.Codec{Wire: &revision.FieldWire{Strict: c.strict, Fields: []revision.WireField{c.field}}}).fit(table)
		if c.problem == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, c.problem)
		}
	}
}
