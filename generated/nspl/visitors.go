// Code generated from spec/ by go generate. DO NOT EDIT.

package nspl

import "github.com/antlr4-go/antlr/v4"

// hasRule reports whether a child of the tree has that number.
func hasRule(tree antlr.Tree, number int) bool {
	for _, child := range tree.GetChildren() {
		if node, is := child.(antlr.RuleContext); is && node.GetRuleIndex() == number {
			return true
		}
	}
	return false
}

// hasToken reports whether a child of the tree has that number.
func hasToken(tree antlr.Tree, number int) bool {
	for _, child := range tree.GetChildren() {
		if node, is := child.(antlr.TerminalNode); is && node.GetSymbol().GetTokenType() == number {
			return true
		}
	}
	return false
}

// StatementVisitor has one method per alternative of the rule statement.
type StatementVisitor[R any] interface {
	VisitCreateStatement(ICreateStatementContext) R
	VisitAlterStatement(IAlterStatementContext) R
	VisitDropStatement(IDropStatementContext) R
	VisitShowStatement(IShowStatementContext) R
	VisitDescribeStatement(IDescribeStatementContext) R
	VisitStartDomain(IStartDomainContext) R
	VisitStopDomain(IStopDomainContext) R
	VisitUseDomain(IUseDomainContext) R
	VisitListDomains(IListDomainsContext) R
	VisitBegin(IBeginContext) R
	VisitCommit(ICommitContext) R
	VisitRevert(IRevertContext) R
	VisitDeleteSubscription(IDeleteSubscriptionContext) R
	VisitAttachTransaction(IAttachTransactionContext) R
	VisitUploadResource(IUploadResourceContext) R
	VisitRebindResource(IRebindResourceContext) R
	VisitResetWasm(IResetWasmContext) R
	VisitResetDropped(IResetDroppedContext) R
	VisitRewindIngestor(IRewindIngestorContext) R
	VisitLookup(ILookupContext) R
	VisitCordonNode(ICordonNodeContext) R
	VisitUncordonNode(IUncordonNodeContext) R
	VisitDrainNode(IDrainNodeContext) R
	VisitRelocate(IRelocateContext) R
	VisitRebalance(IRebalanceContext) R
	VisitBackup(IBackupContext) R
	VisitRestore(IRestoreContext) R
	VisitGrant(IGrantContext) R
	VisitRevoke(IRevokeContext) R
}

// VisitStatement calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitStatement[R any](tree IStatementContext, visitor StatementVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_createStatement):
		return visitor.VisitCreateStatement(tree.CreateStatement())
	case hasRule(tree, NsplParserRULE_alterStatement):
		return visitor.VisitAlterStatement(tree.AlterStatement())
	case hasRule(tree, NsplParserRULE_dropStatement):
		return visitor.VisitDropStatement(tree.DropStatement())
	case hasRule(tree, NsplParserRULE_showStatement):
		return visitor.VisitShowStatement(tree.ShowStatement())
	case hasRule(tree, NsplParserRULE_describeStatement):
		return visitor.VisitDescribeStatement(tree.DescribeStatement())
	case hasRule(tree, NsplParserRULE_startDomain):
		return visitor.VisitStartDomain(tree.StartDomain())
	case hasRule(tree, NsplParserRULE_stopDomain):
		return visitor.VisitStopDomain(tree.StopDomain())
	case hasRule(tree, NsplParserRULE_useDomain):
		return visitor.VisitUseDomain(tree.UseDomain())
	case hasRule(tree, NsplParserRULE_listDomains):
		return visitor.VisitListDomains(tree.ListDomains())
	case hasRule(tree, NsplParserRULE_begin):
		return visitor.VisitBegin(tree.Begin())
	case hasRule(tree, NsplParserRULE_commit):
		return visitor.VisitCommit(tree.Commit())
	case hasRule(tree, NsplParserRULE_revert):
		return visitor.VisitRevert(tree.Revert())
	case hasRule(tree, NsplParserRULE_deleteSubscription):
		return visitor.VisitDeleteSubscription(tree.DeleteSubscription())
	case hasRule(tree, NsplParserRULE_attachTransaction):
		return visitor.VisitAttachTransaction(tree.AttachTransaction())
	case hasRule(tree, NsplParserRULE_uploadResource):
		return visitor.VisitUploadResource(tree.UploadResource())
	case hasRule(tree, NsplParserRULE_rebindResource):
		return visitor.VisitRebindResource(tree.RebindResource())
	case hasRule(tree, NsplParserRULE_resetWasm):
		return visitor.VisitResetWasm(tree.ResetWasm())
	case hasRule(tree, NsplParserRULE_resetDropped):
		return visitor.VisitResetDropped(tree.ResetDropped())
	case hasRule(tree, NsplParserRULE_rewindIngestor):
		return visitor.VisitRewindIngestor(tree.RewindIngestor())
	case hasRule(tree, NsplParserRULE_lookup):
		return visitor.VisitLookup(tree.Lookup())
	case hasRule(tree, NsplParserRULE_cordonNode):
		return visitor.VisitCordonNode(tree.CordonNode())
	case hasRule(tree, NsplParserRULE_uncordonNode):
		return visitor.VisitUncordonNode(tree.UncordonNode())
	case hasRule(tree, NsplParserRULE_drainNode):
		return visitor.VisitDrainNode(tree.DrainNode())
	case hasRule(tree, NsplParserRULE_relocate):
		return visitor.VisitRelocate(tree.Relocate())
	case hasRule(tree, NsplParserRULE_rebalance):
		return visitor.VisitRebalance(tree.Rebalance())
	case hasRule(tree, NsplParserRULE_backup):
		return visitor.VisitBackup(tree.Backup())
	case hasRule(tree, NsplParserRULE_restore):
		return visitor.VisitRestore(tree.Restore())
	case hasRule(tree, NsplParserRULE_grant):
		return visitor.VisitGrant(tree.Grant())
	case hasRule(tree, NsplParserRULE_revoke):
		return visitor.VisitRevoke(tree.Revoke())
	}
	panic("nspl: incomplete statement")
}

// CreateStatementVisitor has one method per alternative of the rule createStatement.
type CreateStatementVisitor[R any] interface {
	VisitCreateNamed(ICreateStatementContext) R
	VisitCreateSubscription(ICreateSubscriptionContext) R
	VisitCreateToken(ICreateTokenContext) R
}

// VisitCreateStatement calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitCreateStatement[R any](tree ICreateStatementContext, visitor CreateStatementVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_createNamed):
		return visitor.VisitCreateNamed(tree)
	case hasRule(tree, NsplParserRULE_createSubscription):
		return visitor.VisitCreateSubscription(tree.CreateSubscription())
	case hasRule(tree, NsplParserRULE_createToken):
		return visitor.VisitCreateToken(tree.CreateToken())
	}
	panic("nspl: incomplete createStatement")
}

// CreateNamedVisitor has one method per alternative of the rule createNamed.
type CreateNamedVisitor[R any] interface {
	VisitCreateDomain(ICreateDomainContext) R
	VisitCreateUser(ICreateUserContext) R
	VisitCreateSchema(ICreateSchemaContext) R
	VisitCreateWireSchema(ICreateWireSchemaContext) R
	VisitCreateCodec(ICreateCodecContext) R
	VisitCreateClient(ICreateClientContext) R
	VisitCreateVhost(ICreateVhostContext) R
	VisitCreateEndpoint(ICreateEndpointContext) R
	VisitCreateSignaling(ICreateSignalingContext) R
	VisitCreateBranch(ICreateBranchContext) R
	VisitCreateRelay(ICreateRelayContext) R
	VisitCreateIngestor(ICreateIngestorContext) R
	VisitCreateProcessor(ICreateNamedContext) R
	VisitCreateGenerator(ICreateGeneratorContext) R
	VisitCreateResource(ICreateResourceContext) R
	VisitCreatePlacement(ICreatePlacementContext) R
	VisitCreateHashMap(ICreateHashMapContext) R
	VisitCreateUdf(ICreateUdfContext) R
}

