package holdings

import (
	"fmt"
	"slices"
	"time"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/partition"
	"nervix/runtime/store/statename"
)

// Emptied are the steps that began without their state because no disk had it.
type Emptied struct {
	// Steps is never changed.
	Steps []revision.Identity
	At    time.Time
	// start is the run of the domain in which they were counted; 0 before.
	start uint64
}

// Emptied returns those steps, until the domain is started anew.
func (h *Holdings) Emptied() Emptied { return h.emptied }

// Claimed tells that the next revision is the first of its domain in this process, and whether the domain is new to the
// store. It is safe for concurrent use.
func (h *Holdings) Claimed(isNew bool) { h.claimed.Store(&isNew) }

// FollowStore reports the steps whose state was lost with the store. It counts them as failovers once the domain runs.
func (h *Holdings) FollowStore(desired *revision.ExecutionRevision, runs Runs) {
	e := &h.emptied
	var stateful []revision.Identity
	isNew := h.claimed.Swap(nil)
	// A store of release 1 has places and no claims, and an early crash leaves a claim and no places.
	first := isNew != nil && desired.StartVersion > 0 && h.reviewStore(desired) && *isNew
	for i := range desired.Nodes {
		step := &desired.Nodes[i]
		// A succession finds out by itself whether any copy is left.
		blank := first && !h.awaited(PlaceOf(h.config.Domain, step.Identity))
		if (blank || slices.Contains(e.Steps, step.Identity)) && runs(step.Identity) && hasState(desired, step) {
			stateful = append(stateful, step.Identity)
		}
	}
	if e.Steps = stateful; first {
		e.At, e.start = time.Now(), 0
		for _, step := range stateful {
			h.warn(step, 0, fmt.Sprintf("node '%s' has nothing of the domain on its disk, so it begins there without its state", h.config.Node)+tableHint(stepOf(desired, step)))
		}
	}
	switch {
	case len(e.Steps) == 0 || desired.Mode != revision.BuildModeRunning:
	case e.start == 0:
		e.start = desired.StartVersion
		h.config.Metrics.FailoversTotal.With(metric.DomainLabels{Domain: h.config.Domain}).Add(float64(len(e.Steps)))
	case e.start != desired.StartVersion:
		e.Steps = nil
	}
}

// beganEmpty reports a step of whose state no holder had a copy.
func (h *Holdings) beganEmpty(desired *revision.ExecutionRevision, step revision.Identity) {
	e := &h.emptied
	e.Steps, e.At = append(slices.Clone(e.Steps), step), time.Now()
	h.warn(step, 0, fmt.Sprintf("no node has a copy of its state, so it begins on node '%s' without it", h.config.Node)+tableHint(stepOf(desired, step)))
	if desired.Mode == revision.BuildModeRunning {
		e.start = desired.StartVersion
		h.config.Metrics.FailoversTotal.With(metric.DomainLabels{Domain: h.config.Domain}).Inc()
	}
}

// tableHint ends the warning about a step that begins without its state. The step may be nil.
func tableHint(step *revision.Node) string {
	if step == nil {
		return ""
	}
	plan, is := step.Plan.(*revision.Processor)
	if is && hasTable(plan.Operation) {
		return "; " + statename.EmptyTable
	}
	return ""
}

// hasTable reports whether an operation keeps the newest row of each key.
func hasTable(operation revision.ProcessorOperation) bool {
	switch operation := operation.(type) {
	case *revision.Join:
		return operation.Match != revision.JoinMatchWithin
	case *revision.WindowProcessor:
		return operation.Latest != nil
	case *revision.Junction, *revision.Deduplicator, *revision.Reorderer, *revision.Reingest, *revision.Correlator, *revision.Generator,
		*revision.Guest, *revision.Inference, *revision.Lookup:
	}
	return false
}

// reviewStore reports the state of steps that were dropped while this process did not run. Without their definitions
// its rows cannot be counted. It returns whether the store has no place of the domain.
func (h *Holdings) reviewStore(desired *revision.ExecutionRevision) (blank bool) {
	if h.config.Store == nil {
		return false
	}
	places, err := h.config.Store.Places(h.config.Domain)
	for _, place := range places {
		for kind := revision.NodeKind(0); kind.Valid(); kind++ {
			step := revision.Identity{Kind: kind, Name: place.Name}
			if kind.IsRetaining() && PlaceOf(h.config.Domain, step) == place && !slices.ContainsFunc(desired.Nodes, func(n revision.Node) bool { return partition.Step(n.Identity) == partition.Step(step) }) {
				h.warn(step, 0, fmt.Sprintf("it was dropped while node '%s' was away; any rows that it retained there are discarded, and not counted", h.config.Node))
			}
		}
	}
	return err == nil && len(places) == 0
}
