package interconnect

import (
	"context"
	"crypto/tls"
	"sync"
	"sync/atomic"

	"nervix/generated/operation"
)

// semaphore serves its waiters in order.
type semaphore chan struct{}

func (p semaphore) try() bool {
	select {
	case p <- struct{}{}:
		return true
	default:
		return false
	}
}

func (p semaphore) take(ctx context.Context) error {
	select {
	case p <- struct{}{}:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (p semaphore) give() { <-p }

func (p semaphore) halfFree() bool { return len(p) <= cap(p)/2 }

// signal wakes all who wait for a change. The mutex of its owner guards it, so that no change falls
// between a check and the wait.
type signal struct{ c chan struct{} }

func (s *signal) next() <-chan struct{} {
	if s.c == nil {
		s.c = make(chan struct{})
	}
	return s.c
}

func (s *signal) raise() {
	if s.c != nil {
		close(s.c)
		s.c = nil
	}
}

// direction is the capacity for incoming or for outgoing work. The two share nothing: nodes that spent
// all their handshakes on dialling each other could accept none.
type direction struct {
	sockets, handshakes    semaphore
	admitted               [len(operation.Quotas)]semaphore
	refused, resets, bytes [len(operation.Quotas)]atomic.Int64
	connections            [len(operation.Classes)]atomic.Int64
}

func (d *direction) init() {
	slots := 0
	for _, class := range operation.Classes {
		slots += class.Connections
	}
	d.sockets, d.handshakes = make(semaphore, operation.MaxPeers*slots), make(semaphore, operation.MaxHandshakes/2)
	for i, quota := range operation.Quotas {
		d.admitted[i] = make(semaphore, quota.Admitted)
	}
}

func (d *direction) handshake(ctx context.Context, conn *tls.Conn) error {
	if err := d.handshakes.take(ctx); err != nil {
		return err
	}
	defer d.handshakes.give()
	return conn.HandshakeContext(ctx)
}

// workerPool bounds the jobs that encode and decode. A job runs on the goroutine of its exchange.
type workerPool struct{ running, present semaphore }

// work runs a job in the worker pool of the exchange, or refuses it at once when the queue is full.
func (x *exchange) work(job func() error) error {
	id := operation.Classes[x.op.Quota.Class()].Crew
	workers := x.hub.workerPools[id]
	if !workers.present.try() {
		return x.hub.full(operation.Crews[id].Name + " workers")
	}
	defer workers.present.give()
	if err := workers.running.take(x.ctx); err != nil {
		return x.explain(err)
	}
	defer workers.running.give()
	return job()
}

// budget counts bytes. A small charge may pass a large one that waits, because it can be the answer
// that frees the room.
type budget struct {
	mu    sync.Mutex
	used  int
	freed signal
}

// try charges n bytes and returns nil, or returns a channel that tells when to try again.
func (b *budget) try(n, ceiling int) <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.used+n > ceiling {
		return b.freed.next()
	}
	b.used += n
	return nil
}

// charge is memory taken from a budget. The zero value holds none.
type charge struct {
	budget *budget
	bytes  int
}

// shrink gives back all but n bytes.
func (c *charge) shrink(n int) {
	if c.bytes <= n {
		return
	}
	c.budget.mu.Lock()
	defer c.budget.mu.Unlock()
	c.budget.used -= c.bytes - n
	c.bytes = n
	c.budget.freed.raise()
}

func (c *charge) release() { c.shrink(0) }

// terms say how memory is asked for.
type terms struct {
	// urgent may use the reserve of the budget. It is for what is sent and for single answers, which
	// end work, where requests and frames begin it.
	urgent bool
	// patient waits for room instead of being refused.
	patient bool
	// spare is for what may never be used, and leaves half of the budget to the others.
	spare bool
}

// reserve returns a charge of n bytes on the budget of the exchange.
func (x *exchange) reserve(n int, how terms) (charge, error) {
	id := operation.Quotas[x.op.Quota].Budget
	b, ceiling := &x.hub.budgets[id], operation.Budgets[id].Bytes
	if !how.urgent {
		ceiling -= operation.Budgets[id].Reserve
	}
	if how.spare {
		ceiling /= 2
	}
	for {
		freed := b.try(n, ceiling)
		if freed == nil {
			return charge{b, n}, nil
		}
		if !how.patient {
			return charge{}, x.hub.full(operation.Budgets[id].Name + " memory")
		}
		select {
		case <-freed:
		case <-x.ctx.Done():
			return charge{}, x.explain(nil)
		}
	}
}
