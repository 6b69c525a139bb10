package holdings

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/store/nodestate"
)

// Cut makes some states durable as they are now, side by side. It fails like a write, or with failure.StateUnavailable for
// a state that this node does not own, or does not have yet. The revision is nil while none is installed.
func (h *Holdings) Cut(ctx context.Context, installed *revision.ExecutionRevision, places []nodestate.Place) error {
	var saves []func(context.Context) error
	for _, place := range places {
		if installed != nil && slices.ContainsFunc(installed.Nodes, func(n revision.Node) bool {
			return PlaceOf(place.Domain, n.Identity) == place && !hasState(installed, &n)
		}) {
			continue
		}
		r := h.reigns[place]
		if r != nil && !r.loaded {
			if stalled := r.Standing().Stalled; stalled != nil {
				return stalled // It names the nodes that have the state.
			}
		}
		if installed == nil || r == nil || !r.loaded || r.Outdated() {
			return &failure.StateUnavailable{State: place.String(), Nodes: "node '" + h.config.Node + "'"}
		}
		saves = append(saves, r.Confirmed)
		if checkpointer := h.checkpointers[place]; checkpointer != nil {
			saves[len(saves)-1] = checkpointer.Save
		}
	}
	faults := make([]error, len(saves))
	var saving sync.WaitGroup
	for i, save := range saves {
		saving.Go(func() { faults[i] = save(ctx) })
	}
	saving.Wait()
	return errors.Join(faults...)
}

// Renamed returns the fingerprint under which a state goes on in a schedule that counts no START RESUME, and other failovers
// without replicas. It reports false for materialized rows that count no more.
func Renamed(place nodestate.Place, fingerprint []byte, startVersion, resumesBefore, failoversBefore, failoversAfter uint64) ([]byte, bool) {
	if place.Kind != kindRelay {
		return fingerprint, true
	}
	name, counts := bytes.CutSuffix(fingerprint, binary.BigEndian.AppendUint64(nil, generation{startVersion - resumesBefore, failoversBefore}.stored()))
	return binary.BigEndian.AppendUint64(slices.Clip(name), generation{startVersion, failoversAfter}.stored()), counts
}
