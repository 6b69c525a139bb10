package datafile

import (
	"io"
	"os"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/codec/file"
	"nervix/runtime/text/csv"
)

// batchNames returns a distinct one for each column of Arrow or Parquet.
func (in *Input) batchNames() []string { return distinct(in.batches.Header(), map[string]bool{}) }

// hasFloats reports whether the column of a name holds floats.
func (in *Input) hasFloats(name string) bool {
	column := csv.Find(in.batchNames(), name)
	return column >= 0 && arrow.IsFloating(in.batches.TypeAt(column).ID())
}

func (in *Input) openArrow() (err error) {
	if in.batches == nil {
		in.batches, err = in.OpenTable(string(in.Format), in.seekable)
	}
	return err
}

// positioned tells the progress of a file that is not read from its start to its end.
type positioned struct {
	from io.ReaderAt
	in   *Input
}

func (p positioned) ReadAt(to []byte, at int64) (int, error) {
	n, err := p.from.ReadAt(to, at)
	p.in.read.Add(int64(n))
	return n, err
}

// seekable returns the file, or a temporary copy of what is piped or compressed.
func (in *Input) seekable() (file.Seekable, error) {
	if in.file != nil && in.pipe == nil && !in.unpacked {
		return io.NewSectionReader(positioned{in.file, in}, 0, in.Size), nil
	}
	copied, err := os.CreateTemp("", "nervix-run-")
	if err != nil {
		return nil, err
	}
	in.closers = append(in.closers, func() { _ = copied.Close() })
	if err := os.Remove(copied.Name()); err != nil {
		return nil, err
	}
	size, err := io.Copy(copied, in.Rest())
	return io.NewSectionReader(copied, 0, size), err
}
