package holdings

import (
	"context"
	"errors"
	"fmt"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/node"
	"nervix/runtime/node/kinds"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/report"
	"nervix/runtime/store/nodestate"
)

// running is the state of a processor while its task owns it.
type running struct {
	inMemory
	task *node.Task
}

func (e running) part() nodestate.Part { return e.task.Saved() }
func (e running) size() operator.Size  { return operator.Size{Rows: e.task.Retains()} }

// stopped is the state of a processor between two tasks.
type stopped struct {
	inMemory
	step  revision.Identity
	state *node.State
	lost  func(operator.Size)
}

func (e stopped) size() operator.Size { return e.state.Size() }

func (e stopped) discard() {
	e.state.Discard(e.lost)
	e.account.Close()
}

// hold makes a state that of a stopped step, unless it is nil.
func (h *Holdings) hold(step revision.Identity, state *node.State) {
	if state != nil {
		place := PlaceOf(h.config.Domain, step)
		h.take(place)
		h.entries[place] = stopped{h.count(step.Kind.String(), step.Name, state.Size().Bytes), step, state, func(size operator.Size) { h.lost(step, size) }}
	}
}

// take removes the state of a stopped step from memory without ending it; nil when there is none.
func (h *Holdings) take(place nodestate.Place) *node.State {
	held, exists := h.entries[place].(stopped)
	if exists {
		held.account.Close()
		delete(h.entries, place)
	}
	return held.state
}

// forget ends the state of a stopped step in memory without a report: it goes on elsewhere.
func (h *Holdings) forget(place nodestate.Place) {
	if state := h.take(place); state != nil {
		state.Discard(func(operator.Size) {})
	}
}

// stateOf takes the state of a step from memory, or else from the disk; nil when there is none.
func (h *Holdings) stateOf(env *operator.Environment, step *revision.Node) *node.State {
	place := PlaceOf(h.config.Domain, step.Identity)
	if state := h.take(place); state != nil {
		return state
	}
	transform := kinds.Restore(env.Revision, step)
	if transform == nil || h.config.Store == nil {
		return nil
	}
	restoring := node.NewRestoring(env, step, transform)
	fingerprint, carry, converts := h.savedAs(place, fingerprintOf(step.State), step.State)
	if converts {
		restoring.From(carry)
	}
	found, err := h.config.Store.Load(place, fingerprint, restoring.Shape(), restoring.Add)
	if errors.Is(err, failure.CodeForeignState) {
		// The place stays as it is until the step runs and replaces it.
		rest := node.NewSalvaging(env, step)
		if found, _ := h.config.Store.Salvage(place, rest.Shape(), rest.Add); found {
			if state := h.finish(rest, place); state.Size().Rows > 0 {
				h.report(err)
				return state
			}
		}
	}
	h.dropUnreadable(place, err)
	if !found {
		return nil
	}
	return h.finish(restoring, place)
}

// Restore gives a new task the state of its predecessor, as far as that means the same to it. A task whose state is
// not on this disk yet gets it from Receive.
func (h *Holdings) Restore(env *operator.Environment, task *node.Task, step *revision.Node) {
	if task.Saved() != nil && h.await(env.Revision, step.Identity) {
		task.Await()
		return
	}
	if state := h.stateOf(env, step); state != nil {
		h.lost(step.Identity, state.PassTo(task))
	}
	if task.Saved() != nil {
		h.entries[PlaceOf(h.config.Domain, step.Identity)] = running{task: task}
	}
}

// Keep takes over the state of a stopped task.
func (h *Holdings) Keep(task *node.Task) { h.hold(task.Identity(), task.TakeState()) }

// Load brings the state of a stopped domain into memory, so that a change can tell what it discards.
func (h *Holdings) Load(env *operator.Environment, runs Runs) {
	for i := range env.Revision.Nodes {
		step := &env.Revision.Nodes[i]
		if !runs(step.Identity) || !kinds.Saves(env.Revision, step) || h.await(env.Revision, step.Identity) {
			continue
		}
		if held, exists := h.entries[PlaceOf(h.config.Domain, step.Identity)].(stopped); exists {
			held.lost(held.state.Follow(env.Revision, step))
		} else {
			h.hold(step.Identity, h.stateOf(env, step))
		}
	}
}

// Purge empties the state of a stopped step because of a change.
func (h *Holdings) Purge(ctx context.Context, step revision.Identity) {
	place := PlaceOf(h.config.Domain, step)
	h.StopSavingAt(ctx, place)
	if held, exists := h.entries[place].(stopped); exists {
		held.lost(held.state.Purge())
	}
}

// lost counts and reports the rows that a change has ended. It is safe for concurrent use.
func (h *Holdings) lost(step revision.Identity, size operator.Size) {
	if size.Rows == 0 {
		return
	}
	message := fmt.Sprintf("a change dropped %d retained row(s)", size.Rows)
	if size.Windows > 0 {
		message = fmt.Sprintf("a change dropped %d open window(s) with %d row(s)", size.Windows, size.Rows)
	}
	report.Lost(h.config.Metrics, h.config.Reporter, metric.LossStopped, report.Event{
		Kind: report.StateLoss, Domain: h.config.Domain, Node: step, Rows: size.Rows, Message: message,
	})
}

// waiting are the rows that waited in a step for state or a sink, between two executions of a running domain.
type waiting struct {
	inMemory
	step revision.Identity
	rows *node.Waiting
}

func (e waiting) discard() { e.passTo(nil) }

func (e waiting) passTo(successors []*node.Task) {
	e.rows.PassTo(successors)
	e.account.Close()
}

// KeepRows takes over the rows that wait in halted tasks.
func (h *Holdings) KeepRows(tasks []*node.Task) {
	for _, task := range tasks {
		if rows, step := task.TakeWaiting(), task.Identity(); rows != nil {
			kind := step.Kind.String()
			h.entries[h.place(kindRows+kind, step.Name)] = waiting{h.count(kind, step.Name, rows.Bytes()), step, rows}
		}
	}
}

// PassRows gives those rows to the successors of their declared steps. Those without one are lost.
func (h *Holdings) PassRows(successors map[revision.Identity][]*node.Task) {
	for place, e := range h.entries {
		if held, is := e.(waiting); is {
			held.passTo(successors[partition.Step(held.step)])
			delete(h.entries, place)
		}
	}
}
