package relay

import (
	"context"
	"errors"
	"math"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/budget"
	"nervix/runtime/invariant"
	"nervix/runtime/stopwatch"
)

// ErrClosed reports a batch that met an inbox whose consumer has ended.
var ErrClosed error = &failure.ConsumerEnded{}

// ErrNoWait is a cause for the end of a context. With it a batch enters a full inbox, instead of failing. It is for
// rows that only change queues, so that memory stays as bounded as it was.
var ErrNoWait = errors.New("the batch does not wait for room")

// Inbox is one consumer's queue on one relay. Per concrete branch it holds at most the relay's
// capacity of batches. Any goroutine may put; one consumer takes. A channel would not do, because the bound
// is per branch and changes while the relay runs.
//
// Invariant: a queued batch keeps its size and its keys, so that an empty queue has no bytes and no depths
// left. Every Release follows a Hold. Otherwise the memory budget drifts, or a branch waits for ever.
type Inbox struct {
	mu sync.Mutex
	// queue[head:] waits, oldest first.
	queue []*batch.Batch
	head  int
	// depth counts the queued batches per branch while counted is set. A queue that is shorter
	// than the capacity needs no counts: no branch in it can be at its bound.
	depth   map[*branch.Key]int
	counted bool
	// holds counts the batches that the consumer took and keeps, per branch: they need room as if
	// they were queued.
	holds  map[*branch.Key]int
	closed bool
	// sealed keeps batches out while Redirect moves the queue, and successor gets them afterwards.
	sealed    bool
	successor Publisher
	// bytes is what Account was told in sum.
	bytes int64
	// space is closed and forgotten when a batch leaves; nil while no publisher waits.
	space chan struct{}
	// full is the branch that last kept a batch out.
	full *branch.Key
	// notify wakes the consumer; several inboxes of one node share it.
	notify   chan<- struct{}
	capacity func() int

	// Account counts the bytes that wait; it may be nil. It is set before the first batch.
	Account *budget.Account
}

// NewInbox makes a queue whose consumer is woken through notify, a channel with a buffer of one.
func NewInbox(capacity func() int, notify chan<- struct{}) *Inbox {
	return &Inbox{depth: map[*branch.Key]int{}, notify: notify, capacity: capacity}
}

// Put appends a batch, waiting while one of its branches is at capacity.
func (i *Inbox) Put(ctx context.Context, b *batch.Batch) error {
	for forced := false; ; {
		i.mu.Lock()
		if successor := i.successor; successor != nil {
			i.mu.Unlock()
			_ = successor.Publish(ctx, b) // It has taken the shares over.
			return nil
		}
		if i.closed {
			i.mu.Unlock()
			return ErrClosed
		}
		if forced || i.admits(b) {
			i.append(b)
			i.mu.Unlock()
			i.wake()
			return nil
		}
		if i.space == nil {
			i.space = make(chan struct{})
		}
		space := i.space
		i.mu.Unlock()
		if !wait(ctx, message.OccupationRelay, space) {
			if forced = context.Cause(ctx) == ErrNoWait; !forced {
				return ctx.Err()
			}
		}
	}
}

// wait reports whether a signal has come before the end of the context. The time counts on the watch of a task.
func wait(ctx context.Context, as message.Occupation, signal <-chan struct{}) bool {
	watch := stopwatch.From(ctx)
	defer watch.Resume(watch.Begin(as))
	select {
	case <-signal:
		return true
	case <-ctx.Done():
		return false
	}
}

