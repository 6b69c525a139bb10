package session

import (
	"context"
	"crypto/tls"
	"time"

	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/budget"
)

// Config holds the bounds of a Server. Start from DefaultConfig.
type Config struct {
	// Version and Node introduce the server in Welcome.
	Version, Node string
	// TLS protects the connections; nil serves plaintext.
	TLS *tls.Config
	// FrameBytes bounds every frame in both directions.
	FrameBytes int
	// Sessions bounds the authenticated streams.
	Sessions int
	// Unauthenticated bounds the connections without a session, and likewise the streams that have not authenticated.
	Unauthenticated int
	// AuthDeadline bounds the time from the start of a stream to Welcome or Refused, delay of
	// failed attempts included.
	AuthDeadline time.Duration
	// Commands and Inspections bound the unanswered requests of the two lanes of a session.
	Commands, Inspections int
	// Subscriptions bounds the open subscriptions of a session.
	Subscriptions int
	// Window bounds the row frames of one subscription that wait in the session, and those that
	// were sent and not yet returned as credit.
	Window int
	// Notices bounds the notices that wait in a session; more are discarded and counted.
	Notices int
	// KeepaliveInterval is the idle time after which a connection is probed; a probe that is not
	// answered within KeepaliveTimeout ends the connection.
	KeepaliveInterval, KeepaliveTimeout time.Duration
	// ConnectionIdle is how long a connection may have no session.
	ConnectionIdle time.Duration
	// Farewell bounds how long an ending session waits for its last frames to be sent.
	Farewell time.Duration
	// Metrics count sessions and requests; nil exposes nothing.
	Metrics *metric.Families
	// Budget counts the frames that wait in both directions; it may be nil.
	Budget *budget.Budget
	// Throttle slows the guessing of passwords.
	Throttle Throttle
	// Token returns the identity of a password that is a valid token. It is asked before any wait, so it
	// must be cheap. Nil knows no tokens.
	Token func(password string) (Identity, bool)
	// Attempted is called once for every Authenticate frame that was accepted or refused; it may be nil.
	Attempted func(Attempt)
	// Nodes returns where clients reach the nodes of the cluster; it may be nil.
	Nodes func() []wire.ClusterNode
	// Pipe opens a line to one of those nodes, which calls ServePipe with its end. The context governs its whole life.
	Pipe func(ctx context.Context, node string, opening *message.PipeOpening) (Line, error)
}

// Attempt is the outcome of one Authenticate frame.
type Attempt struct {
	// User is the name that the client sent, Address its network address.
	User, Address string
	// Identity is set when Err is nil.
	Identity Identity
	Err      error
}

// Throttle says how wrong passwords are slowed. The first Free refusals of a user at an address are
// delayed by Base, each further one by Step more, up to Cap. Up to half of a delay is left out at random.
type Throttle struct {
	Free            int
	Base, Step, Cap time.Duration
	// Pace is the least time from the check of a wrong password to the next check.
	Pace time.Duration
	// Burst wrong passwords go without Pace after a quiet time, so that a crowd which arrives at once leaves no backlog.
	Burst int
	// Memory is the time without a failure after which the earlier ones do not count.
	Memory time.Duration
	// Users bounds the remembered users and addresses; the one that failed longest ago is forgotten first.
	Users int
}

// DefaultConfig returns the bounds of a production server.
func DefaultConfig() Config {
	return Config{
		FrameBytes:        16 << 20,
		Sessions:          1024,
		Unauthenticated:   1024,
		AuthDeadline:      protocol.LoginSeconds * time.Second,
		Commands:          64,
		Inspections:       16,
		Subscriptions:     256,
		Window:            16,
		Notices:           256,
		KeepaliveInterval: 30 * time.Second,
		KeepaliveTimeout:  10 * time.Second,
		ConnectionIdle:    time.Minute,
		Farewell:          time.Second,
		Throttle: Throttle{
			Free: 3, Base: 250 * time.Millisecond, Step: 100 * time.Millisecond, Cap: 8 * time.Second,
			Pace: 4 * time.Millisecond, Burst: 2000, Memory: time.Minute, Users: 4096,
		},
	}
}

const (
	// smallFrameBytes bounds the frame of a peer that has not authenticated.
	smallFrameBytes = protocol.LoginFrameBytes
	// sessionFrames and serverFrames bound the bytes of waiting frames, in multiples of FrameBytes.
	sessionFrames, serverFrames = 2, 16
	// streamWindow is what a client may send on a stream before the server asks for it, and the least
	// that gRPC offers. connectionWindow bounds only bytes in transit; no buffer belongs to it.
	streamWindow, connectionWindow = 64 << 10, 16 << 20
	// unauthenticatedBytes bounds all that a connection sends before its first session. It is above the window, so that
	// a client with a large first frame hears why it is refused.
	unauthenticatedBytes = streamWindow + 32<<10
	// loginGrace is the time that a new connection has for its login before it can be displaced.
	loginGrace = 250 * time.Millisecond
	// connectionStreams bounds the streams of a connection, headerBytes the metadata of a stream.
	connectionStreams, headerBytes = 64, 8 << 10
	// readBufferBytes is small because every connection has the buffer; large reads go past it.
	readBufferBytes = 512
)
