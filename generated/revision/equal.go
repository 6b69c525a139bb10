// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

import (
	"bytes"
	"math"
	"nervix/generated/datatype"
)

// Equal compares all fields deeply.
func (a *Unchanged) Equal(b *Unchanged) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *Install) Equal(b *Install) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *DynamicNode) Equal(b *DynamicNode) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Node.Equal(&b.Node)
}

// Equal compares all fields deeply.
func (a *Dynamic) Equal(b *Dynamic) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalRevisionDynamicNodeLists(a.Nodes, b.Nodes)
}

// Equal compares all fields deeply.
func (a *EntitySwap) Equal(b *EntitySwap) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalRevisionIdentityLists(a.Added, b.Added) &&
		equalRevisionIdentityLists(a.Changed, b.Changed) &&
		equalRevisionIdentityLists(a.Removed, b.Removed) &&
		equalRevisionIdentityLists(a.Dynamic, b.Dynamic) &&
		equalTextLists(a.GateRelays, b.GateRelays) &&
		equalRevisionIdentityLists(a.Purges, b.Purges)
}

// Equal compares all fields deeply.
func (a *Lifecycle) Equal(b *Lifecycle) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Mode == b.Mode
}

// Equal compares all fields deeply.
func (a *Rebuild) Equal(b *Rebuild) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Recovery == b.Recovery
}

// Equal compares all fields deeply.
func (a *Teardown) Equal(b *Teardown) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *ExecutionDelta) Equal(b *ExecutionDelta) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.ClusterRevision == b.ClusterRevision &&
		bytes.Equal(a.PredecessorDigest, b.PredecessorDigest) &&
		bytes.Equal(a.DesiredDigest, b.DesiredDigest) &&
		EqualChange(a.Change, b.Change) &&
		equalRevisionIdentityLists(a.HandedOver, b.HandedOver)
}

// Equal compares all fields deeply.
func (a *Load) Equal(b *Load) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Source == b.Source &&
		a.Column == b.Column
}

// Equal compares all fields deeply.
func (a *ConstantInteger) Equal(b *ConstantInteger) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Bits == b.Bits
}

// Equal compares all fields deeply.
func (a *ConstantFloat) Equal(b *ConstantFloat) bool {
	if a == nil || b == nil {
		return a == b
	}
	return math.Float64bits(a.Value) == math.Float64bits(b.Value)
}

// Equal compares all fields deeply.
func (a *ConstantString) Equal(b *ConstantString) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Value == b.Value
}

// Equal compares all fields deeply.
func (a *ConstantBool) Equal(b *ConstantBool) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Value == b.Value
}

// Equal compares all fields deeply.
func (a *ConstantNull) Equal(b *ConstantNull) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *UnaryStep) Equal(b *UnaryStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Operation == b.Operation &&
		a.Operand == b.Operand
}

// Equal compares all fields deeply.
func (a *BinaryStep) Equal(b *BinaryStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Operation == b.Operation &&
		a.Left == b.Left &&
		a.Right == b.Right
}

// Equal compares all fields deeply.
func (a *CastStep) Equal(b *CastStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Operand == b.Operand &&
		a.Try == b.Try
}

// Equal compares all fields deeply.
func (a *CallStep) Equal(b *CallStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Function == b.Function &&
		equalUint32Lists(a.Arguments, b.Arguments)
}

// Equal compares all fields deeply.
func (a *LookupStep) Equal(b *LookupStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.HashMap == b.HashMap &&
		a.Key == b.Key &&
		a.Field == b.Field
}

// Equal compares all fields deeply.
func (a *DocumentStep) Equal(b *DocumentStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Function == b.Function &&
		equalUint32Lists(a.Arguments, b.Arguments) &&
		equalUint32Lists(a.Documents, b.Documents) &&
		a.Gives == b.Gives
}

// Equal compares all fields deeply.
func (a *ArrayStep) Equal(b *ArrayStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalUint32Lists(a.Items, b.Items)
}

// Equal compares all fields deeply.
func (a *ChooseArm) Equal(b *ChooseArm) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Condition.Equal(&b.Condition) &&
		a.Result.Equal(&b.Result)
}

// Equal compares all fields deeply.
func (a *ChooseStep) Equal(b *ChooseStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalRevisionChooseArmLists(a.Arms, b.Arms) &&
		a.Otherwise.Equal(b.Otherwise)
}

// Equal compares all fields deeply.
func (a *ScriptNode) Equal(b *ScriptNode) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Operation == b.Operation &&
		a.Kind == b.Kind &&
		a.Line == b.Line &&
		a.Bits == b.Bits &&
		a.Text == b.Text &&
		equalUint32Lists(a.Operands, b.Operands)
}

// Equal compares all fields deeply.
func (a *ScriptFunction) Equal(b *ScriptFunction) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Slots == b.Slots &&
		a.Body == b.Body
}

// Equal compares all fields deeply.
func (a *ScriptParameter) Equal(b *ScriptParameter) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Optional == b.Optional
}

// Equal compares all fields deeply.
func (a *Script) Equal(b *Script) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		equalRevisionScriptNodeLists(a.Nodes, b.Nodes) &&
		equalRevisionScriptFunctionLists(a.Functions, b.Functions) &&
		a.Entry == b.Entry &&
		a.ByRow == b.ByRow &&
		equalRevisionScriptParameterLists(a.Parameters, b.Parameters) &&
		a.ReturnsOptional == b.ReturnsOptional
}

// Equal compares all fields deeply.
func (a *ScriptStep) Equal(b *ScriptStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Script.Equal(&b.Script) &&
		equalUint32Lists(a.Arguments, b.Arguments) &&
		a.Sensitive == b.Sensitive
}

// Equal compares all fields deeply.
func (a *Instruction) Equal(b *Instruction) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Register == b.Register &&
		a.Type.Equal(&b.Type) &&
		a.Nullable == b.Nullable &&
		EqualStep(a.Step, b.Step) &&
		a.Function == b.Function
}

// Equal compares all fields deeply.
func (a *Block) Equal(b *Block) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalRevisionInstructionLists(a.Instructions, b.Instructions) &&
		a.Result == b.Result
}

// Equal compares all fields deeply.
func (a *Predicate) Equal(b *Predicate) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Block.Equal(&b.Block) &&
		equalTextLists(a.Fields, b.Fields) &&
		a.Text == b.Text
}

