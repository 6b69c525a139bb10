package operator

import (
	"time"

	"nervix/generated/message"
	"nervix/runtime/batch"
	"nervix/runtime/watermark"
)

// External is a step with a system outside of the domain.
type External interface {
	// Connection returns what measures the link to that system; nil when there is none to measure.
	Connection() *Connection
	// Describe adds what keeps the step waiting. It is safe for concurrent use.
	Describe(a *message.Activity)
}

// Origin is a step at which rows enter the domain and get their times.
type Origin interface {
	Source
	External
	// Progress returns how far its source has come. It is safe for concurrent use.
	Progress() *watermark.Source
	// Mark tells a barrier of ALIGNED windows the watermark of the source.
	Mark(b *message.Barrier)
	// Heed does what a join asks of the source, and tells it how far that has come.
	Heed(side *message.SideProbe)
	// Expect tells the longest time for which its rows may wait for a clock downstream. It is safe for concurrent use.
	Expect(wait time.Duration)
	// Capacity returns how many rows may wait for Poll. It is safe for concurrent use.
	Capacity() int
}

// Sink is a step at which rows leave the domain. While its system takes none, it may set them aside as they came from its inputs.
type Sink interface {
	Buffering
	External
	// SetAside puts rows behind those that are aside. The task has not started.
	SetAside(input int, b *batch.Batch)
	// TakeAside passes the rows that are aside to a function, in order. The task is halted.
	TakeAside(use func(input int, b *batch.Batch))
	// Awaiting reports whether the system has rows that it has yet to settle.
	Awaiting() bool
}

// Readiness is what DESCRIBE shows of a connection.
type Readiness struct {
	Ready   bool
	Err     error // the transient error; nil when ready
	Backoff time.Duration
	Since   time.Time
}
