package command

import (
	"context"
	"errors"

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

// install waits until the recorded effect of the step is installed. A domain that is down on any node only stores it,
// because a repair may take several statements.
func (r *stepRun) install(ctx context.Context) (widened bool, err error) {
	widened, err = r.service.rollout().Await(ctx, r.domain)
	if errors.Is(err, failure.CodeDomainDown) {
		r.notes = append(r.notes, (&failure.DomainDown{Domain: r.domain}).Error())
		return false, nil
	}
	return widened, err
}
