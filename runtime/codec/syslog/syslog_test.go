package syslog

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/generated/shape"
	"nervix/runtime/codec"
)

var plan = &revision.Codec{Name: "c", Wire: &revision.SyslogWire{}}

func decoderOf(t testing.TB, schema *revision.Schema) *Decoder {
	t.Helper()
	made, err := NewDecoder(plan, schema)
	require.NoError(t, err)
	return made
}

// Messages of RFC 5424, section 6.5, and what else it allows.
func TestDecode(t *testing.T) {
	d := decoderOf(t, shape.SyslogRecord())
	for payload, want := range map[string]string{
		"<34>1 2003-10-11T22:14:15.003Z mymachine.example.com su - ID47 - " + byteOrder + "'su root' failed for lonvick on /dev/pts/8": `4 2 1 2003-10-11T22:14:15.003Z mymachine.example.com su (null) ID47 (null) 'su root' failed for lonvick on /dev/pts/8`,
		`<165>1 2003-08-24T05:14:15.000003-07:00 192.0.2.1 myproc 8710 - - %% It's time.`:                                              `20 5 1 2003-08-24T12:14:15.000003Z 192.0.2.1 myproc 8710 (null) (null) %% It's time.`,
		`<165>1 2003-10-11T22:14:15.003Z h e - ID47 [exampleSDID@32473 iut="3" eventSource="App\"\\\]x"][b]`:                           `20 5 1 2003-10-11T22:14:15.003Z h e (null) ID47 [exampleSDID@32473 iut="3" eventSource="App\"\\\]x"][b] (null)`,
		`<0>12 - - - - - -`:   `0 0 12 (null) (null) (null) (null) (null) (null) (null)`,
		`<191>1 - - - - - - `: `23 7 1 (null) (null) (null) (null) (null) (null) `,
	} {
		require.NoError(t, d.Append([]byte(payload)), payload)
		columns, rows := d.Finish()
		require.Equal(t, 1, rows)
		var got []string
		for _, column := range columns {
			got = append(got, column.ValueStr(0))
		}
		require.Equal(t, want, strings.Join(got, " "), payload)
	}
}

func TestTheOlderForm(t *testing.T) {
	d := decoderOf(t, shape.SyslogRecord())
	d.message.now = func() time.Time { return time.Date(2026, 1, 2, 0, 0, 0, 0, time.UTC) }
	for payload, want := range map[string]string{
		"<13>Jan  5 09:30:00 h app[7]: old":                     "2026-01-05T09:30:00Z|h|app|7|old",
		"<13>Jan 05 09:30:00.25 h postfix/smtpd[7]:old":         "2026-01-05T09:30:00.25Z|h|postfix/smtpd|7|old",
		"<13>Dec 31 23:59:59 h su: last year":                   "2025-12-31T23:59:59Z|h|su|(null)|last year",
		"<13>Feb 29 00:00:00 h su: leap":                        "2024-02-29T00:00:00Z|h|su|(null)|leap",
		"<13>Jan 5 09:30:00 cron[1]: no host":                   "2026-01-05T09:30:00Z|(null)|cron|1|no host",
		"<13>Jan  5 09:30:00 fe80::1 http://a is no tag":        "2026-01-05T09:30:00Z|fe80::1|(null)|(null)|http://a is no tag",
		"<13>2026-03-01T10:00:00+01:00 h app: with a zone":      "2026-03-01T09:00:00Z|h|app|(null)|with a zone",
		"<13>app: M\xfcller":                                    "(null)|(null)|app|(null)|Müller",
		"<13>123: rtr1: *Mar  1 00:00:01.5 UTC: %LINK-3-UP: up": "2026-03-01T00:00:01.5Z|rtr1|%LINK-3-UP|(null)|up",
		"<13>Dec 28 2024 08:10:01: %ASA-6-302013: built":        "2024-12-28T08:10:01Z|(null)|%ASA-6-302013|(null)|built",
		"<13>Dec 28 08:10:01 2024 h app: a year":                "2024-12-28T08:10:01Z|h|app|(null)|a year",
		"<13>Dec 28 08:10:01 CET h app: grün\xc3":               "2025-12-28T08:10:01Z|h|app|(null)|grünÃ",
		"<13>Jan 32 09:30:00 is no time":                        "(null)|(null)|(null)|(null)|Jan 32 09:30:00 is no time",
		"<13>Jan  5 09:30:00 word":                              "2026-01-05T09:30:00Z|(null)|(null)|(null)|word",
	} {
		require.NoError(t, d.Append([]byte(payload)), payload)
		columns, _ := d.Finish()
		var got []string
		for _, part := range []int{facility, severity, version, timestamp, hostname, appName, procID, text} {
			got = append(got, columns[part].ValueStr(0))
		}
		require.Equal(t, "1|5|0|"+want, strings.Join(got, "|"), payload)
		e, err := NewEncoder(plan, shape.SyslogRecord())
		require.NoError(t, err)
		written, _, failed := e.Encode(columns, 1, nil)
		require.Empty(t, failed)
		require.True(t, strings.HasPrefix(string(written), "<13>1 "))
	}
}

