package arrowipc

import (
	"bytes"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/ipc"

	"nervix/generated/failure"
	"nervix/runtime/columnar"
)

// streamOverhead and columnOverhead bound what a stream needs beside its buffers in most cases; it may outgrow them.
const streamOverhead, columnOverhead = 1 << 10, 512

// Encode writes one record as a complete stream. It fails with failure.PayloadTooDeep beyond MaximumNesting.
func Encode(record arrow.RecordBatch) ([]byte, error) {
	size := streamOverhead + columnOverhead*int(record.NumCols())
	for _, column := range record.Columns() {
		if nesting(column.DataType()) > MaximumNesting {
			return nil, &failure.PayloadTooDeep{Limit: MaximumNesting}
		}
		if accepted(column.DataType()) {
			size += int(columnar.Bytes([]arrow.Array{column}))
		}
	}
	var buffer bytes.Buffer
	// Sized once: growing by doubling would copy and throw away as much again.
	buffer.Grow(size)
	writer := ipc.NewWriter(&buffer, ipc.WithSchema(record.Schema()))
	if err := writer.Write(record); err != nil {
		return nil, err
	}
	if err := writer.Close(); err != nil {
		return nil, err
	}
	return buffer.Bytes(), nil
}

// nesting returns the number of collections around the values of a type.
func nesting(of arrow.DataType) int {
	if list, is := of.(arrow.ListLikeType); is {
		return 1 + nesting(list.Elem())
	}
	return 0
}

// accepted reports whether package columnar can measure a type. The record of a producer may have any.
func accepted(of arrow.DataType) bool {
	switch t := of.(type) {
	case *arrow.ListType:
		return accepted(t.Elem())
	case *arrow.FixedSizeListType:
		return accepted(t.Elem())
	}
	id := of.ID()
	return arrow.IsInteger(id) || arrow.IsFloating(id) || id == arrow.BOOL || id == arrow.STRING || id == arrow.TIMESTAMP
}
