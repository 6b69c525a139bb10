package json

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
)

func TestFailuresNameLineColumnAndField(t *testing.T) {
	d := decoder(t, true, declared{"a", datatype.KindI32, false}, declared{"b", datatype.KindString, true})
	const undeclared = "column 2: the payload has a field that the STRICT schema does not declare: "
	long := strings.Repeat("é", 64)
	for text, want := range map[string]string{
		`{"b":"é","a":"1"}`:    "column 14: field 'a': expected I32",
		`{"a":99999999999}`:    "column 6: field 'a': expected I32",
		` {"a":NaN}`:           "column 7: malformed JSON: field 'a': " + noValue,
		`{"a":1} x`:            "column 9: malformed JSON: unexpected bytes behind the value",
		` {"b":""}`:            "column 2: required field 'a' is missing",
		`{"c\n":1}`:            undeclared + `'c\n'`,
		`{"` + long + `xy":1}`: undeclared + "'" + long + "…'",
	} {
		require.EqualError(t, d.Append([]byte("\n"+text)), "line 2, "+want)
		var got []string
		d.AppendLines([]byte(text+"\r\n\n{\"a\":1}\n"+text), func(_ int, err error) { got = append(got, err.Error()) })
		require.Equal(t, []string{"line 1, " + want, "line 4, " + want}, got)
	}
}

func TestByteOrderMarkIsSkipped(t *testing.T) {
	d := decoder(t, true, declared{"a", datatype.KindI32, false})
	require.NoError(t, d.Append([]byte("\ufeff\n{\"a\":1}")))
	require.Equal(t, 2, d.AppendLines([]byte("\ufeff\r\n{\"a\":2}\n\ufeff{\"a\":3}"), func(_ int, err error) { t.Error(err) }))
	columns, _ := d.Finish()
	require.Equal(t, "[1 2 3]", columns[0].String())
	require.ErrorContains(t, d.Append([]byte("\ufeff{x")), "line 1, column 2:")
}

func TestUTF16IsNamed(t *testing.T) {
	d := decoder(t, true, declared{"a", datatype.KindI32, true})
	for _, text := range []string{"\xff\xfe{\x00}\x00\n\x00{\x00}\x00\n\x00", "\xfe\xff\x00{\x00}", "{\x00}\x00", "\x00{\x00}"} {
		require.ErrorContains(t, d.Append([]byte(text)), "UTF-16")
		d.AppendLines([]byte(text), func(_ int, err error) { require.ErrorContains(t, err, "UTF-16") })
	}
	require.Zero(t, d.Rows())
}

func TestDatetimeFormsAndRange(t *testing.T) {
	d := decoder(t, true, declared{"at", datatype.KindDatetime, false})
	for _, text := range []string{"2024-03-09 08:15:30Z", "2024-03-09 08:15:30+00:00", "2024-03-09 10:15:30+02", "2024-03-09T06:45:30.000-0130"} {
		require.NoError(t, d.Append([]byte(`{"at":"`+text+`"}`)), text)
		columns, _ := d.Finish()
		require.Equal(t, "2024-03-09T08:15:30Z", columns[0].ValueStr(0))
	}
	const span = "from 1677-09-21T00:12:44Z to 2262-04-11T23:47:16Z"
	for text, want := range map[string]string{
		"9999-12-31T23:59:59Z": span, "0001-01-01 00:00:00Z": span, "1600-02-29T00:00:00Z": span, "2262-04-12T00:00:00Z": span,
		"2024-03-09T08:15:30": "with an offset", "2023-02-29T08:15:30Z": "as RFC 3339", "soon": "as RFC 3339",
	} {
		require.ErrorContains(t, d.Append([]byte(`{"at":"`+text+`"}`)), want, text)
	}
}
