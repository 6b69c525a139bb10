package grammar

import (
	"nervix/generated/failure"
	"nervix/generated/nspl"
	"nervix/generated/statement"
)

func (b *builder) drop(tree nspl.IDropStatementContext) statement.Statement {
	return nspl.VisitDropStatement(tree, drops{b, tree.IfExists() != nil})
}

// drops builds what follows DROP.
type drops struct {
	build *builder
	// leading tells that IF EXISTS stands before the kind.
	leading bool
}

// ifExists reports whether the clause stands in one of its two places.
func (b drops) ifExists(behindKind nspl.IIfExistsContext) bool {
	if b.leading && behindKind != nil {
		b.build.fault(&failure.InvalidClause{Clause: "IF EXISTS", Reason: "stands twice", Place: b.build.place(behindKind)})
	}
	return b.leading || behindKind != nil
}

func (b drops) VisitDropNode(drop nspl.IDropStatementContext) statement.Statement {
	tree := drop.DropNode()
	return &statement.DropNode{Node: b.build.nodeID("node", tree.NodeRef()), IfExists: b.ifExists(tree.IfExists())}
}

func (b drops) VisitDroppedModel(drop nspl.IDropStatementContext) statement.Statement {
	tree := drop.DroppedModel()
	return &statement.DropModel{Entity: b.build.entity(tree.IngestorEntity()), Key: b.build.key("key", tree), IfExists: b.ifExists(tree.IfExists())}
}

func (b drops) VisitDropDomain(drop nspl.IDropStatementContext) statement.Statement {
	tree := drop.DropDomain()
	return &statement.DropDomain{Name: b.build.folded("name", tree.DomainRef()), IfExists: b.ifExists(tree.IfExists())}
}

func (b drops) VisitDropResource(drop nspl.IDropStatementContext) statement.Statement {
	tree := drop.DropResource()
	return &statement.DropResource{Name: b.build.folded("name", tree.ResourceRef()), IfExists: b.ifExists(tree.IfExists())}
}
