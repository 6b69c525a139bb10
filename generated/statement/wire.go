// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

import (
	"nervix/generated/canonical"
	"nervix/generated/datatype"
	"nervix/generated/model"
)

// AddFieldToWire fills the wire form of the record.
func AddFieldToWire(e *canonical.Encoder, v *AddField) {
	if e.Enter("field", 0, canonical.SizeOf(1, 2)) {
		model.SchemaFieldToWire(e, &v.Field)
		e.Leave()
	}
}

// AddFieldFromWire reads the wire form of the record.
func AddFieldFromWire(d *canonical.Decoder, v *AddField) {
	if d.Enter("field", 0) {
		model.SchemaFieldFromWire(d, &v.Field)
		d.Leave()
	}
}

// AddWireFieldToWire fills the wire form of the record.
func AddWireFieldToWire(e *canonical.Encoder, v *AddWireField) {
	if e.Enter("field", 0, v.Field.WireSize()) {
		model.WireJSONFieldToWire(e, &v.Field)
		e.Leave()
	}
}

// AddWireFieldFromWire reads the wire form of the record.
func AddWireFieldFromWire(d *canonical.Decoder, v *AddWireField) {
	if d.Enter("field", 0) {
		model.WireJSONFieldFromWire(d, &v.Field)
		d.Leave()
	}
}

// AddAVROFieldToWire fills the wire form of the record.
func AddAVROFieldToWire(e *canonical.Encoder, v *AddAVROField) {
	if e.Enter("field", 0, canonical.SizeOf(1, 2)) {
		model.WireAVROFieldToWire(e, &v.Field)
		e.Leave()
	}
}

// AddAVROFieldFromWire reads the wire form of the record.
func AddAVROFieldFromWire(d *canonical.Decoder, v *AddAVROField) {
	if d.Enter("field", 0) {
		model.WireAVROFieldFromWire(d, &v.Field)
		d.Leave()
	}
}

// DropFieldToWire fills the wire form of the record.
func DropFieldToWire(e *canonical.Encoder, v *DropField) {
	e.Text("field", 0, v.Field)
}

// DropFieldFromWire reads the wire form of the record.
func DropFieldFromWire(d *canonical.Decoder, v *DropField) {
	v.Field = d.Text("field", 0)
}

// RenameFieldToWire fills the wire form of the record.
func RenameFieldToWire(e *canonical.Encoder, v *RenameField) {
	e.Text("field", 0, v.Field)
	e.Text("to", 1, v.To)
}

// RenameFieldFromWire reads the wire form of the record.
func RenameFieldFromWire(d *canonical.Decoder, v *RenameField) {
	v.Field = d.Text("field", 0)
	v.To = d.Text("to", 1)
}

// SetFieldTypeToWire fills the wire form of the record.
func SetFieldTypeToWire(e *canonical.Encoder, v *SetFieldType) {
	e.Text("field", 0, v.Field)
	if e.Enter("type", 1, canonical.SizeOf(1, 1)) {
		datatype.TypeToWire(e, &v.Type)
		e.Leave()
	}
}

// SetFieldTypeFromWire reads the wire form of the record.
func SetFieldTypeFromWire(d *canonical.Decoder, v *SetFieldType) {
	v.Field = d.Text("field", 0)
	if d.Enter("type", 1) {
		datatype.TypeFromWire(d, &v.Type)
		d.Leave()
	}
}

// SetWireFieldTypeToWire fills the wire form of the record.
func SetWireFieldTypeToWire(e *canonical.Encoder, v *SetWireFieldType) {
	e.Text("field", 0, v.Field)
	e.Enum("type", 0, uint8(v.Type), 7)
}

// SetWireFieldTypeFromWire reads the wire form of the record.
func SetWireFieldTypeFromWire(d *canonical.Decoder, v *SetWireFieldType) {
	v.Field = d.Text("field", 0)
	v.Type = model.JSONType(d.Enum("type", 0, 7))
}

// SetAVROFieldTypeToWire fills the wire form of the record.
func SetAVROFieldTypeToWire(e *canonical.Encoder, v *SetAVROFieldType) {
	e.Text("field", 0, v.Field)
	e.Enum("type", 0, uint8(v.Type), 13)
}

// SetAVROFieldTypeFromWire reads the wire form of the record.
func SetAVROFieldTypeFromWire(d *canonical.Decoder, v *SetAVROFieldType) {
	v.Field = d.Text("field", 0)
	v.Type = model.AVROType(d.Enum("type", 0, 13))
}

// SetFieldOptionalToWire fills the wire form of the record.
func SetFieldOptionalToWire(e *canonical.Encoder, v *SetFieldOptional) {
	e.Text("field", 0, v.Field)
	e.Bool(0, v.Optional)
}

// SetFieldOptionalFromWire reads the wire form of the record.
func SetFieldOptionalFromWire(d *canonical.Decoder, v *SetFieldOptional) {
	v.Field = d.Text("field", 0)
	v.Optional = d.Bool(0)
}

// SetFieldSensitiveToWire fills the wire form of the record.
func SetFieldSensitiveToWire(e *canonical.Encoder, v *SetFieldSensitive) {
	e.Text("field", 0, v.Field)
	e.Bool(0, v.Sensitive)
}

// SetFieldSensitiveFromWire reads the wire form of the record.
func SetFieldSensitiveFromWire(d *canonical.Decoder, v *SetFieldSensitive) {
	v.Field = d.Text("field", 0)
	v.Sensitive = d.Bool(0)
}

// SetFieldExternalToWire fills the wire form of the record.
func SetFieldExternalToWire(e *canonical.Encoder, v *SetFieldExternal) {
	e.Text("field", 0, v.Field)
	if v.External != nil {
		e.Bool(0, true)
		e.Text("external", 1, *v.External)
	}
}

// SetFieldExternalFromWire reads the wire form of the record.
func SetFieldExternalFromWire(d *canonical.Decoder, v *SetFieldExternal) {
	v.Field = d.Text("field", 0)
	if d.Bool(0) {
		v.External = new(d.Text("external", 1))
	}
}

// SetWireModeToWire fills the wire form of the record.
func SetWireModeToWire(e *canonical.Encoder, v *SetWireMode) {
	e.Enum("mode", 0, uint8(v.Mode), 2)
}

// SetWireModeFromWire reads the wire form of the record.
func SetWireModeFromWire(d *canonical.Decoder, v *SetWireMode) {
	v.Mode = model.WireMode(d.Enum("mode", 0, 2))
}

// SetPartitionsToWire fills the wire form of the record.
func SetPartitionsToWire(e *canonical.Encoder, v *SetPartitions) {
	e.Uint64(0, v.Partitions)
}

// SetPartitionsFromWire reads the wire form of the record.
func SetPartitionsFromWire(d *canonical.Decoder, v *SetPartitions) {
	v.Partitions = d.Uint64(0)
}

// SetCapacityToWire fills the wire form of the record.
func SetCapacityToWire(e *canonical.Encoder, v *SetCapacity) {
	e.Uint64(0, v.Capacity)
}

// SetCapacityFromWire reads the wire form of the record.
func SetCapacityFromWire(d *canonical.Decoder, v *SetCapacity) {
	v.Capacity = d.Uint64(0)
}

// SetSchemaToWire fills the wire form of the record.
func SetSchemaToWire(e *canonical.Encoder, v *SetSchema) {
	e.Text("schema", 0, v.Schema)
}

// SetSchemaFromWire reads the wire form of the record.
func SetSchemaFromWire(d *canonical.Decoder, v *SetSchema) {
	v.Schema = d.Text("schema", 0)
}

// SetBranchingToWire fills the wire form of the record.
func SetBranchingToWire(e *canonical.Encoder, v *SetBranching) {
	if e.Enter("branching", 0, canonical.SizeOf(0, 1)) {
		model.BranchingToWire(e, &v.Branching)
		e.Leave()
	}
}

