package datafile

import (
	"bytes"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/revision"
	"nervix/runtime/text/instant"
)

// AppendCell appends text that has no type of its own as the JSON value that a field wants. What cannot be one
// becomes a string, which the decoder refuses with the name of the field.
func AppendCell(to []byte, field *revision.WireField, text []byte) []byte {
	switch field.Type {
	case revision.WireTypeString:
		if field.RFC3339 {
			if at, is := parseTime(text); is {
				return append(instant.Append(append(to, '"'), at), '"')
			}
		}
	case revision.WireTypeInteger, revision.WireTypeNumber:
		if number, is := appendNumber(to, text); is {
			return number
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

const longestInstant = 40

// layouts are the spellings of instants that mean the same in every country. Those without an offset are UTC.
var layouts = []string{
	"02/Jan/2006:15:04:05 -0700",
	"2006-01-02 15:04:05", "2006-01-02T15:04:05", "2006-01-02 15:04", "2006-01-02T15:04", "2006-01-02", "2006-01-02 15:04:05 UTC",
	"2006-01-02 15:04:05 -0700", "2006-01-02 15:04:05 -07:00", "2006-01-02 15:04:05Z07:00", "2006-01-02 15:04:05 -0700 MST",
	"2006/1/2 15:04:05", "2006/1/2 15:04", "2006/1/2", "2.1.2006 15:04:05", "2.1.2006 15:04", "2.1.2006",
}

// ParseInstant reads an instant in one of the usual spellings, as nanoseconds since the Unix epoch.
func ParseInstant(text []byte) (int64, bool) {
	if at, is := instant.Parse(text); is {
		return at, true
	}
	if len(text) < len("1.1.2006") || len(text) > longestInstant || text[0]-'0' > 9 {
		return 0, false
	}
	for _, layout := range layouts {
		if at, err := time.Parse(layout, string(text)); err == nil {
			return at.UnixNano(), time.Unix(0, at.UnixNano()).Equal(at)
		}
	}
	return 0, false
}

// Unit is that of a number which tells a time.
type Unit uint8

// The units. Digits are a date such as 20260131, with or without a time behind it.
const (
	Seconds Unit = iota
	Milliseconds
	Microseconds
	Nanoseconds
	Digits
)

// UnitOf returns the unit in which a number is a time before the year 5138.
func UnitOf(magnitude float64) Unit {
	switch {
	case magnitude >= 19000101 && magnitude < 21000000, magnitude >= 19000101e6 && magnitude < 21000000e6:
		return Digits
	case magnitude < 1e11:
		return Seconds
	case magnitude < 1e14:
		return Milliseconds
	case magnitude < 1e17:
		return Microseconds
	}
	return Nanoseconds
}

// parseTime reads an instant, or a number in the unit that its size tells.
func parseTime(text []byte) (int64, bool) {
	if at, is := ParseInstant(text); is {
		return at, true
	}
	whole, fraction, _ := strings.Cut(string(text), ".")
	count, err := strconv.ParseUint(whole, 10, 63)
	billionths, other := strconv.ParseUint((fraction + "000000000")[:9], 10, 63)
	unit := UnitOf(float64(count))
	if unit == Digits {
		at, err := time.Parse("20060102150405"[:len(strconv.FormatUint(count, 10))], string(text))
		return at.UnixNano(), err == nil
	}
	size := [...]uint64{1e9, 1e6, 1e3, 1}[unit]
	return int64(count*size + billionths*size/1e9), err == nil && other == nil && count < math.MaxInt64/size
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
