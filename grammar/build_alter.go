package grammar

import (
	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/nspl"
	"nervix/generated/statement"
)

func (b *builder) alter(tree nspl.IAlterStatementContext) statement.Statement {
	return nspl.VisitAlterStatement(tree, alterations{b})
}

// alterations builds what follows ALTER.
type alterations struct{ build *builder }

func (b alterations) VisitAlterDomain(tree nspl.IAlterDomainContext) statement.Statement {
	return &statement.AlterDomain{Placement: b.build.placementPolicy("placement", tree.PlacementPolicy())}
}

func (b alterations) VisitSetDomainText(tree nspl.ISetDomainTextContext) statement.Statement {
	return &statement.SetDomainText{Text: b.build.unquoted(tree.QUOTED().GetSymbol())}
}

func (b alterations) VisitAlterSchema(alter nspl.IAlterSchemaContext) statement.Statement {
	return altered(b.build, alter.SchemaRef(), alter.AllSchemaOperation(), b.build.schemaOperation)
}

func (b alterations) VisitAlterWireSchema(tree nspl.IAlterWireSchemaContext) statement.Statement {
	return b.build.alterWireSchema(tree)
}

func (b alterations) VisitAlterBranch(alter nspl.IAlterBranchContext) statement.Statement {
	return altered(b.build, alter.BranchRef(), []nspl.IBranchOperationContext{alter.BranchOperation()}, b.build.branchOperation)
}

func (b *builder) branchOperation(path string, tree nspl.IBranchOperationContext) statement.Operation {
	return &statement.SetPartitions{Partitions: b.count(join(path, "partitions"), tree.Partitions().Count())}
}

func (b alterations) VisitAlterRelay(alter nspl.IAlterRelayContext) statement.Statement {
	return altered(b.build, alter.RelayRef(), alter.AllRelayOperation(), b.build.relayOperation)
}

func (b alterations) VisitAlterIngestor(alter nspl.IAlterIngestorContext) statement.Statement {
	result := altered(b.build, alter.IngestorRef(), alter.AllIngestorOperation(), b.build.ingestorOperation)
	result.Entity = b.build.entity(alter.IngestorEntity())
	return result
}

func (b alterations) VisitAlterReingestor(alter nspl.IAlterReingestorContext) statement.Statement {
	return altered(b.build, alter.ReingestorRef(), alter.AllReingestorOperation(), b.build.reingestorOperation)
}

func (b alterations) VisitAlterJunction(alter nspl.IAlterJunctionContext) statement.Statement {
	return altered(b.build, alter.JunctionRef(), alter.AllProcessorOperation(), b.build.processorOperation)
}

func (b alterations) VisitAlterDeduplicator(alter nspl.IAlterDeduplicatorContext) statement.Statement {
	return altered(b.build, alter.DeduplicatorRef(), alter.AllDeduplicatorOperation(), b.build.deduplicatorOperation)
}

func (b alterations) VisitAlterReorderer(alter nspl.IAlterReordererContext) statement.Statement {
	return altered(b.build, alter.ReordererRef(), alter.AllReordererOperation(), b.build.reordererOperation)
}

func (b alterations) VisitAlterGenerator(alter nspl.IAlterGeneratorContext) statement.Statement {
	return altered(b.build, alter.GeneratorRef(), alter.AllGeneratorOperation(), b.build.generatorOperation)
}

func (b alterations) VisitAlterEmitter(alter nspl.IAlterEmitterContext) statement.Statement {
	result := altered(b.build, alter.EmitterRef(), alter.AllEmitterOperation(), b.build.emitterOperation)
	result.Force = alter.FORCE() != nil
	return result
}

func (b alterations) VisitAlterPlacement(alter nspl.IAlterPlacementContext) statement.Statement {
	return altered(b.build, alter.PlacementRef(), alter.AllPlacementOperation(), b.build.placementOperation)
}

func (b *builder) alterWireSchema(tree nspl.IAlterWireSchemaContext) statement.Statement {
	return nspl.VisitAlterWireSchema(tree, wireAlterations{b})
}

