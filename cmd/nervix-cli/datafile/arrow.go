package datafile

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/file"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"

	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// arrowTable is a file of Arrow or Parquet.
type arrowTable struct {
	schema *arrow.Schema
	// next returns the next batch, or io.EOF.
	next func() (arrow.RecordBatch, error)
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
			stream, err := ipc.NewReader(in.rest(), ipc.WithAllocator(allocator))
			if err == nil {
				in.batches = &arrowTable{stream.Schema(), stream.Read}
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
		reader, err := ipc.NewFileReader(seekable, ipc.WithAllocator(allocator))
		if err == nil {
			in.batches = &arrowTable{reader.Schema(), reader.Read}
		}
		return err
	})
}

func (in *Input) openParquet(from parquet.ReaderAtSeeker) error {
	properties := parquet.NewReaderProperties(allocator)
	properties.BufferedStreamEnabled = true // or each column of a row group is read as a whole
	opened, err := file.NewParquetReader(from, file.WithReadProps(properties))
	if err != nil {
		return err
	}
	reader, err := pqarrow.NewFileReader(opened, pqarrow.ArrowReadProperties{BatchSize: pieceRecords}, allocator)
	if err != nil {
		return err
	}
	batches, err := reader.GetRecordReader(context.Background(), nil, nil)
	if err == nil {
		in.batches = &arrowTable{batches.Schema(), batches.Read}
	}
	return err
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

// arrowObjects turns the rows into JSON objects. Their lines are their numbers.
func (in *Input) arrowObjects(fields []revision.WireField) (Cutter, error) {
	if err := in.openArrow(); err != nil {
		return nil, err
	}
	var names []string
	for _, field := range in.batches.schema.Fields() {
		names = append(names, field.Name)
	}
	members, err := in.match(names, fields)
	if err != nil {
		return nil, err
	}
	var group records
	var values []appender
	row, rows := 0, 0
	fill := func() error {
		for row == rows {
			batch, err := in.batches.next()
			if batch == nil && err == nil || errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
				return io.EOF
			} else if err != nil {
				return err
			}
			row, rows, values = 0, int(batch.NumRows()), values[:0]
			for _, m := range members {
				values = append(values, nullable(batch.Column(m.column)))
			}
		}
		for full := false; !full && row < rows; row, in.lines = row+1, in.lines+1 {
			from := len(group.made)
			for i, m := range members {
				group.made = values[i](append(group.made, m.key...), row)
			}
			group.made = closeObject(group.made, from)
			full = group.add(group.made[from:], connector.Start{Lines: in.lines})
		}
		return nil
	}
	return func() (Piece, error) {
		group.reset()
		err := in.guarded(fill)
		return group.piece(false), err
	}, nil
}
