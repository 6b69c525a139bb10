// Code generated from spec/ by go generate. DO NOT EDIT.

package canonical

import (
	"bytes"
	"math"
	"unicode/utf8"

	"capnproto.org/go/capnp/v3"
)

// Decoder reads the wire form of one record. Its methods read from the struct that was entered last.
// After a fault they give zero values.
type Decoder struct {
	walk
	data []byte
}

// NewDecoder enters the root of untrusted bytes; name labels the faults. What the decoder allocates is
// bounded by the length of data: every object of a canonical message is reached exactly once, hence the
// traversal limit.
func NewDecoder(name string, data []byte) *Decoder {
	d := &Decoder{walk: walk{name: name}, data: data}
	switch {
	case len(data) > MaxBytes:
		d.fail(TooLarge, nil)
	case len(data) == 0 || len(data)%8 != 0:
		d.fail(Malformed, nil)
	default:
		message := &capnp.Message{
			Arena:         capnp.SingleSegment(data),
			TraverseLimit: uint64(len(data)),
			DepthLimit:    4 * MaxDepth,
		}
		d.open(message.Root())
	}
	return d
}

// Err gives the first fault, which is an *Error, or nil.
//
//go:noinline
func (d *Decoder) Err() error {
	if d.fault == nil {
		return nil
	}
	return d.fault
}

// Canonical takes the encoding of the record that was read, and tells whether it gives the same bytes.
func (d *Decoder) Canonical(again []byte, err error) bool {
	if err != nil || !bytes.Equal(again, d.data) {
		d.fail(NotCanonical, err)
	}
	return d.fault == nil
}

// Bool reads a truth value.
//
//go:noinline
func (d *Decoder) Bool(bit capnp.BitOffset) bool { return d.record.Bit(bit) }

// Uint8 reads a number.
//
//go:noinline
func (d *Decoder) Uint8(offset capnp.DataOffset) uint8 { return d.record.Uint8(offset) }

// Uint16 reads a number.
//
//go:noinline
func (d *Decoder) Uint16(offset capnp.DataOffset) uint16 { return d.record.Uint16(offset) }

// Uint32 reads a number.
//
//go:noinline
func (d *Decoder) Uint32(offset capnp.DataOffset) uint32 { return d.record.Uint32(offset) }

// Uint64 reads a number.
//
//go:noinline
func (d *Decoder) Uint64(offset capnp.DataOffset) uint64 { return d.record.Uint64(offset) }

// Int32 reads a number.
//
//go:noinline
func (d *Decoder) Int32(offset capnp.DataOffset) int32 { return int32(d.record.Uint32(offset)) }

// Int64 reads a number.
//
//go:noinline
func (d *Decoder) Int64(offset capnp.DataOffset) int64 { return int64(d.record.Uint64(offset)) }

// Float64 reads a number.
//
//go:noinline
func (d *Decoder) Float64(offset capnp.DataOffset) float64 {
	return math.Float64frombits(d.record.Uint64(offset))
}

// Enum reads a value of an enum that has total values.
func (d *Decoder) Enum(field string, offset capnp.DataOffset, total int) uint8 {
	value := d.record.Uint16(offset)
	if int(value) >= total {
		d.failField(field, UnknownEnum, nil)
		return 0
	}
	return uint8(value)
}

// Text reads a text.
func (d *Decoder) Text(field string, pointer uint16) string {
	value := d.follow(field, pointer).Text()
	if !utf8.ValidString(value) {
		d.failField(field, InvalidText, nil)
		return ""
	}
	return value
}

// Bytes reads a byte string; an empty one is nil.
func (d *Decoder) Bytes(field string, pointer uint16) []byte {
	return own(d.follow(field, pointer).Data())
}

// follow reads the pointer of a field that is not entered.
func (d *Decoder) follow(field string, pointer uint16) capnp.Ptr {
	target, err := d.record.Ptr(pointer)
	if err != nil {
		d.failField(field, Malformed, err)
		return capnp.Ptr{}
	}
	return target
}

// own copies bytes out of the message, so that the record does not pin it.
func own(value []byte) []byte {
	if len(value) == 0 {
		return nil
	}
	return bytes.Clone(value)
}

// Has tells whether an optional record or union has a value.
//
//go:noinline
func (d *Decoder) Has(pointer uint16) bool { return d.record.HasPtr(pointer) }

