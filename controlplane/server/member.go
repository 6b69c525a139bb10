package server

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
func (s *Server) openHub() error {
	c, l := &s.config, s.listeners
	if l.interconnect == nil {
		return nil
	}
	endpoint := advertised(c.advertise.interconnect, c.listen.interconnect, l.interconnect, "")
	credentials, err := readCredentials(c.identity, interconnect.Identity{Cluster: c.cluster, Node: c.consensus.Self.Node, Endpoint: endpoint})
	if err != nil {
		return err
	}
	if s.hub, err = interconnect.New(interconnect.Config{Credentials: credentials, Listener: l.interconnect, Logger: s.log}); err != nil {
		return err
	}
	s.hub.Watch(c.identity.Read)
	c.consensus.Self.Address = endpoint
	c.member.Addresses = cluster.Addresses{
		Session: advertised(c.advertise.sessions, c.listen.sessions, l.session, endpoint),
		HTTP:    advertised(c.advertise.intake, c.listen.intake, l.intake, endpoint),
		HTTPS:   advertised(c.advertise.secure, c.listen.secure, l.secure, endpoint),
	}
	return nil
}

// openMember starts consensus, alone or over the interconnect.
func (s *Server) openMember(ctx context.Context, config consensus.Config) (_ *consensus.Node, err error) {
	membership := s.state.View().Membership
	if s.hub == nil {
		if len(membership.Members) > 1 {
			return nil, invalid("interconnect-listen", "is needed, because the store belongs to a cluster of several nodes")
		}
		if membership.Birth != 0 {
			config.Self.ID = 0 // The store has drawn its own.
		}
		return consensus.Open(ctx, config)
	}
	member := s.config.member
	member.Hub, member.Consensus, member.Logger = s.hub, config, s.log
	if s.cluster, err = cluster.Start(ctx, member); err != nil {
		return nil, err
	}
	s.hub.Start()
	if membership.IsZero() && !member.Found {
		s.log.Info("waiting to be added to a cluster; exactly one node of a new cluster needs --found-cluster", "seeds", member.Seeds)
	}
	return s.cluster.Node(), nil
}

// closeMember ends consensus and the transport.
func (s *Server) closeMember() (err error) {
	if s.cluster != nil {
		err = s.cluster.Close()
	} else if s.consensus != nil {
		err = s.consensus.Close()
	}
	if s.hub != nil {
		s.hub.Close()
	}
	return err
}

// memberErr returns why consensus has ended by itself.
func (s *Server) memberErr() error {
	if behind, is := errors.AsType[*failure.StoreBehind](s.consensus.Err()); is {
		return behind // It has the advice.
	}
	if s.cluster != nil {
		return cmp.Or(s.consensus.Err(), s.cluster.Err())
	}
	return s.consensus.Err()
}

// members are the cluster nodes that count for schedules.
func (s *Server) members() scheduler.Members {
	if s.attendance != nil {
		return s.attendance.Members()
	}
	return scheduler.Members{Live: []string{s.settings.NodeID}, Eligible: []string{s.settings.NodeID}}
}

// redirect is command.Config.Redirect.
func (s *Server) redirect() error {
	switch leader, at := s.cluster.Leader(); {
	case leader == "":
		return &failure.NoLeaderAddress{Reason: "no leader is known"}
	case leader == s.settings.NodeID:
		return &failure.NoLeaderAddress{Leader: leader, Reason: fmt.Sprintf("node '%s' is about to lead, or to hand over", leader)}
	case at.Session == "":
		return &failure.NoLeaderAddress{Leader: leader, Reason: fmt.Sprintf("node '%s' leads, at an unknown address", leader)}
	default:
		return &failure.NotLeader{Leader: leader, Address: at.Session}
	}
}

// sessionAddresses is session.Config.Nodes. It leaves out nodes that were dropped.
func (s *Server) sessionAddresses() (addresses []string) {
	membership := s.consensus.Status().Membership
	for _, p := range s.cluster.Peers() {
		if _, isMember := membership.Member(p.Member); p.Addresses.Session != "" && (isMember || p.Available) {
			addresses = append(addresses, p.Addresses.Session)
		}
	}
	return addresses
}

// status describes the cluster for SHOW CLUSTER STATUS.
func (s *Server) status() *inspect.Cluster {
	status := s.consensus.Status()
	c := &inspect.Cluster{
		ID: s.config.cluster, Self: s.settings.NodeID, Role: status.Role.String(), Term: status.Leadership.Term,
		Index: status.LastIndex, Applied: status.Applied.Index,
	}
	for _, m := range status.Membership.Members {
		c.Members = append(c.Members, inspect.Member{Name: m.Node, Address: m.Address, Voter: status.Membership.IsVoter(m.ID)})
		if m.ID == status.Leadership.Leader {
			c.Leader = m.Node
		}
	}
	for _, d := range s.state.View().Domains() {
		if _, here := s.application.Installation(d.Record.Name); s.commands.Failure(d.Record.Name) != nil || s.cluster != nil && here != nil {
			c.Failed = append(c.Failed, d.Record.Name)
		}
	}
	if s.cluster != nil {
		c.Seeds, c.UnavailabilityInterval = s.config.member.Seeds, s.config.member.Unavailability
		c.Peers = slices.DeleteFunc(s.cluster.Peers(), func(p cluster.Peer) bool {
			return p.Node == c.Self || status.Membership.Excludes(p.Node, p.Incarnation) && !p.Available
		})
		c.Now, c.Expiring = time.Now(), s.expiring()
	}
	return c
}
