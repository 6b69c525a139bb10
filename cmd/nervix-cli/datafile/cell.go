package datafile

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"

	"nervix/generated/revision"
	textcodec "nervix/runtime/codec/text"
)

// AppendCell appends a cell as the JSON value that a field wants, with the usual spellings of instants.
func AppendCell(to []byte, field *revision.WireField, text []byte) []byte {
	return new(Times).appendCell(to, field, text)
}

func (t *Times) appendCell(to []byte, field *revision.WireField, text []byte) []byte {
	return textcodec.AppendJSON(to, field, text, t.appendSpelled)
}

// appendSpelled implements textcodec.Instants.
func (t *Times) appendSpelled(to []byte, field string, text []byte) ([]byte, bool) {
	if at, is := t.parse(field, text); is {
		return textcodec.AppendInstant(to, at), true
	}
	written, is := wholeStamp(text)
	if is && (written.year < 1677 || written.year > 2262) { // the decoder then names the range
		return fmt.Appendf(to, `"%04d-%02d-%02dT00:00:00Z"`, written.year, written.month, written.day), true
	}
	if is {
		t.tellUnclear(&written)
	}
	return nil, false
}

func isText(field *revision.WireField) bool {
	return field.Type == revision.WireTypeString && !field.RFC3339
}

var (
	commaNumber = regexp.MustCompile(`(?m)(?:^|;) *"?-?[\d.]+,\d+"? *(?:;|\r|$)`)
	// decimalComma finds a comma that cannot group thousands.
	decimalComma = regexp.MustCompile(`(?m)(?:^|;) *"?-?(?:[\d.]+,(?:\d\d?|\d{4,})|(?:0|\d{4,}|\d+\.[\d.]+),\d+)"? *(?:;|\r|$)`)
)

// hasDecimalPoint reports whether a cell of a table is a number whose point cannot group thousands.
func hasDecimalPoint(text []byte, separator byte) bool {
	ends := func(b byte) bool { return b == separator || b == '\n' || b == '\r' }
	for at := 0; ; {
		next := bytes.IndexByte(text[at:], '.')
		if next < 0 {
			return false
		}
		front := bytes.TrimRight(text[:at+next], "0123456789")
		whole := text[len(front) : at+next]
		at += next + 1
		fraction, rest := textcodec.LeadingDigits(text[at:])
		if len(fraction) == 0 || len(fraction) == 3 && len(whole) > 0 && len(whole) <= 3 && whole[0] != '0' {
			continue
		}
		padding := strings.ReplaceAll(` "`, string(separator), "")
		front, rest = bytes.TrimRight(front, padding+"+-"), bytes.TrimLeft(rest, padding)
		if (len(front) == 0 || ends(front[len(front)-1])) && (len(rest) == 0 || ends(rest[0])) {
			return true
		}
	}
}

// groupsThousands reports whether a column has numbers such as 950 and 1.500, and no others. Fractions are written at
// one width, or without zeros at their end.
func groupsThousands(rows []row, column int) bool {
	bare, padded := false, false
	for _, r := range rows {
		if column >= len(r.cells) || r.kinds[column] != numberKind {
			continue
		}
		cell := r.cells[column]
		if !textcodec.GroupedNumber.MatchString(cell) {
			return false
		}
		pointed := strings.Contains(cell, ".")
		bare, padded = bare || !pointed && cell != "0", padded || pointed && strings.HasSuffix(cell, "0")
	}
	return bare && padded
}

// isCode reports whether digits would not come back the same from a number, as 007, +49 and 12E5 do not.
func isCode(text []byte) bool {
	digits := bytes.TrimPrefix(text, []byte("-"))
	whole, rest := textcodec.LeadingDigits(digits)
	return text[0] == '+' && len(text) > 1 && text[1]|0x20 != 'i' || len(whole) > 1 && (whole[0] == '0' || len(rest) > 1 && rest[0]|0x20 == 'e' && rest[1]-'0' <= 9)
}
