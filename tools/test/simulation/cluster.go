package simulation

import (
	"context"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"

	"nervix/controlplane/server"
	"nervix/generated/setting"
	"nervix/tools/test/simulation/simnet"
)

// loopback is the host of all clients, and of the listeners for them. A superuser needs no password there.
const loopback = "127.0.0.1"

// Config describes a cluster.
type Config struct {
	// Seed and Conditions are those of the network.
	Seed       uint64
	Conditions simnet.Conditions
	// Settings changes those of each new node. It may be nil.
	Settings func(*setting.Server)
	// Server gives a process its hooks and connectors before it opens. Without it there are only endpoints.
	Server func(*Process, *server.Config)
}

// Cluster is a network with nodes. One goroutine at a time may add and start them.
type Cluster struct {
	*simnet.Network
	Authority *simnet.Authority
	Nodes     []*Node

	t       *testing.T
	config  Config
	clients simnet.Host
	// folder has what the servers keep on the real disk, which is the content of resources.
	folder    string
	log       transcript
	processes []*Process
	running   sync.WaitGroup
}

// Run gives a test a bubble and a cluster without nodes. No other bubble of the process may run meanwhile.
func Run(t *testing.T, config Config, test func(*testing.T, *Cluster)) {
	synctest.Test(t, func(t *testing.T) { test(t, New(t, config)) })
}

// New is Run for a test that is in a bubble already. The processes end with the test, and a failed one shows their log.
func New(t *testing.T, config Config) *Cluster {
	// Package uuid never goes back behind the time of an earlier bubble, and a server refuses references from the future.
	time.Sleep(time.Until(time.Unix(uuid.Must(uuid.NewV7()).Time().UnixTime())))
	c := &Cluster{Network: simnet.NewNetwork(config.Seed, config.Conditions), t: t, config: config, folder: t.TempDir()}
	c.Authority, c.clients = simnet.NewAuthority(t, c.Entropy("ca")), c.Host(loopback)
	t.Cleanup(c.close)
	return c
}

func (c *Cluster) close() {
	for _, p := range c.processes {
		if p.Ended() && !p.awaited.Load() {
			c.t.Errorf("%s has ended by itself: %v", p.Node.Name, p.Wait())
		}
		p.Kill()
	}
	c.running.Wait()
	c.clients.Kill()
	time.Sleep(time.Minute) // The last timers of the libraries run out.
	if c.t.Failed() {
		c.t.Log(c.Output())
	}
}

// Add returns a further node with an empty disk, and does not start it. Its seeds are left to the caller.
func (c *Cluster) Add(name string) *Node {
	s := setting.NewServer()
	s.NodeID, s.DBPath = name, filepath.Join(c.folder, name)
	port := func(offset int) string { return net.JoinHostPort(loopback, fmt.Sprint(50000+10*len(c.Nodes)+offset)) }
	s.GRPCListen, s.HTTPListen, s.ObservabilityListen, s.ConsoleListen, s.HTTPSListen = port(0), port(1), port(2), "", ""
	// The heap is that of all nodes and of the test, and must not make one pause its sources on a small machine.
	s.MemoryLimit = 1 << 40
	if c.config.Settings != nil {
		c.config.Settings(s)
	}
	n := &Node{Name: name, Host: name, Settings: s, cluster: c}
	n.Wipe()
	c.Nodes = append(c.Nodes, n)
	return n
}

// Found starts nodes that have each other as seeds. The first one founds the cluster, in its first process only.
func (c *Cluster) Found(names ...string) (nodes []*Node) {
	for _, name := range names {
		nodes = append(nodes, c.Add(name))
	}
	for i, n := range nodes {
		n.Seed(nodes...)
		n.Settings.FoundCluster = i == 0
		n.Start()
		n.Settings.FoundCluster = false
	}
	return nodes
}

// Running returns the nodes with a process, without some.
func (c *Cluster) Running(except ...*Node) []*Node {
	return slices.DeleteFunc(slices.Clone(c.Nodes), func(n *Node) bool { return !n.Running() || slices.Contains(except, n) })
}

// Connect opens the connection of a client. No cut between nodes affects it.
func (c *Cluster) Connect(ctx context.Context, address string) (net.Conn, error) {
	return c.clients.Connect(ctx, address)
}

// Output returns what all processes have logged, in the order of time.
func (c *Cluster) Output() string { return c.log.of("") }
