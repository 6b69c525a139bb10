package datafile

import (
	"encoding/base64"
	"encoding/json"
	"math"
	"math/big"
	"slices"
	"strconv"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/extensions"
	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/datatype"
	"nervix/runtime/codec"
	"nervix/runtime/text/instant"
)

// sampleArrow takes the types from the schema. The first batches show which columns have values that do not fit theirs.
func (f *Inference) sampleArrow(in *Input, records int) error {
	if err := in.openArrow(); err != nil {
		return err
	}
	return in.guarded(func() error {
		names := in.batches.names()
		in.members = map[string]bool{}
		tallies := f.talliesOf(names)
		for i, tally := range tallies {
			t, fits := typeOf(in.batches.typeAt(i))
			if !fits {
				t = text
			}
			if in.batches.typeAt(i).ID() != arrow.NULL { // which leaves the type as open as no value does
				tally.declared(Column{Type: t, Verbatim: !fits, Instants: t.Kind == datatype.KindDatetime})
			}
		}
		batches, err := in.batches.peek(records)
		line, most := 0, max(records, pieceRecords)
		var seen []byte
		for _, batch := range batches {
			rows := min(batch.rows, most-line)
			for i, name := range names {
				value, tally, from := in.batches.appender(in.batches.column(batch, i), i, new(Times)), tallies[i], in.batches.typeAt(i)
				t, fits := typeOf(from)
				for row := range rows {
					at := sight{in, line + row + 1}
					if seen = value(seen[:0], row); string(seen) != "null" && fits {
						tally.arrow(from, &t, seen, at)
					}
					f.lift(name, seen, at)
				}
			}
			line += rows
		}
		return err
	})
}

// sampledTexts are looked at for instants. They do not change the type that the file declares.
const sampledTexts = 100

// arrow counts a value whose type is declared.
func (t *tally) arrow(from arrow.DataType, as *datatype.Type, value jsontext.Value, at sight) {
	switch fits := holds(from, as, value); {
	case as.Kind == datatype.KindDatetime && fits:
		when, _ := instant.Parse(spelling(value))
		t.count[other]++
		t.instant(when, from.ID() != arrow.TIMESTAMP)
	case as.Kind == datatype.KindDatetime:
		t.wide = true
		t.note(inexact, spelling(value), at)
	case !fits:
		if t.all.merge(Column{Type: text, Verbatim: true}, true); as.Kind <= datatype.KindF64 {
			t.note(inexact, value, at)
		} else {
			t.note(other, value, at)
		}
	case as.Kind == datatype.KindVec:
		t.count[list]++
	case as.Kind <= datatype.KindF64:
		t.declaredNumber(as, value, at)
	case as.Kind == datatype.KindString && t.texts < sampledTexts:
		seen := newTally("")
		seen.json(value, at)
		t.texts, t.respelled, t.dated = t.texts+1, t.respelled || seen.respelled, t.dated || t.texts == 0 && seen.dated
		t.count[other], t.instants, t.days = t.count[other]+1, t.instants+seen.instants, t.days+seen.days
		t.dates, t.clocks, t.slashed = t.dates+seen.dates, t.clocks+seen.clocks, t.slashed+seen.slashed
		t.figured += seen.figured + seen.count[quoted]
	}
}

// declaredNumber counts a number that its own type holds. The type that another file has for the column may not.
func (t *tally) declaredNumber(as *datatype.Type, value jsontext.Value, at sight) {
	var seen Column
	if value.Kind() == '0' {
		seen = numberColumn(value)
	}
	t.measure(seen.Largest)
	own := Column{Type: *as, negative: seen.negative, long: seen.long && as.Kind < datatype.KindF32}
	t.all.merge(own, true)
	if t.numbers.merge(own, true); own.long {
		t.note(number, value, at)
	} else {
		t.count[number]++
	}
}

// decimalDigits are the most that every F64 gives back.
const decimalDigits = codec.ShortDigits

// holds reports whether a type holds a value of an Arrow type as it is.
func holds(from arrow.DataType, t *datatype.Type, value jsontext.Value) bool {
	if dictionary, is := from.(*arrow.DictionaryType); is {
		from = dictionary.ValueType
	}
	switch list, _ := from.(arrow.ListLikeType); {
	case len(value) == 0 || value.Kind() == 'n':
		return false
	case arrow.IsDecimal(from.ID()) && t.Kind == datatype.KindI64:
		return numberColumn(value).Type.Kind == t.Kind
	case arrow.IsDecimal(from.ID()):
		return len(significantDigits(value)) <= decimalDigits
	case t.Kind == datatype.KindDatetime:
		_, is := instant.Parse(value[1 : len(value)-1])
		return is
	case list != nil:
		var items []json.RawMessage
		return json.Unmarshal(value, &items) == nil &&
			!slices.ContainsFunc(items, func(item json.RawMessage) bool {
				return !holds(list.Elem(), t.Element, jsontext.Value(item)) || isInfinity(t.Element, item)
			})
	}
	return true
}

// isInfinity reports whether a value of a float is the text that only a whole field may have.
func isInfinity(t *datatype.Type, value []byte) bool {
	return t.Kind <= datatype.KindF64 && value[0] == '"'
}

