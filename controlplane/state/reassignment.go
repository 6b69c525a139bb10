package state

import (
	"errors"
	"slices"

	"nervix/controlplane/consensus"
	"nervix/controlplane/scheduler"
	"nervix/generated/model"
	"nervix/generated/record"
)

// Premises returns what the leader of a term decides a failover by; nil while the cluster cannot check them.
func (v *View) Premises(term uint64) *record.Premises {
	if !v.Replicates() {
		return nil
	}
	p := &record.Premises{Term: term, Cordoned: v.Cordoned}
	for _, id := range v.Membership.Voters {
		p.Voters = append(p.Voters, uint64(id))
	}
	return p
}

// reassign gives a domain the owners and listeners that the live cluster nodes allow. It ignores the fence of a COMMIT,
// which may be waiting for the lost node. The frozen steps of that COMMIT follow in the same write.
func (w *work) reassign(c *record.Reassignment) (Answer, error) {
	d, err := w.Domain(c.Domain)
	if err != nil || d.Record.Revision != c.Base || c.Premises != nil && !c.Premises.Equal(w.Premises(w.entry.Term)) {
		return Answer{Stale: true}, nil
	}
	changed := map[model.Key][2]record.ScheduledNode{}
	for i, after := range c.Nodes {
		if before := d.Record.Nodes[i]; !before.Equal(&after) {
			changed[after.Key] = [2]record.ScheduledNode{before, after}
		}
	}
	follow := func(nodes []record.ScheduledNode) {
		for i := range nodes {
			switch change, differs := changed[nodes[i].Key]; {
			case differs && change[0].Primary == nodes[i].Primary:
				resets, rewind := nodes[i].Resets, nodes[i].Rewind // the step may add one
				nodes[i] = *change[1].Clone()
				nodes[i].Resets, nodes[i].Rewind = resets, rewind
			case differs && w.Replicates():
				// The step moves it. A count that went back would let the lost owner take itself for the present one.
				nodes[i].Failovers, nodes[i].Recoveries = max(nodes[i].Failovers, change[1].Failovers), max(nodes[i].Recoveries, change[1].Recoveries)
			}
		}
	}
	steps, former := w.pendingSteps(), &work{View: w.fork()}
	r := d.Record.Clone()
	r.Revision, r.Nodes = w.change(), c.Nodes
	if err := w.putDomain(r, d.Schedule.Models); err != nil {
		return Answer{}, err
	}
	return Answer{}, w.replace(slices.DeleteFunc(steps, func(s *record.Step) bool { return domainOf(s.Effect) != c.Domain }), former, follow)
}

// replace changes the placements of frozen steps.
func (w *work) replace(steps []*record.Step, former *work, change func([]record.ScheduledNode)) error {
	for _, s := range steps {
		s = s.Clone()
		change(placementOf(s.Effect))
		if s.Replaced != nil {
			change(s.Replaced.Change.Nodes)
		}
		if err := errors.Join(w.keepRestorable(s.Replaced, former), w.putStep(s)); err != nil {
			return err
		}
	}
	return nil
}

// domainOf returns the domain of an effect with a placement.
func domainOf(effect record.Effect) string {
	switch c := effect.(type) {
	case *record.ModelChange:
		return c.Domain
	case *record.LifecycleChange:
		return c.Domain
	case *record.DomainAlteration:
		return c.Domain
	case *record.Relocation:
		return c.Domain
	}
	return ""
}

// Load returns scheduler.Members.Load for a domain.
func (v *View) Load(domain string) map[string]int {
	load := map[string]int{}
	for _, d := range v.Domains() {
		if d.Record.Name != domain {
			scheduler.Load(d.Schedule, load)
		}
	}
	return load
}

// CountOwned counts the nodes of a domain that a cluster node owns.
func (d *Domain) CountOwned(node string) (count int) {
	for i := range d.Record.Nodes {
		if d.Record.Nodes[i].Primary == node {
			count++
		}
	}
	return count
}

// CountOwned is Domain.CountOwned for all domains.
func (v *View) CountOwned(node string) (count int) {
	for _, d := range v.Domains() {
		count += d.CountOwned(node)
	}
	return count
}

// IsMember reports whether a cluster node is in the committed membership.
func (v *View) IsMember(node string) bool {
	return slices.ContainsFunc(v.Membership.Members, func(m consensus.Member) bool { return m.Node == node })
}

// VisitCordoning keeps new owners away from a cluster node, or lets them come again.
func (e *effects) VisitCordoning(c *record.Cordoning) error {
	cordoned := slices.DeleteFunc(slices.Clone(e.Cordoned), func(node string) bool { return node == c.Node })
	if c.Cordoned {
		cordoned = append(cordoned, c.Node)
		slices.Sort(cordoned)
	}
	if e.Cordoned = cordoned; len(cordoned) == 0 {
		e.Cordoned = nil
	}
	return nil
}
