package scenario

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/cmd/nervix-cli/cluster"
	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/tools/harness/localcluster"
)

// The ticks of consensus in scenarios. An election begins after ten silent ones, which a busy machine must
// not bring about by itself.
var (
	// electing is for scenarios that wait for an election or the loss of a node. In a steady one no node is ever lost.
	electing = localcluster.Config{Settings: map[string]string{"raft-tick": "250ms", "node-unavailability-interval": "5s"}}
	steady   = localcluster.Config{Settings: map[string]string{"raft-tick": "1s", "node-unavailability-interval": "10m"}}
	// lasting elects quickly, and loses no node either.
	lasting = localcluster.Config{Settings: map[string]string{"raft-tick": "250ms", "node-unavailability-interval": "10m"}}
)

// servedGraph takes posts at /rows and answers 200.
const servedGraph = `BEGIN;
CREATE SCHEMA row (id I64);
CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER);
CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row;
CREATE VHOST site localhost, 127.0.0.1;
CREATE ENDPOINT rows ON site PATH '/rows' TYPE HTTP;
CREATE RELAY rows SCHEMA row UNBRANCHED;
CREATE INGESTOR rows FROM ENDPOINT rows MODE ACK PARALLEL MAX 100 ACK TIMEOUT 10s ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json
    TO rows INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
COMMIT;`

// running is a cluster under test.
type running struct {
	*localcluster.Cluster
	t   *testing.T
	ctx context.Context
	// domain is that of its sessions.
	domain string
}

// startCluster starts real processes for a test that runs beside others, and the domain served on them.
func startCluster(t *testing.T, config localcluster.Config) *running {
	t.Helper()
	if testing.Short() {
		t.Skip("starts server processes")
	}
	t.Parallel()
	return addCluster(t, config)
}

// addCluster is startCluster for a test that already runs beside others.
func addCluster(t *testing.T, config localcluster.Config) *running {
	t.Helper()
	config.Binaries = cmp.Or(config.Binaries, binaries)
	c := &running{Cluster: localcluster.Start(t, config), t: t, domain: "served"}
	c.allow(3 * patience)
	c.run("CREATE DOMAIN served;", servedGraph, "START;")
	return c
}

// allow bounds all that follows.
func (c *running) allow(limit time.Duration) {
	ctx, cancel := context.WithTimeout(c.t.Context(), limit)
	c.t.Cleanup(cancel)
	c.ctx = ctx
}

func (c *running) must(err error) {
	c.t.Helper()
	require.NoError(c.t, err)
}

// session opens one that follows the leader.
func (c *running) session(config client.Config) *client.Client {
	c.t.Helper()
	if config.Domain == "" {
		config.Domain = c.domain
	}
	s, err := c.Dial(c.ctx, config)
	c.must(err)
	c.t.Cleanup(func() {
		ending, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		s.Close(ending)
	})
	return s
}

// run gives statements that must succeed to a new session.
func (c *running) run(texts ...string) []string {
	c.t.Helper()
	s := c.session(client.Config{})
	defer s.Close(c.ctx)
	return completed(c.t, c.ctx, s, texts...)
}

func (c *running) settle(nodes ...*localcluster.Node) *localcluster.Node {
	c.t.Helper()
	leader, err := c.Settle(c.ctx, nodes...)
	c.must(err)
	return leader
}

func (c *running) startAll() *localcluster.Node {
	c.t.Helper()
	leader, err := c.StartAll(c.ctx)
	c.must(err)
	return leader
}

func (c *running) status(n *localcluster.Node) localcluster.Status {
	c.t.Helper()
	status, err := n.Status(c.ctx)
	c.must(err)
	return status
}

// shows waits until the status of a node fits.
func (c *running) shows(n *localcluster.Node, what string, fits func(localcluster.Status) bool) {
	c.t.Helper()
	c.must(c.Until(c.ctx, func() error {
		status, err := n.Status(c.ctx)
		if err == nil && !fits(status) {
			err = fmt.Errorf("%s does not show %s: %q", n.Name, what, status.Sections)
		}
		return err
	}))
}

// sees waits until a node gives a peer a status.
func (c *running) sees(n, peer *localcluster.Node, status string) {
	c.t.Helper()
	c.shows(n, peer.Name+" as "+status, func(s localcluster.Status) bool { return strings.Contains(s.Peers[peer.Name], " status="+status) })
}

