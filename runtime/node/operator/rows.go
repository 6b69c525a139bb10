package operator

import (
	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
)

// Rows is a batch on its way through a step: the frame that programs run over, and the times, branches
// and acknowledgements of its rows. All slices are aligned to the frame's rows; the shares of rows that left
// the selection have been settled.
type Rows struct {
	Frame     program.Frame
	Low, High []int64
	Marks     []int64
	Origins   batch.Origins
	Keys      batch.Keys
	Acks      ack.Set
	// Positions tells where each row stood in its source, after Builder.ReadsPositions. The next batch reuses the list.
	Positions []ack.Position
	// Order holds the values by which a sorted route or a ranking orders the selected rows.
	Order []arrow.Array
	// ScriptFailure is shared by the parts of a split batch. It holds the error with which a function has failed one of the parts.
	ScriptFailure *error
}

// Load gives empty rows the content of a batch, which is processed at the domain time now.
func (r *Rows) Load(b *batch.Batch, now int64) {
	r.Low, r.High, r.Marks, r.Origins, r.Keys, r.Acks = b.Low, b.High, b.Marks, b.Origins, b.Keys, b.Acks
	r.Frame.Rows, r.Frame.Now, r.Frame.Input = b.Rows, now, b.Columns
}

// Count returns the number of rows in the selection.
func (r *Rows) Count() int {
	if r.Frame.Selection == nil {
		return r.Frame.Rows
	}
	return len(r.Frame.Selection)
}

// Restrict narrows the selection to what a program kept. Failed rows go to fail, which takes over
// their shares; the others that dropped out succeed.
func (r *Rows) Restrict(result *program.Result, fail func(failed *program.RowError, share ack.Share)) {
	for i := range result.Errors {
		failed := &result.Errors[i]
		fail(failed, r.Acks.Remove(int(failed.Row)))
	}
	if result.Selected == nil {
		return
	}
	r.DropOthers(result.Selected)
	r.Frame.Selection = result.Selected
}

// DropOthers settles the rows that are selected now but not in kept.
func (r *Rows) DropOthers(kept []int32) {
	if r.Acks.Unobserved() {
		// One counter stands for all rows; those that were removed before have left it.
		r.Acks = r.Acks.Take(kept)
		return
	}
	next := 0
	drop := func(row int32) {
		if next < len(kept) && kept[next] == row {
			next++
			return
		}
		r.Acks.Remove(int(row)).Resolve(nil)
	}
	if r.Frame.Selection == nil {
		for row := range int32(r.Frame.Rows) {
			drop(row)
		}
		return
	}
	for _, row := range r.Frame.Selection {
		drop(row)
	}
}

// Fork returns a copy of the rows for one of several routes. The shares must have been forked.
func (r *Rows) Fork() *Rows {
	copied := *r
	copied.Acks = r.Acks.Clone()
	return &copied
}

// Gather makes a batch of result columns for the selected rows; it takes over their shares and
// settles the others with success.
func (r *Rows) Gather(schema *arrow.Schema, columns []arrow.Array, selected []int32) *batch.Batch {
	b := &batch.Batch{Schema: schema, Columns: columns, Rows: r.Frame.Rows, Low: r.Low, High: r.High, Marks: r.Marks, Origins: r.Origins, Keys: r.Keys, Acks: r.Acks}
	if selected == nil {
		return b
	}
	b.Rows = len(selected)
	b.Low, b.High = batch.TakeTimes(r.Low, r.High, selected)
	b.Marks, b.Origins = batch.TakeMarks(r.Marks, selected), r.Origins.Take(selected)
	b.Keys = r.Keys.Take(selected)
	b.Acks = r.Acks.Take(selected)
	return b
}

// BranchColumns spreads the key values of each row into columns of the branch schema.
func BranchColumns(schema *revision.Schema, keys batch.Keys, count int) []arrow.Array {
	columns := make([]arrow.Array, len(schema.Fields))
	for i, field := range schema.Fields {
		builder := array.NewBuilder(memory.DefaultAllocator, columnar.ArrowType(field.Type))
		distinct := max(len(keys.Table), 1)
		builder.Reserve(distinct)
		for ordinal := range distinct {
			var value any
			if len(keys.Table) > 0 {
				value = keys.Table[ordinal].Values[i]
			}
			branch.AppendValue(builder, field.Type.Kind, value)
		}
		column := builder.NewArray()
		// One row stands for all; otherwise the distinct values are gathered per row.
		if keys.Row != nil {
			column = columnar.Take(column, ordinals(keys.Row, count))
		}
		columns[i] = column
	}
	return columns
}

func ordinals(rows []uint32, count int) []int32 {
	list := make([]int32, count)
	for i := range list {
		list[i] = int32(rows[i])
	}
	return list
}

