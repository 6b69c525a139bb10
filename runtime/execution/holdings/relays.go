package holdings

import (
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/relay"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
)

// branches are the concrete branches of one declaration.
type branches struct {
	inMemory
	schema   revision.Schema
	registry *branch.Registry
}

func (e branches) part() nodestate.Part { return e.registry }
func (e branches) discard()             { e.registry.Uncount() }

// Branches returns the concrete branches of a declaration. Other bounds count at once; another key ends all of them.
func (h *Holdings) Branches(plan *revision.Branch, schema *revision.Schema) *branch.Registry {
	place := h.place(kindBranch, plan.Name)
	renew := func() *branch.Registry {
		h.discard(place)
		made := branches{h.count("BRANCH", plan.Name, 0), *schema, branch.NewRegistry(plan, schema)}
		made.registry.Account, h.entries[place] = made.account, made
		return made.registry
	}
	held, exists := h.entries[place].(branches)
	if !exists {
		if made := renew(); h.load(place, fingerprintOf(plan.State), made.Shape(), made.Restore) {
			return made
		}
		return renew()
	}
	if !held.schema.Equal(schema) {
		held.registry.End()
		return renew()
	}
	// The state of steps notices ended branches by itself.
	gone := branch.KeysOf(held.registry.SetBounds(plan))
	for _, e := range h.entries {
		if rows, is := e.(*materialized); is {
			rows.state.Drop(gone)
		}
	}
	return held.registry
}

// generation is a span in which the materialized rows of a relay count. A START without RESUME begins one, and so does a
// failover without replicas: rows from before it may have been replaced on another node. Only a copy in memory lives through one of those.
type generation struct{ start, failovers uint64 }

func generationOf(desired *revision.ExecutionRevision, name string) generation {
	g := generation{start: desired.StartVersion - desired.Resumes}
	for i := range desired.Nodes {
		if step := &desired.Nodes[i]; step.Identity == (revision.Identity{Kind: revision.NodeKindRelay, Name: name}) {
			g.failovers = strandings(step)
		}
	}
	return g
}

// stored returns the form on disk. No start version reaches 2^40.
func (g generation) stored() uint64 { return g.start + g.failovers<<40 }

// relayFingerprint binds the rows of a relay to their generation.
func relayFingerprint(desired *revision.ExecutionRevision, plan *revision.Relay) nodestate.Fingerprint {
	fingerprint := fingerprintOf(plan.State)
	fingerprint.Run = new(generationOf(desired, plan.Name).stored())
	return fingerprint
}

// materialized are the rows of a relay, of one generation.
type materialized struct {
	inMemory
	schema     revision.Schema
	name       string           // of the state
	registry   *branch.Registry // nil when unbranched
	generation generation
	// inherited tells that a whole copy has lived through the last failover.
	inherited bool
	state     *relay.State
	saved     *relay.Saved
}

func (e *materialized) part() nodestate.Part { return e.saved }
func (e *materialized) discard()             { e.state.Uncount() }

// Relay returns the materialized rows of a relay; nil unless it has some and they are needed on this node. A stopped
// domain keeps them, and the next START empties them unless it has RESUME.
func (h *Holdings) Relay(env *operator.Environment, plan *revision.Relay, needed, owned bool) *relay.State {
	if !plan.Materialized || !needed {
		h.discard(h.place(kindRelay, plan.Name))
		return nil
	}
	held, isNew := h.rows(env, plan)
	switch {
	case !owned && isNew && env.Revision.Mode == revision.BuildModePassive:
		// Nothing fills a copy in a stopped domain, and an empty one would pass for whole if this node became the owner.
		h.discard(h.place(kindRelay, plan.Name))
		return nil
	case !owned:
	case h.await(env.Revision, relayIdentity(plan)):
		// Rows may come meanwhile. Their sources wait for the first write, and readers of a new state for the saved rows.
		if held.saved.Kept(); isNew {
			held.state.Expect()
		}
	case isNew:
		h.loadRows(env, plan, held)
	}
	return held.state
}

func relayIdentity(plan *revision.Relay) revision.Identity {
	return revision.Identity{Kind: revision.NodeKindRelay, Name: plan.Name}
}

// rows returns the entry of a relay, which is new and empty unless the one in memory still counts.
func (h *Holdings) rows(env *operator.Environment, plan *revision.Relay) (_ *materialized, isNew bool) {
	place, desired := h.place(kindRelay, plan.Name), env.Revision
	schema, registry, now := env.Schema(plan.Schema), env.Registry(plan.Branch), generationOf(desired, plan.Name)
	renew := func() *materialized {
		h.discard(place)
		made := &materialized{
			inMemory: h.count(revision.NodeKindRelay.String(), plan.Name, 0), schema: *schema, name: fingerprintOf(plan.State).Text,
			registry: registry, generation: now, state: relay.NewState(),
		}
		made.state.Account, h.entries[place] = made.account, made
		made.saved = relay.NewSaved(made.state, columnar.ArrowSchema(schema))
		return made
	}
	held, exists := h.entries[place].(*materialized)
	if exists && held.registry == registry && !held.schema.Equal(schema) && !held.state.Lacks() {
		if _, continues := statename.Continues(held.name, plan.State); continues {
			before := held
			held = renew()
			held.generation, held.inherited = before.generation, before.inherited
			held.saved.Inherit(before.saved)
		}
	}
	if exists && held.registry == registry && held.schema.Equal(schema) {
		switch {
		case desired.Mode == revision.BuildModePassive || held.generation == now:
			return held, false
		case now == generation{held.generation.start, held.generation.failovers + 1}:
			held.generation, held.inherited = now, !held.state.Lacks()
			return held, false
		}
	}
	return renew(), true
}

// loadRows adds the rows on this disk to those of an entry.
func (h *Holdings) loadRows(env *operator.Environment, plan *revision.Relay, held *materialized) {
	_, part := partition.Parse(plan.Name)
	place, restoring := h.place(kindRelay, plan.Name), held.saved.Restore(branch.NewCited(held.registry, env.Clock.Now()).Only(part))
	fingerprint, _, _ := h.savedAs(place, relayFingerprint(env.Revision, plan), plan.State)
	if h.load(place, fingerprint, restoring.Shape(), restoring.Add) {
		restoring.Finish()
	}
}

// DiscardRelays empties the materialized rows in memory.
func (h *Holdings) DiscardRelays() {
	for place := range h.entries {
		if place.Kind == kindRelay {
			h.discard(place)
		}
	}
}