// holds waits until each of some nodes has exactly these relays beside rows in the domain served.
func (c *running) holds(nodes []*localcluster.Node, relays ...string) {
	c.t.Helper()
	want := slices.Sorted(slices.Values(append(relays, "rows")))
	for _, n := range nodes {
		c.shows(n, fmt.Sprint("the relays ", want), func(s localcluster.Status) bool { return slices.Equal(s.Relays("served"), want) })
	}
}

func createRelay(name string) string { return "CREATE RELAY " + name + " SCHEMA row UNBRANCHED;" }

func oneRow(id int) []byte { return fmt.Appendf(nil, `{"id":%d}`+"\n", id) }

// post tries the nodes in turn until a row is answered 200, and returns who answered.
func (c *running) post(id int, nodes ...*localcluster.Node) *localcluster.Node {
	c.t.Helper()
	if len(nodes) == 0 {
		nodes = c.Nodes
	}
	by, err := (&localcluster.Sender{Nodes: nodes}).Post(c.ctx, "/rows", oneRow(id))
	c.must(err)
	return by
}

// takes has each node answer a row with 200.
func (c *running) takes(nodes ...*localcluster.Node) {
	c.t.Helper()
	for id, n := range nodes {
		c.post(id, n)
	}
}

// on runs statements whose new nodes all get one owner.
func (c *running) on(owner *localcluster.Node, texts ...string) {
	c.t.Helper()
	c.run(slices.Concat(c.Only(owner), texts, c.Only(nil))...)
}

// owners returns who owns the nodes of the domain, by names such as "relay rows".
func (c *running) owners() map[string]string {
	c.t.Helper()
	return c.status(c.settle()).Owners(c.domain)
}

var threeNodes = []string{"node-1", "node-2", "node-3"}

// TestClusterIsFounded shows three voters that reach each other, and a command through each of them.
func TestClusterIsFounded(t *testing.T) {
	c := startCluster(t, steady)
	endpoints := map[string]string{}
	for _, n := range c.Nodes {
		endpoints[n.Name] = n.Endpoint
	}
	for i, n := range c.Nodes {
		status := c.status(n)
		require.Equal(t, "node-1", status.Leader)
		require.Equal(t, threeNodes, status.Voters)
		require.Equal(t, endpoints, status.Endpoints)
		for _, peer := range c.Running(n) {
			c.sees(n, peer, "connected")
		}
		completed(t, c.ctx, c.session(client.Config{Address: n.Session}), createRelay(fmt.Sprint("r", i)))
	}
	c.holds(c.Nodes, "r0", "r1", "r2")
	c.takes(c.Nodes...)
}

// TestClusterOfRealHostsAsksForTLSAndThePassword starts the files that init writes for real hosts.
func TestClusterOfRealHostsAsksForTLSAndThePassword(t *testing.T) {
	config := steady
	config.RealHosts = true
	c := startCluster(t, config)
	follower := c.Running(c.settle())[0]
	completed(t, c.ctx, c.session(client.Config{Address: follower.Session}), createRelay("redirected"))
	c.holds(c.Nodes, "redirected")
	c.run("CREATE RESOURCE files;")
	c.must(c.uploadKnown(7).Err())
	require.Contains(t, c.asks(follower, "DESCRIBE RESOURCE files VERSION 1;"), " nodes=node-1,node-2,node-3\nready: true\n")

	_, err := client.Dial(c.ctx, client.Config{Address: follower.Session, User: "admin"})
	require.ErrorIs(t, err, failure.CodeTLSHandshakeFailed)
	trusting, err := client.TLSFiles{CA: filepath.Join(c.Directory, cluster.AuthorityFile)}.Load()
	c.must(err)
	_, err = client.Dial(c.ctx, client.Config{Address: follower.Session, User: "admin", TLS: trusting})
	require.ErrorIs(t, err, failure.ClassAuthentication)
}

