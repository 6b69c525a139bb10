package file

import (
	"bufio"
	"cmp"
	"errors"
	"io"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/codec/json"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/text/charset"
)

// doubtedRows go on as payloads from one that does not fit, so that a file with many of those makes no tiny groups.
const doubtedRows = 64

// Format is what the files of one codec share.
type Format struct {
	codec  *revision.Codec
	schema *revision.Schema
	shape  *arrow.Schema
	// rows bounds those of a group that is decoded, in which a null ARRAY takes as much memory as any other.
	rows int
	// decoder is that of CSV.
	decoder codec.Decoder
	// Parquet has for each field its key in a JSON object, and a decoder of that field alone.
	fields []codec.Field
	keys   [][]byte
	single []codec.Decoder
}

// NewFormat fails with CodecMismatch for a codec whose records no file holds.
func NewFormat(of *revision.Codec, schema *revision.Schema) (*Format, error) {
	columns, err := codec.NewColumns(schema)
	if err != nil {
		return nil, err
	}
	f := &Format{codec: of, schema: schema, shape: columnar.ArrowSchema(schema)}
	f.rows = min(PieceRecords, 1+codec.PartBytes/(1+columns.Swelling().NullRow))
	switch of.Wire.(type) {
	case *revision.TextWire:
		f.decoder, err = textcodec.NewDecoder(of, schema)
	case *revision.ParquetWire:
		f.fields = codec.Named(of, schema)
		for i := range f.fields {
			decoder, err := textcodec.NewObjectDecoder(of, schema, i, i+1)
			if err != nil {
				return nil, err
			}
			f.keys, f.single = append(f.keys, json.AppendKey(nil, f.fields[i].Name)), append(f.single, decoder)
		}
	default:
		if connector.FramingOf(of) == connector.FramingOpaque {
			err = &failure.CodecMismatch{Codec: of.Name}
		}
	}
	return f, err
}

// Content is one version of a file. Text is read from its start, and Parquet by ReadAt.
type Content interface {
	io.Reader
	io.ReaderAt
}

// Group is some records of a file, valid until the next ones are read. It has either Records or a Record.
type Group struct {
	// Records are payloads for the decoder of the codec, and Starts lets its failures name the lines of the file.
	Records [][]byte
	Starts  []connector.Start
	// Record has rows that are decoded. It may be kept.
	Record arrow.RecordBatch
	// Lines has the first line of each record, from 1. In Parquet that is the number of its row.
	Lines []int64
}

// From returns the group without some first records.
func (g Group) From(first int) Group {
	if g.Record != nil {
		return Group{Record: g.Record.NewSlice(int64(first), g.Record.NumRows()), Lines: g.Lines[first:]}
	}
	return Group{Records: g.Records[first:], Starts: g.Starts[first:], Lines: g.Lines[first:]}
}

// Reader reads a file as a server does: by a codec, and without a guess. It refuses no single record, but leaves that to
// the decoder of the codec. However the groups fall, a file always has the same records.
type Reader struct {
	// Objects asks for every row of a table as a payload.
	Objects bool

	format  *Format
	content watched
	stream  Stream
	// next is nil before the first group.
	next    func() (Group, error)
	records uint64
	lines   []int64
}

// Open returns the reader of a file, which has read nothing yet and needs no closing.
func (f *Format) Open(name string, size int64, content Content) *Reader {
	r := &Reader{format: f, content: watched{from: content, size: size}}
	r.stream = Stream{Name: name, From: &r.content}
	if _, is := f.codec.Wire.(*revision.ParquetWire); is {
		r.stream.From = io.NewSectionReader(&r.content, 0, size)
	}
	return r
}

// Next returns at least one record, or io.EOF. An error of the content comes back as it is, and any other is a
// DamagedFile. Both end the reader.
func (r *Reader) Next() (group Group, err error) {
	err = r.stream.Guarded("its format", func() (err error) {
		if r.next == nil {
			r.next, err = r.open()
		}
		for err == nil && len(group.Lines) == 0 {
			r.lines = r.lines[:0]
			group, err = r.next()
		}
		return err
	})
	switch {
	case r.content.err != nil:
		return Group{}, r.content.err
	case err == nil:
		r.records += uint64(len(group.Lines))
		return group, nil
	case err == io.EOF:
		return Group{}, err
	}
	switch cause := err.(type) { // these two would name the file again
	case *failure.UnusableFile:
		err = failure.Safe(errors.New(cause.Reason))
	case *failure.ReadFailed:
		err = cause.Unwrap()
	}
	return Group{}, (&failure.DamagedFile{Path: r.stream.Name, Records: r.records}).WithCause(err)
}

