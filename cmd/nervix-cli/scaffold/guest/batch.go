package guest

import (
	"slices"
	"time"
	"unsafe"

	"nervix/runtime/guest/wire"
)

// Batch is rows of one branch. It and its columns can be read until Process returns.
type Batch struct {
	input  wire.Input
	schema *wire.Schema
	// mentioned are the rows that are emitted, failed or held.
	mentioned []bool
}

// Row names a row of the input.
type Row uint64

// Len returns the number of rows.
func (b *Batch) Len() int { return b.input.Rows }

// Row names a row for the Output of this callback.
func (b *Batch) Row(row int) Row {
	_ = b.mentioned[row]
	return Row(b.input.First + uint64(row))
}

// Hold keeps a row for a later callback, which must emit, fail or acknowledge it; keep the Row in the saved state.
// Its source waits meanwhile, and delivers it again after a restart. A Row from before that is ignored.
func (b *Batch) Hold(row int) Row {
	b.mentioned[row] = true
	return b.Row(row)
}

func (b *Batch) mention(row Row) {
	if at := uint64(row) - b.input.First; at < uint64(len(b.mentioned)) {
		b.mentioned[at] = true
	}
}

// find returns the place of a field that has one of some kinds. With an element, it must be a collection of that.
func find(schema *wire.Schema, name string, kind wire.Kind, element bool) int {
	at := slices.IndexFunc(schema.Fields, func(f wire.Field) bool { return f.Name == name })
	if at < 0 {
		refuse("relay '%s' has no field '%s'", schema.Relay, name)
	}
	switch has := schema.Fields[at].Type; {
	case element && (has.Element == nil || has.Element.Kind != kind):
		refuse("field '%s' of relay '%s' is %s, and no ARRAY or VEC of %s", name, schema.Relay, typeText(has), kind)
	case !element && has.Kind != kind:
		refuse("field '%s' of relay '%s' is %s, not %s", name, schema.Relay, typeText(has), kind)
	}
	return at
}

func typeText(t wire.Type) string {
	if t.Element == nil {
		return t.Kind.String()
	}
	return t.Kind.String() + "<" + typeText(*t.Element) + ">"
}

func (b *Batch) column(name string, kind wire.Kind) *wire.Column {
	return &b.input.Columns[find(b.schema, name, kind, false)]
}

// Number is a type of Go for the numbers of NSPL.
type Number interface {
	uint8 | int8 | uint16 | int16 | uint32 | int32 | uint64 | int64 | float32 | float64
}

func kindOf[T Number]() wire.Kind {
	switch any(T(0)).(type) {
	case uint8:
		return wire.U8
	case int8:
		return wire.I8
	case uint16:
		return wire.U16
	case int16:
		return wire.I16
	case uint32:
		return wire.U32
	case int32:
		return wire.I32
	case uint64:
		return wire.U64
	case int64:
		return wire.I64
	case float32:
		return wire.F32
	}
	return wire.F64
}

// view reads bytes as numbers. Both WebAssembly and Arrow put the lowest byte first.
func view[T Number](bytes []byte) []T {
	return unsafe.Slice((*T)(unsafe.Pointer(unsafe.SliceData(bytes))), len(bytes)/int(unsafe.Sizeof(T(0))))
}

// nulls is part of every column.
type nulls struct{ validity []byte }

// IsNull reports whether a row has no value. At returns anything for such a row.
func (n nulls) IsNull(row int) bool { return len(n.validity) > 0 && !bit(n.validity, row) }

func bit(bits []byte, at int) bool { return bits[at>>3]&(1<<(at&7)) != 0 }

// Numbers is a column of the input.
type Numbers[T Number] struct {
	nulls
	values []T
}

// At returns the value of a row.
func (c Numbers[T]) At(row int) T { return c.values[row] }

// Read returns a column of numbers of any type. Like the methods of Batch, it ends the callback with a global error if the
// input has no such field, or one of another type.
func Read[T Number](b *Batch, name string) Numbers[T] {
	c := b.column(name, kindOf[T]())
	return Numbers[T]{nulls{c.Validity}, view[T](c.Values)}
}

// Int64 returns a column of I64.
func (b *Batch) Int64(name string) Numbers[int64] { return Read[int64](b, name) }

// Float64 returns a column of F64.
func (b *Batch) Float64(name string) Numbers[float64] { return Read[float64](b, name) }

// Bools is a column of the input.
type Bools struct {
	nulls
	values []byte
}

// At returns the value of a row.
func (c Bools) At(row int) bool { return bit(c.values, row) }

// Bool returns a column of BOOL.
func (b *Batch) Bool(name string) Bools {
	c := b.column(name, wire.Bool)
	return Bools{nulls{c.Validity}, c.Values}
}

// Times is a column of the input.
type Times struct {
	nulls
	values []int64
}

// At returns the value of a row, in UTC.
func (c Times) At(row int) time.Time { return time.Unix(0, c.values[row]).UTC() }

// Time returns a column of DATETIME.
func (b *Batch) Time(name string) Times {
	c := b.column(name, wire.Datetime)
	return Times{nulls{c.Validity}, view[int64](c.Values)}
}

// Strings is a column of the input.
type Strings struct {
	nulls
	offsets []int32
	text    []byte
}

// At returns the value of a row.
func (c Strings) At(row int) string { return string(c.Bytes(row)) }

// Bytes is At without a copy. They must not be kept beyond the callback.
func (c Strings) Bytes(row int) []byte {
	return c.text[c.offsets[row]:c.offsets[row+1]:c.offsets[row+1]]
}

// String returns a column of STRING.
func (b *Batch) String(name string) Strings {
	c := b.column(name, wire.String)
	return Strings{nulls{c.Validity}, view[int32](c.Offsets), c.Values}
}

// Lists is a column of the input.
type Lists[T Number] struct {
	nulls
	offsets []int32
	length  int
	values  []T
}

// At returns the elements of a row. They must not be kept beyond the callback.
func (c Lists[T]) At(row int) []T {
	if c.length > 0 {
		return slices.Clip(c.values[row*c.length:][:c.length])
	}
	return slices.Clip(c.values[c.offsets[row]:c.offsets[row+1]])
}

// ReadLists returns a column of an ARRAY or VEC of numbers.
func ReadLists[T Number](b *Batch, name string) Lists[T] {
	at := find(b.schema, name, kindOf[T](), true)
	c := &b.input.Columns[at]
	return Lists[T]{nulls{c.Validity}, view[int32](c.Offsets), int(b.schema.Fields[at].Type.Length), view[T](c.Items.Values)}
}
