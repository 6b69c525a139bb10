package command

import (
	"cmp"
	"context"
	"errors"
	"time"

	"nervix/controlplane/transaction"
	"nervix/generated/record"
	"nervix/runtime/pause"
)

// runArchives carries a BACKUP or RESTORE to its result. A restore that has changed something runs to its end, like a
// frozen plan: it may have replaced its sender.
func (s *Service) runArchives(ctx context.Context, e *record.Execution) error {
	if err := s.permitted(s.View(), e); err != nil && (e.Restoration == nil || e.Restoration.Steps == 0) {
		return err
	}
	outcome, err := s.config.Archives(ctx, Leader{s}, e)
	if err != nil {
		return err
	}
	return s.finish(ctx, e, outcome)
}

// Restorable tells how far a RESTORE has come under its reference: it has a result, it is admitted, or it is new and may be.
// It fails like Execute.
func (s *Service) Restorable(ctx context.Context, r Request) (result *Result, admitted bool, err error) {
	if err := s.Leading(); err != nil {
		return nil, false, err
	}
	e, err := s.execution(ctx, &r)
	if err := cmp.Or(err, s.catchUp(ctx)); err != nil {
		return nil, false, err
	}
	if s.unfinished(e.Reference) != nil {
		_, err := s.View().Known(e)
		return nil, true, err
	}
	if result, err = s.repeated(ctx, &r, e); result != nil || err != nil {
		return result, true, err
	}
	view := s.View()
	return nil, false, s.confirmed(ctx, cmp.Or(s.route(e).refusal, s.config.Writable(), view.Admissible(e.Reference, s.now())))
}

// Inputs returns what a plan is computed from now.
func (s *Service) Inputs() transaction.Inputs { return s.inputs(false) }

// Leader is what Config.Archives may do in the tenure that has called it.
type Leader struct{ s *Service }

// Inputs is Service.Inputs.
func (l Leader) Inputs() transaction.Inputs { return l.s.Inputs() }

// Try proposes a command that the state may refuse. Stale tells that it must be planned again.
func (l Leader) Try(ctx context.Context, c record.Command) (stale bool, _ error) {
	return l.s.try(ctx, c)
}

// Undecided reports whether an error leaves the execution to a later run, which must get it as it is.
func (Leader) Undecided(ctx context.Context, err error) bool {
	_, open := errors.AsType[interrupted](err)
	return open || err != nil && ctx.Err() != nil
}

// Distribute is Cluster.Distribute.
func (l Leader) Distribute(ctx context.Context, version *record.ResourceVersion) error {
	return l.s.config.Cluster.Distribute(ctx, version)
}

// Lock waits for the alteration lock of a domain. Alterations wait for it in turn, so that a nightly backup fails none.
func (l Leader) Lock(ctx context.Context, domain string) (*Lock, error) {
	lock, err := l.s.locks.Wait(ctx, domain)
	if err == nil {
		lock.Moving()
	}
	return lock, err
}

// Settle waits until a domain is up, and each silent node has it again or has failed over. It fails only with the context.
func (l Leader) Settle(ctx context.Context, domain string) error {
	r := l.s.rollout()
	r.AwaitUp(ctx, domain)
	if r.Restore(ctx, domain) == nil {
		r.FailOver(ctx, domain)
	}
	return ctx.Err()
}

// Await returns the result of installing what is committed of a domain.
func (l Leader) Await(ctx context.Context, domain string) error {
	l.s.rollout().AwaitUp(ctx, domain)
	lock, err := l.Lock(ctx, domain)
	if err != nil {
		return err
	}
	defer lock.Release()
	_, err = l.s.rollout().Await(ctx, domain)
	return err
}

// answerGrace is how long the nodes have, after the limit of a pause, to say what has not drained.
const answerGrace = 2 * time.Second

// Paused runs something while a domain is paused and drained on all nodes, and reports whether the pause has held until
// its end. The caller has the lock. The domain goes on after the limit at the latest.
func (l Leader) Paused(ctx context.Context, domain string, limit time.Duration, run func() error) (held bool, _ error) {
	s := l.s
	id := pause.Identity{Node: s.config.Node, Run: s.View().Position.Term, Number: s.pauses.Add(1)}
	defer func() { _ = s.rollout().Release(ctx, id) }() // One that cannot be released ends with its lease.
	draining, cancel := context.WithTimeout(ctx, limit+answerGrace)
	defer cancel()
	scope := pause.Scope{Domain: domain, Whole: true, Limit: max(limit, 1), Purpose: pause.Cut}
	if err := s.rollout().Pause(draining, id, scope); err != nil {
		return false, err
	}
	err := run()
	return err == nil && s.rollout().Holds(draining, id), err
}
