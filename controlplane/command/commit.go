package command

import (
	"context"
	"fmt"

	"nervix/controlplane/access"
	"nervix/controlplane/registry"
	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/model"
	"nervix/generated/record"
)

// commit is the origin of the plan of a transaction. Its plan takes the fence of the domain, so that it
// is never planned again.
type commit struct{ *Service }

func (c commit) domain(e *record.Execution) (string, error) {
	t, err := c.View().Owned(e.Transaction, e.Owner)
	if err != nil {
		return "", err
	}
	return t.Domain, nil
}

// freeze admits a COMMIT. A refusal leaves the transaction OPEN; an empty transaction commits at once. After a wait
// for another domain it stores nothing, and is called again.
func (c commit) freeze(ctx context.Context, e *record.Execution, domain string, unlocked registry.Runner) error {
	var current *record.Preview
	for range planAttempts(c.View()) {
		in := c.inputsToFreeze(e, unlocked)
		t, err := in.View.Owned(e.Transaction, e.Owner)
		if err != nil {
			return err
		}
		if end := machine.TransactionState(t.State); end.Terminal() {
			// It ended after the admission, and its statements are gone.
			return c.refuse(ctx, e, nil, &failure.TransactionTerminal{Transaction: t.ID, Outcome: end.String()})
		}
		if t.Commit != "" {
			return c.refuse(ctx, e, nil, &failure.TransactionCommitting{Transaction: t.ID})
		}
		if err := c.permitted(in.View, e); err != nil {
			return c.refuse(ctx, e, nil, err)
		}
		for _, queued := range in.View.Statements(t.ID) {
			if err := access.Check(in.View, senderOf(e), domain, queued); err != nil {
				return c.refuse(ctx, e, nil, err)
			}
		}
		plan, err := transaction.Compute(in, domain, in.View.Statements(e.Transaction))
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			return c.refuse(ctx, e, current, new(failure.PreviewIncomplete{}).WithCause(err))
		}
		preview := plan.Preview(t.ID, t.Operations)
		current = &preview
		if e.Expected != nil && !e.Expected.Equal(current) {
			return c.refuse(ctx, e, current, &failure.PreviewMismatch{
				Expected: transaction.PreviewText(e.Expected), Current: transaction.PreviewText(current),
			})
		}
		if waited, err := c.awaitRoutes(ctx, plan.Effects()...); waited {
			return err
		}
		frozen, err := admission(e, in.View, plan, preview)
		if err != nil {
			return err
		}
		switch stale, err := c.try(ctx, frozen); {
		case lostRoutes(err, domain):
			return nil
		case err != nil && !undecided(ctx, err):
			return c.refuse(ctx, e, current, err)
		case !stale:
			return err
		}
	}
	text := transaction.PreviewText(current)
	return c.refuse(ctx, e, current, &failure.PreviewStale{Expected: text, Current: text})
}

// admission returns the command that freezes a plan.
func admission(e *record.Execution, view *state.View, plan *transaction.Plan, preview record.Preview) (*record.AdmitCommit, error) {
	report, err := plan.Report()
	if err != nil {
		return nil, err
	}
	dynamic := model.LevelDynamic
	c := &record.AdmitCommit{
		Reference: e.Reference, Transaction: e.Transaction, Base: plan.Base, Intakes: plan.Intakes, Preview: preview,
		Outcome: record.Outcome{Lines: committed(0, dynamic, 0), Level: &dynamic, Transaction: e.Transaction},
	}
	c.Steps, c.Topologies = report.Steps, report.Content(view, report.Steps)
	for i := range c.Steps {
		c.Steps[i].Effect = plan.Steps[i].Effect
	}
	return c, nil
}

// committed returns the result of a COMMIT: the highest level that was executed, and how many owners
// moved if any did. It repeats nothing of what its statements answered (CP-122, CP-418).
func committed(commands uint64, level model.Level, moved int) []string {
	executed := "quiesce level: " + level.String()
	if moved > 0 {
		executed += fmt.Sprintf("; planned relocations: %d", moved)
	}
	return []string{fmt.Sprintf("transaction committed: %d commands", commands), executed}
}

// refuse ends a COMMIT whose transaction stays OPEN. The failure renews the idle deadline (CP-177),
// and the identities are part of the retained result (CC-098, CC-099).
func (c commit) refuse(ctx context.Context, e *record.Execution, current *record.Preview, cause error) error {
	if _, err := c.try(ctx, &record.Touch{Transaction: e.Transaction, Owner: e.Owner}); err != nil {
		return err
	}
	return c.finish(ctx, e, record.Outcome{
		Faults: state.Faults(cause), Transaction: e.Transaction, Expected: e.Expected, Current: current,
	})
}

func (c commit) outcome(e *record.Execution, step *record.Step, cause error) record.Outcome {
	steps := c.View().Steps(e.Transaction)
	level, moved := model.LevelDynamic, 0
	for _, s := range steps {
		level, moved = max(level, executed(s)), moved+len(s.Impact.Moved)
	}
	outcome := record.Outcome{Lines: committed(steps[len(steps)-1].Last, level, moved), Level: &level, Transaction: e.Transaction}
	if cause != nil {
		outcome.Lines, outcome.Faults = nil, state.Faults(new(failure.StepFailed{Statement: uint32(step.First)}).WithCause(cause))
	}
	for _, s := range steps {
		outcome.Lines = append(outcome.Lines, s.Notes...)
	}
	return outcome
}
