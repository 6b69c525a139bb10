package execution

import (
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/node"
)

// compileGuests compiles the modules of the steps that this node is a replica of, so that no failover waits for that.
func (h *Host) compileGuests(desired *revision.ExecutionRevision) {
	for i := range desired.Nodes {
		step := &desired.Nodes[i]
		if desired.Mode == revision.BuildModeRunning && step.Identity.Kind == revision.NodeKindWasmProcessor && slices.Contains(step.Placement.Replicas, h.config.Node) {
			_, _ = h.config.Guests.Load(h.config.Content, desired, step.Plan.(*revision.Processor)) // an owner reports its own failure
		}
	}
}

// InspectGuest returns what a WASM processor shows; nil unless it runs here.
func (s *Snapshot) InspectGuest(identity revision.Identity) (all *node.GuestInspection) {
	for _, found := range s.running(identity) {
		all = all.With(found.task.InspectGuest())
	}
	return all
}
