package file

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"io"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/ipc"

	"nervix/runtime/columnar/arrowipc"
)

// Seekable is a file that is read from its end.
type Seekable = *io.SectionReader

// OpenTable opens a stream whose first bytes are read as one of Arrow or Parquet. seek is asked unless it is a stream of Arrow.
func (s *Stream) OpenTable(format string, seek func() (Seekable, error)) (table *Table, err error) {
	if Binary(s.Text) != format && !begins(s.Text, "PAR1") {
		return nil, s.Unusable("it does not begin like a file of " + format)
	}
	err = s.Guarded(format, func() error {
		if format == Arrow && begins(s.Text, arrowStreamMagic) {
			table, err = s.openArrowStream()
			return err
		}
		from, err := seek()
		switch {
		case err != nil:
		case format == Parquet:
			table, err = s.openParquet(from, false)
		default:
			table, err = s.openArrowFile(from)
		}
		return err
	})
	return table, err
}

// openArrowStream checks the schema first, whose size follows the four bytes of the marker.
func (s *Stream) openArrowStream() (*Table, error) {
	for !s.Ended && (len(s.Text) < 8 || len(s.Text)-8 < int(binary.LittleEndian.Uint32(s.Text[4:]))) {
		if err := s.More(FirstPatience); err != nil {
			return nil, err
		}
	}
	if err := arrowipc.CheckStream(s.Text); err != nil {
		return nil, err
	}
	reader, err := ipc.NewReader(s.Rest(), ipc.WithAllocator(allocator))
	if err != nil {
		return nil, err
	}
	return arrowTable(reader.Schema(), reader.Read), nil
}

func (s *Stream) openArrowFile(from Seekable) (*Table, error) {
	if err := s.refuseJoined(from, 0, arrowSeam); err != nil {
		return nil, err
	}
	footer, err := footerOf(from, "ARROW1")
	if footer != nil {
		err = arrowipc.CheckFooter(footer)
	}
	if err != nil {
		return nil, err
	}
	reader, err := ipc.NewFileReader(from, ipc.WithAllocator(allocator))
	if err != nil {
		return nil, err
	}
	return arrowTable(reader.Schema(), reader.Read), nil
}

func arrowTable(schema *arrow.Schema, read func() (arrow.RecordBatch, error)) *Table {
	pandas, _ := schema.Metadata().GetValue(pandasKey)
	return &Table{Schema: schema, Pandas: pandas, next: func() (Batch, error) {
		batch, err := read()
		if batch == nil || err != nil {
			return Batch{}, cmp.Or(err, io.EOF)
		}
		batch.Retain() // a reader releases it with the next one
		return Batch{columns: batch.Columns(), Rows: int(batch.NumRows())}, nil
	}}
}

// maximumFooter bounds the bytes of one.
const maximumFooter = 256 << 20

// footerOf returns the footer of a file that ends with it, its size and a magic. It is nil for any other, which the Arrow
// module refuses.
func footerOf(from Seekable, magic string) ([]byte, error) {
	tail := make([]byte, 4+len(magic))
	end := from.Size() - int64(len(tail))
	if end < 0 {
		return nil, nil
	}
	_, err := from.ReadAt(tail, end)
	size := int64(binary.LittleEndian.Uint32(tail))
	switch {
	case err != nil || size > end || string(tail[4:]) != magic:
		return nil, err
	case size > maximumFooter:
		return nil, fmt.Errorf("its footer has more than %d MiB", maximumFooter>>20)
	}
	footer := make([]byte, size)
	if _, err := from.ReadAt(footer, end-size); err != nil {
		return nil, err
	}
	return footer, nil
}
