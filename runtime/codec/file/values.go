package file

import (
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"math"
	"math/big"
	"strconv"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/extensions"
	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/datatype"
	textcodec "nervix/runtime/codec/text"
)

// Spelling says what the values of a column mean where its type leaves that open.
type Spelling struct {
	// Zone returns the instant of a date or a time that names no zone; nil for UTC.
	Zone func(time.Time) time.Time
	// NaN keeps it as a value. Otherwise it is null, which is what data frames mean by it.
	NaN bool
	// Documents tells that texts are JSON.
	Documents bool
}

func (how Spelling) inZone(local time.Time) time.Time {
	if how.Zone == nil {
		return local
	}
	return how.Zone(local)
}

// Part is some rows of a column.
type Part struct {
	Values arrow.Array
	// Append appends the value of a row as JSON.
	Append   func(to []byte, row int) []byte
	spelling Spelling
}

// Part returns that of some values of a column.
func (t *Table) Part(values arrow.Array, column int, how Spelling) Part {
	instants, is := values.(*array.FixedSizeBinary)
	if !is || !t.Int96[column] {
		return Part{values, nullable(values, how), how}
	}
	return Part{values, orNull(instants, func(to []byte, row int) []byte { return appendTime(to, int96Time(instants.Value(row))) }), how}
}

// int96Time reads the nanoseconds of a day and its Julian number. Spark derives both from 64 bits of microseconds, which
// overflow for its last years; the same overflow gives them back.
func int96Time(value []byte) time.Time {
	const julianEpoch, microsecondsPerDay = 2440588, 86400_000_000
	nanoseconds, day := int64(binary.LittleEndian.Uint64(value)), int64(int32(binary.LittleEndian.Uint32(value[8:])))
	return time.UnixMicro((day-julianEpoch)*microsecondsPerDay + nanoseconds/1000).Add(time.Duration(nanoseconds % 1000))
}

// DocumentType is arrow.json, which Parquet stores as its type JSON.
var DocumentType, _ = extensions.NewJSONType(arrow.BinaryTypes.String) // it fails only for what is no text

// IsDocument reports whether a type is DocumentType.
func IsDocument(t arrow.DataType) bool {
	_, is := t.(*extensions.JSONType)
	return is
}

var kinds = map[arrow.Type]datatype.Kind{
	arrow.UINT8: datatype.KindU8, arrow.INT8: datatype.KindI8, arrow.UINT16: datatype.KindU16, arrow.INT16: datatype.KindI16,
	arrow.UINT32: datatype.KindU32, arrow.INT32: datatype.KindI32, arrow.UINT64: datatype.KindU64, arrow.INT64: datatype.KindI64,
	arrow.FLOAT16: datatype.KindF32, arrow.FLOAT32: datatype.KindF32, arrow.FLOAT64: datatype.KindF64, arrow.BOOL: datatype.KindBool,
	arrow.DECIMAL32: datatype.KindF64, arrow.DECIMAL64: datatype.KindF64, arrow.DECIMAL128: datatype.KindF64, arrow.DECIMAL256: datatype.KindF64,
	arrow.TIMESTAMP: datatype.KindDatetime, arrow.DATE32: datatype.KindDatetime, arrow.DATE64: datatype.KindDatetime,
}

// TypeOf returns the type that holds the values of an Arrow type; false for JSON, structs, maps and lists of them.
func TypeOf(t arrow.DataType) (datatype.Type, bool) {
	if decimal, is := t.(arrow.DecimalType); is && decimal.GetScale() == 0 {
		return datatype.Type{Kind: datatype.KindI64}, true
	}
	if kind, has := kinds[t.ID()]; has {
		return datatype.Type{Kind: kind}, true
	}
	text := datatype.Type{Kind: datatype.KindString}
	switch t := t.(type) {
	case arrow.ExtensionType:
		return text, !IsDocument(t)
	case *arrow.DictionaryType:
		return TypeOf(t.ValueType)
	case arrow.ListLikeType:
		element, has := TypeOf(t.Elem())
		return datatype.Type{Kind: datatype.KindVec, Element: &element}, has
	case arrow.NestedType:
		return text, false
	}
	return text, true
}

// appender appends the value of a row as JSON.
type appender func(to []byte, row int) []byte

func nullable(column arrow.Array, how Spelling) appender {
	return orNull(column, appenderOf(column, how))
}

func orNull(column arrow.Array, value appender) appender {
	if column.NullN() == 0 {
		return value
	}
	return func(to []byte, row int) []byte {
		if column.DataType().ID() == arrow.NULL || column.IsNull(row) {
			return append(to, "null"...)
		}
		return value(to, row)
	}
}

