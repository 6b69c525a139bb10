package interconnect

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/clock"
)

// inbound is one accepted and authenticated connection.
type inbound struct {
	hub         *Hub
	generation  *generation
	certificate *x509.Certificate
	close       func()
	setup       *time.Timer // closes the connection unless a hello stops it
	greeted     atomic.Bool
	hello       atomic.Pointer[message.Hello] // once it is accepted
	sameBuild   bool                          // written before hello
}

// binding is what inbound connections are counted by.
type binding struct {
	node  string
	class operation.Class
}

func (h *Hub) accept() {
	for {
		socket, err := h.config.Listener.Accept()
		switch {
		case err == nil && h.in.sockets.try():
			h.tasks.Go(func() { h.host(socket) })
		case err == nil:
			_ = socket.Close()
		case errors.Is(err, net.ErrClosed) || h.life.Err() != nil:
			return
		default:
			// A lack of file descriptors passes, and the node must be reachable afterwards.
			h.config.Logger.Warn("interconnect listener failed to accept", "error", err)
			clock.Sleep(h.life, operation.FirstBackoff)
		}
	}
}

// host authenticates a socket and serves it until it ends.
func (h *Hub) host(socket net.Conn) {
	defer h.in.sockets.give()
	defer socket.Close()
	ctx, cancel := context.WithCancel(h.life)
	defer cancel()
	defer context.AfterFunc(ctx, func() { _ = socket.Close() })()
	in := &inbound{hub: h, generation: h.current.Load(), close: cancel, setup: time.AfterFunc(operation.SetupDeadline, cancel)}
	defer in.setup.Stop()
	config, wide := in.generation.tlsConfig("", ""), false
	config.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		wide = slices.Contains(hello.SupportedProtos, wideProtocol)
		return config, nil
	}
	secured := tls.Server(newSocket(socket), config)
	if err := h.in.handshake(ctx, secured); err != nil {
		h.config.Logger.Debug("interconnect handshake failed", "address", socket.RemoteAddr(), "error", err)
		return
	}
	state := secured.ConnectionState()
	in.certificate = state.PeerCertificates[0]
	defer time.AfterFunc(in.generation.remaining(state), cancel).Stop()
	serveConn(ctx, secured, wide, in, h.config.Logger)
}

// ServeHTTP serves one hello, and after it the operations of the class that the hello named.
func (in *inbound) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !in.hub.enter() {
		panic(http.ErrAbortHandler)
	}
	defer in.hub.tasks.Done()
	w.Header()["Date"], w.Header()["Content-Type"] = nil, nil
	name := strings.TrimPrefix(r.URL.Path, "/")
	if name == helloName && in.greeted.CompareAndSwap(false, true) {
		in.greet(w, r)
		return
	}
	hello := in.hello.Load()
	handler, known := (*in.hub.handlers.Load())[name]
	if hello == nil || !known || handler.op.Quota.Class() != operation.Class(hello.Class) {
		notify(w, kindRefusal, refusalOf(&failure.OperationUnserved{Operation: name}, name))
		return
	}
	if !in.sameBuild && in.hub.config.Raised() {
		in.close() // The next hello tells the peer why.
		panic(http.ErrAbortHandler)
	}
	in.answer(w, r, Peer{hello.Node, hello.Endpoint, hello.Epoch, in.sameBuild}, handler)
}

// greet binds the connection and stays until it ends. The setup timer closes one that is refused.
func (in *inbound) greet(w http.ResponseWriter, r *http.Request) {
	h := in.hub
	h.offer(w.Header())
	sameBuild, agreed := h.agree(r.Header)
	if !agreed {
		w.WriteHeader(http.StatusConflict)
		return
	}
	hello, err := in.readHello(r.Body)
	if err != nil {
		notify(w, kindRefusal, refusalOf(err, "hello"))
		return
	}
	key := binding{hello.Node, operation.Class(hello.Class)}
	if !h.bind(key, 1) {
		notify(w, kindRefusal, refusalOf(h.full("connections of this peer"), "hello"))
		return
	}
	defer h.bind(key, -1)
	defer in.close()
	in.sameBuild = sameBuild
	in.hello.Store(hello)
	notify(w, kindRecord, &message.Welcome{Epoch: h.epoch})
	in.setup.Stop()
	select {
	case <-in.generation.replaced:
		// The dialler's drain begins only when the notice has arrived.
		defer time.AfterFunc(operation.SetupDeadline+operation.DrainDeadline, in.close).Stop()
		notify(w, kindRecord, &message.Reconnect{Generation: in.generation.number})
		<-r.Context().Done()
	case <-r.Context().Done():
	}
}

// readHello returns a hello that agrees with the certificate of the connection.
func (in *inbound) readHello(body io.Reader) (*message.Hello, error) {
	node := in.generation.nodeOf(in.certificate)
	hello, err := readNotice(body, node, message.DecodeHello)
	if err != nil {
		return nil, err
	}
	switch host, err := hostOf(hello.Endpoint); {
	case hello.Node != node:
		return nil, malformed("the hello names another node than the certificate")
	case err != nil || in.certificate.VerifyHostname(host) != nil:
		return nil, malformed("the hello names another endpoint than the certificate")
	case int(hello.Class) >= len(operation.Classes):
		return nil, malformed("the hello names no traffic class")
	}
	return hello, nil
}

// bind changes the count of a peer's connections of one class, and returns false if there is no room.
func (h *Hub) bind(key binding, change int) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.bound[key]+change > operation.MaxOverlap*operation.Classes[key.class].Connections {
		return false
	}
	if h.bound[key] += change; h.bound[key] == 0 {
		delete(h.bound, key)
	}
	h.in.connections[key.class].Add(int64(change))
	return true
}

// notify sends a notice. If that fails, the peer sees a stream that ends without it.
func notify(w http.ResponseWriter, k kind, notice operation.Record) {
	if frame, err := frameOf(k, notice, operation.MaxNoticeBytes); err == nil {
		_, _ = w.Write(frame)
		_ = http.NewResponseController(w).Flush()
	}
}
