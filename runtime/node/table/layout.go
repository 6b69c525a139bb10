package table

import (
	"encoding/binary"
	"slices"
	"strconv"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
)

// KeyPart is one value of a key.
type KeyPart struct {
	Type datatype.Type
	// Column is the one that has the same value, or Computed.
	Column int
}

// Computed is the Column of a value that no column has.
const Computed = -1

// Layout is how rows are packed: the length of the key, the key, and the columns that are no part of it. It never changes.
type Layout struct {
	// fields are those of the key, then those of the rows.
	fields []arrow.Field
	keys   int
	// forms has one for each field. It is nil for a column of which only the part of the key in shared is packed.
	forms  []*form
	shared []int
	// nullBytes is what nulls may add to a row when it is unpacked.
	nullBytes int
}

// NewLayout returns that of rows with a key.
func NewLayout(schema *revision.Schema, key []KeyPart) *Layout {
	l := &Layout{keys: len(key)}
	for i, part := range key {
		field := arrow.Field{Name: "(key) " + strconv.Itoa(i), Type: columnar.ArrowType(part.Type), Nullable: true}
		l.fields, l.forms = append(l.fields, field), append(l.forms, newForm(field.Type, true, true))
	}
	for i, field := range columnar.ArrowSchema(schema).Fields() {
		made, part := newForm(field.Type, field.Nullable, false), slices.IndexFunc(key, func(part KeyPart) bool { return part.Column == i })
		if part >= 0 && !l.forms[part].fold && made.element == nil {
			made = nil
		}
		l.fields, l.forms, l.shared = append(l.fields, field), append(l.forms, made), append(l.shared, part)
		l.nullBytes += columnar.NullBytes(&schema.Fields[i].Type)
	}
	return l
}

func (l *Layout) equal(other *Layout) bool {
	return slices.EqualFunc(l.fields, other.fields, arrow.Field.Equal) && slices.Equal(l.shared, other.shared)
}

// Packed rows lie in chunks that stay in the cache.
const (
	chunkRows  = 1 << 10
	chunkBytes = 4 << 20
)

// chunk is packed rows one behind the other.
type chunk struct {
	packed []byte
	// places are the ends of the rows after pack, and the beginnings of their keys before unpack.
	places, keyBytes []int
}

// reset empties a chunk, and gives back the memory of unusual rows.
func (c *chunk) reset() {
	if c.packed, c.places = c.packed[:0], c.places[:0]; cap(c.packed) > chunkBytes {
		c.packed = nil
	}
}

// add appends a packed row, which may have more bytes behind it.
func (c *chunk) add(row []byte) {
	_, read := binary.Uvarint(row)
	c.places, c.packed = append(c.places, len(c.packed)+read), append(c.packed, row...)
}

func keyOf(row []byte) []byte {
	length, read := binary.Uvarint(row)
	return row[read : read+int(length)]
}

// sources returns the views of the columns of all fields; nil for those that are not packed.
func (l *Layout) sources(columns []arrow.Array) []*source {
	sources := make([]*source, len(l.forms))
	for i, f := range l.forms {
		if f != nil {
			sources[i] = f.source(columns[i].Data())
		}
	}
	return sources
}

// pack fills an empty chunk. The columns of the key have their own numbers for the rows.
func (l *Layout) pack(c *chunk, sources []*source, keyRows, rows []int32) {
	c.keyBytes = append(c.keyBytes[:0], make([]int, len(rows))...)
	c.places = append(c.places, c.keyBytes...)
	keys, others := sources[:l.keys], slices.DeleteFunc(slices.Clone(sources[l.keys:]), func(s *source) bool { return s == nil })
	for _, s := range keys {
		s.measure(c.keyBytes, keyRows)
	}
	for _, s := range others {
		s.measure(c.places, rows)
	}
	total := 0
	for i, key := range c.keyBytes {
		c.places[i], total = total, total+lengthBytes(key)+key+c.places[i]
	}
	c.packed = slices.Grow(c.packed, total)[:total]
	for i, key := range c.keyBytes {
		c.places[i] += binary.PutUvarint(c.packed[c.places[i]:], uint64(key))
	}
	for _, s := range keys {
		s.pack(c.packed, c.places, keyRows)
	}
	for _, s := range others {
		s.pack(c.packed, c.places, rows)
	}
}

// unpack returns the columns of all fields. It uses the places up.
func (l *Layout) unpack(c *chunk, unread []bool) []arrow.Array {
	columns := make([]arrow.Array, len(l.forms))
	for i, f := range l.forms {
		if f != nil {
			columns[i] = f.unpack(c.packed, c.places, unread != nil && i >= l.keys && unread[i-l.keys])
		} else {
			columns[i] = columns[l.shared[i-l.keys]]
		}
	}
	return columns
}
