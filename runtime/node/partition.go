package node

import (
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

// After a split, each new partition loads its share of the former one (dealer.go). Release 3 has given it the whole chain,
// so a load keeps only what belongs to its own keys.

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
	digestOf, own := dedup.Digests(saved), make([]int32, 0, saved.Rows())
	for row := range saved.Rows() {
		if digest := digestOf(row); digest != nil && part.Has(digest) {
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
		digest, own := resultDigests(origin, result), []int32{}
		for row := range result.Rows() {
			if part.Has(digest(row)) {
				own = append(own, int32(row))
			}
		}
		return own
	})
}

// resultDigests returns what gives the digest of each row of a saved result, in the branch in which that was made.
func resultDigests(origin string, result nodestate.Named) func(row int) []byte {
	fields := result.Schema.Fields()
	first, end := keySpan(fields)
	var names []string
	for _, field := range fields[first:end] {
		names = append(names, field.Name[len(keyPrefix):])
	}
	digest, keys := branch.Digests(origin, names, result.Columns[first:end]), result.Integers(3)
	return func(row int) []byte { return digest(int(keys[row])) }
}

// partOfResult returns some rows of a saved result, with their offsets and their keys alone.
func partOfResult(result nodestate.Named, rows []int32) nodestate.Named {
	first, end := keySpan(result.Schema.Fields())
	keys, cells := make([]int32, len(rows)), make([]int64, len(rows))
	for i, row := range rows {
		keys[i] = int32(result.Integers(3)[row])
	}
	distinct, places := distinctOf(keys, len(rows))
	for i, place := range places {
		cells[i] = int64(place)
	}
	columns := append(columnar.TakeAll(result.Columns[:3], rows), nodestate.IntegerColumns(1, cells)...)
	columns = append(columns, paddedKeys(columnar.TakeAll(result.Columns[first:end], distinct), len(rows))...)
	result.Columns = append(columns, columnar.TakeAll(result.Columns[end:], rows)...)
	return result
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
