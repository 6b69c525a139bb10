package execution

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/execution/holdings"
	"nervix/runtime/node"
	"nervix/runtime/node/kinds"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/wasmprocessor"
	"nervix/runtime/partition"
	"nervix/runtime/pause"
)

// dynamic applies a revision that changes nothing but hot-applicable values.
func (d *Domain) dynamic(ctx context.Context, desired *revision.ExecutionRevision, nodes []revision.Identity) error {
	env, err := d.environment(desired, d.snapshot.Load())
	if err != nil {
		return err
	}
	if err := d.adoptNodes(ctx, env, nodes); err != nil {
		return err
	}
	d.complete(ctx, env)
	d.run(nil)
	return nil
}

// listening lists the endpoints that a revision makes this node run or leave although no model changes.
func (d *Domain) listening(desired *revision.ExecutionRevision) (gained, lost []revision.Identity) {
	next := newLayout(d.config.Peers, desired)
	for i := range desired.Nodes {
		identity := desired.Nodes[i].Identity
		switch _, known := d.snapshot.Load().layout.hosts[identity]; {
		case !known || !desired.Nodes[i].Placement.EveryNode:
		case d.steps[identity].task == nil && next.runs(identity):
			gained = append(gained, identity)
		case d.steps[identity].task != nil && !next.runs(identity):
			lost = append(lost, identity)
		}
	}
	return gained, lost
}

// change applies a delta in place.
func (d *Domain) change(ctx context.Context, barrier pause.Barrier, desired *revision.ExecutionRevision, change revision.EntitySwap, moved []revision.Identity, force forced) error {
	gained, lost := d.listening(desired)
	change.Added, change.Removed = slices.Concat(change.Added, gained), slices.Concat(change.Removed, lost)
	if len(change.Added)+len(change.Changed)+len(change.Removed) == 0 {
		return d.dynamic(ctx, desired, change.Dynamic)
	}
	return d.swap(ctx, barrier, desired, &change, moved, force)
}

// adoptNodes applies hot changes in place; some may be applied when it fails.
func (d *Domain) adoptNodes(ctx context.Context, env *operator.Environment, nodes []revision.Identity) error {
	for i := range env.Revision.Nodes {
		planned := &env.Revision.Nodes[i]
		if planned.Identity.Kind == revision.NodeKindRelay || !slices.Contains(nodes, planned.Identity) {
			continue
		}
		if !d.layout.runs(planned.Identity) || d.onlyPlacementDiffers(planned) {
			continue
		}
		applied, err := d.adoptNode(ctx, env, planned)
		if !applied || err != nil {
			return errors.Join(errNotDynamic, err)
		}
	}
	for i := range env.Revision.Relays {
		env.Relays[i].SetCapacity(int(env.Revision.Relays[i].Capacity))
	}
	return nil
}

// onlyPlacementDiffers reports whether a step has other listeners or replicas, and the plan that runs.
func (d *Domain) onlyPlacementDiffers(planned *revision.Node) bool {
	return slices.ContainsFunc(d.revision.Nodes, func(present revision.Node) bool {
		return present.Identity == planned.Identity && !present.Placement.Equal(&planned.Placement) && bytes.Equal(present.PlanIdentity, planned.PlanIdentity)
	})
}

// complete makes the revision of an environment the current one.
func (d *Domain) complete(ctx context.Context, env *operator.Environment) {
	d.revision = env.Revision
	d.publishSnapshot(env)
	d.moveSubscriptions()
	d.startSaving(ctx)
	select {
	case d.rescan <- struct{}{}:
	default:
	}
}

// resetWait bounds how long a reset waits for the rows that are queued at its processor. Those that are left count for the new state.
const resetWait = 5 * time.Second

// adoptNode prepares a step from its new plan and gives the running one what is hot-applicable.
func (d *Domain) adoptNode(ctx context.Context, env *operator.Environment, planned *revision.Node) (bool, error) {
	running, exists := d.steps[planned.Identity]
	if !exists {
		return false, nil
	}
	switch plan := planned.Plan.(type) {
	case *revision.Processor:
		next, err := node.NewProcessor(env, planned, plan, kinds.Of(plan))
		if err != nil {
			return false, err
		}
		queued, cancel := context.WithTimeout(ctx, resetWait)
		defer cancel()
		wasmprocessor.PrecedeResets(queued, running.task.Transform(), next.Transform())
		return running.task.Adopt(next), nil
	case *revision.Emitter:
		running.emitter.AdoptFlush(plan)
		return true, nil
	}
	return false, nil
}

