package emit

import (
	"context"
	"slices"

	"nervix/generated/driver"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// tableRows are the rows that an emitter hands to its sink without encoding them. They are reused for every batch.
type tableRows []connector.Row

// target returns what the construction builds, and prepares an emitter with VALUES for rows. A replay has no
// database, so there the rows go through the derived codec.
func (e *emitter) target(env *operator.Environment, output *revision.Schema) program.Target {
	target := program.Output(output)
	if driver.UseSink(e.plan.Sink).Rows {
		if target.Operation = program.OperationValues; !env.Replayed {
			e.table = &tableRows{}
		}
	}
	return target
}

// insert brings the rows of a batch to an end.
func (e *emitter) insert(ctx, sending context.Context, b *batch.Batch) {
	columns := b.Columns[:e.width]
	size := int32(columnar.Bytes(columns) / int64(max(b.Rows, 1)))
	rows := slices.Grow((*e.table)[:0], b.Rows)[:b.Rows]
	*e.table, e.messages, e.open = rows, e.messages[:0], e.open[:0]
	for i := range rows {
		rows[i] = connector.Row{Columns: columns, Index: int32(i), Size: size}
		e.messages, e.open = append(e.messages, connector.Message{Row: &rows[i]}), append(e.open, int32(i))
	}
	e.settle(ctx, sending, b, 0, nil)
	clear(rows) // they would keep the batch alive
}
