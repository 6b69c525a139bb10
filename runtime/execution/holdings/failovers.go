package holdings

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"nervix/generated/driver"
	"nervix/generated/revision"
	"nervix/runtime/node/kinds"
	"nervix/runtime/node/operator"
	"nervix/runtime/report"
	"nervix/runtime/store/nodestate"
)

// failovers tells people what the changes of owners have done to the state on this node.
//
// Without replicas, state stays on the disk of a former owner. If the step returns, its keys and offsets are still true, and its retained
// rows have yet to be delivered, so it goes on with them. Materialized rows may be superseded by then; see generation.
type failovers struct {
	// counts are the failovers of each step that left its state behind, in the last revision.
	counts map[revision.Identity]uint64
	// left has the steps that this node has owned, with the retained rows on its disk. A map is never changed.
	left map[revision.Identity]int
	// meanings are the fingerprints under which those rows were counted.
	meanings map[revision.Identity]nodestate.Fingerprint
}

// LeftOnDisk returns the retained rows of the steps that have another owner now. The map never changes.
func (h *Holdings) LeftOnDisk() map[revision.Identity]int { return h.failovers.left }

// strandings counts the failovers of a step that left its state behind.
func strandings(step *revision.Node) uint64 {
	return step.Placement.Failovers - step.Placement.Recoveries
}

func (h *Holdings) hasOwned(step *revision.Node) bool {
	return slices.Contains(step.Placement.Former, h.config.Node)
}

// FollowOwners lets go of the state of the placed steps that run elsewhere now, and reports what has moved. Rows
// that a step has left here are counted as discarded when the step is dropped or changes its meaning.
func (h *Holdings) FollowOwners(env *operator.Environment, placed []revision.Node, runs Runs) {
	next := failovers{map[revision.Identity]uint64{}, map[revision.Identity]int{}, map[revision.Identity]nodestate.Fingerprint{}}
	ended := maps.Clone(h.failovers.left)
	for i := range placed {
		step := &placed[i]
		next.counts[step.Identity] = strandings(step)
		switch count, known := h.failovers.counts[step.Identity]; {
		case !runs(step.Identity):
			h.forget(PlaceOf(h.config.Domain, step.Identity))
			if h.hasOwned(step) {
				next.left[step.Identity], next.meanings[step.Identity] = h.rowsLeft(env, step), fingerprintOf(step.State)
			}
		case known && count < strandings(step) && hasState(env.Revision, step):
			h.tellArrival(step)
		}
		if h.keepsLeft(step) {
			delete(ended, step.Identity)
		}
	}
	for step, rows := range ended {
		h.lost(step, operator.Size{Rows: max(0, rows-next.left[step])})
	}
	h.failovers = next
}

// keepsLeft reports whether a step has left rows here that mean the same to it as before.
func (h *Holdings) keepsLeft(step *revision.Node) bool {
	meaning, known := h.failovers.meanings[step.Identity]
	return known && h.hasOwned(step) && meaning.Equal(fingerprintOf(step.State))
}

// rowsLeft returns the retained rows that this node has of a step that it has lost, and reports them once.
func (h *Holdings) rowsLeft(env *operator.Environment, step *revision.Node) (rows int) {
	if h.keepsLeft(step) {
		return h.failovers.left[step.Identity]
	}
	if state := h.stateOf(env, step); state != nil {
		rows = state.Size().Rows
		state.Discard(func(operator.Size) {})
	}
	if rows > 0 {
		h.warn(step.Identity, rows, fmt.Sprintf("it has another owner now; %d retained row(s) stay on the disk of node '%s'", rows, h.config.Node))
	}
	return rows
}

// hasState reports whether a step writes anything to the disk.
func hasState(desired *revision.ExecutionRevision, step *revision.Node) bool {
	if step.Identity.Kind == revision.NodeKindRelay {
		return slices.ContainsFunc(desired.Relays, func(r revision.Relay) bool { return r.Name == step.Identity.Name && r.Materialized })
	}
	if ingestor, is := step.Plan.(*revision.Ingestor); is {
		return driver.UseSource(ingestor.Source).OwnsOffsets
	}
	return kinds.Saves(desired, step)
}

// tellArrival reports that a step with state has failed over to this node.
func (h *Holdings) tellArrival(step *revision.Node) {
	begins := "without its state" + tableHint(step)
	if rows, is := h.entries[PlaceOf(h.config.Domain, step.Identity)].(*materialized); is && rows.inherited {
		begins = "with the copy that was there"
	} else if step.Identity.Kind != revision.NodeKindRelay && h.hasOwned(step) {
		begins = fmt.Sprintf("with what it left there earlier, which has %d retained row(s)", h.failovers.left[step.Identity])
	}
	h.warn(step.Identity, 0, fmt.Sprintf("it has lost its owner, and begins on node '%s' %s", h.config.Node, begins))
}

func (h *Holdings) warn(step revision.Identity, rows int, message string) {
	h.config.Reporter.Report(report.Event{
		Time: time.Now(), Severity: report.Warning, Kind: report.StateLoss, Domain: h.config.Domain, Node: step, Rows: rows, Message: message,
	})
}