// Equal compares all fields deeply.
func (a *InheritColumn) Equal(b *InheritColumn) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Input == b.Input &&
		a.Output == b.Output
}

// Equal compares all fields deeply.
func (a *AssignColumn) Equal(b *AssignColumn) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Output == b.Output &&
		a.Value.Equal(&b.Value) &&
		equalTextLists(a.Fields, b.Fields) &&
		a.Text == b.Text
}

// Equal compares all fields deeply.
func (a *Construction) Equal(b *Construction) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Registers == b.Registers &&
		equalRevisionConstructionOperationLists(a.Operations, b.Operations) &&
		a.Where.Equal(b.Where) &&
		equalRevisionHeaderWriteLists(a.Headers, b.Headers) &&
		equalRevisionAttributeWriteLists(a.Attributes, b.Attributes)
}

// Equal compares all fields deeply.
func (a *AttributeWrite) Equal(b *AttributeWrite) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Attribute == b.Attribute &&
		a.Position == b.Position &&
		a.Value.Equal(&b.Value) &&
		equalTextLists(a.Fields, b.Fields) &&
		a.Text == b.Text
}

// Equal compares all fields deeply.
func (a *HeaderWrite) Equal(b *HeaderWrite) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name.Equal(&b.Name) &&
		a.Value.Equal(&b.Value) &&
		equalTextLists(a.Fields, b.Fields) &&
		a.Text == b.Text
}

// Equal compares all fields deeply.
func (a *Filter) Equal(b *Filter) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Registers == b.Registers &&
		a.Predicate.Equal(&b.Predicate)
}

// Equal compares all fields deeply.
func (a *Values) Equal(b *Values) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Registers == b.Registers &&
		equalRevisionBlockLists(a.Blocks, b.Blocks) &&
		equalTextLists(a.Fields, b.Fields) &&
		equalTextLists(a.Texts, b.Texts)
}

// Equal compares all fields deeply.
func (a *Field) Equal(b *Field) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Type.Equal(&b.Type) &&
		a.Nullable == b.Nullable &&
		a.Sensitive == b.Sensitive &&
		a.Document == b.Document
}

// Equal compares all fields deeply.
func (a *Schema) Equal(b *Schema) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		equalRevisionFieldLists(a.Fields, b.Fields)
}

// Equal compares all fields deeply.
func (a *Clock) Equal(b *Clock) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Period == b.Period &&
		a.Skew == b.Skew &&
		a.Wall == b.Wall &&
		a.Logical == b.Logical &&
		math.Float64bits(a.Rate) == math.Float64bits(b.Rate)
}

// Equal compares all fields deeply.
func (a *SourceOrigin) Equal(b *SourceOrigin) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Version == b.Version &&
		(a.At == nil) == (b.At == nil) && (a.At == nil || *a.At == *b.At)
}

// Equal compares all fields deeply.
func (a *StateMeaning) Equal(b *StateMeaning) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Text == b.Text &&
		bytes.Equal(a.Released, b.Released) &&
		equalUint32Lists(a.Optional, b.Optional)
}

// Equal compares all fields deeply.
func (a *Branch) Equal(b *Branch) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Schema == b.Schema &&
		a.TTL == b.TTL &&
		a.MaxInstances == b.MaxInstances &&
		a.State.Equal(b.State) &&
		a.Partitions == b.Partitions
}

// Equal compares all fields deeply.
func (a *WireField) Equal(b *WireField) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Type == b.Type &&
		a.Optional == b.Optional &&
		a.RFC3339 == b.RFC3339 &&
		a.Nested == b.Nested &&
		a.Rest == b.Rest
}

// Equal compares all fields deeply.
func (a *FieldWire) Equal(b *FieldWire) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Format == b.Format &&
		a.Strict == b.Strict &&
		equalRevisionWireFieldLists(a.Fields, b.Fields)
}

// Equal compares all fields deeply.
func (a *AvroField) Equal(b *AvroField) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Column == b.Column &&
		a.Name == b.Name &&
		a.Type == b.Type &&
		a.Optional == b.Optional &&
		a.RFC3339 == b.RFC3339
}

// Equal compares all fields deeply.
func (a *AvroWire) Equal(b *AvroWire) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Record == b.Record &&
		equalRevisionAvroFieldLists(a.Fields, b.Fields)
}

// Equal compares all fields deeply.
func (a *DocumentWire) Equal(b *DocumentWire) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Format == b.Format &&
		(a.Ingestion == nil) == (b.Ingestion == nil) && (a.Ingestion == nil || *a.Ingestion == *b.Ingestion) &&
		(a.Emitting == nil) == (b.Emitting == nil) && (a.Emitting == nil || *a.Emitting == *b.Emitting) &&
		a.MaxFuel == b.MaxFuel
}

// Equal compares all fields deeply.
func (a *ProtobufWire) Equal(b *ProtobufWire) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Content.Equal(&b.Content) &&
		equalTextLists(a.Files, b.Files) &&
		equalTextLists(a.Includes, b.Includes) &&
		a.Message == b.Message &&
		(a.Ingestion == nil) == (b.Ingestion == nil) && (a.Ingestion == nil || *a.Ingestion == *b.Ingestion) &&
		(a.Emitting == nil) == (b.Emitting == nil) && (a.Emitting == nil || *a.Emitting == *b.Emitting) &&
		a.MaxFuel == b.MaxFuel
}

// Equal compares all fields deeply.
func (a *SyslogWire) Equal(b *SyslogWire) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *TextWire) Equal(b *TextWire) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Format == b.Format &&
		a.Separator == b.Separator &&
		a.Header == b.Header
}

// Equal compares all fields deeply.
func (a *ParquetWire) Equal(b *ParquetWire) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *Codec) Equal(b *Codec) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Schema == b.Schema &&
		EqualCodecWire(a.Wire, b.Wire) &&
		equalRevisionEpochColumnLists(a.Epochs, b.Epochs) &&
		equalUint32Lists(a.Dates, b.Dates) &&
		equalRevisionDecimalColumnLists(a.Decimals, b.Decimals)
}

// Equal compares all fields deeply.
func (a *DecimalColumn) Equal(b *DecimalColumn) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Column == b.Column &&
		a.Places == b.Places
}