// VisitCreateNamed calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitCreateNamed[R any](tree ICreateNamedContext, visitor CreateNamedVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_createDomain):
		return visitor.VisitCreateDomain(tree.CreateDomain())
	case hasRule(tree, NsplParserRULE_createUser):
		return visitor.VisitCreateUser(tree.CreateUser())
	case hasRule(tree, NsplParserRULE_createSchema):
		return visitor.VisitCreateSchema(tree.CreateSchema())
	case hasRule(tree, NsplParserRULE_createWireSchema):
		return visitor.VisitCreateWireSchema(tree.CreateWireSchema())
	case hasRule(tree, NsplParserRULE_createCodec):
		return visitor.VisitCreateCodec(tree.CreateCodec())
	case hasRule(tree, NsplParserRULE_createClient):
		return visitor.VisitCreateClient(tree.CreateClient())
	case hasRule(tree, NsplParserRULE_createVhost):
		return visitor.VisitCreateVhost(tree.CreateVhost())
	case hasRule(tree, NsplParserRULE_createEndpoint):
		return visitor.VisitCreateEndpoint(tree.CreateEndpoint())
	case hasRule(tree, NsplParserRULE_createSignaling):
		return visitor.VisitCreateSignaling(tree.CreateSignaling())
	case hasRule(tree, NsplParserRULE_createBranch):
		return visitor.VisitCreateBranch(tree.CreateBranch())
	case hasRule(tree, NsplParserRULE_createRelay):
		return visitor.VisitCreateRelay(tree.CreateRelay())
	case hasRule(tree, NsplParserRULE_createIngestor):
		return visitor.VisitCreateIngestor(tree.CreateIngestor())
	case hasRule(tree, NsplParserRULE_createProcessor):
		return visitor.VisitCreateProcessor(tree)
	case hasRule(tree, NsplParserRULE_createGenerator):
		return visitor.VisitCreateGenerator(tree.CreateGenerator())
	case hasRule(tree, NsplParserRULE_createResource):
		return visitor.VisitCreateResource(tree.CreateResource())
	case hasRule(tree, NsplParserRULE_createPlacement):
		return visitor.VisitCreatePlacement(tree.CreatePlacement())
	case hasRule(tree, NsplParserRULE_createHashMap):
		return visitor.VisitCreateHashMap(tree.CreateHashMap())
	case hasRule(tree, NsplParserRULE_createUdf):
		return visitor.VisitCreateUdf(tree.CreateUdf())
	}
	panic("nspl: incomplete createNamed")
}

// CreateProcessorVisitor has one method per alternative of the rule createProcessor.
type CreateProcessorVisitor[R any] interface {
	VisitCreateReingestor(ICreateReingestorContext) R
	VisitCreateJunction(ICreateJunctionContext) R
	VisitCreateDeduplicator(ICreateDeduplicatorContext) R
	VisitCreateReorderer(ICreateReordererContext) R
	VisitCreateWindow(ICreateWindowContext) R
	VisitCreateCorrelator(ICreateCorrelatorContext) R
	VisitCreateJoin(ICreateJoinContext) R
	VisitCreateInferencer(ICreateInferencerContext) R
	VisitCreateWasm(ICreateWasmContext) R
	VisitCreateEmitter(ICreateEmitterContext) R
}

// VisitCreateProcessor calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitCreateProcessor[R any](tree ICreateProcessorContext, visitor CreateProcessorVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_createReingestor):
		return visitor.VisitCreateReingestor(tree.CreateReingestor())
	case hasRule(tree, NsplParserRULE_createJunction):
		return visitor.VisitCreateJunction(tree.CreateJunction())
	case hasRule(tree, NsplParserRULE_createDeduplicator):
		return visitor.VisitCreateDeduplicator(tree.CreateDeduplicator())
	case hasRule(tree, NsplParserRULE_createReorderer):
		return visitor.VisitCreateReorderer(tree.CreateReorderer())
	case hasRule(tree, NsplParserRULE_createWindow):
		return visitor.VisitCreateWindow(tree.CreateWindow())
	case hasRule(tree, NsplParserRULE_createCorrelator):
		return visitor.VisitCreateCorrelator(tree.CreateCorrelator())
	case hasRule(tree, NsplParserRULE_createJoin):
		return visitor.VisitCreateJoin(tree.CreateJoin())
	case hasRule(tree, NsplParserRULE_createInferencer):
		return visitor.VisitCreateInferencer(tree.CreateInferencer())
	case hasRule(tree, NsplParserRULE_createWasm):
		return visitor.VisitCreateWasm(tree.CreateWasm())
	case hasRule(tree, NsplParserRULE_createEmitter):
		return visitor.VisitCreateEmitter(tree.CreateEmitter())
	}
	panic("nspl: incomplete createProcessor")
}

// AlterStatementVisitor has one method per alternative of the rule alterStatement.
type AlterStatementVisitor[R any] interface {
	VisitAlterDomain(IAlterDomainContext) R
	VisitSetDomainText(ISetDomainTextContext) R
	VisitAlterSchema(IAlterSchemaContext) R
	VisitAlterWireSchema(IAlterWireSchemaContext) R
	VisitAlterBranch(IAlterBranchContext) R
	VisitAlterRelay(IAlterRelayContext) R
	VisitAlterIngestor(IAlterIngestorContext) R
	VisitAlterReingestor(IAlterReingestorContext) R
	VisitAlterJunction(IAlterJunctionContext) R
	VisitAlterDeduplicator(IAlterDeduplicatorContext) R
	VisitAlterReorderer(IAlterReordererContext) R
	VisitAlterGenerator(IAlterGeneratorContext) R
	VisitAlterEmitter(IAlterEmitterContext) R
	VisitAlterPlacement(IAlterPlacementContext) R
	VisitAlterUser(IAlterUserContext) R
}

// VisitAlterStatement calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitAlterStatement[R any](tree IAlterStatementContext, visitor AlterStatementVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_alterDomain):
		return visitor.VisitAlterDomain(tree.AlterDomain())
	case hasRule(tree, NsplParserRULE_setDomainText):
		return visitor.VisitSetDomainText(tree.SetDomainText())
	case hasRule(tree, NsplParserRULE_alterSchema):
		return visitor.VisitAlterSchema(tree.AlterSchema())
	case hasRule(tree, NsplParserRULE_alterWireSchema):
		return visitor.VisitAlterWireSchema(tree.AlterWireSchema())
	case hasRule(tree, NsplParserRULE_alterBranch):
		return visitor.VisitAlterBranch(tree.AlterBranch())
	case hasRule(tree, NsplParserRULE_alterRelay):
		return visitor.VisitAlterRelay(tree.AlterRelay())
	case hasRule(tree, NsplParserRULE_alterIngestor):
		return visitor.VisitAlterIngestor(tree.AlterIngestor())
	case hasRule(tree, NsplParserRULE_alterReingestor):
		return visitor.VisitAlterReingestor(tree.AlterReingestor())
	case hasRule(tree, NsplParserRULE_alterJunction):
		return visitor.VisitAlterJunction(tree.AlterJunction())
	case hasRule(tree, NsplParserRULE_alterDeduplicator):
		return visitor.VisitAlterDeduplicator(tree.AlterDeduplicator())
	case hasRule(tree, NsplParserRULE_alterReorderer):
		return visitor.VisitAlterReorderer(tree.AlterReorderer())
	case hasRule(tree, NsplParserRULE_alterGenerator):
		return visitor.VisitAlterGenerator(tree.AlterGenerator())
	case hasRule(tree, NsplParserRULE_alterEmitter):
		return visitor.VisitAlterEmitter(tree.AlterEmitter())
	case hasRule(tree, NsplParserRULE_alterPlacement):
		return visitor.VisitAlterPlacement(tree.AlterPlacement())
	case hasRule(tree, NsplParserRULE_alterUser):
		return visitor.VisitAlterUser(tree.AlterUser())
	}
	panic("nspl: incomplete alterStatement")
}