// wireAlterations builds what follows ALTER WIRE.
type wireAlterations struct{ build *builder }

func (b wireAlterations) VisitJsonSchema(tree nspl.IAlterWireSchemaContext) statement.Statement {
	return altered(b.build, tree.JsonWireSchemaRef(), tree.AllJsonWireOperation(), b.build.jsonWireOperation)
}

func (b wireAlterations) VisitCborSchema(tree nspl.IAlterWireSchemaContext) statement.Statement {
	return altered(b.build, tree.CborWireSchemaRef(), tree.AllJsonWireOperation(), b.build.jsonWireOperation)
}

func (b wireAlterations) VisitAvroSchema(tree nspl.IAlterWireSchemaContext) statement.Statement {
	return altered(b.build, tree.AvroWireSchemaRef(), tree.AllAvroWireOperation(), b.build.avroWireOperation)
}

// altered builds the ALTER of the Model that a slot names, with one operation per tree.
func altered[T antlr.ParserRuleContext](
	b *builder, named antlr.ParserRuleContext, trees []T, build func(path string, tree T) statement.Operation,
) *statement.AlterModel {
	b.mark("key", named)
	result := &statement.AlterModel{Key: b.slot("key", named)}
	for i, tree := range trees {
		at := list("", "operations", i)
		b.mark(at, tree)
		result.Operations = append(result.Operations, build(at, tree))
	}
	return result
}

func (b *builder) relayOperation(path string, tree nspl.IRelayOperationContext) statement.Operation {
	return nspl.VisitRelayOperation(tree, relayOperations{b, path})
}

// relayOperations builds the operations on a relay.
type relayOperations part

func (b relayOperations) VisitSetCapacity(tree nspl.IRelayOperationContext) statement.Operation {
	return &statement.SetCapacity{Capacity: b.build.count(join(b.path, "capacity"), tree.Count())}
}

func (b relayOperations) VisitSetSchema(tree nspl.IRelayOperationContext) statement.Operation {
	return &statement.SetSchema{Schema: b.build.folded(join(b.path, "schema"), tree.SchemaRef())}
}

func (b relayOperations) VisitSetBranching(tree nspl.IRelayOperationContext) statement.Operation {
	return &statement.SetBranching{Branching: b.build.branching(join(b.path, "branching"), tree.Branching())}
}

func (relayOperations) VisitSetMaterializedStateLastByTimestamp(nspl.IRelayOperationContext) statement.Operation {
	return &statement.SetMaterialized{Materialized: true}
}

func (relayOperations) VisitDropMaterializedState(nspl.IRelayOperationContext) statement.Operation {
	return &statement.SetMaterialized{Materialized: false}
}

func (b *builder) placementOperation(path string, tree nspl.IPlacementOperationContext) statement.Operation {
	return nspl.VisitPlacementOperation(tree, placementOperations{b, path})
}

// placementOperations builds the operations on a placement.
type placementOperations part

func (b placementOperations) VisitSetPolicy(tree nspl.IPlacementOperationContext) statement.Operation {
	return &statement.SetPlacementPolicy{Policy: b.build.placementPolicy(join(b.path, "policy"), tree.PlacementPolicy())}
}

func (b placementOperations) VisitSetRank(tree nspl.IPlacementOperationContext) statement.Operation {
	return &statement.SetRank{Rank: b.build.count(join(b.path, "rank"), tree.Count())}
}

func (placementOperations) VisitDropRank(nspl.IPlacementOperationContext) statement.Operation {
	return &statement.SetRank{}
}

func (b placementOperations) VisitSetFrom(tree nspl.IPlacementOperationContext) statement.Operation {
	return &statement.SetMembers{
		From: b.build.nodeMembers(b.path, "from", tree.NodeMembers().AllNodeMember()), To: b.build.nodeMembers(b.path, "to", tree.NodeTargets().AllNodeMember()),
	}
}

func (b placementOperations) VisitRenameTo(tree nspl.IPlacementOperationContext) statement.Operation {
	return &statement.RenameModel{To: b.build.folded(join(b.path, "to"), tree.FreshName())}
}
