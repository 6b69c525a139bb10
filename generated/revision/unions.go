// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Change: Kinds of change.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type Change interface {
	isChange()
}

func (*Unchanged) isChange()  {}
func (*Install) isChange()    {}
func (*Dynamic) isChange()    {}
func (*EntitySwap) isChange() {}
func (*Lifecycle) isChange()  {}
func (*Rebuild) isChange()    {}
func (*Teardown) isChange()   {}

// ChangeVisitor has one method per variant, so that a new variant fails to compile until every
// visitor deals with it.
type ChangeVisitor[R any] interface {
	VisitUnchanged(*Unchanged) R
	VisitInstall(*Install) R
	VisitDynamic(*Dynamic) R
	VisitEntitySwap(*EntitySwap) R
	VisitLifecycle(*Lifecycle) R
	VisitRebuild(*Rebuild) R
	VisitTeardown(*Teardown) R
}

// VisitChange calls the method of the value's variant; value must not be nil.
func VisitChange[R any](value Change, visitor ChangeVisitor[R]) R {
	switch v := value.(type) {
	case *Unchanged:
		return visitor.VisitUnchanged(v)
	case *Install:
		return visitor.VisitInstall(v)
	case *Dynamic:
		return visitor.VisitDynamic(v)
	case *EntitySwap:
		return visitor.VisitEntitySwap(v)
	case *Lifecycle:
		return visitor.VisitLifecycle(v)
	case *Rebuild:
		return visitor.VisitRebuild(v)
	case *Teardown:
		return visitor.VisitTeardown(v)
	}
	panic("revision: nil Change")
}

// Step: One typed column operation.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type Step interface {
	isStep()
}

func (*Load) isStep()            {}
func (*ConstantInteger) isStep() {}
func (*ConstantFloat) isStep()   {}
func (*ConstantString) isStep()  {}
func (*ConstantBool) isStep()    {}
func (*ConstantNull) isStep()    {}
func (*UnaryStep) isStep()       {}
func (*BinaryStep) isStep()      {}
func (*CastStep) isStep()        {}
func (*CallStep) isStep()        {}
func (*LookupStep) isStep()      {}
func (*ArrayStep) isStep()       {}
func (*ChooseStep) isStep()      {}
func (*ScriptStep) isStep()      {}
func (*DocumentStep) isStep()    {}

// StepVisitor has one method per variant, so that a new variant fails to compile until every
// visitor deals with it.
type StepVisitor[R any] interface {
	VisitLoad(*Load) R
	VisitConstantInteger(*ConstantInteger) R
	VisitConstantFloat(*ConstantFloat) R
	VisitConstantString(*ConstantString) R
	VisitConstantBool(*ConstantBool) R
	VisitConstantNull(*ConstantNull) R
	VisitUnaryStep(*UnaryStep) R
	VisitBinaryStep(*BinaryStep) R
	VisitCastStep(*CastStep) R
	VisitCallStep(*CallStep) R
	VisitLookupStep(*LookupStep) R
	VisitArrayStep(*ArrayStep) R
	VisitChooseStep(*ChooseStep) R
	VisitScriptStep(*ScriptStep) R
	VisitDocumentStep(*DocumentStep) R
}

// VisitStep calls the method of the value's variant; value must not be nil.
func VisitStep[R any](value Step, visitor StepVisitor[R]) R {
	switch v := value.(type) {
	case *Load:
		return visitor.VisitLoad(v)
	case *ConstantInteger:
		return visitor.VisitConstantInteger(v)
	case *ConstantFloat:
		return visitor.VisitConstantFloat(v)
	case *ConstantString:
		return visitor.VisitConstantString(v)
	case *ConstantBool:
		return visitor.VisitConstantBool(v)
	case *ConstantNull:
		return visitor.VisitConstantNull(v)
	case *UnaryStep:
		return visitor.VisitUnaryStep(v)
	case *BinaryStep:
		return visitor.VisitBinaryStep(v)
	case *CastStep:
		return visitor.VisitCastStep(v)
	case *CallStep:
		return visitor.VisitCallStep(v)
	case *LookupStep:
		return visitor.VisitLookupStep(v)
	case *ArrayStep:
		return visitor.VisitArrayStep(v)
	case *ChooseStep:
		return visitor.VisitChooseStep(v)
	case *ScriptStep:
		return visitor.VisitScriptStep(v)
	case *DocumentStep:
		return visitor.VisitDocumentStep(v)
	}
	panic("revision: nil Step")
}

// ConstructionOperation: One ordered step of a construction.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type ConstructionOperation interface {
	isConstructionOperation()
}

func (*InheritColumn) isConstructionOperation() {}
func (*AssignColumn) isConstructionOperation()  {}

