package socket

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"sync"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"

	"nervix/generated/failure"
	"nervix/runtime/budget"
)

// Status is the code with which a socket is closed (RFC 6455, 7.4).
type Status = websocket.StatusCode

// The codes of End.
const (
	GoingAway = websocket.StatusGoingAway
	Refused   = websocket.StatusPolicyViolation
	TryAgain  = websocket.StatusTryAgainLater
)

const (
	// closeTimeout bounds the closing handshake.
	closeTimeout = time.Second
	// A socket reads into firstBuffer bytes, and keeps at most keptBuffer between messages.
	firstBuffer = 1 << 10
	keptBuffer  = 64 << 10
	// longestReason is what a close frame can carry.
	longestReason = 123
)

var (
	errSilent   = errors.New("the other side does not answer pings")
	errSkipped  = errors.New("a message was left out")
	errNoMemory = errors.New("there is no memory for the message")
)

// Limits bound what the other side may do.
type Limits struct {
	// Message is the most bytes of one message.
	Message int
	// Skipped is called for each larger message, which is then left out. Without it, such a message ends the socket.
	Skipped func()
	// Silence is the time without a message after which a ping is sent, and the time that its answer may take.
	Silence time.Duration
	// Memory counts the buffer of a message that is being read; it may be nil.
	Memory *budget.Account
}

// Socket is an open WebSocket. One goroutine receives; any may call Send and End.
type Socket struct {
	conn   *websocket.Conn
	raw    net.Conn
	limits Limits
	buffer []byte
	// progress grows with every read, and waits tells that the receiver waits for the other side.
	progress atomic.Uint64
	waits    atomic.Bool

	ending sync.Once
	cause  atomic.Pointer[error]
}

func open(conn *websocket.Conn, raw net.Conn, limits Limits) *Socket {
	conn.SetReadLimit(-1) // read has the limit, and a typed failure for it
	return &Socket{conn: conn, raw: raw, limits: limits}
}

// Accept upgrades a request, or answers why it cannot. Pages of other origins may connect only with anyOrigin.
func Accept(w http.ResponseWriter, r *http.Request, anyOrigin bool, limits Limits) (*Socket, error) {
	taken := &hijacked{ResponseWriter: w}
	conn, err := websocket.Accept(taken, r, &websocket.AcceptOptions{InsecureSkipVerify: anyOrigin})
	if err != nil {
		return nil, err
	}
	return open(conn, taken.raw, limits), nil
}

// hijacked remembers the connection of a request.
type hijacked struct {
	http.ResponseWriter
	raw net.Conn
}

// Hijack implements http.Hijacker.
func (h *hijacked) Hijack() (_ net.Conn, buffered *bufio.ReadWriter, err error) {
	h.raw, buffered, err = http.NewResponseController(h.ResponseWriter).Hijack()
	return accepted{h.raw}, buffered, err
}

// Dial opens a socket within the context. It follows no redirect. With an error, answer is the refusal of the
// server if there was one.
func Dial(ctx context.Context, url string, header http.Header, via http.RoundTripper, limits Limits) (_ *Socket, answer *http.Response, _ error) {
	var raw net.Conn
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(got httptrace.GotConnInfo) { raw = got.Conn }})
	client := &http.Client{Transport: dialler{via}, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	conn, answer, err := websocket.Dial(ctx, url, &websocket.DialOptions{HTTPClient: client, HTTPHeader: header})
	if err != nil {
		return nil, answer, err
	}
	return open(conn, raw, limits), nil, nil
}

// Receive runs a protocol, which may be nil, calls opened, and then reads until the socket ends. take gets every
// message that is data, with its memory; while it runs nothing is read. The socket is closed on return, and the
// error tells why. The end of the context closes it too.
func (s *Socket) Receive(ctx context.Context, protocol *Protocol, opened func(), take func([]byte) error) error {
	ctx, cancel := context.WithCancel(ctx)
	var watcher sync.WaitGroup
	watcher.Go(func() { s.watch(ctx) })
	err := s.receive(ctx, protocol, opened, take)
	s.End(statusOf(err), err)
	cancel()
	watcher.Wait()
	s.resize(0)
	return *s.cause.Load()
}

func (s *Socket) receive(ctx context.Context, protocol *Protocol, opened func(), take func([]byte) error) error {
	if protocol != nil {
		if err := protocol.run(ctx, s, take); err != nil {
			return err
		}
	}
	opened()
	for {
		message, _, err := s.read()
		if err == nil {
			err = take(message)
		}
		if err != nil {
			return err
		}
	}
}

func statusOf(err error) Status {
	switch {
	case errors.Is(err, failure.CodePayloadTooLarge):
		return websocket.StatusMessageTooBig
	case errors.Is(err, failure.CodeSignalingFailed):
		return Refused
	case errors.Is(err, errNoMemory):
		return TryAgain
	}
	return GoingAway
}

