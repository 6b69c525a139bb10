package operator

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/program"
	"nervix/runtime/relay"
	"nervix/runtime/report"
	"nervix/runtime/stopwatch"
)

// Host is what a transform may ask of its task. The methods run on the goroutine of that task, unless their comments say
// otherwise. They deal with batches or with failed rows, so a loop over all rows calls none of them.
type Host interface {
	Publisher
	Failures
	Scheduler

	// Env returns what the domain lends to the step. A hot change replaces the environment.
	Env() *Environment
	// Identity returns the kind and the name of the declared step, which its partitions share. It is safe for concurrent use.
	Identity() revision.Identity
	// Clock returns the clock of the deadlines.
	Clock() clock.Clock
	// DomainTime converts a span of wall time into domain time.
	DomainTime(span time.Duration) int64
	// Machine returns what runs the programs of the step. The machine is always the same.
	Machine() *program.Machine
	// Branches returns the concrete branches of the step, or nil if the step is unbranched.
	Branches() *branch.Registry
	// States returns the present materialized states for rows with these branches, or nil if the step uses no such state.
	States(keys batch.Keys) ([]arrow.Array, error)
	// Upstream returns what feeds a side of the step. A step without Builder.JoinedInputs has only the side Left.
	Upstream(side int) *Upstream
	// WriteAhead returns the write-ahead state of a Stateful transform.
	WriteAhead() WriteAhead
	// Readings returns the place where the transform shows its figures.
	Readings() *Readings
}

// Publisher takes the results of a transform to its routes. The results of a Stateful transform leave after its change,
// and after the write that holds them if they must be stored.
type Publisher interface {
	// FanOut runs every route over the rows, and takes over their shares.
	FanOut(ctx context.Context, r *Rows)
	// Outputs returns the routes in the order of the plan. They stay the same through a hot change.
	Outputs() []Output
	// FlushRoutes publishes everything that waits in the routes.
	FlushRoutes(ctx context.Context)
	// MakeRoom publishes what waits in the routes, as far as their flush policies allow. A transform calls it between the
	// parts of a large result.
	MakeRoom(ctx context.Context)
	// BeginCadence makes the routes flush at multiples of their intervals from now on. Later calls do nothing.
	BeginCadence(now int64)
	// Lagging reports whether a batch is still queued at any consumer of the routes.
	Lagging() bool
}

// Failures settles and reports the rows that a transform does not publish.
type Failures interface {
	// KeepValues computes the values that a transform keeps of its rows, and narrows the rows to those that have succeeded.
	// It returns false if it has settled all rows, or has passed them to the transform again in smaller parts.
	KeepValues(ctx context.Context, r *Rows, values *program.Values, operation program.Operation, to Transform) (program.Result, bool)
	// Halves takes over rows for which a program gave an error. If the rows were too large together, it returns the parts that
	// the caller processes in their place. Otherwise it settles the rows.
	Halves(r *Rows, err error) []*Rows
	// RefuseOversized returns nil if the server has room to keep computed values. Otherwise it returns a result in which every row fails.
	RefuseOversized(r *Rows, kept []arrow.Array, operation program.Operation) *program.Result
	// FailRoutes narrows the rows to those that a result has selected. A failed row goes to the error policy of every route.
	FailRoutes(ctx context.Context, r *Rows, result *program.Result)
	// LogRow reports and settles a failed row that belongs to no route.
	LogRow(failed *program.RowError, share ack.Share)
	// FailAll settles rows for which a program gave no result at all.
	FailAll(r *Rows, err error)

	// GiveUpAll fails batches because the task or their branch ends. Rows that no source delivers again count as lost.
	GiveUpAll(batches []*batch.Batch, err error)
	// GivenUp counts rows that the transform itself has failed for such a reason. No source delivers the unawaited rows again.
	GivenUp(rows, unawaited int, err error)
	// Abandon fails a batch although the task goes on, and reports at once the rows that no source delivers again.
	Abandon(ctx context.Context, b *batch.Batch)
	// Discarded counts and reports rows that the state had retained and has lost.
	Discarded(rows int, cause error)

	// Internal reports a defect that has affected so many rows. It settles no row.
	Internal(err error, count int)
	// General reports a failure that is not tied to one row.
	General(kind report.Kind, err error, rows int)
	// CountGeneral counts a failure that is not tied to one row, for DESCRIBE. It is safe for concurrent use.
	CountGeneral()
	// CountDropped counts rows that reach no dead letter, and that no source delivers again. It is safe for concurrent use.
	CountDropped(rows int)
	// Report adds the time, the domain and the step to an event, and reports the event.
	Report(severity report.Severity, event report.Event)
}

// Scheduler lets a transform see and influence when its task works. To set a deadline, a transform implements Timed.
type Scheduler interface {
	// In reports whether the task is in any of some modes. It is safe for concurrent use.
	In(modes Mode) bool
	// WakeUp makes the task ask for the deadline again. It is safe for concurrent use.
	WakeUp()
	// Wakeups returns a channel on which every send wakes the task.
	Wakeups() chan struct{}
	// Urge makes the task call Hooks.Hurry soon. It is safe for concurrent use.
	Urge()
	// Call runs a function on the goroutine of the task between two batches, and waits for it. The task first applies a hot change
	// that is pending. Only other goroutines may use Call.
	Call(ctx context.Context, run func(own context.Context)) error
	// Awaits reports whether the task still waits for its saved state. It is safe for concurrent use.
	Awaits() bool
	// Queued returns the number of batches in the inboxes.
	Queued() int
	// ProcessQueued processes the rows that are queued or collected now, until the context of the caller ends. It is for a
	// function that Call runs.
	ProcessQueued(own, caller context.Context)
	// Watch returns the stopwatch that must be told whenever the transform waits.
	Watch() *stopwatch.Watch
	// Measure shows drains and metrics what the step holds. A transform calls it before a long wait.
	Measure()
}

// Route takes finished rows to a relay.
type Route interface {
	// Relay returns where the rows go.
	Relay() *relay.Relay
	// Add publishes a batch by the flush policy of the route, and takes over its shares.
	Add(ctx context.Context, b *batch.Batch)
}

// Output is one route of the plan, for a transform that does not give all routes the same rows.
type Output interface {
	Route
	// Run makes and publishes the results of the selected rows, and takes over their shares.
	Run(ctx context.Context, r *Rows)
	// Construct only computes the SET and the WHERE of the route. The caller passes the outcome on to Add and Fail.
	Construct(frame *program.Frame) (program.Result, error)
	// Fail settles rows by the error policy of the route. The columns partial hold their unfinished results, and may be nil.
	Fail(ctx context.Context, r *Rows, failed []FailedRow, partial []arrow.Array)
	// ErrorsReadInput reports whether the error records of the route need the input of a row.
	ErrorsReadInput() bool

	// TakeFlush returns the flush policy, and makes the route publish at once. Only Kind.Build may call it.
	TakeFlush() revision.Flush
	// Sort makes the route keep its rows by a flush policy, and sort each flush by Rows.Order, whose columns have these types.
	// Only Kind.Build may call it.
	Sort(policy revision.Flush, order []datatype.Type)
}

// Readings are the figures that a transform shows to DESCRIBE. Other goroutines read them.
type Readings struct {
	// Late counts the rows that have come too late.
	Late atomic.Int64
	// Keys counts the keys that the step remembers. They are no retained rows, because nothing waits for them.
	Keys atomic.Int64
	// Watermark is nil while the step has no watermark. Closes is the watermark at which the next window closes, or nil.
	Watermark, Closes atomic.Pointer[int64]
}
