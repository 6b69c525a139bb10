package connector

import (
	"context"
	"math"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/ack"
)

// Flights are the open attempts of one instance of a source, oldest first. There is one at a time, so that records gather
// meanwhile, unless the window defers. They belong to one goroutine, which ends the context of Add and then calls Land for all.
type Flights struct {
	// Most bounds the open records, where the system does.
	Most int
	// Longest is the age at which an open attempt is hurried; 0 for never.
	Longest time.Duration
	// Ahead lets several attempts be open even if the window does not defer, for a source whose records need not gather.
	Ahead bool

	window  *ack.Window
	group   int
	timeout time.Duration
	open    []flight
	records int
}

type flight struct {
	Attempt
	// flying ends with the attempt, and landed is closed when its outcomes may be read.
	flying context.Context
	landed chan struct{}
}

// NewFlights returns those of an instance that has admitted nothing.
func NewFlights(delivery revision.Delivery, window *ack.Window) *Flights {
	group, _ := GroupBounds(delivery)
	return &Flights{Most: math.MaxInt, window: window, group: group, timeout: time.Duration(delivery.AckTimeout)}
}

// Empty reports whether no attempt is open.
func (f *Flights) Empty() bool { return len(f.open) == 0 }

// Room returns how many records the next attempt may have.
func (f *Flights) Room() int {
	switch {
	case f.Empty():
	case !f.window.Defers() && !f.Ahead:
		return 0
	case !f.window.Grows():
		return max(0, min(f.group, f.Most)-f.records)
	}
	return max(0, min(f.group, f.Most-f.records))
}

// Add takes an attempt, which ends as Settle describes.
func (f *Flights) Add(ctx context.Context, attempt Attempt) {
	flying, end := context.WithCancel(ctx)
	landed := make(chan struct{})
	f.open, f.records = append(f.open, flight{attempt, flying, landed}), f.records+attempt.Len()
	go func() {
		defer end()
		defer close(landed)
		if f.Longest > 0 {
			defer time.AfterFunc(f.Longest, f.window.Hurry).Stop()
		}
		_ = Settle(ctx, attempt, f.timeout) // it fails only without an attempt
	}()
}

// Until returns the context of Add so that it also ends when there is something to Land.
func (f *Flights) Until(ctx context.Context) context.Context {
	if f.Empty() {
		return ctx
	}
	return f.open[0].flying
}

// Land tells the outcome of each record of the leading attempts that have ended. Without Room it waits for the oldest.
// With all, or after a failure, it waits for every one.
func (f *Flights) Land(all bool, outcome func(error)) {
	for first := true; !f.Empty(); first = false {
		next := f.open[0]
		if next.flying.Err() == nil {
			if !all && (!first || f.Room() > 0) {
				return
			}
			// A single group that is not full shows a slow source, whose records may as well share a short flush.
			if f.window.Defers() || f.records >= f.group {
				f.window.Hurry()
			}
		}
		f.window.Await(true)
		<-next.landed
		f.window.Await(false)
		f.open[0] = flight{}
		f.open, f.records = f.open[1:], f.records-next.Len()
		for record := range next.Len() {
			err := next.Err(record)
			all = all || err != nil
			outcome(err)
		}
	}
}