// SetBranchingFromWire reads the wire form of the record.
func SetBranchingFromWire(d *canonical.Decoder, v *SetBranching) {
	if d.Enter("branching", 0) {
		model.BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
}

// SetMaterializedToWire fills the wire form of the record.
func SetMaterializedToWire(e *canonical.Encoder, v *SetMaterialized) {
	e.Bool(0, v.Materialized)
}

// SetMaterializedFromWire reads the wire form of the record.
func SetMaterializedFromWire(d *canonical.Decoder, v *SetMaterialized) {
	v.Materialized = d.Bool(0)
}

// SetSourceToWire fills the wire form of the record.
func SetSourceToWire(e *canonical.Encoder, v *SetSource) {
	if e.Enter("source", 0, canonical.UnionSize()) {
		model.SourceToWire(e, v.Source)
		e.Leave()
	}
	e.Bool(0, v.OpenMode)
}

// SetSourceFromWire reads the wire form of the record.
func SetSourceFromWire(d *canonical.Decoder, v *SetSource) {
	if d.Enter("source", 0) {
		v.Source = model.SourceFromWire(d)
		d.Leave()
	}
	v.OpenMode = d.Bool(0)
}

// SetDecodingToWire fills the wire form of the record.
func SetDecodingToWire(e *canonical.Encoder, v *SetDecoding) {
	e.Text("codec", 0, v.Codec)
}

// SetDecodingFromWire reads the wire form of the record.
func SetDecodingFromWire(d *canonical.Decoder, v *SetDecoding) {
	v.Codec = d.Text("codec", 0)
}

// SetTimestampToWire fills the wire form of the record.
func SetTimestampToWire(e *canonical.Encoder, v *SetTimestamp) {
	if v.Timestamp != nil && e.Enter("timestamp", 0, canonical.UnionSize()) {
		model.TimestampToWire(e, v.Timestamp)
		e.Leave()
	}
}

// SetTimestampFromWire reads the wire form of the record.
func SetTimestampFromWire(d *canonical.Decoder, v *SetTimestamp) {
	if d.Has(0) && d.Enter("timestamp", 0) {
		v.Timestamp = model.TimestampFromWire(d)
		d.Leave()
	}
}

// SetQuiesceToWire fills the wire form of the record.
func SetQuiesceToWire(e *canonical.Encoder, v *SetQuiesce) {
	if e.Enter("quiesce", 0, canonical.UnionSize()) {
		model.QuiesceToWire(e, v.Quiesce)
		e.Leave()
	}
}

// SetQuiesceFromWire reads the wire form of the record.
func SetQuiesceFromWire(d *canonical.Decoder, v *SetQuiesce) {
	if d.Enter("quiesce", 0) {
		v.Quiesce = model.QuiesceFromWire(d)
		d.Leave()
	}
}

// SetGeneralErrorToWire fills the wire form of the record.
func SetGeneralErrorToWire(e *canonical.Encoder, v *SetGeneralError) {
	e.Enum("action", 0, uint8(v.Action), 2)
	if v.Route != nil && e.Enter("route", 0, canonical.SizeOf(0, 2)) {
		model.GeneralRouteToWire(e, v.Route)
		e.Leave()
	}
}

// SetGeneralErrorFromWire reads the wire form of the record.
func SetGeneralErrorFromWire(d *canonical.Decoder, v *SetGeneralError) {
	v.Action = model.ErrorAction(d.Enum("action", 0, 2))
	if d.Has(0) && d.Enter("route", 0) {
		v.Route = new(model.GeneralRoute)
		model.GeneralRouteFromWire(d, v.Route)
		d.Leave()
	}
}

// AddInputToWire fills the wire form of the record.
func AddInputToWire(e *canonical.Encoder, v *AddInput) {
	if e.Enter("input", 0, canonical.SizeOf(0, 2)) {
		model.InputToWire(e, &v.Input)
		e.Leave()
	}
}

// AddInputFromWire reads the wire form of the record.
func AddInputFromWire(d *canonical.Decoder, v *AddInput) {
	if d.Enter("input", 0) {
		model.InputFromWire(d, &v.Input)
		d.Leave()
	}
}

// DropInputToWire fills the wire form of the record.
func DropInputToWire(e *canonical.Encoder, v *DropInput) {
	e.Text("relay", 0, v.Relay)
}

// DropInputFromWire reads the wire form of the record.
func DropInputFromWire(d *canonical.Decoder, v *DropInput) {
	v.Relay = d.Text("relay", 0)
}

// SetInputWhereToWire fills the wire form of the record.
func SetInputWhereToWire(e *canonical.Encoder, v *SetInputWhere) {
	e.Text("relay", 0, v.Relay)
	if v.Where != nil && e.Enter("where", 1, canonical.UnionSize()) {
		model.ExpressionToWire(e, v.Where)
		e.Leave()
	}
}

// SetInputWhereFromWire reads the wire form of the record.
func SetInputWhereFromWire(d *canonical.Decoder, v *SetInputWhere) {
	v.Relay = d.Text("relay", 0)
	if d.Has(1) && d.Enter("where", 1) {
		v.Where = model.ExpressionFromWire(d)
		d.Leave()
	}
}

// SetCollectToWire fills the wire form of the record.
func SetCollectToWire(e *canonical.Encoder, v *SetCollect) {
	if v.Collect != nil && e.Enter("collect", 0, canonical.SizeOf(0, 2)) {
		model.CollectToWire(e, v.Collect)
		e.Leave()
	}
}

// SetCollectFromWire reads the wire form of the record.
func SetCollectFromWire(d *canonical.Decoder, v *SetCollect) {
	if d.Has(0) && d.Enter("collect", 0) {
		v.Collect = new(model.Collect)
		model.CollectFromWire(d, v.Collect)
		d.Leave()
	}
}

// SetFilterToWire fills the wire form of the record.
func SetFilterToWire(e *canonical.Encoder, v *SetFilter) {
	if v.Filter != nil && e.Enter("filter", 0, canonical.UnionSize()) {
		model.ExpressionToWire(e, v.Filter)
		e.Leave()
	}
}

// SetFilterFromWire reads the wire form of the record.
func SetFilterFromWire(d *canonical.Decoder, v *SetFilter) {
	if d.Has(0) && d.Enter("filter", 0) {
		v.Filter = model.ExpressionFromWire(d)
		d.Leave()
	}
}

// SetAttachmentToWire fills the wire form of the record.
func SetAttachmentToWire(e *canonical.Encoder, v *SetAttachment) {
	e.Bool(0, v.Detached)
}

// SetAttachmentFromWire reads the wire form of the record.
func SetAttachmentFromWire(d *canonical.Decoder, v *SetAttachment) {
	v.Detached = d.Bool(0)
}

// AddStateToWire fills the wire form of the record.
func AddStateToWire(e *canonical.Encoder, v *AddState) {
	if e.Enter("state", 0, canonical.SizeOf(0, 2)) {
		model.StateDependencyToWire(e, &v.State)
		e.Leave()
	}
}

// AddStateFromWire reads the wire form of the record.
func AddStateFromWire(d *canonical.Decoder, v *AddState) {
	if d.Enter("state", 0) {
		model.StateDependencyFromWire(d, &v.State)
		d.Leave()
	}
}

// DropStateToWire fills the wire form of the record.
func DropStateToWire(e *canonical.Encoder, v *DropState) {
	e.Text("relay", 0, v.Relay)
}

// DropStateFromWire reads the wire form of the record.
func DropStateFromWire(d *canonical.Decoder, v *DropState) {
	v.Relay = d.Text("relay", 0)
}

// SetStatePolicyToWire fills the wire form of the record.
func SetStatePolicyToWire(e *canonical.Encoder, v *SetStatePolicy) {
	e.Text("relay", 0, v.Relay)
	if e.Enter("policy", 1, canonical.UnionSize()) {
		model.StatePolicyToWire(e, v.Policy)
		e.Leave()
	}
}

// SetStatePolicyFromWire reads the wire form of the record.
func SetStatePolicyFromWire(d *canonical.Decoder, v *SetStatePolicy) {
	v.Relay = d.Text("relay", 0)
	if d.Enter("policy", 1) {
		v.Policy = model.StatePolicyFromWire(d)
		d.Leave()
	}
}

// AddRouteToWire fills the wire form of the record.
func AddRouteToWire(e *canonical.Encoder, v *AddRoute) {
	if e.Enter("route", 0, canonical.SizeOf(0, 4)) {
		model.RouteToWire(e, &v.Route)
		e.Leave()
	}
}

// AddRouteFromWire reads the wire form of the record.
func AddRouteFromWire(d *canonical.Decoder, v *AddRoute) {
	if d.Enter("route", 0) {
		model.RouteFromWire(d, &v.Route)
		d.Leave()
	}
}

// ReplaceRouteToWire fills the wire form of the record.
func ReplaceRouteToWire(e *canonical.Encoder, v *ReplaceRoute) {
	if e.Enter("route", 0, canonical.SizeOf(0, 4)) {
		model.RouteToWire(e, &v.Route)
		e.Leave()
	}
}

// ReplaceRouteFromWire reads the wire form of the record.
func ReplaceRouteFromWire(d *canonical.Decoder, v *ReplaceRoute) {
	if d.Enter("route", 0) {
		model.RouteFromWire(d, &v.Route)
		d.Leave()
	}
}

// AddEntryRouteToWire fills the wire form of the record.
func AddEntryRouteToWire(e *canonical.Encoder, v *AddEntryRoute) {
	if e.Enter("route", 0, canonical.SizeOf(0, 6)) {
		model.EntryRouteToWire(e, &v.Route)
		e.Leave()
	}
}

// AddEntryRouteFromWire reads the wire form of the record.
func AddEntryRouteFromWire(d *canonical.Decoder, v *AddEntryRoute) {
	if d.Enter("route", 0) {
		model.EntryRouteFromWire(d, &v.Route)
		d.Leave()
	}
}

// ReplaceEntryRouteToWire fills the wire form of the record.
func ReplaceEntryRouteToWire(e *canonical.Encoder, v *ReplaceEntryRoute) {
	if e.Enter("route", 0, canonical.SizeOf(0, 6)) {
		model.EntryRouteToWire(e, &v.Route)
		e.Leave()
	}
}

// ReplaceEntryRouteFromWire reads the wire form of the record.
func ReplaceEntryRouteFromWire(d *canonical.Decoder, v *ReplaceEntryRoute) {
	if d.Enter("route", 0) {
		model.EntryRouteFromWire(d, &v.Route)
		d.Leave()
	}
}

// AddSetRouteToWire fills the wire form of the record.
func AddSetRouteToWire(e *canonical.Encoder, v *AddSetRoute) {
	if e.Enter("route", 0, canonical.SizeOf(0, 5)) {
		model.SetRouteToWire(e, &v.Route)
		e.Leave()
	}
}

// AddSetRouteFromWire reads the wire form of the record.
func AddSetRouteFromWire(d *canonical.Decoder, v *AddSetRoute) {
	if d.Enter("route", 0) {
		model.SetRouteFromWire(d, &v.Route)
		d.Leave()
	}
}

// ReplaceSetRouteToWire fills the wire form of the record.
func ReplaceSetRouteToWire(e *canonical.Encoder, v *ReplaceSetRoute) {
	if e.Enter("route", 0, canonical.SizeOf(0, 5)) {
		model.SetRouteToWire(e, &v.Route)
		e.Leave()
	}
}

// ReplaceSetRouteFromWire reads the wire form of the record.
func ReplaceSetRouteFromWire(d *canonical.Decoder, v *ReplaceSetRoute) {
	if d.Enter("route", 0) {
		model.SetRouteFromWire(d, &v.Route)
		d.Leave()
	}
}

// DropRouteToWire fills the wire form of the record.
func DropRouteToWire(e *canonical.Encoder, v *DropRoute) {
	e.Text("relay", 0, v.Relay)
}

// DropRouteFromWire reads the wire form of the record.
func DropRouteFromWire(d *canonical.Decoder, v *DropRoute) {
	v.Relay = d.Text("relay", 0)
}

// SetKeysToWire fills the wire form of the record.
func SetKeysToWire(e *canonical.Encoder, v *SetKeys) {
	if e.List("keys", 0, len(v.Keys), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			model.ExpressionToWire(e, v.Keys[i])
		}
	}
}

// SetKeysFromWire reads the wire form of the record.
func SetKeysFromWire(d *canonical.Decoder, v *SetKeys) {
	if n := d.List("keys", 0); n > 0 {
		v.Keys = make([]model.Expression, n)
		for i := 0; d.Element(i); i++ {
			v.Keys[i] = model.ExpressionFromWire(d)
		}
	}
}

// SetOrderToWire fills the wire form of the record.
func SetOrderToWire(e *canonical.Encoder, v *SetOrder) {
	if e.List("by", 0, len(v.By), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			model.ExpressionToWire(e, v.By[i])
		}
	}
}

// SetOrderFromWire reads the wire form of the record.
func SetOrderFromWire(d *canonical.Decoder, v *SetOrder) {
	if n := d.List("by", 0); n > 0 {
		v.By = make([]model.Expression, n)
		for i := 0; d.Element(i); i++ {
			v.By[i] = model.ExpressionFromWire(d)
		}
	}
}

// SetMaxTimeToWire fills the wire form of the record.
func SetMaxTimeToWire(e *canonical.Encoder, v *SetMaxTime) {
	if e.Enter("max_time", 0, canonical.SizeOf(1, 1)) {
		model.DurationToWire(e, &v.MaxTime)
		e.Leave()
	}
}

// SetMaxTimeFromWire reads the wire form of the record.
func SetMaxTimeFromWire(d *canonical.Decoder, v *SetMaxTime) {
	if d.Enter("max_time", 0) {
		model.DurationFromWire(d, &v.MaxTime)
		d.Leave()
	}
}

// SetGeneratorStateToWire fills the wire form of the record.
func SetGeneratorStateToWire(e *canonical.Encoder, v *SetGeneratorState) {
	e.Text("relay", 0, v.Relay)
}

// SetGeneratorStateFromWire reads the wire form of the record.
func SetGeneratorStateFromWire(d *canonical.Decoder, v *SetGeneratorState) {
	v.Relay = d.Text("relay", 0)
}

// SetIntervalToWire fills the wire form of the record.
func SetIntervalToWire(e *canonical.Encoder, v *SetInterval) {
	if e.Enter("interval", 0, canonical.SizeOf(1, 1)) {
		model.DurationToWire(e, &v.Interval)
		e.Leave()
	}
}

// SetIntervalFromWire reads the wire form of the record.
func SetIntervalFromWire(d *canonical.Decoder, v *SetInterval) {
	if d.Enter("interval", 0) {
		model.DurationFromWire(d, &v.Interval)
		d.Leave()
	}
}

// SetSinkToWire fills the wire form of the record.
func SetSinkToWire(e *canonical.Encoder, v *SetSink) {
	if e.Enter("sink", 0, canonical.UnionSize()) {
		model.SinkToWire(e, v.Sink)
		e.Leave()
	}
}

// SetSinkFromWire reads the wire form of the record.
func SetSinkFromWire(d *canonical.Decoder, v *SetSink) {
	if d.Enter("sink", 0) {
		v.Sink = model.SinkFromWire(d)
		d.Leave()
	}
}

// ModeBrokerToWire fills the wire form of the record.
func ModeBrokerToWire(e *canonical.Encoder, v *ModeBroker) {
	if e.Enter("mode", 0, canonical.UnionSize()) {
		model.SinkModeToWire(e, v.Mode)
		e.Leave()
	}
}

// ModeBrokerFromWire reads the wire form of the record.
func ModeBrokerFromWire(d *canonical.Decoder, v *ModeBroker) {
	if d.Enter("mode", 0) {
		v.Mode = model.SinkModeFromWire(d)
		d.Leave()
	}
}

// ModeMQTTToWire fills the wire form of the record.
func ModeMQTTToWire(e *canonical.Encoder, v *ModeMQTT) {
	e.Uint8(0, v.QoS)
	if e.Enter("mode", 0, canonical.UnionSize()) {
		model.SinkModeToWire(e, v.Mode)
		e.Leave()
	}
}

// ModeMQTTFromWire reads the wire form of the record.
func ModeMQTTFromWire(d *canonical.Decoder, v *ModeMQTT) {
	v.QoS = d.Uint8(0)
	if d.Enter("mode", 0) {
		v.Mode = model.SinkModeFromWire(d)
		d.Leave()
	}
}

// ModeJetStreamToWire fills the wire form of the record.
func ModeJetStreamToWire(e *canonical.Encoder, v *ModeJetStream) {
	if e.Enter("mode", 0, canonical.UnionSize()) {
		model.SinkModeToWire(e, v.Mode)
		e.Leave()
	}
}

// ModeJetStreamFromWire reads the wire form of the record.
func ModeJetStreamFromWire(d *canonical.Decoder, v *ModeJetStream) {
	if d.Enter("mode", 0) {
		v.Mode = model.SinkModeFromWire(d)
		d.Leave()
	}
}

