package server

import (
	"context"
	"errors"

	"nervix/controlplane/state"
)

// clearDropped frees the disk of dropped domains and resources, whether or not this node leads, until the context ends.
// That a namesake inherits nothing does not depend on it.
func (s *Server) clearDropped(ctx context.Context) {
	var before *state.View
	for ctx.Err() == nil {
		view, changed := s.state.Watch()
		if before == nil || before.Revision != view.Revision {
			if err := errors.Join(s.clearState(view), s.clearContent(before, view)); err != nil {
				s.log.Warn("files of a dropped domain or resource stay", "error", err)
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
func (s *Server) clearState(view *state.View) error {
	return s.nodes.Release(func(domain string, claimed uint64) bool {
		d, dropped := view.Domain(domain)
		return claimed <= view.Revision && (dropped != nil || claimed < d.Record.Born)
	})
}

// clearContent removes the content of the resources that went between two views.
func (s *Server) clearContent(before, view *state.View) error {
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
	return s.resources.Remove(roots, func() [][]byte { return s.state.View().Roots() })
}
