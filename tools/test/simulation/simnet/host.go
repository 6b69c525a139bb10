package simnet

import (
	"context"
	"fmt"
	"net"
	"syscall"
	"time"
)

// Host is one machine of a network, as one process on it sees it.
type Host struct {
	network *Network
	name    string
	process *process
}

// process owns listeners and connections. The mutex of the network guards it.
type process struct{ killed bool }

// Host returns a new process on the host of a name, which resolves from now on.
func (n *Network) Host(name string) Host {
	return Host{network: n, process: new(process)}.As(name)
}

// As returns the same process under another name, as on a second interface. That name resolves from now on.
func (h Host) As(name string) Host {
	h.network.Resolvable(name, true)
	h.name = name
	return h
}

// Kill closes the listeners and connections of the process, as its system would. It makes no further connection.
func (h Host) Kill() {
	n := h.network
	n.mu.Lock()
	defer n.mu.Unlock()
	h.process.killed = true
	for _, l := range n.listeners {
		if l.owner == h.process {
			l.close()
		}
	}
	for _, r := range n.routes {
		for c := range r.open {
			if c.owner == h.process {
				c.hangUp()
			}
		}
	}
}

// backlog is the number of connections that wait for Accept before further ones are refused.
const backlog = 1024

// Listen returns a listener on a port of the host.
func (h Host) Listen(port string) (net.Listener, error) {
	n, at := h.network, address(net.JoinHostPort(h.name, port))
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.listeners[at] != nil {
		return nil, &net.OpError{Op: "listen", Net: at.Network(), Addr: at, Err: syscall.EADDRINUSE}
	}
	n.listeners[at] = &listener{network: n, owner: h.process, at: at, waiting: make(chan *conn, backlog)}
	return n.listeners[at], nil
}

// Dial returns a connection after one round trip. It stands in for net.Dialer.DialContext.
func (h Host) Dial(ctx context.Context, _, endpoint string) (net.Conn, error) {
	n := h.network
	r, from, err := h.resolve(endpoint)
	if err != nil {
		return nil, err
	}
	select {
	case <-time.After(2 * n.delay(string(from)+" "+endpoint)):
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	n.mu.Lock()
	healed := r.healed
	n.mu.Unlock()
	if healed != nil {
		select {
		case <-healed:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return h.connect(r, from, address(endpoint))
}

// Connect is Dial without any wait. gRPC may hold a mutex while it dials, and the time of a bubble then stands still.
func (h Host) Connect(_ context.Context, endpoint string) (net.Conn, error) {
	r, from, err := h.resolve(endpoint)
	if err != nil {
		return nil, err
	}
	return h.connect(r, from, address(endpoint))
}

// resolve returns the way to an endpoint, and the near address of a new connection on it.
func (h Host) resolve(endpoint string) (*route, address, error) {
	n := h.network
	host, _, err := net.SplitHostPort(endpoint)
	if err != nil {
		return nil, "", err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	r := n.route(h.name, host)
	r.dials[h.name]++
	if !n.resolves[host] {
		return nil, "", &net.DNSError{Err: "no such host", Name: host, IsNotFound: true}
	}
	return r, address(net.JoinHostPort(h.name, fmt.Sprint(r.dials[h.name]))), nil
}

func (h Host) connect(r *route, from, to address) (net.Conn, error) {
	n := h.network
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.listeners[to]
	if l == nil || h.process.killed || len(l.waiting) == backlog {
		return nil, &net.OpError{Op: "dial", Net: to.Network(), Addr: to, Err: syscall.ECONNREFUSED}
	}
	near, far := newConn(n, r, h.process, from), newConn(n, r, l.owner, to)
	near.other, far.other = far, near
	l.waiting <- far
	return near, nil
}

type address string

func (address) Network() string { return "tcp" }

func (a address) String() string { return string(a) }

type listener struct {
	network *Network
	owner   *process
	at      address
	waiting chan *conn
}

func (l *listener) Addr() net.Addr { return l.at }

func (l *listener) Accept() (net.Conn, error) {
	if c, open := <-l.waiting; open {
		return c, nil
	}
	return nil, net.ErrClosed
}

func (l *listener) Close() error {
	l.network.mu.Lock()
	defer l.network.mu.Unlock()
	if l.network.listeners[l.at] != l {
		return net.ErrClosed
	}
	l.close()
	return nil
}

func (l *listener) close() {
	delete(l.network.listeners, l.at)
	close(l.waiting)
	for c := range l.waiting {
		c.hangUp()
	}
}