// ModeSQSToWire fills the wire form of the record.
func ModeSQSToWire(e *canonical.Encoder, v *ModeSQS) {
	e.Bool(0, v.Batch)
	if e.Enter("retry", 0, canonical.SizeOf(0, 2)) {
		model.RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// ModeSQSFromWire reads the wire form of the record.
func ModeSQSFromWire(d *canonical.Decoder, v *ModeSQS) {
	v.Batch = d.Bool(0)
	if d.Enter("retry", 0) {
		model.RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// ModeRequestToWire fills the wire form of the record.
func ModeRequestToWire(e *canonical.Encoder, v *ModeRequest) {
	if e.Enter("retry", 0, canonical.SizeOf(0, 2)) {
		model.RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// ModeRequestFromWire reads the wire form of the record.
func ModeRequestFromWire(d *canonical.Decoder, v *ModeRequest) {
	if d.Enter("retry", 0) {
		model.RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// SetSinkModeToWire fills the wire form of the record.
func SetSinkModeToWire(e *canonical.Encoder, v *SetSinkMode) {
	if e.Enter("mode", 0, canonical.UnionSize()) {
		WrittenModeToWire(e, v.Mode)
		e.Leave()
	}
}

// SetSinkModeFromWire reads the wire form of the record.
func SetSinkModeFromWire(d *canonical.Decoder, v *SetSinkMode) {
	if d.Enter("mode", 0) {
		v.Mode = WrittenModeFromWire(d)
		d.Leave()
	}
}

// SetClientToWire fills the wire form of the record.
func SetClientToWire(e *canonical.Encoder, v *SetClient) {
	e.Text("client", 0, v.Client)
}

// SetClientFromWire reads the wire form of the record.
func SetClientFromWire(d *canonical.Decoder, v *SetClient) {
	v.Client = d.Text("client", 0)
}

// SetEncodingToWire fills the wire form of the record.
func SetEncodingToWire(e *canonical.Encoder, v *SetEncoding) {
	e.Text("codec", 0, v.Codec)
}

// SetEncodingFromWire reads the wire form of the record.
func SetEncodingFromWire(d *canonical.Decoder, v *SetEncoding) {
	v.Codec = d.Text("codec", 0)
}

// SetFlushToWire fills the wire form of the record.
func SetFlushToWire(e *canonical.Encoder, v *SetFlush) {
	if e.Enter("flush", 0, canonical.UnionSize()) {
		model.FlushToWire(e, v.Flush)
		e.Leave()
	}
}

// SetFlushFromWire reads the wire form of the record.
func SetFlushFromWire(d *canonical.Decoder, v *SetFlush) {
	if d.Enter("flush", 0) {
		v.Flush = model.FlushFromWire(d)
		d.Leave()
	}
}

// SetCommitToWire fills the wire form of the record.
func SetCommitToWire(e *canonical.Encoder, v *SetCommit) {
	if e.Enter("commit", 0, canonical.SizeOf(0, 2)) {
		model.CommitPolicyToWire(e, &v.Commit)
		e.Leave()
	}
}

// SetCommitFromWire reads the wire form of the record.
func SetCommitFromWire(d *canonical.Decoder, v *SetCommit) {
	if d.Enter("commit", 0) {
		model.CommitPolicyFromWire(d, &v.Commit)
		d.Leave()
	}
}

// SetPlacementPolicyToWire fills the wire form of the record.
func SetPlacementPolicyToWire(e *canonical.Encoder, v *SetPlacementPolicy) {
	e.Enum("policy", 0, uint8(v.Policy), 4)
}

// SetPlacementPolicyFromWire reads the wire form of the record.
func SetPlacementPolicyFromWire(d *canonical.Decoder, v *SetPlacementPolicy) {
	v.Policy = model.PlacementPolicy(d.Enum("policy", 0, 4))
}

// SetRankToWire fills the wire form of the record.
func SetRankToWire(e *canonical.Encoder, v *SetRank) {
	e.Uint64(0, v.Rank)
}

// SetRankFromWire reads the wire form of the record.
func SetRankFromWire(d *canonical.Decoder, v *SetRank) {
	v.Rank = d.Uint64(0)
}

// SetMembersToWire fills the wire form of the record.
func SetMembersToWire(e *canonical.Encoder, v *SetMembers) {
	e.TextList("from", 0, v.From)
	e.TextList("to", 1, v.To)
}

// SetMembersFromWire reads the wire form of the record.
func SetMembersFromWire(d *canonical.Decoder, v *SetMembers) {
	v.From = d.TextList("from", 0)
	v.To = d.TextList("to", 1)
}

// RenameModelToWire fills the wire form of the record.
func RenameModelToWire(e *canonical.Encoder, v *RenameModel) {
	e.Text("to", 0, v.To)
}

// RenameModelFromWire reads the wire form of the record.
func RenameModelFromWire(d *canonical.Decoder, v *RenameModel) {
	v.To = d.Text("to", 0)
}

// CreateModelToWire fills the wire form of the record.
func CreateModelToWire(e *canonical.Encoder, v *CreateModel) {
	e.Bool(0, v.IfNotExists)
	e.Enum("entity", 2, uint8(v.Entity), 20)
	if e.Enter("model", 0, canonical.UnionSize()) {
		model.ModelToWire(e, v.Model)
		e.Leave()
	}
	e.Bool(1, v.OrReplace)
	if v.Short != nil && e.Enter("short", 1, v.Short.WireSize()) {
		AbbreviationToWire(e, v.Short)
		e.Leave()
	}
	e.Bool(2, v.OpenMode)
}

// CreateModelFromWire reads the wire form of the record.
func CreateModelFromWire(d *canonical.Decoder, v *CreateModel) {
	v.IfNotExists = d.Bool(0)
	v.Entity = Entity(d.Enum("entity", 2, 20))
	if d.Enter("model", 0) {
		v.Model = model.ModelFromWire(d)
		d.Leave()
	}
	v.OrReplace = d.Bool(1)
	if d.Has(1) && d.Enter("short", 1) {
		v.Short = new(Abbreviation)
		AbbreviationFromWire(d, v.Short)
		d.Leave()
	}
	v.OpenMode = d.Bool(2)
}

// AbbreviationToWire fills the wire form of the record.
func AbbreviationToWire(e *canonical.Encoder, v *Abbreviation) {
	e.Text("text", 0, v.Text)
	if e.List("implied", 1, len(v.Implied), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			model.ModelToWire(e, v.Implied[i])
		}
	}
	e.Bool(0, v.Branch)
	if e.List("routes", 2, len(v.Routes), canonical.Longest(v.Routes, (*OpenRoute).WireSize)) {
		for i := 0; e.Element(i); i++ {
			OpenRouteToWire(e, &v.Routes[i])
		}
	}
	if v.Encoding != nil && e.Enter("encoding", 3, canonical.SizeOf(0, 1)) {
		OpenEncodingToWire(e, v.Encoding)
		e.Leave()
	}
	e.Bool(1, v.Schema)
}

// AbbreviationFromWire reads the wire form of the record.
func AbbreviationFromWire(d *canonical.Decoder, v *Abbreviation) {
	v.Text = d.Text("text", 0)
	if n := d.List("implied", 1); n > 0 {
		v.Implied = make([]model.Model, n)
		for i := 0; d.Element(i); i++ {
			v.Implied[i] = model.ModelFromWire(d)
		}
	}
	v.Branch = d.Bool(0)
	if n := d.List("routes", 2); n > 0 {
		v.Routes = make([]OpenRoute, n)
		for i := 0; d.Element(i); i++ {
			OpenRouteFromWire(d, &v.Routes[i])
		}
	}
	if d.Has(3) && d.Enter("encoding", 3) {
		v.Encoding = new(OpenEncoding)
		OpenEncodingFromWire(d, v.Encoding)
		d.Leave()
	}
	v.Schema = d.Bool(1)
}

// OpenRouteToWire fills the wire form of the record.
func OpenRouteToWire(e *canonical.Encoder, v *OpenRoute) {
	e.Text("path", 0, v.Path)
	e.Bool(0, v.Into)
	e.Bool(1, v.Materialized)
	e.Bool(2, v.Branch)
	if e.List("fields", 1, len(v.Fields), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			model.SchemaFieldToWire(e, &v.Fields[i])
		}
	}
}

// OpenRouteFromWire reads the wire form of the record.
func OpenRouteFromWire(d *canonical.Decoder, v *OpenRoute) {
	v.Path = d.Text("path", 0)
	v.Into = d.Bool(0)
	v.Materialized = d.Bool(1)
	v.Branch = d.Bool(2)
	if n := d.List("fields", 1); n > 0 {
		v.Fields = make([]model.SchemaField, n)
		for i := 0; d.Element(i); i++ {
			model.SchemaFieldFromWire(d, &v.Fields[i])
		}
	}
}

// OpenEncodingToWire fills the wire form of the record.
func OpenEncodingToWire(e *canonical.Encoder, v *OpenEncoding) {
	e.Text("rest", 0, v.Rest)
}

// OpenEncodingFromWire reads the wire form of the record.
func OpenEncodingFromWire(d *canonical.Decoder, v *OpenEncoding) {
	v.Rest = d.Text("rest", 0)
}

// AlterModelToWire fills the wire form of the record.
func AlterModelToWire(e *canonical.Encoder, v *AlterModel) {
	e.Enum("entity", 0, uint8(v.Entity), 20)
	if e.Enter("key", 0, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Key)
		e.Leave()
	}
	if e.List("operations", 1, len(v.Operations), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			OperationToWire(e, v.Operations[i])
		}
	}
	e.Bool(16, v.Force)
}

// AlterModelFromWire reads the wire form of the record.
func AlterModelFromWire(d *canonical.Decoder, v *AlterModel) {
	v.Entity = Entity(d.Enum("entity", 0, 20))
	if d.Enter("key", 0) {
		model.KeyFromWire(d, &v.Key)
		d.Leave()
	}
	if n := d.List("operations", 1); n > 0 {
		v.Operations = make([]Operation, n)
		for i := 0; d.Element(i); i++ {
			v.Operations[i] = OperationFromWire(d)
		}
	}
	v.Force = d.Bool(16)
}

// DropModelToWire fills the wire form of the record.
func DropModelToWire(e *canonical.Encoder, v *DropModel) {
	e.Enum("entity", 0, uint8(v.Entity), 20)
	if e.Enter("key", 0, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Key)
		e.Leave()
	}
	e.Bool(16, v.IfExists)
}

// DropModelFromWire reads the wire form of the record.
func DropModelFromWire(d *canonical.Decoder, v *DropModel) {
	v.Entity = Entity(d.Enum("entity", 0, 20))
	if d.Enter("key", 0) {
		model.KeyFromWire(d, &v.Key)
		d.Leave()
	}
	v.IfExists = d.Bool(16)
}

// RebindResourceToWire fills the wire form of the record.
func RebindResourceToWire(e *canonical.Encoder, v *RebindResource) {
	e.Text("resource", 0, v.Resource)
	e.Uint64(0, v.Version)
	if e.List("users", 1, len(v.Users), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Users[i])
		}
	}
}

// RebindResourceFromWire reads the wire form of the record.
func RebindResourceFromWire(d *canonical.Decoder, v *RebindResource) {
	v.Resource = d.Text("resource", 0)
	v.Version = d.Uint64(0)
	if n := d.List("users", 1); n > 0 {
		v.Users = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Users[i])
		}
	}
}

// PaceToWire fills the wire form of the record.
func PaceToWire(e *canonical.Encoder, v *Pace) {
	if e.Enter("period", 0, canonical.SizeOf(1, 1)) {
		model.DurationToWire(e, &v.Period)
		e.Leave()
	}
	if e.Enter("skew", 1, canonical.SizeOf(1, 1)) {
		model.DurationToWire(e, &v.Skew)
		e.Leave()
	}
}

// PaceFromWire reads the wire form of the record.
func PaceFromWire(d *canonical.Decoder, v *Pace) {
	if d.Enter("period", 0) {
		model.DurationFromWire(d, &v.Period)
		d.Leave()
	}
	if d.Enter("skew", 1) {
		model.DurationFromWire(d, &v.Skew)
		d.Leave()
	}
}

// CreateDomainToWire fills the wire form of the record.
func CreateDomainToWire(e *canonical.Encoder, v *CreateDomain) {
	e.Bool(0, v.IfNotExists)
	e.Text("name", 0, v.Name)
	if v.Pace != nil && e.Enter("pace", 1, canonical.SizeOf(0, 2)) {
		PaceToWire(e, v.Pace)
		e.Leave()
	}
	e.Enum("placement", 2, uint8(v.Placement), 4)
}

