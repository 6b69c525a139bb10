package connector

import (
	"slices"
	"sync"
	"sync/atomic"

	"nervix/generated/checkpoint"
)

// mostSessions bounds what is remembered: nothing ends the sessions of dropped ingestors.
const mostSessions = 4096

// Sessions remembers what the sources of a domain have left at their systems. It outlives their definitions. Each
// node has its own, so a source must also work where it is empty or out of date. It is safe for concurrent use, and
// its zero value lives in memory.
type Sessions struct {
	save      func(*checkpoint.Sessions) error // nil without a disk
	ingestors atomic.Pointer[[]string]         // nil before Declare

	mu   sync.Mutex
	list []checkpoint.Session
}

// NewSessions goes on with a saved list.
func NewSessions(saved []checkpoint.Session, save func(*checkpoint.Sessions) error) *Sessions {
	return &Sessions{save: save, list: saved}
}

// List returns the sessions, which must not be changed.
func (s *Sessions) List() []checkpoint.Session {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.list
}

// Declare names the ingestors that the domain has now, on any node.
func (s *Sessions) Declare(ingestors []string) { s.ingestors.Store(&ingestors) }

// Abandoned reports whether a session belongs to no ingestor of the domain.
func (s *Sessions) Abandoned(session checkpoint.Session) bool {
	ingestors := s.ingestors.Load()
	return session.Ingestor == "" || ingestors != nil && !slices.Contains(*ingestors, session.Ingestor)
}

// Assign gives the chosen ones among the abandoned sessions to an ingestor, or to none. No two ingestors get the same.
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

// Replace forgets the chosen sessions and remembers others. It returns when that is durable.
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
