package command

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"nervix/controlplane/rollout"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// rollout returns that of the latest tenure.
func (s *Service) rollout() *rollout.Rollout { return s.tenure.Load().rollout }

// Down returns failure.DomainDown for a domain that this node does not install again before its next START.
func (s *Service) Down(domain string) error { return s.config.Crashes.Down(s.View(), domain) }

// Failure returns why the last installation of a domain failed, while this node leads.
func (s *Service) Failure(domain string) error {
	if s.Leading() != nil {
		return nil
	}
	return s.rollout().Failure(domain)
}

// ComingUp reports whether this node leads, and has yet to end the first installation of a domain.
func (s *Service) ComingUp(domain string) bool {
	return s.Leading() == nil && s.rollout().ComingUp(domain)
}

// lockComingUp takes the lock of a domain that is coming up, and waits until it is up. Work from before the restart
// keeps its place ahead of new commands. What may be a repair waits for a short time only.
func (s *Service) lockComingUp(ctx context.Context, e *record.Execution, domain string, resumed bool) (*Lock, error) {
	switch {
	case resumed:
	case onlyAdds(e.Statement):
		s.rollout().AwaitUp(ctx, domain)
	default:
		s.rollout().Overtake(ctx, domain)
	}
	lock, err := s.locks.Wait(ctx, domain)
	if err != nil {
		return nil, err
	}
	s.rollout().AwaitUpOrOvertaken(ctx, domain)
	if ctx.Err() != nil {
		lock.Release()
		return nil, ctx.Err()
	}
	return lock, nil
}

// onlyAdds reports whether a statement cannot be a repair.
func onlyAdds(s statement.Statement) bool {
	switch s := s.(type) {
	case *statement.CreateModel:
		return !s.OrReplace
	case *statement.CreateResource, *statement.StartDomain:
		return true
	}
	return false
}

// install waits until the recorded effect of the step is installed. A domain that is down on any node, or takes long to
// come up, only stores it: a repair may take several statements, and each needs the lock.
func (r *stepRun) install(ctx context.Context) (widened bool, err error) {
	widened, err = r.service.rollout().Await(ctx, r.domain)
	switch {
	case errors.Is(err, failure.CodeDomainDown):
		r.notes = append(r.notes, (&failure.DomainDown{Domain: r.domain}).Error())
	case errors.Is(err, failure.CodeDomainComingUp):
		r.notes = append(r.notes, comingUpNote(r.domain))
	default:
		return widened, err
	}
	return false, nil
}

// comingUpNote is the line by which a stored result tells that its change was not usable yet.
func comingUpNote(domain string) string { return (&failure.DomainComingUp{Domain: domain}).Error() }

// usableTimeout is how long the sender of a stored change waits for its domain to come up.
const usableTimeout = time.Minute

// usable returns the result of an execution once its effect is usable. It waits without the lock of the domain, so that
// no repair is held up. While the domain is still coming up the outcome is unknown, and the request can be repeated.
func (s *Service) usable(ctx context.Context, e *record.Execution) (*Result, error) {
	answer, err := result(e.Reference, e.Outcome)
	domain := domainOf(s.View(), e)
	if err != nil || !slices.Contains(answer.Lines, comingUpNote(domain)) {
		return answer, err
	}
	t := s.tenure.Load()
	limit, cancel := context.WithTimeout(ctx, usableTimeout)
	defer cancel()
	defer context.AfterFunc(t.ctx, cancel)()
	if t.rollout.AwaitUp(limit, domain); t.rollout.ComingUp(domain) {
		return nil, unanswered(e.Reference, cmp.Or[error](context.Cause(t.ctx), &failure.DomainComingUp{Domain: domain}))
	}
	if err := t.rollout.Failure(domain); err != nil && !errors.Is(err, failure.CodeDomainDown) {
		return nil, err
	}
	answer.Lines = slices.DeleteFunc(slices.Clone(answer.Lines), func(line string) bool { return line == comingUpNote(domain) })
	return answer, nil
}

// explainRunning adds to the refusal of a START why the domain that is running already does no work.
func (s *Service) explainRunning(domain string, refusal error) error {
	if cause := s.Failure(domain); cause != nil && errors.Is(refusal, failure.CodeDomainRunning) {
		if failed, is := errors.AsType[*failure.ActivationFailed](cause); is {
			cause = failed.Unwrap()
		}
		return (&failure.DomainRunning{Domain: domain}).WithCause((&failure.DomainNotUp{Domain: domain}).WithCause(cause))
	}
	return refusal
}
