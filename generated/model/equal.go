// Code generated from spec/ by go generate. DO NOT EDIT.

package model

import "math"

// Equal compares all fields deeply.
func (a *Change) Equal(b *Change) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Path == b.Path &&
		a.Aspect == b.Aspect &&
		a.Level == b.Level &&
		a.Purges == b.Purges
}

// Equal compares all fields deeply.
func (a *Reference) Equal(b *Reference) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind &&
		a.Name == b.Name &&
		a.Role == b.Role &&
		a.Path == b.Path
}

// Equal compares all fields deeply.
func (a *Schema) Equal(b *Schema) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		equalModelSchemaFieldLists(a.Fields, b.Fields)
}

// Equal compares all fields deeply.
func (a *SchemaField) Equal(b *SchemaField) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Type.Equal(&b.Type) &&
		a.Optional == b.Optional &&
		a.Sensitive == b.Sensitive
}

// Equal compares all fields deeply.
func (a *WireJSONSchema) Equal(b *WireJSONSchema) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Mode == b.Mode &&
		equalModelWireJSONFieldLists(a.Fields, b.Fields)
}

// Equal compares all fields deeply.
func (a *WireJSONField) Equal(b *WireJSONField) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Type == b.Type &&
		a.Optional == b.Optional &&
		(a.External == nil) == (b.External == nil) && (a.External == nil || *a.External == *b.External) &&
		(a.Path == nil) == (b.Path == nil) && (a.Path == nil || *a.Path == *b.Path) &&
		a.Rest == b.Rest
}

// Equal compares all fields deeply.
func (a *WireCBORSchema) Equal(b *WireCBORSchema) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Mode == b.Mode &&
		equalModelWireJSONFieldLists(a.Fields, b.Fields)
}

// Equal compares all fields deeply.
func (a *WireAVROSchema) Equal(b *WireAVROSchema) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Mode == b.Mode &&
		equalModelWireAVROFieldLists(a.Fields, b.Fields)
}

// Equal compares all fields deeply.
func (a *WireAVROField) Equal(b *WireAVROField) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Type == b.Type &&
		a.Optional == b.Optional &&
		(a.External == nil) == (b.External == nil) && (a.External == nil || *a.External == *b.External)
}

// Equal compares all fields deeply.
func (a *Codec) Equal(b *Codec) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		EqualCodecWire(a.Wire, b.Wire) &&
		a.Schema == b.Schema &&
		equalTextLists(a.Encodings, b.Encodings) &&
		equalModelEpochEncodingLists(a.Epochs, b.Epochs) &&
		equalTextLists(a.Dates, b.Dates) &&
		equalModelDecimalEncodingLists(a.Decimals, b.Decimals)
}

// Equal compares all fields deeply.
func (a *DecimalEncoding) Equal(b *DecimalEncoding) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Field == b.Field &&
		a.Places == b.Places
}

// Equal compares all fields deeply.
func (a *EpochEncoding) Equal(b *EpochEncoding) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Field == b.Field &&
		a.Milliseconds == b.Milliseconds
}

// Equal compares all fields deeply.
func (a *WireJSON) Equal(b *WireJSON) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Schema == b.Schema
}

// Equal compares all fields deeply.
func (a *WireCBOR) Equal(b *WireCBOR) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Schema == b.Schema
}

// Equal compares all fields deeply.
func (a *WireAVRO) Equal(b *WireAVRO) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Schema == b.Schema
}

// Equal compares all fields deeply.
func (a *Transformation) Equal(b *Transformation) bool {
	if a == nil || b == nil {
		return a == b
	}
	return (a.Ingestion == nil) == (b.Ingestion == nil) && (a.Ingestion == nil || *a.Ingestion == *b.Ingestion) &&
		(a.Emitting == nil) == (b.Emitting == nil) && (a.Emitting == nil || *a.Emitting == *b.Emitting) &&
		a.MaxFuel == b.MaxFuel
}

// Equal compares all fields deeply.
func (a *WireNative) Equal(b *WireNative) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Format == b.Format &&
		a.Transformation.Equal(&b.Transformation)
}

// Equal compares all fields deeply.
func (a *WireProtobuf) Equal(b *WireProtobuf) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Resource.Equal(&b.Resource) &&
		equalModelConfigEntryLists(a.Config, b.Config) &&
		a.Message == b.Message &&
		a.Transformation.Equal(&b.Transformation)
}

// Equal compares all fields deeply.
func (a *WireSyslog) Equal(b *WireSyslog) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *WireText) Equal(b *WireText) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Format == b.Format &&
		(a.Separator == nil) == (b.Separator == nil) && (a.Separator == nil || *a.Separator == *b.Separator) &&
		a.WithoutHeader == b.WithoutHeader
}

// Equal compares all fields deeply.
func (a *ResourceBinding) Equal(b *ResourceBinding) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Resource == b.Resource &&
		a.Version == b.Version
}

// Equal compares all fields deeply.
func (a *Client) Equal(b *Client) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Type == b.Type &&
		a.Signaling == b.Signaling &&
		a.Mount.Equal(b.Mount) &&
		equalModelConfigEntryLists(a.Config, b.Config)
}

// Equal compares all fields deeply.
func (a *ConfigEntry) Equal(b *ConfigEntry) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Key == b.Key &&
		a.Value == b.Value
}

// Equal compares all fields deeply.
func (a *Vhost) Equal(b *Vhost) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		equalTextLists(a.Hosts, b.Hosts) &&
		a.TLS.Equal(b.TLS)
}

// Equal compares all fields deeply.
func (a *TLSBinding) Equal(b *TLSBinding) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Resource == b.Resource &&
		a.Version == b.Version
}

// Equal compares all fields deeply.
func (a *Endpoint) Equal(b *Endpoint) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Vhost == b.Vhost &&
		a.Path == b.Path &&
		a.Type == b.Type &&
		a.Signaling == b.Signaling &&
		a.Requires == b.Requires &&
		equalTextLists(a.Users, b.Users) &&
		a.Signature.Equal(b.Signature)
}

// Equal compares all fields deeply.
func (a *EndpointSignature) Equal(b *EndpointSignature) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Header == b.Header &&
		a.Secret == b.Secret
}

// Equal compares all fields deeply.
func (a *SignalingProtocol) Equal(b *SignalingProtocol) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Frames == b.Frames &&
		a.Protobuf.Equal(b.Protobuf) &&
		equalTextLists(a.Fail, b.Fail) &&
		a.AcceptData == b.AcceptData &&
		equalModelSignalingStepLists(a.Steps, b.Steps) &&
		a.Timeout.Equal(&b.Timeout)
}

// Equal compares all fields deeply.
func (a *SignalingProtobuf) Equal(b *SignalingProtobuf) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Resource.Equal(&b.Resource) &&
		equalModelConfigEntryLists(a.Config, b.Config) &&
		a.SendMessage == b.SendMessage &&
		a.WaitMessage == b.WaitMessage
}

// Equal compares all fields deeply.
func (a *SignalingSend) Equal(b *SignalingSend) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalTextLists(a.Programs, b.Programs)
}

