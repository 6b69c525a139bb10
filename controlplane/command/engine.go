package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/registry"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/pause"
)

// An origin is where a frozen plan comes from: an ordinary command or a COMMIT. Origins differ in how
// they plan and how they word a result. Everything between is the engine's.
type origin interface {
	// domain returns the domain that the execution changes.
	domain(e *record.Execution) (string, error)
	// freeze stores the plan of an execution, or its terminal result when there is nothing to run.
	freeze(ctx context.Context, e *record.Execution, domain string, unlocked registry.Runner) error
	// outcome returns the result that the execution has if it ends with the step.
	outcome(e *record.Execution, step *record.Step, cause error) record.Outcome
}

// runPlan is the one way in which a domain changes. Each round reads from the replicated state what is
// next, so that recovery is no other path than the first run.
func (s *Service) runPlan(ctx context.Context, e *record.Execution, o origin, resumed bool) error {
	domain, err := o.domain(e)
	if err != nil {
		return err
	}
	lock, err := s.lock(ctx, e, domain, resumed)
	if err != nil {
		return err
	}
	defer func() { lock.Release() }()
	// No change waits for the compilation of a guest. One that comes in between makes the plan stale.
	unlocked := func(slow func(context.Context)) {
		lock.Release()
		slow(ctx)
		lock, _ = s.lock(ctx, e, domain, true) // nil once the context has ended
	}
	if isOwnMove(e) {
		lock.Moving()
	}
	return s.config.Crashes.Run(ctx, crashloop.Command(e.Reference), func() (err error) {
		for ; e != nil && err == nil; e = s.unfinished(e.Reference) {
			if next := s.View().NextStep(e); next != nil {
				err = (&stepRun{service: s, domain: domain, lock: lock, step: next, deadline: e.Deadline}).run(ctx, e, o)
			} else if err = s.fatal(e); err == nil {
				err = cmp.Or(o.freeze(ctx, e, domain, unlocked), ctx.Err())
			}
		}
		return err
	})
}

// lock takes the alteration lock of a domain. Work that was taken up again waits for it.
func (s *Service) lock(ctx context.Context, e *record.Execution, domain string, resumed bool) (*Lock, error) {
	if _, creates := e.Statement.(*statement.CreateDomain); creates {
		// It alters nothing that exists, so that it must neither refuse an alteration nor be refused.
		return new(Locks).Try(domain)
	}
	if !resumed && !isOwnMove(e) {
		s.rollout().YieldCompilation(domain)
	}
	if s.rollout().ComingUp(domain) {
		return s.lockComingUp(ctx, e, domain, resumed)
	}
	switch e.Statement.(type) {
	case *statement.StartDomain, *statement.StopDomain:
		if !resumed {
			return s.locks.AfterMoves(ctx, domain, s.locks.TryLifecycle)
		}
	}
	if resumed || s.View().NextStep(e) != nil {
		return s.locks.Wait(ctx, domain)
	}
	return s.locks.AfterMoves(ctx, domain, s.locks.Try)
}

// stepRun is one run of a frozen step, under the lock of its domain.
type stepRun struct {
	service *Service
	domain  string
	lock    *Lock
	step    *record.Step
	// deadline is that of the execution.
	deadline int64
	pause    *pause.Identity // nil unless this run has engaged one
	notes    []string        // for the result
}

// run applies the step and records its end. A stale step has no end: it is run again, or its command frozen again.
func (r *stepRun) run(ctx context.Context, e *record.Execution, o origin) error {
	if err := r.abandoned(ctx); err != nil {
		return err
	}
	stale, cause := false, r.givenUp(e)
	if cause == nil {
		stale, cause = r.apply(ctx)
	}
	if undecided(ctx, cause) {
		return interrupted{cause}
	}
	if err := r.released(ctx); err != nil || stale {
		return err
	}
	return r.finish(ctx, e, o, cause)
}

// givenUp returns why a step is not tried again. A recorded effect stays, and has been tried with its domain.
func (r *stepRun) givenUp(e *record.Execution) error {
	s := r.service
	if machine.StepState(r.step.State) == machine.StepStateUnattempted {
		return s.fatal(e)
	}
	if cause := cmp.Or(s.Down(r.domain), s.fatal(e)); cause != nil {
		return new(failure.ActivationFailed{Domain: r.domain}).WithCause(cause)
	}
	return nil
}

