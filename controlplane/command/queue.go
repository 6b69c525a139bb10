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
		in := s.inputsOf(r.User, true)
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
		draft, err := s.preflight(in, r, o)
		if err != nil {
			return nil, new(failure.InvalidStatement{Statement: uint32(o.Position)}).WithCause(err)
		}
		answer, err := s.propose(ctx, &record.Append{Owner: r.User, Base: draft.Base(), Operation: *o})
		switch {
		case err != nil:
			return nil, err
		case r.ExpectedPosition == 0 && errors.Is(answer.Refusal, failure.CodeAppendConflict):
			// The position was this attempt's guess, not the caller's demand.
		case answer.Refusal != nil:
			return nil, answer.Refusal
		case !answer.Stale:
			if answer.Operation.Equal(o) {
				s.drafts.Store(id, draft)
			}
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

// appended returns the part of an append that its request alone decides; position 0 is the next one.
func appended(r *Request) (*record.Operation, error) {
	digest, err := statement.DigestStatement(r.Statement)
	if err != nil {
		return nil, err
	}
	content := sha256.Sum256(append(digest[:], r.Source...))
	o := &record.Operation{Reference: r.Reference, Position: r.ExpectedPosition, Content: content[:], Statement: r.Statement, Source: r.Source}
	o.Summary, o.Key = transaction.Summarize(r.Statement)
	return o, nil
}

// preflight plans the queue with a new statement and completes its admitted result. The caller owns the
// draft, and puts it back only when exactly this statement was appended.
func (s *Service) preflight(in transaction.Inputs, r *Request, o *record.Operation) (draft *transaction.Draft, err error) {
	kept, _ := s.drafts.LoadAndDelete(o.Transaction)
	if draft, _ = kept.(*transaction.Draft); !draft.Holds(in, o.Position-1) {
		if draft, err = transaction.NewDraft(in, r.Domain, in.View.Statements(o.Transaction)); err != nil {
			return nil, err
		}
	}
	o.Admitted, err = draft.Append(r.Statement)
	o.Preview = draft.Preview(o.Transaction)
	return draft, err
}

// dropDrafts forgets the drafts of transactions that have ended.
func (s *Service) dropDrafts() {
	for id := range s.drafts.Range {
		if !s.live(id.(string)) {
			s.drafts.Delete(id)
		}
	}
}
