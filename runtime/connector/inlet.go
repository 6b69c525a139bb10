package connector

import (
	"context"
	"sync/atomic"

	"golang.org/x/sync/semaphore"
)

// inletBytes bounds the payloads that wait in an Inlet. A larger one waits alone.
const inletBytes = 1 << 20

// Inlet passes payloads from the goroutine that reads a connection to the one that admits them, so that what
// arrives during one admission makes the next group. A full inlet stops the reading.
type Inlet struct {
	queue chan []byte
	room  *semaphore.Weighted
	bytes atomic.Int64
}

// NewInlet returns an inlet for a number of payloads.
func NewInlet(payloads int) *Inlet {
	return &Inlet{queue: make(chan []byte, payloads), room: semaphore.NewWeighted(inletBytes)}
}

// Put takes over a payload. It fails when the context ends first.
func (i *Inlet) Put(ctx context.Context, payload []byte) error {
	if err := i.room.Acquire(ctx, min(int64(len(payload)), inletBytes)); err != nil {
		return err
	}
	i.bytes.Add(int64(len(payload)))
	select {
	case i.queue <- payload:
		return nil
	case <-ctx.Done():
		i.release(payload)
		return ctx.Err()
	}
}

// Next waits for a payload. It is false when the context has ended and none waits.
func (i *Inlet) Next(ctx context.Context) ([]byte, bool) {
	select {
	case payload := <-i.queue:
		i.release(payload)
		return payload, true
	case <-ctx.Done():
		return i.Waiting()
	}
}

// Waiting is Next without the wait.
func (i *Inlet) Waiting() ([]byte, bool) {
	select {
	case payload := <-i.queue:
		i.release(payload)
		return payload, true
	default:
		return nil, false
	}
}

// Bytes is the size of the payloads that wait.
func (i *Inlet) Bytes() int64 { return i.bytes.Load() }

func (i *Inlet) release(payload []byte) {
	i.bytes.Add(-int64(len(payload)))
	i.room.Release(min(int64(len(payload)), inletBytes))
}
