package outbox

import (
	"cmp"
	"container/list"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
)

// Outbox is the source of its results: it numbers their rows, so that state downstream knows a repetition. Its owner
// holds one lock around all calls.
type Outbox struct {
	log  *ack.Log
	next int64 // offset of the next row
	// ancestors are the logs of the results that came through splits and backups, oldest first.
	ancestors []ancestor
	// origins are ordered by offset; the first savedOrigins of them were captured.
	origins      []origin
	savedOrigins int

	// staged wait for their first publication, in order; released counts those that have left the list.
	staged     []Staged
	stagedRows int
	released   int

	open  list.List // of *Result, by offset
	rows  int
	bytes int64
	// again wait for another publication, from the time due. They then leave as one round, which
	// those that fail meanwhile do not join.
	again, round []*Result
	due          time.Time
	backoff      time.Duration

	saved int64   // rows from this offset on were not captured yet
	taken []int64 // first and end offsets of the results that were taken since the last capture

	// Consumers settle results on their own goroutines, and may hold the locks of their own outboxes.
	settledMu sync.Mutex
	settled   []*Result
	// orphaned is told of rows that fail after the state was discarded; nil before.
	orphaned func(rows int)
}

// ancestor is the log that has numbered the offsets below end. No heir commits in it: another may still publish from it.
type ancestor struct {
	log *ack.Log
	end int64
}

// Staged is the output of a route. It is either a stored result, which waits for a write, or plain rows, which
// wait only for the results before them.
type Staged struct {
	Route  Route
	Rows   *batch.Batch
	Result *Result
	write  uint64
}

// Route is where results go.
type Route interface {
	// Table returns the saved form of a result. Its name begins with ResultsPrefix, and its columns with ResultHead.
	Table(*Result) nodestate.Named
}

// Result is the stored output of a route. One that was restored has a table in place of its route and rows.
type Result struct {
	First   int64 // offset
	Count   int
	bytes   int64
	low     int64
	element *list.Element
	// offsets are those of the rows that an heir has of a result; nil while they follow each other.
	offsets []int64

	Route Route
	Rows  *batch.Batch // whose branches are pinned
	table nodestate.Named

	// attempt is the publication under way, and Left are its rows; nil is all of them.
	attempt *ack.Root
	Left    []int32
}

// Delays before results are published again.
const (
	firstBackoff = 100 * time.Millisecond
	mostBackoff  = 5 * time.Second
)

// New returns an empty outbox.
func New() *Outbox { return &Outbox{log: newLog(rand.Uint64())} }

func newLog(id uint64) *ack.Log {
	log := &ack.Log{ID: id}
	log.Opened.Store(ack.NeverRewound)
	return log
}

func (o *Outbox) logOf(r *Result) *ack.Log {
	for _, a := range o.ancestors {
		if r.First < a.end {
			return a.log
		}
	}
	return o.log
}

// Stage takes rows that wait only for the results before them.
func (o *Outbox) Stage(route Route, rows *batch.Batch) {
	o.staged, o.stagedRows = append(o.staged, Staged{Route: route, Rows: rows}), o.stagedRows+rows.Rows
}

// Store takes rows as a result that waits for a write, settles their shares, and returns their bytes.
func (o *Outbox) Store(route Route, rows *batch.Batch, write uint64) int64 {
	rows.Acks.Resolve(nil)
	rows.Acks = ack.Set{}
	r := &Result{First: o.next, Count: rows.Rows, bytes: columnar.Bytes(rows.Columns), low: slices.Min(rows.Low)}
	r.Bind(route, rows)
	o.add(r)
	o.staged, o.stagedRows = append(o.staged, Staged{route, rows, r, write}), o.stagedRows+rows.Rows
	return r.bytes
}

// Offset returns that of a row.
func (r *Result) Offset(row int) int64 {
	if r.offsets != nil {
		return r.offsets[row]
	}
	return r.First + int64(row)
}

func (r *Result) end() int64 { return r.Offset(r.Count-1) + 1 }

// Owed returns the number of rows that are lost with the result.
func (r *Result) Owed() int {
	if r.Left == nil {
		return r.Count
	}
	return len(r.Left)
}

// Bind gives a result its route and rows, and moves the pins to their branches.
func (r *Result) Bind(route Route, rows *batch.Batch) {
	if rows != nil {
		for _, key := range rows.Keys.Table {
			key.Pin()
		}
	}
	if r.Rows != nil {
		for _, key := range r.Rows.Keys.Table {
			key.Unpin()
		}
	}
	r.Route, r.Rows, r.table = route, rows, nodestate.Named{}
}

func (o *Outbox) add(r *Result) {
	r.element = o.open.PushBack(r)
	o.next, o.rows, o.bytes = max(o.next, r.end()), o.rows+r.Count, o.bytes+r.bytes
}

// Remove forgets a result.
func (o *Outbox) Remove(r *Result) {
	o.open.Remove(r.element)
	o.rows, o.bytes = o.rows-r.Count, o.bytes-r.bytes
	o.taken = append(o.taken, r.First, r.end())
	r.Bind(nil, nil)
}

// all lists the stored results.
func (o *Outbox) all(yield func(*Result) bool) {
	for at := o.open.Front(); at != nil && yield(at.Value.(*Result)); {
		at = at.Next()
	}
}

