package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"nervix/controlplane/agent"
	"nervix/controlplane/cluster"
	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/frontend"
	"nervix/controlplane/inspect"
	"nervix/controlplane/pacing"
	"nervix/controlplane/resource/distribution"
	"nervix/controlplane/rollout"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/runtime/clientlink"
	"nervix/runtime/execution"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
	"nervix/runtime/replica"
)

// handoverTimeout bounds the wait of a leader for its successor.
const handoverTimeout = 2 * time.Second

// member is the topology of a node of several. It is also their command.Cluster.
type member struct {
	*Server
	rollout.Several
	hub         *interconnect.Hub
	group       *cluster.Cluster
	port        *forward.Port
	links       *clientlink.Node
	copies      *replica.Node
	distributor *distribution.Distributor
	pacer       *pacing.Pacer
	thaw        *thaw
	export      func(context.Context) // carries notices to the other nodes
}

// advertised returns the address under which others reach a listener; empty for one that is off.
func advertised(given, configured string, bound net.Listener, interconnectEndpoint string) string {
	if bound == nil {
		return ""
	}
	if namesEveryInterface(configured) {
		configured = interconnectEndpoint
	}
	host, _, _ := net.SplitHostPort(configured)
	_, port, _ := net.SplitHostPort(address(bound))
	return cmp.Or(given, net.JoinHostPort(host, port))
}

// openMember reads the credentials and prepares the transport.
func (s *Server) openMember() error {
	c, l := &s.config, s.listeners
	endpoint := advertised(c.advertise.interconnect, c.listen.interconnect, l.interconnect, "")
	read := func() (interconnect.Bundle, error) { return c.identity.Read(c.store.read) }
	credentials, err := readCredentials(read, interconnect.Identity{Cluster: c.cluster, Node: c.consensus.Self.Node, Endpoint: endpoint})
	if err != nil {
		return err
	}
	raised := func() bool { return s.state.View().Raised() } // The store is open before the hub is used.
	hub, err := interconnect.New(interconnect.Config{
		Credentials: credentials, Listener: l.interconnect, Dial: s.program.Dial, Raised: raised, Ended: s.timeRequest, Logger: s.log,
	})
	if err != nil {
		return err
	}
	hub.Watch(read)
	m := &member{Server: s, hub: hub}
	s.topology, c.consensus.Self.Address, c.sessions.Nodes, c.sessions.Pipe = m, endpoint, m.clientEndpoints, m.openPipe
	m.thaw = newThaw(m, s.log)
	c.host.Stale = m.thaw.hold
	c.host.Permit = m.thaw.permit
	c.member.Addresses = cluster.Addresses{
		Session: advertised(c.advertise.sessions, c.listen.sessions, l.session, endpoint),
		Console: s.sharedConsole(),
		HTTP:    advertised(c.advertise.intake, c.listen.intake, l.intake, endpoint),
		HTTPS:   advertised(c.advertise.secure, c.listen.secure, l.secure, endpoint),
	}
	return nil
}

func (m *member) openLog(ctx context.Context, config consensus.Config) (_ *consensus.Node, err error) {
	config.Events.MembershipChanged = func(now consensus.Membership) {
		if len(now.Outgoing) == 0 {
			m.log.Info("the members have changed", "voters", names(now, now.Voters), "learners", names(now, now.Learners))
		}
	}
	known, group := m.state.View().Membership, m.config.member
	group.Hub, group.Consensus, group.Unavailability, group.Logger = m.hub, config, m.unavailability, m.log
	group.AllVote = func() bool { return !m.state.View().Replicates() }
	group.Wary = group.Wary || m.hasFounded()
	if m.group, err = cluster.Start(ctx, adjusted(m.program.Hooks.Group, group)); err != nil {
		return nil, err
	}
	m.hub.Start()
	switch {
	case !known.IsZero():
	case !group.Found:
		m.log.Info("waiting to be added to a cluster; exactly one node of a new cluster needs --found-cluster", "seeds", group.Seeds)
	case group.Wary:
		m.log.Info("waiting for a majority of the seeds, since a cluster may exist; start the other nodes, or, only if they are gone for good, remove the mark and --found-alone-until",
			"seeds", group.Seeds, "mark", m.foundedMark())
	}
	return m.group.Node(), nil
}

