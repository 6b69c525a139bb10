// Package operator is the contract between a task (package node) and the operation that the task runs.
//
// The task decides when something happens. It calls the Operation, or the Transform of a processor, with a batch, at a deadline,
// and for a flush or a stop. An operation takes on a further role, such as Timed or Stateful, by implementing its interface.
// The task knows the roles, and never the kinds of step.
//
// The operation decides what happens. It gets Rows, and publishes or settles each row exactly once through its Host.
// The Environment is what the domain lends to all of its steps.
//
// To add a kind of processor, take these steps. Package reorderer is the shortest example, and package deduplicator saves state.
//
//  1. Make a package below runtime/node with a type that implements Kind.
//  2. In Kind.Build, use the Builder to add the inputs, to compile programs and to add the routes. Return a Transform that embeds NoHooks.
//  3. Assert the roles of the transform with a blank variable. A transform that lacks one method of a role would silently lose that role.
//  4. Add the kind to the visitor in package kinds, which does not compile until then.
package operator
