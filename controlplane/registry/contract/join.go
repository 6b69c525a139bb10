package contract

import (
	"slices"

	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/clause"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// VisitJoin checks two disjoint sides of one branch, the key between them, and routes that read both.
func (r *resolver) VisitJoin(m *model.Join) Contract {
	resolved, branch := &Join{Model: m, Branch: r.branch(m.Branching)}, m.Branching.Branch
	left, leftShape := r.side("left", m.Left.Inputs, m.Left.Collect, branch)
	right, rightShape := r.side("right", m.Right.Inputs, m.Right.Collect, branch)
	for i, input := range m.Right.Inputs {
		if slices.ContainsFunc(m.Left.Inputs, func(other model.Input) bool { return other.Relay == input.Relay }) {
			r.report.Add(at("", "right.inputs", i), &failure.InvalidJoin{
				Reason: "relay '" + input.Relay + "' is on both sides of the join", Advice: "give the step that writes it a second route INTO another relay, and join with that",
			})
		}
	}
	r.match(m.Match)
	routes := routeForms(m.Routes)
	if len(routes) == 0 {
		r.report.Add("routes", &failure.MissingPart{Part: "route"})
	}
	r.flushes(routes)
	if leftShape == nil || rightShape == nil || branch != "" && resolved.Branch == nil {
		return nil
	}
	around := &frame{input: leftShape, right: rightShape, branch: shapeOf(resolved.Branch)}
	resolved.Left = Side{
		Inputs: r.consumed("left.inputs", m.Left.Inputs, left, clause.SourcePredicate, around), Collect: m.Left.Collect,
		Shape: leftShape, Timeout: r.unpaired("missing", m.Missing, leftShape, branch),
	}
	resolved.Right = Side{Inputs: r.consumed("right.inputs", m.Right.Inputs, right, clause.JoinRight, around), Collect: m.Right.Collect, Shape: rightShape}
	r.condition(resolved, around)
	if table := TableOf(m.Match); table != nil {
		resolved.Delete = r.predicate("match.table.delete", clause.JoinDelete, around, table.Delete)
	}
	resolved.Routes = r.joined(routes, branch, *around, m.Missing)
	return resolved
}

// joined checks the routes of a join, which read the left row and its partner.
func (r *resolver) joined(routes []form, branch string, around frame, missing model.TimeoutAction) (resolved []Route) {
	// A row may fail before it has a partner.
	around.failedInput = around.input.AllNullable(around.input.Name)
	around.failedRight = around.right.AllNullable(around.right.Name)
	if missing == nil {
		around.right = around.failedRight
	}
	for i := range routes {
		resolved = append(resolved, r.route(&routes[i], branch, &around, func(f *frame, relay *Relay) *site {
			return &site{frame: *f, node: "a join", output: relay.Shape, set: clause.JoinSet, where: clause.JoinWhere}
		}))
	}
	return resolved
}

// TableOf returns the rules of the right side of LATEST and ASOF; nil for WITHIN, which has no table.
func TableOf(m model.JoinMatch) *model.JoinTable {
	switch m := m.(type) {
	case *model.MatchLatest:
		return &m.Table
	case *model.MatchAsof:
		return &m.Table
	}
	return nil
}

// match checks the spans of MATCH.
func (r *resolver) match(m model.JoinMatch) {
	switch m := m.(type) {
	case nil:
		r.report.Add("match", &failure.MisplacedClause{Clause: "MATCH", Requirement: "is required"})
	case *model.MatchAsof:
		r.positive("match.timing.idle", "IDLE", m.Timing.Idle.Nanoseconds)
	case *model.MatchWithin:
		r.positive("match.timing.idle", "IDLE", m.Timing.Idle.Nanoseconds)
	}
	if table := TableOf(m); table != nil && table.TTL != nil {
		r.positive("match.table.ttl", "TTL", table.TTL.Nanoseconds)
	}
}

// condition divides ON into the key and the further conditions.
func (r *resolver) condition(resolved *Join, around *frame) {
	m, before := resolved.Model, r.report.Count()
	if m.Condition == nil {
		r.report.Add("condition", &failure.MisplacedClause{Clause: "ON", Requirement: "is required"})
	}
	if r.predicate("condition", clause.JoinCondition, around, m.Condition) == nil || r.report.Count() > before {
		return
	}
	env := r.environment(clause.JoinCondition, around)
	typed := func(e model.Expression) typing.Expression { return typing.Predicate(&violation.Report{}, env, "", e) }
	var further model.Expression
	var firstFurther string
	model.WalkExpression("condition", m.Condition, func(path string, part model.Expression) bool {
		if both, is := part.(*model.Binary); is && both.Operator == model.BinaryOperatorAnd {
			return true
		}
		switch left, right := keyOperands(typed(part)); {
		case left == nil && further == nil:
			further, firstFurther = part, path
		case left == nil:
			further = &model.Binary{Operator: model.BinaryOperatorAnd, Left: further, Right: part}
		case !repeatable(left) || !repeatable(right):
			r.report.Add(path, &failure.InvalidJoin{
				Reason: "the key of a join must be the same whenever it is computed", Advice: "SET the value in a step before the join, and compare that field",
			})
		default:
			resolved.LeftKey = append(resolved.LeftKey, left)
			resolved.RightKey = append(resolved.RightKey, right)
		}
		return false
	})
	switch {
	case r.report.Count() > before:
	case len(resolved.LeftKey) == 0:
		r.report.Add("condition", &failure.InvalidJoin{
			Reason: "ON has no equality between the two sides",
			Advice: "write one such as id = right.id, outside of any OR; bare names read the left row. To pair all rows, SET a constant field on both sides",
		})
	case further == nil:
	case TableOf(m.Match) != nil:
		r.report.Add(firstFurther, &failure.InvalidJoin{
			Reason: "MATCH LATEST and MATCH ASOF find their partner by the key alone, so ON takes only equalities between the two sides",
			Advice: "move this condition to the WHERE of the route, or take rows out of the table with DELETE WHEN",
		})
	default:
		resolved.Where = typed(further)
	}
}

// keyOperands returns the operands of an equality between a value of the left row and one of the right row; nil for anything else.
func keyOperands(e typing.Expression) (left, right typing.Expression) {
	equal, is := e.(*typing.Binary)
	switch {
	case !is || equal.Operation != revision.BinaryOperationEqual:
	case readsOnly(equal.Left, revision.ColumnSourceInput) && readsOnly(equal.Right, revision.ColumnSourceRight):
		return equal.Left, equal.Right
	case readsOnly(equal.Left, revision.ColumnSourceRight) && readsOnly(equal.Right, revision.ColumnSourceInput):
		return equal.Right, equal.Left
	}
	return nil, nil
}

// readsOnly reports whether an expression reads a row, and no other.
func readsOnly(e typing.Expression, row revision.ColumnSource) bool {
	var own, other bool
	typing.Walk(e, func(part typing.Expression) {
		if column, is := part.(*typing.Column); is {
			own = own || column.Source == row
			other = other || column.Source != row
		}
	})
	return own && !other
}

// repeatable reports whether an expression follows from its row alone. A restore computes the keys of the stored rows again.
// A function that calls anything else must be declared VOLATILE.
func repeatable(e typing.Expression) bool {
	same := true
	typing.Walk(e, func(part typing.Expression) {
		switch part := part.(type) {
		case *typing.Call:
			same = same && part.Function.Volatility == function.Immutable
		case *typing.UDFCall:
			same = same && !part.Function.Volatile
		}
	})
	return same
}
