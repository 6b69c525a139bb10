package nodestate

import (
	"context"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"
)

// A whole write has its state in memory three more times: captured, encoded, and in a batch of the database.
// All states write whole when they start, so they take turns.
const (
	// turnBytes is what a write counts as until it is encoded, and at most.
	turnBytes  = 4 << 20
	wholeBytes = 4 * turnBytes
	// turnLease ends the turn of a write that waits for its task or for a replica. Those may wait for another write.
	turnLease = time.Second
)

// turn is the share of one whole write in wholeBytes.
type turn struct {
	of    *semaphore.Weighted
	held  atomic.Int64
	lease *time.Timer
}

// takeTurn waits for a turn. After the end of the context the turn holds nothing, so that a last write still goes on.
func takeTurn(ctx context.Context, of *semaphore.Weighted) *turn {
	t := &turn{of: of}
	if of.Acquire(ctx, turnBytes) == nil {
		t.held.Store(turnBytes)
	}
	t.lease = time.AfterFunc(turnLease, func() { t.keep(0) })
	return t
}

// keep gives back what is held beyond some bytes.
func (t *turn) keep(bytes int64) {
	for held := t.held.Load(); held > bytes; held = t.held.Load() {
		if t.held.CompareAndSwap(held, bytes) {
			t.of.Release(held - bytes)
		}
	}
}

func (t *turn) end() {
	t.lease.Stop()
	t.keep(0)
}
