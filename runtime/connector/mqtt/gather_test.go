package mqtt

import (
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// arriving is a socket whose reads bring so many bytes each.
type arriving struct {
	net.Conn
	sizes []int
}

func (a *arriving) Read(into []byte) (int, error) {
	count := min(a.sizes[0], len(into))
	a.sizes = a.sizes[1:]
	return count, nil
}

func TestOnlyASmallReadIsFollowedByAPause(t *testing.T) {
	for name, c := range map[string]struct {
		on           bool
		buffer, size int
		want         time.Duration
	}{
		"small":        {true, bufferBytes, 100, 2 * gatherPause},
		"large":        {true, bufferBytes, gatherBytes, 0},
		"more waits":   {true, 512, 1000, 0},
		"acknowledged": {false, bufferBytes, 100, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			socket, began := &gathering{Conn: &arriving{sizes: []int{c.size, c.size, c.size}}, on: c.on}, time.Now()
			for range 3 {
				_, err := socket.Read(make([]byte, c.buffer))
				require.NoError(t, err)
			}
			require.Equal(t, c.want, time.Since(began), name)
		})
	}
}
