package transaction

import (
	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/generated/model"
)

// Discard is the rows that a node retains now, and that COMMIT would end.
type Discard struct {
	Node model.Key
	Rows int
}

// CountDiscards fills in Ended, and Discards and Incomplete from the rows that each node retains. Those change with every record, so they are
// no part of the plan or of its basis.
func (r *Inspection) CountDiscards(retained func(model.Key) int) {
	if len(r.changes) == 0 {
		return
	}
	for _, key := range r.changes[0].Base.Keys() {
		rows, ends, nulls := retained(key), false, false
		for _, change := range r.changes {
			before, _ := change.Base.Find(key)
			after, _ := change.Candidate.Find(key)
			if rows == 0 && before == after {
				continue // Each question reads the whole graph.
			}
			carry, continues := planner.Continues(change.Base, change.Candidate, key)
			ends, nulls = ends || !continues || quiesce.EndsOffsets(before, after), nulls || carry.AddsNulls() || carry.Replaces
		}
		if ends {
			r.Ended = append(r.Ended, key)
		}
		if rows == 0 {
			continue
		}
		if ends {
			r.Discards = append(r.Discards, Discard{key, rows})
		} else if nulls {
			r.Incomplete = append(r.Incomplete, Discard{key, rows})
		}
	}
}
