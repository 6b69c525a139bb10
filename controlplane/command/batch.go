package command

import (
	"context"
	"errors"
	"strconv"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/statement"
)

// Batch runs the statements of one request in order and stops at the first failure; it returns the
// results so far. Each of several statements needs a transaction (CP-042). Each one
// runs under a reference derived from that of the request, so that repeating the request repeats
// every one of them. The expected preview fences a COMMIT only when nothing was appended before it
// (CP-095).
func (s *Service) Batch(ctx context.Context, r Request, items []Item) ([]*Result, error) {
	if err := s.knownToLeader(items); err != nil {
		return []*Result{{Transaction: s.Attachment(r.Session)}}, err
	}
	if len(items) == 1 {
		r.Item = items[0]
		s.yield(&r)
		one, err := s.Execute(ctx, r)
		return []*Result{one}, err
	}
	if err := batchable(items); err != nil {
		return []*Result{{Transaction: s.Attachment(r.Session)}}, err
	}
	if r.Reference != "" {
		canonical, _, err := state.Reference(r.Reference)
		if err != nil {
			return []*Result{{Transaction: s.Attachment(r.Session)}}, err
		}
		r.Reference = canonical
	}
	var results []*Result
	appended := false
	for i, item := range items {
		part := r
		part.Item, part.batched = item, true
		if part.Reference != "" {
			part.Reference = state.Derive(r.Reference, strconv.Itoa(i))
		}
		if i > 0 {
			part.ExpectedPosition, part.within = 0, results[i-1].of
		}
		if appended {
			part.ExpectedPreview = nil
		}
		if i == len(items)-1 {
			s.yield(&part)
		}
		one, err := s.Execute(ctx, part)
		results = append(results, one)
		if i > 0 && errors.Is(err, failure.ClassRedirect) {
			// A redirect would tell that the statements before this one had no effect either.
			err = &failure.LeadershipLost{Reference: r.Reference}
		}
		if err != nil {
			return results, err
		}
		appended = item.Statement.Class() == statement.ClassModel || item.Statement.Class() == statement.ClassEffect
	}
	return results, nil
}

// yield calls Yield before the last statement of a request, if that is a COMMIT or runs outside of a transaction.
func (s *Service) yield(r *Request) {
	_, commits := r.Statement.(*statement.Commit)
	bound, _ := s.sessions.Peek(r.Session)
	if r.Yield != nil && (commits || !begins(r.Statement) && !s.live(bound)) {
		r.Yield()
	}
}

// batchable refuses a request in which anything but BEGIN follows the end of a transaction, before any
// of it runs. The session is not looked at: a repeated request gets its retained results on any session.
func batchable(items []Item) error {
	if len(items) == 0 {
		return &failure.ImplicitBatch{}
	}
	for i, next := range items[1:] {
		before := items[i].Statement
		if before.Class() == statement.ClassTx && !begins(before) && !begins(next.Statement) {
			return &failure.ImplicitBatch{}
		}
	}
	return nil
}

// fits checks that a new statement of a batch runs in the transaction of the statements before it.
func (r *Request) fits(bound string) error {
	switch {
	case !r.batched || begins(r.Statement):
	case bound == "":
		return &failure.ImplicitBatch{}
	case r.within != "" && r.within != bound:
		return &failure.TransactionActive{}
	}
	return nil
}

func begins(s statement.Statement) bool {
	_, is := s.(*statement.Begin)
	return is
}
