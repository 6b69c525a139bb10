// Code generated from spec/ by go generate. DO NOT EDIT.

package record

// RestoreChange: What a RESTORE changes in one entry.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type RestoreChange interface {
	isRestoreChange()
}

func (*UserImport) isRestoreChange()       {}
func (*DomainImport) isRestoreChange()     {}
func (*VersionImport) isRestoreChange()    {}
func (*ModelImport) isRestoreChange()      {}
func (*StateImport) isRestoreChange()      {}
func (*DomainCompletion) isRestoreChange() {}

// RestoreChangeVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type RestoreChangeVisitor[R any] interface {
	VisitUserImport(*UserImport) R
	VisitDomainImport(*DomainImport) R
	VisitVersionImport(*VersionImport) R
	VisitModelImport(*ModelImport) R
	VisitStateImport(*StateImport) R
	VisitDomainCompletion(*DomainCompletion) R
}

// VisitRestoreChange calls the method of the value's variant; value must not be nil.
func VisitRestoreChange[R any](value RestoreChange, visitor RestoreChangeVisitor[R]) R {
	switch v := value.(type) {
	case *UserImport:
		return visitor.VisitUserImport(v)
	case *DomainImport:
		return visitor.VisitDomainImport(v)
	case *VersionImport:
		return visitor.VisitVersionImport(v)
	case *ModelImport:
		return visitor.VisitModelImport(v)
	case *StateImport:
		return visitor.VisitStateImport(v)
	case *DomainCompletion:
		return visitor.VisitDomainCompletion(v)
	}
	panic("record: nil RestoreChange")
}

// Effect: A change of authoritative state.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type Effect interface {
	isEffect()
}

func (*ModelChange) isEffect()         {}
func (*LifecycleChange) isEffect()     {}
func (*DomainAlteration) isEffect()    {}
func (*ResourceCreation) isEffect()    {}
func (*ResourceImport) isEffect()      {}
func (*DomainCreation) isEffect()      {}
func (*UserCreation) isEffect()        {}
func (*TransactionOpening) isEffect()  {}
func (*TransactionReversal) isEffect() {}
func (*UserChange) isEffect()          {}
func (*DomainRemoval) isEffect()       {}
func (*ResourceRemoval) isEffect()     {}
func (*Cordoning) isEffect()           {}
func (*Relocation) isEffect()          {}
func (*HolderRemoval) isEffect()       {}
func (*TextChange) isEffect()          {}

// EffectVisitor has one method per variant, so that a new variant fails to compile until every
// visitor deals with it.
type EffectVisitor[R any] interface {
	VisitModelChange(*ModelChange) R
	VisitLifecycleChange(*LifecycleChange) R
	VisitDomainAlteration(*DomainAlteration) R
	VisitResourceCreation(*ResourceCreation) R
	VisitResourceImport(*ResourceImport) R
	VisitDomainCreation(*DomainCreation) R
	VisitUserCreation(*UserCreation) R
	VisitTransactionOpening(*TransactionOpening) R
	VisitTransactionReversal(*TransactionReversal) R
	VisitUserChange(*UserChange) R
	VisitDomainRemoval(*DomainRemoval) R
	VisitResourceRemoval(*ResourceRemoval) R
	VisitCordoning(*Cordoning) R
	VisitRelocation(*Relocation) R
	VisitHolderRemoval(*HolderRemoval) R
	VisitTextChange(*TextChange) R
}

// VisitEffect calls the method of the value's variant; value must not be nil.
func VisitEffect[R any](value Effect, visitor EffectVisitor[R]) R {
	switch v := value.(type) {
	case *ModelChange:
		return visitor.VisitModelChange(v)
	case *LifecycleChange:
		return visitor.VisitLifecycleChange(v)
	case *DomainAlteration:
		return visitor.VisitDomainAlteration(v)
	case *ResourceCreation:
		return visitor.VisitResourceCreation(v)
	case *ResourceImport:
		return visitor.VisitResourceImport(v)
	case *DomainCreation:
		return visitor.VisitDomainCreation(v)
	case *UserCreation:
		return visitor.VisitUserCreation(v)
	case *TransactionOpening:
		return visitor.VisitTransactionOpening(v)
	case *TransactionReversal:
		return visitor.VisitTransactionReversal(v)
	case *UserChange:
		return visitor.VisitUserChange(v)
	case *DomainRemoval:
		return visitor.VisitDomainRemoval(v)
	case *ResourceRemoval:
		return visitor.VisitResourceRemoval(v)
	case *Cordoning:
		return visitor.VisitCordoning(v)
	case *Relocation:
		return visitor.VisitRelocation(v)
	case *HolderRemoval:
		return visitor.VisitHolderRemoval(v)
	case *TextChange:
		return visitor.VisitTextChange(v)
	}
	panic("record: nil Effect")
}

