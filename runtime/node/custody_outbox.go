package node

import (
	"cmp"
	"container/list"
	"context"
	"math"
	"slices"
	"sync"
	"time"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
)

// outbox holds the results of a transform until their consumers have taken them. It is their source: it numbers
// their rows, so that state downstream knows a repetition, and delivers again what fails. The lock of its custody
// guards it.
type outbox struct {
	log  *ack.Log
	next int64 // offset of the next row

	// staged wait for their first publication, in order; released counts those that have left the list.
	staged     []stagedBatch
	stagedRows int
	released   int

	open  list.List // of *result, by offset
	rows  int
	bytes int64
	// again wait for another publication, from the time due. They then leave as one round, which
	// those that fail meanwhile do not join.
	again, round []*result
	due          time.Time
	backoff      time.Duration

	saved int64   // rows from this offset on were not captured yet
	taken []int64 // first and end offsets of the results that were taken since the last capture

	// Consumers settle results on their own goroutines, and may hold the locks of their own custodies.
	settledMu sync.Mutex
	settled   []*result
	// orphaned is told of rows that fail after the state was discarded; nil before.
	orphaned func(rows int)
}

// stagedBatch is the output of a route. It is either a stored result, which waits for a write, or plain rows, which
// wait only for the results before them.
type stagedBatch struct {
	out    *output
	rows   *batch.Batch
	result *result
	write  uint64
}

// result is the stored output of a route. One that was restored has a table in place of its route and rows.
type result struct {
	first   int64
	count   int
	bytes   int64
	low     int64
	element *list.Element

	out   *output
	rows  *batch.Batch // whose branches are pinned
	table nodestate.Named

	// attempt is the publication under way, and left are its rows; nil is all of them.
	attempt *ack.Root
	left    []int32
}

// Delays before results are published again.
const (
	firstBackoff = 100 * time.Millisecond
	mostBackoff  = 5 * time.Second
)

// stage takes the output of a route during a change of the transform.
func (t *Task) stage(out *output, chunk *batch.Batch) {
	o := &t.custody.outbox
	staged := stagedBatch{out: out, rows: chunk}
	if t.owing {
		chunk.Acks.Resolve(nil)
		chunk.Acks = ack.Set{}
		r := &result{first: o.next, count: chunk.Rows, bytes: columnar.Bytes(chunk.Columns), low: slices.Min(chunk.Low)}
		r.bind(out, chunk)
		t.owed += r.bytes
		o.add(r)
		staged.result, staged.write = r, t.custody.want()
	}
	o.staged, o.stagedRows = append(o.staged, staged), o.stagedRows+chunk.Rows
}

// bind gives a result its route and rows, and moves the pins to their branches.
func (r *result) bind(out *output, rows *batch.Batch) {
	if rows != nil {
		for _, key := range rows.Keys.Table {
			key.Pin()
		}
	}
	if r.rows != nil {
		for _, key := range r.rows.Keys.Table {
			key.Unpin()
		}
	}
	r.out, r.rows, r.table = out, rows, nodestate.Named{}
}

func (o *outbox) add(r *result) {
	r.element = o.open.PushBack(r)
	o.next, o.rows, o.bytes = max(o.next, r.first+int64(r.count)), o.rows+r.count, o.bytes+r.bytes
}

func (o *outbox) remove(r *result) {
	o.open.Remove(r.element)
	o.rows, o.bytes = o.rows-r.count, o.bytes-r.bytes
	o.taken = append(o.taken, r.first, r.first+int64(r.count))
	r.bind(nil, nil)
}

// all lists the stored results.
func (o *outbox) all(yield func(*result) bool) {
	for at := o.open.Front(); at != nil && yield(at.Value.(*result)); {
		at = at.Next()
	}
}

// earliest returns the time of the oldest row that may still be published.
func (o *outbox) earliest() int64 {
	low := int64(math.MaxInt64)
	for r := range o.all {
		low = min(low, r.low)
	}
	return low
}

// settle notes that the publication of a result has ended.
func (o *outbox) settle(r *result) {
	o.settledMu.Lock()
	defer o.settledMu.Unlock()
	if o.orphaned != nil {
		o.orphaned(r.attempt.Failures())
	} else {
		o.settled = append(o.settled, r)
	}
}

