package command

import (
	"context"
	"slices"

	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/machine"
	"nervix/generated/model"
	"nervix/generated/record"
)

// The history of a step lists what it pauses (CP-130, CP-131). Every attempt is recorded before it is made,
// so that the next leader knows that something may have paused.

// request records an attempt and its events so far, and returns its number. Equal retries are stored as two
// entries, so that the history is bounded: the first, and the latest with a count.
func (r *stepRun) request(ctx context.Context, e record.Engagement, events ...machine.EngagementEvent) (uint64, error) {
	past := r.service.View().Engagements(r.step.Transaction, r.step.Number)
	e.Transaction, e.Step, e.Number, e.Attempts = r.step.Transaction, r.step.Number, uint64(len(past))+1, 1
	if n := len(past); n > 1 && alike(past[n-2], &e) && alike(past[n-1], &e) {
		e.Number, e.Attempts = past[n-1].Number, past[n-1].Attempts+1
	}
	return e.Number, r.propose(ctx, e, events)
}

// alike reports whether two attempts ask for the same.
func alike(a, b *record.Engagement) bool {
	same := *b
	same.Number, same.Attempts, same.States = a.Number, a.Attempts, a.States
	return a.Equal(&same)
}

// became records what became of an attempt.
func (r *stepRun) became(ctx context.Context, number uint64, event machine.EngagementEvent) error {
	return r.propose(ctx, record.Engagement{Transaction: r.step.Transaction, Step: r.step.Number, Number: number}, []machine.EngagementEvent{event})
}

func (r *stepRun) propose(ctx context.Context, e record.Engagement, events []machine.EngagementEvent) error {
	c := &record.RecordEngagement{Engagement: e}
	for _, event := range events {
		c.Events = append(c.Events, uint8(event))
	}
	return r.service.progress(ctx, c)
}

// settle records an event for the attempts in some states.
func (r *stepRun) settle(ctx context.Context, event machine.EngagementEvent, in ...machine.EngagementState) error {
	for _, e := range r.service.View().Engagements(r.step.Transaction, r.step.Number) {
		if !slices.Contains(in, state.EngagementState(e)) {
			continue
		}
		if err := r.became(ctx, e.Number, event); err != nil {
			return err
		}
	}
	return nil
}

// abandoned makes attempts uncertain that were interrupted before their outcome was recorded: nobody
// knows what they have paused (CP-132).
func (r *stepRun) abandoned(ctx context.Context) error {
	return r.settle(ctx, machine.EngagementEventTimedOut, machine.EngagementStateRequested)
}

// released records that whatever had paused goes on.
func (r *stepRun) released(ctx context.Context) error {
	return r.settle(ctx, machine.EngagementEventReleased, machine.EngagementStateConfirmed, machine.EngagementStateUncertain)
}

// stopped records what became of STOP.
func (r *stepRun) stopped(ctx context.Context, event machine.EngagementEvent) error {
	if !r.stops() {
		return nil
	}
	return r.settle(ctx, event, machine.EngagementStateRequested, machine.EngagementStateUncertain)
}

// stops reports whether the step is STOP, which pauses by being installed.
func (r *stepRun) stops() bool {
	return r.step.Impact.Kind == record.StepKindLifecycle && r.step.Level == model.LevelDomainPause
}

// widened records that a change which could not be applied in place has rebuilt the domain (CP-134).
func (r *stepRun) widened(ctx context.Context, before *state.Domain) error {
	after, err := r.service.View().Domain(before.Record.Name)
	if err != nil {
		return interrupted{err}
	}
	e, err := transaction.Recovery(before, after)
	if err != nil {
		return interrupted{err}
	}
	_, err = r.request(ctx, *e, machine.EngagementEventConfirmed)
	return err
}
