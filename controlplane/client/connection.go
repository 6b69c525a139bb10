package client

import (
	"context"
	"errors"
	"net"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/metadata"

	"nervix/controlplane/session/frames"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// connection is one authenticated stream.
type connection struct {
	address string
	conn    *grpc.ClientConn
	stream  grpc.ClientStream
	cancel  context.CancelFunc
	// limits bound received frames, sends bound sent ones.
	limits, sends wire.Limits
	welcome       *wire.Welcome
	nodes         []string // the session addresses of the cluster; none from a single server
	// commands and inspections hold one token per unanswered request of a lane.
	commands, inspections chan struct{}
	notices               chan wire.Notice
	// noticesDropped counts notices that found the queue full.
	noticesDropped atomic.Uint64
	running        sync.WaitGroup

	// attached tells that the server's session has the transaction that the client knows of.
	attached atomic.Bool
	// queued wakes the sender.
	queued chan struct{}

	mu            sync.Mutex
	last          uint64
	calls         map[uint64]*call
	subscriptions map[uint64]*Subscription
	// handle is the producer or consumer that the connection serves; nil for that of the commands.
	handle *handle
	// outgoing holds the frames that the stream has not taken yet. The lanes and the windows of the
	// subscriptions bound it.
	outgoing [][]byte
	// err is why the connection ended; done is closed with it.
	err  error
	done chan struct{}
}

// call is one unanswered request.
type call struct {
	// lane holds the token of the request until its answer arrives, so that the client never has
	// more requests open than the server allows.
	lane chan struct{}
	// answer receives the one answer.
	answer        chan wire.Report
	subscriptions []*Subscription
	// abandoned tells that nobody waits for the answer any more.
	abandoned bool
}

// The releases whose contracts a session names. Commands and subscriptions need nothing later than release 2, and so they
// work with every node of a cluster that is being upgraded. Handles and archives need the present contract.
const commandRelease, handleRelease = 2, 0

// connect opens a stream and authenticates. Former is the session that it replaces, or empty. The server
// must take the stream within reach.
func connect(ctx context.Context, config *Config, release int, address, former string, reach time.Duration) (*connection, error) {
	greeting := newHandshake(config.TLS, address)
	conn, err := grpc.NewClient("passthrough:///"+address,
		grpc.WithTransportCredentials(greeting),
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) { return config.Dial(ctx, address) }),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: keepaliveInterval, Timeout: keepaliveTimeout}),
		grpc.WithDefaultCallOptions(grpc.ForceCodecV2(frames.Codec()),
			grpc.MaxCallRecvMsgSize(config.FrameBytes), grpc.MaxCallSendMsgSize(config.FrameBytes)))
	if err != nil {
		return nil, (&failure.ConnectFailed{Address: address}).WithCause(err)
	}
	lifetime, cancel := context.WithCancel(metadata.AppendToOutgoingContext(context.Background(),
		frames.Replaces, former, frames.OneRun, strconv.FormatBool(config.OneRun)))
	c := &connection{
		address: address, conn: conn, cancel: cancel,
		limits: wire.Limits{Bytes: config.FrameBytes, Depth: wire.DefaultLimits.Depth, Tables: wire.DefaultLimits.Tables},
		calls:  map[uint64]*call{}, subscriptions: map[uint64]*Subscription{},
		notices: make(chan wire.Notice, noticeQueue), done: make(chan struct{}), queued: make(chan struct{}, 1),
	}
	c.sends = c.limits
	c.sends.Release = release
	if err := c.open(ctx, lifetime, config, reach); err != nil {
		cancel()
		if fault := greeting.fault.Load(); fault != nil {
			err = fault
		}
		return nil, errors.Join(err, conn.Close())
	}
	c.running.Go(func() { c.transmit(lifetime) })
	c.running.Go(c.receive)
	c.running.Go(func() { c.notify(config.OnNotice) })
	return c, nil
}

// open performs the first exchange. It may take as long as ctx and the connect timeout allow;
// the stream then lives until the lifetime is cancelled.
func (c *connection) open(ctx, lifetime context.Context, config *Config, reach time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, config.ConnectTimeout)
	defer cancel()
	// One context at a time can end the stream. A parent ends before its child, which would then not know the cause yet.
	reaching, reached := context.WithTimeout(ctx, reach)
	defer reached()
	spare := context.AfterFunc(reaching, c.cancel)
	stream, err := c.conn.NewStream(lifetime, &frames.StreamDesc, frames.Path)
	if !spare() || err != nil {
		return c.unreachable(reaching, err)
	}
	defer context.AfterFunc(ctx, c.cancel)()
	c.stream = stream
	fingerprint := wire.FingerprintOf(c.sends.Release)
	login, err := c.encode(&wire.Request{Action: &wire.Authenticate{
		Fingerprint: fingerprint[:], User: config.User, Password: config.Password, Client: config.Name,
	}})
	if err != nil {
		return c.unreachable(ctx, err)
	}
	// Until the first answer gRPC may move the stream to another connection. A write beside the read could
	// then fail although the stream lives, so the login goes first. The read reports a stream that has ended.
	_ = stream.SendMsg(&frames.Frame{Bytes: login})
	event, err := c.next()
	if err != nil {
		return c.unreachable(ctx, err)
	}
	switch report := event.Report.(type) {
	case *wire.Welcome:
		c.welcome = report
		header, _ := stream.Header() // It came before the first frame.
		c.nodes = header.Get(frames.Nodes)
		c.sends.Bytes = int(min(uint64(c.limits.Bytes), report.Limits.FrameBytes))
		c.commands = make(chan struct{}, max(1, report.Limits.Commands))
		c.inspections = make(chan struct{}, max(1, report.Limits.Inspections))
		return nil
	case *wire.Refused:
		return &RemoteError{Disposition: wire.DispositionFailed, Failure: *report.Failure}
	default:
		return &failure.UnexpectedFrame{Frame: "before Welcome"}
	}
}

