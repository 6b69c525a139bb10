package client

import (
	"cmp"
	"context"
	"errors"
	"sync"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/runtime/columnar/arrowipc"
)

// HandleOptions are what a producer or consumer asks for. The zero value will do.
type HandleOptions struct {
	// Domain is that of the step; default the selected one.
	Domain string
	// Fields, if any, must be exactly those of the step.
	Fields []wire.HandleField
	// Batches and Bytes bound what is under way; default 8 batches and 8 MiB. The server may grant another amount.
	Batches, Bytes int

	// Log makes a producer number its rows from Offset on, so that state counts a repeated one once. An offset of a log
	// must always mean the same row. The producer ends any earlier one of that log.
	Log    string
	Offset uint64
	// OnRepeat is told why a producer with a log sends a failed batch again. It runs on a goroutine of the producer.
	OnRepeat func(cause error)
}

// handle is what producers and consumers share: a session with the owner of the step, which it opens again when it must.
type handle struct {
	client *Client
	// request returns the opening; the contract is nil for the first one.
	request func(contract []byte) wire.Action
	role    role
	schema  *arrow.Schema
	// stop ends the handle at once, and done is closed when its goroutine has ended.
	stop context.CancelFunc
	done chan struct{}

	// These belong to whoever opens. connection is nil before the first try; owner is where the last redirect has led.
	connection *connection
	owner      string

	mu sync.Mutex
	// terms are those of the latest opening, and over its connection. over is nil while the handle is not open.
	terms *wire.Opened
	over  *connection
	// ends receives the end that the server reports for an opening.
	ends chan *wire.HandleEnded
	// err is set when the handle has ended for good.
	err error
	// changed is closed and replaced whenever a waiter may get on.
	changed chan struct{}
}

// role is a Producer or a Consumer. The lock of the handle is held for its methods.
type role interface {
	// event takes an Opened, or what follows it.
	event(request uint64, report wire.Report)
	// detached tells that the opening is over. lost is nil if the server has said so, and else why the session ended.
	detached(lost error)
	// finished tells that no opening follows.
	finished(err error)
}

func (o HandleOptions) complete(c *Client) (HandleOptions, error) {
	o.Domain, o.Batches, o.Bytes = cmp.Or(o.Domain, c.Domain()), cmp.Or(max(o.Batches, 0), 8), cmp.Or(max(o.Bytes, 0), 8<<20)
	if o.Domain == "" {
		return o, &failure.NoSelectedDomain{}
	}
	return o, nil
}

// start opens the handle within the bounds of Retry, and keeps it open from then on.
func (h *handle) start(ctx context.Context, c *Client, r role, request func(contract []byte) wire.Action) (err error) {
	h.client, h.role, h.request = c, r, request
	h.done, h.changed, h.ends = make(chan struct{}), make(chan struct{}), make(chan *wire.HandleEnded, 1)
	defer func() {
		if err != nil && h.connection != nil {
			h.connection.shut()
		}
	}()
	for tries := (tries{client: c}); ; {
		if err = h.open(ctx, nil); err == nil {
			break
		}
		if !passing(err) || tries.last() {
			return err
		}
		if redirected := errors.Is(err, failure.ClassRedirect) && tries.made == 1; !redirected && tries.pause(ctx) != nil {
			return err
		}
	}
	empty, err := arrowipc.Decode(h.Terms().Arrow)
	if err != nil {
		return (&failure.MalformedFrame{Reason: "the schema of a handle"}).WithCause(err)
	}
	h.schema = empty.Schema()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.life.Err() != nil {
		return &failure.SessionClosed{}
	}
	life, stop := context.WithCancel(c.life)
	h.stop = stop
	c.handles.Go(func() { h.keep(life) })
	return nil
}

// open tries once.
func (h *handle) open(ctx context.Context, contract []byte) error {
	if err := h.connect(ctx); err != nil {
		return err
	}
	over := h.connection
	report, _, err := over.ask(ctx, over.inspections, h.request(contract))
	if err != nil {
		return err
	}
	refusal, refused := report.(*wire.Result)
	if !refused {
		return nil
	}
	if refusal.Redirect != nil && refusal.Redirect.Endpoint != "" {
		h.owner = refusal.Redirect.Endpoint
		over.shut()
	}
	return cmp.Or[error]((&Result{Result: *refusal}).Err(), &failure.UnexpectedFrame{Frame: "Result"})
}

// connect replaces a connection that has ended.
func (h *handle) connect(ctx context.Context) error {
	former := ""
	if h.connection != nil {
		select {
		case <-h.connection.done:
			h.connection.shut()
			former = h.connection.welcome.Session
		default:
			return nil
		}
	}
	c, config := h.client, h.client.config
	config.OnNotice = nil // the session of the commands gets them
	fresh, err := c.connectAny(ctx, &config, handleRelease, h.owner, former)
	if h.owner = ""; err != nil {
		return err
	}
	c.mu.Lock()
	c.learn(fresh.nodes...)
	c.mu.Unlock()
	fresh.mu.Lock()
	defer fresh.mu.Unlock()
	fresh.handle, h.connection = h, fresh
	return nil
}

