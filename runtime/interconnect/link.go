package interconnect

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
)

// link is one outbound connection.
type link struct {
	socket     net.Conn
	client     *http.ClientConn
	peer       Peer
	generation *generation
	wide       bool
	leased     leases // guarded by the mutex of the pool

	draining chan struct{}
	retire   func() // closes draining
	lost     chan struct{}
}

func (l *link) grants() bool {
	return !closed(l.draining) && !closed(l.generation.replaced) && !closed(l.lost)
}

// close closes the socket beneath TLS, which never waits for the peer. HTTP/2 then ends by itself.
func (l *link) close() { _ = l.socket.Close() }

// connect returns a bound connection within the setup deadline. An empty node stands for any of the
// cluster. The caller must be a task of the hub.
func (h *Hub) connect(ctx context.Context, node string, to Seed, class operation.Class) (_ *link, err error) {
	host, err := hostOf(to.Endpoint)
	if err != nil {
		return nil, err
	}
	if !h.out.sockets.try() {
		return nil, h.full("connections")
	}
	defer func() {
		if err != nil {
			h.out.sockets.give()
		}
	}()
	ctx, cancel := context.WithTimeout(ctx, operation.SetupDeadline)
	defer cancel()
	socket, err := h.config.Dial(ctx, "tcp", cmp.Or(to.Address, to.Endpoint))
	_, noAddress := errors.AsType[*net.AddrError](err) // the lookup has succeeded, and found nothing to dial
	if _, unresolved := errors.AsType[*net.DNSError](err); unresolved || noAddress {
		return nil, (&failure.PeerUnresolved{Endpoint: to.Endpoint}).WithCause(err)
	} else if err != nil {
		return nil, (&failure.PeerUnreachable{Endpoint: to.Endpoint}).WithCause(err)
	}
	l := &link{socket: socket, peer: Peer{Endpoint: to.Endpoint}, generation: h.current.Load(), draining: make(chan struct{}), lost: make(chan struct{})}
	l.retire = sync.OnceFunc(func() { close(l.draining) })
	config := l.generation.tlsConfig(host, node)
	if l.wide = operation.Classes[class].Wide; l.wide {
		config.NextProtos = append(config.NextProtos, wideProtocol)
	}
	secured := tls.Client(newSocket(socket), config)
	inTime := context.AfterFunc(ctx, l.close)
	notices, err := h.establish(ctx, l, secured, class)
	if !inTime() || ctx.Err() != nil {
		err = (&failure.PeerUnreachable{Endpoint: to.Endpoint}).WithCause(ctx.Err())
	} else if err != nil {
		err = (&failure.PeerHandshakeFailed{Endpoint: to.Endpoint}).WithCause(err)
	}
	if err != nil {
		l.close()
		return nil, err
	}
	h.out.connections[class].Add(1)
	h.tasks.Go(func() {
		l.attend(notices, l.generation.remaining(secured.ConnectionState()))
		h.out.connections[class].Add(-1)
		h.out.sockets.give()
	})
	return l, nil
}

// establish runs TLS, HTTP/2 and the hello on a socket, and returns the rest of the hello's stream.
func (h *Hub) establish(ctx context.Context, l *link, secured *tls.Conn, class operation.Class) (io.Reader, error) {
	err := h.out.handshake(ctx, secured)
	if err != nil {
		return nil, err
	}
	l.peer.Node = l.generation.nodeOf(secured.ConnectionState().PeerCertificates[0])
	if l.client, err = newTransport(secured).NewClientConn(ctx, "http", l.peer.Endpoint); err != nil {
		return nil, err
	}
	hello, err := frameOf(kindRecord, &message.Hello{Node: h.self.Node, Class: uint8(class), Endpoint: h.self.Endpoint, Epoch: h.epoch}, operation.MaxNoticeBytes)
	if err != nil {
		return nil, err
	}
	request := l.request(helloName, io.NopCloser(bytes.NewReader(hello)), len(hello))
	h.offer(request.Header)
	response, err := l.client.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	sameBuild, agreed := h.agree(response.Header)
	if !agreed {
		return nil, &failure.WireContractMismatch{Endpoint: l.peer.Endpoint}
	}
	welcome, err := readNotice(response.Body, l.peer.Node, message.DecodeWelcome)
	if err != nil {
		return nil, err
	}
	l.peer.Epoch, l.peer.SameBuild = welcome.Epoch, sameBuild
	return response.Body, nil
}

// attend reads the hello's stream, which lasts exactly as long as the connection.
func (l *link) attend(notices io.Reader, valid time.Duration) {
	defer close(l.lost)
	defer l.close()
	defer time.AfterFunc(valid, l.close).Stop()
	for {
		if _, err := readNotice(notices, l.peer.Node, message.DecodeReconnect); err != nil {
			return
		}
		l.retire()
	}
}

// request returns the request of an operation. A length of -1 is unknown.
func (l *link) request(name string, body io.ReadCloser, length int) *http.Request {
	return &http.Request{
		Method: http.MethodPost, URL: &url.URL{Scheme: "https", Host: l.peer.Endpoint, Path: "/" + name},
		Header: http.Header{"User-Agent": nil}, Body: body, ContentLength: int64(length),
	}
}
