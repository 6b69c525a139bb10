package session

import (
	"context"
	"errors"
	"io"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
)

// passOn lets another node serve a stream, for a client that reaches only this one. It returns why the stream was refused.
// Both nodes authenticate it: this one so that no stranger can take one of the few pipes.
func (s *Server) passOn(client stream, over *caller, node string) error {
	login := &recorded{stream: client}
	return s.serve(login, over, func(stream, *caller, Peer) error {
		release, err := s.reservePipe(node)
		if err != nil {
			return s.refuse(client, err)
		}
		defer release()
		opening := &message.PipeOpening{Address: over.address.String(), Replaces: over.replaces, OneRun: over.oneRun}
		return (&passage{server: s, client: client, node: node}).run(opening, login.frame)
	})
}

// recorded remembers the frame that a stream has received.
type recorded struct {
	stream
	frame []byte
}

func (r *recorded) Receive(most int) (_ []byte, err error) {
	r.frame, err = r.stream.Receive(most)
	return r.frame, err
}

// reservePipe counts a pipe to a node until the result is called. Their bound leaves relays most streams between nodes.
func (s *Server) reservePipe(node string) (release func(), _ error) {
	if _, known := s.node(node); !known {
		return nil, &failure.UnknownNode{Node: node}
	}
	s.sessions.Lock()
	defer s.sessions.Unlock()
	if s.pipes[node] == protocol.PipesPerPeer {
		return nil, &failure.InterconnectFull{Node: s.config.Node, Resource: "sessions that it passes on to node '" + node + "'"}
	}
	s.pipes[node]++
	return func() {
		s.sessions.Lock()
		defer s.sessions.Unlock()
		if s.pipes[node]--; s.pipes[node] == 0 {
			delete(s.pipes, node)
		}
	}, nil
}

// passage moves the frames of a session between its client and the node that serves it.
type passage struct {
	server *Server
	client stream
	node   string
	pipe   *pipe
}

func (p *passage) run(opening *message.PipeOpening, login []byte) error {
	s := p.server
	ctx, cut := context.WithCancelCause(s.severed)
	defer cut(nil)
	defer context.AfterFunc(s.stopping, func() { cut(&failure.ShuttingDown{}) })()
	deadline := time.AfterFunc(s.config.AuthDeadline+s.config.Farewell, func() { cut(&failure.RemoteNotReady{Subject: "the session"}) })
	defer deadline.Stop()
	line, err := s.config.Pipe(ctx, p.node, opening)
	if err != nil {
		return s.refuse(p.client, typedOr(context.Cause(ctx), err))
	}
	p.pipe = newPipe(ctx, line)
	_ = p.pipe.Send(login, nil) // The answer tells of a line that has ended.
	answer, report, err := p.greeting()
	if err != nil {
		return s.refuse(p.client, p.fault(err))
	}
	deadline.Stop()
	_ = p.client.Send(answer, nil) // A client that is gone shows in the first read.
	welcome, welcomed := report.(*wire.Welcome)
	if !welcomed {
		return &failure.RemoteRejected{Subject: "the session"}
	}
	p.converse(int(welcome.Limits.FrameBytes), cut)
	return nil
}

// greeting returns the first frame of the serving node.
func (p *passage) greeting() ([]byte, wire.Report, error) {
	size, err := p.pipe.Expect(p.server.limits.Bytes)
	if err != nil {
		return nil, nil, err
	}
	data, err := p.pipe.Receive(size)
	if err != nil {
		return nil, nil, err
	}
	if frame, err := wire.Decode(data, p.server.limits); err == nil {
		if event, is := frame.Body.(*wire.Event); is {
			return data, event.Report, nil
		}
	}
	return nil, nil, &failure.ExchangeMalformed{Reason: "a pipe does not begin with an event"}
}

// converse moves frames within the limit of the serving node until one side ends. It says Bye where that node cannot.
func (p *passage) converse(limit int, cut context.CancelCauseFunc) {
	s := p.server
	// What the client has sent last, which may be Close, still gets the time to arrive.
	cutSoon := func() { time.AfterFunc(s.config.Farewell, func() { cut(nil) }) }
	defer context.AfterFunc(p.client.Context(), cutSoon)()
	s.goroutines.Go(func() {
		err := p.move(p.client, p.pipe, limit)
		if _, typed := failure.Of(err); typed {
			cut(violation{err})
		} else if err != nil {
			_ = p.pipe.line.CloseSend() // it is cut soon in any case
		}
	})
	delivered := make(chan error, 1)
	s.goroutines.Go(func() {
		err := p.move(p.pipe, p.client, limit)
		if err != nil {
			p.sayBye(err)
		}
		delivered <- err
	})
	select {
	case err := <-delivered:
		if err == nil {
			<-p.pipe.ended // The client is gone, and the serving node ends the session.
		}
	case <-p.pipe.ctx.Done():
		// A client that takes no frames holds up no stop.
		select {
		case <-delivered:
		case <-time.After(s.config.Farewell):
		}
	}
}

// violation is how a client has broken the protocol.
type violation struct{ error }

// move returns why a stream gives no more frames, or nil when the other one takes no more.
func (p *passage) move(from, to stream, limit int) error {
	for {
		most, err := from.Expect(limit)
		if err != nil {
			return err
		}
		p.server.requests.Add(int64(most))
		frame, err := from.Receive(most)
		sent := err == nil && to.Send(frame, nil) == nil
		p.server.requests.Add(-int64(most))
		if !sent {
			return err
		}
	}
}

// sayBye tells the client why the pipe has ended, unless the serving node has ended it with a Bye of its own.
func (p *passage) sayBye(err error) {
	if errors.Is(err, io.EOF) && errors.Is(p.pipe.err, io.EOF) {
		return
	}
	bye := &wire.Bye{Reason: wire.ByeReasonFailed, Text: "the node that serves the session is not reached any more", Failure: firstFailure(p.fault(err))}
	if broken, is := errors.AsType[violation](context.Cause(p.pipe.ctx)); is {
		bye = &wire.Bye{Reason: wire.ByeReasonProtocolViolation, Text: "protocol violation", Failure: firstFailure(broken.error)}
	} else if p.server.stopping.Err() != nil {
		bye = &wire.Bye{Reason: wire.ByeReasonServerStopping, Text: "the server is stopping"}
	}
	p.server.sendLast(p.client, bye)
}

// fault returns the failure behind an error of the pipe.
func (p *passage) fault(err error) error {
	select {
	case <-p.pipe.ended:
		err = typedOr(err, p.pipe.err)
	default:
	}
	return typedOr(context.Cause(p.pipe.ctx), typedOr(err, &failure.PeerDeparted{Node: p.node}))
}
