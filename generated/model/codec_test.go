// Code generated from spec/ by go generate. DO NOT EDIT.

package model_test

import (
	"nervix/generated/canonical"
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/model"
	"nervix/generated/model/modeltest"
	"testing"
)

func TestRoundTrip(t *testing.T) {
	t.Run("Change", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Change(), canonical.SizeOf(1, 2), model.ChangeToWire, model.ChangeFromWire, (*model.Change).Equal, (*model.Change).Clone))
	})
	t.Run("Reference", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Reference(), canonical.SizeOf(1, 3), model.ReferenceToWire, model.ReferenceFromWire, (*model.Reference).Equal, (*model.Reference).Clone))
	})
	t.Run("Schema", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*model.Schema]{
			Clone:  (*model.Schema).Clone,
			Decode: model.DecodeSchema,
			Draw:   modeltest.Schema(),
			Encode: (*model.Schema).Encode,
			Equal:  (*model.Schema).Equal,
		})
	})
	t.Run("SchemaField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SchemaField(), canonical.SizeOf(1, 2), model.SchemaFieldToWire, model.SchemaFieldFromWire, (*model.SchemaField).Equal, (*model.SchemaField).Clone))
	})
	t.Run("WireJSONSchema", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireJSONSchema(), canonical.SizeOf(1, 2), model.WireJSONSchemaToWire, model.WireJSONSchemaFromWire, (*model.WireJSONSchema).Equal, (*model.WireJSONSchema).Clone))
	})
	t.Run("WireJSONField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireJSONField(), canonical.SizeOf(1, 3), model.WireJSONFieldToWire, model.WireJSONFieldFromWire, (*model.WireJSONField).Equal, (*model.WireJSONField).Clone))
	})
	t.Run("WireCBORSchema", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireCBORSchema(), canonical.SizeOf(1, 2), model.WireCBORSchemaToWire, model.WireCBORSchemaFromWire, (*model.WireCBORSchema).Equal, (*model.WireCBORSchema).Clone))
	})
	t.Run("WireAVROSchema", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireAVROSchema(), canonical.SizeOf(1, 2), model.WireAVROSchemaToWire, model.WireAVROSchemaFromWire, (*model.WireAVROSchema).Equal, (*model.WireAVROSchema).Clone))
	})
	t.Run("WireAVROField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireAVROField(), canonical.SizeOf(1, 2), model.WireAVROFieldToWire, model.WireAVROFieldFromWire, (*model.WireAVROField).Equal, (*model.WireAVROField).Clone))
	})
	t.Run("Codec", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Codec(), canonical.SizeOf(0, 7), model.CodecToWire, model.CodecFromWire, (*model.Codec).Equal, (*model.Codec).Clone))
	})
	t.Run("DecimalEncoding", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.DecimalEncoding(), canonical.SizeOf(1, 1), model.DecimalEncodingToWire, model.DecimalEncodingFromWire, (*model.DecimalEncoding).Equal, (*model.DecimalEncoding).Clone))
	})
	t.Run("EpochEncoding", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.EpochEncoding(), canonical.SizeOf(1, 1), model.EpochEncodingToWire, model.EpochEncodingFromWire, (*model.EpochEncoding).Equal, (*model.EpochEncoding).Clone))
	})
	t.Run("WireJSON", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireJSON(), canonical.SizeOf(0, 1), model.WireJSONToWire, model.WireJSONFromWire, (*model.WireJSON).Equal, (*model.WireJSON).Clone))
	})
	t.Run("WireCBOR", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireCBOR(), canonical.SizeOf(0, 1), model.WireCBORToWire, model.WireCBORFromWire, (*model.WireCBOR).Equal, (*model.WireCBOR).Clone))
	})
	t.Run("WireAVRO", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireAVRO(), canonical.SizeOf(0, 1), model.WireAVROToWire, model.WireAVROFromWire, (*model.WireAVRO).Equal, (*model.WireAVRO).Clone))
	})
	t.Run("Transformation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Transformation(), canonical.SizeOf(2, 2), model.TransformationToWire, model.TransformationFromWire, (*model.Transformation).Equal, (*model.Transformation).Clone))
	})
	t.Run("WireNative", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireNative(), canonical.SizeOf(1, 1), model.WireNativeToWire, model.WireNativeFromWire, (*model.WireNative).Equal, (*model.WireNative).Clone))
	})
	t.Run("WireProtobuf", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireProtobuf(), canonical.SizeOf(0, 4), model.WireProtobufToWire, model.WireProtobufFromWire, (*model.WireProtobuf).Equal, (*model.WireProtobuf).Clone))
	})
	t.Run("WireSyslog", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireSyslog(), canonical.SizeOf(0, 0), model.WireSyslogToWire, model.WireSyslogFromWire, (*model.WireSyslog).Equal, (*model.WireSyslog).Clone))
	})
	t.Run("WireText", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WireText(), canonical.SizeOf(1, 1), model.WireTextToWire, model.WireTextFromWire, (*model.WireText).Equal, (*model.WireText).Clone))
	})
	t.Run("ResourceBinding", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ResourceBinding(), canonical.SizeOf(1, 1), model.ResourceBindingToWire, model.ResourceBindingFromWire, (*model.ResourceBinding).Equal, (*model.ResourceBinding).Clone))
	})
	t.Run("Client", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Client(), canonical.SizeOf(1, 4), model.ClientToWire, model.ClientFromWire, (*model.Client).Equal, (*model.Client).Clone))
	})
	t.Run("ConfigEntry", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ConfigEntry(), canonical.SizeOf(0, 2), model.ConfigEntryToWire, model.ConfigEntryFromWire, (*model.ConfigEntry).Equal, (*model.ConfigEntry).Clone))
	})
	t.Run("Vhost", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*model.Vhost]{
			Clone:  (*model.Vhost).Clone,
			Decode: model.DecodeVhost,
			Draw:   modeltest.Vhost(),
			Encode: (*model.Vhost).Encode,
			Equal:  (*model.Vhost).Equal,
		})
	})
	t.Run("TLSBinding", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.TLSBinding(), canonical.SizeOf(1, 1), model.TLSBindingToWire, model.TLSBindingFromWire, (*model.TLSBinding).Equal, (*model.TLSBinding).Clone))
	})
	t.Run("Endpoint", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Endpoint(), canonical.SizeOf(1, 6), model.EndpointToWire, model.EndpointFromWire, (*model.Endpoint).Equal, (*model.Endpoint).Clone))
	})
	t.Run("EndpointSignature", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.EndpointSignature(), canonical.SizeOf(0, 2), model.EndpointSignatureToWire, model.EndpointSignatureFromWire, (*model.EndpointSignature).Equal, (*model.EndpointSignature).Clone))
	})
	t.Run("SignalingProtocol", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SignalingProtocol(), canonical.SizeOf(1, 5), model.SignalingProtocolToWire, model.SignalingProtocolFromWire, (*model.SignalingProtocol).Equal, (*model.SignalingProtocol).Clone))
	})
	t.Run("SignalingProtobuf", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SignalingProtobuf(), canonical.SizeOf(0, 4), model.SignalingProtobufToWire, model.SignalingProtobufFromWire, (*model.SignalingProtobuf).Equal, (*model.SignalingProtobuf).Clone))
	})
	t.Run("SignalingSend", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SignalingSend(), canonical.SizeOf(0, 1), model.SignalingSendToWire, model.SignalingSendFromWire, (*model.SignalingSend).Equal, (*model.SignalingSend).Clone))
	})
	t.Run("SignalingWait", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SignalingWait(), canonical.SizeOf(1, 3), model.SignalingWaitToWire, model.SignalingWaitFromWire, (*model.SignalingWait).Equal, (*model.SignalingWait).Clone))
	})
	t.Run("Branch", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Branch(), canonical.SizeOf(3, 3), model.BranchToWire, model.BranchFromWire, (*model.Branch).Equal, (*model.Branch).Clone))
	})
	t.Run("Branching", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Branching(), canonical.SizeOf(0, 1), model.BranchingToWire, model.BranchingFromWire, (*model.Branching).Equal, (*model.Branching).Clone))
	})
	t.Run("Relay", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*model.Relay]{
			Clone:  (*model.Relay).Clone,
			Decode: model.DecodeRelay,
			Draw:   modeltest.Relay(),
			Encode: (*model.Relay).Encode,
			Equal:  (*model.Relay).Equal,
		})
	})
	t.Run("Placement", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Placement(), canonical.SizeOf(2, 3), model.PlacementToWire, model.PlacementFromWire, (*model.Placement).Equal, (*model.Placement).Clone))
	})
	t.Run("HashMap", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.HashMap(), canonical.SizeOf(0, 5), model.HashMapToWire, model.HashMapFromWire, (*model.HashMap).Equal, (*model.HashMap).Clone))
	})
	t.Run("UDF", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*model.UDF]{
			Clone:  (*model.UDF).Clone,
			Decode: model.DecodeUDF,
			Draw:   modeltest.UDF(),
			Encode: (*model.UDF).Encode,
			Equal:  (*model.UDF).Equal,
		})
	})
	t.Run("UDFArgument", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.UDFArgument(), canonical.SizeOf(1, 2), model.UDFArgumentToWire, model.UDFArgumentFromWire, (*model.UDFArgument).Equal, (*model.UDFArgument).Clone))
	})
	t.Run("IntegerLiteral", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.IntegerLiteral(), canonical.SizeOf(1, 0), model.IntegerLiteralToWire, model.IntegerLiteralFromWire, (*model.IntegerLiteral).Equal, (*model.IntegerLiteral).Clone))
	})
	t.Run("FloatLiteral", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.FloatLiteral(), canonical.SizeOf(1, 0), model.FloatLiteralToWire, model.FloatLiteralFromWire, (*model.FloatLiteral).Equal, (*model.FloatLiteral).Clone))
	})
	t.Run("StringLiteral", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.StringLiteral(), canonical.SizeOf(0, 1), model.StringLiteralToWire, model.StringLiteralFromWire, (*model.StringLiteral).Equal, (*model.StringLiteral).Clone))
	})
	t.Run("BoolLiteral", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.BoolLiteral(), canonical.SizeOf(1, 0), model.BoolLiteralToWire, model.BoolLiteralFromWire, (*model.BoolLiteral).Equal, (*model.BoolLiteral).Clone))
	})
	t.Run("NullLiteral", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.NullLiteral(), canonical.SizeOf(0, 0), model.NullLiteralToWire, model.NullLiteralFromWire, (*model.NullLiteral).Equal, (*model.NullLiteral).Clone))
	})
	t.Run("FieldReference", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.FieldReference(), canonical.SizeOf(1, 2), model.FieldReferenceToWire, model.FieldReferenceFromWire, (*model.FieldReference).Equal, (*model.FieldReference).Clone))
	})
	t.Run("Unary", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Unary(), canonical.SizeOf(1, 1), model.UnaryToWire, model.UnaryFromWire, (*model.Unary).Equal, (*model.Unary).Clone))
	})
	t.Run("Binary", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Binary(), canonical.SizeOf(1, 2), model.BinaryToWire, model.BinaryFromWire, (*model.Binary).Equal, (*model.Binary).Clone))
	})
	t.Run("Cast", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Cast(), canonical.SizeOf(1, 1), model.CastToWire, model.CastFromWire, (*model.Cast).Equal, (*model.Cast).Clone))
	})
	t.Run("TryCast", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.TryCast(), canonical.SizeOf(1, 1), model.TryCastToWire, model.TryCastFromWire, (*model.TryCast).Equal, (*model.TryCast).Clone))
	})
	t.Run("In", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.In(), canonical.SizeOf(1, 2), model.InToWire, model.InFromWire, (*model.In).Equal, (*model.In).Clone))
	})
	t.Run("Between", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Between(), canonical.SizeOf(1, 3), model.BetweenToWire, model.BetweenFromWire, (*model.Between).Equal, (*model.Between).Clone))
	})
	t.Run("Call", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Call(), canonical.SizeOf(0, 2), model.CallToWire, model.CallFromWire, (*model.Call).Equal, (*model.Call).Clone))
	})
	t.Run("JSONValue", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.JSONValue(), canonical.SizeOf(1, 3), model.JSONValueToWire, model.JSONValueFromWire, (*model.JSONValue).Equal, (*model.JSONValue).Clone))
	})
	t.Run("UDFCall", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.UDFCall(), canonical.SizeOf(0, 2), model.UDFCallToWire, model.UDFCallFromWire, (*model.UDFCall).Equal, (*model.UDFCall).Clone))
	})
	t.Run("ArrayLiteral", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ArrayLiteral(), canonical.SizeOf(0, 1), model.ArrayLiteralToWire, model.ArrayLiteralFromWire, (*model.ArrayLiteral).Equal, (*model.ArrayLiteral).Clone))
	})
	t.Run("If", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.If(), canonical.SizeOf(0, 3), model.IfToWire, model.IfFromWire, (*model.If).Equal, (*model.If).Clone))
	})
	t.Run("CaseArm", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.CaseArm(), canonical.SizeOf(0, 2), model.CaseArmToWire, model.CaseArmFromWire, (*model.CaseArm).Equal, (*model.CaseArm).Clone))
	})
	t.Run("Case", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Case(), canonical.SizeOf(0, 3), model.CaseToWire, model.CaseFromWire, (*model.Case).Equal, (*model.Case).Clone))
	})
	t.Run("Duration", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Duration(), canonical.SizeOf(1, 1), model.DurationToWire, model.DurationFromWire, (*model.Duration).Equal, (*model.Duration).Clone))
	})
	t.Run("ByteSize", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ByteSize(), canonical.SizeOf(1, 1), model.ByteSizeToWire, model.ByteSizeFromWire, (*model.ByteSize).Equal, (*model.ByteSize).Clone))
	})
	t.Run("Input", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Input(), canonical.SizeOf(0, 2), model.InputToWire, model.InputFromWire, (*model.Input).Equal, (*model.Input).Clone))
	})
	t.Run("Collect", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Collect(), canonical.SizeOf(0, 2), model.CollectToWire, model.CollectFromWire, (*model.Collect).Equal, (*model.Collect).Clone))
	})
	t.Run("RequiredSkip", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.RequiredSkip(), canonical.SizeOf(0, 0), model.RequiredSkipToWire, model.RequiredSkipFromWire, (*model.RequiredSkip).Equal, (*model.RequiredSkip).Clone))
	})
	t.Run("RequiredWait", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.RequiredWait(), canonical.SizeOf(0, 0), model.RequiredWaitToWire, model.RequiredWaitFromWire, (*model.RequiredWait).Equal, (*model.RequiredWait).Clone))
	})
	t.Run("DefaultState", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.DefaultState(), canonical.SizeOf(0, 1), model.DefaultStateToWire, model.DefaultStateFromWire, (*model.DefaultState).Equal, (*model.DefaultState).Clone))
	})
	t.Run("DefaultAssignment", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.DefaultAssignment(), canonical.SizeOf(0, 2), model.DefaultAssignmentToWire, model.DefaultAssignmentFromWire, (*model.DefaultAssignment).Equal, (*model.DefaultAssignment).Clone))
	})
	t.Run("StateDependency", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.StateDependency(), canonical.SizeOf(0, 2), model.StateDependencyToWire, model.StateDependencyFromWire, (*model.StateDependency).Equal, (*model.StateDependency).Clone))
	})
	t.Run("InheritItem", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.InheritItem(), canonical.SizeOf(1, 1), model.InheritItemToWire, model.InheritItemFromWire, (*model.InheritItem).Equal, (*model.InheritItem).Clone))
	})
	t.Run("InheritAll", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.InheritAll(), canonical.SizeOf(0, 1), model.InheritAllToWire, model.InheritAllFromWire, (*model.InheritAll).Equal, (*model.InheritAll).Clone))
	})
	t.Run("InheritFields", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.InheritFields(), canonical.SizeOf(0, 1), model.InheritFieldsToWire, model.InheritFieldsFromWire, (*model.InheritFields).Equal, (*model.InheritFields).Clone))
	})
	t.Run("Assignment", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Assignment(), canonical.SizeOf(1, 2), model.AssignmentToWire, model.AssignmentFromWire, (*model.Assignment).Equal, (*model.Assignment).Clone))
	})
	t.Run("Construction", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Construction(), canonical.SizeOf(0, 4), model.ConstructionToWire, model.ConstructionFromWire, (*model.Construction).Equal, (*model.Construction).Clone))
	})
	t.Run("Invocation", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Invocation(), canonical.SizeOf(0, 2), model.InvocationToWire, model.InvocationFromWire, (*model.Invocation).Equal, (*model.Invocation).Clone))
	})
	t.Run("FlushImmediate", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.FlushImmediate(), canonical.SizeOf(0, 0), model.FlushImmediateToWire, model.FlushImmediateFromWire, (*model.FlushImmediate).Equal, (*model.FlushImmediate).Clone))
	})
	t.Run("FlushEach", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.FlushEach(), canonical.SizeOf(0, 2), model.FlushEachToWire, model.FlushEachFromWire, (*model.FlushEach).Equal, (*model.FlushEach).Clone))
	})
	t.Run("IgnoreError", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.IgnoreError(), canonical.SizeOf(0, 0), model.IgnoreErrorToWire, model.IgnoreErrorFromWire, (*model.IgnoreError).Equal, (*model.IgnoreError).Clone))
	})
	t.Run("LogError", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.LogError(), canonical.SizeOf(0, 0), model.LogErrorToWire, model.LogErrorFromWire, (*model.LogError).Equal, (*model.LogError).Clone))
	})
	t.Run("SendError", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SendError(), canonical.SizeOf(0, 2), model.SendErrorToWire, model.SendErrorFromWire, (*model.SendError).Equal, (*model.SendError).Clone))
	})
	t.Run("Route", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Route(), canonical.SizeOf(0, 4), model.RouteToWire, model.RouteFromWire, (*model.Route).Equal, (*model.Route).Clone))
	})
	t.Run("SetRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SetRoute(), canonical.SizeOf(0, 5), model.SetRouteToWire, model.SetRouteFromWire, (*model.SetRoute).Equal, (*model.SetRoute).Clone))
	})
	t.Run("Retry", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Retry(), canonical.SizeOf(0, 2), model.RetryToWire, model.RetryFromWire, (*model.Retry).Equal, (*model.Retry).Clone))
	})
	t.Run("Key", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*model.Key]{
			Clone:  (*model.Key).Clone,
			Decode: model.DecodeKey,
			Draw:   modeltest.Key(),
			Encode: (*model.Key).Encode,
			Equal:  (*model.Key).Equal,
		})
	})
	t.Run("Junction", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Junction(), canonical.SizeOf(2, 9), model.JunctionToWire, model.JunctionFromWire, (*model.Junction).Equal, (*model.Junction).Clone))
	})
	t.Run("UnnestedList", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.UnnestedList(), canonical.SizeOf(0, 2), model.UnnestedListToWire, model.UnnestedListFromWire, (*model.UnnestedList).Equal, (*model.UnnestedList).Clone))
	})
	t.Run("Deduplicator", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Deduplicator(), canonical.SizeOf(1, 9), model.DeduplicatorToWire, model.DeduplicatorFromWire, (*model.Deduplicator).Equal, (*model.Deduplicator).Clone))
	})
	t.Run("Reorderer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Reorderer(), canonical.SizeOf(1, 9), model.ReordererToWire, model.ReordererFromWire, (*model.Reorderer).Equal, (*model.Reorderer).Clone))
	})
	t.Run("WindowBound", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WindowBound(), canonical.SizeOf(1, 1), model.WindowBoundToWire, model.WindowBoundFromWire, (*model.WindowBound).Equal, (*model.WindowBound).Clone))
	})
	t.Run("WindowAlignment", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WindowAlignment(), canonical.SizeOf(1, 2), model.WindowAlignmentToWire, model.WindowAlignmentFromWire, (*model.WindowAlignment).Equal, (*model.WindowAlignment).Clone))
	})
	t.Run("WindowSession", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WindowSession(), canonical.SizeOf(0, 2), model.WindowSessionToWire, model.WindowSessionFromWire, (*model.WindowSession).Equal, (*model.WindowSession).Clone))
	})
	t.Run("WindowCalendar", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WindowCalendar(), canonical.SizeOf(1, 1), model.WindowCalendarToWire, model.WindowCalendarFromWire, (*model.WindowCalendar).Equal, (*model.WindowCalendar).Clone))
	})
	t.Run("WindowEmit", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WindowEmit(), canonical.SizeOf(0, 2), model.WindowEmitToWire, model.WindowEmitFromWire, (*model.WindowEmit).Equal, (*model.WindowEmit).Clone))
	})
	t.Run("WindowLatest", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WindowLatest(), canonical.SizeOf(0, 2), model.WindowLatestToWire, model.WindowLatestFromWire, (*model.WindowLatest).Equal, (*model.WindowLatest).Clone))
	})
	t.Run("RankingKey", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.RankingKey(), canonical.SizeOf(1, 1), model.RankingKeyToWire, model.RankingKeyFromWire, (*model.RankingKey).Equal, (*model.RankingKey).Clone))
	})
	t.Run("Ranking", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Ranking(), canonical.SizeOf(1, 2), model.RankingToWire, model.RankingFromWire, (*model.Ranking).Equal, (*model.Ranking).Clone))
	})
	t.Run("WindowRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WindowRoute(), canonical.SizeOf(0, 5), model.WindowRouteToWire, model.WindowRouteFromWire, (*model.WindowRoute).Equal, (*model.WindowRoute).Clone))
	})
	t.Run("WindowProcessor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WindowProcessor(), canonical.SizeOf(1, 15), model.WindowProcessorToWire, model.WindowProcessorFromWire, (*model.WindowProcessor).Equal, (*model.WindowProcessor).Clone))
	})
	t.Run("TimeoutDrop", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.TimeoutDrop(), canonical.SizeOf(0, 0), model.TimeoutDropToWire, model.TimeoutDropFromWire, (*model.TimeoutDrop).Equal, (*model.TimeoutDrop).Clone))
	})
	t.Run("TimeoutSend", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.TimeoutSend(), canonical.SizeOf(0, 1), model.TimeoutSendToWire, model.TimeoutSendFromWire, (*model.TimeoutSend).Equal, (*model.TimeoutSend).Clone))
	})
	t.Run("CorrelatorSide", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.CorrelatorSide(), canonical.SizeOf(0, 3), model.CorrelatorSideToWire, model.CorrelatorSideFromWire, (*model.CorrelatorSide).Equal, (*model.CorrelatorSide).Clone))
	})
	t.Run("Correlator", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Correlator(), canonical.SizeOf(1, 8), model.CorrelatorToWire, model.CorrelatorFromWire, (*model.Correlator).Equal, (*model.Correlator).Clone))
	})
	t.Run("JoinSide", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.JoinSide(), canonical.SizeOf(0, 2), model.JoinSideToWire, model.JoinSideFromWire, (*model.JoinSide).Equal, (*model.JoinSide).Clone))
	})
	t.Run("JoinTiming", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.JoinTiming(), canonical.SizeOf(0, 2), model.JoinTimingToWire, model.JoinTimingFromWire, (*model.JoinTiming).Equal, (*model.JoinTiming).Clone))
	})
	t.Run("JoinTable", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.JoinTable(), canonical.SizeOf(0, 2), model.JoinTableToWire, model.JoinTableFromWire, (*model.JoinTable).Equal, (*model.JoinTable).Clone))
	})
	t.Run("MatchLatest", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.MatchLatest(), canonical.SizeOf(0, 2), model.MatchLatestToWire, model.MatchLatestFromWire, (*model.MatchLatest).Equal, (*model.MatchLatest).Clone))
	})
	t.Run("MatchAsof", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.MatchAsof(), canonical.SizeOf(0, 2), model.MatchAsofToWire, model.MatchAsofFromWire, (*model.MatchAsof).Equal, (*model.MatchAsof).Clone))
	})
	t.Run("MatchWithin", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.MatchWithin(), canonical.SizeOf(0, 3), model.MatchWithinToWire, model.MatchWithinFromWire, (*model.MatchWithin).Equal, (*model.MatchWithin).Clone))
	})
	t.Run("Join", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Join(), canonical.SizeOf(1, 8), model.JoinToWire, model.JoinFromWire, (*model.Join).Equal, (*model.Join).Clone))
	})
	t.Run("PostgresLookup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.PostgresLookup(), canonical.SizeOf(0, 3), model.PostgresLookupToWire, model.PostgresLookupFromWire, (*model.PostgresLookup).Equal, (*model.PostgresLookup).Clone))
	})
	t.Run("RedisLookup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.RedisLookup(), canonical.SizeOf(1, 2), model.RedisLookupToWire, model.RedisLookupFromWire, (*model.RedisLookup).Equal, (*model.RedisLookup).Clone))
	})
	t.Run("HTTPLookup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.HTTPLookup(), canonical.SizeOf(1, 4), model.HTTPLookupToWire, model.HTTPLookupFromWire, (*model.HTTPLookup).Equal, (*model.HTTPLookup).Clone))
	})
	t.Run("LookupJoin", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.LookupJoin(), canonical.SizeOf(1, 8), model.LookupJoinToWire, model.LookupJoinFromWire, (*model.LookupJoin).Equal, (*model.LookupJoin).Clone))
	})
	t.Run("TensorDimension", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.TensorDimension(), canonical.SizeOf(1, 0), model.TensorDimensionToWire, model.TensorDimensionFromWire, (*model.TensorDimension).Equal, (*model.TensorDimension).Clone))
	})
	t.Run("Tensor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Tensor(), canonical.SizeOf(1, 2), model.TensorToWire, model.TensorFromWire, (*model.Tensor).Equal, (*model.Tensor).Clone))
	})
	t.Run("TensorInput", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.TensorInput(), canonical.SizeOf(0, 2), model.TensorInputToWire, model.TensorInputFromWire, (*model.TensorInput).Equal, (*model.TensorInput).Clone))
	})
	t.Run("Inferencer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Inferencer(), canonical.SizeOf(1, 11), model.InferencerToWire, model.InferencerFromWire, (*model.Inferencer).Equal, (*model.Inferencer).Clone))
	})
	t.Run("GuestRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.GuestRoute(), canonical.SizeOf(0, 4), model.GuestRouteToWire, model.GuestRouteFromWire, (*model.GuestRoute).Equal, (*model.GuestRoute).Clone))
	})
	t.Run("WASMProcessor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WASMProcessor(), canonical.SizeOf(3, 9), model.WASMProcessorToWire, model.WASMProcessorFromWire, (*model.WASMProcessor).Equal, (*model.WASMProcessor).Clone))
	})
	t.Run("SinkNoAck", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SinkNoAck(), canonical.SizeOf(0, 1), model.SinkNoAckToWire, model.SinkNoAckFromWire, (*model.SinkNoAck).Equal, (*model.SinkNoAck).Clone))
	})
	t.Run("SinkAckSequential", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SinkAckSequential(), canonical.SizeOf(0, 2), model.SinkAckSequentialToWire, model.SinkAckSequentialFromWire, (*model.SinkAckSequential).Equal, (*model.SinkAckSequential).Clone))
	})
	t.Run("SinkAckParallel", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SinkAckParallel(), canonical.SizeOf(1, 2), model.SinkAckParallelToWire, model.SinkAckParallelFromWire, (*model.SinkAckParallel).Equal, (*model.SinkAckParallel).Clone))
	})
	t.Run("KafkaSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.KafkaSink(), canonical.SizeOf(1, 4), model.KafkaSinkToWire, model.KafkaSinkFromWire, (*model.KafkaSink).Equal, (*model.KafkaSink).Clone))
	})
	t.Run("NatsSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.NatsSink(), canonical.SizeOf(0, 3), model.NatsSinkToWire, model.NatsSinkFromWire, (*model.NatsSink).Equal, (*model.NatsSink).Clone))
	})
	t.Run("PulsarSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.PulsarSink(), canonical.SizeOf(0, 3), model.PulsarSinkToWire, model.PulsarSinkFromWire, (*model.PulsarSink).Equal, (*model.PulsarSink).Clone))
	})
	t.Run("RabbitMQSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.RabbitMQSink(), canonical.SizeOf(0, 3), model.RabbitMQSinkToWire, model.RabbitMQSinkFromWire, (*model.RabbitMQSink).Equal, (*model.RabbitMQSink).Clone))
	})
	t.Run("RedisSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.RedisSink(), canonical.SizeOf(0, 3), model.RedisSinkToWire, model.RedisSinkFromWire, (*model.RedisSink).Equal, (*model.RedisSink).Clone))
	})
	t.Run("RedisStreamSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.RedisStreamSink(), canonical.SizeOf(2, 4), model.RedisStreamSinkToWire, model.RedisStreamSinkFromWire, (*model.RedisStreamSink).Equal, (*model.RedisStreamSink).Clone))
	})
	t.Run("MQTTSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.MQTTSink(), canonical.SizeOf(1, 3), model.MQTTSinkToWire, model.MQTTSinkFromWire, (*model.MQTTSink).Equal, (*model.MQTTSink).Clone))
	})
	t.Run("ZeroMQSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ZeroMQSink(), canonical.SizeOf(0, 2), model.ZeroMQSinkToWire, model.ZeroMQSinkFromWire, (*model.ZeroMQSink).Equal, (*model.ZeroMQSink).Clone))
	})
	t.Run("FIFOGroupBranch", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.FIFOGroupBranch(), canonical.SizeOf(0, 0), model.FIFOGroupBranchToWire, model.FIFOGroupBranchFromWire, (*model.FIFOGroupBranch).Equal, (*model.FIFOGroupBranch).Clone))
	})
	t.Run("FIFOGroupValue", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.FIFOGroupValue(), canonical.SizeOf(0, 1), model.FIFOGroupValueToWire, model.FIFOGroupValueFromWire, (*model.FIFOGroupValue).Equal, (*model.FIFOGroupValue).Clone))
	})
	t.Run("SQSSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SQSSink(), canonical.SizeOf(1, 4), model.SQSSinkToWire, model.SQSSinkFromWire, (*model.SQSSink).Equal, (*model.SQSSink).Clone))
	})
	t.Run("SentrySink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SentrySink(), canonical.SizeOf(0, 2), model.SentrySinkToWire, model.SentrySinkFromWire, (*model.SentrySink).Equal, (*model.SentrySink).Clone))
	})
	t.Run("SyslogSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SyslogSink(), canonical.SizeOf(0, 2), model.SyslogSinkToWire, model.SyslogSinkFromWire, (*model.SyslogSink).Equal, (*model.SyslogSink).Clone))
	})
	t.Run("ColumnValue", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ColumnValue(), canonical.SizeOf(0, 2), model.ColumnValueToWire, model.ColumnValueFromWire, (*model.ColumnValue).Equal, (*model.ColumnValue).Clone))
	})
	t.Run("Conflict", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Conflict(), canonical.SizeOf(1, 3), model.ConflictToWire, model.ConflictFromWire, (*model.Conflict).Equal, (*model.Conflict).Clone))
	})
	t.Run("ClickhouseSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ClickhouseSink(), canonical.SizeOf(1, 4), model.ClickhouseSinkToWire, model.ClickhouseSinkFromWire, (*model.ClickhouseSink).Equal, (*model.ClickhouseSink).Clone))
	})
	t.Run("PostgresSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.PostgresSink(), canonical.SizeOf(1, 5), model.PostgresSinkToWire, model.PostgresSinkFromWire, (*model.PostgresSink).Equal, (*model.PostgresSink).Clone))
	})
	t.Run("MySQLSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.MySQLSink(), canonical.SizeOf(1, 5), model.MySQLSinkToWire, model.MySQLSinkFromWire, (*model.MySQLSink).Equal, (*model.MySQLSink).Clone))
	})
	t.Run("MongoDBSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.MongoDBSink(), canonical.SizeOf(1, 5), model.MongoDBSinkToWire, model.MongoDBSinkFromWire, (*model.MongoDBSink).Equal, (*model.MongoDBSink).Clone))
	})
	t.Run("CommitPolicy", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.CommitPolicy(), canonical.SizeOf(0, 2), model.CommitPolicyToWire, model.CommitPolicyFromWire, (*model.CommitPolicy).Equal, (*model.CommitPolicy).Clone))
	})
	t.Run("IcebergSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.IcebergSink(), canonical.SizeOf(1, 7), model.IcebergSinkToWire, model.IcebergSinkFromWire, (*model.IcebergSink).Equal, (*model.IcebergSink).Clone))
	})
	t.Run("Objects", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Objects(), canonical.SizeOf(1, 3), model.ObjectsToWire, model.ObjectsFromWire, (*model.Objects).Equal, (*model.Objects).Clone))
	})
	t.Run("ParquetSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ParquetSink(), canonical.SizeOf(1, 4), model.ParquetSinkToWire, model.ParquetSinkFromWire, (*model.ParquetSink).Equal, (*model.ParquetSink).Clone))
	})
	t.Run("LinesSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.LinesSink(), canonical.SizeOf(1, 3), model.LinesSinkToWire, model.LinesSinkFromWire, (*model.LinesSink).Equal, (*model.LinesSink).Clone))
	})
	t.Run("HTTPSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.HTTPSink(), canonical.SizeOf(0, 4), model.HTTPSinkToWire, model.HTTPSinkFromWire, (*model.HTTPSink).Equal, (*model.HTTPSink).Clone))
	})
	t.Run("ClientSink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ClientSink(), canonical.SizeOf(0, 3), model.ClientSinkToWire, model.ClientSinkFromWire, (*model.ClientSink).Equal, (*model.ClientSink).Clone))
	})
	t.Run("ClientBatch", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ClientBatch(), canonical.SizeOf(1, 1), model.ClientBatchToWire, model.ClientBatchFromWire, (*model.ClientBatch).Equal, (*model.ClientBatch).Clone))
	})
	t.Run("Emitter", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*model.Emitter]{
			Clone:  (*model.Emitter).Clone,
			Decode: model.DecodeEmitter,
			Draw:   modeltest.Emitter(),
			Encode: (*model.Emitter).Encode,
			Equal:  (*model.Emitter).Equal,
		})
	})
	t.Run("EmitterInput", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.EmitterInput(), canonical.SizeOf(0, 2), model.EmitterInputToWire, model.EmitterInputFromWire, (*model.EmitterInput).Equal, (*model.EmitterInput).Clone))
	})
	t.Run("AckSequential", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.AckSequential(), canonical.SizeOf(0, 2), model.AckSequentialToWire, model.AckSequentialFromWire, (*model.AckSequential).Equal, (*model.AckSequential).Clone))
	})
	t.Run("AckParallel", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.AckParallel(), canonical.SizeOf(1, 3), model.AckParallelToWire, model.AckParallelFromWire, (*model.AckParallel).Equal, (*model.AckParallel).Clone))
	})
	t.Run("NoAckSequential", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.NoAckSequential(), canonical.SizeOf(0, 0), model.NoAckSequentialToWire, model.NoAckSequentialFromWire, (*model.NoAckSequential).Equal, (*model.NoAckSequential).Clone))
	})
	t.Run("NoAckParallel", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.NoAckParallel(), canonical.SizeOf(0, 0), model.NoAckParallelToWire, model.NoAckParallelFromWire, (*model.NoAckParallel).Equal, (*model.NoAckParallel).Clone))
	})
	t.Run("EndpointAck", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.EndpointAck(), canonical.SizeOf(1, 1), model.EndpointAckToWire, model.EndpointAckFromWire, (*model.EndpointAck).Equal, (*model.EndpointAck).Clone))
	})
	t.Run("EndpointSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.EndpointSource(), canonical.SizeOf(0, 2), model.EndpointSourceToWire, model.EndpointSourceFromWire, (*model.EndpointSource).Equal, (*model.EndpointSource).Clone))
	})
	t.Run("NatsSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.NatsSource(), canonical.SizeOf(1, 3), model.NatsSourceToWire, model.NatsSourceFromWire, (*model.NatsSource).Equal, (*model.NatsSource).Clone))
	})
	t.Run("KafkaSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.KafkaSource(), canonical.SizeOf(2, 5), model.KafkaSourceToWire, model.KafkaSourceFromWire, (*model.KafkaSource).Equal, (*model.KafkaSource).Clone))
	})
	t.Run("HTTPSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.HTTPSource(), canonical.SizeOf(0, 4), model.HTTPSourceToWire, model.HTTPSourceFromWire, (*model.HTTPSource).Equal, (*model.HTTPSource).Clone))
	})
	t.Run("NextPage", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.NextPage(), canonical.SizeOf(1, 2), model.NextPageToWire, model.NextPageFromWire, (*model.NextPage).Equal, (*model.NextPage).Clone))
	})
	t.Run("PollCursor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.PollCursor(), canonical.SizeOf(0, 2), model.PollCursorToWire, model.PollCursorFromWire, (*model.PollCursor).Equal, (*model.PollCursor).Clone))
	})
	t.Run("JetStreamSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.JetStreamSource(), canonical.SizeOf(2, 5), model.JetStreamSourceToWire, model.JetStreamSourceFromWire, (*model.JetStreamSource).Equal, (*model.JetStreamSource).Clone))
	})
	t.Run("RedisStreamSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.RedisStreamSource(), canonical.SizeOf(1, 5), model.RedisStreamSourceToWire, model.RedisStreamSourceFromWire, (*model.RedisStreamSource).Equal, (*model.RedisStreamSource).Clone))
	})
	t.Run("PostgresSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.PostgresSource(), canonical.SizeOf(1, 4), model.PostgresSourceToWire, model.PostgresSourceFromWire, (*model.PostgresSource).Equal, (*model.PostgresSource).Clone))
	})
	t.Run("FileSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.FileSource(), canonical.SizeOf(1, 5), model.FileSourceToWire, model.FileSourceFromWire, (*model.FileSource).Equal, (*model.FileSource).Clone))
	})
	t.Run("PrometheusSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.PrometheusSource(), canonical.SizeOf(0, 3), model.PrometheusSourceToWire, model.PrometheusSourceFromWire, (*model.PrometheusSource).Equal, (*model.PrometheusSource).Clone))
	})
	t.Run("PulsarSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.PulsarSource(), canonical.SizeOf(1, 4), model.PulsarSourceToWire, model.PulsarSourceFromWire, (*model.PulsarSource).Equal, (*model.PulsarSource).Clone))
	})
	t.Run("QueueParallel", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.QueueParallel(), canonical.SizeOf(1, 1), model.QueueParallelToWire, model.QueueParallelFromWire, (*model.QueueParallel).Equal, (*model.QueueParallel).Clone))
	})
	t.Run("RabbitMQSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.RabbitMQSource(), canonical.SizeOf(1, 4), model.RabbitMQSourceToWire, model.RabbitMQSourceFromWire, (*model.RabbitMQSource).Equal, (*model.RabbitMQSource).Clone))
	})
	t.Run("SQSSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SQSSource(), canonical.SizeOf(1, 4), model.SQSSourceToWire, model.SQSSourceFromWire, (*model.SQSSource).Equal, (*model.SQSSource).Clone))
	})
	t.Run("RedisSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.RedisSource(), canonical.SizeOf(0, 2), model.RedisSourceToWire, model.RedisSourceFromWire, (*model.RedisSource).Equal, (*model.RedisSource).Clone))
	})
	t.Run("MQTTSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.MQTTSource(), canonical.SizeOf(2, 3), model.MQTTSourceToWire, model.MQTTSourceFromWire, (*model.MQTTSource).Equal, (*model.MQTTSource).Clone))
	})
	t.Run("ZeroMQSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ZeroMQSource(), canonical.SizeOf(0, 1), model.ZeroMQSourceToWire, model.ZeroMQSourceFromWire, (*model.ZeroMQSource).Equal, (*model.ZeroMQSource).Clone))
	})
	t.Run("WebsocketsSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.WebsocketsSource(), canonical.SizeOf(0, 1), model.WebsocketsSourceToWire, model.WebsocketsSourceFromWire, (*model.WebsocketsSource).Equal, (*model.WebsocketsSource).Clone))
	})
	t.Run("SyslogSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.SyslogSource(), canonical.SizeOf(0, 1), model.SyslogSourceToWire, model.SyslogSourceFromWire, (*model.SyslogSource).Equal, (*model.SyslogSource).Clone))
	})
	t.Run("ClientSource", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.ClientSource(), canonical.SizeOf(0, 3), model.ClientSourceToWire, model.ClientSourceFromWire, (*model.ClientSource).Equal, (*model.ClientSource).Clone))
	})
	t.Run("QuiesceSuspend", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.QuiesceSuspend(), canonical.SizeOf(0, 0), model.QuiesceSuspendToWire, model.QuiesceSuspendFromWire, (*model.QuiesceSuspend).Equal, (*model.QuiesceSuspend).Clone))
	})
	t.Run("QuiesceBuffer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.QuiesceBuffer(), canonical.SizeOf(1, 1), model.QuiesceBufferToWire, model.QuiesceBufferFromWire, (*model.QuiesceBuffer).Equal, (*model.QuiesceBuffer).Clone))
	})
	t.Run("QuiesceDrop", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.QuiesceDrop(), canonical.SizeOf(0, 0), model.QuiesceDropToWire, model.QuiesceDropFromWire, (*model.QuiesceDrop).Equal, (*model.QuiesceDrop).Clone))
	})
	t.Run("QuiesceReject", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.QuiesceReject(), canonical.SizeOf(0, 1), model.QuiesceRejectToWire, model.QuiesceRejectFromWire, (*model.QuiesceReject).Equal, (*model.QuiesceReject).Clone))
	})
	t.Run("TimestampNow", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.TimestampNow(), canonical.SizeOf(0, 0), model.TimestampNowToWire, model.TimestampNowFromWire, (*model.TimestampNow).Equal, (*model.TimestampNow).Clone))
	})
	t.Run("TimestampAt", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.TimestampAt(), canonical.SizeOf(1, 1), model.TimestampAtToWire, model.TimestampAtFromWire, (*model.TimestampAt).Equal, (*model.TimestampAt).Clone))
	})
	t.Run("BranchAssignment", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.BranchAssignment(), canonical.SizeOf(1, 2), model.BranchAssignmentToWire, model.BranchAssignmentFromWire, (*model.BranchAssignment).Equal, (*model.BranchAssignment).Clone))
	})
	t.Run("EntryRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.EntryRoute(), canonical.SizeOf(0, 6), model.EntryRouteToWire, model.EntryRouteFromWire, (*model.EntryRoute).Equal, (*model.EntryRoute).Clone))
	})
	t.Run("GeneralRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.GeneralRoute(), canonical.SizeOf(0, 2), model.GeneralRouteToWire, model.GeneralRouteFromWire, (*model.GeneralRoute).Equal, (*model.GeneralRoute).Clone))
	})
	t.Run("Ingestor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*model.Ingestor]{
			Clone:  (*model.Ingestor).Clone,
			Decode: model.DecodeIngestor,
			Draw:   modeltest.Ingestor(),
			Encode: (*model.Ingestor).Encode,
			Equal:  (*model.Ingestor).Equal,
		})
	})
	t.Run("Reingestor", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Reingestor(), canonical.SizeOf(1, 6), model.ReingestorToWire, model.ReingestorFromWire, (*model.Reingestor).Equal, (*model.Reingestor).Clone))
	})
	t.Run("Generator", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(modeltest.Generator(), canonical.SizeOf(0, 5), model.GeneratorToWire, model.GeneratorFromWire, (*model.Generator).Equal, (*model.Generator).Clone))
	})
	t.Run("CodecWire", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.CodecWire(), model.CodecWireToWire, model.CodecWireFromWire, model.EqualCodecWire, model.CloneCodecWire))
	})
	t.Run("SignalingStep", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.SignalingStep(), model.SignalingStepToWire, model.SignalingStepFromWire, model.EqualSignalingStep, model.CloneSignalingStep))
	})
	t.Run("Expression", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[model.Expression]{
			Clone:  model.CloneExpression,
			Decode: model.DecodeExpression,
			Draw:   modeltest.Expression(),
			Encode: model.EncodeExpression,
			Equal:  model.EqualExpression,
		})
	})
	t.Run("Inherit", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.Inherit(), model.InheritToWire, model.InheritFromWire, model.EqualInherit, model.CloneInherit))
	})
	t.Run("Flush", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.Flush(), model.FlushToWire, model.FlushFromWire, model.EqualFlush, model.CloneFlush))
	})
	t.Run("MessageError", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.MessageError(), model.MessageErrorToWire, model.MessageErrorFromWire, model.EqualMessageError, model.CloneMessageError))
	})
	t.Run("StatePolicy", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.StatePolicy(), model.StatePolicyToWire, model.StatePolicyFromWire, model.EqualStatePolicy, model.CloneStatePolicy))
	})
	t.Run("Model", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[model.Model]{
			Clone:  model.CloneModel,
			Decode: model.DecodeModel,
			Draw:   modeltest.Model(),
			Encode: model.EncodeModel,
			Equal:  model.EqualModel,
		})
	})
	t.Run("TimeoutAction", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.TimeoutAction(), model.TimeoutActionToWire, model.TimeoutActionFromWire, model.EqualTimeoutAction, model.CloneTimeoutAction))
	})
	t.Run("JoinMatch", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.JoinMatch(), model.JoinMatchToWire, model.JoinMatchFromWire, model.EqualJoinMatch, model.CloneJoinMatch))
	})
	t.Run("LookupTarget", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.LookupTarget(), model.LookupTargetToWire, model.LookupTargetFromWire, model.EqualLookupTarget, model.CloneLookupTarget))
	})
	t.Run("SinkMode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.SinkMode(), model.SinkModeToWire, model.SinkModeFromWire, model.EqualSinkMode, model.CloneSinkMode))
	})
	t.Run("FIFOGroup", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.FIFOGroup(), model.FIFOGroupToWire, model.FIFOGroupFromWire, model.EqualFIFOGroup, model.CloneFIFOGroup))
	})
	t.Run("Sink", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.Sink(), model.SinkToWire, model.SinkFromWire, model.EqualSink, model.CloneSink))
	})
	t.Run("SourceMode", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.SourceMode(), model.SourceModeToWire, model.SourceModeFromWire, model.EqualSourceMode, model.CloneSourceMode))
	})
	t.Run("Source", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.Source(), model.SourceToWire, model.SourceFromWire, model.EqualSource, model.CloneSource))
	})
	t.Run("Quiesce", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.Quiesce(), model.QuiesceToWire, model.QuiesceFromWire, model.EqualQuiesce, model.CloneQuiesce))
	})
	t.Run("Timestamp", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(modeltest.Timestamp(), model.TimestampToWire, model.TimestampFromWire, model.EqualTimestamp, model.CloneTimestamp))
	})
}
func FuzzDecodeChange(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Struct(modeltest.Change(), canonical.SizeOf(1, 2), model.ChangeToWire, model.ChangeFromWire, (*model.Change).Equal, (*model.Change).Clone))
}
func FuzzDecodeReference(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Struct(modeltest.Reference(), canonical.SizeOf(1, 3), model.ReferenceToWire, model.ReferenceFromWire, (*model.Reference).Equal, (*model.Reference).Clone))
}
func FuzzDecodeKey(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*model.Key]{
		Clone:  (*model.Key).Clone,
		Decode: model.DecodeKey,
		Draw:   modeltest.Key(),
		Encode: (*model.Key).Encode,
		Equal:  (*model.Key).Equal,
	})
}
func FuzzDecodeModel(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[model.Model]{
		Clone:  model.CloneModel,
		Decode: model.DecodeModel,
		Draw:   modeltest.Model(),
		Encode: model.EncodeModel,
		Equal:  model.EqualModel,
	})
}
