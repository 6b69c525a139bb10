package node

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/ack"
)

// The TTL first refuses further pins and then marks the branch as evicted. A row may come in between.
func TestRowOfAnExpiringBranchStaysWithItsSource(t *testing.T) {
	d := drive(t, &revision.Processor{Inputs: []revision.Input{{}}, Operation: &revision.Reorderer{}})
	b, root := d.batch(order{"a", 1}, order{"b", 2})
	b.Keys.Table[0].Unpin() // a count below zero refuses pins
	d.task.take(t.Context(), 0, b)
	require.ErrorIs(t, root.Err(0), ack.ErrEvicted)
	require.NoError(t, root.Err(1))
}
