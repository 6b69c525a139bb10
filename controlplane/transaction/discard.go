package transaction

import (
	"slices"

	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/generated/model"
)

// Discard is the rows that a node retains now, and that COMMIT would end.
type Discard struct {
	Node model.Key
	Rows int
}

// CountDiscards fills in Ended and EmptyTables, and Discards, Incomplete and Partial from the rows that each node retains. Those change with every record, so they are
// no part of the plan or of its basis.
func (r *Inspection) CountDiscards(retained func(model.Key) int) {
	keys := slices.Compact(slices.SortedFunc(slices.Values(r.emptied), registry.CompareKeys))
	if len(r.changes) > 0 {
		keys = r.changes[0].Base.Keys()
		r.EmptyTables = planner.EmptyTables(r.changes[0].Base, r.changes[len(r.changes)-1].Candidate, r.rewound...)
	}
	for _, key := range keys {
		rows, ends, nulls, adds := retained(key), slices.Contains(r.emptied, key), false, false
		for _, change := range r.changes {
			before, _ := change.Base.Find(key)
			after, _ := change.Candidate.Find(key)
			if rows == 0 && before == after {
				continue // Each question reads the whole graph.
			}
			carry, continues := planner.Continues(change.Base, change.Candidate, key)
			ends, nulls = ends || !continues || quiesce.EndsOffsets(before, after), nulls || carry.AddsNulls() || carry.Replaces
			adds = adds || carry.Added != nil
		}
		if ends {
			r.Ended = append(r.Ended, key)
		}
		if rows == 0 {
			continue
		}
		switch {
		case ends:
			r.Discards = append(r.Discards, Discard{key, rows})
		case adds:
			r.Partial = append(r.Partial, Discard{key, rows})
		case nulls:
			r.Incomplete = append(r.Incomplete, Discard{key, rows})
		}
	}
}
