package node

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
)

// Sort implements operator.Output. The rows wait in the buffer with their tuples behind their columns.
func (o *output) Sort(policy revision.Flush, order []datatype.Type) {
	o.order, o.tuple, o.buffer = new(columnar.RowOrder), order, flush.New(policy)
	o.buffer.Width = o.target.Schema.NumFields()
}

// tuples returns the tuples of stored rows. Those of another BY become nulls, which sort first.
func (o *output) tuples(stored []arrow.Array, rows int) []arrow.Array {
	columns := make([]arrow.Array, len(o.tuple))
	for i := range columns {
		if kind := columnar.ArrowType(o.tuple[i]); i < len(stored) && arrow.TypeEqual(stored[i].DataType(), kind) {
			columns[i] = stored[i]
		} else {
			columns[i] = columnar.Nulls(kind, rows)
		}
	}
	return columns
}

// sorted sorts buffered rows by the tuples behind their columns, which it removes. Rows of one
// branch with equal tuples keep the order of their arrival.
func (o *output) sorted(b *batch.Batch) *batch.Batch {
	rows, width := operator.Ascending(b.Rows), o.target.Schema.NumFields()
	o.order.Sort(b.Columns[width:], rows)
	b.Columns = b.Columns[:width]
	for i, row := range rows {
		if int(row) != i {
			return b.Split(rows)[0]
		}
	}
	return b
}
