package command

import (
	"cmp"
	"context"
	"errors"

	"nervix/controlplane/access"
	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/registry"
	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// attempts bounds how often a command is planned again because its inputs changed.
const attempts = 32

// interrupted is an error that says nothing about the fate of an execution: it stays applying.
type interrupted struct{ cause error }

func (i interrupted) Error() string { return "interrupted: " + i.cause.Error() }
func (i interrupted) Unwrap() error { return i.cause }

// inputs captures what a plan is computed from.
func (s *Service) inputs(provisional bool) transaction.Inputs {
	view := s.View()
	members := s.config.members().Without(view.Cordoned)
	members.StateMoves = view.Replicates()
	return transaction.Inputs{
		View: view, Members: members, DeriveQuiesce: s.config.DeriveQuiesce, PlainOnly: s.config.PlainOnly,
		ContentCheck: s.contentCheck(s.inTenure), Provisional: provisional,
	}
}

func (s *Service) contentCheck(run registry.Runner) registry.ContentCheck {
	if check, is := s.config.ContentCheck.(registry.SlowCheck); is {
		return check.Through(run)
	}
	return s.config.ContentCheck
}

// inTenure is the registry.Runner of a plan that holds no lock.
func (s *Service) inTenure(slow func(context.Context)) { slow(s.tenure.Load().ctx) }

// inputsToFreeze is inputsOf for a plan that is made under the lock of its domain.
func (s *Service) inputsToFreeze(e *record.Execution, unlocked registry.Runner) transaction.Inputs {
	in := s.inputsOf(e.Owner, false)
	in.ContentCheck = s.contentCheck(unlocked)
	return in
}

// inputsOf is inputs for a plan that a user asks for.
func (s *Service) inputsOf(user string, provisional bool) transaction.Inputs {
	in := s.inputs(provisional)
	in.Forbidden = func(domain string) bool { return !access.Holds(s.View(), user, statement.RightChange, domain) }
	return in
}

// undecided reports whether an error leaves the outcome of an execution open.
func undecided(ctx context.Context, err error) bool {
	_, found := errors.AsType[interrupted](err)
	return found || err != nil && (ctx.Err() != nil || !failure.ClassOf(err).Disposition().Terminal())
}

// perform carries an execution to its terminal result. An error means that it stays applying.
func (s *Service) perform(ctx context.Context, reference string, resumed bool) error {
	// An interrupted run may have left a proposal behind. It must not land in the middle of this one.
	if err := s.catchUp(ctx); err != nil {
		return err
	}
	e := s.unfinished(reference)
	if e == nil {
		return nil
	}
	way := s.route(e)
	err := way.refusal
	switch {
	case way.origin != nil:
		err = s.runPlan(ctx, e, way.origin, resumed)
	case way.decision != nil:
		if err = s.fatal(e); err == nil {
			err = s.config.Crashes.Run(ctx, crashloop.Command(reference), func() error { return s.decide(ctx, e, way.decision) })
		}
	case way.archives:
		if err = s.fatal(e); err == nil {
			err = s.config.Crashes.Run(ctx, crashloop.Command(reference), func() error { return s.runArchives(ctx, e) })
		}
	case way.moves != nil:
		if err = cmp.Or(s.fatal(e), s.permitted(s.View(), e)); err == nil {
			err = s.config.Crashes.Run(ctx, crashloop.Command(reference), func() error { return way.moves(ctx, e) })
		}
	}
	if err == nil || undecided(ctx, err) {
		return err
	}
	return s.finish(ctx, e, record.Outcome{Faults: state.Faults(err)})
}

// fatal returns failure.CommandFatal for an execution that has ended the process too often.
func (s *Service) fatal(e *record.Execution) error {
	if !s.config.Crashes.Exhausted(crashloop.Command(e.Reference)) {
		return nil
	}
	s.config.Logger.Error("the server died twice during a command; it is not repeated",
		"reference", e.Reference, "user", e.Owner, "domain", e.Domain, "kind", e.Statement.Form())
	return &failure.CommandFatal{}
}

// finish stores the result of an execution that has no step to run.
func (s *Service) finish(ctx context.Context, e *record.Execution, outcome record.Outcome) error {
	return s.progress(ctx, &record.Finish{Reference: e.Reference, Outcome: outcome})
}

// unfinished returns an execution that has no result yet; nil for any other.
func (s *Service) unfinished(reference string) *record.Execution {
	if e, ok := s.View().Execution(reference); ok && !machine.CommandState(e.State).Terminal() {
		return e
	}
	return nil
}

// progress stores how far an execution has come. Any failure leaves it applying.
func (s *Service) progress(ctx context.Context, c record.Command) error {
	if err := s.settle(ctx, c); err != nil {
		return interrupted{err}
	}
	return nil
}

// try proposes a command that the state may refuse. Stale tells that it must be planned again.
func (s *Service) try(ctx context.Context, c record.Command) (stale bool, err error) {
	answer, err := s.propose(ctx, c)
	if err != nil {
		return false, interrupted{err}
	}
	return answer.Stale, answer.Refusal
}
