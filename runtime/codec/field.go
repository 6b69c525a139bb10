package codec

import (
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
	// Infinite tells that a float may be an infinity, which is then the text +Inf or -Inf.
	Infinite bool
	// Items describes the elements of a collection; nil for scalars.
	Items *Field
	// Epoch is the unit of a DATETIME that is a number on the wire; 0 for text. Whole tells that it has no fraction.
	Epoch instant.Unit
	Whole bool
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
		epoch, whole := Epoch(of, i), external.Type == revision.WireTypeInteger
		counted := epoch != 0 && inner.Type.Kind == datatype.KindDatetime && (whole || external.Type == revision.WireTypeNumber)
		// No codec of NSPL pairs OBJECT or NULL with a STRING. Schemas that are inferred from a file do, for what has no type.
		others := external.Type == revision.WireTypeNull
		verbatim := wire.Format == revision.FieldFormatJson && (others || external.Type == revision.WireTypeObject) && inner.Type.Kind == datatype.KindString
		// They pair STRING with a float for the infinities of files.
		infinite := wire.Format == revision.FieldFormatJson && external.Type == revision.WireTypeString &&
			(inner.Type.Kind == datatype.KindF32 || inner.Type.Kind == datatype.KindF64)
		if !counted && !verbatim && !infinite && (epoch != 0 || !fits(external, inner.Type.Kind)) {
			return nil, &failure.CodecMismatch{Codec: of.Name, Name: inner.Name}
		}
		fields[i] = NewField(external.Name, &inner.Type, external.Optional && inner.Nullable)
		fields[i].Epoch, fields[i].Whole, fields[i].Verbatim, fields[i].Others = epoch, whole, verbatim, others
		fields[i].Infinite = infinite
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
