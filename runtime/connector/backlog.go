package connector

import (
	"context"
	"sync/atomic"
	"time"
)

// linkTimeout is how long a link waits for a successor. It takes records that other consumers could have.
const linkTimeout = time.Minute

// Link is a connection that goes on receiving, within bounds, between a source and its successor.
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

// Backlog holds the records that a source took from its system and could not admit before it ended, for the
// source that takes its place. A system that delivers again needs none.
//
// It belongs to the running source of its ingestor, and to the execution while there is none.
type Backlog struct {
	// Lost is called for records that no source will admit; it may be nil.
	Lost func(records int)
	// Dropped is told of records for which a source had no room, and why. It may be nil. Any goroutine may call it.
	Dropped func(records int, why DropReason)
	// Continued tells a source that ends now that a successor follows.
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

// Away notes that a connection was lost to a system which keeps nothing. It is safe for concurrent use.
func (b *Backlog) Away() {
	b.away.CompareAndSwap(nil, &absence{time.Now(), "the connection was lost for at least "})
}

// Unsubscribed is Away for a subscription that was ended on this side, as one is that a successor cannot take over.
func (b *Backlog) Unsubscribed() {
	b.away.CompareAndSwap(nil, &absence{time.Now(), "the time between its last subscription and this one was about "})
}

// Denied is Away for a subscription that the other side does not allow.
func (b *Backlog) Denied() {
	b.away.CompareAndSwap(nil, &absence{time.Now(), "the server denied the subscription for "})
}

// Back reports the gap since Away, Unsubscribed or Denied, also if that was a predecessor's. It is safe for concurrent use.
func (b *Backlog) Back(notices *Notices) {
	if away := b.away.Swap(nil); away != nil {
		notices.Gap(0, away.what+time.Since(away.since).Round(time.Millisecond).String()+
			", and the other side keeps nothing; what was published meanwhile is missing")
	}
}

// Bytes is the size of the records. It is safe for concurrent use.
func (b *Backlog) Bytes() int64 { return b.bytes.Load() }

// Keep takes over a group of Records with its memory. The group is lost when the backlog holds room bytes already.
func (b *Backlog) Keep(group Payloads, room int64) {
	if b.Bytes() >= room {
		b.lose(len(group.Records))
		return
	}
	b.groups = append(b.groups, group)
	b.bytes.Add(int64(group.Size()))
}

// Admit brings the records into the graph in order and waits out holds. With an error the rest stays.
// A link that the source has not claimed is closed first.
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

// Leave keeps a link for the successor, and closes it when none comes. It is the last call of a source.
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

// Claim takes over the link of the predecessor; nil when none is open. It is the first call of a source.
func (b *Backlog) Claim() Link {
	claim := b.claim
	if b.claim = nil; claim == nil {
		return nil
	}
	return claim()
}

// Discard closes the link and gives the records up as lost.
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
