package session

import (
	"context"
	"slices"
)

// succeed ends the session that a new stream replaces, and returns once none of its requests runs.
// A client may notice a broken connection long before the server does. The former session would then
// go on with a request beside its repeat, and the two could come to different outcomes.
func (s *Server) succeed(ctx context.Context, who Peer, replaces []string) error {
	former := s.find(who.User, replaces)
	if former == nil {
		return nil
	}
	former.cancel()
	select {
	case <-former.ended:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// find returns an open session of a user that has one of the ids, or nil.
func (s *Server) find(user string, ids []string) *session {
	s.sessions.Lock()
	defer s.sessions.Unlock()
	for open := range s.open {
		if open.peer.User == user && slices.Contains(ids, open.peer.Session) {
			return open
		}
	}
	return nil
}