// Equal compares all fields deeply.
func (a *SignalingWait) Equal(b *SignalingWait) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalTextLists(a.Matchers, b.Matchers) &&
		equalTextLists(a.Fail, b.Fail) &&
		(a.Capture == nil) == (b.Capture == nil) && (a.Capture == nil || *a.Capture == *b.Capture) &&
		a.AcceptData == b.AcceptData
}

// Equal compares all fields deeply.
func (a *Branch) Equal(b *Branch) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Schema == b.Schema &&
		a.TTL.Equal(&b.TTL) &&
		a.MaxInstances == b.MaxInstances &&
		(a.Partitions == nil) == (b.Partitions == nil) && (a.Partitions == nil || *a.Partitions == *b.Partitions)
}

// Equal compares all fields deeply.
func (a *Branching) Equal(b *Branching) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Branch == b.Branch
}

// Equal compares all fields deeply.
func (a *Relay) Equal(b *Relay) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Schema == b.Schema &&
		a.Branching.Equal(&b.Branching) &&
		a.Capacity == b.Capacity &&
		a.Materialized == b.Materialized
}

// Equal compares all fields deeply.
func (a *Placement) Equal(b *Placement) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		equalTextLists(a.From, b.From) &&
		equalTextLists(a.To, b.To) &&
		a.Policy == b.Policy &&
		a.Rank == b.Rank
}

// Equal compares all fields deeply.
func (a *HashMap) Equal(b *HashMap) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.KeyField == b.KeyField &&
		a.Resource.Equal(&b.Resource) &&
		a.Path == b.Path &&
		a.Codec == b.Codec
}

// Equal compares all fields deeply.
func (a *UDF) Equal(b *UDF) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		equalModelUDFArgumentLists(a.Arguments, b.Arguments) &&
		a.Returns.Equal(&b.Returns) &&
		a.ReturnsOptional == b.ReturnsOptional &&
		a.Volatile == b.Volatile &&
		a.Code == b.Code &&
		a.Language == b.Language &&
		EqualExpression(a.Body, b.Body)
}

// Equal compares all fields deeply.
func (a *UDFArgument) Equal(b *UDFArgument) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Type.Equal(&b.Type) &&
		a.Optional == b.Optional
}

// Equal compares all fields deeply.
func (a *IntegerLiteral) Equal(b *IntegerLiteral) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Value == b.Value
}

// Equal compares all fields deeply.
func (a *FloatLiteral) Equal(b *FloatLiteral) bool {
	if a == nil || b == nil {
		return a == b
	}
	return math.Float64bits(a.Value) == math.Float64bits(b.Value)
}

// Equal compares all fields deeply.
func (a *StringLiteral) Equal(b *StringLiteral) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Value == b.Value
}

// Equal compares all fields deeply.
func (a *BoolLiteral) Equal(b *BoolLiteral) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Value == b.Value
}

// Equal compares all fields deeply.
func (a *NullLiteral) Equal(b *NullLiteral) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *FieldReference) Equal(b *FieldReference) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Scope == b.Scope &&
		a.Relay == b.Relay &&
		a.Field == b.Field
}

// Equal compares all fields deeply.
func (a *Unary) Equal(b *Unary) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Operator == b.Operator &&
		EqualExpression(a.Operand, b.Operand)
}

// Equal compares all fields deeply.
func (a *Binary) Equal(b *Binary) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Operator == b.Operator &&
		EqualExpression(a.Left, b.Left) &&
		EqualExpression(a.Right, b.Right)
}

// Equal compares all fields deeply.
func (a *Cast) Equal(b *Cast) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.Operand, b.Operand) &&
		a.Target == b.Target
}

// Equal compares all fields deeply.
func (a *TryCast) Equal(b *TryCast) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.Operand, b.Operand) &&
		a.Target == b.Target
}

// Equal compares all fields deeply.
func (a *In) Equal(b *In) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.Operand, b.Operand) &&
		equalModelExpressionLists(a.Items, b.Items) &&
		a.Negated == b.Negated
}

// Equal compares all fields deeply.
func (a *Between) Equal(b *Between) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.Operand, b.Operand) &&
		EqualExpression(a.Low, b.Low) &&
		EqualExpression(a.High, b.High) &&
		a.Negated == b.Negated
}

// Equal compares all fields deeply.
func (a *Call) Equal(b *Call) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Function == b.Function &&
		equalModelExpressionLists(a.Arguments, b.Arguments)
}

// Equal compares all fields deeply.
func (a *JSONValue) Equal(b *JSONValue) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.Document, b.Document) &&
		a.Path == b.Path &&
		a.Type.Equal(&b.Type) &&
		a.Try == b.Try
}

// Equal compares all fields deeply.
func (a *UDFCall) Equal(b *UDFCall) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Function == b.Function &&
		equalModelExpressionLists(a.Arguments, b.Arguments)
}

// Equal compares all fields deeply.
func (a *ArrayLiteral) Equal(b *ArrayLiteral) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalModelExpressionLists(a.Items, b.Items)
}

// Equal compares all fields deeply.
func (a *If) Equal(b *If) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.Condition, b.Condition) &&
		EqualExpression(a.Then, b.Then) &&
		EqualExpression(a.Else, b.Else)
}

// Equal compares all fields deeply.
func (a *CaseArm) Equal(b *CaseArm) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.When, b.When) &&
		EqualExpression(a.Then, b.Then)
}

// Equal compares all fields deeply.
func (a *Case) Equal(b *Case) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.Operand, b.Operand) &&
		equalModelCaseArmLists(a.Arms, b.Arms) &&
		EqualExpression(a.Else, b.Else)
}

// Equal compares all fields deeply.
func (a *Duration) Equal(b *Duration) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Text == b.Text &&
		a.Nanoseconds == b.Nanoseconds
}

// Equal compares all fields deeply.
func (a *ByteSize) Equal(b *ByteSize) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Text == b.Text &&
		a.Bytes == b.Bytes
}

// Equal compares all fields deeply.
func (a *Input) Equal(b *Input) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		EqualExpression(a.Where, b.Where)
}

// Equal compares all fields deeply.
func (a *Collect) Equal(b *Collect) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.For.Equal(&b.For) &&
		a.MaxBatchSize.Equal(b.MaxBatchSize)
}

// Equal compares all fields deeply.
func (a *RequiredSkip) Equal(b *RequiredSkip) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *RequiredWait) Equal(b *RequiredWait) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *DefaultState) Equal(b *DefaultState) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalModelDefaultAssignmentLists(a.Set, b.Set)
}

// Equal compares all fields deeply.
func (a *DefaultAssignment) Equal(b *DefaultAssignment) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Field == b.Field &&
		EqualExpression(a.Value, b.Value)
}

// Equal compares all fields deeply.
func (a *StateDependency) Equal(b *StateDependency) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		EqualStatePolicy(a.Policy, b.Policy)
}

// Equal compares all fields deeply.
func (a *InheritItem) Equal(b *InheritItem) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Field == b.Field &&
		a.LeakSensitive == b.LeakSensitive
}

// Equal compares all fields deeply.
func (a *InheritAll) Equal(b *InheritAll) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalTextLists(a.Except, b.Except)
}

