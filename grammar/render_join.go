package grammar

import (
	"strconv"

	"nervix/generated/model"
)

// VisitJoin renders CREATE JOIN.
func (r renderer) VisitJoin(m *model.Join) string {
	return r.create(m.Detached, "JOIN", m.Name) + r.from(m.Left.Inputs, m.Left.Collect, nil) + " WITH " + renderInputs(m.Right.Inputs, m.Right.Collect) +
		" ON " + RenderExpr(m.Condition) + " MATCH " + RenderMatch(m.Match) + " ON MISSING " + RenderMissing(m.Missing) +
		" " + renderBranching(m.Branching) + each(m.Routes, "", r.route)
}

// VisitLookupJoin renders CREATE JOIN with another system as its right side.
func (r renderer) VisitLookupJoin(m *model.LookupJoin) string {
	text := r.create(m.Detached, "JOIN", m.Name) + r.from(m.Left.Inputs, m.Left.Collect, nil) + " WITH " + RenderLookup(m.Target) + " DECODE USING " + m.Codec
	if m.Cache != nil {
		text += " CACHE " + m.Cache.Text
	}
	return text + " ON MISSING " + RenderMissing(m.Missing) + " " + renderBranching(m.Branching) + each(m.Routes, "", r.route)
}

// RenderLookup renders what follows WITH in a join that asks another system.
func RenderLookup(m model.LookupTarget) string { return model.VisitLookupTarget[string](m, renderer{}) }

// VisitPostgresLookup renders WITH POSTGRES.
func (renderer) VisitPostgresLookup(m *model.PostgresLookup) string {
	return "POSTGRES " + m.Client + " TABLE " + external(m.Table) + " KEY " + columnValues(m.Key)
}

// VisitRedisLookup renders WITH REDIS.
func (renderer) VisitRedisLookup(m *model.RedisLookup) string {
	if m.Hash {
		return "REDIS " + m.Client + " HASH " + RenderExpr(m.Key)
	}
	return "REDIS " + m.Client + " KEY " + RenderExpr(m.Key)
}

// VisitHTTPLookup renders WITH HTTP.
func (renderer) VisitHTTPLookup(m *model.HTTPLookup) string {
	return "HTTP " + m.Client + " METHOD " + RenderExpr(m.Method) + " PATH " + RenderExpr(m.Path) + predicate(" BODY ", m.Body) +
		" PARALLEL MAX " + strconv.FormatUint(m.Parallel, 10)
}

// RenderMatch renders what follows MATCH in a join.
func RenderMatch(m model.JoinMatch) string { return model.VisitJoinMatch[string](m, renderer{}) }

// RenderMissing renders what follows ON MISSING.
func RenderMissing(m model.TimeoutAction) string {
	if m == nil {
		return "NULL"
	}
	return model.VisitTimeoutAction[string](m, renderer{})
}

// VisitMatchLatest renders LATEST.
func (renderer) VisitMatchLatest(m *model.MatchLatest) string {
	return "LATEST MAX LAG " + m.MaxLag.Text + joinTable(m.Table)
}

// VisitMatchAsof renders ASOF.
func (renderer) VisitMatchAsof(m *model.MatchAsof) string {
	return "ASOF" + joinTiming(m.Timing) + joinTable(m.Table)
}

// VisitMatchWithin renders WITHIN.
func (renderer) VisitMatchWithin(m *model.MatchWithin) string {
	text := "WITHIN"
	if m.Before != nil {
		text += " " + m.Before.Text + " BEFORE"
	}
	if m.After != nil {
		text += " " + m.After.Text + " AFTER"
	}
	return text + joinTiming(m.Timing)
}

func joinTiming(m model.JoinTiming) string {
	return " LATENESS " + m.Lateness.Text + " IDLE " + m.Idle.Text
}

func joinTable(m model.JoinTable) string {
	text := predicate(" DELETE WHEN ", m.Delete)
	if m.TTL != nil {
		text += " TTL " + m.TTL.Text
	}
	return text
}
