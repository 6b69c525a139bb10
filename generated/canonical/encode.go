// Code generated from spec/ by go generate. DO NOT EDIT.

package canonical

import (
	"bytes"
	"math"
	"sync"
	"unicode/utf8"

	"capnproto.org/go/capnp/v3"
	"github.com/zeebo/blake3"
)

// Encoder fills the wire form of one record. Its methods write into the struct that was entered last.
// They write no zero value, since a record has no room for a later field without a value. After a fault
// they do nothing more.
type Encoder struct {
	walk
	segment *capnp.Segment
}

// encoders are kept for the room of their paths, which would otherwise grow anew for each record.
var encoders = sync.Pool{New: func() any { return new(Encoder) }}

// NewEncoder starts a message and enters its root; name labels the faults.
func NewEncoder(name string, size Size) *Encoder {
	_, segment := capnp.NewSingleSegmentMessage(nil)
	e := encoders.Get().(*Encoder)
	e.name, e.segment = name, segment
	root, err := capnp.NewRootStruct(segment, size)
	if !e.failed(err) {
		e.record = root
	}
	return e
}

// Finish gives the canonical bytes or the first fault. The encoder must not be used afterwards.
func (e *Encoder) Finish() ([]byte, error) {
	defer e.release()
	if len(e.segment.Data()) > MaxBytes {
		e.fail(TooLarge, nil)
	}
	if e.fault != nil {
		return nil, e.fault
	}
	return bytes.Clone(e.segment.Data()), nil
}

func (e *Encoder) release() {
	e.segment.Message().Release()
	*e = Encoder{walk: walk{path: e.path[:0]}}
	encoders.Put(e)
}

// Digest gives the BLAKE3 digest of canonical bytes, or the error of their encoding.
//
//go:noinline
func Digest(data []byte, err error) ([32]byte, error) {
	if err != nil {
		return [32]byte{}, err
	}
	return blake3.Sum256(data), nil
}

// Bool writes a truth value.
//
//go:noinline
func (e *Encoder) Bool(bit capnp.BitOffset, value bool) {
	if value && e.fault == nil {
		e.record.SetBit(bit, true)
	}
}

// Uint8 writes a number.
//
//go:noinline
func (e *Encoder) Uint8(offset capnp.DataOffset, value uint8) {
	if value != 0 && e.fault == nil {
		e.record.SetUint8(offset, value)
	}
}

// Uint16 writes a number.
//
//go:noinline
func (e *Encoder) Uint16(offset capnp.DataOffset, value uint16) {
	if value != 0 && e.fault == nil {
		e.record.SetUint16(offset, value)
	}
}

// Uint32 writes a number.
//
//go:noinline
func (e *Encoder) Uint32(offset capnp.DataOffset, value uint32) {
	if value != 0 && e.fault == nil {
		e.record.SetUint32(offset, value)
	}
}

// Uint64 writes a number.
//
//go:noinline
func (e *Encoder) Uint64(offset capnp.DataOffset, value uint64) {
	if value != 0 && e.fault == nil {
		e.record.SetUint64(offset, value)
	}
}

// Int32 writes a number.
//
//go:noinline
func (e *Encoder) Int32(offset capnp.DataOffset, value int32) { e.Uint32(offset, uint32(value)) }

// Int64 writes a number.
//
//go:noinline
func (e *Encoder) Int64(offset capnp.DataOffset, value int64) { e.Uint64(offset, uint64(value)) }

// Float64 writes a number.
//
//go:noinline
func (e *Encoder) Float64(offset capnp.DataOffset, value float64) {
	e.Uint64(offset, math.Float64bits(value))
}

// Enum writes a value of an enum that has total values.
func (e *Encoder) Enum(field string, offset capnp.DataOffset, value uint8, total int) {
	if int(value) >= total {
		e.failField(field, UnknownEnum, nil)
	}
	e.Uint16(offset, uint16(value))
}

// Text writes a text.
func (e *Encoder) Text(field string, pointer uint16, value string) {
	if !utf8.ValidString(value) {
		e.failField(field, InvalidText, nil)
	}
	if value != "" && e.fault == nil {
		e.failed(e.record.SetText(pointer, value))
	}
}

// Bytes writes a byte string.
func (e *Encoder) Bytes(_ string, pointer uint16, value []byte) {
	if len(value) > 0 && e.fault == nil {
		e.failed(e.record.SetData(pointer, value))
	}
}

// Enter creates a nested record or union. If it tells so, the caller fills that and calls Leave.
func (e *Encoder) Enter(field string, pointer uint16, size Size) bool {
	return e.enter(field) && e.create(pointer, size)
}

// Variant gives the union that was entered a variant, and goes on in the record of that.
func (e *Encoder) Variant(number uint16, size Size) {
	if e.fault == nil {
		e.record.SetUint16(0, number)
		e.create(0, size)
	}
}

