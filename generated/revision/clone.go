// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Clone copies the record deeply; nil gives nil.
func (v *Unchanged) Clone() *Unchanged {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Install) Clone() *Install {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DynamicNode) Clone() *DynamicNode {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Dynamic) Clone() *Dynamic {
	if v == nil {
		return nil
	}
	c := *v
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *EntitySwap) Clone() *EntitySwap {
	if v == nil {
		return nil
	}
	c := *v
	c.Added = append(v.Added[:0:0], v.Added...)
	c.Changed = append(v.Changed[:0:0], v.Changed...)
	c.Removed = append(v.Removed[:0:0], v.Removed...)
	c.Dynamic = append(v.Dynamic[:0:0], v.Dynamic...)
	c.GateRelays = append(v.GateRelays[:0:0], v.GateRelays...)
	c.Purges = append(v.Purges[:0:0], v.Purges...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Lifecycle) Clone() *Lifecycle {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Rebuild) Clone() *Rebuild {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Teardown) Clone() *Teardown {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ExecutionDelta) Clone() *ExecutionDelta {
	if v == nil {
		return nil
	}
	c := *v
	c.PredecessorDigest = append(v.PredecessorDigest[:0:0], v.PredecessorDigest...)
	c.DesiredDigest = append(v.DesiredDigest[:0:0], v.DesiredDigest...)
	c.Change = CloneChange(v.Change)
	c.HandedOver = append(v.HandedOver[:0:0], v.HandedOver...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Load) Clone() *Load {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ConstantInteger) Clone() *ConstantInteger {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ConstantFloat) Clone() *ConstantFloat {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ConstantString) Clone() *ConstantString {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ConstantBool) Clone() *ConstantBool {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ConstantNull) Clone() *ConstantNull {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *UnaryStep) Clone() *UnaryStep {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *BinaryStep) Clone() *BinaryStep {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *CastStep) Clone() *CastStep {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *CallStep) Clone() *CallStep {
	if v == nil {
		return nil
	}
	c := *v
	c.Arguments = append(v.Arguments[:0:0], v.Arguments...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *LookupStep) Clone() *LookupStep {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DocumentStep) Clone() *DocumentStep {
	if v == nil {
		return nil
	}
	c := *v
	c.Arguments = append(v.Arguments[:0:0], v.Arguments...)
	c.Documents = append(v.Documents[:0:0], v.Documents...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ArrayStep) Clone() *ArrayStep {
	if v == nil {
		return nil
	}
	c := *v
	c.Items = append(v.Items[:0:0], v.Items...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ChooseArm) Clone() *ChooseArm {
	if v == nil {
		return nil
	}
	c := *v
	c.Condition = *v.Condition.Clone()
	c.Result = *v.Result.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ChooseStep) Clone() *ChooseStep {
	if v == nil {
		return nil
	}
	c := *v
	c.Arms = append(v.Arms[:0:0], v.Arms...)
	for i := range c.Arms {
		c.Arms[i] = *v.Arms[i].Clone()
	}
	c.Otherwise = v.Otherwise.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ScriptNode) Clone() *ScriptNode {
	if v == nil {
		return nil
	}
	c := *v
	c.Operands = append(v.Operands[:0:0], v.Operands...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ScriptFunction) Clone() *ScriptFunction {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ScriptParameter) Clone() *ScriptParameter {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Script) Clone() *Script {
	if v == nil {
		return nil
	}
	c := *v
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	c.Functions = append(v.Functions[:0:0], v.Functions...)
	c.Parameters = append(v.Parameters[:0:0], v.Parameters...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ScriptStep) Clone() *ScriptStep {
	if v == nil {
		return nil
	}
	c := *v
	c.Script = *v.Script.Clone()
	c.Arguments = append(v.Arguments[:0:0], v.Arguments...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Instruction) Clone() *Instruction {
	if v == nil {
		return nil
	}
	c := *v
	c.Type = *v.Type.Clone()
	c.Step = CloneStep(v.Step)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Block) Clone() *Block {
	if v == nil {
		return nil
	}
	c := *v
	c.Instructions = append(v.Instructions[:0:0], v.Instructions...)
	for i := range c.Instructions {
		c.Instructions[i] = *v.Instructions[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Predicate) Clone() *Predicate {
	if v == nil {
		return nil
	}
	c := *v
	c.Block = *v.Block.Clone()
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *InheritColumn) Clone() *InheritColumn {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *AssignColumn) Clone() *AssignColumn {
	if v == nil {
		return nil
	}
	c := *v
	c.Value = *v.Value.Clone()
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Construction) Clone() *Construction {
	if v == nil {
		return nil
	}
	c := *v
	c.Operations = append(v.Operations[:0:0], v.Operations...)
	for i := range c.Operations {
		c.Operations[i] = CloneConstructionOperation(v.Operations[i])
	}
	c.Where = v.Where.Clone()
	c.Headers = append(v.Headers[:0:0], v.Headers...)
	for i := range c.Headers {
		c.Headers[i] = *v.Headers[i].Clone()
	}
	c.Attributes = append(v.Attributes[:0:0], v.Attributes...)
	for i := range c.Attributes {
		c.Attributes[i] = *v.Attributes[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *AttributeWrite) Clone() *AttributeWrite {
	if v == nil {
		return nil
	}
	c := *v
	c.Value = *v.Value.Clone()
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HeaderWrite) Clone() *HeaderWrite {
	if v == nil {
		return nil
	}
	c := *v
	c.Name = *v.Name.Clone()
	c.Value = *v.Value.Clone()
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Filter) Clone() *Filter {
	if v == nil {
		return nil
	}
	c := *v
	c.Predicate = *v.Predicate.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Values) Clone() *Values {
	if v == nil {
		return nil
	}
	c := *v
	c.Blocks = append(v.Blocks[:0:0], v.Blocks...)
	for i := range c.Blocks {
		c.Blocks[i] = *v.Blocks[i].Clone()
	}
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	c.Texts = append(v.Texts[:0:0], v.Texts...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Field) Clone() *Field {
	if v == nil {
		return nil
	}
	c := *v
	c.Type = *v.Type.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Schema) Clone() *Schema {
	if v == nil {
		return nil
	}
	c := *v
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	for i := range c.Fields {
		c.Fields[i] = *v.Fields[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Clock) Clone() *Clock {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SourceOrigin) Clone() *SourceOrigin {
	if v == nil {
		return nil
	}
	c := *v
	if v.At != nil {
		copied := *v.At
		c.At = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StateMeaning) Clone() *StateMeaning {
	if v == nil {
		return nil
	}
	c := *v
	c.Released = append(v.Released[:0:0], v.Released...)
	c.Optional = append(v.Optional[:0:0], v.Optional...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Branch) Clone() *Branch {
	if v == nil {
		return nil
	}
	c := *v
	c.State = v.State.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *WireField) Clone() *WireField {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *FieldWire) Clone() *FieldWire {
	if v == nil {
		return nil
	}
	c := *v
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *AvroField) Clone() *AvroField {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *AvroWire) Clone() *AvroWire {
	if v == nil {
		return nil
	}
	c := *v
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DocumentWire) Clone() *DocumentWire {
	if v == nil {
		return nil
	}
	c := *v
	if v.Ingestion != nil {
		copied := *v.Ingestion
		c.Ingestion = &copied
	}
	if v.Emitting != nil {
		copied := *v.Emitting
		c.Emitting = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ProtobufWire) Clone() *ProtobufWire {
	if v == nil {
		return nil
	}
	c := *v
	c.Files = append(v.Files[:0:0], v.Files...)
	c.Includes = append(v.Includes[:0:0], v.Includes...)
	if v.Ingestion != nil {
		copied := *v.Ingestion
		c.Ingestion = &copied
	}
	if v.Emitting != nil {
		copied := *v.Emitting
		c.Emitting = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SyslogWire) Clone() *SyslogWire {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *TextWire) Clone() *TextWire {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ParquetWire) Clone() *ParquetWire {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Codec) Clone() *Codec {
	if v == nil {
		return nil
	}
	c := *v
	c.Wire = CloneCodecWire(v.Wire)
	c.Epochs = append(v.Epochs[:0:0], v.Epochs...)
	c.Dates = append(v.Dates[:0:0], v.Dates...)
	c.Decimals = append(v.Decimals[:0:0], v.Decimals...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DecimalColumn) Clone() *DecimalColumn {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *EpochColumn) Clone() *EpochColumn {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ResourceVersion) Clone() *ResourceVersion {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HashMap) Clone() *HashMap {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Setting) Clone() *Setting {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Client) Clone() *Client {
	if v == nil {
		return nil
	}
	c := *v
	c.Mount = v.Mount.Clone()
	c.Settings = append(v.Settings[:0:0], v.Settings...)
	c.Signaling = v.Signaling.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Endpoint) Clone() *Endpoint {
	if v == nil {
		return nil
	}
	c := *v
	c.Hosts = append(v.Hosts[:0:0], v.Hosts...)
	c.Senders = v.Senders.Clone()
	c.Signaling = v.Signaling.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Signaling) Clone() *Signaling {
	if v == nil {
		return nil
	}
	c := *v
	if v.Document != nil {
		copied := *v.Document
		c.Document = &copied
	}
	c.Sent = v.Sent.Clone()
	c.Awaited = v.Awaited.Clone()
	c.Fail = append(v.Fail[:0:0], v.Fail...)
	c.Steps = append(v.Steps[:0:0], v.Steps...)
	for i := range c.Steps {
		c.Steps[i] = *v.Steps[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SignalingStep) Clone() *SignalingStep {
	if v == nil {
		return nil
	}
	c := *v
	c.Send = append(v.Send[:0:0], v.Send...)
	c.Matchers = append(v.Matchers[:0:0], v.Matchers...)
	c.Fail = append(v.Fail[:0:0], v.Fail...)
	if v.Capture != nil {
		copied := *v.Capture
		c.Capture = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Senders) Clone() *Senders {
	if v == nil {
		return nil
	}
	c := *v
	c.Users = append(v.Users[:0:0], v.Users...)
	c.Signature = v.Signature.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Signature) Clone() *Signature {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Certificate) Clone() *Certificate {
	if v == nil {
		return nil
	}
	c := *v
	c.Hosts = append(v.Hosts[:0:0], v.Hosts...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Identity) Clone() *Identity {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Placement) Clone() *Placement {
	if v == nil {
		return nil
	}
	c := *v
	c.Replicas = append(v.Replicas[:0:0], v.Replicas...)
	c.Listeners = append(v.Listeners[:0:0], v.Listeners...)
	c.Former = append(v.Former[:0:0], v.Former...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *BranchContract) Clone() *BranchContract {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Flush) Clone() *Flush {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ErrorPolicy) Clone() *ErrorPolicy {
	if v == nil {
		return nil
	}
	c := *v
	c.Construction = v.Construction.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Relay) Clone() *Relay {
	if v == nil {
		return nil
	}
	c := *v
	c.State = v.State.Clone()
	c.Partitions = append(v.Partitions[:0:0], v.Partitions...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Collect) Clone() *Collect {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Input) Clone() *Input {
	if v == nil {
		return nil
	}
	c := *v
	c.Where = v.Where.Clone()
	c.Collect = v.Collect.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StateDependency) Clone() *StateDependency {
	if v == nil {
		return nil
	}
	c := *v
	c.Default = v.Default.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Route) Clone() *Route {
	if v == nil {
		return nil
	}
	c := *v
	c.Construction = *v.Construction.Clone()
	c.Keys = v.Keys.Clone()
	c.Flush = v.Flush.Clone()
	c.OnError = *v.OnError.Clone()
	c.Ranking = v.Ranking.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Ranking) Clone() *Ranking {
	if v == nil {
		return nil
	}
	c := *v
	c.Keys = *v.Keys.Clone()
	c.Descending = append(v.Descending[:0:0], v.Descending...)
	if v.Column != nil {
		copied := *v.Column
		c.Column = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Retry) Clone() *Retry {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Delivery) Clone() *Delivery {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HTTPSource) Clone() *HTTPSource {
	if v == nil {
		return nil
	}
	c := *v
	c.Page = v.Page.Clone()
	c.Cursor = v.Cursor.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PollValue) Clone() *PollValue {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *JetStreamSource) Clone() *JetStreamSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RedisStreamSource) Clone() *RedisStreamSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RedisStreamSink) Clone() *RedisStreamSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ZeroMQSource) Clone() *ZeroMQSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ZeroMQSink) Clone() *ZeroMQSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *WebsocketsSource) Clone() *WebsocketsSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HTTPSink) Clone() *HTTPSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *EndpointSource) Clone() *EndpointSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *NatsSource) Clone() *NatsSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RedisSource) Clone() *RedisSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *MQTTSource) Clone() *MQTTSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *KafkaSource) Clone() *KafkaSource {
	if v == nil {
		return nil
	}
	c := *v
	if v.ConsumerGroup != nil {
		copied := *v.ConsumerGroup
		c.ConsumerGroup = &copied
	}
	c.Others = append(v.Others[:0:0], v.Others...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PostgresSource) Clone() *PostgresSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *FileSource) Clone() *FileSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PrometheusSource) Clone() *PrometheusSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RabbitMQSource) Clone() *RabbitMQSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SyslogSource) Clone() *SyslogSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Exchange) Clone() *Exchange {
	if v == nil {
		return nil
	}
	c := *v
	c.Types = append(v.Types[:0:0], v.Types...)
	c.Contract = append(v.Contract[:0:0], v.Contract...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ClientSource) Clone() *ClientSource {
	if v == nil {
		return nil
	}
	c := *v
	c.Exchange = *v.Exchange.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ClientSink) Clone() *ClientSink {
	if v == nil {
		return nil
	}
	c := *v
	c.Exchange = *v.Exchange.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Quiesce) Clone() *Quiesce {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Ingestor) Clone() *Ingestor {
	if v == nil {
		return nil
	}
	c := *v
	c.Source = CloneSource(v.Source)
	c.Metadata = append(v.Metadata[:0:0], v.Metadata...)
	for i := range c.Metadata {
		c.Metadata[i] = *v.Metadata[i].Clone()
	}
	if v.TimestampColumn != nil {
		copied := *v.TimestampColumn
		c.TimestampColumn = &copied
	}
	c.Filter = v.Filter.Clone()
	c.Routes = append(v.Routes[:0:0], v.Routes...)
	for i := range c.Routes {
		c.Routes[i] = *v.Routes[i].Clone()
	}
	c.GeneralRoute = v.GeneralRoute.Clone()
	c.Rewind = v.Rewind.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Rewind) Clone() *Rewind {
	if v == nil {
		return nil
	}
	c := *v
	if v.At != nil {
		copied := *v.At
		c.At = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Junction) Clone() *Junction {
	if v == nil {
		return nil
	}
	c := *v
	c.Unnest = append(v.Unnest[:0:0], v.Unnest...)
	c.Selection = v.Selection.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Deduplicator) Clone() *Deduplicator {
	if v == nil {
		return nil
	}
	c := *v
	c.Keys = *v.Keys.Clone()
	c.KeyTypes = append(v.KeyTypes[:0:0], v.KeyTypes...)
	for i := range c.KeyTypes {
		c.KeyTypes[i] = *v.KeyTypes[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Reorderer) Clone() *Reorderer {
	if v == nil {
		return nil
	}
	c := *v
	c.By = *v.By.Clone()
	c.ByTypes = append(v.ByTypes[:0:0], v.ByTypes...)
	for i := range c.ByTypes {
		c.ByTypes[i] = *v.ByTypes[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Guest) Clone() *Guest {
	if v == nil {
		return nil
	}
	c := *v
	c.Resets = append(v.Resets[:0:0], v.Resets...)
	for i := range c.Resets {
		c.Resets[i] = *v.Resets[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Reset) Clone() *Reset {
	if v == nil {
		return nil
	}
	c := *v
	c.Branch = append(v.Branch[:0:0], v.Branch...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Inference) Clone() *Inference {
	if v == nil {
		return nil
	}
	c := *v
	c.Values = *v.Values.Clone()
	c.Inputs = append(v.Inputs[:0:0], v.Inputs...)
	for i := range c.Inputs {
		c.Inputs[i] = *v.Inputs[i].Clone()
	}
	c.Outputs = append(v.Outputs[:0:0], v.Outputs...)
	for i := range c.Outputs {
		c.Outputs[i] = *v.Outputs[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Tensor) Clone() *Tensor {
	if v == nil {
		return nil
	}
	c := *v
	c.Lengths = append(v.Lengths[:0:0], v.Lengths...)
	if v.Batch != nil {
		copied := *v.Batch
		c.Batch = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Reingest) Clone() *Reingest {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Correlator) Clone() *Correlator {
	if v == nil {
		return nil
	}
	c := *v
	c.Where = *v.Where.Clone()
	if v.LeftTimeout != nil {
		copied := *v.LeftTimeout
		c.LeftTimeout = &copied
	}
	if v.RightTimeout != nil {
		copied := *v.RightTimeout
		c.RightTimeout = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Join) Clone() *Join {
	if v == nil {
		return nil
	}
	c := *v
	c.LeftKey = *v.LeftKey.Clone()
	c.RightKey = *v.RightKey.Clone()
	c.Where = v.Where.Clone()
	c.Delete = v.Delete.Clone()
	if v.MissingRelay != nil {
		copied := *v.MissingRelay
		c.MissingRelay = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Lookup) Clone() *Lookup {
	if v == nil {
		return nil
	}
	c := *v
	c.Target = CloneLookupTarget(v.Target)
	c.Key = *v.Key.Clone()
	c.KeyTypes = append(v.KeyTypes[:0:0], v.KeyTypes...)
	for i := range c.KeyTypes {
		c.KeyTypes[i] = *v.KeyTypes[i].Clone()
	}
	if v.MissingRelay != nil {
		copied := *v.MissingRelay
		c.MissingRelay = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PostgresLookup) Clone() *PostgresLookup {
	if v == nil {
		return nil
	}
	c := *v
	c.Columns = append(v.Columns[:0:0], v.Columns...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RedisLookup) Clone() *RedisLookup {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HTTPLookup) Clone() *HTTPLookup {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Generator) Clone() *Generator {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *WindowBound) Clone() *WindowBound {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Histogram) Clone() *Histogram {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Accumulator) Clone() *Accumulator {
	if v == nil {
		return nil
	}
	c := *v
	c.Histogram = v.Histogram.Clone()
	c.Type = *v.Type.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *WindowProcessor) Clone() *WindowProcessor {
	if v == nil {
		return nil
	}
	c := *v
	c.Arguments = *v.Arguments.Clone()
	c.ArgumentTypes = append(v.ArgumentTypes[:0:0], v.ArgumentTypes...)
	for i := range c.ArgumentTypes {
		c.ArgumentTypes[i] = *v.ArgumentTypes[i].Clone()
	}
	c.Accumulators = append(v.Accumulators[:0:0], v.Accumulators...)
	for i := range c.Accumulators {
		c.Accumulators[i] = *v.Accumulators[i].Clone()
	}
	c.StateFingerprint = append(v.StateFingerprint[:0:0], v.StateFingerprint...)
	c.Alignment = v.Alignment.Clone()
	c.Groups = append(v.Groups[:0:0], v.Groups...)
	c.Emit = v.Emit.Clone()
	c.Calendar = v.Calendar.Clone()
	c.Latest = v.Latest.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *LatestBy) Clone() *LatestBy {
	if v == nil {
		return nil
	}
	c := *v
	c.Key = append(v.Key[:0:0], v.Key...)
	c.Delete = v.Delete.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Emit) Clone() *Emit {
	if v == nil {
		return nil
	}
	c := *v
	c.Required = append(v.Required[:0:0], v.Required...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Calendar) Clone() *Calendar {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Alignment) Clone() *Alignment {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Processor) Clone() *Processor {
	if v == nil {
		return nil
	}
	c := *v
	c.Inputs = append(v.Inputs[:0:0], v.Inputs...)
	for i := range c.Inputs {
		c.Inputs[i] = *v.Inputs[i].Clone()
	}
	c.States = append(v.States[:0:0], v.States...)
	for i := range c.States {
		c.States[i] = *v.States[i].Clone()
	}
	c.Filter = v.Filter.Clone()
	c.Operation = CloneProcessorOperation(v.Operation)
	c.Routes = append(v.Routes[:0:0], v.Routes...)
	for i := range c.Routes {
		c.Routes[i] = *v.Routes[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Conflict) Clone() *Conflict {
	if v == nil {
		return nil
	}
	c := *v
	c.Columns = append(v.Columns[:0:0], v.Columns...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PostgresSink) Clone() *PostgresSink {
	if v == nil {
		return nil
	}
	c := *v
	c.Conflict = v.Conflict.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *MySQLSink) Clone() *MySQLSink {
	if v == nil {
		return nil
	}
	c := *v
	c.Conflict = v.Conflict.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SQSSource) Clone() *SQSSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SQSSink) Clone() *SQSSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PulsarSource) Clone() *PulsarSource {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PulsarSink) Clone() *PulsarSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ClickhouseSink) Clone() *ClickhouseSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *MongoDBSink) Clone() *MongoDBSink {
	if v == nil {
		return nil
	}
	c := *v
	c.Conflict = v.Conflict.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *KafkaSink) Clone() *KafkaSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RedisSink) Clone() *RedisSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *MQTTSink) Clone() *MQTTSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *NatsSink) Clone() *NatsSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RabbitMQSink) Clone() *RabbitMQSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SentrySink) Clone() *SentrySink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SyslogSink) Clone() *SyslogSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Commit) Clone() *Commit {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *IcebergSink) Clone() *IcebergSink {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Objects) Clone() *Objects {
	if v == nil {
		return nil
	}
	c := *v
	c.Partitions = append(v.Partitions[:0:0], v.Partitions...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ParquetSink) Clone() *ParquetSink {
	if v == nil {
		return nil
	}
	c := *v
	c.Objects = *v.Objects.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *LinesSink) Clone() *LinesSink {
	if v == nil {
		return nil
	}
	c := *v
	c.Objects = *v.Objects.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Emitter) Clone() *Emitter {
	if v == nil {
		return nil
	}
	c := *v
	c.Inputs = append(v.Inputs[:0:0], v.Inputs...)
	for i := range c.Inputs {
		c.Inputs[i] = *v.Inputs[i].Clone()
	}
	c.States = append(v.States[:0:0], v.States...)
	for i := range c.States {
		c.States[i] = *v.States[i].Clone()
	}
	c.Sink = CloneSink(v.Sink)
	c.Construction = *v.Construction.Clone()
	c.OnError = *v.OnError.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RelayNode) Clone() *RelayNode {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Node) Clone() *Node {
	if v == nil {
		return nil
	}
	c := *v
	c.SchemaFingerprint = append(v.SchemaFingerprint[:0:0], v.SchemaFingerprint...)
	c.Placement = *v.Placement.Clone()
	c.GateRelays = append(v.GateRelays[:0:0], v.GateRelays...)
	c.PlanIdentity = append(v.PlanIdentity[:0:0], v.PlanIdentity...)
	c.Plan = ClonePlan(v.Plan)
	c.State = v.State.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ExecutionRevision) Clone() *ExecutionRevision {
	if v == nil {
		return nil
	}
	c := *v
	c.SourceDigest = append(v.SourceDigest[:0:0], v.SourceDigest...)
	c.PredecessorDigest = append(v.PredecessorDigest[:0:0], v.PredecessorDigest...)
	c.HandoffFingerprint = append(v.HandoffFingerprint[:0:0], v.HandoffFingerprint...)
	c.Origin = v.Origin.Clone()
	c.Clock = v.Clock.Clone()
	c.Schemas = append(v.Schemas[:0:0], v.Schemas...)
	for i := range c.Schemas {
		c.Schemas[i] = *v.Schemas[i].Clone()
	}
	c.Branches = append(v.Branches[:0:0], v.Branches...)
	for i := range c.Branches {
		c.Branches[i] = *v.Branches[i].Clone()
	}
	c.Relays = append(v.Relays[:0:0], v.Relays...)
	for i := range c.Relays {
		c.Relays[i] = *v.Relays[i].Clone()
	}
	c.Codecs = append(v.Codecs[:0:0], v.Codecs...)
	for i := range c.Codecs {
		c.Codecs[i] = *v.Codecs[i].Clone()
	}
	c.HashMaps = append(v.HashMaps[:0:0], v.HashMaps...)
	c.Clients = append(v.Clients[:0:0], v.Clients...)
	for i := range c.Clients {
		c.Clients[i] = *v.Clients[i].Clone()
	}
	c.Endpoints = append(v.Endpoints[:0:0], v.Endpoints...)
	for i := range c.Endpoints {
		c.Endpoints[i] = *v.Endpoints[i].Clone()
	}
	c.Certificates = append(v.Certificates[:0:0], v.Certificates...)
	for i := range c.Certificates {
		c.Certificates[i] = *v.Certificates[i].Clone()
	}
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	return &c
}

// CloneChange copies a value of the union deeply; nil gives nil.
func CloneChange(value Change) Change {
	switch v := value.(type) {
	case *Unchanged:
		return v.Clone()
	case *Install:
		return v.Clone()
	case *Dynamic:
		return v.Clone()
	case *EntitySwap:
		return v.Clone()
	case *Lifecycle:
		return v.Clone()
	case *Rebuild:
		return v.Clone()
	case *Teardown:
		return v.Clone()
	}
	return nil
}

// CloneStep copies a value of the union deeply; nil gives nil.
func CloneStep(value Step) Step {
	switch v := value.(type) {
	case *Load:
		return v.Clone()
	case *ConstantInteger:
		return v.Clone()
	case *ConstantFloat:
		return v.Clone()
	case *ConstantString:
		return v.Clone()
	case *ConstantBool:
		return v.Clone()
	case *ConstantNull:
		return v.Clone()
	case *UnaryStep:
		return v.Clone()
	case *BinaryStep:
		return v.Clone()
	case *CastStep:
		return v.Clone()
	case *CallStep:
		return v.Clone()
	case *LookupStep:
		return v.Clone()
	case *ArrayStep:
		return v.Clone()
	case *ChooseStep:
		return v.Clone()
	case *ScriptStep:
		return v.Clone()
	case *DocumentStep:
		return v.Clone()
	}
	return nil
}

// CloneConstructionOperation copies a value of the union deeply; nil gives nil.
func CloneConstructionOperation(value ConstructionOperation) ConstructionOperation {
	switch v := value.(type) {
	case *InheritColumn:
		return v.Clone()
	case *AssignColumn:
		return v.Clone()
	}
	return nil
}

// CloneCodecWire copies a value of the union deeply; nil gives nil.
func CloneCodecWire(value CodecWire) CodecWire {
	switch v := value.(type) {
	case *FieldWire:
		return v.Clone()
	case *AvroWire:
		return v.Clone()
	case *DocumentWire:
		return v.Clone()
	case *ProtobufWire:
		return v.Clone()
	case *SyslogWire:
		return v.Clone()
	case *TextWire:
		return v.Clone()
	case *ParquetWire:
		return v.Clone()
	}
	return nil
}

// CloneSource copies a value of the union deeply; nil gives nil.
func CloneSource(value Source) Source {
	switch v := value.(type) {
	case *EndpointSource:
		return v.Clone()
	case *NatsSource:
		return v.Clone()
	case *KafkaSource:
		return v.Clone()
	case *MQTTSource:
		return v.Clone()
	case *RedisSource:
		return v.Clone()
	case *HTTPSource:
		return v.Clone()
	case *WebsocketsSource:
		return v.Clone()
	case *ClientSource:
		return v.Clone()
	case *PrometheusSource:
		return v.Clone()
	case *RabbitMQSource:
		return v.Clone()
	case *SyslogSource:
		return v.Clone()
	case *ZeroMQSource:
		return v.Clone()
	case *JetStreamSource:
		return v.Clone()
	case *RedisStreamSource:
		return v.Clone()
	case *SQSSource:
		return v.Clone()
	case *PulsarSource:
		return v.Clone()
	case *PostgresSource:
		return v.Clone()
	case *FileSource:
		return v.Clone()
	}
	return nil
}

// CloneProcessorOperation copies a value of the union deeply; nil gives nil.
func CloneProcessorOperation(value ProcessorOperation) ProcessorOperation {
	switch v := value.(type) {
	case *Junction:
		return v.Clone()
	case *Deduplicator:
		return v.Clone()
	case *WindowProcessor:
		return v.Clone()
	case *Reorderer:
		return v.Clone()
	case *Reingest:
		return v.Clone()
	case *Correlator:
		return v.Clone()
	case *Generator:
		return v.Clone()
	case *Guest:
		return v.Clone()
	case *Inference:
		return v.Clone()
	case *Join:
		return v.Clone()
	case *Lookup:
		return v.Clone()
	}
	return nil
}

// CloneLookupTarget copies a value of the union deeply; nil gives nil.
func CloneLookupTarget(value LookupTarget) LookupTarget {
	switch v := value.(type) {
	case *PostgresLookup:
		return v.Clone()
	case *RedisLookup:
		return v.Clone()
	case *HTTPLookup:
		return v.Clone()
	}
	return nil
}

// CloneSink copies a value of the union deeply; nil gives nil.
func CloneSink(value Sink) Sink {
	switch v := value.(type) {
	case *KafkaSink:
		return v.Clone()
	case *NatsSink:
		return v.Clone()
	case *PostgresSink:
		return v.Clone()
	case *MySQLSink:
		return v.Clone()
	case *MQTTSink:
		return v.Clone()
	case *RedisSink:
		return v.Clone()
	case *HTTPSink:
		return v.Clone()
	case *ClientSink:
		return v.Clone()
	case *RabbitMQSink:
		return v.Clone()
	case *SentrySink:
		return v.Clone()
	case *SyslogSink:
		return v.Clone()
	case *MongoDBSink:
		return v.Clone()
	case *ClickhouseSink:
		return v.Clone()
	case *IcebergSink:
		return v.Clone()
	case *ParquetSink:
		return v.Clone()
	case *LinesSink:
		return v.Clone()
	case *ZeroMQSink:
		return v.Clone()
	case *RedisStreamSink:
		return v.Clone()
	case *SQSSink:
		return v.Clone()
	case *PulsarSink:
		return v.Clone()
	}
	return nil
}

// ClonePlan copies a value of the union deeply; nil gives nil.
func ClonePlan(value Plan) Plan {
	switch v := value.(type) {
	case *RelayNode:
		return v.Clone()
	case *Ingestor:
		return v.Clone()
	case *Processor:
		return v.Clone()
	case *Emitter:
		return v.Clone()
	}
	return nil
}
