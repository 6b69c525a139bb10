package table

import (
	"encoding/binary"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/bitutil"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/runtime/columnar"
)

// absent is the place of a row whose values are all null.
const absent = -1

// unpack reads a value at each place, which it moves on. Texts that stay unread become nulls.
func (f *form) unpack(packed []byte, places []int, unread bool) arrow.Array {
	validity := f.validity(packed, places)
	has := func(i int) bool { return validity == nil || bitutil.BitIsSet(validity, i) }
	if f.width == 8 {
		words := make([]uint64, len(places))
		for i, at := range places {
			if has(i) {
				words[i], places[i] = binary.NativeEndian.Uint64(packed[at:]), at+8
			}
		}
		return columnar.Fixed(f.dataType, len(places), validity, arrow.GetBytes(words))
	}
	if f.kind == arrow.STRING && unread {
		for i, at := range places {
			if has(i) {
				length, read := binary.Uvarint(packed[at:])
				places[i] = at + read + int(length)
			}
		}
		return columnar.Nulls(f.dataType, len(places))
	}
	if f.kind == arrow.STRING {
		offsets := make([]int32, len(places)+1)
		for i, at := range places {
			if offsets[i+1] = offsets[i]; has(i) {
				length, read := binary.Uvarint(packed[at:])
				offsets[i+1], places[i] = offsets[i]+int32(length), at+read
			}
		}
		text := make([]byte, offsets[len(places)])
		for i, at := range places {
			if offsets[i] < offsets[i+1] {
				places[i] += copy(text[offsets[i]:offsets[i+1]], packed[at:])
			}
		}
		return columnar.Strings(len(places), validity, offsets, text)
	}
	t := f.target(len(places))
	for i, at := range places {
		if has(i) {
			places[i] = t.get(packed, at, 1)
		} else {
			t.skip(1)
		}
	}
	return t.finish(validity)
}

// validity reads which values are there; nil if all are.
func (f *form) validity(packed []byte, places []int) (validity []byte) {
	if !f.nullable && !slices.Contains(places, absent) {
		return nil
	}
	for i, at := range places {
		if at != absent && f.nullable {
			places[i]++
		}
		if at != absent && (!f.nullable || packed[at] != 0) {
			continue
		}
		if validity == nil {
			validity = make([]byte, bitutil.BytesForBits(int64(len(places))))
			bitutil.SetBitsTo(validity, 0, int64(len(places)), true)
		}
		bitutil.ClearBit(validity, i)
	}
	return validity
}

// target is a column that is being unpacked. A truth value has a byte until the end.
type target struct {
	*form
	count    int
	values   []byte
	offsets  []int32
	elements *target
}

func (f *form) target(rows int) *target {
	t := &target{form: f}
	if f.kind == arrow.STRING || f.kind == arrow.LIST {
		t.offsets = make([]int32, 1, rows+1)
	}
	if f.element != nil {
		t.elements = f.element.target(rows)
	} else {
		t.values = make([]byte, 0, rows*max(f.width, 1))
	}
	return t
}

// get reads a number of values, and returns where they end.
func (t *target) get(packed []byte, at, count int) int {
	t.count += count
	switch t.kind {
	case arrow.FIXED_SIZE_LIST:
		return t.elements.get(packed, at, count*t.length)
	case arrow.STRING, arrow.LIST:
		for range count {
			length, read := binary.Uvarint(packed[at:])
			t.offsets = append(t.offsets, t.offsets[len(t.offsets)-1]+int32(length))
			if at += read; t.elements == nil {
				t.values, at = append(t.values, packed[at:at+int(length)]...), at+int(length)
			} else {
				at = t.elements.get(packed, at, int(length))
			}
		}
		return at
	default:
		end := at + count*max(t.width, 1)
		t.values = append(t.values, packed[at:end]...)
		return end
	}
}

// skip adds the values that lie below nulls.
func (t *target) skip(count int) {
	t.count += count
	switch t.kind {
	case arrow.FIXED_SIZE_LIST:
		t.elements.skip(count * t.length)
	case arrow.STRING, arrow.LIST:
		for range count {
			t.offsets = append(t.offsets, t.offsets[len(t.offsets)-1])
		}
	default:
		t.values = append(t.values, make([]byte, count*max(t.width, 1))...)
	}
}

func (t *target) finish(validity []byte) arrow.Array {
	switch t.kind {
	case arrow.STRING:
		return columnar.Strings(t.count, validity, t.offsets, t.values)
	case arrow.LIST:
		return columnar.Vecs(t.dataType, validity, t.offsets, t.elements.finish(nil))
	case arrow.FIXED_SIZE_LIST:
		buffers, nulls := []*memory.Buffer{nil}, 0
		if validity != nil {
			buffers[0], nulls = memory.NewBufferBytes(validity), t.count-bitutil.CountSetBits(validity, 0, t.count)
		}
		return array.MakeFromData(array.NewData(t.dataType, t.count, buffers, []arrow.ArrayData{t.elements.finish(nil).Data()}, nulls, 0))
	case arrow.BOOL:
		values := make([]byte, bitutil.BytesForBits(int64(t.count)))
		for i, set := range t.values {
			values[i>>3] |= set << (i & 7)
		}
		return columnar.Fixed(t.dataType, t.count, validity, values)
	default:
		return columnar.Fixed(t.dataType, t.count, validity, t.values)
	}
}
