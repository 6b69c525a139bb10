package postgres

import (
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// byRecord reads as TLS does.
type byRecord struct{ net.Conn }

func (r byRecord) Read(to []byte) (int, error) { return r.Conn.Read(to[:min(len(to), 100)]) }

func TestAStreamTakesAllThatHasComeThroughTLS(t *testing.T) {
	near, far := net.Pipe()
	defer near.Close()
	go func() {
		_, _ = far.Write(make([]byte, 50_000)) // the length below tells of a failure
		far.Close()
	}()
	socket := &gathering{Conn: near, buffer: make([]byte, streamBytes)}
	s := &stream{conn: byRecord{socket}, socket: socket}
	require.NoError(t, s.fill(t.Context(), time.Now().Add(time.Hour)))
	require.Len(t, s.unread, 50_000)
	require.Zero(t, socket.paused)
}