// Enter descends into a nested record or union. If it tells so, the caller reads that and calls Leave.
func (d *Decoder) Enter(field string, pointer uint16) bool {
	return d.enter(field) && d.open(d.record.Ptr(pointer))
}

// Variant gives the number of the variant of the union that was entered, and goes on in the record of
// that. The numbers run from 1 to total, and a fault gives 0.
func (d *Decoder) Variant(total uint16) uint16 {
	number := d.record.Uint16(0)
	if number == 0 || number > total {
		d.fail(MissingVariant, nil)
		return 0
	}
	if !d.open(d.record.Ptr(0)) {
		return 0
	}
	return number
}

// open makes the struct behind a pointer the current one.
func (d *Decoder) open(target capnp.Ptr, err error) bool {
	if d.failed(err) {
		return false
	}
	d.record = target.Struct()
	return true
}

// List descends into a list and gives its length, which is bounded. Unless that is 0, the caller reads
// each Element.
func (d *Decoder) List(field string, pointer uint16) int {
	if !d.enter(field) {
		return 0
	}
	target, err := d.record.Ptr(pointer)
	if d.failed(err) {
		return 0
	}
	list := target.List()
	switch {
	case list.Len() > MaxElements:
		d.fail(TooLong, nil)
		return 0
	case list.Len() == 0:
		d.Leave()
		return 0
	}
	d.last().list = list
	return list.Len()
}

// readList reads a list whose elements are no structs; an empty one is nil.
func readList[T any, L ~capnp.ListKind](d *Decoder, field string, pointer uint16, read func(L, int) T) []T {
	n := d.List(field, pointer)
	if n == 0 {
		return nil
	}
	values := make([]T, n)
	place := d.last()
	for i := 0; i < n && d.fault == nil; i++ {
		place.index = i
		values[i] = read(L(place.list), i)
	}
	d.Leave()
	return values
}

// TextList reads a list of texts.
//
//go:noinline
func (d *Decoder) TextList(field string, pointer uint16) []string {
	return readList(d, field, pointer, func(list capnp.TextList, i int) string {
		value, err := list.At(i)
		if !d.failed(err) && !utf8.ValidString(value) {
			d.fail(InvalidText, nil)
		}
		return value
	})
}

// BytesList reads a list of byte strings.
//
//go:noinline
func (d *Decoder) BytesList(field string, pointer uint16) [][]byte {
	return readList(d, field, pointer, func(list capnp.DataList, i int) []byte {
		value, err := list.At(i)
		d.failed(err)
		return own(value)
	})
}

// Enums reads a list of values of an enum that has total values.
func Enums[T ~uint8](d *Decoder, field string, pointer uint16, total int) []T {
	return readList(d, field, pointer, func(list capnp.UInt16List, i int) T {
		value := list.At(i)
		if int(value) >= total {
			d.fail(UnknownEnum, nil)
		}
		return T(value)
	})
}

// Uint8List reads a list of numbers.
//
//go:noinline
func (d *Decoder) Uint8List(field string, pointer uint16) []uint8 {
	return readList(d, field, pointer, capnp.UInt8List.At)
}

// Uint16List reads a list of numbers.
//
//go:noinline
func (d *Decoder) Uint16List(field string, pointer uint16) []uint16 {
	return readList(d, field, pointer, capnp.UInt16List.At)
}

// Uint32List reads a list of numbers.
//
//go:noinline
func (d *Decoder) Uint32List(field string, pointer uint16) []uint32 {
	return readList(d, field, pointer, capnp.UInt32List.At)
}

// Uint64List reads a list of numbers.
//
//go:noinline
func (d *Decoder) Uint64List(field string, pointer uint16) []uint64 {
	return readList(d, field, pointer, capnp.UInt64List.At)
}

// Int32List reads a list of numbers.
//
//go:noinline
func (d *Decoder) Int32List(field string, pointer uint16) []int32 {
	return readList(d, field, pointer, capnp.Int32List.At)
}

// Int64List reads a list of numbers.
//
//go:noinline
func (d *Decoder) Int64List(field string, pointer uint16) []int64 {
	return readList(d, field, pointer, capnp.Int64List.At)
}

// Float64List reads a list of numbers.
//
//go:noinline
func (d *Decoder) Float64List(field string, pointer uint16) []float64 {
	return readList(d, field, pointer, capnp.Float64List.At)
}