// collect removes the results that were taken, and queues the failed rows of the others.
func (o *outbox) collect() {
	o.settledMu.Lock()
	settled := o.settled
	o.settled = nil
	o.settledMu.Unlock()
	for _, r := range settled {
		attempt := r.attempt
		if r.attempt = nil; !attempt.Failed() {
			o.remove(r)
			o.backoff = 0
			continue
		}
		var left []int32
		for i := range attempt.Len() {
			if attempt.Err(i) != nil {
				left = append(left, rowAt(r.left, i))
			}
		}
		if r.left = left; len(o.again) == 0 {
			o.backoff = min(max(2*o.backoff, firstBackoff), mostBackoff)
			o.due = time.Now().Add(o.backoff)
		}
		at, _ := slices.BinarySearchFunc(o.again, r, func(a, b *result) int { return cmp.Compare(a.first, b.first) })
		o.again = slices.Insert(o.again, at, r)
	}
}

// rowAt returns a row of a selection; nil selects all.
func rowAt(selection []int32, i int) int32 {
	if selection == nil {
		return int32(i)
	}
	return selection[i]
}

// release gives the routes what is durable or due again.
func (t *Task) release(ctx context.Context) {
	c := t.custody
	if c == nil {
		return
	}
	if !t.env.Saves {
		c.skipWrite()
	}
	for first := true; ctx.Err() == nil; first = false {
		c.mu.Lock()
		next, found := t.nextStaged(first)
		if next.result != nil {
			next.rows = t.attempt(next.result)
			next.out = next.result.out
		}
		c.mu.Unlock()
		if !found {
			return
		}
		if next.rows != nil {
			next.out.add(ctx, next.rows)
		}
	}
}

func (t *Task) nextStaged(mayRepeat bool) (next stagedBatch, found bool) {
	o := &t.custody.outbox
	o.collect()
	if mayRepeat && len(o.again) > 0 && !t.in(Frozen) && !time.Now().Before(o.due) {
		o.round, o.again = append(o.round, o.again...), nil
	}
	switch {
	case len(o.round) > 0:
		next.result, o.round[0] = o.round[0], nil
		o.round = o.round[1:]
	case len(o.staged) > 0 && o.staged[0].write <= t.custody.durable:
		next = o.staged[0]
		if o.staged[0], o.stagedRows = (stagedBatch{}), o.stagedRows-next.rows.Rows; len(o.staged) == 1 {
			o.staged = o.staged[:0] // the usual case keeps its memory
		} else {
			o.staged = o.staged[1:]
		}
		o.released++
	default:
		return next, false
	}
	return next, true
}

// untilAgain returns the time until results are published again.
func (t *Task) untilAgain() (wait time.Duration, pending bool) {
	c := t.custody
	if c == nil || t.in(Frozen) {
		return 0, false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return max(0, time.Until(c.outbox.due)), len(c.outbox.again) > 0
}

// attempt returns the rows of a result that are not taken yet, with new shares; nil when their route is gone.
func (t *Task) attempt(r *result) *batch.Batch {
	c := t.custody
	// A first publication revives no branch: it would evict another one for rows that may need none.
	stale := r.out == nil || r.out.task != t || r.left != nil && slices.ContainsFunc(r.rows.Keys.Table, (*branch.Key).Evicted)
	if stale && !t.reroute(r) {
		t.discarded(r.count, ack.ErrStopped)
		c.outbox.remove(r)
		return nil
	}
	rows, left := new(*r.rows), r.left
	if left != nil {
		rows = rows.Take(left)
	}
	r.attempt = ack.NewRoot(rows.Rows, nil)
	r.attempt.Locate(func(i int) (*ack.Log, int64) { return c.outbox.log, r.first + int64(rowAt(left, i)) })
	r.attempt.Notify(func() {
		c.outbox.settle(r)
		c.urge()
		c.task.Load().wakeUp()
	})
	rows.Acks = ack.Records(r.attempt)
	return rows
}

// abandonStaged settles the plain rows that a stopped task still has. Stored results stay.
func (t *Task) abandonStaged(err error) {
	o := &t.custody.outbox
	o.staged = slices.DeleteFunc(o.staged, func(staged stagedBatch) bool {
		if staged.result == nil {
			o.stagedRows -= staged.rows.Rows
			t.giveUp(staged.rows, err)
		}
		return staged.result == nil
	})
}
