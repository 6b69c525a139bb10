package server

import (
	"context"
	"fmt"

	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// ownership is the claim of this node to an ingestor or emitter.
type ownership struct {
	*Server
	id, domain string
	step       model.Key
}

// ownershipOf returns nil where nothing tells this cluster from another that runs the same script.
func (m *member) ownershipOf(domain string, step revision.Identity) connector.Ownership {
	view := m.state.View()
	if view.Membership.Birth == 0 || !view.Replicates() {
		return nil
	}
	return m.claim(view.Membership.Birth, domain, step)
}

// ownershipOf returns nil for an ingestor, which no other node can take over. A server that has never been a
// member of a cluster has no birth, and goes by its store.
func (s single) ownershipOf(domain string, step revision.Identity) connector.Ownership {
	if step.Kind != revision.NodeKindEmitter {
		return nil
	}
	birth := s.state.View().Membership.Birth
	if birth == 0 {
		birth = s.nodes.Identity()
	}
	return s.claim(birth, domain, step)
}

func (s *Server) claim(birth uint64, domain string, step revision.Identity) connector.Ownership {
	d, err := s.state.View().Domain(domain)
	if err != nil {
		return nil
	}
	claimed := ownership{s, fmt.Sprintf("%x %d %q %q", birth, d.Record.Born, domain, step.Name), domain, model.Key{Kind: model.KindIngestor, Name: step.Name}}
	if step.Kind == revision.NodeKindEmitter {
		claimed.id += " emitter"
		claimed.step.Kind = model.KindEmitter
	}
	return claimed
}

func (o ownership) ID() string { return o.id }

func (o ownership) Confirmed(ctx context.Context) bool {
	view, err := o.commands.Read(ctx)
	return err == nil && o.owns(view, o.domain, o.step)
}

func (s *Server) owns(view *state.View, domain string, step model.Key) bool {
	d, err := view.Domain(domain)
	if err != nil {
		return false
	}
	scheduled := scheduler.Find(d.Schedule, step)
	return scheduled != nil && scheduled.Primary == s.settings.NodeID
}