// CreateDomainFromWire reads the wire form of the record.
func CreateDomainFromWire(d *canonical.Decoder, v *CreateDomain) {
	v.IfNotExists = d.Bool(0)
	v.Name = d.Text("name", 0)
	if d.Has(1) && d.Enter("pace", 1) {
		v.Pace = new(Pace)
		PaceFromWire(d, v.Pace)
		d.Leave()
	}
	v.Placement = model.PlacementPolicy(d.Enum("placement", 2, 4))
}

// AlterDomainToWire fills the wire form of the record.
func AlterDomainToWire(e *canonical.Encoder, v *AlterDomain) {
	e.Enum("placement", 0, uint8(v.Placement), 4)
}

// AlterDomainFromWire reads the wire form of the record.
func AlterDomainFromWire(d *canonical.Decoder, v *AlterDomain) {
	v.Placement = model.PlacementPolicy(d.Enum("placement", 0, 4))
}

// CreateUserToWire fills the wire form of the record.
func CreateUserToWire(e *canonical.Encoder, v *CreateUser) {
	e.Bool(0, v.IfNotExists)
	e.Text("name", 0, v.Name)
	e.Text("password", 1, v.Password)
}

// CreateUserFromWire reads the wire form of the record.
func CreateUserFromWire(d *canonical.Decoder, v *CreateUser) {
	v.IfNotExists = d.Bool(0)
	v.Name = d.Text("name", 0)
	v.Password = d.Text("password", 1)
}

// StartPointToWire fills the wire form of the record.
func StartPointToWire(e *canonical.Encoder, v *StartPoint) {
	e.Bool(0, v.Now)
	e.Text("text", 0, v.Text)
	e.Int64(8, v.Instant)
	e.Float64(16, v.Rate)
}

// StartPointFromWire reads the wire form of the record.
func StartPointFromWire(d *canonical.Decoder, v *StartPoint) {
	v.Now = d.Bool(0)
	v.Text = d.Text("text", 0)
	v.Instant = d.Int64(8)
	v.Rate = d.Float64(16)
}

// StartDomainToWire fills the wire form of the record.
func StartDomainToWire(e *canonical.Encoder, v *StartDomain) {
	if v.At != nil && e.Enter("at", 0, canonical.SizeOf(3, 1)) {
		StartPointToWire(e, v.At)
		e.Leave()
	}
	e.Bool(0, v.Resume)
}

// StartDomainFromWire reads the wire form of the record.
func StartDomainFromWire(d *canonical.Decoder, v *StartDomain) {
	if d.Has(0) && d.Enter("at", 0) {
		v.At = new(StartPoint)
		StartPointFromWire(d, v.At)
		d.Leave()
	}
	v.Resume = d.Bool(0)
}

// StopDomainToWire fills the wire form of the record.
func StopDomainToWire(e *canonical.Encoder, v *StopDomain) {}

// StopDomainFromWire reads the wire form of the record.
func StopDomainFromWire(d *canonical.Decoder, v *StopDomain) {}

// CreateResourceToWire fills the wire form of the record.
func CreateResourceToWire(e *canonical.Encoder, v *CreateResource) {
	e.Bool(0, v.IfNotExists)
	e.Text("name", 0, v.Name)
}

// CreateResourceFromWire reads the wire form of the record.
func CreateResourceFromWire(d *canonical.Decoder, v *CreateResource) {
	v.IfNotExists = d.Bool(0)
	v.Name = d.Text("name", 0)
}

// UploadResourceToWire fills the wire form of the record.
func UploadResourceToWire(e *canonical.Encoder, v *UploadResource) {
	e.Text("name", 0, v.Name)
	e.Text("directory", 1, v.Directory)
}

// UploadResourceFromWire reads the wire form of the record.
func UploadResourceFromWire(d *canonical.Decoder, v *UploadResource) {
	v.Name = d.Text("name", 0)
	v.Directory = d.Text("directory", 1)
}

// ResetUnbranchedToWire fills the wire form of the record.
func ResetUnbranchedToWire(e *canonical.Encoder, v *ResetUnbranched) {}

// ResetUnbranchedFromWire reads the wire form of the record.
func ResetUnbranchedFromWire(d *canonical.Decoder, v *ResetUnbranched) {}

// ResetAllToWire fills the wire form of the record.
func ResetAllToWire(e *canonical.Encoder, v *ResetAll) {}

// ResetAllFromWire reads the wire form of the record.
func ResetAllFromWire(d *canonical.Decoder, v *ResetAll) {}

// ResetBranchToWire fills the wire form of the record.
func ResetBranchToWire(e *canonical.Encoder, v *ResetBranch) {
	if e.List("values", 0, len(v.Values), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			BranchBindingToWire(e, &v.Values[i])
		}
	}
}

// ResetBranchFromWire reads the wire form of the record.
func ResetBranchFromWire(d *canonical.Decoder, v *ResetBranch) {
	if n := d.List("values", 0); n > 0 {
		v.Values = make([]BranchBinding, n)
		for i := 0; d.Element(i); i++ {
			BranchBindingFromWire(d, &v.Values[i])
		}
	}
}

// ResetStateToWire fills the wire form of the record.
func ResetStateToWire(e *canonical.Encoder, v *ResetState) {
	e.Text("processor", 0, v.Processor)
	e.Text("domain", 1, v.Domain)
	if e.Enter("scope", 2, canonical.UnionSize()) {
		ResetScopeToWire(e, v.Scope)
		e.Leave()
	}
}

// ResetStateFromWire reads the wire form of the record.
func ResetStateFromWire(d *canonical.Decoder, v *ResetState) {
	v.Processor = d.Text("processor", 0)
	v.Domain = d.Text("domain", 1)
	if d.Enter("scope", 2) {
		v.Scope = ResetScopeFromWire(d)
		d.Leave()
	}
}

// ShowCreateToWire fills the wire form of the record.
func ShowCreateToWire(e *canonical.Encoder, v *ShowCreate) {
	e.Enum("entity", 0, uint8(v.Entity), 20)
	if e.Enter("key", 0, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Key)
		e.Leave()
	}
}

// ShowCreateFromWire reads the wire form of the record.
func ShowCreateFromWire(d *canonical.Decoder, v *ShowCreate) {
	v.Entity = Entity(d.Enum("entity", 0, 20))
	if d.Enter("key", 0) {
		model.KeyFromWire(d, &v.Key)
		d.Leave()
	}
}

// ShowStateToWire fills the wire form of the record.
func ShowStateToWire(e *canonical.Encoder, v *ShowState) {
	e.Text("relay", 0, v.Relay)
}

// ShowStateFromWire reads the wire form of the record.
func ShowStateFromWire(d *canonical.Decoder, v *ShowState) {
	v.Relay = d.Text("relay", 0)
}

// ShowClusterStatusToWire fills the wire form of the record.
func ShowClusterStatusToWire(e *canonical.Encoder, v *ShowClusterStatus) {
	e.Enum("format", 0, uint8(v.Format), 2)
}

// ShowClusterStatusFromWire reads the wire form of the record.
func ShowClusterStatusFromWire(d *canonical.Decoder, v *ShowClusterStatus) {
	v.Format = Format(d.Enum("format", 0, 2))
}

// ShowPlacementsToWire fills the wire form of the record.
func ShowPlacementsToWire(e *canonical.Encoder, v *ShowPlacements) {}

// ShowPlacementsFromWire reads the wire form of the record.
func ShowPlacementsFromWire(d *canonical.Decoder, v *ShowPlacements) {}

// ShowUDFsToWire fills the wire form of the record.
func ShowUDFsToWire(e *canonical.Encoder, v *ShowUDFs) {}

// ShowUDFsFromWire reads the wire form of the record.
func ShowUDFsFromWire(d *canonical.Decoder, v *ShowUDFs) {}

// ShowTransactionsToWire fills the wire form of the record.
func ShowTransactionsToWire(e *canonical.Encoder, v *ShowTransactions) {}

// ShowTransactionsFromWire reads the wire form of the record.
func ShowTransactionsFromWire(d *canonical.Decoder, v *ShowTransactions) {}

// DescribeDomainToWire fills the wire form of the record.
func DescribeDomainToWire(e *canonical.Encoder, v *DescribeDomain) {}

// DescribeDomainFromWire reads the wire form of the record.
func DescribeDomainFromWire(d *canonical.Decoder, v *DescribeDomain) {}

// DescribeModelToWire fills the wire form of the record.
func DescribeModelToWire(e *canonical.Encoder, v *DescribeModel) {
	e.Enum("entity", 0, uint8(v.Entity), 20)
	if e.Enter("key", 0, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Key)
		e.Leave()
	}
	if e.List("bindings", 1, len(v.Bindings), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			BranchBindingToWire(e, &v.Bindings[i])
		}
	}
	e.Enum("format", 2, uint8(v.Format), 2)
}

// DescribeModelFromWire reads the wire form of the record.
func DescribeModelFromWire(d *canonical.Decoder, v *DescribeModel) {
	v.Entity = Entity(d.Enum("entity", 0, 20))
	if d.Enter("key", 0) {
		model.KeyFromWire(d, &v.Key)
		d.Leave()
	}
	if n := d.List("bindings", 1); n > 0 {
		v.Bindings = make([]BranchBinding, n)
		for i := 0; d.Element(i); i++ {
			BranchBindingFromWire(d, &v.Bindings[i])
		}
	}
	v.Format = Format(d.Enum("format", 2, 2))
}

// DescribeResourceToWire fills the wire form of the record.
func DescribeResourceToWire(e *canonical.Encoder, v *DescribeResource) {
	e.Text("name", 0, v.Name)
	e.Uint64(0, v.Version)
}

// DescribeResourceFromWire reads the wire form of the record.
func DescribeResourceFromWire(d *canonical.Decoder, v *DescribeResource) {
	v.Name = d.Text("name", 0)
	v.Version = d.Uint64(0)
}

// DescribeTransactionToWire fills the wire form of the record.
func DescribeTransactionToWire(e *canonical.Encoder, v *DescribeTransaction) {
	e.Text("transaction", 0, v.Transaction)
	e.Uint64(0, v.Operation)
	e.Enum("format", 8, uint8(v.Format), 2)
}

// DescribeTransactionFromWire reads the wire form of the record.
func DescribeTransactionFromWire(d *canonical.Decoder, v *DescribeTransaction) {
	v.Transaction = d.Text("transaction", 0)
	v.Operation = d.Uint64(0)
	v.Format = Format(d.Enum("format", 8, 2))
}

// DescribeRelocationToWire fills the wire form of the record.
func DescribeRelocationToWire(e *canonical.Encoder, v *DescribeRelocation) {
	if e.Enter("relocation", 0, v.Relocation.WireSize()) {
		RelocationToWire(e, &v.Relocation)
		e.Leave()
	}
}

// DescribeRelocationFromWire reads the wire form of the record.
func DescribeRelocationFromWire(d *canonical.Decoder, v *DescribeRelocation) {
	if d.Enter("relocation", 0) {
		RelocationFromWire(d, &v.Relocation)
		d.Leave()
	}
}

// LookupToWire fills the wire form of the record.
func LookupToWire(e *canonical.Encoder, v *Lookup) {
	e.Text("hash_map", 0, v.HashMap)
	if e.Enter("key", 1, canonical.UnionSize()) {
		model.ExpressionToWire(e, v.Key)
		e.Leave()
	}
}

// LookupFromWire reads the wire form of the record.
func LookupFromWire(d *canonical.Decoder, v *Lookup) {
	v.HashMap = d.Text("hash_map", 0)
	if d.Enter("key", 1) {
		v.Key = model.ExpressionFromWire(d)
		d.Leave()
	}
}

// BranchBindingToWire fills the wire form of the record.
func BranchBindingToWire(e *canonical.Encoder, v *BranchBinding) {
	e.Text("field", 0, v.Field)
	if e.Enter("value", 1, canonical.UnionSize()) {
		model.ExpressionToWire(e, v.Value)
		e.Leave()
	}
}

// BranchBindingFromWire reads the wire form of the record.
func BranchBindingFromWire(d *canonical.Decoder, v *BranchBinding) {
	v.Field = d.Text("field", 0)
	if d.Enter("value", 1) {
		v.Value = model.ExpressionFromWire(d)
		d.Leave()
	}
}

// CordonNodeToWire fills the wire form of the record.
func CordonNodeToWire(e *canonical.Encoder, v *CordonNode) {
	e.Text("node", 0, v.Node)
}

