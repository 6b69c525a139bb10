package emit

import (
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
	"nervix/runtime/relay"
)

// origin turns the buffered records of an emitter back into the rows that came from its relays.
// A buffered batch carries the input columns that it does not hold anyway, so INHERIT ALL costs nothing.
// With several inputs its last column is the number of the input.
type origin struct {
	inputs  []*relay.Relay
	places  []int // of each input column in a buffered batch
	carried []int // input columns that are appended
}

// newOrigin lays out the input columns behind the first width columns of an emitter's batches.
func newOrigin(e *emitter, inputs []*relay.Relay, width int) origin {
	o := origin{inputs: inputs, places: make([]int, e.inputs)}
	copies := slices.Repeat([]int{-1}, e.width) // the input column that each output column equals
	for _, operation := range e.plan.Construction.Operations {
		switch op := operation.(type) {
		case *revision.InheritColumn:
			copies[op.Output] = int(op.Input)
		case *revision.AssignColumn:
			copies[op.Output] = -1
		}
	}
	for column := range o.places {
		place := slices.Index(copies, column)
		if e.keepsInput {
			place = e.recordWidth() + column
		} else if place < 0 {
			place = width + len(o.carried)
			o.carried = append(o.carried, column)
		}
		o.places[column] = place
	}
	return o
}

// carry appends what restore needs for the selected rows of a batch; nil selects all.
func (o *origin) carry(columns []arrow.Array, input int, frame *program.Frame, selected []int32) []arrow.Array {
	rows := frame.Rows
	if selected != nil {
		rows = len(selected)
	}
	for _, index := range o.carried {
		column := frame.Input[index]
		if selected != nil {
			column = columnar.Take(column, selected)
		}
		columns = append(columns, column)
	}
	if len(o.inputs) > 1 {
		numbers := arrow.Int32Traits.CastToBytes(slices.Repeat([]int32{int32(input)}, rows))
		columns = append(columns, columnar.Fixed(arrow.PrimitiveTypes.Int32, rows, nil, numbers))
	}
	return columns
}

// numbers returns the input of each row of a buffered batch; nil if there is only one.
func (o *origin) numbers(b *batch.Batch) []int32 {
	if len(o.inputs) == 1 {
		return nil
	}
	return b.Columns[len(b.Columns)-1].(*array.Int32).Int32Values()
}

// restore returns the input rows of a buffered batch in order. It takes over the batch.
func (o *origin) restore(b *batch.Batch) []inputBatch {
	rows := &batch.Batch{Schema: o.inputs[0].Schema, Rows: b.Rows, Low: b.Low, High: b.High, Keys: b.Keys, Acks: b.Acks}
	for _, place := range o.places {
		rows.Columns = append(rows.Columns, b.Columns[place])
	}
	if len(o.inputs) == 1 {
		return []inputBatch{{0, rows}}
	}
	var list []inputBatch
	var run []int32
	numbers := o.numbers(b)
	for row, input := range numbers {
		if run = append(run, int32(row)); row+1 == len(numbers) || numbers[row+1] != input {
			list, run = append(list, inputBatch{int(input), rows.Split(run)[0]}), nil
		}
	}
	return list
}
