package arrowipc

import (
	"bytes"
	"slices"
	"strings"
	"unsafe"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/failure"
	"nervix/runtime/columnar"
)

// batchOverhead and columnOverhead bound what a batch needs beside its buffers in most cases; it may outgrow them.
const batchOverhead, columnOverhead = 256, 128

// Encode writes one record as a complete stream. It fails with failure.PayloadTooDeep beyond MaximumNesting.
func Encode(record arrow.RecordBatch) ([]byte, error) { return new(Encoder).Encode(record) }

// Encoder is Encode for many records. It keeps the message of the latest schema, which costs as much as a small batch.
type Encoder struct {
	schema  *arrow.Schema
	message bytes.Buffer
}

// Encode is the function of that name.
func (e *Encoder) Encode(record arrow.RecordBatch) ([]byte, error) {
	if err := e.use(record.Schema()); err != nil {
		return nil, err
	}
	size := e.message.Len() + batchOverhead + columnOverhead*int(record.NumCols())
	for _, column := range record.Columns() {
		if accepted(column.DataType()) {
			size += int(columnar.Bytes([]arrow.Array{column}))
		}
	}
	batch, err := ipc.GetRecordBatchPayload(record)
	if err != nil {
		return nil, err
	}
	defer batch.Release()
	var stream strings.Builder // unlike a bytes.Buffer, it does not clear its memory first
	stream.Grow(size)
	stream.Write(e.message.Bytes())
	if _, err := batch.WritePayload(&stream); err != nil {
		return nil, err
	}
	stream.Write(endMarker)
	return unsafe.Slice(unsafe.StringData(stream.String()), stream.Len()), nil
}

func (e *Encoder) use(schema *arrow.Schema) error {
	if schema == e.schema {
		return nil
	}
	if slices.ContainsFunc(schema.Fields(), func(field arrow.Field) bool { return nesting(field.Type) > MaximumNesting }) {
		return &failure.PayloadTooDeep{Limit: MaximumNesting}
	}
	message := ipc.GetSchemaPayload(schema, memory.DefaultAllocator)
	defer message.Release()
	e.schema = schema
	e.message.Reset()
	_, err := message.WritePayload(&e.message)
	return err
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