// open finds the compression and the encoding by the first bytes, and returns the groups.
func (r *Reader) open() (func() (Group, error), error) {
	s := &r.stream
	if err := s.Fill(MagicBytes, 0); err != nil || len(s.Text) == 0 {
		return nil, cmp.Or(err, io.EOF)
	}
	packed := CompressionOf(s.Text)
	if packed != nil {
		if err := r.unpack(packed); err != nil {
			return nil, err
		}
	}
	if _, is := r.format.codec.Wire.(*revision.ParquetWire); is {
		return r.openParquet(packed != nil)
	}
	switch {
	case Binary(s.Text) != "":
		return nil, s.Unusable("it is a file of " + Binary(s.Text) + ", and the codec reads text")
	case charset.Marked(s.Text):
		s.From, s.Text, s.Ended = charset.Reader(s.Rest()), nil, false
	case charset.Wide(s.Text), begins(s.Text, "PK\x03\x04"):
		return nil, s.Unusable("it is binary, such as a workbook or a zip archive, or UTF-16 without a byte order mark; save it as UTF-8 text")
	}
	if err := s.More(0); err != nil {
		return nil, err
	}
	cut := s.Lines()
	switch connector.FramingOf(r.format.codec) {
	case connector.FramingObjects:
		cut = s.Values(true)
	case connector.FramingValues:
		cut = s.Values(false)
	case connector.FramingMessages:
		cut = s.Messages()
	case connector.FramingOpaque:
		if wire := r.format.codec.Wire.(*revision.TextWire); wire.Format == revision.TextFormatCsv {
			return r.openCSV(wire)
		}
	}
	var rest connector.Payloads
	var lines Collector
	return func() (Group, error) {
		if len(rest.Records) == 0 {
			piece, err := cut()
			if err != nil {
				return Group{}, err
			}
			if len(piece.Refused) > 0 {
				return Group{}, piece.Refused[0]
			}
			rest = piece.singleIn(&lines)
		}
		size := min(len(rest.Records), PieceRecords)
		group := r.undecoded(rest.Records[:size], rest.Piece.Starts[:size], 0)
		rest.Records, rest.Piece.Starts = rest.Records[size:], rest.Piece.Starts[size:]
		return group, nil
	}, nil
}

func (r *Reader) unpack(packed *Compression) error {
	s := &r.stream
	if packed.Read == nil {
		return s.Unusable("a server does not read " + packed.Extension + "; compress it with gzip, zstd, lz4 or bzip2")
	}
	unpacked, err := packed.Read(bufio.NewReaderSize(s.Rest(), PieceBytes))
	if err != nil {
		return err
	}
	s.From, s.Text, s.Ended = unpacked, nil, false
	return s.Fill(MagicBytes, 0)
}

func (r *Reader) decoded(columns []arrow.Array, rows int) Group {
	return Group{Record: array.NewRecordBatch(r.format.shape, columns, int64(rows)), Lines: r.lines}
}

// undecoded returns the group of payloads whose records begin behind some lines of their own.
func (r *Reader) undecoded(records [][]byte, starts []connector.Start, behind int) Group {
	for _, start := range starts {
		r.lines = append(r.lines, int64(start.Lines+behind+1))
	}
	return Group{Records: records, Starts: starts, Lines: r.lines}
}

// watched keeps the first error of a content, which the readers of formats would take for damage or for the end.
type watched struct {
	from       Content
	size, read int64
	err        error
}

func (w *watched) Read(to []byte) (int, error) {
	if w.read == w.size {
		return 0, io.EOF
	}
	n, err := w.from.Read(to[:min(int64(len(to)), w.size-w.read)])
	w.read += int64(n)
	return n, w.note(err, w.read)
}

func (w *watched) ReadAt(to []byte, at int64) (int, error) {
	n, err := w.from.ReadAt(to, at)
	return n, w.note(err, at+int64(n))
}

func (w *watched) note(err error, reached int64) error {
	if err == io.EOF && reached < w.size {
		err = io.ErrUnexpectedEOF
	}
	if err != io.EOF && w.err == nil {
		w.err = err
	}
	return err
}
