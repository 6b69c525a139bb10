package json

import (
	"strconv"
	"unsafe"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/text/instant"
)

// Encoder turns columns into JSON records; it implements codec.Encoder.
type Encoder struct {
	fields  []codec.Field
	keys    []key
	views   []*codec.View
	records codec.Records
	Writer
	// index has the names that the members of a REST field must leave to others.
	index map[string]int
	rest  Scanner
}

// Writer writes single values as an Encoder does. The zero Writer is ready.
type Writer struct {
	path     codec.Path
	instants instant.Writer
}

// Append writes the value of a row, which is not null; false for a number that is not finite.
func (e *Writer) Append(to []byte, field *codec.Field, view *codec.View, row int) ([]byte, bool) {
	e.path.Reset()
	return e.append(to, field, view, row)
}

// NewEncoder compiles an encoder, with the failures of NewDecoder.
func NewEncoder(to *revision.Codec, schema *revision.Schema) (*Encoder, error) {
	_, fields, err := compile(to, schema)
	if err != nil {
		return nil, err
	}
	e := &Encoder{fields: fields, keys: keys(fields), index: memberIndex(fields), views: make([]*codec.View, len(fields))}
	for i := range e.views {
		e.views[i] = codec.NewView(&schema.Fields[i].Type)
	}
	return e, nil
}

// Encode implements codec.Encoder.
func (e *Encoder) Encode(columns []arrow.Array, rows int, selection []int32) (buffer []byte, ends []int32, errors []codec.RowError) {
	for i, view := range e.views {
		view.Read(columns[i])
	}
	e.records.Begin()
	for row := range codec.Rows(rows, selection) {
		e.record(row)
	}
	for _, view := range e.views {
		view.Release()
	}
	e.rest.Release()
	return e.records.Buffer, e.records.Ends, e.records.Errors
}

// record appends one row, or nothing and a row error.
func (e *Encoder) record(row int) {
	start := len(e.records.Buffer)
	to := append(e.records.Buffer, '{')
	var err error
	for i := range e.fields {
		field, view := &e.fields[i], e.views[i]
		if view.Null(row) {
			if !field.Optional {
				err = &failure.NullField{Name: field.Name}
				break
			}
			continue
		}
		if field.Others && field.Document {
			text := view.Text(row)
			if to, err = e.rest.appendRest(to, start, field, unsafe.Slice(unsafe.StringData(text), len(text)), e.index); err != nil {
				break
			}
			continue
		}
		key := &e.keys[i]
		to = reserve(to, 1+max(keySize, len(key.text)))
		used := len(to)
		if used > start+1 {
			to = append(to, ',')
			used++
		}
		if !field.Others {
			to = to[:used+key.put(to[used:cap(to)])]
		}
		var ok bool
		if to, ok = e.append(to, field, view, row); !ok && field.Infinite {
			to, ok = appendInfinity(to, view, row)
		}
		if !ok {
			err = &failure.NonFiniteNumber{Name: e.path.Name(field.Name), Format: format}
			e.path.Reset()
			break
		}
	}
	e.records.End(start, append(to, '}'), err)
}

// append writes the value of a row; false for a non-finite number.
func (e *Writer) append(to []byte, field *codec.Field, view *codec.View, row int) ([]byte, bool) {
	switch field.Kind {
	case datatype.KindString:
		if field.Verbatim {
			return append(to, view.Text(row)...), true
		}
		return appendString(to, view.Text(row)), true
	case datatype.KindF64:
		return appendDouble(to, view.Double(row))
	case datatype.KindF32:
		return appendSingle(to, view.Single(row))
	case datatype.KindDatetime:
		if field.Epoch != 0 {
			return appendEpoch(to, field, int64(view.Bits64(row))), true
		}
		if to = append(to, '"'); field.Date {
			return append(instant.AppendDate(to, int64(view.Bits64(row))), '"'), true
		}
		return append(e.instants.Append(to, int64(view.Bits64(row))), '"'), true
	case datatype.KindBool:
		return strconv.AppendBool(to, view.Bool(row)), true
	case datatype.KindArray, datatype.KindVec:
		return e.items(to, field.Items, view, row)
	default:
		if field.Decimal {
			return appendPlaces(to, field, view, row), true
		}
		magnitude, negative := view.Integer(row)
		return appendInteger(to, magnitude, negative), true
	}
}

// appendInfinity writes a float that is not finite; false for NaN.
func appendInfinity(to []byte, view *codec.View, row int) ([]byte, bool) {
	var value float64
	if view.Kind == datatype.KindF64 {
		value = view.Double(row)
	} else {
		value = float64(view.Single(row))
	}
	if value < 0 {
		return append(to, minusInfinity...), true
	}
	return append(to, plusInfinity...), value > 0
}

func (e *Writer) items(to []byte, items *codec.Field, view *codec.View, row int) ([]byte, bool) {
	to = append(to, '[')
	from, end := view.Span(row)
	e.path.Enter()
	for item := from; item < end; item++ {
		if item > from {
			to = append(to, ',')
		}
		e.path.At(item - from)
		var ok bool
		if to, ok = e.append(to, items, view.Items, item); !ok {
			return to, false
		}
	}
	e.path.Leave()
	return append(to, ']'), true
}

func appendEpoch(to []byte, field *codec.Field, nanoseconds int64) []byte {
	if field.Whole {
		return strconv.AppendInt(to, field.Epoch.Count(nanoseconds), 10)
	}
	return field.Epoch.AppendDecimal(to, nanoseconds)
}
