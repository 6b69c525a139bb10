package flush

import (
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
)

// Buffer is the pending output of one route. It is owned by one goroutine.
type Buffer struct {
	// Width is the number of leading columns whose bytes count towards the bound; 0 counts all.
	// It is set before the first rows.
	Width int
	// Lingering stands for the rows, unless the interval is Brief.
	Lingering ack.Lingering

	policy revision.Flush
	// chunks are the latest rows, backlog the earlier ones. Rows move there when a small part of the buffer
	// leaves, so a buffer whose branches leave together never pays for the index.
	chunks  []*batch.Batch
	backlog Backlog[struct{}]
	taken   []*batch.Batch // the list that was taken last, used again
	rows    int
	bytes   int64 // of the chunks
	pending map[*branch.Key]*pending
	spare   []*pending // forgotten ones, used again
	// first and last end the list of pending branches by deadline, which is the order of their first rows.
	first, last *pending
	full        []*pending // those that have reached the byte bound
	sizes       []int64
	// uncounted tells that the branches of the chunks are not told apart: they all count as come at
	// the time since, and none can have reached the byte bound.
	uncounted bool
	since     int64
	// added counts the chunks so far, and began is that count before the uncounted ones.
	added, began uint64
}

// Brief is the longest interval whose timer belongs to the whole buffer instead of one branch: rows
// that arrive while it runs leave when it ends. A branch never waits longer for that, and what comes
// at once leaves at once instead of being divided by deadlines that no clock tells apart.
const Brief = int64(100 * time.Microsecond)

// pending is what one concrete branch has in the buffer.
type pending struct {
	key           *branch.Key
	deadline      int64
	began         uint64 // the count of chunks before its first one, or less
	bytes         int64
	full          bool
	before, after *pending
}

// New makes an empty buffer.
func New(policy revision.Flush) *Buffer {
	return &Buffer{policy: policy, pending: map[*branch.Key]*pending{}}
}

// Policy returns the current policy.
func (b *Buffer) Policy() revision.Flush { return b.policy }

// SetPolicy changes the policy; pending rows are judged by it from now on.
func (b *Buffer) SetPolicy(policy revision.Flush) {
	b.countWaiting()
	change := policy.Interval - b.policy.Interval
	b.policy = policy
	b.full = b.full[:0]
	for p := b.first; p != nil; p = p.after {
		p.deadline, p.full = clock.Add(p.deadline, change), false
		b.weigh(p)
	}
}

// Rows is the number of pending rows.
func (b *Buffer) Rows() int { return b.rows }

// Bytes is the logical size of the rows that are held.
func (b *Buffer) Bytes() int64 { return b.bytes + b.backlog.Bytes() }

// Add appends rows at the time now. Empty batches are ignored.
func (b *Buffer) Add(chunk *batch.Batch, now int64) {
	if chunk.Rows == 0 {
		return
	}
	if !b.brief() {
		b.Lingering.Add(chunk.Acks)
	}
	size := columnar.Bytes(b.counted(chunk))
	switch {
	case !b.mayWait(chunk, size):
		b.countWaiting()
		b.began = b.added
		b.countBranches(chunk, size, now)
	case !b.uncounted:
		b.uncounted, b.since, b.began = true, now, b.added
	}
	b.added++
	b.chunks = append(b.chunks, chunk)
	b.rows += chunk.Rows
	b.bytes += size + columnar.Bytes(chunk.Columns[len(b.counted(chunk)):])
}

// Fence returns a function that reports whether all rows that are pending now have left.
func (b *Buffer) Fence() (passed func() bool) {
	added := b.added
	return func() bool {
		if b.uncounted {
			return b.began >= added
		}
		return b.first == nil || b.first.began >= added
	}
}

// mayWait reports whether the branches of a chunk need not be told apart yet.
func (b *Buffer) mayWait(chunk *batch.Batch, size int64) bool {
	if b.brief() {
		return b.uncounted || b.rows == 0
	}
	return b.rows == 0 && !b.mayFill(chunk, size)
}