// DropStatementVisitor has one method per alternative of the rule dropStatement.
type DropStatementVisitor[R any] interface {
	VisitDropNode(IDropStatementContext) R
	VisitDroppedModel(IDropStatementContext) R
	VisitDropUser(IDropStatementContext) R
	VisitDropToken(IDropStatementContext) R
	VisitDropDomain(IDropStatementContext) R
	VisitDropResource(IDropStatementContext) R
}

// VisitDropStatement calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitDropStatement[R any](tree IDropStatementContext, visitor DropStatementVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_dropNode):
		return visitor.VisitDropNode(tree)
	case hasRule(tree, NsplParserRULE_droppedModel):
		return visitor.VisitDroppedModel(tree)
	case hasRule(tree, NsplParserRULE_dropUser):
		return visitor.VisitDropUser(tree)
	case hasRule(tree, NsplParserRULE_dropToken):
		return visitor.VisitDropToken(tree)
	case hasRule(tree, NsplParserRULE_dropDomain):
		return visitor.VisitDropDomain(tree)
	case hasRule(tree, NsplParserRULE_dropResource):
		return visitor.VisitDropResource(tree)
	}
	panic("nspl: incomplete dropStatement")
}

// ShowStatementVisitor has one method per alternative of the rule showStatement.
type ShowStatementVisitor[R any] interface {
	VisitCreate(IShowStatementContext) R
	VisitShowCreateDomain(IShowCreateDomainContext) R
	VisitModels(IShowStatementContext) R
	VisitGraph(IShowStatementContext) R
	VisitTraffic(IShowStatementContext) R
	VisitErrors(IShowStatementContext) R
	VisitText(IShowStatementContext) R
	VisitClusterStatus(IShowStatementContext) R
	VisitTransactions(IShowStatementContext) R
	VisitPlacements(IShowStatementContext) R
	VisitUdfs(IShowStatementContext) R
	VisitUsers(IShowStatementContext) R
	VisitTokens(IShowStatementContext) R
	VisitShowGrants(IShowGrantsContext) R
	VisitRelay(IShowStatementContext) R
}

// VisitShowStatement calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitShowStatement[R any](tree IShowStatementContext, visitor ShowStatementVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserCREATE) && hasRule(tree, NsplParserRULE_modelRef):
		return visitor.VisitCreate(tree)
	case hasRule(tree, NsplParserRULE_showCreateDomain):
		return visitor.VisitShowCreateDomain(tree.ShowCreateDomain())
	case hasToken(tree, NsplParserMODELS):
		return visitor.VisitModels(tree)
	case hasToken(tree, NsplParserGRAPH):
		return visitor.VisitGraph(tree)
	case hasToken(tree, NsplParserTRAFFIC):
		return visitor.VisitTraffic(tree)
	case hasToken(tree, NsplParserERRORS):
		return visitor.VisitErrors(tree)
	case hasToken(tree, NsplParserTEXT):
		return visitor.VisitText(tree)
	case hasToken(tree, NsplParserCLUSTER) && hasToken(tree, NsplParserSTATUS):
		return visitor.VisitClusterStatus(tree)
	case hasToken(tree, NsplParserTRANSACTIONS):
		return visitor.VisitTransactions(tree)
	case hasToken(tree, NsplParserPLACEMENTS):
		return visitor.VisitPlacements(tree)
	case hasToken(tree, NsplParserUDFS):
		return visitor.VisitUdfs(tree)
	case hasToken(tree, NsplParserUSERS):
		return visitor.VisitUsers(tree)
	case hasToken(tree, NsplParserTOKENS):
		return visitor.VisitTokens(tree)
	case hasRule(tree, NsplParserRULE_showGrants):
		return visitor.VisitShowGrants(tree.ShowGrants())
	case hasToken(tree, NsplParserRELAY) && hasRule(tree, NsplParserRULE_relayRef) && hasToken(tree, NsplParserMATERIALIZED) && hasToken(tree, NsplParserSTATE):
		return visitor.VisitRelay(tree)
	}
	panic("nspl: incomplete showStatement")
}

// DescribeStatementVisitor has one method per alternative of the rule describeStatement.
type DescribeStatementVisitor[R any] interface {
	VisitDomain(IDescribeStatementContext) R
	VisitRelay(IDescribeStatementContext) R
	VisitDescribedModel(IDescribedModelContext) R
	VisitWasmProcessor(IDescribeStatementContext) R
	VisitResource(IDescribeStatementContext) R
	VisitDescribeTransaction(IDescribeTransactionContext) R
	VisitRelocation(IDescribeStatementContext) R
	VisitRebalance(IRebalanceContext) R
	VisitBackupQuoted(IDescribeStatementContext) R
}

// VisitDescribeStatement calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitDescribeStatement[R any](tree IDescribeStatementContext, visitor DescribeStatementVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserDOMAIN):
		return visitor.VisitDomain(tree)
	case hasToken(tree, NsplParserRELAY) && hasRule(tree, NsplParserRULE_relayRef):
		return visitor.VisitRelay(tree)
	case hasRule(tree, NsplParserRULE_describedModel):
		return visitor.VisitDescribedModel(tree.DescribedModel())
	case hasToken(tree, NsplParserWASM) && hasToken(tree, NsplParserPROCESSOR) && hasRule(tree, NsplParserRULE_wasmRef):
		return visitor.VisitWasmProcessor(tree)
	case hasToken(tree, NsplParserRESOURCE) && hasRule(tree, NsplParserRULE_resourceRef):
		return visitor.VisitResource(tree)
	case hasRule(tree, NsplParserRULE_describeTransaction):
		return visitor.VisitDescribeTransaction(tree.DescribeTransaction())
	case hasToken(tree, NsplParserRELOCATION) && hasRule(tree, NsplParserRULE_relocation):
		return visitor.VisitRelocation(tree)
	case hasRule(tree, NsplParserRULE_rebalance):
		return visitor.VisitRebalance(tree.Rebalance())
	case hasToken(tree, NsplParserBACKUP) && hasToken(tree, NsplParserQUOTED):
		return visitor.VisitBackupQuoted(tree)
	}
	panic("nspl: incomplete describeStatement")
}

// AlterWireSchemaVisitor has one method per alternative of the rule alterWireSchema.
type AlterWireSchemaVisitor[R any] interface {
	VisitJsonSchema(IAlterWireSchemaContext) R
	VisitCborSchema(IAlterWireSchemaContext) R
	VisitAvroSchema(IAlterWireSchemaContext) R
}

// VisitAlterWireSchema calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitAlterWireSchema[R any](tree IAlterWireSchemaContext, visitor AlterWireSchemaVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserJSON) && hasToken(tree, NsplParserSCHEMA) && hasRule(tree, NsplParserRULE_jsonWireSchemaRef) && hasRule(tree, NsplParserRULE_jsonWireOperation):
		return visitor.VisitJsonSchema(tree)
	case hasToken(tree, NsplParserCBOR) && hasToken(tree, NsplParserSCHEMA) && hasRule(tree, NsplParserRULE_cborWireSchemaRef) && hasRule(tree, NsplParserRULE_jsonWireOperation):
		return visitor.VisitCborSchema(tree)
	case hasToken(tree, NsplParserAVRO) && hasToken(tree, NsplParserSCHEMA) && hasRule(tree, NsplParserRULE_avroWireSchemaRef) && hasRule(tree, NsplParserRULE_avroWireOperation):
		return visitor.VisitAvroSchema(tree)
	}
	panic("nspl: incomplete alterWireSchema")
}

// SchemaOperationVisitor has one method per alternative of the rule schemaOperation.
type SchemaOperationVisitor[R any] interface {
	VisitAddField(ISchemaOperationContext) R
	VisitRenameField(ISchemaOperationContext) R
	VisitAlterFieldSetType(ISchemaOperationContext) R
	VisitAlterFieldSetOptional(ISchemaOperationContext) R
	VisitAlterFieldSetSensitive(ISchemaOperationContext) R
	VisitAlterFieldDropOptional(ISchemaOperationContext) R
	VisitAlterFieldDropSensitive(ISchemaOperationContext) R
	VisitDropField(ISchemaOperationContext) R
}

// VisitSchemaOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitSchemaOperation[R any](tree ISchemaOperationContext, visitor SchemaOperationVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserADD) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_schemaField):
		return visitor.VisitAddField(tree)
	case hasToken(tree, NsplParserRENAME) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_freshField):
		return visitor.VisitRenameField(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserTYPE) && hasRule(tree, NsplParserRULE_nervixType):
		return visitor.VisitAlterFieldSetType(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserOPTIONAL):
		return visitor.VisitAlterFieldSetOptional(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserSENSITIVE):
		return visitor.VisitAlterFieldSetSensitive(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserOPTIONAL):
		return visitor.VisitAlterFieldDropOptional(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserSENSITIVE):
		return visitor.VisitAlterFieldDropSensitive(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field):
		return visitor.VisitDropField(tree)
	}
	panic("nspl: incomplete schemaOperation")
}

// JsonWireOperationVisitor has one method per alternative of the rule jsonWireOperation.
type JsonWireOperationVisitor[R any] interface {
	VisitWireOperation(IWireOperationContext) R
	VisitAddField(IJsonWireOperationContext) R
	VisitAlterField(IJsonWireOperationContext) R
}

// VisitJsonWireOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitJsonWireOperation[R any](tree IJsonWireOperationContext, visitor JsonWireOperationVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_wireOperation):
		return visitor.VisitWireOperation(tree.WireOperation())
	case hasToken(tree, NsplParserADD) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_jsonField):
		return visitor.VisitAddField(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserTYPE) && hasRule(tree, NsplParserRULE_jsonType):
		return visitor.VisitAlterField(tree)
	}
	panic("nspl: incomplete jsonWireOperation")
}

// AvroWireOperationVisitor has one method per alternative of the rule avroWireOperation.
type AvroWireOperationVisitor[R any] interface {
	VisitWireOperation(IWireOperationContext) R
	VisitAddField(IAvroWireOperationContext) R
	VisitAlterField(IAvroWireOperationContext) R
}

// VisitAvroWireOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitAvroWireOperation[R any](tree IAvroWireOperationContext, visitor AvroWireOperationVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_wireOperation):
		return visitor.VisitWireOperation(tree.WireOperation())
	case hasToken(tree, NsplParserADD) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_avroField):
		return visitor.VisitAddField(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserTYPE) && hasRule(tree, NsplParserRULE_avroType):
		return visitor.VisitAlterField(tree)
	}
	panic("nspl: incomplete avroWireOperation")
}

// WireOperationVisitor has one method per alternative of the rule wireOperation.
type WireOperationVisitor[R any] interface {
	VisitWireMode(IWireModeContext) R
	VisitRenameField(IWireOperationContext) R
	VisitAlterFieldSetOptional(IWireOperationContext) R
	VisitAlterFieldDropOptional(IWireOperationContext) R
	VisitAlterFieldSetNamed(IWireOperationContext) R
	VisitAlterFieldDropNamed(IWireOperationContext) R
	VisitDropField(IWireOperationContext) R
}

// VisitWireOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitWireOperation[R any](tree IWireOperationContext, visitor WireOperationVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_wireMode):
		return visitor.VisitWireMode(tree.WireMode())
	case hasToken(tree, NsplParserRENAME) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_freshField):
		return visitor.VisitRenameField(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserOPTIONAL):
		return visitor.VisitAlterFieldSetOptional(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserOPTIONAL):
		return visitor.VisitAlterFieldDropOptional(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_named):
		return visitor.VisitAlterFieldSetNamed(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field) && hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserNAMED):
		return visitor.VisitAlterFieldDropNamed(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserFIELD) && hasRule(tree, NsplParserRULE_field):
		return visitor.VisitDropField(tree)
	}
	panic("nspl: incomplete wireOperation")
}

// RelayOperationVisitor has one method per alternative of the rule relayOperation.
type RelayOperationVisitor[R any] interface {
	VisitSetCapacity(IRelayOperationContext) R
	VisitSetSchema(IRelayOperationContext) R
	VisitSetBranching(IRelayOperationContext) R
	VisitSetMaterializedStateLastByTimestamp(IRelayOperationContext) R
	VisitDropMaterializedState(IRelayOperationContext) R
}

// VisitRelayOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitRelayOperation[R any](tree IRelayOperationContext, visitor RelayOperationVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserCAPACITY) && hasRule(tree, NsplParserRULE_count):
		return visitor.VisitSetCapacity(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserSCHEMA) && hasRule(tree, NsplParserRULE_schemaRef):
		return visitor.VisitSetSchema(tree)
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_branching):
		return visitor.VisitSetBranching(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserMATERIALIZED) && hasToken(tree, NsplParserSTATE) && hasToken(tree, NsplParserLAST) && hasToken(tree, NsplParserBY) && hasToken(tree, NsplParserTIMESTAMP):
		return visitor.VisitSetMaterializedStateLastByTimestamp(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserMATERIALIZED) && hasToken(tree, NsplParserSTATE):
		return visitor.VisitDropMaterializedState(tree)
	}
	panic("nspl: incomplete relayOperation")
}

// PlacementOperationVisitor has one method per alternative of the rule placementOperation.
type PlacementOperationVisitor[R any] interface {
	VisitSetPolicy(IPlacementOperationContext) R
	VisitSetRank(IPlacementOperationContext) R
	VisitDropRank(IPlacementOperationContext) R
	VisitSetFrom(IPlacementOperationContext) R
	VisitRenameTo(IPlacementOperationContext) R
}

// VisitPlacementOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitPlacementOperation[R any](tree IPlacementOperationContext, visitor PlacementOperationVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserPOLICY) && hasRule(tree, NsplParserRULE_placementPolicy):
		return visitor.VisitSetPolicy(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserRANK) && hasRule(tree, NsplParserRULE_count):
		return visitor.VisitSetRank(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserRANK):
		return visitor.VisitDropRank(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserFROM) && hasRule(tree, NsplParserRULE_nodeMembers) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_nodeTargets):
		return visitor.VisitSetFrom(tree)
	case hasToken(tree, NsplParserRENAME) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_freshName):
		return visitor.VisitRenameTo(tree)
	}
	panic("nspl: incomplete placementOperation")
}

// IngestorOperationVisitor has one method per alternative of the rule ingestorOperation.
type IngestorOperationVisitor[R any] interface {
	VisitSetFromIngestSource(IIngestorOperationContext) R
	VisitSetFromClientSource(IIngestorOperationContext) R
	VisitSetDecodeUsing(IIngestorOperationContext) R
	VisitSetTimestamp(IIngestorOperationContext) R
	VisitDropTimestamp(IIngestorOperationContext) R
	VisitSetFilter(IIngestorOperationContext) R
	VisitDropFilterWhere(IIngestorOperationContext) R
	VisitAddRoute(IIngestorOperationContext) R
	VisitReplaceRoute(IIngestorOperationContext) R
	VisitDropRouteTo(IIngestorOperationContext) R
	VisitSetGeneralErrorIgnore(IIngestorOperationContext) R
	VisitSetGeneralErrorLog(IIngestorOperationContext) R
	VisitSetGeneralErrorGeneralRoute(IIngestorOperationContext) R
	VisitSetQuiesce(IIngestorOperationContext) R
}

// VisitIngestorOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitIngestorOperation[R any](tree IIngestorOperationContext, visitor IngestorOperationVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserFROM) && hasRule(tree, NsplParserRULE_ingestSource):
		return visitor.VisitSetFromIngestSource(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserFROM) && hasRule(tree, NsplParserRULE_clientSource):
		return visitor.VisitSetFromClientSource(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserDECODE) && hasToken(tree, NsplParserUSING) && hasRule(tree, NsplParserRULE_codecRef):
		return visitor.VisitSetDecodeUsing(tree)
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_timestamp):
		return visitor.VisitSetTimestamp(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserTIMESTAMP):
		return visitor.VisitDropTimestamp(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserFILTER) && hasRule(tree, NsplParserRULE_whereClause):
		return visitor.VisitSetFilter(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserFILTER) && hasToken(tree, NsplParserWHERE):
		return visitor.VisitDropFilterWhere(tree)
	case hasToken(tree, NsplParserADD) && hasToken(tree, NsplParserROUTE) && hasRule(tree, NsplParserRULE_addedEntryRoute):
		return visitor.VisitAddRoute(tree)
	case hasToken(tree, NsplParserREPLACE) && hasToken(tree, NsplParserROUTE) && hasRule(tree, NsplParserRULE_addedEntryRoute):
		return visitor.VisitReplaceRoute(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserROUTE) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_relayRef):
		return visitor.VisitDropRouteTo(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserGENERAL) && hasToken(tree, NsplParserERROR) && hasToken(tree, NsplParserIGNORE):
		return visitor.VisitSetGeneralErrorIgnore(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserGENERAL) && hasToken(tree, NsplParserERROR) && hasToken(tree, NsplParserLOG):
		return visitor.VisitSetGeneralErrorLog(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserGENERAL) && hasToken(tree, NsplParserERROR) && hasRule(tree, NsplParserRULE_generalRoute):
		return visitor.VisitSetGeneralErrorGeneralRoute(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserQUIESCE) && hasRule(tree, NsplParserRULE_quiesceMode):
		return visitor.VisitSetQuiesce(tree)
	}
	panic("nspl: incomplete ingestorOperation")
}

// ReingestorOperationVisitor has one method per alternative of the rule reingestorOperation.
type ReingestorOperationVisitor[R any] interface {
	VisitNodeOperation(INodeOperationContext) R
	VisitAddRoute(IReingestorOperationContext) R
	VisitReplaceRoute(IReingestorOperationContext) R
}

// VisitReingestorOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitReingestorOperation[R any](tree IReingestorOperationContext, visitor ReingestorOperationVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_nodeOperation):
		return visitor.VisitNodeOperation(tree.NodeOperation())
	case hasToken(tree, NsplParserADD) && hasToken(tree, NsplParserROUTE) && hasRule(tree, NsplParserRULE_addedEntryRoute):
		return visitor.VisitAddRoute(tree)
	case hasToken(tree, NsplParserREPLACE) && hasToken(tree, NsplParserROUTE) && hasRule(tree, NsplParserRULE_addedEntryRoute):
		return visitor.VisitReplaceRoute(tree)
	}
	panic("nspl: incomplete reingestorOperation")
}

// EmitterOperationVisitor has one method per alternative of the rule emitterOperation.
type EmitterOperationVisitor[R any] interface {
	VisitInputOperation(IInputOperationContext) R
	VisitSetToCodecSink(IEmitterOperationContext) R
	VisitSetToRowSink(IEmitterOperationContext) R
	VisitSetToHttpSink(IEmitterOperationContext) R
	VisitSetToClientSink(IEmitterOperationContext) R
	VisitSetMode(IEmitterOperationContext) R
	VisitSetClient(IEmitterOperationContext) R
	VisitSetEncodeUsing(IEmitterOperationContext) R
	VisitDropEncode(IEmitterOperationContext) R
	VisitSetFlush(IEmitterOperationContext) R
	VisitSetCommitPolicy(IEmitterOperationContext) R
}

// VisitEmitterOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitEmitterOperation[R any](tree IEmitterOperationContext, visitor EmitterOperationVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_inputOperation):
		return visitor.VisitInputOperation(tree.InputOperation())
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_codecSink):
		return visitor.VisitSetToCodecSink(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_rowSink):
		return visitor.VisitSetToRowSink(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_httpSink):
		return visitor.VisitSetToHttpSink(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_clientSink):
		return visitor.VisitSetToClientSink(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserMODE) && hasRule(tree, NsplParserRULE_anySinkMode):
		return visitor.VisitSetMode(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserCLIENT) && hasRule(tree, NsplParserRULE_clientRef):
		return visitor.VisitSetClient(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserENCODE) && hasToken(tree, NsplParserUSING) && hasRule(tree, NsplParserRULE_codecRef):
		return visitor.VisitSetEncodeUsing(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserENCODE):
		return visitor.VisitDropEncode(tree)
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_flush):
		return visitor.VisitSetFlush(tree)
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_commitPolicy):
		return visitor.VisitSetCommitPolicy(tree)
	}
	panic("nspl: incomplete emitterOperation")
}

// NodeOperationVisitor has one method per alternative of the rule nodeOperation.
type NodeOperationVisitor[R any] interface {
	VisitInputOperation(IInputOperationContext) R
	VisitSetFilter(INodeOperationContext) R
	VisitDropFilterWhere(INodeOperationContext) R
	VisitAddMaterializedState(INodeOperationContext) R
	VisitDropMaterializedState(INodeOperationContext) R
	VisitAlterMaterializedState(INodeOperationContext) R
	VisitDropRouteTo(INodeOperationContext) R
}

// VisitNodeOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitNodeOperation[R any](tree INodeOperationContext, visitor NodeOperationVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_inputOperation):
		return visitor.VisitInputOperation(tree.InputOperation())
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserFILTER) && hasRule(tree, NsplParserRULE_whereClause):
		return visitor.VisitSetFilter(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserFILTER) && hasToken(tree, NsplParserWHERE):
		return visitor.VisitDropFilterWhere(tree)
	case hasToken(tree, NsplParserADD) && hasToken(tree, NsplParserMATERIALIZED) && hasToken(tree, NsplParserSTATE) && hasRule(tree, NsplParserRULE_relayRef) && hasRule(tree, NsplParserRULE_statePolicy):
		return visitor.VisitAddMaterializedState(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserMATERIALIZED) && hasToken(tree, NsplParserSTATE) && hasRule(tree, NsplParserRULE_relayRef):
		return visitor.VisitDropMaterializedState(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserMATERIALIZED) && hasToken(tree, NsplParserSTATE) && hasRule(tree, NsplParserRULE_relayRef) && hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_statePolicy):
		return visitor.VisitAlterMaterializedState(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserROUTE) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_relayRef):
		return visitor.VisitDropRouteTo(tree)
	}
	panic("nspl: incomplete nodeOperation")
}

// InputOperationVisitor has one method per alternative of the rule inputOperation.
type InputOperationVisitor[R any] interface {
	VisitAddFrom(IInputOperationContext) R
	VisitAlterFromSet(IInputOperationContext) R
	VisitAlterFromDropWhere(IInputOperationContext) R
	VisitDropFrom(IInputOperationContext) R
	VisitSetCollect(IInputOperationContext) R
	VisitDropCollect(IInputOperationContext) R
	VisitSetAttachment(IInputOperationContext) R
}

// VisitInputOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitInputOperation[R any](tree IInputOperationContext, visitor InputOperationVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserADD) && hasToken(tree, NsplParserFROM) && hasRule(tree, NsplParserRULE_relayRef):
		return visitor.VisitAddFrom(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFROM) && hasRule(tree, NsplParserRULE_relayRef) && hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_whereClause):
		return visitor.VisitAlterFromSet(tree)
	case hasToken(tree, NsplParserALTER) && hasToken(tree, NsplParserFROM) && hasRule(tree, NsplParserRULE_relayRef) && hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserWHERE):
		return visitor.VisitAlterFromDropWhere(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserFROM) && hasRule(tree, NsplParserRULE_relayRef):
		return visitor.VisitDropFrom(tree)
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_collect):
		return visitor.VisitSetCollect(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserCOLLECT):
		return visitor.VisitDropCollect(tree)
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_attachment):
		return visitor.VisitSetAttachment(tree)
	}
	panic("nspl: incomplete inputOperation")
}

// ProcessorOperationVisitor has one method per alternative of the rule processorOperation.
type ProcessorOperationVisitor[R any] interface {
	VisitNodeOperation(INodeOperationContext) R
	VisitSet(IProcessorOperationContext) R
	VisitAddRoute(IProcessorOperationContext) R
	VisitReplaceRoute(IProcessorOperationContext) R
}

// VisitProcessorOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitProcessorOperation[R any](tree IProcessorOperationContext, visitor ProcessorOperationVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_nodeOperation):
		return visitor.VisitNodeOperation(tree.NodeOperation())
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_branching):
		return visitor.VisitSet(tree)
	case hasToken(tree, NsplParserADD) && hasToken(tree, NsplParserROUTE) && hasRule(tree, NsplParserRULE_addedRoute):
		return visitor.VisitAddRoute(tree)
	case hasToken(tree, NsplParserREPLACE) && hasToken(tree, NsplParserROUTE) && hasRule(tree, NsplParserRULE_addedRoute):
		return visitor.VisitReplaceRoute(tree)
	}
	panic("nspl: incomplete processorOperation")
}

// DeduplicatorOperationVisitor has one method per alternative of the rule deduplicatorOperation.
type DeduplicatorOperationVisitor[R any] interface {
	VisitProcessorOperation(IProcessorOperationContext) R
	VisitSetDeduplicateOn(IDeduplicatorOperationContext) R
	VisitSetMaxTime(IDeduplicatorOperationContext) R
}

// VisitDeduplicatorOperation calls the method of the tree's alternative. The tree must have
// parsed without errors.
func VisitDeduplicatorOperation[R any](tree IDeduplicatorOperationContext, visitor DeduplicatorOperationVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_processorOperation):
		return visitor.VisitProcessorOperation(tree.ProcessorOperation())
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_deduplicateOn):
		return visitor.VisitSetDeduplicateOn(tree)
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_maxTime):
		return visitor.VisitSetMaxTime(tree)
	}
	panic("nspl: incomplete deduplicatorOperation")
}

// ReordererOperationVisitor has one method per alternative of the rule reordererOperation.
type ReordererOperationVisitor[R any] interface {
	VisitProcessorOperation(IProcessorOperationContext) R
	VisitSetOrderBy(IReordererOperationContext) R
	VisitSetMaxTime(IReordererOperationContext) R
}

// VisitReordererOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitReordererOperation[R any](tree IReordererOperationContext, visitor ReordererOperationVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_processorOperation):
		return visitor.VisitProcessorOperation(tree.ProcessorOperation())
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_orderBy):
		return visitor.VisitSetOrderBy(tree)
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_maxTime):
		return visitor.VisitSetMaxTime(tree)
	}
	panic("nspl: incomplete reordererOperation")
}

// GeneratorOperationVisitor has one method per alternative of the rule generatorOperation.
type GeneratorOperationVisitor[R any] interface {
	VisitSetMaterializedState(IGeneratorOperationContext) R
	VisitSetEach(IGeneratorOperationContext) R
	VisitSetBranching(IGeneratorOperationContext) R
	VisitAddRoute(IGeneratorOperationContext) R
	VisitReplaceRoute(IGeneratorOperationContext) R
	VisitDropRouteTo(IGeneratorOperationContext) R
}

// VisitGeneratorOperation calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitGeneratorOperation[R any](tree IGeneratorOperationContext, visitor GeneratorOperationVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserMATERIALIZED) && hasToken(tree, NsplParserSTATE) && hasRule(tree, NsplParserRULE_relayRef):
		return visitor.VisitSetMaterializedState(tree)
	case hasToken(tree, NsplParserSET) && hasToken(tree, NsplParserEACH) && hasRule(tree, NsplParserRULE_duration):
		return visitor.VisitSetEach(tree)
	case hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_branching):
		return visitor.VisitSetBranching(tree)
	case hasToken(tree, NsplParserADD) && hasToken(tree, NsplParserROUTE) && hasRule(tree, NsplParserRULE_addedSetRoute):
		return visitor.VisitAddRoute(tree)
	case hasToken(tree, NsplParserREPLACE) && hasToken(tree, NsplParserROUTE) && hasRule(tree, NsplParserRULE_addedSetRoute):
		return visitor.VisitReplaceRoute(tree)
	case hasToken(tree, NsplParserDROP) && hasToken(tree, NsplParserROUTE) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_relayRef):
		return visitor.VisitDropRouteTo(tree)
	}
	panic("nspl: incomplete generatorOperation")
}

// CreateCodecVisitor has one method per alternative of the rule createCodec.
type CreateCodecVisitor[R any] interface {
	VisitJsonCodec(ICreateCodecContext) R
	VisitCborCodec(ICreateCodecContext) R
	VisitAvroCodec(ICreateCodecContext) R
	VisitJaqCodec(ICreateCodecContext) R
	VisitProtobufCodec(ICreateCodecContext) R
	VisitSyslogCodec(ICreateCodecContext) R
	VisitTextCodec(ICreateCodecContext) R
}

// VisitCreateCodec calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitCreateCodec[R any](tree ICreateCodecContext, visitor CreateCodecVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_jsonCodec):
		return visitor.VisitJsonCodec(tree)
	case hasRule(tree, NsplParserRULE_cborCodec):
		return visitor.VisitCborCodec(tree)
	case hasRule(tree, NsplParserRULE_avroCodec):
		return visitor.VisitAvroCodec(tree)
	case hasRule(tree, NsplParserRULE_jaqCodec):
		return visitor.VisitJaqCodec(tree)
	case hasRule(tree, NsplParserRULE_protobufCodec):
		return visitor.VisitProtobufCodec(tree)
	case hasRule(tree, NsplParserRULE_syslogCodec):
		return visitor.VisitSyslogCodec(tree)
	case hasRule(tree, NsplParserRULE_textCodec):
		return visitor.VisitTextCodec(tree)
	}
	panic("nspl: incomplete createCodec")
}

// PlacementPolicyVisitor has one method per alternative of the rule placementPolicy.
type PlacementPolicyVisitor[R any] interface {
	VisitRequireColocation(IPlacementPolicyContext) R
	VisitPreferColocation(IPlacementPolicyContext) R
	VisitNeutral(IPlacementPolicyContext) R
	VisitSuggestSeparation(IPlacementPolicyContext) R
}

// VisitPlacementPolicy calls the method of the tree's alternative. The tree must have parsed
// without errors.
func VisitPlacementPolicy[R any](tree IPlacementPolicyContext, visitor PlacementPolicyVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserREQUIRE) && hasToken(tree, NsplParserCOLOCATION):
		return visitor.VisitRequireColocation(tree)
	case hasToken(tree, NsplParserPREFER) && hasToken(tree, NsplParserCOLOCATION):
		return visitor.VisitPreferColocation(tree)
	case hasToken(tree, NsplParserNEUTRAL):
		return visitor.VisitNeutral(tree)
	case hasToken(tree, NsplParserSUGGEST) && hasToken(tree, NsplParserSEPARATION):
		return visitor.VisitSuggestSeparation(tree)
	}
	panic("nspl: incomplete placementPolicy")
}

// ResetWasmVisitor has one method per alternative of the rule resetWasm.
type ResetWasmVisitor[R any] interface {
	VisitUnbranched(IResetWasmContext) R
	VisitAllBranches(IResetWasmContext) R
	VisitBranchValues(IResetWasmContext) R
}

// VisitResetWasm calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitResetWasm[R any](tree IResetWasmContext, visitor ResetWasmVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserUNBRANCHED):
		return visitor.VisitUnbranched(tree)
	case hasToken(tree, NsplParserALL) && hasToken(tree, NsplParserBRANCHES):
		return visitor.VisitAllBranches(tree)
	case hasToken(tree, NsplParserBRANCH) && hasToken(tree, NsplParserVALUES) && hasRule(tree, NsplParserRULE_branchValue):
		return visitor.VisitBranchValues(tree)
	}
	panic("nspl: incomplete resetWasm")
}

// StatePolicyVisitor has one method per alternative of the rule statePolicy.
type StatePolicyVisitor[R any] interface {
	VisitRequiredSkipWord(IStatePolicyContext) R
	VisitRequiredWait(IStatePolicyContext) R
	VisitDefault(IStatePolicyContext) R
}

// VisitStatePolicy calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitStatePolicy[R any](tree IStatePolicyContext, visitor StatePolicyVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserREQUIRED) && hasToken(tree, NsplParserSKIP_WORD):
		return visitor.VisitRequiredSkipWord(tree)
	case hasToken(tree, NsplParserREQUIRED) && hasToken(tree, NsplParserWAIT):
		return visitor.VisitRequiredWait(tree)
	case hasToken(tree, NsplParserDEFAULT) && hasRule(tree, NsplParserRULE_defaultSet):
		return visitor.VisitDefault(tree)
	}
	panic("nspl: incomplete statePolicy")
}

