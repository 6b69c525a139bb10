// Package operator is the contract between a task (package node) and the operation that it runs.
//
// The task decides when: it calls the Operation, or the Transform of a processor, with a batch, at a deadline, and for a
// flush or a stop. An operation takes on a further role by implementing it: Timed, Stateful, Sided, Buffering, Source,
// Origin or Sink. The task knows the roles and not the kinds.
//
// The operation decides what: it gets Rows, and publishes or settles each of them once through its Host. A Builder compiles
// its programs and routes, and the Environment is what the domain lends to all steps.
//
// The package has no goroutine and knows no task, so a kind of processor can lie in a package of its own that node imports.
package operator