// ConstructionOperationVisitor has one method per variant, so that a new variant fails to compile
// until every visitor deals with it.
type ConstructionOperationVisitor[R any] interface {
	VisitInheritColumn(*InheritColumn) R
	VisitAssignColumn(*AssignColumn) R
}

// VisitConstructionOperation calls the method of the value's variant; value must not be nil.
func VisitConstructionOperation[R any](value ConstructionOperation, visitor ConstructionOperationVisitor[R]) R {
	switch v := value.(type) {
	case *InheritColumn:
		return visitor.VisitInheritColumn(v)
	case *AssignColumn:
		return visitor.VisitAssignColumn(v)
	}
	panic("revision: nil ConstructionOperation")
}

// CodecWire: The external side of a codec.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type CodecWire interface {
	isCodecWire()
}

func (*FieldWire) isCodecWire()    {}
func (*AvroWire) isCodecWire()     {}
func (*DocumentWire) isCodecWire() {}
func (*ProtobufWire) isCodecWire() {}
func (*SyslogWire) isCodecWire()   {}
func (*TextWire) isCodecWire()     {}
func (*ParquetWire) isCodecWire()  {}

// CodecWireVisitor has one method per variant, so that a new variant fails to compile until every
// visitor deals with it.
type CodecWireVisitor[R any] interface {
	VisitFieldWire(*FieldWire) R
	VisitAvroWire(*AvroWire) R
	VisitDocumentWire(*DocumentWire) R
	VisitProtobufWire(*ProtobufWire) R
	VisitSyslogWire(*SyslogWire) R
	VisitTextWire(*TextWire) R
	VisitParquetWire(*ParquetWire) R
}

// VisitCodecWire calls the method of the value's variant; value must not be nil.
func VisitCodecWire[R any](value CodecWire, visitor CodecWireVisitor[R]) R {
	switch v := value.(type) {
	case *FieldWire:
		return visitor.VisitFieldWire(v)
	case *AvroWire:
		return visitor.VisitAvroWire(v)
	case *DocumentWire:
		return visitor.VisitDocumentWire(v)
	case *ProtobufWire:
		return visitor.VisitProtobufWire(v)
	case *SyslogWire:
		return visitor.VisitSyslogWire(v)
	case *TextWire:
		return visitor.VisitTextWire(v)
	case *ParquetWire:
		return visitor.VisitParquetWire(v)
	}
	panic("revision: nil CodecWire")
}

// Source: Where an ingestor's records come from.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type Source interface {
	isSource()
}

func (*EndpointSource) isSource()    {}
func (*NatsSource) isSource()        {}
func (*KafkaSource) isSource()       {}
func (*MQTTSource) isSource()        {}
func (*RedisSource) isSource()       {}
func (*HTTPSource) isSource()        {}
func (*WebsocketsSource) isSource()  {}
func (*ClientSource) isSource()      {}
func (*PrometheusSource) isSource()  {}
func (*RabbitMQSource) isSource()    {}
func (*SyslogSource) isSource()      {}
func (*ZeroMQSource) isSource()      {}
func (*JetStreamSource) isSource()   {}
func (*RedisStreamSource) isSource() {}
func (*SQSSource) isSource()         {}
func (*PulsarSource) isSource()      {}
func (*PostgresSource) isSource()    {}
func (*FileSource) isSource()        {}

// SourceVisitor has one method per variant, so that a new variant fails to compile until every
// visitor deals with it.
type SourceVisitor[R any] interface {
	VisitEndpointSource(*EndpointSource) R
	VisitNatsSource(*NatsSource) R
	VisitKafkaSource(*KafkaSource) R
	VisitMQTTSource(*MQTTSource) R
	VisitRedisSource(*RedisSource) R
	VisitHTTPSource(*HTTPSource) R
	VisitWebsocketsSource(*WebsocketsSource) R
	VisitClientSource(*ClientSource) R
	VisitPrometheusSource(*PrometheusSource) R
	VisitRabbitMQSource(*RabbitMQSource) R
	VisitSyslogSource(*SyslogSource) R
	VisitZeroMQSource(*ZeroMQSource) R
	VisitJetStreamSource(*JetStreamSource) R
	VisitRedisStreamSource(*RedisStreamSource) R
	VisitSQSSource(*SQSSource) R
	VisitPulsarSource(*PulsarSource) R
	VisitPostgresSource(*PostgresSource) R
	VisitFileSource(*FileSource) R
}

