package frontend

import (
	"context"
	"time"

	"nervix/controlplane/access/audit"
	"nervix/controlplane/agent"
	"nervix/controlplane/backup"
	"nervix/controlplane/command"
	"nervix/controlplane/inspect"
	"nervix/controlplane/resource"
	"nervix/controlplane/session"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/execution"
)

// Server opens conversations. It implements session.Handler.
type Server struct {
	Commands *command.Service
	Agent    *agent.Agent
	Host     *execution.Host
	Notices  *Notices
	Handles  Handles
	// Audit gets logins and denied reads; it may be nil.
	Audit *audit.Log
	// Resources keeps the content of uploads.
	Resources *resource.Store
	// Backups keeps the archives on their way.
	Backups *backup.Service
	Peers   Peers
	// Absent returns why this node does not run a domain; nil while no installation has failed.
	Absent func(domain string) error
	// Cluster gives what SHOW CLUSTER STATUS needs of consensus.
	Cluster func() *inspect.Cluster
	// Version is that of the program, and Checks judge the clients in a document that a session edits.
	Version string
	Checks  connector.Checks
	// Budget tells how much memory the node uses.
	Budget *budget.Budget
	// Clock is the wall clock; nil means time.Now.
	Clock func() time.Time

	// checks are apart from parsers, so that editors hold no command up.
	parsers, checks parsers
	traffic         sharedTraffic
}

// Authenticate implements session.Handler.
func (s *Server) Authenticate(ctx context.Context, user, password string) (session.Identity, error) {
	behind := false
	// A leader of several nodes may have been replaced without knowing it.
	if s.Commands.Leading() != nil || len(s.Commands.View().Membership.Members) > 1 {
		behind = !s.refresh(ctx)
		if len(s.Commands.View().Users()) == 0 {
			return session.Identity{}, &failure.LeaderUnknown{} // The node has not joined; every password would be wrong.
		}
		if identity, valid := s.Token(password); valid {
			return identity, nil
		}
	}
	found, err := s.Commands.Authenticate(ctx, user, password)
	if err != nil && behind {
		// The credentials may be newer than this node's state. The cause still makes the attempt count as a guess.
		err = new(failure.LeaderUnknown).WithCause(err)
	}
	if err != nil {
		return session.Identity{}, err
	}
	return session.Identity{User: found.Name, Revision: found.Revision}, nil
}

// Open implements session.Handler.
func (s *Server) Open(_ context.Context, peer session.Peer, sink *session.Sink) (session.Conversation, error) {
	if err := s.login(peer); err != nil {
		return nil, err
	}
	c := &conversation{server: s, peer: peer, sink: sink, subscriptions: map[string]*subscription{}, handles: map[*guard]struct{}{}}
	s.Notices.add(c)
	return c, nil
}

func (s *Server) now() time.Time {
	if s.Clock != nil {
		return s.Clock()
	}
	return time.Now()
}

// read returns a view that holds everything acknowledged before the call.
func (s *Server) read(ctx context.Context) (*state.View, error) { return s.Commands.Read(ctx) }

// quorumPatience bounds the wait for the leader where the local state will do.
const quorumPatience = time.Second

// refresh reports whether the local view has come to hold everything acknowledged before the call.
func (s *Server) refresh(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, quorumPatience)
	defer cancel()
	_, err := s.read(ctx)
	return err == nil
}

// catchUp lets a node that does not lead learn of new users and rights.
func (s *Server) catchUp(ctx context.Context) {
	if s.Commands.Leading() != nil {
		s.refresh(ctx)
	}
}

// subject reads one domain, committed and local.
func (s *Server) subject(ctx context.Context, domain string) (*inspect.Subject, error) {
	view, err := s.read(ctx)
	if err != nil {
		return nil, err
	}
	found, err := view.Domain(domain)
	if err != nil {
		return nil, err
	}
	graph, err := found.Graph()
	if err != nil {
		return nil, err
	}
	subject := &inspect.Subject{Domain: found, Graph: graph, Status: inspect.DomainStatus(view, found.Record), SlowViewers: s.slowViewers(domain)}
	subject.Holders = func(key model.Key) []string { return view.Holders(domain, key) }
	if local := s.Host.Domain(domain); local != nil {
		subject.Snapshot = local.Snapshot()
	} else {
		subject.Absent = s.Absent(domain)
	}
	return subject, nil
}

const (
	// installTimeout is how long a read waits for the execution of its domain.
	installTimeout = 5 * time.Second
	installPoll    = 5 * time.Millisecond
)

// installed is subject for a read that would be wrong without the execution, or without the reason why there is none.
// An execution is missing before the first installation and during a rebuild. It fails with failure.DomainDown, and
// with failure.DomainComingUp when the time is over.
func (s *Server) installed(ctx context.Context, domain string) (*inspect.Subject, error) {
	if err := s.Commands.Down(domain); err != nil {
		return nil, err
	}
	for deadline := time.Now().Add(installTimeout); ; {
		// After a start the execution is there a moment before its sources are.
		starting := s.Commands.ComingUp(domain) && !s.Agent.Installation(domain).Up
		if local := s.Host.Domain(domain); local != nil {
			local.Loaded(ctx)
		}
		subject, err := s.subject(ctx, domain)
		if err != nil {
			return nil, err
		}
		late := time.Now().After(deadline)
		switch {
		case subject.Absent != nil, subject.Snapshot != nil && (late || !starting):
			return subject, nil
		case late:
			return nil, &failure.DomainComingUp{Domain: domain}
		case !clock.Sleep(ctx, installPoll):
			return nil, ctx.Err()
		}
	}
}