// Equal compares all fields deeply.
func (a *InheritFields) Equal(b *InheritFields) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalModelInheritItemLists(a.Items, b.Items)
}

// Equal compares all fields deeply.
func (a *Assignment) Equal(b *Assignment) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Scope == b.Scope &&
		a.Target == b.Target &&
		EqualExpression(a.Value, b.Value)
}

// Equal compares all fields deeply.
func (a *Construction) Equal(b *Construction) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualInherit(a.Inherit, b.Inherit) &&
		equalModelAssignmentLists(a.Set, b.Set) &&
		EqualExpression(a.Where, b.Where) &&
		equalModelInvocationLists(a.Invoke, b.Invoke)
}

// Equal compares all fields deeply.
func (a *Invocation) Equal(b *Invocation) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Function == b.Function &&
		equalModelExpressionLists(a.Arguments, b.Arguments)
}

// Equal compares all fields deeply.
func (a *FlushImmediate) Equal(b *FlushImmediate) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *FlushEach) Equal(b *FlushEach) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Interval.Equal(&b.Interval) &&
		a.MaxBatchSize.Equal(&b.MaxBatchSize)
}

// Equal compares all fields deeply.
func (a *IgnoreError) Equal(b *IgnoreError) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *LogError) Equal(b *LogError) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *SendError) Equal(b *SendError) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		equalModelAssignmentLists(a.Set, b.Set)
}

// Equal compares all fields deeply.
func (a *Route) Equal(b *Route) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		a.Construction.Equal(&b.Construction) &&
		EqualFlush(a.Flush, b.Flush) &&
		EqualMessageError(a.MessageError, b.MessageError)
}

// Equal compares all fields deeply.
func (a *SetRoute) Equal(b *SetRoute) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		equalModelAssignmentLists(a.Set, b.Set) &&
		EqualExpression(a.Where, b.Where) &&
		EqualFlush(a.Flush, b.Flush) &&
		EqualMessageError(a.MessageError, b.MessageError)
}

// Equal compares all fields deeply.
func (a *Retry) Equal(b *Retry) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Backoff.Equal(&b.Backoff) &&
		a.Max.Equal(&b.Max)
}

// Equal compares all fields deeply.
func (a *Key) Equal(b *Key) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind &&
		a.Name == b.Name
}

// Equal compares all fields deeply.
func (a *Junction) Equal(b *Junction) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		equalModelInputLists(a.Inputs, b.Inputs) &&
		a.Collect.Equal(b.Collect) &&
		EqualExpression(a.Filter, b.Filter) &&
		a.Branching.Equal(&b.Branching) &&
		equalModelStateDependencyLists(a.States, b.States) &&
		equalModelRouteLists(a.Routes, b.Routes) &&
		equalModelUnnestedListLists(a.Unnest, b.Unnest) &&
		equalModelRankingKeyLists(a.Order, b.Order) &&
		a.Limit == b.Limit
}

// Equal compares all fields deeply.
func (a *UnnestedList) Equal(b *UnnestedList) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Field == b.Field &&
		a.As == b.As
}

// Equal compares all fields deeply.
func (a *Deduplicator) Equal(b *Deduplicator) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		equalModelInputLists(a.Inputs, b.Inputs) &&
		a.Collect.Equal(b.Collect) &&
		EqualExpression(a.Filter, b.Filter) &&
		equalModelExpressionLists(a.Keys, b.Keys) &&
		a.MaxTime.Equal(&b.MaxTime) &&
		a.Branching.Equal(&b.Branching) &&
		equalModelStateDependencyLists(a.States, b.States) &&
		equalModelRouteLists(a.Routes, b.Routes)
}

// Equal compares all fields deeply.
func (a *Reorderer) Equal(b *Reorderer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		equalModelInputLists(a.Inputs, b.Inputs) &&
		a.Collect.Equal(b.Collect) &&
		EqualExpression(a.Filter, b.Filter) &&
		equalModelExpressionLists(a.By, b.By) &&
		a.MaxTime.Equal(&b.MaxTime) &&
		a.Branching.Equal(&b.Branching) &&
		equalModelStateDependencyLists(a.States, b.States) &&
		equalModelRouteLists(a.Routes, b.Routes)
}

// Equal compares all fields deeply.
func (a *WindowBound) Equal(b *WindowBound) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Messages == b.Messages &&
		a.Duration.Equal(b.Duration)
}

// Equal compares all fields deeply.
func (a *WindowAlignment) Equal(b *WindowAlignment) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Offset.Equal(b.Offset) &&
		a.Lateness.Equal(b.Lateness) &&
		a.LatenessAll == b.LatenessAll
}

// Equal compares all fields deeply.
func (a *WindowSession) Equal(b *WindowSession) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Gap.Equal(&b.Gap) &&
		a.Lateness.Equal(&b.Lateness)
}

// Equal compares all fields deeply.
func (a *WindowCalendar) Equal(b *WindowCalendar) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Unit == b.Unit &&
		(a.Zone == nil) == (b.Zone == nil) && (a.Zone == nil || *a.Zone == *b.Zone)
}

// Equal compares all fields deeply.
func (a *WindowEmit) Equal(b *WindowEmit) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Each.Equal(&b.Each) &&
		a.TTL.Equal(b.TTL)
}

// Equal compares all fields deeply.
func (a *WindowLatest) Equal(b *WindowLatest) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalTextLists(a.Keys, b.Keys) &&
		EqualExpression(a.Delete, b.Delete)
}

// Equal compares all fields deeply.
func (a *RankingKey) Equal(b *RankingKey) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.Value, b.Value) &&
		a.Descending == b.Descending
}

// Equal compares all fields deeply.
func (a *Ranking) Equal(b *Ranking) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalModelRankingKeyLists(a.Keys, b.Keys) &&
		a.Limit == b.Limit &&
		a.Field == b.Field
}

// Equal compares all fields deeply.
func (a *WindowRoute) Equal(b *WindowRoute) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		equalModelAssignmentLists(a.Set, b.Set) &&
		EqualExpression(a.Where, b.Where) &&
		EqualMessageError(a.MessageError, b.MessageError) &&
		a.Ranking.Equal(b.Ranking)
}

// Equal compares all fields deeply.
func (a *WindowProcessor) Equal(b *WindowProcessor) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		equalModelInputLists(a.Inputs, b.Inputs) &&
		a.Collect.Equal(b.Collect) &&
		EqualExpression(a.Filter, b.Filter) &&
		a.Width.Equal(&b.Width) &&
		a.Step.Equal(&b.Step) &&
		a.Branching.Equal(&b.Branching) &&
		equalModelStateDependencyLists(a.States, b.States) &&
		equalModelWindowRouteLists(a.Routes, b.Routes) &&
		a.Alignment.Equal(b.Alignment) &&
		equalTextLists(a.Groups, b.Groups) &&
		a.All == b.All &&
		a.Session.Equal(b.Session) &&
		a.Calendar.Equal(b.Calendar) &&
		a.Emit.Equal(b.Emit) &&
		a.Latest.Equal(b.Latest) &&
		a.TimestampAtEnd == b.TimestampAtEnd
}

