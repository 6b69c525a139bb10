// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// WrittenMode: A publishing mode as SET MODE writes it.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type WrittenMode interface {
	isWrittenMode()
}

func (*ModeBroker) isWrittenMode()    {}
func (*ModeMQTT) isWrittenMode()      {}
func (*ModeJetStream) isWrittenMode() {}
func (*ModeSQS) isWrittenMode()       {}
func (*ModeRequest) isWrittenMode()   {}

// WrittenModeVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type WrittenModeVisitor[R any] interface {
	VisitModeBroker(*ModeBroker) R
	VisitModeMQTT(*ModeMQTT) R
	VisitModeJetStream(*ModeJetStream) R
	VisitModeSQS(*ModeSQS) R
	VisitModeRequest(*ModeRequest) R
}

// VisitWrittenMode calls the method of the value's variant; value must not be nil.
func VisitWrittenMode[R any](value WrittenMode, visitor WrittenModeVisitor[R]) R {
	switch v := value.(type) {
	case *ModeBroker:
		return visitor.VisitModeBroker(v)
	case *ModeMQTT:
		return visitor.VisitModeMQTT(v)
	case *ModeJetStream:
		return visitor.VisitModeJetStream(v)
	case *ModeSQS:
		return visitor.VisitModeSQS(v)
	case *ModeRequest:
		return visitor.VisitModeRequest(v)
	}
	panic("statement: nil WrittenMode")
}

// Operation: One operation of an ALTER.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type Operation interface {
	isOperation()
}

func (*AddField) isOperation()           {}
func (*AddWireField) isOperation()       {}
func (*AddAVROField) isOperation()       {}
func (*DropField) isOperation()          {}
func (*RenameField) isOperation()        {}
func (*SetFieldType) isOperation()       {}
func (*SetWireFieldType) isOperation()   {}
func (*SetAVROFieldType) isOperation()   {}
func (*SetFieldOptional) isOperation()   {}
func (*SetFieldSensitive) isOperation()  {}
func (*SetFieldExternal) isOperation()   {}
func (*SetWireMode) isOperation()        {}
func (*SetCapacity) isOperation()        {}
func (*SetSchema) isOperation()          {}
func (*SetBranching) isOperation()       {}
func (*SetMaterialized) isOperation()    {}
func (*SetSource) isOperation()          {}
func (*SetDecoding) isOperation()        {}
func (*SetTimestamp) isOperation()       {}
func (*SetQuiesce) isOperation()         {}
func (*SetGeneralError) isOperation()    {}
func (*AddInput) isOperation()           {}
func (*DropInput) isOperation()          {}
func (*SetInputWhere) isOperation()      {}
func (*SetCollect) isOperation()         {}
func (*SetFilter) isOperation()          {}
func (*SetAttachment) isOperation()      {}
func (*AddState) isOperation()           {}
func (*DropState) isOperation()          {}
func (*SetStatePolicy) isOperation()     {}
func (*AddRoute) isOperation()           {}
func (*ReplaceRoute) isOperation()       {}
func (*AddEntryRoute) isOperation()      {}
func (*ReplaceEntryRoute) isOperation()  {}
func (*AddSetRoute) isOperation()        {}
func (*ReplaceSetRoute) isOperation()    {}
func (*DropRoute) isOperation()          {}
func (*SetKeys) isOperation()            {}
func (*SetOrder) isOperation()           {}
func (*SetMaxTime) isOperation()         {}
func (*SetGeneratorState) isOperation()  {}
func (*SetInterval) isOperation()        {}
func (*SetSink) isOperation()            {}
func (*SetSinkMode) isOperation()        {}
func (*SetClient) isOperation()          {}
func (*SetEncoding) isOperation()        {}
func (*SetFlush) isOperation()           {}
func (*SetCommit) isOperation()          {}
func (*SetPlacementPolicy) isOperation() {}
func (*SetRank) isOperation()            {}
func (*SetMembers) isOperation()         {}
func (*RenameModel) isOperation()        {}
func (*SetPartitions) isOperation()      {}

