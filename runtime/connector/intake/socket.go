package intake

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/runtime/connector"
	"nervix/runtime/net/socket"
	"nervix/runtime/report"
)

// socketRecords bounds the messages of a socket that are admitted at once, and those that wait for that.
const socketRecords = 256

var (
	errEndpointGone = errors.New("the endpoint takes no records any more")
	errShutdown     = errors.New("the server stops")
)

// sockets are the WebSockets of one listener. net/http neither closes them nor waits for them.
type sockets struct {
	// closing ends when the listener stops, and aborted when its drain has taken too long.
	closing, aborted context.Context
	open             sync.WaitGroup
}

// socketsKey finds the sockets in the context of a request.
type socketsKey struct{}

// stream is a WebSocket at an endpoint. Its messages go to the sources in groups, each like the body of a request.
// Between groups it has no slot, so it outlasts the exchange of an ingestor.
type stream struct {
	*request
	socket   *socket.Socket
	protocol *socket.Protocol
	domain   string
	dropped  func(records int) // may be nil
	listener *sockets
	inlet    *inlet
	// confirms tells that the sender hears what became of its messages.
	confirms bool
}

func asksForSocket(r *http.Request) bool {
	return r.Method == http.MethodGet && strings.Contains(strings.ToLower(r.Header.Get("Upgrade")), "websocket")
}

// upgrade answers a request to a WebSocket endpoint, and returns its stream if there is one.
func (s *Server) upgrade(w http.ResponseWriter, r *http.Request, sources []*Source) *stream {
	listener, served := r.Context().Value(socketsKey{}).(*sockets)
	if !served || !asksForSocket(r) || r.Header.Get("Sec-WebSocket-Version") != "13" {
		w.Header().Set("Upgrade", "websocket")
		w.Header().Set("Sec-WebSocket-Version", "13")
		tally{Reason: "the endpoint speaks WebSocket"}.write(w, http.StatusUpgradeRequired)
		return nil
	}
	in := &request{server: s, from: r, writer: http.NewResponseController(w)}
	for _, source := range sources {
		if d := in.denied(source); d != nil {
			tally{}.deny(w, d)
			return nil
		}
		if source.turnsAway() {
			tally{}.unavailable(w, max(time.Duration(source.quiesce.RetryAfter), time.Second), source.rejected())
			return nil
		}
	}
	first := sources[0]
	listener.open.Add(1) // while net/http still waits for the request
	// A browser adds its credentials to the sockets of any page, so an endpoint that asks for some refuses other origins.
	opened, err := socket.Accept(w, r, first.senders == nil, socket.Limits{Message: s.options.MaximumRecord, Silence: s.options.BodyTimeout, Memory: s.bodies})
	if err != nil {
		listener.open.Done()
		return nil
	}
	return &stream{
		request: in, socket: opened, protocol: first.signaling, domain: first.domain, dropped: first.dropped, listener: listener, inlet: newInlet(socketRecords),
		confirms: slices.ContainsFunc(sources, func(s *Source) bool { return s.window != nil }),
	}
}

// run admits what the socket brings until it ends. What was read by then is still admitted, if the endpoint takes it.
func (c *stream) run() {
	defer c.listener.open.Done()
	c.server.connections.Add(1)
	defer c.server.connections.Add(-1)
	c.ctx, c.cancel = context.WithCancel(c.listener.aborted)
	defer c.cancel()
	c.lasting = c.ctx
	defer context.AfterFunc(c.listener.closing, func() { c.socket.End(socket.GoingAway, errShutdown) })()
	reading, ended := context.WithCancel(context.Background())
	var helpers sync.WaitGroup
	unread := 0
	helpers.Go(func() {
		defer ended()
		unread = c.receive()
	})
	helpers.Go(func() {
		if found := c.until(reading, func(e *entry) bool { return !c.serves(e) }); !c.serves(found) {
			c.socket.End(socket.GoingAway, errEndpointGone)
		}
	})
	lost := c.admitAll(reading)
	c.cancel()
	helpers.Wait()
	for message, more := c.inlet.waiting(); more; message, more = c.inlet.waiting() {
		c.server.bodies.Add(-int64(len(message)))
		lost++
	}
	if lost += unread; lost > 0 && !c.confirms {
		report.CountLost(c.server.options.Metrics, metric.LossStopped, lost)
		if c.dropped != nil {
			c.dropped(lost)
		}
		c.log(slog.LevelWarn, "messages of a WebSocket were received and never admitted", slog.Int("messages", lost))
	}
}

func (c *stream) log(level slog.Level, message string, detail slog.Attr) {
	c.server.options.Logger.LogAttrs(context.Background(), level, message, slog.String("domain", c.domain), slog.String("path", c.from.URL.EscapedPath()), detail)
}