// TestWholeClusterRestarts ends all nodes cleanly, and then without warning.
func TestWholeClusterRestarts(t *testing.T) {
	c := startCluster(t, electing)
	var relays []string
	for i, end := range []func(*localcluster.Node) error{(*localcluster.Node).Stop, (*localcluster.Node).Kill} {
		relays = append(relays, fmt.Sprint("r", i))
		c.run(createRelay(relays[i]))
		for _, n := range c.Nodes {
			c.must(end(n))
		}
		// One node of three answers, and knows that it must not lead.
		alone := c.Nodes[0]
		c.must(alone.Start())
		c.shows(alone, "its voters without a leader", func(s localcluster.Status) bool { return s.Leader == "" && slices.Equal(s.Voters, threeNodes) })
		require.ErrorContains(t, alone.Ready(c.ctx), "503")

		c.startAll()
		c.holds(c.Nodes, relays...)
		c.post(i)
	}
}

// TestCertificatesRotateUnderLoad renews every certificate twice while commands run, of which none may fail.
func TestCertificatesRotateUnderLoad(t *testing.T) {
	c := startCluster(t, steady)
	term := c.status(c.settle()).Term
	load := c.startLoad(2, false)
	for range 2 {
		for _, n := range c.Nodes {
			c.must(c.CLI(c.ctx, "certify", c.Directory, n.Name))
		}
		for _, n := range c.Nodes {
			c.must(c.Until(c.ctx, func() error { return presentsItsFile(c.ctx, n) }))
		}
		load.await(20)
	}
	load.end()
	for _, n := range c.Nodes {
		require.Equal(t, term, c.status(n).Term)
		for _, peer := range c.Running(n) {
			c.sees(n, peer, "connected")
		}
	}
}

// presentsItsFile fails unless the interconnect of a node shows the certificate that is in its folder now.
func presentsItsFile(ctx context.Context, n *localcluster.Node) error {
	path := filepath.Join(n.Folder, cluster.CertificateFile)
	config, err := client.TLSFiles{CA: filepath.Join(n.Folder, cluster.AuthorityFile), Certificate: path, Key: filepath.Join(n.Folder, cluster.KeyFile)}.Load()
	if err != nil {
		return err
	}
	config.NextProtos = []string{"h2"}
	connection, err := (&tls.Dialer{Config: config}).DialContext(ctx, "tcp", n.Endpoint)
	if err != nil {
		return err
	}
	defer connection.Close()
	shown := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: connection.(*tls.Conn).ConnectionState().PeerCertificates[0].Raw})
	if file, err := os.ReadFile(path); err != nil || string(file) == string(shown) {
		return err
	}
	return fmt.Errorf("%s shows its former certificate", n.Name)
}

// TestNodeWhoseNameDoesNotResolve restarts a node under a name without an address. Go's resolver refuses a
// rooted name below onion by itself (RFC 7686), so no query leaves the machine.
func TestNodeWhoseNameDoesNotResolve(t *testing.T) {
	c := startCluster(t, localcluster.Config{Settings: map[string]string{"raft-tick": "1s", "node-unavailability-interval": "3s"}})
	leader := c.settle()
	lost := c.Running(leader)[0]
	_, port, err := net.SplitHostPort(lost.Endpoint)
	c.must(err)
	unresolved := lost.Name + ".onion.:" + port
	c.must(c.CLI(c.ctx, "certify", c.Directory, lost.Name, "--endpoint", unresolved))
	restartAt := func(endpoint string) {
		c.must(lost.Stop())
		c.must(lost.Set(map[string]string{"interconnect-endpoint": endpoint}))
		c.must(lost.Start())
	}

	restartAt(unresolved)
	c.shows(leader, "the new endpoint as unavailable", func(s localcluster.Status) bool {
		return strings.Contains(s.Peers[lost.Name], "addr="+unresolved+" ") && strings.Contains(s.Peers[lost.Name], " status=unavailable")
	})
	c.counts(leader, `nervix_interconnect_connection_failures_total{reason="resolution"}`)
	c.run(createRelay("meanwhile"))
	c.takes(c.Running(lost)...)
	require.Equal(t, threeNodes, c.status(leader).Voters)
	c.holds(c.Running(lost), "meanwhile")
	c.holds([]*localcluster.Node{lost})

	restartAt(lost.Endpoint)
	c.sees(leader, lost, "connected")
	c.holds(c.Nodes, "meanwhile")
	c.shows(lost, "its former endpoint", func(s localcluster.Status) bool { return s.Endpoints[lost.Name] == lost.Endpoint })
}
