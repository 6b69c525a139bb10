package postgres

import (
	"context"
	"crypto/tls"
	"net"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
)

// The server writes each message alone. A reader that has got less than shortRead lets them gather for readPause.
const (
	shortRead = 16 << 10
	readPause = time.Millisecond
)

// gathering is the socket of a stream. It lies below TLS, which gives one message for each read however many have come.
type gathering struct {
	net.Conn
	buffer, unread []byte
	paused         time.Time
	// patient tells that the reader has time for a pause.
	patient bool
}

func dialGathering(dial pgconn.DialFunc) pgconn.DialFunc {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dial(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return &gathering{Conn: conn, buffer: make([]byte, streamBytes)}, nil
	}
}

// socketOf returns what dialGathering has made for a connection.
func socketOf(conn net.Conn) *gathering {
	if secure, is := conn.(*tls.Conn); is {
		conn = secure.NetConn()
	}
	return conn.(*gathering)
}

func (g *gathering) Read(to []byte) (int, error) {
	if len(g.unread) == 0 {
		if g.patient {
			time.Sleep(time.Until(g.paused))
		}
		n, err := g.Conn.Read(g.buffer)
		if n == 0 {
			return 0, err
		}
		g.unread = g.buffer[:n]
		if n < shortRead {
			g.paused = time.Now().Add(readPause)
		}
	}
	n := copy(to, g.unread)
	g.unread = g.unread[n:]
	return n, nil
}
