package branch

import (
	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/datatype"
)

// AppendValue appends a value in one of the forms of Key.Values to a column of its type.
func AppendValue(builder array.Builder, kind datatype.Kind, value any) {
	switch v := value.(type) {
	case uint64:
		appendUnsigned(builder, v)
	case int64:
		appendSigned(builder, v)
	case float64:
		if kind == datatype.KindF32 {
			builder.(*array.Float32Builder).Append(float32(v))
		} else {
			builder.(*array.Float64Builder).Append(v)
		}
	case bool:
		builder.(*array.BooleanBuilder).Append(v)
	case string:
		builder.(*array.StringBuilder).Append(v)
	default:
		builder.AppendNull()
	}
}

func appendUnsigned(builder array.Builder, v uint64) {
	switch b := builder.(type) {
	case *array.Uint8Builder:
		b.Append(uint8(v))
	case *array.Uint16Builder:
		b.Append(uint16(v))
	case *array.Uint32Builder:
		b.Append(uint32(v))
	case *array.Uint64Builder:
		b.Append(v)
	}
}

func appendSigned(builder array.Builder, v int64) {
	switch b := builder.(type) {
	case *array.Int8Builder:
		b.Append(int8(v))
	case *array.Int16Builder:
		b.Append(int16(v))
	case *array.Int32Builder:
		b.Append(int32(v))
	case *array.Int64Builder:
		b.Append(v)
	case *array.TimestampBuilder:
		b.Append(arrow.Timestamp(v))
	}
}
