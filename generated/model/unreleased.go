// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v BinaryOperator) Unreleased() string {
	if v >= 13 {
		return "BinaryOperator." + v.String()
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v ClientType) Unreleased() string {
	if v >= 21 {
		return "ClientType." + v.String()
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v Credential) Unreleased() string {
	if v >= 3 {
		return "Credential." + v.String()
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Schema) Unreleased() string {
	for i := range v.Fields {
		if name := v.Fields[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SchemaField) Unreleased() string {
	if name := v.Type.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *WireJSONSchema) Unreleased() string {
	for i := range v.Fields {
		if name := v.Fields[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *WireJSONField) Unreleased() string {
	if v.Path != nil {
		return "WireJSONField.Path"
	}
	if v.Rest {
		return "WireJSONField.Rest"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *WireCBORSchema) Unreleased() string {
	for i := range v.Fields {
		if name := v.Fields[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Codec) Unreleased() string {
	if name := UnreleasedCodecWire(v.Wire); name != "" {
		return name
	}
	if len(v.Dates) > 0 {
		return "Codec.Dates"
	}
	if len(v.Decimals) > 0 {
		return "Codec.Decimals"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Client) Unreleased() string {
	if name := v.Type.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Endpoint) Unreleased() string {
	if name := v.Requires.Unreleased(); name != "" {
		return name
	}
	if v.Signature != nil {
		return "Endpoint.Signature"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Branch) Unreleased() string {
	if v.Partitions != nil {
		return "Branch.Partitions"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *UDF) Unreleased() string {
	for i := range v.Arguments {
		if name := v.Arguments[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := v.Returns.Unreleased(); name != "" {
		return name
	}
	if v.Language != 0 {
		return "UDF.Language"
	}
	if v.Body != nil {
		return "UDF.Body"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *UDFArgument) Unreleased() string {
	if name := v.Type.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Unary) Unreleased() string {
	if name := UnreleasedExpression(v.Operand); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Binary) Unreleased() string {
	if name := v.Operator.Unreleased(); name != "" {
		return name
	}
	if name := UnreleasedExpression(v.Left); name != "" {
		return name
	}
	if name := UnreleasedExpression(v.Right); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Cast) Unreleased() string {
	if name := UnreleasedExpression(v.Operand); name != "" {
		return name
	}
	if name := v.Target.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Call) Unreleased() string {
	for i := range v.Arguments {
		if name := UnreleasedExpression(v.Arguments[i]); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *UDFCall) Unreleased() string {
	for i := range v.Arguments {
		if name := UnreleasedExpression(v.Arguments[i]); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ArrayLiteral) Unreleased() string {
	for i := range v.Items {
		if name := UnreleasedExpression(v.Items[i]); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *If) Unreleased() string {
	if name := UnreleasedExpression(v.Condition); name != "" {
		return name
	}
	if name := UnreleasedExpression(v.Then); name != "" {
		return name
	}
	if name := UnreleasedExpression(v.Else); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *CaseArm) Unreleased() string {
	if name := UnreleasedExpression(v.When); name != "" {
		return name
	}
	if name := UnreleasedExpression(v.Then); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Case) Unreleased() string {
	if name := UnreleasedExpression(v.Operand); name != "" {
		return name
	}
	for i := range v.Arms {
		if name := v.Arms[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Else); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Input) Unreleased() string {
	if name := UnreleasedExpression(v.Where); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *DefaultState) Unreleased() string {
	for i := range v.Set {
		if name := v.Set[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *DefaultAssignment) Unreleased() string {
	if name := UnreleasedExpression(v.Value); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *StateDependency) Unreleased() string {
	if name := UnreleasedStatePolicy(v.Policy); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Assignment) Unreleased() string {
	if name := UnreleasedExpression(v.Value); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Construction) Unreleased() string {
	for i := range v.Set {
		if name := v.Set[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Where); name != "" {
		return name
	}
	for i := range v.Invoke {
		if name := v.Invoke[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Invocation) Unreleased() string {
	for i := range v.Arguments {
		if name := UnreleasedExpression(v.Arguments[i]); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SendError) Unreleased() string {
	for i := range v.Set {
		if name := v.Set[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Route) Unreleased() string {
	if name := v.Construction.Unreleased(); name != "" {
		return name
	}
	if name := UnreleasedMessageError(v.MessageError); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetRoute) Unreleased() string {
	for i := range v.Set {
		if name := v.Set[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Where); name != "" {
		return name
	}
	if name := UnreleasedMessageError(v.MessageError); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Junction) Unreleased() string {
	for i := range v.Inputs {
		if name := v.Inputs[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Filter); name != "" {
		return name
	}
	for i := range v.States {
		if name := v.States[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Deduplicator) Unreleased() string {
	for i := range v.Inputs {
		if name := v.Inputs[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Filter); name != "" {
		return name
	}
	for i := range v.Keys {
		if name := UnreleasedExpression(v.Keys[i]); name != "" {
			return name
		}
	}
	for i := range v.States {
		if name := v.States[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Reorderer) Unreleased() string {
	for i := range v.Inputs {
		if name := v.Inputs[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Filter); name != "" {
		return name
	}
	for i := range v.By {
		if name := UnreleasedExpression(v.By[i]); name != "" {
			return name
		}
	}
	for i := range v.States {
		if name := v.States[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *WindowAlignment) Unreleased() string {
	if v.LatenessAll {
		return "WindowAlignment.LatenessAll"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *WindowRoute) Unreleased() string {
	for i := range v.Set {
		if name := v.Set[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Where); name != "" {
		return name
	}
	if name := UnreleasedMessageError(v.MessageError); name != "" {
		return name
	}
	if v.Ranking != nil {
		return "WindowRoute.Ranking"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *WindowProcessor) Unreleased() string {
	for i := range v.Inputs {
		if name := v.Inputs[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Filter); name != "" {
		return name
	}
	for i := range v.States {
		if name := v.States[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	if v.Alignment != nil {
		if name := v.Alignment.Unreleased(); name != "" {
			return name
		}
	}
	if len(v.Groups) > 0 {
		return "WindowProcessor.Groups"
	}
	if v.All {
		return "WindowProcessor.All"
	}
	if v.Session != nil {
		return "WindowProcessor.Session"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *CorrelatorSide) Unreleased() string {
	for i := range v.Inputs {
		if name := v.Inputs[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Correlator) Unreleased() string {
	if name := v.Left.Unreleased(); name != "" {
		return name
	}
	if name := v.Right.Unreleased(); name != "" {
		return name
	}
	if name := UnreleasedExpression(v.Where); name != "" {
		return name
	}
	for i := range v.States {
		if name := v.States[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Tensor) Unreleased() string {
	if v.Element != 0 {
		return "Tensor.Element"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *TensorInput) Unreleased() string {
	if name := v.Tensor.Unreleased(); name != "" {
		return name
	}
	if name := UnreleasedExpression(v.Value); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Inferencer) Unreleased() string {
	for i := range v.Inputs {
		if name := v.Inputs[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Filter); name != "" {
		return name
	}
	for i := range v.Tensors {
		if name := v.Tensors[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Outputs {
		if name := v.Outputs[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.States {
		if name := v.States[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *GuestRoute) Unreleased() string {
	for i := range v.Set {
		if name := v.Set[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Where); name != "" {
		return name
	}
	if name := UnreleasedMessageError(v.MessageError); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *WASMProcessor) Unreleased() string {
	for i := range v.Inputs {
		if name := v.Inputs[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Filter); name != "" {
		return name
	}
	for i := range v.States {
		if name := v.States[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *FIFOGroupValue) Unreleased() string {
	if name := UnreleasedExpression(v.Value); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SQSSink) Unreleased() string {
	if name := UnreleasedFIFOGroup(v.Group); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ColumnValue) Unreleased() string {
	if name := UnreleasedExpression(v.Value); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Conflict) Unreleased() string {
	if v.Newer != nil {
		return "Conflict.Newer"
	}
	if v.Delete != nil {
		return "Conflict.Delete"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ClickhouseSink) Unreleased() string {
	for i := range v.Values {
		if name := v.Values[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *PostgresSink) Unreleased() string {
	for i := range v.Values {
		if name := v.Values[i].Unreleased(); name != "" {
			return name
		}
	}
	if v.Conflict != nil {
		if name := v.Conflict.Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *MySQLSink) Unreleased() string {
	for i := range v.Values {
		if name := v.Values[i].Unreleased(); name != "" {
			return name
		}
	}
	if v.Conflict != nil {
		if name := v.Conflict.Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *MongoDBSink) Unreleased() string {
	for i := range v.Values {
		if name := v.Values[i].Unreleased(); name != "" {
			return name
		}
	}
	if v.Conflict != nil {
		if name := v.Conflict.Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *IcebergSink) Unreleased() string {
	for i := range v.Values {
		if name := v.Values[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *HTTPSink) Unreleased() string {
	if name := UnreleasedExpression(v.Method); name != "" {
		return name
	}
	if name := UnreleasedExpression(v.Path); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ClientSink) Unreleased() string {
	if len(v.Users) > 0 {
		return "ClientSink.Users"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Emitter) Unreleased() string {
	for i := range v.Inputs {
		if name := v.Inputs[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.States {
		if name := v.States[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedSink(v.Sink); name != "" {
		return name
	}
	if name := v.Construction.Unreleased(); name != "" {
		return name
	}
	if name := UnreleasedMessageError(v.MessageError); name != "" {
		return name
	}
	if v.PerPartition {
		return "Emitter.PerPartition"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *EmitterInput) Unreleased() string {
	if name := UnreleasedExpression(v.Where); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *HTTPSource) Unreleased() string {
	if v.Page != nil {
		return "HTTPSource.Page"
	}
	if v.Cursor != nil {
		return "HTTPSource.Cursor"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ClientSource) Unreleased() string {
	if len(v.Users) > 0 {
		return "ClientSource.Users"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *BranchAssignment) Unreleased() string {
	if name := UnreleasedExpression(v.Value); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *EntryRoute) Unreleased() string {
	if name := v.Construction.Unreleased(); name != "" {
		return name
	}
	for i := range v.Keys {
		if name := v.Keys[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedMessageError(v.MessageError); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *GeneralRoute) Unreleased() string {
	for i := range v.Set {
		if name := v.Set[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Ingestor) Unreleased() string {
	if name := UnreleasedSource(v.Source); name != "" {
		return name
	}
	if name := UnreleasedExpression(v.Filter); name != "" {
		return name
	}
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	if v.GeneralRoute != nil {
		if name := v.GeneralRoute.Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Reingestor) Unreleased() string {
	for i := range v.Inputs {
		if name := v.Inputs[i].Unreleased(); name != "" {
			return name
		}
	}
	if name := UnreleasedExpression(v.Filter); name != "" {
		return name
	}
	for i := range v.States {
		if name := v.States[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Generator) Unreleased() string {
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// UnreleasedCodecWire names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedCodecWire(v CodecWire) string {
	switch v.(type) {
	case *WireText:
		return "WireText"
	}
	return ""
}

// UnreleasedExpression names the first thing in v that the last release cannot decode; it is
// empty if there is none.
func UnreleasedExpression(v Expression) string {
	switch v := v.(type) {
	case *Unary:
		return v.Unreleased()
	case *Binary:
		return v.Unreleased()
	case *Cast:
		return v.Unreleased()
	case *Call:
		return v.Unreleased()
	case *UDFCall:
		return v.Unreleased()
	case *ArrayLiteral:
		return v.Unreleased()
	case *If:
		return v.Unreleased()
	case *Case:
		return v.Unreleased()
	case *TryCast:
		return "TryCast"
	case *In:
		return "In"
	case *Between:
		return "Between"
	case *JSONValue:
		return "JSONValue"
	}
	return ""
}

// UnreleasedMessageError names the first thing in v that the last release cannot decode; it is
// empty if there is none.
func UnreleasedMessageError(v MessageError) string {
	switch v := v.(type) {
	case *SendError:
		return v.Unreleased()
	}
	return ""
}

// UnreleasedStatePolicy names the first thing in v that the last release cannot decode; it is
// empty if there is none.
func UnreleasedStatePolicy(v StatePolicy) string {
	switch v := v.(type) {
	case *DefaultState:
		return v.Unreleased()
	}
	return ""
}

// UnreleasedModel names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedModel(v Model) string {
	switch v := v.(type) {
	case *Schema:
		return v.Unreleased()
	case *WireJSONSchema:
		return v.Unreleased()
	case *WireCBORSchema:
		return v.Unreleased()
	case *Codec:
		return v.Unreleased()
	case *Client:
		return v.Unreleased()
	case *Endpoint:
		return v.Unreleased()
	case *Branch:
		return v.Unreleased()
	case *UDF:
		return v.Unreleased()
	case *Ingestor:
		return v.Unreleased()
	case *Reingestor:
		return v.Unreleased()
	case *Generator:
		return v.Unreleased()
	case *Junction:
		return v.Unreleased()
	case *Deduplicator:
		return v.Unreleased()
	case *Reorderer:
		return v.Unreleased()
	case *WindowProcessor:
		return v.Unreleased()
	case *Correlator:
		return v.Unreleased()
	case *Inferencer:
		return v.Unreleased()
	case *WASMProcessor:
		return v.Unreleased()
	case *Emitter:
		return v.Unreleased()
	}
	return ""
}

// UnreleasedFIFOGroup names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedFIFOGroup(v FIFOGroup) string {
	switch v := v.(type) {
	case *FIFOGroupValue:
		return v.Unreleased()
	}
	return ""
}

// UnreleasedSink names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedSink(v Sink) string {
	switch v := v.(type) {
	case *SQSSink:
		return v.Unreleased()
	case *ClickhouseSink:
		return v.Unreleased()
	case *PostgresSink:
		return v.Unreleased()
	case *MySQLSink:
		return v.Unreleased()
	case *MongoDBSink:
		return v.Unreleased()
	case *IcebergSink:
		return v.Unreleased()
	case *HTTPSink:
		return v.Unreleased()
	case *ClientSink:
		return v.Unreleased()
	case *ParquetSink:
		return "ParquetSink"
	case *LinesSink:
		return "LinesSink"
	case *RedisStreamSink:
		return "RedisStreamSink"
	}
	return ""
}

// UnreleasedSource names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedSource(v Source) string {
	switch v := v.(type) {
	case *HTTPSource:
		return v.Unreleased()
	case *ClientSource:
		return v.Unreleased()
	case *JetStreamSource:
		return "JetStreamSource"
	case *RedisStreamSource:
		return "RedisStreamSource"
	}
	return ""
}
