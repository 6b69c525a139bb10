package state

import (
	"bytes"
	"errors"
	"slices"

	"nervix/generated/machine"
	"nervix/generated/model"
	"nervix/generated/record"
)

// OwnedElsewhere reports whether a Takeover by the cluster node would change anything.
func (v *View) OwnedElsewhere(node string) bool {
	var placements [][]record.ScheduledNode
	for _, d := range v.Domains() {
		placements = append(placements, d.Record.Nodes)
	}
	for _, s := range v.pendingSteps() {
		placements = append(placements, placementOf(s.Effect))
	}
	return slices.ContainsFunc(slices.Concat(placements...), func(n record.ScheduledNode) bool { return !n.EveryNode && n.Primary != node })
}

// NewTo lists the nodes of a domain whose state a cluster node has never had.
func (v *View) NewTo(d *Domain, node string) (keys []model.Key) {
	for _, n := range d.Record.Nodes {
		if !n.EveryNode && n.Primary != node && !slices.Contains(n.Former, node) && !slices.Contains(v.Holders(d.Record.Name, n.Key), node) {
			keys = append(keys, n.Key)
		}
	}
	return keys
}

// pendingSteps lists the frozen steps that are still to be applied.
func (v *View) pendingSteps() []*record.Step {
	return slices.DeleteFunc(v.steps.Values(), func(s *record.Step) bool { return s.Effect == nil || machine.StepState(s.State).Terminal() })
}

func placementOf(effect record.Effect) []record.ScheduledNode {
	switch c := effect.(type) {
	case *record.ModelChange:
		return c.Nodes
	case *record.LifecycleChange:
		return c.Nodes
	case *record.DomainAlteration:
		return c.Nodes
	case *record.Relocation:
		return c.Nodes
	}
	return nil
}

// takeover gives all placed nodes to one cluster node. Frozen steps follow in the same write, so the revisions
// of the domains can stay: a COMMIT that the former leader began goes on, and moves nothing back.
func (w *work) takeover(c *record.Takeover) error {
	give := func(nodes []record.ScheduledNode) {
		for i := range nodes {
			n := &nodes[i]
			if n.EveryNode || n.Primary == c.Node {
				continue
			}
			if !slices.Contains(n.Former, n.Primary) {
				n.Former = append(n.Former, n.Primary)
			}
			n.Primary, n.Replicas = c.Node, nil
		}
	}
	steps, former := w.pendingSteps(), &work{View: w.fork()}
	w.change()
	for _, d := range w.Domains() {
		r := d.Record.Clone()
		give(r.Nodes)
		if err := w.putDomain(r, d.Schedule.Models); err != nil {
			return err
		}
	}
	// What this disk has is all that there is.
	return errors.Join(w.dropHolders(func(string) bool { return true }, false), w.replace(steps, former, give))
}

// keepRestorable keeps a replacement valid, if it was so before the owners changed.
func (w *work) keepRestorable(r *record.Replacement, former *work) error {
	if r == nil {
		return nil
	}
	before, err := former.schedule(r.Change.Domain)
	if err == nil && bytes.Equal(before, r.After) {
		r.After, err = w.schedule(r.Change.Domain)
	}
	return err
}
