package session

import (
	"nervix/generated/failure"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
)

// Ping is answered past the lanes, so that a request which waits does not look like a dead connection.
func (d *dispatcher) Ping(*wire.Ping) { d.err = d.session.pong(d.id) }

func (s *session) pong(id uint64) error {
	s.mu.Lock()
	_, taken := s.requests[id]
	s.mu.Unlock()
	if taken || id == 0 {
		return &failure.UnexpectedFrame{Frame: "Request with a used id"}
	}
	if s.pings.Add(1) > protocol.UnansweredPings {
		return &failure.RequestQueueFull{Limit: protocol.UnansweredPings}
	}
	o := s.out
	frame, err := o.encode(id, &wire.Pong{})
	if err != nil {
		return &failure.UnexpectedFrame{Frame: "Ping"} // The contract that the client has named lacks it.
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.finishing {
		o.control = append(o.control, outgoing{frame: frame, sending: func() { s.pings.Add(-1) }})
		o.signal()
	}
	return nil
}
