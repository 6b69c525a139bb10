package datafile

import (
	"bytes"
	"time"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/revision"
	"nervix/runtime/instant"
)

// AppendCell appends text that has no type of its own as the JSON value that a field wants. What cannot be one
// becomes a string, which the decoder refuses with the name of the field.
func AppendCell(to []byte, field *revision.WireField, text []byte, decimalComma bool) []byte {
	switch field.Type {
	case revision.WireTypeString:
		if field.RFC3339 {
			if at, is := ParseInstant(text); is {
				return append(instant.Append(append(to, '"'), at), '"')
			}
		}
	case revision.WireTypeInteger, revision.WireTypeNumber:
		if number, is := appendNumber(to, text, decimalComma); is {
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
func appendNumber(to, text []byte, decimalComma bool) ([]byte, bool) {
	to, text = appendSign(to, text)
	whole, text := leadingDigits(text)
	var fraction []byte
	if len(text) > 0 && (text[0] == '.' || decimalComma && text[0] == ',') {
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

// layouts are the spellings of instants that mean the same in every country. Those without an offset are UTC.
var layouts = []string{
	"02/Jan/2006:15:04:05 -0700",
	"2006-01-02 15:04:05", "2006-01-02T15:04:05", "2006-01-02 15:04", "2006-01-02T15:04", "2006-01-02", "2006-01-02 15:04:05 UTC",
	"2006/1/2 15:04:05", "2006/1/2 15:04", "2006/1/2", "2.1.2006 15:04:05", "2.1.2006 15:04", "2.1.2006",
}

// ParseInstant reads an instant in one of the usual spellings, as nanoseconds since the Unix epoch.
func ParseInstant(text []byte) (int64, bool) {
	if at, is := instant.Parse(text); is {
		return at, true
	}
	if len(text) < len("1.1.2006") || len(text) > 40 || text[0]-'0' > 9 {
		return 0, false
	}
	for _, layout := range layouts {
		if at, err := time.Parse(layout, string(text)); err == nil {
			return at.UnixNano(), time.Unix(0, at.UnixNano()).Equal(at)
		}
	}
	return 0, false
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
