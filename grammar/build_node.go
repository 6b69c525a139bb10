package grammar

import (
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/grammar/quantity"
)

func (b *builder) detached(path string, tree nspl.IAttachmentContext) bool {
	b.mark(path, tree)
	return tree.DETACHED() != nil
}

func (b *builder) junction(tree nspl.ICreateJunctionContext, detached bool) model.Model {
	inputs, collect := b.inputs("", tree.Inputs())
	built := &model.Junction{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Inputs: inputs, Collect: collect, Filter: b.filter(tree.Filter()),
		Branching: b.ownBranching(tree.Branching()), States: b.states(tree.AllStateDependency()),
		Routes: b.routes(tree.AllRoute()), Unnest: b.unnest(tree.Unnest()),
	}
	if selection := tree.Selection(); selection != nil {
		for i, key := range selection.AllSortKey() {
			at := list("", "order", i)
			b.mark(at, key)
			built.Order = append(built.Order, model.RankingKey{Value: b.expr(join(at, "value"), key.Expr(), 0), Descending: b.flag(join(at, "descending"), key.DESC())})
		}
		if selection.Count() != nil {
			built.Limit = b.count("limit", selection.Count())
		}
	}
	return built
}

func (b *builder) unnest(tree nspl.IUnnestContext) (lists []model.UnnestedList) {
	if tree == nil {
		return nil
	}
	for i, written := range tree.AllUnnestedList() {
		path := list("", "unnest", i)
		unnested := model.UnnestedList{Field: b.folded(path+".field", written.Field())}
		if written.FreshField() != nil {
			unnested.As = b.folded(path+".as", written.FreshField())
		}
		lists = append(lists, unnested)
	}
	return lists
}

func (b *builder) deduplicator(tree nspl.ICreateDeduplicatorContext, detached bool) model.Model {
	inputs, collect := b.inputs("", tree.Inputs())
	return &model.Deduplicator{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Inputs: inputs, Collect: collect, Filter: b.filter(tree.Filter()),
		Keys:      b.exprs("", "keys", tree.DeduplicateOn().AllExpr(), 0),
		MaxTime:   b.duration("max_time", tree.MaxTime().Duration()),
		Branching: b.ownBranching(tree.Branching()), States: b.states(tree.AllStateDependency()),
		Routes: b.routes(tree.AllRoute()),
	}
}

func (b *builder) reorderer(tree nspl.ICreateReordererContext, detached bool) model.Model {
	inputs, collect := b.inputs("", tree.Inputs())
	return &model.Reorderer{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Inputs: inputs, Collect: collect, Filter: b.filter(tree.Filter()),
		By:        b.exprs("", "by", tree.OrderBy().AllExpr(), 0),
		MaxTime:   b.duration("max_time", tree.MaxTime().Duration()),
		Branching: b.ownBranching(tree.Branching()), States: b.states(tree.AllStateDependency()),
		Routes: b.routes(tree.AllRoute()),
	}
}

func (b *builder) window(tree nspl.ICreateWindowContext, detached bool) model.Model {
	inputs, collect := b.inputs("", tree.Inputs())
	result := &model.WindowProcessor{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Inputs: inputs, Collect: collect, Filter: b.filter(tree.Filter()),
		Branching: b.ownBranching(tree.Branching()), States: b.states(tree.AllStateDependency()),
	}
	b.extent(result, tree.WindowExtent())
	for i, route := range tree.AllWindowRoute() {
		at := list("", "routes", i)
		b.mark(at, route)
		result.Routes = append(result.Routes, model.WindowRoute{
			Relay: b.target(at, route),
			Set:   b.set(at, route.SetClause()), Where: b.where(join(at, "where"), route.WhereClause()),
			MessageError: b.messageError(join(at, "message_error"), route.MessageError()),
			Ranking:      b.ranking(join(at, "ranking"), route.Ranking()),
		})
	}
	return result
}

func (b *builder) correlator(tree nspl.ICreateCorrelatorContext, detached bool) model.Model {
	result := &model.Correlator{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Left:  b.correlatorSide("left", tree.Inputs(0), tree.TimeoutAction(0)),
		Right: b.correlatorSide("right", tree.Inputs(1), tree.TimeoutAction(1)),
		Where: b.where("where", tree.WhereClause()), MaxTime: b.duration("max_time", tree.MaxTime().Duration()),
		Branching: b.ownBranching(tree.Branching()), States: b.states(tree.AllStateDependency()),
		Routes: b.setRoutes(tree.AllSetRoute()),
	}
	if b.flag("match", tree.LATEST()) {
		result.Match = model.MatchOrderLatest
	}
	return result
}

