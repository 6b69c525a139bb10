package holdings

import (
	"cmp"

	"nervix/generated/revision"
	"nervix/runtime/node/dealer"
	"nervix/runtime/partition"
	"nervix/runtime/replica"
	"nervix/runtime/store/nodestate"
)

// FollowSplits comes before the steps of a revision are built. New partitions load what they inherit from the disk, so the state
// that was split leaves the memory first. After a failure nothing may be installed, because that would purge its copy.
func (h *Holdings) FollowSplits(desired *revision.ExecutionRevision) error {
	if h.config.Store == nil {
		return nil
	}
	firsts, partitions := map[revision.Identity]*revision.Node{}, map[revision.Identity][]nodestate.Place{}
	for i := range desired.Nodes {
		step := &desired.Nodes[i]
		if declared := partition.Step(step.Identity); declared != step.Identity {
			firsts[declared] = cmp.Or(firsts[declared], step)
			partitions[declared] = append(partitions[declared], PlaceOf(h.config.Domain, step.Identity))
		}
	}
	for place, e := range h.entries {
		held, is := e.(stopped)
		if heir := firsts[partition.Step(held.step)]; is && heir != nil && stepOf(desired, held.step) == nil && held.state.SharesBranch(desired, heir) {
			held.lost(held.state.Follow(desired, heir)) // the heirs get its results, even if the rest means nothing to them
			h.forget(place)
		}
	}
	for declared, places := range partitions {
		if err := h.config.Replicas.Inherit(places, dealOf(desired, firsts[declared].Identity), h.report); err != nil {
			return err
		}
	}
	return nil
}

// dealOf returns what divides the state from which a partition inherits. A reign keeps it, so it must not keep the revision.
func dealOf(desired *revision.ExecutionRevision, step revision.Identity) replica.Deal {
	var branch string
	if planned := stepOf(desired, step); planned != nil && planned.Branch.Branched {
		branch = desired.Branches[planned.Branch.Branch].Name
	}
	return func(source nodestate.Place, heirs []partition.Part) replica.Dealer {
		return dealer.New(source, branch, heirs)
	}
}
