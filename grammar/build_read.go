package grammar

import (
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/generated/statement"
)

func (b *builder) show(tree nspl.IShowStatementContext) statement.Statement {
	return nspl.VisitShowStatement(tree, shows{b})
}

// shows builds what follows SHOW.
type shows struct{ build *builder }

func (b shows) VisitCreate(tree nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowCreate{Entity: b.build.entity(tree.ModelRef().IngestorEntity()), Key: b.build.key("key", tree.ModelRef())}
}

func (b shows) VisitShowCreateDomain(tree nspl.IShowCreateDomainContext) statement.Statement {
	if tree.DomainRef() == nil {
		return &statement.ShowCreateDomain{}
	}
	return &statement.ShowCreateDomain{Name: b.build.folded("name", tree.DomainRef())}
}

func (shows) VisitModels(nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowModels{}
}

func (b shows) VisitGraph(tree nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowGraph{Format: b.build.format(tree.FormatSelector())}
}

func (b shows) VisitTraffic(tree nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowTraffic{Format: b.build.format(tree.FormatSelector())}
}

func (b shows) VisitErrors(tree nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowErrors{Format: b.build.format(tree.FormatSelector())}
}

func (b shows) VisitText(tree nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowText{Format: b.build.format(tree.FormatSelector())}
}

func (b shows) VisitClusterStatus(tree nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowClusterStatus{Format: b.build.format(tree.FormatSelector())}
}

func (shows) VisitTransactions(nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowTransactions{}
}

func (shows) VisitPlacements(nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowPlacements{}
}

func (shows) VisitUdfs(nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowUDFs{}
}

func (b shows) VisitRelay(tree nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowState{Relay: b.build.folded("relay", tree.RelayRef())}
}

func (b *builder) describe(tree nspl.IDescribeStatementContext) statement.Statement {
	return nspl.VisitDescribeStatement(tree, descriptions{b})
}

// descriptions builds what follows DESCRIBE.
type descriptions struct{ build *builder }

func (descriptions) VisitDomain(nspl.IDescribeStatementContext) statement.Statement {
	return &statement.DescribeDomain{}
}

func (b descriptions) VisitRelay(tree nspl.IDescribeStatementContext) statement.Statement {
	return &statement.DescribeModel{
		Key:      model.Key{Kind: model.KindRelay, Name: b.build.folded("key.name", tree.RelayRef())},
		Bindings: b.build.bindings(tree.BranchBindings()),
	}
}

func (b descriptions) VisitDescribedModel(described nspl.IDescribedModelContext) statement.Statement {
	return &statement.DescribeModel{Entity: b.build.entity(described.IngestorEntity()), Key: b.build.key("key", described)}
}

func (b descriptions) VisitWasmProcessor(tree nspl.IDescribeStatementContext) statement.Statement {
	return &statement.DescribeModel{
		Key:    model.Key{Kind: model.KindWasmProcessor, Name: b.build.folded("key.name", tree.WasmRef())},
		Format: b.build.format(tree.FormatSelector()),
	}
}

func (b descriptions) VisitResource(tree nspl.IDescribeStatementContext) statement.Statement {
	result := &statement.DescribeResource{Name: b.build.folded("name", tree.ResourceRef())}
	if version := tree.Count(); version != nil {
		result.Version = b.build.count("version", version)
	}
	return result
}

func (b descriptions) VisitDescribeTransaction(tree nspl.IDescribeTransactionContext) statement.Statement {
	return b.build.describeTransaction(tree)
}

func (b descriptions) VisitRelocation(tree nspl.IDescribeStatementContext) statement.Statement {
	return &statement.DescribeRelocation{Relocation: b.build.relocation(tree.Relocation())}
}

func (b descriptions) VisitRebalance(tree nspl.IRebalanceContext) statement.Statement {
	return &statement.DescribeRebalance{Domain: b.build.rebalanced(tree)}
}

func (b descriptions) VisitBackupQuoted(tree nspl.IDescribeStatementContext) statement.Statement {
	return &statement.DescribeBackup{Path: b.build.filled("path", archive, tree.QUOTED()), Format: b.build.format(tree.FormatSelector())}
}

// bindings builds the key of one concrete branch; an empty list is none.
func (b *builder) bindings(tree nspl.IBranchBindingsContext) []statement.BranchBinding {
	if tree == nil {
		return nil
	}
	var all []statement.BranchBinding
	for i, binding := range tree.AllBranchBinding() {
		at := list("", "bindings", i)
		b.mark(at, binding)
		all = append(all, statement.BranchBinding{
			Field: b.folded(join(at, "field"), binding.Field()), Value: b.literalValue(join(at, "value"), binding.LiteralValue()),
		})
	}
	return all
}

func (b *builder) format(tree nspl.IFormatSelectorContext) statement.Format {
	if tree == nil || tree.JSON() == nil {
		return statement.FormatText
	}
	return statement.FormatJson
}

func (b *builder) describeTransaction(tree nspl.IDescribeTransactionContext) statement.Statement {
	result := &statement.DescribeTransaction{Format: b.format(tree.FormatSelector())}
	if id := tree.QUOTED(); id != nil {
		result.Transaction = b.filled("transaction", "a transaction id", id)
	}
	if operation := tree.Count(); operation != nil {
		result.Operation = b.count("operation", operation)
	}
	return result
}
