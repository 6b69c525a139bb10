package execution

import (
	"slices"

	"nervix/generated/message"
	"nervix/runtime/node"
)

// finishInlets lets the inlets that a snapshot has no more deliver what they have admitted. Those rows are for the
// consumers that were here before, so no new one is attached yet.
func (d *Domain) finishInlets(s *Snapshot) {
	for c, inlet := range d.running.channels.inlets {
		if s.channels.inlets[c] == nil {
			inlet.Finish()
		}
	}
}

// passToOwners gives the rows that wait for the former owner of a relay to the new one.
func (d *Domain) passToOwners(s *Snapshot) {
	for c, outlet := range d.running.channels.outlets {
		if c.Role != message.RoleProduced || s.channels.outlets[c] != nil {
			continue
		}
		if next := s.outlet(c.Relay, c.Role, s.layout.owners[c.Relay]); next != nil || s.layout.owns(c.Relay) {
			outlet.PassToOwner(next)
		}
	}
}

// passToConsumers gives the rows that wait for the former owner of consumers to their new tasks, or to the new outlets
// that lead there. An outlet that exists already has sent those rows, and its other consumers must not get them twice.
// If one consumer lies behind such an outlet, the rows end with the old one and are counted.
func (d *Domain) passToConsumers(s *Snapshot, fresh []*node.Task) {
	fresh = slices.Clone(fresh)
	for c, outlet := range d.running.channels.outlets {
		if c.Role != message.RoleRouted || s.channels.outlets[c] != nil || !s.layout.owns(c.Relay) {
			continue
		}
		var successors []*node.Task
		for _, f := range d.running.layout.consumers[c.Relay] {
			if slices.Contains(d.running.layout.hosts[f.identity], c.Peer) {
				successors = append(successors, s.taskFor(f, c.Relay))
			}
		}
		if !slices.ContainsFunc(successors, func(t *node.Task) bool { return !slices.Contains(fresh, t) }) {
			outlet.PassToConsumers(successors)
			// Two lost nodes were to get the same rows.
			fresh = slices.DeleteFunc(fresh, func(t *node.Task) bool {
				return t.Identity() == outlet.Task.Identity() && slices.Contains(successors, t)
			})
		}
	}
}

// taskFor returns what takes the rows of a relay for a step: its task, or the outlet to its owner. It is nil for a step
// that is gone.
func (s *Snapshot) taskFor(step *flow, relay string) *node.Task {
	for _, host := range s.layout.hosts[step.identity] {
		if outlet := s.outlet(relay, message.RoleRouted, host); outlet != nil {
			return outlet.Task
		}
	}
	return s.byID[step.identity].task
}
