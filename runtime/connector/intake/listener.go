package intake

import (
	"container/list"
	"crypto/tls"
	"net"
	"net/http"
	"sync"
	"time"
)

// idleGrace is how long a connection may be without a request before a new one can displace it. It lets a
// client that has just connected send its request.
const idleGrace = 500 * time.Millisecond

// boundedListener holds a bounded number of connections. At the bound a new connection displaces the one
// that has been without a request for the longest time, and waits while there is none.
type boundedListener struct {
	net.Listener
	limit  int
	freed  chan struct{} // wakes Accept when a connection has ended
	closed chan struct{}
	once   sync.Once

	mu    sync.Mutex
	open  map[net.Conn]*list.Element
	order list.List // of *connection, by idleSince
}

type connection struct {
	net.Conn
	busy      bool
	idleSince time.Time
}

func newBoundedListener(inner net.Listener, limit int) *boundedListener {
	return &boundedListener{
		Listener: inner, limit: limit, freed: make(chan struct{}, 1), closed: make(chan struct{}), open: map[net.Conn]*list.Element{},
	}
}

// Accept implements net.Listener.
func (l *boundedListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	for wait := l.seat(conn); wait > 0; wait = l.seat(conn) {
		select {
		case <-time.After(wait):
		case <-l.freed:
		case <-l.closed:
			_ = conn.Close() // it was never served
			return nil, net.ErrClosed
		}
	}
	return conn, nil
}

// seat counts a connection as open, or returns how long to wait for the next try.
func (l *boundedListener) seat(conn net.Conn) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.open) >= l.limit {
		idlest := l.idlest()
		if idlest == nil {
			return idleGrace
		}
		if wait := idleGrace - time.Since(idlest.idleSince); wait > 0 {
			return wait
		}
		l.forget(idlest.Conn)
		_ = idlest.Close() // its client may have closed it too
	}
	l.open[conn] = l.order.PushBack(&connection{Conn: conn, idleSince: time.Now()})
	return 0
}

func (l *boundedListener) idlest() *connection {
	for element := l.order.Front(); element != nil; element = element.Next() {
		if c := element.Value.(*connection); !c.busy {
			return c
		}
	}
	return nil
}

func (l *boundedListener) forget(conn net.Conn) {
	l.order.Remove(l.open[conn])
	delete(l.open, conn)
}

// track follows the states that the HTTP server reports.
func (l *boundedListener) track(conn net.Conn, state http.ConnState) {
	if secure, is := conn.(*tls.Conn); is {
		conn = secure.NetConn()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	element := l.open[conn]
	if element == nil {
		return
	}
	switch c := element.Value.(*connection); state {
	case http.StateNew:
	case http.StateActive:
		c.busy = true
	case http.StateIdle:
		c.busy, c.idleSince = false, time.Now()
		l.order.MoveToBack(element)
	case http.StateClosed, http.StateHijacked:
		l.forget(conn)
		select {
		case l.freed <- struct{}{}:
		default:
		}
	}
}

// Close implements net.Listener.
func (l *boundedListener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return l.Listener.Close()
}
