package simulation

import (
	"errors"
	"log/slog"
	"path/filepath"
	"strings"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/generated/setting"
	"nervix/runtime/interconnect"
)

// Node is a machine, whose disk and addresses outlive its processes. Changes of its fields count from the next start on.
type Node struct {
	// Host is its name in the network. A node without one is a single server.
	Name, Host string
	Settings   *setting.Server

	cluster *Cluster
	disk    atomic.Pointer[vfs.MemFS]
	process atomic.Pointer[Process]
}

// Identity returns what its certificate names.
func (n *Node) Identity() interconnect.Identity {
	return interconnect.Identity{Cluster: n.Settings.ClusterID, Node: n.Name, Endpoint: n.Host + ":1"}
}

// Seed makes the endpoints of some nodes its seeds.
func (n *Node) Seed(nodes ...*Node) {
	var endpoints []string
	for _, other := range nodes {
		endpoints = append(endpoints, other.Identity().Endpoint)
	}
	n.Settings.Seeds = strings.Join(endpoints, ",")
}

// Process returns the latest one, which may have ended; nil before the first start.
func (n *Node) Process() *Process { return n.process.Load() }

// Running reports whether the node has a process.
func (n *Node) Running() bool {
	p := n.Process()
	return p != nil && !p.Ended()
}

// Kill cuts the power of a node, if it runs.
func (n *Node) Kill() {
	p := n.Process()
	if p != nil {
		p.Kill()
	}
}

// Stop ends the process as SIGTERM does, and returns what the program would exit with.
func (n *Node) Stop() error { return n.Process().Stop() }

// Wipe kills the process if there is one, and gives the node an empty disk.
func (n *Node) Wipe() {
	n.Kill()
	n.Replace()
}

// WipeStore kills the process if there is one, and empties the store. The other files of the disk stay.
func (n *Node) WipeStore() {
	n.Kill()
	disk := n.disk.Load()
	entries, err := disk.List(n.Settings.DBPath)
	for _, entry := range entries {
		err = errors.Join(err, disk.RemoveAll(filepath.Join(n.Settings.DBPath, entry)))
	}
	require.NoError(n.cluster.t, err)
}

// Replace gives the next process an empty disk, and leaves the present one alone, as if it ran on another machine.
func (n *Node) Replace() {
	disk := vfs.NewCrashableMem()
	require.NoError(n.cluster.t, disk.MkdirAll(n.Settings.DBPath, 0o700))
	// The server finds its folder, as it would find a volume. A power cut does not take that away.
	for dir := n.Settings.DBPath; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		parent, err := disk.OpenDir(filepath.Dir(dir))
		require.NoError(n.cluster.t, err)
		require.NoError(n.cluster.t, errors.Join(parent.Sync(), parent.Close()))
	}
	n.disk.Store(disk)
	n.process.Store(nil)
}

// ToAll applies Cut, Heal or Reset between the node and every other.
func (n *Node) ToAll(act func(a, b string)) {
	for _, other := range n.cluster.Nodes {
		if other != n {
			act(n.Host, other.Host)
		}
	}
}

// Certify writes new credentials to the disk of the node, and returns them. A process takes them within seconds.
func (n *Node) Certify() interconnect.Bundle {
	c, s := n.cluster, n.Settings
	bundle := interconnect.Bundle{CA: c.Authority.PEM}
	bundle.Certificate, bundle.Key = c.Authority.Issue(n.Identity().URI(), n.Host)
	s.InterconnectCa, s.InterconnectCertificate, s.InterconnectKey = "/ca.crt", "/node.crt", "/node.key"
	for path, content := range map[string][]byte{s.InterconnectCa: bundle.CA, s.InterconnectCertificate: bundle.Certificate, s.InterconnectKey: bundle.Key} {
		file, err := n.disk.Load().Create(path, vfs.WriteCategoryUnspecified)
		require.NoError(c.t, err)
		_, err = file.WriteAt(content, 0)
		require.NoError(c.t, errors.Join(err, file.Close()))
	}
	return bundle
}

// Logger returns one that writes among the lines of the node.
func (n *Node) Logger() *slog.Logger {
	return n.cluster.log.logger(n.Name, func() bool { return false })
}

// Output returns what all processes of the node have logged.
func (n *Node) Output() string { return n.cluster.log.of(n.Name) }
