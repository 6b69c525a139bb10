package node

import (
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/dedup"
	"nervix/runtime/node/outbox"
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

// branchOf returns the name of the branch of a node; empty for none.
func branchOf(in *revision.ExecutionRevision, planned *revision.Node) string {
	if !planned.Branch.Branched {
		return ""
	}
	return in.Branches[planned.Branch.Branch].Name
}

// divideResults leaves the rows of restored results to the partitions that owe them.
func divideResults(results *outbox.Outbox, part partition.Part, present string) {
	results.Divide(present, func(origin string, result nodestate.Named) []int32 {
		fields := result.Schema.Fields()
		first, end := keySpan(fields)
		var names []string
		for _, field := range fields[first:end] {
			names = append(names, field.Name[len(keyPrefix):])
		}
		return branch.RowsIn(part, origin, names, result.Columns[first:end], result.Integers(3))
	})
}

// ownResults returns the rows that lie in the partition of the task; nil for none. The others are lost: the step has gone to
// another branch, whose keys have other hashes.
func (t *Task) ownResults(b *batch.Batch) *batch.Batch {
	if t.part.Count <= 1 || b == nil {
		return b
	}
	pieces := b.Partitions(t.part.Count)
	for number, piece := range pieces {
		if piece != nil && number != t.part.Number {
			t.discarded(piece.Rows, ack.ErrStopped)
			piece.Acks.Resolve(nil)
		}
	}
	return pieces[t.part.Number]
}
