package nodestate

import (
	"bytes"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/ipc"

	"nervix/runtime/columnar"
	"nervix/runtime/columnar/arrowipc"
)

// Table is rows of a section; without columns it has none.
type Table struct {
	Schema  *arrow.Schema
	Columns []arrow.Array
}

// Rows is the number of rows.
func (t Table) Rows() int {
	if len(t.Columns) == 0 {
		return 0
	}
	return t.Columns[0].Len()
}

// As returns the rows with the columns of a schema: the first ones by their place, the others by their names. Rows that
// do not fit stay as they are.
func (t Table) As(schema *arrow.Schema, head int) Table {
	if len(t.Columns) < head {
		return t
	}
	rest, fit := columnar.ByName(t.Columns[head:], t.Rows(), t.Schema.Fields()[head:], schema.Fields()[head:])
	if !fit {
		return t
	}
	return Table{schema, append(t.Columns[:head:head], rest...)}
}

// slice views some of the rows.
func (t Table) slice(from, to int) Table {
	if from == 0 && to == t.Rows() {
		return t
	}
	columns := make([]arrow.Array, len(t.Columns))
	for i, column := range t.Columns {
		columns[i] = array.NewSlice(column, int64(from), int64(to))
	}
	return Table{Schema: t.Schema, Columns: columns}
}

// encode replaces what a buffer holds by the rows as an Arrow stream.
func (t Table) encode(stream *bytes.Buffer) error {
	stream.Reset()
	writer := ipc.NewWriter(stream, ipc.WithSchema(t.Schema))
	err := writer.Write(array.NewRecordBatch(t.Schema, t.Columns, int64(t.Rows())))
	if closed := writer.Close(); err == nil {
		err = closed
	}
	return err
}

// shapeError tells that rows have other columns than their owner reads.
type shapeError struct{}

func (shapeError) Error() string { return "its rows have other columns" }

// decodeTable reads rows that must have the columns of a schema.
func decodeTable(stream []byte, convert func(Table) Table, expected func(found *arrow.Schema) *arrow.Schema) (Table, error) {
	if len(stream) == 0 {
		return Table{}, nil
	}
	record, err := arrowipc.Decode(stream)
	if err != nil {
		return Table{}, err
	}
	found := Table{record.Schema(), record.Columns()}
	if convert != nil {
		found = convert(found)
	}
	schema := expected(found.Schema)
	if schema == nil || len(found.Columns) != schema.NumFields() {
		return Table{}, shapeError{}
	}
	for i, field := range schema.Fields() {
		if column := found.Columns[i]; !arrow.TypeEqual(column.DataType(), field.Type) || column.NullN() > 0 && !field.Nullable {
			return Table{}, shapeError{}
		}
	}
	return Table{Schema: schema, Columns: found.Columns}, nil
}

// IntegerSchema returns the columns of a table of integers.
func IntegerSchema(names ...string) *arrow.Schema {
	fields := make([]arrow.Field, len(names))
	for i, name := range names {
		fields[i] = arrow.Field{Name: name, Type: arrow.PrimitiveTypes.Int64}
	}
	return arrow.NewSchema(fields, nil)
}

// IntegerColumns returns the columns of cells that are listed row by row.
func IntegerColumns(width int, cells []int64) []arrow.Array {
	columns := make([]arrow.Array, width)
	for column := range columns {
		values := make([]int64, len(cells)/width)
		for row := range values {
			values[row] = cells[row*width+column]
		}
		columns[column] = columnar.Fixed(arrow.PrimitiveTypes.Int64, len(values), nil, arrow.GetBytes(values))
	}
	return columns
}

// AddIntegers adds a table of integers that are listed row by row, unless it is empty.
func (c *Changes) AddIntegers(name string, schema *arrow.Schema, cells []int64) {
	if len(cells) > 0 {
		c.Named = append(c.Named, func() (Named, error) {
			return Named{name, Table{schema, IntegerColumns(schema.NumFields(), cells)}}, nil
		})
	}
}

// Integers returns the values of a column of I64.
func (t Table) Integers(column int) []int64 { return t.Columns[column].(*array.Int64).Int64Values() }

// Numbers is Integers for a table that nobody has checked. It also takes U64, and returns nil for any other column.
func (t Table) Numbers(column int) []int64 {
	if column >= len(t.Columns) {
		return nil
	}
	switch numbers := t.Columns[column].(type) {
	case *array.Int64:
		return numbers.Int64Values()
	case *array.Uint64:
		return arrow.GetData[int64](arrow.GetBytes(numbers.Uint64Values()))
	}
	return nil
}

// Flag returns a truth value as a cell of integers.
func Flag(set bool) int64 {
	if set {
		return 1
	}
	return 0
}
