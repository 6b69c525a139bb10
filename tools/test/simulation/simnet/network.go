package simnet

import (
	"crypto/sha256"
	"encoding/binary"
	"io"
	"math/rand/v2"
	"strconv"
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
	// Every write comes here, and package fmt would take longer than the hash.
	text := strconv.AppendUint(make([]byte, 0, 96), n.seed, 10)
	text = append(append(append(text, ' '), name...), ' ')
	return sha256.Sum256(strconv.AppendInt(text, instant, 10))
}

// delay returns how long the bytes take that a sender writes now.
func (n *Network) delay(sender string) time.Duration {
	c := n.conditions
	if c.Jitter == 0 && c.Loss == 0 {
		return c.Latency
	}
	sum := n.hash(sender, time.Now().UnixNano())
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
