package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"nervix/generated/failure"
)

// startDelay is how long connections wait in a listener for the node to be usable, before they are answered with what
// there is.
const startDelay = 5 * time.Second

// Run serves until the context ends, the shutdown is requested or a part fails, and then stops the node. It calls ready once every domain is up
// or has failed. It is called once.
func (s *Server) Run(ctx context.Context, ready func(Addresses)) error {
	serving, failed := context.WithCancelCause(s.shutdown.requested)
	defer failed(nil)
	defer context.AfterFunc(ctx, func() { s.shutdown.Request() })()
	// The node takes part in its cluster until the teardown.
	living, endTasks := context.WithCancel(context.Background())
	defer endTasks()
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
	clearDropped := func(ctx context.Context) {
		if s.consensus.Admit(ctx) == nil {
			s.domains.ClearDropped(ctx, s.state, s.nodes, s.resources)
		}
	}
	for _, task := range append(s.topology.tasks(), s.budget.Run, s.frontend.Run, s.backups.Run, s.watchDisk, clearDropped) {
		parts.Go(func() { task(living) })
	}
	start("consensus", func() error {
		select {
		case <-s.consensus.Done():
			return s.consensusErr()
		case <-serving.Done():
			return nil
		}
	})
	var leading sync.WaitGroup
	tenures, endLeading := context.WithCancel(living)
	defer endLeading()
	leading.Go(func() {
		if err := s.lead(tenures); err != nil {
			failed(err)
		}
	})
	intake, closeIntake := context.WithCancel(context.Background())
	defer closeIntake()
	if s.openListeners(serving, intake, start) && s.usable.await(serving) {
		ready(s.announce())
	}
	<-serving.Done()
	err := s.stop(running{health, closeIntake, func() { endLeading(); leading.Wait() }, func() { endTasks(); parts.Wait() }})
	if cause := context.Cause(serving); cause != context.Canceled {
		return cause
	}
	return err
}

// consensusErr returns why consensus has ended by itself.
func (s *Server) consensusErr() error {
	if behind, is := errors.AsType[*failure.StoreBehind](s.consensus.Err()); is {
		return behind // It has the advice.
	}
	return cmp.Or(s.consensus.Err(), s.topology.err())
}

// openListeners serves sessions and then records, and reports whether it came so far. Sessions do not wait for
// domains, so that a bad definition can be repaired.
func (s *Server) openListeners(ctx, intake context.Context, start func(string, func() error)) bool {
	opened := s.topology.openSessions(ctx, func(early context.Context) {
		if len(s.state.View().Users()) == 0 {
			s.usable.await(early)
		}
		start("session listener", func() error { return s.sessions.Serve(s.listeners.session) })
		if s.listeners.console != nil {
			start("console listener", s.serveConsole)
		}
	})
	if !opened {
		return false
	}
	if s.listeners.intake != nil {
		start("intake listener", func() error { return s.intake.Serve(intake, s.listeners.intake) })
	}
	if s.listeners.secure != nil {
		start("HTTPS listener", func() error { return s.intake.ServeTLS(intake, s.listeners.secure, s.certificates) })
	}
	return true
}

// Addresses are those on which a server listens. Each is empty for a listener that is off.
type Addresses struct {
	Sessions, HTTP, HTTPS, Observability, Interconnect string
	// Console is a URL.
	Console string
}

// announce logs that the node is ready, and returns its addresses.
func (s *Server) announce() Addresses {
	l := s.listeners
	at := Addresses{address(l.session), address(l.intake), address(l.secure), address(l.observability), s.config.consensus.Self.Address, s.consoleURL()}
	s.log.Info("ready", "node", s.settings.NodeID, "sessions", at.Sessions, "intake", at.HTTP, "secure", at.HTTPS, "observability", at.Observability,
		"console", address(l.console))
	return at
}
