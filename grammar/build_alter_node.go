package grammar

import (
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/generated/statement"
)

// inputOperation builds what all nodes with inputs have in common.
func (b *builder) inputOperation(path string, tree nspl.IInputOperationContext) statement.Operation {
	return nspl.VisitInputOperation(tree, inputOperations{b, path})
}

// inputOperations builds the operations on the inputs of a node.
type inputOperations part

func (b inputOperations) VisitAddFrom(tree nspl.IInputOperationContext) statement.Operation {
	at := join(b.path, "input")
	b.build.mark(at, tree)
	return &statement.AddInput{Input: model.Input{
		Relay: b.build.folded(join(at, "relay"), tree.RelayRef()), Where: b.build.where(join(at, "where"), tree.WhereClause()),
	}}
}

func (b inputOperations) VisitAlterFromSet(tree nspl.IInputOperationContext) statement.Operation {
	return &statement.SetInputWhere{
		Relay: b.build.folded(join(b.path, "relay"), tree.RelayRef()), Where: b.build.where(join(b.path, "where"), tree.WhereClause()),
	}
}

func (b inputOperations) VisitAlterFromDropWhere(tree nspl.IInputOperationContext) statement.Operation {
	return &statement.SetInputWhere{Relay: b.build.folded(join(b.path, "relay"), tree.RelayRef())}
}

func (b inputOperations) VisitDropFrom(tree nspl.IInputOperationContext) statement.Operation {
	return &statement.DropInput{Relay: b.build.folded(join(b.path, "relay"), tree.RelayRef())}
}

func (b inputOperations) VisitSetCollect(tree nspl.IInputOperationContext) statement.Operation {
	return &statement.SetCollect{Collect: b.build.collect(join(b.path, "collect"), tree.Collect())}
}

func (inputOperations) VisitDropCollect(nspl.IInputOperationContext) statement.Operation {
	return &statement.SetCollect{}
}

func (b inputOperations) VisitSetAttachment(tree nspl.IInputOperationContext) statement.Operation {
	return &statement.SetAttachment{Detached: b.build.detached(join(b.path, "detached"), tree.Attachment())}
}

// nodeOperation builds what processors and reingestors have in common.
func (b *builder) nodeOperation(path string, tree nspl.INodeOperationContext) statement.Operation {
	return nspl.VisitNodeOperation(tree, nodeOperations{b, path})
}

// nodeOperations builds the operations that processors and reingestors share.
type nodeOperations part

func (b nodeOperations) VisitInputOperation(tree nspl.IInputOperationContext) statement.Operation {
	return b.build.inputOperation(b.path, tree)
}

func (b nodeOperations) VisitSetFilter(tree nspl.INodeOperationContext) statement.Operation {
	return &statement.SetFilter{Filter: b.build.where(join(b.path, "filter"), tree.WhereClause())}
}

func (nodeOperations) VisitDropFilterWhere(nspl.INodeOperationContext) statement.Operation {
	return &statement.SetFilter{}
}

func (b nodeOperations) VisitAddMaterializedState(tree nspl.INodeOperationContext) statement.Operation {
	at := join(b.path, "state")
	b.build.mark(at, tree)
	return &statement.AddState{State: model.StateDependency{
		Relay: b.build.folded(join(at, "relay"), tree.RelayRef()), Policy: b.build.statePolicy(join(at, "policy"), tree.StatePolicy()),
	}}
}

func (b nodeOperations) VisitDropMaterializedState(tree nspl.INodeOperationContext) statement.Operation {
	return &statement.DropState{Relay: b.build.folded(join(b.path, "relay"), tree.RelayRef())}
}

func (b nodeOperations) VisitAlterMaterializedState(tree nspl.INodeOperationContext) statement.Operation {
	return &statement.SetStatePolicy{
		Relay: b.build.folded(join(b.path, "relay"), tree.RelayRef()), Policy: b.build.statePolicy(join(b.path, "policy"), tree.StatePolicy()),
	}
}

func (b nodeOperations) VisitDropRouteTo(tree nspl.INodeOperationContext) statement.Operation {
	return b.build.dropRoute(b.path, tree.RelayRef())
}

func (b *builder) reingestorOperation(path string, tree nspl.IReingestorOperationContext) statement.Operation {
	return nspl.VisitReingestorOperation(tree, reingestorOperations{b, path})
}

// reingestorOperations builds the operations on a reingestor.
type reingestorOperations part

func (b reingestorOperations) VisitNodeOperation(tree nspl.INodeOperationContext) statement.Operation {
	return b.build.nodeOperation(b.path, tree)
}

func (b reingestorOperations) VisitAddRoute(tree nspl.IReingestorOperationContext) statement.Operation {
	return &statement.AddEntryRoute{Route: b.build.entryRoute(join(b.path, "route"), tree.AddedEntryRoute())}
}

func (b reingestorOperations) VisitReplaceRoute(tree nspl.IReingestorOperationContext) statement.Operation {
	return &statement.ReplaceEntryRoute{Route: b.build.entryRoute(join(b.path, "route"), tree.AddedEntryRoute())}
}