// VisitSource calls the method of the value's variant; value must not be nil.
func VisitSource[R any](value Source, visitor SourceVisitor[R]) R {
	switch v := value.(type) {
	case *EndpointSource:
		return visitor.VisitEndpointSource(v)
	case *NatsSource:
		return visitor.VisitNatsSource(v)
	case *KafkaSource:
		return visitor.VisitKafkaSource(v)
	case *MQTTSource:
		return visitor.VisitMQTTSource(v)
	case *RedisSource:
		return visitor.VisitRedisSource(v)
	case *HTTPSource:
		return visitor.VisitHTTPSource(v)
	case *WebsocketsSource:
		return visitor.VisitWebsocketsSource(v)
	case *ClientSource:
		return visitor.VisitClientSource(v)
	case *PrometheusSource:
		return visitor.VisitPrometheusSource(v)
	case *RabbitMQSource:
		return visitor.VisitRabbitMQSource(v)
	case *SyslogSource:
		return visitor.VisitSyslogSource(v)
	case *ZeroMQSource:
		return visitor.VisitZeroMQSource(v)
	case *JetStreamSource:
		return visitor.VisitJetStreamSource(v)
	case *RedisStreamSource:
		return visitor.VisitRedisStreamSource(v)
	case *SQSSource:
		return visitor.VisitSQSSource(v)
	case *PulsarSource:
		return visitor.VisitPulsarSource(v)
	case *PostgresSource:
		return visitor.VisitPostgresSource(v)
	case *FileSource:
		return visitor.VisitFileSource(v)
	}
	panic("revision: nil Source")
}

// ProcessorOperation: The operation between filter and routes.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type ProcessorOperation interface {
	isProcessorOperation()
}

func (*Junction) isProcessorOperation()        {}
func (*Deduplicator) isProcessorOperation()    {}
func (*WindowProcessor) isProcessorOperation() {}
func (*Reorderer) isProcessorOperation()       {}
func (*Reingest) isProcessorOperation()        {}
func (*Correlator) isProcessorOperation()      {}
func (*Generator) isProcessorOperation()       {}
func (*Guest) isProcessorOperation()           {}
func (*Inference) isProcessorOperation()       {}
func (*Join) isProcessorOperation()            {}
func (*Lookup) isProcessorOperation()          {}

// ProcessorOperationVisitor has one method per variant, so that a new variant fails to compile
// until every visitor deals with it.
type ProcessorOperationVisitor[R any] interface {
	VisitJunction(*Junction) R
	VisitDeduplicator(*Deduplicator) R
	VisitWindowProcessor(*WindowProcessor) R
	VisitReorderer(*Reorderer) R
	VisitReingest(*Reingest) R
	VisitCorrelator(*Correlator) R
	VisitGenerator(*Generator) R
	VisitGuest(*Guest) R
	VisitInference(*Inference) R
	VisitJoin(*Join) R
	VisitLookup(*Lookup) R
}

// VisitProcessorOperation calls the method of the value's variant; value must not be nil.
func VisitProcessorOperation[R any](value ProcessorOperation, visitor ProcessorOperationVisitor[R]) R {
	switch v := value.(type) {
	case *Junction:
		return visitor.VisitJunction(v)
	case *Deduplicator:
		return visitor.VisitDeduplicator(v)
	case *WindowProcessor:
		return visitor.VisitWindowProcessor(v)
	case *Reorderer:
		return visitor.VisitReorderer(v)
	case *Reingest:
		return visitor.VisitReingest(v)
	case *Correlator:
		return visitor.VisitCorrelator(v)
	case *Generator:
		return visitor.VisitGenerator(v)
	case *Guest:
		return visitor.VisitGuest(v)
	case *Inference:
		return visitor.VisitInference(v)
	case *Join:
		return visitor.VisitJoin(v)
	case *Lookup:
		return visitor.VisitLookup(v)
	}
	panic("revision: nil ProcessorOperation")
}

// LookupTarget: The system that a lookup asks.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type LookupTarget interface {
	isLookupTarget()
}

func (*PostgresLookup) isLookupTarget() {}
func (*RedisLookup) isLookupTarget()    {}
func (*HTTPLookup) isLookupTarget()     {}

// LookupTargetVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type LookupTargetVisitor[R any] interface {
	VisitPostgresLookup(*PostgresLookup) R
	VisitRedisLookup(*RedisLookup) R
	VisitHTTPLookup(*HTTPLookup) R
}

// VisitLookupTarget calls the method of the value's variant; value must not be nil.
func VisitLookupTarget[R any](value LookupTarget, visitor LookupTargetVisitor[R]) R {
	switch v := value.(type) {
	case *PostgresLookup:
		return visitor.VisitPostgresLookup(v)
	case *RedisLookup:
		return visitor.VisitRedisLookup(v)
	case *HTTPLookup:
		return visitor.VisitHTTPLookup(v)
	}
	panic("revision: nil LookupTarget")
}

// Sink: Where an emitter's records go.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type Sink interface {
	isSink()
}

