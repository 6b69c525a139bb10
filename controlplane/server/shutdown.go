package server

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"nervix/generated/failure"
	"nervix/generated/machine"
)

// running is what Run has started, and a shutdown ends.
type running struct {
	observability *http.Server
	// Each of the others returns when its part has ended, but closeIntake.
	closeIntake, endLeading, endTasks func()
}

// Abandon makes Run return soon: the server stops, and no phase waits for anything. It is for a server that shares its
// process, where a program would exit.
func (s *Server) Abandon() {
	s.abandon()
	s.shutdown.Request()
}

// stop runs the phases of spec/machine/shutdown.yaml. One that is cut short loses nothing acknowledged.
func (s *Server) stop(parts running) error {
	began := time.Now()
	ctx, cancel := context.WithDeadline(s.patient, s.shutdown.Request())
	defer cancel()
	s.shutdown.advance(machine.ShutdownEventBegin)
	for _, phase := range []func(context.Context, running) (outcome string){s.closeAdmission, s.supportDrain, s.tearDown} {
		outcome := phase(ctx, parts)
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			s.shutdown.Force(deadlineExpired)
		}
		if !s.shutdown.finish(outcome) {
			return &failure.ShutdownDeadline{Deadline: s.config.shutdown}
		}
	}
	s.log.Info("stopped", "after", time.Since(began).Round(time.Millisecond))
	return nil
}

func (s *Server) closeAdmission(ctx context.Context, parts running) string {
	// From here on the end of the process is no crash of what runs.
	s.crashes.Close()
	s.log.Info("stopping: intake closes, admitted work is drained")
	s.topology.terminate(ctx)
	// Scrapes in flight are cut off; nobody waits for the metrics of an ending process.
	_ = parts.observability.Close()
	parts.closeIntake()
	s.sessions.CloseAdmission()
	// The other nodes go on, and need a leader during the drain.
	s.topology.yield(ctx)
	return completed
}

// supportDrain has the steps moved, and then ends the domains with what they admitted. That gets a third of the time at least.
func (s *Server) supportDrain(ctx context.Context, parts running) string {
	limit, cancel := context.WithTimeout(ctx, s.config.drain)
	defer cancel()
	moving, cancel := context.WithTimeout(ctx, s.config.drain/3*2)
	defer cancel()
	lost := s.lostRows()
	unfinished := s.topology.handOver(moving)
	parts.endLeading()
	s.topology.resign(limit)
	s.agent.Leave()
	if open := s.domains.Close(limit); open > 0 {
		s.log.Warn("source groups were open when the drain ended; their sources will deliver them again", "groups", open)
	}
	s.leaveLost(s.lostRows() - lost)
	outcome := completed
	if unfinished || limit.Err() != nil {
		outcome = abandoned
	}
	s.topology.leave(limit)
	return outcome
}

func (s *Server) tearDown(ctx context.Context, parts running) string {
	s.sessions.Stop(ctx)
	parts.endTasks()
	s.close()
	return completed
}

// close ends what writes, and closes the stores. After a failed Open some parts are missing.
func (s *Server) close() {
	var faults []error
	if s.listeners != nil {
		s.listeners.close()
	}
	if s.commands != nil {
		s.commands.Close()
		s.agent.Close()
	}
	if s.crashes != nil {
		s.crashes.Close()
	}
	if s.topology != nil {
		faults = append(faults, s.topology.close())
	}
	if s.backups != nil {
		s.backups.Close()
	}
	if s.state != nil {
		faults = append(faults, s.state.Close())
	}
	if s.nodes != nil {
		faults = append(faults, s.nodes.Close())
	}
	if s.lock != nil {
		faults = append(faults, s.lock.Close())
	}
	if err := errors.Join(faults...); err != nil {
		s.log.Error("the store did not close in order", "error", fmt.Sprint(err))
	}
}
