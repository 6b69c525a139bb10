package guest

import (
	"strings"
	"unicode"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/bitutil"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/guest/wire"
	"nervix/runtime/partition"
)

var kinds = [...]wire.Kind{
	datatype.KindU8: wire.U8, datatype.KindI8: wire.I8, datatype.KindU16: wire.U16, datatype.KindI16: wire.I16,
	datatype.KindU32: wire.U32, datatype.KindI32: wire.I32, datatype.KindU64: wire.U64, datatype.KindI64: wire.I64,
	datatype.KindF32: wire.F32, datatype.KindF64: wire.F64, datatype.KindBool: wire.Bool, datatype.KindString: wire.String,
	datatype.KindDatetime: wire.Datetime, datatype.KindArray: wire.Array, datatype.KindVec: wire.Vec,
}

func typeOf(t *datatype.Type) wire.Type {
	made := wire.Type{Kind: kinds[t.Kind], Length: t.Length}
	if t.Element != nil {
		made.Element = new(typeOf(t.Element))
	}
	return made
}

func schemaOf(in *revision.ExecutionRevision, relay uint32) wire.Schema {
	schema := wire.Schema{Relay: partition.Declared(in.Relays[relay].Name)}
	for _, field := range in.Schemas[in.Relays[relay].Schema].Fields {
		schema.Fields = append(schema.Fields, wire.Field{Name: field.Name, Type: typeOf(&field.Type), Optional: field.Nullable})
	}
	return schema
}

// sampleKey returns the text of a key with zeros and empty texts.
func sampleKey(fields []revision.Field) string {
	names, kinds, values := make([]string, len(fields)), make([]datatype.Kind, len(fields)), make([]any, len(fields))
	for i, field := range fields {
		switch names[i], kinds[i] = field.Name, field.Type.Kind; kinds[i] {
		case datatype.KindString:
			values[i] = ""
		case datatype.KindBool:
			values[i] = false
		case datatype.KindF32, datatype.KindF64:
			values[i] = 0.0
		case datatype.KindU8, datatype.KindU16, datatype.KindU32, datatype.KindU64:
			values[i] = uint64(0)
		default:
			values[i] = int64(0)
		}
	}
	return branch.CanonicalText(names, kinds, values)
}

// columnOf returns the buffers of some rows of an array. It shares those that begin with them, and has no byte of another
// row: that might be of another branch.
func columnOf(data arrow.ArrayData, t *wire.Type, first, rows int) wire.Column {
	c, buffers := wire.Column{Rows: rows}, data.Buffers()
	first += data.Offset()
	if buffers[0] != nil && buffers[0].Len() > 0 && rows > 0 {
		if c.Nulls = rows - bitutil.CountSetBits(buffers[0].Bytes(), first, rows); c.Nulls > 0 {
			c.Validity = bits(buffers[0].Bytes(), first, rows)
		}
	}
	from, to := first*int(t.Length), (first+rows)*int(t.Length)
	if t.Kind == wire.String || t.Kind == wire.Vec {
		c.Offsets, from, to = offsets(data, first, rows)
	}
	switch {
	case t.Element != nil:
		c.Items = new(columnOf(data.Children()[0], t.Element, from, to-from))
	case t.Kind == wire.String && to > from:
		c.Values = buffers[2].Bytes()[from:to]
	case t.Kind == wire.String, rows == 0:
	case t.Kind == wire.Bool:
		c.Values = bits(buffers[1].Bytes(), first, rows)
	default:
		c.Values = buffers[1].Bytes()[first*t.Kind.Width():][:rows*t.Kind.Width()]
	}
	return c
}

func bits(bitmap []byte, first, count int) []byte {
	copied := make([]byte, (count+7)/8)
	bitutil.CopyBitmap(bitmap, first, count, copied, 0)
	return copied
}

// offsets returns those of some rows from zero on, and the range of their elements.
func offsets(data arrow.ArrayData, first, rows int) (_ []byte, from, to int) {
	if rows == 0 {
		return make([]byte, 4), 0, 0
	}
	list := arrow.Int32Traits.CastFromBytes(data.Buffers()[1].Bytes())[first : first+rows+1]
	if from, to = int(list[0]), int(list[rows]); from > 0 {
		shifted := make([]int32, len(list))
		for i, offset := range list {
			shifted[i] = offset - int32(from)
		}
		list = shifted
	}
	return arrow.Int32Traits.CastToBytes(list), from, to
}

// encode returns the message with some rows, until the next one.
func (p *Program) encode(id wire.Identifier, columns []arrow.Array, rows int, first uint64) []byte {
	fields := p.init.Input.Fields
	p.input.Rows, p.input.First = rows, first
	for i, column := range columns {
		p.input.Columns = append(p.input.Columns, columnOf(column.Data(), &fields[i].Type, 0, rows))
	}
	p.message = p.input.Encode(p.message, id, fields)
	clear(p.input.Columns)
	p.input.Columns = p.input.Columns[:0]
	return p.message
}

// printable keeps the text of a guest from steering a terminal, or from passing for several lines of a log.
func printable(text string) string {
	return strings.Join(strings.FieldsFunc(strings.ToValidUTF8(text, "?"), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }), " ")
}