// CordonNodeFromWire reads the wire form of the record.
func CordonNodeFromWire(d *canonical.Decoder, v *CordonNode) {
	v.Node = d.Text("node", 0)
}

// UncordonNodeToWire fills the wire form of the record.
func UncordonNodeToWire(e *canonical.Encoder, v *UncordonNode) {
	e.Text("node", 0, v.Node)
}

// UncordonNodeFromWire reads the wire form of the record.
func UncordonNodeFromWire(d *canonical.Decoder, v *UncordonNode) {
	v.Node = d.Text("node", 0)
}

// DrainNodeToWire fills the wire form of the record.
func DrainNodeToWire(e *canonical.Encoder, v *DrainNode) {
	e.Text("node", 0, v.Node)
}

// DrainNodeFromWire reads the wire form of the record.
func DrainNodeFromWire(d *canonical.Decoder, v *DrainNode) {
	v.Node = d.Text("node", 0)
}

// DropNodeToWire fills the wire form of the record.
func DropNodeToWire(e *canonical.Encoder, v *DropNode) {
	e.Text("node", 0, v.Node)
	e.Bool(0, v.IfExists)
}

// DropNodeFromWire reads the wire form of the record.
func DropNodeFromWire(d *canonical.Decoder, v *DropNode) {
	v.Node = d.Text("node", 0)
	v.IfExists = d.Bool(0)
}

// RelocationExceptionToWire fills the wire form of the record.
func RelocationExceptionToWire(e *canonical.Encoder, v *RelocationException) {
	if e.Enter("member", 0, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Member)
		e.Leave()
	}
	e.Bool(0, v.Follow)
}

// RelocationExceptionFromWire reads the wire form of the record.
func RelocationExceptionFromWire(d *canonical.Decoder, v *RelocationException) {
	if d.Enter("member", 0) {
		model.KeyFromWire(d, &v.Member)
		d.Leave()
	}
	v.Follow = d.Bool(0)
}

// MemberPartitionToWire fills the wire form of the record.
func MemberPartitionToWire(e *canonical.Encoder, v *MemberPartition) {
	if e.Enter("member", 0, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Member)
		e.Leave()
	}
	e.Uint64(0, v.Number)
}

// MemberPartitionFromWire reads the wire form of the record.
func MemberPartitionFromWire(d *canonical.Decoder, v *MemberPartition) {
	if d.Enter("member", 0) {
		model.KeyFromWire(d, &v.Member)
		d.Leave()
	}
	v.Number = d.Uint64(0)
}

// RelocationToWire fills the wire form of the record.
func RelocationToWire(e *canonical.Encoder, v *Relocation) {
	if e.List("members", 0, len(v.Members), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Members[i])
		}
	}
	if e.List("from", 1, len(v.From), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.From[i])
		}
	}
	if e.List("to", 2, len(v.To), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.To[i])
		}
	}
	e.Text("node", 3, v.Node)
	e.Bool(0, v.Follow)
	if e.List("exceptions", 4, len(v.Exceptions), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			RelocationExceptionToWire(e, &v.Exceptions[i])
		}
	}
	if e.List("partitions", 5, len(v.Partitions), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			MemberPartitionToWire(e, &v.Partitions[i])
		}
	}
}

// RelocationFromWire reads the wire form of the record.
func RelocationFromWire(d *canonical.Decoder, v *Relocation) {
	if n := d.List("members", 0); n > 0 {
		v.Members = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Members[i])
		}
	}
	if n := d.List("from", 1); n > 0 {
		v.From = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.From[i])
		}
	}
	if n := d.List("to", 2); n > 0 {
		v.To = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.To[i])
		}
	}
	v.Node = d.Text("node", 3)
	v.Follow = d.Bool(0)
	if n := d.List("exceptions", 4); n > 0 {
		v.Exceptions = make([]RelocationException, n)
		for i := 0; d.Element(i); i++ {
			RelocationExceptionFromWire(d, &v.Exceptions[i])
		}
	}
	if n := d.List("partitions", 5); n > 0 {
		v.Partitions = make([]MemberPartition, n)
		for i := 0; d.Element(i); i++ {
			MemberPartitionFromWire(d, &v.Partitions[i])
		}
	}
}

// RelocateToWire fills the wire form of the record.
func RelocateToWire(e *canonical.Encoder, v *Relocate) {
	if e.Enter("relocation", 0, v.Relocation.WireSize()) {
		RelocationToWire(e, &v.Relocation)
		e.Leave()
	}
}

// RelocateFromWire reads the wire form of the record.
func RelocateFromWire(d *canonical.Decoder, v *Relocate) {
	if d.Enter("relocation", 0) {
		RelocationFromWire(d, &v.Relocation)
		d.Leave()
	}
}

// BeginToWire fills the wire form of the record.
func BeginToWire(e *canonical.Encoder, v *Begin) {}

// BeginFromWire reads the wire form of the record.
func BeginFromWire(d *canonical.Decoder, v *Begin) {}

// CommitToWire fills the wire form of the record.
func CommitToWire(e *canonical.Encoder, v *Commit) {}

// CommitFromWire reads the wire form of the record.
func CommitFromWire(d *canonical.Decoder, v *Commit) {}

// RevertToWire fills the wire form of the record.
func RevertToWire(e *canonical.Encoder, v *Revert) {}

// RevertFromWire reads the wire form of the record.
func RevertFromWire(d *canonical.Decoder, v *Revert) {}

// AttachTransactionToWire fills the wire form of the record.
func AttachTransactionToWire(e *canonical.Encoder, v *AttachTransaction) {
	e.Text("transaction", 0, v.Transaction)
}

// AttachTransactionFromWire reads the wire form of the record.
func AttachTransactionFromWire(d *canonical.Decoder, v *AttachTransaction) {
	v.Transaction = d.Text("transaction", 0)
}

// CreateSubscriptionToWire fills the wire form of the record.
func CreateSubscriptionToWire(e *canonical.Encoder, v *CreateSubscription) {
	e.Text("name", 0, v.Name)
	e.Text("relay", 1, v.Relay)
	e.Enum("delivery", 0, uint8(v.Delivery), 2)
	if v.SampleRate != nil {
		e.Bool(16, true)
		e.Float64(8, *v.SampleRate)
	}
	if v.Where != nil && e.Enter("where", 2, canonical.UnionSize()) {
		model.ExpressionToWire(e, v.Where)
		e.Leave()
	}
}

// CreateSubscriptionFromWire reads the wire form of the record.
func CreateSubscriptionFromWire(d *canonical.Decoder, v *CreateSubscription) {
	v.Name = d.Text("name", 0)
	v.Relay = d.Text("relay", 1)
	v.Delivery = Delivery(d.Enum("delivery", 0, 2))
	if d.Bool(16) {
		v.SampleRate = new(d.Float64(8))
	}
	if d.Has(2) && d.Enter("where", 2) {
		v.Where = model.ExpressionFromWire(d)
		d.Leave()
	}
}

// DeleteSubscriptionToWire fills the wire form of the record.
func DeleteSubscriptionToWire(e *canonical.Encoder, v *DeleteSubscription) {
	e.Text("name", 0, v.Name)
}

// DeleteSubscriptionFromWire reads the wire form of the record.
func DeleteSubscriptionFromWire(d *canonical.Decoder, v *DeleteSubscription) {
	v.Name = d.Text("name", 0)
}

// UseDomainToWire fills the wire form of the record.
func UseDomainToWire(e *canonical.Encoder, v *UseDomain) {
	e.Text("name", 0, v.Name)
}

// UseDomainFromWire reads the wire form of the record.
func UseDomainFromWire(d *canonical.Decoder, v *UseDomain) {
	v.Name = d.Text("name", 0)
}

// ListDomainsToWire fills the wire form of the record.
func ListDomainsToWire(e *canonical.Encoder, v *ListDomains) {}

// ListDomainsFromWire reads the wire form of the record.
func ListDomainsFromWire(d *canonical.Decoder, v *ListDomains) {}

// BackupToWire fills the wire form of the record.
func BackupToWire(e *canonical.Encoder, v *Backup) {
	e.Bool(0, v.Cluster)
	e.Text("domain", 0, v.Domain)
	e.Text("path", 1, v.Path)
	e.Bool(1, v.WithoutResources)
	e.Enum("mode", 2, uint8(v.Mode), 3)
	if v.Timeout != nil && e.Enter("timeout", 2, canonical.SizeOf(1, 1)) {
		model.DurationToWire(e, v.Timeout)
		e.Leave()
	}
}

// BackupFromWire reads the wire form of the record.
func BackupFromWire(d *canonical.Decoder, v *Backup) {
	v.Cluster = d.Bool(0)
	v.Domain = d.Text("domain", 0)
	v.Path = d.Text("path", 1)
	v.WithoutResources = d.Bool(1)
	v.Mode = BackupMode(d.Enum("mode", 2, 3))
	if d.Has(2) && d.Enter("timeout", 2) {
		v.Timeout = new(model.Duration)
		model.DurationFromWire(d, v.Timeout)
		d.Leave()
	}
}

// RestoreToWire fills the wire form of the record.
func RestoreToWire(e *canonical.Encoder, v *Restore) {
	e.Bool(0, v.Cluster)
	e.Text("domain", 0, v.Domain)
	e.Text("as", 1, v.As)
	e.Text("path", 2, v.Path)
	e.Bool(1, v.Resume)
	e.Enum("existing_user", 2, uint8(v.ExistingUser), 3)
	e.Bool(2, v.DryRun)
	e.Enum("without", 4, uint8(v.Without), 3)
}

// RestoreFromWire reads the wire form of the record.
func RestoreFromWire(d *canonical.Decoder, v *Restore) {
	v.Cluster = d.Bool(0)
	v.Domain = d.Text("domain", 0)
	v.As = d.Text("as", 1)
	v.Path = d.Text("path", 2)
	v.Resume = d.Bool(1)
	v.ExistingUser = ExistingUser(d.Enum("existing_user", 2, 3))
	v.DryRun = d.Bool(2)
	v.Without = RestoreOmission(d.Enum("without", 4, 3))
}

// DescribeBackupToWire fills the wire form of the record.
func DescribeBackupToWire(e *canonical.Encoder, v *DescribeBackup) {
	e.Text("path", 0, v.Path)
	e.Enum("format", 0, uint8(v.Format), 2)
}

// DescribeBackupFromWire reads the wire form of the record.
func DescribeBackupFromWire(d *canonical.Decoder, v *DescribeBackup) {
	v.Path = d.Text("path", 0)
	v.Format = Format(d.Enum("format", 0, 2))
}

// AlterUserToWire fills the wire form of the record.
func AlterUserToWire(e *canonical.Encoder, v *AlterUser) {
	e.Text("name", 0, v.Name)
	e.Text("password", 1, v.Password)
}

// AlterUserFromWire reads the wire form of the record.
func AlterUserFromWire(d *canonical.Decoder, v *AlterUser) {
	v.Name = d.Text("name", 0)
	v.Password = d.Text("password", 1)
}

// DropUserToWire fills the wire form of the record.
func DropUserToWire(e *canonical.Encoder, v *DropUser) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.IfExists)
}

// DropUserFromWire reads the wire form of the record.
func DropUserFromWire(d *canonical.Decoder, v *DropUser) {
	v.Name = d.Text("name", 0)
	v.IfExists = d.Bool(0)
}

// GrantToWire fills the wire form of the record.
func GrantToWire(e *canonical.Encoder, v *Grant) {
	e.Enum("right", 0, uint8(v.Right), 4)
	e.Text("domain", 0, v.Domain)
}

// GrantFromWire reads the wire form of the record.
func GrantFromWire(d *canonical.Decoder, v *Grant) {
	v.Right = Right(d.Enum("right", 0, 4))
	v.Domain = d.Text("domain", 0)
}

// GrantRightToWire fills the wire form of the record.
func GrantRightToWire(e *canonical.Encoder, v *GrantRight) {
	if e.Enter("grant", 0, canonical.SizeOf(1, 1)) {
		GrantToWire(e, &v.Grant)
		e.Leave()
	}
	e.Text("user", 1, v.User)
}

// GrantRightFromWire reads the wire form of the record.
func GrantRightFromWire(d *canonical.Decoder, v *GrantRight) {
	if d.Enter("grant", 0) {
		GrantFromWire(d, &v.Grant)
		d.Leave()
	}
	v.User = d.Text("user", 1)
}