// read returns the next message in memory of its own.
func (s *Socket) read() (message []byte, binary bool, err error) {
	for {
		if message, binary, err = s.readOne(); err == nil {
			return message, binary, nil
		}
		if closed, is := errors.AsType[websocket.CloseError](err); is {
			return nil, false, closedError{closed}
		}
		if !errors.Is(err, errSkipped) {
			return nil, false, err
		}
		s.limits.Skipped()
	}
}

// closedError words the close frame of the other side.
type closedError struct{ frame websocket.CloseError }

func (e closedError) Error() string {
	text := fmt.Sprintf("the other side closed the socket with code %d", e.frame.Code)
	if e.frame.Reason != "" {
		text += fmt.Sprintf(" and the reason %q", e.frame.Reason)
	}
	return text
}

func (e closedError) Unwrap() error { return e.frame }

func (s *Socket) readOne() (message []byte, binary bool, err error) {
	s.progress.Add(1)
	s.waits.Store(true)
	defer s.waits.Store(false)
	kind, from, err := s.conn.Reader(context.Background()) // End interrupts it
	size := 0
	for err == nil {
		if size == len(s.buffer) && !s.resize(min(max(2*size, firstBuffer), s.limits.Message+1)) {
			return nil, false, errNoMemory
		}
		var n int
		n, err = from.Read(s.buffer[size:])
		s.progress.Add(1)
		if size += n; size > s.limits.Message {
			return nil, false, s.tooLarge(from, err)
		}
	}
	if err != io.EOF { // that of a message; see errCut
		return nil, false, err
	}
	if message = bytes.Clone(s.buffer[:size]); len(s.buffer) > keptBuffer {
		s.resize(0)
	}
	return message, kind == websocket.MessageBinary, nil
}

// tooLarge returns what becomes of a message above the limit, whose last read gave err.
func (s *Socket) tooLarge(rest io.Reader, err error) error {
	if s.limits.Skipped == nil {
		return &failure.PayloadTooLarge{Limit: uint64(s.limits.Message)}
	}
	for ; err == nil; s.progress.Add(1) {
		_, err = rest.Read(s.buffer)
	}
	if s.resize(0); err != io.EOF {
		return err
	}
	return errSkipped
}

// resize reports whether there is memory for a buffer of the size.
func (s *Socket) resize(size int) bool {
	if more := int64(size - len(s.buffer)); s.limits.Memory != nil {
		if more <= 0 {
			s.limits.Memory.Add(more)
		} else if !s.limits.Memory.Take(more) {
			return false
		}
	}
	buffer := make([]byte, size)
	copy(buffer, s.buffer)
	s.buffer = buffer
	return true
}

// watch closes the socket when the context ends, or when the other side is gone without a word. A receiver that
// does not read sees no pong, so the other side is judged only while it waits.
func (s *Socket) watch(ctx context.Context) {
	ticker := time.NewTicker(s.limits.Silence)
	defer ticker.Stop()
	for seen := s.progress.Load(); ; seen = s.progress.Load() {
		select {
		case <-ctx.Done():
			s.End(GoingAway, context.Cause(ctx))
			return
		case <-ticker.C:
		}
		silent := func() bool { return s.waits.Load() && s.progress.Load() == seen }
		if !silent() {
			continue
		}
		waiting, cancel := context.WithTimeout(ctx, s.limits.Silence)
		if s.conn.Ping(waiting) != nil && errors.Is(waiting.Err(), context.DeadlineExceeded) && silent() {
			s.End(GoingAway, errSilent)
		}
		cancel()
	}
}

// Send writes one message.
func (s *Socket) Send(message []byte, binary bool) error {
	kind := websocket.MessageText
	if binary {
		kind = websocket.MessageBinary
	}
	return s.conn.Write(context.Background(), kind, message) // End interrupts it
}

// End closes the socket within a bounded time. The first call decides the status and the error of Receive.
// The other side reads the cause, unless it is that of a signaling protocol: its programs may hold secrets.
func (s *Socket) End(status Status, cause error) {
	s.ending.Do(func() {
		s.cause.Store(&cause)
		reason := []byte(cause.Error())
		switch {
		case errors.Is(cause, failure.CodeSignalingFailed):
			reason = []byte("the signaling protocol failed")
		case errors.Is(cause, context.Canceled):
			reason = nil
		}
		cut := time.AfterFunc(closeTimeout, func() { _ = s.raw.Close() })
		defer cut.Stop()
		_ = s.conn.Close(status, string(bytes.ToValidUTF8(reason[:min(len(reason), longestReason)], nil)))
	})
}
