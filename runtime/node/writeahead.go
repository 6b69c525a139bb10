package node

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"nervix/runtime/ack"
	"nervix/runtime/branch"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/outbox"
	"nervix/runtime/node/position"
	"nervix/runtime/store/nodestate"
)

// writeAhead lets the state of a processor take rows over from their sources. A source would otherwise wait until its
// rows have left, and a window longer than its in-flight limit would never close.
//
// One write holds three things: the state of the transform, the positions of the rows that went into it, and the
// results that came out. Two invariants make each record count exactly once:
//
//   - A source hears of success only after the write that holds the position of its record.
//   - A result is published only after the write that holds it, and stays stored until its consumers have taken it.
//
// Publishing before the write would save a sync. After a crash, the records would then come in another order and
// fill other windows than those that consumers have already seen.
//
// Rows that no source awaits pass without waiting for a write. The write-ahead state goes on to the successors of its task.
type writeAhead struct {
	urgent chan struct{}
	task   atomic.Pointer[Task]
	// gathering tells that a timer will ask for the next write.
	gathering atomic.Bool

	// mu is held while the transform changes and while it is captured. Nothing is published under it, so that a
	// task at a full relay keeps nobody from saving.
	mu      sync.Mutex
	seen    position.Set
	outbox  *outbox.Outbox
	settled func()    // is told when consumers have settled a result
	waiting []ack.Set // for the next write
	// Captures are numbered. The last one that anything waits for is wanted, and the last one that was written durable.
	captured, wanted, durable uint64
	failed                    error // of the last write
}

func newWriteAhead() *writeAhead {
	c := &writeAhead{urgent: make(chan struct{}, 1), outbox: outbox.New()}
	c.settled = func() {
		c.urge()
		c.task.Load().wakeUp()
	}
	return c
}

// keep gives the task a write-ahead state.
func (t *Task) keep(c *writeAhead) {
	t.writeAhead = c
	c.task.Store(t)
	if t.part.Count > 1 {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.outbox.EnterBranch(t.branchName)
		outbox.DivideResults(c.outbox, t.part, t.branchName)
	}
}

// gatherTime is how long patient rows gather for a write. Much of its cost is by key and not by row, and writes would
// otherwise follow each other as fast as the disk allows.
const gatherTime = 30 * time.Millisecond

// gather puts the next write off if nobody is in a hurry for these rows, and otherwise asks for it at once.
func (c *writeAhead) gather(rows ack.Set) {
	if !rows.Patient() {
		c.urgeNow()
	} else if !c.gathering.Swap(true) {
		time.AfterFunc(gatherTime, func() {
			c.gathering.Store(false)
			c.urgeNow()
		})
	}
}

func (c *writeAhead) urge() {
	if !c.gathering.Load() {
		c.urgeNow()
	}
}

func (c *writeAhead) urgeNow() {
	select {
	case c.urgent <- struct{}{}:
	default:
	}
}

// want asks for a write and returns its number. The caller holds the lock.
func (c *writeAhead) want() uint64 {
	c.wanted = c.captured + 1
	c.urge()
	return c.wanted
}

// acknowledge settles shares with the outcome of the next write. The caller holds the lock.
func (c *writeAhead) acknowledge(shares ack.Set) {
	c.waiting = append(c.waiting, shares)
	c.want()
}

// changeState runs a change of the transform, then publishes those of its results that need not wait.
func (t *Task) changeState(ctx context.Context, change func()) {
	c := t.writeAhead
	c.mu.Lock()
	t.staging, t.persisting, t.persistBytes = true, false, 0
	done := t.machine.Work.Done
	if t.stateful.StoresResults() {
		t.mustPersist()
	}
	change()
	t.staging, t.taking, t.machine.Work.Done = false, false, done
	c.mu.Unlock()
	t.release(ctx)
	t.runPostponed(ctx)
}

// mustPersist tells that the sources of the running change are acknowledged, so its results must be persisted and its
// programs must not be cancelled, even if the task is halted.
func (t *Task) mustPersist() { t.persisting, t.machine.Work.Done = true, nil }

