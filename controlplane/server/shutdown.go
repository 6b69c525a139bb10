package server

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"nervix/generated/failure"
)

// stop runs the steps of a shutdown, all within its deadline. A step that is cut short loses nothing acknowledged.
func (s *Server) stop(closeIntake func(), health *http.Server) error {
	began := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), s.config.shutdown)
	defer cancel()
	// From here on the end of the process is no crash of what runs.
	s.crashes.Close()
	s.health.stopping.Store(true)
	s.log.Info("stopping: intake closes, admitted work is drained")
	lost := s.lostRows()
	closeIntake()
	// The other nodes go on, and need a leader during the drain.
	s.topology.resign(ctx)
	s.agent.Leave()
	s.drain(ctx)
	s.leaveLost(s.lostRows() - lost)
	// Sessions end last, so that subscribers get what was drained.
	s.sessions.Stop(ctx)
	// Scrapes in flight are cut off; nobody waits for the metrics of an ending process.
	_ = health.Close()
	if ctx.Err() != nil {
		return &failure.ShutdownDeadline{Deadline: s.config.shutdown}
	}
	s.log.Info("stopped", "after", time.Since(began).Round(time.Millisecond))
	return nil
}

// drain ends the domains with what they admitted.
func (s *Server) drain(ctx context.Context) {
	limit, cancel := context.WithTimeout(ctx, s.config.drain)
	defer cancel()
	if abandoned := s.domains.Close(limit); abandoned > 0 {
		s.log.Warn("source groups were open when the drain ended; their sources will deliver them again", "groups", abandoned)
	}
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