// unreachable explains a connection that could not be opened.
func (c *connection) unreachable(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		err = ctx.Err()
	}
	return (&failure.ConnectFailed{Address: c.address}).WithCause(err)
}

// send queues one request. It never waits, because a full stream must not hold a caller beyond its
// context. It fails only for a request that cannot be encoded.
func (c *connection) send(request *wire.Request) error {
	frame, err := c.encode(request)
	if err != nil {
		return err
	}
	c.mu.Lock()
	c.outgoing = append(c.outgoing, frame)
	c.mu.Unlock()
	select {
	case c.queued <- struct{}{}:
	default:
	}
	return nil
}

func (c *connection) encode(request *wire.Request) ([]byte, error) {
	frame, err := wire.Encode(&wire.Frame{Body: request}, c.sends)
	if err != nil {
		return nil, (&failure.MalformedFrame{Reason: "request"}).WithCause(err)
	}
	return frame, nil
}

// transmit writes the queued frames in order. A failed write ends the stream, which the receiver reports.
func (c *connection) transmit(lifetime context.Context) {
	for {
		select {
		case <-c.queued:
		case <-lifetime.Done():
			return
		}
		c.mu.Lock()
		taken := c.outgoing
		c.outgoing = nil
		c.mu.Unlock()
		for _, frame := range taken {
			if c.stream.SendMsg(&frames.Frame{Bytes: frame}) != nil {
				return
			}
		}
	}
}

// next reads one event.
func (c *connection) next() (*wire.Event, error) {
	var message frames.Frame
	if err := c.stream.RecvMsg(&message); err != nil {
		return nil, err
	}
	frame, err := wire.Decode(message.Bytes, c.limits)
	if err != nil {
		return nil, (&failure.MalformedFrame{Reason: "event"}).WithCause(err)
	}
	event, ok := frame.Body.(*wire.Event)
	if !ok {
		return nil, &failure.UnexpectedFrame{Frame: "Request"}
	}
	return event, nil
}

// ask sends a request and waits for its answer. When the context ends first the request is
// cancelled at the server. An error that is not the context's means the outcome is uncertain,
// unless the connection had already ended, which gives ConnectionLost.
func (c *connection) ask(ctx context.Context, lane chan struct{}, action wire.Action) (wire.Report, []*Subscription, error) {
	select {
	case lane <- struct{}{}:
	case <-ctx.Done():
		return nil, nil, ctx.Err()
	case <-c.done:
		return nil, nil, c.lost()
	}
	id, waiting, err := c.register(lane)
	if err != nil {
		return nil, nil, err
	}
	if err := c.send(&wire.Request{ID: id, Action: action}); err != nil {
		c.unregister(id)
		return nil, nil, err
	}
	select {
	case report := <-waiting.answer:
		return report, waiting.subscriptions, nil
	case <-c.done:
		select {
		case report := <-waiting.answer:
			return report, waiting.subscriptions, nil
		default:
			return nil, nil, c.lost()
		}
	case <-ctx.Done():
		c.abandon(waiting)
		// A Cancel can always be encoded.
		_ = c.send(&wire.Request{Action: &wire.Cancel{Request: id}})
		return nil, nil, ctx.Err()
	}
}

// command asks on the lane of commands.
func (c *connection) command(ctx context.Context, action wire.Action) (*Result, error) {
	report, subscriptions, err := c.ask(ctx, c.commands, action)
	if err != nil {
		return nil, err
	}
	result, ok := report.(*wire.Result)
	if !ok {
		return nil, &failure.UnexpectedFrame{Frame: "answer of a command"}
	}
	for _, subscription := range subscriptions {
		subscription.origin, _ = action.(*wire.Execute)
	}
	return &Result{Result: *result, Subscriptions: subscriptions}, nil
}

func (c *connection) register(lane chan struct{}) (uint64, *call, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.err != nil {
		return 0, nil, c.err
	}
	c.last++
	waiting := &call{lane: lane, answer: make(chan wire.Report, 1)}
	c.calls[c.last] = waiting
	return c.last, waiting, nil
}

// unregister forgets a request that was never sent.
func (c *connection) unregister(id uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	<-c.calls[id].lane
	delete(c.calls, id)
}

// abandon discards the answer of a request and the rows of the subscriptions it opens.
func (c *connection) abandon(waiting *call) {
	c.mu.Lock()
	defer c.mu.Unlock()
	waiting.abandoned = true
	for _, subscription := range waiting.subscriptions {
		subscription.abandon()
	}
}

// lost returns the reason of the end, or a plain one while it is not known yet.
func (c *connection) lost() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.err != nil {
		return c.err
	}
	return &failure.ConnectionLost{Address: c.address}
}

// shut ends the connection and waits for its goroutines.
func (c *connection) shut() {
	c.cancel()
	c.running.Wait()
	// The only fault of Close is that the connection is closed.
	_ = c.conn.Close()
}