// ByBranch lists the selected rows of each branch of a batch.
func ByBranch(r *Rows) [][]int32 {
	lists := make([][]int32, max(len(r.Keys.Table), 1))
	for i := range r.Count() {
		row := batch.RowAt(r.Frame.Selection, i)
		ordinal := uint32(0)
		if r.Keys.Row != nil {
			ordinal = r.Keys.Row[row]
		}
		lists[ordinal] = append(lists[ordinal], row)
	}
	return lists
}

// KeyAt returns the branch with an ordinal; nil for rows without branches.
func KeyAt(keys batch.Keys, ordinal int) *branch.Key {
	if len(keys.Table) == 0 {
		return nil
	}
	return keys.Table[ordinal]
}

// Spread narrows columns to the selected rows of a frame. Columns in which one value stands for all rows stay as they are.
func Spread(columns []arrow.Array, rows int, selected []int32) []arrow.Array {
	if len(columns) == 0 || selected == nil || columns[0].Len() == 1 && rows != 1 {
		return columns
	}
	return columnar.TakeAll(columns, selected)
}

// EveryRow narrows columns to the count selected rows of a frame. A value that stands for all rows is repeated for each row.
func EveryRow(columns []arrow.Array, rows int, selected []int32, count int) []arrow.Array {
	if len(columns) > 0 && columns[0].Len() == 1 && rows != 1 {
		return columnar.TakeAll(columns, make([]int32, count))
	}
	return columnar.TakeAll(columns, selected)
}

// TooMany reports whether rows must be split before each row gets its own copy of so many bytes.
func TooMany(rows, bytes int) bool { return rows > 1 && rows*bytes > program.MaximumBatch }

// MergedRows is the size up to which batches that leave together are joined into one. Beyond that size, copying
// the rows costs more than a further batch.
const MergedRows = 1024

// Part returns a run of the selected rows, with their shares. The argument before counts the selected rows in front of that run.
func (r *Rows) Part(selected []int32, before int) *Rows {
	part := &Rows{Frame: r.Frame.Take(selected), Marks: batch.TakeMarks(r.Marks, selected), Keys: r.Keys.Take(selected), Acks: r.Acks.Copy(selected)}
	part.Origins = r.Origins.Take(selected)
	part.Low, part.High = batch.TakeTimes(r.Low, r.High, selected)
	if r.Positions != nil {
		part.Positions = batch.Pick(r.Positions, selected)
	}
	for _, column := range r.Order {
		part.Order = append(part.Order, columnar.Slice(column, before, before+len(selected)))
	}
	return part
}

// Ascending returns the numbers from 0 up to count, which select all rows of a batch.
func Ascending(count int) []int32 {
	list := make([]int32, count)
	for i := range list {
		list[i] = int32(i)
	}
	return list
}

// KeysOf returns the keys of a batch whose rows lie in these branches.
func KeysOf(list []*branch.Key) batch.Keys {
	if list[0] == nil {
		return batch.Keys{}
	}
	ordinals := make(map[*branch.Key]uint32, len(list))
	keys := batch.Keys{Row: make([]uint32, len(list)), Table: make([]*branch.Key, 0, len(list))}
	for i, key := range list {
		ordinal, known := ordinals[key]
		if !known {
			ordinal = uint32(len(keys.Table))
			ordinals[key] = ordinal
			keys.Table = append(keys.Table, key)
		}
		keys.Row[i] = ordinal
	}
	if len(keys.Table) == 1 {
		keys.Row = nil
	}
	return keys
}

// WidestKey returns the bytes of text in the largest branch key of a batch.
func WidestKey(keys batch.Keys) (widest int) {
	for _, key := range keys.Table {
		bytes := 0
		for _, value := range key.Values {
			text, _ := value.(string)
			bytes += len(text)
		}
		widest = max(widest, bytes)
	}
	return widest
}

// OrderOf returns the columns of Rows.Order for some of the selected rows.
func OrderOf(r *Rows, selected []int32) []arrow.Array {
	if selected == nil || len(selected) == r.Count() {
		return r.Order
	}
	if r.Frame.Selection == nil {
		return columnar.TakeAll(r.Order, selected)
	}
	positions, at := make([]int32, len(selected)), int32(0)
	for i, row := range selected {
		for r.Frame.Selection[at] != row {
			at++
		}
		positions[i] = at
	}
	return columnar.TakeAll(r.Order, positions)
}

// OrderOfRanking returns the order of tuples that have some ascending columns in front of the keys.
func OrderOfRanking(plan *revision.Ranking, leading int) columnar.RowOrder {
	descending := make([]bool, leading+len(plan.Keys.Blocks))
	for _, key := range plan.Descending {
		descending[leading+int(key)] = true
	}
	return columnar.RowOrder{NullsLast: true, Descending: descending}
}