// Equal compares all fields deeply.
func (a *TimeoutDrop) Equal(b *TimeoutDrop) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *TimeoutSend) Equal(b *TimeoutSend) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay
}

// Equal compares all fields deeply.
func (a *CorrelatorSide) Equal(b *CorrelatorSide) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalModelInputLists(a.Inputs, b.Inputs) &&
		a.Collect.Equal(b.Collect) &&
		EqualTimeoutAction(a.Timeout, b.Timeout)
}

// Equal compares all fields deeply.
func (a *Correlator) Equal(b *Correlator) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		a.Left.Equal(&b.Left) &&
		a.Right.Equal(&b.Right) &&
		EqualExpression(a.Where, b.Where) &&
		a.Match == b.Match &&
		a.MaxTime.Equal(&b.MaxTime) &&
		a.Branching.Equal(&b.Branching) &&
		equalModelStateDependencyLists(a.States, b.States) &&
		equalModelSetRouteLists(a.Routes, b.Routes)
}

// Equal compares all fields deeply.
func (a *JoinSide) Equal(b *JoinSide) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalModelInputLists(a.Inputs, b.Inputs) &&
		a.Collect.Equal(b.Collect)
}

// Equal compares all fields deeply.
func (a *JoinTiming) Equal(b *JoinTiming) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Lateness.Equal(&b.Lateness) &&
		a.Idle.Equal(&b.Idle)
}

// Equal compares all fields deeply.
func (a *JoinTable) Equal(b *JoinTable) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.Delete, b.Delete) &&
		a.TTL.Equal(b.TTL)
}

// Equal compares all fields deeply.
func (a *MatchLatest) Equal(b *MatchLatest) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.MaxLag.Equal(&b.MaxLag) &&
		a.Table.Equal(&b.Table)
}

// Equal compares all fields deeply.
func (a *MatchAsof) Equal(b *MatchAsof) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Timing.Equal(&b.Timing) &&
		a.Table.Equal(&b.Table)
}

// Equal compares all fields deeply.
func (a *MatchWithin) Equal(b *MatchWithin) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Before.Equal(b.Before) &&
		a.After.Equal(b.After) &&
		a.Timing.Equal(&b.Timing)
}

// Equal compares all fields deeply.
func (a *Join) Equal(b *Join) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		a.Left.Equal(&b.Left) &&
		a.Right.Equal(&b.Right) &&
		EqualExpression(a.Condition, b.Condition) &&
		EqualJoinMatch(a.Match, b.Match) &&
		EqualTimeoutAction(a.Missing, b.Missing) &&
		a.Branching.Equal(&b.Branching) &&
		equalModelRouteLists(a.Routes, b.Routes)
}

// Equal compares all fields deeply.
func (a *PostgresLookup) Equal(b *PostgresLookup) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Table == b.Table &&
		equalModelColumnValueLists(a.Key, b.Key)
}

// Equal compares all fields deeply.
func (a *RedisLookup) Equal(b *RedisLookup) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Hash == b.Hash &&
		EqualExpression(a.Key, b.Key)
}

// Equal compares all fields deeply.
func (a *HTTPLookup) Equal(b *HTTPLookup) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		EqualExpression(a.Method, b.Method) &&
		EqualExpression(a.Path, b.Path) &&
		EqualExpression(a.Body, b.Body) &&
		a.Parallel == b.Parallel
}

// Equal compares all fields deeply.
func (a *LookupJoin) Equal(b *LookupJoin) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		a.Left.Equal(&b.Left) &&
		EqualLookupTarget(a.Target, b.Target) &&
		a.Codec == b.Codec &&
		a.Cache.Equal(b.Cache) &&
		EqualTimeoutAction(a.Missing, b.Missing) &&
		a.Branching.Equal(&b.Branching) &&
		equalModelRouteLists(a.Routes, b.Routes)
}

// Equal compares all fields deeply.
func (a *TensorDimension) Equal(b *TensorDimension) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind &&
		a.Length == b.Length
}

// Equal compares all fields deeply.
func (a *Tensor) Equal(b *Tensor) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		equalModelTensorDimensionLists(a.Dimensions, b.Dimensions) &&
		a.Element == b.Element
}

// Equal compares all fields deeply.
func (a *TensorInput) Equal(b *TensorInput) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Tensor.Equal(&b.Tensor) &&
		EqualExpression(a.Value, b.Value)
}

// Equal compares all fields deeply.
func (a *Inferencer) Equal(b *Inferencer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		equalModelInputLists(a.Inputs, b.Inputs) &&
		a.Collect.Equal(b.Collect) &&
		EqualExpression(a.Filter, b.Filter) &&
		a.Resource.Equal(&b.Resource) &&
		a.File == b.File &&
		equalModelTensorInputLists(a.Tensors, b.Tensors) &&
		equalModelTensorLists(a.Outputs, b.Outputs) &&
		a.Branching.Equal(&b.Branching) &&
		equalModelStateDependencyLists(a.States, b.States) &&
		equalModelRouteLists(a.Routes, b.Routes)
}

// Equal compares all fields deeply.
func (a *GuestRoute) Equal(b *GuestRoute) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		equalModelAssignmentLists(a.Set, b.Set) &&
		EqualExpression(a.Where, b.Where) &&
		EqualMessageError(a.MessageError, b.MessageError)
}

// Equal compares all fields deeply.
func (a *WASMProcessor) Equal(b *WASMProcessor) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		equalModelInputLists(a.Inputs, b.Inputs) &&
		a.Collect.Equal(b.Collect) &&
		EqualExpression(a.Filter, b.Filter) &&
		a.Resource.Equal(&b.Resource) &&
		a.File == b.File &&
		a.MaxFuel == b.MaxFuel &&
		a.MaxMemory == b.MaxMemory &&
		a.Branching.Equal(&b.Branching) &&
		equalModelStateDependencyLists(a.States, b.States) &&
		equalModelGuestRouteLists(a.Routes, b.Routes) &&
		a.ResetRejected == b.ResetRejected &&
		a.GlobalError == b.GlobalError
}

// Equal compares all fields deeply.
func (a *SinkNoAck) Equal(b *SinkNoAck) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *SinkAckSequential) Equal(b *SinkAckSequential) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Timeout.Equal(&b.Timeout) &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *SinkAckParallel) Equal(b *SinkAckParallel) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Max == b.Max &&
		a.Timeout.Equal(&b.Timeout) &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *KafkaSink) Equal(b *KafkaSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic &&
		EqualSinkMode(a.Mode, b.Mode) &&
		(a.Positions == nil) == (b.Positions == nil) && (a.Positions == nil || *a.Positions == *b.Positions)
}

// Equal compares all fields deeply.
func (a *NatsSink) Equal(b *NatsSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Subject == b.Subject &&
		EqualSinkMode(a.Mode, b.Mode)
}

// Equal compares all fields deeply.
func (a *PulsarSink) Equal(b *PulsarSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic &&
		EqualSinkMode(a.Mode, b.Mode)
}

// Equal compares all fields deeply.
func (a *RabbitMQSink) Equal(b *RabbitMQSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Queue == b.Queue &&
		EqualSinkMode(a.Mode, b.Mode)
}

