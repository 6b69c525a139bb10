package session

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"slices"
	"strings"

	"nervix/controlplane/session/frames"
	"nervix/generated/failure"
	"nervix/generated/metric"
)

const (
	// webHeaderBytes bounds the head of a request. A browser adds the cookies of all other ports of the host.
	webHeaderBytes = 24 << 10
	// needsTLS is what a listener with TLS answers to plain text.
	needsTLS = "HTTP/1.0 400 Bad Request\r\n\r\nthis port needs TLS; use https or wss\n"
)

// ServeWeb accepts sessions over WebSocket until Stop; it closes the listener. It returns nil after Stop.
func (s *Server) ServeWeb(listener net.Listener, web Web) error {
	defer listener.Close()
	if !s.enter() {
		return nil
	}
	server := &http.Server{
		Handler:     http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.serveRequest(w, r, &web) }),
		ReadTimeout: s.config.AuthDeadline, IdleTimeout: s.config.ConnectionIdle, MaxHeaderBytes: webHeaderBytes,
		ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
			return context.WithValue(ctx, webConnKey{}, conn)
		},
	}
	// This ends what has not become a WebSocket. The others end as their sessions do.
	context.AfterFunc(s.stopping, func() {
		defer s.goroutines.Done()
		ctx, cancel := context.WithTimeout(s.severed, s.config.Farewell)
		defer cancel()
		if server.Shutdown(ctx) != nil {
			_ = server.Close() // Its error is that of the listener, which is closed.
		}
	})
	// A WebSocket needs HTTP/1.1.
	if err := server.Serve(webListener{s.limit(listener), s, speaking(s.config.TLS, "http/1.1")}); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func (s *Server) serveRequest(w http.ResponseWriter, r *http.Request, web *Web) {
	conn := r.Context().Value(webConnKey{}).(*webConn)
	knownHost, loopback := web.judgeHost(r)
	heard, own := web.judgeOrigin(r, conn.scheme())
	refuse := func(status int, text string) {
		s.config.Metrics.StreamsRefusedTotal.With(metric.DoorLabels{Listener: metric.ListenerSessions, Cause: metric.CauseMalformed}).Inc()
		http.Error(w, text, status)
	}
	switch {
	case !knownHost:
		refuse(http.StatusForbidden, "the server does not answer to this name; use its IP address, or name it in --console-endpoint")
	case r.URL.Path != frames.SocketPath && web.Page != nil:
		// A connection that stayed open would keep its place among the strangers, and be cut when its requests add up to their bound.
		w.Header().Set("Connection", "close")
		peer, _ := conn.RemoteAddr().(*net.TCPAddr)
		web.Page(w, r, loopback && peer.AddrPort().Addr().IsLoopback())
	case r.URL.Path != frames.SocketPath:
		http.NotFound(w, r)
	case !heard:
		refuse(http.StatusForbidden, "pages of this origin may not open sessions; name it in --console-origin")
	case !offersSubprotocol(r):
		refuse(http.StatusBadRequest, "a session is a WebSocket with the subprotocol "+frames.Subprotocol)
	case !s.enter():
		http.Error(w, new(failure.ShuttingDown).Error(), http.StatusServiceUnavailable)
	default:
		defer s.goroutines.Done()
		s.serveSocket(w, r, conn.link, !loopback || !own)
	}
}

func offersSubprotocol(r *http.Request) bool {
	offers := strings.Split(strings.Join(r.Header.Values("Sec-WebSocket-Protocol"), ","), ",")
	return slices.ContainsFunc(offers, func(offer string) bool { return strings.TrimSpace(offer) == frames.Subprotocol })
}

func (s *Server) serveSocket(w http.ResponseWriter, r *http.Request, over *link, indirect bool) {
	socket, err := acceptSocket(w, r, over)
	if err != nil {
		return // The request has its answer.
	}
	query := r.URL.Query()
	from := &caller{
		link: over, address: over.RemoteAddr(), indirect: indirect,
		replaces: query[frames.ReplacesParameter], oneRun: slices.Contains(query[frames.OneRunParameter], "true"),
	}
	if node := query.Get(frames.NodeParameter); node != "" && node != s.config.Node {
		socket.close(s.passOn(socket, from, node))
	} else {
		socket.close(s.serve(socket, from, s.converse))
	}
}

// webListener makes links of accepted connections.
type webListener struct {
	net.Listener
	server *Server
	tls    *tls.Config
}

// Accept implements net.Listener.
func (l webListener) Accept() (net.Conn, error) {
	accepted, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	over := l.server.newLink(accepted)
	if l.tls == nil {
		return &webConn{Conn: over, link: over}, nil
	}
	secure := tls.Server(over, l.tls)
	return &webConn{Conn: secure, link: over, secure: secure}, nil
}

type webConnKey struct{}

// webConn hides TLS from net/http, which would log a failed handshake where the link counts it.
type webConn struct {
	net.Conn
	link    *link
	secure  *tls.Conn // nil for plain text
	greeted bool
}

// Read implements net.Conn. The first one makes the handshake, within the deadline of the first request.
func (c *webConn) Read(to []byte) (int, error) {
	if c.secure != nil && !c.greeted {
		c.greeted = true
		if err := c.link.handshake(c.secure, needsTLS); err != nil {
			return 0, err
		}
	}
	return c.Conn.Read(to)
}

func (c *webConn) scheme() string {
	if c.secure != nil {
		return "https"
	}
	return "http"
}
