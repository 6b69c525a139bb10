package tabletest

import (
	"net"
	"sync"
	"sync/atomic"

	"nervix/runtime/connector/servertest"
)

// Gate passes connections to a server, so that tests which share it can each lose it.
type Gate struct {
	Address string
	// Muted makes the gate swallow what both sides send.
	Muted atomic.Bool

	mu      sync.Mutex
	stopped bool
	conns   []net.Conn
}

// NewGate opens a gate that lasts as long as the test.
func NewGate(t servertest.T, server string) *Gate {
	g := &Gate{}
	g.Address, _ = servertest.Address(t)
	listener, err := net.Listen("tcp", g.Address)
	Check(t, err)
	var running sync.WaitGroup
	running.Go(func() {
		for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
			if behind := g.admit(client, server); behind != nil {
				running.Go(func() { g.pass(client, behind) })
				running.Go(func() { g.pass(behind, client) })
			}
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		g.Stop()
		running.Wait()
	})
	return g
}

// admit connects to the server, or hangs up and returns nil.
func (g *Gate) admit(client net.Conn, server string) net.Conn {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.stopped {
		if behind, err := net.Dial("tcp", server); err == nil {
			g.conns = append(g.conns, client, behind)
			return behind
		}
	}
	_ = client.Close()
	return nil
}

func (g *Gate) pass(from, to net.Conn) {
	defer to.Close()
	buffer := make([]byte, 32<<10)
	for n, err := from.Read(buffer); err == nil; n, err = from.Read(buffer) {
		if !g.Muted.Load() {
			_, _ = to.Write(buffer[:n]) // the other direction notices the end
		}
	}
}

// Stop cuts all connections, and hangs up on new ones.
func (g *Gate) Stop() {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, conn := range g.conns {
		_ = conn.Close()
	}
	g.stopped, g.conns = true, nil
}

// Start admits connections again.
func (g *Gate) Start() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.stopped = false
}
