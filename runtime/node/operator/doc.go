// Package operator is the contract between a task (package node) and the operation that the task runs.
//
// The task decides when something happens. It calls the Operation with a batch, at a deadline, and for a flush or a stop.
// All processors share one Operation, which applies their filters and then calls the Transform of their kind.
// A step takes on a further role by implementing its interface: Timed has deadlines, Stateful saves state, Sided has inputs of two
// schemas, and Buffering keeps rows until a flush. The roles for a replay are in replay.go. The task knows the roles, and never the kinds.
//
// The step decides what happens. It gets Rows, and must either publish each row through its Host or settle the row, which tells
// its source of success or failure. The Environment is what the domain lends to all of its steps.
//
// To add a kind of processor, declare it in spec/, run "make generate", and take these steps. The simplest example is
// junction/junction.go, and package deduplicator shows saved state.
//
//  1. Make a package below runtime/node with a type that implements Kind. A large data structure gets a second package, as
//     window does beside windowprocessor.
//  2. In Kind.Build, use the Builder to add the inputs, to compile programs and to add the routes. Return a Transform that embeds NoHooks.
//  3. Assert each role, as in "var _ operator.Timed = (*T)(nil)". A transform that lacks one method would silently lose that role.
//  4. To save state, implement Stateful and Kind.Restore. Package dealer tells which tables it can divide when a partition is split.
//  5. Add the kind to the visitor in package kinds, and to each switch that "go test ./tools/gate/specuse" names.
package operator
