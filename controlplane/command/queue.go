package command

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"

	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// enqueue appends a statement to the session's transaction: limits first, then the plan of the
// ordered prefix with the statement, then the durable append that holds only against that plan's
// inputs (CP-079 to CP-083).
func (s *Service) enqueue(ctx context.Context, r *Request, id string) (*Result, error) {
	for range attempts {
		// One view serves the whole attempt: another copy of the request may land at any time.
		in := s.inputs(true)
		view := in.View
		o, err := appended(r)
		if err != nil {
			return nil, err
		}
		if stored, err := view.Appended(r.User, o); err != nil || stored != nil {
			return admitted(r, stored, err)
		}
		if err := position(view, r, id, o); err != nil {
			return nil, err
		}
		if err := view.Appendable(r.User, o); err != nil {
			return nil, err
		}
		plan, err := preflight(in, r, o)
		if err != nil {
			return nil, new(failure.InvalidStatement{Statement: uint32(o.Position)}).WithCause(err)
		}
		report, err := plan.Report()
		if err != nil {
			return nil, err
		}
		steps := unreported(view, id, report)
		answer, err := s.propose(ctx, &record.Append{
			Owner: r.User, Base: plan.Base, Operation: *o, Steps: steps, Incomplete: plan.Incomplete, Topologies: report.Content(view, steps),
		})
		switch {
		case err != nil:
			return nil, leading(err)
		case r.ExpectedPosition == nil && errors.Is(answer.Refusal, failure.CodeAppendConflict):
			// The position was this attempt's guess, not the caller's demand.
		case answer.Refusal != nil:
			return nil, answer.Refusal
		case !answer.Stale:
			return admitted(r, answer.Operation, nil)
		}
	}
	return nil, &failure.InputsChanging{Attempts: attempts}
}

// admitted answers an append.
func admitted(r *Request, o *record.Operation, err error) (*Result, error) {
	if err != nil {
		return nil, err
	}
	answer, err := result(r.Reference, &o.Admitted)
	answer.of = o.Transaction
	return answer, err
}

// position puts an operation into a transaction, at the position that it expects or at the next one.
func position(view *state.View, r *Request, id string, o *record.Operation) error {
	t, err := view.Owned(id, r.User)
	if err != nil {
		return err
	}
	if r.Domain != t.Domain {
		return &failure.TransactionWrongDomain{Domain: t.Domain}
	}
	o.Transaction, o.Position = id, cmp.Or(o.Position, t.Operations+1)
	return nil
}

// appended gives the part of an append that its request alone decides; position 0 is the next one.
func appended(r *Request) (*record.Operation, error) {
	digest, err := statement.DigestStatement(r.Statement)
	if err != nil {
		return nil, err
	}
	content := sha256.Sum256(append(digest[:], r.Source...))
	o := &record.Operation{Reference: r.Reference, Content: content[:], Statement: r.Statement, Source: r.Source}
	o.Summary, o.Key = transaction.Summarize(r.Statement)
	if r.ExpectedPosition != nil {
		o.Position = *r.ExpectedPosition
	}
	return o, nil
}

// preflight plans the queue with a new statement and completes its admitted result.
func preflight(in transaction.Inputs, r *Request, o *record.Operation) (*transaction.Plan, error) {
	plan, err := transaction.Compute(in, r.Domain, append(queued(in.View, o.Transaction), r.Statement))
	if err != nil {
		return nil, err
	}
	o.Admitted = plan.Outcomes[len(plan.Outcomes)-1]
	plan.Steps[len(plan.Steps)-1].Complete(&o.Admitted)
	o.Preview = plan.Preview(o.Transaction, o.Position)
	return plan, nil
}

// unreported gives the steps of a plan that differ from those which the transaction reports already:
// the last one, unless what runs has changed.
func unreported(v *state.View, id string, report *transaction.Report) []record.Step {
	stored := v.Steps(id)
	var steps []record.Step
	for i, s := range report.Steps {
		if s.Transaction = id; i >= len(stored) || !s.Equal(stored[i]) {
			steps = append(steps, s)
		}
	}
	return steps
}

// queued lists the statements of a transaction.
func queued(v *state.View, id string) []statement.Statement {
	var statements []statement.Statement
	for _, o := range v.Operations(id) {
		statements = append(statements, o.Statement)
	}
	return statements
}
