package session

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/metric"
	"nervix/runtime/net/connlimit"
)

// link is one connection. It holds a slot for unauthenticated connections while it carries no session.
type link struct {
	*connlimit.Conn
	server *Server
	origin netip.Addr
	// trusted tells that it has carried a session. Until then read counts its bytes.
	trusted atomic.Bool
	read    int
	// ahead is the buffer of a trusted connection that has sent a large frame; nil before.
	ahead   *bufio.Reader
	unwatch func() bool

	mu       sync.Mutex
	place    *connlimit.Slot
	sessions int
	closed   bool
}

// Read implements net.Conn. It limits what an unauthenticated client sends, and so what the transport holds for it.
func (l *link) Read(to []byte) (int, error) {
	if l.ahead != nil {
		return l.ahead.Read(to)
	}
	n, err := l.Conn.Read(to)
	if !l.trusted.Load() {
		if l.read += n; l.read > unauthenticatedBytes {
			l.Cut(metric.CauseTooLarge)
		}
	} else if n > streamWindow/8 {
		l.ahead = bufio.NewReaderSize(l.Conn, streamWindow) // saves two system calls for each 16 KiB of HTTP/2
	}
	return n, err
}

// Close implements net.Conn.
func (l *link) Close() error {
	l.unwatch()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.closed = true
	l.place.Leave()
	return l.Conn.Close()
}

// busy keeps the connection from being displaced until the result is called.
func (l *link) busy() (idle func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.place.Busy()
	return l.place.Idle
}

// carry counts a session until the result is called.
func (l *link) carry() (drop func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.trusted.Store(true)
	l.sessions++
	l.place.Leave()
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.sessions--; l.sessions == 0 && !l.closed {
			l.place = l.server.unauthenticated.Seize(l.origin, l.Displace)
		}
	}
}

// linger lets reads go on just long enough for the last words to arrive.
func (l *link) linger() {
	_ = l.SetReadDeadline(time.Now().Add(l.server.config.Farewell)) // it may be closed already
}

// newLink takes over a connection that Server.limit has accepted.
func (s *Server) newLink(accepted net.Conn) *link {
	conn := accepted.(*connlimit.Conn)
	l := &link{Conn: conn, server: s, origin: connlimit.Origin(conn.RemoteAddr()), place: conn.Slot}
	// An unauthenticated client does not delay the stop.
	l.unwatch = context.AfterFunc(s.stopping, func() {
		if !l.trusted.Load() {
			l.linger()
		}
	})
	return l
}

// limit gives each connection of a listener a place among those without a session. All listeners share these.
func (s *Server) limit(listener net.Listener) net.Listener {
	return connlimit.Listen(listener, connlimit.Config{
		Name: metric.ListenerSessions, Metrics: s.config.Metrics, Slots: s.unauthenticated,
		Grace: loginGrace, WriteTimeout: s.config.KeepaliveInterval + s.config.KeepaliveTimeout,
	})
}

// handshake completes TLS over the link, or else closes it. A client that speaks plain text gets the answer.
func (l *link) handshake(secure *tls.Conn, answer string) error {
	err := secure.Handshake()
	if err == nil {
		return nil
	}
	if _, plain := errors.AsType[tls.RecordHeaderError](err); plain {
		_, _ = io.WriteString(l, answer) // the client may be gone
	}
	// Closing with unread bytes resets the connection, and the client could miss the alert.
	l.linger()
	_, _ = io.Copy(io.Discard, l)
	l.Cut(metric.CauseHandshake)
	_ = l.Close() // it was cut
	return err
}
