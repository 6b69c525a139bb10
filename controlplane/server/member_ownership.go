package server

import (
	"context"
	"fmt"

	"nervix/controlplane/scheduler"
	"nervix/generated/model"
	"nervix/runtime/connector"
)

// ownership is the claim of this node to an ingestor.
type ownership struct {
	*member
	id, domain, ingestor string
}

// ownershipOf returns nil where nothing tells this cluster from another that runs the same script.
func (m *member) ownershipOf(domain, ingestor string) connector.Ownership {
	view := m.state.View()
	d, err := view.Domain(domain)
	if err != nil || view.Membership.Birth == 0 || !view.Replicates() {
		return nil
	}
	return ownership{m, fmt.Sprintf("%x %d %q %q", view.Membership.Birth, d.Record.Born, domain, ingestor), domain, ingestor}
}

func (o ownership) ID() string { return o.id }

func (o ownership) Confirmed(ctx context.Context) bool {
	view, err := o.commands.Read(ctx)
	if err != nil {
		return false
	}
	d, err := view.Domain(o.domain)
	if err != nil {
		return false
	}
	scheduled := scheduler.Find(d.Schedule, model.Key{Kind: model.KindIngestor, Name: o.ingestor})
	return scheduled != nil && scheduled.Primary == o.settings.NodeID
}
