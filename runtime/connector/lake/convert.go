package lake

import (
	"encoding/binary"
	"math"
	"sort"
	"strconv"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/bitutil"
	"github.com/apache/arrow-go/v18/arrow/extensions"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/google/uuid"

	"nervix/runtime/columnar"
)

// conversion makes a column of a file. It tells of each row that does not fit, with a predicate that shows no value.
type conversion func(column arrow.Array, refuse func(row int, reason string)) arrow.Array

// writer writes the value of a row of one column, or returns why it cannot.
type writer func(row int, to []byte) (reason string)

const (
	outOfRange = "is out of range"
	day        = int64(24 * time.Hour)
)

func instantsOf(unit arrow.TimeUnit, zone string) arrow.DataType {
	return &arrow.TimestampType{Unit: unit, TimeZone: zone}
}

// conversionOf is nil if a column of a type cannot fill a field.
func conversionOf(from arrow.DataType, to arrow.Field) conversion {
	convert := valueConversion(from, to.Type)
	if convert == nil || to.Nullable {
		return convert
	}
	return func(column arrow.Array, refuse func(int, string)) arrow.Array {
		if columnar.HasNulls(column) {
			for row := range column.Len() {
				if column.IsNull(row) {
					refuse(row, "is null, and the column is required")
				}
			}
		}
		return convert(column, refuse)
	}
}

func valueConversion(from, to arrow.DataType) conversion {
	if list, is := from.(arrow.ListLikeType); is {
		return listConversion(list, to)
	}
	instants, _ := to.(*arrow.TimestampType)
	switch {
	case from.ID() == arrow.TIMESTAMP && (instants == nil || instants.Unit != arrow.Nanosecond):
		return fixedConversion(to, instantWriter(to))
	case from.ID() == to.ID(), from.ID() == arrow.STRING && to.ID() == arrow.BINARY:
		return func(column arrow.Array, _ func(int, string)) arrow.Array {
			data := column.Data()
			return array.MakeFromData(array.NewData(to, data.Len(), data.Buffers(), nil, column.NullN(), data.Offset()))
		}
	case from.ID() == arrow.STRING:
		return fixedConversion(to, textWriter(to))
	case arrow.IsInteger(from.ID()):
		return fixedConversion(to, integerWriter(to))
	case arrow.IsFloating(from.ID()):
		return fixedConversion(to, floatWriter(from, to))
	}
	return nil
}

func listConversion(from arrow.ListLikeType, to arrow.DataType) conversion {
	list, is := to.(*arrow.ListType)
	if !is {
		return nil
	}
	convert := conversionOf(from.Elem(), list.ElemField())
	if convert == nil {
		return nil
	}
	return func(column arrow.Array, refuse func(int, string)) arrow.Array {
		lists, offsets, used := column.(array.ListLike), make([]int32, column.Len()+1), []int32{}
		for row := range column.Len() {
			for at, end := lists.ValueOffsets(row); at < end && column.IsValid(row); at++ {
				used = append(used, int32(at))
			}
			offsets[row+1] = int32(len(used))
		}
		elements := convert(columnar.Take(lists.ListValues(), used), func(element int, reason string) {
			refuse(sort.Search(column.Len(), func(row int) bool { return int(offsets[row+1]) > element }), "has an element that "+reason)
		})
		buffers := []*memory.Buffer{validityOf(column), memory.NewBufferBytes(arrow.GetBytes(offsets))}
		return array.MakeFromData(array.NewData(to, column.Len(), buffers, []arrow.ArrayData{elements.Data()}, column.NullN(), 0))
	}
}

func validityOf(column arrow.Array) *memory.Buffer {
	if column.NullN() == 0 {
		return nil
	}
	bits := make([]byte, bitutil.BytesForBits(int64(column.Len())))
	bitutil.CopyBitmap(column.NullBitmapBytes(), column.Data().Offset(), column.Len(), bits, 0)
	return memory.NewBufferBytes(bits)
}

// widthOf returns the bytes of a value of a type whose values all have the same.
func widthOf(t arrow.DataType) int {
	if extension, is := t.(arrow.ExtensionType); is {
		t = extension.StorageType()
	}
	return t.(arrow.FixedWidthDataType).Bytes()
}

func fixedConversion(to arrow.DataType, writerOf func(arrow.Array) writer) conversion {
	if writerOf == nil {
		return nil
	}
	width := widthOf(to)
	return func(column arrow.Array, refuse func(int, string)) arrow.Array {
		values, write, nulls := make([]byte, width*column.Len()), writerOf(column), column.NullN()
		for row := range column.Len() {
			if nulls > 0 && column.IsNull(row) {
				continue
			}
			if reason := write(row, values[row*width:][:width]); reason != "" {
				refuse(row, reason)
			}
		}
		return array.MakeFromData(array.NewData(to, column.Len(), []*memory.Buffer{validityOf(column), memory.NewBufferBytes(values)}, nil, nulls, 0))
	}
}

