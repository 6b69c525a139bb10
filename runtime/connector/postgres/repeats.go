package postgres

import (
	"math/bits"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/zeebo/xxh3"

	"nervix/runtime/connector/table"
)

// repeats cuts a chunk into runs of rows with distinct keys. It compares hashes of texts: a collision only ends a run
// early. Keys that are equal in the database alone, such as 1.0 and 1.00, make it refuse the chunk, which is then halved.
type repeats struct {
	keyed  bool
	hashes []uint64 // of each row of the chunk
	// slots is an open hash table of rows, counted from 1. A row of an earlier run is a free slot.
	slots []int32
	text  []byte
}

func (r *repeats) reset(values []arrow.Array, columns []column, keys []int, rows []int32) {
	r.hashes = slices.Grow(r.hashes[:0], len(rows))[:len(rows)]
	if r.keyed = len(keys) > 0; !r.keyed {
		return
	}
	size := 2 << bits.Len(uint(len(rows)))
	r.slots = slices.Grow(r.slots[:0], size)[:size]
	clear(r.slots)
	clear(r.hashes)
	for _, key := range keys {
		nulls := table.NullsOf(values[key])
		for i, row := range rows {
			if r.text = r.text[:0]; !nulls.Has(row) {
				r.text = table.AppendText(r.text, values[key], int(row), columns[key].form)
			}
			r.hashes[i] = xxh3.HashSeed(r.text, r.hashes[i])
		}
	}
}

// next returns the end of the run that begins at first.
func (r *repeats) next(first int) int {
	mask := uint64(len(r.slots) - 1)
	for i := first; r.keyed && i < len(r.hashes); i++ {
		at := r.hashes[i] & mask
		for ; int(r.slots[at]) > first; at = (at + 1) & mask {
			if r.hashes[r.slots[at]-1] == r.hashes[i] {
				return i
			}
		}
		r.slots[at] = int32(i + 1)
	}
	return len(r.hashes)
}
