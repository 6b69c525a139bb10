package text

import (
	"bytes"
	"math"
	"strconv"
	"unicode/utf8"
	"unsafe"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/codec/json"
	"nervix/runtime/text/charset"
	"nervix/runtime/text/csv"
	"nervix/runtime/text/instant"
)

// NewDecoder compiles a decoder. The failure is CodecMismatch when the codec is not of texts or does not fit the schema.
func NewDecoder(from *revision.Codec, schema *revision.Schema) (codec.Decoder, error) {
	wire, is := from.Wire.(*revision.TextWire)
	if !is || wire.Format == revision.TextFormatText && len(schema.Fields) != 1 {
		return nil, &failure.CodecMismatch{Codec: from.Name}
	}
	columns, err := codec.NewColumns(schema)
	if err != nil {
		return nil, err
	}
	cells := newCells(codec.Named(from, schema), columns)
	switch wire.Format {
	case revision.TextFormatCsv:
		columns.Swelling().Possible = true
		return newTable(cells, wire), nil
	case revision.TextFormatForm:
		return newForm(cells), nil
	case revision.TextFormatText:
	}
	return &single{cells}, nil
}

// Untyped lets a decoder of JSON read strings as cells, for a system that has only texts. Any other decoder stays as it is.
func Untyped(decoder codec.Decoder) {
	if objects, is := decoder.(*json.Decoder); is {
		objects.ReadCells(func(fields []codec.Field, columns *codec.Columns) json.Cell {
			c := newCells(fields, columns)
			return func(field int, text []byte) error { return c.set(field, csv.Cell{Text: text}) }
		})
	}
}

// NewObjectDecoder compiles the decoder of Parquet for some fields of a schema. It gets the rows that are not converted
// column to column, as JSON objects. Their strings are cells, or instants whatever the encoding of their field is.
func NewObjectDecoder(from *revision.Codec, schema *revision.Schema, first, end int) (*json.Decoder, error) {
	columns, err := codec.NewColumns(&revision.Schema{Fields: schema.Fields[first:end]})
	if err != nil {
		return nil, err
	}
	objects, err := json.DecoderOf(from, codec.Named(from, schema)[first:end], false, columns)
	if err != nil {
		return nil, err
	}
	objects.ReadCells(func(fields []codec.Field, columns *codec.Columns) json.Cell {
		c := newCells(fields, columns)
		return func(field int, text []byte) error {
			if fields[field].Kind == datatype.KindDatetime && c.usual[field].Set(text, true, columns.Column(field), columns.Rows()) {
				return nil
			}
			return c.set(field, csv.Cell{Text: text})
		}
	})
	return objects, nil
}

// cells writes texts into the columns of their fields. Every decoder has one.
type cells struct {
	fields  []codec.Field
	columns *codec.Columns
	usual   []Usual
	json    json.Scanner
}

func newCells(fields []codec.Field, columns *codec.Columns) cells {
	return cells{fields: fields, columns: columns, usual: make([]Usual, len(fields))}
}

func (c *cells) another() cells { return newCells(c.fields, c.columns.Another()) }

// Rows implements codec.Decoder.
func (c *cells) Rows() int { return c.columns.Rows() }

// Swelling implements codec.Decoder.
func (c *cells) Swelling() *codec.Swelling { return c.columns.Swelling() }

// Finish implements codec.Decoder.
func (c *cells) Finish() ([]arrow.Array, int) {
	c.json.Release()
	return c.columns.Finish()
}

// end completes the current row, or gives it up after a failure.
func (c *cells) end(err error) error {
	if err != nil {
		c.columns.Rollback()
	} else {
		c.columns.Commit()
	}
	return err
}

// absent writes the null of a field that has no value in the current row.
func (c *cells) absent(i int) error {
	switch {
	case !c.fields[i].Optional:
		return &failure.MissingField{Name: c.fields[i].Name}
	case !c.columns.Null(c.columns.Column(i), c.columns.Rows()):
		return full()
	}
	return nil
}

func full() error { return &failure.PayloadTooLarge{Limit: codec.MaximumText} }

// set writes a cell into a field of the current row. An empty cell is no value, unless the field is a STRING that
// needs one or the cell has quotes.
func (c *cells) set(i int, cell csv.Cell) error {
	field, column, row := &c.fields[i], c.columns.Column(i), c.columns.Rows()
	if field.Kind == datatype.KindString && !field.Document {
		switch {
		case len(cell.Text) == 0 && !cell.Quoted && field.Optional:
			return c.absent(i)
		case !utf8.Valid(cell.Text):
			return &failure.FieldType{Name: field.Name, Expected: "STRING in UTF-8"}
		}
		if column.Text = append(column.Text, cell.Text...); !column.EndText(row) {
			return full()
		}
		return nil
	}
	if field.Plain() && c.usual[i].Set(cell.Text, true, column, row) {
		return nil
	}
	switch text := bytes.TrimSpace(cell.Text); {
	case len(text) == 0:
		return c.absent(i)
	case c.parse(text, row, field, column):
		return nil
	case field.Kind == datatype.KindDatetime && field.Epoch == 0 && !field.Date:
		return &failure.FieldType{Name: field.Name, Expected: instant.Expected(text)}
	}
	return &failure.FieldType{Name: field.Name, Expected: field.Expected()}
}

// parse writes what a text spells, and reports whether that is a value of the field.
func (c *cells) parse(text []byte, row int, field *codec.Field, column *codec.Column) bool {
	switch {
	case field.Kind <= datatype.KindI64:
		return column.SetDecimal(row, text, field.Places)
	case field.Kind == datatype.KindF32:
		value, ok := parseFloat(text, 32)
		column.Set32(row, math.Float32bits(float32(value)))
		return ok
	case field.Kind == datatype.KindF64:
		value, ok := parseFloat(text, 64)
		column.Set64(row, math.Float64bits(value))
		return ok
	case field.Kind == datatype.KindBool:
		value, ok := codec.ParseBool(text)
		column.SetBool(row, value)
		return ok
	case field.Date:
		midnight, ok := instant.ParseDate(text)
		column.Set64(row, uint64(midnight))
		return ok
	case field.Kind == datatype.KindDatetime && field.Epoch == 0:
		nanoseconds, ok := instant.Parse(text)
		column.Set64(row, uint64(nanoseconds))
		return ok
	}
	return c.json.Value(text, field, c.columns, column) == nil
}

// parseFloat reads a decimal number, nan or inf. Go would also read hexadecimal digits.
func parseFloat(text []byte, bits int) (float64, bool) {
	value, err := strconv.ParseFloat(unsafe.String(unsafe.SliceData(text), len(text)), bits)
	return value, err == nil && !bytes.ContainsAny(text, "xX_")
}

// single decodes TEXT.
type single struct{ cells }

// Another implements codec.Decoder.
func (d *single) Another() codec.Decoder { return &single{d.another()} }

// Append implements codec.Decoder.
func (d *single) Append(payload []byte) error {
	d.columns.Begin()
	return d.end(d.set(0, csv.Cell{Text: line(payload)}))
}

// AppendLines implements codec.Decoder.
func (d *single) AppendLines(body []byte, onError func(record int, err error)) int {
	return codec.Lines(d, body, onError)
}

// line returns a payload without a byte order mark and one last line end.
func line(payload []byte) []byte {
	return bytes.TrimSuffix(bytes.TrimSuffix(charset.UTF8(payload), []byte("\n")), []byte("\r"))
}
