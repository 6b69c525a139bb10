package session

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/peer"

	"nervix/controlplane/session/frames"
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
	unwatch func() bool

	mu       sync.Mutex
	place    *connlimit.Slot
	sessions int
	closed   bool
}

// linkOf returns the connection of a stream.
func linkOf(ctx context.Context) *link {
	remote, _ := peer.FromContext(ctx)
	return remote.AuthInfo.(*link)
}

// AuthType implements credentials.AuthInfo, by which gRPC hands the link to its streams.
func (*link) AuthType() string { return "nervix" }

// Read implements net.Conn. It limits what an unauthenticated client sends, and so what the transport holds for it.
func (l *link) Read(to []byte) (int, error) {
	n, err := l.Conn.Read(to)
	if !l.trusted.Load() {
		if l.read += n; l.read > unauthenticatedBytes {
			l.Cut(metric.CauseTooLarge)
		}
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

// greeter makes links of accepted connections.
type greeter struct {
	credentials.TransportCredentials
	server *Server
}

// ServerHandshake implements credentials.TransportCredentials.
func (g greeter) ServerHandshake(accepted net.Conn) (net.Conn, credentials.AuthInfo, error) {
	conn := accepted.(*connlimit.Conn)
	l := &link{Conn: conn, server: g.server, origin: connlimit.Origin(conn.RemoteAddr()), place: conn.Slot}
	// An unauthenticated client does not delay the stop.
	l.unwatch = context.AfterFunc(g.server.stopping, func() {
		if !l.trusted.Load() {
			l.linger()
		}
	})
	if g.server.config.TLS == nil {
		return l, l, nil
	}
	secure := tls.Server(l, g.server.config.TLS)
	err := secure.Handshake()
	if err == nil {
		return secure, l, nil
	}
	if _, plain := errors.AsType[tls.RecordHeaderError](err); plain {
		_, _ = io.WriteString(l, frames.TLSAlert) // the client may be gone
	}
	// Closing with unread bytes resets the connection, and the client could miss the alert.
	l.linger()
	_, _ = io.Copy(io.Discard, l)
	l.Cut(metric.CauseHandshake)
	_ = l.Close() // it was cut
	return nil, nil, err
}
