// Package node runs the nodes of a domain: ingestors, processors and emitters.
//
// A node is one goroutine that owns its inboxes, programs, route buffers and per-branch state;
// many concrete branches share it. It executes its typed plan: input collection, materialized
// dependencies, source predicates, filter, operation, then each route independently, and it settles
// the acknowledgement share of every row exactly once. Sources and sinks run beside it behind the
// connector contract.
//
// A task may stand still for as long as a relay or a sink holds it back; Halt ends every such wait. A caller that uses
// Call therefore brings a context that ends. Hot changes, evictions and the modes of a pause are left for the task
// without a wait.
//
// Each kind of processor stands in the files that carry its name. It implements transform, embeds noHooks for the
// optional parts, and has one method on each visitor of revision.ProcessorOperation: processorBuilder, restorers and
// sideRelays. No other file names a kind, and a kind without these methods does not compile.
//
// Two mechanisms span the kinds. A custody lets saved state take rows over from their sources. A barrier brings the
// watermark to a window. Users read event-time.md and delivery.md of the manual.
//
// The package never reads a Model, never decides placement and never builds a graph; package
// execution installs, swaps and ends nodes. Main types: Environment (what the domain lends to its
// nodes), Task (the goroutine), Ingestor, Emitter, State.
package node
