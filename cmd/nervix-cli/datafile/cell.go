package datafile

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/revision"
	"nervix/runtime/text/instant"
)

// AppendCell appends text that has no type of its own as the JSON value that a field wants. What cannot be one
// becomes a string, which the decoder refuses with the name of the field.
func AppendCell(to []byte, field *revision.WireField, text []byte) []byte {
	return new(Times).appendCell(to, field, text)
}

func (t *Times) appendCell(to []byte, field *revision.WireField, text []byte) []byte {
	switch field.Type {
	case revision.WireTypeString:
		if field.RFC3339 {
			if at, is := t.parse(field.Name, text); is {
				return appendInstant(to, at)
			}
			if written, is := wholeStamp(text); is && (written.year < 1677 || written.year > 2262) { // the decoder then names the range
				return fmt.Appendf(to, `"%04d-%02d-%02dT00:00:00Z"`, written.year, written.month, written.day)
			} else if is {
				t.tellUnclear(&written)
			}
		}
	case revision.WireTypeInteger, revision.WireTypeNumber:
		if number, is := appendNumber(to, text); is {
			return number
		}
		if infinity := infinityOf(text); infinity != "" {
			return appendText(to, infinity)
		}
	case revision.WireTypeBoolean:
		if truth, is := parseTruth(text); is {
			return append(to, truth...)
		}
	case revision.WireTypeArray, revision.WireTypeObject:
		if jsontext.Value(text).IsValid() {
			return append(to, text...)
		}
	case revision.WireTypeNull:
	}
	return appendText(to, text)
}

func appendInstant(to []byte, at int64) []byte {
	return append(instant.Append(append(to, '"'), at), '"')
}

func isText(field *revision.WireField) bool {
	return field.Type == revision.WireTypeString && !field.RFC3339
}

// infinityOf returns the spelling that the decoder has for an infinity; empty for another text.
func infinityOf(text []byte) string {
	sign, rest := appendSign(make([]byte, 0, 1), text)
	switch {
	case !strings.EqualFold(string(rest), "inf") && !strings.EqualFold(string(rest), "infinity"):
		return ""
	case len(sign) > 0:
		return "-Inf"
	}
	return "+Inf"
}

var (
	commaNumber   = regexp.MustCompile(`(?m)(?:^|;) *"?-?[\d.]+,\d+"? *(?:;|\r|$)`)
	groupedNumber = regexp.MustCompile(`^[-+]?(?:\d+|[1-9]\d{0,2}(?:\.\d{3})+)(?:,\d+)?(?:[eE][-+]?\d+)?$`)
	// spacedNumber has blanks between its thousands. Without the comma it might be the number of a telephone.
	spacedNumber = regexp.MustCompile(`^[-+]?[1-9]\d{0,2}(?:[ \x{a0}\x{202f}]\d{3})+,\d+$`)
	// decimalComma finds a comma that cannot group thousands.
	decimalComma = regexp.MustCompile(`(?m)(?:^|;) *"?-?(?:[\d.]+,(?:\d\d?|\d{4,})|(?:0|\d{4,}|\d+\.[\d.]+),\d+)"? *(?:;|\r|$)`)
	thousands    = regexp.MustCompile(`^[-+]?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$`)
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
		fraction, rest := leadingDigits(text[at:])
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
		if !groupedNumber.MatchString(cell) {
			return false
		}
		pointed := strings.Contains(cell, ".")
		bare, padded = bare || !pointed && cell != "0", padded || pointed && strings.HasSuffix(cell, "0")
	}
	return bare && padded
}

// noNumber stands for a cell that the decoder must refuse.
var noNumber = []byte("?")

// isCode reports whether digits would not come back the same from a number, as 007, +49 and 12E5 do not.
func isCode(text []byte) bool {
	digits := bytes.TrimPrefix(text, []byte("-"))
	whole, rest := leadingDigits(digits)
	return text[0] == '+' && len(text) > 1 && text[1]|0x20 != 'i' || len(whole) > 1 && (whole[0] == '0' || len(rest) > 1 && rest[0]|0x20 == 'e' && rest[1]-'0' <= 9)
}

// plainNumber rewrites a number that has a decimal mark, and the other mark between its thousands, as 1234.5. What
// is no such number becomes none of any kind. Without a mark nothing groups thousands.
func plainNumber(text []byte, mark byte) []byte {
	switch {
	case mark == '.' && thousands.Match(text):
		return bytes.ReplaceAll(text, []byte(","), nil)
	case mark != ',' || !bytes.ContainsAny(text, ".,"):
		return text
	case !groupedNumber.Match(text):
		if !spacedNumber.Match(text) {
			return noNumber
		}
		text = bytes.Join(bytes.Fields(text), nil)
	}
	return bytes.Replace(bytes.ReplaceAll(text, []byte("."), nil), []byte(","), []byte("."), 1)
}

func parseTruth(text []byte) (string, bool) {
	switch {
	case bytes.EqualFold(text, []byte("true")), string(text) == "1":
		return "true", true
	case bytes.EqualFold(text, []byte("false")), string(text) == "0":
		return "false", true
	}
	return "", false
}

// appendNumber appends a number as JSON spells it: no plus, no leading zeros, digits on both sides of a point.
func appendNumber(to, text []byte) ([]byte, bool) {
	to, text = appendSign(to, text)
	whole, text := leadingDigits(text)
	var fraction []byte
	if len(text) > 0 && text[0] == '.' {
		fraction, text = leadingDigits(text[1:])
	}
	if len(whole)+len(fraction) == 0 {
		return nil, false
	}
	if whole = bytes.TrimLeft(whole, "0"); len(whole) == 0 {
		to = append(to, '0')
	}
	if to = append(to, whole...); len(fraction) > 0 {
		to = append(append(to, '.'), fraction...)
	}
	if len(text) > 0 && text[0]|0x20 == 'e' {
		to, text = appendSign(append(to, 'e'), text[1:])
		exponent, rest := leadingDigits(text)
		return append(to, exponent...), len(exponent) > 0 && len(rest) == 0
	}
	return to, len(text) == 0
}

func appendSign(to, text []byte) (extended, rest []byte) {
	if rest, is := bytes.CutPrefix(text, []byte("-")); is {
		return append(to, '-'), rest
	}
	return to, bytes.TrimPrefix(text, []byte("+"))
}

func leadingDigits(text []byte) (digits, rest []byte) {
	size := 0
	for size < len(text) && text[size]-'0' <= 9 {
		size++
	}
	return text[:size], text[size:]
}

// appendText appends a JSON string. Bytes that are not UTF-8 stay, so that the decoder names them.
func appendText[Text string | []byte](to []byte, text Text) []byte {
	const hex = "0123456789abcdef"
	to = append(to, '"')
	from := 0
	for at := range len(text) {
		if b := text[at]; b < ' ' || b == '"' || b == '\\' {
			to, from = append(append(to, text[from:at]...), '\\', 'u', '0', '0', hex[b>>4], hex[b&15]), at+1
		}
	}
	return append(append(to, text[from:]...), '"')
}
