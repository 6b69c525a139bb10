package command

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"nervix/controlplane/registry"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/connector"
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

// ofWholeDomain returns what decides a statement that makes or removes a domain; nil for any other.
func ofWholeDomain(s statement.Statement) func(*state.View, *record.Execution) (record.Effect, record.Outcome, error) {
	switch s.(type) {
	case *statement.CreateDomain:
		return createDomain
	case *statement.DropDomain:
		return dropDomain
	}
	return nil
}

func dropDomain(v *state.View, e *record.Execution) (record.Effect, record.Outcome, error) {
	drop := e.Statement.(*statement.DropDomain)
	d, missing := v.Domain(drop.Name)
	switch {
	case missing != nil && drop.IfExists:
		return nil, record.Outcome{Lines: []string{"domain '" + drop.Name + "' does not exist"}}, nil
	case missing != nil:
		return nil, record.Outcome{}, &failure.UnknownDomain{Domain: drop.Name, Place: failure.AtPath("name")}
	case d.Running():
		return nil, record.Outcome{}, &failure.DomainNotStopped{Domain: drop.Name}
	}
	lines := []string{"dropped domain '" + drop.Name + "'"}
	if slices.ContainsFunc(d.Schedule.Models, namesSecret) {
		// The files are the operator's, and often a mount that cannot be written.
		lines = append(lines, "its secrets stay in the folder '"+drop.Name+"' of --secrets-dir; remove it before the name is used again")
	}
	lines = append(lines, registry.UnreadSlots(d.Schedule.Models...)...)
	return &record.DomainRemoval{Domain: drop.Name, Base: d.Record.Revision}, record.Outcome{Lines: lines}, nil
}

func namesSecret(m model.Model) bool {
	if endpoint, is := m.(*model.Endpoint); is {
		return endpoint.Signature != nil
	}
	client, is := m.(*model.Client)
	return is && slices.ContainsFunc(client.Config, func(entry model.ConfigEntry) bool {
		return connector.SecretsOf(entry.Value) != connector.NoSecrets
	})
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