func (b *builder) processorOperation(path string, tree nspl.IProcessorOperationContext) statement.Operation {
	return nspl.VisitProcessorOperation(tree, processorOperations{b, path})
}

// processorOperations builds the operations that all processors share.
type processorOperations part

func (b processorOperations) VisitNodeOperation(tree nspl.INodeOperationContext) statement.Operation {
	return b.build.nodeOperation(b.path, tree)
}

func (b processorOperations) VisitSet(tree nspl.IProcessorOperationContext) statement.Operation {
	return &statement.SetBranching{Branching: b.build.branching(join(b.path, "branching"), tree.Branching())}
}

func (b processorOperations) VisitAddRoute(tree nspl.IProcessorOperationContext) statement.Operation {
	return &statement.AddRoute{Route: b.build.route(join(b.path, "route"), tree.AddedRoute())}
}

func (b processorOperations) VisitReplaceRoute(tree nspl.IProcessorOperationContext) statement.Operation {
	return &statement.ReplaceRoute{Route: b.build.route(join(b.path, "route"), tree.AddedRoute())}
}

func (b *builder) deduplicatorOperation(path string, tree nspl.IDeduplicatorOperationContext) statement.Operation {
	return nspl.VisitDeduplicatorOperation(tree, deduplicatorOperations{b, path})
}

// deduplicatorOperations builds the operations on a deduplicator.
type deduplicatorOperations part

func (b deduplicatorOperations) VisitProcessorOperation(tree nspl.IProcessorOperationContext) statement.Operation {
	return b.build.processorOperation(b.path, tree)
}

func (b deduplicatorOperations) VisitSetDeduplicateOn(tree nspl.IDeduplicatorOperationContext) statement.Operation {
	return &statement.SetKeys{Keys: b.build.exprs(b.path, "keys", tree.DeduplicateOn().AllExpr(), 0)}
}

func (b deduplicatorOperations) VisitSetMaxTime(tree nspl.IDeduplicatorOperationContext) statement.Operation {
	return &statement.SetMaxTime{MaxTime: b.build.duration(join(b.path, "max_time"), tree.MaxTime().Duration())}
}

func (b *builder) reordererOperation(path string, tree nspl.IReordererOperationContext) statement.Operation {
	return nspl.VisitReordererOperation(tree, reordererOperations{b, path})
}

// reordererOperations builds the operations on a reorderer.
type reordererOperations part

func (b reordererOperations) VisitProcessorOperation(tree nspl.IProcessorOperationContext) statement.Operation {
	return b.build.processorOperation(b.path, tree)
}

func (b reordererOperations) VisitSetOrderBy(tree nspl.IReordererOperationContext) statement.Operation {
	return &statement.SetOrder{By: b.build.exprs(b.path, "by", tree.OrderBy().AllExpr(), 0)}
}

func (b reordererOperations) VisitSetMaxTime(tree nspl.IReordererOperationContext) statement.Operation {
	return &statement.SetMaxTime{MaxTime: b.build.duration(join(b.path, "max_time"), tree.MaxTime().Duration())}
}

func (b *builder) generatorOperation(path string, tree nspl.IGeneratorOperationContext) statement.Operation {
	return nspl.VisitGeneratorOperation(tree, generatorOperations{b, path})
}

// generatorOperations builds the operations on a generator.
type generatorOperations part

func (b generatorOperations) VisitSetMaterializedState(tree nspl.IGeneratorOperationContext) statement.Operation {
	return &statement.SetGeneratorState{Relay: b.build.folded(join(b.path, "relay"), tree.RelayRef())}
}

func (b generatorOperations) VisitSetEach(tree nspl.IGeneratorOperationContext) statement.Operation {
	return &statement.SetInterval{Interval: b.build.duration(join(b.path, "interval"), tree.Duration())}
}

func (b generatorOperations) VisitSetBranching(tree nspl.IGeneratorOperationContext) statement.Operation {
	return &statement.SetBranching{Branching: b.build.branching(join(b.path, "branching"), tree.Branching())}
}

func (b generatorOperations) VisitAddRoute(tree nspl.IGeneratorOperationContext) statement.Operation {
	return &statement.AddSetRoute{Route: b.build.setRoute(join(b.path, "route"), tree.AddedSetRoute())}
}

func (b generatorOperations) VisitReplaceRoute(tree nspl.IGeneratorOperationContext) statement.Operation {
	return &statement.ReplaceSetRoute{Route: b.build.setRoute(join(b.path, "route"), tree.AddedSetRoute())}
}

func (b generatorOperations) VisitDropRouteTo(tree nspl.IGeneratorOperationContext) statement.Operation {
	return b.build.dropRoute(b.path, tree.RelayRef())
}

func (b *builder) dropRoute(path string, tree nspl.IRelayRefContext) statement.Operation {
	return &statement.DropRoute{Relay: b.folded(join(path, "relay"), tree)}
}
