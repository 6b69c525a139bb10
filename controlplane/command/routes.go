package command

import (
	"context"
	"errors"
	"slices"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
)

// awaitRoutes waits while a COMMIT of another domain holds the hosts and paths that one of the effects changes. The
// state would refuse the effect. It reports whether it has waited; a plan must then be made anew.
func (s *Service) awaitRoutes(ctx context.Context, effects ...record.Effect) (waited bool, _ error) {
	for view, changed := s.config.State.Watch(); slices.ContainsFunc(effects, view.HoldsBack); view, changed = s.config.State.Watch() {
		select {
		case <-changed:
			waited = true
		case <-ctx.Done():
			return true, ctx.Err()
		}
	}
	return waited, nil
}

// lostRoutes reports whether the state has refused a change of a domain because a COMMIT of another one came first.
func lostRoutes(refusal error, domain string) bool {
	busy, is := errors.AsType[*failure.AlterationInProgress](refusal)
	return is && busy.Domain != domain
}

// planAttempts bounds how often a change is planned. The routes of every other domain may change first.
func planAttempts(view *state.View) int { return attempts + len(view.Domains()) - 1 }
