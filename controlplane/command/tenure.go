package command

import (
	"context"
	"errors"
	"sync"

	"nervix/controlplane/rollout"
	"nervix/generated/failure"
)

// errResigned ends a tenure whose process goes on.
var errResigned = errors.New("the node no longer leads")

// tenure is one period in which this node leads. Everything that plans, pauses or installs runs in a goroutine
// of a tenure. The next tenure begins only after all of them have ended, so they may read Service.tenure.
type tenure struct {
	ctx   context.Context
	end   context.CancelCauseFunc
	group sync.WaitGroup // grows under Service.mu, or from one of its own goroutines

	rollout *rollout.Rollout
	heard   sync.Map // has the open sessions that have sent a command or attached a transaction
	// departures are the latest ones by node. Service.mu guards them.
	departures map[string]*departure
}

func (s *Service) newTenure() *tenure {
	t := &tenure{departures: map[string]*departure{}}
	t.ctx, t.end = context.WithCancelCause(s.ctx)
	c := &s.config
	t.rollout = rollout.New(rollout.Config{
		Self: c.Node, Term: s.term.Load(), State: c.State, Propose: s.propose, Nodes: c.Cluster, Crashes: c.Crashes,
		ComingUpTimeout: c.ComingUpTimeout, Metrics: c.Metrics, Logger: c.Logger,
	})
	return t
}

// Resign ends the tenure and waits for its goroutines. Executions stay applying, for the next leader.
func (s *Service) Resign() {
	s.mu.Lock()
	t := s.tenure.Load()
	t.end(errResigned)
	s.term.Store(0)
	s.mu.Unlock()
	t.group.Wait()
	s.drafts.Clear()
}

// Leading returns nil during a tenure, and otherwise a failure of class Redirect.
func (s *Service) Leading() error {
	if context.Cause(s.tenure.Load().ctx) == errResigned || s.deposed() {
		return s.config.Cluster.Redirect()
	}
	return nil
}

// hear is Leading for a request that confirms the binding of its session.
func (s *Service) hear(session string) error {
	err := s.Leading()
	if err == nil {
		s.tenure.Load().heard.Store(session, nil)
	}
	return err
}

// deposed reports whether the state holds entries of a later leader. That can be so before Resign is called.
func (s *Service) deposed() bool { return s.View().Position.Term != s.term.Load() }

// redirected turns what the log says of another leader, or of none, into what sessions act on.
func (s *Service) redirected(err error) error {
	for _, code := range []failure.Code{failure.CodeNotConsensusLeader, failure.CodeLeaderUnknown, failure.CodeReadInterrupted} {
		if errors.Is(err, code) && !errors.Is(err, failure.ClassOutcomeUnknown) {
			return s.config.Cluster.Redirect()
		}
	}
	return err
}

// confirmed returns a refusal that was made from the local state, or a redirect if this node led no more when it
// made it. The leader may know what is missed here, and may even have executed the same request.
func (s *Service) confirmed(ctx context.Context, refusal error) error {
	if refusal == nil || undecided(ctx, refusal) || len(s.View().Membership.Members) < 2 {
		return refusal
	}
	if _, err := s.Read(ctx); err != nil {
		return err
	}
	if err := s.Leading(); err != nil {
		return err
	}
	return refusal
}

// unanswered returns why an execution has no result for its waiter.
func unanswered(reference string, cause error) error {
	if errors.Is(cause, errResigned) || errors.Is(cause, failure.ClassRedirect) {
		return &failure.LeadershipLost{Reference: reference}
	}
	return new(failure.StillApplying{Reference: reference}).WithCause(cause)
}