// unavailability returns the time without an answer after which a node is lost.
func (m *member) unavailability() time.Duration {
	return cmp.Or(m.config.unavailability, defaultUnavailability(m.state.View()))
}

// defaultUnavailability leaves a node the time to restart where a failover would cost it its state.
func defaultUnavailability(view *state.View) time.Duration {
	if view.Settings.ReplicaCount == 0 {
		return 10 * time.Second
	}
	return 3 * time.Second
}

func names(m consensus.Membership, ids []consensus.MemberID) (nodes []string) {
	for _, id := range ids {
		member, _ := m.Member(id)
		nodes = append(nodes, member.Node)
	}
	slices.Sort(nodes)
	return nodes
}

func (m *member) peers() (_ *execution.Peers, err error) {
	membership := func() consensus.Membership { return m.consensus.Status().Membership }
	m.Liveness = rollout.NewLiveness(m.settings.NodeID, m.unavailability, membership, m.group.Peers)
	m.port, err = forward.New(forward.Config{Self: m.settings.NodeID, Hub: m.hub, Nodes: m.Others, Metrics: m.metrics, Budget: m.budget, Logger: m.log})
	if err != nil {
		return nil, err
	}
	return execution.NewPeers(m.port)
}

func (m *member) replicas() (*replica.Node, error) {
	m.Replicas = func() int { return int(m.state.View().Settings.ReplicaCount) }
	log := &agent.Copies{Self: m.settings.NodeID, State: m.state, Consensus: m.consensus, Hub: m.hub, Leader: func() string {
		leader, _ := m.group.Leader()
		return leader
	}}
	m.submit = log.Submit
	m.copies = replica.New(replica.Config{
		Self: m.settings.NodeID, Store: m.nodes, Log: log, Hub: m.hub, Nodes: m.Others, Metrics: m.metrics, Logger: m.log,
		Patience: m.unavailability,
	})
	return m.copies, errors.Join(log.Serve(), m.copies.Serve())
}

func (m *member) cluster() command.Cluster {
	m.Local, m.Hub = m.agent, m.hub
	return m
}

func (m *member) connect() (err error) {
	m.distributor, err = distribution.New(distribution.Config{
		Self: m.settings.NodeID, Hub: m.hub, Store: m.resources, Nodes: m.holders, Writable: m.directories.Check, Logger: m.log,
		Arrived: m.agent.ContentArrived,
		Watch: func() (distribution.Named, <-chan struct{}) {
			view, changed := m.state.Watch()
			return distribution.Named{Index: view.Position.Index, Roots: view.Roots()}, changed
		},
	})
	if err != nil {
		return err
	}
	m.links, err = clientlink.New(clientlink.Config{Self: m.settings.NodeID, Hub: m.hub, Steps: m.frontend.Handles, Reserves: m.sessions.Reserves(), Logger: m.log})
	if err != nil {
		return err
	}
	m.frontend.Peers = frontend.Peers{Self: m.settings.NodeID, Hub: m.hub, Others: m.Others, Address: m.sessionAddress, Link: m.links.Open, Replicas: m.distributor.Replicas}
	m.frontend.Absent = func(domain string) error { return m.agent.Installation(domain).Err }
	m.export = m.frontend.Notices.Export(&m.frontend.Peers)
	m.watchInterconnect()
	m.pacer = &pacing.Pacer{Self: m.settings.NodeID, Hub: m.hub, Others: m.Others, Authority: m.clockAuthority, Clocks: m.domains.PacedClocks}
	return errors.Join(m.frontend.Serve(), m.commands.Serve(m.hub), m.agent.Serve(m.hub, m.Called), m.pacer.Serve(), m.backups.Serve(m.hub), m.servePipes())
}

