package localcluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"nervix/cmd/nervix-cli/cluster"
	"nervix/controlplane/client"
	"nervix/tools/harness/effort"
	"nervix/tools/harness/launch"
)

// patience bounds the founding of a cluster and the end of a process, on a machine that is busy.
const patience = effort.Patience

// Config describes a cluster.
type Config struct {
	// Binaries is the directory of nervix-server and nervix-cli.
	Binaries string
	// Nodes is their number; default 3.
	Nodes int
	// Settings are further flags of every server, without dashes.
	Settings map[string]string
	// RealHosts makes the files for nodes on real hosts, with TLS and a password, and then moves the nodes to loopback.
	RealHosts bool
	// Namespaces gives each node a network namespace, with TLS and a password, so that it can be cut off. The process must
	// have a namespace of its own, and makes one such cluster.
	Namespaces bool
}

// Cluster is a folder that cluster init made, with the processes of its nodes.
type Cluster struct {
	Directory string
	Nodes     []*Node

	config Config
	// login is the client's configuration without an address.
	login client.Config
}

// Start returns a settled cluster that ends with the test. A failed test shows the ends of the logs and
// every status. With go test -artifacts it keeps the whole logs, which then end with the goroutines.
func Start(t testing.TB, config Config) *Cluster {
	t.Helper()
	c, err := New(t.Context(), t.TempDir(), config)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(c.Output())
			t.Log(c.examine(t.ArtifactDir()))
		}
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	if _, err := c.StartAll(t.Context()); err != nil {
		t.Fatal(err)
	}
	return c
}

// New makes the files of a cluster in a directory, and starts nothing.
func New(ctx context.Context, directory string, config Config) (_ *Cluster, err error) {
	if config.Binaries, err = filepath.Abs(config.Binaries); err != nil {
		return nil, err
	}
	c := &Cluster{Directory: directory, config: config, login: client.Config{User: "admin", Name: "localcluster"}}
	if config.Namespaces {
		if err := makeBridge(); err != nil {
			return nil, err
		}
	}
	arguments := []string{"init", directory}
	for range cmp.Or(config.Nodes, 3) {
		n, err := c.newNode()
		if err != nil {
			return nil, err
		}
		arguments = append(arguments, "--node", n.Name+"="+c.planned(n))
	}
	if err := c.CLI(ctx, arguments...); err != nil {
		return nil, err
	}
	for _, n := range c.Nodes {
		if err := c.configure(n); err != nil {
			return nil, err
		}
	}
	if config.RealHosts || config.Namespaces {
		err = c.loadCredentials()
	}
	return c, err
}

// Add makes the files of a further node, and does not start it.
func (c *Cluster) Add(ctx context.Context) (*Node, error) {
	n, err := c.newNode()
	if err != nil {
		return nil, err
	}
	if err := c.CLI(ctx, "certify", c.Directory, n.Name, "--endpoint", n.Endpoint); err != nil {
		return nil, err
	}
	return n, c.configure(n)
}

func (c *Cluster) newNode() (_ *Node, err error) {
	name := fmt.Sprintf("node-%d", len(c.Nodes)+1)
	n := &Node{Name: name, Folder: filepath.Join(c.Directory, name), Binaries: c.config.Binaries, cluster: c}
	if c.config.Namespaces {
		if n.host, err = newHost(len(c.Nodes) + 1); err != nil {
			return nil, err
		}
	}
	for _, address := range []*string{&n.Endpoint, &n.Session, &n.Console, &n.HTTP, &n.HTTPS, &n.Observability} {
		if *address, err = launch.FreeAddress(); err != nil {
			return nil, err
		}
		if n.host != nil {
			*address = strings.Replace(*address, "127.0.0.1", n.host.address, 1)
		}
	}
	c.Nodes = append(c.Nodes, n)
	return n, nil
}

// planned is the endpoint that cluster init is told. No server ever sees that of a real host.
func (c *Cluster) planned(n *Node) string {
	if c.config.RealHosts {
		return n.Name + ".invalid:47393"
	}
	return n.Endpoint
}

