package datafile

import (
	"encoding/base64"
	"encoding/binary"
	"io"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/bitutil"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"

	"nervix/generated/datatype"
	"nervix/runtime/codec"
	"nervix/runtime/codec/file"
	"nervix/runtime/columnar"
	"nervix/runtime/text/csv"
)

// A column whose type NSPL lacks is carried from one file of Arrow or Parquet to another in a field that has its bytes: an
// integer of its width, or else a text. Each row so brings its values along, whatever the graph drops, delays or merges.
// Floats are carried too, because expressions see their NaN as null.

// Carry finds the columns that have one such type in all inputs, if outputs of some formats can hold it.
func (f *Inference) Carry(inputs []*Input, outputs []Format) {
	if slices.ContainsFunc(outputs, func(format Format) bool { return format != Arrow && format != Parquet }) ||
		slices.ContainsFunc(inputs, func(in *Input) bool { return in.batches == nil && !in.Empty() }) {
		return
	}
	types := make([][]arrow.DataType, len(f.Columns))
	for _, in := range inputs {
		if in.batches == nil {
			continue
		}
		names := in.batchNames()
		for i, c := range f.Columns {
			if column := csv.Find(names, c.Name); in.inFolder(c.Name) || column >= 0 && !in.carries(column) {
				types[i] = append(types[i], nil)
			} else if column >= 0 {
				types[i] = append(types[i], in.batches.TypeAt(column))
			}
		}
	}
	for i, all := range types {
		all = slices.CompactFunc(all, func(a, b arrow.DataType) bool { return arrow.TypeEqual(a, b) })
		if c := &f.Columns[i]; len(all) == 1 && all[0] != nil && !c.Converted && !c.Lifted && (!slices.Contains(outputs, Parquet) || fitsParquet(all[0])) {
			c.own = all[0]
		}
	}
}

// Carrier returns the column that carries this one; false if none does.
func (c Column) Carrier() (Column, bool) {
	if c.own == nil {
		return c, false
	}
	return Column{Name: c.Name, Type: carrierOf(c.own), Carries: c.own}, true
}

func (in *Input) carries(column int) bool {
	t, name := in.batches.TypeAt(column), in.batches.Schema.Field(column).Name
	for _, opaque := range in.batches.Opaque {
		if opaque.ColumnPath()[0] == name {
			return false
		}
	}
	switch id := t.ID(); {
	case in.batches.Int96[column], arrow.IsInteger(id), id == arrow.BOOL, id == arrow.STRING, id == arrow.LARGE_STRING:
		return false
	}
	return packable(t, in.options.Times.Zone != nil)
}

// packable reports whether a packer takes a type. A zone changes the times that have none, so they cannot pass.
func packable(t arrow.DataType, zoned bool) bool {
	switch t := storageOf(t).(type) {
	case *arrow.DictionaryType:
	case *arrow.TimestampType:
		return !zoned || t.TimeZone != ""
	case *arrow.Date32Type, *arrow.Date64Type:
		return !zoned
	case arrow.FixedWidthDataType, *arrow.StringType, *arrow.LargeStringType, *arrow.BinaryType, *arrow.LargeBinaryType:
		return true
	case *arrow.StructType, *arrow.ListType, *arrow.LargeListType, *arrow.FixedSizeListType, *arrow.MapType:
		return !slices.ContainsFunc(t.(arrow.NestedType).Fields(), func(f arrow.Field) bool { return !packable(f.Type, zoned) })
	}
	return false
}

func storageOf(t arrow.DataType) arrow.DataType {
	if extension, is := t.(arrow.ExtensionType); is {
		return extension.StorageType()
	}
	return t
}

