package grammar

import (
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/generated/statement"
)

func (b *builder) create(tree nspl.ICreateStatementContext) statement.Statement {
	return nspl.VisitCreateStatement(tree, creations{b})
}

// creations builds what follows CREATE.
type creations struct{ *builder }

func (b creations) VisitCreateNamed(tree nspl.ICreateStatementContext) statement.Statement {
	made := nspl.VisitCreateNamed(tree.CreateNamed(), namedCreations{b.builder, tree.IfNotExists() != nil})
	if replace := tree.OrReplace(); replace != nil {
		if m, is := made.(*statement.CreateModel); is {
			m.OrReplace = true
		} else {
			b.fault(&failure.InvalidClause{Clause: "OR REPLACE", Reason: "is for models; use CREATE IF NOT EXISTS", Place: b.place(replace)})
		}
	}
	return made
}

func (b creations) VisitCreateSubscription(tree nspl.ICreateSubscriptionContext) statement.Statement {
	return b.subscription(tree)
}

// namedCreations builds the creations that take IF NOT EXISTS.
type namedCreations struct {
	*builder
	ifNotExists bool
}

func (b namedCreations) of(m model.Model) *statement.CreateModel {
	return &statement.CreateModel{IfNotExists: b.ifNotExists, Model: m, Short: b.short}
}

func (b namedCreations) VisitCreateDomain(tree nspl.ICreateDomainContext) statement.Statement {
	return b.domain(tree, b.ifNotExists)
}

func (b namedCreations) VisitCreateUser(tree nspl.ICreateUserContext) statement.Statement {
	return &statement.CreateUser{
		IfNotExists: b.ifNotExists, Name: b.folded("name", tree.FreshName()), Password: b.unquoted(tree.QUOTED().GetSymbol()),
	}
}

func (b namedCreations) VisitCreateSchema(tree nspl.ICreateSchemaContext) statement.Statement {
	return b.of(b.schema(tree))
}

func (b namedCreations) VisitCreateWireSchema(tree nspl.ICreateWireSchemaContext) statement.Statement {
	return b.of(b.wireSchema(tree))
}

func (b namedCreations) VisitCreateCodec(tree nspl.ICreateCodecContext) statement.Statement {
	return b.of(b.codec(tree))
}

func (b namedCreations) VisitCreateClient(tree nspl.ICreateClientContext) statement.Statement {
	return b.of(b.client(tree))
}

func (b namedCreations) VisitCreateVhost(tree nspl.ICreateVhostContext) statement.Statement {
	return b.of(b.vhost(tree))
}

func (b namedCreations) VisitCreateEndpoint(tree nspl.ICreateEndpointContext) statement.Statement {
	return b.of(b.endpoint(tree))
}

func (b namedCreations) VisitCreateSignaling(tree nspl.ICreateSignalingContext) statement.Statement {
	return b.of(b.signaling(tree))
}

func (b namedCreations) VisitCreateBranch(tree nspl.ICreateBranchContext) statement.Statement {
	return b.of(b.branch(tree))
}

func (b namedCreations) VisitCreateRelay(tree nspl.ICreateRelayContext) statement.Statement {
	return b.of(b.relay(tree))
}

func (b namedCreations) VisitCreateIngestor(tree nspl.ICreateIngestorContext) statement.Statement {
	result := b.of(b.ingestor(tree))
	result.Entity = b.entity(tree.IngestorEntity())
	return result
}

func (b namedCreations) VisitCreateProcessor(tree nspl.ICreateNamedContext) statement.Statement {
	return b.of(b.processor(tree.CreateProcessor(), tree.Attachment()))
}

func (b namedCreations) VisitCreateGenerator(tree nspl.ICreateGeneratorContext) statement.Statement {
	return b.of(b.generator(tree))
}

func (b namedCreations) VisitCreateResource(tree nspl.ICreateResourceContext) statement.Statement {
	return &statement.CreateResource{IfNotExists: b.ifNotExists, Name: b.folded("name", tree.FreshName())}
}

func (b namedCreations) VisitCreatePlacement(tree nspl.ICreatePlacementContext) statement.Statement {
	return b.of(b.placement(tree))
}

func (b namedCreations) VisitCreateHashMap(tree nspl.ICreateHashMapContext) statement.Statement {
	return b.of(b.hashMap(tree))
}

func (b namedCreations) VisitCreateUdf(tree nspl.ICreateUdfContext) statement.Statement {
	return b.of(b.udf(tree))
}

// processor builds a node that has an attachment.
func (b *builder) processor(tree nspl.ICreateProcessorContext, attachment nspl.IAttachmentContext) model.Model {
	return nspl.VisitCreateProcessor(tree, processors{b, attachment != nil && b.detached("detached", attachment)})
}

// processors builds the nodes that may be detached.
type processors struct {
	*builder
	isDetached bool
}

func (b processors) VisitCreateReingestor(tree nspl.ICreateReingestorContext) model.Model {
	return b.reingestor(tree, b.isDetached)
}

func (b processors) VisitCreateJunction(tree nspl.ICreateJunctionContext) model.Model {
	return b.junction(tree, b.isDetached)
}

func (b processors) VisitCreateDeduplicator(tree nspl.ICreateDeduplicatorContext) model.Model {
	return b.deduplicator(tree, b.isDetached)
}

func (b processors) VisitCreateReorderer(tree nspl.ICreateReordererContext) model.Model {
	return b.reorderer(tree, b.isDetached)
}

func (b processors) VisitCreateWindow(tree nspl.ICreateWindowContext) model.Model {
	return b.window(tree, b.isDetached)
}

func (b processors) VisitCreateCorrelator(tree nspl.ICreateCorrelatorContext) model.Model {
	return b.correlator(tree, b.isDetached)
}

func (b processors) VisitCreateInferencer(tree nspl.ICreateInferencerContext) model.Model {
	return b.inferencer(tree, b.isDetached)
}

func (b processors) VisitCreateWasm(tree nspl.ICreateWasmContext) model.Model {
	return b.wasm(tree, b.isDetached)
}

func (b processors) VisitCreateEmitter(tree nspl.ICreateEmitterContext) model.Model {
	return b.emitter(tree, b.isDetached)
}
