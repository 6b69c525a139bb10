package holdings

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/node"
	"nervix/runtime/node/kinds"
	"nervix/runtime/node/operator"
	"nervix/runtime/replica"
	"nervix/runtime/store/nodestate"
)

// reign is this node's ownership of the state of a step. Like that state it outlives tasks and executions.
type reign struct {
	*replica.Reign
	step revision.Identity
	// loaded tells that the reign was ready and Receive has seen to it, and told that its stall was reported.
	loaded, told bool
}

// await opens the reign over the state of a step that runs here, and reports whether this disk has yet to get that state.
// A domain that has never run has none.
func (h *Holdings) await(desired *revision.ExecutionRevision, step revision.Identity) bool {
	place := PlaceOf(h.config.Domain, step)
	if h.reigns[place] == nil && h.config.Store != nil && (desired.StartVersion > 0 || desired.Mode == revision.BuildModeRunning) {
		opened := h.config.Replicas.Open(place, dealOf(desired, step), func() {
			select {
			case h.arrivals <- struct{}{}:
			default:
			}
		})
		h.reigns[place] = &reign{Reign: opened, step: step, loaded: opened.Standing().Ready}
	}
	return h.awaited(place)
}

func (h *Holdings) awaited(place nodestate.Place) bool {
	return h.reigns[place] != nil && !h.reigns[place].loaded
}

// Awaits reports whether the state of a step is not on this disk yet.
func (h *Holdings) Awaits(step revision.Identity) bool {
	return h.awaited(PlaceOf(h.config.Domain, step))
}

// finish ends a load, and tells it whether the state on disk may lack writes whose results have left.
func (h *Holdings) finish(restoring *node.Restoring, place nodestate.Place) *node.State {
	if h.reigns[place] == nil {
		return restoring.State(false)
	}
	found, _ := h.config.Store.Copy(place) // the load has reported a failure
	if found != nil && found.Restored {
		restoring.FromArchive()
	}
	return restoring.State(h.reigns[place].Standing().WentBack || found != nil && found.Rewound)
}

func (h *Holdings) endReign(place nodestate.Place) {
	h.reigns[place].Close()
	delete(h.reigns, place)
}

// followReigns ends the reigns that a revision has no use for, and starts the others. A succession begins no earlier: in
// a handoff the former owner must have made its last write.
func (h *Holdings) followReigns(places map[nodestate.Place]planned, runs Runs) {
	for place, r := range h.reigns {
		if places[place].onDisk && runs(r.step) {
			r.Start()
		} else {
			h.endReign(place)
		}
	}
}

func stepOf(desired *revision.ExecutionRevision, identity revision.Identity) *revision.Node {
	if at := slices.IndexFunc(desired.Nodes, func(n revision.Node) bool { return n.Identity == identity }); at >= 0 {
		return &desired.Nodes[at]
	}
	return nil
}

// LetGo makes the last writes of steps that go to other nodes. Their tasks have ended. A source that
// still waits for such a state fails, and delivers to the new owner.
func (h *Holdings) LetGo(ctx context.Context, steps []revision.Identity) {
	var last sync.WaitGroup
	defer last.Wait()
	for _, step := range steps {
		place := PlaceOf(h.config.Domain, step)
		moved := &failure.StateDeposed{State: place.String()}
		if checkpointer := h.checkpointers[place]; checkpointer != nil {
			delete(h.checkpointers, place)
			last.Go(func() { _ = checkpointer.Stop(ctx, moved) }) // reported
		} else if rows, is := h.entries[place].(*materialized); is {
			rows.saved.Released(moved)
		}
	}
}

// Outdated reports whether a step has had another owner since this node got its state.
func (h *Holdings) Outdated() bool {
	for _, r := range h.reigns {
		if r.Outdated() {
			return true
		}
	}
	return false
}

// ForgetOutdated ends the reigns of those steps, and their state in memory. No task runs.
func (h *Holdings) ForgetOutdated() {
	for place, r := range h.reigns {
		if r.Outdated() {
			h.endReign(place)
			h.forget(place)
			h.discard(place)
		}
	}
}

// Arrivals delivers when Receive may have work. It is safe for concurrent use.
func (h *Holdings) Arrivals() <-chan struct{} { return h.arrivals }

// Awaited returns the reigns whose states are not loaded yet. Each is safe for concurrent use.
func (h *Holdings) Awaited() (awaited []*replica.Reign) {
	for _, r := range h.reigns {
		if !r.loaded {
			awaited = append(awaited, r.Reign)
		}
	}
	return awaited
}

// Successions returns a function that waits until each awaited state has come or is unavailable. That function is safe
// for concurrent use.
func (h *Holdings) Successions() (settle func(context.Context)) {
	awaited := h.Awaited()
	return func(ctx context.Context) {
		for _, r := range awaited {
			r.Settle(ctx)
		}
	}
}

// Receive loads the awaited states that have come, and returns the tasks that have got one. They resume after StartSaving.
func (h *Holdings) Receive(env *operator.Environment, taskOf func(revision.Identity) *node.Task) (tasks []*node.Task, loaded bool) {
	for place, r := range h.reigns {
		if r.loaded {
			continue
		}
		standing, step := r.Standing(), stepOf(env.Revision, r.step)
		// The disk of a deposed owner may have a write of its successor that is not confirmed.
		if step == nil || standing.Deposed {
			continue
		}
		if !standing.Ready {
			if standing.Stalled != nil && !r.told {
				r.told = true
				h.report(standing.Stalled)
			}
			continue
		}
		r.loaded, loaded = true, true
		h.tellBeginning(env.Revision, r.step, standing)
		switch rows, isRelay := h.entries[place].(*materialized); {
		case isRelay:
			at := slices.IndexFunc(env.Revision.Relays, func(plan revision.Relay) bool { return plan.Name == r.step.Name })
			h.loadRows(env, &env.Revision.Relays[at], rows)
			rows.state.Complete()
		case !kinds.Saves(env.Revision, step): // a source loads its offsets itself
		case taskOf(r.step) == nil:
			h.hold(r.step, h.stateOf(env, step))
		default:
			h.Restore(env, taskOf(r.step), step)
			tasks = append(tasks, taskOf(r.step))
		}
	}
	return tasks, loaded
}

func (h *Holdings) tellBeginning(desired *revision.ExecutionRevision, step revision.Identity, standing replica.Standing) {
	switch {
	case standing.Emptied:
		h.beganEmpty(desired, step)
	case standing.WentBack:
		h.warn(step, 0, fmt.Sprintf("only a damaged store has a copy of its state, so it goes on from an earlier moment on node '%s'", h.config.Node))
	}
}

// Reigns returns those over the states of steps. Each is safe for concurrent use.
func (h *Holdings) Reigns() map[revision.Identity]*replica.Reign {
	reigns := map[revision.Identity]*replica.Reign{}
	for _, r := range h.reigns {
		reigns[r.step] = r.Reign
	}
	return reigns
}
