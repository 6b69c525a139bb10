package rollout

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/controlplane/agent"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/clock"
)

// retryInterval lies between a request that got no answer and its repetition.
const retryInterval = 50 * time.Millisecond

// requests numbers the requests of this process. An agent takes a higher number for a later request of the term.
var requests atomic.Uint64

// answer is the last status of a node for a request.
type answer struct {
	node string
	agent.Status
	lost bool
}

type answers []answer

func (all answers) any(stage message.Stage) bool {
	return slices.ContainsFunc(all, func(a answer) bool { return a.Stage == stage })
}

func (all answers) incarnations() map[string]uint64 {
	byNode := map[string]uint64{}
	for _, a := range all {
		byNode[a.node] = a.Run
	}
	return byNode
}

// fault returns the first fault. It names its node, unless all have failed.
func (all answers) fault() error {
	failed := slices.DeleteFunc(slices.Clone(all), func(a answer) bool { return a.Fault == nil })
	switch {
	case len(failed) == 0:
		return nil
	case len(failed) == len(all):
		return failed[0].Fault
	}
	return new(failure.NodeFailed{Node: failed[0].node}).WithCause(failed[0].Fault)
}

// send has all live nodes carry out a request, and is their barrier. It returns the answers of those that were not lost
// meanwhile, this node's first. It fails only with the context.
func (r *Rollout) send(ctx context.Context, request agent.Request) (answers, error) {
	view := r.config.State.View()
	request.Term, request.Number = r.config.Term, requests.Add(1)
	request.Index, request.Base = view.Position.Index, agent.Revision(view, request.Domain)
	var all answers
	for _, node := range r.config.Nodes.Members().Live {
		if node == r.config.Self {
			all = slices.Insert(all, 0, answer{node: node})
		} else {
			all = append(all, answer{node: node})
		}
	}
	var waiting []*answer
	for i := range all {
		waiting = append(waiting, &all[i])
	}
	var detached sync.WaitGroup
	for len(waiting) > 0 && ctx.Err() == nil {
		var inStep sync.WaitGroup
		for _, a := range waiting {
			inStep.Go(func() { r.pursue(ctx, a, request) })
		}
		inStep.Wait()
		waiting = slices.DeleteFunc(waiting, func(a *answer) bool { return a.lost || a.Stage != message.StageMeeting })
		// A node in another phase makes another change. Its waits would be paired with steps that they have nothing to do with.
		expected := commonPhase(waiting)
		waiting = slices.DeleteFunc(waiting, func(a *answer) bool {
			if a.Phase == expected {
				return false
			}
			mismatch := &failure.DrainPhaseMismatch{Node: a.node, Phase: a.Phase, Expected: expected}
			r.config.Logger.Warn("a node drains without the others", "domain", request.Domain, "code", mismatch.Code(), "error", mismatch)
			alone := request
			alone.Detach = true
			detached.Go(func() { r.pursue(ctx, a, alone) })
			return true
		})
		request.Busy = slices.ContainsFunc(waiting, func(a *answer) bool { return a.Busy })
	}
	detached.Wait()
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	return slices.DeleteFunc(all, func(a answer) bool { return a.lost }), nil
}

// commonPhase returns the phase that most nodes name.
func commonPhase(waiting []*answer) (phase string) {
	counts := map[string]int{}
	for _, a := range waiting {
		counts[a.Phase]++
		if counts[a.Phase] > counts[phase] {
			phase = a.Phase
		}
	}
	return phase
}

// pursue lets a node go on from its last wait, and asks it until the next one, its end, or its loss.
func (r *Rollout) pursue(ctx context.Context, a *answer, request agent.Request) {
	compiling := false
	note := func(now bool) {
		if now != compiling {
			compiling = now
			r.noteCompiling(request.Domain, a.node, now)
		}
	}
	defer note(false)
	for ctx.Err() == nil {
		request.Met = a.Meeting
		status, err := r.ask(ctx, a.node, request)
		note(status.Compiling)
		if err == nil && status.Stage != message.StageWorking {
			a.Status = status
			if status.Stage != message.StageMeeting || !request.Detach {
				return
			}
		}
		if !slices.Contains(r.config.Nodes.Members().Live, a.node) {
			break
		}
		if err != nil {
			clock.Sleep(ctx, retryInterval)
		}
	}
	a.lost = true
}

// ask sends a request once. The loss of the node ends the wait, whose deadline is longer than a failover may take.
func (r *Rollout) ask(ctx context.Context, name string, request agent.Request) (agent.Status, error) {
	r.mu.Lock()
	live := r.node(name).live
	r.mu.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(live, cancel)()
	return r.config.Nodes.Agent(name).Handle(ctx, r.config.Self, request)
}
