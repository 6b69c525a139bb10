package node

import (
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/store/nodestate"
)

// After a split, each new partition loads its share of the former one (package dealer). Release 3 has given it the whole chain,
// so a load keeps only what belongs to its own keys.

// partitionsTable tells of how many partitions the writer of a chain was one. A chain of an undivided step has none.
const partitionsTable = "partitions"

var savedPartitions = nodestate.IntegerSchema("count")

func (t *Task) capturePartitions(changes *nodestate.Changes) {
	if t.part.Count > 1 {
		changes.AddIntegers(partitionsTable, savedPartitions, []int64{int64(t.part.Count)})
	}
}

// branchOf returns the name of the branch of a node; empty for none.
func branchOf(in *revision.ExecutionRevision, planned *revision.Node) string {
	if !planned.Branch.Branched {
		return ""
	}
	return in.Branches[planned.Branch.Branch].Name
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
			t.host.Discarded(piece.Rows, ack.ErrStopped)
			piece.Acks.Resolve(nil)
		}
	}
	return pieces[t.part.Number]
}
