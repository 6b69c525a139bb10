package json

import (
	"nervix/generated/failure"
	"nervix/runtime/codec"
	"nervix/runtime/text/instant"
)

// spelled scans a value of any kind, and returns a string without its quotes and escapes.
func (d *Decoder) spelled(at int) (text []byte, quoted bool, end int, ok bool) {
	if end, ok = d.skipValue(at, 1); !ok {
		return nil, false, end, false
	}
	if d.text[at] != '"' {
		return d.text[at:end], false, end, true
	}
	d.scratch, _ = unescape(d.scratch[:0], d.text[at:end]) // it was just checked
	return d.scratch, true, end, true
}

// encodedValue scans a DATE or a DECIMAL.
func (d *Decoder) encodedValue(at, row int, field *codec.Field, column *codec.Column) (int, bool) {
	text, quoted, end, ok := d.spelled(at)
	switch {
	case !ok:
		return end, false
	case field.Date:
		var midnight int64
		if midnight, ok = instant.ParseDate(text); ok {
			column.Set64(row, uint64(midnight))
		}
	default:
		ok = quoted == field.Quoted && column.SetDecimal(row, text, field.Places)
	}
	if !ok {
		d.err = &failure.FieldType{Name: field.Name, Expected: field.Expected()}
		return at, false
	}
	return end, true
}

func appendPlaces(to []byte, field *codec.Field, view *codec.View, row int) []byte {
	if field.Quoted {
		return append(view.AppendDecimal(append(to, '"'), row, field.Places), '"')
	}
	return view.AppendDecimal(to, row, field.Places)
}