// OperationVisitor has one method per variant, so that a new variant fails to compile until every
// visitor deals with it.
type OperationVisitor[R any] interface {
	VisitAddField(*AddField) R
	VisitAddWireField(*AddWireField) R
	VisitAddAVROField(*AddAVROField) R
	VisitDropField(*DropField) R
	VisitRenameField(*RenameField) R
	VisitSetFieldType(*SetFieldType) R
	VisitSetWireFieldType(*SetWireFieldType) R
	VisitSetAVROFieldType(*SetAVROFieldType) R
	VisitSetFieldOptional(*SetFieldOptional) R
	VisitSetFieldSensitive(*SetFieldSensitive) R
	VisitSetFieldExternal(*SetFieldExternal) R
	VisitSetWireMode(*SetWireMode) R
	VisitSetCapacity(*SetCapacity) R
	VisitSetSchema(*SetSchema) R
	VisitSetBranching(*SetBranching) R
	VisitSetMaterialized(*SetMaterialized) R
	VisitSetSource(*SetSource) R
	VisitSetDecoding(*SetDecoding) R
	VisitSetTimestamp(*SetTimestamp) R
	VisitSetQuiesce(*SetQuiesce) R
	VisitSetGeneralError(*SetGeneralError) R
	VisitAddInput(*AddInput) R
	VisitDropInput(*DropInput) R
	VisitSetInputWhere(*SetInputWhere) R
	VisitSetCollect(*SetCollect) R
	VisitSetFilter(*SetFilter) R
	VisitSetAttachment(*SetAttachment) R
	VisitAddState(*AddState) R
	VisitDropState(*DropState) R
	VisitSetStatePolicy(*SetStatePolicy) R
	VisitAddRoute(*AddRoute) R
	VisitReplaceRoute(*ReplaceRoute) R
	VisitAddEntryRoute(*AddEntryRoute) R
	VisitReplaceEntryRoute(*ReplaceEntryRoute) R
	VisitAddSetRoute(*AddSetRoute) R
	VisitReplaceSetRoute(*ReplaceSetRoute) R
	VisitDropRoute(*DropRoute) R
	VisitSetKeys(*SetKeys) R
	VisitSetOrder(*SetOrder) R
	VisitSetMaxTime(*SetMaxTime) R
	VisitSetGeneratorState(*SetGeneratorState) R
	VisitSetInterval(*SetInterval) R
	VisitSetSink(*SetSink) R
	VisitSetSinkMode(*SetSinkMode) R
	VisitSetClient(*SetClient) R
	VisitSetEncoding(*SetEncoding) R
	VisitSetFlush(*SetFlush) R
	VisitSetCommit(*SetCommit) R
	VisitSetPlacementPolicy(*SetPlacementPolicy) R
	VisitSetRank(*SetRank) R
	VisitSetMembers(*SetMembers) R
	VisitRenameModel(*RenameModel) R
	VisitSetPartitions(*SetPartitions) R
}

// VisitOperation calls the method of the value's variant; value must not be nil.
func VisitOperation[R any](value Operation, visitor OperationVisitor[R]) R {
	switch v := value.(type) {
	case *AddField:
		return visitor.VisitAddField(v)
	case *AddWireField:
		return visitor.VisitAddWireField(v)
	case *AddAVROField:
		return visitor.VisitAddAVROField(v)
	case *DropField:
		return visitor.VisitDropField(v)
	case *RenameField:
		return visitor.VisitRenameField(v)
	case *SetFieldType:
		return visitor.VisitSetFieldType(v)
	case *SetWireFieldType:
		return visitor.VisitSetWireFieldType(v)
	case *SetAVROFieldType:
		return visitor.VisitSetAVROFieldType(v)
	case *SetFieldOptional:
		return visitor.VisitSetFieldOptional(v)
	case *SetFieldSensitive:
		return visitor.VisitSetFieldSensitive(v)
	case *SetFieldExternal:
		return visitor.VisitSetFieldExternal(v)
	case *SetWireMode:
		return visitor.VisitSetWireMode(v)
	case *SetCapacity:
		return visitor.VisitSetCapacity(v)
	case *SetSchema:
		return visitor.VisitSetSchema(v)
	case *SetBranching:
		return visitor.VisitSetBranching(v)
	case *SetMaterialized:
		return visitor.VisitSetMaterialized(v)
	case *SetSource:
		return visitor.VisitSetSource(v)
	case *SetDecoding:
		return visitor.VisitSetDecoding(v)
	case *SetTimestamp:
		return visitor.VisitSetTimestamp(v)
	case *SetQuiesce:
		return visitor.VisitSetQuiesce(v)
	case *SetGeneralError:
		return visitor.VisitSetGeneralError(v)
	case *AddInput:
		return visitor.VisitAddInput(v)
	case *DropInput:
		return visitor.VisitDropInput(v)
	case *SetInputWhere:
		return visitor.VisitSetInputWhere(v)
	case *SetCollect:
		return visitor.VisitSetCollect(v)
	case *SetFilter:
		return visitor.VisitSetFilter(v)
	case *SetAttachment:
		return visitor.VisitSetAttachment(v)
	case *AddState:
		return visitor.VisitAddState(v)
	case *DropState:
		return visitor.VisitDropState(v)
	case *SetStatePolicy:
		return visitor.VisitSetStatePolicy(v)
	case *AddRoute:
		return visitor.VisitAddRoute(v)
	case *ReplaceRoute:
		return visitor.VisitReplaceRoute(v)
	case *AddEntryRoute:
		return visitor.VisitAddEntryRoute(v)
	case *ReplaceEntryRoute:
		return visitor.VisitReplaceEntryRoute(v)
	case *AddSetRoute:
		return visitor.VisitAddSetRoute(v)
	case *ReplaceSetRoute:
		return visitor.VisitReplaceSetRoute(v)
	case *DropRoute:
		return visitor.VisitDropRoute(v)
	case *SetKeys:
		return visitor.VisitSetKeys(v)
	case *SetOrder:
		return visitor.VisitSetOrder(v)
	case *SetMaxTime:
		return visitor.VisitSetMaxTime(v)
	case *SetGeneratorState:
		return visitor.VisitSetGeneratorState(v)
	case *SetInterval:
		return visitor.VisitSetInterval(v)
	case *SetSink:
		return visitor.VisitSetSink(v)
	case *SetSinkMode:
		return visitor.VisitSetSinkMode(v)
	case *SetClient:
		return visitor.VisitSetClient(v)
	case *SetEncoding:
		return visitor.VisitSetEncoding(v)
	case *SetFlush:
		return visitor.VisitSetFlush(v)
	case *SetCommit:
		return visitor.VisitSetCommit(v)
	case *SetPlacementPolicy:
		return visitor.VisitSetPlacementPolicy(v)
	case *SetRank:
		return visitor.VisitSetRank(v)
	case *SetMembers:
		return visitor.VisitSetMembers(v)
	case *RenameModel:
		return visitor.VisitRenameModel(v)
	case *SetPartitions:
		return visitor.VisitSetPartitions(v)
	}
	panic("statement: nil Operation")
}