// takeOver takes the shares of the rows, and leaves out of the selection what the state has seen before. It pins the
// branches of the batch; the caller unpins them.
func (t *Task) takeOver(r *operator.Rows) {
	c := t.writeAhead
	var ended map[*branch.Key]bool // an expiring branch refuses pins before it counts as evicted
	for _, key := range r.Keys.Table {
		if key.Pin() {
			continue
		}
		if ended == nil {
			ended = map[*branch.Key]bool{}
		}
		ended[key] = true
	}
	fresh := make([]int32, 0, r.Frame.Rows)
	if t.positions != nil {
		t.positions = append(t.positions[:0], make([]ack.Position, r.Frame.Rows)...)
		r.Positions = t.positions
	}
	c.seen.BeginBatch()
	for row := range r.Frame.Rows {
		share := r.Acks.Row(row)
		switch {
		case !share.Awaited():
			fresh = append(fresh, int32(row))
		case operator.Dismiss(share):
			r.Acks.Remove(row)
		case c.failed != nil:
			// A sender without positions would add another copy with each attempt.
			r.Acks.Remove(row).Resolve(c.failed)
		case ended != nil && ended[r.Keys.Key(row)]:
			r.Acks.Remove(row).Resolve(ack.ErrEvicted)
		default:
			at := share.Position()
			if c.seen.Add(at) {
				fresh = append(fresh, int32(row))
			}
			if r.Positions != nil {
				r.Positions[row] = at
			}
		}
	}
	c.gather(r.Acks)
	// A repetition waits too: the write that holds its first copy may still fail.
	c.acknowledge(r.Acks)
	r.Acks = ack.Set{}
	if len(fresh) < r.Frame.Rows {
		r.Frame.Selection = fresh
	}
	t.taking = true
	t.mustPersist()
}

// capture adds the positions and results to the changes of a transform. The caller holds the lock.
func (c *writeAhead) capture(changes *nodestate.Changes, whole bool) {
	c.seen.Capture(changes, whole)
	committed := c.outbox.Capture(changes, whole)
	if c.wanted <= c.durable && len(changes.Named) == 0 && c.failed == nil {
		return
	}
	c.captured++
	number, waiting, settled := c.captured, c.waiting, changes.Settled
	c.waiting = nil
	changes.Settled = func(err error) {
		if settled != nil {
			settled(err)
		}
		for _, set := range waiting {
			set.Resolve(err)
		}
		c.mu.Lock()
		c.failed = err
		if err == nil {
			c.durable = number
			c.outbox.Commit(committed)
		}
		c.mu.Unlock()
		c.task.Load().wakeUp()
	}
}

// skipWrite stands for a write in a process without a store.
func (c *writeAhead) skipWrite() {
	select {
	case <-c.urgent:
	default:
		return
	}
	var changes nodestate.Changes
	c.mu.Lock()
	c.capture(&changes, false)
	c.mu.Unlock()
	if changes.Settled != nil {
		changes.Settled(nil)
	}
}

// writing reports whether rows wait for a write that can be expected. The caller holds the lock.
func (c *writeAhead) writing() bool { return c.wanted > c.durable && c.failed == nil }

// awaitWrite publishes what the next write makes durable. After a failed write the results stay with the state.
func (t *Task) awaitWrite(ctx context.Context) {
	for c := t.writeAhead; c != nil && ctx.Err() == nil; {
		c.mu.Lock()
		writing := c.writing()
		c.mu.Unlock()
		t.release(ctx)
		if !writing {
			return
		}
		select {
		case <-t.notify:
		case <-ctx.Done():
		}
	}
}

// measure returns the work that a drain waits for, and the rows and bytes of the stored results.
func (c *writeAhead) measure() (pending, rows int, bytes int64) {
	if c == nil {
		return 0, 0, 0
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	pending, rows, bytes = c.outbox.Size()
	if c.failed != nil {
		pending = 0
	}
	if c.writing() {
		pending = max(pending, 1)
	}
	return pending, rows, bytes
}

// savedPart is what a checkpointer keeps of a processor.
type savedPart struct {
	writeAhead *writeAhead
	transform  operator.SavedTransform
}

// Urgent delivers when sources or results wait for a write.
func (p savedPart) Urgent() <-chan struct{} { return p.writeAhead.urgent }

// Kept implements nodestate.Part.
func (p savedPart) Kept() { p.transform.Saving(true, nil) }

// Released implements nodestate.Part.
func (p savedPart) Released(cause error) { p.transform.Saving(false, cause) }

// Capture runs between two changes of the transform.
func (p savedPart) Capture(_ context.Context, whole bool) (nodestate.Changes, error) {
	p.writeAhead.mu.Lock()
	defer p.writeAhead.mu.Unlock()
	changes := p.transform.Capture(whole)
	p.writeAhead.capture(&changes, whole)
	if whole {
		p.writeAhead.task.Load().capturePartitions(&changes)
	}
	return changes, nil
}
