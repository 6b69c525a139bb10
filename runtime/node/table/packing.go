package table

import (
	"encoding/binary"
	"math"
	"math/bits"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/bitutil"
)

// form is how the values of a column are packed: numbers as they are, a truth value as a byte, a text or a VEC behind its
// length. No packed value begins with another, so packed keys are equal exactly if their values are.
type form struct {
	dataType arrow.DataType
	kind     arrow.Type
	width    int   // of a number; 0 for other kinds
	length   int   // of an ARRAY
	element  *form // of a collection
	// nullable puts a byte before the value, which is 0 for a null. fold makes one value of both zeros, and one of all NaNs.
	nullable, fold bool
}

func newForm(dataType arrow.DataType, nullable, key bool) *form {
	f := &form{dataType: dataType, kind: dataType.ID(), nullable: nullable}
	switch t := dataType.(type) {
	case *arrow.ListType:
		f.element = newForm(t.Elem(), false, key)
	case *arrow.FixedSizeListType:
		f.element, f.length = newForm(t.Elem(), false, key), int(t.Len())
	case arrow.FixedWidthDataType:
		f.width, f.fold = t.BitWidth()/8, key && arrow.IsFloating(f.kind)
	}
	return f
}

// source is the raw view of a column that is being packed.
type source struct {
	*form
	offset           int
	validity, values []byte
	offsets          []int32
	elements         *source
}

func (f *form) source(data arrow.ArrayData) *source {
	buffer := func(i int) []byte {
		if data.Buffers()[i] == nil {
			return nil
		}
		return data.Buffers()[i].Bytes()
	}
	s := &source{form: f, offset: data.Offset()}
	if f.nullable && data.NullN() != 0 && len(buffer(0)) > 0 {
		s.validity = buffer(0)
	}
	if f.element != nil {
		s.elements = f.element.source(data.Children()[0])
	}
	switch f.kind {
	case arrow.STRING:
		s.offsets, s.values = arrow.GetData[int32](buffer(1)), buffer(2)
	case arrow.LIST:
		s.offsets = arrow.GetData[int32](buffer(1))
	case arrow.FIXED_SIZE_LIST:
	default:
		s.values = buffer(1)
	}
	return s
}

func (s *source) has(row int32) bool {
	return s.validity == nil || bitutil.BitIsSet(s.validity, s.offset+int(row))
}

func (s *source) text(row int32) []byte {
	return s.values[s.offsets[s.offset+int(row)]:s.offsets[s.offset+int(row)+1]]
}

func lengthBytes(length int) int { return (bits.Len(uint(length)|1) + 6) / 7 }

// measure adds the packed bytes of each row to its size.
func (s *source) measure(sizes []int, rows []int32) {
	flag := 0
	if s.nullable {
		flag = 1
	}
	for i, row := range rows {
		switch sizes[i] += flag; {
		case !s.has(row):
		case s.width > 0:
			sizes[i] += s.width
		case s.kind == arrow.STRING:
			length := len(s.text(row))
			sizes[i] += lengthBytes(length) + length
		default:
			sizes[i] += s.size(int(row), int(row)+1)
		}
	}
}

// size returns the packed bytes of the values [from, to).
func (s *source) size(from, to int) (bytes int) {
	from, to = from+s.offset, to+s.offset
	switch s.kind {
	case arrow.BOOL:
		return to - from
	case arrow.FIXED_SIZE_LIST:
		return s.elements.size(from*s.length, to*s.length)
	case arrow.STRING, arrow.LIST:
		for i := from; i < to; i++ {
			first, end := int(s.offsets[i]), int(s.offsets[i+1])
			if bytes += lengthBytes(end - first); s.elements == nil {
				bytes += end - first
			} else {
				bytes += s.elements.size(first, end)
			}
		}
		return bytes
	default:
		return (to - from) * s.width
	}
}

// pack writes each row at its place, which it moves on.
func (s *source) pack(packed []byte, places []int, rows []int32) {
	word := s.width == 8 && !s.fold
	for i, row := range rows {
		at := places[i]
		if s.nullable {
			if at++; !s.has(row) {
				packed[at-1], places[i] = 0, at
				continue
			}
			packed[at-1] = 1
		}
		switch {
		case word:
			*(*[8]byte)(packed[at:]), places[i] = [8]byte(s.values[8*(s.offset+int(row)):]), at+8
		case s.kind == arrow.STRING:
			text := s.text(row)
			at += binary.PutUvarint(packed[at:], uint64(len(text)))
			places[i] = at + copy(packed[at:], text)
		default:
			places[i] = s.put(packed, at, int(row), int(row)+1)
		}
	}
}

// put writes the values [from, to), and returns where they end.
func (s *source) put(packed []byte, at, from, to int) int {
	from, to = from+s.offset, to+s.offset
	switch s.kind {
	case arrow.BOOL:
		for i := from; i < to; i++ {
			packed[at], at = s.values[i>>3]>>(i&7)&1, at+1
		}
	case arrow.FIXED_SIZE_LIST:
		return s.elements.put(packed, at, from*s.length, to*s.length)
	case arrow.STRING, arrow.LIST:
		for i := from; i < to; i++ {
			first, end := int(s.offsets[i]), int(s.offsets[i+1])
			if at += binary.PutUvarint(packed[at:], uint64(end-first)); s.elements == nil {
				at += copy(packed[at:], s.values[first:end])
			} else {
				at = s.elements.put(packed, at, first, end)
			}
		}
	default:
		end := at + copy(packed[at:], s.values[from*s.width:to*s.width])
		for ; s.fold && at < end; at += s.width {
			fold(packed[at : at+s.width])
		}
		return end
	}
	return at
}

func fold(float []byte) {
	var value float64
	if len(float) == 8 {
		value = math.Float64frombits(binary.NativeEndian.Uint64(float))
	} else {
		value = float64(math.Float32frombits(binary.NativeEndian.Uint32(float)))
	}
	switch {
	case value == 0:
		clear(float)
	case math.IsNaN(value):
		for i := range float {
			float[i] = 0xff
		}
	}
}
