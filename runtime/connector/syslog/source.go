package syslog

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"sync"
	"syscall"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
	"nervix/runtime/net/connlimit"
)

const (
	// mostConnections bounds the senders of a listener. One more displaces an idle one of the address that has most.
	mostConnections  = 1024
	handshakeTimeout = 10 * time.Second
	// A listener that ends reads on until a socket is silent for lull, and at most for farewell.
	lull, farewell = 20 * time.Millisecond, time.Second
	// socketBytes is the buffer that is asked of the kernel for datagrams; it may grant less.
	socketBytes = 8 << 20
)

type listener struct {
	*peer
	notices     *connector.Notices
	connections int
}

// OpenSource opens the source of FROM SYSLOG.
func OpenSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	if _, is := config.Source.(*revision.SyslogSource); !is {
		return nil, &failure.Internal{Detail: "a syslog source has another plan"}
	}
	p, err := peerOf(config.Client, true)
	if err != nil {
		return nil, err
	}
	if p.tls != nil {
		p.tls = renewing(config.Client, p.tls, config.Notices)
	}
	l := &listener{p, config.Notices, mostConnections}
	subscription := pushed.Subscription{Instances: 1, Key: p.address, Receive: l.serveStreams}
	if p.network == "udp" {
		subscription.Lossy, subscription.Receive = true, l.serveDatagrams
	}
	return pushed.NewSource(config, subscription), nil
}

// renewing returns the TLS of a listener. Its files may be replaced in place, so a handshake reads them again, at most once a second.
func renewing(client *revision.Client, present *tls.Config, notices *connector.Notices) *tls.Config {
	var mu sync.Mutex
	var read time.Time
	return &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) {
		mu.Lock()
		defer mu.Unlock()
		if time.Since(read) >= time.Second {
			read = time.Now()
			if p, err := peerOf(client, true); err != nil {
				notices.Warn("certificate", "the listener keeps its former certificate: "+err.Error())
			} else {
				notices.Warn("certificate", "")
				present = p.tls
			}
		}
		serving := present.Clone()
		if serving.RootCAs != nil {
			serving.ClientCAs, serving.ClientAuth, serving.VerifyConnection = serving.RootCAs, tls.RequireAndVerifyClientCert, nil
		}
		return serving, nil
	}}
}

// draining lets the reads of a socket go on behind the end of a context, for what was on its way.
type draining struct {
	net.Conn
	ctx  context.Context
	last time.Time
}

func drain(ctx context.Context, conn net.Conn) (_ *draining, stop func() bool) {
	return &draining{Conn: conn, ctx: ctx}, context.AfterFunc(ctx, func() { _ = conn.SetReadDeadline(time.Now().Add(lull)) })
}

// prepare is called before each read. A deadline fails only on a closed socket, as the read then does.
func (d *draining) prepare() {
	if d.ctx.Err() == nil {
		return
	}
	if d.last.IsZero() {
		d.last = time.Now().Add(farewell)
	}
	_ = d.SetReadDeadline(time.Now().Add(min(lull, time.Until(d.last))))
}

func (d *draining) Read(into []byte) (int, error) {
	d.prepare()
	return d.Conn.Read(into)
}

func (l *listener) serveDatagrams(ctx context.Context, _ int, inbox *pushed.Inbox, bound func()) error {
	opened, err := new(net.ListenConfig).ListenPacket(ctx, "udp", l.address)
	if err != nil {
		return err
	}
	socket := opened.(*net.UDPConn)
	defer socket.Close()
	_ = socket.SetReadBuffer(socketBytes) // the usual size works too
	drops := countDrops(socket)
	reading, stop := drain(ctx, socket)
	defer stop()
	bound()
	datagram, control, sender := make([]byte, 1<<16), make([]byte, 64), []byte(nil)
	for {
		reading.prepare()
		size, controlSize, _, from, err := socket.ReadMsgUDPAddrPort(datagram, control)
		if err != nil {
			return err
		}
		inbox.Missed(drops(control[:controlSize]))
		sender = appendAddress(sender[:0], from)
		if message := trim(datagram[:size]); len(message) > l.largest {
			inbox.Oversize()
		} else if len(message) > 0 {
			inbox.Put(ctx, pushed.Message{Payload: message, Topic: sender})
		}
	}
}