// receive fills the inlet until the socket ends, and returns the number of messages that found no room.
func (c *stream) receive() (unread int) {
	err := c.socket.Receive(c.ctx, c.protocol, func() {}, func(message []byte) error {
		c.server.bodies.Add(int64(len(message)))
		err := c.inlet.put(c.ctx, message)
		if err != nil {
			c.server.bodies.Add(-int64(len(message)))
			unread++
		}
		return err
	})
	if errors.Is(err, failure.CodeSignalingFailed) || errors.Is(err, failure.CodePayloadTooLarge) {
		c.log(c.server.closures.level(), "intake closed a WebSocket", slog.Any("error", err))
	}
	return unread
}

// rarely lets one warning through in a minute. Anybody who can connect can cause them.
type rarely struct {
	mu   sync.Mutex
	last time.Time
}

func (r *rarely) level() slog.Level {
	r.mu.Lock()
	defer r.mu.Unlock()
	if time.Since(r.last) < time.Minute {
		return slog.LevelDebug
	}
	r.last = time.Now()
	return slog.LevelWarn
}

// admitAll returns when the reading has ended, or with the size of a group that could not be admitted.
func (c *stream) admitAll(reading context.Context) (lost int) {
	var group [][]byte
	for {
		until := reading
		if len(c.pending) > 0 {
			until = c.pending[0].Context
		}
		message, more := c.inlet.next(until)
		if !more && until == reading {
			return 0
		}
		size, before := 0, c.tally.Settled
		for group = group[:0]; more; message, more = c.inlet.waiting() {
			if group, size = append(group, message), size+len(message); len(group) == socketRecords || size >= c.server.options.Piece {
				break
			}
		}
		err := c.reckon(false)
		if err == nil && len(group) > 0 {
			err = c.admitGroup(connector.Payloads{Records: group})
		}
		if err != nil {
			err = cmp.Or(c.reckon(true), err)
		}
		c.server.bodies.Add(-int64(size))
		clear(group)
		if c.confirms && (len(c.pending) == 0 || c.tally.Settled > before) {
			c.confirm()
		}
		if err != nil {
			c.socket.End(closure(err))
			return len(group)
		}
	}
}

// closure returns what a sender learns of a failed admission.
func closure(err error) (socket.Status, error) {
	switch _, denied := errors.AsType[*denial](err); {
	case denied:
		return socket.Refused, err
	case errors.Is(err, errEndpointGone):
		return socket.GoingAway, err
	case errors.Is(err, errUnconfirmed), errors.Is(err, errRejected):
		return socket.TryAgain, err
	}
	return socket.TryAgain, errNotAdmitted
}

func (c *stream) admitGroup(group connector.Payloads) error {
	defer func() { c.end(); c.sources = c.sources[:0] }()
	if err := c.seat(); err != nil {
		return err
	}
	c.arrived, c.admitted, c.confirms = time.Now().UnixNano(), false, c.awaits()
	err := c.admit(group, len(group.Records))
	if !c.admitted && errors.Is(err, errRejected) {
		if err = fmt.Errorf("%w; retry after %s", err, c.retryAfter()); c.confirms {
			return err
		}
		c.socket.End(socket.TryAgain, err)
	} else if c.admitted || !errors.Is(err, errStopped) {
		return err
	}
	// Nobody will send these messages again, so they wait for the end of the hold or for the next source.
	c.end()
	c.sources, c.admitted = c.sources[:0], true
	if err := c.seat(); err != nil {
		return err
	}
	return c.admit(group, len(group.Records))
}

// seat takes a slot at every source of the endpoint, once all of them are open.
func (c *stream) seat() error {
	for {
		found := c.until(c.ctx, func(e *entry) bool {
			return !c.serves(e) || !e.missing && !slices.ContainsFunc(e.sources, func(s *Source) bool { return s.stopping.Err() != nil })
		})
		switch {
		case c.ctx.Err() != nil:
			return errStopped
		case !c.serves(found):
			return errEndpointGone
		case c.sit(found.sources):
			return nil
		}
		c.end()
		c.sources = c.sources[:0]
	}
}

// serves reports whether an entry still is the endpoint of the socket.
func (c *stream) serves(e *entry) bool {
	return e != nil && e.idle == nil && (len(e.sources) == 0 || e.sources[0].sockets && e.sources[0].domain == c.domain)
}

// until returns the entry of the socket when it meets a condition, or when the context ends.
func (c *stream) until(ctx context.Context, met func(*entry) bool) *entry {
	for t := c.server.table; ; {
		t.change.Lock()
		found, changed := t.find(c.from.Host, c.from.URL.EscapedPath(), c.from.TLS != nil), t.changed
		t.change.Unlock()
		if met(found) {
			return found
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return found
		}
	}
}

// confirm sends the tally of all messages so far. It names each refused one once.
func (c *stream) confirm() {
	if c.tally.Errors == nil {
		c.tally.Errors = []recordError{}
	}
	text, _ := json.Marshal(c.tally) // it holds only numbers and texts
	c.tally.Errors = c.tally.Errors[:0]
	_ = c.socket.Send(text, false) // the reading finds out that the socket has ended
}
