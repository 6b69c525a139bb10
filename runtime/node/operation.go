package node

import (
	"context"
	"math"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
)

// operation is the work of an ingestor, a processor or an emitter. It may also be a source, timed or stateful.
// The methods of all these run on the goroutine of the task, or while that does not run, unless their comments say otherwise.
type operation interface {
	hooks
	// consume processes one batch from the numbered input; state are the columns of the
	// materialized states that it is bound to.
	consume(ctx context.Context, input int, b *batch.Batch, state []arrow.Array)
}

// hooks are what every kind of step may do. It embeds noHooks and overrides what it needs.
type hooks interface {
	// start runs just before the task does.
	start()
	// stop settles what is still held; the step does not run any more.
	stop(err error)
	// flush publishes what may be published early; retained state stays.
	flush(ctx context.Context)
	// hurry is flush for the rows that a source has hurried.
	hurry(ctx context.Context)
	// drop forgets the state of evicted branches and settles what it held.
	drop(keys []*branch.Key)
	// held returns the rows outside of the routes that a drain waits for.
	held() int
	// unpublished returns the bytes that wait for a sink.
	unpublished() int64
	// pace returns the fastest one at which the results are those of records that arrive one by one.
	pace() Pace
}

type noHooks struct{}

func (noHooks) start()                {}
func (noHooks) stop(error)            {}
func (noHooks) flush(context.Context) {}
func (noHooks) hurry(context.Context) {}
func (noHooks) drop([]*branch.Key)    {}
func (noHooks) held() int             { return 0 }
func (noHooks) unpublished() int64    { return 0 }
func (noHooks) pace() Pace            { return ByInstant }

// source is a step whose rows come from outside the graph of this node: an ingestor or an inlet.
type source interface {
	// poll processes one batch that waits outside the inboxes, and reports whether there was any.
	poll(ctx context.Context) bool
	// activity returns whether work goes on that no flush reaches, the rows that wait for poll, and the count of the
	// moves outside the goroutine of the task. It looks in that order, and is safe for concurrent use.
	activity() (busy bool, unpolled int, moves uint64)
}

// timed is a step with deadlines of its own.
type timed interface {
	// deadline returns the next time, on the task's clock, at which tick has work.
	deadline() (int64, bool)
	// tick does the work that is due at the time now. With more, it has left some that must be done before the next batch.
	tick(ctx context.Context, now int64) (more bool)
}

// stateful is a processor whose state outlives its task and its process.
type stateful interface {
	// holds returns the rows and the bytes of the state.
	holds() (rows int, bytes int64)
	// earliest returns a time that nothing made from those rows is older than.
	earliest() int64
	// storesResults reports whether the results of a change must be stored, as those of rows that the state took over from their sources are.
	storesResults() bool
	// forgetEnded drops inherited state of branches that were evicted before the task could be told.
	forgetEnded()
	// takeState returns the state of a stopped task.
	takeState() stoppedState
	// savedPart returns what captures it for the disk.
	savedPart() savedTransform
}

// A kind that lacks a method of its role would silently have no timers or no state.
var (
	_ = []timed{(*generator)(nil), (*windowProcessor)(nil), (*correlator)(nil), (*guestProcessor)(nil), (*inferencer)(nil)}
	_ = []stateful{(*deduplicator)(nil), (*reorderer)(nil), (*windowProcessor)(nil), (*correlator)(nil), (*guestProcessor)(nil)}
)

// noRows is part of a stateful processor whose state holds no rows.
type noRows struct{}

func (noRows) earliest() int64     { return math.MaxInt64 }
func (noRows) storesResults() bool { return false }
func (noRows) forgetEnded()        {}