// ResetScope: Whose state a reset discards.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type ResetScope interface {
	isResetScope()
}

func (*ResetUnbranched) isResetScope() {}
func (*ResetAll) isResetScope()        {}
func (*ResetBranch) isResetScope()     {}

// ResetScopeVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type ResetScopeVisitor[R any] interface {
	VisitResetUnbranched(*ResetUnbranched) R
	VisitResetAll(*ResetAll) R
	VisitResetBranch(*ResetBranch) R
}

// VisitResetScope calls the method of the value's variant; value must not be nil.
func VisitResetScope[R any](value ResetScope, visitor ResetScopeVisitor[R]) R {
	switch v := value.(type) {
	case *ResetUnbranched:
		return visitor.VisitResetUnbranched(v)
	case *ResetAll:
		return visitor.VisitResetAll(v)
	case *ResetBranch:
		return visitor.VisitResetBranch(v)
	}
	panic("statement: nil ResetScope")
}

// Statement: One NSPL statement.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type Statement interface {
	isStatement()
	Class() Class
	NeedsDomain() bool
	NeedsRight() Right
	Form() string
	Leaves() Legacy
	BesideTransaction() bool
	Subject() (kind, name string)
}

func (*CreateModel) isStatement()         {}
func (*AlterModel) isStatement()          {}
func (*DropModel) isStatement()           {}
func (*RebindResource) isStatement()      {}
func (*CreateDomain) isStatement()        {}
func (*AlterDomain) isStatement()         {}
func (*CreateUser) isStatement()          {}
func (*StartDomain) isStatement()         {}
func (*StopDomain) isStatement()          {}
func (*CreateResource) isStatement()      {}
func (*UploadResource) isStatement()      {}
func (*ResetState) isStatement()          {}
func (*ShowCreate) isStatement()          {}
func (*ShowState) isStatement()           {}
func (*ShowClusterStatus) isStatement()   {}
func (*ShowPlacements) isStatement()      {}
func (*ShowUDFs) isStatement()            {}
func (*ShowTransactions) isStatement()    {}
func (*DescribeDomain) isStatement()      {}
func (*DescribeModel) isStatement()       {}
func (*DescribeResource) isStatement()    {}
func (*DescribeTransaction) isStatement() {}
func (*DescribeRelocation) isStatement()  {}
func (*Lookup) isStatement()              {}
func (*CordonNode) isStatement()          {}
func (*UncordonNode) isStatement()        {}
func (*DrainNode) isStatement()           {}
func (*DropNode) isStatement()            {}
func (*Relocate) isStatement()            {}
func (*Begin) isStatement()               {}
func (*Commit) isStatement()              {}
func (*Revert) isStatement()              {}
func (*AttachTransaction) isStatement()   {}
func (*CreateSubscription) isStatement()  {}
func (*DeleteSubscription) isStatement()  {}
func (*UseDomain) isStatement()           {}
func (*ListDomains) isStatement()         {}
func (*Backup) isStatement()              {}
func (*Restore) isStatement()             {}
func (*DescribeBackup) isStatement()      {}
func (*AlterUser) isStatement()           {}
func (*DropUser) isStatement()            {}
func (*GrantRight) isStatement()          {}
func (*RevokeRight) isStatement()         {}
func (*CreateToken) isStatement()         {}
func (*DropToken) isStatement()           {}
func (*ShowUsers) isStatement()           {}
func (*ShowGrants) isStatement()          {}
func (*ShowTokens) isStatement()          {}
func (*ShowModels) isStatement()          {}
func (*ShowCreateDomain) isStatement()    {}
func (*DropDomain) isStatement()          {}
func (*DropResource) isStatement()        {}
func (*Rebalance) isStatement()           {}
func (*DescribeRebalance) isStatement()   {}
func (*ShowGraph) isStatement()           {}
func (*ShowTraffic) isStatement()         {}
func (*ShowErrors) isStatement()          {}
func (*RewindIngestor) isStatement()      {}
func (*SetDomainText) isStatement()       {}
func (*ShowText) isStatement()            {}
func (*ResetDropped) isStatement()        {}