func TestAFaultyHeaderCostsNoMessage(t *testing.T) {
	d := decoderOf(t, shape.SyslogRecord())
	d.message.now = func() time.Time { return time.Date(2026, 1, 2, 0, 0, 0, 0, time.UTC) }
	for payload, want := range map[string]string{
		"door 3 forced open":                              "1|5|0|||||||door 3 forced open",
		"1 - - - - - - bare":                              "1|5|0|||||||1 - - - - - - bare",
		"<192>1 - - - - - -":                              "1|5|0|||||||<192>1 - - - - - -",
		"<012>3 fans stopped":                             "1|4|0|||||||3 fans stopped",
		"<12>1 fan stopped":                               "1|4|0|||||||1 fan stopped",
		"<12>1 1767225600.25 ap7 events client left":      "1|4|1|2026-01-01T00:00:00.25Z|ap7|events||||client left",
		"<12>1 - till4 pos web.1 - drawer open":           "1|4|1||till4|pos|web.1|||drawer open",
		"<12>1 - till4 pos - - [no data":                  "1|4|1||till4|pos||||[no data",
		`<12>1 - till4 pos - - [x@1 seat="[4]"] open`:     `1|4|1||till4|pos|||[x@1 seat="[4]"]|open`,
		"<12>1 2026-01-05T09:30:00 till4 pos - - - open":  "1|4|1|2026-01-05T09:30:00Z|till4|pos||||open",
		"<12>1 yesterday till4 pos - - - open":            "1|4|1||till4|pos||||open",
		"<12>1 - h - - - [a b=\"\xe4\"] Ger\xe4t offen":   `1|4|1||h||||[a b="ä"]|Gerät offen`,
		"<12>1 - kässe pos - - - open":                    "1|4|1|||||||kässe pos - - - open",
		"<12>Jan  5 09:30:00 NZDT gate7 sshd[9]: refused": "1|4|0|2026-01-05T09:30:00Z|gate7|sshd|9|||refused",
		"<12>Jan  5 09:30:00 +0100 gate7 sshd[9]: no":     "1|4|0|2026-01-05T08:30:00Z|gate7|sshd|9|||no",
	} {
		require.NoError(t, d.Append([]byte(payload)), payload)
		columns, _ := d.Finish()
		var got []string
		for _, column := range columns {
			got = append(got, strings.TrimSuffix(column.ValueStr(0), "(null)"))
		}
		require.Equal(t, want, strings.Join(got, "|"), payload)
		e, err := NewEncoder(plan, shape.SyslogRecord())
		require.NoError(t, err)
		written, _, failed := e.Encode(columns, 1, nil)
		require.Empty(t, failed, payload)
		require.Equal(t, strings.Contains(payload, "[4]"), strings.Contains(string(written), `[x@1 seat="[4\]"] open`))
	}
	for _, payload := range []string{"", "\xff\xfe<\x001\x00>\x00"} {
		require.ErrorIs(t, d.Append([]byte(payload)), failure.CodeMalformedPayload, "%q", payload)
	}
}

