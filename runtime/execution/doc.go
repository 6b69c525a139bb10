// Package execution binds typed execution revisions to running tasks on one node.
//
// A Host owns the domains of the node. It applies revisions one at a time per domain: it builds a
// revision in full, swaps the affected steps of a running one behind closed relay gates, or ends
// it, and publishes one coherent routing snapshot with a single pointer operation. A revision is
// prepared first and activated afterwards, so that no source delivers into a graph that is not
// complete. A stopped domain keeps its definitions for inspection and runs nothing. State that outlives
// a task belongs to package holdings.
//
// Every wait has a bound and an owner that can end it:
//
//   - A task waits for a gate, a queue or its sink for as long as that takes. Its domain ends the wait by halting it.
//   - A change waits for a task only in a drain, for Config.GateTimeout or Config.DrainTimeout, and never for one
//     that its own gates may hold. A hot change waits for none.
//   - Connectors are opened and sinks closed within the same times. A source bounds its own end.
//   - A change waits for its turn, and for the startup of sources, until the context of its caller ends. The turn
//     is all that it holds during a wait, and Host.Close ends the change that has it.
//
// # In a cluster
//
// A host with Peers runs the steps that the revision places on it, and every endpoint. The placement gives the channels
// to the other hosts (placement.go). Outlets and inlets stand at their ends (channels.go). Subscriptions to relays of
// other hosts have channels of their own (remote_subscriptions.go).
//
// A drain must empty the graph of all hosts. They run the same phases and wait at a pause.Barrier (drain.go). A failover only
// adds tasks to the hosts that live, so it pauses nothing. The rows that waited for the lost node go to the new owners (failover.go).
// A planned move is a swap in which the former owner ends the step before any host builds (handoff.go).
//
// Each partition of a step or relay is a node of the revision. Pauses, subscriptions and inspections name what was declared,
// and mean all its partitions.
//
// The package plans nothing and reads no Model: a revision states every decision. Main types:
// Host, Domain, Snapshot.
package execution