// keep opens the handle again after each end that passes.
func (h *handle) keep(life context.Context) {
	defer close(h.done)
	defer h.stop()
	var err error
	for err == nil {
		if err = h.awaitEnd(life); err == nil {
			err = h.reopen(life)
		}
	}
	h.connection.shut()
	h.mu.Lock()
	defer h.mu.Unlock()
	h.detach(err)
	h.err = err
	h.role.finished(err)
	h.signal()
}

// awaitEnd returns when the opening is over: nil if another may follow.
func (h *handle) awaitEnd(life context.Context) error {
	var end *wire.HandleEnded
	select {
	case <-life.Done():
		return closedHandle()
	case end = <-h.ends:
	case <-h.connection.done:
		select {
		case end = <-h.ends:
		default:
			lost := h.connection.lost()
			h.mu.Lock()
			defer h.mu.Unlock()
			if h.detach(lost); passing(lost) {
				return nil
			}
			return lost
		}
	}
	switch ended := (&failure.HandleEnded{Reason: end.Reason.String()}); {
	case end.Reason == wire.HandleEndMoved, end.Reason == wire.HandleEndOwnerLost, end.Reason == wire.HandleEndDomainStopped:
		return nil
	case end.Failure != nil:
		return ended.WithCause(&RemoteError{Disposition: wire.DispositionFailed, Failure: *end.Failure})
	default:
		return ended
	}
}

func closedHandle() error { return &failure.HandleEnded{Reason: wire.HandleEndClosed.String()} }

// reopen goes on for as long as the handle lives: its callers bound their own waits.
func (h *handle) reopen(life context.Context) error {
	for attempt, contract := 0, h.Terms().Contract; ; attempt++ {
		err := h.open(life, contract)
		if life.Err() == nil && !passing(err) && !errors.Is(err, failure.CodeDomainNotRunning) {
			return err
		}
		if r, _ := h.client.retry(); r.pause(life, attempt) != nil {
			return closedHandle()
		}
	}
}

// arrive takes an event on the goroutine of the receiver, so in the order of the server.
func (h *handle) arrive(over *connection, request uint64, report wire.Report) {
	h.mu.Lock()
	defer h.mu.Unlock()
	defer h.signal()
	if opened, is := report.(*wire.Opened); is {
		h.terms, h.over = opened, over
	}
	if h.over != over {
		return // an answer to what was sent before the end
	}
	if end, is := report.(*wire.HandleEnded); is {
		h.detach(nil)
		select {
		case h.ends <- end:
		default: // only a server that opens what nobody asked for ends a handle twice
		}
		return
	}
	h.role.event(request, report)
}

func (h *handle) detach(lost error) {
	if h.over != nil {
		h.over = nil
		h.role.detached(lost)
		h.signal()
	}
}

func (h *handle) signal() {
	close(h.changed)
	h.changed = make(chan struct{})
}

// await waits until a condition holds, or the handle has ended for good. The lock is held before and after.
func (h *handle) await(ctx context.Context, condition func() bool) error {
	for h.err == nil && !condition() {
		changed := h.changed
		h.mu.Unlock()
		select {
		case <-changed:
			h.mu.Lock()
		case <-ctx.Done():
			h.mu.Lock()
			return ctx.Err()
		}
	}
	return h.err
}

// close ends the handle at the server, as far as the context allows, and then its session.
func (h *handle) close(ctx context.Context) {
	h.mu.Lock()
	over, number := h.over, h.terms.Handle
	h.mu.Unlock()
	if over != nil {
		ctx, cancel := context.WithTimeout(ctx, farewell)
		defer cancel()
		_, _, _ = over.ask(ctx, over.inspections, &wire.CloseHandle{Handle: number}) // the end of the session closes it too
	}
	h.stop()
	<-h.done
}

// Terms returns what the server said when the handle was last opened: its fields, its credit and the largest batch.
func (h *handle) Terms() wire.Opened {
	h.mu.Lock()
	defer h.mu.Unlock()
	return *h.terms
}

// Schema returns that of the batches.
func (h *handle) Schema() *arrow.Schema { return h.schema }

// Opened answers a request, and begins the events of a handle.
func (a *arrival) Opened(r *wire.Opened) {
	a.ofHandle("Opened", r)
	a.answer(r)
}

// HandleEnded ends them, and may answer a request.
func (a *arrival) HandleEnded(r *wire.HandleEnded) {
	a.answer(r)
	a.ofHandle("HandleEnded", r)
}

// Settled answers a request.
func (a *arrival) Settled(r *wire.Settled) { a.answer(r) }

// Outcome belongs to a producer.
func (a *arrival) Outcome(r *wire.Outcome) { a.ofHandle("Outcome", r) }

// Admission belongs to a producer.
func (a *arrival) Admission(r *wire.Admission) { a.ofHandle("Admission", r) }

// Output belongs to a consumer.
func (a *arrival) Output(r *wire.Output) { a.ofHandle("Output", r) }

func (a *arrival) ofHandle(name string, report wire.Report) {
	c := a.connection
	c.mu.Lock()
	h := c.handle
	c.mu.Unlock()
	if h == nil {
		a.err = &failure.UnexpectedFrame{Frame: name}
		return
	}
	h.arrive(c, a.request, report)
}

// number returns the id for a request whose answer goes to the handle.
func (c *connection) number() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.last++
	return c.last
}