// A schema declares some of the parts, in any order; what it requires must be there.
func TestSomeParts(t *testing.T) {
	text := datatype.Type{Kind: datatype.KindString}
	schema := &revision.Schema{Fields: []revision.Field{{Name: "message", Type: text}, {Name: "severity", Type: datatype.Type{Kind: datatype.KindU8}}}}
	d := decoderOf(t, schema)
	require.NoError(t, d.Append([]byte("<15>1 - h - - - - text")))
	require.ErrorIs(t, d.Append([]byte("<15>1 - h - - - -")), failure.CodeMissingField)
	columns, rows := d.Finish()
	require.Equal(t, 1, rows)
	require.Equal(t, "text", columns[0].ValueStr(0))
	e, err := NewEncoder(plan, schema)
	require.NoError(t, err)
	buffer, _, errors := e.Encode(columns, rows, nil)
	require.Empty(t, errors)
	require.Equal(t, "<15>1 - - - - - - text", string(buffer))

	for _, wrong := range []revision.Field{{Name: "other", Type: text}, {Name: "severity", Type: text}} {
		schema := &revision.Schema{Fields: []revision.Field{wrong}}
		_, err := NewDecoder(plan, schema)
		require.ErrorIs(t, err, failure.CodeCodecMismatch)
		_, err = NewEncoder(plan, schema)
		require.ErrorIs(t, err, failure.CodeCodecMismatch)
	}
	_, err = NewDecoder(&revision.Codec{Wire: &revision.AvroWire{}}, schema)
	require.ErrorIs(t, err, failure.CodeCodecMismatch)
	_, err = NewEncoder(&revision.Codec{Wire: &revision.AvroWire{}}, schema)
	require.ErrorIs(t, err, failure.CodeCodecMismatch)
}

// What the RFC does not allow is the failure of its row alone.
func TestEncodeRefusals(t *testing.T) {
	text := datatype.Type{Kind: datatype.KindString}
	for part, values := range map[int][]string{
		hostname: {"", "-", "a b", "é", strings.Repeat("x", 256)}, appName: {strings.Repeat("x", 49)}, procID: {strings.Repeat("x", 129)}, msgID: {strings.Repeat("x", 33)},
		structuredData: {"", "-", "[", "[a]x", "[a b=c]"},
	} {
		field := shape.SyslogRecord().Fields[part]
		require.Equal(t, text, field.Type)
		schema := &revision.Schema{Fields: []revision.Field{field}}
		columns, err := codec.NewColumns(schema)
		require.NoError(t, err)
		for _, value := range append(values, "[ok]") {
			row, list := columns.Begin()
			list[0].Text = append(list[0].Text, value...)
			require.True(t, list[0].EndText(row))
			columns.Commit()
		}
		e, err := NewEncoder(plan, schema)
		require.NoError(t, err)
		arrays, rows := columns.Finish()
		_, ends, errors := e.Encode(arrays, rows, nil)
		require.Len(t, ends, rows)
		require.Len(t, errors, len(values))
		for i, failed := range errors {
			require.Equal(t, i, failed.Row)
			require.ErrorIs(t, failed.Err, failure.CodeNotRepresentable)
			require.NotContains(t, failed.Err.Error(), "xxx")
		}
	}
	schema := &revision.Schema{Fields: shape.SyslogRecord().Fields[:3]}
	columns, err := codec.NewColumns(schema)
	require.NoError(t, err)
	for _, numbers := range [][3]uint16{{24, 0, 1}, {0, 8, 1}, {0, 0, 0}, {0, 0, 1000}, {23, 7, 999}} {
		row, list := columns.Begin()
		list[0].Set8(row, uint8(numbers[0]))
		list[1].Set8(row, uint8(numbers[1]))
		list[2].Set16(row, numbers[2])
		columns.Commit()
	}
	e, err := NewEncoder(plan, schema)
	require.NoError(t, err)
	arrays, rows := columns.Finish()
	buffer, _, errors := e.Encode(arrays, rows, nil)
	require.Len(t, errors, 3)
	require.Equal(t, "<0>1 - - - - - -<191>999 - - - - - -", string(buffer))
}