var kinds = map[arrow.Type]datatype.Kind{
	arrow.UINT8: datatype.KindU8, arrow.INT8: datatype.KindI8, arrow.UINT16: datatype.KindU16, arrow.INT16: datatype.KindI16,
	arrow.UINT32: datatype.KindU32, arrow.INT32: datatype.KindI32, arrow.UINT64: datatype.KindU64, arrow.INT64: datatype.KindI64,
	arrow.FLOAT16: datatype.KindF32, arrow.FLOAT32: datatype.KindF32, arrow.FLOAT64: datatype.KindF64, arrow.BOOL: datatype.KindBool,
	arrow.DECIMAL32: datatype.KindF64, arrow.DECIMAL64: datatype.KindF64, arrow.DECIMAL128: datatype.KindF64, arrow.DECIMAL256: datatype.KindF64,
	arrow.TIMESTAMP: datatype.KindDatetime, arrow.DATE32: datatype.KindDatetime, arrow.DATE64: datatype.KindDatetime,
}

// typeOf returns the type that holds the values of an Arrow type; false for JSON, structs, maps and lists of them.
func typeOf(t arrow.DataType) (datatype.Type, bool) {
	if decimal, is := t.(arrow.DecimalType); is && decimal.GetScale() == 0 {
		return integer, true
	}
	if kind, has := kinds[t.ID()]; has {
		return datatype.Type{Kind: kind}, true
	}
	switch t := t.(type) {
	case arrow.ExtensionType:
		return text, !isDocument(t)
	case *arrow.DictionaryType:
		return typeOf(t.ValueType)
	case arrow.ListLikeType:
		element, has := typeOf(t.Elem())
		return datatype.Type{Kind: datatype.KindVec, Element: &element}, has
	case arrow.NestedType:
		return text, false
	}
	return text, true
}

// appender appends the value of a row as JSON.
type appender func(to []byte, row int) []byte

func nullable(column arrow.Array, times *Times) appender {
	return orNull(column, appenderOf(column, times))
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

func appenderOf(column arrow.Array, times *Times) appender {
	switch c := column.(type) {
	case *array.Int64:
		return func(to []byte, row int) []byte { return strconv.AppendInt(to, c.Value(row), 10) }
	case *array.Int32:
		return func(to []byte, row int) []byte { return strconv.AppendInt(to, int64(c.Value(row)), 10) }
	case *array.Float64:
		return func(to []byte, row int) []byte { return appendFloat(to, c.Value(row), 64) }
	case *array.Float32:
		return func(to []byte, row int) []byte { return appendFloat(to, float64(c.Value(row)), 32) }
	case *array.Float16:
		return func(to []byte, row int) []byte { return appendFloat(to, float64(c.Value(row).Float32()), 32) }
	case *extensions.JSONArray:
		return documentAppender(c.Storage())
	case array.ExtensionArray:
		return func(to []byte, row int) []byte { return appendText(to, c.ValueStr(row)) }
	case *array.Timestamp:
		t := c.DataType().(*arrow.TimestampType)
		if t.TimeZone != "" {
			times = new(Times)
		}
		return func(to []byte, row int) []byte { return appendTime(to, times.inZone(c.Value(row).ToTime(t.Unit))) }
	case *array.Date32:
		return func(to []byte, row int) []byte { return appendTime(to, times.inZone(c.Value(row).ToTime())) }
	case *array.Date64:
		return func(to []byte, row int) []byte { return appendTime(to, times.inZone(c.Value(row).ToTime())) }
	case interface{ Value(int) string }:
		return func(to []byte, row int) []byte { return appendText(to, c.Value(row)) }
	case interface{ Value(int) []byte }:
		return func(to []byte, row int) []byte {
			return append(base64.StdEncoding.AppendEncode(append(to, '"'), c.Value(row)), '"')
		}
	case *array.Dictionary:
		value := nullable(c.Dictionary(), times)
		return func(to []byte, row int) []byte { return value(to, c.GetValueIndex(row)) }
	case array.ListLike:
		return listAppender(c, times)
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
	if _, has := typeOf(column.DataType()); has {
		return func(to []byte, row int) []byte { return appendText(to, column.ValueStr(row)) }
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
		if value := jsontext.Value(texts.ValueStr(row)); value.IsValid(lenient...) {
			return append(to, value...)
		}
		return to
	}
}

func listAppender(column array.ListLike, times *Times) appender {
	item := nullable(column.ListValues(), times)
	return func(to []byte, row int) []byte {
		to = append(to, '[')
		from, end := column.ValueOffsets(row)
		for at := from; at < end; at++ {
			if at > from {
				to = append(to, ',')
			}
			to = item(to, int(at))
		}
		return append(to, ']')
	}
}

// appendFloat writes NaN as null, which is what data frames mean by it. An infinity becomes text.
func appendFloat(to []byte, value float64, bits int) []byte {
	switch {
	case math.IsNaN(value):
		return append(to, "null"...)
	case math.IsInf(value, 0):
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
		return appendInstant(to, nanoseconds)
	}
	return append(at.UTC().AppendFormat(append(to, '"'), time.RFC3339Nano), '"')
}
