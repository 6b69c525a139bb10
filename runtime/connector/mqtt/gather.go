package mqtt

import (
	"net"
	"time"
)

const (
	// gatherPause is short beside the wait of a group without acknowledgement, which the messages have before them.
	gatherPause = time.Millisecond
	// gatherBytes is a read that was worth its cost.
	gatherBytes = 16 << 10
)

// gathering is a socket that can let small messages collect between its reads. A broker writes each message on its own,
// and waking a goroutine for one costs several times as much as all other work on it.
type gathering struct {
	net.Conn
	// on must not be set where the broker waits for acknowledgements: the pauses would bound its rate.
	on   bool
	next time.Time
}

// Read pauses after one that has emptied the socket and brought little. A message after a silence is not delayed.
func (g *gathering) Read(into []byte) (int, error) {
	if !g.on {
		return g.Conn.Read(into)
	}
	time.Sleep(time.Until(g.next))
	count, err := g.Conn.Read(into)
	if count < min(len(into), gatherBytes) {
		g.next = time.Now().Add(gatherPause)
	}
	return count, err
}