// StatementVisitor has one method per variant, so that a new variant fails to compile until every
// visitor deals with it.
type StatementVisitor[R any] interface {
	VisitCreateModel(*CreateModel) R
	VisitAlterModel(*AlterModel) R
	VisitDropModel(*DropModel) R
	VisitRebindResource(*RebindResource) R
	VisitCreateDomain(*CreateDomain) R
	VisitAlterDomain(*AlterDomain) R
	VisitCreateUser(*CreateUser) R
	VisitStartDomain(*StartDomain) R
	VisitStopDomain(*StopDomain) R
	VisitCreateResource(*CreateResource) R
	VisitUploadResource(*UploadResource) R
	VisitResetState(*ResetState) R
	VisitShowCreate(*ShowCreate) R
	VisitShowState(*ShowState) R
	VisitShowClusterStatus(*ShowClusterStatus) R
	VisitShowPlacements(*ShowPlacements) R
	VisitShowUDFs(*ShowUDFs) R
	VisitShowTransactions(*ShowTransactions) R
	VisitDescribeDomain(*DescribeDomain) R
	VisitDescribeModel(*DescribeModel) R
	VisitDescribeResource(*DescribeResource) R
	VisitDescribeTransaction(*DescribeTransaction) R
	VisitDescribeRelocation(*DescribeRelocation) R
	VisitLookup(*Lookup) R
	VisitCordonNode(*CordonNode) R
	VisitUncordonNode(*UncordonNode) R
	VisitDrainNode(*DrainNode) R
	VisitDropNode(*DropNode) R
	VisitRelocate(*Relocate) R
	VisitBegin(*Begin) R
	VisitCommit(*Commit) R
	VisitRevert(*Revert) R
	VisitAttachTransaction(*AttachTransaction) R
	VisitCreateSubscription(*CreateSubscription) R
	VisitDeleteSubscription(*DeleteSubscription) R
	VisitUseDomain(*UseDomain) R
	VisitListDomains(*ListDomains) R
	VisitBackup(*Backup) R
	VisitRestore(*Restore) R
	VisitDescribeBackup(*DescribeBackup) R
	VisitAlterUser(*AlterUser) R
	VisitDropUser(*DropUser) R
	VisitGrantRight(*GrantRight) R
	VisitRevokeRight(*RevokeRight) R
	VisitCreateToken(*CreateToken) R
	VisitDropToken(*DropToken) R
	VisitShowUsers(*ShowUsers) R
	VisitShowGrants(*ShowGrants) R
	VisitShowTokens(*ShowTokens) R
	VisitShowModels(*ShowModels) R
	VisitShowCreateDomain(*ShowCreateDomain) R
	VisitDropDomain(*DropDomain) R
	VisitDropResource(*DropResource) R
	VisitRebalance(*Rebalance) R
	VisitDescribeRebalance(*DescribeRebalance) R
	VisitShowGraph(*ShowGraph) R
	VisitShowTraffic(*ShowTraffic) R
	VisitShowErrors(*ShowErrors) R
	VisitRewindIngestor(*RewindIngestor) R
	VisitSetDomainText(*SetDomainText) R
	VisitShowText(*ShowText) R
	VisitResetDropped(*ResetDropped) R
}

