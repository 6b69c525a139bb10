package postgres

import (
	"bytes"
	"context"
	"maps"
	"strconv"
	"strings"

	"github.com/go-json-experiment/json/jsontext"
	"github.com/jackc/pgx/v5/pgconn"
)

// fixFormats makes a session write each value in one way, whatever the server, the role or addr prefers.
func fixFormats(config *pgconn.Config) {
	maps.Copy(config.RuntimeParams, map[string]string{
		"DateStyle": "ISO", "TimeZone": "UTC", "IntervalStyle": "postgres", "extra_float_digits": "3", "bytea_output": "hex",
	})
}

// form is what the text of a type becomes in JSON.
type form uint8

const (
	formText form = iota
	formDate      // a text too, but no instant
	formInstant
	formNumber
	formBoolean
	formDocument
)

// forms has the types that are no texts, and the most common ones that are.
var forms = map[uint32]form{
	16: formBoolean, 20: formNumber, 21: formNumber, 23: formNumber, 26: formNumber, 700: formNumber, 701: formNumber, 1700: formNumber,
	114: formDocument, 3802: formDocument, 1114: formInstant, 1184: formInstant, 1082: formDate, textOID: formText, 1043: formText, 2950: formText,
}

// kind is a type without its domains.
type kind struct {
	form form
	// delimiter stands between the elements of an array; 0 for any other type.
	delimiter byte
}

// member is a column as part of a JSON object.
type member struct {
	kind
	name  string
	label []byte // the quoted name with its colon
}

// shape turns rows into JSON objects.
type shape []member

// kindsQuery follows each type through its domains and at most one array. A type that was dropped stays as it is.
const kindsQuery = `WITH RECURSIVE found (place, oid, delimiter, depth) AS (
	SELECT place, oid, ''::pg_catalog.text, 0 FROM pg_catalog.unnest($1::pg_catalog.oid[]) WITH ORDINALITY AS c (oid, place)
	UNION ALL SELECT place, CASE WHEN typtype = 'd' THEN typbasetype ELSE typelem END,
		CASE WHEN typtype = 'd' THEN delimiter ELSE typdelim::pg_catalog.text END, depth + 1
	FROM found JOIN pg_catalog.pg_type USING (oid) WHERE typtype = 'd' OR delimiter = '' AND typoutput = 'pg_catalog.array_out'::pg_catalog.regproc
) SELECT DISTINCT ON (place) oid, delimiter FROM found ORDER BY place, depth DESC`

// newShape takes the names and types of columns. It asks the catalogue only about uncommon types.
func newShape(ctx context.Context, conn *pgconn.PgConn, fields []pgconn.FieldDescription) (shape, error) {
	s, oids, known := make(shape, len(fields)), make([]string, len(fields)), true
	for i, field := range fields {
		common, is := forms[field.DataTypeOID]
		s[i] = member{kind: kind{form: common}, name: field.Name, label: append(appendString(nil, []byte(field.Name)), ':')}
		oids[i], known = strconv.FormatUint(uint64(field.DataTypeOID), 10), known && is
	}
	if known {
		return s, nil
	}
	found := conn.ExecParams(ctx, kindsQuery, [][]byte{[]byte("{" + strings.Join(oids, ",") + "}")}, nil, nil, nil).Read()
	for i, row := range found.Rows[:min(len(found.Rows), len(s))] {
		s[i].form = forms[uint32(number(row[0]))]
		if len(row[1]) > 0 {
			s[i].delimiter = row[1][0]
		}
	}
	return s, found.Err
}

// number reads a number of the catalogue; null is 0.
func number(text []byte) uint64 {
	n, _ := strconv.ParseUint(string(text), 10, 64)
	return n
}

// append writes the object of a row whose values are in text format, with nil for null. omitted may be nil.
func (s shape) append(to []byte, values [][]byte, omitted []bool) []byte {
	before := byte('{')
	for i := range s {
		if omitted != nil && omitted[i] {
			continue
		}
		m := &s[i]
		to = append(append(to, before), m.label...)
		before = ','
		switch value := values[i]; {
		case value == nil:
			to = append(to, "null"...)
		case m.delimiter != 0:
			to = m.appendArray(to, value)
		default:
			to = m.form.append(to, value)
		}
	}
	if before == '{' {
		to = append(to, '{')
	}
	return append(to, '}')
}

// append writes a text as a string where JSON or RFC 3339 has no such value: NaN, infinity, and years beyond 1 to 9999.
func (f form) append(to, text []byte) []byte {
	const seconds = len("2006-01-02 15:04:05")
	switch last := len(text) - 1; {
	case last < 0:
	case f == formNumber && text[last]-'0' <= 9, f == formDocument:
		return append(to, text...)
	case f == formBoolean:
		return strconv.AppendBool(to, text[0] == 't')
	case f == formInstant && len(text) >= seconds && text[10] == ' ' && text[last] != 'C':
		to = append(append(to, '"'), text[:10]...)
		to = append(append(to, 'T'), bytes.TrimSuffix(text[11:], []byte("+00"))...)
		return append(to, 'Z', '"')
	}
	return appendString(to, text)
}

func appendString(to, text []byte) []byte {
	to, _ = jsontext.AppendQuote(to, text) // the server sends UTF-8, and anything else would be replaced
	return to
}

// appendArray writes an array as nested lists, without its bounds.
func (k kind) appendArray(to, text []byte) []byte {
	for at := max(bytes.IndexByte(text, '{'), 0); at < len(text); at++ {
		switch text[at] {
		case '{':
			to = append(to, '[')
		case '}':
			to = append(to, ']')
		case k.delimiter:
			to = append(to, ',')
		case '"':
			// The element loses its escapes behind the end of the output, and its JSON then takes its place.
			start := len(to)
			for at++; at < len(text) && text[at] != '"'; at++ {
				if text[at] == '\\' && at+1 < len(text) {
					at++
				}
				to = append(to, text[at])
			}
			end := len(to)
			to = k.form.append(to, to[start:end])
			to = append(to[:start], to[end:]...)
		default:
			start := at
			for at+1 < len(text) && text[at+1] != k.delimiter && text[at+1] != '}' {
				at++
			}
			if element := text[start : at+1]; string(element) == "NULL" {
				to = append(to, "null"...)
			} else {
				to = k.form.append(to, element)
			}
		}
	}
	return to
}
