package lake

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/extensions"
	"github.com/apache/arrow-go/v18/parquet/compress"
	"github.com/apache/iceberg-go"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

// table is how the columns of VALUES become files of an Iceberg table, as it was defined at one time.
type table struct {
	layout
	name   string
	schema iceberg.Schema
	spec   iceberg.PartitionSpec
	// columns are those of the table that the fields of the layout stand for.
	columns []iceberg.NestedField
	levels  []*level
	// properties are those of the table.
	properties map[string]string
}

// newTable returns as a predicate why no row could be written.
func newTable(name string, m *metadata, values []revision.Field) (t *table, fault string) {
	t = &table{name: name, properties: m.Properties}
	switch {
	case m.Version < 1 || m.Version > 3:
		return nil, fmt.Sprintf("has format version %d, and only 1 to 3 are written", m.Version)
	case m.Properties["encryption.key-id"] != "":
		return nil, "is encrypted"
	case !decodeCurrent(m.Schemas, "schema-id", m.SchemaID, &t.schema):
		return nil, "has a schema that cannot be read"
	case !decodeCurrent(m.Specs, "spec-id", m.SpecID, &t.spec):
		return nil, "has partitions that cannot be read"
	}
	t.codec = compress.Codecs.Zstd
	switch strings.ToLower(m.Properties["write.parquet.compression-codec"]) {
	case "uncompressed", "none":
		t.codec = compress.Codecs.Uncompressed
	case "gzip":
		t.codec = compress.Codecs.Gzip
	case "snappy":
		t.codec = compress.Codecs.Snappy
	}
	if fault = cmp.Or(t.match(values), t.partition()); fault != "" {
		return nil, fault
	}
	t.spec = namedForAvro(t.spec)
	return t, ""
}

// match finds the value of each column. One without a value is in no file, and is read as null.
func (t *table) match(values []revision.Field) (fault string) {
	columns := t.schema.Fields()
	for _, value := range values {
		if !slices.ContainsFunc(columns, func(column iceberg.NestedField) bool { return column.Name == value.Name }) {
			return "has no column '" + value.Name + "'"
		}
	}
	for _, column := range columns {
		source := slices.IndexFunc(values, func(value revision.Field) bool { return value.Name == column.Name })
		if source < 0 {
			if column.Required || column.InitialDefault != nil || column.WriteDefault != nil {
				return "has the column '" + column.Name + "', which is required or has a default, and VALUES lacks it"
			}
			continue
		}
		field, writable := fieldOf(column)
		if !writable {
			return fmt.Sprintf("has the column '%s' of type %s, which cannot be written", column.Name, typeName(column.Type))
		}
		convert := conversionOf(columnar.ArrowType(values[source].Type), field)
		if convert == nil {
			return fmt.Sprintf("has the column '%s' of type %s, which takes no %s", column.Name, typeName(column.Type), kindName(values[source].Type))
		}
		t.add(field, source, convert)
		t.columns = append(t.columns, column)
	}
	return ""
}

func typeName(t iceberg.Type) string {
	if list, is := t.(*iceberg.ListType); is {
		return "list of " + typeName(list.Element)
	}
	return t.Type()
}

func kindName(t datatype.Type) string {
	if t.Element != nil {
		return t.Kind.String() + " of " + kindName(*t.Element)
	}
	return t.Kind.String()
}

// fieldOf gives a column its field id, by which readers find it in a file.
func fieldOf(column iceberg.NestedField) (field arrow.Field, writable bool) {
	field = arrow.Field{Name: column.Name, Nullable: !column.Required, Metadata: arrow.NewMetadata([]string{"PARQUET:field_id"}, []string{strconv.Itoa(column.ID)})}
	switch t := column.Type.(type) {
	case iceberg.DecimalType:
		field.Type = &arrow.Decimal128Type{Precision: int32(t.Precision()), Scale: int32(t.Scale())}
		return field, t.Precision() >= 1 && t.Precision() <= 38 && t.Scale() >= 0 && t.Scale() <= t.Precision()
	case iceberg.FixedType:
		field.Type = &arrow.FixedSizeBinaryType{ByteWidth: t.Len()}
		return field, t.Len() >= 1 && t.Len() <= 1<<10
	case *iceberg.ListType:
		element, writable := fieldOf(t.ElementField())
		if writable {
			field.Type = arrow.ListOfField(element)
		}
		return field, writable
	default:
		field.Type, writable = plainTypes[t.Type()]
		return field, writable
	}
}

var plainTypes = map[string]arrow.DataType{
	"boolean": arrow.FixedWidthTypes.Boolean, "int": arrow.PrimitiveTypes.Int32, "long": arrow.PrimitiveTypes.Int64,
	"float": arrow.PrimitiveTypes.Float32, "double": arrow.PrimitiveTypes.Float64,
	"string": arrow.BinaryTypes.String, "binary": arrow.BinaryTypes.Binary, "uuid": extensions.NewUUIDType(),
	"date": arrow.FixedWidthTypes.Date32, "time": arrow.FixedWidthTypes.Time64us,
	"timestamp": instantsOf(arrow.Microsecond, ""), "timestamptz": instantsOf(arrow.Microsecond, "UTC"),
	"timestamp_ns": instantsOf(arrow.Nanosecond, ""), "timestamptz_ns": instantsOf(arrow.Nanosecond, "UTC"),
}

// prepare leaves out the rows that the table does not take, and returns the partition of the others.
func (t *table) prepare(part *connector.Part) keyer {
	columns := make([]arrow.Array, len(t.columns))
	for i, column := range t.columns {
		columns[i] = t.conversions[i](part.Columns[t.sources[i]], func(row int, reason string) {
			part.Leave(int32(row), &failure.RowRefused{Table: t.name, Reason: fmt.Sprintf("the value for column '%s' of type %s %s", column.Name, typeName(column.Type), reason)})
		})
	}
	if len(t.levels) == 0 {
		return nil
	}
	return func(key []byte, row int32) []byte {
		for _, l := range t.levels {
			key = l.appendCode(key, columns[l.column], int(row))
		}
		return key
	}
}
