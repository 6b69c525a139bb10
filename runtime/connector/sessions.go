package connector

import (
	"slices"
	"sync"
	"sync/atomic"

	"nervix/generated/checkpoint"
)

// mostSessions bounds what is remembered: nothing ends the sessions of dropped ingestors.
const mostSessions = 4096

// Sessions remembers the sessions that the sources of a domain have left at their systems, such as persistent sessions of
// MQTT, so that a later source can end them or take them over. The list outlives the definitions of the ingestors. Each node
// has its own list, so a source must also work if the list is empty or out of date. Sessions is safe for concurrent use, and
// its zero value saves nothing.
type Sessions struct {
	save      func(*checkpoint.Sessions) error // nil without a disk
	ingestors atomic.Pointer[[]string]         // nil before Declare

	mu   sync.Mutex
	list []checkpoint.Session
}

// NewSessions returns Sessions that begin with a saved list, and call save for each change.
func NewSessions(saved []checkpoint.Session, save func(*checkpoint.Sessions) error) *Sessions {
	return &Sessions{save: save, list: saved}
}

// List returns the sessions, which must not be changed.
func (s *Sessions) List() []checkpoint.Session {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.list
}

// Declare names the ingestors that the domain has now, on any node. The engine calls it, so that sources can tell abandoned sessions.
func (s *Sessions) Declare(ingestors []string) { s.ingestors.Store(&ingestors) }

// Abandoned reports whether a session belongs to no ingestor of the domain.
func (s *Sessions) Abandoned(session checkpoint.Session) bool {
	ingestors := s.ingestors.Load()
	return session.Ingestor == "" || ingestors != nil && !slices.Contains(*ingestors, session.Ingestor)
}

// Assign gives the abandoned sessions that chosen accepts to an ingestor, or with an empty name to no ingestor. No two
// ingestors get the same session.
func (s *Sessions) Assign(chosen func(checkpoint.Session) bool, ingestor string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	list, changed := slices.Clone(s.list), false
	for i, session := range list {
		if s.Abandoned(session) && chosen(session) {
			list[i].Ingestor, changed = ingestor, true
		}
	}
	if !changed {
		return nil
	}
	return s.store(list)
}

// Replace forgets the sessions that chosen accepts, and remembers the given sessions. It returns when the list is durable.
func (s *Sessions) Replace(chosen func(checkpoint.Session) bool, with ...checkpoint.Session) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	var kept, gone []checkpoint.Session
	for _, session := range s.list {
		if chosen(session) {
			gone = append(gone, session)
		} else {
			kept = append(kept, session)
		}
	}
	if slices.EqualFunc(gone, with, func(a, b checkpoint.Session) bool { return a.Equal(&b) }) {
		return nil
	}
	kept = append(kept, with...)
	return s.store(kept[max(0, len(kept)-mostSessions):])
}

// store makes a list durable, then current. s.mu is held.
func (s *Sessions) store(list []checkpoint.Session) error {
	if s.save != nil {
		if err := s.save(&checkpoint.Sessions{List: list}); err != nil {
			return err
		}
	}
	s.list = list
	return nil
}
