package session

import (
	"context"
	"net"
	"slices"
	"sync"

	"golang.org/x/sync/semaphore"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"nervix/controlplane/session/frames"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/budget"
	"nervix/runtime/net/connlimit"
)

// Server accepts client sessions. Create it with New, call Serve once per listener, and Stop.
type Server struct {
	config   Config
	limits   wire.Limits
	handler  Handler
	throttle *throttle
	rows     *budget.Account     // rows and answers that wait, of all sessions
	requests *budget.Account     // received frames, of all sessions
	room     *semaphore.Weighted // bounds the large ones of those
	grpc     *grpc.Server

	// open holds the authenticated sessions.
	sessions sync.Mutex
	open     map[*session]struct{}

	// unauthenticated holds the connections without a session, logins the streams that have not authenticated.
	unauthenticated, logins *connlimit.Slots
	// places holds one token per session.
	places chan struct{}
	// stopping ends with the admission, and stopped when Stop begins. ended is closed once every goroutine has.
	stopping, stopped context.Context
	stop, end         context.CancelFunc
	closing           sync.Once
	ended             chan struct{}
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
	s.ended = make(chan struct{})
	options := []grpc.ServerOption{
		grpc.ForceServerCodecV2(frames.Codec()),
		grpc.Creds(greeter{insecure.NewCredentials(), s}),
		grpc.ConnectionTimeout(config.AuthDeadline + config.Farewell),
		grpc.MaxConcurrentStreams(connectionStreams),
		grpc.MaxHeaderListSize(headerBytes),
		grpc.StaticStreamWindowSize(streamWindow),
		grpc.StaticConnWindowSize(connectionWindow),
		grpc.ReadBufferSize(readBufferBytes),
		grpc.MaxSendMsgSize(config.FrameBytes),
		grpc.KeepaliveParams(keepalive.ServerParameters{
			MaxConnectionIdle: config.ConnectionIdle, Time: config.KeepaliveInterval, Timeout: config.KeepaliveTimeout,
		}),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: config.KeepaliveInterval / protocol.PingDivisor, PermitWithoutStream: true}),
		grpc.WaitForHandlers(true),
	}
	if config.TLS != nil {
		s.config.TLS = config.TLS.Clone()
		s.config.TLS.NextProtos = []string{alpn}
	}
	s.grpc = grpc.NewServer(options...)
	stream := frames.StreamDesc
	stream.Handler = func(_ any, stream grpc.ServerStream) error { return s.serve(stream) }
	s.grpc.RegisterService(&grpc.ServiceDesc{ServiceName: frames.Service, Streams: []grpc.StreamDesc{stream}}, nil)
	return s
}

// Serve accepts connections until Stop; it closes the listener. It returns nil after Stop.
func (s *Server) Serve(listener net.Listener) error {
	return s.grpc.Serve(connlimit.Listen(listener, connlimit.Config{
		Name: metric.ListenerSessions, Metrics: s.config.Metrics, Slots: s.unauthenticated,
		Grace: loginGrace, WriteTimeout: s.config.KeepaliveInterval + s.config.KeepaliveTimeout,
	}))
}

// CloseAdmission closes the listeners, refuses new sessions, and says Bye to those without a subscription. The others
// go on until Stop, so that they get the rows of a drain. It does not wait.
func (s *Server) CloseAdmission() {
	s.closing.Do(func() {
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
		s.grpc.Stop()
		<-s.ended
	}
}

// serve runs one stream.
func (s *Server) serve(stream grpc.ServerStream) error {
	from, err := newReader(stream)
	if err != nil {
		return s.refuse(stream, err)
	}
	over := linkOf(stream.Context())
	who, err := s.authenticate(stream.Context(), over, from)
	if err == nil {
		err = s.admit()
	}
	if err != nil {
		return s.refuse(stream, err)
	}
	defer func() { <-s.places }()
	defer over.carry()()
	return s.converse(stream, from, who)
}

// converse runs the session of an admitted stream.
func (s *Server) converse(stream grpc.ServerStream, from reader, who Peer) error {
	err := s.succeed(stream.Context(), who)
	if err != nil {
		return s.refuse(stream, err)
	}
	who.OneRun = slices.Contains(metadata.ValueFromIncomingContext(stream.Context(), frames.OneRun), "true")
	session := newSession(s, stream, who)
	defer session.cancel()
	session.conversation, err = s.handler.Open(session.ctx, who, &Sink{out: session.out, current: session.command.Load, leave: session.leave})
	if err != nil {
		return s.refuse(stream, err)
	}
	welcome, err := s.welcome(who)
	if err != nil {
		session.conversation.Closed(false)
		return s.refuse(stream, err)
	}
	if s.config.Nodes != nil {
		// It fails only on a stream that has ended, which the session notices itself.
		_ = stream.SetHeader(metadata.MD{frames.Nodes: s.config.Nodes()})
	}
	defer s.track(session)()
	return session.run(welcome, from)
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

// refuse sends Refused and ends the stream with the status of the failure's class.
func (s *Server) refuse(stream grpc.ServerStream, err error) error {
	refused := firstFailure(err)
	s.countRefusal(failure.Code(refused.Code))
	frame, encodeErr := wire.Encode(&wire.Frame{Body: &wire.Event{Report: &wire.Refused{Failure: refused}}}, s.limits)
	if encodeErr == nil && stream.SendMsg(&frames.Frame{Bytes: frame}) != nil {
		return err
	}
	return status.Error(failure.ClassOf(err).Status(), refused.Message)
}