// Equal compares all fields deeply.
func (a *EpochColumn) Equal(b *EpochColumn) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Column == b.Column &&
		a.Milliseconds == b.Milliseconds
}

// Equal compares all fields deeply.
func (a *ResourceVersion) Equal(b *ResourceVersion) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Resource == b.Resource &&
		a.Version == b.Version
}

// Equal compares all fields deeply.
func (a *HashMap) Equal(b *HashMap) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Codec == b.Codec &&
		a.Key == b.Key &&
		a.Content.Equal(&b.Content) &&
		a.Path == b.Path
}

// Equal compares all fields deeply.
func (a *Setting) Equal(b *Setting) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Key == b.Key &&
		a.Value == b.Value
}

// Equal compares all fields deeply.
func (a *Client) Equal(b *Client) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.System == b.System &&
		a.Mount.Equal(b.Mount) &&
		equalRevisionSettingLists(a.Settings, b.Settings) &&
		a.Signaling.Equal(b.Signaling)
}

// Equal compares all fields deeply.
func (a *Endpoint) Equal(b *Endpoint) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Vhost == b.Vhost &&
		equalTextLists(a.Hosts, b.Hosts) &&
		a.Path == b.Path &&
		a.Secure == b.Secure &&
		a.Senders.Equal(b.Senders) &&
		a.Sockets == b.Sockets &&
		a.Signaling.Equal(b.Signaling)
}

// Equal compares all fields deeply.
func (a *Signaling) Equal(b *Signaling) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		(a.Document == nil) == (b.Document == nil) && (a.Document == nil || *a.Document == *b.Document) &&
		a.Sent.Equal(b.Sent) &&
		a.Awaited.Equal(b.Awaited) &&
		equalTextLists(a.Fail, b.Fail) &&
		a.AcceptData == b.AcceptData &&
		equalRevisionSignalingStepLists(a.Steps, b.Steps) &&
		a.Timeout == b.Timeout
}

// Equal compares all fields deeply.
func (a *SignalingStep) Equal(b *SignalingStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalTextLists(a.Send, b.Send) &&
		equalTextLists(a.Matchers, b.Matchers) &&
		equalTextLists(a.Fail, b.Fail) &&
		(a.Capture == nil) == (b.Capture == nil) && (a.Capture == nil || *a.Capture == *b.Capture) &&
		a.AcceptData == b.AcceptData
}

// Equal compares all fields deeply.
func (a *Senders) Equal(b *Senders) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Certificate == b.Certificate &&
		equalTextLists(a.Users, b.Users) &&
		a.Signature.Equal(b.Signature)
}

// Equal compares all fields deeply.
func (a *Signature) Equal(b *Signature) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Header == b.Header &&
		a.Secret == b.Secret
}

// Equal compares all fields deeply.
func (a *Certificate) Equal(b *Certificate) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Vhost == b.Vhost &&
		equalTextLists(a.Hosts, b.Hosts) &&
		a.Content.Equal(&b.Content)
}

// Equal compares all fields deeply.
func (a *Identity) Equal(b *Identity) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind &&
		a.Name == b.Name
}

// Equal compares all fields deeply.
func (a *Placement) Equal(b *Placement) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Primary == b.Primary &&
		equalTextLists(a.Replicas, b.Replicas) &&
		a.EveryNode == b.EveryNode &&
		equalTextLists(a.Listeners, b.Listeners) &&
		equalTextLists(a.Former, b.Former) &&
		a.Failovers == b.Failovers &&
		a.Recoveries == b.Recoveries
}

// Equal compares all fields deeply.
func (a *BranchContract) Equal(b *BranchContract) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Branched == b.Branched &&
		a.Branch == b.Branch
}

// Equal compares all fields deeply.
func (a *Flush) Equal(b *Flush) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Interval == b.Interval &&
		a.MaxBytes == b.MaxBytes
}

// Equal compares all fields deeply.
func (a *ErrorPolicy) Equal(b *ErrorPolicy) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Action == b.Action &&
		a.Relay == b.Relay &&
		a.Construction.Equal(b.Construction)
}

// Equal compares all fields deeply.
func (a *Relay) Equal(b *Relay) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Schema == b.Schema &&
		a.Branch.Equal(&b.Branch) &&
		a.Capacity == b.Capacity &&
		a.Materialized == b.Materialized &&
		a.State.Equal(b.State) &&
		equalUint32Lists(a.Partitions, b.Partitions)
}

// Equal compares all fields deeply.
func (a *Collect) Equal(b *Collect) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.For == b.For &&
		a.MaxBytes == b.MaxBytes
}

// Equal compares all fields deeply.
func (a *Input) Equal(b *Input) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		a.Where.Equal(b.Where) &&
		a.Collect.Equal(b.Collect)
}

// Equal compares all fields deeply.
func (a *StateDependency) Equal(b *StateDependency) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		a.Absent == b.Absent &&
		a.Default.Equal(b.Default)
}

// Equal compares all fields deeply.
func (a *Route) Equal(b *Route) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		a.Construction.Equal(&b.Construction) &&
		a.Keys.Equal(b.Keys) &&
		a.Flush.Equal(b.Flush) &&
		a.OnError.Equal(&b.OnError) &&
		a.Ranking.Equal(b.Ranking)
}

// Equal compares all fields deeply.
func (a *Ranking) Equal(b *Ranking) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Keys.Equal(&b.Keys) &&
		equalUint32Lists(a.Descending, b.Descending) &&
		a.Limit == b.Limit &&
		(a.Column == nil) == (b.Column == nil) && (a.Column == nil || *a.Column == *b.Column)
}

// Equal compares all fields deeply.
func (a *Retry) Equal(b *Retry) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Backoff == b.Backoff &&
		a.Max == b.Max
}

// Equal compares all fields deeply.
func (a *Delivery) Equal(b *Delivery) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Mode == b.Mode &&
		a.Window == b.Window &&
		a.BatchTimeout == b.BatchTimeout &&
		a.AckTimeout == b.AckTimeout &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *HTTPSource) Equal(b *HTTPSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Every == b.Every &&
		a.Page.Equal(b.Page) &&
		a.Cursor.Equal(b.Cursor)
}

// Equal compares all fields deeply.
func (a *PollValue) Equal(b *PollValue) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Program == b.Program &&
		a.Parameter == b.Parameter
}

