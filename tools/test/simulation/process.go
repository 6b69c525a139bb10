package simulation

import (
	"cmp"
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/server"
	"nervix/runtime/connector"
	"nervix/runtime/connector/application"
	"nervix/runtime/connector/intake"
	"nervix/tools/test/simulation/simnet"
)

// Process is one run of a server. Its goroutines outlive a kill for a moment, but they reach no other process, and neither
// the disk nor the log of the node. A double must ask Ended before it takes anything from them.
type Process struct {
	// Parts are set when Start returns.
	server.Parts
	Node *Node

	server  *server.Server
	sockets simnet.Host
	disk    *vfs.MemFS
	stop    context.CancelFunc
	ending  sync.Once
	// awaited is set once the test has ended the process or waits for its end. Any other end fails the test.
	awaited atomic.Bool
	// ready, ended and returned are closed when the domains are up, when the process is gone, and when Run has returned err.
	ready, ended, returned chan struct{}
	err                    error
}

// Start opens a server and runs it, without waiting until it is ready.
func (n *Node) Start() *Process {
	c := n.cluster
	require.False(c.t, n.Running(), "%s runs already", n.Name)
	time.Sleep(1009 * time.Nanosecond) // No two processes tick together or share an incarnation.
	p := &Process{
		Node: n, sockets: c.Host(cmp.Or(n.Host, loopback)), disk: n.disk.Load(),
		ready: make(chan struct{}), ended: make(chan struct{}), returned: make(chan struct{}),
	}
	config := p.configure()
	if c.config.Server != nil {
		c.config.Server(p, &config)
	}
	var err error
	p.server, err = server.Open(c.t.Context(), config)
	require.NoError(c.t, err)
	ctx, stop := context.WithCancel(context.Background())
	p.Parts, p.stop = p.server.Parts(), stop
	n.process.Store(p)
	c.processes = append(c.processes, p)
	c.running.Go(func() {
		defer stop()
		p.err = p.server.Run(ctx, func(server.Addresses) { close(p.ready) })
		p.end()
		close(p.returned)
	})
	return p
}

func (p *Process) configure() server.Config {
	n := p.Node
	if n.Host != "" {
		n.Certify()
		n.Settings.InterconnectListen = n.Identity().Endpoint
	}
	settings := *n.Settings
	return server.Config{
		Settings: &settings, Version: "simulated", Logger: n.cluster.log.logger(n.Name, p.Ended),
		Listen: p.listen, Dial: p.sockets.Dial, FS: p.disk,
		Connectors: func(table *intake.Table, _ *application.Table) connector.Registry {
			return connector.Registry{intake.Name: intake.System(table)}
		},
		Fatal: func(err error) {
			if !p.Ended() {
				n.cluster.t.Errorf("%s would exit: %v", n.Name, err)
			}
		},
	}
}

func (p *Process) listen(_, address string) (net.Listener, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	return p.sockets.As(host).Listen(port)
}

// Kill is PowerOff for a disk that keeps only what was synced.
func (p *Process) Kill() { p.PowerOff(vfs.CrashCloneCfg{}) }

// PowerOff ends the process without any warning. The disk loses writes even if the process has exited, unless a later one
// has it. PowerOff does not wait, so a hook may call it.
func (p *Process) PowerOff(crash vfs.CrashCloneCfg) {
	p.awaited.Store(true)
	// The sockets go first, so that nobody hears of a write that the copy of the disk lacks.
	p.end()
	if p.Node.Process() == p && p.Node.disk.Load() == p.disk {
		p.Node.disk.CompareAndSwap(p.disk, p.disk.CrashClone(crash))
	}
	p.server.Abandon()
}

func (p *Process) end() {
	p.ending.Do(func() {
		p.sockets.Kill()
		close(p.ended)
	})
}

// Stop begins an orderly shutdown, and waits for its end.
func (p *Process) Stop() error {
	p.stop()
	return p.Wait()
}

// Wait returns what the server has ended with, once all its parts are closed.
func (p *Process) Wait() error {
	p.awaited.Store(true)
	<-p.returned
	return p.err
}

// Ready returns a channel that is closed when every domain is up or has failed.
func (p *Process) Ready() <-chan struct{} { return p.ready }

// Done returns a channel that is closed when the process was killed or has exited.
func (p *Process) Done() <-chan struct{} { return p.ended }

// Ended reports whether Done is closed.
func (p *Process) Ended() bool {
	select {
	case <-p.ended:
		return true
	default:
		return false
	}
}
