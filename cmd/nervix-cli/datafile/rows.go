package datafile

import (
	"bufio"
	"errors"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/extensions"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/compress"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/codec/json"
	"nervix/runtime/columnar"
	"nervix/runtime/text/charset"
	"nervix/runtime/text/instant"
)

// Table is the shape of the rows of an output.
type Table struct {
	Schema *revision.Schema
	// Fields are the external sides of the columns.
	Fields []revision.WireField
	// Formulas writes the texts of CSV as they are, even if a spreadsheet would run them.
	Formulas bool
	// Refused gets the failure of a row that the format cannot hold.
	Refused func(error)
}

// Codec returns the JSON codec of the table.
func (t *Table) Codec(strict bool) *revision.Codec {
	return &revision.Codec{Wire: &revision.FieldWire{Format: revision.FieldFormatJson, Strict: strict, Fields: t.Fields}}
}

// rowWriter writes the batches of one format.
type rowWriter interface {
	write(columns []arrow.Array, rows int) error
	close() error
}

// Begin prepares the output for rows.
func (o *Output) Begin(table Table) (err error) {
	switch o.Format {
	case CSV:
		o.rows, err = newCSVWriter(o.to, table, ',')
	case TSV:
		o.rows, err = newCSVWriter(o.to, table, '\t')
	case Arrow, Parquet:
		o.rows, err = newBatchWriter(o, table)
	default:
		writer := &jsonWriter{to: o.to, refused: table.Refused}
		writer.encoder, err = json.NewEncoder(table.Codec(false), table.Schema)
		o.rows = writer
	}
	return o.failed(err)
}

// Rows writes a batch.
func (o *Output) Rows(columns []arrow.Array, rows int) error {
	return o.failed(o.rows.write(columns, rows))
}

type jsonWriter struct {
	to      *bufio.Writer
	encoder *json.Encoder
	refused func(error)
}

func (w *jsonWriter) write(columns []arrow.Array, rows int) (err error) {
	text, ends, failed := w.encoder.Encode(columns, rows, nil)
	for _, row := range failed {
		w.refused(row.Err)
	}
	from := int32(0)
	for _, end := range ends {
		if end > from {
			_, _ = w.to.Write(text[from:end]) // the writer keeps its error
			from, err = end, w.to.WriteByte('\n')
		}
	}
	return err
}

func (*jsonWriter) close() error { return nil }

type csvWriter struct {
	to        *bufio.Writer
	separator byte
	formulas  bool
	views     []*codec.View
	// verbatim tells of each column that it holds JSON.
	verbatim []bool
	// documents has the field of each column of the type JSON, or of lists of it; nil for the others.
	documents []*codec.Field
	json      json.Writer
	list      []byte
}

func newCSVWriter(to *bufio.Writer, table Table, separator byte) (*csvWriter, error) {
	w := &csvWriter{to: to, separator: separator, formulas: table.Formulas}
	var line []byte
	for i, field := range table.Fields {
		w.views, w.verbatim = append(w.views, codec.NewView(&table.Schema.Fields[i].Type)), append(w.verbatim, field.Type == revision.WireTypeObject)
		line = append(w.appendText(line, field.Name), separator)
		if w.documents = append(w.documents, nil); table.Schema.Fields[i].Document {
			w.documents[i] = new(codec.NewField(field.Name, &table.Schema.Fields[i].Type, true))
			w.documents[i].HoldDocuments()
		}
	}
	return w, w.writeLine(line)
}

// writeLine writes cells that each have a separator behind them. A lone null is quoted, or it would be an empty line.
func (w *csvWriter) writeLine(line []byte) error {
	if line = line[:len(line)-1]; len(line) == 0 {
		line = append(line, `""`...)
	}
	_, err := w.to.Write(append(line, '\n'))
	return err
}

func (w *csvWriter) write(columns []arrow.Array, rows int) error {
	for i, view := range w.views {
		view.Read(columns[i])
	}
	for row := range rows {
		line := w.to.AvailableBuffer()
		for i, view := range w.views {
			switch {
			case view.Null(row):
			case w.documents[i] != nil:
				w.list, _ = w.json.Append(w.list[:0], w.documents[i], view, row) // it holds only texts
				line = w.appendText(line, string(w.list))
			case w.verbatim[i] && strings.IndexByte(`"[{`, view.Text(row)[0]) < 0:
				line = append(line, view.Text(row)...)
			case w.verbatim[i]:
				line = w.appendText(line, plainText(view.Text(row)))
			case view.Kind == datatype.KindString:
				line = w.appendText(line, view.Text(row))
			case view.Items != nil:
				w.list = appendValue(w.list[:0], view, row, true)
				line = w.appendText(line, string(w.list))
			default:
				line = appendValue(line, view, row, false)
			}
			line = append(line, w.separator)
		}
		if err := w.writeLine(line); err != nil {
			return err
		}
	}
	return nil
}

// appendText quotes every separator that readers guess, whichever the file has.
func (w *csvWriter) appendText(to []byte, text string) []byte {
	if !w.formulas && isFormula(text) {
		text = "'" + text
	}
	if strings.TrimSpace(text) != "" && !strings.ContainsAny(text, "\",;\t\r\n") && !strings.HasPrefix(text, charset.Mark) {
		return append(to, text...)
	}
	return append(append(append(to, '"'), strings.ReplaceAll(text, `"`, `""`)...), '"')
}