// fitsParquet tries a type, because the Arrow module tells in no other way which ones it writes.
func fitsParquet(t arrow.DataType) (fits bool) {
	defer func() { fits = recover() == nil && fits }()
	null := newPacker(t)
	null.unpackNull()
	schema := arrow.NewSchema([]arrow.Field{{Name: "value", Type: t, Nullable: true}}, nil)
	writer, err := pqarrow.NewFileWriter(schema, io.Discard, nil, pqarrow.DefaultWriterProps())
	return err == nil && !hasFixedList(t) && writer.Write(array.NewRecordBatch(schema, []arrow.Array{array.MakeFromData(null.finish())}, 1)) == nil
}

// hasFixedList finds the lists that the Arrow module fails to write only once a null stands between two of them.
func hasFixedList(t arrow.DataType) bool {
	nested, is := storageOf(t).(arrow.NestedType)
	return is && (nested.ID() == arrow.FIXED_SIZE_LIST || slices.ContainsFunc(nested.Fields(), func(f arrow.Field) bool { return hasFixedList(f.Type) }))
}

func carrierOf(t arrow.DataType) datatype.Type {
	if fixed, is := t.(arrow.FixedWidthDataType); is && fixed.BitWidth() == 32 {
		return datatype.Type{Kind: datatype.KindI32}
	} else if is && fixed.BitWidth() == 64 {
		return integer
	}
	return text
}

// carry returns values as those of their carrier. A text is base64, because a STRING must be UTF-8.
func carry(values arrow.Array) arrow.Array {
	if carrier := carrierOf(values.DataType()); carrier.Kind != datatype.KindString {
		return array.MakeFromData(file.Retyped(values.Data(), columnar.ArrowType(carrier)))
	}
	p, offsets := newPacker(values.DataType()), make([]int32, values.Len()+1)
	p.read(values.Data())
	var packed, texts []byte
	for row := range values.Len() {
		packed = p.pack(packed[:0], row)
		texts = base64.RawStdEncoding.AppendEncode(texts, packed)
		if len(texts) > codec.MaximumText {
			panic("a column is too large") // see Guarded
		}
		offsets[row+1] = int32(len(texts))
	}
	return columnar.Strings(values.Len(), nil, offsets, texts)
}

// uncarry is the inverse of carry.
func uncarry(carrier arrow.Array, t arrow.DataType) arrow.Array {
	texts, is := carrier.(*array.String)
	if !is {
		return array.MakeFromData(file.Retyped(carrier.Data(), t))
	}
	p := newPacker(t)
	var packed []byte
	for row := range texts.Len() {
		if texts.IsNull(row) { // its file lacks the column
			p.unpackNull()
			continue
		}
		packed, _ = base64.RawStdEncoding.AppendDecode(packed[:0], []byte(texts.Value(row))) // carry has made it
		p.unpack(packed)
	}
	return array.MakeFromData(p.finish())
}

// packer turns the values of a column into bytes, or such bytes into a column. A null is 0. A value is 1 more than the
// number of its units, and then those: its bytes, or the rows that it has of each child. A truth has its number alone.
type packer struct {
	of arrow.DataType
	// units is the number that each value has, unless offsets of offsetBytes tell it.
	units, offsetBytes int
	truths, nested     bool
	children           []*packer

	validity, offsets, values []byte
	// first is the row of the buffers at which packing begins. rows and end count what is unpacked, and its units.
	first, rows, end int
}

func newPacker(t arrow.DataType) *packer {
	p := &packer{of: t, units: 1}
	switch t := storageOf(t).(type) {
	case *arrow.BooleanType:
		p.truths, p.units = true, 0
	case arrow.FixedWidthDataType:
		p.units = t.BitWidth() / 8
	case *arrow.FixedSizeListType:
		p.units = int(t.Len())
	case *arrow.StringType, *arrow.BinaryType, *arrow.ListType, *arrow.MapType:
		p.units, p.offsetBytes = 0, 4
	case *arrow.LargeStringType, *arrow.LargeBinaryType, *arrow.LargeListType:
		p.units, p.offsetBytes = 0, 8
	}
	if nested, is := storageOf(t).(arrow.NestedType); is {
		p.nested = true
		for _, field := range nested.Fields() {
			p.children = append(p.children, newPacker(field.Type))
		}
	}
	p.offsets = make([]byte, p.offsetBytes)
	return p
}

