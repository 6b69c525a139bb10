package lake

import (
	"encoding/binary"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/iceberg-go"
)

// mostKnown bounds what a level remembers: a column of buckets may have another value in each row.
const mostKnown = 1 << 16

// level is one field of the partitions of a table. It numbers the results of its transform from 1; 0 is null.
// A transform allocates, so it runs once for each distinct value, or each hour of instants.
type level struct {
	field  iceberg.PartitionField
	source iceberg.Type
	column int
	// hour is the length of one in the unit of the column; 0 unless only that counts.
	hour int64

	known, codes map[string]uint32 // by the bytes of a value, and by those of a result
	results      []any
	raw          []byte
}

// partition prepares the levels whose columns have values. The others are null.
func (t *table) partition() (fault string) {
	for _, field := range t.spec.Fields() {
		if _, void := field.Transform.(iceberg.VoidTransform); void {
			continue
		}
		var source iceberg.NestedField
		if len(field.SourceIDs) == 1 {
			source, _ = t.schema.FindFieldByID(field.SourceIDs[0])
		}
		_, unknown := field.Transform.(iceberg.UnknownTransform)
		if _, plain := source.Type.(iceberg.PrimitiveType); !plain || unknown || field.Transform == nil || !field.Transform.CanTransform(source.Type) {
			return fmt.Sprintf("has the partition '%s', whose transform cannot be computed", field.Name)
		}
		l := &level{field: field, source: source.Type, known: map[string]uint32{}, codes: map[string]uint32{}, results: []any{nil}}
		if l.column = slices.IndexFunc(t.columns, func(column iceberg.NestedField) bool { return column.ID == source.ID }); l.column < 0 {
			continue
		}
		instants, timed := t.fields[l.column].Type.(*arrow.TimestampType)
		if _, coarse := field.Transform.(iceberg.TimeTransform); coarse && timed {
			l.hour = int64(time.Hour / instants.Unit.Multiplier())
		}
		t.levels = append(t.levels, l)
	}
	return ""
}

// notAvro finds what Avro does not allow in a name.
var notAvro = regexp.MustCompile(`^[0-9]|[^A-Za-z0-9_]`)

// namedForAvro returns the partitions with names that a manifest can have. Readers go by the ids of the fields.
func namedForAvro(spec iceberg.PartitionSpec) iceberg.PartitionSpec {
	var fields []iceberg.PartitionField
	for _, field := range spec.Fields() {
		field.Name = notAvro.ReplaceAllStringFunc(field.Name, func(letter string) string { return fmt.Sprintf("_x%X", []rune(letter)[0]) })
		for slices.ContainsFunc(fields, func(other iceberg.PartitionField) bool { return other.Name == field.Name }) {
			field.Name += "_"
		}
		fields = append(fields, field)
	}
	return iceberg.NewPartitionSpecID(spec.ID(), fields...)
}

func (l *level) appendCode(key []byte, column arrow.Array, row int) []byte {
	if column.IsNull(row) {
		return binary.LittleEndian.AppendUint32(key, 0)
	}
	if l.hour > 0 {
		l.raw = binary.LittleEndian.AppendUint64(l.raw[:0], uint64(floorDivide(int64(column.(*array.Timestamp).Value(row)), l.hour)))
	} else {
		l.raw = appendValue(l.raw[:0], column, row)
	}
	code, known := l.known[string(l.raw)]
	if !known {
		if len(l.known) == mostKnown {
			clear(l.known)
		}
		code = l.code(literalOf(l.source, column, row))
		l.known[string(l.raw)] = code
	}
	return binary.LittleEndian.AppendUint32(key, code)
}

func (l *level) code(value iceberg.Literal) uint32 {
	result := l.field.Transform.Apply(iceberg.Optional[iceberg.Literal]{Valid: true, Val: value})
	if !result.Valid {
		return 0
	}
	text := fmt.Sprintf("%#v", result.Val)
	if l.codes[text] == 0 {
		l.codes[text], l.results = uint32(len(l.results)), append(l.results, result.Val.Any())
	}
	return l.codes[text]
}

// partitionOf returns the values of the partition with a key, by the ids of their fields.
func (t *table) partitionOf(key string) map[int]any {
	values := map[int]any{}
	for _, field := range t.spec.Fields() {
		values[field.FieldID] = nil
	}
	for i, l := range t.levels {
		values[l.field.FieldID] = l.results[binary.LittleEndian.Uint32([]byte(key[4*i:]))]
	}
	return values
}

// appendValue appends the bytes that Arrow has for a value.
func appendValue(to []byte, column arrow.Array, row int) []byte {
	switch column := column.(type) {
	case *array.String:
		return append(to, column.Value(row)...)
	case *array.Binary:
		return append(to, column.Value(row)...)
	case *array.Boolean:
		if column.Value(row) {
			return append(to, 1)
		}
		return append(to, 0)
	}
	data, width := column.Data(), widthOf(column.DataType())
	return append(to, data.Buffers()[1].Bytes()[(data.Offset()+row)*width:][:width]...)
}

func literalOf(t iceberg.Type, column arrow.Array, row int) iceberg.Literal {
	if decimal, is := t.(iceberg.DecimalType); is {
		return iceberg.DecimalLiteral{Val: column.(*array.Decimal128).Value(row), Scale: decimal.Scale()}
	}
	// Iceberg writes a single value of every other type as Arrow does, and so it cannot fail.
	value, _ := iceberg.LiteralFromBytes(t, appendValue([]byte{}, column, row))
	return value
}
