// Package node runs the steps of a graph: ingestors, processors and emitters.
//
// A Task is the goroutine of one step. It owns its inboxes, programs, route buffers and per-branch state;
// many concrete branches share it. It executes its typed plan: input collection, materialized
// dependencies, source predicates, filter, operation, then each route independently, and it settles
// the acknowledgement share of every row exactly once. Sources and sinks run beside it behind the
// connector contract.
//
// A task may stand still for as long as a relay or a sink holds it back; Halt ends every such wait. A caller that uses
// Call therefore brings a context that ends. Hot changes, evictions and a Mode are left for the task without a wait.
//
// A task decides when, and its operation what; package operator has the contract between them. The operation publishes and
// settles its rows through Host. Packages ingest and emit make their tasks with a Builder, and this one does not know them.
//
// Each kind of processor lies in a package of its own below this one, and package kinds lists them. This package imports none of
// them. Only its tests do, because they drive each kind through the inner methods of a task.
//
// The files replay*.go let the command run drive tasks on a simulated clock, without their goroutines.
//
// Three mechanisms span the kinds. Write-ahead state takes rows over from their sources. A barrier brings the watermark
// to a window. A source that can admit no more hurries its rows past every flush and commit. Whatever makes a task wait tells its stopwatch.Watch; see Activity.
//
// The package never reads a Model, never decides placement and never builds a graph; package
// execution installs, swaps and ends steps. Main types: Task, Host, Builder, State.
package node
