package web

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"net"
	"net/http"
	"net/url"
	"strings"
	"syscall"
	"time"

	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
	"nervix/runtime/net/direct"
)

const (
	// skippedBody is how much of an answer is read to keep its connection.
	skippedBody = 64 << 10
	// bodyTimeout bounds the wait for that part. The status has settled the records already.
	bodyTimeout = 250 * time.Millisecond
	// earlyTimeout bounds the look for an answer to a request that could not be written.
	earlyTimeout = time.Second
)

// link makes one call at a time over one connection, on the goroutine of its caller. An http.Transport passes each
// request through two more goroutines, which costs most of the CPU time of a small one. It is used only for a proxy.
type link struct {
	*client
	proxied bool
	// single tells that a connection serves one request, because the server has sent an answer to none.
	single  bool
	notices *connector.Notices

	conn   net.Conn // nil without a connection
	socket syscall.RawConn
	bound  io.LimitedReader
	reader *bufio.Reader
	writer *bufio.Writer
	used   time.Time // zero until the connection has had an answer
}

func newLink(c *client) *link {
	proxy, err := c.transport.Proxy(&http.Request{URL: c.endpoint})
	return &link{client: c, proxied: proxy != nil || err != nil}
}

// Connect implements connector.ConnectingSink. Any request may have an effect, so it only tries the server or its proxy, and hangs up.
func (l *link) Connect(ctx context.Context) error {
	if err := l.logIn(ctx); err != nil {
		return err
	}
	defer l.hangUp()
	proxy, err := l.transport.Proxy(&http.Request{URL: l.endpoint})
	switch {
	case err != nil:
		return err
	case proxy != nil:
		l.conn, err = l.transport.DialContext(ctx, "tcp", address(proxy))
	default:
		err = l.dial(ctx, time.Now().Add(l.timeout))
	}
	return worded(err)
}

// call returns the answer to a request without its body. The request needs GetBody if it has one.
func (l *link) call(ctx context.Context, request *http.Request) (*http.Response, error) {
	deadline := time.Now().Add(l.timeout)
	if l.proxied {
		ctx, cancel := context.WithDeadline(ctx, deadline)
		defer cancel()
		answer, err := l.transport.RoundTrip(withBody(request).WithContext(ctx))
		if err == nil {
			late := time.AfterFunc(bodyTimeout, cancel)
			skip(answer)
			late.Stop()
			_ = answer.Body.Close()
		}
		return answer, err
	}
	if l.conn != nil && time.Since(l.used) < l.transport.IdleConnTimeout && l.quiet() {
		// The server may have closed the connection meanwhile. That is no failure, unless it has begun to answer.
		// A request whose answer may be that of another is sent again too.
		answer, err := l.exchange(ctx, request, deadline)
		if err == nil || l.bound.N < mostHeader || ctx.Err() != nil || isTimeout(err) {
			return answer, err
		}
	}
	if err := l.dial(ctx, deadline); err != nil {
		return nil, err
	}
	return l.exchange(ctx, request, deadline)
}

// address returns the host and the port of a URL, which may leave out that of its scheme.
func address(of *url.URL) string {
	return net.JoinHostPort(of.Hostname(), cmp.Or(of.Port(), map[string]string{"http": "80", "https": "443", "socks5": "1080", "socks5h": "1080"}[of.Scheme]))
}

func origin(of *url.URL) string { return of.Scheme + "://" + strings.ToLower(address(of)) }

func isTimeout(err error) bool {
	failed, is := errors.AsType[net.Error](err)
	return is && failed.Timeout()
}

func (l *link) dial(ctx context.Context, deadline time.Time) (err error) {
	l.close()
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	l.conn, err = remote.Dial(ctx, "tcp", address(l.endpoint), l.secure, 0)
	if err != nil {
		return err
	}
	l.socket, _ = remote.Socket(l.conn).(*net.TCPConn).SyscallConn() // it fails only without a connection
	l.conn, l.used = direct.Conn(l.conn), time.Time{}
	l.bound.R = l.conn
	l.reader, l.writer = bufio.NewReader(&l.bound), bufio.NewWriterSize(l.conn, 32<<10)
	return nil
}

// exchange keeps the connection only if the next byte on it will be that of the next answer.
func (l *link) exchange(ctx context.Context, request *http.Request, deadline time.Time) (*http.Response, error) {
	conn := l.conn
	_ = conn.SetDeadline(deadline) // a closed connection fails below
	spare := context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Unix(1, 0)) })
	l.bound.N = mostHeader
	sent := withBody(request).Write(l.writer)
	if sent == nil {
		sent = l.writer.Flush()
	}
	if sent != nil && ctx.Err() == nil {
		// A server that refuses a large body answers, and then closes or stops reading.
		_ = conn.SetReadDeadline(time.Now().Add(earlyTimeout))
	}
	answer, err := http.ReadResponse(l.reader, request)
	for err == nil && answer.StatusCode/100 == 1 && answer.StatusCode != http.StatusSwitchingProtocols {
		answer, err = http.ReadResponse(l.reader, request)
	}
	if err == nil && sent != nil && answer.StatusCode/100 == 2 { // it cannot have taken what it did not get
		answer, err = nil, sent
	}
	reusable := false
	if err == nil {
		l.bound.N = math.MaxInt64
		if answer.ContentLength < 0 || answer.ContentLength > int64(l.reader.Buffered()) {
			_ = conn.SetReadDeadline(time.Now().Add(bodyTimeout))
		}
		whole := sent == nil && !answer.Close && skip(answer)
		// On a new connection the first answer is surely that of the request.
		if whole && l.noteSurplus() && !l.used.IsZero() {
			answer, err = nil, errShifted
		}
		reusable = whole && l.reader.Buffered() == 0 && !l.single
	}
	if l.used = time.Now(); !spare() || !reusable {
		l.hangUp()
	}
	return answer, err
}

// withBody returns a request whose body is at its start.
func withBody(request *http.Request) *http.Request {
	if request.GetBody != nil {
		request.Body, _ = request.GetBody() // it lies in memory
	}
	return request
}

// skip reports whether it has read the whole body of an answer.
func skip(answer *http.Response) bool {
	if answer.StatusCode == http.StatusSwitchingProtocols {
		return false
	}
	if answer.Body == http.NoBody {
		return true
	}
	_, err := io.CopyN(io.Discard, answer.Body, skippedBody)
	return err == io.EOF
}

// close ends a connection that was kept.
func (l *link) close() {
	if l.conn != nil && !l.quiet() {
		l.noteSurplus()
	}
	l.hangUp()
}

func (l *link) hangUp() {
	if l.conn != nil {
		_ = l.conn.Close() // every answer that counts was read
		l.conn = nil
	}
	l.transport.CloseIdleConnections()
}
