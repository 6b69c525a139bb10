package holdings

import (
	"cmp"
	"errors"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/partition"
)

// FollowSplits comes before the steps of a revision are built. New partitions load what they inherit from the disk, so the state
// that was split leaves the memory. After a failure nothing may be installed, because that would purge its copy.
func (h *Holdings) FollowSplits(desired *revision.ExecutionRevision) error {
	if h.config.Store == nil {
		return nil
	}
	firsts := map[revision.Identity]*revision.Node{}
	for i := range desired.Nodes {
		step := &desired.Nodes[i]
		if declared := partition.Step(step.Identity); declared != step.Identity {
			firsts[declared] = cmp.Or(firsts[declared], step)
			switch err := h.config.Replicas.Inherit(PlaceOf(h.config.Domain, step.Identity)); {
			case errors.Is(err, failure.CodeCorruptRecord):
				h.report(err)
			case err != nil:
				return err
			}
		}
	}
	for place, e := range h.entries {
		held, is := e.(stopped)
		if heir := firsts[partition.Step(held.step)]; is && heir != nil && stepOf(desired, held.step) == nil && held.state.SharesBranch(desired, heir) {
			held.lost(held.state.Follow(desired, heir)) // the heirs get its results, even if the rest means nothing to them
			h.forget(place)
		}
	}
	return nil
}
