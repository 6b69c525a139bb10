package node

import (
	"context"
	"math"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/program"
)

// operation is the work of an ingestor, a processor or an emitter.
type operation interface {
	hooks
	// consume processes one batch from the numbered input; state are the columns of the
	// materialized states that it is bound to.
	consume(ctx context.Context, input int, b *batch.Batch, state []arrow.Array)
}

// hooks are the optional parts of a node. Every kind embeds noHooks and overrides what it needs.
// A hook runs on the goroutine of the task, or while that does not run, unless its comment says otherwise.
type hooks interface {
	// start runs just before the task does.
	start()
	// stop settles what is still held; the node does not run any more.
	stop(err error)

	// place moves the columns of an input to where the programs of a processor read them.
	place(input int, frame *program.Frame)
	// poll processes one batch that came from a source, and reports whether there was any.
	poll(ctx context.Context) bool
	// unpolled returns the rows that wait for poll, and false without a source. It is safe for concurrent use.
	unpolled() (int, bool)
	// decoding reports whether admitted records are not yet counted by unpolled. It is safe for concurrent use.
	decoding() bool

	// moved counts what moves outside the goroutine of the task. It is safe for concurrent use.
	moved() uint64
	// deadline returns the next time, on the task's clock, at which tick has work.
	deadline() (int64, bool)
	// tick does the work that is due at the time now.
	tick(ctx context.Context, now int64)
	// flush publishes what may be published early; retained state stays.
	flush(ctx context.Context)
	// overdue reports whether tick has left work that must be done before the next batch.
	overdue() bool
	// pace returns the fastest one at which the results are those of records that arrive one by one.
	pace() Pace
	// urgentFrom returns the time before which a deadline may be met late, and false if it may always be. A replay
	// stops its clock for urgent deadlines only.
	urgentFrom(now int64) (int64, bool)
	// drop forgets the state of evicted branches and settles what it held.
	drop(keys []*branch.Key)

	// held returns the rows outside of the routes that a drain waits for.
	held() int
	// unpublished returns the bytes that wait for a sink.
	unpublished() int64
	// remembered returns the bytes of the state, and false for a kind without state.
	remembered() (int64, bool)
	// retains returns the rows of the state, and earliest a time that nothing made from them is older than.
	retains() int
	earliest() int64
	// owes reports whether the state holds rows that it took over from their sources.
	owes() bool

	// takeState returns the state of a stopped node, or nil.
	takeState() keptTransform
	// savedPart returns the state that outlives the process, or nil.
	savedPart() savedTransform
	// takeWaiting removes the rows that wait in a halted node and that no source delivers again. It may return nil.
	takeWaiting() waitingRows
	// forgetEnded drops inherited state of branches that were evicted before the task could be told.
	forgetEnded()
}

// noHooks implements hooks for a node without source, timers or state.
type noHooks struct{}

func (noHooks) start()                      {}
func (noHooks) stop(error)                  {}
func (noHooks) place(int, *program.Frame)   {}
func (noHooks) poll(context.Context) bool   { return false }
func (noHooks) unpolled() (int, bool)       { return 0, false }
func (noHooks) decoding() bool              { return false }
func (noHooks) moved() uint64               { return 0 }
func (noHooks) deadline() (int64, bool)     { return 0, false }
func (noHooks) tick(context.Context, int64) {}
func (noHooks) flush(context.Context)       {}
func (noHooks) drop([]*branch.Key)          {}
func (noHooks) held() int                   { return 0 }
func (noHooks) unpublished() int64          { return 0 }
func (noHooks) remembered() (int64, bool)   { return 0, false }
func (noHooks) takeState() keptTransform    { return nil }
func (noHooks) savedPart() savedTransform   { return nil }
func (noHooks) takeWaiting() waitingRows    { return nil }
func (noHooks) forgetEnded()                {}
func (noHooks) overdue() bool               { return false }
func (noHooks) retains() int                { return 0 }
func (noHooks) earliest() int64             { return math.MaxInt64 }
func (noHooks) owes() bool                  { return false }
func (noHooks) pace() Pace                  { return ByInstant }

func (noHooks) urgentFrom(int64) (int64, bool) { return math.MinInt64, true }
