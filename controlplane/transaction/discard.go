package transaction

import (
	"slices"

	"nervix/controlplane/planner"
	"nervix/controlplane/transaction/topology"
	"nervix/generated/model"
)

// Discard is the rows that a node retains now, and that COMMIT would end.
type Discard struct {
	Node model.Key
	Rows int
}

// CountDiscards fills in Discards from the rows that each node retains. Those change with every record, so they are
// no part of the plan or of its basis.
func (r *Inspection) CountDiscards(retained func(model.Key) int) {
	if len(r.changes) == 0 {
		return
	}
	for _, key := range r.changes[0].Base.Keys() {
		ends := func(s *topology.Step) bool { return planner.StateOf(s.Base, key) != planner.StateOf(s.Candidate, key) }
		if rows := retained(key); rows > 0 && slices.ContainsFunc(r.changes, ends) {
			r.Discards = append(r.Discards, Discard{key, rows})
		}
	}
}
