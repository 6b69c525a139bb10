package session

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"

	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// session is one authenticated stream.
type session struct {
	server *Server
	stream stream
	peer   Peer
	// ctx ends when the session does; every request's context descends from it.
	ctx    context.Context
	cancel context.CancelFunc

	in           *inbound
	out          *outbound
	conversation Conversation
	commands     *lane
	inspections  *lane
	// command is the id of the running Execute request.
	command atomic.Uint64
	// transaction is the binding that the last command reported; a command that never ran leaves
	// it as it is.
	transaction atomic.Pointer[wire.TransactionStatus]
	// pings counts those whose Pong waits.
	pings atomic.Int32

	mu sync.Mutex
	// requests holds the unanswered requests by id.
	requests map[uint64]*job
	// end receives the reason why the session ends; the first one counts.
	end chan ending
	// ended is closed once no request runs and the conversation is closed.
	ended chan struct{}
}

// ending is why and how a session ends.
type ending struct {
	clean bool
	bye   wire.Bye
}

func newSession(server *Server, stream stream, peer Peer) *session {
	ctx, cancel := context.WithCancel(stream.Context())
	return &session{
		server: server, stream: stream, peer: peer, ctx: ctx, cancel: cancel,
		in:       &inbound{server: server, room: semaphore.NewWeighted(sessionFrames * int64(server.config.FrameBytes))},
		out:      newOutbound(&server.config, peer.limits(server.limits), server.rows),
		commands: newLane(server.config.Commands), inspections: newLane(server.config.Inspections),
		requests: map[uint64]*job{}, end: make(chan ending, 1), ended: make(chan struct{}),
	}
}

// run serves the session until it ends. Frames arrive through dispatch, which the receiver calls.
func (s *session) run(welcome []byte) error {
	var lanes sync.WaitGroup
	lanes.Go(func() { s.commands.work(s) })
	lanes.Go(func() { s.inspections.work(s) })
	sent := make(chan struct{})
	s.server.goroutines.Go(func() {
		defer close(sent)
		s.send(welcome)
	})
	s.server.goroutines.Go(s.receive)

	how := s.awaitEnd(s.server.stopping)
	if how.bye.Reason == wire.ByeReasonServerStopping && s.out.subscribed() {
		how = s.awaitEnd(s.server.stopped)
	}
	s.cancel()
	// Publishers that wait are freed first: the conversation may wait for them.
	s.out.end()
	lanes.Wait()
	s.cutHandles()
	s.in.close()
	s.conversation.Closed(how.clean)
	close(s.ended)
	s.out.finish(&how.bye)
	defer s.out.discard()
	farewell := time.NewTimer(s.server.config.Farewell)
	defer farewell.Stop()
	select {
	case <-sent:
	case <-farewell.C:
	case <-s.stream.Context().Done():
	}
	return nil
}

// send writes events to the stream until the last one, or until the stream breaks.
func (s *session) send(welcome []byte) {
	if s.stream.Send(welcome, nil) != nil {
		s.leave(ending{})
		return
	}
	for {
		event, ok, done := s.out.next()
		switch {
		case done:
			return
		case !ok:
			select {
			case <-s.out.wake:
			case <-s.stream.Context().Done():
				return
			}
			continue
		}
		// The place of a request is free before its client can know, so that the client's next
		// request finds it.
		if event.sending != nil {
			event.sending()
		}
		head, tail, err := event.bytes(s.out)
		if err != nil {
			// Every report is bounded before it is queued, so this is a defect of the server.
			s.leave(ending{bye: wire.Bye{Reason: wire.ByeReasonFailed, Failure: firstFailure(err)}})
			continue
		}
		if s.stream.Send(head, tail) != nil {
			s.leave(ending{})
			return
		}
	}
}

// awaitEnd returns why the session ends, at the latest when the server has come to a stage of its stop.
func (s *session) awaitEnd(stage context.Context) (how ending) {
	select {
	case how = <-s.end:
	case <-stage.Done():
		how = ending{bye: wire.Bye{Reason: wire.ByeReasonServerStopping, Text: "the server is stopping"}}
	case <-s.ctx.Done():
	}
	return how
}

// leave asks the session to end; only the first reason counts.
func (s *session) leave(how ending) {
	select {
	case s.end <- how:
	default:
	}
}

// violated ends the session because its client broke the protocol.
func (s *session) violated(err error) {
	s.leave(ending{bye: wire.Bye{Reason: wire.ByeReasonProtocolViolation, Text: "protocol violation", Failure: firstFailure(err)}})
}

// dispatch handles one received frame and reports whether more may follow.
func (s *session) dispatch(data []byte) bool {
	request, err := decodeRequest(data, s.server.limits)
	if err != nil {
		s.violated(err)
		return false
	}
	d := &dispatcher{session: s, id: request.ID, size: len(data)}
	wire.VisitAction(request.Action, wire.FullActionVisitor(d))
	s.in.give(d.size)
	if d.err != nil {
		s.violated(d.err)
	}
	return d.err == nil && !d.closing
}

// decodeRequest verifies a frame and requires it to be a request.
func decodeRequest(data []byte, limits wire.Limits) (*wire.Request, error) {
	frame, err := wire.Decode(data, limits)
	if err != nil {
		return nil, &failure.MalformedFrame{Reason: err.Error()}
	}
	request, ok := frame.Body.(*wire.Request)
	if !ok {
		return nil, &failure.UnexpectedFrame{Frame: "Event"}
	}
	return request, nil
}

// submit registers a request and queues it in its lane.
func (s *session) submit(l *lane, j *job) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.unused(j.id); err != nil {
		return err
	}
	if err := l.submit(j); err != nil {
		return err
	}
	s.requests[j.id] = j
	return nil
}

// unused checks the id of a request that gets an answer; the lock is held.
func (s *session) unused(id uint64) error {
	if _, taken := s.requests[id]; taken || id == 0 {
		return &failure.UnexpectedFrame{Frame: "Request with a used id"}
	}
	return nil
}

func (s *session) forget(j *job) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.requests, j.id)
}

// abandon cancels one unanswered request.
func (s *session) abandon(id uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if j, ok := s.requests[id]; ok {
		j.cancel()
	}
}

// close ends the session at the client's wish: clean when nothing was in flight.
func (s *session) close() {
	s.mu.Lock()
	idle := len(s.requests) == 0
	s.mu.Unlock()
	s.leave(ending{clean: idle, bye: wire.Bye{Reason: wire.ByeReasonClosed}})
}
