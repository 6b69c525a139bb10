package relay

import (
	"context"
	"sync"

	"nervix/generated/message"
	"nervix/runtime/invariant"
)

// Gate admits publishers while it is open. Closing it waits for those inside to leave, so that
// nothing is in flight while consumers are exchanged. A sync.RWMutex would do the same, but its waits
// cannot end with a context.
//
// Invariant: every Leave follows an Enter, and the gate stays closed while Close waits. Otherwise Close
// could return with a publisher inside.
type Gate struct {
	mu     sync.Mutex
	inside int
	closed bool
	// changed is closed and replaced at every change that a waiter could wait for.
	changed chan struct{}
}

// Enter waits until the gate is open; the caller must Leave.
func (g *Gate) Enter(ctx context.Context) error {
	return g.await(ctx, func() bool { return !g.closed }, func() { g.inside++ })
}

// Leave ends a publication.
func (g *Gate) Leave() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.inside--
	invariant.Check(g.inside >= 0, "a publisher leaves a gate once")
	if g.inside == 0 && g.closed {
		g.signal()
	}
}

// Close keeps publishers out and waits until those inside have left. When the context ends first
// the gate stays closed; the caller opens it again.
func (g *Gate) Close(ctx context.Context) error {
	g.mu.Lock()
	g.closed = true
	g.mu.Unlock()
	return g.await(ctx, func() bool { return g.inside == 0 }, func() { invariant.Check(g.closed, "a gate stays closed while Close waits") })
}

// Open admits publishers again.
func (g *Gate) Open() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.closed = false
	g.signal()
}

func (g *Gate) await(ctx context.Context, ready func() bool, enter func()) error {
	for {
		g.mu.Lock()
		if ready() {
			enter()
			g.mu.Unlock()
			return nil
		}
		if g.changed == nil {
			g.changed = make(chan struct{})
		}
		changed := g.changed
		g.mu.Unlock()
		if !wait(ctx, message.OccupationGate, changed) {
			return ctx.Err()
		}
	}
}

func (g *Gate) signal() {
	if g.changed != nil {
		close(g.changed)
		g.changed = nil
	}
}
