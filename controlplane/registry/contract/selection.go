package contract

import (
	"nervix/generated/clause"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// selection checks ORDER BY and LIMIT of a junction, which take its input as one list of rows.
func (r *resolver) selection(m *model.Junction, f *frame) *Ranking {
	path, name := "limit", "LIMIT"
	if len(m.Order) > 0 {
		path, name = at("", "order", 0), "ORDER BY"
	} else if m.Limit == 0 {
		return nil
	}
	if m.Branching.Branch != "" || len(m.States)+len(m.Unnest) > 0 {
		r.report.Add(path, &failure.MisplacedClause{
			Clause: name, Requirement: "needs an unbranched junction without UNNEST and materialized state; a route of a window ranks the groups of each window",
		})
	}
	selection, env := &Ranking{Model: &model.Ranking{Keys: m.Order, Limit: m.Limit}}, r.environment(clause.OrderKey, f)
	for i, key := range m.Order {
		selection.Keys = append(selection.Keys, r.sortKey(at("", "order", i)+".value", env, key.Value))
	}
	return selection
}
