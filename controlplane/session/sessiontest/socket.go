package sessiontest

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"testing"

	"github.com/coder/websocket"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc/test/bufconn"

	"nervix/controlplane/session"
	"nervix/controlplane/session/frames"
	wire "nervix/generated/session"
	"nervix/tools/harness/effort"
)

// patience bounds each wait of a Socket.
const patience = effort.Patience

// Web is where a server takes sessions over WebSocket.
type Web struct {
	// Address is host:port.
	Address string
	// TLS is nil for plain text.
	TLS *tls.Config
	// Connect is nil for a real listener.
	Connect func(ctx context.Context, network, address string) (net.Conn, error)
}

// ListenWeb gives the server a listener for WebSockets, in memory if its other one is.
func (s *Server) ListenWeb(t testing.TB, web session.Web) Web {
	if s.Address == inMemory {
		listener := bufconn.Listen(1 << 20)
		go func() { _ = s.ServeWeb(punctual{listener}, web) }()
		return Web{Address: "localhost", Connect: func(ctx context.Context, _, _ string) (net.Conn, error) { return listener.DialContext(ctx) }}
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	go func() { _ = s.ServeWeb(listener, web) }()
	return Web{Address: listener.Addr().String()}
}

// punctual gives connections in memory the deadlines of net.Pipe. Those of bufconn may strike after they were withdrawn,
// and net/http withdraws one at every upgrade.
type punctual struct{ net.Listener }

func (l punctual) Accept() (net.Conn, error) {
	buffered, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	near, far := net.Pipe()
	for _, ends := range [][2]net.Conn{{buffered, far}, {far, buffered}} {
		go func() {
			_, _ = io.Copy(ends[0], ends[1])
			_ = ends[0].Close()
		}()
	}
	return near, nil
}

// Client returns an HTTP client that keeps no connection.
func (w Web) Client() *http.Client {
	return &http.Client{Transport: &http.Transport{DialContext: w.Connect, TLSClientConfig: w.TLS, DisableKeepAlives: true, ForceAttemptHTTP2: true}}
}

// URL returns that of a path.
func (w Web) URL(path string) string {
	if w.TLS != nil {
		return "https://" + w.Address + path
	}
	return "http://" + w.Address + path
}

// Try asks for a WebSocket with further headers, of which Host may be one. The socket is nil unless the status is 101.
func (w Web) Try(t testing.TB, query string, header http.Header) (_ *Socket, status int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	conn, answer, err := websocket.Dial(ctx, w.URL(frames.SocketPath+"?"+query), &websocket.DialOptions{
		HTTPClient: w.Client(), HTTPHeader: header, Host: header.Get("Host"), Subprotocols: []string{frames.Subprotocol},
		CompressionMode: websocket.CompressionContextTakeover, // as browsers offer it
	})
	require.NotNil(t, answer, "%v", err)
	if err != nil {
		return nil, answer.StatusCode
	}
	require.Equal(t, frames.Subprotocol, conn.Subprotocol())
	require.Empty(t, answer.Header.Get("Sec-WebSocket-Extensions"))
	conn.SetReadLimit(-1)
	t.Cleanup(func() { _ = conn.CloseNow() })
	return &Socket{Conn: conn, t: t}, answer.StatusCode
}

// Dial opens a WebSocket that ends with the test.
func (w Web) Dial(t testing.TB, query string, header http.Header) *Socket {
	t.Helper()
	socket, status := w.Try(t, query, header)
	require.Equal(t, http.StatusSwitchingProtocols, status)
	return socket
}

// Socket is the client's end of a session over WebSocket.
type Socket struct {
	*websocket.Conn
	t    testing.TB
	last uint64
}

// Login returns Welcome or Refused.
func (s *Socket) Login(user, password string) wire.Report {
	s.t.Helper()
	return s.Ask(&wire.Authenticate{Fingerprint: wire.Fingerprint[:], User: user, Password: password})
}

// Ask sends a request, and returns the next report.
func (s *Socket) Ask(action wire.Action) wire.Report {
	s.t.Helper()
	s.last++
	frame, err := wire.Encode(&wire.Frame{Body: &wire.Request{ID: s.last, Action: action}}, wire.DefaultLimits)
	require.NoError(s.t, err)
	require.NoError(s.t, s.Write(s.t.Context(), websocket.MessageBinary, frame))
	return s.Next()
}

// Next returns the next report that is no notice.
func (s *Socket) Next() wire.Report {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	defer cancel()
	for {
		kind, data, err := s.Read(ctx)
		require.NoError(s.t, err)
		require.Equal(s.t, websocket.MessageBinary, kind)
		frame, err := wire.Decode(data, wire.DefaultLimits)
		require.NoError(s.t, err)
		report := frame.Body.(*wire.Event).Report
		if _, notice := report.(*wire.Notice); !notice {
			return report
		}
	}
}