// brief reports whether the policy has one timer for all branches.
func (b *Buffer) brief() bool { return b.policy.MaxBytes == 0 && b.policy.Interval <= Brief }

// counted returns the columns whose bytes count.
func (b *Buffer) counted(chunk *batch.Batch) []arrow.Array {
	if b.Width > 0 {
		return chunk.Columns[:b.Width]
	}
	return chunk.Columns
}

// mayFill reports whether a branch of a chunk could reach the byte bound: together they have the
// bytes of the chunk and per row what the rounding of bits adds.
func (b *Buffer) mayFill(chunk *batch.Batch, size int64) bool {
	return b.policy.MaxBytes > 0 && uint64(size)+uint64(chunk.Rows*(1+len(chunk.Columns))) >= b.policy.MaxBytes
}

// countWaiting counts the branches of the chunks once somebody has to tell them apart.
func (b *Buffer) countWaiting() {
	if !b.uncounted {
		return
	}
	b.uncounted = false
	for _, chunk := range b.chunks {
		b.countBranches(chunk, columnar.Bytes(b.counted(chunk)), b.since)
	}
}

func (b *Buffer) countBranches(chunk *batch.Batch, size, now int64) {
	if chunk.Keys.Single() {
		b.count(chunk.Keys.Key(0), size, now)
		return
	}
	if b.policy.MaxBytes == 0 {
		for _, key := range chunk.Keys.Table {
			b.count(key, 0, now)
		}
		return
	}
	b.sizes = append(b.sizes[:0], make([]int64, len(chunk.Keys.Table))...)
	columnar.GroupBytes(b.counted(chunk), chunk.Keys.Row, b.sizes)
	for i, key := range chunk.Keys.Table {
		b.count(key, b.sizes[i], now)
	}
}

func (b *Buffer) count(key *branch.Key, size, now int64) {
	p := b.pending[key]
	if p == nil {
		p = b.take()
		*p = pending{key: key, deadline: clock.Add(now, b.policy.Interval), began: b.began, before: b.last}
		b.pending[key] = p
		if b.last == nil {
			b.first = p
		} else {
			b.last.after = p
		}
		b.last = p
	}
	p.bytes += size
	b.weigh(p)
}

// mostSpare bounds the forgotten branches that are kept for their memory.
const mostSpare = 4096

func (b *Buffer) take() *pending {
	last := len(b.spare) - 1
	if last < 0 {
		return new(pending)
	}
	p := b.spare[last]
	b.spare = b.spare[:last]
	return p
}

func (b *Buffer) forget(p *pending) {
	if *p = (pending{}); len(b.spare) < mostSpare {
		b.spare = append(b.spare, p)
	}
}

// weigh notes a branch that has reached the byte bound.
func (b *Buffer) weigh(p *pending) {
	if !p.full && b.policy.MaxBytes > 0 && uint64(p.bytes) >= b.policy.MaxBytes {
		p.full, b.full = true, append(b.full, p)
	}
}

// Deadline returns the time at which the next rows are due; false when nothing is pending. A full
// branch is due at once.
func (b *Buffer) Deadline() (int64, bool) {
	if b.uncounted {
		return clock.Add(b.since, b.policy.Interval), true
	}
	if b.first == nil {
		return 0, false
	}
	if len(b.full) > 0 {
		return 0, true
	}
	return b.first.deadline, true
}

// Due removes the rows of every branch that is due at the time now, as one batch; nil when there
// are none.
func (b *Buffer) Due(now int64) (*batch.Batch, error) { return join(b.TakeDue(now)) }

// Flush removes everything as one batch; nil when the buffer is empty.
func (b *Buffer) Flush() (*batch.Batch, error) { return join(b.TakeAll()) }

func join(chunks []*batch.Batch) (*batch.Batch, error) {
	if len(chunks) == 0 {
		return nil, nil
	}
	defer clear(chunks)
	return batch.Concat(chunks)
}

