package postgres

import (
	"context"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/zeebo/xxh3"

	"nervix/generated/checkpoint"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
)

// mark is a place between two changes. Its fields are those of checkpoint.Capture.
type mark struct {
	position, changes uint64
	next              int64
	commit            uint64
	commitTime        int64
}

func markOf(at *checkpoint.Capture) mark {
	return mark{at.Position, at.Changes, at.Next, at.Commit, at.CommitTime}
}

// pass raises an offset beyond the skips up to a position, and returns the other skips.
func pass(skips []checkpoint.OffsetSkip, position uint64, next *int64) []checkpoint.OffsetSkip {
	for ; len(skips) > 0 && skips[0].Position <= position; skips = skips[1:] {
		*next = max(*next, skips[0].Next)
	}
	return skips
}

// highest returns an offset above those that are settled or skipped.
func highest(at *checkpoint.Capture) int64 {
	next := at.Next
	pass(at.Skips, math.MaxUint64, &next)
	return next
}

// bookmark saves how far the changes are settled. It outlives the sessions: after a save with an unknown outcome, the store may
// answer with less than it has after the next crash.
type bookmark struct {
	store connector.OffsetStore
	// raised tells whether every node can read the fields that release 4 lacks.
	raised func() bool
	// moved tells that records were settled, and confirmed is the position that was saved last.
	moved     chan struct{}
	confirmed atomic.Uint64
	writing   sync.Mutex
	saved     uint64 // the version; it belongs to the writer

	mu sync.Mutex
	// offsets has a Capture once the source has begun. Its lists are replaced, never changed.
	offsets checkpoint.Offsets
	version uint64
	log     *ack.Log
	// committed is the offset of the first record that is not settled.
	committed int64
	// lapped is called when the position lap is settled; nil without one.
	lap    uint64
	lapped func()
}

func loadBookmark(ctx context.Context, store connector.OffsetStore, raised func() bool) (*bookmark, error) {
	saved, err := store.Load(ctx)
	if err != nil {
		return nil, err
	}
	b := &bookmark{store: store, raised: raised, moved: make(chan struct{}, 1)}
	if saved != nil && saved.Capture != nil {
		b.offsets, b.version = *saved.Clone(), 1
		b.open()
	}
	return b, nil
}

// open makes the log of the present count. Its ID is stored, and must not change.
func (b *bookmark) open() {
	at := b.offsets.Capture
	b.log, b.committed = &ack.Log{ID: xxh3.HashString(fmt.Sprintf("postgres %d %s %d", at.System, b.offsets.Topic, at.First))}, at.Next
	b.log.Open(at.Next)
}

// recount begins another log. Its offsets lie above all earlier ones, also those that a restored backup knows nothing of.
func (b *bookmark) recount(slot string, rewind uint64, at checkpoint.Capture) {
	b.mu.Lock()
	defer b.mu.Unlock()
	at.First = time.Now().UnixNano()
	if before := b.offsets.Capture; before != nil {
		const delivered = 1 << 32 // more than can have been delivered without being saved
		if at.First < highest(before) {
			at.First = highest(before) + delivered
		}
	}
	at.Next, at.Skips = at.First, nil
	at.Commit, at.CommitTime = at.Position, 0
	b.offsets = checkpoint.Offsets{Topic: slot, Rewind: rewind, Capture: &at}
	b.version++
	b.open()
}

// current returns what is settled; the zero value before the source has begun.
func (b *bookmark) current() (at checkpoint.Capture) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.offsets.Capture != nil {
		at = *b.offsets.Capture
	}
	return at
}

// change alters what the next save writes. It settles no record.
func (b *bookmark) change(alter func(*checkpoint.Capture)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	alter(b.offsets.Capture)
	b.version++
}

// skip keeps the offsets below next from the changes at a position and behind it. It replaces the skips from there on, so
// next must not lie below theirs.
func (b *bookmark) skip(position uint64, next int64) {
	b.change(func(at *checkpoint.Capture) {
		earlier := slices.DeleteFunc(slices.Clone(at.Skips), func(other checkpoint.OffsetSkip) bool { return other.Position >= position })
		at.Skips = pass(append(earlier, checkpoint.OffsetSkip{Position: position, Next: next}), at.Position, &at.Next)
	})
}

// settle notes that everything before a mark is done.
func (b *bookmark) settle(to mark) {
	b.mu.Lock()
	defer b.mu.Unlock()
	at := b.offsets.Capture
	if to == markOf(at) && to.next == b.committed {
		return
	}
	if to.next != b.committed {
		select {
		case b.moved <- struct{}{}:
		default:
		}
	}
	at.Position, at.Changes, at.Next, b.committed = to.position, to.changes, max(at.Next, to.next), to.next
	at.Commit, at.CommitTime = to.commit, to.commitTime
	at.Skips = pass(at.Skips, at.Position, &at.Next)
	b.version++
	b.endLap()
}

// beginLap has the end of a lap called once a position is settled, unless an earlier one still lasts.
func (b *bookmark) beginLap(position uint64, begin func() (end func())) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.lapped == nil {
		b.lap, b.lapped = position, begin()
		b.endLap()
	}
}

func (b *bookmark) endLap() {
	if b.lapped != nil && b.offsets.Capture.Position >= b.lap {
		b.lapped()
		b.lapped = nil
	}
}

// save returns when what the bookmark holds now is durable. Only then may state forget the records, and the slot their WAL.
func (b *bookmark) save(ctx context.Context, timeout time.Duration) error {
	b.writing.Lock()
	defer b.writing.Unlock()
	b.mu.Lock()
	offsets, at, version, log, committed := b.offsets, *b.offsets.Capture, b.version, b.log, b.committed
	b.mu.Unlock()
	if version == b.saved {
		return nil
	}
	limit, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	offsets.Capture = &at
	if !b.raised() {
		offsets.Capture = &checkpoint.Capture{
			System: at.System, Timeline: at.Timeline, Publication: at.Publication, Position: at.Position, Changes: at.Changes,
			First: at.First, Next: at.Next, Asked: at.Asked, Tables: at.Tables,
		}
	}
	if err := b.store.Save(limit, &offsets); err != nil {
		return err
	}
	b.saved = version
	log.Committed.Store(committed)
	b.confirmed.Store(at.Position)
	return nil
}
