package intake

import (
	"crypto/tls"
	"net"
	"net/http"
	"time"

	"nervix/runtime/net/connlimit"
)

// idleGrace is how long a connection may be without a request before a new one can displace it.
const idleGrace = 500 * time.Millisecond

// bound returns a listener that holds a bounded number of connections.
func (s *Server) bound(listener net.Listener, name string) net.Listener {
	return connlimit.Listen(listener, connlimit.Config{
		Name: name, Metrics: s.options.Metrics, Slots: connlimit.NewSlots(s.options.Connections),
		Grace: idleGrace, WriteTimeout: s.options.BodyTimeout,
	})
}

// follow keeps a connection from being displaced while it has a request.
func (s *Server) follow(conn net.Conn, state http.ConnState) {
	if secure, is := conn.(*tls.Conn); is {
		conn = secure.NetConn()
	}
	switch place := conn.(*connlimit.Conn).Slot; state {
	case http.StateActive:
		place.Busy()
	case http.StateIdle:
		place.Idle()
	case http.StateNew, http.StateClosed, http.StateHijacked:
		s.track(state)
	}
}

// multiplexed bounds the time of an answer over HTTP/2. A client can withhold the window of a stream, so
// that no write to the connection ever waits.
type multiplexed struct {
	http.ResponseWriter
	timeout time.Duration
}

// WriteHeader implements http.ResponseWriter.
func (m multiplexed) WriteHeader(status int) {
	_ = http.NewResponseController(m.ResponseWriter).SetWriteDeadline(time.Now().Add(m.timeout)) // a stream has deadlines
	m.ResponseWriter.WriteHeader(status)
}

// Unwrap lets http.ResponseController reach the stream.
func (m multiplexed) Unwrap() http.ResponseWriter { return m.ResponseWriter }
