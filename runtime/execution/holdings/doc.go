// Package holdings owns the state of one domain that outlives its tasks on this node.
//
// State is in memory, on disk, or both. In memory it is an entry in one map by nodestate.Place, and goes on to the next
// task of an unchanged step. A checkpointer captures the entry for the disk, from which a later process restores it.
// "Saved" always means on disk, and "retained" rows are those that a step holds in its state.
// In a cluster the state of a step is awaited until its reign has brought the newest copy to this disk (reigns.go).
// A new kind of state implements entry, and names its places in Holdings.plan; what no revision plans is discarded.
//
// The package starts and stops no task and decides no placement. Its caller makes one call at a time.
package holdings
