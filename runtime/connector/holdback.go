package connector

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"nervix/generated/revision"
)

// Subscriber is one consumer of a system that pushes messages of type M and delivers nothing twice.
type Subscriber[M any] interface {
	// Next waits for a message and returns it with its size. It fails when the context ends.
	Next(ctx context.Context) (message M, size int, err error)
	// Offer calls Admission.Admit once and returns its error. It does not keep the slice.
	Offer(ctx context.Context, messages []M) error
	// Dropped receives the total of the messages that holds have dropped, whenever it grows.
	Dropped(total uint64)
}

// Holdback queues the messages that a Subscriber has received, and applies ON QUIESCE SUSPEND, DROP or
// BUFFER with ON OVERFLOW to them.
//
// Every message is admitted in order, counted as dropped, or still in Rest. A Holdback belongs to the goroutine
// of its subscriber; only Bytes is safe for concurrent use.
type Holdback[M any] struct {
	from    Subscriber[M]
	backlog *Backlog
	quiesce revision.Quiesce
	room    int64

	queue    []M
	sizes    []int        // of the messages in queue
	bytes    atomic.Int64 // the sum of sizes
	advanced bool         // queue may be the tail of a large array
	dropped  uint64
	held     *Held // the latest hold
}

// NewHoldback returns the queue of one of the instances of a source. Each has an equal share of MAX SIZE.
// The backlog counts what is dropped.
func NewHoldback[M any](from Subscriber[M], quiesce revision.Quiesce, instances int, backlog *Backlog) *Holdback[M] {
	return &Holdback[M]{from: from, backlog: backlog, quiesce: quiesce, room: int64(quiesce.MaxBytes / uint64(instances))}
}

// Add queues a message for the next Admit. The subscriber calls it for each message that it has received.
func (h *Holdback[M]) Add(message M, size int) {
	h.queue, h.sizes = append(h.queue, message), append(h.sizes, size)
	h.bytes.Add(int64(size))
}

// Extend queues several messages without copying them: extend appends them directly to the queue, and size measures each new message.
func (h *Holdback[M]) Extend(extend func(queue []M) []M, size func(*M) int) {
	h.queue = extend(h.queue)
	total := 0
	for i := len(h.sizes); i < len(h.queue); i++ {
		h.sizes = append(h.sizes, size(&h.queue[i]))
		total += h.sizes[i]
	}
	h.bytes.Add(int64(total))
}

// Rest returns the queued messages. A source that ends keeps them in its Backlog.
func (h *Holdback[M]) Rest() []M { return h.queue }

// Bytes returns the size of the queued messages.
func (h *Holdback[M]) Bytes() int64 { return h.bytes.Load() }

// Admit empties the queue into the graph, in groups of at most GroupRecords. With an error the rest stays queued.
func (h *Holdback[M]) Admit(ctx context.Context) error {
	for len(h.queue) > 0 {
		count := min(len(h.queue), GroupRecords)
		err := h.from.Offer(ctx, h.queue[:count])
		if err == nil {
			h.remove(count)
		} else if held, is := errors.AsType[*Held](err); is {
			err = h.hold(ctx, held)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (h *Holdback[M]) hold(ctx context.Context, held *Held) error {
	if held.Lossless {
		return held.Wait(ctx)
	}
	h.held = held
	switch h.quiesce.Mode {
	case revision.QuiesceModeDrop:
		h.drop(len(h.queue))
		h.remove(len(h.queue))
		return nil
	case revision.QuiesceModeBuffer:
		return h.buffer(ctx, held)
	default:
		return held.Wait(ctx)
	}
}

// buffer goes on receiving until a hold ends. The group that met the hold counts against the room too.
func (h *Holdback[M]) buffer(ctx context.Context, held *Held) error {
	if h.Bytes() > h.room {
		queue, sizes := h.queue, h.sizes
		h.queue, h.sizes = nil, nil
		h.bytes.Store(0)
		for i, message := range queue {
			h.keep(message, sizes[i])
		}
	}
	holding, cancel := context.WithCancel(ctx)
	var watcher sync.WaitGroup
	defer watcher.Wait()
	defer cancel()
	watcher.Go(func() {
		_ = held.Wait(holding) // either end stops the receiving
		cancel()
	})
	for holding.Err() == nil {
		if message, size, err := h.from.Next(holding); err == nil {
			h.keep(message, size)
		} else if holding.Err() == nil {
			return err
		}
	}
	return context.Cause(ctx)
}

// keep queues a message within the room. One that can never fit displaces no other.
func (h *Holdback[M]) keep(message M, size int) {
	excess := h.Bytes() + int64(size) - h.room
	if int64(size) > h.room || excess > 0 && h.quiesce.Overflow == revision.OverflowNewest {
		h.drop(1)
		return
	}
	oldest := 0
	for ; excess > 0; oldest++ {
		excess -= int64(h.sizes[oldest])
	}
	if oldest > 0 {
		h.remove(oldest)
		h.drop(oldest)
	}
	h.Add(message, size)
}

// remove forgets the oldest messages. The memory of a single group is used again, that of a buffer is freed.
func (h *Holdback[M]) remove(count int) {
	freed := 0
	for _, size := range h.sizes[:count] {
		freed += size
	}
	h.bytes.Add(-int64(freed))
	clear(h.queue[:count])
	switch {
	case count < len(h.queue):
		h.queue, h.sizes, h.advanced = h.queue[count:], h.sizes[count:], true
	case h.advanced || count > GroupRecords:
		h.queue, h.sizes, h.advanced = nil, nil, false
	default:
		h.queue, h.sizes = h.queue[:0], h.sizes[:0]
	}
}

func (h *Holdback[M]) drop(count int) {
	h.dropped += uint64(count)
	h.held.Dropped.Add(uint64(count))
	h.backlog.Drop(count, DropHeld)
	h.from.Dropped(h.dropped)
}
