package transaction

import (
	"nervix/controlplane/planner"
	"nervix/generated/model"
)

// Discard is the rows that a node retains now, and that COMMIT would end.
type Discard struct {
	Node model.Key
	Rows int
}

// CountDiscards fills in Discards and Incomplete from the rows that each node retains. Those change with every record, so they are
// no part of the plan or of its basis.
func (r *Inspection) CountDiscards(retained func(model.Key) int) {
	if len(r.changes) == 0 {
		return
	}
	for _, key := range r.changes[0].Base.Keys() {
		rows, ends, nulls := retained(key), false, false
		for i := 0; rows > 0 && i < len(r.changes); i++ {
			carry, continues := planner.Continues(r.changes[i].Base, r.changes[i].Candidate, key)
			ends, nulls = ends || !continues, nulls || carry.AddsNulls() || carry.Replaces
		}
		if ends {
			r.Discards = append(r.Discards, Discard{key, rows})
		} else if nulls {
			r.Incomplete = append(r.Incomplete, Discard{key, rows})
		}
	}
}
