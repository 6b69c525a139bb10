package command

import (
	"context"

	"nervix/controlplane/registry"
	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// ordinary is the origin of the plan of a command outside of a transaction: one step.
type ordinary struct{ *Service }

func (ordinary) domain(e *record.Execution) (string, error) {
	switch s := e.Statement.(type) {
	case *statement.CreateDomain:
		return s.Name, nil
	case *statement.DropDomain:
		return s.Name, nil
	}
	return e.Domain, nil
}

func (o ordinary) freeze(ctx context.Context, e *record.Execution, domain string, unlocked registry.Runner) (err error) {
	if err := o.permitted(o.View(), e); err != nil && e.Planned == nil {
		return err
	}
	c := &record.Freeze{Reference: e.Reference, Step: record.Step{Impact: record.Impact{Kind: record.StepKindDomain}}}
	switch whole := ofWholeDomain(e.Statement); {
	case e.Planned != nil:
		// Release 1 has recorded the effect without a step, and has worded the whole result.
		c.Step.State, c.Step.Replaced, c.Step.Actual, c.Outcome = e.Step, e.Replaced, e.Planned.Level, *e.Planned
	case e.Attempt > attempts && int(e.Attempt) > planAttempts(o.View()):
		return &failure.InputsChanging{Attempts: attempts}
	case whole != nil:
		if c.Step.Effect, c.Outcome, err = whole(o.View(), e); err != nil {
			return err
		}
		if c.Step.Effect == nil {
			return o.finish(ctx, e, c.Outcome)
		}
	default:
		plan, err := transaction.Compute(o.inputsToFreeze(e, unlocked), domain, []statement.Statement{e.Statement})
		if err != nil {
			return o.explainRunning(domain, err)
		}
		if waited, err := o.awaitRoutes(ctx, plan.Effects()...); waited {
			return err
		}
		step := &plan.Steps[0]
		c.Step, c.Outcome = record.Step{Level: step.Level, Impact: step.Impact(), Effect: step.Effect}, plan.Outcomes[0]
		if step.Change != nil {
			c.Outcome.Level = &step.Level
		}
	}
	_, err = o.try(ctx, c)
	return unpublished(ctx, domain, &c.Step, err)
}

func (ordinary) outcome(e *record.Execution, step *record.Step, cause error) record.Outcome {
	if cause != nil {
		return record.Outcome{Faults: state.Faults(cause)}
	}
	outcome := e.Planned.Clone()
	if outcome.Level != nil {
		transaction.AddLevel(outcome, step.Impact.Kind, executed(step), len(step.Impact.Moved))
	}
	return *outcome
}