// buffers lists those of the type in the order of Arrow.
func (p *packer) buffers() []*[]byte {
	list := []*[]byte{&p.validity}
	if p.offsetBytes > 0 {
		list = append(list, &p.offsets)
	}
	if !p.nested {
		list = append(list, &p.values)
	}
	return list
}

func (p *packer) read(values arrow.ArrayData) {
	p.first = values.Offset()
	for i, to := range p.buffers() {
		if buffer := values.Buffers()[i]; buffer != nil && (i > 0 || values.NullN() != 0) {
			*to = slices.Clip(buffer.Bytes())
		}
	}
	for i, child := range p.children {
		child.read(values.Children()[i])
	}
}

// start returns the first unit of a row.
func (p *packer) start(row int) int {
	switch p.offsetBytes {
	case 4:
		return int(binary.NativeEndian.Uint32(p.offsets[4*row:]))
	case 8:
		return int(binary.NativeEndian.Uint64(p.offsets[8*row:]))
	}
	return row * p.units
}

func (p *packer) pack(to []byte, row int) []byte {
	switch row += p.first; {
	case len(p.validity) > 0 && bitutil.BitIsNotSet(p.validity, row):
		return append(to, 0)
	case p.truths:
		return append(to, 1+p.values[row/8]>>(row%8)&1)
	}
	from, end := p.start(row), p.start(row+1)
	if to = binary.AppendUvarint(to, uint64(1+max(0, end-from))); !p.nested {
		return append(to, p.values[from:end]...)
	}
	for _, child := range p.children {
		for unit := from; unit < end; unit++ {
			to = child.pack(to, unit)
		}
	}
	return to
}

// unpack adds the first value of some bytes, and returns the others.
func (p *packer) unpack(from []byte) []byte {
	head, size := binary.Uvarint(from)
	units := int(head) - 1
	if from = from[size:]; head == 0 {
		p.unpackNull()
		return from
	}
	if p.addRow(true, units); !p.nested && !p.truths {
		p.values, from = append(p.values, from[:units]...), from[units:]
	}
	for _, child := range p.children {
		for range units {
			from = child.unpack(from)
		}
	}
	return from
}

func (p *packer) unpackNull() {
	if p.addRow(false, p.units); !p.nested {
		p.values = append(p.values, make([]byte, p.units)...)
	}
	for _, child := range p.children {
		for range p.units {
			child.unpackNull()
		}
	}
}

func (p *packer) addRow(valid bool, units int) {
	switch p.end += units; {
	case p.truths:
		p.values = appendBit(p.values, p.rows, units > 0)
	case p.offsetBytes == 4:
		p.offsets = binary.NativeEndian.AppendUint32(p.offsets, uint32(p.end))
	case p.offsetBytes == 8:
		p.offsets = binary.NativeEndian.AppendUint64(p.offsets, uint64(p.end))
	}
	p.validity, p.rows = appendBit(p.validity, p.rows, valid), p.rows+1
}

func appendBit(bits []byte, at int, set bool) []byte {
	if at%8 == 0 {
		bits = append(bits, 0)
	}
	bitutil.SetBitTo(bits, at, set)
	return bits
}

func (p *packer) finish() arrow.ArrayData {
	var buffers []*memory.Buffer
	for _, buffer := range p.buffers() {
		buffers = append(buffers, memory.NewBufferBytes(*buffer))
	}
	var children []arrow.ArrayData
	for _, child := range p.children {
		children = append(children, child.finish())
	}
	return array.NewData(p.of, p.rows, buffers, children, p.rows-bitutil.CountSetBits(p.validity, 0, p.rows), 0)
}
