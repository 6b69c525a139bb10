package columnar

import (
	"math"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/bitutil"

	"nervix/generated/datatype"
)

// Bytes returns the logical Arrow bytes of the columns as they are sliced: value buffers, offsets
// and validity, without capacity or object overhead.
func Bytes(columns []arrow.Array) int64 {
	total := int64(0)
	for _, column := range columns {
		data := column.Data()
		total += valueBytes(data, 0, data.Len())
		if data.Buffers()[0] != nil {
			total += bitutil.BytesForBits(int64(data.Len()))
		}
	}
	return total
}

// RangeBytes returns the bytes of the rows [first, first+rows) of a column, without validity.
func RangeBytes(column arrow.Array, first, rows int) int {
	return int(valueBytes(column.Data(), first, rows))
}

// Widest returns an upper bound of the bytes that one row has in texts and collections.
func Widest(columns []arrow.Array) (bytes int) {
	for _, column := range columns {
		widest := 0
		switch column.DataType().ID() {
		case arrow.STRING:
			offsets := stringOffsets(column.Data())
			for i := 1; i < len(offsets); i++ {
				widest = max(widest, int(offsets[i]-offsets[i-1]))
			}
		case arrow.LIST, arrow.FIXED_SIZE_LIST:
			for row := range column.Len() {
				widest = max(widest, RangeBytes(column, row, 1))
			}
		}
		bytes += widest
	}
	return bytes
}

// NullBytes returns the bytes of the elements below a null; only an ARRAY has any.
func NullBytes(t *datatype.Type) int {
	if t.Kind != datatype.KindArray {
		return 0
	}
	element := max(1, Width(t.Element.Kind), NullBytes(t.Element))
	if t.Element.Kind == datatype.KindString || t.Element.Kind == datatype.KindVec {
		element = 4
	}
	return min(int(t.Length)*element, math.MaxInt32)
}

// valueBytes counts rows [first, first+rows) of a column without its validity. Elements of
// collections are never null, so that theirs does not count.
func valueBytes(data arrow.ArrayData, first, rows int) int64 {
	if rows == 0 {
		return 0
	}
	start := data.Offset() + first
	switch t := data.DataType().(type) {
	case *arrow.StringType:
		from, to := span(data, start, rows)
		return offsetBytes(rows) + int64(to-from)
	case *arrow.ListType:
		from, to := span(data, start, rows)
		return offsetBytes(rows) + valueBytes(data.Children()[0], from, to-from)
	case *arrow.FixedSizeListType:
		length := int(t.Len())
		return valueBytes(data.Children()[0], start*length, rows*length)
	default:
		return int64(fixedBytes(t, rows))
	}
}

func offsetBytes(rows int) int64 { return 4 * int64(rows+1) }

func span(data arrow.ArrayData, start, rows int) (from, to int) {
	offsets := arrow.GetData[int32](data.Buffers()[1].Bytes())
	return int(offsets[start]), int(offsets[start+rows])
}

// GroupBytes adds the part that each row contributes to Bytes to the sum of its group: its values,
// one offset for each text or list, and its validity and BOOL bits together rounded up to whole
// bytes. groups has the index of a sum for every row.
func GroupBytes(columns []arrow.Array, groups []uint32, sums []int64) {
	constant, bits := int64(0), int64(0)
	for _, column := range columns {
		data := column.Data()
		if data.Buffers()[0] != nil {
			bits++
		}
		switch t := data.DataType().(type) {
		case *arrow.StringType:
			constant += 4
			offsets := stringOffsets(data)
			for row, group := range groups {
				sums[group] += int64(offsets[row+1] - offsets[row])
			}
		case *arrow.ListType:
			constant += 4
			for row, group := range groups {
				from, to := span(data, data.Offset()+row, 1)
				sums[group] += valueBytes(data.Children()[0], from, to-from)
			}
		case *arrow.FixedSizeListType:
			length := int(t.Len())
			for row, group := range groups {
				sums[group] += valueBytes(data.Children()[0], (data.Offset()+row)*length, length)
			}
		case *arrow.BooleanType:
			bits++
		default:
			constant += int64(fixedBytes(t, 1))
		}
	}
	constant += bitutil.BytesForBits(bits)
	for _, group := range groups {
		sums[group] += constant
	}
}

// IsOf reports whether a column has exactly the Arrow type of a schema's field.
func IsOf(column arrow.Array, dataType arrow.DataType) bool {
	return arrow.TypeEqual(column.DataType(), dataType)
}