func appendAddress(to []byte, address netip.AddrPort) []byte {
	return netip.AddrPortFrom(address.Addr().Unmap(), address.Port()).AppendTo(to)
}

func (l *listener) serveStreams(ctx context.Context, _ int, inbox *pushed.Inbox, bound func()) error {
	socket, err := new(net.ListenConfig).Listen(ctx, "tcp", l.address)
	if err != nil {
		return err
	}
	var senders sync.WaitGroup
	defer senders.Wait()
	defer socket.Close()
	// A sender takes a connection that the kernel has accepted for one that works.
	defer context.AfterFunc(ctx, func() { _ = socket.(*net.TCPListener).SetDeadline(time.Now().Add(lull)) })()
	bound()
	var putting sync.Mutex
	put := func(message pushed.Message) {
		putting.Lock()
		defer putting.Unlock()
		inbox.Put(ctx, message)
	}
	for slots := connlimit.NewSlots(l.connections); ; {
		conn, err := socket.Accept()
		if err != nil {
			// The process may be out of files. The senders that it has go on.
			if l.warn(ctx, "accepting", "the listener takes no connection: "+err.Error()); !clock.Sleep(ctx, time.Second) {
				return err
			}
			continue
		}
		l.notices.Warn("accepting", "")
		slot := slots.Seize(connlimit.Origin(conn.RemoteAddr()), func() {
			l.notices.Gap(0, "a connection was closed to make room for another; what its sender writes before it notices is missing")
			_ = conn.Close()
		})
		senders.Go(func() {
			defer slot.Leave()
			defer conn.Close()
			l.read(ctx, conn, slot, inbox, put)
		})
	}
}

func (l *listener) warn(ctx context.Context, subject, text string) {
	if ctx.Err() == nil {
		l.notices.Warn(subject, text)
	}
}

// read takes the messages of one sender until its stream ends.
func (l *listener) read(ctx context.Context, conn net.Conn, slot *connlimit.Slot, inbox *pushed.Inbox, put func(pushed.Message)) {
	from := conn.RemoteAddr().(*net.TCPAddr).AddrPort()
	sender, host := appendAddress(nil, from), from.Addr().Unmap().String()
	reading, stop := drain(ctx, conn)
	defer stop()
	stream := frames{from: reading, framing: l.framing, largest: l.largest}
	if l.tls != nil {
		secure := tls.Server(reading, l.tls)
		greeting, cancel := context.WithTimeout(context.WithoutCancel(ctx), handshakeTimeout)
		defer cancel()
		if err := secure.HandshakeContext(greeting); err != nil {
			if !endedUnused(err) {
				l.warn(ctx, "sender", host+" has failed the handshake of TLS: "+err.Error())
			}
			return
		}
		stream.from = secure
	}
	for {
		switch message, err := stream.next(); {
		case err == nil && len(message) > 0:
			slot.Busy()
			put(pushed.Message{Payload: message, Topic: sender})
			slot.Idle()
		case errors.Is(err, errOversize):
			inbox.Oversize()
		case errors.Is(err, errCut):
			l.notices.Gap(1, "the connection of "+host+" ended within a message")
			return
		case errors.Is(err, errNoCount), errors.Is(err, errWantsTLS):
			l.warn(ctx, "sender", "the connection of "+host+" was closed: "+err.Error())
			return
		case err != nil:
			return
		}
	}
}

// endedUnused reports whether a connection has ended as that of a health check does.
func endedUnused(err error) bool {
	return errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, os.ErrDeadlineExceeded)
}
