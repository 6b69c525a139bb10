package clientsuite

import (
	"io"
	"net"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// proxies stand before the listeners of the nodes, which advertise them. So a driver passes one wherever it is sent.
type proxies struct {
	// front has the proxy of each listener, and back the listener of each proxy.
	front, back map[string]string
	open        sync.Map // of net.Conn
}

func (p *proxies) add(t *testing.T, target string) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	p.front[target], p.back[listener.Addr().String()] = listener.Addr().String(), target
	go func() {
		for {
			near, err := listener.Accept()
			if err != nil {
				return
			}
			go p.pass(near, target)
		}
	}()
	return p.front[target]
}

func (p *proxies) pass(near net.Conn, target string) {
	p.open.Store(near, nil)
	defer p.open.Delete(near)
	defer near.Close()
	far, err := net.Dial("tcp", target)
	if err != nil {
		return
	}
	go func() {
		defer far.Close()
		_, _ = io.Copy(far, near)
	}()
	_, _ = io.Copy(near, far)
}

// cut spares the connections that replace the broken ones.
func (p *proxies) cut() {
	var present []net.Conn
	for near := range p.open.Range {
		present = append(present, near.(net.Conn))
	}
	for _, near := range present {
		_ = near.Close()
	}
}
