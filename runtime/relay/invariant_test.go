package relay

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/batch"
)

func TestBrokenInvariantsPanic(t *testing.T) {
	require.PanicsWithValue(t, "broken invariant: a publisher leaves a gate once", new(Gate).Leave)
	inbox := NewInbox(func() int { return 1 }, nil)
	require.PanicsWithValue(t, "broken invariant: an inbox releases only what it holds", func() { inbox.Release(batch.Keys{}) })
	queued := &batch.Batch{Size: 10}
	require.True(t, inbox.Offer(queued))
	queued.Size++
	require.PanicsWithValue(t, "broken invariant: "+emptyInbox, func() { inbox.Take() })
}
