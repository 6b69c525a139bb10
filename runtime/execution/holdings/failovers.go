package holdings

import (
	"fmt"
	"slices"
	"time"

	"nervix/generated/driver"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/node"
	"nervix/runtime/report"
)

// failovers tells people what the changes of owners have done to the state on this node.
//
// State stays on the disk of a former owner. If the step returns, its keys and offsets are still true, and its retained
// rows have yet to be delivered, so it goes on with them. Materialized rows may be superseded by then; see generation.
type failovers struct {
	// counts are the failovers of each step in the last revision.
	counts map[revision.Identity]uint64
	// left has the steps that this node has owned, with the retained rows on its disk. A map is never changed.
	left map[revision.Identity]int
}

// LeftOnDisk returns the retained rows of the steps that have another owner now. The map never changes.
func (h *Holdings) LeftOnDisk() map[revision.Identity]int { return h.failovers.left }

func (h *Holdings) hasOwned(step *revision.Node) bool {
	return slices.Contains(step.Placement.Former, h.config.Node)
}

// FollowOwners lets go of the state of the placed steps that run elsewhere now, and reports what has moved.
func (h *Holdings) FollowOwners(env *node.Environment, placed []revision.Node, runs Runs) {
	next, total := failovers{map[revision.Identity]uint64{}, map[revision.Identity]int{}}, 0
	blank := h.failovers.counts == nil && env.Revision.Mode == revision.BuildModeRunning && h.blank()
	for i := range placed {
		step := &placed[i]
		next.counts[step.Identity] = step.Placement.Failovers
		switch count, known := h.failovers.counts[step.Identity]; {
		case !runs(step.Identity):
			if h.hasOwned(step) {
				next.left[step.Identity] = h.rowsLeft(env, step)
				total += next.left[step.Identity]
			}
			h.take(PlaceOf(h.config.Domain, step.Identity))
		case !hasState(env.Revision, step):
		case blank:
			h.warn(step.Identity, 0, fmt.Sprintf("node '%s' has nothing of the domain on its disk, so it begins there without its state", h.config.Node))
		case known && count < step.Placement.Failovers:
			h.tellArrival(step)
		}
	}
	if len(next.left)+len(h.failovers.left) > 0 {
		env.Metrics.StrandedRows.With(metric.DomainLabels{Domain: h.config.Domain}).Set(float64(total))
	}
	h.failovers = next
}

// rowsLeft returns the retained rows that this node has of a step that it has lost, and reports them once.
func (h *Holdings) rowsLeft(env *node.Environment, step *revision.Node) int {
	rows, known := h.failovers.left[step.Identity]
	if known {
		return rows
	}
	if state := h.stateOf(env, step); state != nil {
		rows = state.Size().Rows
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
	return node.NewRestoring(desired, step) != nil
}

// blank reports whether the store has never seen the domain, as after the loss of a disk.
func (h *Holdings) blank() bool {
	if h.config.Store == nil {
		return false
	}
	places, err := h.config.Store.Places(h.config.Domain)
	return err == nil && len(places) == 0
}

// tellArrival reports that a step with state has failed over to this node.
func (h *Holdings) tellArrival(step *revision.Node) {
	begins := "without its state"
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
