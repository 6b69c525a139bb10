package ack

import (
	"context"
	"sync"
	"sync/atomic"
)

// Tracker knows the roots that are not settled, so that drains can wait for them, report what is
// outstanding, and keep attempts alive while the process still holds their rows.
type Tracker struct {
	// Settled is called for every root that ends, with how many of its records succeeded and failed. It
	// must be quick. It may be nil; it is set before the first root.
	Settled func(succeeded, failed int)

	failures atomic.Uint64
	// forwarded tells that another node has sent rows.
	forwarded atomic.Bool

	mu   sync.Mutex
	open map[*Root]struct{}
	idle chan struct{} // closed when nothing is open any more; nil while nobody waits
	busy chan struct{} // closed when a root opens; nil while nobody waits
}

// Outstanding is the number of roots with open records.
func (t *Tracker) Outstanding() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.open)
}

// Failures counts the awaited attempts that ended with a failure. No share becomes abandoned while it stands still.
func (t *Tracker) Failures() uint64 { return t.failures.Load() }

// HasForwarded reports whether any root was made by Forwarded. Every share is InForce until then.
func (t *Tracker) HasForwarded() bool { return t.forwarded.Load() }

// Alive reports progress for every open root, unless a holder of its shares has fallen silent.
func (t *Tracker) Alive() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for root := range t.open {
		if root.muted.Load() == 0 {
			root.Alive()
		}
	}
}

// Hurry hurries every open root.
func (t *Tracker) Hurry() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for root := range t.open {
		root.Hurry()
	}
}

// Abandon fails every open record, such as those retained by state when a domain stops.
func (t *Tracker) Abandon(err error) {
	t.mu.Lock()
	roots := make([]*Root, 0, len(t.open))
	for root := range t.open {
		roots = append(roots, root)
	}
	t.mu.Unlock()
	for _, root := range roots {
		root.Abandon(err)
	}
}

func (t *Tracker) add(root *Root) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.open == nil {
		t.open = map[*Root]struct{}{}
	}
	t.open[root] = struct{}{}
	if t.busy != nil {
		close(t.busy)
		t.busy = nil
	}
}

// AwaitWork waits until a root is open, or Failures has passed a count. It returns false when the context ends first.
func (t *Tracker) AwaitWork(ctx context.Context, failures uint64) bool {
	t.mu.Lock()
	if len(t.open) > 0 || t.Failures() != failures {
		t.mu.Unlock()
		return true
	}
	if t.busy == nil {
		t.busy = make(chan struct{})
	}
	busy := t.busy
	t.mu.Unlock()
	select {
	case <-busy:
		return true
	case <-ctx.Done():
		return false
	}
}

func (t *Tracker) remove(root *Root) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.open, root)
	if t.Settled != nil && root.forwarded == nil {
		t.Settled(len(root.records)-root.Failures(), root.Failures())
	}
	if len(t.open) == 0 && t.idle != nil {
		close(t.idle)
		t.idle = nil
	}
}

// Wait returns when nothing is outstanding or the context ends.
func (t *Tracker) Wait(ctx context.Context) error {
	for {
		t.mu.Lock()
		if len(t.open) == 0 {
			t.mu.Unlock()
			return nil
		}
		if t.idle == nil {
			t.idle = make(chan struct{})
		}
		idle := t.idle
		t.mu.Unlock()
		select {
		case <-idle:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
