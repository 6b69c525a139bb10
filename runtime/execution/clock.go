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
