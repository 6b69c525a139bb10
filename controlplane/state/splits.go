package state

import (
	"errors"
	"slices"

	"nervix/controlplane/scheduler"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/runtime/partition"
)

// A split ends a partition and makes heirs of it. Its record.Copies stays, without an entry in the schedule:
//
//   - Its former owner may make a last write to the holders, as in a handoff. The first reign of an heir ends that.
//   - The holders keep their copies until every heir has holders of its own.
//   - The record itself goes only with its step. A former owner would take a place without one for its own, and confirm
//     writes that nobody reads.

// ancestors returns record.Copies.Ancestors of a new partition. A step that goes to another branch inherits nothing.
func (w *work) ancestors(before, after *Domain, k model.Key) []string {
	parent := scheduler.Parent(before.Schedule, k)
	if parent == nil || before.Record.StartVersion == 0 || before.branchOf(k) != after.branchOf(k) {
		return nil
	}
	if c, exists := w.Copies(after.Record.Name, parent.Key); exists {
		return append([]string{parent.Key.Name}, c.Ancestors...)
	}
	return nil
}

func (d *Domain) branchOf(k model.Key) (branch string) {
	if graph, err := d.Graph(); err == nil {
		branch, _ = graph.Partitions(scheduler.Declared(k))
	}
	return branch
}

// AncestorsOf returns the copies that a new partition may inherit from, the nearest first.
func (v *View) AncestorsOf(heir *record.Copies) (list []record.Copies) {
	for _, name := range heir.Ancestors {
		if c, exists := v.Copies(heir.Domain, model.Key{Kind: heir.Key.Kind, Name: name}); exists {
			list = append(list, *c)
		}
	}
	return list
}

// Inherits reports whether a new partition may need a copy that a cluster node holds.
func (v *View) Inherits(domain string, k model.Key, holder string) bool {
	heir, exists := v.Copies(domain, k)
	return exists && slices.ContainsFunc(v.AncestorsOf(heir), func(c record.Copies) bool { return slices.Contains(c.Holders, holder) })
}

// Splitting reports whether a partition of a domain has yet to inherit its state.
func (v *View) Splitting(domain string) bool {
	d, err := v.Domain(domain)
	return err == nil && d.Schedule != nil && slices.ContainsFunc(d.Schedule.Nodes, func(entry record.ScheduledNode) bool {
		heir, exists := v.Copies(domain, entry.Key)
		return exists && len(heir.Ancestors) > 0
	})
}

// disown takes a state that is split from its primary.
func (w *work) disown(domain string, k model.Key) error {
	known, _ := w.Copies(domain, k)
	c := *known
	c.Owned = w.entry.Index
	return w.putCopies(c)
}

// fenceAncestors ends the last reign of each, once: every change interrupts the heirs that are copying.
func (w *work) fenceAncestors(heir *record.Copies) (err error) {
	for _, c := range w.AncestorsOf(heir) {
		if c.Reign < c.Owned {
			c.Reign = w.entry.Index
			err = errors.Join(err, w.putCopies(c))
		}
	}
	return err
}

// releaseAncestors lets the holders purge those that no partition needs any more.
func (w *work) releaseAncestors(ancestors []record.Copies) (err error) {
	for _, c := range ancestors {
		d, _ := w.Domain(c.Domain)
		if !slices.ContainsFunc(scheduler.Entries(d.Schedule, scheduler.Declared(c.Key)), func(entry *record.ScheduledNode) bool {
			heir, _ := w.Copies(c.Domain, entry.Key)
			return slices.Contains(heir.Ancestors, c.Key.Name)
		}) {
			c.Holders = nil
			err = errors.Join(err, w.putCopies(c))
		}
	}
	return err
}

// removeLineage removes the copies of a state that ends, and of all that it may have been split from.
func (w *work) removeLineage(domain string, k model.Key, spared map[model.Key]bool) {
	declared, part := partition.Parse(k.Name)
	for count := 1; count <= part.Count; count++ {
		if earlier := (partition.Part{Number: part.Number % count, Count: count}); part.Within(earlier) {
			if k.Name = earlier.Name(declared); !spared[k] {
				w.removeCopies(domain, k)
			}
		}
	}
}
