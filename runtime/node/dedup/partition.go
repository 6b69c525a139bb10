package dedup

import (
	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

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