// plainText returns a string of JSON without its quotes, and any other value as it is.
func plainText(value string) string {
	switch {
	case value[0] != '"':
		return value
	case strings.IndexByte(value, '\\') < 0:
		return value[1 : len(value)-1]
	}
	return string(unquoted([]byte(value)))
}

// appendValue writes a value that is not null. Lists are JSON, and so are their items.
func appendValue(to []byte, view *codec.View, row int, inList bool) []byte {
	switch view.Kind {
	case datatype.KindString:
		return appendText(to, view.Text(row))
	case datatype.KindBool:
		return strconv.AppendBool(to, view.Bool(row))
	case datatype.KindF64:
		return columnar.AppendFloat(to, view.Double(row), 64)
	case datatype.KindF32:
		return columnar.AppendFloat(to, float64(view.Single(row)), 32)
	case datatype.KindU64:
		return strconv.AppendUint(to, view.Bits64(row), 10)
	case datatype.KindDatetime:
		if inList {
			return append(instant.Append(append(to, '"'), int64(view.Bits64(row))), '"')
		}
		return instant.Append(to, int64(view.Bits64(row)))
	case datatype.KindArray, datatype.KindVec:
		to = append(to, '[')
		from, end := view.Span(row)
		for item := from; item < end; item++ {
			if item > from {
				to = append(to, ',')
			}
			to = appendValue(to, view.Items, item, true)
		}
		return append(to, ']')
	}
	magnitude, negative := view.Integer(row)
	if negative {
		to = append(to, '-')
	}
	return strconv.AppendUint(to, magnitude, 10)
}

func (*csvWriter) close() error { return nil }

// A batch of a file, or a row group of Parquet, is written when it has either size.
const (
	batchRows  = 64 << 10
	batchBytes = 8 << 20
	// mostParts bounds the small batches that wait: each keeps the columns alive that it was cut from.
	mostParts = 256
)

// documentType is arrow.json, which Parquet stores as its type JSON.
var documentType, _ = extensions.NewJSONType(arrow.BinaryTypes.String) // it fails only for what is no text

func isDocument(t arrow.DataType) bool {
	_, is := t.(*extensions.JSONType)
	return is
}

// batchWriter joins small batches, and writes them as Arrow or Parquet.
type batchWriter struct {
	schema *arrow.Schema
	fields []revision.WireField
	put    func(arrow.RecordBatch) error
	end    func() error
	// parts holds the waiting arrays of each column. The first joined ones are not joined again before they are written.
	parts        [][]arrow.Array
	joined, rows int
	bytes        int64
}

func newBatchWriter(o *Output, table Table) (*batchWriter, error) {
	fields := columnar.ArrowSchema(table.Schema).Fields()
	for i := range fields {
		if fields[i].Name = table.Fields[i].Name; table.Fields[i].Type == revision.WireTypeObject && table.Fields[i].RFC3339 {
			fields[i].Type = arrow.FixedWidthTypes.Timestamp_us
		} else if table.Schema.Fields[i].Document && fields[i].Type.ID() == arrow.STRING {
			fields[i].Type = documentType
		}
	}
	w := &batchWriter{fields: table.Fields, schema: arrow.NewSchema(fields, nil), parts: make([][]arrow.Array, len(fields))}
	to := struct{ io.Writer }{o.to}
	switch {
	case o.Format == Parquet:
		properties := parquet.NewWriterProperties(parquet.WithCompression(compress.Codecs.Snappy))
		writer, err := pqarrow.NewFileWriter(w.schema, to, properties, pqarrow.NewArrowWriterProperties(pqarrow.WithStoreSchema()))
		w.put, w.end = writer.Write, writer.Close
		return w, err
	case o.file == nil || strings.Contains(strings.ToLower(o.Name), ".arrows"):
		writer := ipc.NewWriter(to, ipc.WithSchema(w.schema))
		w.put, w.end = writer.Write, writer.Close
		return w, nil
	}
	writer, err := ipc.NewFileWriter(to, ipc.WithSchema(w.schema))
	w.put, w.end = writer.Write, writer.Close
	return w, err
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

func (w *batchWriter) flush() error {
	if w.rows == 0 {
		return nil
	}
	if err := w.join(0); err != nil {
		return err
	}
	columns := make([]arrow.Array, len(w.parts))
	for i := range columns {
		switch columns[i], w.parts[i] = w.parts[i][0], nil; {
		case isDocument(w.schema.Field(i).Type):
			columns[i] = array.NewExtensionArrayWithStorage(documentType, columns[i])
		case w.fields[i].Type != revision.WireTypeObject:
		case !w.fields[i].RFC3339:
			columns[i] = plainTexts(columns[i].(*array.String))
		default:
			var err error
			if columns[i], err = anyInstants(columns[i].(*array.String)); err != nil {
				return err
			}
		}
	}
	batch := array.NewRecordBatch(w.schema, columns, int64(w.rows))
	w.joined, w.rows, w.bytes = 0, 0, 0
	return w.put(batch)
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
	times := array.NewTimestampBuilder(allocator, arrow.FixedWidthTypes.Timestamp_us.(*arrow.TimestampType))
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

// anyInstant reads what appendTime writes, whose year may have a sign or more than four digits.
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
	return w.end()
}
