package dedup

import (
	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/runtime/columnar"
	"nervix/runtime/partition"
	"nervix/runtime/store/nodestate"
)

// Digests returns what gives the digest of the branch of a saved key; nil for any other table. The key of a branched row
// begins with a mark and that digest, and any other has none.
func Digests(saved nodestate.Table) func(row int) []byte {
	if len(saved.Columns) != savedKeys.NumFields() || !arrow.TypeEqual(saved.Columns[1].DataType(), savedKeys.Field(1).Type) {
		return nil
	}
	keys := saved.Columns[1].(*array.List)
	text := keys.ListValues().(*array.Uint8).Uint8Values()
	return func(row int) []byte {
		if start, end := keys.ValueOffsets(row); end-start > 16 {
			return text[start+1 : end]
		}
		return nil
	}
}

// OwnKeys returns the saved keys of a deduplicator that lie in a partition.
func OwnKeys(saved nodestate.Table, part partition.Part) nodestate.Table {
	if part == partition.Whole || saved.Rows() == 0 {
		return saved
	}
	digestOf, own := Digests(saved), make([]int32, 0, saved.Rows())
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
