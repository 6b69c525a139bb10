package lake

import (
	"encoding/binary"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/decimal128"
)

// putDecimal writes a number with a sign, digits and a point. Surplus places are rounded, a half away from zero.
// The parser of the library allocates for each value.
func putDecimal[T string | []byte](to []byte, text T, t *arrow.Decimal128Type) (reason string) {
	const noNumber = "is no decimal number"
	negative := len(text) > 0 && text[0] == '-'
	if negative || len(text) > 0 && text[0] == '+' {
		text = text[1:]
	}
	var value decimal128.Num
	var digits, significant int32
	places, up := int32(-1), false // behind the point
	push := func(digit byte) {
		if significant > 0 || digit > 0 {
			significant++
		}
		if significant <= t.Precision {
			twice := value.Add(value)
			four := twice.Add(twice)
			value = four.Add(four).Add(twice).Add(decimal128.FromU64(uint64(digit)))
		}
	}
	for i := range len(text) {
		switch digit := text[i] - '0'; {
		case text[i] == '.' && places < 0:
			places = 0
			continue
		case digit > 9:
			return noNumber
		case places < t.Scale:
			push(digit)
		case places == t.Scale:
			up = digit >= 5
		}
		if digits++; places >= 0 {
			places++
		}
	}
	if digits == 0 {
		return noNumber
	}
	for range t.Scale - max(places, 0) {
		push(0)
	}
	if up {
		value = value.Add(decimal128.FromU64(1))
	}
	if significant > t.Precision || !value.FitsInPrecision(t.Precision) {
		return outOfRange
	}
	if negative {
		value = value.Negate()
	}
	binary.LittleEndian.PutUint64(to, value.LowBits())
	binary.LittleEndian.PutUint64(to[8:], uint64(value.HighBits()))
	return ""
}