// MessageErrorVisitor has one method per alternative of the rule messageError.
type MessageErrorVisitor[R any] interface {
	VisitIgnore(IMessageErrorContext) R
	VisitLog(IMessageErrorContext) R
	VisitSendTo(IMessageErrorContext) R
}

// VisitMessageError calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitMessageError[R any](tree IMessageErrorContext, visitor MessageErrorVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserIGNORE):
		return visitor.VisitIgnore(tree)
	case hasToken(tree, NsplParserLOG):
		return visitor.VisitLog(tree)
	case hasToken(tree, NsplParserSEND) && hasToken(tree, NsplParserTO) && hasRule(tree, NsplParserRULE_relayRef) && hasToken(tree, NsplParserSET) && hasRule(tree, NsplParserRULE_errorSet):
		return visitor.VisitSendTo(tree)
	}
	panic("nspl: incomplete messageError")
}

// PrimaryVisitor has one method per alternative of the rule primary.
type PrimaryVisitor[R any] interface {
	VisitLiteral(ILiteralContext) R
	VisitUdfCall(IUdfCallContext) R
	VisitCall(ICallContext) R
	VisitArray(IArrayContext) R
	VisitIfExpr(IIfExprContext) R
	VisitCaseExpr(ICaseExprContext) R
	VisitFieldRef(IFieldRefContext) R
	VisitExpr(IExprContext) R
}

// VisitPrimary calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitPrimary[R any](tree IPrimaryContext, visitor PrimaryVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_literal):
		return visitor.VisitLiteral(tree.Literal())
	case hasRule(tree, NsplParserRULE_udfCall):
		return visitor.VisitUdfCall(tree.UdfCall())
	case hasRule(tree, NsplParserRULE_call):
		return visitor.VisitCall(tree.Call())
	case hasRule(tree, NsplParserRULE_array):
		return visitor.VisitArray(tree.Array())
	case hasRule(tree, NsplParserRULE_ifExpr):
		return visitor.VisitIfExpr(tree.IfExpr())
	case hasRule(tree, NsplParserRULE_caseExpr):
		return visitor.VisitCaseExpr(tree.CaseExpr())
	case hasRule(tree, NsplParserRULE_fieldRef):
		return visitor.VisitFieldRef(tree.FieldRef())
	case hasRule(tree, NsplParserRULE_expr):
		return visitor.VisitExpr(tree.Expr())
	}
	panic("nspl: incomplete primary")
}

// IngestSourceVisitor has one method per alternative of the rule ingestSource.
type IngestSourceVisitor[R any] interface {
	VisitKafkaSource(IKafkaSourceContext) R
	VisitNatsSource(INatsSourceContext) R
	VisitEndpointSource(IEndpointSourceContext) R
	VisitHttpSource(IHttpSourceContext) R
	VisitPrometheusSource(IPrometheusSourceContext) R
	VisitPulsarSource(IPulsarSourceContext) R
	VisitRabbitmqSource(IRabbitmqSourceContext) R
	VisitSqsSource(ISqsSourceContext) R
	VisitRedisSource(IRedisSourceContext) R
	VisitMqttSource(IMqttSourceContext) R
	VisitZeromqSource(IZeromqSourceContext) R
	VisitWebsocketsSource(IWebsocketsSourceContext) R
	VisitSyslogSource(ISyslogSourceContext) R
	VisitJetStreamSource(IJetStreamSourceContext) R
	VisitRedisStreamSource(IRedisStreamSourceContext) R
	VisitPostgresSource(IPostgresSourceContext) R
	VisitFilesSource(IFilesSourceContext) R
}

// VisitIngestSource calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitIngestSource[R any](tree IIngestSourceContext, visitor IngestSourceVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_kafkaSource):
		return visitor.VisitKafkaSource(tree.KafkaSource())
	case hasRule(tree, NsplParserRULE_natsSource):
		return visitor.VisitNatsSource(tree.NatsSource())
	case hasRule(tree, NsplParserRULE_endpointSource):
		return visitor.VisitEndpointSource(tree.EndpointSource())
	case hasRule(tree, NsplParserRULE_httpSource):
		return visitor.VisitHttpSource(tree.HttpSource())
	case hasRule(tree, NsplParserRULE_prometheusSource):
		return visitor.VisitPrometheusSource(tree.PrometheusSource())
	case hasRule(tree, NsplParserRULE_pulsarSource):
		return visitor.VisitPulsarSource(tree.PulsarSource())
	case hasRule(tree, NsplParserRULE_rabbitmqSource):
		return visitor.VisitRabbitmqSource(tree.RabbitmqSource())
	case hasRule(tree, NsplParserRULE_sqsSource):
		return visitor.VisitSqsSource(tree.SqsSource())
	case hasRule(tree, NsplParserRULE_redisSource):
		return visitor.VisitRedisSource(tree.RedisSource())
	case hasRule(tree, NsplParserRULE_mqttSource):
		return visitor.VisitMqttSource(tree.MqttSource())
	case hasRule(tree, NsplParserRULE_zeromqSource):
		return visitor.VisitZeromqSource(tree.ZeromqSource())
	case hasRule(tree, NsplParserRULE_websocketsSource):
		return visitor.VisitWebsocketsSource(tree.WebsocketsSource())
	case hasRule(tree, NsplParserRULE_syslogSource):
		return visitor.VisitSyslogSource(tree.SyslogSource())
	case hasRule(tree, NsplParserRULE_jetStreamSource):
		return visitor.VisitJetStreamSource(tree.JetStreamSource())
	case hasRule(tree, NsplParserRULE_redisStreamSource):
		return visitor.VisitRedisStreamSource(tree.RedisStreamSource())
	case hasRule(tree, NsplParserRULE_postgresSource):
		return visitor.VisitPostgresSource(tree.PostgresSource())
	case hasRule(tree, NsplParserRULE_filesSource):
		return visitor.VisitFilesSource(tree.FilesSource())
	}
	panic("nspl: incomplete ingestSource")
}

// LogModeVisitor has one method per alternative of the rule logMode.
type LogModeVisitor[R any] interface {
	VisitAckParallel(IAckParallelContext) R
	VisitAckSequential(IAckSequentialContext) R
	VisitNoAckParallel(INoAckParallelContext) R
}

// VisitLogMode calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitLogMode[R any](tree ILogModeContext, visitor LogModeVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_ackParallel):
		return visitor.VisitAckParallel(tree.AckParallel())
	case hasRule(tree, NsplParserRULE_ackSequential):
		return visitor.VisitAckSequential(tree.AckSequential())
	case hasRule(tree, NsplParserRULE_noAckParallel):
		return visitor.VisitNoAckParallel(tree.NoAckParallel())
	}
	panic("nspl: incomplete logMode")
}

// QuiesceModeVisitor has one method per alternative of the rule quiesceMode.
type QuiesceModeVisitor[R any] interface {
	VisitSuspend(IQuiesceModeContext) R
	VisitBufferMaxSize(IQuiesceModeContext) R
	VisitDrop(IQuiesceModeContext) R
	VisitRejectRetryAfter(IQuiesceModeContext) R
}

// VisitQuiesceMode calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitQuiesceMode[R any](tree IQuiesceModeContext, visitor QuiesceModeVisitor[R]) R {
	switch {
	case hasToken(tree, NsplParserSUSPEND):
		return visitor.VisitSuspend(tree)
	case hasToken(tree, NsplParserBUFFER) && hasToken(tree, NsplParserMAX) && hasToken(tree, NsplParserSIZE) && hasRule(tree, NsplParserRULE_byteSize):
		return visitor.VisitBufferMaxSize(tree)
	case hasToken(tree, NsplParserDROP):
		return visitor.VisitDrop(tree)
	case hasToken(tree, NsplParserREJECT) && hasToken(tree, NsplParserRETRY) && hasToken(tree, NsplParserAFTER) && hasRule(tree, NsplParserRULE_duration):
		return visitor.VisitRejectRetryAfter(tree)
	}
	panic("nspl: incomplete quiesceMode")
}