func appenderOf(column arrow.Array, how Spelling) appender {
	switch c := column.(type) {
	case *array.Int64:
		return func(to []byte, row int) []byte { return strconv.AppendInt(to, c.Value(row), 10) }
	case *array.Int32:
		return func(to []byte, row int) []byte { return strconv.AppendInt(to, int64(c.Value(row)), 10) }
	case *array.Float64:
		return func(to []byte, row int) []byte { return how.appendFloat(to, c.Value(row), 64) }
	case *array.Float32:
		return func(to []byte, row int) []byte { return how.appendFloat(to, float64(c.Value(row)), 32) }
	case *array.Float16:
		return func(to []byte, row int) []byte { return how.appendFloat(to, float64(c.Value(row).Float32()), 32) }
	case *extensions.JSONArray:
		return documentAppender(c.Storage())
	case array.ExtensionArray:
		return func(to []byte, row int) []byte { return textcodec.AppendString(to, c.ValueStr(row)) }
	case *array.Timestamp:
		t := c.DataType().(*arrow.TimestampType)
		if t.TimeZone != "" {
			how.Zone = nil
		}
		return func(to []byte, row int) []byte { return appendTime(to, how.inZone(c.Value(row).ToTime(t.Unit))) }
	case *array.Date32:
		return func(to []byte, row int) []byte { return appendTime(to, how.inZone(c.Value(row).ToTime())) }
	case *array.Date64:
		return func(to []byte, row int) []byte { return appendTime(to, how.inZone(c.Value(row).ToTime())) }
	case interface{ Value(int) string }:
		if how.Documents {
			return documentAppender(column)
		}
		return func(to []byte, row int) []byte { return textcodec.AppendString(to, c.Value(row)) }
	case interface{ Value(int) []byte }:
		return func(to []byte, row int) []byte {
			return append(base64.StdEncoding.AppendEncode(append(to, '"'), c.Value(row)), '"')
		}
	case *array.Dictionary:
		value := nullable(c.Dictionary(), how)
		return func(to []byte, row int) []byte { return value(to, c.GetValueIndex(row)) }
	case array.ListLike:
		return listAppender(c, how)
	}
	if decimal, is := column.DataType().(arrow.DecimalType); is && decimal.ID() == arrow.DECIMAL128 {
		// ValueStr goes through a float.
		return func(to []byte, row int) []byte {
			return appendScaled(to, column.(*array.Decimal128).Value(row).BigInt(), int(decimal.GetScale()))
		}
	}
	if _, plain := kinds[column.DataType().ID()]; plain {
		return func(to []byte, row int) []byte { return append(to, column.ValueStr(row)...) }
	}
	if _, has := TypeOf(column.DataType()); has {
		return func(to []byte, row int) []byte { return textcodec.AppendString(to, column.ValueStr(row)) }
	}
	return func(to []byte, row int) []byte {
		// What JSON cannot hold leaves no value, and the decoder refuses the row.
		value, _ := json.Marshal(column.GetOneForMarshal(row))
		return append(to, value...)
	}
}

// documentAppender appends the texts of a column of JSON as the values that they are. One that is no JSON leaves no
// value, and the decoder refuses the row.
func documentAppender(texts arrow.Array) appender {
	return func(to []byte, row int) []byte {
		if value := jsontext.Value(texts.ValueStr(row)); value.IsValid(jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true)) {
			return append(to, value...)
		}
		return to
	}
}

// listAppender leaves no value for a list if an element leaves none, since the rest could pass for an empty list.
func listAppender(column array.ListLike, how Spelling) appender {
	item := nullable(column.ListValues(), how)
	return func(to []byte, row int) []byte {
		start := len(to)
		to = append(to, '[')
		from, end := column.ValueOffsets(row)
		for at := from; at < end; at++ {
			if at > from {
				to = append(to, ',')
			}
			before := len(to)
			to = item(to, int(at))
			if len(to) == before {
				return to[:start]
			}
		}
		return append(to, ']')
	}
}

// appendFloat writes what is not finite as text, unless it is null.
func (how Spelling) appendFloat(to []byte, value float64, bits int) []byte {
	switch {
	case math.IsNaN(value) && !how.NaN:
		return append(to, "null"...)
	case math.IsNaN(value), math.IsInf(value, 0):
		return append(strconv.AppendFloat(append(to, '"'), value, 'g', -1, bits), '"')
	}
	return strconv.AppendFloat(to, value, 'g', -1, bits)
}

// appendScaled writes a number whose last digits lie behind the point.
func appendScaled(to []byte, value *big.Int, digits int) []byte {
	if digits < 0 {
		return strconv.AppendInt(append(value.Append(to, 10), 'e'), int64(-digits), 10)
	}
	return append(to, new(big.Rat).SetFrac(value, new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(digits)), nil)).FloatString(digits)...)
}

// appendTime writes an instant as a DATETIME is written, if one holds it.
func appendTime(to []byte, at time.Time) []byte {
	if nanoseconds := at.UnixNano(); time.Unix(0, nanoseconds).Equal(at) {
		return textcodec.AppendInstant(to, nanoseconds)
	}
	return append(at.UTC().AppendFormat(append(to, '"'), time.RFC3339Nano), '"')
}
