package datafile

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet/schema"

	"nervix/runtime/columnar/arrowipc"
	"nervix/runtime/text/csv"
)

// arrowTable is a file of Arrow or Parquet.
type arrowTable struct {
	schema *arrow.Schema
	// next returns the next batch, or io.EOF.
	next func() (arrowBatch, error)
	// parquet is nil for a file of Arrow.
	parquet *parquetColumns
	// int96 tells of the columns whose twelve bytes are instants.
	int96 map[int]bool
	// opaque are the values of Parquet that have a type, and are still read as bytes.
	opaque []*schema.Column
	// pandas is the entry pandasKey of a Parquet file. Arrow has it in the schema.
	pandas string
	// declared holds the types of the columns that the Arrow module reads as others with the same layout.
	declared map[int]arrow.DataType
}

// arrowBatch is some rows of a file. A column that nobody wants may be nil.
type arrowBatch struct {
	columns []arrow.Array
	rows    int
}

func batchesOf(read func() (arrow.RecordBatch, error)) func() (arrowBatch, error) {
	return func() (arrowBatch, error) {
		batch, err := read()
		if batch == nil || err != nil {
			return arrowBatch{}, cmp.Or(err, io.EOF)
		}
		batch.Retain() // a reader releases it with the next one
		return arrowBatch{batch.Columns(), int(batch.NumRows())}, nil
	}
}

// names returns a distinct one for each column.
func (t *arrowTable) names() []string { return distinct(t.header(), map[string]bool{}) }

// header returns the names as the file has them.
func (t *arrowTable) header() (names []string) {
	for _, field := range t.schema.Fields() {
		names = append(names, field.Name)
	}
	return names
}

func (t *arrowTable) typeAt(column int) arrow.DataType {
	if t.int96[column] {
		return arrow.FixedWidthTypes.Timestamp_ns
	}
	return cmp.Or(t.declared[column], t.schema.Field(column).Type)
}

// hasFloats reports whether the column of a name holds floats.
func (t *arrowTable) hasFloats(name string) bool {
	column := csv.Find(t.names(), name)
	return column >= 0 && arrow.IsFloating(t.typeAt(column).ID())
}

func (t *arrowTable) column(batch arrowBatch, column int) arrow.Array {
	if declared := t.declared[column]; declared != nil {
		return array.MakeFromData(retyped(batch.columns[column].Data(), declared))
	}
	return batch.columns[column]
}

// appender returns that of some values of a column. times has the zone of the dates and times that name none.
func (t *arrowTable) appender(values arrow.Array, column int, times *Times) appender {
	instants, is := values.(*array.FixedSizeBinary)
	if !is || !t.int96[column] {
		return nullable(values, times)
	}
	return orNull(instants, func(to []byte, row int) []byte { return appendTime(to, int96Time(instants.Value(row))) })
}

// int96Time reads the nanoseconds of a day and its Julian number. Spark derives both from 64 bits of microseconds, which
// overflow for its last years; the same overflow gives them back.
func int96Time(value []byte) time.Time {
	const julianEpoch, microsecondsPerDay = 2440588, 86400_000_000
	nanoseconds, day := int64(binary.LittleEndian.Uint64(value)), int64(int32(binary.LittleEndian.Uint32(value[8:])))
	return time.UnixMicro((day-julianEpoch)*microsecondsPerDay + nanoseconds/1000).Add(time.Duration(nanoseconds % 1000))
}

