package connector

import (
	"sync"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/google/uuid"
)

// Part is a run of rows for a sink with COMMIT EACH. The messages of one Publish are the parts of one commit, and all have
// the same outcome, which is never a RecordError. A commit that fails is published again with the same parts.
type Part struct {
	// Commit identifies the commit. It stays the same in each repetition, even if the sink was opened anew, and grows from commit to commit.
	Commit uuid.UUID
	Rows   int
	// Columns hold the values of SinkConfig.Columns. With a codec, record i is Text[Ends[i-1]:Ends[i]] instead.
	Columns []arrow.Array
	Text    []byte
	Ends    []int32
	// Partitions hold the values of PARTITION BY.
	Partitions []*array.String
	// Left has the rows that must not be written, each with its failure. A row is never removed from Left, because an attempt
	// without the row may have succeeded unnoticed.
	Left map[int32]error
	// Sent is where the sink notes the files that its attempts may have stored. The notes outlive a reopening of the sink.
	Sent *sync.Map
}

// Leave excludes a row from the commit. A sink calls it for a row that it can never write. The first failure of a row counts.
func (p *Part) Leave(row int32, why error) {
	if p.Left == nil {
		p.Left = map[int32]error{}
	}
	if p.Left[row] == nil {
		p.Left[row] = why
	}
}

// Record returns the encoded record of a row.
func (p *Part) Record(row int32) []byte {
	if row == 0 {
		return p.Text[:p.Ends[0]]
	}
	return p.Text[p.Ends[row-1]:p.Ends[row]]
}
