package simulation

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"sync"
	"syscall"
	"time"
)

// Conditions describe every link of a network.
type Conditions struct {
	// Latency is the least time one way. Up to Jitter is added.
	Latency, Jitter time.Duration
	// Loss is the share of writes, from 0 to 1, that take Stall longer.
	Loss  float64
	Stall time.Duration
}

// Network connects hosts. It starts no goroutine.
type Network struct {
	seed       uint64
	conditions Conditions

	mu        sync.Mutex // guards the routes and connections too
	resolves  map[string]bool
	listeners map[address]*listener
	routes    map[[2]string]*route
}

// route is the way between two hosts.
type route struct {
	healed chan struct{} // nil unless the route is cut
	dials  map[string]int
	open   map[*conn]struct{}
}

// NewNetwork returns a network without hosts.
func NewNetwork(seed uint64, conditions Conditions) *Network {
	return &Network{
		seed: seed, conditions: conditions,
		resolves: map[string]bool{}, listeners: map[address]*listener{}, routes: map[[2]string]*route{},
	}
}

// Entropy returns random bytes that depend only on the seed and the name.
func (n *Network) Entropy(name string) io.Reader { return rand.NewChaCha8(n.hash(name, 0)) }

func (n *Network) hash(name string, instant int64) [32]byte {
	return sha256.Sum256(fmt.Appendf(nil, "%d %s %d", n.seed, name, instant))
}

// delay returns how long the bytes take that a sender writes now.
func (n *Network) delay(sender string) time.Duration {
	sum, c := n.hash(sender, time.Now().UnixNano()), n.conditions
	delay := c.Latency + time.Duration(binary.BigEndian.Uint64(sum[:])%uint64(c.Jitter+1))
	if float64(binary.BigEndian.Uint32(sum[8:]))/(1<<32) < c.Loss {
		delay += c.Stall
	}
	return delay
}

func (n *Network) route(a, b string) *route {
	key := [2]string{min(a, b), max(a, b)}
	if n.routes[key] == nil {
		n.routes[key] = &route{dials: map[string]int{}, open: map[*conn]struct{}{}}
	}
	return n.routes[key]
}

// Cut holds back everything between two hosts, without telling either.
func (n *Network) Cut(a, b string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if r := n.route(a, b); r.healed == nil {
		r.healed = make(chan struct{})
	}
}

// Heal ends a cut.
func (n *Network) Heal(a, b string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if r := n.route(a, b); r.healed != nil {
		close(r.healed)
		r.healed = nil
	}
}

// Reset fails the connections between two hosts and drops their bytes in flight.
func (n *Network) Reset(a, b string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for c := range n.route(a, b).open {
		c.end(syscall.ECONNRESET)
	}
}

// Resolvable decides whether the name of a host resolves.
func (n *Network) Resolvable(host string, resolves bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.resolves[host] = resolves
}

// Host is one machine of a network.
type Host struct {
	network *Network
	name    string
}

// Host returns the host of a name, which resolves from now on.
func (n *Network) Host(name string) Host {
	n.Resolvable(name, true)
	return Host{n, name}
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
	n.listeners[at] = &listener{network: n, at: at, waiting: make(chan *conn, backlog)}
	return n.listeners[at], nil
}

// Dial returns a connection after one round trip. It stands in for net.Dialer.DialContext.
func (h Host) Dial(ctx context.Context, _, endpoint string) (net.Conn, error) {
	n := h.network
	host, _, err := net.SplitHostPort(endpoint)
	if err != nil {
		return nil, err
	}
	n.mu.Lock()
	resolves, r := n.resolves[host], n.route(h.name, host)
	r.dials[h.name]++
	from := address(net.JoinHostPort(h.name, fmt.Sprint(r.dials[h.name])))
	n.mu.Unlock()
	if !resolves {
		return nil, &net.DNSError{Err: "no such host", Name: host, IsNotFound: true}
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
	return n.connect(r, from, address(endpoint))
}

func (n *Network) connect(r *route, from, to address) (net.Conn, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.listeners[to]
	if l == nil || len(l.waiting) == backlog {
		return nil, &net.OpError{Op: "dial", Net: to.Network(), Addr: to, Err: syscall.ECONNREFUSED}
	}
	near, far := newConn(n, r, from), newConn(n, r, to)
	near.other, far.other = far, near
	l.waiting <- far
	return near, nil
}

type address string

func (address) Network() string  { return "tcp" }
func (a address) String() string { return string(a) }

type listener struct {
	network *Network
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
	delete(l.network.listeners, l.at)
	close(l.waiting)
	for c := range l.waiting {
		c.hangUp()
	}
	return nil
}
