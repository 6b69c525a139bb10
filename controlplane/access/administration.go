package access

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/grammar"
)

// maxTokens bounds the tokens of one user. They are one record, and a post looks through them.
const maxTokens = 256

// Administration decides one statement about users against one view. The right of its sender is checked elsewhere.
type Administration struct {
	View   *state.View
	Now    time.Time
	Sender Credentials
	// Superuser cannot be dropped or lose ADMIN, so that somebody can always repair the rights.
	Superuser string
	// NewAdmins makes every new user an ADMIN of the cluster.
	NewAdmins bool
	// Secret is the hashed password of the statement, Token the hash of the token that it makes.
	Secret *record.Secret
	Token  string
}

// Decision is what a statement leads to. Its effect is nil when nothing changes.
type Decision struct {
	Effect  record.Effect
	Outcome record.Outcome
}

func (a *Administration) store(name string, u *record.User, line string) (Decision, error) {
	return Decision{&record.UserChange{Base: a.View.UserRevision, Name: name, User: u}, record.Outcome{Lines: []string{line}}}, nil
}

// edit stores what a function makes of a copy of a user. No name stands for the sender.
func (a *Administration) edit(name string, change func(*record.User) (line string, err error)) (Decision, error) {
	u, exists := a.View.User(cmp.Or(name, a.Sender.User))
	if !exists {
		return Decision{}, &failure.UnknownUser{User: name}
	}
	u = u.Clone()
	u.Grants, u.Limited = slices.Clone(grantsOf(u)), true
	line, err := change(u)
	if err != nil {
		return Decision{}, err
	}
	return a.store(u.Name, u, line)
}

// CreateUser decides CREATE USER.
func (a *Administration) CreateUser(s *statement.CreateUser) (Decision, error) {
	switch _, exists := a.View.User(s.Name); {
	case !exists:
		return a.store(s.Name, &record.User{Name: s.Name, Secret: a.Secret, Limited: !a.NewAdmins}, "created user '"+s.Name+"'")
	case s.IfNotExists:
		return Decision{Outcome: record.Outcome{Lines: []string{"user '" + s.Name + "' already exists"}, AlreadyExisted: true}}, nil
	}
	return Decision{}, &failure.DuplicateUser{User: s.Name}
}

// AlterUser decides ALTER USER.
func (a *Administration) AlterUser(s *statement.AlterUser) (Decision, error) {
	return a.edit(s.Name, func(u *record.User) (string, error) {
		u.Secret, u.Revision, u.SetBy = a.Secret, 0, a.Sender.Session
		return "changed the password of user '" + u.Name + "'", nil
	})
}

// DropUser decides DROP USER.
func (a *Administration) DropUser(s *statement.DropUser) (Decision, error) {
	switch _, exists := a.View.User(s.Name); {
	case !exists && s.IfExists:
		return Decision{Outcome: record.Outcome{Lines: []string{"user '" + s.Name + "' does not exist"}}}, nil
	case !exists:
		return Decision{}, &failure.UnknownUser{User: s.Name}
	case s.Name == a.Superuser:
		return Decision{}, &failure.ProtectedUser{User: s.Name, Reason: "is the superuser and cannot be dropped"}
	case s.Name == a.Sender.User:
		return Decision{}, &failure.ProtectedUser{User: s.Name, Reason: "can only be dropped by another user"}
	}
	return a.store(s.Name, nil, "dropped user '"+s.Name+"'")
}

// Grant decides GRANT.
func (a *Administration) Grant(s *statement.GrantRight) (Decision, error) {
	return a.edit(s.User, func(u *record.User) (string, error) {
		u.Grants = state.Granted(u.Grants, s.Grant)
		return fmt.Sprintf("granted %s to user '%s'", grammar.RenderGrant(s.Grant), u.Name), a.known(s.Grant.Domain)
	})
}

// Revoke decides REVOKE. Higher rights of the scope go too, because they hold the revoked one.
func (a *Administration) Revoke(s *statement.RevokeRight) (Decision, error) {
	return a.edit(s.User, func(u *record.User) (string, error) {
		if u.Name == a.Superuser && s.Grant.Domain == Cluster {
			return "", &failure.ProtectedUser{User: u.Name, Reason: "is the superuser and stays ADMIN of the cluster"}
		}
		before := len(u.Grants)
		u.Grants = slices.DeleteFunc(u.Grants, func(g statement.Grant) bool { return g.Domain == s.Grant.Domain && g.Right >= s.Grant.Right })
		line := fmt.Sprintf("revoked %s from user '%s'", grammar.RenderGrant(s.Grant), u.Name)
		if len(u.Grants) == before {
			line = fmt.Sprintf("user '%s' has no grant of %s", u.Name, grammar.RenderGrant(s.Grant))
		}
		if holds(u, s.Grant) {
			line += "; the user keeps that right by a grant ON CLUSTER"
		}
		return line, a.known(s.Grant.Domain)
	})
}

func (a *Administration) known(domain string) (err error) {
	if domain != Cluster {
		_, err = a.View.Domain(domain)
	}
	return err
}

// CreateToken decides CREATE TOKEN. The expired tokens of the user make room.
func (a *Administration) CreateToken(s *statement.CreateToken) (Decision, error) {
	return a.edit(s.User, func(u *record.User) (string, error) {
		u.Tokens = slices.DeleteFunc(u.Tokens, func(t record.Token) bool { return expired(t, a.Now) })
		switch {
		case tokenNamed(u, s.Name) >= 0:
			return "", &failure.DuplicateToken{User: u.Name, Token: s.Name}
		case len(u.Tokens) >= maxTokens:
			return "", &failure.TokenLimit{Limit: maxTokens}
		}
		made := record.Token{Name: s.Name, Hash: a.Token, Expires: a.Now.Add(time.Duration(s.Lifetime.Nanoseconds)).UnixMilli()}
		u.Tokens = append(u.Tokens, made)
		return fmt.Sprintf("created token '%s' for user '%s'; it expires at %s and is shown only now", s.Name, u.Name, endOf(made)), nil
	})
}

// DropToken decides DROP TOKEN.
func (a *Administration) DropToken(s *statement.DropToken) (Decision, error) {
	owner := cmp.Or(s.User, a.Sender.User)
	if u, exists := a.View.User(owner); s.IfExists && (!exists || tokenNamed(u, s.Name) < 0) {
		return Decision{Outcome: record.Outcome{Lines: []string{"user '" + owner + "' has no such token"}}}, nil
	}
	return a.edit(s.User, func(u *record.User) (string, error) {
		at := tokenNamed(u, s.Name)
		if at < 0 {
			return "", &failure.UnknownToken{User: u.Name}
		}
		u.Tokens = slices.Delete(u.Tokens, at, at+1)
		return fmt.Sprintf("dropped token '%s' of user '%s'", s.Name, u.Name), nil
	})
}

func tokenNamed(u *record.User, name string) int {
	return slices.IndexFunc(u.Tokens, func(t record.Token) bool { return t.Name == name })
}
