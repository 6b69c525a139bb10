package inspect

import (
	"cmp"
	"slices"
	"strings"

	"nervix/controlplane/cluster"
	"nervix/controlplane/state"
	"nervix/generated/document"
	"nervix/generated/message"
	"nervix/generated/statement"
)

// StatusDocument is Status as a document. The readings are those of the nodes that answered, this one included.
func StatusDocument(c *Cluster, view *state.View, readings []Reading, mayRead func(domain string) bool) *document.ClusterStatus {
	d := &document.ClusterStatus{Cluster: c.ID, Self: c.Self, Term: c.Term, Release: uint64(view.Release()), HTTP: c.HTTP, HTTPS: c.HTTPS}
	if c.Leader != "" {
		d.Leader = &c.Leader
	}
	answers, applied := map[string]*message.Readings{}, uint64(0)
	for _, r := range readings {
		if answers[r.Node] = r.Readings; r.Vitals != nil {
			applied = max(applied, r.Vitals.Applied)
		}
	}
	for _, m := range slices.SortedStableFunc(slices.Values(c.Members), func(a, b Member) int { return cmp.Compare(a.Name, b.Name) }) {
		member := c.member(m, view, answers[m.Name] != nil)
		if answer := answers[m.Name]; answer != nil && answer.Vitals != nil {
			v := answer.Vitals
			member.Version, member.Lag, member.MemoryBytes, member.MemoryLimitBytes = &v.Version, new(applied-v.Applied), &v.Memory, &v.MemoryLimit
		}
		d.Members = append(d.Members, member)
	}
	for _, domain := range view.Domains() {
		d.Domains = append(d.Domains, document.DomainStatus{Name: domain.Record.Name, Status: DomainStatus(view, domain.Record), Pace: Pace(domain.Record)})
	}
	warnings, hidden := c.readableWarnings(view, mayRead)
	for _, line := range warnings {
		d.Warnings = append(d.Warnings, strings.TrimPrefix(line, "- "))
	}
	d.HiddenWarnings = hidden
	return d
}

func (c *Cluster) member(m Member, view *state.View, answered bool) document.Member {
	member := document.Member{
		Name: m.Name, Address: m.Address, Role: document.RoleLearner, Health: document.HealthOk,
		Cordoned: slices.Contains(view.Cordoned, m.Name), Parts: view.CountOwned(m.Name),
	}
	if m.Name == c.Leader {
		member.Role = document.RoleLeader
	} else if m.Voter {
		member.Role = document.RoleVoter
	}
	for _, e := range view.Unfinished() {
		if drain, is := e.Statement.(*statement.DrainNode); is && drain.Node == m.Name {
			member.Draining = true
		}
	}
	var peer cluster.Peer
	if at := slices.IndexFunc(c.Peers, func(p cluster.Peer) bool { return p.Node == m.Name }); at >= 0 {
		peer = c.Peers[at]
	}
	member.Draining = member.Draining || peer.Stage == cluster.Terminating && peer.Available
	if answered {
		return member
	}
	if member.Health = document.HealthUnavailable; peer.Available {
		member.Health = document.HealthSilent
	}
	switch peer.Health.Outcome {
	case cluster.Unobserved:
	case cluster.Failed:
		member.SilentSeconds = new(c.Now.Sub(peer.Health.Since).Seconds())
	default:
		member.SilentSeconds = new(c.Now.Sub(peer.Health.At).Seconds())
	}
	return member
}
