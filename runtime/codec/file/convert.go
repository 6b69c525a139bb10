package file

import (
	"math"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/bitutil"

	"nervix/generated/datatype"
	"nervix/runtime/codec"
	"nervix/runtime/columnar"
)

// As returns the values as the column of a field with a type; nil if one of them needs a closer look. The column is made
// anew from the buffers, so that a damaged file fails here and not in the graph.
func (p *Part) As(field *codec.Field, t arrow.DataType) arrow.Array {
	c := conversion{to: t, rows: p.Values.Len()}
	if p.Values.NullN() > 0 {
		if !field.Optional || len(p.Values.NullBitmapBytes()) == 0 {
			return nil
		}
		c.validity = bitsOf(p.Values.Data(), 0)
	}
	switch same := p.Values.DataType().ID() == t.ID(); {
	case field.Verbatim:
	case field.Decimal:
		if from, is := p.Values.(*array.Decimal128); is && field.Kind == datatype.KindI64 && scaleOf(from) == field.Places {
			return decimals(&c, from, math.MaxInt64, func(digits int64) int64 { return digits })
		}
	case field.Kind == datatype.KindString:
		return c.texts(p.Values)
	case field.Kind == datatype.KindDatetime:
		return c.instants(p.Values, p.spelling.Zone == nil)
	case field.Kind == datatype.KindBool && same:
		truths := bitsOf(p.Values.Data(), 1)
		for i, valid := range c.validity {
			truths[i] &= valid
		}
		return columnar.Fixed(t, c.rows, c.validity, truths)
	case field.Kind <= datatype.KindF64 && same:
		if column := c.fixed(p.Values.Data(), columnar.Width(field.Kind)); p.spelling.NaN || Finite(column) {
			return column
		}
	case field.Kind == datatype.KindI64 && p.Values.DataType().ID() == arrow.INT32:
		return scaled(&c, p.Values.(*array.Int32).Values(), 1)
	case field.Kind == datatype.KindF64 && p.Values.DataType().ID() == arrow.DECIMAL128:
		from := p.Values.(*array.Decimal128)
		if scale := scaleOf(from); scale >= 0 && scale <= codec.ShortDigits {
			unit := math.Pow10(scale)
			return decimals(&c, from, int64(math.Pow10(codec.ShortDigits))-1, func(digits int64) float64 { return float64(digits) / unit })
		}
	}
	return nil
}

// conversion is what is known of a column before its values. Below a null those are zero, as a decoder leaves them.
type conversion struct {
	to       arrow.DataType
	rows     int
	validity []byte
}

func (c *conversion) null(row int) bool {
	return c.validity != nil && bitutil.BitIsNotSet(c.validity, row)
}

// bitsOf copies the bits that a buffer has for the rows of a column.
func bitsOf(values arrow.ArrayData, buffer int) []byte {
	bits := make([]byte, bitutil.BytesForBits(int64(values.Len())))
	bitutil.CopyBitmap(values.Buffers()[buffer].Bytes(), values.Offset(), values.Len(), bits, 0)
	return bits
}

func (c *conversion) fixed(from arrow.ArrayData, width int) arrow.Array {
	values := slices.Clip(from.Buffers()[1].Bytes())[from.Offset()*width:][:c.rows*width]
	if c.validity != nil {
		values = slices.Clone(values)
		for row := range c.rows {
			if c.null(row) {
				clear(values[row*width:][:width])
			}
		}
	}
	return columnar.Fixed(c.to, c.rows, c.validity, values)
}

// Finite reports whether a column has neither NaN nor an infinity.
func Finite(column arrow.Array) bool {
	switch c := column.(type) {
	case *array.Float64:
		return allFinite(c.Values())
	case *array.Float32:
		return allFinite(c.Values())
	case array.ListLike:
		return Finite(c.ListValues())
	}
	return true
}

func allFinite[T float32 | float64](values []T) bool {
	for _, value := range values {
		if !(math.Abs(float64(value)) <= math.MaxFloat64) {
			return false
		}
	}
	return true
}

// instants converts times and dates. inUTC tells that those without a zone are.
func (c *conversion) instants(values arrow.Array, inUTC bool) arrow.Array {
	switch from := values.(type) {
	case *array.Timestamp:
		if t := from.DataType().(*arrow.TimestampType); inUTC || t.TimeZone != "" {
			return scaled(c, from.Values(), int64(t.Unit.Multiplier()))
		}
	case *array.Date32:
		if inUTC {
			return scaled(c, from.Values(), int64(24*time.Hour))
		}
	}
	return nil
}

func scaled[T ~int32 | ~int64](c *conversion, from []T, factor int64) arrow.Array {
	values, most := make([]int64, c.rows), math.MaxInt64/factor
	for row, value := range from[:c.rows] {
		switch {
		case c.null(row):
		case int64(value) > most || int64(value) < -most:
			return nil
		default:
			values[row] = int64(value) * factor
		}
	}
	return columnar.Fixed(c.to, c.rows, c.validity, arrow.GetBytes(values))
}

func scaleOf(from *array.Decimal128) int { return int(from.DataType().(arrow.DecimalType).GetScale()) }

// decimals converts those whose digits make at most some number.
func decimals[T int64 | float64](c *conversion, from *array.Decimal128, most int64, convert func(digits int64) T) arrow.Array {
	values := make([]T, c.rows)
	for row, value := range from.Values()[:c.rows] {
		switch low := int64(value.LowBits()); {
		case c.null(row):
		case value.HighBits() != low>>63 || low > most || low < -most:
			return nil
		default:
			values[row] = convert(low)
		}
	}
	return columnar.Fixed(c.to, c.rows, c.validity, arrow.GetBytes(values))
}

func (c *conversion) texts(values arrow.Array) arrow.Array {
	switch from := values.(type) {
	case *array.String:
		return textsAt(c, from.ValueOffsets(), from.ValueBytes())
	case *array.LargeString:
		return textsAt(c, from.ValueOffsets(), from.ValueBytes())
	case *array.Dictionary:
		if words, is := from.Dictionary().(*array.String); is && words.NullN() == 0 {
			offsets, text := make([]int64, c.rows+1), []byte(nil)
			for row := 0; row < c.rows && len(text) <= codec.MaximumText; row++ {
				if !c.null(row) {
					text = append(text, words.Value(from.GetValueIndex(row))...)
				}
				offsets[row+1] = int64(len(text))
			}
			return textsAt(c, offsets, text)
		}
	}
	return nil
}

// textsAt takes the text that begins at the first of its offsets, if each row of it is UTF-8.
func textsAt[T int32 | int64](c *conversion, from []T, text []byte) arrow.Array {
	if len(text) > codec.MaximumText || !utf8.Valid(text) {
		return nil
	}
	offsets := make([]int32, c.rows+1)
	for row := range c.rows {
		begin, end := int(offsets[row]), int(from[row+1]-from[0])
		if end < begin || end > len(text) || end > begin && (c.null(row) || !utf8.RuneStart(text[begin])) {
			return nil
		}
		offsets[row+1] = int32(end)
	}
	return columnar.Strings(c.rows, c.validity, offsets, text)
}
