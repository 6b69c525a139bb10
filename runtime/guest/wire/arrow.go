package wire

// Column is the buffers of an Arrow array that begins at its first value.
type Column struct {
	Rows, Nulls int
	// Validity has a bit for each row that is not null; it is empty without nulls. Offsets are those of a String or a Vec.
	Validity, Offsets, Values []byte
	// Items are the elements of an Array or a Vec.
	Items *Column
}

// What Arrow's Message.fbs and Schema.fbs number.
const (
	continuation = 0xffffffff
	version5     = 4
	nanoseconds  = 3

	headerSchema, headerBatch = 1, 3

	typeInteger, typeFloat, typeText, typeBool, typeTimestamp, typeList, typeFixedList = 2, 3, 5, 6, 10, 12, 16
)

// pair is the size of a field node, and of the place of a buffer.
const pair = 16

// stream writes a vector of bytes that holds a schema, one batch and the end marker.
func (b *builder) stream(from int, fields []Field, columns []Column, rows int) {
	begins := b.vector(from, 0, 1)
	start, message := b.metadata(headerSchema)
	b.fields(b.table(message[2], 0, offset)[1], fields)
	b.endMetadata(start)

	start, message = b.metadata(headerBatch)
	nodes, buffers := 0, 0
	for i := range columns {
		columns[i].walk(&fields[i].Type, func(*Column) { nodes++ }, func([]byte) { buffers++ })
	}
	batch := b.table(message[2], 8, offset, offset)
	b.put64(batch[0], uint64(rows))
	nodes, buffers = b.vector(batch[1], nodes, pair), b.vector(batch[2], buffers, pair)
	b.endMetadata(start)
	body := len(b.bytes)
	put := func(at *int, first, second int) {
		b.put64(*at, uint64(first))
		b.put64(*at+8, uint64(second))
		*at += pair
	}
	for i := range columns {
		columns[i].walk(&fields[i].Type, func(c *Column) { put(&nodes, c.Rows, c.Nulls) }, func(buffer []byte) {
			put(&buffers, len(b.bytes)-body, len(buffer))
			b.bytes = append(b.bytes, buffer...)
			b.align(8, 0)
		})
	}
	b.put64(message[3], uint64(len(b.bytes)-body))
	b.put32(b.grow(8), continuation)
	b.put32(begins-4, len(b.bytes)-begins)
}

// walk visits the nodes and buffers of a column in the order of the format.
func (c *Column) walk(t *Type, node func(*Column), buffer func([]byte)) {
	node(c)
	buffer(c.Validity)
	if t.Kind == String || t.Kind == Vec {
		buffer(c.Offsets)
	}
	if t.Element != nil {
		c.Items.walk(t.Element, node, buffer)
	} else {
		buffer(c.Values)
	}
}

// metadata begins a message of a stream, and returns where its metadata starts and the fields of its table.
func (b *builder) metadata(header byte) (start int, fields [6]int) {
	b.put32(b.grow(8), continuation)
	start = b.grow(offset)
	fields = b.table(start, 2, 1, offset, 8)
	b.put16(fields[0], version5)
	b.bytes[fields[1]] = header
	return start, fields
}

func (b *builder) endMetadata(start int) {
	b.align(8, 0)
	b.put32(start-4, len(b.bytes)-start)
}

func (b *builder) fields(from int, list []Field) {
	first := b.vector(from, len(list), offset)
	for i := range list {
		field := b.table(first+offset*i, offset, 1, 1, offset, 0, offset)
		b.text(field[0], list[i].Name)
		b.putBool(field[1], list[i].Optional)
		kind := b.arrowType(field[3], &list[i].Type)
		b.bytes[field[2]] = kind
		if element := list[i].Type.Element; element != nil {
			b.fields(field[5], []Field{{Name: "item", Type: *element}})
		} else {
			b.fields(field[5], nil)
		}
	}
}

func (b *builder) arrowType(from int, t *Type) byte {
	switch t.Kind {
	case Bool:
		b.table(from)
		return typeBool
	case String:
		b.table(from)
		return typeText
	case Vec:
		b.table(from)
		return typeList
	case Array:
		b.put32(b.table(from, 4)[0], int(t.Length))
		return typeFixedList
	case F32, F64:
		b.put16(b.table(from, 2)[0], t.Kind.Width()/4)
		return typeFloat
	case Datetime:
		fields := b.table(from, 2, offset)
		b.put16(fields[0], nanoseconds)
		b.text(fields[1], "+00:00")
		return typeTimestamp
	case U8, I8, U16, I16, U32, I32, U64, I64:
	}
	fields := b.table(from, 4, 1)
	b.put32(fields[0], 8*t.Kind.Width())
	b.putBool(fields[1], t.Kind%2 == 1)
	return typeInteger
}

// batchReader hands out the nodes and buffers of a batch in their order.
type batchReader struct {
	metadata       *reader
	body           []byte
	nodes, buffers int
}

// readStream appends the columns of a stream whose fields are known. It trusts their values, as a guest trusts its host.
func readStream(columns []Column, stream []byte, fields []Field) (_ []Column, rows int, _ error) {
	whole := newReader(stream)
	second := 8 + whole.get32(4)
	body := second + 8 + whole.get32(second+4)
	if whole.at(body, 0); whole.bad {
		return nil, 0, ErrMalformed
	}
	r := batchReader{metadata: newReader(stream[second+8 : body]), body: stream[body:]}
	batch := r.metadata.table(0).child(2)
	r.nodes, _ = batch.vector(1, pair)
	r.buffers, _ = batch.vector(2, pair)
	for i := range fields {
		columns = append(columns, r.column(&fields[i].Type))
	}
	return columns, int(batch.uint64(0)), r.metadata.err()
}

func (r *batchReader) pair(at *int) (first, second uint64) {
	*at += pair
	return r.metadata.get64(*at - pair), r.metadata.get64(*at - 8)
}

func (r *batchReader) buffer() []byte {
	start, size := r.pair(&r.buffers)
	if start > uint64(len(r.body)) || size > uint64(len(r.body))-start {
		r.metadata.bad = true
		return nil
	}
	return r.body[start : start+size]
}

func (r *batchReader) column(t *Type) Column {
	rows, nulls := r.pair(&r.nodes)
	c := Column{Rows: int(rows), Nulls: int(nulls), Validity: r.buffer()}
	if t.Kind == String || t.Kind == Vec {
		c.Offsets = r.buffer()
	}
	if t.Element == nil {
		c.Values = r.buffer()
	} else {
		items := r.column(t.Element)
		c.Items = &items
	}
	return c
}
