package command

import (
	"context"
	"errors"
	"fmt"

	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// Attachment returns the transaction that a session works in; nil for none. It changes nothing.
func (s *Service) Attachment(session string) *Attachment {
	id, displaced := s.sessions.Peek(session)
	if id == "" {
		return nil
	}
	t, err := s.View().Transaction(id)
	if err != nil {
		// Even the tombstone is gone, and the session has yet to hear of it.
		return &Attachment{ID: id, State: machine.TransactionStateExpired}
	}
	a := attachmentOf(t)
	a.Displaced = displaced
	return a
}

func attachmentOf(t *record.Transaction) *Attachment {
	b := &Attachment{ID: t.ID, Domain: t.Domain, State: machine.TransactionState(t.State), Preview: t.Preview}
	if !b.State.Terminal() {
		b.Pending = t.Operations
	}
	return b
}

// Attach binds a transaction to the session of its owner and displaces another session (CP-052).
// The result for a finished transaction is its outcome (CP-172). It is bound too, so that the next
// statement of a client that reconnects gets its retained result or is refused. It fails with
// failure.UnknownTransaction, failure.TransactionNotOwner or like Execute.
func (s *Service) Attach(ctx context.Context, c Caller, id string) (*Result, error) {
	if err := s.hear(c.Session); err != nil {
		return nil, err
	}
	if _, err := s.View().Owned(id, c.User); err != nil {
		return nil, s.confirmed(ctx, err)
	}
	answer, err := s.propose(ctx, &record.Touch{Transaction: id, Owner: c.User})
	if err == nil {
		err = answer.Refusal
	}
	if err != nil {
		return nil, err
	}
	t := answer.Transaction
	r := &Result{Transaction: attachmentOf(t)}
	if r.Transaction.State.Terminal() {
		s.bindIfFree(c.Session, id)
	} else {
		s.sessions.Bind(c.Session, id)
	}
	switch current := machine.TransactionState(t.State); {
	case current == machine.TransactionStateOpen:
		r.Lines = []string{fmt.Sprintf("attached transaction '%s': %d pending command(s)", id, t.Operations)}
	case !current.Terminal():
		r.Lines = []string{fmt.Sprintf("attached transaction '%s': applied %d of %d step(s)", id, t.Applied, t.Steps)}
	case t.Outcome != nil:
		r.Level = t.Level
		r.Lines = t.Outcome.Lines
		return r, state.Failure(t.Outcome.Faults)
	default:
		return r, &failure.TransactionTerminal{Transaction: id, Outcome: current.String()}
	}
	return r, nil
}

// Closed ends the binding of a session. A clean close reverts its OPEN transaction (CP-057). A binding from
// a former tenure does not count, because another leader may have given the transaction to another session.
func (s *Service) Closed(ctx context.Context, session string, clean bool) error {
	id := s.sessions.Release(session)
	_, heard := s.tenure.Load().heard.LoadAndDelete(session)
	if !clean || !heard || !s.live(id) || s.Leading() != nil {
		return nil
	}
	for range attempts {
		t, err := s.reported(ctx, id)
		if err != nil || machine.TransactionState(t.State) != machine.TransactionStateOpen {
			return err
		}
		answer, err := s.propose(ctx, &record.Discard{Reversal: record.TransactionReversal{ID: id, Owner: t.Owner, Operations: t.Operations}})
		if err == nil && !answer.Stale {
			err = answer.Refusal
		}
		if err != nil || !answer.Stale {
			return err
		}
	}
	return &failure.InputsChanging{Attempts: attempts}
}

// Guard checks that a session may run a statement that is no ordered command: none but DESCRIBE TRANSACTION,
// SHOW TRANSACTIONS and SHOW CREATE DOMAIN, each on its own, is allowed beside a transaction. It fails with
// failure.NotQueueable or failure.NotAlone.
func (s *Service) Guard(session string, statements ...statement.Statement) error {
	if bound, err := s.sessions.Of(session); err != nil || !s.live(bound) {
		return err
	}
	for _, found := range statements {
		if found.BesideTransaction() && len(statements) == 1 {
			return nil
		}
		if found.Class() == statement.ClassReadTx {
			return &failure.NotAlone{Form: found.Form()}
		}
		if err := transaction.Queueable(found); err != nil {
			return err
		}
	}
	return nil
}

// live reports whether a transaction is OPEN or COMMITTING.
func (s *Service) live(id string) bool {
	t, err := s.View().Transaction(id)
	return err == nil && !machine.TransactionState(t.State).Terminal()
}

// bound returns the transaction that a session works in; empty for none. A transaction that ended
// without the session is reported once, to the first statement that could have been meant for it.
func (s *Service) bound(r *Request) (string, error) {
	id, err := s.sessions.Of(r.Session)
	if err != nil || id == "" || s.live(id) {
		return id, err
	}
	if r.Statement.Class() == statement.ClassAdmin || r.Upload != nil || begins(r.Statement) {
		return "", nil
	}
	s.sessions.Release(r.Session)
	t, err := s.View().Transaction(id)
	if err != nil {
		return "", err
	}
	return "", &failure.TransactionTerminal{Transaction: id, Outcome: machine.TransactionState(t.State).String()}
}

// rebind lets the session follow what its command did to its transaction. The result may be a retained
// one, so it never takes the session out of another transaction.
func (s *Service) rebind(r *Request, e *record.Execution) {
	id := e.Outcome.Transaction
	present, _ := s.sessions.Peek(r.Session)
	switch {
	case id == "" || r.Session == "":
	case begins(r.Statement):
		s.bindIfFree(r.Session, id)
	case present == id && tellsEnd(state.Failure(e.Outcome.Faults)):
		s.sessions.Release(r.Session)
	}
}

// tellsEnd reports whether the result of COMMIT or REVERT says that the transaction has ended. After any other
// refusal the caller takes it for open, even if another session has ended it since.
func tellsEnd(err error) bool {
	return err == nil || errors.Is(err, failure.CodeStepFailed) || errors.Is(err, failure.CodeTransactionTerminal)
}

// bindIfFree binds a session unless it works in a live transaction.
func (s *Service) bindIfFree(session, id string) {
	if present, _ := s.sessions.Peek(session); !s.live(present) {
		s.sessions.Bind(session, id)
	}
}
