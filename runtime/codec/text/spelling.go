package text

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/text/instant"
)

// Instants appends a cell of a field as the JSON of an instant, and reports whether it spells one.
type Instants func(to []byte, field string, text []byte) ([]byte, bool)

// AppendJSON appends a cell as the value that a field of a JSON codec wants. What cannot be one becomes a string, which
// the decoder refuses with the name of the field.
func AppendJSON(to []byte, field *revision.WireField, text []byte, instants Instants) []byte {
	switch field.Type {
	case revision.WireTypeString:
		if field.RFC3339 {
			if spelled, is := instants(to, field.Name, text); is {
				return spelled
			}
		}
	case revision.WireTypeInteger, revision.WireTypeNumber:
		if number, is := AppendNumber(to, text); is {
			return number
		}
		if infinity := Infinity(text); infinity != "" {
			return AppendString(to, infinity)
		}
	case revision.WireTypeBoolean:
		if truth, is := codec.ParseBool(text); is {
			return strconv.AppendBool(to, truth)
		}
	case revision.WireTypeArray, revision.WireTypeObject:
		if jsontext.Value(text).IsValid() {
			return append(to, text...)
		}
	case revision.WireTypeNull:
	}
	return AppendString(to, text)
}

var (
	// GroupedNumber has points between its thousands and a decimal comma, and Thousands the other way round.
	GroupedNumber = regexp.MustCompile(`^[-+]?(?:\d+|[1-9]\d{0,2}(?:\.\d{3})+)(?:,\d+)?(?:[eE][-+]?\d+)?$`)
	Thousands     = regexp.MustCompile(`^[-+]?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$`)
	// spacedNumber has blanks between its thousands. Without the comma it might be the number of a telephone.
	spacedNumber = regexp.MustCompile(`^[-+]?[1-9]\d{0,2}(?:[ \x{a0}\x{202f}]\d{3})+,\d+$`)
)

// Infinity returns the spelling that the decoder has for an infinity; empty for another text.
func Infinity(text []byte) string {
	sign, rest := appendSign(make([]byte, 0, 1), text)
	switch {
	case !strings.EqualFold(string(rest), "inf") && !strings.EqualFold(string(rest), "infinity"):
		return ""
	case len(sign) > 0:
		return "-Inf"
	}
	return "+Inf"
}

// NoNumber stands for a cell that the decoder must refuse.
var NoNumber = []byte("?")

// PlainNumber rewrites a number that has a decimal mark, and the other mark between its thousands, as 1234.5. What
// is no such number becomes none of any kind. Without a mark nothing groups thousands.
func PlainNumber(text []byte, mark byte) []byte {
	switch {
	case mark == '.' && Thousands.Match(text):
		return bytes.ReplaceAll(text, []byte(","), nil)
	case mark != ',' || !bytes.ContainsAny(text, ".,"):
		return text
	case !GroupedNumber.Match(text):
		if !spacedNumber.Match(text) {
			return NoNumber
		}
		text = bytes.Join(bytes.Fields(text), nil)
	}
	return bytes.Replace(bytes.ReplaceAll(text, []byte("."), nil), []byte(","), []byte("."), 1)
}

// Truth returns the JSON of true, false, 1 and 0 in any case.
func Truth(text []byte) (string, bool) {
	switch {
	case bytes.EqualFold(text, []byte("true")), string(text) == "1":
		return "true", true
	case bytes.EqualFold(text, []byte("false")), string(text) == "0":
		return "false", true
	}
	return "", false
}

// AppendNumber appends a number as JSON spells it: no plus, no leading zeros, digits on both sides of a point.
func AppendNumber(to, text []byte) ([]byte, bool) {
	to, text = appendSign(to, text)
	whole, text := LeadingDigits(text)
	var fraction []byte
	if len(text) > 0 && text[0] == '.' {
		fraction, text = LeadingDigits(text[1:])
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
		exponent, rest := LeadingDigits(text)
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

// LeadingDigits cuts a text behind the digits that it begins with.
func LeadingDigits(text []byte) (digits, rest []byte) {
	size := 0
	for size < len(text) && text[size]-'0' <= 9 {
		size++
	}
	return text[:size], text[size:]
}

// AppendString appends a JSON string. Bytes that are not UTF-8 stay, so that the decoder names them.
func AppendString[Text string | []byte](to []byte, text Text) []byte {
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

// AppendInstant appends an instant as a JSON string.
func AppendInstant(to []byte, at int64) []byte {
	return append(instant.Append(append(to, '"'), at), '"')
}
