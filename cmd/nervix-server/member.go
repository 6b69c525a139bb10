package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"nervix/controlplane/cluster"
	"nervix/controlplane/cluster/rafttransport"
	"nervix/controlplane/consensus"
	"nervix/controlplane/inspect"
	"nervix/controlplane/scheduler"
	"nervix/generated/failure"
	"nervix/generated/setting"
	"nervix/runtime/interconnect"
)

// invalid returns the failure of one setting of the server.
func invalid(flag, reason string) *failure.InvalidSetting {
	all := setting.ServerSettings()
	at := slices.IndexFunc(all, func(d setting.Description) bool { return d.Flag == flag })
	return &failure.InvalidSetting{Flag: "--" + flag, Environment: all[at].Environment, Reason: reason}
}

// checkMembership refuses settings with which the node could not take part in a cluster, or would not.
func checkMembership(s *setting.Server) error {
	alone := s.InterconnectListen == ""
	if alone && (s.Seeds != "" || s.FoundCluster || s.InterconnectEndpoint != "") {
		return invalid("interconnect-listen", "is needed for --seeds, --found-cluster and --interconnect-endpoint")
	}
	if alone {
		return nil
	}
	for _, file := range [][2]string{{"interconnect-certificate", s.InterconnectCertificate}, {"interconnect-key", s.InterconnectKey}, {"interconnect-ca", s.InterconnectCa}} {
		if file[1] == "" {
			return invalid(file[0], "is needed with --interconnect-listen; nervix-cli cluster init makes the files")
		}
	}
	if namesEveryInterface(cmp.Or(s.InterconnectEndpoint, s.InterconnectListen)) {
		return invalid("interconnect-endpoint", "must name a host that the other nodes can dial")
	}
	if s.ProposalSizeLimit > rafttransport.MaxEntryBytes {
		return invalid("proposal-size-limit", "must be at most 7MiB with --interconnect-listen")
	}
	return nil
}

func namesEveryInterface(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	return host == "" || net.ParseIP(host).IsUnspecified()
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

// openHub reads the credentials and prepares the transport. A cluster of one has none.
func (n *node) openHub() error {
	c, l := &n.config, n.listeners
	if l.interconnect == nil {
		return nil
	}
	endpoint := advertised(c.advertise.interconnect, c.listen.interconnect, l.interconnect, "")
	credentials, err := readCredentials(c.identity, interconnect.Identity{Cluster: c.cluster, Node: c.consensus.Self.Node, Endpoint: endpoint})
	if err != nil {
		return err
	}
	if n.hub, err = interconnect.New(interconnect.Config{Credentials: credentials, Listener: l.interconnect, Logger: n.log}); err != nil {
		return err
	}
	n.hub.Watch(c.identity.Read)
	c.consensus.Self.Address = endpoint
	c.member.Addresses = cluster.Addresses{
		Session: advertised(c.advertise.sessions, c.listen.sessions, l.session, endpoint),
		HTTP:    advertised(c.advertise.intake, c.listen.intake, l.intake, endpoint),
		HTTPS:   advertised(c.advertise.secure, c.listen.secure, l.secure, endpoint),
	}
	return nil
}

// openMember starts consensus, alone or over the interconnect.
func (n *node) openMember(ctx context.Context, config consensus.Config) (_ *consensus.Node, err error) {
	membership := n.state.View().Membership
	if n.hub == nil {
		if len(membership.Members) > 1 {
			return nil, invalid("interconnect-listen", "is needed, because the store belongs to a cluster of several nodes")
		}
		if membership.Birth != 0 {
			config.Self.ID = 0 // The store has drawn its own.
		}
		return consensus.Open(ctx, config)
	}
	member := n.config.member
	member.Hub, member.Consensus, member.Logger = n.hub, config, n.log
	if n.cluster, err = cluster.Start(ctx, member); err != nil {
		return nil, err
	}
	n.hub.Start()
	if membership.IsZero() && !member.Found {
		n.log.Info("waiting to be added to a cluster; exactly one node of a new cluster needs --found-cluster", "seeds", member.Seeds)
	}
	return n.cluster.Node(), nil
}

// closeMember ends consensus and the transport.
func (n *node) closeMember() (err error) {
	if n.cluster != nil {
		err = n.cluster.Close()
	} else if n.consensus != nil {
		err = n.consensus.Close()
	}
	if n.hub != nil {
		n.hub.Close()
	}
	return err
}

// memberErr returns why consensus has ended by itself.
func (n *node) memberErr() error {
	if behind, is := errors.AsType[*failure.StoreBehind](n.consensus.Err()); is {
		return behind // It has the advice.
	}
	if n.cluster != nil {
		return cmp.Or(n.consensus.Err(), n.cluster.Err())
	}
	return n.consensus.Err()
}

// members are the cluster nodes that count for schedules.
func (n *node) members() scheduler.Members {
	if n.attendance != nil {
		return n.attendance.Members()
	}
	return scheduler.Members{Live: []string{n.settings.NodeID}, Eligible: []string{n.settings.NodeID}}
}

// redirect is command.Config.Redirect.
func (n *node) redirect() error {
	switch leader, at := n.cluster.Leader(); {
	case leader == "":
		return &failure.NoLeaderAddress{Reason: "no leader is known"}
	case leader == n.settings.NodeID:
		return &failure.NoLeaderAddress{Leader: leader, Reason: fmt.Sprintf("node '%s' is about to lead, or to hand over", leader)}
	case at.Session == "":
		return &failure.NoLeaderAddress{Leader: leader, Reason: fmt.Sprintf("node '%s' leads, at an unknown address", leader)}
	default:
		return &failure.NotLeader{Leader: leader, Address: at.Session}
	}
}

// sessionAddresses is session.Config.Nodes. It leaves out nodes that were dropped.
func (n *node) sessionAddresses() (addresses []string) {
	membership := n.consensus.Status().Membership
	for _, p := range n.cluster.Peers() {
		if _, isMember := membership.Member(p.Member); p.Addresses.Session != "" && (isMember || p.Available) {
			addresses = append(addresses, p.Addresses.Session)
		}
	}
	return addresses
}

// status describes the cluster for SHOW CLUSTER STATUS.
func (n *node) status() *inspect.Cluster {
	status := n.consensus.Status()
	c := &inspect.Cluster{
		ID: n.config.cluster, Self: n.settings.NodeID, Role: status.Role.String(), Term: status.Leadership.Term,
		Index: status.LastIndex, Applied: status.Applied.Index,
	}
	for _, m := range status.Membership.Members {
		c.Members = append(c.Members, inspect.Member{Name: m.Node, Address: m.Address, Voter: status.Membership.IsVoter(m.ID)})
		if m.ID == status.Leadership.Leader {
			c.Leader = m.Node
		}
	}
	for _, d := range n.state.View().Domains() {
		if _, here := n.application.Installation(d.Record.Name); n.commands.Failure(d.Record.Name) != nil || n.cluster != nil && here != nil {
			c.Failed = append(c.Failed, d.Record.Name)
		}
	}
	if n.cluster != nil {
		c.Seeds, c.UnavailabilityInterval = n.config.member.Seeds, n.config.member.Unavailability
		c.Peers = slices.DeleteFunc(n.cluster.Peers(), func(p cluster.Peer) bool {
			return p.Node == c.Self || status.Membership.Excludes(p.Node, p.Incarnation) && !p.Available
		})
		c.Now, c.Expiring = time.Now(), n.expiring()
	}
	return c
}