// Equal compares all fields deeply.
func (a *RedisSink) Equal(b *RedisSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Channel == b.Channel &&
		a.Mode.Equal(&b.Mode)
}

// Equal compares all fields deeply.
func (a *RedisStreamSink) Equal(b *RedisStreamSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Stream == b.Stream &&
		a.Field == b.Field &&
		(a.Keep == nil) == (b.Keep == nil) && (a.Keep == nil || *a.Keep == *b.Keep) &&
		EqualSinkMode(a.Mode, b.Mode)
}

// Equal compares all fields deeply.
func (a *MQTTSink) Equal(b *MQTTSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic &&
		a.QoS == b.QoS &&
		EqualSinkMode(a.Mode, b.Mode)
}

// Equal compares all fields deeply.
func (a *ZeroMQSink) Equal(b *ZeroMQSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Mode.Equal(&b.Mode)
}

// Equal compares all fields deeply.
func (a *FIFOGroupBranch) Equal(b *FIFOGroupBranch) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *FIFOGroupValue) Equal(b *FIFOGroupValue) bool {
	if a == nil || b == nil {
		return a == b
	}
	return EqualExpression(a.Value, b.Value)
}

// Equal compares all fields deeply.
func (a *SQSSink) Equal(b *SQSSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Queue == b.Queue &&
		EqualFIFOGroup(a.Group, b.Group) &&
		a.Batch == b.Batch &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *SentrySink) Equal(b *SentrySink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *SyslogSink) Equal(b *SyslogSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Mode.Equal(&b.Mode)
}

// Equal compares all fields deeply.
func (a *ColumnValue) Equal(b *ColumnValue) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Column == b.Column &&
		EqualExpression(a.Value, b.Value)
}

// Equal compares all fields deeply.
func (a *Conflict) Equal(b *Conflict) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalTextLists(a.Columns, b.Columns) &&
		a.Update == b.Update &&
		(a.Newer == nil) == (b.Newer == nil) && (a.Newer == nil || *a.Newer == *b.Newer) &&
		EqualExpression(a.Delete, b.Delete)
}

// Equal compares all fields deeply.
func (a *ClickhouseSink) Equal(b *ClickhouseSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Table == b.Table &&
		equalModelColumnValueLists(a.Values, b.Values) &&
		a.MaxBatch == b.MaxBatch &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *PostgresSink) Equal(b *PostgresSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Table == b.Table &&
		equalModelColumnValueLists(a.Values, b.Values) &&
		a.Conflict.Equal(b.Conflict) &&
		a.MaxBatch == b.MaxBatch &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *MySQLSink) Equal(b *MySQLSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Table == b.Table &&
		equalModelColumnValueLists(a.Values, b.Values) &&
		a.Conflict.Equal(b.Conflict) &&
		a.MaxBatch == b.MaxBatch &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *MongoDBSink) Equal(b *MongoDBSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Collection == b.Collection &&
		equalModelColumnValueLists(a.Values, b.Values) &&
		a.Conflict.Equal(b.Conflict) &&
		a.MaxBatch == b.MaxBatch &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *CommitPolicy) Equal(b *CommitPolicy) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Interval.Equal(&b.Interval) &&
		a.MaxSize.Equal(&b.MaxSize)
}

// Equal compares all fields deeply.
func (a *IcebergSink) Equal(b *IcebergSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Storage == b.Storage &&
		a.Client == b.Client &&
		a.Table == b.Table &&
		equalModelColumnValueLists(a.Values, b.Values) &&
		a.Location == b.Location &&
		a.Catalog == b.Catalog &&
		a.Commit.Equal(&b.Commit) &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *Objects) Equal(b *Objects) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Location == b.Location &&
		equalModelColumnValueLists(a.Partitions, b.Partitions) &&
		a.Compression == b.Compression &&
		a.Commit.Equal(&b.Commit)
}

// Equal compares all fields deeply.
func (a *ParquetSink) Equal(b *ParquetSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Storage == b.Storage &&
		a.Client == b.Client &&
		equalModelColumnValueLists(a.Values, b.Values) &&
		a.Objects.Equal(&b.Objects) &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *LinesSink) Equal(b *LinesSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Storage == b.Storage &&
		a.Client == b.Client &&
		a.Objects.Equal(&b.Objects) &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *HTTPSink) Equal(b *HTTPSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		EqualExpression(a.Method, b.Method) &&
		EqualExpression(a.Path, b.Path) &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *ClientSink) Equal(b *ClientSink) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Schema == b.Schema &&
		EqualSinkMode(a.Mode, b.Mode) &&
		equalTextLists(a.Users, b.Users)
}

// Equal compares all fields deeply.
func (a *ClientBatch) Equal(b *ClientBatch) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.MaxMessages == b.MaxMessages &&
		a.MaxSize.Equal(&b.MaxSize)
}

// Equal compares all fields deeply.
func (a *Emitter) Equal(b *Emitter) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		equalModelEmitterInputLists(a.Inputs, b.Inputs) &&
		a.Collect.Equal(b.Collect) &&
		equalModelStateDependencyLists(a.States, b.States) &&
		EqualSink(a.Sink, b.Sink) &&
		a.Codec == b.Codec &&
		a.Construction.Equal(&b.Construction) &&
		a.Batch.Equal(b.Batch) &&
		EqualFlush(a.Flush, b.Flush) &&
		EqualMessageError(a.MessageError, b.MessageError) &&
		a.GeneralError == b.GeneralError &&
		a.PerPartition == b.PerPartition
}

// Equal compares all fields deeply.
func (a *EmitterInput) Equal(b *EmitterInput) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		EqualExpression(a.Where, b.Where)
}

// Equal compares all fields deeply.
func (a *AckSequential) Equal(b *AckSequential) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Timeout.Equal(&b.Timeout) &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *AckParallel) Equal(b *AckParallel) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Max == b.Max &&
		a.BatchTimeout.Equal(b.BatchTimeout) &&
		a.Timeout.Equal(&b.Timeout) &&
		a.Retry.Equal(&b.Retry)
}

// Equal compares all fields deeply.
func (a *NoAckSequential) Equal(b *NoAckSequential) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *NoAckParallel) Equal(b *NoAckParallel) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *EndpointAck) Equal(b *EndpointAck) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Max == b.Max &&
		a.Timeout.Equal(&b.Timeout)
}

