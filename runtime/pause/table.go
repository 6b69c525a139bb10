package pause

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"nervix/generated/failure"
)

// remembered bounds the ended pauses that a table keeps.
const remembered = 1024

// Drain pauses a scope and returns once its work has left. After an error nothing is paused.
type Drain func(context.Context, Barrier, Scope) (resume func(), err error)

// Table holds the pauses of one participant. It is safe for concurrent use.
type Table struct {
	drain   Drain
	running sync.WaitGroup

	mu     sync.Mutex
	closed bool
	known  map[Identity]*operation
	latest map[string]*operation // by domain, until it is released or has failed
	ended  []Identity            // oldest first
	// forgotten is the latest identity of each node that left known. No earlier one may begin.
	forgotten map[string]Identity
}

// operation is one pause. One that was released before it was engaged has only a status.
type operation struct {
	scope   Scope
	began   time.Time
	status  Status
	err     error // why it failed
	cancel  context.CancelFunc
	decided chan struct{} // closed when the state has left Draining
	resumed chan struct{} // closed when nothing is paused any more
}

// NewTable returns an empty table.
func NewTable(drain Drain) *Table {
	return &Table{drain: drain, known: map[Identity]*operation{}, latest: map[string]*operation{}, forgotten: map[string]Identity{}}
}

// Engage begins or joins a pause and returns once it is drained. The context bounds only the wait.
// The barrier and the lease are those of the first call.
func (t *Table) Engage(ctx context.Context, barrier Barrier, id Identity, scope Scope, lease time.Duration) error {
	op, err := t.admit(ctx, barrier, id, scope.canonical(), lease)
	if err != nil {
		return err
	}
	if err := await(ctx, op.decided); err != nil {
		return err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if op.status.State > Failed {
		return &failure.PauseEnded{Pause: id.String()}
	}
	return op.err
}

func (t *Table) admit(ctx context.Context, barrier Barrier, id Identity, scope Scope, lease time.Duration) (*operation, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	op := t.known[id]
	if op != nil && op.cancel != nil {
		if !op.scope.equal(scope) {
			return nil, &failure.PauseScopeMismatch{Pause: id.String()}
		}
		return op, nil
	}
	if floor, has := t.forgotten[id.Node]; op != nil || t.closed || has && !id.after(floor) {
		return nil, &failure.PauseEnded{Pause: id.String()}
	}
	if other := t.latest[scope.Domain]; other != nil && other.status.State != Expired {
		return nil, &failure.PauseBusy{Domain: scope.Domain}
	}
	leased, cancel := context.WithTimeout(context.WithoutCancel(ctx), lease)
	op = &operation{scope: scope, began: time.Now(), status: Status{State: Draining}, cancel: cancel, decided: make(chan struct{}), resumed: make(chan struct{})}
	t.known[id], t.latest[scope.Domain] = op, op
	t.running.Go(func() { t.run(leased, barrier, id, op) })
	return op, nil
}

// Draining returns how long the pause of a domain has been waiting for its work to leave; 0 if none does.
func (t *Table) Draining(domain string) time.Duration {
	t.mu.Lock()
	defer t.mu.Unlock()
	if op := t.latest[domain]; op != nil && op.status.State == Draining {
		return time.Since(op.began)
	}
	return 0
}

// run owns a pause from its drain to its end.
func (t *Table) run(leased context.Context, barrier Barrier, id Identity, op *operation) {
	defer op.cancel()
	defer close(op.resumed)
	resume, err := t.drain(leased, barrier, op.scope)
	if err != nil {
		t.end(leased, id, op, err)
		close(op.decided)
		return
	}
	t.mu.Lock()
	op.status.State = Drained
	t.mu.Unlock()
	close(op.decided)
	<-leased.Done()
	resume()
	t.end(leased, id, op, nil)
}

func (t *Table) end(leased context.Context, id Identity, op *operation, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.remember(id)
	switch {
	case errors.Is(err, failure.ClassTimeout) && !errors.Is(leased.Err(), context.Canceled):
		op.status.State, op.err = Failed, err // The drain says what was left when the time ran out.
	case errors.Is(leased.Err(), context.DeadlineExceeded):
		op.status.State = Expired
		return // it stays the latest: its change may still be installed
	case leased.Err() != nil:
		op.status.State = Released
	default:
		op.status.State, op.err = Failed, err
	}
	delete(t.latest, op.scope.Domain)
}

// remember lists an identity as ended, and forgets the oldest one beyond the bound.
func (t *Table) remember(id Identity) {
	t.ended = append(t.ended, id)
	if len(t.ended) <= remembered {
		return
	}
	oldest := t.ended[0]
	t.ended = t.ended[1:]
	delete(t.known, oldest)
	if !t.forgotten[oldest.Node].after(oldest) {
		t.forgotten[oldest.Node] = oldest
	}
}

// Status returns what is known of a pause.
func (t *Table) Status(id Identity) Status {
	t.mu.Lock()
	defer t.mu.Unlock()
	if op := t.known[id]; op != nil {
		return Status{State: op.status.State, Handovers: slices.Clone(op.status.Handovers)}
	}
	return Status{}
}

// Release ends a pause and returns once the graph has resumed. The context bounds only the wait.
// It may be repeated, and it may overtake the engagement.
func (t *Table) Release(ctx context.Context, id Identity) error {
	t.mu.Lock()
	op := t.known[id]
	if op == nil {
		t.known[id] = &operation{status: Status{State: Released}}
		t.remember(id)
	} else if op.status.State == Expired && t.latest[op.scope.Domain] == op {
		delete(t.latest, op.scope.Domain)
	}
	t.mu.Unlock()
	if op == nil || op.cancel == nil {
		return nil
	}
	op.cancel()
	return await(ctx, op.resumed)
}

// Depose releases the pauses of the coordinators before a run. None of those releases anything any more.
func (t *Table) Depose(ctx context.Context, run uint64) error {
	t.mu.Lock()
	var former []Identity
	for id, op := range t.known {
		if id.Run < run && op.cancel != nil && t.latest[op.scope.Domain] == op {
			former = append(former, id)
		}
	}
	t.mu.Unlock()
	for _, id := range former {
		if err := t.Release(ctx, id); err != nil {
			return err
		}
	}
	return nil
}

// Record adds a handover to the status of the pause that forced its emitter, also after the lease.
func (t *Table) Record(domain string, h Handover) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if op := t.latest[domain]; op != nil && slices.Contains(op.scope.Forced, h.Emitter) {
		op.status.Handovers = append(op.status.Handovers, h)
	}
}

// Close releases every pause, waits for that, and refuses new ones.
func (t *Table) Close() {
	t.mu.Lock()
	t.closed = true
	for _, op := range t.latest {
		op.cancel()
	}
	t.mu.Unlock()
	t.running.Wait()
}

func await(ctx context.Context, done <-chan struct{}) error {
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
