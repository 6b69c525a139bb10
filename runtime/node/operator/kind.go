package operator

import (
	"nervix/generated/revision"
	"nervix/runtime/partition"
)

// Kind is a kind of processor together with the plan of one step. Package kinds finds the Kind of a plan.
// All methods except Build may also be called for a step that runs on another cluster node.
type Kind interface {
	// Build compiles the transform of one task. The builder keeps the first fault, and the transform is then never used.
	Build(host Host, b Builder) Transform
	// Restore returns what collects the saved state of the step. It returns nil unless the transform is Stateful.
	Restore(from Planned) RestoredTransform
	// Needs returns what the step asks of the steps upstream.
	Needs() Needs
	// SideRelays returns the relays to which the step publishes apart from its routes. A drain must cover those relays.
	SideRelays() []uint32
	// Redates reports whether the step dates its results at their emission, whatever the times of the rows that it has read.
	// To the windows downstream, such a step is a source of domain time.
	Redates() bool
}

// Planned is what a restore knows of its step beside the Kind.
type Planned struct {
	Revision *revision.ExecutionRevision
	// Input is the schema of the input, or of the left side.
	Input *revision.Schema
	// Part is the partition that is restored.
	Part partition.Part
}

// Needs is a set of things that a step asks of the steps upstream.
type Needs uint32

const (
	// NeedsPositions asks that a repeated row has the position of its first copy.
	NeedsPositions Needs = 1 << iota
	// NeedsProgress asks the sources to tell when they stall.
	NeedsProgress
	// NeedsWatermark asks the sources for their watermarks.
	NeedsWatermark
	// NeedsMarks asks that every row carries the watermark at which it was read.
	NeedsMarks
)

// Relays lists those of some optional relays that a plan has, for Kind.SideRelays.
func Relays(optional ...*uint32) (relays []uint32) {
	for _, relay := range optional {
		if relay != nil {
			relays = append(relays, *relay)
		}
	}
	return relays
}
