package servertest

import (
	"context"
	"net"
	"sync"
)

// Proxy stands before a server that takes long to start. One test can lose it, while others go on using the server.
type Proxy struct {
	Address string

	t      T
	target string
	stop   func()
	frozen sync.RWMutex
}

// NewProxy starts one, until the test ends.
func NewProxy(t T, target string) *Proxy {
	p := &Proxy{t: t, target: target}
	p.Address, _ = Address(t)
	p.Start()
	t.Cleanup(p.Stop)
	return p
}

// Start listens again.
func (p *Proxy) Start() {
	listener, err := net.Listen("tcp", p.Address)
	if err != nil {
		p.t.Fatalf("the proxy cannot listen: %v", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() {
		for near, err := listener.Accept(); err == nil; near, err = listener.Accept() {
			far, err := net.Dial("tcp", p.target)
			if err != nil {
				_ = near.Close()
				continue
			}
			running.Go(func() { p.pass(ctx, near, far) })
			running.Go(func() { p.pass(ctx, far, near) })
		}
	})
	p.stop = func() {
		_ = listener.Close() // also twice
		cancel()
		running.Wait()
	}
}

// Stop cuts all connections, and refuses new ones.
func (p *Proxy) Stop() { p.stop() }

// Freeze passes nothing on until thaw is called, which must be before Stop.
func (p *Proxy) Freeze() (thaw func()) {
	p.frozen.Lock()
	return sync.OnceFunc(p.frozen.Unlock)
}

func (p *Proxy) pass(ctx context.Context, from, to net.Conn) {
	defer to.Close()
	defer context.AfterFunc(ctx, func() { _ = from.Close() })()
	for piece, err := make([]byte, 32<<10), error(nil); err == nil; {
		var n int
		if n, err = from.Read(piece); n > 0 {
			p.frozen.RLock()
			_, err = to.Write(piece[:n])
			p.frozen.RUnlock()
		}
	}
}
