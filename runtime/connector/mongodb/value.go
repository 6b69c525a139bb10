package mongodb

import (
	"bytes"
	"errors"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/go-json-experiment/json/jsontext"
	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/x/bsonx/bsoncore"
)

// deepest is the nesting that MongoDB promises to store. Far beyond it the server refuses a whole command.
const deepest = 100

var (
	errUnsigned = errors.New("an integer exceeds the signed 64 bits of BSON")
	errNumber   = errors.New("a number of a JSON value exceeds the range of BSON")
	errDeep     = errors.New("a JSON value nests deeper than 100 levels")
	errName     = errors.New("a name in a JSON value holds NUL")
	errJSON     = errors.New("a JSON value is malformed or repeats a name")
)

// values writes values as BSON. Each method appends a value to an element whose name has been written, and returns its type.
// No error shows a value.
type values struct {
	text    bytes.Buffer
	decoder jsontext.Decoder
}

// begin appends the head of an element whose type is set later.
func begin(to []byte, name string) (_ []byte, at int) {
	return append(append(append(to, 0), name...), 0), len(to)
}

// beginItem is begin for an element of an array.
func beginItem(to []byte, index int) (_ []byte, at int) {
	return append(strconv.AppendInt(append(to, 0), int64(index), 10), 0), len(to)
}

// end closes a document or an array.
func end(to []byte, start int32) []byte {
	to = append(to, 0)
	return bsoncore.UpdateLength(to, start, int32(len(to))-start)
}

// element appends a whole element. documents tells that texts are JSON.
func (v *values) element(to []byte, name string, column arrow.Array, row int, documents bool) ([]byte, error) {
	to, at := begin(to, name)
	to, kind, err := v.value(to, column, row, documents)
	to[at] = byte(kind)
	return to, err
}

func (v *values) value(to []byte, column arrow.Array, row int, documents bool) ([]byte, bsoncore.Type, error) {
	if column.IsNull(row) {
		return to, bsoncore.TypeNull, nil
	}
	var integer int64
	switch c := column.(type) {
	case *array.String:
		if !documents {
			return bsoncore.AppendString(to, c.Value(row)), bsoncore.TypeString, nil
		}
		v.text.Reset()
		v.text.WriteString(c.Value(row))
		v.decoder.Reset(&v.text)
		return v.json(to)
	case *array.Float64:
		return bsoncore.AppendDouble(to, c.Value(row)), bsoncore.TypeDouble, nil
	case *array.Float32:
		return bsoncore.AppendDouble(to, float64(c.Value(row))), bsoncore.TypeDouble, nil
	case *array.Boolean:
		return bsoncore.AppendBoolean(to, c.Value(row)), bsoncore.TypeBoolean, nil
	case *array.Timestamp:
		return bsoncore.AppendDateTime(to, time.Unix(0, int64(c.Value(row))).UnixMilli()), bsoncore.TypeDateTime, nil
	case *array.Int64:
		integer = c.Value(row)
	case *array.Int32:
		integer = int64(c.Value(row))
	case *array.Int16:
		integer = int64(c.Value(row))
	case *array.Int8:
		integer = int64(c.Value(row))
	case *array.Uint64:
		if c.Value(row) > math.MaxInt64 {
			return to, 0, errUnsigned
		}
		integer = int64(c.Value(row))
	case *array.Uint32:
		integer = int64(c.Value(row))
	case *array.Uint16:
		integer = int64(c.Value(row))
	case *array.Uint8:
		integer = int64(c.Value(row))
	default:
		return v.list(to, column.(array.ListLike), row, documents)
	}
	return bsoncore.AppendInt64(to, integer), bsoncore.TypeInt64, nil
}

func (v *values) list(to []byte, column array.ListLike, row int, documents bool) (_ []byte, kind bsoncore.Type, err error) {
	start, to := bsoncore.ReserveLength(to)
	first, last := column.ValueOffsets(row)
	for i := range int(last - first) {
		var at int
		to, at = beginItem(to, i)
		if to, kind, err = v.value(to, column.ListValues(), int(first)+i, documents); err != nil {
			return to, 0, err
		}
		to[at] = byte(kind)
	}
	return end(to, start), bsoncore.TypeArray, nil
}

// json appends the next value of the decoder. Names such as $date mean nothing: a record must not choose a type.
func (v *values) json(to []byte) ([]byte, bsoncore.Type, error) {
	if kind := v.decoder.PeekKind(); kind == '{' || kind == '[' {
		return v.nested(to, kind == '{')
	}
	text, err := v.decoder.ReadValue()
	if err != nil {
		return to, 0, errJSON
	}
	switch text.Kind() {
	case 'n':
		return to, bsoncore.TypeNull, nil
	case 't', 'f':
		return bsoncore.AppendBoolean(to, text[0] == 't'), bsoncore.TypeBoolean, nil
	case '"':
		start, to := bsoncore.ReserveLength(to)
		to, _ = jsontext.AppendUnquote(to, text) // the decoder has checked it
		return bsoncore.UpdateLength(append(to, 0), start, int32(len(to))-start-3), bsoncore.TypeString, nil
	}
	return number(to, text)
}

func number(to, text []byte) ([]byte, bsoncore.Type, error) {
	if bytes.ContainsAny(text, ".eE") {
		if value, err := strconv.ParseFloat(string(text), 64); err == nil {
			return bsoncore.AppendDouble(to, value), bsoncore.TypeDouble, nil
		}
	} else if value, err := strconv.ParseInt(string(text), 10, 64); err == nil {
		return bsoncore.AppendInt64(to, value), bsoncore.TypeInt64, nil
	} else if value, err := bson.ParseDecimal128(string(text)); err == nil {
		high, low := value.GetBytes()
		return bsoncore.AppendDecimal128(to, high, low), bsoncore.TypeDecimal128, nil
	}
	return to, 0, errNumber
}

func (v *values) nested(to []byte, object bool) (_ []byte, kind bsoncore.Type, err error) {
	if _, err := v.decoder.ReadToken(); err != nil {
		return to, 0, errJSON
	}
	if v.decoder.StackDepth() > deepest {
		return to, 0, errDeep
	}
	start, to := bsoncore.ReserveLength(to)
	for i := 0; v.decoder.PeekKind() != '}' && v.decoder.PeekKind() != ']'; i++ {
		at := len(to)
		if !object {
			to, _ = beginItem(to, i)
		} else if to, err = v.name(to); err != nil {
			return to, 0, err
		}
		if to, kind, err = v.json(to); err != nil {
			return to, 0, err
		}
		to[at] = byte(kind)
	}
	if _, err := v.decoder.ReadToken(); err != nil {
		return to, 0, errJSON
	}
	if kind = bsoncore.TypeArray; object {
		kind = bsoncore.TypeEmbeddedDocument
	}
	return end(to, start), kind, nil
}

// name is begin for the next name of the decoder.
func (v *values) name(to []byte) ([]byte, error) {
	text, err := v.decoder.ReadValue()
	if err != nil {
		return to, errJSON
	}
	first := len(to) + 1
	if to, _ = jsontext.AppendUnquote(append(to, 0), text); bytes.IndexByte(to[first:], 0) >= 0 {
		return to, errName
	}
	return append(to, 0), nil
}

const unfitName = "is empty, begins with $ or holds a dot; write a nested document as a JSON value"

// unfit reports whether a name would mean one thing in an insert and another in an update.
func unfit(name string) bool {
	return name == "" || name[0] == '$' || strings.ContainsAny(name, ".\x00")
}
