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
type creations struct{ build *builder }

func (b creations) VisitCreateNamed(tree nspl.ICreateStatementContext) statement.Statement {
	made := nspl.VisitCreateNamed(tree.CreateNamed(), namedCreations{b.build, tree.IfNotExists() != nil})
	if replace := tree.OrReplace(); replace != nil {
		if m, is := made.(*statement.CreateModel); is {
			m.OrReplace = true
		} else {
			b.build.fault(&failure.InvalidClause{Clause: "OR REPLACE", Reason: "is for models; use CREATE IF NOT EXISTS", Place: b.build.place(replace)})
		}
	}
	return made
}

func (b creations) VisitCreateSubscription(tree nspl.ICreateSubscriptionContext) statement.Statement {
	return b.build.subscription(tree)
}

// namedCreations builds the creations that take IF NOT EXISTS.
type namedCreations struct {
	build       *builder
	ifNotExists bool
}

func (b namedCreations) of(m model.Model) *statement.CreateModel {
	return &statement.CreateModel{IfNotExists: b.ifNotExists, Model: m, Short: b.build.short, OpenMode: b.build.openMode}
}

func (b namedCreations) VisitCreateDomain(tree nspl.ICreateDomainContext) statement.Statement {
	return b.build.domain(tree, b.ifNotExists)
}

func (b namedCreations) VisitCreateUser(tree nspl.ICreateUserContext) statement.Statement {
	return &statement.CreateUser{
		IfNotExists: b.ifNotExists, Name: b.build.folded("name", tree.FreshName()), Password: b.build.unquoted(tree.QUOTED().GetSymbol()),
	}
}

func (b namedCreations) VisitCreateSchema(tree nspl.ICreateSchemaContext) statement.Statement {
	return b.of(b.build.schema(tree))
}

func (b namedCreations) VisitCreateWireSchema(tree nspl.ICreateWireSchemaContext) statement.Statement {
	return b.of(b.build.wireSchema(tree))
}

func (b namedCreations) VisitCreateCodec(tree nspl.ICreateCodecContext) statement.Statement {
	return b.of(b.build.codec(tree))
}

func (b namedCreations) VisitCreateClient(tree nspl.ICreateClientContext) statement.Statement {
	return b.of(b.build.client(tree))
}

func (b namedCreations) VisitCreateVhost(tree nspl.ICreateVhostContext) statement.Statement {
	return b.of(b.build.vhost(tree))
}

func (b namedCreations) VisitCreateEndpoint(tree nspl.ICreateEndpointContext) statement.Statement {
	return b.of(b.build.endpoint(tree))
}

func (b namedCreations) VisitCreateSignaling(tree nspl.ICreateSignalingContext) statement.Statement {
	return b.of(b.build.signaling(tree))
}

func (b namedCreations) VisitCreateBranch(tree nspl.ICreateBranchContext) statement.Statement {
	return b.of(b.build.branch(tree))
}

func (b namedCreations) VisitCreateRelay(tree nspl.ICreateRelayContext) statement.Statement {
	return b.of(b.build.relay(tree))
}

func (b namedCreations) VisitCreateIngestor(tree nspl.ICreateIngestorContext) statement.Statement {
	result := b.of(b.build.ingestor(tree))
	result.Entity = b.build.entity(tree.IngestorEntity())
	return result
}

func (b namedCreations) VisitCreateProcessor(tree nspl.ICreateNamedContext) statement.Statement {
	return b.of(b.build.processor(tree.CreateProcessor(), tree.Attachment()))
}

func (b namedCreations) VisitCreateGenerator(tree nspl.ICreateGeneratorContext) statement.Statement {
	return b.of(b.build.generator(tree))
}

func (b namedCreations) VisitCreateResource(tree nspl.ICreateResourceContext) statement.Statement {
	return &statement.CreateResource{IfNotExists: b.ifNotExists, Name: b.build.folded("name", tree.FreshName())}
}

func (b namedCreations) VisitCreatePlacement(tree nspl.ICreatePlacementContext) statement.Statement {
	return b.of(b.build.placement(tree))
}

func (b namedCreations) VisitCreateHashMap(tree nspl.ICreateHashMapContext) statement.Statement {
	return b.of(b.build.hashMap(tree))
}

func (b namedCreations) VisitCreateUdf(tree nspl.ICreateUdfContext) statement.Statement {
	return b.of(b.build.udf(tree))
}

// processor builds a node that has an attachment.
func (b *builder) processor(tree nspl.ICreateProcessorContext, attachment nspl.IAttachmentContext) model.Model {
	return nspl.VisitCreateProcessor(tree, processors{b, attachment != nil && b.detached("detached", attachment)})
}

// processors builds the nodes that may be detached.
type processors struct {
	build      *builder
	isDetached bool
}

func (b processors) VisitCreateReingestor(tree nspl.ICreateReingestorContext) model.Model {
	return b.build.reingestor(tree, b.isDetached)
}

func (b processors) VisitCreateJunction(tree nspl.ICreateJunctionContext) model.Model {
	return b.build.junction(tree, b.isDetached)
}

func (b processors) VisitCreateDeduplicator(tree nspl.ICreateDeduplicatorContext) model.Model {
	return b.build.deduplicator(tree, b.isDetached)
}

func (b processors) VisitCreateReorderer(tree nspl.ICreateReordererContext) model.Model {
	return b.build.reorderer(tree, b.isDetached)
}

func (b processors) VisitCreateWindow(tree nspl.ICreateWindowContext) model.Model {
	return b.build.window(tree, b.isDetached)
}

func (b processors) VisitCreateCorrelator(tree nspl.ICreateCorrelatorContext) model.Model {
	return b.build.correlator(tree, b.isDetached)
}

func (b processors) VisitCreateJoin(tree nspl.ICreateJoinContext) model.Model {
	return b.build.join(tree, b.isDetached)
}

func (b processors) VisitCreateInferencer(tree nspl.ICreateInferencerContext) model.Model {
	return b.build.inferencer(tree, b.isDetached)
}

func (b processors) VisitCreateWasm(tree nspl.ICreateWasmContext) model.Model {
	return b.build.wasm(tree, b.isDetached)
}

func (b processors) VisitCreateEmitter(tree nspl.ICreateEmitterContext) model.Model {
	return b.build.emitter(tree, b.isDetached)
}
