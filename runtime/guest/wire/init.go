package wire

import "errors"

// Identifier stands in every message. A guest knows one of the two.
type Identifier string

// The identifiers. The later one numbers the kinds from Datetime on one higher.
const (
	Earlier Identifier = "NVWX"
	Later   Identifier = "NVWY"
)

// MaximumMessage bounds the bytes of a message, and of a save.
const MaximumMessage = 64 << 20

// ErrMalformed tells that bytes are not the message that they should be.
var ErrMalformed = errors.New("the message is malformed")

// Tags of the messages.
const (
	tagInit = 1 + iota
	tagInput
	tagOutput
)

// begin starts a message in a buffer, and returns the field that leads to its table.
func begin(buffer []byte, id Identifier, tag byte) (*builder, int) {
	b := &builder{buffer[:0]}
	b.grow(8)
	b.bytes = append(b.bytes, id...)
	root := b.table(4, 1, offset)
	b.bytes[root[0]] = tag
	return b, root[1]
}

func (b *builder) end() []byte {
	b.align(8, 0)
	b.put32(0, len(b.bytes)-4)
	return b.bytes
}

// open returns the table of a message.
func open(message []byte, id Identifier, tag byte) table {
	r := newReader(message)
	root := r.table(4)
	if r.get32(0) != len(message)-4 || string(r.at(8, 4)[:4]) != string(id) || root.byte(0) != tag {
		r.bad, r.bytes = true, nil
	}
	return root.child(1)
}

func (r *reader) err() error {
	if r.bad {
		return ErrMalformed
	}
	return nil
}

// Kind is that of a type of NSPL.
type Kind uint8

// The kinds, as the identifier Earlier numbers them.
const (
	U8 Kind = iota
	I8
	U16
	I16
	U32
	I32
	U64
	I64
	Bool
	String
	Datetime
	F32
	F64
	Array
	Vec
)

var kindNames = [...]string{"U8", "I8", "U16", "I16", "U32", "I32", "U64", "I64", "BOOL", "STRING", "DATETIME", "F32", "F64", "ARRAY", "VEC"}

// String returns the name in NSPL.
func (k Kind) String() string { return kindNames[k] }

// Width returns the bytes of a number or an instant; 0 for the other kinds.
func (k Kind) Width() int { return [...]int{1, 1, 2, 2, 4, 4, 8, 8, 0, 0, 8, 4, 8, 0, 0}[k] }

// Type is that of a field.
type Type struct {
	Kind Kind
	// Element is that of an Array or a Vec, and Length that of an Array.
	Element *Type
	Length  uint32
}

// Equal reports whether two types are the same.
func (t Type) Equal(other Type) bool {
	return t.Kind == other.Kind && t.Length == other.Length && (t.Element == nil || t.Element.Equal(*other.Element))
}

// Field is one of a relay.
type Field struct {
	Name     string
	Type     Type
	Optional bool
}

// Schema is the shape of the rows of a relay.
type Schema struct {
	Relay  string
	Fields []Field
}

// Init tells a guest for which branch it works.
type Init struct {
	Domain string
	// Key is the JSON object of the branch; empty without one.
	Key   string
	Input Schema
	// Outputs are those of the routes, in their order.
	Outputs []Schema
}

// Encode writes the message over a buffer.
func (m *Init) Encode(buffer []byte, id Identifier) []byte {
	b, from := begin(buffer, id, tagInit)
	key := 0
	if m.Key != "" {
		key = offset
	}
	fields := b.table(from, offset, offset, key, offset, offset)
	b.text(fields[0], m.Domain)
	b.text(fields[1], "runtime")
	b.schema(fields[3], &m.Input, id)
	first := b.vector(fields[4], len(m.Outputs), offset)
	for i := range m.Outputs {
		b.schema(first+offset*i, &m.Outputs[i], id)
	}
	if m.Key != "" {
		b.text(fields[2], m.Key)
	}
	return b.end()
}

func (b *builder) schema(from int, s *Schema, id Identifier) {
	schema := b.table(from, offset, offset)
	b.text(schema[0], s.Relay)
	first := b.vector(schema[1], len(s.Fields), offset)
	for i := range s.Fields {
		field := b.table(first+offset*i, offset, offset, 1)
		b.text(field[0], s.Fields[i].Name)
		b.typeOf(field[1], &s.Fields[i].Type, id)
		b.putBool(field[2], s.Fields[i].Optional)
	}
}

func (b *builder) typeOf(from int, t *Type, id Identifier) {
	element := 0
	if t.Element != nil {
		element = offset
	}
	fields := b.table(from, 1, element, 4)
	if b.bytes[fields[0]] = byte(t.Kind); id == Later && t.Kind >= Datetime {
		b.bytes[fields[0]]++
	}
	b.put32(fields[2], int(t.Length))
	if t.Element != nil {
		b.typeOf(fields[1], t.Element, id)
	}
}

// Decode reads a message with the identifier Earlier. Those of one instance differ only in the key, so the rest is read once.
func (m *Init) Decode(message []byte) error {
	t := open(message, Earlier, tagInit)
	if m.Key = ""; t.field(2) != 0 {
		m.Key = string(t.data(2))
	}
	if m.Outputs == nil {
		m.Domain, m.Input = string(t.data(0)), readSchema(t.child(3))
		t.children(4, func(schema table) { m.Outputs = append(m.Outputs, readSchema(schema)) })
	}
	return t.err()
}

func readSchema(t table) Schema {
	s := Schema{Relay: string(t.data(0))}
	t.children(1, func(field table) {
		s.Fields = append(s.Fields, Field{string(field.data(0)), readType(field.child(1), maximumNesting), field.byte(2) != 0})
	})
	return s
}

const maximumNesting = 64

func readType(t table, depth int) Type {
	read := Type{Kind: Kind(t.byte(0)), Length: t.uint32(2)}
	if read.Kind > Vec || depth == 0 {
		t.bad, t.bytes = true, nil
		return Type{}
	}
	if read.Kind >= Array {
		element := readType(t.child(1), depth-1)
		read.Element = &element
	}
	return read
}
