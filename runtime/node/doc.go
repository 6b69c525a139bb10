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
// Each kind of processor stands in the files that carry its name. It implements transform, may be timed or stateful,
// and has one method on each visitor of revision.ProcessorOperation: processorBuilder, restorers, sideRelays and needsOf.
// A kind without these methods does not compile. Its data structures need no task, and lie in a package below this one.
//
// Three mechanisms span the kinds. Write-ahead state takes rows over from their sources. A barrier brings the watermark
// to a window. A source that can admit no more hurries its rows past every flush and commit. Whatever makes a task wait tells its stopwatch.Watch; see Activity.
//
// The package never reads a Model, never decides placement and never builds a graph; package
// execution installs, swaps and ends steps. Main types: Environment (what the domain lends to its
// steps), Task, Ingestor, Emitter, State.
package node
