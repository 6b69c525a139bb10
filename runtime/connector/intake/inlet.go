package intake

import (
	"context"

	"golang.org/x/sync/semaphore"
)

// inletBytes bounds the payloads that wait in an inlet. A larger one waits alone.
const inletBytes = 1 << 20

// inlet passes payloads from the goroutine that reads a connection to the one that admits them, so that what
// arrives during one admission makes the next group. A full inlet stops the reading.
type inlet struct {
	queue chan []byte
	room  *semaphore.Weighted
}

// newInlet returns an inlet for a number of payloads.
func newInlet(payloads int) *inlet {
	return &inlet{queue: make(chan []byte, payloads), room: semaphore.NewWeighted(inletBytes)}
}

// put takes over a payload. It fails when the context ends first.
func (i *inlet) put(ctx context.Context, payload []byte) error {
	if err := i.room.Acquire(ctx, min(int64(len(payload)), inletBytes)); err != nil {
		return err
	}
	select {
	case i.queue <- payload:
		return nil
	case <-ctx.Done():
		i.release(payload)
		return ctx.Err()
	}
}

// next waits for a payload. It is false when the context has ended and none waits.
func (i *inlet) next(ctx context.Context) ([]byte, bool) {
	select {
	case payload := <-i.queue:
		i.release(payload)
		return payload, true
	case <-ctx.Done():
		return i.waiting()
	}
}

// waiting is next without the wait.
func (i *inlet) waiting() ([]byte, bool) {
	select {
	case payload := <-i.queue:
		i.release(payload)
		return payload, true
	default:
		return nil, false
	}
}

func (i *inlet) release(payload []byte) {
	i.room.Release(min(int64(len(payload)), inletBytes))
}
