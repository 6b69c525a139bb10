package holdings

import (
	"context"
	"errors"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/node/operator"
	"nervix/runtime/report"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
)

// fingerprintOf returns the fingerprint that the control plane gives to a state.
func fingerprintOf(m *revision.StateMeaning) nodestate.Fingerprint {
	if m == nil {
		return nodestate.Fingerprint{}
	}
	return nodestate.Fingerprint{Text: m.Text, Released: m.Released}
}

// savedAs returns the fingerprint to load a place by: the wanted one, or an earlier one from which a meaning continues.
func (h *Holdings) savedAs(place nodestate.Place, wanted nodestate.Fingerprint, meaning *revision.StateMeaning) (_ nodestate.Fingerprint, _ statename.Carry, earlier bool) {
	if h.config.Store != nil {
		saved := h.config.Store.SavedAs(place, wanted)
		if carry, continues := statename.Continues(saved.Text, meaning); continues && saved.Text != wanted.Text {
			return saved, carry, true
		}
	}
	return wanted, statename.Carry{}, false
}

// load applies the state on disk and reports whether all of it was. Damaged state is reported and purged, place by place.
func (h *Holdings) load(place nodestate.Place, fingerprint nodestate.Fingerprint, shape nodestate.Shape, apply func(nodestate.Section) error) bool {
	if h.config.Store == nil {
		return false
	}
	found, err := h.config.Store.Load(place, fingerprint, shape, apply)
	h.dropUnreadable(place, err)
	return found
}

// dropUnreadable reports the failure of a load, if there is one, and purges the place.
func (h *Holdings) dropUnreadable(place nodestate.Place, err error) {
	if err != nil {
		h.report(err)
		h.report(h.config.Replicas.Purge(place))
	}
}

// report tells of a failure of the disk, unless it is nil.
func (h *Holdings) report(err error) {
	if err == nil {
		return
	}
	event := report.Event{
		Time: time.Now(), Severity: report.Failure, Kind: report.InternalError, Domain: h.config.Domain, Code: report.CodeOf(err), Message: err.Error(),
	}
	if errors.Is(err, failure.CodeForeignState) {
		event.Severity, event.Kind = report.Warning, report.StateLoss
	}
	if errors.Is(err, failure.CodeStateDeposed) || errors.Is(err, failure.CodeStateUnavailable) {
		event.Severity, event.Kind = report.Warning, report.Caution
	}
	h.config.Reporter.Report(event)
}

// Remove forgets everything of a domain that is gone, in memory and on disk. Its retained rows count as discarded.
func (h *Holdings) Remove() {
	for place, e := range h.entries {
		if _, retains := e.(stopped); retains {
			h.discard(place)
		}
	}
	for step, rows := range h.failovers.left {
		h.lost(step, operator.Size{Rows: rows})
	}
	h.Close()
	if h.config.Store != nil {
		h.purgeAllBut(nil)
	}
}

// purgeAllBut spares some places, and the copies that the cluster counts on. Those may be a namesake's, whose claim stays.
func (h *Holdings) purgeAllBut(places map[nodestate.Place]planned) {
	found, err := h.config.Store.Places(h.config.Domain)
	h.report(err)
	for _, place := range found {
		if !places[place].onDisk {
			h.report(h.config.Replicas.Purge(place))
		}
	}
}

// StartSaving brings the reigns and checkpointers to a revision, and purges from the disk what that has no place for. A stopped
// domain writes its summaries alone.
func (h *Holdings) StartSaving(ctx context.Context, desired *revision.ExecutionRevision, runs Runs) {
	if h.config.Store == nil {
		return
	}
	places := h.plan(desired, runs)
	partAt := func(place nodestate.Place) nodestate.Part {
		if e := h.entries[place]; e != nil && places[place].onDisk && !h.awaited(place) {
			return e.part()
		}
		return nil
	}
	for place, checkpointer := range h.checkpointers {
		if partAt(place) != checkpointer.Part || !places[place].fingerprint.Equal(checkpointer.Fingerprint) {
			h.StopSavingAt(ctx, place)
		}
	}
	h.followReigns(places, runs)
	h.purgeAllBut(places)
	for place, planned := range places {
		writes := desired.Mode == revision.BuildModeRunning || place.Kind == kindSummaries
		if part := partAt(place); writes && part != nil && h.checkpointers[place] == nil {
			config := nodestate.Config{Place: place, Fingerprint: planned.fingerprint, Part: part, Interval: h.config.SaveInterval, Saved: h.observer(place)}
			if r := h.reigns[place]; r != nil {
				config.Confirm = r.Write
			}
			h.checkpointers[place] = h.config.Store.Keep(config)
		}
	}
}

// observer reports the first of failed writes in a row, and measures all writes but those of the summaries.
func (h *Holdings) observer(place nodestate.Place) func(elapsed time.Duration, bytes int, err error) {
	metrics, failing := h.config.Metrics, false
	return func(elapsed time.Duration, bytes int, err error) {
		if place.Kind != kindSummaries {
			outcome := metric.OutcomeSuccess
			if err != nil {
				outcome = metric.OutcomeFailure
			}
			metrics.StateSaveSeconds.With(metric.DomainLabels{Domain: place.Domain}).Observe(elapsed.Seconds())
			metrics.StateSavedBytesTotal.With(metric.DomainLabels{Domain: place.Domain}).Add(float64(bytes))
			metrics.StateSavesTotal.With(metric.DomainOutcomeLabels{Domain: place.Domain, Outcome: outcome}).Inc()
		}
		if !failing {
			h.report(err)
		}
		failing = err != nil
	}
}

// Save makes the chosen places durable now. Its failures have been reported.
func (h *Holdings) Save(ctx context.Context, chosen func(*nodestate.Checkpointer) bool) (err error) {
	for _, checkpointer := range h.checkpointers {
		if chosen(checkpointer) {
			err = errors.Join(err, checkpointer.Save(ctx))
		}
	}
	return err
}

// StopSaving ends all checkpointers, side by side, with everything saved.
func (h *Holdings) StopSaving(ctx context.Context) {
	var wait sync.WaitGroup
	for _, checkpointer := range h.checkpointers {
		wait.Go(func() { _ = checkpointer.Stop(ctx, nil) }) // reported
	}
	wait.Wait()
	clear(h.checkpointers)
	for place, e := range h.entries {
		if rows, is := e.(*materialized); is && h.awaited(place) {
			rows.saved.Released(ack.ErrStopped)
		}
	}
}

// StopSavingAt ends the checkpointer of a place, if it has one, with everything saved.
func (h *Holdings) StopSavingAt(ctx context.Context, place nodestate.Place) {
	if checkpointer := h.checkpointers[place]; checkpointer != nil {
		_ = checkpointer.Stop(ctx, nil) // reported
		delete(h.checkpointers, place)
	}
}