// Equal compares all fields deeply.
func (a *JetStreamSource) Equal(b *JetStreamSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Stream == b.Stream &&
		a.Consumer == b.Consumer &&
		a.Subject == b.Subject &&
		a.Instances == b.Instances
}

// Equal compares all fields deeply.
func (a *RedisStreamSource) Equal(b *RedisStreamSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Stream == b.Stream &&
		a.Group == b.Group &&
		a.Field == b.Field &&
		a.Instances == b.Instances
}

// Equal compares all fields deeply.
func (a *RedisStreamSink) Equal(b *RedisStreamSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Stream == b.Stream &&
		a.Field == b.Field &&
		a.Keep == b.Keep
}

// Equal compares all fields deeply.
func (a *ZeroMQSource) Equal(b *ZeroMQSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client
}

// Equal compares all fields deeply.
func (a *ZeroMQSink) Equal(b *ZeroMQSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client
}

// Equal compares all fields deeply.
func (a *WebsocketsSource) Equal(b *WebsocketsSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client
}

// Equal compares all fields deeply.
func (a *HTTPSink) Equal(b *HTTPSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.MediaType == b.MediaType &&
		a.MaxMessages == b.MaxMessages &&
		a.MaxBytes == b.MaxBytes &&
		a.Fixed == b.Fixed
}

// Equal compares all fields deeply.
func (a *EndpointSource) Equal(b *EndpointSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Endpoint == b.Endpoint
}

// Equal compares all fields deeply.
func (a *NatsSource) Equal(b *NatsSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Subject == b.Subject &&
		a.QueueGroup == b.QueueGroup &&
		a.Instances == b.Instances
}

// Equal compares all fields deeply.
func (a *RedisSource) Equal(b *RedisSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Channel == b.Channel
}

// Equal compares all fields deeply.
func (a *MQTTSource) Equal(b *MQTTSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic &&
		a.Instances == b.Instances &&
		a.Persistent == b.Persistent &&
		a.QoS == b.QoS
}

// Equal compares all fields deeply.
func (a *KafkaSource) Equal(b *KafkaSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic &&
		(a.ConsumerGroup == nil) == (b.ConsumerGroup == nil) && (a.ConsumerGroup == nil || *a.ConsumerGroup == *b.ConsumerGroup) &&
		a.Instances == b.Instances &&
		a.Tombstones == b.Tombstones &&
		equalTextLists(a.Others, b.Others)
}

// Equal compares all fields deeply.
func (a *PostgresSource) Equal(b *PostgresSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Publication == b.Publication &&
		a.Slot == b.Slot &&
		a.WithoutSnapshot == b.WithoutSnapshot
}

// Equal compares all fields deeply.
func (a *FileSource) Equal(b *FileSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Location == b.Location &&
		a.Match == b.Match &&
		a.Every == b.Every &&
		a.InTimeOrder == b.InTimeOrder &&
		a.SkipsChanged == b.SkipsChanged
}

// Equal compares all fields deeply.
func (a *PrometheusSource) Equal(b *PrometheusSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Query == b.Query &&
		a.Every == b.Every
}

// Equal compares all fields deeply.
func (a *RabbitMQSource) Equal(b *RabbitMQSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Queue == b.Queue &&
		a.Instances == b.Instances
}

// Equal compares all fields deeply.
func (a *SyslogSource) Equal(b *SyslogSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client
}

// Equal compares all fields deeply.
func (a *Exchange) Equal(b *Exchange) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Schema == b.Schema &&
		equalTextLists(a.Types, b.Types) &&
		bytes.Equal(a.Contract, b.Contract)
}

// Equal compares all fields deeply.
func (a *ClientSource) Equal(b *ClientSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Exchange.Equal(&b.Exchange)
}

// Equal compares all fields deeply.
func (a *ClientSink) Equal(b *ClientSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Exchange.Equal(&b.Exchange) &&
		a.MaxMessages == b.MaxMessages &&
		a.MaxBytes == b.MaxBytes
}

// Equal compares all fields deeply.
func (a *Quiesce) Equal(b *Quiesce) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Mode == b.Mode &&
		a.MaxBytes == b.MaxBytes &&
		a.Overflow == b.Overflow &&
		a.RetryAfter == b.RetryAfter
}

// Equal compares all fields deeply.
func (a *Ingestor) Equal(b *Ingestor) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualSource(a.Source, b.Source) &&
		a.Delivery.Equal(&b.Delivery) &&
		a.Quiesce.Equal(&b.Quiesce) &&
		a.Codec == b.Codec &&
		equalRevisionFieldLists(a.Metadata, b.Metadata) &&
		(a.TimestampColumn == nil) == (b.TimestampColumn == nil) && (a.TimestampColumn == nil || *a.TimestampColumn == *b.TimestampColumn) &&
		a.Filter.Equal(b.Filter) &&
		equalRevisionRouteLists(a.Routes, b.Routes) &&
		a.GeneralError == b.GeneralError &&
		a.GeneralRoute.Equal(b.GeneralRoute) &&
		a.TimestampMetadata == b.TimestampMetadata &&
		a.Rewind.Equal(b.Rewind)
}

// Equal compares all fields deeply.
func (a *Rewind) Equal(b *Rewind) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Number == b.Number &&
		(a.At == nil) == (b.At == nil) && (a.At == nil || *a.At == *b.At) &&
		a.StartVersion == b.StartVersion
}

// Equal compares all fields deeply.
func (a *Junction) Equal(b *Junction) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalUint32Lists(a.Unnest, b.Unnest) &&
		a.Selection.Equal(b.Selection)
}

// Equal compares all fields deeply.
func (a *Deduplicator) Equal(b *Deduplicator) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Keys.Equal(&b.Keys) &&
		equalDatatypeTypeLists(a.KeyTypes, b.KeyTypes) &&
		a.MaxTime == b.MaxTime
}

// Equal compares all fields deeply.
func (a *Reorderer) Equal(b *Reorderer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.By.Equal(&b.By) &&
		equalDatatypeTypeLists(a.ByTypes, b.ByTypes) &&
		a.MaxTime == b.MaxTime
}

