package windowprocessor

import (
	"time"

	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/window"
	"nervix/runtime/watermark"
)

// runningTime measures the domain time during which a window processor runs and none of its sources is stalled.
type runningTime struct {
	// total is the sum so far, which lies in the saved state.
	total *int64
	// The last reading was at the domain time at. stalled holds what each source of from had told then.
	at      int64
	from    *operator.Upstream
	stalled []int64
	// slow tells that the last reading met a stall.
	slow bool
	// deferred are stalls on other cluster nodes that were told after their time had counted. The total stands still for
	// them, but for no longer than most.
	deferred, most int64
}

// readClock brings the running time up to the domain time now. Stalls that overlap count twice, which only delays.
func (w *processor) readClock(now int64, from *operator.Upstream) {
	if window.Span(w.plan) == 0 {
		return
	}
	r := &w.running
	if r.from != nil && now > r.at {
		passed := now - r.at
		for i, source := range r.from.Sources {
			stalled := source.Stalled()
			if _, remote := source.(*watermark.Remote); remote {
				r.deferred += stalled - r.stalled[i]
			} else {
				passed -= stalled - r.stalled[i]
			}
			r.stalled[i] = stalled
		}
		paid := min(r.deferred, max(0, passed))
		passed, r.deferred = passed-paid, min(r.deferred-paid, r.most)
		*r.total, r.slow = clock.Add(*r.total, max(0, passed)), passed < now-r.at
	}
	if r.from != from {
		r.from, r.stalled = from, r.stalled[:0]
		for _, source := range from.Sources {
			r.stalled = append(r.stalled, source.Stalled())
		}
	}
	r.at = now
}

// nextReading returns the domain time at which to look whether the running time has reached due. The running time is read a
// few times in each window, so that a crash forgets little of it.
func (w *processor) nextReading(due int64) int64 {
	wait := min(clock.Sub(due, *w.running.total), max(window.Span(w.plan)/16, w.host.DomainTime(time.Second)))
	if w.running.slow && wait > 0 {
		wait = max(wait, w.host.DomainTime(operator.ShortestProbe))
	}
	return clock.Add(w.running.at, wait)
}
