package connector

import (
	"context"
	"math"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/ack"
)

// InFlight tracks the attempts that one instance of a source has admitted and not yet acknowledged, oldest first. Usually
// only one attempt is open, so that the next records gather into a large group. Several are open while outcomes wait for a
// distant flush or commit.
//
// In its loop a source reads up to Room records, admits them, passes the attempt to Add, and calls Collect. To stop, the
// source ends the context of Add and calls Collect with all. An InFlight belongs to one goroutine.
type InFlight struct {
	// Most bounds the open records. A source sets it if its system limits unacknowledged records.
	Most int
	// Longest is the age at which an open attempt asks for an early flush or commit; 0 for never.
	Longest time.Duration
	// Ahead allows several open attempts even if outcomes come quickly, for a source whose records need not gather.
	Ahead bool

	limit   *ack.Limit
	group   int
	timeout time.Duration
	open    []openAttempt
	records int
}

type openAttempt struct {
	Attempt
	// running ends with the attempt, and settled is closed when its outcomes may be read.
	running context.Context
	settled chan struct{}
}

// NewInFlight returns an InFlight without attempts. Its arguments come from the SourceConfig.
func NewInFlight(delivery revision.Delivery, limit *ack.Limit) *InFlight {
	group, _ := GroupBounds(delivery)
	return &InFlight{Most: math.MaxInt, limit: limit, group: group, timeout: time.Duration(delivery.AckTimeout)}
}

// Empty reports whether no attempt is open.
func (f *InFlight) Empty() bool { return len(f.open) == 0 }

// Room returns how many records the next attempt may have. At 0 the source must Collect before it admits more.
func (f *InFlight) Room() int {
	switch {
	case f.Empty():
	case !f.limit.Defers() && !f.Ahead:
		return 0
	case !f.limit.Grows():
		return max(0, min(f.group, f.Most)-f.records)
	}
	return max(0, min(f.group, f.Most-f.records))
}

// Add tracks an attempt that Admit has returned. Records that are still open at the ACK TIMEOUT or the end of the context fail.
func (f *InFlight) Add(ctx context.Context, attempt Attempt) {
	running, end := context.WithCancel(ctx)
	settled := make(chan struct{})
	f.open, f.records = append(f.open, openAttempt{attempt, running, settled}), f.records+attempt.Len()
	go func() {
		defer end()
		defer close(settled)
		if f.Longest > 0 {
			defer time.AfterFunc(f.Longest, f.limit.Hurry).Stop()
		}
		_ = Settle(ctx, attempt, f.timeout) // it fails only without an attempt
	}()
}

// Until returns a context that ends with ctx, or when the oldest attempt ends. A source waits for new records under this
// context, so that it collects outcomes in time. ctx must be the context that Add was given.
func (f *InFlight) Until(ctx context.Context) context.Context {
	if f.Empty() {
		return ctx
	}
	return f.open[0].running
}

// Collect removes the oldest attempts as far as they have ended, and calls outcome for each of their records in order, with
// nil for a success. If there is no Room, Collect waits for the oldest attempt. With all, or after a failed record, it waits
// for every attempt.
func (f *InFlight) Collect(all bool, outcome func(error)) {
	for first := true; !f.Empty(); first = false {
		next := f.open[0]
		if next.running.Err() == nil {
			if !all && (!first || f.Room() > 0) {
				return
			}
			// A single group that is not full shows a slow source, whose records may as well share a short flush.
			if f.limit.Defers() || f.records >= f.group {
				f.limit.Hurry()
			}
		}
		f.limit.Await(true)
		<-next.settled
		f.limit.Await(false)
		f.open[0] = openAttempt{}
		f.open, f.records = f.open[1:], f.records-next.Len()
		for record := range next.Len() {
			err := next.Err(record)
			all = all || err != nil
			outcome(err)
		}
	}
}