// RevokeRightToWire fills the wire form of the record.
func RevokeRightToWire(e *canonical.Encoder, v *RevokeRight) {
	if e.Enter("grant", 0, canonical.SizeOf(1, 1)) {
		GrantToWire(e, &v.Grant)
		e.Leave()
	}
	e.Text("user", 1, v.User)
}

// RevokeRightFromWire reads the wire form of the record.
func RevokeRightFromWire(d *canonical.Decoder, v *RevokeRight) {
	if d.Enter("grant", 0) {
		GrantFromWire(d, &v.Grant)
		d.Leave()
	}
	v.User = d.Text("user", 1)
}

// CreateTokenToWire fills the wire form of the record.
func CreateTokenToWire(e *canonical.Encoder, v *CreateToken) {
	e.Text("name", 0, v.Name)
	e.Text("user", 1, v.User)
	if e.Enter("lifetime", 2, canonical.SizeOf(1, 1)) {
		model.DurationToWire(e, &v.Lifetime)
		e.Leave()
	}
}

// CreateTokenFromWire reads the wire form of the record.
func CreateTokenFromWire(d *canonical.Decoder, v *CreateToken) {
	v.Name = d.Text("name", 0)
	v.User = d.Text("user", 1)
	if d.Enter("lifetime", 2) {
		model.DurationFromWire(d, &v.Lifetime)
		d.Leave()
	}
}

// DropTokenToWire fills the wire form of the record.
func DropTokenToWire(e *canonical.Encoder, v *DropToken) {
	e.Text("name", 0, v.Name)
	e.Text("user", 1, v.User)
	e.Bool(0, v.IfExists)
}

// DropTokenFromWire reads the wire form of the record.
func DropTokenFromWire(d *canonical.Decoder, v *DropToken) {
	v.Name = d.Text("name", 0)
	v.User = d.Text("user", 1)
	v.IfExists = d.Bool(0)
}

// ShowUsersToWire fills the wire form of the record.
func ShowUsersToWire(e *canonical.Encoder, v *ShowUsers) {}

// ShowUsersFromWire reads the wire form of the record.
func ShowUsersFromWire(d *canonical.Decoder, v *ShowUsers) {}

// ShowGrantsToWire fills the wire form of the record.
func ShowGrantsToWire(e *canonical.Encoder, v *ShowGrants) {
	e.Text("user", 0, v.User)
}

// ShowGrantsFromWire reads the wire form of the record.
func ShowGrantsFromWire(d *canonical.Decoder, v *ShowGrants) {
	v.User = d.Text("user", 0)
}

// ShowTokensToWire fills the wire form of the record.
func ShowTokensToWire(e *canonical.Encoder, v *ShowTokens) {}

// ShowTokensFromWire reads the wire form of the record.
func ShowTokensFromWire(d *canonical.Decoder, v *ShowTokens) {}

// ShowModelsToWire fills the wire form of the record.
func ShowModelsToWire(e *canonical.Encoder, v *ShowModels) {}

// ShowModelsFromWire reads the wire form of the record.
func ShowModelsFromWire(d *canonical.Decoder, v *ShowModels) {}

// ShowCreateDomainToWire fills the wire form of the record.
func ShowCreateDomainToWire(e *canonical.Encoder, v *ShowCreateDomain) {
	e.Text("name", 0, v.Name)
}

// ShowCreateDomainFromWire reads the wire form of the record.
func ShowCreateDomainFromWire(d *canonical.Decoder, v *ShowCreateDomain) {
	v.Name = d.Text("name", 0)
}

// DropDomainToWire fills the wire form of the record.
func DropDomainToWire(e *canonical.Encoder, v *DropDomain) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.IfExists)
}

// DropDomainFromWire reads the wire form of the record.
func DropDomainFromWire(d *canonical.Decoder, v *DropDomain) {
	v.Name = d.Text("name", 0)
	v.IfExists = d.Bool(0)
}

// DropResourceToWire fills the wire form of the record.
func DropResourceToWire(e *canonical.Encoder, v *DropResource) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.IfExists)
}

// DropResourceFromWire reads the wire form of the record.
func DropResourceFromWire(d *canonical.Decoder, v *DropResource) {
	v.Name = d.Text("name", 0)
	v.IfExists = d.Bool(0)
}

// RebalanceToWire fills the wire form of the record.
func RebalanceToWire(e *canonical.Encoder, v *Rebalance) {
	e.Text("domain", 0, v.Domain)
}

// RebalanceFromWire reads the wire form of the record.
func RebalanceFromWire(d *canonical.Decoder, v *Rebalance) {
	v.Domain = d.Text("domain", 0)
}

// DescribeRebalanceToWire fills the wire form of the record.
func DescribeRebalanceToWire(e *canonical.Encoder, v *DescribeRebalance) {
	e.Text("domain", 0, v.Domain)
}

// DescribeRebalanceFromWire reads the wire form of the record.
func DescribeRebalanceFromWire(d *canonical.Decoder, v *DescribeRebalance) {
	v.Domain = d.Text("domain", 0)
}

// ShowGraphToWire fills the wire form of the record.
func ShowGraphToWire(e *canonical.Encoder, v *ShowGraph) {
	e.Enum("format", 0, uint8(v.Format), 2)
}

// ShowGraphFromWire reads the wire form of the record.
func ShowGraphFromWire(d *canonical.Decoder, v *ShowGraph) {
	v.Format = Format(d.Enum("format", 0, 2))
}

// ShowTrafficToWire fills the wire form of the record.
func ShowTrafficToWire(e *canonical.Encoder, v *ShowTraffic) {
	e.Enum("format", 0, uint8(v.Format), 2)
}

// ShowTrafficFromWire reads the wire form of the record.
func ShowTrafficFromWire(d *canonical.Decoder, v *ShowTraffic) {
	v.Format = Format(d.Enum("format", 0, 2))
}

// ShowErrorsToWire fills the wire form of the record.
func ShowErrorsToWire(e *canonical.Encoder, v *ShowErrors) {
	e.Enum("format", 0, uint8(v.Format), 2)
}

// ShowErrorsFromWire reads the wire form of the record.
func ShowErrorsFromWire(d *canonical.Decoder, v *ShowErrors) {
	v.Format = Format(d.Enum("format", 0, 2))
}

// RewindPointToWire fills the wire form of the record.
func RewindPointToWire(e *canonical.Encoder, v *RewindPoint) {
	e.Text("text", 0, v.Text)
	e.Int64(0, v.Instant)
}

// RewindPointFromWire reads the wire form of the record.
func RewindPointFromWire(d *canonical.Decoder, v *RewindPoint) {
	v.Text = d.Text("text", 0)
	v.Instant = d.Int64(0)
}

// RewindIngestorToWire fills the wire form of the record.
func RewindIngestorToWire(e *canonical.Encoder, v *RewindIngestor) {
	e.Text("name", 0, v.Name)
	if v.To != nil && e.Enter("to", 1, canonical.SizeOf(1, 1)) {
		RewindPointToWire(e, v.To)
		e.Leave()
	}
}

// RewindIngestorFromWire reads the wire form of the record.
func RewindIngestorFromWire(d *canonical.Decoder, v *RewindIngestor) {
	v.Name = d.Text("name", 0)
	if d.Has(1) && d.Enter("to", 1) {
		v.To = new(RewindPoint)
		RewindPointFromWire(d, v.To)
		d.Leave()
	}
}

// SetDomainTextToWire fills the wire form of the record.
func SetDomainTextToWire(e *canonical.Encoder, v *SetDomainText) {
	e.Text("text", 0, v.Text)
}

// SetDomainTextFromWire reads the wire form of the record.
func SetDomainTextFromWire(d *canonical.Decoder, v *SetDomainText) {
	v.Text = d.Text("text", 0)
}

// ShowTextToWire fills the wire form of the record.
func ShowTextToWire(e *canonical.Encoder, v *ShowText) {
	e.Enum("format", 0, uint8(v.Format), 2)
}

// ShowTextFromWire reads the wire form of the record.
func ShowTextFromWire(d *canonical.Decoder, v *ShowText) {
	v.Format = Format(d.Enum("format", 0, 2))
}

// ResetDroppedToWire fills the wire form of the record.
func ResetDroppedToWire(e *canonical.Encoder, v *ResetDropped) {}

// ResetDroppedFromWire reads the wire form of the record.
func ResetDroppedFromWire(d *canonical.Decoder, v *ResetDropped) {}

// WrittenModeToWire fills the wire form of the union.
func WrittenModeToWire(e *canonical.Encoder, value WrittenMode) {
	switch v := value.(type) {
	case *ModeBroker:
		e.Variant(1, canonical.SizeOf(0, 1))
		ModeBrokerToWire(e, v)
	case *ModeMQTT:
		e.Variant(2, canonical.SizeOf(1, 1))
		ModeMQTTToWire(e, v)
	case *ModeJetStream:
		e.Variant(3, canonical.SizeOf(0, 1))
		ModeJetStreamToWire(e, v)
	case *ModeSQS:
		e.Variant(4, canonical.SizeOf(1, 1))
		ModeSQSToWire(e, v)
	case *ModeRequest:
		e.Variant(5, canonical.SizeOf(0, 1))
		ModeRequestToWire(e, v)
	default:
		e.Missing()
	}
}

// WrittenModeFromWire reads the wire form of the union.
func WrittenModeFromWire(d *canonical.Decoder) WrittenMode {
	switch d.Variant(5) {
	case 1:
		v := new(ModeBroker)
		ModeBrokerFromWire(d, v)
		return v
	case 2:
		v := new(ModeMQTT)
		ModeMQTTFromWire(d, v)
		return v
	case 3:
		v := new(ModeJetStream)
		ModeJetStreamFromWire(d, v)
		return v
	case 4:
		v := new(ModeSQS)
		ModeSQSFromWire(d, v)
		return v
	case 5:
		v := new(ModeRequest)
		ModeRequestFromWire(d, v)
		return v
	}
	return nil
}

