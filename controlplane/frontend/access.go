package frontend

import (
	"context"
	"maps"
	"net/netip"
	"slices"
	"time"

	"nervix/controlplane/access"
	"nervix/controlplane/access/audit"
	"nervix/controlplane/session"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/statement"
	"nervix/runtime/clock"
)

// reviewInterval is how long an idle session or subscription outlives its right. Requests, rows and notices are
// checked one by one.
const reviewInterval = time.Second

// Run ends the sessions, subscriptions and handles that have lost their right, until the context ends.
func (s *Server) Run(ctx context.Context) {
	for ctx.Err() == nil {
		clock.Sleep(ctx, reviewInterval)
		for _, c := range s.Notices.audience("", time.Time{}) {
			c.review()
		}
		s.Audit.Flush()
	}
}

func (c *conversation) review() {
	if err := c.valid(); err != nil {
		c.sink.End(err)
		return
	}
	c.reviewHandles()
	c.mu.Lock()
	open := slices.Collect(maps.Values(c.subscriptions))
	c.mu.Unlock()
	for _, s := range open {
		if s.permitted() != nil {
			s.end()
		}
	}
}

// Token is session.Config.Token.
func (s *Server) Token(password string) (session.Identity, bool) {
	found, valid := access.Token(s.Commands.View(), password, s.now())
	return session.Identity{User: found.User, Token: found.Token}, valid
}

// Attempted is session.Config.Attempted. Open writes the line of a login whose credentials were right.
func (s *Server) Attempted(a session.Attempt) {
	if a.Err == nil {
		return
	}
	if _, exists := s.Commands.View().User(a.User); !exists {
		a.User = "(unknown)" // people type their password in the place of their name
	}
	s.Audit.Login(a.User, a.Address, "", a.Err)
}

// login lets a user without a password in from this machine only, and writes the audit line.
func (s *Server) login(peer session.Peer) (err error) {
	token := ""
	if u, exists := s.Commands.View().User(peer.User); exists {
		from, other := netip.ParseAddrPort(peer.Address)
		if u.Secret == nil && peer.Token == "" && (peer.Indirect || other == nil && !from.Addr().IsLoopback()) {
			err = &failure.AuthenticationFailed{User: u.Name}
		}
		for _, t := range u.Tokens {
			if t.Hash == peer.Token {
				token = t.Name
			}
		}
	}
	s.Audit.Login(peer.User, peer.Address, token, err)
	return err
}

func (c *conversation) credentials() access.Credentials {
	return access.Credentials{User: c.peer.User, Session: c.peer.Session, Revision: c.peer.Revision, Token: c.peer.Token}
}

func (c *conversation) valid() error {
	return c.credentials().Valid(c.server.Commands.View(), c.server.now())
}

// mayRead reports whether the session may read a domain, or the whole cluster.
func (c *conversation) mayRead(domain string) bool {
	return access.Holds(c.server.Commands.View(), c.peer.User, statement.RightRead, domain) && c.valid() == nil
}

// check decides whether the session may run a statement now.
func (c *conversation) check(domain string, s statement.Statement) error {
	view := c.server.Commands.View()
	if err := c.credentials().Valid(view, c.server.now()); err != nil {
		return err
	}
	return access.Check(view, c.credentials(), domain, s)
}

// permit is check for a request that is no ordered command; the command service checks those.
func (c *conversation) permit(domain string, s statement.Statement) error {
	return c.denied(domain, s, c.check(domain, s))
}

// denied writes the audit line of a refusal, if there is one, and returns it.
func (c *conversation) denied(domain string, s statement.Statement, err error) error {
	if err != nil {
		c.server.Audit.Statement(audit.Event{User: c.peer.User, Address: c.peer.Address, Domain: domain, Statement: s, Err: err})
	}
	return err
}

func (s *subscription) permitted() error { return s.conversation.check(s.domain, s.request) }

// inCluster answers a read of the replicated state.
func (i immediate) inCluster(read func(*state.View) ([]string, error)) answer {
	view, err := i.server.read(i.ctx)
	if err != nil {
		return answer{err: err}
	}
	return linesOf(read(view))
}

func (i immediate) VisitShowUsers(*statement.ShowUsers) answer {
	return i.inCluster(func(v *state.View) ([]string, error) { return access.UserLines(v), nil })
}

func (i immediate) VisitShowGrants(s *statement.ShowGrants) answer {
	return i.inCluster(func(v *state.View) ([]string, error) { return access.GrantLines(v, i.peer.User, s.User) })
}

func (i immediate) VisitShowTokens(*statement.ShowTokens) answer {
	return i.inCluster(func(v *state.View) ([]string, error) { return access.TokenLines(v, i.peer.User, i.server.now()), nil })
}