// TakeDue removes the rows of every branch that is due at the time now, in the batches that they were
// added in. The list belongs to the caller until the next one is taken; the caller clears it after use, so
// that it keeps no rows in memory.
func (b *Buffer) TakeDue(now int64) []*batch.Batch {
	if b.uncounted {
		if clock.Add(b.since, b.policy.Interval) > now {
			return nil
		}
		return b.TakeAll()
	}
	if b.first == nil {
		return nil
	}
	if b.last.deadline <= now || len(b.full) == len(b.pending) {
		return b.TakeAll()
	}
	var due []*branch.Key
	for _, p := range b.full {
		due = append(due, p.key)
	}
	for p := b.first; p.deadline <= now; p = p.after {
		due = append(due, p.key)
	}
	return b.Drop(due)
}

// TakeAll removes everything, in the batches that it was added in; see TakeDue.
func (b *Buffer) TakeAll() []*batch.Batch {
	b.taken, b.chunks = b.chunks, b.taken[:0]
	if cap(b.chunks) > mostSpare {
		b.chunks = nil
	}
	if !b.backlog.Empty() {
		b.taken = append(batches(b.backlog.TakeAll()), b.taken...)
	}
	b.rows, b.bytes, b.uncounted = 0, 0, false
	b.forgetAll()
	b.Lingering.Clear()
	return b.taken
}

// forgetAll forgets every pending branch. What served many of them at a time is not kept: it would be
// cleared in full by each flush of a few.
func (b *Buffer) forgetAll() {
	for b.first != nil {
		p := b.first
		b.first = p.after
		b.forget(p)
	}
	b.last, b.full = nil, b.full[:0]
	if len(b.pending) > mostSpare {
		b.full, b.pending = nil, map[*branch.Key]*pending{}
		return
	}
	clear(b.pending)
}

// Drop removes the rows of branches, such as evicted ones, and gives them to the caller, who settles their shares.
func (b *Buffer) Drop(keys []*branch.Key) []*batch.Batch {
	b.countWaiting()
	before := len(b.pending)
	for _, key := range keys {
		if p := b.pending[key]; p != nil {
			b.unlist(p)
		}
	}
	if len(b.pending) == before {
		return nil
	}
	b.full = slices.DeleteFunc(b.full, func(p *pending) bool { return !p.full })
	var removed []*batch.Batch
	if b.backlog.Empty() && len(b.chunks) <= few && (before-len(b.pending))*few >= before {
		removed = b.divide()
	} else {
		for _, chunk := range b.chunks {
			b.backlog.Add(chunk, struct{}{})
		}
		clear(b.chunks)
		b.chunks, b.bytes = b.chunks[:0], 0
		removed = batches(b.backlog.Take(keys))
	}
	for _, part := range removed {
		b.rows -= part.Rows
	}
	return removed
}

// few bounds the chunks, and the pending branches for each that leaves, up to which a walk through all rows
// costs less than the index of the backlog.
const few = 8

// divide takes the rows of branches that are not pending any more out of every chunk.
func (b *Buffer) divide() (removed []*batch.Batch) {
	kept := b.chunks[:0]
	b.bytes = 0
	for _, chunk := range b.chunks {
		out, stay := chunk.Divide(func(key *branch.Key) bool { return b.pending[key] == nil })
		if len(stay) == 0 {
			removed = append(removed, chunk)
			continue
		}
		if len(out) > 0 {
			parts := chunk.Split(out, stay)
			removed, chunk = append(removed, parts[0]), parts[1]
		}
		kept = append(kept, chunk)
		b.bytes += columnar.Bytes(chunk.Columns)
	}
	clear(b.chunks[len(kept):])
	b.chunks = kept
	return removed
}

// unlist forgets one pending branch.
func (b *Buffer) unlist(p *pending) {
	if p.before == nil {
		b.first = p.after
	} else {
		p.before.after = p.after
	}
	if p.after == nil {
		b.last = p.before
	} else {
		p.after.before = p.before
	}
	delete(b.pending, p.key)
	b.forget(p)
}

func batches(parts []Part[struct{}]) []*batch.Batch {
	list := make([]*batch.Batch, len(parts))
	for i := range parts {
		list[i] = parts[i].Batch
	}
	return list
}