// putInteger writes four or eight bytes.
func putInteger(to []byte, value int64) (reason string) {
	if len(to) == 8 {
		binary.LittleEndian.PutUint64(to, uint64(value))
	} else if binary.LittleEndian.PutUint32(to, uint32(value)); int64(int32(value)) != value {
		return outOfRange
	}
	return ""
}

// floorDivide rounds down, so that an instant before 1970 stays in its day.
func floorDivide(value, by int64) int64 {
	if value%by < 0 {
		return value/by - 1
	}
	return value / by
}

func instantWriter(to arrow.DataType) func(arrow.Array) writer {
	var of func(nanoseconds int64) int64
	switch to.ID() {
	case arrow.TIMESTAMP:
		of = func(n int64) int64 { return floorDivide(n, 1000) }
	case arrow.DATE32:
		of = func(n int64) int64 { return floorDivide(n, day) }
	case arrow.TIME64:
		of = func(n int64) int64 { return (n%day + day) % day / 1000 }
	default:
		return nil
	}
	return func(column arrow.Array) writer {
		values := column.(*array.Timestamp).TimestampValues()
		return func(row int, to []byte) string { return putInteger(to, of(int64(values[row]))) }
	}
}

func textWriter(to arrow.DataType) func(arrow.Array) writer {
	var parse func(text string, to []byte) string
	switch to := to.(type) {
	case *arrow.Decimal128Type:
		parse = func(text string, into []byte) string { return putDecimal(into, text, to) }
	case *extensions.UUIDType:
		parse = func(text string, to []byte) string {
			id, err := uuid.Parse(text)
			if copy(to, id[:]); err != nil {
				return "is no UUID"
			}
			return ""
		}
	case *arrow.Date32Type:
		parse = func(text string, to []byte) string {
			date, err := time.Parse(time.DateOnly, text)
			if err != nil {
				return "is no date such as 2026-01-05"
			}
			return putInteger(to, date.Unix()/(day/int64(time.Second)))
		}
	case *arrow.Time64Type:
		parse = func(text string, to []byte) string {
			at, err := time.Parse(time.TimeOnly, text)
			if err != nil {
				return "is no time such as 09:30:00"
			}
			return putInteger(to, at.Sub(time.Date(0, 1, 1, 0, 0, 0, 0, time.UTC)).Microseconds())
		}
	case *arrow.FixedSizeBinaryType:
		parse = func(text string, to []byte) string {
			if copy(to, text); len(text) != len(to) {
				return "has another length"
			}
			return ""
		}
	default:
		return nil
	}
	return func(column arrow.Array) writer {
		texts := column.(*array.String)
		return func(row int, to []byte) string { return parse(texts.Value(row), to) }
	}
}

// integersOf reads any column of integers. The bits of a U64 stay as they are.
func integersOf(column arrow.Array) func(row int) int64 {
	switch column := column.(type) {
	case *array.Int8:
		return widened(column.Values())
	case *array.Int16:
		return widened(column.Values())
	case *array.Int32:
		return widened(column.Values())
	case *array.Uint8:
		return widened(column.Values())
	case *array.Uint16:
		return widened(column.Values())
	case *array.Uint32:
		return widened(column.Values())
	case *array.Uint64:
		return widened(column.Values())
	case *array.Date32:
		return widened(column.Values())
	default:
		return widened(arrow.GetValues[int64](column.Data(), 1))
	}
}

func widened[T arrow.IntType | arrow.UintType](values []T) func(int) int64 {
	return func(row int) int64 { return int64(values[row]) }
}

func integerWriter(to arrow.DataType) func(arrow.Array) writer {
	decimal, _ := to.(*arrow.Decimal128Type)
	if decimal == nil && to.ID() != arrow.INT32 && to.ID() != arrow.INT64 {
		return nil
	}
	return func(column arrow.Array) writer {
		value, unsigned, digits := integersOf(column), column.DataType().ID() == arrow.UINT64, []byte{}
		return func(row int, to []byte) string {
			switch n := value(row); {
			case decimal == nil && unsigned && n < 0:
				return outOfRange
			case decimal == nil:
				return putInteger(to, n)
			case unsigned:
				digits = strconv.AppendUint(digits[:0], uint64(n), 10)
			default:
				digits = strconv.AppendInt(digits[:0], n, 10)
			}
			return putDecimal(to, digits, decimal)
		}
	}
}

func floatWriter(from, to arrow.DataType) func(arrow.Array) writer {
	decimal, _ := to.(*arrow.Decimal128Type)
	if decimal == nil && to.ID() != arrow.FLOAT64 {
		return nil
	}
	bits := 8 * widthOf(from)
	return func(column arrow.Array) writer {
		narrow, _ := column.(*array.Float32)
		wide, _ := column.(*array.Float64)
		var digits []byte
		return func(row int, to []byte) string {
			var value float64
			if narrow != nil {
				value = float64(narrow.Value(row))
			} else {
				value = wide.Value(row)
			}
			if decimal == nil {
				return putInteger(to, int64(math.Float64bits(value)))
			}
			// The shortest digits are those that were meant: 1.005 lies a little below that number.
			digits = strconv.AppendFloat(digits[:0], value, 'f', -1, bits)
			return putDecimal(to, digits, decimal)
		}
	}
}