// peek returns the batches that hold the first rows. They are still read afterwards.
func (t *arrowTable) peek(rows int) (batches []arrowBatch, err error) {
	next := t.next
	for rows > 0 && err == nil {
		var batch arrowBatch
		if batch, err = next(); err == nil {
			batches, rows = append(batches, batch), rows-batch.rows
		}
	}
	waiting, end := slices.Clone(batches), err
	t.next = func() (arrowBatch, error) {
		switch {
		case len(waiting) > 0:
			batch := waiting[0]
			waiting[0], waiting = arrowBatch{}, waiting[1:]
			return batch, nil
		case end != nil:
			return arrowBatch{}, end
		}
		return next()
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return batches, err
}

// guarded runs the readers of the Arrow module, which trust their input and panic when it is damaged.
func (in *Input) guarded(read func() error) (err error) {
	defer func() {
		if recover() != nil {
			err = unusable(in.Name, fmt.Sprintf("it is damaged, or uses a part of %s that cannot be read here", in.Format))
		}
	}()
	if err = read(); err != nil && err != io.EOF {
		return in.failed(err)
	}
	return err
}

// bounded refuses the sizes that a damaged file names before the memory is asked for.
type bounded struct{ memory.Allocator }

func (b bounded) Allocate(size int) []byte { return b.Allocator.Allocate(withinBound(size)) }
func (b bounded) Reallocate(size int, old []byte) []byte {
	return b.Allocator.Reallocate(withinBound(size), old)
}

func withinBound(size int) int {
	if size > math.MaxInt32 {
		panic("a buffer is too large") // see guarded
	}
	return size
}

var allocator = bounded{memory.DefaultAllocator}

func (in *Input) openArrow() error {
	if in.batches != nil {
		return nil
	}
	if binaryFormat(in.text) != in.Format && !bytes.HasPrefix(in.text, []byte("PAR1")) {
		return unusable(in.Name, fmt.Sprintf("it does not begin like a file of %s", in.Format))
	}
	return in.guarded(func() error {
		if in.Format == Arrow && bytes.HasPrefix(in.text, []byte(arrowStreamMagic)) {
			if err := in.checkStream(); err != nil {
				return err
			}
			stream, err := ipc.NewReader(in.rest(), ipc.WithAllocator(allocator))
			if err == nil {
				in.batches = &arrowTable{schema: stream.Schema(), next: batchesOf(stream.Read)}
			}
			return err
		}
		seekable, err := in.seekable()
		if err != nil {
			return err
		}
		if in.Format == Parquet {
			return in.openParquet(seekable)
		}
		if err := in.refuseJoined(seekable.File, 0, arrowSeam); err != nil {
			return err
		}
		if err := checkFooter(seekable.File); err != nil {
			return err
		}
		reader, err := ipc.NewFileReader(seekable, ipc.WithAllocator(allocator))
		if err == nil {
			in.batches = &arrowTable{schema: reader.Schema(), next: batchesOf(reader.Read)}
		}
		return err
	})
}

// checkStream reads and checks the schema, whose size follows the four bytes of the marker.
func (in *Input) checkStream() error {
	for !in.ended && (len(in.text) < 8 || len(in.text)-8 < int(binary.LittleEndian.Uint32(in.text[4:]))) {
		if err := in.more(firstPatience); err != nil {
			return err
		}
	}
	return arrowipc.CheckStream(in.text)
}

// checkFooter checks the schema of a file that ends with its footer, the size of that, and ARROW1. The Arrow module
// refuses any other.
func checkFooter(file *os.File) error {
	var tail [10]byte
	end, err := file.Seek(-int64(len(tail)), io.SeekEnd)
	if err != nil {
		return nil
	}
	_, err = file.ReadAt(tail[:], end)
	size := int64(binary.LittleEndian.Uint32(tail[:]))
	if err != nil || size > end || string(tail[4:]) != "ARROW1" {
		return err
	}
	footer := make([]byte, size)
	_, err = file.ReadAt(footer, end-size)
	return cmp.Or(err, arrowipc.CheckFooter(footer))
}

// retyped returns values as those of another type with the same layout.
func retyped(values arrow.ArrayData, t arrow.DataType) arrow.ArrayData {
	if arrow.TypeEqual(values.DataType(), t) {
		return values
	}
	children := slices.Clone(values.Children())
	for i := range children {
		children[i] = retyped(children[i], t.(arrow.NestedType).Fields()[i].Type)
	}
	return array.NewData(t, values.Len(), values.Buffers(), children, values.NullN(), values.Offset())
}

// positioned tells the progress of a file that is not read from its start to its end.
type positioned struct {
	*os.File
	in *Input
}

func (p positioned) ReadAt(to []byte, at int64) (int, error) {
	if !p.in.unpacked {
		p.in.read.Add(int64(len(to)))
	}
	return p.File.ReadAt(to, at)
}

// seekable returns the file, or a temporary copy of what is piped or compressed: these formats are read from their end.
func (in *Input) seekable() (positioned, error) {
	if in.file != nil && in.pipe == nil && !in.unpacked {
		return positioned{in.file, in}, nil
	}
	copied, err := os.CreateTemp("", "nervix-run-")
	if err != nil {
		return positioned{}, err
	}
	in.closers, in.unpacked = append(in.closers, func() { _ = copied.Close() }), true
	if err := os.Remove(copied.Name()); err != nil {
		return positioned{}, err
	}
	_, err = io.Copy(copied, in.rest())
	return positioned{copied, in}, err
}
