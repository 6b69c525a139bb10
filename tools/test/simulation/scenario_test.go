package simulation_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"nervix/controlplane/client"
	"nervix/controlplane/consensus"
	"nervix/generated/setting"
	"nervix/tools/harness/localcluster"
	"nervix/tools/test/simulation"
	"nervix/tools/test/simulation/simnet"
)

const (
	// patience bounds a whole scenario, in fake time.
	patience = 5 * time.Minute
	// glance is the time between two looks at a condition.
	glance = 50 * time.Millisecond
)

// timing returns settings with a tick of consensus, and the time after which a node is lost; 0 for the default. An election
// begins after ten silent ticks.
func timing(tick, unavailability time.Duration) func(*setting.Server) {
	return func(s *setting.Server) { s.RaftTick, s.NodeUnavailabilityInterval = tick, unavailability }
}

var (
	// electing is for scenarios that wait for an election or the loss of a node. In a steady one no node is ever lost.
	electing = timing(250*time.Millisecond, 5*time.Second)
	steady   = timing(time.Second, 10*time.Minute)
	// lasting elects quickly, and loses no node either.
	lasting = timing(250*time.Millisecond, 10*time.Minute)
	// failing loses a node after the default interval.
	failing = timing(time.Second, 0)
)

var threeNodes = []string{"node-1", "node-2", "node-3"}

// running is a cluster as its users see it.
type running struct {
	*simulation.Cluster
	t       *testing.T
	ctx     context.Context
	outlets *outlets
	// domain is that of its sessions.
	domain string
}

// scenario runs a test on three settled nodes, with the domain served.
func scenario(t *testing.T, settings func(*setting.Server), test func(*testing.T, *running)) {
	sinks := new(outlets)
	config := simulation.Config{Seed: 1, Conditions: simnet.Conditions{Latency: 200 * time.Microsecond}, Settings: settings, Server: sinks.connect}
	simulation.Run(t, config, func(t *testing.T, cluster *simulation.Cluster) {
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		c := &running{Cluster: cluster, t: t, ctx: ctx, outlets: sinks, domain: "served"}
		c.Found(threeNodes...)
		c.settle()
		c.run("CREATE DOMAIN served;", servedGraph, "START;")
		test(t, c)
	})
}

// in returns the same cluster for another domain.
func (c *running) in(domain string) *running {
	other := *c
	other.domain = domain
	return &other
}

func (c *running) must(err error) {
	c.t.Helper()
	require.NoError(c.t, err)
}

// await repeats a look until it has no objection.
func (c *running) await(look func() error) {
	c.t.Helper()
	for objection := look(); objection != nil; objection = look() {
		time.Sleep(glance)
		if c.ctx.Err() != nil {
			c.must(objection)
		}
	}
}

// until waits for a condition.
func (c *running) until(what string, holds func() bool) {
	c.t.Helper()
	c.await(func() error {
		if !holds() {
			return errors.New("waiting until " + what)
		}
		return nil
	})
}

// meanwhile runs something beside the test, which gets its result by calling wait.
func (c *running) meanwhile(do func(context.Context) error) (wait func()) {
	var group errgroup.Group
	group.Go(func() error { return do(c.ctx) })
	c.t.Cleanup(func() { _ = group.Wait() }) // A test that came to its end has judged the result.
	return func() {
		c.t.Helper()
		c.must(group.Wait())
	}
}

// settle waits until some nodes agree, by default all that run, and returns their leader.
func (c *running) settle(nodes ...*simulation.Node) (leader *simulation.Node) {
	c.t.Helper()
	if len(nodes) == 0 {
		nodes = c.Running()
	}
	c.await(func() (err error) {
		leader, err = c.agree(nodes)
		return err
	})
	return leader
}

// agree fails unless each node is a ready voter, and all name the same voters, no learner and the same leader among them.
func (c *running) agree(nodes []*simulation.Node) (leader *simulation.Node, _ error) {
	view := func(s consensus.Status) string { return fmt.Sprint(s.Leader, s.Term, s.Membership.Voters) }
	first := nodes[0].Process().Consensus.Status()
	for _, n := range nodes {
		s := n.Process().Consensus.Status()
		if !s.Membership.IsVoter(s.Self) || len(s.Membership.Learners)+len(s.Membership.Outgoing) > 0 || view(s) != view(first) {
			return nil, fmt.Errorf("%s has %+v, and %s has %+v", n.Name, s, nodes[0].Name, first)
		}
		if s.Leading {
			leader = n
		}
	}
	if leader == nil {
		return nil, errors.New("none of them leads")
	}
	for _, n := range nodes {
		err := c.ready(n)
		if err != nil {
			return nil, err
		}
	}
	return leader, nil
}

// startAll starts the nodes that do not run, and settles.
func (c *running) startAll() (leader *simulation.Node) {
	c.t.Helper()
	for _, n := range c.Nodes {
		if !n.Running() {
			n.Start()
		}
	}
	return c.settle()
}