// VisitStatement calls the method of the value's variant; value must not be nil.
func VisitStatement[R any](value Statement, visitor StatementVisitor[R]) R {
	switch v := value.(type) {
	case *CreateModel:
		return visitor.VisitCreateModel(v)
	case *AlterModel:
		return visitor.VisitAlterModel(v)
	case *DropModel:
		return visitor.VisitDropModel(v)
	case *RebindResource:
		return visitor.VisitRebindResource(v)
	case *CreateDomain:
		return visitor.VisitCreateDomain(v)
	case *AlterDomain:
		return visitor.VisitAlterDomain(v)
	case *CreateUser:
		return visitor.VisitCreateUser(v)
	case *StartDomain:
		return visitor.VisitStartDomain(v)
	case *StopDomain:
		return visitor.VisitStopDomain(v)
	case *CreateResource:
		return visitor.VisitCreateResource(v)
	case *UploadResource:
		return visitor.VisitUploadResource(v)
	case *ResetState:
		return visitor.VisitResetState(v)
	case *ShowCreate:
		return visitor.VisitShowCreate(v)
	case *ShowState:
		return visitor.VisitShowState(v)
	case *ShowClusterStatus:
		return visitor.VisitShowClusterStatus(v)
	case *ShowPlacements:
		return visitor.VisitShowPlacements(v)
	case *ShowUDFs:
		return visitor.VisitShowUDFs(v)
	case *ShowTransactions:
		return visitor.VisitShowTransactions(v)
	case *DescribeDomain:
		return visitor.VisitDescribeDomain(v)
	case *DescribeModel:
		return visitor.VisitDescribeModel(v)
	case *DescribeResource:
		return visitor.VisitDescribeResource(v)
	case *DescribeTransaction:
		return visitor.VisitDescribeTransaction(v)
	case *DescribeRelocation:
		return visitor.VisitDescribeRelocation(v)
	case *Lookup:
		return visitor.VisitLookup(v)
	case *CordonNode:
		return visitor.VisitCordonNode(v)
	case *UncordonNode:
		return visitor.VisitUncordonNode(v)
	case *DrainNode:
		return visitor.VisitDrainNode(v)
	case *DropNode:
		return visitor.VisitDropNode(v)
	case *Relocate:
		return visitor.VisitRelocate(v)
	case *Begin:
		return visitor.VisitBegin(v)
	case *Commit:
		return visitor.VisitCommit(v)
	case *Revert:
		return visitor.VisitRevert(v)
	case *AttachTransaction:
		return visitor.VisitAttachTransaction(v)
	case *CreateSubscription:
		return visitor.VisitCreateSubscription(v)
	case *DeleteSubscription:
		return visitor.VisitDeleteSubscription(v)
	case *UseDomain:
		return visitor.VisitUseDomain(v)
	case *ListDomains:
		return visitor.VisitListDomains(v)
	case *Backup:
		return visitor.VisitBackup(v)
	case *Restore:
		return visitor.VisitRestore(v)
	case *DescribeBackup:
		return visitor.VisitDescribeBackup(v)
	case *AlterUser:
		return visitor.VisitAlterUser(v)
	case *DropUser:
		return visitor.VisitDropUser(v)
	case *GrantRight:
		return visitor.VisitGrantRight(v)
	case *RevokeRight:
		return visitor.VisitRevokeRight(v)
	case *CreateToken:
		return visitor.VisitCreateToken(v)
	case *DropToken:
		return visitor.VisitDropToken(v)
	case *ShowUsers:
		return visitor.VisitShowUsers(v)
	case *ShowGrants:
		return visitor.VisitShowGrants(v)
	case *ShowTokens:
		return visitor.VisitShowTokens(v)
	case *ShowModels:
		return visitor.VisitShowModels(v)
	case *ShowCreateDomain:
		return visitor.VisitShowCreateDomain(v)
	case *DropDomain:
		return visitor.VisitDropDomain(v)
	case *DropResource:
		return visitor.VisitDropResource(v)
	case *Rebalance:
		return visitor.VisitRebalance(v)
	case *DescribeRebalance:
		return visitor.VisitDescribeRebalance(v)
	case *ShowGraph:
		return visitor.VisitShowGraph(v)
	case *ShowTraffic:
		return visitor.VisitShowTraffic(v)
	case *ShowErrors:
		return visitor.VisitShowErrors(v)
	case *RewindIngestor:
		return visitor.VisitRewindIngestor(v)
	case *SetDomainText:
		return visitor.VisitSetDomainText(v)
	case *ShowText:
		return visitor.VisitShowText(v)
	case *ResetDropped:
		return visitor.VisitResetDropped(v)
	}
	panic("statement: nil Statement")
}

// ModelStatement: Model mutation; consecutive ones form one atomic batch.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type ModelStatement interface {
	isModelStatement()
	Statement
}

func (*CreateModel) isModelStatement()    {}
func (*AlterModel) isModelStatement()     {}
func (*DropModel) isModelStatement()      {}
func (*RebindResource) isModelStatement() {}

// ModelStatementVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type ModelStatementVisitor[R any] interface {
	VisitCreateModel(*CreateModel) R
	VisitAlterModel(*AlterModel) R
	VisitDropModel(*DropModel) R
	VisitRebindResource(*RebindResource) R
}

// VisitModelStatement calls the method of the value's variant; value must not be nil.
func VisitModelStatement[R any](value ModelStatement, visitor ModelStatementVisitor[R]) R {
	switch v := value.(type) {
	case *CreateModel:
		return visitor.VisitCreateModel(v)
	case *AlterModel:
		return visitor.VisitAlterModel(v)
	case *DropModel:
		return visitor.VisitDropModel(v)
	case *RebindResource:
		return visitor.VisitRebindResource(v)
	}
	panic("statement: nil ModelStatement")
}

// EffectStatement: Other replicated effect of the selected domain.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type EffectStatement interface {
	isEffectStatement()
	Statement
}

func (*AlterDomain) isEffectStatement()    {}
func (*StartDomain) isEffectStatement()    {}
func (*StopDomain) isEffectStatement()     {}
func (*CreateResource) isEffectStatement() {}
func (*ResetState) isEffectStatement()     {}
func (*DropResource) isEffectStatement()   {}
func (*RewindIngestor) isEffectStatement() {}

// EffectStatementVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type EffectStatementVisitor[R any] interface {
	VisitAlterDomain(*AlterDomain) R
	VisitStartDomain(*StartDomain) R
	VisitStopDomain(*StopDomain) R
	VisitCreateResource(*CreateResource) R
	VisitResetState(*ResetState) R
	VisitDropResource(*DropResource) R
	VisitRewindIngestor(*RewindIngestor) R
}

// VisitEffectStatement calls the method of the value's variant; value must not be nil.
func VisitEffectStatement[R any](value EffectStatement, visitor EffectStatementVisitor[R]) R {
	switch v := value.(type) {
	case *AlterDomain:
		return visitor.VisitAlterDomain(v)
	case *StartDomain:
		return visitor.VisitStartDomain(v)
	case *StopDomain:
		return visitor.VisitStopDomain(v)
	case *CreateResource:
		return visitor.VisitCreateResource(v)
	case *ResetState:
		return visitor.VisitResetState(v)
	case *DropResource:
		return visitor.VisitDropResource(v)
	case *RewindIngestor:
		return visitor.VisitRewindIngestor(v)
	}
	panic("statement: nil EffectStatement")
}

