package execution

import (
	"context"
	"time"

	"nervix/runtime/clock"
	"nervix/runtime/report"
)

// watchClock warns when a paced clock reaches its end: no deadline comes any more, so rows stay where they are.
func (d *Domain) watchClock(ctx context.Context) {
	paced, is := d.clock.(*clock.Paced)
	if !is {
		return
	}
	for paced.Now() < paced.End() {
		if !clock.Sleep(ctx, min(paced.Until(paced.End()), time.Hour)) {
			return
		}
	}
	d.config.Reporter.Report(report.Event{
		Time: time.Now(), Severity: report.Warning, Kind: report.GeneralError, Domain: d.snapshot.Load().Revision.Domain,
		Message: "the clock has reached its end at " + time.Unix(0, paced.End()).UTC().Format(time.RFC3339) +
			" and no flush or window is due any more; stop the domain and start it at an earlier time",
	})
}

// PacedClocks returns the clocks of the paced domains that run here, by domain.
func (h *Host) PacedClocks() map[string]*clock.Paced {
	h.mu.Lock()
	defer h.mu.Unlock()
	clocks := map[string]*clock.Paced{}
	for name, s := range h.slots {
		if s.current == nil {
			continue
		}
		if paced, is := s.current.clock.(*clock.Paced); is {
			clocks[name] = paced
		}
	}
	return clocks
}