func (*KafkaSink) isSink()       {}
func (*NatsSink) isSink()        {}
func (*PostgresSink) isSink()    {}
func (*MySQLSink) isSink()       {}
func (*MQTTSink) isSink()        {}
func (*RedisSink) isSink()       {}
func (*HTTPSink) isSink()        {}
func (*ClientSink) isSink()      {}
func (*RabbitMQSink) isSink()    {}
func (*SentrySink) isSink()      {}
func (*SyslogSink) isSink()      {}
func (*MongoDBSink) isSink()     {}
func (*ClickhouseSink) isSink()  {}
func (*IcebergSink) isSink()     {}
func (*ParquetSink) isSink()     {}
func (*LinesSink) isSink()       {}
func (*ZeroMQSink) isSink()      {}
func (*RedisStreamSink) isSink() {}
func (*SQSSink) isSink()         {}
func (*PulsarSink) isSink()      {}

// SinkVisitor has one method per variant, so that a new variant fails to compile until every
// visitor deals with it.
type SinkVisitor[R any] interface {
	VisitKafkaSink(*KafkaSink) R
	VisitNatsSink(*NatsSink) R
	VisitPostgresSink(*PostgresSink) R
	VisitMySQLSink(*MySQLSink) R
	VisitMQTTSink(*MQTTSink) R
	VisitRedisSink(*RedisSink) R
	VisitHTTPSink(*HTTPSink) R
	VisitClientSink(*ClientSink) R
	VisitRabbitMQSink(*RabbitMQSink) R
	VisitSentrySink(*SentrySink) R
	VisitSyslogSink(*SyslogSink) R
	VisitMongoDBSink(*MongoDBSink) R
	VisitClickhouseSink(*ClickhouseSink) R
	VisitIcebergSink(*IcebergSink) R
	VisitParquetSink(*ParquetSink) R
	VisitLinesSink(*LinesSink) R
	VisitZeroMQSink(*ZeroMQSink) R
	VisitRedisStreamSink(*RedisStreamSink) R
	VisitSQSSink(*SQSSink) R
	VisitPulsarSink(*PulsarSink) R
}

// VisitSink calls the method of the value's variant; value must not be nil.
func VisitSink[R any](value Sink, visitor SinkVisitor[R]) R {
	switch v := value.(type) {
	case *KafkaSink:
		return visitor.VisitKafkaSink(v)
	case *NatsSink:
		return visitor.VisitNatsSink(v)
	case *PostgresSink:
		return visitor.VisitPostgresSink(v)
	case *MySQLSink:
		return visitor.VisitMySQLSink(v)
	case *MQTTSink:
		return visitor.VisitMQTTSink(v)
	case *RedisSink:
		return visitor.VisitRedisSink(v)
	case *HTTPSink:
		return visitor.VisitHTTPSink(v)
	case *ClientSink:
		return visitor.VisitClientSink(v)
	case *RabbitMQSink:
		return visitor.VisitRabbitMQSink(v)
	case *SentrySink:
		return visitor.VisitSentrySink(v)
	case *SyslogSink:
		return visitor.VisitSyslogSink(v)
	case *MongoDBSink:
		return visitor.VisitMongoDBSink(v)
	case *ClickhouseSink:
		return visitor.VisitClickhouseSink(v)
	case *IcebergSink:
		return visitor.VisitIcebergSink(v)
	case *ParquetSink:
		return visitor.VisitParquetSink(v)
	case *LinesSink:
		return visitor.VisitLinesSink(v)
	case *ZeroMQSink:
		return visitor.VisitZeroMQSink(v)
	case *RedisStreamSink:
		return visitor.VisitRedisStreamSink(v)
	case *SQSSink:
		return visitor.VisitSQSSink(v)
	case *PulsarSink:
		return visitor.VisitPulsarSink(v)
	}
	panic("revision: nil Sink")
}

// Plan: The typed plan of a node.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type Plan interface {
	isPlan()
}

func (*RelayNode) isPlan() {}
func (*Ingestor) isPlan()  {}
func (*Processor) isPlan() {}
func (*Emitter) isPlan()   {}

// PlanVisitor has one method per variant, so that a new variant fails to compile until every
// visitor deals with it.
type PlanVisitor[R any] interface {
	VisitRelayNode(*RelayNode) R
	VisitIngestor(*Ingestor) R
	VisitProcessor(*Processor) R
	VisitEmitter(*Emitter) R
}

// VisitPlan calls the method of the value's variant; value must not be nil.
func VisitPlan[R any](value Plan, visitor PlanVisitor[R]) R {
	switch v := value.(type) {
	case *RelayNode:
		return visitor.VisitRelayNode(v)
	case *Ingestor:
		return visitor.VisitIngestor(v)
	case *Processor:
		return visitor.VisitProcessor(v)
	case *Emitter:
		return visitor.VisitEmitter(v)
	}
	panic("revision: nil Plan")
}
