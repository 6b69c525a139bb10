package wire

import (
	"encoding/binary"
	"slices"
)

var order = binary.LittleEndian

// builder writes FlatBuffers. A parent comes before its children, and each child enters its place in the field of
// the parent, which the methods call from. Alignment counts from the start of the bytes.
type builder struct{ bytes []byte }

// grow appends zeros, and returns where they begin.
func (b *builder) grow(size int) int {
	at := len(b.bytes)
	b.bytes = slices.Grow(b.bytes, size)[:at+size]
	clear(b.bytes[at:])
	return at
}

// align pads so that what lies a number of bytes ahead is aligned.
func (b *builder) align(to, ahead int) { b.grow(-(len(b.bytes) + ahead) & (to - 1)) }

func (b *builder) put16(at, value int)        { order.PutUint16(b.bytes[at:], uint16(value)) }
func (b *builder) put32(at, value int)        { order.PutUint32(b.bytes[at:], uint32(value)) }
func (b *builder) put64(at int, value uint64) { order.PutUint64(b.bytes[at:], value) }

func (b *builder) putBool(at int, value bool) {
	if value {
		b.bytes[at] = 1
	}
}

// offset is the size of a field that leads to a table, a vector or a text.
const offset = 4

// vtable writes that of tables whose fields have the sizes; 0 is an absent one. It returns its place, that of each
// field within a table, and the size of a table.
func (b *builder) vtable(sizes ...int) (at int, fields [6]int, size int) {
	b.align(2, 0)
	at, size = b.grow(4+2*len(sizes)), 4
	for i, each := range sizes {
		if each > 0 {
			fields[i] = (size + each - 1) &^ (each - 1)
			size = fields[i] + each
			b.put16(at+4+2*i, fields[i])
		}
	}
	b.put16(at, 4+2*len(sizes))
	b.put16(at+2, size)
	return at, fields, size
}

// table writes one with zeros in its fields, and returns their places.
func (b *builder) table(from int, sizes ...int) [6]int {
	vtable, fields, size := b.vtable(sizes...)
	b.align(8, 0)
	at := b.grow(size)
	b.put32(from, at-from)
	b.put32(at, at-vtable)
	for i := range sizes {
		fields[i] += at
	}
	return fields
}

// vector writes one of zeros, and returns the place of its first element. That is aligned for any value.
func (b *builder) vector(from, count, size int) int {
	b.align(8, 4)
	at := b.grow(4 + count*size)
	b.put32(from, at-from)
	b.put32(at, count)
	return at + 4
}

// text also writes vectors of bytes, which the closing zero does not disturb.
func (b *builder) text(from int, text string) {
	at := b.vector(from, len(text), 1)
	copy(b.bytes[at:], text)
	b.grow(1)
}

func (b *builder) numbers(from int, values []uint64) {
	at := b.vector(from, len(values), 8)
	for i, value := range values {
		b.put64(at+8*i, value)
	}
}

// reader reads FlatBuffers of unknown origin. Once they prove bad it reads zeros, so that every loop ends.
type reader struct {
	bytes []byte
	// left bounds the bytes of all vectors, since many fields may lead to the same one.
	left int
	bad  bool
}

func newReader(bytes []byte) *reader { return &reader{bytes: bytes, left: 2*len(bytes) + 1024} }

var zeros [8]byte

// at returns the bytes of a value.
func (r *reader) at(place, size int) []byte {
	if place < 0 || place+size > len(r.bytes) {
		r.bad, r.bytes = true, nil
		return zeros[:]
	}
	return r.bytes[place:]
}

func (r *reader) get16(place int) int    { return int(order.Uint16(r.at(place, 2))) }
func (r *reader) get32(place int) int    { return int(order.Uint32(r.at(place, 4))) }
func (r *reader) get64(place int) uint64 { return order.Uint64(r.at(place, 8)) }

// table is one that is being read.
type table struct {
	*reader
	place, vtable, end int
}

// table follows the offset at a place.
func (r *reader) table(from int) table {
	place := from + r.get32(from)
	vtable := place - int(int32(r.get32(place)))
	return table{r, place, vtable, vtable + r.get16(vtable)}
}

// field returns the place of a field; 0 for an absent one.
func (t table) field(id int) int {
	if entry := t.vtable + 4 + 2*id; entry < t.end {
		if distance := t.get16(entry); distance != 0 {
			return t.place + distance
		}
	}
	return 0
}

// required returns the place of a field that must be there.
func (t table) required(id int) int {
	if place := t.field(id); place != 0 {
		return place
	}
	return -1
}

func (t table) byte(id int) byte {
	if place := t.field(id); place != 0 {
		return t.at(place, 1)[0]
	}
	return 0
}

func (t table) uint32(id int) uint32 {
	if place := t.field(id); place != 0 {
		return uint32(t.get32(place))
	}
	return 0
}

func (t table) uint64(id int) uint64 {
	if place := t.field(id); place != 0 {
		return t.get64(place)
	}
	return 0
}

func (t table) child(id int) table { return t.table(t.required(id)) }

// vector returns the place of the first element, and their number.
func (t table) vector(id, size int) (first, count int) {
	from := t.required(id)
	place := from + t.get32(from)
	count = t.get32(place)
	if t.left -= count * size; t.left < 0 {
		place = -8
	}
	if t.at(place+4, count*size); t.bad {
		return 0, 0
	}
	return place + 4, count
}

func (t table) data(id int) []byte {
	first, count := t.vector(id, 1)
	return t.bytes[first : first+count : first+count]
}

func (t table) appendNumbers(to []uint64, id int) []uint64 {
	first, count := t.vector(id, 8)
	for i := range count {
		to = append(to, order.Uint64(t.bytes[first+8*i:]))
	}
	return to
}

// children calls each for the tables of a vector.
func (t table) children(id int, each func(table)) {
	first, count := t.vector(id, offset)
	// What is made of a table is larger than its offset, and many offsets may lead to one.
	t.left -= 4 * count
	for i := 0; i < count && !t.bad; i++ {
		each(t.table(first + offset*i))
	}
}
