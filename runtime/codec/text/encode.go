package text

import (
	"bytes"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/codec/json"
	"nervix/runtime/text/charset"
	"nervix/runtime/text/csv"
)

// Encoder turns each row into a payload that the decoder of its codec reads; it implements codec.Encoder.
type Encoder struct {
	wire    *revision.TextWire
	fields  []codec.Field
	views   []*codec.View
	header  []byte
	records codec.Records
	json    json.Writer
	scratch []byte
}

// NewEncoder compiles an encoder, with the failures of NewDecoder. FORM has none.
func NewEncoder(to *revision.Codec, schema *revision.Schema) (*Encoder, error) {
	wire, is := to.Wire.(*revision.TextWire)
	if !is || wire.Format == revision.TextFormatForm || wire.Format == revision.TextFormatText && len(schema.Fields) != 1 {
		return nil, &failure.CodecMismatch{Codec: to.Name}
	}
	e := &Encoder{wire: wire, fields: codec.Named(to, schema)}
	for i := range schema.Fields {
		if e.views = append(e.views, codec.NewView(&schema.Fields[i].Type)); wire.Header {
			e.header = append(e.appendCell(e.header, []byte(schema.Fields[i].Name)), wire.Separator)
		}
	}
	if wire.Header {
		e.header[len(e.header)-1] = '\n'
	}
	return e, nil
}

// Encode implements codec.Encoder.
func (e *Encoder) Encode(columns []arrow.Array, rows int, selection []int32) ([]byte, []int32, []codec.RowError) {
	return e.records.Write(e.views, columns, rows, selection, e.record)
}

func (e *Encoder) record(to []byte, row int) ([]byte, error) {
	to = append(to, e.header...)
	for i := range e.fields {
		if i > 0 {
			to = append(to, e.wire.Separator)
		}
		switch text, err := e.text(i, row); {
		case err != nil:
			return to, err
		case e.wire.Format == revision.TextFormatText:
			to = append(to, text...)
		case !e.views[i].Null(row) || len(e.fields) == 1: // an empty line would be no row
			to = e.appendCell(to, text)
		}
	}
	return to, nil
}

// text returns the text of a value until the next call; that of null is empty.
func (e *Encoder) text(i, row int) ([]byte, error) {
	field, view := &e.fields[i], e.views[i]
	switch {
	case view.Null(row) && field.Optional:
		return nil, nil
	case view.Null(row):
		return nil, &failure.NullField{Name: field.Name}
	case field.Kind == datatype.KindString:
		e.scratch = append(e.scratch[:0], view.Text(row)...)
		return e.scratch, nil
	}
	var finite bool
	if e.scratch, finite = e.json.Append(e.scratch[:0], field, view, row); !finite {
		return nil, &failure.NonFiniteNumber{Name: field.Name, Format: e.wire.Format.String()}
	}
	return bytes.Trim(e.scratch, `"`), nil
}

func (e *Encoder) appendCell(to, text []byte) []byte {
	scanner := csv.Scanner{Separator: e.wire.Separator}
	if len(bytes.TrimSpace(text)) > 0 && !charset.Marked(text) && !slices.ContainsFunc(text, func(c byte) bool { return c == '"' || scanner.Ends(c) }) {
		return append(to, text...)
	}
	to = append(to, '"')
	for _, c := range text {
		if to = append(to, c); c == '"' {
			to = append(to, c)
		}
	}
	return append(to, '"')
}
