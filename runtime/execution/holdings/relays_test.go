package holdings

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

// The number is part of the header of a place, which earlier releases have written.
func TestGenerationKeepsItsStoredForm(t *testing.T) {
	desired := &revision.ExecutionRevision{StartVersion: 7, Nodes: []revision.Node{{Identity: revision.Identity{Kind: revision.NodeKindRelay, Name: "moved"}}}}
	desired.Nodes[0].Placement.Failovers = 3
	require.Equal(t, uint64(0x300_0000_0007), generationOf(desired, "moved").stored())
	require.Equal(t, uint64(7), generationOf(desired, "other").stored())
}
