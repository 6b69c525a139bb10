package table

import (
	"encoding/hex"
	"math"
	"strconv"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/bitutil"

	"nervix/runtime/text/instant"
)

// Form tells how a column of a table wants its values written. The zero value is that of a text column.
type Form struct {
	// Microseconds cuts instants to them. A database would round, perhaps into the next day.
	Microseconds bool
	// Braces writes collections as arrays of SQL instead of JSON.
	Braces bool
	// TimeOfDay leaves out the date of instants.
	TimeOfDay bool
	// Hex writes the bytes of the value as \x and hexadecimal digits. With Braces it does so for each text in it.
	Hex bool
	// Documents tells that the texts are JSON, which a JSON array holds without quotes.
	Documents bool
}

// Nulls tells which rows of a column are null, without a call through an interface.
type Nulls struct {
	valid  []byte
	offset int
}

// NullsOf views the nulls of a column.
func NullsOf(column arrow.Array) Nulls {
	if column.NullN() == 0 {
		return Nulls{}
	}
	return Nulls{column.NullBitmapBytes(), column.Data().Offset()}
}

// Has reports whether a row is null.
func (n Nulls) Has(row int32) bool {
	return n.valid != nil && bitutil.BitIsNotSet(n.valid, n.offset+int(row))
}

// AppendText appends a value that is not null. Numbers have the fewest digits that read back exactly, and instants
// are those of RFC 3339 in UTC.
func AppendText(to []byte, column arrow.Array, row int, form Form) []byte {
	if start := len(to); form.Hex && !form.Braces {
		to = AppendText(to, column, row, Form{Documents: form.Documents})
		return toHex(to, start, `\x`)
	}
	switch c := column.(type) {
	case *array.String:
		return append(to, c.Value(row)...)
	case *array.Int64:
		return strconv.AppendInt(to, c.Value(row), 10)
	case *array.Int32:
		return strconv.AppendInt(to, int64(c.Value(row)), 10)
	case *array.Int16:
		return strconv.AppendInt(to, int64(c.Value(row)), 10)
	case *array.Int8:
		return strconv.AppendInt(to, int64(c.Value(row)), 10)
	case *array.Uint64:
		return strconv.AppendUint(to, c.Value(row), 10)
	case *array.Uint32:
		return strconv.AppendUint(to, uint64(c.Value(row)), 10)
	case *array.Uint16:
		return strconv.AppendUint(to, uint64(c.Value(row)), 10)
	case *array.Uint8:
		return strconv.AppendUint(to, uint64(c.Value(row)), 10)
	case *array.Float64:
		return appendFloat(to, c.Value(row), 64)
	case *array.Float32:
		return appendFloat(to, float64(c.Value(row)), 32)
	case *array.Boolean:
		return strconv.AppendBool(to, c.Value(row))
	case *array.Timestamp:
		return appendInstant(to, int64(c.Value(row)), form)
	default:
		return appendCollection(to, column.(array.ListLike), row, form)
	}
}

// appendInstant writes what time.RFC3339Nano does, in a third of the time.
func appendInstant(to []byte, nanoseconds int64, form Form) []byte {
	const date, seconds, microseconds = len("2006-01-02T"), len("2006-01-02T15:04:05"), len("2006-01-02T15:04:05.000000")
	start := len(to)
	to = instant.Append(to, nanoseconds)
	end := len(to) - len("+00:00")
	if form.Microseconds {
		end = min(end, start+microseconds)
	}
	for end > start+seconds && (to[end-1] == '0' || to[end-1] == '.') {
		end--
	}
	if form.TimeOfDay {
		end = start + copy(to[start:], to[start+date:end])
	}
	return append(to[:end], 'Z')
}

// toHex replaces the bytes from start on by a prefix and their digits.
func toHex(text []byte, start int, prefix string) []byte {
	end := len(text)
	text = hex.AppendEncode(append(text, prefix...), text[start:end])
	return append(text[:start], text[end:]...)
}

func appendFloat(to []byte, value float64, bits int) []byte {
	switch size := math.Abs(value); {
	case math.IsInf(value, 1):
		return append(to, "Infinity"...)
	case math.IsInf(value, -1):
		return append(to, "-Infinity"...)
	case size != 0 && (size < 1e-6 || size >= 1e21):
		return strconv.AppendFloat(to, value, 'e', -1, bits)
	}
	return strconv.AppendFloat(to, value, 'f', -1, bits)
}

// appendCollection appends an ARRAY or a VEC. Its elements are never null.
func appendCollection(to []byte, column array.ListLike, row int, form Form) []byte {
	brackets := "[]"
	if form.Braces {
		brackets = "{}"
	}
	to = append(to, brackets[0])
	elements := column.ListValues()
	first, end := column.ValueOffsets(row)
	for i := int(first); i < int(end); i++ {
		if i > int(first) {
			to = append(to, ',')
		}
		switch e := elements.(type) {
		case *array.String:
			if form.Documents && !form.Braces {
				to = append(to, e.Value(i)...)
			} else {
				to = appendQuoted(to, e.Value(i), form)
			}
		case *array.Timestamp:
			to = append(AppendText(append(to, '"'), e, i, form), '"')
		default:
			to = AppendText(to, e, i, form)
		}
	}
	return append(to, brackets[1])
}

// appendQuoted appends a text as an element. Both notations escape quotes and backslashes alike.
func appendQuoted(to []byte, text string, form Form) []byte {
	const digits = "0123456789abcdef"
	if to = append(to, '"'); form.Hex {
		return append(toHex(append(to, text...), len(to), `\\x`), '"')
	}
	for i := range len(text) {
		switch c := text[i]; {
		case c == '"' || c == '\\':
			to = append(to, '\\', c)
		case c < ' ' && !form.Braces:
			to = append(to, '\\', 'u', '0', '0', digits[c>>4], digits[c&15])
		default:
			to = append(to, c)
		}
	}
	return append(to, '"')
}