// Redirect gives a successor some batches, then those of the queue, and from then on all that are put. It waits for no
// room. The consumer has ended, and the successor settles and counts what it does not take.
func (i *Inbox) Redirect(successor Publisher, first []*batch.Batch) {
	i.mu.Lock()
	i.sealed = true
	i.mu.Unlock()
	for b := i.Take(); b != nil; b = i.Take() {
		first = append(first, b)
	}
	now, cancel := context.WithCancelCause(context.Background())
	cancel(ErrNoWait)
	for _, b := range first {
		_ = successor.Publish(now, b)
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	i.successor = successor
	i.signal()
}

// Publish implements Publisher.
func (i *Inbox) Publish(ctx context.Context, b *batch.Batch) error {
	err := i.Put(ctx, b)
	if err != nil {
		b.Acks.Resolve(err)
	}
	return err
}

// Offer appends a batch if no branch is at capacity and reports whether it did.
func (i *Inbox) Offer(b *batch.Batch) bool {
	i.mu.Lock()
	fits := !i.closed && i.admits(b)
	if fits {
		i.append(b)
	}
	i.mu.Unlock()
	if fits {
		i.wake()
	}
	return fits
}

// A capacity counts batches of ordinary size. A large one also waits while the queue holds fullBytes.
const (
	largeBatch = 8 << 20
	fullBytes  = 64 << 20
)

// Unbounded is the capacity at which no publisher waits. It is for consumers that run on the goroutine of their publishers.
const Unbounded = math.MaxInt

func (i *Inbox) admits(b *batch.Batch) bool {
	if i.sealed {
		return false
	}
	keys, capacity := b.Keys, i.capacity()
	if capacity == Unbounded {
		return true
	}
	if b.Size >= largeBatch && i.bytes >= fullBytes {
		return false
	}
	if len(i.queue)-i.head < capacity && len(i.holds) == 0 {
		return true
	}
	if !i.counted {
		i.counted = true
		for _, b := range i.queue[i.head:] {
			i.count(b.Keys, 1)
		}
	}
	for _, key := range tableOf(keys) {
		if i.depth[key]+i.holds[key] >= capacity {
			i.full = key
			return false
		}
	}
	return true
}

// Hold counts a batch that was taken as if it were still queued, until Release: its consumer cannot
// go on with these branches.
func (i *Inbox) Hold(keys batch.Keys) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.holds == nil {
		i.holds = map[*branch.Key]int{}
	}
	for _, key := range tableOf(keys) {
		i.holds[key]++
	}
}

// Release ends a Hold.
func (i *Inbox) Release(keys batch.Keys) {
	i.mu.Lock()
	defer i.mu.Unlock()
	for _, key := range tableOf(keys) {
		invariant.Check(i.holds[key] > 0, "an inbox releases only what it holds")
		if i.holds[key]--; i.holds[key] <= 0 {
			delete(i.holds, key)
		}
	}
	i.signal()
}

func (i *Inbox) append(b *batch.Batch) {
	if i.head > len(i.queue)/2 {
		rest := copy(i.queue, i.queue[i.head:])
		clear(i.queue[rest:])
		i.queue, i.head = i.queue[:rest], 0
	}
	i.queue = append(i.queue, b)
	i.charge(b.Size)
	if i.counted {
		i.count(b.Keys, 1)
	}
}

const emptyInbox = "an empty inbox accounts for nothing"

func (i *Inbox) charge(bytes int64) {
	i.Account.Add(bytes)
	i.bytes += bytes
}

func (i *Inbox) count(keys batch.Keys, change int) {
	for _, key := range tableOf(keys) {
		if i.depth[key] += change; i.depth[key] == 0 {
			delete(i.depth, key)
		}
	}
}

func (i *Inbox) wake() {
	select {
	case i.notify <- struct{}{}:
	default:
	}
}

// Take removes the oldest batch; nil when the queue is empty.
func (i *Inbox) Take() *batch.Batch {
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.head == len(i.queue) {
		return nil
	}
	b := i.queue[i.head]
	i.charge(-b.Size)
	i.queue[i.head] = nil
	if i.head++; i.head == len(i.queue) {
		i.queue, i.head = i.queue[:0], 0
	}
	if i.counted {
		i.count(b.Keys, -1)
		i.counted = len(i.queue) > 0
	}
	invariant.Check(len(i.queue) > 0 || i.bytes == 0 && len(i.depth) == 0, emptyInbox)
	i.signal()
	return b
}

// signal lets waiting publishers look again.
func (i *Inbox) signal() {
	if i.space != nil {
		close(i.space)
		i.space, i.full = nil, nil
	}
}

// reconsider lets waiting publishers look at a new capacity.
func (i *Inbox) reconsider() {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.signal()
}

// Awaited reports whether a publisher has waited for room since a batch last left.
func (i *Inbox) Awaited() bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.space != nil
}

// Full returns the branch that a publisher waits for; nil when none waits, or the rows are unbranched.
func (i *Inbox) Full() *branch.Key {
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.space == nil {
		return nil
	}
	return i.full
}

// Len is the number of queued batches.
func (i *Inbox) Len() int {
	i.mu.Lock()
	defer i.mu.Unlock()
	return len(i.queue) - i.head
}

// Rows is the number of rows in the queued batches.
func (i *Inbox) Rows() (rows int) {
	i.mu.Lock()
	defer i.mu.Unlock()
	for _, b := range i.queue[i.head:] {
		rows += b.Rows
	}
	return rows
}

// Close refuses further batches and returns those that were queued; the caller settles them.
func (i *Inbox) Close() []*batch.Batch {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.closed = true
	rest := i.queue[i.head:]
	for _, b := range rest {
		i.charge(-b.Size)
	}
	i.queue, i.head = nil, 0
	invariant.Check(i.bytes == 0, emptyInbox)
	i.signal()
	return rest
}