// clockAuthority returns the leader, whose clocks all nodes follow.
func (m *member) clockAuthority() (leader string, term uint64) {
	status := m.consensus.Status()
	if known, is := status.Membership.Member(status.Leader); is {
		leader = known.Node
	}
	return leader, status.Term
}

func (m *member) tasks() []func(context.Context) {
	return []func(context.Context){m.Liveness.Run, m.copies.Run, m.export, m.countInterconnect, m.watchExpiry, m.distributor.Run, m.sweepWhenReady, m.pacer.Run, m.thaw.run, m.markFounded}
}

// beforeFirstTenure has nothing to do: the node fetches the content that it lacks, and sweeps whether or not it leads.
func (*member) beforeFirstTenure() {}

func (m *member) awaitDeposed(ctx context.Context, term uint64) {
	m.awaitLeadership(ctx, func(l consensus.Leadership) bool { return !l.Leading || l.Term != term })
}

// openSessions waits for no leader, because a follower serves too.
func (m *member) openSessions(ctx context.Context, serve func(context.Context)) bool {
	early, cancel := context.WithTimeout(ctx, startDelay)
	defer cancel()
	serve(early)
	return true
}

func (m *member) setUnfit(unfit bool) { m.group.SetUnfit(unfit) }

func (m *member) isolated() bool { return m.group.Isolated() }

func (m *member) foreigners() []string { return m.group.Foreigners() }

func (m *member) yield(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, handoverTimeout)
	defer cancel()
	m.group.HandOver(ctx)
}

func (m *member) describe(c *inspect.Cluster) {
	membership := m.consensus.Status().Membership
	c.Seeds, c.UnavailabilityInterval = m.config.member.Seeds, m.unavailability()
	c.Survivors = slices.DeleteFunc(m.group.Peers(), func(p cluster.Peer) bool { return !p.Survivor.NewerThan(membership.Recovery) })
	c.Peers = slices.DeleteFunc(m.group.Peers(), func(p cluster.Peer) bool {
		return p.Node == c.Self || membership.Excludes(p.Node, p.Incarnation) && !p.Available
	})
	c.Foreigners, c.Expiring = m.foreigners(), m.expiring()
}

func (m *member) err() error { return m.group.Err() }

func (m *member) close() error {
	defer m.hub.Close()
	if m.port != nil {
		m.port.Close()
	}
	if m.links != nil {
		m.links.Close()
	}
	if m.group == nil {
		return nil
	}
	return m.group.Close()
}

// Remove implements command.Cluster.
func (m *member) Remove(ctx context.Context, node string) error { return m.group.Remove(ctx, node) }

// Distribute implements command.Cluster.
func (m *member) Distribute(ctx context.Context, upload *record.ResourceVersion) error {
	return m.distributor.Await(ctx, upload)
}

// Upgraded implements command.Cluster.
func (m *member) Upgraded(of consensus.Member) bool {
	return of.ID == m.consensus.Status().Self ||
		slices.ContainsFunc(m.group.Peers(), func(p cluster.Peer) bool { return p.Member == of.ID && p.SameBuild })
}

// Takeover implements command.Cluster. Owners stay where they are when the leader changes.
func (*member) Takeover(*state.View) (*record.Takeover, error) { return nil, nil }

// Redirect implements command.Cluster.
func (m *member) Redirect() error {
	leader, at := m.group.Leader()
	return redirect(m.settings.NodeID, leader, at)
}

func redirect(self, leader string, at cluster.Addresses) error {
	switch {
	case leader == "":
		return &failure.NoLeaderAddress{Reason: "no leader is known"}
	case leader == self:
		return &failure.NoLeaderAddress{Leader: leader, Reason: fmt.Sprintf("node '%s' is about to lead, or to hand over", leader)}
	case at.Session == "":
		return &failure.NoLeaderAddress{Leader: leader, Reason: fmt.Sprintf("node '%s' leads, at an unknown address", leader)}
	default:
		return &failure.NotLeader{Leader: leader, Address: at.Session}
	}
}
