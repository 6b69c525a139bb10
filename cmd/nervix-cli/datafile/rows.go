package datafile

import (
	"slices"
	"strconv"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/codec/file"
	"nervix/runtime/codec/json"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/columnar"
	"nervix/runtime/text/charset"
	"nervix/runtime/text/csv"
	"nervix/runtime/text/instant"
)

// Table is the shape of the rows of an output.
type Table struct {
	Schema *revision.Schema
	// Fields are the external sides of the columns.
	Fields []revision.WireField
	// Carried has the types whose values some fields of the schema carry, by their names.
	Carried map[string]arrow.DataType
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
func (o *Output) Begin(table Table, threads *Threads) (err error) {
	if threads != nil {
		o.writes.places = make([]*write, 2*threads.depth()) // a flush follows each piece
	}
	if o.Format == Arrow || o.Format == Parquet {
		o.rows = newBatchWriter(o, table)
	} else {
		o.rows, err = newTextWriter(o, table)
	}
	return o.failed(err)
}

// Rows writes a batch.
func (o *Output) Rows(columns []arrow.Array, rows int) error {
	return o.failed(o.rows.write(columns, rows))
}

// lineEncoder appends a line for each row of a batch.
type lineEncoder func(to []byte, columns []arrow.Array, rows int) []byte

// textWriter has an encoder and a text for each place of its writes.
type textWriter struct {
	out      *Output
	encoders []lineEncoder
	texts    [][]byte
}

func newTextWriter(o *Output, table Table) (_ *textWriter, err error) {
	places := max(1, len(o.writes.places))
	w := &textWriter{out: o, encoders: make([]lineEncoder, places), texts: make([][]byte, places)}
	var header []byte
	for i := range w.encoders {
		switch o.Format {
		case CSV:
			w.encoders[i], header = csvLines(table, ',')
		case TSV:
			w.encoders[i], header = csvLines(table, '\t')
		default:
			if w.encoders[i], err = jsonLines(table); err != nil {
				return nil, err
			}
		}
	}
	_, err = o.to.Write(header)
	return w, err
}

// fewRows are not worth a goroutine.
const fewRows = 64

func (w *textWriter) write(columns []arrow.Array, rows int) error {
	writes, kept := &w.out.writes, slices.Clone(columns)
	encode := func(place int) func() error {
		w.texts[place] = w.encoders[place](w.texts[place][:0], kept, rows)
		return func() error {
			_, err := w.out.to.Write(w.texts[place])
			return err
		}
	}
	// Only a float that is not finite fails its row, and that must be told in its turn.
	if len(writes.places) > 0 && rows > fewRows && !slices.ContainsFunc(columns, func(column arrow.Array) bool { return !file.Finite(column) }) {
		return writes.add(encode)
	}
	if err := writes.wait(); err != nil {
		return err
	}
	return encode(0)()
}

func (*textWriter) close() error { return nil }

func jsonLines(table Table) (lineEncoder, error) {
	encoder, err := json.NewEncoder(table.Codec(false), table.Schema)
	return func(to []byte, columns []arrow.Array, rows int) []byte {
		text, ends, failed := encoder.Encode(columns, rows, nil)
		for _, row := range failed {
			table.Refused(row.Err)
		}
		to = slices.Grow(to, len(text)+rows)
		from := int32(0)
		for _, end := range ends {
			if end > from {
				to, from = append(append(to, text[from:end]...), '\n'), end
			}
		}
		return to
	}, err
}

type csvWriter struct {
	separator byte
	formulas  bool
	views     []*codec.View
	// verbatim tells of each column that it holds JSON.
	verbatim []bool
	// documents has the field of each column of the type JSON, or of lists of it; nil for the others.
	documents []*codec.Field
	json      json.Writer
	instants  instant.Writer
	list      []byte
}

func csvLines(table Table, separator byte) (_ lineEncoder, header []byte) {
	w := &csvWriter{separator: separator, formulas: table.Formulas}
	var line []byte
	for i, field := range table.Fields {
		w.views, w.verbatim = append(w.views, codec.NewView(&table.Schema.Fields[i].Type)), append(w.verbatim, field.Type == revision.WireTypeObject)
		line = append(w.appendText(line, field.Name), separator)
		if w.documents = append(w.documents, nil); table.Schema.Fields[i].Document {
			w.documents[i] = new(codec.NewField(field.Name, &table.Schema.Fields[i].Type, true))
			w.documents[i].HoldDocuments()
		}
	}
	return w.appendLines, endLine(line, 0)
}

// endLine ends the line at an index, whose cells each have a separator behind them. A lone null is quoted, or it would be
// an empty line.
func endLine(text []byte, from int) []byte {
	if text = text[:len(text)-1]; len(text) == from {
		text = append(text, `""`...)
	}
	return append(text, '\n')
}

func (w *csvWriter) appendLines(line []byte, columns []arrow.Array, rows int) []byte {
	for i, view := range w.views {
		view.Read(columns[i])
	}
	for row := range rows {
		from := len(line)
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
			case view.Kind == datatype.KindDatetime:
				line = w.instants.Append(line, int64(view.Bits64(row)))
			case view.Items != nil:
				w.list = appendValue(w.list[:0], view, row)
				line = w.appendText(line, string(w.list))
			default:
				line = appendValue(line, view, row)
			}
			line = append(line, w.separator)
		}
		line = endLine(line, from)
	}
	return line
}

// appendText quotes every separator that readers guess, whichever the file has.
func (w *csvWriter) appendText(to []byte, text string) []byte {
	if !w.formulas && isFormula(text) {
		text = "'" + text
	}
	if strings.TrimSpace(text) != "" && !csv.HasMarks(text) && !strings.HasPrefix(text, charset.Mark) && text[0] != 0 {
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

// appendValue writes a value that is not null. Lists, texts and instants are JSON.
func appendValue(to []byte, view *codec.View, row int) []byte {
	switch view.Kind {
	case datatype.KindString:
		return textcodec.AppendString(to, view.Text(row))
	case datatype.KindBool:
		return strconv.AppendBool(to, view.Bool(row))
	case datatype.KindF64:
		return columnar.AppendFloat(to, view.Double(row), 64)
	case datatype.KindF32:
		return columnar.AppendFloat(to, float64(view.Single(row)), 32)
	case datatype.KindU64:
		return strconv.AppendUint(to, view.Bits64(row), 10)
	case datatype.KindDatetime:
		return append(instant.Append(append(to, '"'), int64(view.Bits64(row))), '"')
	case datatype.KindArray, datatype.KindVec:
		to = append(to, '[')
		from, end := view.Span(row)
		for item := from; item < end; item++ {
			if item > from {
				to = append(to, ',')
			}
			to = appendValue(to, view.Items, item)
		}
		return append(to, ']')
	}
	magnitude, negative := view.Integer(row)
	if negative {
		to = append(to, '-')
	}
	return strconv.AppendUint(to, magnitude, 10)
}
