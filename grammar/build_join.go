package grammar

import (
	"nervix/generated/model"
	"nervix/generated/nspl"
)

func (b *builder) join(tree nspl.ICreateJoinContext, detached bool) model.Model {
	if tree.LookupTarget() != nil {
		return b.lookupJoin(tree, detached)
	}
	return &model.Join{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Left: b.joinSide("left", tree.Inputs(0)), Right: b.joinSide("right", tree.Inputs(1)),
		Condition: b.expr("condition", tree.Expr(), 0), Match: b.joinMatch(tree.JoinMatch()),
		Missing: b.missing(tree.TimeoutAction()), Branching: b.ownBranching(tree.Branching()), Routes: b.routes(tree.AllRoute()),
	}
}

// missing returns nil for ON MISSING NULL.
func (b *builder) missing(tree nspl.ITimeoutActionContext) model.TimeoutAction {
	if tree == nil {
		return nil
	}
	return b.timeoutAction("missing", tree)
}

func (b *builder) lookupJoin(tree nspl.ICreateJoinContext, detached bool) model.Model {
	name := b.folded("name", tree.FreshName())
	b.mark("target", tree.LookupTarget())
	result := &model.LookupJoin{
		Name: name, Detached: detached, Left: b.joinSide("left", tree.Inputs(0)),
		Target: nspl.VisitLookupTarget(tree.LookupTarget(), lookupTargets{b}), Codec: b.decoding(name, tree.Decoding()),
		Missing: b.missing(tree.TimeoutAction()), Branching: b.ownBranching(tree.Branching()), Routes: b.routes(tree.AllRoute()),
	}
	if cache := tree.Cache(); cache != nil {
		result.Cache = new(b.duration("cache", cache.Duration()))
	}
	return result
}

// lookupTargets builds what a join asks.
type lookupTargets struct{ build *builder }

func (b lookupTargets) VisitPostgresLookup(tree nspl.IPostgresLookupContext) model.LookupTarget {
	return &model.PostgresLookup{
		Client: b.build.folded("target.client", tree.ClientRef()), Table: b.build.external("target.table", tree.ExternalName()),
		Key: b.build.valueItems("target", "key", tree.AllValueItem()),
	}
}

func (b lookupTargets) VisitRedisLookup(tree nspl.IRedisLookupContext) model.LookupTarget {
	return &model.RedisLookup{
		Client: b.build.folded("target.client", tree.ClientRef()), Hash: b.build.flag("target.hash", tree.HASH()), Key: b.build.expr("target.key", tree.Expr(), 0),
	}
}

func (b lookupTargets) VisitHttpLookup(tree nspl.IHttpLookupContext) model.LookupTarget {
	result := &model.HTTPLookup{Client: b.build.folded("target.client", tree.ClientRef()), Path: b.build.expr("target.path", tree.Expr(), 0)}
	usual := &nspl.DefaultLookupMethod
	if body := tree.RequestBody(); body != nil {
		usual = &nspl.DefaultMethod
		result.Body = b.build.expr("target.body", body.Expr(), 0)
	}
	ofMethod, method := filled(b.build, tree.Method(), usual)
	result.Method = ofMethod.expr("target.method", method.Expr(), 0)
	ofLimit, limit := filled(b.build, tree.RequestLimit(), &nspl.DefaultRequestLimit)
	result.Parallel = ofLimit.count("target.parallel", limit.Count())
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
