package operator

import (
	"time"

	"nervix/generated/message"
	"nervix/generated/revision"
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
	// Mark adds the watermark of the source to a barrier of ALIGNED windows.
	Mark(b *message.Barrier)
	// Heed pauses or resumes the source as the barrier of a join asks, and adds the progress of the source to that barrier.
	Heed(side *message.SideProbe)
	// Expect tells the longest time for which its rows may wait for a clock downstream. It is safe for concurrent use.
	Expect(wait time.Duration)
	// Capacity returns how many rows may wait for Poll. It is safe for concurrent use.
	Capacity() int
}

// Sink is a step at which rows leave the domain. While its system takes no rows, the step may set rows aside as they came from its inputs.
type Sink interface {
	Buffering
	External
	// SetAside adds rows behind the rows that are already aside. The call comes before the task starts.
	SetAside(input int, b *batch.Batch)
	// TakeAside passes the rows that are aside to a function, in order. The call comes after the task was halted.
	TakeAside(use func(input int, b *batch.Batch))
	// Awaiting reports whether the external system has got rows that it has not yet settled.
	Awaiting() bool
}

// Readiness is what DESCRIBE shows of a connection.
type Readiness struct {
	Ready   bool
	Err     error // the transient error; nil when ready
	Backoff time.Duration
	Since   time.Time
}

// WritesOnce reports whether a sink has EXACTLY ONCE.
func WritesOnce(sink revision.Sink) bool {
	kafka, is := sink.(*revision.KafkaSink)
	return is && kafka.Positions != ""
}

// CommitOf returns the COMMIT EACH of a sink, and false for one without.
func CommitOf(sink revision.Sink) (revision.Commit, bool) {
	switch sink := sink.(type) {
	case *revision.IcebergSink:
		return sink.Commit, true
	case *revision.ParquetSink:
		return sink.Objects.Commit, true
	case *revision.LinesSink:
		return sink.Objects.Commit, true
	default:
		return revision.Commit{}, false
	}
}

// EmitterNeeds returns what an emitter asks of the steps upstream.
func EmitterNeeds(plan *revision.Emitter) Needs {
	if plan.Identifies || WritesOnce(plan.Sink) {
		return NeedsPositions
	}
	return 0
}