// EmitTargetVisitor has one method per alternative of the rule emitTarget.
type EmitTargetVisitor[R any] interface {
	VisitCodecSink(IEmitTargetContext) R
	VisitRowSink(IEmitTargetContext) R
	VisitHttpSinkEmitEncoding(IEmitTargetContext) R
	VisitHttpSinkWithoutBody(IEmitTargetContext) R
	VisitClientSink(IEmitTargetContext) R
	VisitDerivedSink(IEmitTargetContext) R
}

// VisitEmitTarget calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitEmitTarget[R any](tree IEmitTargetContext, visitor EmitTargetVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_codecSink) && hasRule(tree, NsplParserRULE_emitEncoding) && hasRule(tree, NsplParserRULE_construction):
		return visitor.VisitCodecSink(tree)
	case hasRule(tree, NsplParserRULE_rowSink):
		return visitor.VisitRowSink(tree)
	case hasRule(tree, NsplParserRULE_httpSink) && hasRule(tree, NsplParserRULE_emitEncoding) && hasRule(tree, NsplParserRULE_construction):
		return visitor.VisitHttpSinkEmitEncoding(tree)
	case hasRule(tree, NsplParserRULE_httpSink) && hasToken(tree, NsplParserWITHOUT) && hasToken(tree, NsplParserBODY) && hasRule(tree, NsplParserRULE_construction):
		return visitor.VisitHttpSinkWithoutBody(tree)
	case hasRule(tree, NsplParserRULE_clientSink) && hasRule(tree, NsplParserRULE_construction):
		return visitor.VisitClientSink(tree)
	case hasRule(tree, NsplParserRULE_derivedSink) && hasRule(tree, NsplParserRULE_construction):
		return visitor.VisitDerivedSink(tree)
	}
	panic("nspl: incomplete emitTarget")
}

// CodecSinkVisitor has one method per alternative of the rule codecSink.
type CodecSinkVisitor[R any] interface {
	VisitKafkaSink(IKafkaSinkContext) R
	VisitNatsSink(INatsSinkContext) R
	VisitPulsarSink(IPulsarSinkContext) R
	VisitRabbitmqSink(IRabbitmqSinkContext) R
	VisitRedisSink(IRedisSinkContext) R
	VisitRedisStreamSink(IRedisStreamSinkContext) R
	VisitMqttSink(IMqttSinkContext) R
	VisitZeromqSink(IZeromqSinkContext) R
	VisitSqsSink(ISqsSinkContext) R
	VisitSentrySink(ISentrySinkContext) R
	VisitSyslogSink(ISyslogSinkContext) R
	VisitLinesSink(ILinesSinkContext) R
}

// VisitCodecSink calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitCodecSink[R any](tree ICodecSinkContext, visitor CodecSinkVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_kafkaSink):
		return visitor.VisitKafkaSink(tree.KafkaSink())
	case hasRule(tree, NsplParserRULE_natsSink):
		return visitor.VisitNatsSink(tree.NatsSink())
	case hasRule(tree, NsplParserRULE_pulsarSink):
		return visitor.VisitPulsarSink(tree.PulsarSink())
	case hasRule(tree, NsplParserRULE_rabbitmqSink):
		return visitor.VisitRabbitmqSink(tree.RabbitmqSink())
	case hasRule(tree, NsplParserRULE_redisSink):
		return visitor.VisitRedisSink(tree.RedisSink())
	case hasRule(tree, NsplParserRULE_redisStreamSink):
		return visitor.VisitRedisStreamSink(tree.RedisStreamSink())
	case hasRule(tree, NsplParserRULE_mqttSink):
		return visitor.VisitMqttSink(tree.MqttSink())
	case hasRule(tree, NsplParserRULE_zeromqSink):
		return visitor.VisitZeromqSink(tree.ZeromqSink())
	case hasRule(tree, NsplParserRULE_sqsSink):
		return visitor.VisitSqsSink(tree.SqsSink())
	case hasRule(tree, NsplParserRULE_sentrySink):
		return visitor.VisitSentrySink(tree.SentrySink())
	case hasRule(tree, NsplParserRULE_syslogSink):
		return visitor.VisitSyslogSink(tree.SyslogSink())
	case hasRule(tree, NsplParserRULE_linesSink):
		return visitor.VisitLinesSink(tree.LinesSink())
	}
	panic("nspl: incomplete codecSink")
}

// RowSinkVisitor has one method per alternative of the rule rowSink.
type RowSinkVisitor[R any] interface {
	VisitClickhouseSink(IClickhouseSinkContext) R
	VisitPostgresSink(IPostgresSinkContext) R
	VisitMysqlSink(IMysqlSinkContext) R
	VisitMongodbSink(IMongodbSinkContext) R
	VisitIcebergSink(IIcebergSinkContext) R
	VisitParquetSink(IParquetSinkContext) R
}

// VisitRowSink calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitRowSink[R any](tree IRowSinkContext, visitor RowSinkVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_clickhouseSink):
		return visitor.VisitClickhouseSink(tree.ClickhouseSink())
	case hasRule(tree, NsplParserRULE_postgresSink):
		return visitor.VisitPostgresSink(tree.PostgresSink())
	case hasRule(tree, NsplParserRULE_mysqlSink):
		return visitor.VisitMysqlSink(tree.MysqlSink())
	case hasRule(tree, NsplParserRULE_mongodbSink):
		return visitor.VisitMongodbSink(tree.MongodbSink())
	case hasRule(tree, NsplParserRULE_icebergSink):
		return visitor.VisitIcebergSink(tree.IcebergSink())
	case hasRule(tree, NsplParserRULE_parquetSink):
		return visitor.VisitParquetSink(tree.ParquetSink())
	}
	panic("nspl: incomplete rowSink")
}

// AnySinkModeVisitor has one method per alternative of the rule anySinkMode.
type AnySinkModeVisitor[R any] interface {
	VisitBrokerMode(IBrokerModeContext) R
	VisitMqttSinkMode(IMqttSinkModeContext) R
	VisitJetstream(IAnySinkModeContext) R
	VisitSqsSinkMode(ISqsSinkModeContext) R
}

// VisitAnySinkMode calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitAnySinkMode[R any](tree IAnySinkModeContext, visitor AnySinkModeVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_brokerMode):
		return visitor.VisitBrokerMode(tree.BrokerMode())
	case hasRule(tree, NsplParserRULE_mqttSinkMode):
		return visitor.VisitMqttSinkMode(tree.MqttSinkMode())
	case hasToken(tree, NsplParserJETSTREAM) && hasRule(tree, NsplParserRULE_ackMode):
		return visitor.VisitJetstream(tree)
	case hasRule(tree, NsplParserRULE_sqsSinkMode):
		return visitor.VisitSqsSinkMode(tree.SqsSinkMode())
	}
	panic("nspl: incomplete anySinkMode")
}

// LookupTargetVisitor has one method per alternative of the rule lookupTarget.
type LookupTargetVisitor[R any] interface {
	VisitPostgresLookup(IPostgresLookupContext) R
	VisitRedisLookup(IRedisLookupContext) R
	VisitHttpLookup(IHttpLookupContext) R
}

// VisitLookupTarget calls the method of the tree's alternative. The tree must have parsed without
// errors.
func VisitLookupTarget[R any](tree ILookupTargetContext, visitor LookupTargetVisitor[R]) R {
	switch {
	case hasRule(tree, NsplParserRULE_postgresLookup):
		return visitor.VisitPostgresLookup(tree.PostgresLookup())
	case hasRule(tree, NsplParserRULE_redisLookup):
		return visitor.VisitRedisLookup(tree.RedisLookup())
	case hasRule(tree, NsplParserRULE_httpLookup):
		return visitor.VisitHttpLookup(tree.HttpLookup())
	}
	panic("nspl: incomplete lookupTarget")
}
