package program

import (
	"math"
	"unsafe"

	"nervix/generated/datatype"
)

// value is one of a script, whose checker has made sure of its type. Its three words travel in registers, and only
// what Roto shares by reference is allocated.
//
//	integer, bool, char, Timestamp   bits, with the sign extended
//	f32, f64                         bits of a float64
//	String                           ref is its first byte, and bits its length; the zero value is the empty one
//	None                             ref is absent, and bits counts the Some around it
//	Some(x)                          x itself, unless that is None
//	all others                       ref points to it
type value struct {
	bits uint64
	ref  any
}

type absent struct{}

// valueBytes is the size of an element of a list.
const valueBytes = int(unsafe.Sizeof(value{}))

var noValue = value{ref: absent{}}

func (v value) isAbsent() bool {
	_, is := v.ref.(absent)
	return is
}

func (v value) isNone() bool { return v.isAbsent() && v.bits == 0 }

func (v value) some() value {
	if v.isAbsent() {
		v.bits++
	}
	return v
}

func truthValue(condition bool) value { return value{bits: uint64(bit(condition))} }

func floatValue(number float64) value { return value{bits: math.Float64bits(number)} }

func (v value) float() float64 { return math.Float64frombits(v.bits) }

func textValue(text string) value {
	if text == "" {
		return value{}
	}
	return value{uint64(len(text)), unsafe.StringData(text)}
}

// borrowed views bytes that stay as they are until the call ends.
func borrowed(text []byte) value { return textValue(unsafe.String(unsafe.SliceData(text), len(text))) }

func (v value) text() string {
	if first, is := v.ref.(*byte); is {
		return unsafe.String(first, v.bits)
	}
	return ""
}

// bytes views a text, and must not be written to.
func (v value) bytes() []byte { return unsafe.Slice(unsafe.StringData(v.text()), len(v.text())) }

func (v value) list() *[]value { return v.ref.(*[]value) }

func (v value) column() *vector { return v.ref.(*vector) }

// equal compares two values that are or hold scalars of a kind.
func (r *interpreter) equal(kind datatype.Kind, a, b value) bool {
	if a.isAbsent() || b.isAbsent() {
		return a == b
	}
	if left, is := a.ref.(*[]value); is {
		right := *b.list()
		r.step(len(right))
		same := len(*left) == len(right)
		for i := 0; same && i < len(right); i++ {
			same = r.equal(kind, (*left)[i], right[i])
		}
		return same
	}
	switch {
	case kind == datatype.KindString:
		r.step(int(min(a.bits, b.bits)) / bytesPerStep)
		return a.text() == b.text()
	case isFloat(kind):
		return a.float() == b.float()
	}
	return a.bits == b.bits
}

// get returns a row of a scalar vector that is not null.
func (v *vector) get(row int) value {
	switch v.kind {
	case datatype.KindU8:
		return value{bits: uint64(v.values[row])}
	case datatype.KindI8:
		return value{bits: uint64(int8(v.values[row]))}
	case datatype.KindU16:
		return value{bits: uint64(*cell[uint16](v, row))}
	case datatype.KindI16:
		return value{bits: uint64(*cell[int16](v, row))}
	case datatype.KindU32:
		return value{bits: uint64(*cell[uint32](v, row))}
	case datatype.KindI32:
		return value{bits: uint64(*cell[int32](v, row))}
	case datatype.KindF32:
		return floatValue(float64(*cell[float32](v, row)))
	case datatype.KindBool:
		return truthValue(bitAt(v.values, row))
	case datatype.KindString:
		return borrowed(v.textAt(row))
	default:
		return value{bits: *cell[uint64](v, row)}
	}
}

// set writes a row of fixed width. The bits of a BOOL vector must be clear.
func (v *vector) set(row int, to value) {
	switch v.kind {
	case datatype.KindU8, datatype.KindI8:
		v.values[row] = uint8(to.bits)
	case datatype.KindU16, datatype.KindI16:
		*cell[uint16](v, row) = uint16(to.bits)
	case datatype.KindU32, datatype.KindI32:
		*cell[uint32](v, row) = uint32(to.bits)
	case datatype.KindF32:
		*cell[float32](v, row) = float32(to.float())
	case datatype.KindBool:
		v.values[row>>3] |= uint8(to.bits) << (row & 7)
	default:
		*cell[uint64](v, row) = to.bits
	}
}

func cell[T number](v *vector, row int) *T {
	return (*T)(unsafe.Pointer(&v.values[row*int(unsafe.Sizeof(T(0)))]))
}

// rowSource reads an argument row by row.
type rowSource struct {
	from *vector
	// elements is nil unless the argument is a collection.
	elements *vector
	lists    lists
}

func (r *interpreter) source(from *vector, element datatype.Kind) rowSource {
	source := rowSource{from: from}
	if from.kind == datatype.KindArray || from.kind == datatype.KindVec {
		source.elements, source.lists = r.vector(), listsOf(from)
		elementsOf(source.elements, from, element)
	}
	return source
}

func (s *rowSource) at(r *interpreter, row int) value {
	switch {
	case s.from.isNull(row):
		return noValue
	case s.elements == nil:
		return s.from.get(row * s.from.step())
	}
	first, until := s.lists.at(row)
	list := r.newList(int(until - first))
	for i := int(first); i < int(until); i++ {
		if s.elements.isNull(i) {
			r.trap("a list has a null element")
		}
		*list = append(*list, s.elements.get(i))
	}
	return value{ref: list}
}
