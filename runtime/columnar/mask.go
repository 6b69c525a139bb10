package columnar

import (
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/revision"
)

// Masked stands for a value of a sensitive field.
const Masked = "<masked>"

// DocumentMark is the metadata of a shown field whose texts, also those in lists, are JSON. It names no extension type,
// so that a reader which does not know it still gets texts.
var DocumentMark = arrow.NewMetadata([]string{"nervix.type"}, []string{"JSON"})

// HoldsDocuments reports whether a field has the DocumentMark.
func HoldsDocuments(field arrow.Field) bool {
	value, _ := field.Metadata.GetValue(DocumentMark.Keys()[0])
	return value == DocumentMark.Values()[0]
}

// Mask hides the sensitive fields of a schema. Every row that is shown to a session passes one.
type Mask struct {
	// Schema is the shown shape, in which sensitive columns are text.
	Schema    *arrow.Schema
	sensitive []int
}

// NewMask returns the mask of a schema.
func NewMask(shape *revision.Schema) Mask {
	var sensitive []int
	fields := ArrowSchema(shape).Fields()
	for i := range fields {
		if shape.Fields[i].Sensitive {
			fields[i].Type, sensitive = arrow.BinaryTypes.String, append(sensitive, i)
		} else if shape.Fields[i].Document {
			fields[i].Metadata = DocumentMark
		}
	}
	return Mask{arrow.NewSchema(fields, nil), sensitive}
}

// Record returns the rows without their sensitive values. Nulls stay null.
func (m Mask) Record(columns []arrow.Array, rows int) arrow.RecordBatch {
	shown := slices.Clone(columns)
	for _, i := range m.sensitive {
		builder := array.NewStringBuilder(memory.DefaultAllocator)
		for row := range rows {
			if columns[i].IsNull(row) {
				builder.AppendNull()
			} else {
				builder.Append(Masked)
			}
		}
		shown[i] = builder.NewArray()
	}
	return array.NewRecordBatch(m.Schema, shown, int64(rows))
}
