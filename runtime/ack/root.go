package ack

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"nervix/runtime/invariant"
)

// Root tracks the records of one source attempt.
type Root struct {
	records  []record
	single   [1]record    // the records of a root with one
	open     atomic.Int64 // records that are not settled yet
	progress atomic.Int64 // monotonic nanoseconds of the last sign of life
	tracker  *Tracker

	// parents are kept alive by this root; settled observes each record once. See Intercept.
	parents []Set
	settled func(record int, err error)
	// above returns the share that a record of this root stands for; nil for the root of a source.
	above func(record int) Share

	// items numbers the records of a root whose rows are elements of lists; nil for others. See Set.Items.
	items []uint32

	// positions returns where a record lies; nil when its source has no positions.
	positions func(record int) (*Log, int64)
	// forwarded is set for rows that another node sent, and returns their positions. See Forwarded.
	forwarded func(record int) Position
	// vouched is the last time at which the sender of forwarded rows still awaited them. disowned is set once the
	// sender has failed them. See Standing.
	vouched  atomic.Pointer[time.Time]
	disowned atomic.Bool
	// muted counts the holders of shares that have fallen silent. See Share.Mute.
	muted atomic.Int32
	// ended is called when every record is settled; it may be nil.
	ended func()

	// counter tells that the only record stands for rows whose source awaits nothing. See Uniform.
	counter bool

	// Patient tells that the source reads on meanwhile, and that no sender waits for an answer. It is set before any share is handed out.
	Patient bool

	failed atomic.Bool // some record has failed, so that errors is worth a look

	// limit counts the attempt with its weight; nil for none. hurried is set under the lock.
	limit   *Limit
	weight  int64
	hurried atomic.Bool

	mu       sync.Mutex
	errors   map[int]error
	waiters  []*waiter     // of the holders that Hurry must tell
	finished bool          // every record is settled
	done     chan struct{} // closed when finished; nil while nobody waits
}

// record packs the open shares and the outcome of one record into one word, so that a success takes one atomic step.
// The bits above failedBit are the number of open shares less one: a new record needs no store, and one without open
// shares is negative.
//
// Invariant: every share is resolved once, so that the count never falls below none. Only the holder of an open
// share forks it, so that the count never rises from none. Either breach would acknowledge a record too early.
type record struct{ atomic.Int64 }

const failedBit, oneShare = 1, 2

func (r *record) failed() bool { return r.Load()&failedBit != 0 }

// pending reports whether the word of a record has no outcome.
func pending(word int64) bool { return word >= 0 && word&failedBit == 0 }

// epoch anchors progress times to the monotonic clock.
var epoch = time.Now()

func monotonic() int64 { return int64(time.Since(epoch)) }

// NewRoot starts the tracking of n records, each with one open share. A tracker may be nil.
func NewRoot(n int, tracker *Tracker) *Root {
	root := &Root{tracker: tracker}
	if root.records = root.single[:]; n != 1 {
		root.records = make([]record, n)
	}
	root.open.Store(int64(n))
	root.Alive()
	if tracker != nil {
		tracker.add(root)
	}
	if n == 0 {
		root.finish()
	}
	return root
}

// Notify sets what is called when every record is settled. It runs on the goroutine that settles the last one
// and must not block. It is set before any share is handed out.
func (r *Root) Notify(ended func()) { r.ended = ended }

// Len is the number of records.
func (r *Root) Len() int { return len(r.records) }

// Done is closed when every record is settled.
func (r *Root) Done() <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.done == nil {
		r.done = make(chan struct{})
		if r.finished {
			close(r.done)
		}
	}
	return r.done
}

// Err returns the failure of a settled record; nil means success. Call it after Done or Abandon: a record
// that is being failed at the same time by another goroutine is never taken for a success.
func (r *Root) Err(i int) error {
	if !r.records[i].failed() {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.errors[i]
}

// Failed reports whether any record failed so far.
func (r *Root) Failed() bool { return r.failed.Load() }

// Failures is the number of records that failed so far.
func (r *Root) Failures() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.errors)
}

// Alive reports progress, which re-arms the inactivity timeout of the waiting source.
func (r *Root) Alive() {
	r.progress.Store(monotonic())
	for _, parent := range r.parents {
		parent.Alive()
	}
}

// Silence is the time since the last progress.
func (r *Root) Silence() time.Duration { return time.Duration(monotonic() - r.progress.Load()) }

// Wait returns when every record is settled, when silence reaches the timeout (a timeout of zero
// waits for ever) or when the context ends; it reports whether all records are settled. Records
// that are still open afterwards are failed with Abandon.
func (r *Root) Wait(ctx context.Context, timeout time.Duration) (bool, error) {
	if timeout <= 0 {
		select {
		case <-r.Done():
			return true, nil
		case <-ctx.Done():
			return false, ctx.Err()
		}
	}
	done := r.Done()
	timer := time.NewTimer(timeout)
	defer timer.Stop()
	for {
		select {
		case <-done:
			return true, nil
		case <-ctx.Done():
			return false, ctx.Err()
		case <-timer.C:
			silence := r.Silence()
			if silence >= timeout {
				return false, nil
			}
			timer.Reset(timeout - silence)
		}
	}
}

// Abandon fails every record that is still open.
func (r *Root) Abandon(err error) {
	for i := range r.records {
		r.count(r.settle(i, err))
	}
}

// add opens n more shares of a record.
func (r *Root) add(i, n int) {
	opened := int64(n) * oneShare
	word := r.records[i].Add(opened)
	invariant.Check(n == 0 || word >= opened, "only an open share is forked")
}

// resolve closes n shares of a record.
func (r *Root) resolve(i, n int, err error) { r.count(r.close(i, n, err)) }

// close is resolve for a caller that gives the result to count.
func (r *Root) close(i, n int, err error) (settled int) {
	if err != nil {
		settled = r.settle(i, err)
	}
	closed := int64(n) * oneShare
	word := r.records[i].Add(-closed)
	invariant.Check(word >= -oneShare, "a share is resolved once")
	if word >= 0 || !pending(word+closed) {
		return settled
	}
	if r.settled != nil {
		r.settled(i, nil)
	}
	return 1
}

// settle fails a record and returns 1. For one that has an outcome it has no effect, and returns 0.
func (r *Root) settle(i int, err error) int {
	if !r.fail(i, err) {
		return 0
	}
	if r.settled != nil {
		r.settled(i, err)
	}
	return 1
}

// count takes settled records from the open ones. The root may be nil if there are none.
func (r *Root) count(settled int) {
	if settled > 0 && r.open.Add(-int64(settled)) == 0 {
		r.finish()
	}
}

// fail gives a record its failure and reports whether it had no outcome yet.
func (r *Root) fail(i int, err error) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	for marked := false; !marked; {
		word := r.records[i].Load()
		if !pending(word) {
			return false
		}
		marked = r.records[i].CompareAndSwap(word, word|failedBit)
	}
	if r.errors == nil {
		r.errors = map[int]error{}
	}
	r.errors[i] = err
	r.failed.Store(true)
	return true
}

func (r *Root) finish() {
	if r.limit != nil {
		r.limit.remove(r)
	}
	if r.tracker != nil && r.Failed() && !r.counter {
		r.tracker.failures.Add(1)
	}
	r.mu.Lock()
	if r.finished = true; r.done != nil {
		close(r.done)
	}
	r.mu.Unlock()
	if r.tracker != nil {
		r.tracker.remove(r)
	}
	if r.ended != nil {
		r.ended()
	}
}