// Equal compares all fields deeply.
func (a *Guest) Equal(b *Guest) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Content.Equal(&b.Content) &&
		a.Path == b.Path &&
		a.Fuel == b.Fuel &&
		a.Memory == b.Memory &&
		a.ResetRejected == b.ResetRejected &&
		a.GlobalError == b.GlobalError &&
		equalRevisionResetLists(a.Resets, b.Resets)
}

// Equal compares all fields deeply.
func (a *Reset) Equal(b *Reset) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Number == b.Number &&
		bytes.Equal(a.Branch, b.Branch)
}

// Equal compares all fields deeply.
func (a *Inference) Equal(b *Inference) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Content.Equal(&b.Content) &&
		a.Path == b.Path &&
		a.Values.Equal(&b.Values) &&
		equalRevisionTensorLists(a.Inputs, b.Inputs) &&
		equalRevisionTensorLists(a.Outputs, b.Outputs)
}

// Equal compares all fields deeply.
func (a *Tensor) Equal(b *Tensor) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Element == b.Element &&
		equalUint32Lists(a.Lengths, b.Lengths) &&
		(a.Batch == nil) == (b.Batch == nil) && (a.Batch == nil || *a.Batch == *b.Batch)
}

// Equal compares all fields deeply.
func (a *Reingest) Equal(b *Reingest) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *Correlator) Equal(b *Correlator) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Right == b.Right &&
		a.RightSchema == b.RightSchema &&
		a.Where.Equal(&b.Where) &&
		a.Match == b.Match &&
		a.MaxTime == b.MaxTime &&
		(a.LeftTimeout == nil) == (b.LeftTimeout == nil) && (a.LeftTimeout == nil || *a.LeftTimeout == *b.LeftTimeout) &&
		(a.RightTimeout == nil) == (b.RightTimeout == nil) && (a.RightTimeout == nil || *a.RightTimeout == *b.RightTimeout)
}

// Equal compares all fields deeply.
func (a *Join) Equal(b *Join) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Right == b.Right &&
		a.RightSchema == b.RightSchema &&
		a.Match == b.Match &&
		a.LeftKey.Equal(&b.LeftKey) &&
		a.RightKey.Equal(&b.RightKey) &&
		a.Where.Equal(b.Where) &&
		a.Before == b.Before &&
		a.After == b.After &&
		a.Lateness == b.Lateness &&
		a.Idle == b.Idle &&
		a.MaxLag == b.MaxLag &&
		a.Delete.Equal(b.Delete) &&
		a.TTL == b.TTL &&
		a.KeepsMissing == b.KeepsMissing &&
		(a.MissingRelay == nil) == (b.MissingRelay == nil) && (a.MissingRelay == nil || *a.MissingRelay == *b.MissingRelay)
}

// Equal compares all fields deeply.
func (a *Lookup) Equal(b *Lookup) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualLookupTarget(a.Target, b.Target) &&
		a.Key.Equal(&b.Key) &&
		equalDatatypeTypeLists(a.KeyTypes, b.KeyTypes) &&
		a.Codec == b.Codec &&
		a.Cache == b.Cache &&
		a.KeepsMissing == b.KeepsMissing &&
		(a.MissingRelay == nil) == (b.MissingRelay == nil) && (a.MissingRelay == nil || *a.MissingRelay == *b.MissingRelay)
}

// Equal compares all fields deeply.
func (a *PostgresLookup) Equal(b *PostgresLookup) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Table == b.Table &&
		equalTextLists(a.Columns, b.Columns)
}

// Equal compares all fields deeply.
func (a *RedisLookup) Equal(b *RedisLookup) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Hash == b.Hash
}

// Equal compares all fields deeply.
func (a *HTTPLookup) Equal(b *HTTPLookup) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.MediaType == b.MediaType &&
		a.Parallel == b.Parallel &&
		a.Fixed == b.Fixed
}

// Equal compares all fields deeply.
func (a *Generator) Equal(b *Generator) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Interval == b.Interval
}

// Equal compares all fields deeply.
func (a *WindowBound) Equal(b *WindowBound) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Messages == b.Messages &&
		a.Duration == b.Duration
}

// Equal compares all fields deeply.
func (a *Histogram) Equal(b *Histogram) bool {
	if a == nil || b == nil {
		return a == b
	}
	return math.Float64bits(a.Percent) == math.Float64bits(b.Percent) &&
		a.Buckets == b.Buckets &&
		math.Float64bits(a.Minimum) == math.Float64bits(b.Minimum) &&
		math.Float64bits(a.Maximum) == math.Float64bits(b.Maximum) &&
		a.Delay == b.Delay
}

// Equal compares all fields deeply.
func (a *Accumulator) Equal(b *Accumulator) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Histogram.Equal(b.Histogram) &&
		a.Aggregate == b.Aggregate &&
		a.Argument == b.Argument &&
		a.Type.Equal(&b.Type) &&
		a.By == b.By &&
		math.Float64bits(a.Percent) == math.Float64bits(b.Percent) &&
		a.Text == b.Text
}

// Equal compares all fields deeply.
func (a *WindowProcessor) Equal(b *WindowProcessor) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Width.Equal(&b.Width) &&
		a.Step.Equal(&b.Step) &&
		a.Arguments.Equal(&b.Arguments) &&
		equalDatatypeTypeLists(a.ArgumentTypes, b.ArgumentTypes) &&
		equalRevisionAccumulatorLists(a.Accumulators, b.Accumulators) &&
		bytes.Equal(a.StateFingerprint, b.StateFingerprint) &&
		a.Alignment.Equal(b.Alignment) &&
		equalUint32Lists(a.Groups, b.Groups) &&
		a.Gap == b.Gap &&
		a.UntilEnd == b.UntilEnd &&
		a.Emit.Equal(b.Emit) &&
		a.Calendar.Equal(b.Calendar) &&
		a.Latest.Equal(b.Latest) &&
		a.TimestampAtEnd == b.TimestampAtEnd
}

// Equal compares all fields deeply.
func (a *LatestBy) Equal(b *LatestBy) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalUint32Lists(a.Key, b.Key) &&
		a.Delete.Equal(b.Delete)
}

// Equal compares all fields deeply.
func (a *Emit) Equal(b *Emit) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Interval == b.Interval &&
		a.TTL == b.TTL &&
		equalUint32Lists(a.Required, b.Required)
}

