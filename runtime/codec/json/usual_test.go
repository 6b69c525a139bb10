package json

import (
	"fmt"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
)

var usualRecords = []string{
	`{"i":-123456789012345,"s":"0123456789abcdef0123456789abcde","d":-1234567.12345678,"t":"2016-12-31T23:59:50.123456789Z","x":"passed","y":-0.5}`,
	`{"i": 0, "s": "", "d": -0, "t": "2017-01-01T01:29:09+01:30", "a_name_of_many_bytes": 1, "thirteen_char": -1}`,
	`{"t":"2262-04-11T23:47:16.8Z","d":999999999999999,"i":null,"s":"\n"}`,
	`{"t":"2016-12-31T23:59:60Z","s":"a"}`,
	`{"t":"2016-12-31T23:59:00\u005a","d":0.1}`,
	`{"t":"2026-01-01 00:00:11.5+01","s":"0123456789"}`,
	`{"t":"2026-01-01t00:00:11-0130"}`,
	`{"k":"0123456789abcdef0123456789abcd","i":1}`,
	`{"k":-10.50}`,
	`{"t":"1969-12-31T23:59:01-00:00","i":1}`,
}

// twins returns a decoder with vectors and one without.
func twins(t testing.TB) (vectors, plain *Decoder) {
	if !hasVectors() {
		t.Skip("this machine has a processor that runs only the plain code")
	}
	plain = decoder(t, false, declared{"i", datatype.KindI64, true}, declared{"s", datatype.KindString, true},
		declared{"d", datatype.KindF64, true}, declared{"t", datatype.KindDatetime, true}, declared{"k", datatype.KindString, true})
	plain.fields[4].Verbatim = true
	vectors, plain.vectors = plain.Another().(*Decoder), false
	plain.begin()
	return vectors, plain
}

// decoded is all that a new decoder like d makes of a body.
func decoded(d *Decoder, body []byte, room int) (outcome []string) {
	d = d.Another().(*Decoder)
	d.columns.Begin()
	memory, kept := make([]byte, room+32), make([]byte, room+32)
	d.columns.Column(1).Text, d.columns.Column(4).Text = memory[:0:room], kept[:0:room]
	d.AppendLines(body, func(record int, err error) { outcome = append(outcome, fmt.Sprint(record, err)) })
	columns, _ := d.Finish()
	for _, column := range columns {
		for _, buffer := range column.Data().Buffers() {
			if buffer != nil {
				outcome = append(outcome, string(buffer.Bytes()))
			}
		}
	}
	return append(outcome, fmt.Sprint(d.TakeLong()), string(memory[room:]), string(kept[room:]))
}

func FuzzVectors(f *testing.F) {
	vectors, plain := twins(f)
	for _, record := range usualRecords {
		f.Add([]byte(strings.Repeat(record+"\n", 3)), uint8(200))
	}
	f.Add([]byte(`{"i":1,"s":"","d":1,"t":"`+strings.Repeat("\x00", 16)+`:00}        `), uint8(40))
	f.Fuzz(func(t *testing.T, body []byte, room uint8) {
		require.Equal(t, decoded(plain, body, int(room)), decoded(vectors, body, int(room)))
	})
}

func TestVectorsAgreeOnEveryChangedByte(t *testing.T) {
	vectors, plain := twins(t)
	for _, record := range usualRecords {
		for at := range record {
			var body []byte
			for _, c := range []byte("0569/:.-+eZis \"\\,}\n\x00\x1f\x7f\x80\xb0") {
				body = fmt.Appendf(body, "%s\n%s%s%s\n%[1]s\n%[2]s%[3]s%[5]s\n", record, record[:at], []byte{c}, record[at+1:], record[at:])
			}
			require.Equal(t, decoded(plain, body, len(body)), decoded(vectors, body, len(body)), record[:at])
			// The rest of the record lies behind the end of this body, where nothing may find it.
			body = []byte(record + "\n" + record)[:len(record)+1+at]
			require.Equal(t, decoded(plain, body, at), decoded(vectors, body, at), record[:at])
		}
	}
}

func TestAnUnreadTextIsStillChecked(t *testing.T) {
	sparing, plain := twins(t)
	sparing.LeaveOut([]bool{true, true, true, true, true})
	read := func(d *Decoder, body []byte) (outcome []string, bytes int) {
		d = d.Another().(*Decoder)
		d.AppendLines(body, func(record int, err error) { outcome = append(outcome, fmt.Sprint(record, err)) })
		columns, _ := d.Finish()
		texts := columns[1].(*array.String)
		require.NoError(t, texts.ValidateFull())
		return append(outcome, fmt.Sprint(columns[0], texts.NullBitmapBytes(), columns[2:])), len(texts.ValueBytes())
	}
	for _, record := range usualRecords[:3] {
		for at := range record {
			var body []byte
			for _, c := range []byte("0 \"\\,}\n\x1f\x80") {
				body = fmt.Appendf(body, "%s\n%s%s%s\n", record, record[:at], []byte{c}, record[at+1:])
			}
			want, all := read(plain, body)
			got, kept := read(sparing, body)
			require.Equal(t, want, got, record[:at])
			require.True(t, record != usualRecords[0] || kept < all/2)
		}
	}
}

func TestVectorsTakeAUsualRecordWhole(t *testing.T) {
	d, _ := twins(t)
	require.NoError(t, d.Append([]byte(usualRecords[0]+strings.Repeat(" ", 32))))
	row, columns := d.columns.Begin()
	columns[1].Text = make([]byte, 0, 32)
	d.serial++
	end, _, fields, closed := scanUsual(d, &d.start, 1, row)
	require.Equal(t, []any{len(usualRecords[0]), 4, true}, []any{end, fields, closed})
}