func (b *builder) correlatorSide(path string, inputs nspl.IInputsContext, timeout nspl.ITimeoutActionContext) model.CorrelatorSide {
	b.mark(path, inputs)
	var side model.CorrelatorSide
	side.Inputs, side.Collect = b.inputs(path, inputs)
	side.Timeout = b.timeoutAction(join(path, "timeout"), timeout)
	return side
}

func (b *builder) timeoutAction(path string, tree nspl.ITimeoutActionContext) model.TimeoutAction {
	b.mark(path, tree)
	if relay := tree.RelayRef(); relay != nil {
		return &model.TimeoutSend{Relay: b.folded(join(path, "relay"), relay)}
	}
	return &model.TimeoutDrop{}
}

func (b *builder) inferencer(tree nspl.ICreateInferencerContext, detached bool) model.Model {
	inputs, collect := b.inputs("", tree.Inputs())
	b.markToken("file", tree.QUOTED())
	result := &model.Inferencer{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Inputs: inputs, Collect: collect, Filter: b.filter(tree.Filter()),
		Resource: b.resource("resource", tree.ResourceBinding()), File: b.unquoted(tree.QUOTED().GetSymbol()),
		Branching: b.ownBranching(tree.Branching()), States: b.states(tree.AllStateDependency()),
		Routes: b.routes(tree.AllRoute()),
	}
	for i, input := range tree.AllTensorInput() {
		at := list("", "tensors", i)
		b.mark(at, input)
		result.Tensors = append(result.Tensors, model.TensorInput{
			Tensor: b.tensor(join(at, "tensor"), input.TensorDeclaration()), Value: b.expr(join(at, "value"), input.Expr(), 0),
		})
	}
	for i, output := range tree.AllTensorDeclaration() {
		result.Outputs = append(result.Outputs, b.tensor(list("", "outputs", i), output))
	}
	return result
}

func (b *builder) tensor(path string, tree nspl.ITensorDeclarationContext) model.Tensor {
	b.mark(path, tree)
	b.markToken(join(path, "name"), tree.QUOTED())
	result := model.Tensor{Name: b.unquoted(tree.QUOTED().GetSymbol())}
	switch {
	case tree.I64() != nil:
		result.Element = model.TensorElementI64
	case tree.STRING() != nil:
		result.Element = model.TensorElementString
	case tree.F64() != nil:
		result.Element = model.TensorElementF64
	case tree.BOOL() != nil:
		result.Element = model.TensorElementBool
	}
	for i, axis := range tree.AllTensorDimension() {
		b.mark(list(path, "dimensions", i), axis)
		dimension := model.TensorDimension{}
		switch {
		case axis.DYNAMIC() != nil:
			dimension.Kind = model.DimensionKindDynamic
		case axis.BATCH() != nil:
			dimension.Kind = model.DimensionKindBatch
		default:
			dimension.Length = b.dimension("tensor dimension", axis.Dimension())
		}
		result.Dimensions = append(result.Dimensions, dimension)
	}
	return result
}

func (b *builder) wasm(tree nspl.ICreateWasmContext, detached bool) model.Model {
	inputs, collect := b.inputs("", tree.Inputs())
	b.markToken("file", tree.QUOTED())
	b.flag("global_error", tree.GLOBAL())
	ofFuel, maxFuel := filled(b, tree.GuestFuel(), &nspl.DefaultGuestFuel)
	ofMemory, maxMemory := filled(b, tree.GuestMemory(), &nspl.DefaultGuestMemory)
	fuel := ofFuel.count("max_fuel", maxFuel.Count())
	memory := ofMemory.byteSize("max_memory", maxMemory.ByteSize())
	if memory.Text != "" && memory.Bytes == 0 {
		b.invalid("size", maxMemory.ByteSize(), quantity.ErrZero)
	}
	result := &model.WASMProcessor{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Inputs: inputs, Collect: collect, Filter: b.filter(tree.Filter()),
		Resource: b.resource("resource", tree.ResourceBinding()), File: b.unquoted(tree.QUOTED().GetSymbol()),
		MaxFuel: fuel, MaxMemory: memory.Bytes,
		Branching: b.ownBranching(tree.Branching()), States: b.states(tree.AllStateDependency()),
		ResetRejected: b.flag("reset_rejected", tree.REJECTED()), GlobalError: errorAction(tree.IGNORE()),
	}
	for i, route := range tree.AllWasmRoute() {
		at := list("", "routes", i)
		b.mark(at, route)
		result.Routes = append(result.Routes, model.GuestRoute{
			Relay: b.guestTarget(at, route),
			Set:   b.set(at, route.SetClause()), Where: b.where(join(at, "where"), route.WhereClause()),
			MessageError: b.messageError(join(at, "message_error"), route.MessageError()),
		})
	}
	return result
}
