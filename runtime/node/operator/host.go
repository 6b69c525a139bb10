package operator

import (
	"context"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/program"
	"nervix/runtime/relay"
)

// Host is what a transform may ask of its task. Its methods are for the goroutine of that task, and for batches or failed
// rows: a loop over rows calls none of them. A transform sets a deadline by being Timed.
type Host interface {
	// Env returns what the domain lends. A hot change replaces it.
	Env() *Environment
	// Identity returns that of the declared step, which its partitions share.
	Identity() revision.Identity
	// Clock returns the clock of the deadlines.
	Clock() clock.Clock
	// DomainTime converts a span of wall time.
	DomainTime(span time.Duration) int64
	// Machine returns what runs the programs of the step. It is always the same.
	Machine() *program.Machine
	// Branches returns the concrete branches of the step; nil when it has none.
	Branches() *branch.Registry

	// FanOut runs every route over the rows and takes over their shares. The results of a Stateful transform leave after
	// its change, and after the write that holds them if they must be stored.
	FanOut(ctx context.Context, r *Rows)

	// Halves takes over rows for which a program gave an error. If they were too large together, it returns the parts that
	// the caller processes in their place. Otherwise it settles them.
	Halves(r *Rows, err error) []*Rows
	// RefuseOversized returns nil when the node has room to keep computed values, and else a result in which every row fails.
	RefuseOversized(r *Rows, kept []arrow.Array, operation program.Operation) *program.Result
	// FailRoutes narrows the rows to those that a result has selected. A failed row goes to the error policy of every route.
	FailRoutes(ctx context.Context, r *Rows, result *program.Result)
	// LogRow reports and settles a failed row that belongs to no route.
	LogRow(failed *program.RowError, share ack.Share)
	// Internal reports a defect that has affected so many rows. It settles none.
	Internal(err error, count int)
	// Discarded counts and reports rows that the state retained and has lost.
	Discarded(rows int, cause error)

	// Taking reports whether the state has taken the rows in process over from their sources.
	Taking() bool
	// Unpublished returns a function that reports whether any of the results so far still waits for its write or its turn.
	Unpublished() func() bool
	// SourcesStarted reports whether all sources upstream have started.
	SourcesStarted() bool
	// Sides returns what tells a join how far its sides have come. It is always the same.
	Sides() Sides
}

// Builder compiles the parts of a processor. It keeps the first fault, which fails the build, so a result may be nil.
type Builder interface {
	// Filter compiles a predicate over the input; nil for none.
	Filter(plan *revision.Filter, operation program.Operation) *program.Filter
	// Values compiles a list of expressions.
	Values(plan *revision.Values, schemas program.Schemas, operation program.Operation) *program.Values
	// DerivedRoutes adds the routes of the plan, which run over rows that the transform makes. It returns the branch schema
	// if they read the key, and nil otherwise.
	DerivedRoutes(schemas program.Schemas) *revision.Schema
	// RoutesRead reports whether a route that was added, or its error route, needs a column.
	RoutesRead(source revision.ColumnSource, column uint32) bool
	// Notices returns what logs the warnings of the step, and keeps them for DESCRIBE.
	Notices() *connector.Notices
	// SideRoute adds a way into a relay for rows that are finished.
	SideRoute(relay uint32) Route
}

// Route takes finished rows to a relay.
type Route interface {
	// Relay returns where the rows go.
	Relay() *relay.Relay
	// Add publishes a batch as FanOut does its results, and takes over its shares.
	Add(ctx context.Context, b *batch.Batch)
}
