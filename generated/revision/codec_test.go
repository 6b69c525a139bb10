// Code generated from spec/ by go generate. DO NOT EDIT.

package revision_test

import (
	"nervix/generated/canonical"
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/revision"
	"nervix/generated/revision/revisiontest"
	"testing"
)

func TestRoundTrip(t *testing.T) {
	t.Run("Unchanged", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Unchanged(), canonical.SizeOf(0, 0), revision.UnchangedToWire, revision.UnchangedFromWire, (*revision.Unchanged).Equal, (*revision.Unchanged).Clone))
	})
	t.Run("Install", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Install(), canonical.SizeOf(0, 0), revision.InstallToWire, revision.InstallFromWire, (*revision.Install).Equal, (*revision.Install).Clone))
	})
	t.Run("DynamicNode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.DynamicNode(), canonical.SizeOf(0, 1), revision.DynamicNodeToWire, revision.DynamicNodeFromWire, (*revision.DynamicNode).Equal, (*revision.DynamicNode).Clone))
	})
	t.Run("Dynamic", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Dynamic(), canonical.SizeOf(0, 1), revision.DynamicToWire, revision.DynamicFromWire, (*revision.Dynamic).Equal, (*revision.Dynamic).Clone))
	})
	t.Run("EntitySwap", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.EntitySwap(), canonical.SizeOf(0, 6), revision.EntitySwapToWire, revision.EntitySwapFromWire, (*revision.EntitySwap).Equal, (*revision.EntitySwap).Clone))
	})
	t.Run("Lifecycle", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Lifecycle(), canonical.SizeOf(1, 0), revision.LifecycleToWire, revision.LifecycleFromWire, (*revision.Lifecycle).Equal, (*revision.Lifecycle).Clone))
	})
	t.Run("Rebuild", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Rebuild(), canonical.SizeOf(1, 0), revision.RebuildToWire, revision.RebuildFromWire, (*revision.Rebuild).Equal, (*revision.Rebuild).Clone))
	})
	t.Run("Teardown", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Teardown(), canonical.SizeOf(0, 0), revision.TeardownToWire, revision.TeardownFromWire, (*revision.Teardown).Equal, (*revision.Teardown).Clone))
	})
	t.Run("ExecutionDelta", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ExecutionDelta(), canonical.SizeOf(1, 5), revision.ExecutionDeltaToWire, revision.ExecutionDeltaFromWire, (*revision.ExecutionDelta).Equal, (*revision.ExecutionDelta).Clone))
	})
	t.Run("Load", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Load(), canonical.SizeOf(1, 0), revision.LoadToWire, revision.LoadFromWire, (*revision.Load).Equal, (*revision.Load).Clone))
	})
	t.Run("ConstantInteger", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ConstantInteger(), canonical.SizeOf(1, 0), revision.ConstantIntegerToWire, revision.ConstantIntegerFromWire, (*revision.ConstantInteger).Equal, (*revision.ConstantInteger).Clone))
	})
	t.Run("ConstantFloat", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ConstantFloat(), canonical.SizeOf(1, 0), revision.ConstantFloatToWire, revision.ConstantFloatFromWire, (*revision.ConstantFloat).Equal, (*revision.ConstantFloat).Clone))
	})
	t.Run("ConstantString", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ConstantString(), canonical.SizeOf(0, 1), revision.ConstantStringToWire, revision.ConstantStringFromWire, (*revision.ConstantString).Equal, (*revision.ConstantString).Clone))
	})
	t.Run("ConstantBool", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ConstantBool(), canonical.SizeOf(1, 0), revision.ConstantBoolToWire, revision.ConstantBoolFromWire, (*revision.ConstantBool).Equal, (*revision.ConstantBool).Clone))
	})
	t.Run("ConstantNull", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ConstantNull(), canonical.SizeOf(0, 0), revision.ConstantNullToWire, revision.ConstantNullFromWire, (*revision.ConstantNull).Equal, (*revision.ConstantNull).Clone))
	})
	t.Run("UnaryStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.UnaryStep(), canonical.SizeOf(1, 0), revision.UnaryStepToWire, revision.UnaryStepFromWire, (*revision.UnaryStep).Equal, (*revision.UnaryStep).Clone))
	})
	t.Run("BinaryStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.BinaryStep(), canonical.SizeOf(2, 0), revision.BinaryStepToWire, revision.BinaryStepFromWire, (*revision.BinaryStep).Equal, (*revision.BinaryStep).Clone))
	})
	t.Run("CastStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.CastStep(), canonical.SizeOf(1, 0), revision.CastStepToWire, revision.CastStepFromWire, (*revision.CastStep).Equal, (*revision.CastStep).Clone))
	})
	t.Run("CallStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.CallStep(), canonical.SizeOf(1, 1), revision.CallStepToWire, revision.CallStepFromWire, (*revision.CallStep).Equal, (*revision.CallStep).Clone))
	})
	t.Run("LookupStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.LookupStep(), canonical.SizeOf(2, 0), revision.LookupStepToWire, revision.LookupStepFromWire, (*revision.LookupStep).Equal, (*revision.LookupStep).Clone))
	})
	t.Run("DocumentStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.DocumentStep(), canonical.SizeOf(1, 2), revision.DocumentStepToWire, revision.DocumentStepFromWire, (*revision.DocumentStep).Equal, (*revision.DocumentStep).Clone))
	})
	t.Run("ArrayStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ArrayStep(), canonical.SizeOf(0, 1), revision.ArrayStepToWire, revision.ArrayStepFromWire, (*revision.ArrayStep).Equal, (*revision.ArrayStep).Clone))
	})
	t.Run("ChooseArm", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ChooseArm(), canonical.SizeOf(0, 2), revision.ChooseArmToWire, revision.ChooseArmFromWire, (*revision.ChooseArm).Equal, (*revision.ChooseArm).Clone))
	})
	t.Run("ChooseStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ChooseStep(), canonical.SizeOf(0, 2), revision.ChooseStepToWire, revision.ChooseStepFromWire, (*revision.ChooseStep).Equal, (*revision.ChooseStep).Clone))
	})
	t.Run("ScriptNode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ScriptNode(), canonical.SizeOf(2, 2), revision.ScriptNodeToWire, revision.ScriptNodeFromWire, (*revision.ScriptNode).Equal, (*revision.ScriptNode).Clone))
	})
	t.Run("ScriptFunction", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ScriptFunction(), canonical.SizeOf(1, 0), revision.ScriptFunctionToWire, revision.ScriptFunctionFromWire, (*revision.ScriptFunction).Equal, (*revision.ScriptFunction).Clone))
	})
	t.Run("ScriptParameter", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ScriptParameter(), canonical.SizeOf(1, 0), revision.ScriptParameterToWire, revision.ScriptParameterFromWire, (*revision.ScriptParameter).Equal, (*revision.ScriptParameter).Clone))
	})
	t.Run("Script", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Script(), canonical.SizeOf(1, 4), revision.ScriptToWire, revision.ScriptFromWire, (*revision.Script).Equal, (*revision.Script).Clone))
	})
	t.Run("ScriptStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ScriptStep(), canonical.SizeOf(1, 2), revision.ScriptStepToWire, revision.ScriptStepFromWire, (*revision.ScriptStep).Equal, (*revision.ScriptStep).Clone))
	})
	t.Run("Instruction", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Instruction(), canonical.SizeOf(1, 3), revision.InstructionToWire, revision.InstructionFromWire, (*revision.Instruction).Equal, (*revision.Instruction).Clone))
	})
	t.Run("Block", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Block(), canonical.SizeOf(1, 1), revision.BlockToWire, revision.BlockFromWire, (*revision.Block).Equal, (*revision.Block).Clone))
	})
	t.Run("Predicate", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Predicate(), canonical.SizeOf(0, 3), revision.PredicateToWire, revision.PredicateFromWire, (*revision.Predicate).Equal, (*revision.Predicate).Clone))
	})
	t.Run("InheritColumn", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.InheritColumn(), canonical.SizeOf(1, 0), revision.InheritColumnToWire, revision.InheritColumnFromWire, (*revision.InheritColumn).Equal, (*revision.InheritColumn).Clone))
	})
	t.Run("AssignColumn", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.AssignColumn(), canonical.SizeOf(1, 3), revision.AssignColumnToWire, revision.AssignColumnFromWire, (*revision.AssignColumn).Equal, (*revision.AssignColumn).Clone))
	})
	t.Run("Construction", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Construction(), canonical.SizeOf(1, 4), revision.ConstructionToWire, revision.ConstructionFromWire, (*revision.Construction).Equal, (*revision.Construction).Clone))
	})
	t.Run("AttributeWrite", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.AttributeWrite(), canonical.SizeOf(1, 3), revision.AttributeWriteToWire, revision.AttributeWriteFromWire, (*revision.AttributeWrite).Equal, (*revision.AttributeWrite).Clone))
	})
	t.Run("HeaderWrite", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.HeaderWrite(), canonical.SizeOf(0, 4), revision.HeaderWriteToWire, revision.HeaderWriteFromWire, (*revision.HeaderWrite).Equal, (*revision.HeaderWrite).Clone))
	})
	t.Run("Filter", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Filter(), canonical.SizeOf(1, 1), revision.FilterToWire, revision.FilterFromWire, (*revision.Filter).Equal, (*revision.Filter).Clone))
	})
	t.Run("Values", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*revision.Values]{
			Clone:  (*revision.Values).Clone,
			Decode: revision.DecodeValues,
			Draw:   revisiontest.Values(),
			Encode: (*revision.Values).Encode,
			Equal:  (*revision.Values).Equal,
		})
	})
	t.Run("Field", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Field(), canonical.SizeOf(1, 2), revision.FieldToWire, revision.FieldFromWire, (*revision.Field).Equal, (*revision.Field).Clone))
	})
	t.Run("Schema", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*revision.Schema]{
			Clone:  (*revision.Schema).Clone,
			Decode: revision.DecodeSchema,
			Draw:   revisiontest.Schema(),
			Encode: (*revision.Schema).Encode,
			Equal:  (*revision.Schema).Equal,
		})
	})
	t.Run("Clock", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Clock(), canonical.SizeOf(5, 0), revision.ClockToWire, revision.ClockFromWire, (*revision.Clock).Equal, (*revision.Clock).Clone))
	})
	t.Run("SourceOrigin", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.SourceOrigin(), canonical.SizeOf(3, 0), revision.SourceOriginToWire, revision.SourceOriginFromWire, (*revision.SourceOrigin).Equal, (*revision.SourceOrigin).Clone))
	})
	t.Run("StateMeaning", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.StateMeaning(), canonical.SizeOf(0, 3), revision.StateMeaningToWire, revision.StateMeaningFromWire, (*revision.StateMeaning).Equal, (*revision.StateMeaning).Clone))
	})
	t.Run("Branch", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Branch(), canonical.SizeOf(3, 2), revision.BranchToWire, revision.BranchFromWire, (*revision.Branch).Equal, (*revision.Branch).Clone))
	})
	t.Run("WireField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.WireField(), canonical.SizeOf(1, 1), revision.WireFieldToWire, revision.WireFieldFromWire, (*revision.WireField).Equal, (*revision.WireField).Clone))
	})
	t.Run("FieldWire", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.FieldWire(), canonical.SizeOf(1, 1), revision.FieldWireToWire, revision.FieldWireFromWire, (*revision.FieldWire).Equal, (*revision.FieldWire).Clone))
	})
	t.Run("AvroField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.AvroField(), canonical.SizeOf(1, 1), revision.AvroFieldToWire, revision.AvroFieldFromWire, (*revision.AvroField).Equal, (*revision.AvroField).Clone))
	})
	t.Run("AvroWire", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.AvroWire(), canonical.SizeOf(0, 2), revision.AvroWireToWire, revision.AvroWireFromWire, (*revision.AvroWire).Equal, (*revision.AvroWire).Clone))
	})
	t.Run("DocumentWire", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.DocumentWire(), canonical.SizeOf(2, 2), revision.DocumentWireToWire, revision.DocumentWireFromWire, (*revision.DocumentWire).Equal, (*revision.DocumentWire).Clone))
	})
	t.Run("ProtobufWire", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ProtobufWire(), canonical.SizeOf(2, 6), revision.ProtobufWireToWire, revision.ProtobufWireFromWire, (*revision.ProtobufWire).Equal, (*revision.ProtobufWire).Clone))
	})
	t.Run("SyslogWire", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.SyslogWire(), canonical.SizeOf(0, 0), revision.SyslogWireToWire, revision.SyslogWireFromWire, (*revision.SyslogWire).Equal, (*revision.SyslogWire).Clone))
	})
	t.Run("TextWire", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.TextWire(), canonical.SizeOf(1, 0), revision.TextWireToWire, revision.TextWireFromWire, (*revision.TextWire).Equal, (*revision.TextWire).Clone))
	})
	t.Run("ParquetWire", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ParquetWire(), canonical.SizeOf(0, 0), revision.ParquetWireToWire, revision.ParquetWireFromWire, (*revision.ParquetWire).Equal, (*revision.ParquetWire).Clone))
	})
	t.Run("Codec", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Codec(), canonical.SizeOf(1, 5), revision.CodecToWire, revision.CodecFromWire, (*revision.Codec).Equal, (*revision.Codec).Clone))
	})
	t.Run("DecimalColumn", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.DecimalColumn(), canonical.SizeOf(1, 0), revision.DecimalColumnToWire, revision.DecimalColumnFromWire, (*revision.DecimalColumn).Equal, (*revision.DecimalColumn).Clone))
	})
	t.Run("EpochColumn", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.EpochColumn(), canonical.SizeOf(1, 0), revision.EpochColumnToWire, revision.EpochColumnFromWire, (*revision.EpochColumn).Equal, (*revision.EpochColumn).Clone))
	})
	t.Run("ResourceVersion", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ResourceVersion(), canonical.SizeOf(1, 1), revision.ResourceVersionToWire, revision.ResourceVersionFromWire, (*revision.ResourceVersion).Equal, (*revision.ResourceVersion).Clone))
	})
	t.Run("HashMap", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.HashMap(), canonical.SizeOf(1, 3), revision.HashMapToWire, revision.HashMapFromWire, (*revision.HashMap).Equal, (*revision.HashMap).Clone))
	})
	t.Run("Setting", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Setting(), canonical.SizeOf(0, 2), revision.SettingToWire, revision.SettingFromWire, (*revision.Setting).Equal, (*revision.Setting).Clone))
	})
	t.Run("Client", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Client(), canonical.SizeOf(0, 5), revision.ClientToWire, revision.ClientFromWire, (*revision.Client).Equal, (*revision.Client).Clone))
	})
	t.Run("Endpoint", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Endpoint(), canonical.SizeOf(1, 6), revision.EndpointToWire, revision.EndpointFromWire, (*revision.Endpoint).Equal, (*revision.Endpoint).Clone))
	})
	t.Run("Signaling", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Signaling(), canonical.SizeOf(2, 5), revision.SignalingToWire, revision.SignalingFromWire, (*revision.Signaling).Equal, (*revision.Signaling).Clone))
	})
	t.Run("SignalingStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.SignalingStep(), canonical.SizeOf(1, 4), revision.SignalingStepToWire, revision.SignalingStepFromWire, (*revision.SignalingStep).Equal, (*revision.SignalingStep).Clone))
	})
	t.Run("Senders", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Senders(), canonical.SizeOf(1, 2), revision.SendersToWire, revision.SendersFromWire, (*revision.Senders).Equal, (*revision.Senders).Clone))
	})
	t.Run("Signature", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Signature(), canonical.SizeOf(0, 2), revision.SignatureToWire, revision.SignatureFromWire, (*revision.Signature).Equal, (*revision.Signature).Clone))
	})
	t.Run("Certificate", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Certificate(), canonical.SizeOf(0, 3), revision.CertificateToWire, revision.CertificateFromWire, (*revision.Certificate).Equal, (*revision.Certificate).Clone))
	})
	t.Run("Identity", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Identity(), canonical.SizeOf(1, 1), revision.IdentityToWire, revision.IdentityFromWire, (*revision.Identity).Equal, (*revision.Identity).Clone))
	})
	t.Run("Placement", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Placement(), canonical.SizeOf(3, 4), revision.PlacementToWire, revision.PlacementFromWire, (*revision.Placement).Equal, (*revision.Placement).Clone))
	})
	t.Run("BranchContract", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.BranchContract(), canonical.SizeOf(1, 0), revision.BranchContractToWire, revision.BranchContractFromWire, (*revision.BranchContract).Equal, (*revision.BranchContract).Clone))
	})
	t.Run("Flush", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Flush(), canonical.SizeOf(2, 0), revision.FlushToWire, revision.FlushFromWire, (*revision.Flush).Equal, (*revision.Flush).Clone))
	})
	t.Run("ErrorPolicy", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ErrorPolicy(), canonical.SizeOf(1, 1), revision.ErrorPolicyToWire, revision.ErrorPolicyFromWire, (*revision.ErrorPolicy).Equal, (*revision.ErrorPolicy).Clone))
	})
	t.Run("Relay", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Relay(), canonical.SizeOf(2, 4), revision.RelayToWire, revision.RelayFromWire, (*revision.Relay).Equal, (*revision.Relay).Clone))
	})
	t.Run("Collect", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Collect(), canonical.SizeOf(2, 0), revision.CollectToWire, revision.CollectFromWire, (*revision.Collect).Equal, (*revision.Collect).Clone))
	})
	t.Run("Input", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Input(), canonical.SizeOf(1, 2), revision.InputToWire, revision.InputFromWire, (*revision.Input).Equal, (*revision.Input).Clone))
	})
	t.Run("StateDependency", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.StateDependency(), canonical.SizeOf(1, 1), revision.StateDependencyToWire, revision.StateDependencyFromWire, (*revision.StateDependency).Equal, (*revision.StateDependency).Clone))
	})
	t.Run("Route", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Route(), canonical.SizeOf(1, 5), revision.RouteToWire, revision.RouteFromWire, (*revision.Route).Equal, (*revision.Route).Clone))
	})
	t.Run("Ranking", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Ranking(), canonical.SizeOf(2, 2), revision.RankingToWire, revision.RankingFromWire, (*revision.Ranking).Equal, (*revision.Ranking).Clone))
	})
	t.Run("Retry", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Retry(), canonical.SizeOf(2, 0), revision.RetryToWire, revision.RetryFromWire, (*revision.Retry).Equal, (*revision.Retry).Clone))
	})
	t.Run("Delivery", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Delivery(), canonical.SizeOf(4, 1), revision.DeliveryToWire, revision.DeliveryFromWire, (*revision.Delivery).Equal, (*revision.Delivery).Clone))
	})
	t.Run("HTTPSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.HTTPSource(), canonical.SizeOf(2, 2), revision.HTTPSourceToWire, revision.HTTPSourceFromWire, (*revision.HTTPSource).Equal, (*revision.HTTPSource).Clone))
	})
	t.Run("PollValue", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.PollValue(), canonical.SizeOf(0, 2), revision.PollValueToWire, revision.PollValueFromWire, (*revision.PollValue).Equal, (*revision.PollValue).Clone))
	})
	t.Run("JetStreamSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.JetStreamSource(), canonical.SizeOf(2, 3), revision.JetStreamSourceToWire, revision.JetStreamSourceFromWire, (*revision.JetStreamSource).Equal, (*revision.JetStreamSource).Clone))
	})
	t.Run("RedisStreamSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.RedisStreamSource(), canonical.SizeOf(2, 3), revision.RedisStreamSourceToWire, revision.RedisStreamSourceFromWire, (*revision.RedisStreamSource).Equal, (*revision.RedisStreamSource).Clone))
	})
	t.Run("RedisStreamSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.RedisStreamSink(), canonical.SizeOf(2, 2), revision.RedisStreamSinkToWire, revision.RedisStreamSinkFromWire, (*revision.RedisStreamSink).Equal, (*revision.RedisStreamSink).Clone))
	})
	t.Run("ZeroMQSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ZeroMQSource(), canonical.SizeOf(1, 0), revision.ZeroMQSourceToWire, revision.ZeroMQSourceFromWire, (*revision.ZeroMQSource).Equal, (*revision.ZeroMQSource).Clone))
	})
	t.Run("ZeroMQSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ZeroMQSink(), canonical.SizeOf(1, 0), revision.ZeroMQSinkToWire, revision.ZeroMQSinkFromWire, (*revision.ZeroMQSink).Equal, (*revision.ZeroMQSink).Clone))
	})
	t.Run("WebsocketsSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.WebsocketsSource(), canonical.SizeOf(1, 0), revision.WebsocketsSourceToWire, revision.WebsocketsSourceFromWire, (*revision.WebsocketsSource).Equal, (*revision.WebsocketsSource).Clone))
	})
	t.Run("HTTPSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.HTTPSink(), canonical.SizeOf(3, 1), revision.HTTPSinkToWire, revision.HTTPSinkFromWire, (*revision.HTTPSink).Equal, (*revision.HTTPSink).Clone))
	})
	t.Run("EndpointSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.EndpointSource(), canonical.SizeOf(1, 0), revision.EndpointSourceToWire, revision.EndpointSourceFromWire, (*revision.EndpointSource).Equal, (*revision.EndpointSource).Clone))
	})
	t.Run("NatsSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.NatsSource(), canonical.SizeOf(2, 2), revision.NatsSourceToWire, revision.NatsSourceFromWire, (*revision.NatsSource).Equal, (*revision.NatsSource).Clone))
	})
	t.Run("RedisSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.RedisSource(), canonical.SizeOf(1, 1), revision.RedisSourceToWire, revision.RedisSourceFromWire, (*revision.RedisSource).Equal, (*revision.RedisSource).Clone))
	})
	t.Run("MQTTSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.MQTTSource(), canonical.SizeOf(2, 1), revision.MQTTSourceToWire, revision.MQTTSourceFromWire, (*revision.MQTTSource).Equal, (*revision.MQTTSource).Clone))
	})
	t.Run("KafkaSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.KafkaSource(), canonical.SizeOf(2, 3), revision.KafkaSourceToWire, revision.KafkaSourceFromWire, (*revision.KafkaSource).Equal, (*revision.KafkaSource).Clone))
	})
	t.Run("PostgresSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.PostgresSource(), canonical.SizeOf(1, 2), revision.PostgresSourceToWire, revision.PostgresSourceFromWire, (*revision.PostgresSource).Equal, (*revision.PostgresSource).Clone))
	})
	t.Run("FileSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.FileSource(), canonical.SizeOf(2, 2), revision.FileSourceToWire, revision.FileSourceFromWire, (*revision.FileSource).Equal, (*revision.FileSource).Clone))
	})
	t.Run("PrometheusSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.PrometheusSource(), canonical.SizeOf(2, 1), revision.PrometheusSourceToWire, revision.PrometheusSourceFromWire, (*revision.PrometheusSource).Equal, (*revision.PrometheusSource).Clone))
	})
	t.Run("RabbitMQSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.RabbitMQSource(), canonical.SizeOf(2, 1), revision.RabbitMQSourceToWire, revision.RabbitMQSourceFromWire, (*revision.RabbitMQSource).Equal, (*revision.RabbitMQSource).Clone))
	})
	t.Run("SyslogSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.SyslogSource(), canonical.SizeOf(1, 0), revision.SyslogSourceToWire, revision.SyslogSourceFromWire, (*revision.SyslogSource).Equal, (*revision.SyslogSource).Clone))
	})
	t.Run("Exchange", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Exchange(), canonical.SizeOf(1, 2), revision.ExchangeToWire, revision.ExchangeFromWire, (*revision.Exchange).Equal, (*revision.Exchange).Clone))
	})
	t.Run("ClientSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ClientSource(), canonical.SizeOf(0, 1), revision.ClientSourceToWire, revision.ClientSourceFromWire, (*revision.ClientSource).Equal, (*revision.ClientSource).Clone))
	})
	t.Run("ClientSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ClientSink(), canonical.SizeOf(2, 1), revision.ClientSinkToWire, revision.ClientSinkFromWire, (*revision.ClientSink).Equal, (*revision.ClientSink).Clone))
	})
	t.Run("Quiesce", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Quiesce(), canonical.SizeOf(3, 0), revision.QuiesceToWire, revision.QuiesceFromWire, (*revision.Quiesce).Equal, (*revision.Quiesce).Clone))
	})
	t.Run("Ingestor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Ingestor(), canonical.SizeOf(2, 8), revision.IngestorToWire, revision.IngestorFromWire, (*revision.Ingestor).Equal, (*revision.Ingestor).Clone))
	})
	t.Run("Rewind", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Rewind(), canonical.SizeOf(4, 0), revision.RewindToWire, revision.RewindFromWire, (*revision.Rewind).Equal, (*revision.Rewind).Clone))
	})
	t.Run("Junction", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Junction(), canonical.SizeOf(0, 2), revision.JunctionToWire, revision.JunctionFromWire, (*revision.Junction).Equal, (*revision.Junction).Clone))
	})
	t.Run("Deduplicator", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Deduplicator(), canonical.SizeOf(1, 2), revision.DeduplicatorToWire, revision.DeduplicatorFromWire, (*revision.Deduplicator).Equal, (*revision.Deduplicator).Clone))
	})
	t.Run("Reorderer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Reorderer(), canonical.SizeOf(1, 2), revision.ReordererToWire, revision.ReordererFromWire, (*revision.Reorderer).Equal, (*revision.Reorderer).Clone))
	})
	t.Run("Guest", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Guest(), canonical.SizeOf(3, 3), revision.GuestToWire, revision.GuestFromWire, (*revision.Guest).Equal, (*revision.Guest).Clone))
	})
	t.Run("Reset", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Reset(), canonical.SizeOf(1, 1), revision.ResetToWire, revision.ResetFromWire, (*revision.Reset).Equal, (*revision.Reset).Clone))
	})
	t.Run("Inference", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Inference(), canonical.SizeOf(0, 5), revision.InferenceToWire, revision.InferenceFromWire, (*revision.Inference).Equal, (*revision.Inference).Clone))
	})
	t.Run("Tensor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Tensor(), canonical.SizeOf(1, 2), revision.TensorToWire, revision.TensorFromWire, (*revision.Tensor).Equal, (*revision.Tensor).Clone))
	})
	t.Run("Reingest", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Reingest(), canonical.SizeOf(0, 0), revision.ReingestToWire, revision.ReingestFromWire, (*revision.Reingest).Equal, (*revision.Reingest).Clone))
	})
	t.Run("Correlator", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Correlator(), canonical.SizeOf(4, 1), revision.CorrelatorToWire, revision.CorrelatorFromWire, (*revision.Correlator).Equal, (*revision.Correlator).Clone))
	})
	t.Run("Join", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Join(), canonical.SizeOf(8, 4), revision.JoinToWire, revision.JoinFromWire, (*revision.Join).Equal, (*revision.Join).Clone))
	})
	t.Run("Lookup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Lookup(), canonical.SizeOf(3, 3), revision.LookupToWire, revision.LookupFromWire, (*revision.Lookup).Equal, (*revision.Lookup).Clone))
	})
	t.Run("PostgresLookup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.PostgresLookup(), canonical.SizeOf(1, 2), revision.PostgresLookupToWire, revision.PostgresLookupFromWire, (*revision.PostgresLookup).Equal, (*revision.PostgresLookup).Clone))
	})
	t.Run("RedisLookup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.RedisLookup(), canonical.SizeOf(1, 0), revision.RedisLookupToWire, revision.RedisLookupFromWire, (*revision.RedisLookup).Equal, (*revision.RedisLookup).Clone))
	})
	t.Run("HTTPLookup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.HTTPLookup(), canonical.SizeOf(2, 1), revision.HTTPLookupToWire, revision.HTTPLookupFromWire, (*revision.HTTPLookup).Equal, (*revision.HTTPLookup).Clone))
	})
	t.Run("Generator", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Generator(), canonical.SizeOf(1, 0), revision.GeneratorToWire, revision.GeneratorFromWire, (*revision.Generator).Equal, (*revision.Generator).Clone))
	})
	t.Run("WindowBound", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.WindowBound(), canonical.SizeOf(2, 0), revision.WindowBoundToWire, revision.WindowBoundFromWire, (*revision.WindowBound).Equal, (*revision.WindowBound).Clone))
	})
	t.Run("Histogram", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Histogram(), canonical.SizeOf(5, 0), revision.HistogramToWire, revision.HistogramFromWire, (*revision.Histogram).Equal, (*revision.Histogram).Clone))
	})
	t.Run("Accumulator", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Accumulator(), canonical.SizeOf(3, 3), revision.AccumulatorToWire, revision.AccumulatorFromWire, (*revision.Accumulator).Equal, (*revision.Accumulator).Clone))
	})
	t.Run("WindowProcessor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*revision.WindowProcessor]{
			Clone:  (*revision.WindowProcessor).Clone,
			Decode: revision.DecodeWindowProcessor,
			Draw:   revisiontest.WindowProcessor(),
			Encode: (*revision.WindowProcessor).Encode,
			Equal:  (*revision.WindowProcessor).Equal,
		})
	})
	t.Run("LatestBy", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.LatestBy(), canonical.SizeOf(0, 2), revision.LatestByToWire, revision.LatestByFromWire, (*revision.LatestBy).Equal, (*revision.LatestBy).Clone))
	})
	t.Run("Emit", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Emit(), canonical.SizeOf(2, 1), revision.EmitToWire, revision.EmitFromWire, (*revision.Emit).Equal, (*revision.Emit).Clone))
	})
	t.Run("Calendar", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Calendar(), canonical.SizeOf(1, 1), revision.CalendarToWire, revision.CalendarFromWire, (*revision.Calendar).Equal, (*revision.Calendar).Clone))
	})
	t.Run("Alignment", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Alignment(), canonical.SizeOf(2, 0), revision.AlignmentToWire, revision.AlignmentFromWire, (*revision.Alignment).Equal, (*revision.Alignment).Clone))
	})
	t.Run("Processor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Processor(), canonical.SizeOf(1, 5), revision.ProcessorToWire, revision.ProcessorFromWire, (*revision.Processor).Equal, (*revision.Processor).Clone))
	})
	t.Run("Conflict", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Conflict(), canonical.SizeOf(1, 2), revision.ConflictToWire, revision.ConflictFromWire, (*revision.Conflict).Equal, (*revision.Conflict).Clone))
	})
	t.Run("PostgresSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.PostgresSink(), canonical.SizeOf(2, 2), revision.PostgresSinkToWire, revision.PostgresSinkFromWire, (*revision.PostgresSink).Equal, (*revision.PostgresSink).Clone))
	})
	t.Run("MySQLSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.MySQLSink(), canonical.SizeOf(2, 2), revision.MySQLSinkToWire, revision.MySQLSinkFromWire, (*revision.MySQLSink).Equal, (*revision.MySQLSink).Clone))
	})
	t.Run("SQSSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.SQSSource(), canonical.SizeOf(2, 1), revision.SQSSourceToWire, revision.SQSSourceFromWire, (*revision.SQSSource).Equal, (*revision.SQSSource).Clone))
	})
	t.Run("SQSSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.SQSSink(), canonical.SizeOf(1, 1), revision.SQSSinkToWire, revision.SQSSinkFromWire, (*revision.SQSSink).Equal, (*revision.SQSSink).Clone))
	})
	t.Run("PulsarSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.PulsarSource(), canonical.SizeOf(2, 2), revision.PulsarSourceToWire, revision.PulsarSourceFromWire, (*revision.PulsarSource).Equal, (*revision.PulsarSource).Clone))
	})
	t.Run("PulsarSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.PulsarSink(), canonical.SizeOf(1, 1), revision.PulsarSinkToWire, revision.PulsarSinkFromWire, (*revision.PulsarSink).Equal, (*revision.PulsarSink).Clone))
	})
	t.Run("ClickhouseSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ClickhouseSink(), canonical.SizeOf(2, 1), revision.ClickhouseSinkToWire, revision.ClickhouseSinkFromWire, (*revision.ClickhouseSink).Equal, (*revision.ClickhouseSink).Clone))
	})
	t.Run("MongoDBSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.MongoDBSink(), canonical.SizeOf(2, 2), revision.MongoDBSinkToWire, revision.MongoDBSinkFromWire, (*revision.MongoDBSink).Equal, (*revision.MongoDBSink).Clone))
	})
	t.Run("KafkaSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.KafkaSink(), canonical.SizeOf(1, 2), revision.KafkaSinkToWire, revision.KafkaSinkFromWire, (*revision.KafkaSink).Equal, (*revision.KafkaSink).Clone))
	})
	t.Run("RedisSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.RedisSink(), canonical.SizeOf(1, 1), revision.RedisSinkToWire, revision.RedisSinkFromWire, (*revision.RedisSink).Equal, (*revision.RedisSink).Clone))
	})
	t.Run("MQTTSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.MQTTSink(), canonical.SizeOf(1, 1), revision.MQTTSinkToWire, revision.MQTTSinkFromWire, (*revision.MQTTSink).Equal, (*revision.MQTTSink).Clone))
	})
	t.Run("NatsSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.NatsSink(), canonical.SizeOf(1, 1), revision.NatsSinkToWire, revision.NatsSinkFromWire, (*revision.NatsSink).Equal, (*revision.NatsSink).Clone))
	})
	t.Run("RabbitMQSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.RabbitMQSink(), canonical.SizeOf(1, 2), revision.RabbitMQSinkToWire, revision.RabbitMQSinkFromWire, (*revision.RabbitMQSink).Equal, (*revision.RabbitMQSink).Clone))
	})
	t.Run("SentrySink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.SentrySink(), canonical.SizeOf(1, 0), revision.SentrySinkToWire, revision.SentrySinkFromWire, (*revision.SentrySink).Equal, (*revision.SentrySink).Clone))
	})
	t.Run("SyslogSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.SyslogSink(), canonical.SizeOf(1, 0), revision.SyslogSinkToWire, revision.SyslogSinkFromWire, (*revision.SyslogSink).Equal, (*revision.SyslogSink).Clone))
	})
	t.Run("Commit", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Commit(), canonical.SizeOf(2, 0), revision.CommitToWire, revision.CommitFromWire, (*revision.Commit).Equal, (*revision.Commit).Clone))
	})
	t.Run("IcebergSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.IcebergSink(), canonical.SizeOf(1, 3), revision.IcebergSinkToWire, revision.IcebergSinkFromWire, (*revision.IcebergSink).Equal, (*revision.IcebergSink).Clone))
	})
	t.Run("Objects", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Objects(), canonical.SizeOf(1, 3), revision.ObjectsToWire, revision.ObjectsFromWire, (*revision.Objects).Equal, (*revision.Objects).Clone))
	})
	t.Run("ParquetSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.ParquetSink(), canonical.SizeOf(1, 1), revision.ParquetSinkToWire, revision.ParquetSinkFromWire, (*revision.ParquetSink).Equal, (*revision.ParquetSink).Clone))
	})
	t.Run("LinesSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.LinesSink(), canonical.SizeOf(1, 2), revision.LinesSinkToWire, revision.LinesSinkFromWire, (*revision.LinesSink).Equal, (*revision.LinesSink).Clone))
	})
	t.Run("Emitter", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Emitter(), canonical.SizeOf(2, 7), revision.EmitterToWire, revision.EmitterFromWire, (*revision.Emitter).Equal, (*revision.Emitter).Clone))
	})
	t.Run("RelayNode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.RelayNode(), canonical.SizeOf(1, 0), revision.RelayNodeToWire, revision.RelayNodeFromWire, (*revision.RelayNode).Equal, (*revision.RelayNode).Clone))
	})
	t.Run("Node", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(revisiontest.Node(), canonical.SizeOf(0, 8), revision.NodeToWire, revision.NodeFromWire, (*revision.Node).Equal, (*revision.Node).Clone))
	})
	t.Run("ExecutionRevision", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*revision.ExecutionRevision]{
			Clone:  (*revision.ExecutionRevision).Clone,
			Decode: revision.DecodeExecutionRevision,
			Draw:   revisiontest.ExecutionRevision(),
			Encode: (*revision.ExecutionRevision).Encode,
			Equal:  (*revision.ExecutionRevision).Equal,
		})
	})
	t.Run("Change", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(revisiontest.Change(), revision.ChangeToWire, revision.ChangeFromWire, revision.EqualChange, revision.CloneChange))
	})
	t.Run("Step", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(revisiontest.Step(), revision.StepToWire, revision.StepFromWire, revision.EqualStep, revision.CloneStep))
	})
	t.Run("ConstructionOperation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(revisiontest.ConstructionOperation(), revision.ConstructionOperationToWire, revision.ConstructionOperationFromWire, revision.EqualConstructionOperation, revision.CloneConstructionOperation))
	})
	t.Run("CodecWire", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(revisiontest.CodecWire(), revision.CodecWireToWire, revision.CodecWireFromWire, revision.EqualCodecWire, revision.CloneCodecWire))
	})
	t.Run("Source", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(revisiontest.Source(), revision.SourceToWire, revision.SourceFromWire, revision.EqualSource, revision.CloneSource))
	})
	t.Run("ProcessorOperation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(revisiontest.ProcessorOperation(), revision.ProcessorOperationToWire, revision.ProcessorOperationFromWire, revision.EqualProcessorOperation, revision.CloneProcessorOperation))
	})
	t.Run("LookupTarget", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(revisiontest.LookupTarget(), revision.LookupTargetToWire, revision.LookupTargetFromWire, revision.EqualLookupTarget, revision.CloneLookupTarget))
	})
	t.Run("Sink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(revisiontest.Sink(), revision.SinkToWire, revision.SinkFromWire, revision.EqualSink, revision.CloneSink))
	})
	t.Run("Plan", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(revisiontest.Plan(), revision.PlanToWire, revision.PlanFromWire, revision.EqualPlan, revision.ClonePlan))
	})
}
func FuzzDecodeExecutionDelta(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Struct(revisiontest.ExecutionDelta(), canonical.SizeOf(1, 5), revision.ExecutionDeltaToWire, revision.ExecutionDeltaFromWire, (*revision.ExecutionDelta).Equal, (*revision.ExecutionDelta).Clone))
}
func FuzzDecodeExecutionRevision(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*revision.ExecutionRevision]{
		Clone:  (*revision.ExecutionRevision).Clone,
		Decode: revision.DecodeExecutionRevision,
		Draw:   revisiontest.ExecutionRevision(),
		Encode: (*revision.ExecutionRevision).Encode,
		Equal:  (*revision.ExecutionRevision).Equal,
	})
}
