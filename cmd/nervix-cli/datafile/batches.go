package datafile

import (
	"errors"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/compress"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"

	"nervix/generated/revision"
	"nervix/runtime/codec/file"
	"nervix/runtime/columnar"
)

// A batch of a file, or a row group of Parquet, is written when it has either size.
const (
	batchRows  = 64 << 10
	batchBytes = 8 << 20
	// mostParts bounds the small batches that wait: each keeps the columns alive that it was cut from.
	mostParts = 256
)

// batchWriter joins small batches, and writes them as Arrow or Parquet.
type batchWriter struct {
	schema *arrow.Schema
	fields []revision.WireField
	// carried tells of each column that it is a carrier.
	carried []bool
	out     *Output
	// put and end are nil before the first batch. Only the writes of the output use them.
	put func(parts [][]arrow.Array) error
	end func() error
	// parts holds the waiting arrays of each column. The first joined ones are not joined again before they are written.
	parts        [][]arrow.Array
	joined, rows int
	bytes        int64
}

func newBatchWriter(o *Output, table Table) *batchWriter {
	fields := columnar.ArrowSchema(table.Schema).Fields()
	carried := make([]bool, len(fields))
	for i := range fields {
		switch own := table.Carried[fields[i].Name]; {
		case own != nil:
			fields[i].Type, carried[i] = own, true
		case table.Fields[i].Type == revision.WireTypeObject && table.Fields[i].RFC3339:
			fields[i].Type = arrow.FixedWidthTypes.Timestamp_us
		case table.Schema.Fields[i].Document && fields[i].Type.ID() == arrow.STRING:
			fields[i].Type = file.DocumentType
		}
		fields[i].Name = table.Fields[i].Name
	}
	return &batchWriter{out: o, fields: table.Fields, carried: carried, schema: arrow.NewSchema(fields, nil), parts: make([][]arrow.Array, len(fields))}
}

// open begins the file, unless that is done. first are the parts of its first batch, if it has one.
func (w *batchWriter) open(first [][]arrow.Array) error {
	switch to := (struct{ io.Writer }{w.out.to}); {
	case w.put != nil:
		return nil
	case w.out.Format == Parquet:
		return w.openParquet(to, first)
	case w.out.file == nil || strings.Contains(strings.ToLower(w.out.Name), ".arrows"):
		writer := ipc.NewWriter(to, ipc.WithSchema(w.schema))
		w.put, w.end = w.joining(writer.Write), writer.Close
		return nil
	default:
		writer, err := ipc.NewFileWriter(to, ipc.WithSchema(w.schema))
		w.put, w.end = w.joining(writer.Write), writer.Close
		return err
	}
}

func (w *batchWriter) joining(write func(arrow.RecordBatch) error) func([][]arrow.Array) error {
	return func(parts [][]arrow.Array) (err error) {
		columns := make([]arrow.Array, len(parts))
		for i := range columns {
			if columns[i], err = columnar.Concat(parts[i]); err != nil {
				return err
			}
		}
		return write(array.NewRecordBatch(w.schema, columns, int64(columns[0].Len())))
	}
}

// pageBytes is small, because the Arrow module makes several buffers of that size for each column of each row group.
const pageBytes = 64 << 10

func (w *batchWriter) openParquet(to io.Writer, first [][]arrow.Array) error {
	properties := []parquet.WriterProperty{parquet.WithCompression(compress.Codecs.Snappy), parquet.WithDataPageSize(pageBytes)}
	for i, parts := range first {
		properties = append(properties, parquet.WithDictionaryFor(w.fields[i].Name, repeats(parts)))
	}
	writer, err := pqarrow.NewFileWriter(w.schema, to, parquet.NewWriterProperties(properties...), pqarrow.NewArrowWriterProperties(pqarrow.WithStoreSchema()))
	w.end, w.put = writer.Close, func(parts [][]arrow.Array) error {
		table := array.NewTableFromSlice(w.schema, parts)
		return writer.WriteTable(table, table.NumRows())
	}
	return err
}

// repeats reports whether a dictionary may pay for a column: a tenth of its first values have come before.
func repeats(parts []arrow.Array) bool {
	seen, rows := map[string]bool{}, 0
	var value []byte
	for _, part := range parts {
		p := newPacker(part.DataType())
		p.read(part.Data())
		for row := 0; row < part.Len() && rows < file.PieceRecords; row, rows = row+1, rows+1 {
			value = p.pack(value[:0], row)
			seen[string(value)] = true
		}
	}
	return len(seen) <= rows-rows/10
}

