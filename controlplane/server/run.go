package server

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"nervix/generated/failure"
)

const (
	// startDelay is how long connections wait in a listener for the node to be usable, before they are answered
	// with what there is.
	startDelay = 5 * time.Second
	// handoverLimit bounds the wait of a stopping leader for its successor.
	handoverLimit = 2 * time.Second
)

// Run serves until the context ends or a part fails, then stops in order: intake closed, leadership
// handed over, admitted work drained, sessions ended, store closed.
func (s *Server) Run(ctx context.Context, ready func(Addresses)) error {
	defer s.closeStores()
	serving, failed := context.WithCancelCause(ctx)
	defer failed(nil)
	var parts sync.WaitGroup
	start := func(what string, part func() error) {
		parts.Go(func() {
			if err := part(); err != nil && !errors.Is(err, http.ErrServerClosed) {
				failed(fmt.Errorf("%s: %w", what, err))
			}
		})
	}
	health := s.health.server(s.registry)
	if s.listeners.observability != nil {
		start("observability listener", func() error { return health.Serve(s.listeners.observability) })
	}
	s.checkDisk()
	for _, task := range s.tasks() {
		parts.Go(func() { task(serving) })
	}
	start("consensus", func() error {
		select {
		case <-s.consensus.Done():
			return s.memberErr()
		case <-serving.Done():
			return nil
		}
	})
	var leading sync.WaitGroup
	leading.Go(func() {
		if err := s.lead(serving); err != nil {
			failed(err)
		}
	})
	intake, closeIntake := context.WithCancel(context.Background())
	defer closeIntake()
	if s.openListeners(serving, intake, start) && s.usable.await(serving) {
		ready(s.announce())
	}
	<-serving.Done()
	s.attempts.Close()
	s.health.stopping.Store(true)
	s.log.Info("stopping: intake closes, admitted work is drained")
	err := s.stop(func() { closeIntake(); leading.Wait() }, health)
	parts.Wait()
	if cause := context.Cause(serving); ctx.Err() == nil {
		return cause
	}
	return err
}

// tasks returns what runs beside the listeners, each until its context ends.
func (s *Server) tasks() []func(context.Context) {
	tasks := []func(context.Context){s.budget.Run, s.frontend.Run, s.watchDisk, s.clearDropped}
	if s.cluster != nil {
		tasks = append(tasks, s.export, s.countInterconnect, s.watchExpiry, s.distributor.Run, s.sweepWhenCurrent)
	}
	return tasks
}

// openListeners serves sessions and then records, and reports whether it came so far. Sessions do not wait for
// domains, so that a bad definition can be repaired. A node of several serves without a leader too.
func (s *Server) openListeners(ctx, intake context.Context, start func(string, func() error)) bool {
	if s.cluster == nil && !s.recovered.await(ctx) {
		return false
	}
	early, cancel := context.WithTimeout(ctx, startDelay)
	defer cancel()
	if len(s.state.View().Users()) == 0 {
		s.usable.await(early)
	}
	start("session listener", func() error { return s.sessions.Serve(s.listeners.session) })
	if s.cluster == nil {
		s.log.Info("sessions are served; domains are coming up", "sessions", address(s.listeners.session))
		s.usable.await(early)
	}
	if s.listeners.intake != nil {
		start("intake listener", func() error { return s.intake.Serve(intake, s.listeners.intake) })
	}
	if s.listeners.secure != nil {
		start("HTTPS listener", func() error { return s.intake.ServeTLS(intake, s.listeners.secure, s.certificates) })
	}
	return true
}

// stopped tells an ordered stop during startup from a failure.
func stopped(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// stop ends everything that serves within the shutdown deadline.
func (s *Server) stop(closeIntake func(), health *http.Server) error {
	ctx, cancel := context.WithTimeout(context.Background(), s.config.shutdown)
	defer cancel()
	closeIntake()
	if s.cluster != nil {
		// The other nodes go on, and need a leader during the drain.
		limit, cancel := context.WithTimeout(ctx, handoverLimit)
		defer cancel()
		s.commands.Resign()
		s.cluster.HandOver(limit)
		s.fleet.Leave()
	}
	s.drain(ctx)
	s.sessions.Stop(ctx)
	// Scrapes in flight are cut off; nobody waits for the metrics of an ending process.
	_ = health.Close()
	if ctx.Err() != nil {
		return &failure.ShutdownDeadline{Deadline: s.config.shutdown}
	}
	s.log.Info("stopped", "after", time.Since(deadlineStart(ctx, s.config.shutdown)).Round(time.Millisecond))
	return nil
}

// drain ends the domains with what they admitted.
func (s *Server) drain(ctx context.Context) {
	limit, cancel := context.WithTimeout(ctx, s.config.drain)
	defer cancel()
	if abandoned := s.application.Host().Close(limit); abandoned > 0 {
		s.log.Warn("source groups were open when the drain ended; their sources will deliver them again", "groups", abandoned)
	}
}

// deadlineStart is when a context with a timeout was made.
func deadlineStart(ctx context.Context, timeout time.Duration) time.Time {
	deadline, _ := ctx.Deadline()
	return deadline.Add(-timeout)
}

// Addresses are those on which a server listens. Each is empty for a listener that is off.
type Addresses struct{ Sessions, HTTP, HTTPS, Observability, Interconnect string }

// announce logs that the node is ready, and returns its addresses.
func (s *Server) announce() Addresses {
	l := s.listeners
	at := Addresses{address(l.session), address(l.intake), address(l.secure), address(l.observability), s.config.consensus.Self.Address}
	s.log.Info("ready", "node", s.settings.NodeID, "sessions", at.Sessions, "intake", at.HTTP, "secure", at.HTTPS, "observability", at.Observability)
	return at
}
