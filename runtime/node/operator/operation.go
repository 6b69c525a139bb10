package operator

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/node/flush"
)

// Operation is the work of an ingestor, a processor or an emitter. It may also have the other roles of this package.
// The methods of all roles run on the goroutine of the task, or while the task does not run, unless their comments say otherwise.
type Operation interface {
	Hooks
	// Consume processes one batch from the numbered input. The argument state has the columns of the
	// materialized states that the batch is bound to.
	Consume(ctx context.Context, input int, b *batch.Batch, state []arrow.Array)
}

// Hooks are the calls that every kind of step gets. A step embeds NoHooks, and overrides the hooks that it needs.
type Hooks interface {
	// Start runs just before the task does.
	Start()
	// Stop comes after the task has ended. It fails the rows that the step still holds, apart from those in its state.
	Stop(err error)
	// Flush publishes the rows that may leave early, because a drain waits for them. Saved state stays as it is.
	Flush(ctx context.Context)
	// Hurry publishes the buffered rows without which a source cannot read on.
	Hurry(ctx context.Context)
	// Drop forgets the state of evicted branches and settles what it held.
	Drop(keys []*branch.Key)
	// Held returns how many rows a drain must wait for in the step, apart from the rows in its routes.
	Held() int
	// Unpublished returns the bytes of the rows that wait in the step, apart from its routes and its state.
	Unpublished() int64
	// Pace returns the fastest pace of a replay that gives the same results as records that arrive one by one.
	Pace() Pace
	// Shortcuts returns what other work a replay may save.
	Shortcuts() Shortcuts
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
func (NoHooks) Shortcuts() Shortcuts  { return Shortcuts{} }

// Source is a step whose rows come from outside the graph of this node: an ingestor or an inlet.
type Source interface {
	// Poll processes one batch that waits outside the inboxes. It returns the number of rows, and whether there was a batch.
	Poll(ctx context.Context) (rows int, found bool)
	// Activity returns whether work goes on that no flush reaches, the rows that wait for Poll, and the count of the
	// moves outside the goroutine of the task. It looks in that order, and is safe for concurrent use.
	Activity() (busy bool, unpolled int, moves uint64)
}

// Timed is a step with deadlines of its own.
type Timed interface {
	// Deadline returns the next time, on the task's clock, at which Tick has work.
	Deadline() (int64, bool)
	// Tick does the work that is due at the time now. It returns true if it has left work that must be done before the next batch.
	Tick(ctx context.Context, now int64) (more bool)
}

// Buffering is a step that keeps rows in a buffer of its own until their flush, as an emitter and an inferencer do.
// Its deadlines are those of flushes, so they are also met while the task is Frozen.
type Buffering interface {
	// Buffer returns that buffer. A replay changes its policy.
	Buffer() *flush.Buffer
	// Fence returns a function that reports whether the rows which the step has now have all left. A barrier waits until they have.
	Fence() func() bool
}