// Equal compares all fields deeply.
func (a *EndpointSource) Equal(b *EndpointSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Endpoint == b.Endpoint &&
		a.Ack.Equal(b.Ack)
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
func (a *KafkaSource) Equal(b *KafkaSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic &&
		(a.ConsumerGroup == nil) == (b.ConsumerGroup == nil) && (a.ConsumerGroup == nil || *a.ConsumerGroup == *b.ConsumerGroup) &&
		a.Instances == b.Instances &&
		EqualSourceMode(a.Mode, b.Mode) &&
		a.Tombstones == b.Tombstones &&
		equalTextLists(a.Others, b.Others)
}

// Equal compares all fields deeply.
func (a *HTTPSource) Equal(b *HTTPSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Every.Equal(&b.Every) &&
		a.Page.Equal(b.Page) &&
		a.Cursor.Equal(b.Cursor)
}

// Equal compares all fields deeply.
func (a *NextPage) Equal(b *NextPage) bool {
	if a == nil || b == nil {
		return a == b
	}
	return (a.Program == nil) == (b.Program == nil) && (a.Program == nil || *a.Program == *b.Program) &&
		(a.Parameter == nil) == (b.Parameter == nil) && (a.Parameter == nil || *a.Parameter == *b.Parameter)
}

// Equal compares all fields deeply.
func (a *PollCursor) Equal(b *PollCursor) bool {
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
		(a.Subject == nil) == (b.Subject == nil) && (a.Subject == nil || *a.Subject == *b.Subject) &&
		a.Instances == b.Instances &&
		EqualSourceMode(a.Mode, b.Mode)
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
		a.Instances == b.Instances &&
		EqualSourceMode(a.Mode, b.Mode)
}

// Equal compares all fields deeply.
func (a *PostgresSource) Equal(b *PostgresSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Publication == b.Publication &&
		a.Slot == b.Slot &&
		a.WithoutSnapshot == b.WithoutSnapshot &&
		EqualSourceMode(a.Mode, b.Mode)
}

// Equal compares all fields deeply.
func (a *FileSource) Equal(b *FileSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Storage == b.Storage &&
		a.Client == b.Client &&
		a.Location == b.Location &&
		(a.Match == nil) == (b.Match == nil) && (a.Match == nil || *a.Match == *b.Match) &&
		a.Every.Equal(b.Every) &&
		a.InTimeOrder == b.InTimeOrder &&
		EqualSourceMode(a.Mode, b.Mode) &&
		a.SkipsChanged == b.SkipsChanged
}

// Equal compares all fields deeply.
func (a *PrometheusSource) Equal(b *PrometheusSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Query == b.Query &&
		a.Every.Equal(&b.Every)
}

// Equal compares all fields deeply.
func (a *PulsarSource) Equal(b *PulsarSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Topic == b.Topic &&
		a.Subscription == b.Subscription &&
		a.Instances == b.Instances &&
		EqualSourceMode(a.Mode, b.Mode)
}

// Equal compares all fields deeply.
func (a *QueueParallel) Equal(b *QueueParallel) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Max == b.Max &&
		a.BatchTimeout.Equal(&b.BatchTimeout)
}

// Equal compares all fields deeply.
func (a *RabbitMQSource) Equal(b *RabbitMQSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Queue == b.Queue &&
		a.Instances == b.Instances &&
		a.Mode.Equal(&b.Mode) &&
		a.Parallel.Equal(b.Parallel)
}

// Equal compares all fields deeply.
func (a *SQSSource) Equal(b *SQSSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Queue == b.Queue &&
		a.Instances == b.Instances &&
		a.Mode.Equal(&b.Mode) &&
		a.Parallel.Equal(b.Parallel)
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
		a.QoS == b.QoS &&
		EqualSourceMode(a.Mode, b.Mode)
}

// Equal compares all fields deeply.
func (a *ZeroMQSource) Equal(b *ZeroMQSource) bool {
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
func (a *SyslogSource) Equal(b *SyslogSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client
}

// Equal compares all fields deeply.
func (a *ClientSource) Equal(b *ClientSource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Schema == b.Schema &&
		EqualSourceMode(a.Mode, b.Mode) &&
		equalTextLists(a.Users, b.Users)
}

// Equal compares all fields deeply.
func (a *QuiesceSuspend) Equal(b *QuiesceSuspend) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *QuiesceBuffer) Equal(b *QuiesceBuffer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.MaxSize.Equal(&b.MaxSize) &&
		a.Overflow == b.Overflow
}

// Equal compares all fields deeply.
func (a *QuiesceDrop) Equal(b *QuiesceDrop) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *QuiesceReject) Equal(b *QuiesceReject) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.RetryAfter.Equal(&b.RetryAfter)
}

// Equal compares all fields deeply.
func (a *TimestampNow) Equal(b *TimestampNow) bool {
	if a == nil || b == nil {
		return a == b
	}
	return true
}

// Equal compares all fields deeply.
func (a *TimestampAt) Equal(b *TimestampAt) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Field == b.Field &&
		a.Metadata == b.Metadata
}

// Equal compares all fields deeply.
func (a *BranchAssignment) Equal(b *BranchAssignment) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Scope == b.Scope &&
		a.Target == b.Target &&
		EqualExpression(a.Value, b.Value)
}

// Equal compares all fields deeply.
func (a *EntryRoute) Equal(b *EntryRoute) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		a.Construction.Equal(&b.Construction) &&
		a.Branching.Equal(&b.Branching) &&
		equalModelBranchAssignmentLists(a.Keys, b.Keys) &&
		EqualFlush(a.Flush, b.Flush) &&
		EqualMessageError(a.MessageError, b.MessageError)
}

// Equal compares all fields deeply.
func (a *GeneralRoute) Equal(b *GeneralRoute) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		equalModelAssignmentLists(a.Set, b.Set)
}

// Equal compares all fields deeply.
func (a *Ingestor) Equal(b *Ingestor) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		EqualSource(a.Source, b.Source) &&
		EqualQuiesce(a.Quiesce, b.Quiesce) &&
		a.Codec == b.Codec &&
		EqualTimestamp(a.Timestamp, b.Timestamp) &&
		EqualExpression(a.Filter, b.Filter) &&
		equalModelEntryRouteLists(a.Routes, b.Routes) &&
		a.GeneralError == b.GeneralError &&
		a.GeneralRoute.Equal(b.GeneralRoute)
}

// Equal compares all fields deeply.
func (a *Reingestor) Equal(b *Reingestor) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Detached == b.Detached &&
		equalModelInputLists(a.Inputs, b.Inputs) &&
		a.Collect.Equal(b.Collect) &&
		EqualExpression(a.Filter, b.Filter) &&
		equalModelStateDependencyLists(a.States, b.States) &&
		equalModelEntryRouteLists(a.Routes, b.Routes)
}

// Equal compares all fields deeply.
func (a *Generator) Equal(b *Generator) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.State == b.State &&
		a.Interval.Equal(&b.Interval) &&
		a.Branching.Equal(&b.Branching) &&
		equalModelSetRouteLists(a.Routes, b.Routes)
}

