package interconnect

import (
	"context"
	"crypto/tls"
	"log/slog"
	"net"
	"net/http"

	"nervix/generated/operation"
)

const (
	// helloName gives the hello the path "/", which no operation can have.
	helloName = ""

	// tlsRecord is the most that one TLS record holds.
	tlsRecord = 16 << 10
	// narrowPiece fills one TLS record together with its HTTP/2 frame header. One byte more takes two
	// records and two system calls.
	narrowPiece = tlsRecord - 9
	// net/http adds initialWindow to the connection window of a client, and headerSlack to header limits.
	initialWindow = 65535
	headerSlack   = 320
)

// wideProtocol asks a listener for wide windows and frames. HTTP/2 announces them before the hello names the class,
// so the dialler lists this among the protocols of its handshake. It is never chosen.
const wideProtocol = "nervix-wide"

// onlyHTTP2 asks for no handshake, because a wire has had its own.
func onlyHTTP2() *http.Protocols {
	var protocols http.Protocols
	protocols.SetUnencryptedHTTP2(true)
	return &protocols
}

func settings(connectionWindow int) *http.HTTP2Config {
	var streams [len(operation.Classes)]int
	most := 0
	for _, quota := range operation.Quotas {
		streams[quota.Class] += quota.Streams
		most = max(most, streams[quota.Class])
	}
	return &http.HTTP2Config{
		// Leases bound the streams. HTTP/2 also counts the hello, and reset streams until the peer confirms them.
		MaxConcurrentStreams: 2*most + 1, StrictMaxConcurrentRequests: true, MaxReadFrameSize: tlsRecord,
		MaxReceiveBufferPerStream: operation.StreamWindow, MaxReceiveBufferPerConnection: connectionWindow,
		SendPingTimeout: operation.PingInterval, PingTimeout: operation.PingDeadline,
		// A peer that sends but never reads is not pinged, and would block every reset.
		WriteByteTimeout: operation.PingInterval + operation.PingDeadline,
	}
}

// newTransport returns a transport for one authenticated connection.
func newTransport(conn *tls.Conn) *http.Transport {
	return &http.Transport{
		Protocols: onlyHTTP2(), HTTP2: settings(operation.ConnectionWindow - initialWindow),
		MaxResponseHeaderBytes: operation.MaxHeaderBytes - headerSlack, DisableCompression: true,
		DialContext: func(context.Context, string, string) (net.Conn, error) { return newWire(conn, prefaceSize, 0), nil },
	}
}

// serveConn serves one authenticated connection until it has ended.
func serveConn(ctx context.Context, conn *tls.Conn, wide bool, handler http.Handler, logger *slog.Logger) {
	listener := single{make(chan net.Conn, 1), conn.LocalAddr()}
	server := &http.Server{
		Handler: handler, Protocols: onlyHTTP2(), HTTP2: settings(operation.ConnectionWindow),
		MaxHeaderBytes: operation.MaxHeaderBytes - headerSlack,
		ErrorLog:       slog.NewLogLogger(logger.Handler(), slog.LevelDebug), // its lines name no peer; the probes tell of one that is gone
		BaseContext:    func(net.Listener) context.Context { return ctx },
		ConnState: func(_ net.Conn, state http.ConnState) {
			if state == http.StateClosed {
				close(listener.conn)
			}
		},
	}
	spare := 0
	if wide {
		spare = operation.WideStreamWindow / 2
		server.HTTP2.MaxReadFrameSize = operation.WideFrame
		server.HTTP2.MaxReceiveBufferPerStream, server.HTTP2.MaxReceiveBufferPerConnection = operation.WideStreamWindow, operation.WideConnectionWindow
	}
	listener.conn <- newWire(conn, 0, spare)
	_ = server.Serve(listener)
}

// single is a listener that yields one connection, and ends with it.
type single struct {
	conn chan net.Conn
	addr net.Addr
}

func (l single) Accept() (net.Conn, error) {
	if conn, open := <-l.conn; open {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (l single) Close() error   { return nil }
func (l single) Addr() net.Addr { return l.addr }
