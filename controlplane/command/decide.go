package command

import (
	"context"
	"errors"
	"fmt"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// A decision returns the effect and the result of a command that no node has to install. The effect is
// nil when nothing changes.
type decision func(context.Context, *record.Execution) (record.Effect, record.Outcome, error)

// decide stores an effect and its result in one write. Nothing is left to pause, install or recover.
func (s *Service) decide(ctx context.Context, e *record.Execution, d decision) error {
	if e.Statement.Class() == statement.ClassAdmin {
		// Changes of users would make each other stale.
		select {
		case s.administering <- struct{}{}:
			defer func() { <-s.administering }()
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	for range attempts {
		effect, outcome, err := d(ctx, e)
		if err != nil {
			return err
		}
		if effect == nil {
			return s.finish(ctx, e, outcome)
		}
		stale, err := s.try(ctx, &record.Record{Reference: e.Reference, Effect: effect, Outcome: outcome, Final: true})
		if !stale && !errors.Is(err, failure.ClassExists) {
			return err
		}
	}
	return &failure.InputsChanging{Attempts: attempts}
}

func createDomain(v *state.View, e *record.Execution) (record.Effect, record.Outcome, error) {
	c := e.Statement.(*statement.CreateDomain)
	switch _, missing := v.Domain(c.Name); {
	case missing != nil:
		return &record.DomainCreation{Name: c.Name, Pace: c.Pace, Placement: c.Placement}, record.Outcome{Lines: []string{"created domain '" + c.Name + "'"}}, nil
	case c.IfNotExists:
		return nil, record.Outcome{Lines: []string{"domain '" + c.Name + "' already exists"}, AlreadyExisted: true}, nil
	}
	return nil, record.Outcome{}, &failure.DuplicateDomain{Domain: c.Name}
}

func begin(_ context.Context, e *record.Execution) (record.Effect, record.Outcome, error) {
	return &record.TransactionOpening{ID: e.Transaction, Owner: e.Owner, Domain: e.Domain},
		record.Outcome{Lines: []string{"transaction started"}, Transaction: e.Transaction}, nil
}

func (s *Service) revert(ctx context.Context, e *record.Execution) (record.Effect, record.Outcome, error) {
	t, err := s.reported(ctx, e.Transaction)
	if err != nil {
		return nil, record.Outcome{}, err
	}
	text := fmt.Sprintf("transaction reverted: dropped %d command(s)", t.Operations)
	return &record.TransactionReversal{ID: t.ID, Owner: e.Owner, Operations: t.Operations},
		record.Outcome{Lines: []string{text}, Transaction: t.ID}, nil
}