// OperationToWire fills the wire form of the union.
func OperationToWire(e *canonical.Encoder, value Operation) {
	switch v := value.(type) {
	case *AddField:
		e.Variant(1, canonical.SizeOf(0, 1))
		AddFieldToWire(e, v)
	case *AddWireField:
		e.Variant(2, canonical.SizeOf(0, 1))
		AddWireFieldToWire(e, v)
	case *AddAVROField:
		e.Variant(3, canonical.SizeOf(0, 1))
		AddAVROFieldToWire(e, v)
	case *DropField:
		e.Variant(4, canonical.SizeOf(0, 1))
		DropFieldToWire(e, v)
	case *RenameField:
		e.Variant(5, canonical.SizeOf(0, 2))
		RenameFieldToWire(e, v)
	case *SetFieldType:
		e.Variant(6, canonical.SizeOf(0, 2))
		SetFieldTypeToWire(e, v)
	case *SetWireFieldType:
		e.Variant(7, canonical.SizeOf(1, 1))
		SetWireFieldTypeToWire(e, v)
	case *SetAVROFieldType:
		e.Variant(8, canonical.SizeOf(1, 1))
		SetAVROFieldTypeToWire(e, v)
	case *SetFieldOptional:
		e.Variant(9, canonical.SizeOf(1, 1))
		SetFieldOptionalToWire(e, v)
	case *SetFieldSensitive:
		e.Variant(10, canonical.SizeOf(1, 1))
		SetFieldSensitiveToWire(e, v)
	case *SetFieldExternal:
		e.Variant(11, canonical.SizeOf(1, 2))
		SetFieldExternalToWire(e, v)
	case *SetWireMode:
		e.Variant(12, canonical.SizeOf(1, 0))
		SetWireModeToWire(e, v)
	case *SetCapacity:
		e.Variant(13, canonical.SizeOf(1, 0))
		SetCapacityToWire(e, v)
	case *SetSchema:
		e.Variant(14, canonical.SizeOf(0, 1))
		SetSchemaToWire(e, v)
	case *SetBranching:
		e.Variant(15, canonical.SizeOf(0, 1))
		SetBranchingToWire(e, v)
	case *SetMaterialized:
		e.Variant(16, canonical.SizeOf(1, 0))
		SetMaterializedToWire(e, v)
	case *SetSource:
		e.Variant(17, v.WireSize())
		SetSourceToWire(e, v)
	case *SetDecoding:
		e.Variant(18, canonical.SizeOf(0, 1))
		SetDecodingToWire(e, v)
	case *SetTimestamp:
		e.Variant(19, canonical.SizeOf(0, 1))
		SetTimestampToWire(e, v)
	case *SetQuiesce:
		e.Variant(20, canonical.SizeOf(0, 1))
		SetQuiesceToWire(e, v)
	case *SetGeneralError:
		e.Variant(21, v.WireSize())
		SetGeneralErrorToWire(e, v)
	case *AddInput:
		e.Variant(22, canonical.SizeOf(0, 1))
		AddInputToWire(e, v)
	case *DropInput:
		e.Variant(23, canonical.SizeOf(0, 1))
		DropInputToWire(e, v)
	case *SetInputWhere:
		e.Variant(24, canonical.SizeOf(0, 2))
		SetInputWhereToWire(e, v)
	case *SetCollect:
		e.Variant(25, canonical.SizeOf(0, 1))
		SetCollectToWire(e, v)
	case *SetFilter:
		e.Variant(26, canonical.SizeOf(0, 1))
		SetFilterToWire(e, v)
	case *SetAttachment:
		e.Variant(27, canonical.SizeOf(1, 0))
		SetAttachmentToWire(e, v)
	case *AddState:
		e.Variant(28, canonical.SizeOf(0, 1))
		AddStateToWire(e, v)
	case *DropState:
		e.Variant(29, canonical.SizeOf(0, 1))
		DropStateToWire(e, v)
	case *SetStatePolicy:
		e.Variant(30, canonical.SizeOf(0, 2))
		SetStatePolicyToWire(e, v)
	case *AddRoute:
		e.Variant(31, canonical.SizeOf(0, 1))
		AddRouteToWire(e, v)
	case *ReplaceRoute:
		e.Variant(32, canonical.SizeOf(0, 1))
		ReplaceRouteToWire(e, v)
	case *AddEntryRoute:
		e.Variant(33, canonical.SizeOf(0, 1))
		AddEntryRouteToWire(e, v)
	case *ReplaceEntryRoute:
		e.Variant(34, canonical.SizeOf(0, 1))
		ReplaceEntryRouteToWire(e, v)
	case *AddSetRoute:
		e.Variant(35, canonical.SizeOf(0, 1))
		AddSetRouteToWire(e, v)
	case *ReplaceSetRoute:
		e.Variant(36, canonical.SizeOf(0, 1))
		ReplaceSetRouteToWire(e, v)
	case *DropRoute:
		e.Variant(37, canonical.SizeOf(0, 1))
		DropRouteToWire(e, v)
	case *SetKeys:
		e.Variant(38, canonical.SizeOf(0, 1))
		SetKeysToWire(e, v)
	case *SetOrder:
		e.Variant(39, canonical.SizeOf(0, 1))
		SetOrderToWire(e, v)
	case *SetMaxTime:
		e.Variant(40, canonical.SizeOf(0, 1))
		SetMaxTimeToWire(e, v)
	case *SetGeneratorState:
		e.Variant(41, canonical.SizeOf(0, 1))
		SetGeneratorStateToWire(e, v)
	case *SetInterval:
		e.Variant(42, canonical.SizeOf(0, 1))
		SetIntervalToWire(e, v)
	case *SetSink:
		e.Variant(43, canonical.SizeOf(0, 1))
		SetSinkToWire(e, v)
	case *SetSinkMode:
		e.Variant(44, canonical.SizeOf(0, 1))
		SetSinkModeToWire(e, v)
	case *SetClient:
		e.Variant(45, canonical.SizeOf(0, 1))
		SetClientToWire(e, v)
	case *SetEncoding:
		e.Variant(46, canonical.SizeOf(0, 1))
		SetEncodingToWire(e, v)
	case *SetFlush:
		e.Variant(47, canonical.SizeOf(0, 1))
		SetFlushToWire(e, v)
	case *SetCommit:
		e.Variant(48, canonical.SizeOf(0, 1))
		SetCommitToWire(e, v)
	case *SetPlacementPolicy:
		e.Variant(49, canonical.SizeOf(1, 0))
		SetPlacementPolicyToWire(e, v)
	case *SetRank:
		e.Variant(50, canonical.SizeOf(1, 0))
		SetRankToWire(e, v)
	case *SetMembers:
		e.Variant(51, canonical.SizeOf(0, 2))
		SetMembersToWire(e, v)
	case *RenameModel:
		e.Variant(52, canonical.SizeOf(0, 1))
		RenameModelToWire(e, v)
	case *SetPartitions:
		e.Variant(53, canonical.SizeOf(1, 0))
		SetPartitionsToWire(e, v)
	default:
		e.Missing()
	}
}

// OperationFromWire reads the wire form of the union.
func OperationFromWire(d *canonical.Decoder) Operation {
	switch d.Variant(53) {
	case 1:
		v := new(AddField)
		AddFieldFromWire(d, v)
		return v
	case 2:
		v := new(AddWireField)
		AddWireFieldFromWire(d, v)
		return v
	case 3:
		v := new(AddAVROField)
		AddAVROFieldFromWire(d, v)
		return v
	case 4:
		v := new(DropField)
		DropFieldFromWire(d, v)
		return v
	case 5:
		v := new(RenameField)
		RenameFieldFromWire(d, v)
		return v
	case 6:
		v := new(SetFieldType)
		SetFieldTypeFromWire(d, v)
		return v
	case 7:
		v := new(SetWireFieldType)
		SetWireFieldTypeFromWire(d, v)
		return v
	case 8:
		v := new(SetAVROFieldType)
		SetAVROFieldTypeFromWire(d, v)
		return v
	case 9:
		v := new(SetFieldOptional)
		SetFieldOptionalFromWire(d, v)
		return v
	case 10:
		v := new(SetFieldSensitive)
		SetFieldSensitiveFromWire(d, v)
		return v
	case 11:
		v := new(SetFieldExternal)
		SetFieldExternalFromWire(d, v)
		return v
	case 12:
		v := new(SetWireMode)
		SetWireModeFromWire(d, v)
		return v
	case 13:
		v := new(SetCapacity)
		SetCapacityFromWire(d, v)
		return v
	case 14:
		v := new(SetSchema)
		SetSchemaFromWire(d, v)
		return v
	case 15:
		v := new(SetBranching)
		SetBranchingFromWire(d, v)
		return v
	case 16:
		v := new(SetMaterialized)
		SetMaterializedFromWire(d, v)
		return v
	case 17:
		v := new(SetSource)
		SetSourceFromWire(d, v)
		return v
	case 18:
		v := new(SetDecoding)
		SetDecodingFromWire(d, v)
		return v
	case 19:
		v := new(SetTimestamp)
		SetTimestampFromWire(d, v)
		return v
	case 20:
		v := new(SetQuiesce)
		SetQuiesceFromWire(d, v)
		return v
	case 21:
		v := new(SetGeneralError)
		SetGeneralErrorFromWire(d, v)
		return v
	case 22:
		v := new(AddInput)
		AddInputFromWire(d, v)
		return v
	case 23:
		v := new(DropInput)
		DropInputFromWire(d, v)
		return v
	case 24:
		v := new(SetInputWhere)
		SetInputWhereFromWire(d, v)
		return v
	case 25:
		v := new(SetCollect)
		SetCollectFromWire(d, v)
		return v
	case 26:
		v := new(SetFilter)
		SetFilterFromWire(d, v)
		return v
	case 27:
		v := new(SetAttachment)
		SetAttachmentFromWire(d, v)
		return v
	case 28:
		v := new(AddState)
		AddStateFromWire(d, v)
		return v
	case 29:
		v := new(DropState)
		DropStateFromWire(d, v)
		return v
	case 30:
		v := new(SetStatePolicy)
		SetStatePolicyFromWire(d, v)
		return v
	case 31:
		v := new(AddRoute)
		AddRouteFromWire(d, v)
		return v
	case 32:
		v := new(ReplaceRoute)
		ReplaceRouteFromWire(d, v)
		return v
	case 33:
		v := new(AddEntryRoute)
		AddEntryRouteFromWire(d, v)
		return v
	case 34:
		v := new(ReplaceEntryRoute)
		ReplaceEntryRouteFromWire(d, v)
		return v
	case 35:
		v := new(AddSetRoute)
		AddSetRouteFromWire(d, v)
		return v
	case 36:
		v := new(ReplaceSetRoute)
		ReplaceSetRouteFromWire(d, v)
		return v
	case 37:
		v := new(DropRoute)
		DropRouteFromWire(d, v)
		return v
	case 38:
		v := new(SetKeys)
		SetKeysFromWire(d, v)
		return v
	case 39:
		v := new(SetOrder)
		SetOrderFromWire(d, v)
		return v
	case 40:
		v := new(SetMaxTime)
		SetMaxTimeFromWire(d, v)
		return v
	case 41:
		v := new(SetGeneratorState)
		SetGeneratorStateFromWire(d, v)
		return v
	case 42:
		v := new(SetInterval)
		SetIntervalFromWire(d, v)
		return v
	case 43:
		v := new(SetSink)
		SetSinkFromWire(d, v)
		return v
	case 44:
		v := new(SetSinkMode)
		SetSinkModeFromWire(d, v)
		return v
	case 45:
		v := new(SetClient)
		SetClientFromWire(d, v)
		return v
	case 46:
		v := new(SetEncoding)
		SetEncodingFromWire(d, v)
		return v
	case 47:
		v := new(SetFlush)
		SetFlushFromWire(d, v)
		return v
	case 48:
		v := new(SetCommit)
		SetCommitFromWire(d, v)
		return v
	case 49:
		v := new(SetPlacementPolicy)
		SetPlacementPolicyFromWire(d, v)
		return v
	case 50:
		v := new(SetRank)
		SetRankFromWire(d, v)
		return v
	case 51:
		v := new(SetMembers)
		SetMembersFromWire(d, v)
		return v
	case 52:
		v := new(RenameModel)
		RenameModelFromWire(d, v)
		return v
	case 53:
		v := new(SetPartitions)
		SetPartitionsFromWire(d, v)
		return v
	}
	return nil
}

// ResetScopeToWire fills the wire form of the union.
func ResetScopeToWire(e *canonical.Encoder, value ResetScope) {
	switch v := value.(type) {
	case *ResetUnbranched:
		e.Variant(1, canonical.SizeOf(0, 0))
		ResetUnbranchedToWire(e, v)
	case *ResetAll:
		e.Variant(2, canonical.SizeOf(0, 0))
		ResetAllToWire(e, v)
	case *ResetBranch:
		e.Variant(3, canonical.SizeOf(0, 1))
		ResetBranchToWire(e, v)
	default:
		e.Missing()
	}
}

// ResetScopeFromWire reads the wire form of the union.
func ResetScopeFromWire(d *canonical.Decoder) ResetScope {
	switch d.Variant(3) {
	case 1:
		v := new(ResetUnbranched)
		ResetUnbranchedFromWire(d, v)
		return v
	case 2:
		v := new(ResetAll)
		ResetAllFromWire(d, v)
		return v
	case 3:
		v := new(ResetBranch)
		ResetBranchFromWire(d, v)
		return v
	}
	return nil
}

