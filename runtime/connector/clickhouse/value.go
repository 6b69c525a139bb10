package clickhouse

import (
	"bytes"
	"errors"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/go-json-experiment/json/jsontext"

	"nervix/runtime/connector/table"
)

var (
	errNull  = errors.New("a value is null, and its type is neither nullable nor has the column a DEFAULT")
	errShape = errors.New("a value does not have the shape of its column")
	errJSON  = errors.New("a JSON value is malformed")
)

// values writes values as the JSON that a column takes unchanged. No error shows a value.
type values struct {
	text     []byte
	document bytes.Buffer
	decoder  jsontext.Decoder
}

// append adds one value. documents tells that texts are JSON.
func (v *values) append(to []byte, s *shape, column arrow.Array, row int, documents bool) (_ []byte, err error) {
	if column.IsNull(row) {
		return null(to, s)
	}
	collection, collects := column.(array.ListLike)
	if collects && s.family != textual {
		return v.list(to, s, collection, row, documents)
	}
	v.text = table.AppendText(v.text[:0], column, row, table.Form{Documents: documents})
	if documents && s.family != textual {
		v.document.Reset()
		v.document.Write(v.text)
		v.decoder.Reset(&v.document)
		return v.json(to, s)
	}
	id := column.DataType().ID()
	return scalar(to, s, v.text, id == arrow.STRING || id == arrow.TIMESTAMP)
}

func null(to []byte, s *shape) ([]byte, error) {
	if !s.nullable {
		return to, errNull
	}
	return append(to, "null"...), nil
}

func (v *values) list(to []byte, s *shape, column array.ListLike, row int, documents bool) (_ []byte, err error) {
	if s.family == list {
		s = s.element
	} else if s.family != other {
		return to, errShape
	}
	to = append(to, '[')
	first, end := column.ValueOffsets(row)
	for i := first; i < end && err == nil; i++ {
		if i > first {
			to = append(to, ',')
		}
		to, err = v.append(to, s, column.ListValues(), int(i), documents)
	}
	return append(to, ']'), err
}

// json adds the next value of the decoder.
func (v *values) json(to []byte, s *shape) ([]byte, error) {
	kind := v.decoder.PeekKind()
	if kind == '[' && s.family == list || kind == '{' && s.family == dictionary {
		return v.nested(to, s)
	}
	text, err := v.decoder.ReadValue()
	switch {
	case err != nil:
		return to, errJSON
	case kind == 'n':
		return null(to, s)
	case s.family == other:
		return append(to, text...), nil
	case kind == '"':
		v.text, _ = jsontext.AppendUnquote(v.text[:0], text) // the decoder has checked it
		return scalar(to, s, v.text, true)
	}
	return scalar(to, s, text, false)
}

// nested adds an array or an object, with each part checked.
func (v *values) nested(to []byte, s *shape) ([]byte, error) {
	bracket, err := v.decoder.ReadToken()
	if err != nil {
		return to, errJSON
	}
	to = append(to, byte(bracket.Kind()))
	for first := true; v.decoder.PeekKind() != ']' && v.decoder.PeekKind() != '}'; first = false {
		if !first {
			to = append(to, ',')
		}
		if s.family == dictionary {
			if to, err = v.key(to, s.key); err != nil {
				return to, err
			}
		}
		if to, err = v.json(to, s.element); err != nil {
			return to, err
		}
	}
	if bracket, err = v.decoder.ReadToken(); err != nil {
		return to, errJSON
	}
	return append(to, byte(bracket.Kind())), nil
}

// key adds the name of a member, which JSON wants in quotes.
func (v *values) key(to []byte, s *shape) ([]byte, error) {
	start := len(to)
	to, err := v.json(to, s)
	if err == nil && to[start] != '"' {
		v.text = append(v.text[:0], to[start:]...)
		to = quote(to[:start], v.text)
	}
	return append(to, ':'), err
}
