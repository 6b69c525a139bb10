// Code generated from spec/ by go generate. DO NOT EDIT.

package statement_test

import (
	"nervix/generated/canonical"
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/statement"
	"nervix/generated/statement/statementtest"
	"testing"
)

func TestRoundTrip(t *testing.T) {
	t.Run("AddField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AddField(), canonical.SizeOf(0, 1), statement.AddFieldToWire, statement.AddFieldFromWire, (*statement.AddField).Equal, (*statement.AddField).Clone))
	})
	t.Run("AddWireField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AddWireField(), canonical.SizeOf(0, 1), statement.AddWireFieldToWire, statement.AddWireFieldFromWire, (*statement.AddWireField).Equal, (*statement.AddWireField).Clone))
	})
	t.Run("AddAVROField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AddAVROField(), canonical.SizeOf(0, 1), statement.AddAVROFieldToWire, statement.AddAVROFieldFromWire, (*statement.AddAVROField).Equal, (*statement.AddAVROField).Clone))
	})
	t.Run("DropField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DropField(), canonical.SizeOf(0, 1), statement.DropFieldToWire, statement.DropFieldFromWire, (*statement.DropField).Equal, (*statement.DropField).Clone))
	})
	t.Run("RenameField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.RenameField(), canonical.SizeOf(0, 2), statement.RenameFieldToWire, statement.RenameFieldFromWire, (*statement.RenameField).Equal, (*statement.RenameField).Clone))
	})
	t.Run("SetFieldType", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetFieldType(), canonical.SizeOf(0, 2), statement.SetFieldTypeToWire, statement.SetFieldTypeFromWire, (*statement.SetFieldType).Equal, (*statement.SetFieldType).Clone))
	})
	t.Run("SetWireFieldType", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetWireFieldType(), canonical.SizeOf(1, 1), statement.SetWireFieldTypeToWire, statement.SetWireFieldTypeFromWire, (*statement.SetWireFieldType).Equal, (*statement.SetWireFieldType).Clone))
	})
	t.Run("SetAVROFieldType", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetAVROFieldType(), canonical.SizeOf(1, 1), statement.SetAVROFieldTypeToWire, statement.SetAVROFieldTypeFromWire, (*statement.SetAVROFieldType).Equal, (*statement.SetAVROFieldType).Clone))
	})
	t.Run("SetFieldOptional", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetFieldOptional(), canonical.SizeOf(1, 1), statement.SetFieldOptionalToWire, statement.SetFieldOptionalFromWire, (*statement.SetFieldOptional).Equal, (*statement.SetFieldOptional).Clone))
	})
	t.Run("SetFieldSensitive", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetFieldSensitive(), canonical.SizeOf(1, 1), statement.SetFieldSensitiveToWire, statement.SetFieldSensitiveFromWire, (*statement.SetFieldSensitive).Equal, (*statement.SetFieldSensitive).Clone))
	})
	t.Run("SetFieldExternal", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetFieldExternal(), canonical.SizeOf(1, 2), statement.SetFieldExternalToWire, statement.SetFieldExternalFromWire, (*statement.SetFieldExternal).Equal, (*statement.SetFieldExternal).Clone))
	})
	t.Run("SetWireMode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetWireMode(), canonical.SizeOf(1, 0), statement.SetWireModeToWire, statement.SetWireModeFromWire, (*statement.SetWireMode).Equal, (*statement.SetWireMode).Clone))
	})
	t.Run("SetPartitions", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetPartitions(), canonical.SizeOf(1, 0), statement.SetPartitionsToWire, statement.SetPartitionsFromWire, (*statement.SetPartitions).Equal, (*statement.SetPartitions).Clone))
	})
	t.Run("SetCapacity", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetCapacity(), canonical.SizeOf(1, 0), statement.SetCapacityToWire, statement.SetCapacityFromWire, (*statement.SetCapacity).Equal, (*statement.SetCapacity).Clone))
	})
	t.Run("SetSchema", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetSchema(), canonical.SizeOf(0, 1), statement.SetSchemaToWire, statement.SetSchemaFromWire, (*statement.SetSchema).Equal, (*statement.SetSchema).Clone))
	})
	t.Run("SetBranching", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetBranching(), canonical.SizeOf(0, 1), statement.SetBranchingToWire, statement.SetBranchingFromWire, (*statement.SetBranching).Equal, (*statement.SetBranching).Clone))
	})
	t.Run("SetMaterialized", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetMaterialized(), canonical.SizeOf(1, 0), statement.SetMaterializedToWire, statement.SetMaterializedFromWire, (*statement.SetMaterialized).Equal, (*statement.SetMaterialized).Clone))
	})
	t.Run("SetSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetSource(), canonical.SizeOf(1, 1), statement.SetSourceToWire, statement.SetSourceFromWire, (*statement.SetSource).Equal, (*statement.SetSource).Clone))
	})
	t.Run("SetDecoding", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetDecoding(), canonical.SizeOf(0, 1), statement.SetDecodingToWire, statement.SetDecodingFromWire, (*statement.SetDecoding).Equal, (*statement.SetDecoding).Clone))
	})
	t.Run("SetTimestamp", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetTimestamp(), canonical.SizeOf(0, 1), statement.SetTimestampToWire, statement.SetTimestampFromWire, (*statement.SetTimestamp).Equal, (*statement.SetTimestamp).Clone))
	})
	t.Run("SetQuiesce", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetQuiesce(), canonical.SizeOf(0, 1), statement.SetQuiesceToWire, statement.SetQuiesceFromWire, (*statement.SetQuiesce).Equal, (*statement.SetQuiesce).Clone))
	})
	t.Run("SetGeneralError", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetGeneralError(), canonical.SizeOf(1, 1), statement.SetGeneralErrorToWire, statement.SetGeneralErrorFromWire, (*statement.SetGeneralError).Equal, (*statement.SetGeneralError).Clone))
	})
	t.Run("AddInput", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AddInput(), canonical.SizeOf(0, 1), statement.AddInputToWire, statement.AddInputFromWire, (*statement.AddInput).Equal, (*statement.AddInput).Clone))
	})
	t.Run("DropInput", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DropInput(), canonical.SizeOf(0, 1), statement.DropInputToWire, statement.DropInputFromWire, (*statement.DropInput).Equal, (*statement.DropInput).Clone))
	})
	t.Run("SetInputWhere", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetInputWhere(), canonical.SizeOf(0, 2), statement.SetInputWhereToWire, statement.SetInputWhereFromWire, (*statement.SetInputWhere).Equal, (*statement.SetInputWhere).Clone))
	})
	t.Run("SetCollect", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetCollect(), canonical.SizeOf(0, 1), statement.SetCollectToWire, statement.SetCollectFromWire, (*statement.SetCollect).Equal, (*statement.SetCollect).Clone))
	})
	t.Run("SetFilter", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetFilter(), canonical.SizeOf(0, 1), statement.SetFilterToWire, statement.SetFilterFromWire, (*statement.SetFilter).Equal, (*statement.SetFilter).Clone))
	})
	t.Run("SetAttachment", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetAttachment(), canonical.SizeOf(1, 0), statement.SetAttachmentToWire, statement.SetAttachmentFromWire, (*statement.SetAttachment).Equal, (*statement.SetAttachment).Clone))
	})
	t.Run("AddState", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AddState(), canonical.SizeOf(0, 1), statement.AddStateToWire, statement.AddStateFromWire, (*statement.AddState).Equal, (*statement.AddState).Clone))
	})
	t.Run("DropState", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DropState(), canonical.SizeOf(0, 1), statement.DropStateToWire, statement.DropStateFromWire, (*statement.DropState).Equal, (*statement.DropState).Clone))
	})
	t.Run("SetStatePolicy", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetStatePolicy(), canonical.SizeOf(0, 2), statement.SetStatePolicyToWire, statement.SetStatePolicyFromWire, (*statement.SetStatePolicy).Equal, (*statement.SetStatePolicy).Clone))
	})
	t.Run("AddRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AddRoute(), canonical.SizeOf(0, 1), statement.AddRouteToWire, statement.AddRouteFromWire, (*statement.AddRoute).Equal, (*statement.AddRoute).Clone))
	})
	t.Run("ReplaceRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ReplaceRoute(), canonical.SizeOf(0, 1), statement.ReplaceRouteToWire, statement.ReplaceRouteFromWire, (*statement.ReplaceRoute).Equal, (*statement.ReplaceRoute).Clone))
	})
	t.Run("AddEntryRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AddEntryRoute(), canonical.SizeOf(0, 1), statement.AddEntryRouteToWire, statement.AddEntryRouteFromWire, (*statement.AddEntryRoute).Equal, (*statement.AddEntryRoute).Clone))
	})
	t.Run("ReplaceEntryRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ReplaceEntryRoute(), canonical.SizeOf(0, 1), statement.ReplaceEntryRouteToWire, statement.ReplaceEntryRouteFromWire, (*statement.ReplaceEntryRoute).Equal, (*statement.ReplaceEntryRoute).Clone))
	})
	t.Run("AddSetRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AddSetRoute(), canonical.SizeOf(0, 1), statement.AddSetRouteToWire, statement.AddSetRouteFromWire, (*statement.AddSetRoute).Equal, (*statement.AddSetRoute).Clone))
	})
	t.Run("ReplaceSetRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ReplaceSetRoute(), canonical.SizeOf(0, 1), statement.ReplaceSetRouteToWire, statement.ReplaceSetRouteFromWire, (*statement.ReplaceSetRoute).Equal, (*statement.ReplaceSetRoute).Clone))
	})
	t.Run("DropRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DropRoute(), canonical.SizeOf(0, 1), statement.DropRouteToWire, statement.DropRouteFromWire, (*statement.DropRoute).Equal, (*statement.DropRoute).Clone))
	})
	t.Run("SetKeys", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetKeys(), canonical.SizeOf(0, 1), statement.SetKeysToWire, statement.SetKeysFromWire, (*statement.SetKeys).Equal, (*statement.SetKeys).Clone))
	})
	t.Run("SetOrder", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetOrder(), canonical.SizeOf(0, 1), statement.SetOrderToWire, statement.SetOrderFromWire, (*statement.SetOrder).Equal, (*statement.SetOrder).Clone))
	})
	t.Run("SetMaxTime", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetMaxTime(), canonical.SizeOf(0, 1), statement.SetMaxTimeToWire, statement.SetMaxTimeFromWire, (*statement.SetMaxTime).Equal, (*statement.SetMaxTime).Clone))
	})
	t.Run("SetGeneratorState", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetGeneratorState(), canonical.SizeOf(0, 1), statement.SetGeneratorStateToWire, statement.SetGeneratorStateFromWire, (*statement.SetGeneratorState).Equal, (*statement.SetGeneratorState).Clone))
	})
	t.Run("SetInterval", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetInterval(), canonical.SizeOf(0, 1), statement.SetIntervalToWire, statement.SetIntervalFromWire, (*statement.SetInterval).Equal, (*statement.SetInterval).Clone))
	})
	t.Run("SetSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetSink(), canonical.SizeOf(0, 1), statement.SetSinkToWire, statement.SetSinkFromWire, (*statement.SetSink).Equal, (*statement.SetSink).Clone))
	})
	t.Run("ModeBroker", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ModeBroker(), canonical.SizeOf(0, 1), statement.ModeBrokerToWire, statement.ModeBrokerFromWire, (*statement.ModeBroker).Equal, (*statement.ModeBroker).Clone))
	})
	t.Run("ModeMQTT", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ModeMQTT(), canonical.SizeOf(1, 1), statement.ModeMQTTToWire, statement.ModeMQTTFromWire, (*statement.ModeMQTT).Equal, (*statement.ModeMQTT).Clone))
	})
	t.Run("ModeJetStream", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ModeJetStream(), canonical.SizeOf(0, 1), statement.ModeJetStreamToWire, statement.ModeJetStreamFromWire, (*statement.ModeJetStream).Equal, (*statement.ModeJetStream).Clone))
	})
	t.Run("ModeSQS", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ModeSQS(), canonical.SizeOf(1, 1), statement.ModeSQSToWire, statement.ModeSQSFromWire, (*statement.ModeSQS).Equal, (*statement.ModeSQS).Clone))
	})
	t.Run("ModeRequest", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ModeRequest(), canonical.SizeOf(0, 1), statement.ModeRequestToWire, statement.ModeRequestFromWire, (*statement.ModeRequest).Equal, (*statement.ModeRequest).Clone))
	})
	t.Run("SetSinkMode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetSinkMode(), canonical.SizeOf(0, 1), statement.SetSinkModeToWire, statement.SetSinkModeFromWire, (*statement.SetSinkMode).Equal, (*statement.SetSinkMode).Clone))
	})
	t.Run("SetClient", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetClient(), canonical.SizeOf(0, 1), statement.SetClientToWire, statement.SetClientFromWire, (*statement.SetClient).Equal, (*statement.SetClient).Clone))
	})
	t.Run("SetEncoding", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetEncoding(), canonical.SizeOf(0, 1), statement.SetEncodingToWire, statement.SetEncodingFromWire, (*statement.SetEncoding).Equal, (*statement.SetEncoding).Clone))
	})
	t.Run("SetFlush", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetFlush(), canonical.SizeOf(0, 1), statement.SetFlushToWire, statement.SetFlushFromWire, (*statement.SetFlush).Equal, (*statement.SetFlush).Clone))
	})
	t.Run("SetCommit", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetCommit(), canonical.SizeOf(0, 1), statement.SetCommitToWire, statement.SetCommitFromWire, (*statement.SetCommit).Equal, (*statement.SetCommit).Clone))
	})
	t.Run("SetPlacementPolicy", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetPlacementPolicy(), canonical.SizeOf(1, 0), statement.SetPlacementPolicyToWire, statement.SetPlacementPolicyFromWire, (*statement.SetPlacementPolicy).Equal, (*statement.SetPlacementPolicy).Clone))
	})
	t.Run("SetRank", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetRank(), canonical.SizeOf(1, 0), statement.SetRankToWire, statement.SetRankFromWire, (*statement.SetRank).Equal, (*statement.SetRank).Clone))
	})
	t.Run("SetMembers", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetMembers(), canonical.SizeOf(0, 2), statement.SetMembersToWire, statement.SetMembersFromWire, (*statement.SetMembers).Equal, (*statement.SetMembers).Clone))
	})
	t.Run("RenameModel", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.RenameModel(), canonical.SizeOf(0, 1), statement.RenameModelToWire, statement.RenameModelFromWire, (*statement.RenameModel).Equal, (*statement.RenameModel).Clone))
	})
	t.Run("CreateModel", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.CreateModel(), canonical.SizeOf(1, 2), statement.CreateModelToWire, statement.CreateModelFromWire, (*statement.CreateModel).Equal, (*statement.CreateModel).Clone))
	})
	t.Run("Abbreviation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Abbreviation(), canonical.SizeOf(1, 4), statement.AbbreviationToWire, statement.AbbreviationFromWire, (*statement.Abbreviation).Equal, (*statement.Abbreviation).Clone))
	})
	t.Run("OpenRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.OpenRoute(), canonical.SizeOf(1, 2), statement.OpenRouteToWire, statement.OpenRouteFromWire, (*statement.OpenRoute).Equal, (*statement.OpenRoute).Clone))
	})
	t.Run("OpenEncoding", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.OpenEncoding(), canonical.SizeOf(0, 1), statement.OpenEncodingToWire, statement.OpenEncodingFromWire, (*statement.OpenEncoding).Equal, (*statement.OpenEncoding).Clone))
	})
	t.Run("AlterModel", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AlterModel(), canonical.SizeOf(1, 2), statement.AlterModelToWire, statement.AlterModelFromWire, (*statement.AlterModel).Equal, (*statement.AlterModel).Clone))
	})
	t.Run("DropModel", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DropModel(), canonical.SizeOf(1, 1), statement.DropModelToWire, statement.DropModelFromWire, (*statement.DropModel).Equal, (*statement.DropModel).Clone))
	})
	t.Run("RebindResource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.RebindResource(), canonical.SizeOf(1, 2), statement.RebindResourceToWire, statement.RebindResourceFromWire, (*statement.RebindResource).Equal, (*statement.RebindResource).Clone))
	})
	t.Run("Pace", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Pace(), canonical.SizeOf(0, 2), statement.PaceToWire, statement.PaceFromWire, (*statement.Pace).Equal, (*statement.Pace).Clone))
	})
	t.Run("CreateDomain", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.CreateDomain(), canonical.SizeOf(1, 2), statement.CreateDomainToWire, statement.CreateDomainFromWire, (*statement.CreateDomain).Equal, (*statement.CreateDomain).Clone))
	})
	t.Run("AlterDomain", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AlterDomain(), canonical.SizeOf(1, 0), statement.AlterDomainToWire, statement.AlterDomainFromWire, (*statement.AlterDomain).Equal, (*statement.AlterDomain).Clone))
	})
	t.Run("CreateUser", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.CreateUser(), canonical.SizeOf(1, 2), statement.CreateUserToWire, statement.CreateUserFromWire, (*statement.CreateUser).Equal, (*statement.CreateUser).Clone))
	})
	t.Run("StartPoint", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.StartPoint(), canonical.SizeOf(3, 1), statement.StartPointToWire, statement.StartPointFromWire, (*statement.StartPoint).Equal, (*statement.StartPoint).Clone))
	})
	t.Run("StartDomain", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.StartDomain(), canonical.SizeOf(1, 1), statement.StartDomainToWire, statement.StartDomainFromWire, (*statement.StartDomain).Equal, (*statement.StartDomain).Clone))
	})
	t.Run("StopDomain", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.StopDomain(), canonical.SizeOf(0, 0), statement.StopDomainToWire, statement.StopDomainFromWire, (*statement.StopDomain).Equal, (*statement.StopDomain).Clone))
	})
	t.Run("CreateResource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.CreateResource(), canonical.SizeOf(1, 1), statement.CreateResourceToWire, statement.CreateResourceFromWire, (*statement.CreateResource).Equal, (*statement.CreateResource).Clone))
	})
	t.Run("UploadResource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.UploadResource(), canonical.SizeOf(0, 2), statement.UploadResourceToWire, statement.UploadResourceFromWire, (*statement.UploadResource).Equal, (*statement.UploadResource).Clone))
	})
	t.Run("ResetUnbranched", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ResetUnbranched(), canonical.SizeOf(0, 0), statement.ResetUnbranchedToWire, statement.ResetUnbranchedFromWire, (*statement.ResetUnbranched).Equal, (*statement.ResetUnbranched).Clone))
	})
	t.Run("ResetAll", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ResetAll(), canonical.SizeOf(0, 0), statement.ResetAllToWire, statement.ResetAllFromWire, (*statement.ResetAll).Equal, (*statement.ResetAll).Clone))
	})
	t.Run("ResetBranch", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ResetBranch(), canonical.SizeOf(0, 1), statement.ResetBranchToWire, statement.ResetBranchFromWire, (*statement.ResetBranch).Equal, (*statement.ResetBranch).Clone))
	})
	t.Run("ResetState", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ResetState(), canonical.SizeOf(0, 3), statement.ResetStateToWire, statement.ResetStateFromWire, (*statement.ResetState).Equal, (*statement.ResetState).Clone))
	})
	t.Run("ShowCreate", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowCreate(), canonical.SizeOf(1, 1), statement.ShowCreateToWire, statement.ShowCreateFromWire, (*statement.ShowCreate).Equal, (*statement.ShowCreate).Clone))
	})
	t.Run("ShowState", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowState(), canonical.SizeOf(0, 1), statement.ShowStateToWire, statement.ShowStateFromWire, (*statement.ShowState).Equal, (*statement.ShowState).Clone))
	})
	t.Run("ShowClusterStatus", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowClusterStatus(), canonical.SizeOf(1, 0), statement.ShowClusterStatusToWire, statement.ShowClusterStatusFromWire, (*statement.ShowClusterStatus).Equal, (*statement.ShowClusterStatus).Clone))
	})
	t.Run("ShowPlacements", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowPlacements(), canonical.SizeOf(0, 0), statement.ShowPlacementsToWire, statement.ShowPlacementsFromWire, (*statement.ShowPlacements).Equal, (*statement.ShowPlacements).Clone))
	})
	t.Run("ShowUDFs", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowUDFs(), canonical.SizeOf(0, 0), statement.ShowUDFsToWire, statement.ShowUDFsFromWire, (*statement.ShowUDFs).Equal, (*statement.ShowUDFs).Clone))
	})
	t.Run("ShowTransactions", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowTransactions(), canonical.SizeOf(0, 0), statement.ShowTransactionsToWire, statement.ShowTransactionsFromWire, (*statement.ShowTransactions).Equal, (*statement.ShowTransactions).Clone))
	})
	t.Run("DescribeDomain", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DescribeDomain(), canonical.SizeOf(0, 0), statement.DescribeDomainToWire, statement.DescribeDomainFromWire, (*statement.DescribeDomain).Equal, (*statement.DescribeDomain).Clone))
	})
	t.Run("DescribeModel", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DescribeModel(), canonical.SizeOf(1, 2), statement.DescribeModelToWire, statement.DescribeModelFromWire, (*statement.DescribeModel).Equal, (*statement.DescribeModel).Clone))
	})
	t.Run("DescribeResource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DescribeResource(), canonical.SizeOf(1, 1), statement.DescribeResourceToWire, statement.DescribeResourceFromWire, (*statement.DescribeResource).Equal, (*statement.DescribeResource).Clone))
	})
	t.Run("DescribeTransaction", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DescribeTransaction(), canonical.SizeOf(2, 1), statement.DescribeTransactionToWire, statement.DescribeTransactionFromWire, (*statement.DescribeTransaction).Equal, (*statement.DescribeTransaction).Clone))
	})
	t.Run("DescribeRelocation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DescribeRelocation(), canonical.SizeOf(0, 1), statement.DescribeRelocationToWire, statement.DescribeRelocationFromWire, (*statement.DescribeRelocation).Equal, (*statement.DescribeRelocation).Clone))
	})
	t.Run("Lookup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Lookup(), canonical.SizeOf(0, 2), statement.LookupToWire, statement.LookupFromWire, (*statement.Lookup).Equal, (*statement.Lookup).Clone))
	})
	t.Run("BranchBinding", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.BranchBinding(), canonical.SizeOf(0, 2), statement.BranchBindingToWire, statement.BranchBindingFromWire, (*statement.BranchBinding).Equal, (*statement.BranchBinding).Clone))
	})
	t.Run("CordonNode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.CordonNode(), canonical.SizeOf(0, 1), statement.CordonNodeToWire, statement.CordonNodeFromWire, (*statement.CordonNode).Equal, (*statement.CordonNode).Clone))
	})
	t.Run("UncordonNode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.UncordonNode(), canonical.SizeOf(0, 1), statement.UncordonNodeToWire, statement.UncordonNodeFromWire, (*statement.UncordonNode).Equal, (*statement.UncordonNode).Clone))
	})
	t.Run("DrainNode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DrainNode(), canonical.SizeOf(0, 1), statement.DrainNodeToWire, statement.DrainNodeFromWire, (*statement.DrainNode).Equal, (*statement.DrainNode).Clone))
	})
	t.Run("DropNode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DropNode(), canonical.SizeOf(1, 1), statement.DropNodeToWire, statement.DropNodeFromWire, (*statement.DropNode).Equal, (*statement.DropNode).Clone))
	})
	t.Run("RelocationException", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.RelocationException(), canonical.SizeOf(1, 1), statement.RelocationExceptionToWire, statement.RelocationExceptionFromWire, (*statement.RelocationException).Equal, (*statement.RelocationException).Clone))
	})
	t.Run("MemberPartition", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.MemberPartition(), canonical.SizeOf(1, 1), statement.MemberPartitionToWire, statement.MemberPartitionFromWire, (*statement.MemberPartition).Equal, (*statement.MemberPartition).Clone))
	})
	t.Run("Relocation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Relocation(), canonical.SizeOf(1, 6), statement.RelocationToWire, statement.RelocationFromWire, (*statement.Relocation).Equal, (*statement.Relocation).Clone))
	})
	t.Run("Relocate", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Relocate(), canonical.SizeOf(0, 1), statement.RelocateToWire, statement.RelocateFromWire, (*statement.Relocate).Equal, (*statement.Relocate).Clone))
	})
	t.Run("Begin", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Begin(), canonical.SizeOf(0, 0), statement.BeginToWire, statement.BeginFromWire, (*statement.Begin).Equal, (*statement.Begin).Clone))
	})
	t.Run("Commit", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Commit(), canonical.SizeOf(0, 0), statement.CommitToWire, statement.CommitFromWire, (*statement.Commit).Equal, (*statement.Commit).Clone))
	})
	t.Run("Revert", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Revert(), canonical.SizeOf(0, 0), statement.RevertToWire, statement.RevertFromWire, (*statement.Revert).Equal, (*statement.Revert).Clone))
	})
	t.Run("AttachTransaction", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AttachTransaction(), canonical.SizeOf(0, 1), statement.AttachTransactionToWire, statement.AttachTransactionFromWire, (*statement.AttachTransaction).Equal, (*statement.AttachTransaction).Clone))
	})
	t.Run("CreateSubscription", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.CreateSubscription(), canonical.SizeOf(2, 3), statement.CreateSubscriptionToWire, statement.CreateSubscriptionFromWire, (*statement.CreateSubscription).Equal, (*statement.CreateSubscription).Clone))
	})
	t.Run("DeleteSubscription", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DeleteSubscription(), canonical.SizeOf(0, 1), statement.DeleteSubscriptionToWire, statement.DeleteSubscriptionFromWire, (*statement.DeleteSubscription).Equal, (*statement.DeleteSubscription).Clone))
	})
	t.Run("UseDomain", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.UseDomain(), canonical.SizeOf(0, 1), statement.UseDomainToWire, statement.UseDomainFromWire, (*statement.UseDomain).Equal, (*statement.UseDomain).Clone))
	})
	t.Run("ListDomains", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ListDomains(), canonical.SizeOf(0, 0), statement.ListDomainsToWire, statement.ListDomainsFromWire, (*statement.ListDomains).Equal, (*statement.ListDomains).Clone))
	})
	t.Run("Backup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Backup(), canonical.SizeOf(1, 3), statement.BackupToWire, statement.BackupFromWire, (*statement.Backup).Equal, (*statement.Backup).Clone))
	})
	t.Run("Restore", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Restore(), canonical.SizeOf(1, 3), statement.RestoreToWire, statement.RestoreFromWire, (*statement.Restore).Equal, (*statement.Restore).Clone))
	})
	t.Run("DescribeBackup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DescribeBackup(), canonical.SizeOf(1, 1), statement.DescribeBackupToWire, statement.DescribeBackupFromWire, (*statement.DescribeBackup).Equal, (*statement.DescribeBackup).Clone))
	})
	t.Run("AlterUser", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.AlterUser(), canonical.SizeOf(0, 2), statement.AlterUserToWire, statement.AlterUserFromWire, (*statement.AlterUser).Equal, (*statement.AlterUser).Clone))
	})
	t.Run("DropUser", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DropUser(), canonical.SizeOf(1, 1), statement.DropUserToWire, statement.DropUserFromWire, (*statement.DropUser).Equal, (*statement.DropUser).Clone))
	})
	t.Run("Grant", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Grant(), canonical.SizeOf(1, 1), statement.GrantToWire, statement.GrantFromWire, (*statement.Grant).Equal, (*statement.Grant).Clone))
	})
	t.Run("GrantRight", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.GrantRight(), canonical.SizeOf(0, 2), statement.GrantRightToWire, statement.GrantRightFromWire, (*statement.GrantRight).Equal, (*statement.GrantRight).Clone))
	})
	t.Run("RevokeRight", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.RevokeRight(), canonical.SizeOf(0, 2), statement.RevokeRightToWire, statement.RevokeRightFromWire, (*statement.RevokeRight).Equal, (*statement.RevokeRight).Clone))
	})
	t.Run("CreateToken", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.CreateToken(), canonical.SizeOf(0, 3), statement.CreateTokenToWire, statement.CreateTokenFromWire, (*statement.CreateToken).Equal, (*statement.CreateToken).Clone))
	})
	t.Run("DropToken", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DropToken(), canonical.SizeOf(1, 2), statement.DropTokenToWire, statement.DropTokenFromWire, (*statement.DropToken).Equal, (*statement.DropToken).Clone))
	})
	t.Run("ShowUsers", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowUsers(), canonical.SizeOf(0, 0), statement.ShowUsersToWire, statement.ShowUsersFromWire, (*statement.ShowUsers).Equal, (*statement.ShowUsers).Clone))
	})
	t.Run("ShowGrants", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowGrants(), canonical.SizeOf(0, 1), statement.ShowGrantsToWire, statement.ShowGrantsFromWire, (*statement.ShowGrants).Equal, (*statement.ShowGrants).Clone))
	})
	t.Run("ShowTokens", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowTokens(), canonical.SizeOf(0, 0), statement.ShowTokensToWire, statement.ShowTokensFromWire, (*statement.ShowTokens).Equal, (*statement.ShowTokens).Clone))
	})
	t.Run("ShowModels", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowModels(), canonical.SizeOf(0, 0), statement.ShowModelsToWire, statement.ShowModelsFromWire, (*statement.ShowModels).Equal, (*statement.ShowModels).Clone))
	})
	t.Run("ShowCreateDomain", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowCreateDomain(), canonical.SizeOf(0, 1), statement.ShowCreateDomainToWire, statement.ShowCreateDomainFromWire, (*statement.ShowCreateDomain).Equal, (*statement.ShowCreateDomain).Clone))
	})
	t.Run("DropDomain", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DropDomain(), canonical.SizeOf(1, 1), statement.DropDomainToWire, statement.DropDomainFromWire, (*statement.DropDomain).Equal, (*statement.DropDomain).Clone))
	})
	t.Run("DropResource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DropResource(), canonical.SizeOf(1, 1), statement.DropResourceToWire, statement.DropResourceFromWire, (*statement.DropResource).Equal, (*statement.DropResource).Clone))
	})
	t.Run("Rebalance", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.Rebalance(), canonical.SizeOf(0, 1), statement.RebalanceToWire, statement.RebalanceFromWire, (*statement.Rebalance).Equal, (*statement.Rebalance).Clone))
	})
	t.Run("DescribeRebalance", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.DescribeRebalance(), canonical.SizeOf(0, 1), statement.DescribeRebalanceToWire, statement.DescribeRebalanceFromWire, (*statement.DescribeRebalance).Equal, (*statement.DescribeRebalance).Clone))
	})
	t.Run("ShowGraph", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowGraph(), canonical.SizeOf(1, 0), statement.ShowGraphToWire, statement.ShowGraphFromWire, (*statement.ShowGraph).Equal, (*statement.ShowGraph).Clone))
	})
	t.Run("ShowTraffic", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowTraffic(), canonical.SizeOf(1, 0), statement.ShowTrafficToWire, statement.ShowTrafficFromWire, (*statement.ShowTraffic).Equal, (*statement.ShowTraffic).Clone))
	})
	t.Run("ShowErrors", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowErrors(), canonical.SizeOf(1, 0), statement.ShowErrorsToWire, statement.ShowErrorsFromWire, (*statement.ShowErrors).Equal, (*statement.ShowErrors).Clone))
	})
	t.Run("RewindPoint", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.RewindPoint(), canonical.SizeOf(1, 1), statement.RewindPointToWire, statement.RewindPointFromWire, (*statement.RewindPoint).Equal, (*statement.RewindPoint).Clone))
	})
	t.Run("RewindIngestor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.RewindIngestor(), canonical.SizeOf(0, 2), statement.RewindIngestorToWire, statement.RewindIngestorFromWire, (*statement.RewindIngestor).Equal, (*statement.RewindIngestor).Clone))
	})
	t.Run("SetDomainText", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.SetDomainText(), canonical.SizeOf(0, 1), statement.SetDomainTextToWire, statement.SetDomainTextFromWire, (*statement.SetDomainText).Equal, (*statement.SetDomainText).Clone))
	})
	t.Run("ShowText", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ShowText(), canonical.SizeOf(1, 0), statement.ShowTextToWire, statement.ShowTextFromWire, (*statement.ShowText).Equal, (*statement.ShowText).Clone))
	})
	t.Run("ResetDropped", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(statementtest.ResetDropped(), canonical.SizeOf(0, 0), statement.ResetDroppedToWire, statement.ResetDroppedFromWire, (*statement.ResetDropped).Equal, (*statement.ResetDropped).Clone))
	})
	t.Run("WrittenMode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(statementtest.WrittenMode(), statement.WrittenModeToWire, statement.WrittenModeFromWire, statement.EqualWrittenMode, statement.CloneWrittenMode))
	})
	t.Run("Operation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(statementtest.Operation(), statement.OperationToWire, statement.OperationFromWire, statement.EqualOperation, statement.CloneOperation))
	})
	t.Run("ResetScope", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(statementtest.ResetScope(), statement.ResetScopeToWire, statement.ResetScopeFromWire, statement.EqualResetScope, statement.CloneResetScope))
	})
	t.Run("Statement", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[statement.Statement]{
			Clone:  statement.CloneStatement,
			Decode: statement.DecodeStatement,
			Draw:   statementtest.Statement(),
			Encode: statement.EncodeStatement,
			Equal:  statement.EqualStatement,
		})
	})
}
func FuzzDecodeStatement(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[statement.Statement]{
		Clone:  statement.CloneStatement,
		Decode: statement.DecodeStatement,
		Draw:   statementtest.Statement(),
		Encode: statement.EncodeStatement,
		Equal:  statement.EqualStatement,
	})
}