// apply pauses, records the effect unless it is durable already, installs it and ends the pause.
func (r *stepRun) apply(ctx context.Context) (stale bool, err error) {
	before, _ := r.service.View().Domain(r.domain) // nil for CREATE DOMAIN, which pauses and rebuilds nothing
	emptied := r.emptied(ctx)
	if machine.StepState(r.step.State) == machine.StepStateUnattempted {
		if _, err := r.service.awaitRoutes(ctx, r.step.Effect); err != nil {
			return false, err
		}
		defer r.release(ctx)
		if err := r.engage(ctx, before); err != nil {
			return false, err
		}
		if err := r.revalidate(ctx); err != nil {
			return false, err
		}
		stale, err := r.service.try(ctx, &record.RecordStep{Transaction: r.step.Transaction, Number: r.step.Number})
		if undecided(ctx, err) {
			return false, err
		}
		if lostRoutes(err, r.domain) {
			stale, err = true, nil
		}
		if stale || err != nil {
			return stale, cmp.Or(r.stopped(ctx, machine.EngagementEventRefused), unpublished(ctx, r.domain, r.step, err))
		}
	}
	r.notes = append(r.notes, emptied...)
	widened, cause := r.install(ctx)
	r.notes = append(r.notes, r.handovers(ctx, widened)...)
	if widened && before != nil {
		if err := r.widened(ctx, before); err != nil {
			return false, err
		}
	}
	if cause != nil {
		return false, cmp.Or(r.stopped(ctx, machine.EngagementEventTimedOut), cause)
	}
	r.notes = append(r.notes, r.idleCaptures(ctx)...)
	return false, r.stopped(ctx, machine.EngagementEventConfirmed)
}

// idleCaptures returns the notes that name the ingestors of PostgreSQL which the step has started, and which do not read yet.
// The database keeps no changes for an ingestor until its slot exists.
func (r *stepRun) idleCaptures(ctx context.Context) (notes []string) {
	d, err := r.service.View().Domain(r.domain)
	if err != nil || !d.Running() || r.service.config.Unready == nil {
		return nil
	}
	var unready func(model.Key) error
	started := slices.Concat(r.step.Impact.Activated, r.step.Impact.Rebuilt)
	for _, m := range d.Schedule.Models {
		if _, captures := registry.SourceOf(m).(*model.PostgresSource); !captures || !slices.Contains(started, m.ModelKey()) {
			continue
		}
		if unready == nil {
			unready = r.service.config.Unready(ctx, r.domain)
		}
		if cause := unready(m.ModelKey()); cause != nil {
			notes = append(notes, fmt.Sprintf("warning: ingestor '%s' has not begun to capture changes: %v", m.ModelKey().Name, cause))
		}
	}
	return notes
}

// emptied returns the notes that name the relays whose rows a START ends. They can be counted only before it is recorded.
func (r *stepRun) emptied(ctx context.Context) (notes []string) {
	relays := r.step.Impact.Purged
	if r.step.Impact.Kind != record.StepKindLifecycle || len(relays) == 0 {
		return nil
	}
	retained := func(model.Key) int { return 0 }
	if count := r.service.config.Retained; count != nil && machine.StepState(r.step.State) == machine.StepStateUnattempted {
		retained = count(ctx, r.domain)
	}
	for _, key := range relays {
		note := "emptied materialized relay '" + key.Name + "'"
		if rows := retained(key); rows > 0 {
			note += fmt.Sprintf(", which had %d row(s); START RESUME would have kept them", rows)
		}
		notes = append(notes, note)
	}
	return notes
}

// finish records the end of the step. A change that paused nothing and whose certificates a listener
// cannot present is the one that removes its own effect; its result waits until the former ones are
// presented again (CC-131, CP-164, CP-165, CP-422).
func (r *stepRun) finish(ctx context.Context, e *record.Execution, o origin, cause error) error {
	s := r.service
	step := s.View().NextStep(e)
	if step == nil || step.Number != r.step.Number {
		return nil // Another leader has finished it.
	}
	restore := step.Replaced != nil && executed(step) == model.LevelDynamic && errors.Is(cause, failure.CodeCertificateInstallation)
	c := &record.FinishStep{Transaction: step.Transaction, Number: step.Number, Outcome: o.outcome(e, step, cause), Restore: restore, Notes: r.notes}
	c.Outcome.Lines = append(c.Outcome.Lines, r.notes...)
	// A proposal that is repeated finds the plan gone.
	if err := s.progress(ctx, c); err != nil && s.unfinished(e.Reference) != nil {
		return err
	}
	if cause == nil && c.Outcome.Level != nil && step.Effect != nil {
		s.measures.changed(executed(step))
	}
	if restore {
		if _, err := s.rollout().Await(ctx, r.domain); err != nil && ctx.Err() == nil {
			s.config.Logger.Error("restored models cannot be installed", "domain", r.domain, "error", err)
		}
	}
	return nil
}

// executed returns the level that a step has paused so far.
func executed(step *record.Step) model.Level {
	if step.Actual == nil {
		return model.LevelDynamic
	}
	return *step.Actual
}

// unpublished tells that the schedule of a step was refused for good. Models and schedule are one
// record, so that nothing of the step is left behind (CP-420). What is only Busy speaks for itself.
func unpublished(ctx context.Context, domain string, step *record.Step, err error) error {
	if err == nil || undecided(ctx, err) || step.Impact.Kind == record.StepKindResource || errors.Is(err, failure.ClassBusy) {
		return err
	}
	return new(failure.PublicationFailed{Domain: domain}).WithCause(err)
}