// Equal compares all fields deeply.
func (a *Calendar) Equal(b *Calendar) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Unit == b.Unit &&
		a.Zone == b.Zone
}

// Equal compares all fields deeply.
func (a *Alignment) Equal(b *Alignment) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Offset == b.Offset &&
		a.Lateness == b.Lateness
}

// Equal compares all fields deeply.
func (a *Processor) Equal(b *Processor) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Detached == b.Detached &&
		equalRevisionInputLists(a.Inputs, b.Inputs) &&
		a.Schema == b.Schema &&
		equalRevisionStateDependencyLists(a.States, b.States) &&
		a.Filter.Equal(b.Filter) &&
		EqualProcessorOperation(a.Operation, b.Operation) &&
		equalRevisionRouteLists(a.Routes, b.Routes)
}

// Equal compares all fields deeply.
func (a *Conflict) Equal(b *Conflict) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalTextLists(a.Columns, b.Columns) &&
		a.Update == b.Update &&
		a.Newer == b.Newer &&
		a.Deletes == b.Deletes
}

// Equal compares all fields deeply.
func (a *PostgresSink) Equal(b *PostgresSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Table == b.Table &&
		a.Conflict.Equal(b.Conflict) &&
		a.MaxBatch == b.MaxBatch
}

// Equal compares all fields deeply.
func (a *MySQLSink) Equal(b *MySQLSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Table == b.Table &&
		a.Conflict.Equal(b.Conflict) &&
		a.MaxBatch == b.MaxBatch
}

// Equal compares all fields deeply.
func (a *SQSSource) Equal(b *SQSSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Queue == b.Queue &&
		a.Instances == b.Instances
}

// Equal compares all fields deeply.
func (a *SQSSink) Equal(b *SQSSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Queue == b.Queue &&
		a.Batch == b.Batch &&
		a.ByBranch == b.ByBranch
}

// Equal compares all fields deeply.
func (a *PulsarSource) Equal(b *PulsarSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic &&
		a.Subscription == b.Subscription &&
		a.Instances == b.Instances
}

// Equal compares all fields deeply.
func (a *PulsarSink) Equal(b *PulsarSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic
}

// Equal compares all fields deeply.
func (a *ClickhouseSink) Equal(b *ClickhouseSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Table == b.Table &&
		a.MaxBatch == b.MaxBatch
}

// Equal compares all fields deeply.
func (a *MongoDBSink) Equal(b *MongoDBSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Collection == b.Collection &&
		a.Conflict.Equal(b.Conflict) &&
		a.MaxBatch == b.MaxBatch
}

// Equal compares all fields deeply.
func (a *KafkaSink) Equal(b *KafkaSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic &&
		a.Positions == b.Positions
}

// Equal compares all fields deeply.
func (a *RedisSink) Equal(b *RedisSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Channel == b.Channel
}

// Equal compares all fields deeply.
func (a *MQTTSink) Equal(b *MQTTSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic &&
		a.QoS == b.QoS
}

// Equal compares all fields deeply.
func (a *NatsSink) Equal(b *NatsSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Subject == b.Subject
}

// Equal compares all fields deeply.
func (a *RabbitMQSink) Equal(b *RabbitMQSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Queue == b.Queue &&
		a.Exchange == b.Exchange &&
		a.Computed == b.Computed
}

// Equal compares all fields deeply.
func (a *SentrySink) Equal(b *SentrySink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client
}

// Equal compares all fields deeply.
func (a *SyslogSink) Equal(b *SyslogSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client
}

// Equal compares all fields deeply.
func (a *Commit) Equal(b *Commit) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Interval == b.Interval &&
		a.MaxBytes == b.MaxBytes
}

// Equal compares all fields deeply.
func (a *IcebergSink) Equal(b *IcebergSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Catalog == b.Catalog &&
		a.Table == b.Table &&
		a.Location == b.Location &&
		a.Commit.Equal(&b.Commit)
}

// Equal compares all fields deeply.
func (a *Objects) Equal(b *Objects) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Location == b.Location &&
		equalTextLists(a.Partitions, b.Partitions) &&
		a.Compression == b.Compression &&
		a.Commit.Equal(&b.Commit)
}

// Equal compares all fields deeply.
func (a *ParquetSink) Equal(b *ParquetSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Objects.Equal(&b.Objects)
}

// Equal compares all fields deeply.
func (a *LinesSink) Equal(b *LinesSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Objects.Equal(&b.Objects) &&
		a.Extension == b.Extension
}

// Equal compares all fields deeply.
func (a *Emitter) Equal(b *Emitter) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Detached == b.Detached &&
		equalRevisionInputLists(a.Inputs, b.Inputs) &&
		a.Schema == b.Schema &&
		equalRevisionStateDependencyLists(a.States, b.States) &&
		EqualSink(a.Sink, b.Sink) &&
		a.Delivery.Equal(&b.Delivery) &&
		a.Codec == b.Codec &&
		a.Construction.Equal(&b.Construction) &&
		a.Flush.Equal(&b.Flush) &&
		a.OnError.Equal(&b.OnError) &&
		a.GeneralError == b.GeneralError &&
		a.Identifies == b.Identifies
}

// Equal compares all fields deeply.
func (a *RelayNode) Equal(b *RelayNode) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay
}

// Equal compares all fields deeply.
func (a *Node) Equal(b *Node) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Identity.Equal(&b.Identity) &&
		bytes.Equal(a.SchemaFingerprint, b.SchemaFingerprint) &&
		a.Branch.Equal(&b.Branch) &&
		a.Placement.Equal(&b.Placement) &&
		equalUint32Lists(a.GateRelays, b.GateRelays) &&
		bytes.Equal(a.PlanIdentity, b.PlanIdentity) &&
		EqualPlan(a.Plan, b.Plan) &&
		a.State.Equal(b.State)
}

