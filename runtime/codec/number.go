package codec

import (
	"bytes"
	"math"
	"strconv"
)

// SetDecimal writes the integer that counts the last of some places of a decimal number, such as 1234 for 12.34 and two
// places. It reports false for a text that is no number, has further digits that are not 0, or is beyond the kind.
func (c *Column) SetDecimal(row int, text []byte, places int) bool {
	negative := len(text) > 0 && text[0] == '-'
	if negative || len(text) > 0 && text[0] == '+' {
		text = text[1:]
	}
	if mark := bytes.IndexAny(text, "eE"); mark >= 0 {
		exponent, err := strconv.ParseInt(string(text[mark+1:]), 10, 16)
		if err != nil {
			return false
		}
		text, places = text[:mark], places+int(exponent)
	}
	whole, fraction, _ := bytes.Cut(text, []byte("."))
	magnitude, wanted := uint64(0), len(whole)+places
	for _, part := range [...][]byte{whole, fraction} {
		for _, character := range part {
			digit := uint64(character - '0')
			switch wanted--; {
			case digit > 9, wanted < 0 && digit > 0, wanted >= 0 && magnitude > (math.MaxUint64-digit)/10:
				return false
			case wanted >= 0:
				magnitude = magnitude*10 + digit
			}
		}
	}
	for ; wanted > 0 && magnitude > 0; wanted-- {
		if magnitude > math.MaxUint64/10 {
			return false
		}
		magnitude *= 10
	}
	return len(whole)+len(fraction) > 0 && c.SetInteger(row, magnitude, negative)
}

// AppendDecimal writes an integer with its last digits behind a point. It is the inverse of SetDecimal.
func (v *View) AppendDecimal(to []byte, row, places int) []byte {
	magnitude, negative := v.Integer(row)
	if negative {
		to = append(to, '-')
	}
	var room [20]byte
	digits := strconv.AppendUint(room[:0], magnitude, 10)
	if places == 0 {
		return append(to, digits...)
	}
	whole := max(len(digits)-places, 0)
	if to = append(to, digits[:whole]...); whole == 0 {
		to = append(to, '0')
	}
	to = append(to, '.')
	for range places - len(digits) {
		to = append(to, '0')
	}
	return append(to, digits[whole:]...)
}

// ParseBool reads the words of truth in any case, surrounded by blanks.
func ParseBool(text []byte) (value, ok bool) {
	text = bytes.TrimSpace(text)
	var word [5]byte
	if len(text) > len(word) {
		return false, false
	}
	for i, c := range text {
		if word[i] = c; c-'A' < 26 {
			word[i] += 'a' - 'A'
		}
	}
	switch string(word[:len(text)]) {
	case "t", "tr", "tru", "true", "y", "ye", "yes", "on", "1":
		return true, true
	case "f", "fa", "fal", "fals", "false", "n", "no", "of", "off", "0":
		return false, true
	}
	return false, false
}
