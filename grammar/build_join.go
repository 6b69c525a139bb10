package grammar

import (
	"nervix/generated/model"
	"nervix/generated/nspl"
)

func (b *builder) join(tree nspl.ICreateJoinContext, detached bool) model.Model {
	result := &model.Join{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Left: b.joinSide("left", tree.Inputs(0)), Right: b.joinSide("right", tree.Inputs(1)),
		Condition: b.expr("condition", tree.Expr(), 0), Match: b.joinMatch(tree.JoinMatch()),
		Branching: b.ownBranching(tree.Branching()), Routes: b.routes(tree.AllRoute()),
	}
	if missing := tree.TimeoutAction(); missing != nil {
		result.Missing = b.timeoutAction("missing", missing)
	}
	return result
}

func (b *builder) joinSide(path string, tree nspl.IInputsContext) (side model.JoinSide) {
	b.mark(path, tree)
	side.Inputs, side.Collect = b.inputs(path, tree)
	return side
}

func (b *builder) joinMatch(tree nspl.IJoinMatchContext) model.JoinMatch {
	b.mark("match", tree)
	switch {
	case tree.LATEST() != nil:
		ofLag, lag := filled(b, tree.MaxLag(), &nspl.DefaultMaxLag)
		return &model.MatchLatest{MaxLag: ofLag.duration("match.max_lag", lag.Duration()), Table: b.joinTable(tree)}
	case tree.ASOF() != nil:
		return &model.MatchAsof{Timing: b.joinTiming(tree, &nspl.DefaultAsofLateness), Table: b.joinTable(tree)}
	}
	within, spans := &model.MatchWithin{}, tree.AllDuration()
	if tree.BEFORE() != nil {
		within.Before = new(b.duration("match.before", spans[0]))
	}
	if tree.AFTER() != nil {
		within.After = new(b.duration("match.after", spans[len(spans)-1]))
	}
	within.Timing = b.joinTiming(tree, &nspl.DefaultWithinLateness)
	return within
}

func (b *builder) joinTiming(tree nspl.IJoinMatchContext, usual *nspl.Default[nspl.IWindowLatenessContext]) model.JoinTiming {
	ofLateness, lateness := filled(b, tree.WindowLateness(), usual)
	ofIdle, idle := filled(b, tree.Idle(), &nspl.DefaultIdle)
	return model.JoinTiming{
		Lateness: ofLateness.duration("match.timing.lateness", lateness.Duration()), Idle: ofIdle.duration("match.timing.idle", idle.Duration()),
	}
}

func (b *builder) joinTable(tree nspl.IJoinMatchContext) model.JoinTable {
	table := model.JoinTable{Delete: b.deleteWhen("match.table.delete", tree.DeleteWhen())}
	if ttl := tree.GroupTtl(); ttl != nil {
		table.TTL = new(b.duration("match.table.ttl", ttl.Duration()))
	}
	return table
}

func (b *builder) deleteWhen(path string, tree nspl.IDeleteWhenContext) model.Expression {
	if tree == nil {
		return nil
	}
	return b.expr(path, tree.Expr(), 0)
}
