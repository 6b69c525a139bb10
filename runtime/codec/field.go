package codec

import (
	"slices"
	"strconv"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/text/instant"
)

// Field is what a decoder or encoder of named fields knows of one column, or of the elements of a
// collection.
type Field struct {
	// Name is the external name; elements have that of their field.
	Name     string
	Kind     datatype.Kind
	Optional bool
	// Verbatim tells that a STRING holds any JSON value as its text. With Others, it holds the members that no field names.
	Verbatim, Others bool
	// Document tells that such a text has no blanks, and that those members are an object. It is so for the type JSON.
	Document bool
	// Nested tells that Name is a path.
	Nested bool
	// Infinite tells that a float may be an infinity, which is then the text +Inf or -Inf.
	Infinite bool
	// Items describes the elements of a collection; nil for scalars.
	Items *Field
	// Epoch is the unit of a DATETIME that is a number on the wire; 0 for text. Whole tells that it has no fraction.
	Epoch instant.Unit
	Whole bool
	// Date tells that a DATETIME is a day on the wire.
	Date bool
	// Decimal tells that an integer has Places behind a point on the wire, and Quoted that it is a string there.
	Decimal, Quoted bool
	Places          int
}

// HoldDocuments makes the texts of the field, or of its innermost elements, documents.
func (f *Field) HoldDocuments() {
	for f.Items != nil {
		f = f.Items
	}
	f.Verbatim, f.Document = true, true
}

// Plain reports whether the type of the field alone tells how its values are written.
func (f *Field) Plain() bool { return !f.Verbatim && !f.Decimal && !f.Date && f.Epoch == 0 }

// Expected describes a value of the field on the wire, for failures.
func (f *Field) Expected() string {
	switch {
	case f.Document:
		return datatype.KindJson.String()
	case f.Epoch != 0:
		return f.Epoch.Expected(f.Whole)
	case f.Date:
		return "a DATE such as 2026-03-01, from 1677-09-22 to 2262-04-11"
	case f.Decimal && f.Quoted:
		return "a string with a DECIMAL of at most " + strconv.Itoa(f.Places) + " places that fits " + f.Kind.String()
	case f.Decimal:
		return "a DECIMAL of at most " + strconv.Itoa(f.Places) + " places that fits " + f.Kind.String()
	}
	return f.Kind.String()
}

// Named describes the fields of a codec that has no wire schema, so that they have their own names.
func Named(of *revision.Codec, schema *revision.Schema) []Field {
	fields := make([]Field, len(schema.Fields))
	for i := range schema.Fields {
		inner := &schema.Fields[i]
		fields[i] = NewField(inner.Name, &inner.Type, inner.Nullable)
		fields[i].encode(of, i, inner)
	}
	return fields
}

// encode gives the field of a column the encodings of its codec.
func (f *Field) encode(of *revision.Codec, column int, inner *revision.Field) {
	f.Epoch, f.Date = Epoch(of, column), slices.Contains(of.Dates, uint32(column))
	for _, decimal := range of.Decimals {
		if int(decimal.Column) == column {
			f.Decimal, f.Places = true, int(decimal.Places)
		}
	}
	if inner.Document {
		f.HoldDocuments()
	}
}

// NewField describes a field and its elements, which are never null.
func NewField(name string, t *datatype.Type, optional bool) Field {
	field := Field{Name: name, Kind: t.Kind, Optional: optional}
	if t.Element != nil {
		items := NewField(name, t.Element, false)
		field.Items = &items
	}
	return field
}

// Epoch returns the unit in which a codec writes a column; 0 unless it is a DATETIME that is a number on the wire.
func Epoch(of *revision.Codec, column int) instant.Unit {
	for _, epoch := range of.Epochs {
		switch {
		case int(epoch.Column) != column:
		case epoch.Milliseconds:
			return instant.Milliseconds
		default:
			return instant.Seconds
		}
	}
	return 0
}

// Fields checks that wire fields fit the schema, exactly as CREATE CODEC does. The failure is
// CodecMismatch.
func Fields(of *revision.Codec, wire *revision.FieldWire, schema *revision.Schema) ([]Field, error) {
	if len(wire.Fields) != len(schema.Fields) {
		return nil, &failure.CodecMismatch{Codec: of.Name}
	}
	fields := make([]Field, len(schema.Fields))
	for i := range wire.Fields {
		external, inner := &wire.Fields[i], &schema.Fields[i]
		field := &fields[i]
		*field = NewField(external.Name, &inner.Type, external.Optional && inner.Nullable)
		field.encode(of, i, inner)
		epoch, whole, quoted := field.Epoch, external.Type == revision.WireTypeInteger, external.Type == revision.WireTypeString
		spelled := wire.Format == revision.FieldFormatJson && (field.Date && quoted && field.Kind == datatype.KindDatetime ||
			field.Decimal && (quoted || external.Type == revision.WireTypeNumber) && field.Kind <= datatype.KindI64)
		counted := epoch != 0 && inner.Type.Kind == datatype.KindDatetime && (whole || external.Type == revision.WireTypeNumber)
		// OBJECT carries a document. Schemas that are inferred from a file also pair it, and NULL, with a STRING, for what has no type.
		others := external.Type == revision.WireTypeNull
		verbatim := wire.Format == revision.FieldFormatJson && (others || external.Type == revision.WireTypeObject) && inner.Type.Kind == datatype.KindString
		// They pair STRING with a float for the infinities of files.
		infinite := wire.Format == revision.FieldFormatJson && external.Type == revision.WireTypeString &&
			(inner.Type.Kind == datatype.KindF32 || inner.Type.Kind == datatype.KindF64)
		if !counted && !verbatim && !infinite && !spelled && (epoch != 0 || !fits(external, inner.Type.Kind)) {
			return nil, &failure.CodecMismatch{Codec: of.Name, Name: inner.Name}
		}
		field.Whole, field.Quoted, field.Infinite = whole, quoted, infinite
		field.Verbatim, field.Others, field.Nested = verbatim, others || verbatim && external.Rest, external.Nested
	}
	return fields, nil
}

// fits reports whether a wire type carries a kind without coercion. Instants inside of collections
// are RFC 3339 texts.
func fits(wire *revision.WireField, kind datatype.Kind) bool {
	switch wire.Type {
	case revision.WireTypeString:
		return kind == datatype.KindString || kind == datatype.KindDatetime && wire.RFC3339
	case revision.WireTypeNumber:
		return kind == datatype.KindF32 || kind == datatype.KindF64
	case revision.WireTypeInteger:
		return kind <= datatype.KindI64
	case revision.WireTypeBoolean:
		return kind == datatype.KindBool
	case revision.WireTypeArray:
		return kind == datatype.KindArray || kind == datatype.KindVec
	case revision.WireTypeObject, revision.WireTypeNull:
		return false
	}
	return false
}
