// Code generated from spec/ by go generate. DO NOT EDIT.

package record_test

import (
	"nervix/generated/canonical"
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/record"
	"nervix/generated/record/recordtest"
	"testing"
)

func TestRoundTrip(t *testing.T) {
	t.Run("Settings", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Settings]{
			Clone:  (*record.Settings).Clone,
			Decode: record.DecodeSettings,
			Draw:   recordtest.Settings(),
			Encode: (*record.Settings).Encode,
			Equal:  (*record.Settings).Equal,
		})
	})
	t.Run("Progress", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Progress]{
			Clone:  (*record.Progress).Clone,
			Decode: record.DecodeProgress,
			Draw:   recordtest.Progress(),
			Encode: (*record.Progress).Encode,
			Equal:  (*record.Progress).Equal,
		})
	})
	t.Run("User", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.User]{
			Clone:  (*record.User).Clone,
			Decode: record.DecodeUser,
			Draw:   recordtest.User(),
			Encode: (*record.User).Encode,
			Equal:  (*record.User).Equal,
		})
	})
	t.Run("Token", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Token(), canonical.SizeOf(1, 2), record.TokenToWire, record.TokenFromWire, (*record.Token).Equal, (*record.Token).Clone))
	})
	t.Run("Client", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Client(), canonical.SizeOf(0, 3), record.ClientToWire, record.ClientFromWire, (*record.Client).Equal, (*record.Client).Clone))
	})
	t.Run("Secret", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Secret(), canonical.SizeOf(2, 2), record.SecretToWire, record.SecretFromWire, (*record.Secret).Equal, (*record.Secret).Clone))
	})
	t.Run("Domain", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Domain]{
			Clone:  (*record.Domain).Clone,
			Decode: record.DecodeDomain,
			Draw:   recordtest.Domain(),
			Encode: (*record.Domain).Encode,
			Equal:  (*record.Domain).Equal,
		})
	})
	t.Run("GroupReader", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.GroupReader(), canonical.SizeOf(0, 3), record.GroupReaderToWire, record.GroupReaderFromWire, (*record.GroupReader).Equal, (*record.GroupReader).Clone))
	})
	t.Run("Rewind", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Rewind(), canonical.SizeOf(0, 5), record.RewindToWire, record.RewindFromWire, (*record.Rewind).Equal, (*record.Rewind).Clone))
	})
	t.Run("RewindOffset", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.RewindOffset(), canonical.SizeOf(2, 0), record.RewindOffsetToWire, record.RewindOffsetFromWire, (*record.RewindOffset).Equal, (*record.RewindOffset).Clone))
	})
	t.Run("FinishRewind", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.FinishRewind(), canonical.SizeOf(2, 6), record.FinishRewindToWire, record.FinishRewindFromWire, (*record.FinishRewind).Equal, (*record.FinishRewind).Clone))
	})
	t.Run("Resource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Resource]{
			Clone:  (*record.Resource).Clone,
			Decode: record.DecodeResource,
			Draw:   recordtest.Resource(),
			Encode: (*record.Resource).Encode,
			Equal:  (*record.Resource).Equal,
		})
	})
	t.Run("ResourceVersion", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.ResourceVersion(), canonical.SizeOf(3, 3), record.ResourceVersionToWire, record.ResourceVersionFromWire, (*record.ResourceVersion).Equal, (*record.ResourceVersion).Clone))
	})
	t.Run("Fault", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Fault(), canonical.SizeOf(2, 7), record.FaultToWire, record.FaultFromWire, (*record.Fault).Equal, (*record.Fault).Clone))
	})
	t.Run("FaultField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.FaultField(), canonical.SizeOf(0, 2), record.FaultFieldToWire, record.FaultFieldFromWire, (*record.FaultField).Equal, (*record.FaultField).Clone))
	})
	t.Run("Preview", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Preview]{
			Clone:  (*record.Preview).Clone,
			Decode: record.DecodePreview,
			Draw:   recordtest.Preview(),
			Encode: (*record.Preview).Encode,
			Equal:  (*record.Preview).Equal,
		})
	})
	t.Run("Outcome", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Outcome]{
			Clone:  (*record.Outcome).Clone,
			Decode: record.DecodeOutcome,
			Draw:   recordtest.Outcome(),
			Encode: (*record.Outcome).Encode,
			Equal:  (*record.Outcome).Equal,
		})
	})
	t.Run("Execution", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Execution]{
			Clone:  (*record.Execution).Clone,
			Decode: record.DecodeExecution,
			Draw:   recordtest.Execution(),
			Encode: (*record.Execution).Encode,
			Equal:  (*record.Execution).Equal,
		})
	})
	t.Run("Transaction", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Transaction]{
			Clone:  (*record.Transaction).Clone,
			Decode: record.DecodeTransaction,
			Draw:   recordtest.Transaction(),
			Encode: (*record.Transaction).Encode,
			Equal:  (*record.Transaction).Equal,
		})
	})
	t.Run("Operation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Operation]{
			Clone:  (*record.Operation).Clone,
			Decode: record.DecodeOperation,
			Draw:   recordtest.Operation(),
			Encode: (*record.Operation).Encode,
			Equal:  (*record.Operation).Equal,
		})
	})
	t.Run("Step", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Step]{
			Clone:  (*record.Step).Clone,
			Decode: record.DecodeStep,
			Draw:   recordtest.Step(),
			Encode: (*record.Step).Encode,
			Equal:  (*record.Step).Equal,
		})
	})
	t.Run("Engagement", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Engagement]{
			Clone:  (*record.Engagement).Clone,
			Decode: record.DecodeEngagement,
			Draw:   recordtest.Engagement(),
			Encode: (*record.Engagement).Encode,
			Equal:  (*record.Engagement).Equal,
		})
	})
	t.Run("Topology", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Topology]{
			Clone:  (*record.Topology).Clone,
			Decode: record.DecodeTopology,
			Draw:   recordtest.Topology(),
			Encode: (*record.Topology).Encode,
			Equal:  (*record.Topology).Equal,
		})
	})
	t.Run("TopologyHeader", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.TopologyHeader]{
			Clone:  (*record.TopologyHeader).Clone,
			Decode: record.DecodeTopologyHeader,
			Draw:   recordtest.TopologyHeader(),
			Encode: (*record.TopologyHeader).Encode,
			Equal:  (*record.TopologyHeader).Equal,
		})
	})
	t.Run("TopologyNode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.TopologyNode]{
			Clone:  (*record.TopologyNode).Clone,
			Decode: record.DecodeTopologyNode,
			Draw:   recordtest.TopologyNode(),
			Encode: (*record.TopologyNode).Encode,
			Equal:  (*record.TopologyNode).Equal,
		})
	})
	t.Run("TopologyEdge", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.TopologyEdge]{
			Clone:  (*record.TopologyEdge).Clone,
			Decode: record.DecodeTopologyEdge,
			Draw:   recordtest.TopologyEdge(),
			Encode: (*record.TopologyEdge).Encode,
			Equal:  (*record.TopologyEdge).Equal,
		})
	})
	t.Run("Impact", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Impact(), canonical.SizeOf(1, 15), record.ImpactToWire, record.ImpactFromWire, (*record.Impact).Equal, (*record.Impact).Clone))
	})
	t.Run("Gate", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Gate(), canonical.SizeOf(0, 3), record.GateToWire, record.GateFromWire, (*record.Gate).Equal, (*record.Gate).Clone))
	})
	t.Run("ChangedAspect", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.ChangedAspect(), canonical.SizeOf(1, 3), record.ChangedAspectToWire, record.ChangedAspectFromWire, (*record.ChangedAspect).Equal, (*record.ChangedAspect).Clone))
	})
	t.Run("ModelChange", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.ModelChange(), canonical.SizeOf(2, 4), record.ModelChangeToWire, record.ModelChangeFromWire, (*record.ModelChange).Equal, (*record.ModelChange).Clone))
	})
	t.Run("Replacement", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Replacement(), canonical.SizeOf(0, 2), record.ReplacementToWire, record.ReplacementFromWire, (*record.Replacement).Equal, (*record.Replacement).Clone))
	})
	t.Run("LifecycleChange", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.LifecycleChange(), canonical.SizeOf(2, 3), record.LifecycleChangeToWire, record.LifecycleChangeFromWire, (*record.LifecycleChange).Equal, (*record.LifecycleChange).Clone))
	})
	t.Run("DomainAlteration", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.DomainAlteration(), canonical.SizeOf(2, 2), record.DomainAlterationToWire, record.DomainAlterationFromWire, (*record.DomainAlteration).Equal, (*record.DomainAlteration).Clone))
	})
	t.Run("ResourceCreation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.ResourceCreation(), canonical.SizeOf(1, 2), record.ResourceCreationToWire, record.ResourceCreationFromWire, (*record.ResourceCreation).Equal, (*record.ResourceCreation).Clone))
	})
	t.Run("ResourceImport", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.ResourceImport(), canonical.SizeOf(1, 3), record.ResourceImportToWire, record.ResourceImportFromWire, (*record.ResourceImport).Equal, (*record.ResourceImport).Clone))
	})
	t.Run("DomainCreation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.DomainCreation(), canonical.SizeOf(1, 2), record.DomainCreationToWire, record.DomainCreationFromWire, (*record.DomainCreation).Equal, (*record.DomainCreation).Clone))
	})
	t.Run("UserCreation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.UserCreation(), canonical.SizeOf(0, 2), record.UserCreationToWire, record.UserCreationFromWire, (*record.UserCreation).Equal, (*record.UserCreation).Clone))
	})
	t.Run("TransactionOpening", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.TransactionOpening(), canonical.SizeOf(0, 3), record.TransactionOpeningToWire, record.TransactionOpeningFromWire, (*record.TransactionOpening).Equal, (*record.TransactionOpening).Clone))
	})
	t.Run("TransactionReversal", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.TransactionReversal(), canonical.SizeOf(1, 2), record.TransactionReversalToWire, record.TransactionReversalFromWire, (*record.TransactionReversal).Equal, (*record.TransactionReversal).Clone))
	})
	t.Run("Configure", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Configure(), canonical.SizeOf(0, 1), record.ConfigureToWire, record.ConfigureFromWire, (*record.Configure).Equal, (*record.Configure).Clone))
	})
	t.Run("Enrol", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Enrol(), canonical.SizeOf(0, 1), record.EnrolToWire, record.EnrolFromWire, (*record.Enrol).Equal, (*record.Enrol).Clone))
	})
	t.Run("Admit", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Admit(), canonical.SizeOf(0, 1), record.AdmitToWire, record.AdmitFromWire, (*record.Admit).Equal, (*record.Admit).Clone))
	})
	t.Run("Record", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Record(), canonical.SizeOf(1, 3), record.RecordToWire, record.RecordFromWire, (*record.Record).Equal, (*record.Record).Clone))
	})
	t.Run("Finish", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Finish(), canonical.SizeOf(1, 2), record.FinishToWire, record.FinishFromWire, (*record.Finish).Equal, (*record.Finish).Clone))
	})
	t.Run("Append", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Append(), canonical.SizeOf(1, 5), record.AppendToWire, record.AppendFromWire, (*record.Append).Equal, (*record.Append).Clone))
	})
	t.Run("Touch", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Touch(), canonical.SizeOf(0, 2), record.TouchToWire, record.TouchFromWire, (*record.Touch).Equal, (*record.Touch).Clone))
	})
	t.Run("Discard", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Discard(), canonical.SizeOf(0, 1), record.DiscardToWire, record.DiscardFromWire, (*record.Discard).Equal, (*record.Discard).Clone))
	})
	t.Run("AdmitCommit", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.AdmitCommit(), canonical.SizeOf(2, 6), record.AdmitCommitToWire, record.AdmitCommitFromWire, (*record.AdmitCommit).Equal, (*record.AdmitCommit).Clone))
	})
	t.Run("RecordEngagement", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.RecordEngagement(), canonical.SizeOf(0, 2), record.RecordEngagementToWire, record.RecordEngagementFromWire, (*record.RecordEngagement).Equal, (*record.RecordEngagement).Clone))
	})
	t.Run("RecordStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.RecordStep(), canonical.SizeOf(1, 1), record.RecordStepToWire, record.RecordStepFromWire, (*record.RecordStep).Equal, (*record.RecordStep).Clone))
	})
	t.Run("FinishStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.FinishStep(), canonical.SizeOf(2, 3), record.FinishStepToWire, record.FinishStepFromWire, (*record.FinishStep).Equal, (*record.FinishStep).Clone))
	})
	t.Run("Sweep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Sweep(), canonical.SizeOf(1, 0), record.SweepToWire, record.SweepFromWire, (*record.Sweep).Equal, (*record.Sweep).Clone))
	})
	t.Run("Envelope", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Envelope]{
			Clone:  (*record.Envelope).Clone,
			Decode: record.DecodeEnvelope,
			Draw:   recordtest.Envelope(),
			Encode: (*record.Envelope).Encode,
			Equal:  (*record.Envelope).Equal,
		})
	})
	t.Run("Freeze", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Freeze(), canonical.SizeOf(0, 3), record.FreezeToWire, record.FreezeFromWire, (*record.Freeze).Equal, (*record.Freeze).Clone))
	})
	t.Run("StoreReport", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.StoreReport(), canonical.SizeOf(0, 4), record.StoreReportToWire, record.StoreReportFromWire, (*record.StoreReport).Equal, (*record.StoreReport).Clone))
	})
	t.Run("UserChange", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.UserChange(), canonical.SizeOf(1, 2), record.UserChangeToWire, record.UserChangeFromWire, (*record.UserChange).Equal, (*record.UserChange).Clone))
	})
	t.Run("Takeover", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Takeover(), canonical.SizeOf(0, 1), record.TakeoverToWire, record.TakeoverFromWire, (*record.Takeover).Equal, (*record.Takeover).Clone))
	})
	t.Run("DomainRemoval", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.DomainRemoval(), canonical.SizeOf(1, 1), record.DomainRemovalToWire, record.DomainRemovalFromWire, (*record.DomainRemoval).Equal, (*record.DomainRemoval).Clone))
	})
	t.Run("ResourceRemoval", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.ResourceRemoval(), canonical.SizeOf(1, 2), record.ResourceRemovalToWire, record.ResourceRemovalFromWire, (*record.ResourceRemoval).Equal, (*record.ResourceRemoval).Clone))
	})
	t.Run("Reassignment", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Reassignment(), canonical.SizeOf(1, 3), record.ReassignmentToWire, record.ReassignmentFromWire, (*record.Reassignment).Equal, (*record.Reassignment).Clone))
	})
	t.Run("Premises", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Premises(), canonical.SizeOf(1, 2), record.PremisesToWire, record.PremisesFromWire, (*record.Premises).Equal, (*record.Premises).Clone))
	})
	t.Run("RaiseRelease", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.RaiseRelease(), canonical.SizeOf(1, 1), record.RaiseReleaseToWire, record.RaiseReleaseFromWire, (*record.RaiseRelease).Equal, (*record.RaiseRelease).Clone))
	})
	t.Run("Copies", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.Copies]{
			Clone:  (*record.Copies).Clone,
			Decode: record.DecodeCopies,
			Draw:   recordtest.Copies(),
			Encode: (*record.Copies).Encode,
			Equal:  (*record.Copies).Equal,
		})
	})
	t.Run("BeginReign", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.BeginReign(), canonical.SizeOf(1, 3), record.BeginReignToWire, record.BeginReignFromWire, (*record.BeginReign).Equal, (*record.BeginReign).Clone))
	})
	t.Run("SetHolders", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.SetHolders(), canonical.SizeOf(2, 4), record.SetHoldersToWire, record.SetHoldersFromWire, (*record.SetHolders).Equal, (*record.SetHolders).Clone))
	})
	t.Run("Cordoning", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Cordoning(), canonical.SizeOf(1, 1), record.CordoningToWire, record.CordoningFromWire, (*record.Cordoning).Equal, (*record.Cordoning).Clone))
	})
	t.Run("Relocation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Relocation(), canonical.SizeOf(1, 2), record.RelocationToWire, record.RelocationFromWire, (*record.Relocation).Equal, (*record.Relocation).Clone))
	})
	t.Run("Restoration", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Restoration(), canonical.SizeOf(4, 2), record.RestorationToWire, record.RestorationFromWire, (*record.Restoration).Equal, (*record.Restoration).Clone))
	})
	t.Run("AwaitedGrant", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.AwaitedGrant(), canonical.SizeOf(1, 2), record.AwaitedGrantToWire, record.AwaitedGrantFromWire, (*record.AwaitedGrant).Equal, (*record.AwaitedGrant).Clone))
	})
	t.Run("AdvanceRestore", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.AdvanceRestore(), canonical.SizeOf(1, 2), record.AdvanceRestoreToWire, record.AdvanceRestoreFromWire, (*record.AdvanceRestore).Equal, (*record.AdvanceRestore).Clone))
	})
	t.Run("UserImport", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.UserImport(), canonical.SizeOf(2, 1), record.UserImportToWire, record.UserImportFromWire, (*record.UserImport).Equal, (*record.UserImport).Clone))
	})
	t.Run("DomainImport", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.DomainImport(), canonical.SizeOf(0, 1), record.DomainImportToWire, record.DomainImportFromWire, (*record.DomainImport).Equal, (*record.DomainImport).Clone))
	})
	t.Run("VersionImport", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.VersionImport(), canonical.SizeOf(0, 2), record.VersionImportToWire, record.VersionImportFromWire, (*record.VersionImport).Equal, (*record.VersionImport).Clone))
	})
	t.Run("ModelImport", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.ModelImport(), canonical.SizeOf(0, 1), record.ModelImportToWire, record.ModelImportFromWire, (*record.ModelImport).Equal, (*record.ModelImport).Clone))
	})
	t.Run("StateImport", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.StateImport(), canonical.SizeOf(0, 1), record.StateImportToWire, record.StateImportFromWire, (*record.StateImport).Equal, (*record.StateImport).Clone))
	})
	t.Run("DomainCompletion", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.DomainCompletion(), canonical.SizeOf(2, 5), record.DomainCompletionToWire, record.DomainCompletionFromWire, (*record.DomainCompletion).Equal, (*record.DomainCompletion).Clone))
	})
	t.Run("HolderRemoval", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.HolderRemoval(), canonical.SizeOf(0, 1), record.HolderRemovalToWire, record.HolderRemovalFromWire, (*record.HolderRemoval).Equal, (*record.HolderRemoval).Clone))
	})
	t.Run("TextChange", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.TextChange(), canonical.SizeOf(1, 2), record.TextChangeToWire, record.TextChangeFromWire, (*record.TextChange).Equal, (*record.TextChange).Clone))
	})
	t.Run("DomainClock", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.DomainClock(), canonical.SizeOf(5, 0), record.DomainClockToWire, record.DomainClockFromWire, (*record.DomainClock).Equal, (*record.DomainClock).Clone))
	})
	t.Run("SourceOrigin", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.SourceOrigin(), canonical.SizeOf(3, 0), record.SourceOriginToWire, record.SourceOriginFromWire, (*record.SourceOrigin).Equal, (*record.SourceOrigin).Clone))
	})
	t.Run("Reset", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.Reset(), canonical.SizeOf(2, 1), record.ResetToWire, record.ResetFromWire, (*record.Reset).Equal, (*record.Reset).Clone))
	})
	t.Run("SourceRewind", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.SourceRewind(), canonical.SizeOf(4, 0), record.SourceRewindToWire, record.SourceRewindFromWire, (*record.SourceRewind).Equal, (*record.SourceRewind).Clone))
	})
	t.Run("ScheduledNode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(recordtest.ScheduledNode(), canonical.SizeOf(3, 7), record.ScheduledNodeToWire, record.ScheduledNodeFromWire, (*record.ScheduledNode).Equal, (*record.ScheduledNode).Clone))
	})
	t.Run("DomainSchedule", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*record.DomainSchedule]{
			Clone:  (*record.DomainSchedule).Clone,
			Decode: record.DecodeDomainSchedule,
			Draw:   recordtest.DomainSchedule(),
			Encode: (*record.DomainSchedule).Encode,
			Equal:  (*record.DomainSchedule).Equal,
		})
	})
	t.Run("RestoreChange", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(recordtest.RestoreChange(), record.RestoreChangeToWire, record.RestoreChangeFromWire, record.EqualRestoreChange, record.CloneRestoreChange))
	})
	t.Run("Effect", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(recordtest.Effect(), record.EffectToWire, record.EffectFromWire, record.EqualEffect, record.CloneEffect))
	})
	t.Run("Command", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(recordtest.Command(), record.CommandToWire, record.CommandFromWire, record.EqualCommand, record.CloneCommand))
	})
}
func FuzzDecodeProgress(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*record.Progress]{
		Clone:  (*record.Progress).Clone,
		Decode: record.DecodeProgress,
		Draw:   recordtest.Progress(),
		Encode: (*record.Progress).Encode,
		Equal:  (*record.Progress).Equal,
	})
}
func FuzzDecodeTransaction(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*record.Transaction]{
		Clone:  (*record.Transaction).Clone,
		Decode: record.DecodeTransaction,
		Draw:   recordtest.Transaction(),
		Encode: (*record.Transaction).Encode,
		Equal:  (*record.Transaction).Equal,
	})
}
func FuzzDecodeTopologyHeader(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*record.TopologyHeader]{
		Clone:  (*record.TopologyHeader).Clone,
		Decode: record.DecodeTopologyHeader,
		Draw:   recordtest.TopologyHeader(),
		Encode: (*record.TopologyHeader).Encode,
		Equal:  (*record.TopologyHeader).Equal,
	})
}
func FuzzDecodeEnvelope(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*record.Envelope]{
		Clone:  (*record.Envelope).Clone,
		Decode: record.DecodeEnvelope,
		Draw:   recordtest.Envelope(),
		Encode: (*record.Envelope).Encode,
		Equal:  (*record.Envelope).Equal,
	})
}
func FuzzDecodeDomainSchedule(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*record.DomainSchedule]{
		Clone:  (*record.DomainSchedule).Clone,
		Decode: record.DecodeDomainSchedule,
		Draw:   recordtest.DomainSchedule(),
		Encode: (*record.DomainSchedule).Encode,
		Equal:  (*record.DomainSchedule).Equal,
	})
}
