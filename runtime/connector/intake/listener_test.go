package intake

import (
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

func TestNewConnectionDisplacesTheIdlest(t *testing.T) {
	s, g := serve(t, Options{Connections: 3, HeaderTimeout: time.Hour}), &graph{block: make(chan struct{}), entered: make(chan struct{}, 1)}
	s.bind(g, revision.Quiesce{})
	busy := make(chan int, 1)
	go func() { busy <- s.post("", "x") }()
	<-g.entered
	dial := func() net.Conn {
		conn, err := net.Dial("tcp", strings.TrimPrefix(s.url, "http://"))
		require.NoError(t, err)
		require.NoError(t, conn.SetDeadline(time.Now().Add(patience)))
		t.Cleanup(func() { require.NoError(t, conn.Close()) })
		return conn
	}
	idlest, idle, fresh := dial(), dial(), dial()
	for _, served := range []net.Conn{fresh, idle} {
		_, err := io.WriteString(served, "GET / HTTP/1.0\r\n\r\n")
		require.NoError(t, err)
		answer, err := io.ReadAll(served)
		require.NoError(t, err)
		require.Contains(t, string(answer), "404 Not Found")
	}
	_, err := idlest.Read(make([]byte, 1))
	require.ErrorIs(t, err, io.EOF)
	close(g.block)
	require.Equal(t, 202, <-busy, "the oldest connection had a request")
}
