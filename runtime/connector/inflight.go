package connector

import (
	"context"
	"math"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/ack"
)

// InFlight are the open attempts of one instance of a source, oldest first. There is one at a time, so that records gather
// meanwhile, unless the limit defers. They belong to one goroutine, which ends the context of Add and then calls Collect for all.
type InFlight struct {
	// Most bounds the open records, where the system does.
	Most int
	// Longest is the age at which an open attempt is hurried; 0 for never.
	Longest time.Duration
	// Ahead lets several attempts be open even if the limit does not defer, for a source whose records need not gather.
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

// NewInFlight returns those of an instance that has admitted nothing.
func NewInFlight(delivery revision.Delivery, limit *ack.Limit) *InFlight {
	group, _ := GroupBounds(delivery)
	return &InFlight{Most: math.MaxInt, limit: limit, group: group, timeout: time.Duration(delivery.AckTimeout)}
}

// Empty reports whether no attempt is open.
func (f *InFlight) Empty() bool { return len(f.open) == 0 }

// Room returns how many records the next attempt may have.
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

// Add takes an attempt, which ends as Settle describes.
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

// Until returns the context of Add so that it also ends when there is something to Collect.
func (f *InFlight) Until(ctx context.Context) context.Context {
	if f.Empty() {
		return ctx
	}
	return f.open[0].running
}

// Collect tells the outcome of each record of the leading attempts that have ended. Without Room it waits for the oldest.
// With all, or after a failure, it waits for every one.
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
