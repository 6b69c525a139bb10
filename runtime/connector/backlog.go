package connector

import (
	"context"
	"sync/atomic"
	"time"
)

// linkTimeout is how long a link waits for a successor. It takes records that other consumers could have.
const linkTimeout = time.Minute

// Link is a connection that stays open while a source is replaced by its successor. The link goes on receiving meanwhile, within bounds.
type Link interface {
	// Close ends the link within a bounded time and keeps what it received in the backlog.
	Close()
}

// DropReason tells why a source gave up records that it had received.
type DropReason string

// The reasons of Backlog.Drop.
const (
	DropOverrun  DropReason = "the graph did not keep up"
	DropHeld     DropReason = "ON QUIESCE had no room for them during a hold"
	DropOversize DropReason = "they exceed the largest message of the source"
)

// Backlog holds the records that a source has taken from its system but could not admit before it ended. The next source of
// the same ingestor admits them. A source needs no Backlog if its system delivers such records again.
//
// A Backlog belongs to the running source, and to the engine while no source runs.
type Backlog struct {
	// Lost is called for records that no source will admit; it may be nil.
	Lost func(records int)
	// Dropped is told of records for which a source had no room, and why. It may be nil. Any goroutine may call it.
	Dropped func(records int, why DropReason)
	// Continued is set by the engine before it ends a source that will have a successor.
	Continued atomic.Bool

	claim  func() Link // nil without a link
	groups []Payloads
	bytes  atomic.Int64
	away   atomic.Pointer[absence] // nil unless a gap is yet to be reported
}

// absence is a time without a subscription. what begins the text of its gap.
type absence struct {
	since time.Time
	what  string
}

// Away begins a gap. A source calls it on losing its connection to a system that keeps no records. It is safe for concurrent use.
func (b *Backlog) Away() {
	b.away.CompareAndSwap(nil, &absence{time.Now(), "the connection was lost for at least "})
}

// Unsubscribed begins a gap. A source calls it on ending its own subscription, for instance because the successor cannot
// take the subscription over. It is safe for concurrent use.
func (b *Backlog) Unsubscribed() {
	b.away.CompareAndSwap(nil, &absence{time.Now(), "the time between its last subscription and this one was about "})
}

// Denied begins a gap. A source calls it when the server refuses its subscription. It is safe for concurrent use.
func (b *Backlog) Denied() {
	b.away.CompareAndSwap(nil, &absence{time.Now(), "the server denied the subscription for "})
}

// Back ends the open gap, if there is any, and reports its length to the notices. A source calls it whenever it has
// subscribed, because a predecessor may have begun the gap. It is safe for concurrent use.
func (b *Backlog) Back(notices *Notices) {
	if away := b.away.Swap(nil); away != nil {
		notices.Gap(0, away.what+time.Since(away.since).Round(time.Millisecond).String()+
			", and the other side keeps nothing; what was published meanwhile is missing")
	}
}

// Bytes is the size of the records. It is safe for concurrent use.
func (b *Backlog) Bytes() int64 { return b.bytes.Load() }

// Keep stores a group of Records for the next source, and takes its memory over. A source calls it as it ends. The group
// counts as lost if the backlog already holds room bytes.
func (b *Backlog) Keep(group Payloads, room int64) {
	if b.Bytes() >= room {
		b.lose(len(group.Records))
		return
	}
	b.groups = append(b.groups, group)
	b.bytes.Add(int64(group.Size()))
}

// Admit brings the stored records into the graph in order, and waits during holds. A source calls it before it admits newer
// records. After an error the remaining records stay stored. A link that the source has not claimed is closed first.
func (b *Backlog) Admit(ctx context.Context, admission Admission) error {
	if link := b.Claim(); link != nil {
		link.Close()
	}
	for len(b.groups) > 0 {
		if _, err := AdmitSuspended(ctx, admission, b.groups[0]); err != nil {
			return err
		}
		b.bytes.Add(-int64(b.groups[0].Size()))
		b.groups[0], b.groups = Payloads{}, b.groups[1:]
	}
	return nil
}

// Leave keeps a link open for the successor, and closes the link if no successor claims it within a minute. A source must
// not use the backlog after this call.
func (b *Backlog) Leave(link Link) {
	closed := make(chan struct{})
	timer := time.AfterFunc(linkTimeout, func() {
		defer close(closed)
		link.Close()
	})
	b.claim = func() Link {
		if timer.Stop() {
			return link
		}
		<-closed
		return nil
	}
}

// Claim returns the link that the predecessor has left, or nil if no link is open. A source calls it before any other method.
func (b *Backlog) Claim() Link {
	claim := b.claim
	if b.claim = nil; claim == nil {
		return nil
	}
	return claim()
}

// Discard closes the link, and counts the stored records as lost. The engine calls it when no source will admit them.
func (b *Backlog) Discard() {
	if link := b.Claim(); link != nil {
		link.Close()
	}
	records := 0
	for _, group := range b.groups {
		records += len(group.Records)
	}
	b.groups = nil
	b.bytes.Store(0)
	b.lose(records)
}

// Drop counts records that the source received and gives up. It is safe for concurrent use.
func (b *Backlog) Drop(records int, why DropReason) {
	if records > 0 && b.Dropped != nil {
		b.Dropped(records, why)
	}
}

func (b *Backlog) lose(records int) {
	if records > 0 && b.Lost != nil {
		b.Lost(records)
	}
}
