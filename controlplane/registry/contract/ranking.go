package contract

import (
	"slices"

	"nervix/controlplane/registry/typing"
	"nervix/generated/clause"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// Ranking sorts the finished rows of each window, or the input of a junction.
type Ranking struct {
	Model *model.Ranking
	// Keys has the value of each key of the Model.
	Keys []typing.Expression
	// Column is that of RANK AS; nil without it.
	Column *uint32
}

// giveFields returns the steps for the fields that a window gives its route: the grouped ones that the route declares and
// does not set, and a value that holds the place of the rank.
func (r *resolver) giveFields(path string, set []model.Assignment, s *site, around *frame) (steps []Step) {
	give := func(path, name string, value model.Expression) {
		if step, ok := r.set(path, name, value, r.environment(s.set, around), around.built, false); ok {
			steps = append(steps, step)
		}
	}
	sets := func(name string) bool {
		return slices.ContainsFunc(set, func(a model.Assignment) bool { return a.Target == name })
	}
	for i, name := range s.groups {
		if _, declared := s.output.Find(name); declared && !sets(name) {
			give(at("", "groups", i), name, &model.FieldReference{Scope: model.ScopeInput, Field: name})
		}
	}
	if s.rank == "" {
		return steps
	}
	path += ".ranking.field"
	if index, declared := s.output.Find(s.rank); declared && s.output.Fields[index].Type.Kind != datatype.KindI64 {
		r.report.Add(path, &failure.TypeMismatch{Expected: "I64", Found: typing.TypeText(s.output.Fields[index].Type)})
		around.built.Initialize(index)
	} else if sets(s.rank) || slices.Contains(s.groups, s.rank) {
		r.report.Add(path, &failure.DuplicateField{Name: s.rank, Construct: "RANK AS and SET or GROUP BY"})
	} else {
		give(path, s.rank, &model.IntegerLiteral{})
	}
	return steps
}

// ranking checks ORDER BY of a route that is constructed. Nothing may read the rank, which is known last.
func (r *resolver) ranking(path string, m *model.Ranking, built *Construction) *Ranking {
	if m == nil {
		return nil
	}
	ranking, env := &Ranking{Model: m}, r.environment(clause.RankingKey, &frame{finished: built.Output})
	if index, declared := built.Output.Find(m.Field); declared {
		ranking.Column = &index
	}
	withoutRank := func(path string, e typing.Expression) {
		if e == nil || ranking.Column == nil {
			return
		}
		reads := false
		typing.Walk(e, func(part typing.Expression) {
			column, is := part.(*typing.Column)
			reads = reads || is && column.Source == revision.ColumnSourceOutput && column.Index == *ranking.Column
		})
		if reads {
			r.report.Add(path, &failure.UninitializedRead{Name: m.Field})
		}
	}
	for _, step := range built.Steps {
		withoutRank(path+".ranking.field", step.Value)
	}
	withoutRank(path+".where", built.Where)
	if len(m.Keys) == 0 {
		r.report.Add(path+".ranking", &failure.MissingPart{Part: "ordering expression"})
	}
	for i := range m.Keys {
		path := at(path, ".ranking.keys", i) + ".value"
		ranking.Keys = append(ranking.Keys, r.sortKey(path, env, m.Keys[i].Value))
		withoutRank(path, ranking.Keys[i])
	}
	return ranking
}

func (r *resolver) sortKey(path string, env *typing.Environment, e model.Expression) typing.Expression {
	key := r.scalar(path, env, e)
	if key != nil && !readsField(key) {
		r.report.Add(path, &failure.MisplacedClause{Clause: "a constant in ORDER BY", Requirement: "sorts nothing; name a field of the route, without quotes"})
	}
	return key
}

func readsField(e typing.Expression) (reads bool) {
	typing.Walk(e, func(part typing.Expression) {
		_, is := part.(*typing.Column)
		reads = reads || is
	})
	return reads
}