// StatementToWire fills the wire form of the union.
func StatementToWire(e *canonical.Encoder, value Statement) {
	switch v := value.(type) {
	case *CreateModel:
		e.Variant(1, v.WireSize())
		CreateModelToWire(e, v)
	case *AlterModel:
		e.Variant(2, v.WireSize())
		AlterModelToWire(e, v)
	case *DropModel:
		e.Variant(3, v.WireSize())
		DropModelToWire(e, v)
	case *RebindResource:
		e.Variant(4, canonical.SizeOf(1, 2))
		RebindResourceToWire(e, v)
	case *CreateDomain:
		e.Variant(5, canonical.SizeOf(1, 2))
		CreateDomainToWire(e, v)
	case *AlterDomain:
		e.Variant(6, canonical.SizeOf(1, 0))
		AlterDomainToWire(e, v)
	case *CreateUser:
		e.Variant(7, canonical.SizeOf(1, 2))
		CreateUserToWire(e, v)
	case *StartDomain:
		e.Variant(8, v.WireSize())
		StartDomainToWire(e, v)
	case *StopDomain:
		e.Variant(9, canonical.SizeOf(0, 0))
		StopDomainToWire(e, v)
	case *CreateResource:
		e.Variant(10, canonical.SizeOf(1, 1))
		CreateResourceToWire(e, v)
	case *UploadResource:
		e.Variant(11, canonical.SizeOf(0, 2))
		UploadResourceToWire(e, v)
	case *ResetState:
		e.Variant(12, canonical.SizeOf(0, 3))
		ResetStateToWire(e, v)
	case *ShowCreate:
		e.Variant(13, canonical.SizeOf(1, 1))
		ShowCreateToWire(e, v)
	case *ShowState:
		e.Variant(14, canonical.SizeOf(0, 1))
		ShowStateToWire(e, v)
	case *ShowClusterStatus:
		e.Variant(15, v.WireSize())
		ShowClusterStatusToWire(e, v)
	case *ShowPlacements:
		e.Variant(16, canonical.SizeOf(0, 0))
		ShowPlacementsToWire(e, v)
	case *ShowUDFs:
		e.Variant(17, canonical.SizeOf(0, 0))
		ShowUDFsToWire(e, v)
	case *ShowTransactions:
		e.Variant(18, canonical.SizeOf(0, 0))
		ShowTransactionsToWire(e, v)
	case *DescribeDomain:
		e.Variant(19, canonical.SizeOf(0, 0))
		DescribeDomainToWire(e, v)
	case *DescribeModel:
		e.Variant(20, canonical.SizeOf(1, 2))
		DescribeModelToWire(e, v)
	case *DescribeResource:
		e.Variant(21, canonical.SizeOf(1, 1))
		DescribeResourceToWire(e, v)
	case *DescribeTransaction:
		e.Variant(22, canonical.SizeOf(2, 1))
		DescribeTransactionToWire(e, v)
	case *DescribeRelocation:
		e.Variant(23, canonical.SizeOf(0, 1))
		DescribeRelocationToWire(e, v)
	case *Lookup:
		e.Variant(24, canonical.SizeOf(0, 2))
		LookupToWire(e, v)
	case *CordonNode:
		e.Variant(25, canonical.SizeOf(0, 1))
		CordonNodeToWire(e, v)
	case *UncordonNode:
		e.Variant(26, canonical.SizeOf(0, 1))
		UncordonNodeToWire(e, v)
	case *DrainNode:
		e.Variant(27, canonical.SizeOf(0, 1))
		DrainNodeToWire(e, v)
	case *DropNode:
		e.Variant(28, v.WireSize())
		DropNodeToWire(e, v)
	case *Relocate:
		e.Variant(29, canonical.SizeOf(0, 1))
		RelocateToWire(e, v)
	case *Begin:
		e.Variant(30, canonical.SizeOf(0, 0))
		BeginToWire(e, v)
	case *Commit:
		e.Variant(31, canonical.SizeOf(0, 0))
		CommitToWire(e, v)
	case *Revert:
		e.Variant(32, canonical.SizeOf(0, 0))
		RevertToWire(e, v)
	case *AttachTransaction:
		e.Variant(33, canonical.SizeOf(0, 1))
		AttachTransactionToWire(e, v)
	case *CreateSubscription:
		e.Variant(34, canonical.SizeOf(2, 3))
		CreateSubscriptionToWire(e, v)
	case *DeleteSubscription:
		e.Variant(35, canonical.SizeOf(0, 1))
		DeleteSubscriptionToWire(e, v)
	case *UseDomain:
		e.Variant(36, canonical.SizeOf(0, 1))
		UseDomainToWire(e, v)
	case *ListDomains:
		e.Variant(37, canonical.SizeOf(0, 0))
		ListDomainsToWire(e, v)
	case *Backup:
		e.Variant(38, canonical.SizeOf(1, 3))
		BackupToWire(e, v)
	case *Restore:
		e.Variant(39, canonical.SizeOf(1, 3))
		RestoreToWire(e, v)
	case *DescribeBackup:
		e.Variant(40, canonical.SizeOf(1, 1))
		DescribeBackupToWire(e, v)
	case *AlterUser:
		e.Variant(41, canonical.SizeOf(0, 2))
		AlterUserToWire(e, v)
	case *DropUser:
		e.Variant(42, canonical.SizeOf(1, 1))
		DropUserToWire(e, v)
	case *GrantRight:
		e.Variant(43, canonical.SizeOf(0, 2))
		GrantRightToWire(e, v)
	case *RevokeRight:
		e.Variant(44, canonical.SizeOf(0, 2))
		RevokeRightToWire(e, v)
	case *CreateToken:
		e.Variant(45, canonical.SizeOf(0, 3))
		CreateTokenToWire(e, v)
	case *DropToken:
		e.Variant(46, canonical.SizeOf(1, 2))
		DropTokenToWire(e, v)
	case *ShowUsers:
		e.Variant(47, canonical.SizeOf(0, 0))
		ShowUsersToWire(e, v)
	case *ShowGrants:
		e.Variant(48, canonical.SizeOf(0, 1))
		ShowGrantsToWire(e, v)
	case *ShowTokens:
		e.Variant(49, canonical.SizeOf(0, 0))
		ShowTokensToWire(e, v)
	case *ShowModels:
		e.Variant(50, canonical.SizeOf(0, 0))
		ShowModelsToWire(e, v)
	case *ShowCreateDomain:
		e.Variant(51, canonical.SizeOf(0, 1))
		ShowCreateDomainToWire(e, v)
	case *DropDomain:
		e.Variant(52, canonical.SizeOf(1, 1))
		DropDomainToWire(e, v)
	case *DropResource:
		e.Variant(53, canonical.SizeOf(1, 1))
		DropResourceToWire(e, v)
	case *Rebalance:
		e.Variant(54, canonical.SizeOf(0, 1))
		RebalanceToWire(e, v)
	case *DescribeRebalance:
		e.Variant(55, canonical.SizeOf(0, 1))
		DescribeRebalanceToWire(e, v)
	case *ShowGraph:
		e.Variant(56, canonical.SizeOf(1, 0))
		ShowGraphToWire(e, v)
	case *ShowTraffic:
		e.Variant(57, canonical.SizeOf(1, 0))
		ShowTrafficToWire(e, v)
	case *ShowErrors:
		e.Variant(58, canonical.SizeOf(1, 0))
		ShowErrorsToWire(e, v)
	case *RewindIngestor:
		e.Variant(59, canonical.SizeOf(0, 2))
		RewindIngestorToWire(e, v)
	case *SetDomainText:
		e.Variant(60, canonical.SizeOf(0, 1))
		SetDomainTextToWire(e, v)
	case *ShowText:
		e.Variant(61, canonical.SizeOf(1, 0))
		ShowTextToWire(e, v)
	case *ResetDropped:
		e.Variant(62, canonical.SizeOf(0, 0))
		ResetDroppedToWire(e, v)
	default:
		e.Missing()
	}
}

// StatementFromWire reads the wire form of the union.
func StatementFromWire(d *canonical.Decoder) Statement {
	switch d.Variant(62) {
	case 1:
		v := new(CreateModel)
		CreateModelFromWire(d, v)
		return v
	case 2:
		v := new(AlterModel)
		AlterModelFromWire(d, v)
		return v
	case 3:
		v := new(DropModel)
		DropModelFromWire(d, v)
		return v
	case 4:
		v := new(RebindResource)
		RebindResourceFromWire(d, v)
		return v
	case 5:
		v := new(CreateDomain)
		CreateDomainFromWire(d, v)
		return v
	case 6:
		v := new(AlterDomain)
		AlterDomainFromWire(d, v)
		return v
	case 7:
		v := new(CreateUser)
		CreateUserFromWire(d, v)
		return v
	case 8:
		v := new(StartDomain)
		StartDomainFromWire(d, v)
		return v
	case 9:
		v := new(StopDomain)
		StopDomainFromWire(d, v)
		return v
	case 10:
		v := new(CreateResource)
		CreateResourceFromWire(d, v)
		return v
	case 11:
		v := new(UploadResource)
		UploadResourceFromWire(d, v)
		return v
	case 12:
		v := new(ResetState)
		ResetStateFromWire(d, v)
		return v
	case 13:
		v := new(ShowCreate)
		ShowCreateFromWire(d, v)
		return v
	case 14:
		v := new(ShowState)
		ShowStateFromWire(d, v)
		return v
	case 15:
		v := new(ShowClusterStatus)
		ShowClusterStatusFromWire(d, v)
		return v
	case 16:
		v := new(ShowPlacements)
		ShowPlacementsFromWire(d, v)
		return v
	case 17:
		v := new(ShowUDFs)
		ShowUDFsFromWire(d, v)
		return v
	case 18:
		v := new(ShowTransactions)
		ShowTransactionsFromWire(d, v)
		return v
	case 19:
		v := new(DescribeDomain)
		DescribeDomainFromWire(d, v)
		return v
	case 20:
		v := new(DescribeModel)
		DescribeModelFromWire(d, v)
		return v
	case 21:
		v := new(DescribeResource)
		DescribeResourceFromWire(d, v)
		return v
	case 22:
		v := new(DescribeTransaction)
		DescribeTransactionFromWire(d, v)
		return v
	case 23:
		v := new(DescribeRelocation)
		DescribeRelocationFromWire(d, v)
		return v
	case 24:
		v := new(Lookup)
		LookupFromWire(d, v)
		return v
	case 25:
		v := new(CordonNode)
		CordonNodeFromWire(d, v)
		return v
	case 26:
		v := new(UncordonNode)
		UncordonNodeFromWire(d, v)
		return v
	case 27:
		v := new(DrainNode)
		DrainNodeFromWire(d, v)
		return v
	case 28:
		v := new(DropNode)
		DropNodeFromWire(d, v)
		return v
	case 29:
		v := new(Relocate)
		RelocateFromWire(d, v)
		return v
	case 30:
		v := new(Begin)
		BeginFromWire(d, v)
		return v
	case 31:
		v := new(Commit)
		CommitFromWire(d, v)
		return v
	case 32:
		v := new(Revert)
		RevertFromWire(d, v)
		return v
	case 33:
		v := new(AttachTransaction)
		AttachTransactionFromWire(d, v)
		return v
	case 34:
		v := new(CreateSubscription)
		CreateSubscriptionFromWire(d, v)
		return v
	case 35:
		v := new(DeleteSubscription)
		DeleteSubscriptionFromWire(d, v)
		return v
	case 36:
		v := new(UseDomain)
		UseDomainFromWire(d, v)
		return v
	case 37:
		v := new(ListDomains)
		ListDomainsFromWire(d, v)
		return v
	case 38:
		v := new(Backup)
		BackupFromWire(d, v)
		return v
	case 39:
		v := new(Restore)
		RestoreFromWire(d, v)
		return v
	case 40:
		v := new(DescribeBackup)
		DescribeBackupFromWire(d, v)
		return v
	case 41:
		v := new(AlterUser)
		AlterUserFromWire(d, v)
		return v
	case 42:
		v := new(DropUser)
		DropUserFromWire(d, v)
		return v
	case 43:
		v := new(GrantRight)
		GrantRightFromWire(d, v)
		return v
	case 44:
		v := new(RevokeRight)
		RevokeRightFromWire(d, v)
		return v
	case 45:
		v := new(CreateToken)
		CreateTokenFromWire(d, v)
		return v
	case 46:
		v := new(DropToken)
		DropTokenFromWire(d, v)
		return v
	case 47:
		v := new(ShowUsers)
		ShowUsersFromWire(d, v)
		return v
	case 48:
		v := new(ShowGrants)
		ShowGrantsFromWire(d, v)
		return v
	case 49:
		v := new(ShowTokens)
		ShowTokensFromWire(d, v)
		return v
	case 50:
		v := new(ShowModels)
		ShowModelsFromWire(d, v)
		return v
	case 51:
		v := new(ShowCreateDomain)
		ShowCreateDomainFromWire(d, v)
		return v
	case 52:
		v := new(DropDomain)
		DropDomainFromWire(d, v)
		return v
	case 53:
		v := new(DropResource)
		DropResourceFromWire(d, v)
		return v
	case 54:
		v := new(Rebalance)
		RebalanceFromWire(d, v)
		return v
	case 55:
		v := new(DescribeRebalance)
		DescribeRebalanceFromWire(d, v)
		return v
	case 56:
		v := new(ShowGraph)
		ShowGraphFromWire(d, v)
		return v
	case 57:
		v := new(ShowTraffic)
		ShowTrafficFromWire(d, v)
		return v
	case 58:
		v := new(ShowErrors)
		ShowErrorsFromWire(d, v)
		return v
	case 59:
		v := new(RewindIngestor)
		RewindIngestorFromWire(d, v)
		return v
	case 60:
		v := new(SetDomainText)
		SetDomainTextFromWire(d, v)
		return v
	case 61:
		v := new(ShowText)
		ShowTextFromWire(d, v)
		return v
	case 62:
		v := new(ResetDropped)
		ResetDroppedFromWire(d, v)
		return v
	}
	return nil
}
