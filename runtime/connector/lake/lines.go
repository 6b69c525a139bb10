package lake

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// OpenLines opens TO LINES.
func (f Folders) OpenLines(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan := config.Sink.(*revision.LinesSink)
	l, extension := &lines{packer: &unpacked{}, buffer: bufio.NewWriterSize(nil, 64<<10)}, plan.Extension
	switch plan.Objects.Compression {
	case revision.CompressionGzip:
		l.packer, extension = gzip.NewWriter(nil), extension+".gz"
	case revision.CompressionZstd:
		packer, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(1<<20))
		if err != nil {
			return nil, err
		}
		l.packer, extension = packer, extension+".zst"
	case revision.CompressionNone, revision.CompressionSnappy:
	}
	return f.open(config, &plan.Objects, l, extension)
}

type lines struct {
	packer interface {
		io.WriteCloser
		Reset(io.Writer)
	}
	buffer *bufio.Writer
}

type unpacked struct{ io.Writer }

func (u *unpacked) Reset(to io.Writer) { u.Writer = to }
func (*unpacked) Close() error         { return nil }

// lineOf returns a record without the line break that a program may have put behind it.
func lineOf(part *connector.Part, row int32) []byte {
	return bytes.TrimSuffix(part.Record(row), []byte{'\n'})
}

func (*lines) sift(part *connector.Part) {
	if bytes.IndexByte(part.Text, '\n') < 0 {
		return
	}
	for row := range int32(part.Rows) {
		if bytes.IndexByte(lineOf(part, row), '\n') >= 0 {
			part.Leave(row, &failure.UnfitForObject{Reason: "it has a line break"})
		}
	}
}

func (l *lines) encode(ctx context.Context, rows *group) ([]byte, error) {
	var content bytes.Buffer
	if _, plain := l.packer.(*unpacked); plain {
		content.Grow(linesSize(rows))
	}
	l.packer.Reset(&content)
	defer l.packer.Reset(nil)
	l.buffer.Reset(l.packer)
	for _, piece := range rows.pieces {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		for _, row := range piece.rows {
			_, _ = l.buffer.Write(lineOf(piece.part, row)) // Flush tells
			_ = l.buffer.WriteByte('\n')
		}
	}
	err := errors.Join(l.buffer.Flush(), l.packer.Close())
	return content.Bytes(), err
}

// linesSize returns the most bytes that the lines of a file have.
func linesSize(rows *group) (size int) {
	for _, piece := range rows.pieces {
		for _, row := range piece.rows {
			size += len(piece.part.Record(row)) + 1
		}
	}
	return size
}
