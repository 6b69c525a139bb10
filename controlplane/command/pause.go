package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/runtime/pause"
)

// engage pauses what the step asks for and records the attempt. Release must follow, whatever it returns.
func (r *stepRun) engage(ctx context.Context, d *state.Domain) error {
	s, level, impact := r.service, r.step.Level, &r.step.Impact
	if level == model.LevelDynamic || d == nil || state.Outdated(r.step, d) {
		return nil
	}
	if err := r.inTime(ctx, r.restore); err != nil || r.outdated() {
		return err
	}
	if s.rollout().ComingUp(r.domain) && !r.stops() {
		return nil // A pause would wait until the domain is up. The installation drains what runs already.
	}
	change, err := transaction.Change(d, r.step.Effect)
	if err != nil {
		return err
	}
	number, err := r.request(ctx, record.Engagement{Level: level, Gates: impact.Gates, Ingestors: impact.Ingestors, Nodes: impact.Paused})
	if err != nil || r.stops() {
		return err
	}
	// The term names the run: it grows with every start of a leader, whatever the clock says.
	r.pause = &pause.Identity{Node: s.config.Node, Run: s.View().Position.Term, Number: s.pauses.Add(1)}
	r.lock.Pause(level == model.LevelDomainPause)
	change.Forced = impact.Forced
	scope, began := change.Pause(r.domain), time.Now()
	if impact.Kind == record.StepKindReset {
		scope.Reset, scope.Branch = transaction.ResetOf(r.step)
	}
	if len(impact.Moved) > 0 && s.View().Replicates() {
		scope.Purpose = pause.Handoff
	}
	err = r.inTime(ctx, func(ctx context.Context) error { return s.rollout().Pause(ctx, *r.pause, scope) })
	s.measures.drained(level, time.Since(began))
	event := machine.EngagementEventConfirmed
	switch {
	case errors.Is(err, failure.ClassTimeout) || undecided(ctx, err):
		event = machine.EngagementEventTimedOut // Gates may have closed.
	case err != nil:
		event = machine.EngagementEventRefused
	}
	return cmp.Or(r.became(ctx, number, event), err)
}

// restore waits until each silent node has the domain again or is lost, and what it owned has failed over. A drain would
// give up the rows that wait for it. Without replicas a failover costs state, so a STOP does not hasten it.
func (r *stepRun) restore(ctx context.Context) error {
	s := r.service
	err := s.rollout().Restore(ctx, r.domain)
	if err == nil && (!r.stops() || s.View().Settings.ReplicaCount > 0) {
		s.rollout().FailOver(ctx, r.domain)
	}
	return cmp.Or(err, ctx.Err())
}

// outdated reports whether the domain has changed since the step was planned, so that the log will refuse it.
func (r *stepRun) outdated() bool {
	d, dropped := r.service.View().Domain(r.domain)
	return dropped != nil || state.Outdated(r.step, d)
}

// release ends the pause of this run. One that cannot be released ends with its lease.
func (r *stepRun) release(ctx context.Context) {
	if r.pause == nil {
		return
	}
	if err := r.service.rollout().Release(ctx, *r.pause); err != nil && ctx.Err() == nil {
		r.service.config.Logger.Warn("a pause stays until its lease ends", "domain", r.domain, "pause", r.pause, "error", err)
	}
	r.lock.Pause(false)
}

// handovers returns the lines that say which records of forced emitters may arrive twice. The counts live
// in the pause, so a step that was taken up again, or rebuilt its domain, has none.
func (r *stepRun) handovers(ctx context.Context, widened bool) (lines []string) {
	if r.pause != nil && len(r.step.Impact.Forced) > 0 && !widened {
		if all, err := r.service.rollout().Handovers(ctx, *r.pause); err == nil {
			for _, key := range r.step.Impact.Forced {
				lines = append(lines, handover(all, key.Name))
			}
			return lines
		}
	}
	for _, key := range r.step.Impact.Forced {
		lines = append(lines, fmt.Sprintf("the handover of emitter '%s' was interrupted; its unconfirmed records may arrive twice, "+
			"and those of NO_ACK sources may be lost", key.Name))
	}
	return lines
}

// handover returns the line of one forced emitter with all its partitions. One that was not replaced sends again what the pause interrupted.
func handover(all []pause.Handover, emitter string) string {
	var sum pause.Handover
	for _, h := range all {
		if h.Emitter != emitter {
			continue
		}
		if h.Unconfirmed > 0 && (sum.Unconfirmed == 0 || h.From.Before(sum.From)) {
			sum.From = h.From
		}
		if h.Unconfirmed > 0 && h.To.After(sum.To) {
			sum.To = h.To
		}
		sum.Emitter, sum.Rows, sum.Unconfirmed = emitter, sum.Rows+h.Rows, sum.Unconfirmed+h.Unconfirmed
		sum.Dropped, sum.Undelivered = sum.Dropped+h.Dropped, sum.Undelivered+h.Undelivered
	}
	if sum.Emitter != "" {
		return sum.String()
	}
	return fmt.Sprintf("emitter '%s' handed nothing over; its unconfirmed records may arrive twice", emitter)
}