// swap exchanges steps of a running domain: it closes the gates of the affected relays, prepares the
// new steps, lets the leaving ones finish what they hold, installs the new ones, publishes the
// routing snapshot and opens the gates. With an error the domain must be rebuilt; it is still
// complete then and can be drained, because no relay has lost a consumer.
func (d *Domain) swap(ctx context.Context, barrier pause.Barrier, desired *revision.ExecutionRevision, change *revision.EntitySwap, moved []revision.Identity, force forced) error {
	drain, cancel := context.WithTimeout(ctx, d.config.GateTimeout)
	defer cancel()
	scope := pause.Scope{Relays: change.GateRelays, Forced: force.emitters}
	if len(moved) > 0 {
		scope.Purpose = pause.Handoff
	}
	// The change is committed, so waiting for a lookup would only lead to a rebuild, which fails the same rows.
	keep := during(d.snapshot.Load().Tasks, operator.Abandoning)
	resume, err := d.pause(drain, barrier, scope)
	keep()
	defer resume()
	if err != nil {
		return err
	}
	detach, err := d.handOver(drain, barrier, moved, change.GateRelays, force)
	if err != nil {
		return err
	}
	env, err := d.environment(desired, d.snapshot.Load())
	if err != nil {
		return err
	}
	leaving, forgotten := append(slices.Clone(change.Changed), change.Removed...), map[revision.Identity]bool{}
	for _, identity := range leaving {
		// A relay that stays keeps its meter, and so does a step of which another partition goes on here.
		declared := partition.Step(identity)
		stays := func(s step) bool { return !slices.Contains(leaving, s.task.Identity()) }
		if identity.Kind != revision.NodeKindRelay && !forgotten[declared] && !slices.ContainsFunc(d.snapshot.Load().running(declared), stays) {
			d.forgetNode(declared) // before a successor counts
		}
		forgotten[declared] = true
	}
	added := append(slices.Clone(change.Changed), change.Added...)
	made, err := d.prepare(ctx, env, func(identity revision.Identity) bool {
		return slices.Contains(added, identity) && d.layout.runs(identity)
	})
	if err != nil {
		return err
	}
	if len(change.Dynamic) > 0 {
		err = d.adoptNodes(ctx, env, change.Dynamic)
	}
	if err == nil {
		err = d.retire(ctx, leaving, made, force)
	}
	if err != nil {
		made.closeSinks(drain, force)
		return err
	}
	last, cancel := context.WithTimeout(ctx, d.config.GateTimeout)
	defer cancel()
	for _, purged := range change.Purges {
		d.held.Purge(last, purged)
	}
	detach()
	d.install(env, made)
	d.complete(ctx, env)
	d.run(made.tasks(desired))
	d.config.Endpoints.Replace(desired.Domain, desired)
	return nil
}

// retire ends steps after they finished what they hold; rows that wait for state go to their successors.
// So do the rows of forced emitters. With an error none has ended.
func (d *Domain) retire(ctx context.Context, leaving []revision.Identity, successors steps, force forced) error {
	var closing sync.WaitGroup
	var tasks []*node.Task
	for _, identity := range leaving {
		s, runs := d.steps[identity]
		if runs && !slices.Contains(tasks, s.task) {
			tasks = append(tasks, s.task)
		}
		if s.ingestor != nil {
			closing.Go(s.ingestor.CloseIntake)
		}
	}
	closing.Wait() // sources bound their own end; a slow one is no reason to rebuild the domain
	ctx, cancel := context.WithTimeout(ctx, d.config.GateTimeout)
	defer cancel()
	empty(ctx, tasks)
	if err := ctx.Err(); err != nil {
		return err
	}
	node.Halt(tasks)
	heirs := successors.byDeclared()
	for _, task := range tasks {
		identity := task.Identity()
		emitter := d.steps[identity].emitter
		var handed pause.Handover
		if force.has(identity) {
			handed = emitter.HandOver(heirs[partition.Step(identity)])
		}
		task.Bequeath(heirs[partition.Step(identity)])
		task.Stop(ack.ErrStopped)
		// State that sources wait for keeps its checkpointer: rows may succeed downstream before the successor runs.
		if !task.SavesAfterStop() {
			d.held.StopSavingAt(ctx, holdings.PlaceOf(d.revision.Domain, identity))
		}
		d.held.Keep(task)
		if emitter != nil {
			force.closeSink(ctx, emitter)
			handed.Undelivered = emitter.Undelivered()
		}
		if force.has(identity) {
			force.record(handed)
		}
		delete(d.steps, identity)
	}
	return nil
}

// byDeclared lists the tasks of each declared step. A successor may be another partition than its predecessor.
func (s steps) byDeclared() map[revision.Identity][]*node.Task {
	tasks := map[revision.Identity][]*node.Task{}
	for identity, each := range s {
		tasks[partition.Step(identity)] = append(tasks[partition.Step(identity)], each.task)
	}
	return tasks
}

// errNotDynamic tells that a hot change needs a wider one.
var errNotDynamic = errors.New("a change that was planned as dynamic differs in structure")