// EqualCodecWire compares two values of the union deeply; nil equals nil alone.
func EqualCodecWire(a, b CodecWire) bool {
	switch x := a.(type) {
	case *WireJSON:
		y, same := b.(*WireJSON)
		return same && x.Equal(y)
	case *WireCBOR:
		y, same := b.(*WireCBOR)
		return same && x.Equal(y)
	case *WireAVRO:
		y, same := b.(*WireAVRO)
		return same && x.Equal(y)
	case *WireNative:
		y, same := b.(*WireNative)
		return same && x.Equal(y)
	case *WireProtobuf:
		y, same := b.(*WireProtobuf)
		return same && x.Equal(y)
	case *WireSyslog:
		y, same := b.(*WireSyslog)
		return same && x.Equal(y)
	case *WireText:
		y, same := b.(*WireText)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualSignalingStep compares two values of the union deeply; nil equals nil alone.
func EqualSignalingStep(a, b SignalingStep) bool {
	switch x := a.(type) {
	case *SignalingSend:
		y, same := b.(*SignalingSend)
		return same && x.Equal(y)
	case *SignalingWait:
		y, same := b.(*SignalingWait)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualExpression compares two values of the union deeply; nil equals nil alone.
func EqualExpression(a, b Expression) bool {
	switch x := a.(type) {
	case *IntegerLiteral:
		y, same := b.(*IntegerLiteral)
		return same && x.Equal(y)
	case *FloatLiteral:
		y, same := b.(*FloatLiteral)
		return same && x.Equal(y)
	case *StringLiteral:
		y, same := b.(*StringLiteral)
		return same && x.Equal(y)
	case *BoolLiteral:
		y, same := b.(*BoolLiteral)
		return same && x.Equal(y)
	case *NullLiteral:
		y, same := b.(*NullLiteral)
		return same && x.Equal(y)
	case *FieldReference:
		y, same := b.(*FieldReference)
		return same && x.Equal(y)
	case *Unary:
		y, same := b.(*Unary)
		return same && x.Equal(y)
	case *Binary:
		y, same := b.(*Binary)
		return same && x.Equal(y)
	case *Cast:
		y, same := b.(*Cast)
		return same && x.Equal(y)
	case *Call:
		y, same := b.(*Call)
		return same && x.Equal(y)
	case *UDFCall:
		y, same := b.(*UDFCall)
		return same && x.Equal(y)
	case *ArrayLiteral:
		y, same := b.(*ArrayLiteral)
		return same && x.Equal(y)
	case *If:
		y, same := b.(*If)
		return same && x.Equal(y)
	case *Case:
		y, same := b.(*Case)
		return same && x.Equal(y)
	case *TryCast:
		y, same := b.(*TryCast)
		return same && x.Equal(y)
	case *In:
		y, same := b.(*In)
		return same && x.Equal(y)
	case *Between:
		y, same := b.(*Between)
		return same && x.Equal(y)
	case *JSONValue:
		y, same := b.(*JSONValue)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualInherit compares two values of the union deeply; nil equals nil alone.
func EqualInherit(a, b Inherit) bool {
	switch x := a.(type) {
	case *InheritAll:
		y, same := b.(*InheritAll)
		return same && x.Equal(y)
	case *InheritFields:
		y, same := b.(*InheritFields)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualFlush compares two values of the union deeply; nil equals nil alone.
func EqualFlush(a, b Flush) bool {
	switch x := a.(type) {
	case *FlushImmediate:
		y, same := b.(*FlushImmediate)
		return same && x.Equal(y)
	case *FlushEach:
		y, same := b.(*FlushEach)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualMessageError compares two values of the union deeply; nil equals nil alone.
func EqualMessageError(a, b MessageError) bool {
	switch x := a.(type) {
	case *IgnoreError:
		y, same := b.(*IgnoreError)
		return same && x.Equal(y)
	case *LogError:
		y, same := b.(*LogError)
		return same && x.Equal(y)
	case *SendError:
		y, same := b.(*SendError)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualStatePolicy compares two values of the union deeply; nil equals nil alone.
func EqualStatePolicy(a, b StatePolicy) bool {
	switch x := a.(type) {
	case *RequiredSkip:
		y, same := b.(*RequiredSkip)
		return same && x.Equal(y)
	case *RequiredWait:
		y, same := b.(*RequiredWait)
		return same && x.Equal(y)
	case *DefaultState:
		y, same := b.(*DefaultState)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualModel compares two values of the union deeply; nil equals nil alone.
func EqualModel(a, b Model) bool {
	switch x := a.(type) {
	case *Schema:
		y, same := b.(*Schema)
		return same && x.Equal(y)
	case *WireJSONSchema:
		y, same := b.(*WireJSONSchema)
		return same && x.Equal(y)
	case *WireCBORSchema:
		y, same := b.(*WireCBORSchema)
		return same && x.Equal(y)
	case *WireAVROSchema:
		y, same := b.(*WireAVROSchema)
		return same && x.Equal(y)
	case *Codec:
		y, same := b.(*Codec)
		return same && x.Equal(y)
	case *Client:
		y, same := b.(*Client)
		return same && x.Equal(y)
	case *Vhost:
		y, same := b.(*Vhost)
		return same && x.Equal(y)
	case *Endpoint:
		y, same := b.(*Endpoint)
		return same && x.Equal(y)
	case *SignalingProtocol:
		y, same := b.(*SignalingProtocol)
		return same && x.Equal(y)
	case *Branch:
		y, same := b.(*Branch)
		return same && x.Equal(y)
	case *Relay:
		y, same := b.(*Relay)
		return same && x.Equal(y)
	case *HashMap:
		y, same := b.(*HashMap)
		return same && x.Equal(y)
	case *UDF:
		y, same := b.(*UDF)
		return same && x.Equal(y)
	case *Ingestor:
		y, same := b.(*Ingestor)
		return same && x.Equal(y)
	case *Reingestor:
		y, same := b.(*Reingestor)
		return same && x.Equal(y)
	case *Generator:
		y, same := b.(*Generator)
		return same && x.Equal(y)
	case *Junction:
		y, same := b.(*Junction)
		return same && x.Equal(y)
	case *Deduplicator:
		y, same := b.(*Deduplicator)
		return same && x.Equal(y)
	case *Reorderer:
		y, same := b.(*Reorderer)
		return same && x.Equal(y)
	case *WindowProcessor:
		y, same := b.(*WindowProcessor)
		return same && x.Equal(y)
	case *Correlator:
		y, same := b.(*Correlator)
		return same && x.Equal(y)
	case *Inferencer:
		y, same := b.(*Inferencer)
		return same && x.Equal(y)
	case *WASMProcessor:
		y, same := b.(*WASMProcessor)
		return same && x.Equal(y)
	case *Emitter:
		y, same := b.(*Emitter)
		return same && x.Equal(y)
	case *Placement:
		y, same := b.(*Placement)
		return same && x.Equal(y)
	case *Join:
		y, same := b.(*Join)
		return same && x.Equal(y)
	case *LookupJoin:
		y, same := b.(*LookupJoin)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualTimeoutAction compares two values of the union deeply; nil equals nil alone.
func EqualTimeoutAction(a, b TimeoutAction) bool {
	switch x := a.(type) {
	case *TimeoutDrop:
		y, same := b.(*TimeoutDrop)
		return same && x.Equal(y)
	case *TimeoutSend:
		y, same := b.(*TimeoutSend)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualJoinMatch compares two values of the union deeply; nil equals nil alone.
func EqualJoinMatch(a, b JoinMatch) bool {
	switch x := a.(type) {
	case *MatchLatest:
		y, same := b.(*MatchLatest)
		return same && x.Equal(y)
	case *MatchAsof:
		y, same := b.(*MatchAsof)
		return same && x.Equal(y)
	case *MatchWithin:
		y, same := b.(*MatchWithin)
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

// EqualSinkMode compares two values of the union deeply; nil equals nil alone.
func EqualSinkMode(a, b SinkMode) bool {
	switch x := a.(type) {
	case *SinkNoAck:
		y, same := b.(*SinkNoAck)
		return same && x.Equal(y)
	case *SinkAckSequential:
		y, same := b.(*SinkAckSequential)
		return same && x.Equal(y)
	case *SinkAckParallel:
		y, same := b.(*SinkAckParallel)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualFIFOGroup compares two values of the union deeply; nil equals nil alone.
func EqualFIFOGroup(a, b FIFOGroup) bool {
	switch x := a.(type) {
	case *FIFOGroupBranch:
		y, same := b.(*FIFOGroupBranch)
		return same && x.Equal(y)
	case *FIFOGroupValue:
		y, same := b.(*FIFOGroupValue)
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
	case *PulsarSink:
		y, same := b.(*PulsarSink)
		return same && x.Equal(y)
	case *RabbitMQSink:
		y, same := b.(*RabbitMQSink)
		return same && x.Equal(y)
	case *RedisSink:
		y, same := b.(*RedisSink)
		return same && x.Equal(y)
	case *MQTTSink:
		y, same := b.(*MQTTSink)
		return same && x.Equal(y)
	case *ZeroMQSink:
		y, same := b.(*ZeroMQSink)
		return same && x.Equal(y)
	case *SQSSink:
		y, same := b.(*SQSSink)
		return same && x.Equal(y)
	case *SentrySink:
		y, same := b.(*SentrySink)
		return same && x.Equal(y)
	case *SyslogSink:
		y, same := b.(*SyslogSink)
		return same && x.Equal(y)
	case *ClickhouseSink:
		y, same := b.(*ClickhouseSink)
		return same && x.Equal(y)
	case *PostgresSink:
		y, same := b.(*PostgresSink)
		return same && x.Equal(y)
	case *MySQLSink:
		y, same := b.(*MySQLSink)
		return same && x.Equal(y)
	case *MongoDBSink:
		y, same := b.(*MongoDBSink)
		return same && x.Equal(y)
	case *IcebergSink:
		y, same := b.(*IcebergSink)
		return same && x.Equal(y)
	case *HTTPSink:
		y, same := b.(*HTTPSink)
		return same && x.Equal(y)
	case *ClientSink:
		y, same := b.(*ClientSink)
		return same && x.Equal(y)
	case *ParquetSink:
		y, same := b.(*ParquetSink)
		return same && x.Equal(y)
	case *LinesSink:
		y, same := b.(*LinesSink)
		return same && x.Equal(y)
	case *RedisStreamSink:
		y, same := b.(*RedisStreamSink)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualSourceMode compares two values of the union deeply; nil equals nil alone.
func EqualSourceMode(a, b SourceMode) bool {
	switch x := a.(type) {
	case *AckSequential:
		y, same := b.(*AckSequential)
		return same && x.Equal(y)
	case *AckParallel:
		y, same := b.(*AckParallel)
		return same && x.Equal(y)
	case *NoAckSequential:
		y, same := b.(*NoAckSequential)
		return same && x.Equal(y)
	case *NoAckParallel:
		y, same := b.(*NoAckParallel)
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
	case *HTTPSource:
		y, same := b.(*HTTPSource)
		return same && x.Equal(y)
	case *PrometheusSource:
		y, same := b.(*PrometheusSource)
		return same && x.Equal(y)
	case *PulsarSource:
		y, same := b.(*PulsarSource)
		return same && x.Equal(y)
	case *RabbitMQSource:
		y, same := b.(*RabbitMQSource)
		return same && x.Equal(y)
	case *SQSSource:
		y, same := b.(*SQSSource)
		return same && x.Equal(y)
	case *RedisSource:
		y, same := b.(*RedisSource)
		return same && x.Equal(y)
	case *MQTTSource:
		y, same := b.(*MQTTSource)
		return same && x.Equal(y)
	case *ZeroMQSource:
		y, same := b.(*ZeroMQSource)
		return same && x.Equal(y)
	case *WebsocketsSource:
		y, same := b.(*WebsocketsSource)
		return same && x.Equal(y)
	case *SyslogSource:
		y, same := b.(*SyslogSource)
		return same && x.Equal(y)
	case *ClientSource:
		y, same := b.(*ClientSource)
		return same && x.Equal(y)
	case *JetStreamSource:
		y, same := b.(*JetStreamSource)
		return same && x.Equal(y)
	case *RedisStreamSource:
		y, same := b.(*RedisStreamSource)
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

// EqualQuiesce compares two values of the union deeply; nil equals nil alone.
func EqualQuiesce(a, b Quiesce) bool {
	switch x := a.(type) {
	case *QuiesceSuspend:
		y, same := b.(*QuiesceSuspend)
		return same && x.Equal(y)
	case *QuiesceBuffer:
		y, same := b.(*QuiesceBuffer)
		return same && x.Equal(y)
	case *QuiesceDrop:
		y, same := b.(*QuiesceDrop)
		return same && x.Equal(y)
	case *QuiesceReject:
		y, same := b.(*QuiesceReject)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualTimestamp compares two values of the union deeply; nil equals nil alone.
func EqualTimestamp(a, b Timestamp) bool {
	switch x := a.(type) {
	case *TimestampNow:
		y, same := b.(*TimestampNow)
		return same && x.Equal(y)
	case *TimestampAt:
		y, same := b.(*TimestampAt)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

//go:noinline
func equalModelSchemaFieldLists(a, b []SchemaField) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelWireJSONFieldLists(a, b []WireJSONField) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelWireAVROFieldLists(a, b []WireAVROField) bool {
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
func equalModelEpochEncodingLists(a, b []EpochEncoding) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelDecimalEncodingLists(a, b []DecimalEncoding) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelConfigEntryLists(a, b []ConfigEntry) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelSignalingStepLists(a, b []SignalingStep) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = EqualSignalingStep(a[i], b[i])
	}
	return same
}

//go:noinline
func equalModelUDFArgumentLists(a, b []UDFArgument) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelExpressionLists(a, b []Expression) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = EqualExpression(a[i], b[i])
	}
	return same
}

//go:noinline
func equalModelCaseArmLists(a, b []CaseArm) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelDefaultAssignmentLists(a, b []DefaultAssignment) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelInheritItemLists(a, b []InheritItem) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelAssignmentLists(a, b []Assignment) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelInvocationLists(a, b []Invocation) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelInputLists(a, b []Input) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelStateDependencyLists(a, b []StateDependency) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelRouteLists(a, b []Route) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelUnnestedListLists(a, b []UnnestedList) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelRankingKeyLists(a, b []RankingKey) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelWindowRouteLists(a, b []WindowRoute) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelSetRouteLists(a, b []SetRoute) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelColumnValueLists(a, b []ColumnValue) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelTensorDimensionLists(a, b []TensorDimension) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelTensorInputLists(a, b []TensorInput) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelTensorLists(a, b []Tensor) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelGuestRouteLists(a, b []GuestRoute) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelEmitterInputLists(a, b []EmitterInput) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelBranchAssignmentLists(a, b []BranchAssignment) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelEntryRouteLists(a, b []EntryRoute) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}
