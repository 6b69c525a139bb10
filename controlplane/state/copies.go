package state

import (
	"errors"
	"slices"

	"nervix/controlplane/scheduler"
	"nervix/generated/model"
	"nervix/generated/record"
)

// Copies finds which cluster nodes have the state of a node. A cluster of release 2 knows of none.
func (v *View) Copies(domain string, k model.Key) (*record.Copies, bool) {
	return v.copies.Get(modelName(domain, k))
}

// Holders lists the cluster nodes that have every confirmed write of the state of a node.
func (v *View) Holders(domain string, k model.Key) []string {
	if c, exists := v.Copies(domain, k); exists {
		return c.Holders
	}
	return nil
}

// Holds reports whether a cluster node owns a node of any domain, or is a replica or a holder of a state.
func (v *View) Holds(node string) bool {
	return v.IsHolder(node) ||
		slices.ContainsFunc(v.Domains(), func(d *Domain) bool {
			return slices.ContainsFunc(d.Record.Nodes, func(n record.ScheduledNode) bool { return n.Primary == node || slices.Contains(n.Replicas, node) })
		})
}

// IsHolder reports whether a cluster node is a holder of any state.
func (v *View) IsHolder(node string) bool {
	return slices.ContainsFunc(v.copies.Values(), func(c *record.Copies) bool { return slices.Contains(c.Holders, node) })
}

// HeldOnlyBy lists the states that have no holder but one cluster node.
func (v *View) HeldOnlyBy(node string) []*record.Copies {
	return slices.DeleteFunc(v.copies.Values(), func(c *record.Copies) bool { return !slices.Equal(c.Holders, []string{node}) })
}

// HeldSince lists the states that have holders, and have not begun anew after an index.
func (v *View) HeldSince(index uint64) []*record.Copies {
	return slices.DeleteFunc(v.copies.Values(), func(c *record.Copies) bool { return len(c.Holders) == 0 || c.Born > index })
}

func (w *work) putCopies(c record.Copies) error {
	name := modelName(c.Domain, c.Key)
	c.Changed = w.entry.Index
	w.copies.Set(name, &c)
	return w.put(key(kindCopies, name), &c)
}

func (w *work) removeCopies(domain string, k model.Key) {
	name := modelName(domain, k)
	_, existed := w.copies.Get(name)
	if existed {
		w.copies.Delete(name)
		w.remove(key(kindCopies, name))
	}
}

// stateful lists the entries of the nodes of a domain that save state.
func (d *Domain) stateful() (entries []*record.ScheduledNode) {
	for _, m := range d.Schedule.Models {
		if scheduler.Saves(m) {
			entries = append(entries, scheduler.Entries(d.Schedule, m.ModelKey())...)
		}
	}
	return entries
}

// beginCopies gives every state its owner as the only holder. The reign is new, because the stranded copies of former
// owners have reign 0 too.
func (w *work) beginCopies() (err error) {
	for _, d := range w.Domains() {
		for _, entry := range d.stateful() {
			c := record.Copies{Domain: d.Record.Name, Key: entry.Key, Reign: w.entry.Index}
			if d.Record.StartVersion > 0 {
				c.Holders = []string{entry.Primary}
			}
			err = errors.Join(err, w.putCopies(c))
		}
	}
	return err
}

// followSchedule creates, changes and removes the copies of a domain with its nodes. before is nil for a new domain.
func (w *work) followSchedule(before, after *Domain) (err error) {
	if !w.Replicates() || before == nil {
		return nil
	}
	name, stays := after.Record.Name, map[model.Key]bool{}
	for _, entry := range after.stateful() {
		stays[entry.Key] = true
		known, exists := w.Copies(name, entry.Key)
		old := scheduler.Find(before.Schedule, entry.Key)
		if !exists || old == nil {
			ancestors := w.ancestors(before, after, entry.Key)
			err = errors.Join(err, w.putCopies(record.Copies{
				Domain: name, Key: entry.Key, Born: w.entry.Index, Owned: w.entry.Index, Reign: w.entry.Index, Ancestors: ancestors,
			}))
			if ancestors != nil {
				stays[model.Key{Kind: entry.Key.Kind, Name: ancestors[0]}] = true
				err = errors.Join(err, w.disown(name, model.Key{Kind: entry.Key.Kind, Name: ancestors[0]}))
			}
			continue
		}
		c := *known
		if old.Primary == entry.Primary && slices.Equal(old.Replicas, entry.Replicas) {
			continue
		}
		if old.Primary != entry.Primary {
			c.Owned = w.entry.Index
		}
		if entry.Failovers-entry.Recoveries > old.Failovers-old.Recoveries {
			c.Holders = nil // without replicas, the new owner does not wait for the state
		}
		err = errors.Join(err, w.putCopies(c))
	}
	for _, entry := range before.Record.Nodes {
		if !stays[entry.Key] {
			w.removeLineage(name, entry.Key, stays)
		}
	}
	return err
}

// followMembers takes the cluster nodes that a change of the members drops out of the holders. Those of a recovered
// cluster stay: they may come back with their copies.
func (w *work) followMembers(before *View) error {
	return w.dropHolders(func(node string) bool { return before.IsMember(node) && !w.IsMember(node) }, true)
}

// VisitHolderRemoval gives up the copies of a former member.
func (e *effects) VisitHolderRemoval(c *record.HolderRemoval) error {
	return e.dropHolders(func(node string) bool { return node == c.Node && !e.IsMember(node) }, true)
}

// dropHolders takes some nodes out of all holders. With anew, a state that has none left is born again, so that no
// leftover copy returns.
func (w *work) dropHolders(gone func(node string) bool, anew bool) (err error) {
	for _, known := range w.copies.Values() {
		c := *known
		if c.Holders = slices.DeleteFunc(slices.Clone(c.Holders), gone); len(c.Holders) == len(known.Holders) {
			continue
		}
		if len(c.Holders) == 0 {
			if c.Holders = nil; anew {
				c.Born, c.Reign = w.entry.Index, w.entry.Index
			}
		}
		err = errors.Join(err, w.putCopies(c))
	}
	return err
}

// copiesOf returns those of a state whose primary is a cluster node.
func (w *work) copiesOf(domain string, k model.Key, primary string) (record.Copies, bool) {
	c, exists := w.Copies(domain, k)
	if !exists {
		return record.Copies{}, false
	}
	d, _ := w.Domain(domain)
	entry := scheduler.Find(d.Schedule, k)
	return *c, entry != nil && entry.Primary == primary
}

func (w *work) beginReign(command *record.BeginReign) (Answer, error) {
	c, owns := w.copiesOf(command.Domain, command.Key, command.Node)
	if !owns || c.Owned != command.Owned {
		return Answer{Stale: true}, nil
	}
	c.Reign = w.entry.Index
	return Answer{}, errors.Join(w.putCopies(c), w.fenceAncestors(&c))
}

// setHolders is stale after any change since its base. A late command would name a node that has purged its copy, or
// has missed writes.
func (w *work) setHolders(command *record.SetHolders) (Answer, error) {
	c, owns := w.copiesOf(command.Domain, command.Key, command.Node)
	if !owns || c.Reign != command.Reign || c.Changed > command.Base {
		return Answer{Stale: true}, nil
	}
	ancestors := w.AncestorsOf(&c)
	c.Holders, c.Ancestors = command.Holders, nil
	return Answer{}, errors.Join(w.putCopies(c), w.releaseAncestors(ancestors))
}