// Equal compares all fields deeply.
func (a *ExecutionRevision) Equal(b *ExecutionRevision) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		bytes.Equal(a.SourceDigest, b.SourceDigest) &&
		bytes.Equal(a.PredecessorDigest, b.PredecessorDigest) &&
		bytes.Equal(a.HandoffFingerprint, b.HandoffFingerprint) &&
		a.ClusterRevision == b.ClusterRevision &&
		a.Mode == b.Mode &&
		a.StartVersion == b.StartVersion &&
		a.Origin.Equal(b.Origin) &&
		a.Clock.Equal(b.Clock) &&
		equalRevisionSchemaLists(a.Schemas, b.Schemas) &&
		equalRevisionBranchLists(a.Branches, b.Branches) &&
		equalRevisionRelayLists(a.Relays, b.Relays) &&
		equalRevisionCodecLists(a.Codecs, b.Codecs) &&
		equalRevisionHashMapLists(a.HashMaps, b.HashMaps) &&
		equalRevisionClientLists(a.Clients, b.Clients) &&
		equalRevisionEndpointLists(a.Endpoints, b.Endpoints) &&
		equalRevisionCertificateLists(a.Certificates, b.Certificates) &&
		equalRevisionNodeLists(a.Nodes, b.Nodes) &&
		a.Resumes == b.Resumes
}

