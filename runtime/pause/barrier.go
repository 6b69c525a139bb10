package pause

import (
	"context"

	"nervix/generated/machine"
)

// Barrier joins the nodes that make one change at the same time. Each runs the same code, and waits for the others
// between the phases of its drain. A node that has finished or is lost is not waited for.
//
// Invariant: all nodes wait equally often and name the same phases, so no wait may depend on what one node alone
// knows. Nodes of release 2 name no phase and are matched by the count of their waits, which fixes their number and order.
type Barrier interface {
	// Wait returns once all nodes have reached the phase, and reports whether any of them, this one included, is busy.
	// It returns busy when the context ends or the node is detached.
	Wait(ctx context.Context, phase machine.DrainState, busy bool) (anyBusy bool)
	// Detached reports whether the others go on without this node. They may still have rows for it.
	Detached() bool
	// CountsOn reports whether the domain goes on running, and with a part on a node.
	CountsOn(node string) bool
}

// Alone is the barrier of a node that drains while no other does. Other nodes of the domain go on running.
var Alone Barrier = alone{}

type alone struct{}

func (alone) Wait(_ context.Context, _ machine.DrainState, busy bool) bool { return busy }
func (alone) Detached() bool                                               { return false }
func (alone) CountsOn(string) bool                                         { return false }
