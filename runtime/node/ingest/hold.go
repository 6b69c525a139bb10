package ingest

import (
	"sync"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/runtime/connector"
	"nervix/runtime/watermark"
)

// holds keep records out of the graph while there is any cause: a pause, memory pressure, or a join whose buffer is full.
type holds struct {
	// current is what Admit looks at; nil without causes.
	current atomic.Pointer[connector.Held]

	mu       sync.Mutex
	causes   map[string]prometheus.Gauge
	released chan struct{}
}

// Hold refuses admission until every cause is released; the source treats its records by its quiesce
// mode. Groups that are being admitted go on. The cause is named as metrics name it; holding for
// one that holds already does nothing.
func (n *Ingestor) Hold(cause string) { n.work.hold(cause) }

func (n *ingestor) hold(cause string) {
	h := &n.holds
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.causes[cause] != nil {
		return
	}
	if len(h.causes) == 0 {
		h.causes, h.released = map[string]prometheus.Gauge{}, make(chan struct{})
		n.progress.Stall(watermark.Paused, true)
	}
	shown := n.host.Env().Metrics.IngestorHeld.With(metric.HoldLabels{
		Domain: n.host.Env().Revision.Domain, TargetKind: n.host.Identity().Kind.String(), Target: n.host.Identity().Name, Hold: cause,
	})
	shown.Set(1)
	h.causes[cause] = shown
	h.publish()
}

// publish tells Admit of the causes. Beside another one, a handoff does not suspend the quiesce mode.
func (h *holds) publish() {
	h.current.Store(&connector.Held{Released: h.released, Lossless: len(h.causes) == 1 && h.causes[metric.HoldHandoff] != nil})
}

// Release ends the hold for one cause.
func (n *Ingestor) Release(cause string) { n.work.release(cause) }

func (n *ingestor) release(cause string) {
	h := &n.holds
	h.mu.Lock()
	defer h.mu.Unlock()
	shown := h.causes[cause]
	if shown == nil {
		return
	}
	shown.Set(0)
	if delete(h.causes, cause); len(h.causes) > 0 {
		h.publish()
		return
	}
	h.current.Store(nil)
	close(h.released)
	n.progress.Stall(watermark.Paused, false)
}

// Pause implements budget.Intake.
func (n *Ingestor) Pause() { n.Hold(metric.HoldMemoryPressure) }

// Resume implements budget.Intake.
func (n *Ingestor) Resume() { n.Release(metric.HoldMemoryPressure) }

// Pressed reports whether memory pressure keeps records out.
func (n *Ingestor) Pressed() bool {
	h := &n.work.holds
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.causes[metric.HoldMemoryPressure] != nil
}

// Cut adds to the report of a backup what the present hold has cost, and where a consumer group stands.
func (n *Ingestor) Cut(report *message.CutReport) {
	if held := n.work.holds.current.Load(); held != nil {
		report.Dropped, report.Rejected = report.Dropped+held.Dropped.Load(), report.Rejected+held.Rejected.Load()
	}
	if source, is := n.work.source.(connector.Grouped); is {
		for _, at := range source.GroupOffsets() {
			at.Ingestor = n.work.host.Identity().Name
			report.Offsets = append(report.Offsets, at)
		}
	}
}

// stale returns the hold of a node without which others may run the domain by now; nil for none.
func (n *ingestor) stale() *connector.Held {
	env := n.host.Env()
	if env.Stale == nil {
		return nil
	}
	return env.Stale(env.Revision.Domain)
}

// enter counts a group as entering, or gives the hold that keeps it out. Either the group sees a new hold, or
// the drain that follows the hold sees the group. The first look keeps refused groups out of the count.
func (n *ingestor) enter() *connector.Held {
	if held := n.holds.current.Load(); held != nil {
		return held
	}
	if held := n.stale(); held != nil {
		return held
	}
	n.host.Env().Budget.Heed()
	n.entering.Add(1)
	held := n.holds.current.Load()
	if held != nil {
		n.entering.Add(-1)
	}
	return held
}
