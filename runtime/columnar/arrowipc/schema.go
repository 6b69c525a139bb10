package arrowipc

import (
	"cmp"
	"errors"
	"strconv"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/columnar"
)

const (
	// maximumFields bounds the columns of a stream, elements of collections included. It is above what a statement
	// can declare, because state that cannot be read back is lost.
	maximumFields = 1 << 18
	// MaximumNesting bounds nested collections, a little below what the Arrow library can write.
	MaximumNesting = 60
	// maximumDepth also counts the fields of the schema and the empty children of the innermost type.
	maximumDepth = MaximumNesting + 2
)

// Members of Arrow's Type union that are accepted.
const (
	typeInt           = 2
	typeFloatingPoint = 3
	typeUtf8          = 5
	typeBool          = 6
	typeTimestamp     = 10
	typeList          = 12
	typeFixedSizeList = 16
)

// schemaReader counts what it reads against maximumFields.
type schemaReader struct {
	left int
}

// schema reads a Schema table.
func (r *schemaReader) schema(t table) (*arrow.Schema, error) {
	fields, err := r.fields(t, schemaFields, maximumDepth)
	if err != nil {
		return nil, err
	}
	return arrow.NewSchema(fields, nil), nil
}

func (r *schemaReader) fields(t table, slot, depth int) ([]arrow.Field, error) {
	first, count, err := t.vector(slot, 4)
	if err != nil {
		return nil, err
	}
	if depth == 0 {
		return nil, malformed("collections nest more than " + strconv.Itoa(MaximumNesting) + " deep")
	}
	if r.left -= count; r.left < 0 {
		return nil, malformed("too many fields")
	}
	fields := make([]arrow.Field, count)
	for i := range fields {
		member, err := followTable(t.data, first+4*i)
		if err != nil {
			return nil, err
		}
		if fields[i], err = r.field(member, depth); err != nil {
			if foreign, is := errors.AsType[*TypeError](err); is {
				foreign.Column = i // the outermost call is the last
			}
			return nil, err
		}
	}
	return fields, nil
}

func (r *schemaReader) field(t table, depth int) (arrow.Field, error) {
	var field arrow.Field
	var err error
	if field.Name, err = t.text(0); err != nil {
		return field, err
	}
	nullable, err := t.number(1, 1, 0)
	if err != nil {
		return field, err
	}
	field.Nullable = nullable != 0
	kind, err := t.number(2, 1, 0)
	if err != nil {
		return field, err
	}
	details, err := t.child(3)
	if err != nil {
		return field, err
	}
	if dictionary, err := t.field(4, 4); err != nil || dictionary != 0 {
		return field, &TypeError{Type: "dictionary"}
	}
	if field.Metadata, err = documentMark(t); err != nil {
		return field, err
	}
	children, err := r.fields(t, fieldChildren, depth-1)
	if err != nil {
		return field, err
	}
	if kind == typeList || kind == typeFixedSizeList {
		if len(children) != 1 {
			return field, malformed("a list has one kind of element")
		}
		field.Type, err = listType(kind, details, children[0])
		return field, err
	}
	if field.Type, err = scalarType(kind, details); err == nil && len(children) != 0 {
		err = malformed("a scalar has no children")
	}
	return field, err
}

// documentMark returns the metadata of a field if it is columnar.DocumentMark, and else none.
func documentMark(field table) (none arrow.Metadata, _ error) {
	first, count, err := field.vector(fieldEntries, 4)
	if err != nil || count != 1 {
		return none, err
	}
	pair, err := followTable(field.data, first)
	if err != nil {
		return none, err
	}
	for slot, wanted := range []string{columnar.DocumentMark.Keys()[0], columnar.DocumentMark.Values()[0]} {
		if text, err := pair.text(slot); err != nil || text != wanted {
			return none, err
		}
	}
	return columnar.DocumentMark, nil
}

func listType(kind int64, details table, element arrow.Field) (arrow.DataType, error) {
	if kind == typeList {
		return arrow.ListOfField(element), nil
	}
	size, err := details.number(0, 4, 0)
	if err != nil {
		return nil, err
	}
	if size <= 0 {
		return nil, malformed("a fixed-size list needs a size")
	}
	return arrow.FixedSizeListOfField(int32(size), element), nil
}

// integers maps bit width and signedness.
var integers = map[[2]int64]arrow.DataType{
	{8, 0}: arrow.PrimitiveTypes.Uint8, {8, 1}: arrow.PrimitiveTypes.Int8,
	{16, 0}: arrow.PrimitiveTypes.Uint16, {16, 1}: arrow.PrimitiveTypes.Int16,
	{32, 0}: arrow.PrimitiveTypes.Uint32, {32, 1}: arrow.PrimitiveTypes.Int32,
	{64, 0}: arrow.PrimitiveTypes.Uint64, {64, 1}: arrow.PrimitiveTypes.Int64,
}

func scalarType(kind int64, details table) (arrow.DataType, error) {
	switch kind {
	case typeInt:
		width, err := details.number(0, 4, 0)
		if err != nil {
			return nil, err
		}
		signed, err := details.number(1, 1, 0)
		if err != nil {
			return nil, err
		}
		if found, ok := integers[[2]int64{width, signed}]; ok {
			return found, nil
		}
	case typeFloatingPoint:
		precision, err := details.number(0, 2, 0)
		switch {
		case err != nil:
			return nil, err
		case precision == 1:
			return arrow.PrimitiveTypes.Float32, nil
		case precision == 2:
			return arrow.PrimitiveTypes.Float64, nil
		}
	case typeUtf8:
		return arrow.BinaryTypes.String, nil
	case typeBool:
		return arrow.FixedWidthTypes.Boolean, nil
	case typeTimestamp:
		unit, err := details.number(0, 2, 0)
		if err != nil {
			return nil, err
		}
		zone, err := details.text(1)
		if err != nil {
			return nil, err
		}
		if unit == int64(arrow.Nanosecond) {
			return &arrow.TimestampType{Unit: arrow.Nanosecond, TimeZone: zone}, nil
		}
		if unit >= 0 && unit < int64(arrow.Nanosecond) {
			return nil, &TypeError{Type: "timestamp[" + arrow.TimeUnit(unit).String() + "]"}
		}
	}
	return nil, &TypeError{Type: cmp.Or(foreignTypes[kind], "unknown")}
}

// foreignTypes names the members of Arrow's Type union that libraries write and NSPL lacks.
var foreignTypes = map[int64]string{
	1: "null", typeFloatingPoint: "float16", 4: "binary", 7: "decimal", 8: "date", 9: "time", 11: "interval", 13: "struct", 14: "union",
	15: "fixed_size_binary", 17: "map", 18: "duration", 19: "large_binary", 20: "large_utf8", 21: "large_list", 22: "run_end_encoded",
	23: "binary_view", 24: "utf8_view", 25: "list_view", 26: "large_list_view",
}

// TypeError is the ErrMalformed of a column with a type that no NSPL type maps to.
type TypeError struct {
	// Column counts the fields of the schema from 0. Type may be that of its elements.
	Column int
	Type   string
}

func (e *TypeError) Error() string {
	return fault("a column type is not accepted: " + e.Type).Error()
}

// Is makes the error an ErrMalformed.
func (e *TypeError) Is(target error) bool { return target == ErrMalformed }