// Earliest returns the time of the oldest row that may still be published.
func (o *Outbox) Earliest() int64 {
	o.collect()
	low := int64(math.MaxInt64)
	for r := range o.all {
		low = min(low, r.low)
	}
	return low
}

// settle notes that the publication of a result has ended.
func (o *Outbox) settle(r *Result) {
	o.settledMu.Lock()
	defer o.settledMu.Unlock()
	if o.orphaned != nil {
		o.orphaned(r.attempt.Failures())
	} else {
		o.settled = append(o.settled, r)
	}
}

// collect removes the results that were taken, and queues the failed rows of the others.
func (o *Outbox) collect() {
	o.settledMu.Lock()
	settled := o.settled
	o.settled = nil
	o.settledMu.Unlock()
	for _, r := range settled {
		attempt := r.attempt
		r.attempt = nil
		if !attempt.Failed() {
			o.Remove(r)
			o.backoff = 0
			continue
		}
		var left []int32
		for i := range attempt.Len() {
			if attempt.Err(i) != nil {
				left = append(left, batch.RowAt(r.Left, i))
			}
		}
		r.Left = left
		if len(o.again) == 0 {
			o.backoff = min(max(2*o.backoff, firstBackoff), mostBackoff)
			o.due = time.Now().Add(o.backoff)
		}
		at, _ := slices.BinarySearchFunc(o.again, r, func(a, b *Result) int { return cmp.Compare(a.First, b.First) })
		o.again = slices.Insert(o.again, at, r)
	}
}

// Next takes what may be published now that the writes up to durable are: results that are due again, or the first that
// is staged.
func (o *Outbox) Next(durable uint64, mayRepeat bool) (next Staged, found bool) {
	o.collect()
	if mayRepeat && len(o.again) > 0 && !time.Now().Before(o.due) {
		o.round, o.again = append(o.round, o.again...), nil
	}
	switch {
	case len(o.round) > 0:
		next.Result, o.round[0] = o.round[0], nil
		o.round = o.round[1:]
	case len(o.staged) > 0 && o.staged[0].write <= durable:
		next = o.staged[0]
		o.staged[0], o.stagedRows = (Staged{}), o.stagedRows-next.Rows.Rows
		if len(o.staged) == 1 {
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

// Attempt returns the rows of a result that are not taken yet, with new shares, which a window learns of. settled is called when they are.
func (o *Outbox) Attempt(r *Result, window *ack.Limit, settled func()) *batch.Batch {
	rows, left, log := new(*r.Rows), r.Left, o.logOf(r)
	if left != nil {
		rows = rows.Take(left)
	}
	r.attempt = ack.NewRoot(rows.Rows, nil)
	r.attempt.Locate(func(i int) (*ack.Log, int64) { return log, r.Offset(int(batch.RowAt(left, i))) })
	r.attempt.Notify(func() {
		o.settle(r)
		settled()
	})
	window.Add(r.attempt, int(r.bytes))
	rows.Acks = ack.Records(r.attempt)
	return rows
}

// Published reports whether no result waits for a publication, as far as Next has learnt.
func (o *Outbox) Published() bool { return len(o.staged)+len(o.again)+len(o.round) == 0 }

// UntilAgain returns the time until failed results are published again.
func (o *Outbox) UntilAgain() (wait time.Duration, pending bool) {
	return max(0, time.Until(o.due)), len(o.again) > 0
}

// Failing reports whether there are such results.
func (o *Outbox) Failing() bool {
	o.collect()
	return len(o.again) > 0
}

// SkipWait makes them due at once.
func (o *Outbox) SkipWait() {
	o.collect()
	o.due = time.Time{}
}

// Fence returns a function that reports whether all that is staged now has left. Neither needs the lock on the
// goroutine that calls Next.
func (o *Outbox) Fence() (passed func() bool) {
	until := o.released + len(o.staged)
	return func() bool { return o.released >= until }
}

// Size returns the rows that wait for their first publication, and the rows and bytes of the stored results.
func (o *Outbox) Size() (staged, stored int, bytes int64) { return o.stagedRows, o.rows, o.bytes }

// Unsent returns the stored rows that are neither taken nor on their way, and the bytes of all results.
func (o *Outbox) Unsent() (rows int, bytes int64) {
	o.collect()
	for r := range o.all {
		if r.attempt == nil {
			rows += r.Owed()
		}
	}
	return rows, o.bytes
}

// Abandon gives up the staged rows that are not stored.
func (o *Outbox) Abandon(giveUp func(*batch.Batch)) {
	o.staged = slices.DeleteFunc(o.staged, func(staged Staged) bool {
		if staged.Result == nil {
			o.stagedRows -= staged.Rows.Rows
			giveUp(staged.Rows)
		}
		return staged.Result == nil
	})
}

// Discard removes all results and returns the rows of Unsent. failed learns of rows on their way that fail afterwards,
// on any goroutine.
func (o *Outbox) Discard(failed func(rows int)) (unsent int) {
	o.settledMu.Lock()
	o.orphaned = failed
	o.settledMu.Unlock()
	unsent, _ = o.Unsent()
	for _, r := range slices.Collect(o.all) {
		o.Remove(r)
	}
	return unsent
}
