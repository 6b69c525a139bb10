package command

import (
	"context"
	"slices"

	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/metric"
	"nervix/generated/record"
)

// members returns the cluster nodes that count for the schedules of a view.
func (s *Service) members(v *state.View) scheduler.Members {
	m := s.config.Members()
	m.Eligible = slices.DeleteFunc(slices.Clone(m.Eligible), func(node string) bool { return slices.Contains(v.Cordoned, node) })
	return m
}

// Outdated reports whether the schedule of a domain does not fit the live cluster nodes.
func (s *Service) Outdated(d *state.Domain) bool {
	return s.config.Spread && scheduler.Outdated(d.Schedule, s.config.Members())
}

// Reassign gives other owners to what lost cluster nodes had of a domain, and lets its listeners follow the live ones.
// The installer then installs that. It fails with failure.NoSchedulableNode, or like a proposal.
func (s *Service) Reassign(ctx context.Context, domain string) error {
	changed, err := s.reassign(ctx, domain)
	if startup := s.startup(domain); changed && startup != nil {
		startup.Restart()
	}
	return err
}

func (s *Service) reassign(ctx context.Context, domain string) (changed bool, _ error) {
	for range attempts {
		view := s.View()
		d, dropped := view.Domain(domain)
		if dropped != nil || !s.Outdated(d) {
			return false, nil
		}
		graph, err := d.Graph()
		if err != nil {
			return false, err
		}
		members := s.members(view)
		members.Load = view.Load(domain)
		next, err := scheduler.Repair(d.Schedule, graph, d.Record.Placement, members)
		if err != nil {
			return false, err
		}
		stale, err := s.try(ctx, &record.Reassignment{Domain: domain, Base: d.Record.Revision, Nodes: next.Nodes})
		if stale {
			continue
		}
		if err == nil {
			s.tellFailovers(d, next)
		}
		return err == nil, err
	}
	return false, nil
}

func (s *Service) tellFailovers(d *state.Domain, next *record.DomainSchedule) {
	for _, key := range scheduler.Moved(d.Schedule, next) {
		s.config.Metrics.FailoversTotal.With(metric.DomainLabels{Domain: d.Record.Name}).Inc()
		s.config.Logger.Warn("a part of a graph has lost its owner and gets another", "domain", d.Record.Name, "kind", key.Kind.Text(), "name", key.Name,
			"from", scheduler.Find(d.Schedule, key).Primary, "to", scheduler.Find(next, key).Primary)
	}
}

// Reinstall installs a domain again although its schedule is the same: a cluster node has begun anew.
func (s *Service) Reinstall(domain string) { s.tenure.Load().installer.Again(domain) }

// follow returns once no schedule counts on a cluster node that is gone.
func (s *Service) follow(ctx context.Context) error {
	for _, d := range s.View().Domains() {
		if !s.Outdated(d) {
			continue
		}
		if err := s.Reassign(ctx, d.Record.Name); err != nil {
			return err
		}
		if s.startup(d.Record.Name) == nil && s.Down(d.Record.Name) == nil {
			_, _ = s.installed(ctx, d.Record.Name) // the status shows a domain that fails
		}
	}
	return ctx.Err()
}
