package agent

import (
	"context"
	"errors"
	"maps"
	"time"

	"nervix/controlplane/resource"
	"nervix/controlplane/state"
	"nervix/runtime/pause"
	"nervix/runtime/store/nodestate"
)

// ClearDropped removes what dropped domains and resources have left on this node, until the context ends. It needs no
// leader, because a node that was lost has missed the request. That a namesake inherits nothing does not depend on it.
func (ds *Domains) ClearDropped(ctx context.Context, machine *state.Machine, saved *nodestate.Store, contents *resource.Store) {
	var before *state.View
	for ctx.Err() == nil {
		view, changed := machine.Watch()
		for _, name := range ds.dropped(view) {
			if _, err := ds.Prepare(ctx, pause.Alone, nil, name); err != nil && ctx.Err() == nil {
				ds.log.Error("a dropped domain could not be removed", "domain", name, "error", err)
			}
		}
		if before == nil || before.Revision != view.Revision {
			if err := errors.Join(clearState(saved, view), ds.clearContent(contents, before, view)); err != nil {
				ds.log.Warn("files of a dropped domain or resource stay", "error", err)
			}
			before = view
		}
		select {
		case <-changed:
		case <-ds.prepared:
		case <-ctx.Done():
		}
	}
}

// dropped lists the domains that are installed here and gone from a view.
func (ds *Domains) dropped(view *state.View) (names []string) {
	ds.mu.Lock()
	defer ds.mu.Unlock()
	for name, d := range ds.domains {
		if _, missing := view.Domain(name); missing != nil && d.exists {
			names = append(names, name)
		}
	}
	return names
}

// sweepInterval is how long a leader may still ask how the removal of a domain has ended.
const sweepInterval = time.Minute

// forgetDropped removes the records of the domains that were gone and asked for nothing since the last look. The caller
// holds the lock.
func (a *Agent) forgetDropped() {
	if time.Since(a.swept) < sweepInterval {
		return
	}
	view, before := a.config.State.View(), a.dropped
	a.swept, a.dropped = time.Now(), map[string]bool{}
	for at := range a.operations {
		if _, missing := view.Domain(at.domain); missing != nil {
			a.dropped[at.domain] = true
		}
	}
	for at, o := range a.operations {
		if !o.ended() {
			delete(a.dropped, at.domain)
		}
	}
	maps.DeleteFunc(a.operations, func(at slot, _ *operation) bool { return before[at.domain] && a.dropped[at.domain] })
	maps.DeleteFunc(a.installed, func(domain string, _ Installation) bool { return before[domain] && a.dropped[domain] })
}

// clearState forgets the saved state of dropped domains. A view that is older than a claim says nothing about it.
func clearState(saved *nodestate.Store, view *state.View) error {
	return saved.Release(func(domain string, claimed uint64) bool {
		d, dropped := view.Domain(domain)
		return claimed <= view.Revision && (dropped != nil || claimed < d.Record.Born)
	})
}

// clearContent removes the content of the resources that went between two views.
func (ds *Domains) clearContent(contents *resource.Store, before, view *state.View) error {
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
	return contents.Remove(roots, func() [][]byte { return ds.view().Roots() })
}