// What is written is read back, whatever the parts are.
func TestRoundTrip(t *testing.T) {
	schema := shape.SyslogRecord()
	rapid.Check(t, func(t *rapid.T) {
		columns, err := codec.NewColumns(schema)
		require.NoError(t, err)
		for range rapid.IntRange(1, 5).Draw(t, "rows") {
			row, list := columns.Begin()
			list[facility].Set8(row, rapid.Uint8Range(0, 23).Draw(t, "facility"))
			list[severity].Set8(row, rapid.Uint8Range(0, 7).Draw(t, "severity"))
			list[version].Set16(row, rapid.Uint16Range(1, 999).Draw(t, "version"))
			for part := timestamp; part < parts; part++ {
				column := &list[part]
				if rapid.Bool().Draw(t, "null") {
					require.True(t, columns.Null(column, row))
					continue
				}
				switch part {
				case timestamp:
					column.Set64(row, uint64(rapid.Int64Range(-1e15, 4e15).Draw(t, "at"))*1000)
					continue
				case structuredData:
					column.Text = append(column.Text, rapid.StringMatching(`(\[[a-z@0-9]{1,8}( [a-z]{1,4}="([a-zé ]|\\["\\\]])*"){0,2}\]){1,3}`).Draw(t, "data")...)
				case text:
					column.Text = append(column.Text, strings.TrimRight(rapid.String().Draw(t, "text"), "\r\n")...)
				default:
					column.Text = append(column.Text, rapid.StringMatching(`[!-,.-~][!-~]{0,20}`).Draw(t, "name")...)
				}
				require.True(t, column.EndText(row))
			}
			columns.Commit()
		}
		arrays, rows := columns.Finish()
		e, err := NewEncoder(plan, schema)
		require.NoError(t, err)
		buffer, ends, errors := e.Encode(arrays, rows, nil)
		require.Empty(t, errors)
		d, err := NewDecoder(plan, schema)
		require.NoError(t, err)
		start := int32(0)
		for _, end := range ends {
			require.NoError(t, d.Append(buffer[start:end]), "%q", buffer[start:end])
			start = end
		}
		got, _ := d.Finish()
		for i := range got {
			require.Equal(t, arrays[i].String(), got[i].String())
		}
	})
}

func TestDecodeAllocatesNothingPerRow(t *testing.T) {
	d := decoderOf(t, shape.SyslogRecord())
	payload := []byte(`<165>1 2003-10-11T22:14:15.003Z h e - ID47 [x@1 iut="3"] An application event`)
	allocations := testing.AllocsPerRun(5, func() {
		for range 1000 {
			if err := d.Append(payload); err != nil {
				t.Error(err)
			}
		}
		d.Finish()
	})
	require.Less(t, allocations, 100.0)
}

// Whatever bytes arrive, they are a message that survives a round trip, or a failure.
func FuzzDecode(f *testing.F) {
	for _, seed := range []string{
		"<34>1 2003-10-11T22:14:15.003Z mymachine.example.com su - ID47 - " + byteOrder + "'su root' failed", `<165>1 - - - - - [a b="\]"][c]`, "<0>1 - - - - - - ",
	} {
		f.Add([]byte(seed))
	}
	schema := shape.SyslogRecord()
	f.Fuzz(func(t *testing.T, payload []byte) {
		d := decoderOf(t, schema)
		if d.Append(payload) != nil {
			require.Zero(t, d.Rows())
			return
		}
		columns, rows := d.Finish()
		require.Equal(t, 1, rows)
		e, err := NewEncoder(plan, schema)
		require.NoError(t, err)
		written, _, errors := e.Encode(columns, rows, nil)
		if len(errors) > 0 {
			return // a name that is longer than the RFC allows
		}
		require.NoError(t, d.Append(written), "%q", written)
		again, _ := d.Finish()
		for i := range columns {
			if i != timestamp && i != version && i != structuredData { // written in microseconds, as at least 1, and with escapes
				require.Equal(t, columns[i].String(), again[i].String())
			}
		}
	})
}

func TestLineEndsBelongToTheFraming(t *testing.T) {
	d := decoderOf(t, shape.SyslogRecord())
	d.AppendLines([]byte("\ufeff<1>1 - - - - - - a\r\n<1>1 - - - - - -\r\n"), func(_ int, err error) { t.Error(err) })
	require.NoError(t, d.Append([]byte("<1>1 - - - - - - b\r\nc\r\n")))
	require.NoError(t, d.Append([]byte("<1>1 - - - - - - d\n")))
	columns, _ := d.Finish()
	require.Equal(t, `["a" (null) "b\r\nc" "d"]`, columns[text].String())
}
