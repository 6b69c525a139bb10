package codec

import (
	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/bitutil"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
)

// Columns builds the columns of one batch. The memory of a finished batch is never written again.
type Columns struct {
	columns  []Column
	shape    *columnar.Shape
	rows     int
	capacity int // rows that fit without growing
	expected int // rows of the batch before
	peak     int // rows of the largest recent batch
	swelling Swelling
	nulls    int // bytes below null ARRAYs
}

// NewColumns prepares columns for a schema. It fails for a type that cannot exist.
func NewColumns(schema *revision.Schema) (*Columns, error) {
	columns, types := make([]Column, len(schema.Fields)), make([]arrow.DataType, len(schema.Fields))
	nullRow := 0
	for i := range schema.Fields {
		field := &schema.Fields[i]
		if err := columnar.CheckType(field.Type); err != nil {
			return nil, err
		}
		columns[i] = newColumn(&field.Type)
		types[i] = columns[i].dataType
		if field.Nullable {
			nullRow += columns[i].nullBytes
		}
	}
	return &Columns{columns: columns, shape: columnar.NewShape(types), swelling: Swelling{Possible: nullRow > ordinaryNulls, NullRow: nullRow}}, nil
}

// Another prepares columns for the same schema.
func (c *Columns) Another() *Columns {
	columns := make([]Column, len(c.columns))
	for i := range columns {
		columns[i] = c.columns[i].another()
	}
	return &Columns{columns: columns, shape: c.shape, swelling: Swelling{Possible: c.swelling.Possible, NullRow: c.swelling.NullRow}}
}

// Rows is the number of complete rows.
func (c *Columns) Rows() int { return c.rows }

// Column returns one column, which stays the same for the life of c.
func (c *Columns) Column(i int) *Column { return &c.columns[i] }

// Begin makes room for one row and returns its index with the columns to fill. The slice stays the
// same for the life of c.
func (c *Columns) Begin() (row int, columns []Column) {
	if c.rows == c.capacity {
		c.grow()
	}
	return c.rows, c.columns
}

// Commit completes the current row. Every column must have got a value or a null.
func (c *Columns) Commit() { c.rows++ }

// Rollback gives up the current row.
func (c *Columns) Rollback() {
	c.rows++
	c.Keep(c.rows - 1)
}

// Keep gives up the complete rows behind a number of them.
func (c *Columns) Keep(rows int) {
	if rows == c.rows {
		return
	}
	for i := range c.columns {
		column := &c.columns[i]
		column.truncate(rows)
		for row := rows; column.validity != nil && row < c.rows; row++ {
			bitutil.SetBit(column.validity, row)
		}
	}
	c.rows = rows
}

// Null makes the value of a row null. It reports false when an ARRAY has no room for the elements
// below it.
func (c *Columns) Null(column *Column, row int) bool {
	if column.nullBytes > 0 {
		c.swelling.Bytes += column.nullBytes
		if c.nulls += column.nullBytes; c.nulls > maximumNulls {
			return false
		}
	}
	if column.validity == nil {
		column.validity = ones(c.capacity)
	}
	bitutil.ClearBit(column.validity, row)
	return column.zero(row)
}

const (
	minimumCapacity = 8
	// mostGrowth bounds one step, or small batches behind a huge one would each take its memory.
	mostGrowth = 16
)

// grow makes the first room a little larger than the batch before needed. A batch that outgrows it is likely a burst
// like the recent ones, and gets their room in one step. Beyond that the room doubles.
func (c *Columns) grow() {
	first := c.capacity == 0
	next := max(minimumCapacity, c.capacity*2, withReserve(c.expected)) &^ 7
	if !first {
		next = max(next, withReserve(min(c.peak, mostGrowth*c.capacity)))
	}
	size := 0
	for i := range c.columns {
		size += c.columns[i].slabBytes(next, first)
	}
	slab := columnar.NewSlab(size)
	for i := range c.columns {
		column := &c.columns[i]
		if column.validity != nil {
			column.validity = append(column.validity, ones(next-c.capacity)...)
		}
		if !column.offsetted() {
			values := slab.Take(column.bytes(next))
			copy(values, column.Values)
			column.Values = values
			continue
		}
		offsets := arrow.GetData[int32](slab.Take(4 * (next + 1)))
		copy(offsets, column.Offsets)
		column.Offsets = offsets
		if room := column.textRoom(first); room > 0 {
			column.Text = append(slab.Take(room)[:0], column.Text...)
		}
	}
	c.capacity = next
}

// slabBytes is what the column needs of a slab for a number of rows.
func (c *Column) slabBytes(rows int, first bool) int {
	if !c.offsetted() {
		return columnar.SlabBytes(c.bytes(rows))
	}
	return columnar.SlabBytes(4*(rows+1)) + columnar.SlabBytes(c.textRoom(first))
}

// textRoom is the room for text in the next slab; with 0 the text stays where it is.
func (c *Column) textRoom(first bool) int {
	switch burst := min(c.peak, mostGrowth*len(c.Text)); {
	case c.Kind != datatype.KindString:
		return 0
	case first:
		return withReserve(c.expected)
	case burst > cap(c.Text):
		return withReserve(burst)
	}
	return 0
}

// nextPeak lets a peak fade, so that one large batch is soon forgotten.
func nextPeak(peak, size int) int { return max(size, peak-peak/64) }

// withReserve lets a batch be somewhat larger than the one before.
func withReserve(expected int) int { return (expected + expected/8 + 7) &^ 7 }

// ones makes a validity of values; rows is a multiple of 8.
func ones(rows int) []byte {
	bits := make([]byte, rows/8)
	for i := range bits {
		bits[i] = 0xff
	}
	return bits
}

// Finish hands over the complete rows and starts an empty batch.
func (c *Columns) Finish() ([]arrow.Array, int) {
	rows := c.rows
	if c.capacity == 0 {
		c.grow()
	}
	set := c.shape.Make(rows)
	for i := range c.columns {
		c.columns[i].finish(&set, i, rows)
	}
	c.expected, c.peak, c.rows, c.capacity = rows, nextPeak(c.peak, rows), 0, 0
	c.swelling.Bytes, c.nulls = 0, 0
	return set.Columns, rows
}
