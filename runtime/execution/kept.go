package execution

import (
	"fmt"
	"maps"
	"slices"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/node"
	"nervix/runtime/relay"
)

// keptState is the node state that outlives an execution of its domain: a stop or an exchange keeps
// it, and the next task of an unchanged node continues from it.
type keptState struct {
	saved saved
	// summaries are nil until the domain is built for the first time.
	summaries *summaries
	branches  map[string]keptBranch
	nodes     map[revision.Identity]keptNode
	relays    map[string]keptRelay
	tables    map[string]keptTable
	retained  map[revision.Identity]keptRows
	backlogs  map[revision.Identity]keptBacklog
	offsets   map[revision.Identity]*keptOffsets // in memory; empty where there is a store
	failovers failovers
	clock     *clock.Paced // of the current START; nil unless the domain is paced
}

type keptBranch struct {
	schema   revision.Schema
	registry *branch.Registry
}

type keptNode struct {
	state   *node.State
	account *budget.Account
}

// keptRelay is the materialized state of a relay, of one run.
type keptRelay struct {
	schema   revision.Schema
	registry *branch.Registry // nil when unbranched
	run      uint64           // see runOf
	// inherited tells that a whole copy has lived through the last failover.
	inherited bool
	state     *relay.State
	saved     *relay.Saved
}

func newKeptState(saved saved) *keptState {
	return &keptState{
		saved: saved, branches: map[string]keptBranch{}, nodes: map[revision.Identity]keptNode{}, relays: map[string]keptRelay{},
		tables: map[string]keptTable{}, retained: map[revision.Identity]keptRows{},
		offsets: map[revision.Identity]*keptOffsets{}, backlogs: map[revision.Identity]keptBacklog{},
	}
}

// clockOf returns the clock of a mapping, and the same one for as long as the mapping stands.
func (k *keptState) clockOf(mapping *revision.Clock) clock.Clock {
	if mapping == nil {
		k.clock = nil
		return k.saved.config.Wall
	}
	if k.clock != nil && k.clock.Mapping().Equal(mapping) {
		return k.clock
	}
	k.clock = clock.NewPaced(mapping)
	return k.clock
}

// materialized returns the state of a relay; nil when it has none, which forgets what was kept. A
// stopped domain keeps the state, and the next start empties it.
func (k *keptState) materialized(desired *revision.ExecutionRevision, plan *revision.Relay, branches []*branch.Registry, l *layout) *relay.State {
	if !plan.Materialized || !l.keepsState(plan.Name) {
		k.forgetRelay(plan.Name)
		return nil
	}
	var registry *branch.Registry
	if plan.Branch.Branched {
		registry = branches[plan.Branch.Branch]
	}
	schema := &desired.Schemas[plan.Schema]
	kept, exists := k.relays[plan.Name]
	if exists && kept.registry == registry && kept.schema.Equal(schema) {
		switch run := runOf(desired, plan.Name); {
		case desired.Mode == revision.BuildModePassive || kept.run == run:
			return kept.state
		case kept.run+failoverUnit == run:
			kept.run, kept.inherited = run, !kept.state.Lacks()
			k.relays[plan.Name] = kept
			return kept.state
		}
	}
	k.forgetRelay(plan.Name)
	made := k.saved.relay(desired, plan, registry)
	k.relays[plan.Name] = made
	return made.state
}

// registry returns the kept branches of a declaration with the same key, or those that are saved. Other
// bounds count at once; another key ends all branches.
func (k *keptState) registry(plan *revision.Branch, schema *revision.Schema) *branch.Registry {
	kept, exists := k.branches[plan.Name]
	switch {
	case !exists:
		kept.registry = k.saved.registry(plan, schema)
	case !kept.schema.Equal(schema):
		kept.registry.End()
		kept.registry.Uncount()
		kept.registry = k.saved.newRegistry(plan, schema)
	default:
		k.evicted(kept.registry.SetBounds(plan))
	}
	kept.schema = *schema
	k.branches[plan.Name] = kept
	return kept.registry
}

// evicted drops the rows of ended branches. Node state tells by itself.
func (k *keptState) evicted(gone []branch.Eviction) {
	keys := make([]*branch.Key, len(gone))
	for i := range gone {
		keys[i] = gone[i].Key
	}
	for _, kept := range k.relays {
		kept.state.Drop(keys)
	}
}

// keep takes over the state of a stopped domain's nodes.
func (k *keptState) keep(d *Domain) {
	for identity, task := range d.processors {
		k.keepNode(identity, task)
	}
}

