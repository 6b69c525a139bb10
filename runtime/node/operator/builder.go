package operator

import (
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/program"
)

// Builder compiles the parts of a processor. A kind first adds the inputs with one of the three methods for that, and
// then the routes with one of the three methods for that. After a fault, a method may return nil.
type Builder interface {
	// Node returns the step as the revision has it. Its plan is the result of Plan.
	Node() *revision.Node
	// Plan returns what all kinds of processor have in their plans.
	Plan() *revision.Processor

	// Input adds the inputs, the materialized states and the filter. It returns what programs over the input rows can read.
	Input() program.Schemas
	// PairedInputs adds the same parts for a step whose programs call its rows left and right. The transform must be Sided.
	PairedInputs(right *revision.Schema) program.Schemas
	// JoinedInputs adds the inputs of a step with two sides that each have their own Upstream. The right side begins at an
	// input of the plan. The result leftInputs is the number from which on Sided.Place gets rows of the right side.
	JoinedInputs(firstRight int, right *revision.Schema) (schemas program.Schemas, leftInputs int)

	// Routes adds the routes of the plan, which run over the input rows and are flushed on a clock.
	Routes(schemas program.Schemas, flushes clock.Clock)
	// DerivedRoutes adds the routes of the plan, which run over rows that the transform makes. It returns the schema of the
	// branch key if a route reads the key, and nil otherwise.
	DerivedRoutes(schemas program.Schemas) *revision.Schema
	// DerivedRoutesOf adds the routes of a transform that makes rows of another schema for each route. It also returns the
	// schema of the branch key if a route reads the key.
	DerivedRoutesOf(schemas func(*revision.Route) program.Schemas) *revision.Schema
	// RoutesRead reports whether a route that was added, or its error route, reads a column.
	RoutesRead(source revision.ColumnSource, column uint32) bool
	// SideRoute adds a way into a relay for finished rows, which leave without a flush.
	SideRoute(relay uint32) Route

	// Filter compiles a predicate over the input. It returns nil for a nil plan.
	Filter(plan *revision.Filter, operation program.Operation) *program.Filter
	// Values compiles a list of expressions.
	Values(plan *revision.Values, schemas program.Schemas, operation program.Operation) *program.Values

	// FailsUnpaired tells that a row may fail without its partner, so that an error record may find nulls on either side.
	// The call comes before the routes are added.
	FailsUnpaired()
	// ReadsPositions asks the task to fill in Rows.Positions.
	ReadsPositions()
	// Notices returns what logs the warnings of the step, and keeps them for DESCRIBE.
	Notices() *connector.Notices

	// Fault fails the build because a program or a codec could not be compiled. A nil error is no fault.
	Fault(err error)
	// ResourceFault fails the build because a file of a resource could not be loaded. A nil error is no fault.
	ResourceFault(err error)
	// Failed reports whether the build has had a fault.
	Failed() bool
}

// Nullable returns the schema of a row that may be unfinished or missing.
func Nullable(schema *revision.Schema) *revision.Schema {
	copied := &revision.Schema{Fields: append([]revision.Field(nil), schema.Fields...)}
	for i := range copied.Fields {
		copied.Fields[i].Nullable = true
	}
	return copied
}
