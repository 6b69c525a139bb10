package rollout

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"nervix/controlplane/agent"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/clock"
	"nervix/runtime/pause"
)

// releaseTimeout bounds the release of a pause by a leader whose tenure has ended.
const releaseTimeout = time.Second

// Restore installs a domain on the nodes that have restarted, if it runs on others. Those hold rows for a node that
// restarts, and a drain would give the rows up unless the domain runs there. Run brings the whole installation
// afterwards, and reports a failure. Restore fails only with the context.
func (r *Rollout) Restore(ctx context.Context, domain string) error {
	if r.overtakesCompilation(domain) {
		return nil
	}
	all, err := r.send(ctx, agent.Request{Duty: message.DutyStatus, Domain: domain})
	if !all.any(message.StageStale) || !all.any(message.StageDone) {
		return err
	}
	_, err = r.sendInTurn(ctx, agent.Request{Duty: message.DutyPrepare, Domain: domain})
	return err
}

// Pause stops what a change affects on every node, and returns once that is drained. After a failure the old graph has
// resumed; unless the failure is a timeout, nothing had paused. Release must follow in any case.
func (r *Rollout) Pause(ctx context.Context, id pause.Identity, scope pause.Scope) error {
	all, err := r.sendInTurn(ctx, agent.Request{Duty: message.DutyEngage, Domain: scope.Domain, Pause: message.Pause{
		Number: id.Number, Whole: scope.Whole, Relays: scope.Relays, Entities: scope.Entities, Forced: scope.Forced,
		Handoff: scope.Purpose == pause.Handoff, Limit: int64(scope.Limit), Reset: scope.Reset, Branch: scope.Branch, Cut: scope.Purpose == pause.Cut,
	}})
	if fault := undrained(all); fault != nil {
		_ = r.Release(ctx, id)
		return fault
	}
	return err
}

// sendInTurn repeats a request with barriers until no node has found it stale, or a drain has failed.
func (r *Rollout) sendInTurn(ctx context.Context, request agent.Request) (answers, error) {
	r.mu.Lock()
	p := r.progress(request.Domain)
	r.mu.Unlock()
	done, err := p.takeTurn(ctx)
	if err != nil {
		return nil, err
	}
	defer done()
	for {
		all, err := r.send(ctx, request)
		if !all.any(message.StageStale) || request.Duty == message.DutyEngage && undrained(all) != nil {
			return all, err
		}
	}
}

// undrained returns why a pause has failed. When its time is over, the nodes that only waited for others have little to tell.
func undrained(all answers) error {
	var late, faults []error
	for _, a := range all {
		if a.Fault == nil || a.Stage == message.StageStale {
			continue
		}
		faults = append(faults, a.Fault)
		if !a.Waited && errors.Is(a.Fault, failure.ClassTimeout) {
			late = append(late, a.Fault)
		}
	}
	if len(late) > 1 {
		return errors.Join(late...)
	}
	return cmp.Or(slices.Concat(late, faults)...)
}

// Handovers returns what the forced emitters of a pause have left to their successors, on all nodes. Each partition has an entry.
func (r *Rollout) Handovers(ctx context.Context, id pause.Identity) (handovers []pause.Handover, _ error) {
	all, err := r.send(ctx, agent.Request{Duty: message.DutyStatus, Pause: message.Pause{Number: id.Number}})
	for _, a := range all {
		for _, h := range a.Handovers {
			handovers = append(handovers, pause.Handover{
				Emitter: h.Emitter, Rows: int(h.Rows), Unconfirmed: int(h.Unconfirmed), From: time.Unix(0, h.From), To: time.Unix(0, h.To),
				Dropped: int(h.Dropped), Undelivered: h.Undelivered,
			})
		}
	}
	return handovers, err
}

// Holds reports whether a pause is still engaged on every live node. One that has restarted knows nothing of it.
func (r *Rollout) Holds(ctx context.Context, id pause.Identity) bool {
	all, err := r.send(ctx, agent.Request{Duty: message.DutyStatus, Pause: message.Pause{Number: id.Number}})
	return err == nil && r.complete(all) && !slices.ContainsFunc(all, func(a answer) bool { return pause.State(a.State) != pause.Drained })
}

// Release ends a pause, with whatever graph is then installed. It takes effect even if the context has ended. What a
// former leader cannot release in time, the next one does.
func (r *Rollout) Release(ctx context.Context, id pause.Identity) error {
	limit, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() {
		clock.Sleep(limit, releaseTimeout)
		cancel()
	})()
	_, err := r.send(limit, agent.Request{Duty: message.DutyRelease, Pause: message.Pause{Number: id.Number}})
	return err
}
