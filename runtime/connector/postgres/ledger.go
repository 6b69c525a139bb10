package postgres

import (
	"context"
	"fmt"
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
}

// ledger holds what is settled, and saves it. It outlives the sessions: after a save with an unknown outcome, the store may
// answer with less than it has after the next crash.
type ledger struct {
	store connector.OffsetStore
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

func loadLedger(ctx context.Context, store connector.OffsetStore) (*ledger, error) {
	saved, err := store.Load(ctx)
	if err != nil {
		return nil, err
	}
	l := &ledger{store: store, moved: make(chan struct{}, 1)}
	if saved != nil && saved.Capture != nil {
		l.offsets, l.version = *saved.Clone(), 1
		l.open()
	}
	return l, nil
}

// open makes the log of the present count. Its ID is stored, and must not change.
func (l *ledger) open() {
	at := l.offsets.Capture
	l.log, l.committed = &ack.Log{ID: xxh3.HashString(fmt.Sprintf("postgres %d %s %d", at.System, l.offsets.Topic, at.First))}, at.Next
	l.log.Open(at.Next)
}

// recount begins another log. Its offsets lie above all earlier ones, also those that a restored backup knows nothing of.
func (l *ledger) recount(slot string, rewind uint64, at checkpoint.Capture) {
	l.mu.Lock()
	defer l.mu.Unlock()
	at.First = time.Now().UnixNano()
	if before := l.offsets.Capture; before != nil {
		const delivered = 1 << 32 // more than can have been delivered without being saved
		if at.First < before.Next {
			at.First = before.Next + delivered
		}
	}
	at.Next = at.First
	l.offsets = checkpoint.Offsets{Topic: slot, Rewind: rewind, Capture: &at}
	l.version++
	l.open()
}

// current returns what is settled; the zero value before the source has begun.
func (l *ledger) current() (at checkpoint.Capture) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.offsets.Capture != nil {
		at = *l.offsets.Capture
	}
	return at
}

// change alters what the next save writes. It settles no record.
func (l *ledger) change(alter func(*checkpoint.Capture)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	alter(l.offsets.Capture)
	l.version++
}

// settle notes that everything before a mark is done.
func (l *ledger) settle(to mark) {
	l.mu.Lock()
	defer l.mu.Unlock()
	at := l.offsets.Capture
	if to == (mark{at.Position, at.Changes, l.committed}) {
		return
	}
	if to.next != l.committed {
		select {
		case l.moved <- struct{}{}:
		default:
		}
	}
	at.Position, at.Changes, at.Next, l.committed = to.position, to.changes, to.next, to.next
	l.version++
	l.endLap()
}

// beginLap has the end of a lap called once a position is settled, unless an earlier one still lasts.
func (l *ledger) beginLap(position uint64, begin func() (end func())) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lapped == nil {
		l.lap, l.lapped = position, begin()
		l.endLap()
	}
}

func (l *ledger) endLap() {
	if l.lapped != nil && l.offsets.Capture.Position >= l.lap {
		l.lapped()
		l.lapped = nil
	}
}

// save returns when what the ledger holds now is durable. Only then may state forget the records, and the slot their WAL.
func (l *ledger) save(ctx context.Context, timeout time.Duration) error {
	l.writing.Lock()
	defer l.writing.Unlock()
	l.mu.Lock()
	offsets, at, version, log, committed := l.offsets, *l.offsets.Capture, l.version, l.log, l.committed
	l.mu.Unlock()
	if version == l.saved {
		return nil
	}
	limit, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	offsets.Capture = &at
	if err := l.store.Save(limit, &offsets); err != nil {
		return err
	}
	l.saved = version
	log.Committed.Store(committed)
	l.confirmed.Store(at.Position)
	return nil
}
