package codec

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/budget"
)

const (
	// PartBytes is the size at which a batch that is made from little is cut, so that it can leave before more is made.
	PartBytes = 16 << 20
	// maximumNulls bounds the elements below the null ARRAYs of a batch that is not cut, or of one row.
	maximumNulls = 256 << 20
	// ordinaryNulls is the size of such elements in a row that needs no attention.
	ordinaryNulls = 128
)

// Swelling describes a batch whose rows may be far larger than their payloads: a program makes them, a payload
// has many, or they have null ARRAYs, which take as much memory as others.
type Swelling struct {
	// Possible tells that the codec can make such rows.
	Possible bool
	// Bytes is the size of those values in the batch so far.
	Bytes int
	// NullRow is their size in a row of nulls.
	NullRow int
	// Work is that of the program. When it ends, a record fails with failure.ExecutionStopped through no fault of its own.
	Work budget.Work
}

// Swelling returns that of the batch under construction. It stays the same for the life of c.
func (c *Columns) Swelling() *Swelling { return &c.swelling }

// PartEncoder is an Encoder whose records a program makes.
type PartEncoder interface {
	// EncodePart is Encode for the first rows: it ends with the record that reaches PartBytes, or before the one during
	// which the work ends.
	EncodePart(work *budget.Work, columns []arrow.Array, rows int) (buffer []byte, ends []int32, errors []RowError)
}
