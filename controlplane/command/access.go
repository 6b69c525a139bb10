package command

import (
	"cmp"
	"context"
	"slices"
	"time"

	"nervix/controlplane/access"
	"nervix/controlplane/access/audit"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// clientOf returns who sent an execution. Release 1 did not store it.
func clientOf(e *record.Execution) *record.Client { return cmp.Or(e.Client, &record.Client{}) }

func senderOf(e *record.Execution) access.Credentials {
	return access.Credentials{User: e.Owner, Revision: e.Credentials, Session: clientOf(e).Session, Token: clientOf(e).Token}
}

// revisionOf returns the revision of the password that a request is bound to. A session that has set its own password
// goes on with the new one, with which its client would log in to repeat the request.
func revisionOf(v *state.View, r *Request) uint64 {
	// A restore may replace the password of its own sender.
	if e, known := v.Execution(r.Reference); known && r.Restoration != nil {
		return e.Credentials
	}
	u, exists := v.User(r.User)
	if e, known := v.Execution(r.Reference); known && e.Credentials == r.Credentials || !exists || r.Token != "" || u.SetBy != r.Session {
		return r.Credentials
	}
	return u.Revision
}

// domainOf returns the domain that an execution acts in. That of its transaction wins over the selected one.
func domainOf(v *state.View, e *record.Execution) string {
	if t, err := v.Transaction(e.Transaction); err == nil {
		return t.Domain
	}
	return e.Domain
}

// permitted checks the credentials and the right of the sender. It runs at admission and again for every plan, because a command may
// wait in between. A plan that is frozen runs to its end.
func (s *Service) permitted(v *state.View, e *record.Execution) error {
	return cmp.Or(senderOf(e).Valid(v, s.config.Clock()), access.Check(v, senderOf(e), domainOf(v, e), e.Statement))
}

// administer routes a statement about users. Its effect holds only against the users that the sender was checked
// against, so nobody wins a right or a password back with a command that is in flight.
func administer[S statement.Statement](s *Service, m S, decide func(*access.Administration, S) (access.Decision, error)) route {
	return route{decision: func(_ context.Context, e *record.Execution) (record.Effect, record.Outcome, error) {
		a := &access.Administration{
			View: s.View(), Now: time.UnixMilli(s.now()), Sender: senderOf(e), Secret: e.Secret, Token: e.Token,
			Superuser: s.config.Superuser, NewAdmins: s.config.NewAdmins || e.Client == nil,
		}
		if err := s.permitted(a.View, e); err != nil {
			return nil, record.Outcome{}, err
		}
		d, err := decide(a, m)
		return d.Effect, d.Outcome, err
	}}
}

// withoutPassword takes the password out of a statement that has one.
func withoutPassword(s statement.Statement) (bare statement.Statement, password string, has bool) {
	switch s := s.(type) {
	case *statement.CreateUser:
		return &statement.CreateUser{IfNotExists: s.IfNotExists, Name: s.Name}, s.Password, true
	case *statement.AlterUser:
		return &statement.AlterUser{Name: s.Name}, s.Password, true
	}
	return s, "", false
}

// hashCredentials gives an execution the hash of the password or token that it sets. It returns the text of the token.
func (s *Service) hashCredentials(ctx context.Context, r *Request, e *record.Execution) (token string, err error) {
	if made, is := r.Statement.(*statement.CreateToken); is {
		token, e.Token = access.NewToken(cmp.Or(made.User, r.User))
	}
	if _, password, has := withoutPassword(r.Statement); has {
		if password == "" {
			return "", &failure.EmptyPassword{}
		}
		e.Secret, err = s.hasher.Hash(ctx, password)
	}
	return token, err
}

// showToken adds the token to the result of the request that made it. Results are stored, and tokens must not be.
func (r *Request) showToken(result *Result) error {
	made, is := r.Statement.(*statement.CreateToken)
	switch {
	case !is:
	case r.token == "":
		result.Lines = nil
		return &failure.TokenNotShown{Token: made.Name}
	default:
		result.Lines = append(slices.Clone(result.Lines), r.token)
	}
	return nil
}

// audit writes what became of a command.
func (s *Service) audit(e *record.Execution, queued bool, err error) {
	s.config.Audit.Statement(audit.Event{
		User: e.Owner, Address: clientOf(e).Address, Domain: domainOf(s.View(), e), Statement: e.Statement,
		Transaction: e.Transaction, Reference: e.Reference, Queued: queued, Err: err,
	})
}

// auditEnd writes the result of an execution that was unfinished, whether or not its sender still waits.
func (s *Service) auditEnd(before *record.Execution) {
	if before == nil || isOwnMove(before) {
		return
	}
	if after, known := s.View().Execution(before.Reference); known && after.Outcome != nil {
		s.audit(before, false, state.Failure(after.Outcome.Faults))
	}
}
