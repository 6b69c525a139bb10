package server

import (
	"context"
	"errors"
	"sync"
	"time"

	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/runtime/clock"
)

// recoverPause lies between two tries to begin a tenure in one term.
const recoverPause = 100 * time.Millisecond

// milestone is something that happens once in the life of the process.
type milestone struct {
	once    sync.Once
	reached chan struct{}
}

func newMilestone() *milestone { return &milestone{reached: make(chan struct{})} }

func (m *milestone) reach() { m.once.Do(func() { close(m.reached) }) }

// await reports whether the milestone was reached before the context ended.
func (m *milestone) await(ctx context.Context) bool {
	select {
	case <-m.reached:
		return true
	case <-ctx.Done():
		return false
	}
}

// lead executes commands whenever this node leads, until the context ends. A tenure that is in progress then
// stays until the stop ends it.
func (s *Server) lead(ctx context.Context) error {
	for {
		leadership, ok := s.awaitLeadership(ctx, func(l consensus.Leadership) bool { return l.Established })
		if !ok {
			return nil
		}
		if err := s.serveTerm(ctx, leadership.Term); err != nil || ctx.Err() != nil {
			return stopped(ctx, err)
		}
		s.log.Warn("this node no longer leads")
		s.commands.Resign()
	}
}

// awaitLeadership returns the first leadership that is wanted; false when the context or consensus ends first.
func (s *Server) awaitLeadership(ctx context.Context, wanted func(consensus.Leadership) bool) (consensus.Leadership, bool) {
	for {
		leadership, changed := s.consensus.Leadership()
		if wanted(leadership) {
			return leadership, true
		}
		select {
		case <-changed:
		case <-s.consensus.Done():
			<-ctx.Done() // The owner of the context reports the fault.
			return leadership, false
		case <-ctx.Done():
			return leadership, false
		}
	}
}

// serveTerm begins a tenure and returns when the term or the context has ended.
func (s *Server) serveTerm(ctx context.Context, term uint64) error {
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, end := context.WithCancel(ctx)
	defer end()
	watching.Go(func() {
		s.topology.awaitDeposed(ctx, term)
		end()
	})
	if err := s.beginTenure(ctx); err != nil {
		return stopped(ctx, err)
	}
	s.recovered.reach()
	s.log.Info("this node leads", "term", term)
	<-ctx.Done()
	return nil
}

// setReady tells that every domain is up on this node, or has failed.
func (s *Server) setReady() {
	s.intake.Starting.Store(false)
	s.health.ready.Store(true)
	s.usable.reach()
}

// led reports whether this node is a member that knows of a leader.
func (s *Server) led() bool {
	status := s.consensus.Status()
	_, isMember := status.Membership.Member(status.Self)
	return isMember && status.Leader != 0
}

// beginTenure begins to bring the committed domains up.
func (s *Server) beginTenure(ctx context.Context) error {
	if err := s.reviewStore(); err != nil {
		return err
	}
	for {
		err := s.commands.Recover(ctx)
		// The log refuses proposals while leadership is being handed over, and the handover may fail.
		if !errors.Is(err, failure.ClassRedirect) && !errors.Is(err, failure.ClassOutcomeUnknown) {
			return err
		}
		if !clock.Sleep(ctx, recoverPause) {
			return ctx.Err()
		}
	}
}

// reviewStore checks what is stored against the settings and the disk. That is done before the first tenure only.
func (s *Server) reviewStore() error {
	select {
	case <-s.recovered.reached:
		return nil
	default:
	}
	if u, exists := s.state.View().User(s.settings.SuperuserName); !exists || u.Secret == nil {
		if err := permitOpenSuperuser(s.settings); err != nil {
			return err
		}
	}
	s.topology.beforeFirstTenure()
	s.warnOfClientFiles()
	s.warnOfOpenUsers()
	s.warnOfOverlaps()
	return nil
}

// stopped tells an ordered stop during startup from a failure.
func stopped(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return nil
	}
	return err
}
