package intake

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
)

// errNotAdmitted stands for a failure of an ingestor that only the log explains.
var errNotAdmitted = errors.New("the ingestor cannot take records at present")

// errHungUp tells why a request did not wait. A sender that has gone cannot be told from one that has closed its side.
var errHungUp = errors.New("the records had to wait, and the sender had closed its side of the connection")

// request is one accepted POST on its way to the sources of its entry.
type request struct {
	server    *Server
	ctx       context.Context // also ends when the sender closes its side, after which it may still read the answer
	lasting   context.Context // ends only when nobody can get the answer, or by an abort
	body      io.Reader
	writer    *http.ResponseController
	cancel    context.CancelFunc
	ending    sync.Mutex // keeps an abort from the connection once the request has ended
	concluded bool
	sources   []slot
	length    int64 // announced by the client; -1 when unknown
	arrived   int64
	charged   int64 // memory of the body that is accounted
	admitted  bool  // a part of the body was admitted to at least one source
	from      *http.Request
	token     string               // taken from the headers when an endpoint asks for one
	proofs    []*proof             // of the signatures that endpoints ask for
	headers   [][]connector.Header // those of the request as the only list; nil until a source reads them

	*buffer
	total, limit int64 // the bytes that were read, and their bound
	ended        bool  // the whole body was read

	// piece is the part of the body that is being admitted. It has at most count records.
	piece   connector.Piece
	count   int
	flights []flight
	// pending are earlier pieces that are not in the tally yet, because their records wait for a commit.
	pending []landing

	deadline    time.Time // of reads
	pace        *pace     // nil while the request is young
	tally       tally
	unconfirmed bool // an ingestor without ACK mode took records
}

// ServeHTTP routes and answers one request.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if opened := s.answer(w, r); opened != nil {
		opened.run()
	}
}

// answer returns the stream of a request that has become a WebSocket. Only its upgrade is measured as a request.
func (s *Server) answer(w http.ResponseWriter, r *http.Request) *stream {
	measured := s.begin(w)
	defer s.end(measured)
	if r.ProtoMajor != 1 {
		measured.ResponseWriter = multiplexed{w, s.options.BodyTimeout}
	}
	opened := s.route(measured, r)
	if measured.status >= http.StatusBadRequest {
		skipRest(w, r)
	}
	return opened
}

var errStarting = errors.New("domains are still coming up")

func (s *Server) route(w http.ResponseWriter, r *http.Request) *stream {
	starting := s.Starting.Load()
	found := s.table.await(r.Context(), r.Host, r.URL.EscapedPath(), r.TLS != nil)
	switch {
	case found == nil && (starting || s.Starting.Load()):
		tally{}.unavailable(w, time.Second, errStarting)
	case found == nil:
		tally{}.notFound(w, s.table, r)
	case !found.missing && found.sources[0].sockets:
		return s.upgrade(w, r, found.sources)
	case r.Method != http.MethodPost && !(found.missing && asksForSocket(r)):
		w.Header().Set("Allow", http.MethodPost)
		tally{Reason: "the method must be POST"}.write(w, http.StatusMethodNotAllowed)
	case found.missing:
		tally{}.unavailable(w, time.Second, found.reason())
	default:
		s.post(w, r, found.sources)
	}
	return nil
}

// connectionKey finds the connection of a request.
type connectionKey struct{}

// connection has the context of which net/http derives those that it ends with the last byte of the sender.
type connection struct {
	ctx    context.Context
	cancel context.CancelFunc
}

// cancellable returns the context of a connection. Its parent never ends, so it needs no release.
func cancellable(ctx context.Context, _ net.Conn) context.Context {
	ctx, cancel := context.WithCancel(ctx)
	return context.WithValue(ctx, connectionKey{}, connection{ctx, cancel})
}

func (s *Server) post(w http.ResponseWriter, r *http.Request, candidates []*Source) {
	// A request of HTTP/1 is aborted with its connection. A context of its own costs 2 % of the time of 100 lines.
	ctx := r.Context()
	whole, shared := ctx.Value(connectionKey{}).(connection)
	if !shared || r.ProtoMajor != 1 {
		ctx, whole.cancel = context.WithCancel(ctx)
		whole.ctx = ctx
		defer whole.cancel()
	}
	in := &request{
		server: s, ctx: ctx, lasting: whole.ctx, cancel: whole.cancel, body: r.Body, from: r, writer: http.NewResponseController(w),
		length: r.ContentLength, arrived: time.Now().UnixNano(), sources: make([]slot, 0, len(candidates)),
	}
	defer in.end()
	for _, source := range candidates {
		if d := in.denied(source); d != nil {
			tally{}.deny(w, d)
			return
		}
	}
	if codings := r.Header["Content-Encoding"]; codings != nil && !in.unpack(codings) {
		w.Header().Set("Accept-Encoding", acceptedCodings)
		tally{Reason: "the Content-Encoding must be one of: " + acceptedCodings}.write(w, http.StatusUnsupportedMediaType)
		return
	}
	if !in.sit(candidates) {
		in.answer(w, cmp.Or(in.ctx.Err(), errStopped))
		return
	}
	for _, source := range in.sources {
		if source.turnsAway() {
			in.answer(w, source.rejected())
			return
		}
	}
	err := in.take(isLines(r.Header.Get("Content-Type")))
	in.answer(w, cmp.Or(in.reckon(true), err))
}

// headers returns the headers of a request with lower-case names.
func headers(r *http.Request) []connector.Header {
	list := header.Text(make([]connector.Header, 0, len(r.Header)+1), "host", r.Host)
	for _, name := range slices.Sorted(maps.Keys(r.Header)) {
		lower := strings.ToLower(name)
		for _, value := range r.Header[name] {
			list = header.Text(list, lower, value)
		}
	}
	return list
}

// offer passes a part of the body to one source, with the headers that it reads. mayReject allows a
// hold to turn it away.
func (r *request) offer(i int, payloads connector.Payloads, mayReject bool) error {
	if d := r.denied(r.sources[i].Source); d != nil {
		return d
	}
	if r.sources[i].headers {
		if r.headers == nil {
			r.headers = [][]connector.Header{headers(r.from)}
		}
		payloads.Headers = r.headers
	}
	return r.bring(i, payloads, mayReject)
}

// admit passes a piece of the body to every source and counts its records. count is their weight in the
// window of ACK mode.
func (r *request) admit(payloads connector.Payloads, count int) error {
	payloads.Arrived, payloads.Piece = r.arrived, &r.piece
	r.count, r.piece.Refused, r.piece.Gone, r.flights = count, nil, r.lasting.Done(), nil
	err := r.offerAll(payloads)
	if len(r.flights) > 0 {
		r.standAside() // sources may stop meanwhile: their rows are flushed only after that
	}
	if err == nil && (len(r.pending) > 0 || slices.ContainsFunc(r.flights, func(f flight) bool { return f.hurry != nil })) {
		r.postpone()
		return r.reckon(false)
	}
	if land(r.lasting, r.flights); err != nil {
		return err
	}
	return r.tallyUp(&r.piece, r.flights)
}

func (r *request) offerAll(payloads connector.Payloads) error {
	for i, moved := 0, false; i < len(r.sources); {
		// What was kept stays kept: the pause goes on as the mode of its beginning says.
		if err := r.offer(i, payloads, !r.admitted && !moved); err == nil {
			r.admitted = true
			i++
		} else if moved = r.move(i, err); !moved {
			return err
		}
	}
	return nil
}