// Missing records that a union has no value.
//
//go:noinline
func (e *Encoder) Missing() { e.fail(MissingVariant, nil) }

// create makes a struct behind a pointer of the current one, and makes it the current one.
func (e *Encoder) create(pointer uint16, size Size) bool {
	record, err := capnp.NewStruct(e.segment, size)
	if e.failed(err) || e.failed(e.record.SetPtr(pointer, record.ToPtr())) {
		return false
	}
	e.record = record
	return true
}

// List creates a list of n records or unions. If it tells so, the caller fills each Element.
func (e *Encoder) List(field string, pointer uint16, n int, size Size) bool {
	if !e.enterList(field, n) {
		return false
	}
	list, err := capnp.NewCompositeList(e.segment, size, int32(n))
	e.last().list = list
	return !e.failed(err) && !e.failed(e.record.SetPtr(pointer, list.ToPtr()))
}

// enterList descends into a list of n elements; an empty list is absent on the wire.
func (e *Encoder) enterList(field string, n int) bool {
	if n == 0 || !e.enter(field) {
		return false
	}
	if n > MaxElements {
		e.fail(TooLong, nil)
	}
	return e.fault == nil
}

// putList writes a list whose elements are no structs.
func putList[T any, L ~capnp.ListKind](e *Encoder, field string, pointer uint16, values []T, create func(*capnp.Segment, int32) (L, error), put func(L, int, T)) {
	if !e.enterList(field, len(values)) {
		return
	}
	list, err := create(e.segment, int32(len(values)))
	if e.failed(err) || e.failed(e.record.SetPtr(pointer, capnp.List(list).ToPtr())) {
		return
	}
	for i := 0; i < len(values) && e.fault == nil; i++ {
		e.last().index = i
		put(list, i, values[i])
	}
	e.Leave()
}

// TextList writes a list of texts.
//
//go:noinline
func (e *Encoder) TextList(field string, pointer uint16, values []string) {
	putList(e, field, pointer, values, capnp.NewTextList, func(list capnp.TextList, i int, value string) {
		if utf8.ValidString(value) {
			e.failed(list.Set(i, value))
		} else {
			e.fail(InvalidText, nil)
		}
	})
}

// BytesList writes a list of byte strings.
//
//go:noinline
func (e *Encoder) BytesList(field string, pointer uint16, values [][]byte) {
	putList(e, field, pointer, values, capnp.NewDataList, func(list capnp.DataList, i int, value []byte) {
		e.failed(list.Set(i, value))
	})
}

// PutEnums writes a list of values of an enum that has total values.
func PutEnums[T ~uint8](e *Encoder, field string, pointer uint16, values []T, total int) {
	putList(e, field, pointer, values, capnp.NewUInt16List, func(list capnp.UInt16List, i int, value T) {
		if int(value) >= total {
			e.fail(UnknownEnum, nil)
		}
		list.Set(i, uint16(value))
	})
}

// Uint8List writes a list of numbers.
//
//go:noinline
func (e *Encoder) Uint8List(field string, pointer uint16, values []uint8) {
	putList(e, field, pointer, values, capnp.NewUInt8List, capnp.UInt8List.Set)
}

// Uint16List writes a list of numbers.
//
//go:noinline
func (e *Encoder) Uint16List(field string, pointer uint16, values []uint16) {
	putList(e, field, pointer, values, capnp.NewUInt16List, capnp.UInt16List.Set)
}

// Uint32List writes a list of numbers.
//
//go:noinline
func (e *Encoder) Uint32List(field string, pointer uint16, values []uint32) {
	putList(e, field, pointer, values, capnp.NewUInt32List, capnp.UInt32List.Set)
}

// Uint64List writes a list of numbers.
//
//go:noinline
func (e *Encoder) Uint64List(field string, pointer uint16, values []uint64) {
	putList(e, field, pointer, values, capnp.NewUInt64List, capnp.UInt64List.Set)
}

// Int32List writes a list of numbers.
//
//go:noinline
func (e *Encoder) Int32List(field string, pointer uint16, values []int32) {
	putList(e, field, pointer, values, capnp.NewInt32List, capnp.Int32List.Set)
}

// Int64List writes a list of numbers.
//
//go:noinline
func (e *Encoder) Int64List(field string, pointer uint16, values []int64) {
	putList(e, field, pointer, values, capnp.NewInt64List, capnp.Int64List.Set)
}

// Float64List writes a list of numbers.
//
//go:noinline
func (e *Encoder) Float64List(field string, pointer uint16, values []float64) {
	putList(e, field, pointer, values, capnp.NewFloat64List, capnp.Float64List.Set)
}
