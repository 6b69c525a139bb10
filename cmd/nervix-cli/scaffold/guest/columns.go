package guest

import (
	"encoding/binary"
	"time"
	"unsafe"

	"nervix/runtime/guest/wire"
)

// column is one that a callback makes. Its memory serves the next.
type column struct {
	wire.Column
	field *wire.Field
	used  bool
	// nullRows are the rows without a value.
	nullRows []int
}

func (r *Route) column(name string, kind wire.Kind, element bool) *column {
	at := find(r.schema, name, kind, element)
	if r.columns[at] == nil {
		r.columns[at] = &column{Column: wire.Column{Items: &wire.Column{}}}
	}
	c := r.columns[at]
	if !c.used {
		c.used, c.field, c.Rows, c.nullRows = true, &r.schema.Fields[at], 0, c.nullRows[:0]
		c.Values, c.Offsets, c.Items.Values, c.Items.Rows = c.Values[:0], append(c.Offsets[:0], 0, 0, 0, 0), c.Items.Values[:0], 0
	}
	return c
}

func (c *column) finish() wire.Column {
	if c.Nulls, c.Validity = len(c.nullRows), c.Validity[:0]; c.Nulls > 0 {
		for range (c.Rows + 7) / 8 {
			c.Validity = append(c.Validity, 0xff)
		}
		for _, row := range c.nullRows {
			c.Validity[row>>3] &^= 1 << (row & 7)
		}
	}
	return c.Column
}

func (c *column) null() {
	if !c.field.Optional {
		refuse("field '%s' is not OPTIONAL, and gets a null", c.field.Name)
	}
	c.nullRows = append(c.nullRows, c.Rows)
}

func (c *column) endAt(offset int) {
	c.Offsets = binary.LittleEndian.AppendUint32(c.Offsets, uint32(offset))
	c.Rows++
}

func appendNumbers[T Number](to []byte, values ...T) []byte {
	return append(to, unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(values))), len(values)*int(unsafe.Sizeof(T(0))))...)
}

// NumberColumn is a column of the output.
type NumberColumn[T Number] struct{ c *column }

// Append adds the value of the next row.
func (w NumberColumn[T]) Append(value T) {
	w.c.Values = appendNumbers(w.c.Values, value)
	w.c.Rows++
}

// AppendNull leaves the next row without a value.
func (w NumberColumn[T]) AppendNull() {
	w.c.null()
	w.Append(0)
}

// Write returns a column of numbers of any type. Like the methods of Route, it ends the callback with a global error if
// the relay has no such field, or one of another type.
func Write[T Number](r *Route, name string) NumberColumn[T] {
	return NumberColumn[T]{r.column(name, kindOf[T](), false)}
}

// Int64 returns a column of I64.
func (r *Route) Int64(name string) NumberColumn[int64] { return Write[int64](r, name) }

// Float64 returns a column of F64.
func (r *Route) Float64(name string) NumberColumn[float64] { return Write[float64](r, name) }

// BoolColumn is a column of the output.
type BoolColumn struct{ c *column }

// Append adds the value of the next row.
func (w BoolColumn) Append(value bool) {
	c := w.c
	if c.Rows&7 == 0 {
		c.Values = append(c.Values, 0)
	}
	if value {
		c.Values[c.Rows>>3] |= 1 << (c.Rows & 7)
	}
	c.Rows++
}

// AppendNull leaves the next row without a value.
func (w BoolColumn) AppendNull() {
	w.c.null()
	w.Append(false)
}

// Bool returns a column of BOOL.
func (r *Route) Bool(name string) BoolColumn { return BoolColumn{r.column(name, wire.Bool, false)} }

// TimeColumn is a column of the output.
type TimeColumn struct{ nanoseconds NumberColumn[int64] }

// Append adds the value of the next row, which lies between the years 1678 and 2261.
func (w TimeColumn) Append(value time.Time) {
	if !time.Unix(0, value.UnixNano()).Equal(value) {
		refuse("field '%s' gets a time that DATETIME cannot hold", w.nanoseconds.c.field.Name)
	}
	w.nanoseconds.Append(value.UnixNano())
}

// AppendNull leaves the next row without a value.
func (w TimeColumn) AppendNull() { w.nanoseconds.AppendNull() }

// Time returns a column of DATETIME.
func (r *Route) Time(name string) TimeColumn {
	return TimeColumn{NumberColumn[int64]{r.column(name, wire.Datetime, false)}}
}

// StringColumn is a column of the output. Its values must be UTF-8.
type StringColumn struct{ c *column }

// Append adds the value of the next row.
func (w StringColumn) Append(value string) {
	w.c.Values = append(w.c.Values, value...)
	w.c.endAt(len(w.c.Values))
}

// AppendBytes is Append for bytes, which it copies.
func (w StringColumn) AppendBytes(value []byte) {
	w.c.Values = append(w.c.Values, value...)
	w.c.endAt(len(w.c.Values))
}

// AppendNull leaves the next row without a value.
func (w StringColumn) AppendNull() {
	w.c.null()
	w.Append("")
}

// String returns a column of STRING.
func (r *Route) String(name string) StringColumn {
	return StringColumn{r.column(name, wire.String, false)}
}

// ListColumn is a column of the output.
type ListColumn[T Number] struct{ c *column }

// Append adds the elements of the next row, which it copies.
func (w ListColumn[T]) Append(values []T) {
	c := w.c
	if length := int(c.field.Type.Length); length > 0 && len(values) != length {
		refuse("field '%s' has %d element(s), and gets %d", c.field.Name, length, len(values))
	}
	c.Items.Values, c.Items.Rows = appendNumbers(c.Items.Values, values...), c.Items.Rows+len(values)
	c.endAt(c.Items.Rows)
}

// AppendNull leaves the next row without a value.
func (w ListColumn[T]) AppendNull() {
	w.c.null()
	w.Append(make([]T, w.c.field.Type.Length))
}

// WriteLists returns a column of an ARRAY or VEC of numbers.
func WriteLists[T Number](r *Route, name string) ListColumn[T] {
	return ListColumn[T]{r.column(name, kindOf[T](), true)}
}