func (w *batchWriter) write(columns []arrow.Array, rows int) error {
	for i, column := range columns {
		w.parts[i] = append(w.parts[i], column)
	}
	w.rows, w.bytes = w.rows+rows, w.bytes+columnar.Bytes(columns)
	switch {
	case w.rows >= batchRows || w.bytes >= batchBytes:
		return w.flush()
	case len(w.parts[0])-w.joined >= mostParts:
		w.joined++
		return w.join(w.joined - 1)
	}
	return nil
}

// join makes one array of those of each column from an index on.
func (w *batchWriter) join(from int) error {
	for i, parts := range w.parts {
		whole, err := columnar.Concat(parts[from:])
		if err != nil {
			return err
		}
		clear(parts[from:])
		w.parts[i] = append(parts[:from], whole)
	}
	return nil
}

// flush writes the waiting rows. Batches are large, so only one is under way.
func (w *batchWriter) flush() error {
	if err := w.out.writes.wait(); err != nil || w.rows == 0 {
		return err
	}
	parts := w.parts
	w.parts, w.joined, w.rows, w.bytes = make([][]arrow.Array, len(parts)), 0, 0, 0
	return w.out.writes.then(func() (err error) {
		for i := range parts {
			if parts[i], err = w.typed(i, parts[i]); err != nil {
				return err
			}
		}
		if err := w.open(parts); err != nil {
			return err
		}
		return w.put(parts)
	})
}

// typed gives the parts of a column the type that it has in the file.
func (w *batchWriter) typed(i int, parts []arrow.Array) ([]arrow.Array, error) {
	t := w.schema.Field(i).Type
	if _, nested := t.(arrow.NestedType); !nested && !w.carried[i] && !file.IsDocument(t) && w.fields[i].Type != revision.WireTypeObject {
		return parts, nil
	}
	whole, err := columnar.Concat(parts)
	switch {
	case err != nil:
	case w.carried[i]:
		whole = uncarry(whole, t)
	case file.IsDocument(t):
		whole = array.NewExtensionArrayWithStorage(file.DocumentType, whole)
	case w.fields[i].Type != revision.WireTypeObject:
	case w.fields[i].RFC3339:
		whole, err = anyInstants(whole.(*array.String))
	default:
		whole = plainTexts(whole.(*array.String))
	}
	return []arrow.Array{whole}, err
}

// plainTexts returns a column of verbatim values without the quotes of its strings.
func plainTexts(values *array.String) arrow.Array {
	texts, offsets := make([]byte, 0, len(values.ValueBytes())), make([]int32, values.Data().Offset()+values.Len()+1)
	for row := range values.Len() {
		if value := values.Value(row); value != "" {
			texts = append(texts, plainText(value)...)
		}
		offsets[values.Data().Offset()+row+1] = int32(len(texts))
	}
	buffers := []*memory.Buffer{values.Data().Buffers()[0], memory.NewBufferBytes(arrow.Int32Traits.CastToBytes(offsets)), memory.NewBufferBytes(texts)}
	return array.NewStringData(array.NewData(values.DataType(), values.Len(), buffers, nil, values.NullN(), values.Data().Offset()))
}

// anyInstants returns a column of verbatim instants in microseconds, which hold every year.
func anyInstants(values *array.String) (arrow.Array, error) {
	times := array.NewTimestampBuilder(memory.DefaultAllocator, arrow.FixedWidthTypes.Timestamp_us.(*arrow.TimestampType))
	for row := range values.Len() {
		if values.IsNull(row) {
			times.AppendNull()
			continue
		}
		at, is := anyInstant(plainText(values.Value(row)))
		if !is {
			return nil, errors.New("an instant lies beyond what microseconds hold; --type reads its column as STRING")
		}
		times.Append(arrow.Timestamp(at.UnixMicro()))
	}
	return times.NewArray(), nil
}

// anyInstant reads an instant of a file.Part, whose year may have a sign or more than four digits.
func anyInstant(text string) (time.Time, bool) {
	end := strings.IndexByte(text[min(1, len(text)):], '-') + 1
	year, err := strconv.Atoi(text[:end])
	at, other := time.Parse(time.RFC3339Nano, "2000"+text[end:])
	at = at.AddDate(year-2000, 0, 0)
	return at, err == nil && other == nil && time.UnixMicro(at.UnixMicro()).Year() == at.Year()
}

func (w *batchWriter) close() error {
	if err := w.flush(); err != nil {
		return err
	}
	return w.out.writes.then(func() error {
		if err := w.open(nil); err != nil {
			return err
		}
		return w.end()
	})
}
