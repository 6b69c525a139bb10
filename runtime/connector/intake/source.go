package intake

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/net/socket"
	"nervix/runtime/store/content"
	"nervix/runtime/watermark"
)

// drainTimeout bounds how long admitted requests may block the stop of a source.
const drainTimeout = 5 * time.Second

// Source takes the records of one endpoint for one ingestor.
type Source struct {
	table     *Table
	domain    string
	dropped   func(records int)
	ingestor  string
	hosts     []string
	path      string
	secure    bool // requests arrive on the HTTPS listener
	vhost     string
	senders   *revision.Senders // nil when anybody may post
	secrets   content.Secrets
	quiesce   revision.Quiesce
	headers   bool // those of requests are read
	framing   connector.Framing
	sockets   bool // the endpoint speaks WebSocket
	signaling *socket.Protocol
	progress  *watermark.Source
	ready     chan struct{}
	slots     chan struct{} // bounds the requests at a time; a held domain must not starve others

	// window bounds the records in flight in ACK mode; nil in the other mode.
	window     *semaphore.Weighted
	windowSize int64
	timeout    time.Duration
	// attempts are those in flight, as the graph knows them.
	attempts *ack.Limit

	admission connector.Admission
	stopping  context.Context // ends when the source stops; waiting requests give up
	aborted   context.Context // ends when the drain took too long

	held     atomic.Pointer[connector.Held]
	keyless  atomic.Bool  // the secret of signatures could not be read the last time
	buffered atomic.Int64 // bytes that wait for the end of a hold

	mu     sync.Mutex
	closed bool
	active sync.WaitGroup
	// seats hold the active requests, and free the numbers, from 1, of the empty ones.
	seats []*request
	free  []int
}

// Name is the system under which the connector is registered.
const Name = driver.Endpoint

// System offers the table as the connector ENDPOINT.
func System(table *Table) connector.System {
	return connector.System{
		OpenSource: func(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
			if config.Endpoint == nil {
				return nil, &failure.Internal{Detail: "an endpoint source has no endpoint"}
			}
			s := &Source{
				table: table, domain: config.Domain, dropped: config.Dropped, ingestor: config.Ingestor, hosts: config.Endpoint.Hosts, path: config.Endpoint.Path,
				secure: config.Endpoint.Secure, vhost: config.Endpoint.Vhost, senders: config.Endpoint.Senders, framing: config.Framing, progress: config.Progress,
				sockets: config.Endpoint.Sockets, signaling: config.Signaling, secrets: config.Secrets, attempts: config.Limit,
				quiesce: config.Quiesce, headers: config.Headers, ready: make(chan struct{}), slots: make(chan struct{}, table.concurrent),
			}
			if config.Delivery.Mode == revision.AckModeParallel {
				size, _ := connector.GroupBounds(config.Delivery)
				s.window, s.windowSize, s.timeout = semaphore.NewWeighted(int64(size)), int64(size), time.Duration(config.Delivery.AckTimeout)
			}
			return s, nil
		},
	}
}

// Ready is closed once requests reach the source.
func (s *Source) Ready() <-chan struct{} { return s.ready }

// Run binds the source to the table until the context ends, then lets requests that it already
// took finish.
func (s *Source) Run(ctx context.Context, admission connector.Admission) error {
	aborted, abort := context.WithCancel(context.WithoutCancel(ctx))
	defer abort()
	s.admission, s.stopping, s.aborted = admission, ctx, aborted
	defer s.watch()()
	admission.Unready(nil, 0)
	if s.senders != nil && s.senders.Signature != nil {
		_, _ = s.key() // it tells the failure
	}
	s.table.bind(s)
	close(s.ready)
	<-ctx.Done()
	s.table.withdraw(s)
	s.mu.Lock()
	s.closed = true
	s.mu.Unlock()
	timer := time.AfterFunc(drainTimeout, func() {
		abort()
		s.abortRequests()
	})
	defer timer.Stop()
	s.active.Wait()
	return nil
}

// enter takes a slot for a request, which waits while the source handles as many as it may. It reports
// false when the source stopped in the meantime or the client went away.
func (s *Source) enter(ctx context.Context) bool {
	if len(s.slots) == cap(s.slots) {
		s.attempts.Hurry()
	}
	select {
	case s.slots <- struct{}{}:
		s.progress.Begin()
		return true
	case <-s.stopping.Done():
		return false
	case <-ctx.Done():
		return false
	}
}

// join makes the stop of the source wait for a request, and returns its seat; 0 when the source has stopped.
func (s *Source) join(r *request) (seat int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return 0
	}
	s.active.Add(1)
	if last := len(s.free) - 1; last >= 0 {
		seat, s.free = s.free[last], s.free[:last]
		s.seats[seat-1] = r
		return seat
	}
	s.seats = append(s.seats, r)
	return len(s.seats)
}

// part ends a join.
func (s *Source) part(seat int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.seats[seat-1], s.free = nil, append(s.free, seat)
	s.active.Done()
}

// abortRequests cuts the active requests short. A context.AfterFunc for each cost 1 % of the time of 100 lines.
func (s *Source) abortRequests() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range s.seats {
		if r != nil {
			r.abort()
		}
	}
}

func (s *Source) leave() {
	s.progress.End()
	<-s.slots
}

// errRejected tells that a hold with REJECT turned the records away.
var errRejected = errors.New("the endpoint is held")

// errStopped tells that the source stopped before the records were admitted.
var errStopped = errors.New("an ingestor of the endpoint is not running")

// errDomainStopped tells that the endpoint belongs to a domain that does not run.
var errDomainStopped = errors.New("the domain is stopped")

// errDomainNotUp tells that the endpoint belongs to a domain that is started, and is being installed or could not be.
var errDomainNotUp = errors.New("the domain is not up; DESCRIBE DOMAIN tells why")

func (s *Source) buffers() bool { return s.quiesce.Mode == revision.QuiesceModeBuffer }

// turnsAway reports whether the source is known to refuse requests at present.
func (s *Source) turnsAway() bool {
	held := s.held.Load()
	return !held.Over() && s.rejects(held)
}

// rejected counts a request that the latest hold has turned away.
func (s *Source) rejected() error {
	s.held.Load().Rejected.Add(1)
	return errRejected
}

func (s *Source) rejects(held *connector.Held) bool {
	return s.quiesce.Mode == revision.QuiesceModeReject && !held.Lossless
}

// await waits for the end of a hold, of the request or of the source.
func (s *Source) await(ctx context.Context, held *connector.Held) error {
	select {
	case <-held.Released:
		return nil
	case <-s.stopping.Done():
		return errStopped
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