func (c *Cluster) configure(n *Node) error {
	settings := map[string]string{
		"grpc-listen": n.Session, "console-listen": n.Console, "http-listen": n.HTTP, "https-listen": n.HTTPS, "observability-listen": n.Observability,
	}
	if c.config.RealHosts {
		settings["interconnect-listen"], settings["interconnect-endpoint"] = n.Endpoint, n.Endpoint
		settings["seeds"] = join(c.Nodes, func(n *Node) string { return n.Endpoint })
	}
	return errors.Join(n.Set(settings), n.Set(c.config.Settings))
}

func (c *Cluster) loadCredentials() error {
	password, err := c.Nodes[0].read(cluster.PasswordFile)
	if err != nil {
		return err
	}
	c.login.Password = strings.TrimSpace(password)
	c.login.TLS, err = client.TLSFiles{CA: filepath.Join(c.Directory, cluster.AuthorityFile)}.Load()
	return err
}

// CLI runs a subcommand of nervix-cli cluster.
func (c *Cluster) CLI(ctx context.Context, arguments ...string) error {
	command := exec.CommandContext(ctx, filepath.Join(c.config.Binaries, "nervix-cli"), append([]string{"cluster"}, arguments...)...)
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", command, err, output)
	}
	return nil
}

// StartAll starts the nodes that do not run, and settles.
func (c *Cluster) StartAll(ctx context.Context) (leader *Node, _ error) {
	for _, n := range c.Nodes {
		if n.Running() {
			continue
		}
		if err := n.Start(); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return c.Settle(ctx)
}

// Close kills what still runs. It fails if a process ended that nobody had told to.
func (c *Cluster) Close() (err error) {
	for _, n := range c.Nodes {
		err = errors.Join(err, n.crashed())
		if n.Running() {
			err = errors.Join(err, n.Kill())
		}
		n.host.close()
	}
	return err
}

// Running returns the nodes with a process, without some.
func (c *Cluster) Running(except ...*Node) []*Node {
	return slices.DeleteFunc(slices.Clone(c.Nodes), func(n *Node) bool { return !n.Running() || slices.Contains(except, n) })
}

// Node returns the node of a name, or nil.
func (c *Cluster) Node(name string) *Node {
	if at := slices.IndexFunc(c.Nodes, func(n *Node) bool { return n.Name == name }); at >= 0 {
		return c.Nodes[at]
	}
	return nil
}

// Only returns the statements that leave one node, or all for nil, to take new owners.
func (c *Cluster) Only(eligible *Node) (statements []string) {
	for _, n := range c.Nodes {
		if eligible == nil || n == eligible {
			statements = append(statements, "UNCORDON NODE "+n.Name+";")
		} else {
			statements = append(statements, "CORDON NODE "+n.Name+";")
		}
	}
	return statements
}

// Sessions lists the session addresses of all nodes, as a client takes them.
func (c *Cluster) Sessions() string { return join(c.Nodes, func(n *Node) string { return n.Session }) }

func join(nodes []*Node, text func(*Node) string) string {
	var texts []string
	for _, n := range nodes {
		texts = append(texts, text(n))
	}
	return strings.Join(texts, ",")
}

// Dial opens a session of the superuser, at any node unless the configuration has an address.
func (c *Cluster) Dial(ctx context.Context, config client.Config) (*client.Client, error) {
	config.Address = cmp.Or(config.Address, c.Sessions())
	config.User, config.Password, config.Name, config.TLS = c.login.User, c.login.Password, c.login.Name, c.login.TLS
	return client.Dial(ctx, config)
}

// examine returns the status of the nodes, ends them with a dump of their goroutines, and copies their logs.
func (c *Cluster) examine(directory string) (report string) {
	for _, n := range c.Running() {
		status, err := n.Status(context.Background())
		report += fmt.Sprintf("--- status of %s: %v %q\n", n.Name, err, status.Sections)
	}
	var err error
	for _, n := range c.Nodes {
		if n.Running() {
			err = errors.Join(err, n.Thaw(), n.end(syscall.SIGQUIT))
		}
		log, unread := n.read(logFile)
		err = errors.Join(err, unread, os.WriteFile(filepath.Join(directory, n.Name+".log"), []byte(log), 0o600))
	}
	if err != nil {
		report += err.Error()
	}
	return report
}

// Output is the end of every node's log.
func (c *Cluster) Output() string {
	text := ""
	for _, n := range c.Nodes {
		text += "--- " + n.Name + "\n" + n.Output()
	}
	return text
}