// addFourth returns a node that knows the others, and does not start it.
func (c *running) addFourth() *simulation.Node {
	n := c.Add("node-4")
	n.Seed(c.Nodes...)
	return n
}

// dial opens a session of the superuser, at any node unless the configuration has an address.
func (c *running) dial(config client.Config) (*client.Client, error) {
	var all []string
	for _, n := range c.Nodes {
		all = append(all, n.Settings.GRPCListen)
	}
	config.Address, config.Domain = cmp.Or(config.Address, strings.Join(all, ",")), c.domain
	config.User = "admin"
	if config.Dial == nil {
		config.Dial = c.Connect
	}
	return client.Dial(c.ctx, config)
}

// at returns the configuration of a session that begins at one node.
func at(n *simulation.Node) client.Config { return client.Config{Address: n.Settings.GRPCListen} }

// session opens one that follows the leader.
func (c *running) session(config client.Config) *client.Client {
	c.t.Helper()
	s, err := c.dial(config)
	c.must(err)
	c.t.Cleanup(func() { s.Close(c.ctx) })
	return s
}

// completed gives statements that must succeed to a session, and returns the lines of the last.
func (c *running) completed(s *client.Client, texts ...string) (lines []string) {
	c.t.Helper()
	for _, text := range texts {
		result, err := s.Execute(c.ctx, text)
		require.NoError(c.t, err, text)
		require.NoError(c.t, result.Err(), text)
		lines = result.Lines
	}
	return lines
}

// run gives statements that must succeed to a new session.
func (c *running) run(texts ...string) []string {
	c.t.Helper()
	s := c.session(client.Config{})
	defer s.Close(c.ctx)
	return c.completed(s, texts...)
}

// begin gives a statement that must succeed, without waiting for it.
func (c *running) begin(s *client.Client, statement string) (wait func(), returned <-chan struct{}) {
	done := make(chan struct{})
	return c.meanwhile(func(ctx context.Context) error {
		defer close(done)
		result, err := s.Execute(ctx, statement)
		if err != nil {
			return err
		}
		return result.Err()
	}), done
}

// only returns the statements that leave one node, or all for nil, to take new owners.
func (c *running) only(eligible *simulation.Node) (statements []string) {
	for _, n := range c.Nodes {
		if eligible == nil || n == eligible {
			statements = append(statements, "UNCORDON NODE "+n.Name+";")
		} else {
			statements = append(statements, "CORDON NODE "+n.Name+";")
		}
	}
	return statements
}

// on runs statements whose new steps all get one owner.
func (c *running) on(owner *simulation.Node, texts ...string) {
	c.t.Helper()
	c.run(slices.Concat(c.only(owner), texts, c.only(nil))...)
}

// ask returns what a node answers to SHOW CLUSTER STATUS, in a session of its own.
func (c *running) ask(n *simulation.Node) (localcluster.Status, error) {
	config := at(n)
	config.Retry.Attempts = 1
	s, err := c.in("").dial(config)
	if err != nil {
		return localcluster.Status{}, err
	}
	defer s.Close(c.ctx)
	result, err := s.Execute(c.ctx, "SHOW CLUSTER STATUS;")
	if err != nil {
		return localcluster.Status{}, err
	}
	status := localcluster.ParseStatus(result.Lines)
	if status.Self != n.Name {
		return status, errors.Join(result.Err(), fmt.Errorf("%q answered for %s", status.Self, n.Name))
	}
	return status, nil
}

func (c *running) status(n *simulation.Node) localcluster.Status {
	c.t.Helper()
	status, err := c.ask(n)
	c.must(err)
	return status
}

// shows waits until the status of a node fits.
func (c *running) shows(n *simulation.Node, what string, fits func(localcluster.Status) bool) {
	c.t.Helper()
	c.await(func() error {
		status, err := c.ask(n)
		if err == nil && !fits(status) {
			err = fmt.Errorf("%s does not show %s: %q", n.Name, what, status.Sections)
		}
		return err
	})
}

// sees waits until a node gives a peer a status.
func (c *running) sees(n, peer *simulation.Node, status string) {
	c.t.Helper()
	c.shows(n, peer.Name+" as "+status, func(s localcluster.Status) bool { return strings.Contains(s.Peers[peer.Name], " status="+status) })
}

// holds waits until each of some nodes has exactly these relays beside rows in the domain served.
func (c *running) holds(nodes []*simulation.Node, relays ...string) {
	c.t.Helper()
	want := slices.Sorted(slices.Values(append(relays, "rows")))
	for _, n := range nodes {
		c.shows(n, fmt.Sprint("the relays ", want), func(s localcluster.Status) bool { return slices.Equal(s.Relays("served"), want) })
	}
}

// owners returns who owns the steps of the domain, by names such as "relay rows".
func (c *running) owners() map[string]string {
	c.t.Helper()
	return c.status(c.settle()).Owners(c.domain)
}
