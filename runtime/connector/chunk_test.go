package connector

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAChunkFollowsWhatTheDestinationTakes(t *testing.T) {
	var c Chunk
	send := func(limit, requests int) (taken, failed int) {
		for range requests {
			if size := c.Of(1000); size > limit {
				c.Failed(size)
				failed++
			} else {
				c.Succeeded(size)
				taken += size
			}
		}
		return taken, failed
	}
	taken, failed := send(100, 174)
	require.Equal(t, 62*160, taken)
	require.Equal(t, 4+10, failed, "four to find the size, and one in 17 to see whether it still holds")
	send(0, 20)
	require.Equal(t, 1, c.Of(1000))
	send(1000, 10*growthAfter)
	require.Equal(t, 1000, c.Of(1000))
}
