package interconnect

import (
	"context"
	"errors"
	"sync"
	"time"

	"nervix/generated/operation"
	"nervix/runtime/clock"
)

var errLost = errors.New("the connection ended")

// pool is the connections of one class to one target.
type pool struct {
	target  *target
	class   operation.Class
	started sync.Once

	mu      sync.Mutex
	slots   []*link // nil while a slot has no connection that grants leases
	turn    int
	changed signal
	failure error // of the last attempt, until one succeeds
}

// start gives each slot its goroutine, once.
func (p *pool) start() {
	p.started.Do(func() {
		for slot := range p.slots {
			p.target.hub.spawn(func() { p.keep(slot) })
		}
	})
}

// keep connects a slot again and again, until the target departs or the hub closes.
func (p *pool) keep(slot int) {
	t, h := p.target, p.target.hub
	ctx, cancel := context.WithCancel(t.joined.ctx)
	defer cancel()
	defer context.AfterFunc(h.life, cancel)()
	for backoff := operation.FirstBackoff; ctx.Err() == nil; {
		l, err := h.connect(ctx, t.Node, Seed{Endpoint: t.Endpoint}, p.class)
		if err == nil {
			backoff, err = operation.FirstBackoff, p.offer(ctx, slot, l)
		}
		if err == nil || ctx.Err() != nil {
			continue
		}
		p.publish(slot, nil, err)
		h.countFailure(err)
		h.config.Logger.Debug("interconnect pool connection failed",
			"node", t.Node, "endpoint", t.Endpoint, "class", operation.Classes[p.class].Name, "slot", slot, "error", err)
		clock.Sleep(ctx, backoff)
		backoff = min(2*backoff, operation.LastBackoff)
	}
}

// offer keeps a link in a slot until it retires, or until it is lost, for which it returns errLost.
func (p *pool) offer(ctx context.Context, slot int, l *link) (err error) {
	p.publish(slot, l, nil)
	select {
	case <-l.lost:
		err = errLost
	case <-l.draining:
	case <-l.generation.replaced:
	case <-ctx.Done():
	}
	l.retire()
	p.publish(slot, nil, nil)
	p.target.hub.tasks.Go(func() { p.drain(l) })
	return err
}

func (p *pool) publish(slot int, l *link, failure error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.slots[slot], p.failure = l, failure
	p.changed.raise()
}

func (p *pool) lastFailure() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.failure
}

// drain closes a link that has left its slot, once its leases have returned.
func (p *pool) drain(l *link) {
	defer l.close()
	deadline := time.After(operation.DrainDeadline)
	for {
		p.mu.Lock()
		idle, changed := l.leased == leases{}, p.changed.next()
		p.mu.Unlock()
		if idle {
			return
		}
		select {
		case <-changed:
			continue
		case <-l.lost:
		case <-deadline:
		case <-p.target.joined.ctx.Done():
		}
		return
	}
}

// leases count the streams in use by quota.
type leases [len(operation.Quotas)]int

// lease returns a link with one stream of a quota taken. The streams of a draining link still count
// against the target, so that a rotation gives a stalled peer no more of them.
func (p *pool) lease(ctx context.Context, quota operation.Quota) (*link, error) {
	p.start()
	t := p.target
	t.waiting[quota].Add(1)
	defer t.waiting[quota].Add(-1)
	if err := t.streams[quota].take(ctx); err != nil {
		return nil, err
	}
	for {
		l, changed := p.pick(quota)
		if l != nil {
			return l, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			t.streams[quota].give()
			return nil, context.Cause(ctx)
		}
	}
}

// pick returns the next link in turn that had a free stream, or a channel that tells when to try again.
func (p *pool) pick(quota operation.Quota) (*link, <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for range p.slots {
		p.turn = (p.turn + 1) % len(p.slots)
		l := p.slots[p.turn]
		if l != nil && l.grants() && l.leased[quota] < operation.Quotas[quota].Streams {
			l.leased[quota]++
			return l, nil
		}
	}
	return nil, p.changed.next()
}

func (p *pool) release(l *link, quota operation.Quota) {
	p.mu.Lock()
	l.leased[quota]--
	p.changed.raise()
	p.mu.Unlock()
	p.target.streams[quota].give()
}