// EqualChange compares two values of the union deeply; nil equals nil alone.
func EqualChange(a, b Change) bool {
	switch x := a.(type) {
	case *Unchanged:
		y, same := b.(*Unchanged)
		return same && x.Equal(y)
	case *Install:
		y, same := b.(*Install)
		return same && x.Equal(y)
	case *Dynamic:
		y, same := b.(*Dynamic)
		return same && x.Equal(y)
	case *EntitySwap:
		y, same := b.(*EntitySwap)
		return same && x.Equal(y)
	case *Lifecycle:
		y, same := b.(*Lifecycle)
		return same && x.Equal(y)
	case *Rebuild:
		y, same := b.(*Rebuild)
		return same && x.Equal(y)
	case *Teardown:
		y, same := b.(*Teardown)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualStep compares two values of the union deeply; nil equals nil alone.
func EqualStep(a, b Step) bool {
	switch x := a.(type) {
	case *Load:
		y, same := b.(*Load)
		return same && x.Equal(y)
	case *ConstantInteger:
		y, same := b.(*ConstantInteger)
		return same && x.Equal(y)
	case *ConstantFloat:
		y, same := b.(*ConstantFloat)
		return same && x.Equal(y)
	case *ConstantString:
		y, same := b.(*ConstantString)
		return same && x.Equal(y)
	case *ConstantBool:
		y, same := b.(*ConstantBool)
		return same && x.Equal(y)
	case *ConstantNull:
		y, same := b.(*ConstantNull)
		return same && x.Equal(y)
	case *UnaryStep:
		y, same := b.(*UnaryStep)
		return same && x.Equal(y)
	case *BinaryStep:
		y, same := b.(*BinaryStep)
		return same && x.Equal(y)
	case *CastStep:
		y, same := b.(*CastStep)
		return same && x.Equal(y)
	case *CallStep:
		y, same := b.(*CallStep)
		return same && x.Equal(y)
	case *LookupStep:
		y, same := b.(*LookupStep)
		return same && x.Equal(y)
	case *ArrayStep:
		y, same := b.(*ArrayStep)
		return same && x.Equal(y)
	case *ChooseStep:
		y, same := b.(*ChooseStep)
		return same && x.Equal(y)
	case *ScriptStep:
		y, same := b.(*ScriptStep)
		return same && x.Equal(y)
	case *DocumentStep:
		y, same := b.(*DocumentStep)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualConstructionOperation compares two values of the union deeply; nil equals nil alone.
func EqualConstructionOperation(a, b ConstructionOperation) bool {
	switch x := a.(type) {
	case *InheritColumn:
		y, same := b.(*InheritColumn)
		return same && x.Equal(y)
	case *AssignColumn:
		y, same := b.(*AssignColumn)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualCodecWire compares two values of the union deeply; nil equals nil alone.
func EqualCodecWire(a, b CodecWire) bool {
	switch x := a.(type) {
	case *FieldWire:
		y, same := b.(*FieldWire)
		return same && x.Equal(y)
	case *AvroWire:
		y, same := b.(*AvroWire)
		return same && x.Equal(y)
	case *DocumentWire:
		y, same := b.(*DocumentWire)
		return same && x.Equal(y)
	case *ProtobufWire:
		y, same := b.(*ProtobufWire)
		return same && x.Equal(y)
	case *SyslogWire:
		y, same := b.(*SyslogWire)
		return same && x.Equal(y)
	case *TextWire:
		y, same := b.(*TextWire)
		return same && x.Equal(y)
	case *ParquetWire:
		y, same := b.(*ParquetWire)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualSource compares two values of the union deeply; nil equals nil alone.
func EqualSource(a, b Source) bool {
	switch x := a.(type) {
	case *EndpointSource:
		y, same := b.(*EndpointSource)
		return same && x.Equal(y)
	case *NatsSource:
		y, same := b.(*NatsSource)
		return same && x.Equal(y)
	case *KafkaSource:
		y, same := b.(*KafkaSource)
		return same && x.Equal(y)
	case *MQTTSource:
		y, same := b.(*MQTTSource)
		return same && x.Equal(y)
	case *RedisSource:
		y, same := b.(*RedisSource)
		return same && x.Equal(y)
	case *HTTPSource:
		y, same := b.(*HTTPSource)
		return same && x.Equal(y)
	case *WebsocketsSource:
		y, same := b.(*WebsocketsSource)
		return same && x.Equal(y)
	case *ClientSource:
		y, same := b.(*ClientSource)
		return same && x.Equal(y)
	case *PrometheusSource:
		y, same := b.(*PrometheusSource)
		return same && x.Equal(y)
	case *RabbitMQSource:
		y, same := b.(*RabbitMQSource)
		return same && x.Equal(y)
	case *SyslogSource:
		y, same := b.(*SyslogSource)
		return same && x.Equal(y)
	case *ZeroMQSource:
		y, same := b.(*ZeroMQSource)
		return same && x.Equal(y)
	case *JetStreamSource:
		y, same := b.(*JetStreamSource)
		return same && x.Equal(y)
	case *RedisStreamSource:
		y, same := b.(*RedisStreamSource)
		return same && x.Equal(y)
	case *SQSSource:
		y, same := b.(*SQSSource)
		return same && x.Equal(y)
	case *PulsarSource:
		y, same := b.(*PulsarSource)
		return same && x.Equal(y)
	case *PostgresSource:
		y, same := b.(*PostgresSource)
		return same && x.Equal(y)
	case *FileSource:
		y, same := b.(*FileSource)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualProcessorOperation compares two values of the union deeply; nil equals nil alone.
func EqualProcessorOperation(a, b ProcessorOperation) bool {
	switch x := a.(type) {
	case *Junction:
		y, same := b.(*Junction)
		return same && x.Equal(y)
	case *Deduplicator:
		y, same := b.(*Deduplicator)
		return same && x.Equal(y)
	case *WindowProcessor:
		y, same := b.(*WindowProcessor)
		return same && x.Equal(y)
	case *Reorderer:
		y, same := b.(*Reorderer)
		return same && x.Equal(y)
	case *Reingest:
		y, same := b.(*Reingest)
		return same && x.Equal(y)
	case *Correlator:
		y, same := b.(*Correlator)
		return same && x.Equal(y)
	case *Generator:
		y, same := b.(*Generator)
		return same && x.Equal(y)
	case *Guest:
		y, same := b.(*Guest)
		return same && x.Equal(y)
	case *Inference:
		y, same := b.(*Inference)
		return same && x.Equal(y)
	case *Join:
		y, same := b.(*Join)
		return same && x.Equal(y)
	case *Lookup:
		y, same := b.(*Lookup)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualLookupTarget compares two values of the union deeply; nil equals nil alone.
func EqualLookupTarget(a, b LookupTarget) bool {
	switch x := a.(type) {
	case *PostgresLookup:
		y, same := b.(*PostgresLookup)
		return same && x.Equal(y)
	case *RedisLookup:
		y, same := b.(*RedisLookup)
		return same && x.Equal(y)
	case *HTTPLookup:
		y, same := b.(*HTTPLookup)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualSink compares two values of the union deeply; nil equals nil alone.
func EqualSink(a, b Sink) bool {
	switch x := a.(type) {
	case *KafkaSink:
		y, same := b.(*KafkaSink)
		return same && x.Equal(y)
	case *NatsSink:
		y, same := b.(*NatsSink)
		return same && x.Equal(y)
	case *PostgresSink:
		y, same := b.(*PostgresSink)
		return same && x.Equal(y)
	case *MySQLSink:
		y, same := b.(*MySQLSink)
		return same && x.Equal(y)
	case *MQTTSink:
		y, same := b.(*MQTTSink)
		return same && x.Equal(y)
	case *RedisSink:
		y, same := b.(*RedisSink)
		return same && x.Equal(y)
	case *HTTPSink:
		y, same := b.(*HTTPSink)
		return same && x.Equal(y)
	case *ClientSink:
		y, same := b.(*ClientSink)
		return same && x.Equal(y)
	case *RabbitMQSink:
		y, same := b.(*RabbitMQSink)
		return same && x.Equal(y)
	case *SentrySink:
		y, same := b.(*SentrySink)
		return same && x.Equal(y)
	case *SyslogSink:
		y, same := b.(*SyslogSink)
		return same && x.Equal(y)
	case *MongoDBSink:
		y, same := b.(*MongoDBSink)
		return same && x.Equal(y)
	case *ClickhouseSink:
		y, same := b.(*ClickhouseSink)
		return same && x.Equal(y)
	case *IcebergSink:
		y, same := b.(*IcebergSink)
		return same && x.Equal(y)
	case *ParquetSink:
		y, same := b.(*ParquetSink)
		return same && x.Equal(y)
	case *LinesSink:
		y, same := b.(*LinesSink)
		return same && x.Equal(y)
	case *ZeroMQSink:
		y, same := b.(*ZeroMQSink)
		return same && x.Equal(y)
	case *RedisStreamSink:
		y, same := b.(*RedisStreamSink)
		return same && x.Equal(y)
	case *SQSSink:
		y, same := b.(*SQSSink)
		return same && x.Equal(y)
	case *PulsarSink:
		y, same := b.(*PulsarSink)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualPlan compares two values of the union deeply; nil equals nil alone.
func EqualPlan(a, b Plan) bool {
	switch x := a.(type) {
	case *RelayNode:
		y, same := b.(*RelayNode)
		return same && x.Equal(y)
	case *Ingestor:
		y, same := b.(*Ingestor)
		return same && x.Equal(y)
	case *Processor:
		y, same := b.(*Processor)
		return same && x.Equal(y)
	case *Emitter:
		y, same := b.(*Emitter)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

//go:noinline
func equalRevisionDynamicNodeLists(a, b []DynamicNode) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionIdentityLists(a, b []Identity) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalTextLists(a, b []string) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalUint32Lists(a, b []uint32) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalRevisionChooseArmLists(a, b []ChooseArm) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionScriptNodeLists(a, b []ScriptNode) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionScriptFunctionLists(a, b []ScriptFunction) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionScriptParameterLists(a, b []ScriptParameter) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionInstructionLists(a, b []Instruction) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionConstructionOperationLists(a, b []ConstructionOperation) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = EqualConstructionOperation(a[i], b[i])
	}
	return same
}

//go:noinline
func equalRevisionHeaderWriteLists(a, b []HeaderWrite) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionAttributeWriteLists(a, b []AttributeWrite) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionBlockLists(a, b []Block) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionFieldLists(a, b []Field) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionWireFieldLists(a, b []WireField) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionAvroFieldLists(a, b []AvroField) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionEpochColumnLists(a, b []EpochColumn) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionDecimalColumnLists(a, b []DecimalColumn) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionSettingLists(a, b []Setting) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionSignalingStepLists(a, b []SignalingStep) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionRouteLists(a, b []Route) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalDatatypeTypeLists(a, b []datatype.Type) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionResetLists(a, b []Reset) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionTensorLists(a, b []Tensor) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionAccumulatorLists(a, b []Accumulator) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionInputLists(a, b []Input) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionStateDependencyLists(a, b []StateDependency) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionSchemaLists(a, b []Schema) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionBranchLists(a, b []Branch) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionRelayLists(a, b []Relay) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionCodecLists(a, b []Codec) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionHashMapLists(a, b []HashMap) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionClientLists(a, b []Client) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionEndpointLists(a, b []Endpoint) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionCertificateLists(a, b []Certificate) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRevisionNodeLists(a, b []Node) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}