// keepNode takes over the state of one stopped node.
func (k *keptState) keepNode(identity revision.Identity, task *node.Task) {
	k.keepState(identity, task.TakeState())
}

// load reads the saved state of a stopped domain, so that a change can tell what it discards.
func (k *keptState) load(env *node.Environment, l *layout) {
	for i := range env.Revision.Nodes {
		if !l.runs(env.Revision.Nodes[i].Identity) {
			continue
		}
		if planned := &env.Revision.Nodes[i]; k.nodes[planned.Identity].state == nil {
			k.keepState(planned.Identity, k.saved.node(env, planned))
		} else {
			k.discarded(planned.Identity, k.nodes[planned.Identity].state.Follow(planned))
		}
	}
}

func (k *keptState) restingRows() map[revision.Identity]int {
	rows := map[revision.Identity]int{}
	for identity, kept := range k.nodes {
		rows[identity] = kept.state.Size().Rows
	}
	return rows
}

func (k *keptState) keepState(identity revision.Identity, state *node.State) {
	if state != nil {
		k.forget(identity)
		kept := keptNode{state: state, account: k.saved.account(identity.Kind.String(), identity.Name)}
		kept.account.Set(state.Size().Bytes)
		k.nodes[identity] = kept
	}
}

// prune drops the state of what a revision does not hold.
func (k *keptState) prune(desired *revision.ExecutionRevision) {
	for name, kept := range k.branches {
		if !slices.ContainsFunc(desired.Branches, func(plan revision.Branch) bool { return plan.Name == name }) {
			kept.registry.Uncount()
			delete(k.branches, name)
		}
	}
	for name := range k.relays {
		if !slices.ContainsFunc(desired.Relays, func(plan revision.Relay) bool { return plan.Name == name }) {
			k.forgetRelay(name)
		}
	}
	for name := range k.tables {
		if !slices.ContainsFunc(desired.HashMaps, func(plan revision.HashMap) bool { return plan.Name == name }) {
			k.forgetTable(name)
		}
	}
	maps.DeleteFunc(k.offsets, func(identity revision.Identity, _ *keptOffsets) bool {
		return !slices.ContainsFunc(desired.Nodes, func(planned revision.Node) bool { return planned.Identity == identity })
	})
	k.pruneBacklogs(desired)
	k.summaries.prune(desired)
	for identity := range k.nodes {
		if !slices.ContainsFunc(desired.Nodes, func(planned revision.Node) bool { return planned.Identity == identity }) {
			k.nodes[identity].state.Discard(func(size node.Size) { k.discarded(identity, size) })
			k.forget(identity)
		}
	}
}

// purge empties the state of a node because of a change.
func (k *keptState) purge(identity revision.Identity) {
	if kept, exists := k.nodes[identity]; exists {
		k.discarded(identity, kept.state.Purge())
	}
}

// discarded counts and reports the rows that a change has ended.
func (k *keptState) discarded(identity revision.Identity, size node.Size) {
	if size.Rows == 0 {
		return
	}
	message := fmt.Sprintf("a change dropped %d retained row(s)", size.Rows)
	if size.Windows > 0 {
		message = fmt.Sprintf("a change dropped %d open window(s) with %d row(s)", size.Windows, size.Rows)
	}
	k.saved.config.Metrics.RowsLostTotal.With(metric.LossLabels{Loss: metric.LossStopped}).Add(float64(size.Rows))
	k.saved.config.Metrics.RetainedRowsDiscardedTotal.With(metric.LossLabels{Loss: metric.LossStopped}).Add(float64(size.Rows))
	k.warn(identity, size.Rows, message)
}

// forget lets go of the state of a node.
func (k *keptState) forget(identity revision.Identity) {
	k.nodes[identity].account.Close()
	delete(k.nodes, identity)
}

func (k *keptState) forgetRelay(name string) {
	if kept, exists := k.relays[name]; exists {
		kept.state.Uncount()
		delete(k.relays, name)
	}
}

// forgetAll lets go of everything. What is saved stays, so no window is reported.
func (k *keptState) forgetAll() {
	k.passRetained(nodes{})
	for identity := range k.nodes {
		k.forget(identity)
	}
	k.prune(&revision.ExecutionRevision{})
}

// restore gives a new task the state of its predecessor if the state means the same, or what is saved.
func (k *keptState) restore(env *node.Environment, task *node.Task, planned *revision.Node) {
	state := k.nodes[planned.Identity].state
	if state == nil {
		state = k.saved.node(env, planned)
	}
	if state != nil {
		k.discarded(planned.Identity, state.PassTo(task))
	}
	k.forget(planned.Identity)
}