// AdminStatement: Immediate command outside any domain's content.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type AdminStatement interface {
	isAdminStatement()
	Statement
}

func (*CreateDomain) isAdminStatement()  {}
func (*CreateUser) isAdminStatement()    {}
func (*CordonNode) isAdminStatement()    {}
func (*UncordonNode) isAdminStatement()  {}
func (*DrainNode) isAdminStatement()     {}
func (*DropNode) isAdminStatement()      {}
func (*Relocate) isAdminStatement()      {}
func (*AlterUser) isAdminStatement()     {}
func (*DropUser) isAdminStatement()      {}
func (*GrantRight) isAdminStatement()    {}
func (*RevokeRight) isAdminStatement()   {}
func (*CreateToken) isAdminStatement()   {}
func (*DropToken) isAdminStatement()     {}
func (*DropDomain) isAdminStatement()    {}
func (*Rebalance) isAdminStatement()     {}
func (*SetDomainText) isAdminStatement() {}
func (*ResetDropped) isAdminStatement()  {}

// AdminStatementVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type AdminStatementVisitor[R any] interface {
	VisitCreateDomain(*CreateDomain) R
	VisitCreateUser(*CreateUser) R
	VisitCordonNode(*CordonNode) R
	VisitUncordonNode(*UncordonNode) R
	VisitDrainNode(*DrainNode) R
	VisitDropNode(*DropNode) R
	VisitRelocate(*Relocate) R
	VisitAlterUser(*AlterUser) R
	VisitDropUser(*DropUser) R
	VisitGrantRight(*GrantRight) R
	VisitRevokeRight(*RevokeRight) R
	VisitCreateToken(*CreateToken) R
	VisitDropToken(*DropToken) R
	VisitDropDomain(*DropDomain) R
	VisitRebalance(*Rebalance) R
	VisitSetDomainText(*SetDomainText) R
	VisitResetDropped(*ResetDropped) R
}

// VisitAdminStatement calls the method of the value's variant; value must not be nil.
func VisitAdminStatement[R any](value AdminStatement, visitor AdminStatementVisitor[R]) R {
	switch v := value.(type) {
	case *CreateDomain:
		return visitor.VisitCreateDomain(v)
	case *CreateUser:
		return visitor.VisitCreateUser(v)
	case *CordonNode:
		return visitor.VisitCordonNode(v)
	case *UncordonNode:
		return visitor.VisitUncordonNode(v)
	case *DrainNode:
		return visitor.VisitDrainNode(v)
	case *DropNode:
		return visitor.VisitDropNode(v)
	case *Relocate:
		return visitor.VisitRelocate(v)
	case *AlterUser:
		return visitor.VisitAlterUser(v)
	case *DropUser:
		return visitor.VisitDropUser(v)
	case *GrantRight:
		return visitor.VisitGrantRight(v)
	case *RevokeRight:
		return visitor.VisitRevokeRight(v)
	case *CreateToken:
		return visitor.VisitCreateToken(v)
	case *DropToken:
		return visitor.VisitDropToken(v)
	case *DropDomain:
		return visitor.VisitDropDomain(v)
	case *Rebalance:
		return visitor.VisitRebalance(v)
	case *SetDomainText:
		return visitor.VisitSetDomainText(v)
	case *ResetDropped:
		return visitor.VisitResetDropped(v)
	}
	panic("statement: nil AdminStatement")
}

// ReadStatement: Changes nothing and records no execution.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type ReadStatement interface {
	isReadStatement()
	Statement
}

func (*ShowCreate) isReadStatement()         {}
func (*ShowState) isReadStatement()          {}
func (*ShowClusterStatus) isReadStatement()  {}
func (*ShowPlacements) isReadStatement()     {}
func (*ShowUDFs) isReadStatement()           {}
func (*ShowTransactions) isReadStatement()   {}
func (*DescribeDomain) isReadStatement()     {}
func (*DescribeModel) isReadStatement()      {}
func (*DescribeResource) isReadStatement()   {}
func (*DescribeRelocation) isReadStatement() {}
func (*Lookup) isReadStatement()             {}
func (*ShowUsers) isReadStatement()          {}
func (*ShowGrants) isReadStatement()         {}
func (*ShowTokens) isReadStatement()         {}
func (*ShowModels) isReadStatement()         {}
func (*ShowCreateDomain) isReadStatement()   {}
func (*DescribeRebalance) isReadStatement()  {}
func (*ShowGraph) isReadStatement()          {}
func (*ShowTraffic) isReadStatement()        {}
func (*ShowErrors) isReadStatement()         {}
func (*ShowText) isReadStatement()           {}

// ReadStatementVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type ReadStatementVisitor[R any] interface {
	VisitShowCreate(*ShowCreate) R
	VisitShowState(*ShowState) R
	VisitShowClusterStatus(*ShowClusterStatus) R
	VisitShowPlacements(*ShowPlacements) R
	VisitShowUDFs(*ShowUDFs) R
	VisitShowTransactions(*ShowTransactions) R
	VisitDescribeDomain(*DescribeDomain) R
	VisitDescribeModel(*DescribeModel) R
	VisitDescribeResource(*DescribeResource) R
	VisitDescribeRelocation(*DescribeRelocation) R
	VisitLookup(*Lookup) R
	VisitShowUsers(*ShowUsers) R
	VisitShowGrants(*ShowGrants) R
	VisitShowTokens(*ShowTokens) R
	VisitShowModels(*ShowModels) R
	VisitShowCreateDomain(*ShowCreateDomain) R
	VisitDescribeRebalance(*DescribeRebalance) R
	VisitShowGraph(*ShowGraph) R
	VisitShowTraffic(*ShowTraffic) R
	VisitShowErrors(*ShowErrors) R
	VisitShowText(*ShowText) R
}

// VisitReadStatement calls the method of the value's variant; value must not be nil.
func VisitReadStatement[R any](value ReadStatement, visitor ReadStatementVisitor[R]) R {
	switch v := value.(type) {
	case *ShowCreate:
		return visitor.VisitShowCreate(v)
	case *ShowState:
		return visitor.VisitShowState(v)
	case *ShowClusterStatus:
		return visitor.VisitShowClusterStatus(v)
	case *ShowPlacements:
		return visitor.VisitShowPlacements(v)
	case *ShowUDFs:
		return visitor.VisitShowUDFs(v)
	case *ShowTransactions:
		return visitor.VisitShowTransactions(v)
	case *DescribeDomain:
		return visitor.VisitDescribeDomain(v)
	case *DescribeModel:
		return visitor.VisitDescribeModel(v)
	case *DescribeResource:
		return visitor.VisitDescribeResource(v)
	case *DescribeRelocation:
		return visitor.VisitDescribeRelocation(v)
	case *Lookup:
		return visitor.VisitLookup(v)
	case *ShowUsers:
		return visitor.VisitShowUsers(v)
	case *ShowGrants:
		return visitor.VisitShowGrants(v)
	case *ShowTokens:
		return visitor.VisitShowTokens(v)
	case *ShowModels:
		return visitor.VisitShowModels(v)
	case *ShowCreateDomain:
		return visitor.VisitShowCreateDomain(v)
	case *DescribeRebalance:
		return visitor.VisitDescribeRebalance(v)
	case *ShowGraph:
		return visitor.VisitShowGraph(v)
	case *ShowTraffic:
		return visitor.VisitShowTraffic(v)
	case *ShowErrors:
		return visitor.VisitShowErrors(v)
	case *ShowText:
		return visitor.VisitShowText(v)
	}
	panic("statement: nil ReadStatement")
}

// ReadTxStatement: A read that the session answers before queueing.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type ReadTxStatement interface {
	isReadTxStatement()
	Statement
}

func (*DescribeTransaction) isReadTxStatement() {}

// ReadTxStatementVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type ReadTxStatementVisitor[R any] interface {
	VisitDescribeTransaction(*DescribeTransaction) R
}

// VisitReadTxStatement calls the method of the value's variant; value must not be nil.
func VisitReadTxStatement[R any](value ReadTxStatement, visitor ReadTxStatementVisitor[R]) R {
	switch v := value.(type) {
	case *DescribeTransaction:
		return visitor.VisitDescribeTransaction(v)
	}
	panic("statement: nil ReadTxStatement")
}

// TxStatement: Controls the session's transaction.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type TxStatement interface {
	isTxStatement()
	Statement
}

func (*Begin) isTxStatement()             {}
func (*Commit) isTxStatement()            {}
func (*Revert) isTxStatement()            {}
func (*AttachTransaction) isTxStatement() {}

// TxStatementVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type TxStatementVisitor[R any] interface {
	VisitBegin(*Begin) R
	VisitCommit(*Commit) R
	VisitRevert(*Revert) R
	VisitAttachTransaction(*AttachTransaction) R
}

// VisitTxStatement calls the method of the value's variant; value must not be nil.
func VisitTxStatement[R any](value TxStatement, visitor TxStatementVisitor[R]) R {
	switch v := value.(type) {
	case *Begin:
		return visitor.VisitBegin(v)
	case *Commit:
		return visitor.VisitCommit(v)
	case *Revert:
		return visitor.VisitRevert(v)
	case *AttachTransaction:
		return visitor.VisitAttachTransaction(v)
	}
	panic("statement: nil TxStatement")
}

// SessionStatement: State of this session only.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type SessionStatement interface {
	isSessionStatement()
	Statement
}

func (*CreateSubscription) isSessionStatement() {}
func (*DeleteSubscription) isSessionStatement() {}

// SessionStatementVisitor has one method per variant, so that a new variant fails to compile
// until every visitor deals with it.
type SessionStatementVisitor[R any] interface {
	VisitCreateSubscription(*CreateSubscription) R
	VisitDeleteSubscription(*DeleteSubscription) R
}

