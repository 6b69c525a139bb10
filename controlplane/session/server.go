package session

import (
	"context"
	"sync"

	"golang.org/x/sync/semaphore"
	"google.golang.org/grpc"

	"nervix/generated/failure"
	"nervix/generated/metric"
	wire "nervix/generated/session"
	"nervix/runtime/budget"
	"nervix/runtime/handle"
	"nervix/runtime/net/connlimit"
)

// Server accepts client sessions. Create it with New, call Serve or ServeWeb once per listener, and Stop.
type Server struct {
	config   Config
	limits   wire.Limits
	handler  Handler
	throttle *throttle
	rows     *budget.Account     // rows and answers that wait, of all sessions
	requests *budget.Account     // received frames, of all sessions
	room     *semaphore.Weighted // bounds the large ones of those
	reserves handle.Reserves
	grpc     *grpc.Server

	// open holds the authenticated sessions, and pipes counts those that are passed on, by node.
	sessions sync.Mutex
	open     map[*session]struct{}
	pipes    map[string]int

	// unauthenticated holds the connections without a session, logins the streams that have not authenticated.
	unauthenticated, logins *connlimit.Slots
	// places holds one token per session.
	places chan struct{}
	// stopping ends with the admission, stopped when Stop begins, and severed when its time is over. ended is closed once
	// every goroutine has.
	stopping, stopped, severed context.Context
	stop, end, sever           context.CancelFunc
	closing                    sync.Once
	ended                      chan struct{}
	// goroutines counts what may outlive its stream's handler for a moment.
	goroutines sync.WaitGroup
}

// New makes a server that asks the handler.
func New(config Config, handler Handler) *Server {
	if config.Metrics == nil {
		// Without a registry nothing can collide.
		config.Metrics, _ = metric.New(nil)
	}
	s := &Server{
		config:          config,
		limits:          wire.Limits{Bytes: config.FrameBytes, Depth: wire.DefaultLimits.Depth, Tables: wire.DefaultLimits.Tables},
		handler:         handler,
		open:            map[*session]struct{}{},
		pipes:           map[string]int{},
		throttle:        newThrottle(config.Throttle),
		rows:            config.Budget.Open(metric.HoldingSessions, metric.None, "rows of sessions"),
		requests:        config.Budget.Open(metric.HoldingSessions, metric.None, "requests of sessions"),
		room:            semaphore.NewWeighted(serverFrames * int64(config.FrameBytes)),
		unauthenticated: connlimit.NewSlots(config.Unauthenticated),
		logins:          connlimit.NewSlots(config.Unauthenticated),
		places:          make(chan struct{}, config.Sessions),
	}
	s.stopping, s.stop = context.WithCancel(context.Background())
	s.stopped, s.end = context.WithCancel(context.Background())
	s.severed, s.sever = context.WithCancel(context.Background())
	s.ended = make(chan struct{})
	s.grpc = s.newGRPC()
	return s
}

// CloseAdmission closes the listeners, refuses new sessions, and says Bye to those without a subscription or handle. The others
// go on until Stop, so that they get the rows of a drain. It does not wait.
func (s *Server) CloseAdmission() {
	s.closing.Do(func() {
		s.sessions.Lock()
		defer s.sessions.Unlock()
		s.stop()
		go func() {
			defer close(s.ended)
			s.grpc.GracefulStop()
			s.goroutines.Wait()
		}()
	})
}

// Stop closes the admission, says Bye to all sessions, ends the waits of their requests and
// waits until every goroutine has ended. When the context ends first, the connections are cut;
// what remains then is only what a handler does not return from.
func (s *Server) Stop(ctx context.Context) {
	s.CloseAdmission()
	s.end()
	select {
	case <-s.ended:
	case <-ctx.Done():
		s.sever()
		s.grpc.Stop()
		<-s.ended
	}
}

// enter makes Stop wait for a call of goroutines.Done, as gRPC does for its own handlers. It reports false once the
// admission is closed.
func (s *Server) enter() bool {
	s.sessions.Lock()
	defer s.sessions.Unlock()
	if s.stopping.Err() != nil {
		return false
	}
	s.goroutines.Add(1)
	return true
}

// serve authenticates a stream, and lets run have it with its place. It returns why the stream was refused.
func (s *Server) serve(stream stream, over *caller, run func(stream, *caller, Peer) error) error {
	who, err := s.authenticate(stream, over)
	if err == nil {
		err = s.admit()
	}
	if err != nil {
		return s.refuse(stream, err)
	}
	defer func() { <-s.places }()
	defer over.carry()()
	return run(stream, over, who)
}

// converse runs the session of an admitted stream.
func (s *Server) converse(stream stream, over *caller, who Peer) error {
	err := s.succeed(stream.Context(), who, over.replaces)
	if err != nil {
		return s.refuse(stream, err)
	}
	session := newSession(s, stream, who)
	defer session.cancel()
	session.conversation, err = s.handler.Open(session.ctx, who, &Sink{out: session.out, current: session.command.Load, leave: session.leave})
	if err != nil {
		return s.refuse(stream, err)
	}
	nodes := s.nodes()
	welcome, err := s.welcome(who, nodes)
	if err != nil {
		session.conversation.Closed(false)
		return s.refuse(stream, err)
	}
	if over.introduce != nil {
		over.introduce(nodes)
	}
	defer s.track(session)()
	return session.run(welcome)
}

// admit takes a place for a session.
func (s *Server) admit() error {
	if s.stopping.Err() != nil {
		return &failure.ShuttingDown{}
	}
	select {
	case s.places <- struct{}{}:
		return nil
	default:
		return &failure.SessionLimit{Limit: uint64(cap(s.places))}
	}
}

// refuse sends Refused, and returns the failure.
func (s *Server) refuse(stream stream, err error) error {
	refused := firstFailure(err)
	s.countRefusal(failure.Code(refused.Code))
	s.sendLast(stream, &wire.Refused{Failure: refused})
	return err
}

// sendLast sends the last event of a stream that has no session on this node.
func (s *Server) sendLast(stream stream, report wire.Report) {
	if frame, err := wire.Encode(&wire.Frame{Body: &wire.Event{Report: report}}, s.limits); err == nil {
		_ = stream.Send(frame, nil) // the client may be gone
	}
}
