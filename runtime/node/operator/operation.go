package operator

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/node/flush"
)

// Operation is the work of an ingestor, a processor or an emitter. It may also have the other roles of this package.
// The methods of all these run on the goroutine of the task, or while that does not run, unless their comments say otherwise.
type Operation interface {
	Hooks
	// Consume processes one batch from the numbered input; state are the columns of the
	// materialized states that it is bound to.
	Consume(ctx context.Context, input int, b *batch.Batch, state []arrow.Array)
}

// Hooks are what every kind of step may do. It embeds NoHooks and overrides what it needs.
type Hooks interface {
	// Start runs just before the task does.
	Start()
	// Stop settles what is still held; the step does not run any more.
	Stop(err error)
	// Flush publishes what may be published early; retained state stays.
	Flush(ctx context.Context)
	// Hurry is Flush for the rows that a source has hurried.
	Hurry(ctx context.Context)
	// Drop forgets the state of evicted branches and settles what it held.
	Drop(keys []*branch.Key)
	// Held returns the rows outside of the routes that a drain waits for.
	Held() int
	// Unpublished returns the bytes that wait for a sink.
	Unpublished() int64
	// Pace returns the fastest one at which the results are those of records that arrive one by one.
	Pace() Pace
}

// NoHooks does nothing for each of the Hooks.
type NoHooks struct{}

func (NoHooks) Start()                {}
func (NoHooks) Stop(error)            {}
func (NoHooks) Flush(context.Context) {}
func (NoHooks) Hurry(context.Context) {}
func (NoHooks) Drop([]*branch.Key)    {}
func (NoHooks) Held() int             { return 0 }
func (NoHooks) Unpublished() int64    { return 0 }
func (NoHooks) Pace() Pace            { return ByInstant }

// Source is a step whose rows come from outside the graph of this node: an ingestor or an inlet.
type Source interface {
	// Poll processes one batch that waits outside the inboxes. It returns its rows, and whether there was any.
	Poll(ctx context.Context) (rows int, found bool)
	// Activity returns whether work goes on that no flush reaches, the rows that wait for Poll, and the count of the
	// moves outside the goroutine of the task. It looks in that order, and is safe for concurrent use.
	Activity() (busy bool, unpolled int, moves uint64)
}

// Timed is a step with deadlines of its own.
type Timed interface {
	// Deadline returns the next time, on the task's clock, at which Tick has work.
	Deadline() (int64, bool)
	// Tick does the work that is due at the time now. With more, it has left some that must be done before the next batch.
	Tick(ctx context.Context, now int64) (more bool)
}

// Pace tells how many records a replay may feed at once, so that the results are those of records that came one by one.
type Pace uint8

// The paces, from the fastest one.
const (
	// ByBatch feeds records of different times together.
	ByBatch Pace = iota
	// ByInstant feeds only records of the same time together, because a node reads the clock.
	ByInstant
	// ByRecord feeds each record alone, because it may change what the next one meets.
	ByRecord
)

// Buffering is a step that keeps rows in a buffer of its own until their flush, as an emitter and an inferencer do.
type Buffering interface {
	// Buffer returns that buffer. A replay changes its policy.
	Buffer() *flush.Buffer
	// Fence returns what reports whether all rows have left that the step has now. A barrier waits for that.
	Fence() func() bool
}
