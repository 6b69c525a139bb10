package server

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/machine"
)

// lastWordsTimeout bounds the wait for a log that nobody reads, when the process is forced to end.
const lastWordsTimeout = time.Second

const deadlineExpired = "shutdown deadline expired; abandoning graceful shutdown"

// How a phase of a shutdown ends.
const (
	completed = "Completed"
	abandoned = "Abandoned"
	forced    = "Forced"
)

// Shutdown keeps the phase and the one deadline of the end of a process. It exists before the server does, because a
// request during the start counts from then on. It is safe for concurrent use.
type Shutdown struct {
	timeout time.Duration
	log     *slog.Logger
	exit    func(error)

	requested context.Context
	request   context.CancelFunc

	mu       sync.Mutex
	phase    machine.ShutdownState
	deadline time.Time
	timer    *time.Timer
}

// NewShutdown returns one that nobody has requested. At the deadline it calls exit with failure.ShutdownDeadline.
func NewShutdown(timeout time.Duration, log *slog.Logger, exit func(error)) *Shutdown {
	s := &Shutdown{timeout: timeout, log: log, exit: exit, phase: machine.ShutdownStateInitial}
	s.requested, s.request = context.WithCancel(context.Background())
	return s
}

// Request makes the server stop, and returns the deadline. A later request does not extend it.
func (s *Shutdown) Request() time.Time {
	defer s.request()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.timer == nil {
		s.deadline = time.Now().Add(s.timeout)
		s.timer = time.AfterFunc(s.timeout, func() {
			if s.Force(deadlineExpired) {
				s.exit(&failure.ShutdownDeadline{Deadline: s.timeout})
			}
		})
	}
	return s.deadline
}

// Force logs why the process ends in the middle of a phase. It reports whether the caller is the first, and must end it.
// That is safe at any point: what was acknowledged is durable.
func (s *Shutdown) Force(why string) bool {
	phase, first := s.advance(machine.ShutdownEventForce)
	if !first {
		return false
	}
	logged := make(chan struct{})
	go func() {
		defer close(logged)
		if phase != machine.ShutdownStateServing {
			s.logEnd(phase, forced)
		}
		s.log.Error(why, "phase", phaseName(phase))
	}()
	select {
	case <-logged:
	case <-time.After(lastWordsTimeout):
	}
	return true
}

// finish ends the present phase. It reports false when the process was forced to end.
func (s *Shutdown) finish(outcome string) bool {
	phase, inTime := s.advance(machine.ShutdownEventFinished)
	if inTime {
		s.logEnd(phase, outcome)
	}
	return inTime
}

// advance returns the phase that an event has ended.
func (s *Shutdown) advance(event machine.ShutdownEvent) (ended machine.ShutdownState, allowed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	ended = s.phase
	next, allowed := ended.Next(event)
	if allowed {
		s.phase = next
	}
	if s.phase.Terminal() && s.timer != nil {
		s.timer.Stop()
	}
	return ended, allowed
}

func (s *Shutdown) logEnd(phase machine.ShutdownState, outcome string) {
	level := slog.LevelWarn
	if outcome == completed {
		level = slog.LevelInfo
	}
	s.log.Log(context.Background(), level, "shutdown "+phaseName(phase)+" phase finished", "outcome", outcome)
}

func phaseName(phase machine.ShutdownState) string {
	return strings.ToLower(strings.ReplaceAll(phase.String(), "_", "-"))
}
