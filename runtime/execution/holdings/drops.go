package holdings

import (
	"nervix/generated/checkpoint"
	"nervix/generated/revision"
	"nervix/runtime/report"
)

// savedDrops keeps the counts of dropped rows among the summaries, so that a restart does not hide them from the operator.
type savedDrops struct {
	counts *report.Drops // may be nil
	domain string
	saved  map[revision.Identity]checkpoint.DroppedRows
}

// resume passes on what was restored.
func (d *savedDrops) resume(counts *report.Drops, domain string) {
	d.counts, d.domain = counts, domain
	for step, dropped := range d.saved {
		counts.Resume(domain, step, dropped.Rows, dropped.Last)
	}
}

// capture appends the counts that have changed, or all.
func (d *savedDrops) capture(list []checkpoint.Series, whole bool) []checkpoint.Series {
	if d.counts == nil {
		return list
	}
	now := map[revision.Identity]checkpoint.DroppedRows{}
	for step := range d.saved {
		now[step] = checkpoint.DroppedRows{}
	}
	for _, r := range d.counts.Of(d.domain) {
		now[revision.Identity{Kind: revision.NodeKind(r.Kind), Name: r.Name}] = checkpoint.DroppedRows{Rows: r.Rows, Last: r.Last}
	}
	for step, dropped := range now {
		if whole || dropped != d.saved[step] {
			list = append(list, checkpoint.Series{Kind: step.Kind.String(), Name: step.Name, Dropped: &dropped})
		}
		if dropped.Rows == 0 {
			delete(now, step)
		}
	}
	d.saved = now
	return list
}