// Command: What the state machine applies.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type Command interface {
	isCommand()
}

func (*Configure) isCommand()        {}
func (*Enrol) isCommand()            {}
func (*Admit) isCommand()            {}
func (*Record) isCommand()           {}
func (*Finish) isCommand()           {}
func (*Append) isCommand()           {}
func (*Touch) isCommand()            {}
func (*Discard) isCommand()          {}
func (*AdmitCommit) isCommand()      {}
func (*RecordEngagement) isCommand() {}
func (*RecordStep) isCommand()       {}
func (*FinishStep) isCommand()       {}
func (*Sweep) isCommand()            {}
func (*Freeze) isCommand()           {}
func (*StoreReport) isCommand()      {}
func (*Takeover) isCommand()         {}
func (*Reassignment) isCommand()     {}
func (*RaiseRelease) isCommand()     {}
func (*BeginReign) isCommand()       {}
func (*SetHolders) isCommand()       {}
func (*AdvanceRestore) isCommand()   {}
func (*FinishRewind) isCommand()     {}

// CommandVisitor has one method per variant, so that a new variant fails to compile until every
// visitor deals with it.
type CommandVisitor[R any] interface {
	VisitConfigure(*Configure) R
	VisitEnrol(*Enrol) R
	VisitAdmit(*Admit) R
	VisitRecord(*Record) R
	VisitFinish(*Finish) R
	VisitAppend(*Append) R
	VisitTouch(*Touch) R
	VisitDiscard(*Discard) R
	VisitAdmitCommit(*AdmitCommit) R
	VisitRecordEngagement(*RecordEngagement) R
	VisitRecordStep(*RecordStep) R
	VisitFinishStep(*FinishStep) R
	VisitSweep(*Sweep) R
	VisitFreeze(*Freeze) R
	VisitStoreReport(*StoreReport) R
	VisitTakeover(*Takeover) R
	VisitReassignment(*Reassignment) R
	VisitRaiseRelease(*RaiseRelease) R
	VisitBeginReign(*BeginReign) R
	VisitSetHolders(*SetHolders) R
	VisitAdvanceRestore(*AdvanceRestore) R
	VisitFinishRewind(*FinishRewind) R
}

// VisitCommand calls the method of the value's variant; value must not be nil.
func VisitCommand[R any](value Command, visitor CommandVisitor[R]) R {
	switch v := value.(type) {
	case *Configure:
		return visitor.VisitConfigure(v)
	case *Enrol:
		return visitor.VisitEnrol(v)
	case *Admit:
		return visitor.VisitAdmit(v)
	case *Record:
		return visitor.VisitRecord(v)
	case *Finish:
		return visitor.VisitFinish(v)
	case *Append:
		return visitor.VisitAppend(v)
	case *Touch:
		return visitor.VisitTouch(v)
	case *Discard:
		return visitor.VisitDiscard(v)
	case *AdmitCommit:
		return visitor.VisitAdmitCommit(v)
	case *RecordEngagement:
		return visitor.VisitRecordEngagement(v)
	case *RecordStep:
		return visitor.VisitRecordStep(v)
	case *FinishStep:
		return visitor.VisitFinishStep(v)
	case *Sweep:
		return visitor.VisitSweep(v)
	case *Freeze:
		return visitor.VisitFreeze(v)
	case *StoreReport:
		return visitor.VisitStoreReport(v)
	case *Takeover:
		return visitor.VisitTakeover(v)
	case *Reassignment:
		return visitor.VisitReassignment(v)
	case *RaiseRelease:
		return visitor.VisitRaiseRelease(v)
	case *BeginReign:
		return visitor.VisitBeginReign(v)
	case *SetHolders:
		return visitor.VisitSetHolders(v)
	case *AdvanceRestore:
		return visitor.VisitAdvanceRestore(v)
	case *FinishRewind:
		return visitor.VisitFinishRewind(v)
	}
	panic("record: nil Command")
}
