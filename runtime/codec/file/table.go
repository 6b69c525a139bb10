package file

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet/schema"

	"nervix/runtime/columnar"
)

// Table is an open file of Arrow or Parquet. Its methods may panic if the file is damaged; see Stream.Guarded.
type Table struct {
	Schema *arrow.Schema
	// Int96 tells of the columns whose twelve bytes are instants.
	Int96 map[int]bool
	// Opaque are the values of Parquet that have a type, and are still read as bytes.
	Opaque []*schema.Column
	// Pandas is the entry pandasKey of the file.
	Pandas string
	// Threads bounds the columns of Parquet that are read side by side.
	Threads int

	// next returns the next batch, or io.EOF.
	next func() (Batch, error)
	// readers are those of Parquet, with nil for the columns that nobody wants, and rows is what its footer counts.
	readers []*columnReader
	rows    int64
	// declared holds the types of the columns that the Arrow module reads as others with the same layout.
	declared map[int]arrow.DataType
}

// pandasKey is the entry of a file's metadata in which pandas keeps what its columns do not say.
const pandasKey = "pandas"

// Batch is some rows of a file.
type Batch struct {
	// columns may have nil for one that nobody wants.
	columns []arrow.Array
	Rows    int
	// widths has the bytes of a row in each column of Parquet, whose buffers may serve several batches.
	widths []int
}

func (b Batch) width(column int) int {
	if b.widths != nil {
		return b.widths[column]
	}
	return sizeOf(b.columns[column].Data()) / max(1, b.Rows)
}

// Header returns the names as the file has them.
func (t *Table) Header() (names []string) {
	for _, field := range t.Schema.Fields() {
		names = append(names, field.Name)
	}
	return names
}

// TypeAt returns the type that the file declares for a column.
func (t *Table) TypeAt(column int) arrow.DataType {
	if t.Int96[column] {
		return arrow.FixedWidthTypes.Timestamp_ns
	}
	return cmp.Or(t.declared[column], t.Schema.Field(column).Type)
}

// Column returns the values that a batch has of a column.
func (t *Table) Column(batch Batch, column int) arrow.Array {
	if declared := t.declared[column]; declared != nil {
		return array.MakeFromData(Retyped(batch.columns[column].Data(), declared))
	}
	return batch.columns[column]
}

// Peek returns the batches that hold the first rows. They are still read afterwards.
func (t *Table) Peek(rows int) (batches []Batch, err error) {
	next := t.next
	for rows > 0 && err == nil {
		var batch Batch
		if batch, err = next(); err == nil {
			batches, rows = append(batches, batch), rows-batch.Rows
		}
	}
	waiting, end := slices.Clone(batches), err
	t.next = func() (Batch, error) {
		switch {
		case len(waiting) > 0:
			batch := waiting[0]
			waiting[0], waiting = Batch{}, waiting[1:]
			return batch, nil
		case end != nil:
			return Batch{}, end
		}
		return next()
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return batches, err
}

// Retyped returns values as those of another type with the same layout.
func Retyped(values arrow.ArrayData, t arrow.DataType) arrow.ArrayData {
	if arrow.TypeEqual(values.DataType(), t) {
		return values
	}
	children := slices.Clone(values.Children())
	for i := range children {
		children[i] = Retyped(children[i], t.(arrow.NestedType).Fields()[i].Type)
	}
	return array.NewData(t, values.Len(), values.Buffers(), children, values.NullN(), values.Offset())
}

// columnBytes is about the most that the columns of a piece hold.
const columnBytes = 1 << 20

// Cut returns a function that gives the next piece of some columns, or io.EOF. No other column is read from then on,
// unless none would count the rows.
func (t *Table) Cut(columns []int) func() (values []arrow.Array, rows int, err error) {
	for i := range t.readers {
		if len(columns) > 0 && !slices.Contains(columns, i) {
			t.readers[i] = nil
		}
	}
	var batch Batch
	row, step := 0, 0
	return func() (values []arrow.Array, rows int, err error) {
		for row == batch.Rows {
			batch, err = t.next()
			row = 0
			if errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
				return nil, 0, io.EOF
			}
			if err != nil {
				return nil, 0, err
			}
			width := 1
			for _, column := range columns {
				width += batch.width(column)
			}
			step = min(max(1, columnBytes/width), PieceRecords)
		}
		rows = min(step, batch.Rows-row)
		for _, column := range columns {
			values = append(values, columnar.Slice(t.Column(batch, column), row, row+rows))
		}
		row += rows
		return values, rows, nil
	}
}

// sizeOf estimates the bytes that values have without a dictionary.
func sizeOf(values arrow.ArrayData) (size int) {
	if values.DataType().ID() == arrow.DICTIONARY && values.Len() > 0 {
		size = sizeOf(values.Dictionary()) / max(1, values.Dictionary().Len()) * values.Len()
	}
	for _, buffer := range values.Buffers() {
		if buffer != nil {
			size += buffer.Len()
		}
	}
	for _, child := range values.Children() {
		size += sizeOf(child)
	}
	return size
}

// Guarded runs the readers of the Arrow module, which trust their input and panic when it is damaged.
func (s *Stream) Guarded(format string, read func() error) (err error) {
	defer func() {
		if recover() != nil {
			err = s.Unusable(fmt.Sprintf("it is damaged, or uses a part of %s that cannot be read here", format))
		}
	}()
	return s.Failed(read())
}

// bounded refuses the sizes that a damaged file names before the memory is asked for.
type bounded struct {
	memory.Allocator
	most int
}

func (b bounded) Allocate(size int) []byte { return b.Allocator.Allocate(b.within(size)) }

func (b bounded) Reallocate(size int, old []byte) []byte {
	return b.Allocator.Reallocate(b.within(size), old)
}

func (b bounded) within(size int) int {
	if size > b.most {
		panic("a buffer is too large") // see Guarded
	}
	return size
}

var allocator = bounded{memory.DefaultAllocator, math.MaxInt32}
