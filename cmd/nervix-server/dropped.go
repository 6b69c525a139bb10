package main

import (
	"context"
	"errors"

	"nervix/controlplane/state"
)

// clearDropped frees the disk of dropped domains and resources, whether or not this node leads, until the context ends.
// That a namesake inherits nothing does not depend on it.
func (n *node) clearDropped(ctx context.Context) {
	var before *state.View
	for ctx.Err() == nil {
		view, changed := n.state.Watch()
		if before == nil || before.Revision != view.Revision {
			if err := errors.Join(n.clearState(view), n.clearContent(before, view)); err != nil {
				n.log.Warn("files of a dropped domain or resource stay", "error", err)
			}
			before = view
		}
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
}

// clearState forgets the saved state of dropped domains. A view that is older than a claim says nothing about it.
func (n *node) clearState(view *state.View) error {
	return n.nodes.Release(func(domain string, claimed uint64) bool {
		d, dropped := view.Domain(domain)
		return claimed <= view.Revision && (dropped != nil || claimed < d.Record.Born)
	})
}

// clearContent removes the content of the resources that went between two views.
func (n *node) clearContent(before, view *state.View) error {
	if before == nil {
		return nil
	}
	var roots [][]byte
	for _, r := range before.Declared() {
		// Records never change in place, so that the same one has lost nothing.
		if now, _ := view.Resource(r.Domain, r.Name); now != r {
			for i := range r.Versions {
				roots = append(roots, r.Versions[i].Root)
			}
		}
	}
	if len(roots) == 0 {
		return nil
	}
	return n.resources.Remove(roots, func() [][]byte { return n.state.View().Roots() })
}
