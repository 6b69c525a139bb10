package node

import (
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/dedup"
	"nervix/runtime/partition"
	"nervix/runtime/store/nodestate"
)

// After a split, each new partition loads the whole chain of the former one. It keeps the clocks and the positions, and of
// everything else what belongs to its own keys.

// partitionsTable tells of how many partitions the writer of a chain was one. A chain of an undivided step has none.
const partitionsTable = "partitions"

var savedPartitions = nodestate.IntegerSchema("count")

func (t *Task) capturePartitions(changes *nodestate.Changes) {
	if t.part.Count > 1 {
		changes.AddIntegers(partitionsTable, savedPartitions, []int64{int64(t.part.Count)})
	}
}

// ownKeys returns the saved keys of a deduplicator that lie in a partition.
func ownKeys(saved nodestate.Table, part partition.Part) nodestate.Table {
	if part == partition.Whole || saved.Rows() == 0 {
		return saved
	}
	keys, own := saved.Columns[1].(*array.List), make([]int32, 0, saved.Rows())
	text := keys.ListValues().(*array.Uint8).Uint8Values()
	for row := range saved.Rows() {
		if start, end := keys.ValueOffsets(row); dedup.LiesIn(text[start:end], part) {
			own = append(own, int32(row))
		}
	}
	if len(own) < saved.Rows() {
		saved.Columns = columnar.TakeAll(saved.Columns, own)
	}
	return saved
}

// foreignRows counts the rows of a saved result that lie in other partitions.
func (r *Restoring) foreignRows(result nodestate.Named) int {
	first, end := keySpan(result.Schema.Fields())
	return r.cited.Foreign(result.Columns[first:end], result.Integers(3))
}

// ownResults lets the rows of other partitions count as taken. It returns nil if none is left. Unless those have inherited
// them too, the rows are lost: the step has gone to another branch, whose keys have other hashes.
func (t *Task) ownResults(b *batch.Batch, inherited bool) *batch.Batch {
	if t.part.Count <= 1 || b == nil {
		return b
	}
	pieces := b.Partitions(t.part.Count)
	for number, piece := range pieces {
		if piece != nil && number != t.part.Number {
			if !inherited {
				t.discarded(piece.Rows, ack.ErrStopped)
			}
			piece.Acks.Resolve(nil)
		}
	}
	return pieces[t.part.Number]
}