// VisitSessionStatement calls the method of the value's variant; value must not be nil.
func VisitSessionStatement[R any](value SessionStatement, visitor SessionStatementVisitor[R]) R {
	switch v := value.(type) {
	case *CreateSubscription:
		return visitor.VisitCreateSubscription(v)
	case *DeleteSubscription:
		return visitor.VisitDeleteSubscription(v)
	}
	panic("statement: nil SessionStatement")
}

// ClientStatement: Executed by the client program.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type ClientStatement interface {
	isClientStatement()
	Statement
}

func (*UploadResource) isClientStatement() {}
func (*UseDomain) isClientStatement()      {}
func (*ListDomains) isClientStatement()    {}
func (*Backup) isClientStatement()         {}
func (*Restore) isClientStatement()        {}
func (*DescribeBackup) isClientStatement() {}

// ClientStatementVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type ClientStatementVisitor[R any] interface {
	VisitUploadResource(*UploadResource) R
	VisitUseDomain(*UseDomain) R
	VisitListDomains(*ListDomains) R
	VisitBackup(*Backup) R
	VisitRestore(*Restore) R
	VisitDescribeBackup(*DescribeBackup) R
}

// VisitClientStatement calls the method of the value's variant; value must not be nil.
func VisitClientStatement[R any](value ClientStatement, visitor ClientStatementVisitor[R]) R {
	switch v := value.(type) {
	case *UploadResource:
		return visitor.VisitUploadResource(v)
	case *UseDomain:
		return visitor.VisitUseDomain(v)
	case *ListDomains:
		return visitor.VisitListDomains(v)
	case *Backup:
		return visitor.VisitBackup(v)
	case *Restore:
		return visitor.VisitRestore(v)
	case *DescribeBackup:
		return visitor.VisitDescribeBackup(v)
	}
	panic("statement: nil ClientStatement")
}

// ClassVisitor has one method per class, so that a new class fails to compile until every visitor
// deals with it.
type ClassVisitor[R any] interface {
	VisitModel(ModelStatement) R
	VisitEffect(EffectStatement) R
	VisitAdmin(AdminStatement) R
	VisitRead(ReadStatement) R
	VisitReadTx(ReadTxStatement) R
	VisitTx(TxStatement) R
	VisitSession(SessionStatement) R
	VisitClient(ClientStatement) R
}

// VisitClass calls the method of the value's class; value must not be nil.
func VisitClass[R any](value Statement, visitor ClassVisitor[R]) R {
	switch v := value.(type) {
	case ModelStatement:
		return visitor.VisitModel(v)
	case EffectStatement:
		return visitor.VisitEffect(v)
	case AdminStatement:
		return visitor.VisitAdmin(v)
	case ReadStatement:
		return visitor.VisitRead(v)
	case ReadTxStatement:
		return visitor.VisitReadTx(v)
	case TxStatement:
		return visitor.VisitTx(v)
	case SessionStatement:
		return visitor.VisitSession(v)
	case ClientStatement:
		return visitor.VisitClient(v)
	}
	panic("statement: nil Statement")
}

// Legacy is what a statement leaves for later ones to depend on.
type Legacy uint8

// Values of Legacy.
const (
	// No later statement names anything that it made.
	LeavesNothing Legacy = 0
	// It declares its subject.
	LeavesDeclaration Legacy = 1
	// It changes or removes something that later statements name.
	LeavesChange Legacy = 2
	// It changes how the session takes later statements.
	LeavesSession Legacy = 3
)

// All returns an empty value of every statement.
func All() []Statement {
	return []Statement{
		&CreateModel{},
		&AlterModel{},
		&DropModel{},
		&RebindResource{},
		&CreateDomain{},
		&AlterDomain{},
		&CreateUser{},
		&StartDomain{},
		&StopDomain{},
		&CreateResource{},
		&UploadResource{},
		&ResetState{},
		&ShowCreate{},
		&ShowState{},
		&ShowClusterStatus{},
		&ShowPlacements{},
		&ShowUDFs{},
		&ShowTransactions{},
		&DescribeDomain{},
		&DescribeModel{},
		&DescribeResource{},
		&DescribeTransaction{},
		&DescribeRelocation{},
		&Lookup{},
		&CordonNode{},
		&UncordonNode{},
		&DrainNode{},
		&DropNode{},
		&Relocate{},
		&Begin{},
		&Commit{},
		&Revert{},
		&AttachTransaction{},
		&CreateSubscription{},
		&DeleteSubscription{},
		&UseDomain{},
		&ListDomains{},
		&Backup{},
		&Restore{},
		&DescribeBackup{},
		&AlterUser{},
		&DropUser{},
		&GrantRight{},
		&RevokeRight{},
		&CreateToken{},
		&DropToken{},
		&ShowUsers{},
		&ShowGrants{},
		&ShowTokens{},
		&ShowModels{},
		&ShowCreateDomain{},
		&DropDomain{},
		&DropResource{},
		&Rebalance{},
		&DescribeRebalance{},
		&ShowGraph{},
		&ShowTraffic{},
		&ShowErrors{},
		&RewindIngestor{},
		&SetDomainText{},
		&ShowText{},
		&ResetDropped{},
	}
}
