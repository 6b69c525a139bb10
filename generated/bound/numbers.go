// Code generated from spec/ by go generate. DO NOT EDIT.

package bound

import (
	"nervix/generated/datatype"
	"nervix/generated/model"
	"nervix/generated/statement"
	"strconv"
)

// Span bounds a duration. Every duration: timeouts, intervals, TTL, MAX TIME, windows, PERIOD and
// SKEW.
var Span = Bound{"a duration", "292y", 9214819200000000000}

// Size bounds a size. Every size of a batch or buffer. Nothing is allocated in advance; the
// memory budget bounds what is held.
var Size = Bound{"a size", "7EiB", 8070450532247928832}

// Count bounds a count. CAPACITY, PARALLEL MAX, MAX BATCH, and the MESSAGES and LIMIT of a
// window. Nothing is allocated in advance.
var Count = Bound{"a count", "9223372036854775807", 9223372036854775807}

// Instances bounds INSTANCES. Each instance of a source has its own goroutine and its own
// subscription or connections.
var Instances = Bound{"INSTANCES", "1024", 1024}

// Partitions bounds PARTITIONS. Each partition of a step has its own goroutine and its own saved
// state.
var Partitions = Bound{"PARTITIONS", "1024", 1024}

// Requests bounds PARALLEL MAX of a lookup. Each request in flight has its own goroutine and its
// own connection.
var Requests = Bound{"PARALLEL MAX of a lookup", "1024", 1024}

// Elements bounds the number of elements. An ARRAY with all its dimensions multiplied, or an axis
// of a tensor. A null ARRAY takes as much memory as any other.
var Elements = Bound{"the number of elements", "2097152", 2097152}

// Buckets bounds the buckets of a histogram. Every window of every branch holds them.
var Buckets = Bound{"the buckets of a histogram", "65536", 65536}

// Overlap bounds the ALIGNED windows that cover one row. WIDTH divided by STEP. A single row is
// emitted in so many windows.
var Overlap = Bound{"the ALIGNED windows that cover one row", "100000", 100000}

// TimeRate bounds TIME RATE. The speed of a paced clock.
var TimeRate = Bound{"TIME RATE", "1000000000000000000", 1000000000000000000}

// SampleRate bounds SAMPLE RATE. The share of batches that a subscription keeps.
var SampleRate = Bound{"SAMPLE RATE", "1", 1}

// ClientBatch bounds MAX MESSAGES. The records of a BATCH.
var ClientBatch = Bound{"MAX MESSAGES", "65536", 65536}

// GuestMemory bounds MAX MEMORY. What a WASM module can address.
var GuestMemory = Bound{"MAX MEMORY", "4GiB", 4294967296}

// SourceQuality bounds QOS of a source. MQTT sources take no exactly-once delivery.
var SourceQuality = Bound{"QOS of a source", "1", 1}

// SinkQuality bounds QOS of a sink. The highest level of MQTT.
var SinkQuality = Bound{"QOS of a sink", "2", 2}

// Places bounds the places of DECIMAL. An I64 has no more digits.
var Places = Bound{"the places of DECIMAL", "18", 18}

// statementWrittenMode visits the numbers in field order; their paths begin with path.
func statementWrittenMode(v statement.WrittenMode, path string, visit func(Number)) {
	switch v := v.(type) {
	case *statement.ModeBroker:
		statementModeBroker(v, path, visit)
	case *statement.ModeMQTT:
		statementModeMQTT(v, path, visit)
	case *statement.ModeJetStream:
		statementModeJetStream(v, path, visit)
	case *statement.ModeSQS:
		statementModeSQS(v, path, visit)
	case *statement.ModeRequest:
		statementModeRequest(v, path, visit)
	}
}

// statementOperation visits the numbers in field order; their paths begin with path.
func statementOperation(v statement.Operation, path string, visit func(Number)) {
	switch v := v.(type) {
	case *statement.AddField:
		statementAddField(v, path, visit)
	case *statement.SetFieldType:
		statementSetFieldType(v, path, visit)
	case *statement.SetCapacity:
		statementSetCapacity(v, path, visit)
	case *statement.SetSource:
		statementSetSource(v, path, visit)
	case *statement.SetQuiesce:
		statementSetQuiesce(v, path, visit)
	case *statement.SetGeneralError:
		statementSetGeneralError(v, path, visit)
	case *statement.AddInput:
		statementAddInput(v, path, visit)
	case *statement.SetInputWhere:
		statementSetInputWhere(v, path, visit)
	case *statement.SetCollect:
		statementSetCollect(v, path, visit)
	case *statement.SetFilter:
		statementSetFilter(v, path, visit)
	case *statement.AddState:
		statementAddState(v, path, visit)
	case *statement.SetStatePolicy:
		statementSetStatePolicy(v, path, visit)
	case *statement.AddRoute:
		statementAddRoute(v, path, visit)
	case *statement.ReplaceRoute:
		statementReplaceRoute(v, path, visit)
	case *statement.AddEntryRoute:
		statementAddEntryRoute(v, path, visit)
	case *statement.ReplaceEntryRoute:
		statementReplaceEntryRoute(v, path, visit)
	case *statement.AddSetRoute:
		statementAddSetRoute(v, path, visit)
	case *statement.ReplaceSetRoute:
		statementReplaceSetRoute(v, path, visit)
	case *statement.SetKeys:
		statementSetKeys(v, path, visit)
	case *statement.SetOrder:
		statementSetOrder(v, path, visit)
	case *statement.SetMaxTime:
		statementSetMaxTime(v, path, visit)
	case *statement.SetInterval:
		statementSetInterval(v, path, visit)
	case *statement.SetSink:
		statementSetSink(v, path, visit)
	case *statement.SetSinkMode:
		statementSetSinkMode(v, path, visit)
	case *statement.SetFlush:
		statementSetFlush(v, path, visit)
	case *statement.SetCommit:
		statementSetCommit(v, path, visit)
	case *statement.SetPartitions:
		statementSetPartitions(v, path, visit)
	}
}

// statementResetScope visits the numbers in field order; their paths begin with path.
func statementResetScope(v statement.ResetScope, path string, visit func(Number)) {
	switch v := v.(type) {
	case *statement.ResetBranch:
		statementResetBranch(v, path, visit)
	}
}

// VisitStatement visits the numbers in field order; their paths begin with path.
func VisitStatement(v statement.Statement, path string, visit func(Number)) {
	switch v := v.(type) {
	case *statement.CreateModel:
		statementCreateModel(v, path, visit)
	case *statement.AlterModel:
		statementAlterModel(v, path, visit)
	case *statement.CreateDomain:
		statementCreateDomain(v, path, visit)
	case *statement.StartDomain:
		statementStartDomain(v, path, visit)
	case *statement.ResetState:
		statementResetState(v, path, visit)
	case *statement.DescribeModel:
		statementDescribeModel(v, path, visit)
	case *statement.Lookup:
		statementLookup(v, path, visit)
	case *statement.CreateSubscription:
		statementCreateSubscription(v, path, visit)
	case *statement.Backup:
		statementBackup(v, path, visit)
	case *statement.CreateToken:
		statementCreateToken(v, path, visit)
	}
}

// statementAddField visits the numbers in field order; their paths begin with path.
func statementAddField(v *statement.AddField, path string, visit func(Number)) {
	modelSchemaField(&v.Field, path+"field.", visit)
}

// statementSetFieldType visits the numbers in field order; their paths begin with path.
func statementSetFieldType(v *statement.SetFieldType, path string, visit func(Number)) {
	datatypeType(&v.Type, path+"type.", visit)
}

// statementSetPartitions visits the numbers in field order; their paths begin with path.
func statementSetPartitions(v *statement.SetPartitions, path string, visit func(Number)) {
	visit(number(Partitions, path+"partitions", v, &v.Partitions))
}

// statementSetCapacity visits the numbers in field order; their paths begin with path.
func statementSetCapacity(v *statement.SetCapacity, path string, visit func(Number)) {
	visit(number(Count, path+"capacity", v, &v.Capacity))
}

// statementSetSource visits the numbers in field order; their paths begin with path.
func statementSetSource(v *statement.SetSource, path string, visit func(Number)) {
	modelSource(v.Source, path+"source.", visit)
}

// statementSetQuiesce visits the numbers in field order; their paths begin with path.
func statementSetQuiesce(v *statement.SetQuiesce, path string, visit func(Number)) {
	modelQuiesce(v.Quiesce, path+"quiesce.", visit)
}

// statementSetGeneralError visits the numbers in field order; their paths begin with path.
func statementSetGeneralError(v *statement.SetGeneralError, path string, visit func(Number)) {
	if v.Route != nil {
		modelGeneralRoute(v.Route, path+"route.", visit)
	}
}

// statementAddInput visits the numbers in field order; their paths begin with path.
func statementAddInput(v *statement.AddInput, path string, visit func(Number)) {
	modelInput(&v.Input, path+"input.", visit)
}

// statementSetInputWhere visits the numbers in field order; their paths begin with path.
func statementSetInputWhere(v *statement.SetInputWhere, path string, visit func(Number)) {
	if v.Where != nil {
		modelExpression(v.Where, path+"where.", visit)
	}
}

// statementSetCollect visits the numbers in field order; their paths begin with path.
func statementSetCollect(v *statement.SetCollect, path string, visit func(Number)) {
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
}

// statementSetFilter visits the numbers in field order; their paths begin with path.
func statementSetFilter(v *statement.SetFilter, path string, visit func(Number)) {
	if v.Filter != nil {
		modelExpression(v.Filter, path+"filter.", visit)
	}
}

// statementAddState visits the numbers in field order; their paths begin with path.
func statementAddState(v *statement.AddState, path string, visit func(Number)) {
	modelStateDependency(&v.State, path+"state.", visit)
}

// statementSetStatePolicy visits the numbers in field order; their paths begin with path.
func statementSetStatePolicy(v *statement.SetStatePolicy, path string, visit func(Number)) {
	modelStatePolicy(v.Policy, path+"policy.", visit)
}

// statementAddRoute visits the numbers in field order; their paths begin with path.
func statementAddRoute(v *statement.AddRoute, path string, visit func(Number)) {
	modelRoute(&v.Route, path+"route.", visit)
}

// statementReplaceRoute visits the numbers in field order; their paths begin with path.
func statementReplaceRoute(v *statement.ReplaceRoute, path string, visit func(Number)) {
	modelRoute(&v.Route, path+"route.", visit)
}

// statementAddEntryRoute visits the numbers in field order; their paths begin with path.
func statementAddEntryRoute(v *statement.AddEntryRoute, path string, visit func(Number)) {
	modelEntryRoute(&v.Route, path+"route.", visit)
}

// statementReplaceEntryRoute visits the numbers in field order; their paths begin with path.
func statementReplaceEntryRoute(v *statement.ReplaceEntryRoute, path string, visit func(Number)) {
	modelEntryRoute(&v.Route, path+"route.", visit)
}

// statementAddSetRoute visits the numbers in field order; their paths begin with path.
func statementAddSetRoute(v *statement.AddSetRoute, path string, visit func(Number)) {
	modelSetRoute(&v.Route, path+"route.", visit)
}

// statementReplaceSetRoute visits the numbers in field order; their paths begin with path.
func statementReplaceSetRoute(v *statement.ReplaceSetRoute, path string, visit func(Number)) {
	modelSetRoute(&v.Route, path+"route.", visit)
}

// statementSetKeys visits the numbers in field order; their paths begin with path.
func statementSetKeys(v *statement.SetKeys, path string, visit func(Number)) {
	for i := range v.Keys {
		modelExpression(v.Keys[i], path+"keys["+strconv.Itoa(i)+"].", visit)
	}
}

// statementSetOrder visits the numbers in field order; their paths begin with path.
func statementSetOrder(v *statement.SetOrder, path string, visit func(Number)) {
	for i := range v.By {
		modelExpression(v.By[i], path+"by["+strconv.Itoa(i)+"].", visit)
	}
}

// statementSetMaxTime visits the numbers in field order; their paths begin with path.
func statementSetMaxTime(v *statement.SetMaxTime, path string, visit func(Number)) {
	modelDuration(&v.MaxTime, path+"max_time.", visit)
}

// statementSetInterval visits the numbers in field order; their paths begin with path.
func statementSetInterval(v *statement.SetInterval, path string, visit func(Number)) {
	modelDuration(&v.Interval, path+"interval.", visit)
}

// statementSetSink visits the numbers in field order; their paths begin with path.
func statementSetSink(v *statement.SetSink, path string, visit func(Number)) {
	modelSink(v.Sink, path+"sink.", visit)
}

// statementModeBroker visits the numbers in field order; their paths begin with path.
func statementModeBroker(v *statement.ModeBroker, path string, visit func(Number)) {
	modelSinkMode(v.Mode, path+"mode.", visit)
}

// statementModeMQTT visits the numbers in field order; their paths begin with path.
func statementModeMQTT(v *statement.ModeMQTT, path string, visit func(Number)) {
	visit(number(SinkQuality, path+"qo_s", v, &v.QoS))
	modelSinkMode(v.Mode, path+"mode.", visit)
}

// statementModeJetStream visits the numbers in field order; their paths begin with path.
func statementModeJetStream(v *statement.ModeJetStream, path string, visit func(Number)) {
	modelSinkMode(v.Mode, path+"mode.", visit)
}

// statementModeSQS visits the numbers in field order; their paths begin with path.
func statementModeSQS(v *statement.ModeSQS, path string, visit func(Number)) {
	modelRetry(&v.Retry, path+"retry.", visit)
}

// statementModeRequest visits the numbers in field order; their paths begin with path.
func statementModeRequest(v *statement.ModeRequest, path string, visit func(Number)) {
	modelRetry(&v.Retry, path+"retry.", visit)
}

// statementSetSinkMode visits the numbers in field order; their paths begin with path.
func statementSetSinkMode(v *statement.SetSinkMode, path string, visit func(Number)) {
	statementWrittenMode(v.Mode, path+"mode.", visit)
}

// statementSetFlush visits the numbers in field order; their paths begin with path.
func statementSetFlush(v *statement.SetFlush, path string, visit func(Number)) {
	modelFlush(v.Flush, path+"flush.", visit)
}

// statementSetCommit visits the numbers in field order; their paths begin with path.
func statementSetCommit(v *statement.SetCommit, path string, visit func(Number)) {
	modelCommitPolicy(&v.Commit, path+"commit.", visit)
}

// statementCreateModel visits the numbers in field order; their paths begin with path.
func statementCreateModel(v *statement.CreateModel, path string, visit func(Number)) {
	VisitModel(v.Model, path+"model.", visit)
	if v.Short != nil {
		statementAbbreviation(v.Short, path+"short.", visit)
	}
}

// statementAbbreviation visits the numbers in field order; their paths begin with path.
func statementAbbreviation(v *statement.Abbreviation, path string, visit func(Number)) {
	for i := range v.Implied {
		VisitModel(v.Implied[i], path+"implied["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Routes {
		statementOpenRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
}

// statementOpenRoute visits the numbers in field order; their paths begin with path.
func statementOpenRoute(v *statement.OpenRoute, path string, visit func(Number)) {
	for i := range v.Fields {
		modelSchemaField(&v.Fields[i], path+"fields["+strconv.Itoa(i)+"].", visit)
	}
}

// statementAlterModel visits the numbers in field order; their paths begin with path.
func statementAlterModel(v *statement.AlterModel, path string, visit func(Number)) {
	for i := range v.Operations {
		statementOperation(v.Operations[i], path+"operations["+strconv.Itoa(i)+"].", visit)
	}
}

// statementPace visits the numbers in field order; their paths begin with path.
func statementPace(v *statement.Pace, path string, visit func(Number)) {
	modelDuration(&v.Period, path+"period.", visit)
	modelDuration(&v.Skew, path+"skew.", visit)
}

// statementCreateDomain visits the numbers in field order; their paths begin with path.
func statementCreateDomain(v *statement.CreateDomain, path string, visit func(Number)) {
	if v.Pace != nil {
		statementPace(v.Pace, path+"pace.", visit)
	}
}

// statementStartPoint visits the numbers in field order; their paths begin with path.
func statementStartPoint(v *statement.StartPoint, path string, visit func(Number)) {
	visit(number(TimeRate, path+"rate", v, &v.Rate))
}

// statementStartDomain visits the numbers in field order; their paths begin with path.
func statementStartDomain(v *statement.StartDomain, path string, visit func(Number)) {
	if v.At != nil {
		statementStartPoint(v.At, path+"at.", visit)
	}
}

// statementResetBranch visits the numbers in field order; their paths begin with path.
func statementResetBranch(v *statement.ResetBranch, path string, visit func(Number)) {
	for i := range v.Values {
		statementBranchBinding(&v.Values[i], path+"values["+strconv.Itoa(i)+"].", visit)
	}
}

// statementResetState visits the numbers in field order; their paths begin with path.
func statementResetState(v *statement.ResetState, path string, visit func(Number)) {
	statementResetScope(v.Scope, path+"scope.", visit)
}

// statementDescribeModel visits the numbers in field order; their paths begin with path.
func statementDescribeModel(v *statement.DescribeModel, path string, visit func(Number)) {
	for i := range v.Bindings {
		statementBranchBinding(&v.Bindings[i], path+"bindings["+strconv.Itoa(i)+"].", visit)
	}
}

// statementLookup visits the numbers in field order; their paths begin with path.
func statementLookup(v *statement.Lookup, path string, visit func(Number)) {
	modelExpression(v.Key, path+"key.", visit)
}

// statementBranchBinding visits the numbers in field order; their paths begin with path.
func statementBranchBinding(v *statement.BranchBinding, path string, visit func(Number)) {
	modelExpression(v.Value, path+"value.", visit)
}

// statementCreateSubscription visits the numbers in field order; their paths begin with path.
func statementCreateSubscription(v *statement.CreateSubscription, path string, visit func(Number)) {
	if v.SampleRate != nil {
		visit(number(SampleRate, path+"sample_rate", v, v.SampleRate))
	}
	if v.Where != nil {
		modelExpression(v.Where, path+"where.", visit)
	}
}

// statementBackup visits the numbers in field order; their paths begin with path.
func statementBackup(v *statement.Backup, path string, visit func(Number)) {
	if v.Timeout != nil {
		modelDuration(v.Timeout, path+"timeout.", visit)
	}
}

// statementCreateToken visits the numbers in field order; their paths begin with path.
func statementCreateToken(v *statement.CreateToken, path string, visit func(Number)) {
	modelDuration(&v.Lifetime, path+"lifetime.", visit)
}

// modelSchemaField visits the numbers in field order; their paths begin with path.
func modelSchemaField(v *model.SchemaField, path string, visit func(Number)) {
	datatypeType(&v.Type, path+"type.", visit)
}

// datatypeType visits the numbers in field order; their paths begin with path.
func datatypeType(v *datatype.Type, path string, visit func(Number)) {
	if v.Element != nil {
		datatypeType(v.Element, path+"element.", visit)
	}
	visit(number(Elements, path+"length", v, &v.Length))
}

// modelSource visits the numbers in field order; their paths begin with path.
func modelSource(v model.Source, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.EndpointSource:
		modelEndpointSource(v, path, visit)
	case *model.NatsSource:
		modelNatsSource(v, path, visit)
	case *model.KafkaSource:
		modelKafkaSource(v, path, visit)
	case *model.HTTPSource:
		modelHTTPSource(v, path, visit)
	case *model.PrometheusSource:
		modelPrometheusSource(v, path, visit)
	case *model.PulsarSource:
		modelPulsarSource(v, path, visit)
	case *model.RabbitMQSource:
		modelRabbitMQSource(v, path, visit)
	case *model.SQSSource:
		modelSQSSource(v, path, visit)
	case *model.MQTTSource:
		modelMQTTSource(v, path, visit)
	case *model.ClientSource:
		modelClientSource(v, path, visit)
	case *model.JetStreamSource:
		modelJetStreamSource(v, path, visit)
	case *model.RedisStreamSource:
		modelRedisStreamSource(v, path, visit)
	case *model.PostgresSource:
		modelPostgresSource(v, path, visit)
	case *model.FileSource:
		modelFileSource(v, path, visit)
	}
}

// modelQuiesce visits the numbers in field order; their paths begin with path.
func modelQuiesce(v model.Quiesce, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.QuiesceBuffer:
		modelQuiesceBuffer(v, path, visit)
	case *model.QuiesceReject:
		modelQuiesceReject(v, path, visit)
	}
}

// modelGeneralRoute visits the numbers in field order; their paths begin with path.
func modelGeneralRoute(v *model.GeneralRoute, path string, visit func(Number)) {
	for i := range v.Set {
		modelAssignment(&v.Set[i], path+"set["+strconv.Itoa(i)+"].", visit)
	}
}

// modelInput visits the numbers in field order; their paths begin with path.
func modelInput(v *model.Input, path string, visit func(Number)) {
	if v.Where != nil {
		modelExpression(v.Where, path+"where.", visit)
	}
}

// modelExpression visits the numbers in field order; their paths begin with path.
func modelExpression(v model.Expression, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.Unary:
		modelUnary(v, path, visit)
	case *model.Binary:
		modelBinary(v, path, visit)
	case *model.Cast:
		modelCast(v, path, visit)
	case *model.Call:
		modelCall(v, path, visit)
	case *model.UDFCall:
		modelUDFCall(v, path, visit)
	case *model.ArrayLiteral:
		modelArrayLiteral(v, path, visit)
	case *model.If:
		modelIf(v, path, visit)
	case *model.Case:
		modelCase(v, path, visit)
	case *model.TryCast:
		modelTryCast(v, path, visit)
	case *model.In:
		modelIn(v, path, visit)
	case *model.Between:
		modelBetween(v, path, visit)
	case *model.JSONValue:
		modelJSONValue(v, path, visit)
	}
}

// modelCollect visits the numbers in field order; their paths begin with path.
func modelCollect(v *model.Collect, path string, visit func(Number)) {
	modelDuration(&v.For, path+"for.", visit)
	if v.MaxBatchSize != nil {
		modelByteSize(v.MaxBatchSize, path+"max_batch_size.", visit)
	}
}

// modelStateDependency visits the numbers in field order; their paths begin with path.
func modelStateDependency(v *model.StateDependency, path string, visit func(Number)) {
	modelStatePolicy(v.Policy, path+"policy.", visit)
}

// modelStatePolicy visits the numbers in field order; their paths begin with path.
func modelStatePolicy(v model.StatePolicy, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.DefaultState:
		modelDefaultState(v, path, visit)
	}
}

// modelRoute visits the numbers in field order; their paths begin with path.
func modelRoute(v *model.Route, path string, visit func(Number)) {
	modelConstruction(&v.Construction, path+"construction.", visit)
	modelFlush(v.Flush, path+"flush.", visit)
	modelMessageError(v.MessageError, path+"message_error.", visit)
}

// modelEntryRoute visits the numbers in field order; their paths begin with path.
func modelEntryRoute(v *model.EntryRoute, path string, visit func(Number)) {
	modelConstruction(&v.Construction, path+"construction.", visit)
	for i := range v.Keys {
		modelBranchAssignment(&v.Keys[i], path+"keys["+strconv.Itoa(i)+"].", visit)
	}
	modelFlush(v.Flush, path+"flush.", visit)
	modelMessageError(v.MessageError, path+"message_error.", visit)
}

// modelSetRoute visits the numbers in field order; their paths begin with path.
func modelSetRoute(v *model.SetRoute, path string, visit func(Number)) {
	for i := range v.Set {
		modelAssignment(&v.Set[i], path+"set["+strconv.Itoa(i)+"].", visit)
	}
	if v.Where != nil {
		modelExpression(v.Where, path+"where.", visit)
	}
	modelFlush(v.Flush, path+"flush.", visit)
	modelMessageError(v.MessageError, path+"message_error.", visit)
}

// modelDuration visits the numbers in field order; their paths begin with path.
func modelDuration(v *model.Duration, path string, visit func(Number)) {
	visit(number(Span, path+"nanoseconds", v, &v.Nanoseconds))
}

// modelSink visits the numbers in field order; their paths begin with path.
func modelSink(v model.Sink, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.KafkaSink:
		modelKafkaSink(v, path, visit)
	case *model.NatsSink:
		modelNatsSink(v, path, visit)
	case *model.PulsarSink:
		modelPulsarSink(v, path, visit)
	case *model.RabbitMQSink:
		modelRabbitMQSink(v, path, visit)
	case *model.RedisSink:
		modelRedisSink(v, path, visit)
	case *model.MQTTSink:
		modelMQTTSink(v, path, visit)
	case *model.ZeroMQSink:
		modelZeroMQSink(v, path, visit)
	case *model.SQSSink:
		modelSQSSink(v, path, visit)
	case *model.SentrySink:
		modelSentrySink(v, path, visit)
	case *model.SyslogSink:
		modelSyslogSink(v, path, visit)
	case *model.ClickhouseSink:
		modelClickhouseSink(v, path, visit)
	case *model.PostgresSink:
		modelPostgresSink(v, path, visit)
	case *model.MySQLSink:
		modelMySQLSink(v, path, visit)
	case *model.MongoDBSink:
		modelMongoDBSink(v, path, visit)
	case *model.IcebergSink:
		modelIcebergSink(v, path, visit)
	case *model.HTTPSink:
		modelHTTPSink(v, path, visit)
	case *model.ClientSink:
		modelClientSink(v, path, visit)
	case *model.ParquetSink:
		modelParquetSink(v, path, visit)
	case *model.LinesSink:
		modelLinesSink(v, path, visit)
	case *model.RedisStreamSink:
		modelRedisStreamSink(v, path, visit)
	}
}

// modelSinkMode visits the numbers in field order; their paths begin with path.
func modelSinkMode(v model.SinkMode, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.SinkNoAck:
		modelSinkNoAck(v, path, visit)
	case *model.SinkAckSequential:
		modelSinkAckSequential(v, path, visit)
	case *model.SinkAckParallel:
		modelSinkAckParallel(v, path, visit)
	}
}

// modelRetry visits the numbers in field order; their paths begin with path.
func modelRetry(v *model.Retry, path string, visit func(Number)) {
	modelDuration(&v.Backoff, path+"backoff.", visit)
	modelDuration(&v.Max, path+"max.", visit)
}

// modelFlush visits the numbers in field order; their paths begin with path.
func modelFlush(v model.Flush, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.FlushEach:
		modelFlushEach(v, path, visit)
	}
}

// modelCommitPolicy visits the numbers in field order; their paths begin with path.
func modelCommitPolicy(v *model.CommitPolicy, path string, visit func(Number)) {
	modelDuration(&v.Interval, path+"interval.", visit)
	modelByteSize(&v.MaxSize, path+"max_size.", visit)
}

// VisitModel visits the numbers in field order; their paths begin with path.
func VisitModel(v model.Model, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.Schema:
		modelSchema(v, path, visit)
	case *model.Codec:
		modelCodec(v, path, visit)
	case *model.SignalingProtocol:
		modelSignalingProtocol(v, path, visit)
	case *model.Branch:
		modelBranch(v, path, visit)
	case *model.Relay:
		modelRelay(v, path, visit)
	case *model.UDF:
		modelUDF(v, path, visit)
	case *model.Ingestor:
		modelIngestor(v, path, visit)
	case *model.Reingestor:
		modelReingestor(v, path, visit)
	case *model.Generator:
		modelGenerator(v, path, visit)
	case *model.Junction:
		modelJunction(v, path, visit)
	case *model.Deduplicator:
		modelDeduplicator(v, path, visit)
	case *model.Reorderer:
		modelReorderer(v, path, visit)
	case *model.WindowProcessor:
		modelWindowProcessor(v, path, visit)
	case *model.Correlator:
		modelCorrelator(v, path, visit)
	case *model.Inferencer:
		modelInferencer(v, path, visit)
	case *model.WASMProcessor:
		modelWASMProcessor(v, path, visit)
	case *model.Emitter:
		modelEmitter(v, path, visit)
	case *model.Join:
		modelJoin(v, path, visit)
	case *model.LookupJoin:
		modelLookupJoin(v, path, visit)
	}
}

// modelEndpointSource visits the numbers in field order; their paths begin with path.
func modelEndpointSource(v *model.EndpointSource, path string, visit func(Number)) {
	if v.Ack != nil {
		modelEndpointAck(v.Ack, path+"ack.", visit)
	}
}

// modelNatsSource visits the numbers in field order; their paths begin with path.
func modelNatsSource(v *model.NatsSource, path string, visit func(Number)) {
	visit(number(Instances, path+"instances", v, &v.Instances))
}

// modelKafkaSource visits the numbers in field order; their paths begin with path.
func modelKafkaSource(v *model.KafkaSource, path string, visit func(Number)) {
	visit(number(Instances, path+"instances", v, &v.Instances))
	modelSourceMode(v.Mode, path+"mode.", visit)
}

// modelHTTPSource visits the numbers in field order; their paths begin with path.
func modelHTTPSource(v *model.HTTPSource, path string, visit func(Number)) {
	modelDuration(&v.Every, path+"every.", visit)
}

// modelPrometheusSource visits the numbers in field order; their paths begin with path.
func modelPrometheusSource(v *model.PrometheusSource, path string, visit func(Number)) {
	modelDuration(&v.Every, path+"every.", visit)
}

// modelPulsarSource visits the numbers in field order; their paths begin with path.
func modelPulsarSource(v *model.PulsarSource, path string, visit func(Number)) {
	visit(number(Instances, path+"instances", v, &v.Instances))
	modelSourceMode(v.Mode, path+"mode.", visit)
}

// modelRabbitMQSource visits the numbers in field order; their paths begin with path.
func modelRabbitMQSource(v *model.RabbitMQSource, path string, visit func(Number)) {
	visit(number(Instances, path+"instances", v, &v.Instances))
	modelAckSequential(&v.Mode, path+"mode.", visit)
	if v.Parallel != nil {
		modelQueueParallel(v.Parallel, path+"parallel.", visit)
	}
}

// modelSQSSource visits the numbers in field order; their paths begin with path.
func modelSQSSource(v *model.SQSSource, path string, visit func(Number)) {
	visit(number(Instances, path+"instances", v, &v.Instances))
	modelAckSequential(&v.Mode, path+"mode.", visit)
	if v.Parallel != nil {
		modelQueueParallel(v.Parallel, path+"parallel.", visit)
	}
}

// modelMQTTSource visits the numbers in field order; their paths begin with path.
func modelMQTTSource(v *model.MQTTSource, path string, visit func(Number)) {
	visit(number(Instances, path+"instances", v, &v.Instances))
	visit(number(SourceQuality, path+"qo_s", v, &v.QoS))
	modelSourceMode(v.Mode, path+"mode.", visit)
}

// modelClientSource visits the numbers in field order; their paths begin with path.
func modelClientSource(v *model.ClientSource, path string, visit func(Number)) {
	modelSourceMode(v.Mode, path+"mode.", visit)
}

// modelJetStreamSource visits the numbers in field order; their paths begin with path.
func modelJetStreamSource(v *model.JetStreamSource, path string, visit func(Number)) {
	visit(number(Instances, path+"instances", v, &v.Instances))
	modelSourceMode(v.Mode, path+"mode.", visit)
}

// modelRedisStreamSource visits the numbers in field order; their paths begin with path.
func modelRedisStreamSource(v *model.RedisStreamSource, path string, visit func(Number)) {
	visit(number(Instances, path+"instances", v, &v.Instances))
	modelSourceMode(v.Mode, path+"mode.", visit)
}

// modelPostgresSource visits the numbers in field order; their paths begin with path.
func modelPostgresSource(v *model.PostgresSource, path string, visit func(Number)) {
	modelSourceMode(v.Mode, path+"mode.", visit)
}

// modelFileSource visits the numbers in field order; their paths begin with path.
func modelFileSource(v *model.FileSource, path string, visit func(Number)) {
	if v.Every != nil {
		modelDuration(v.Every, path+"every.", visit)
	}
	modelSourceMode(v.Mode, path+"mode.", visit)
}

// modelQuiesceBuffer visits the numbers in field order; their paths begin with path.
func modelQuiesceBuffer(v *model.QuiesceBuffer, path string, visit func(Number)) {
	modelByteSize(&v.MaxSize, path+"max_size.", visit)
}

// modelQuiesceReject visits the numbers in field order; their paths begin with path.
func modelQuiesceReject(v *model.QuiesceReject, path string, visit func(Number)) {
	modelDuration(&v.RetryAfter, path+"retry_after.", visit)
}

// modelAssignment visits the numbers in field order; their paths begin with path.
func modelAssignment(v *model.Assignment, path string, visit func(Number)) {
	modelExpression(v.Value, path+"value.", visit)
}

// modelUnary visits the numbers in field order; their paths begin with path.
func modelUnary(v *model.Unary, path string, visit func(Number)) {
	modelExpression(v.Operand, path+"operand.", visit)
}

// modelBinary visits the numbers in field order; their paths begin with path.
func modelBinary(v *model.Binary, path string, visit func(Number)) {
	modelExpression(v.Left, path+"left.", visit)
	modelExpression(v.Right, path+"right.", visit)
}

// modelCast visits the numbers in field order; their paths begin with path.
func modelCast(v *model.Cast, path string, visit func(Number)) {
	modelExpression(v.Operand, path+"operand.", visit)
}

// modelCall visits the numbers in field order; their paths begin with path.
func modelCall(v *model.Call, path string, visit func(Number)) {
	for i := range v.Arguments {
		modelExpression(v.Arguments[i], path+"arguments["+strconv.Itoa(i)+"].", visit)
	}
}

// modelUDFCall visits the numbers in field order; their paths begin with path.
func modelUDFCall(v *model.UDFCall, path string, visit func(Number)) {
	for i := range v.Arguments {
		modelExpression(v.Arguments[i], path+"arguments["+strconv.Itoa(i)+"].", visit)
	}
}

// modelArrayLiteral visits the numbers in field order; their paths begin with path.
func modelArrayLiteral(v *model.ArrayLiteral, path string, visit func(Number)) {
	for i := range v.Items {
		modelExpression(v.Items[i], path+"items["+strconv.Itoa(i)+"].", visit)
	}
}

// modelIf visits the numbers in field order; their paths begin with path.
func modelIf(v *model.If, path string, visit func(Number)) {
	modelExpression(v.Condition, path+"condition.", visit)
	modelExpression(v.Then, path+"then.", visit)
	modelExpression(v.Else, path+"else.", visit)
}

// modelCase visits the numbers in field order; their paths begin with path.
func modelCase(v *model.Case, path string, visit func(Number)) {
	if v.Operand != nil {
		modelExpression(v.Operand, path+"operand.", visit)
	}
	for i := range v.Arms {
		modelCaseArm(&v.Arms[i], path+"arms["+strconv.Itoa(i)+"].", visit)
	}
	if v.Else != nil {
		modelExpression(v.Else, path+"else.", visit)
	}
}

// modelTryCast visits the numbers in field order; their paths begin with path.
func modelTryCast(v *model.TryCast, path string, visit func(Number)) {
	modelExpression(v.Operand, path+"operand.", visit)
}

// modelIn visits the numbers in field order; their paths begin with path.
func modelIn(v *model.In, path string, visit func(Number)) {
	modelExpression(v.Operand, path+"operand.", visit)
	for i := range v.Items {
		modelExpression(v.Items[i], path+"items["+strconv.Itoa(i)+"].", visit)
	}
}

// modelBetween visits the numbers in field order; their paths begin with path.
func modelBetween(v *model.Between, path string, visit func(Number)) {
	modelExpression(v.Operand, path+"operand.", visit)
	modelExpression(v.Low, path+"low.", visit)
	modelExpression(v.High, path+"high.", visit)
}

// modelJSONValue visits the numbers in field order; their paths begin with path.
func modelJSONValue(v *model.JSONValue, path string, visit func(Number)) {
	modelExpression(v.Document, path+"document.", visit)
	datatypeType(&v.Type, path+"type.", visit)
}

// modelByteSize visits the numbers in field order; their paths begin with path.
func modelByteSize(v *model.ByteSize, path string, visit func(Number)) {
	visit(number(Size, path+"bytes", v, &v.Bytes))
}

// modelDefaultState visits the numbers in field order; their paths begin with path.
func modelDefaultState(v *model.DefaultState, path string, visit func(Number)) {
	for i := range v.Set {
		modelDefaultAssignment(&v.Set[i], path+"set["+strconv.Itoa(i)+"].", visit)
	}
}

// modelConstruction visits the numbers in field order; their paths begin with path.
func modelConstruction(v *model.Construction, path string, visit func(Number)) {
	for i := range v.Set {
		modelAssignment(&v.Set[i], path+"set["+strconv.Itoa(i)+"].", visit)
	}
	if v.Where != nil {
		modelExpression(v.Where, path+"where.", visit)
	}
	for i := range v.Invoke {
		modelInvocation(&v.Invoke[i], path+"invoke["+strconv.Itoa(i)+"].", visit)
	}
}

// modelMessageError visits the numbers in field order; their paths begin with path.
func modelMessageError(v model.MessageError, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.SendError:
		modelSendError(v, path, visit)
	}
}

// modelBranchAssignment visits the numbers in field order; their paths begin with path.
func modelBranchAssignment(v *model.BranchAssignment, path string, visit func(Number)) {
	modelExpression(v.Value, path+"value.", visit)
}

// modelKafkaSink visits the numbers in field order; their paths begin with path.
func modelKafkaSink(v *model.KafkaSink, path string, visit func(Number)) {
	modelSinkMode(v.Mode, path+"mode.", visit)
}

// modelNatsSink visits the numbers in field order; their paths begin with path.
func modelNatsSink(v *model.NatsSink, path string, visit func(Number)) {
	modelSinkMode(v.Mode, path+"mode.", visit)
}

// modelPulsarSink visits the numbers in field order; their paths begin with path.
func modelPulsarSink(v *model.PulsarSink, path string, visit func(Number)) {
	modelSinkMode(v.Mode, path+"mode.", visit)
}

// modelRabbitMQSink visits the numbers in field order; their paths begin with path.
func modelRabbitMQSink(v *model.RabbitMQSink, path string, visit func(Number)) {
	modelSinkMode(v.Mode, path+"mode.", visit)
}

// modelRedisSink visits the numbers in field order; their paths begin with path.
func modelRedisSink(v *model.RedisSink, path string, visit func(Number)) {
	modelSinkNoAck(&v.Mode, path+"mode.", visit)
}

// modelMQTTSink visits the numbers in field order; their paths begin with path.
func modelMQTTSink(v *model.MQTTSink, path string, visit func(Number)) {
	visit(number(SinkQuality, path+"qo_s", v, &v.QoS))
	modelSinkMode(v.Mode, path+"mode.", visit)
}

// modelZeroMQSink visits the numbers in field order; their paths begin with path.
func modelZeroMQSink(v *model.ZeroMQSink, path string, visit func(Number)) {
	modelSinkNoAck(&v.Mode, path+"mode.", visit)
}

// modelSQSSink visits the numbers in field order; their paths begin with path.
func modelSQSSink(v *model.SQSSink, path string, visit func(Number)) {
	if v.Group != nil {
		modelFIFOGroup(v.Group, path+"group.", visit)
	}
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelSentrySink visits the numbers in field order; their paths begin with path.
func modelSentrySink(v *model.SentrySink, path string, visit func(Number)) {
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelSyslogSink visits the numbers in field order; their paths begin with path.
func modelSyslogSink(v *model.SyslogSink, path string, visit func(Number)) {
	modelSinkNoAck(&v.Mode, path+"mode.", visit)
}

// modelClickhouseSink visits the numbers in field order; their paths begin with path.
func modelClickhouseSink(v *model.ClickhouseSink, path string, visit func(Number)) {
	for i := range v.Values {
		modelColumnValue(&v.Values[i], path+"values["+strconv.Itoa(i)+"].", visit)
	}
	visit(number(Count, path+"max_batch", v, &v.MaxBatch))
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelPostgresSink visits the numbers in field order; their paths begin with path.
func modelPostgresSink(v *model.PostgresSink, path string, visit func(Number)) {
	for i := range v.Values {
		modelColumnValue(&v.Values[i], path+"values["+strconv.Itoa(i)+"].", visit)
	}
	if v.Conflict != nil {
		modelConflict(v.Conflict, path+"conflict.", visit)
	}
	visit(number(Count, path+"max_batch", v, &v.MaxBatch))
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelMySQLSink visits the numbers in field order; their paths begin with path.
func modelMySQLSink(v *model.MySQLSink, path string, visit func(Number)) {
	for i := range v.Values {
		modelColumnValue(&v.Values[i], path+"values["+strconv.Itoa(i)+"].", visit)
	}
	if v.Conflict != nil {
		modelConflict(v.Conflict, path+"conflict.", visit)
	}
	visit(number(Count, path+"max_batch", v, &v.MaxBatch))
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelMongoDBSink visits the numbers in field order; their paths begin with path.
func modelMongoDBSink(v *model.MongoDBSink, path string, visit func(Number)) {
	for i := range v.Values {
		modelColumnValue(&v.Values[i], path+"values["+strconv.Itoa(i)+"].", visit)
	}
	if v.Conflict != nil {
		modelConflict(v.Conflict, path+"conflict.", visit)
	}
	visit(number(Count, path+"max_batch", v, &v.MaxBatch))
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelIcebergSink visits the numbers in field order; their paths begin with path.
func modelIcebergSink(v *model.IcebergSink, path string, visit func(Number)) {
	for i := range v.Values {
		modelColumnValue(&v.Values[i], path+"values["+strconv.Itoa(i)+"].", visit)
	}
	modelCommitPolicy(&v.Commit, path+"commit.", visit)
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelHTTPSink visits the numbers in field order; their paths begin with path.
func modelHTTPSink(v *model.HTTPSink, path string, visit func(Number)) {
	modelExpression(v.Method, path+"method.", visit)
	modelExpression(v.Path, path+"path.", visit)
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelClientSink visits the numbers in field order; their paths begin with path.
func modelClientSink(v *model.ClientSink, path string, visit func(Number)) {
	modelSinkMode(v.Mode, path+"mode.", visit)
}

// modelParquetSink visits the numbers in field order; their paths begin with path.
func modelParquetSink(v *model.ParquetSink, path string, visit func(Number)) {
	for i := range v.Values {
		modelColumnValue(&v.Values[i], path+"values["+strconv.Itoa(i)+"].", visit)
	}
	modelObjects(&v.Objects, path+"objects.", visit)
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelLinesSink visits the numbers in field order; their paths begin with path.
func modelLinesSink(v *model.LinesSink, path string, visit func(Number)) {
	modelObjects(&v.Objects, path+"objects.", visit)
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelRedisStreamSink visits the numbers in field order; their paths begin with path.
func modelRedisStreamSink(v *model.RedisStreamSink, path string, visit func(Number)) {
	if v.Keep != nil {
		visit(number(Count, path+"keep", v, v.Keep))
	}
	modelSinkMode(v.Mode, path+"mode.", visit)
}

// modelSinkNoAck visits the numbers in field order; their paths begin with path.
func modelSinkNoAck(v *model.SinkNoAck, path string, visit func(Number)) {
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelSinkAckSequential visits the numbers in field order; their paths begin with path.
func modelSinkAckSequential(v *model.SinkAckSequential, path string, visit func(Number)) {
	modelDuration(&v.Timeout, path+"timeout.", visit)
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelSinkAckParallel visits the numbers in field order; their paths begin with path.
func modelSinkAckParallel(v *model.SinkAckParallel, path string, visit func(Number)) {
	visit(number(Count, path+"max", v, &v.Max))
	modelDuration(&v.Timeout, path+"timeout.", visit)
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelFlushEach visits the numbers in field order; their paths begin with path.
func modelFlushEach(v *model.FlushEach, path string, visit func(Number)) {
	modelDuration(&v.Interval, path+"interval.", visit)
	modelByteSize(&v.MaxBatchSize, path+"max_batch_size.", visit)
}

// modelSchema visits the numbers in field order; their paths begin with path.
func modelSchema(v *model.Schema, path string, visit func(Number)) {
	for i := range v.Fields {
		modelSchemaField(&v.Fields[i], path+"fields["+strconv.Itoa(i)+"].", visit)
	}
}

// modelCodec visits the numbers in field order; their paths begin with path.
func modelCodec(v *model.Codec, path string, visit func(Number)) {
	for i := range v.Decimals {
		modelDecimalEncoding(&v.Decimals[i], path+"decimals["+strconv.Itoa(i)+"].", visit)
	}
}

// modelSignalingProtocol visits the numbers in field order; their paths begin with path.
func modelSignalingProtocol(v *model.SignalingProtocol, path string, visit func(Number)) {
	modelDuration(&v.Timeout, path+"timeout.", visit)
}

// modelBranch visits the numbers in field order; their paths begin with path.
func modelBranch(v *model.Branch, path string, visit func(Number)) {
	modelDuration(&v.TTL, path+"ttl.", visit)
	if v.Partitions != nil {
		visit(number(Partitions, path+"partitions", v, v.Partitions))
	}
}

// modelRelay visits the numbers in field order; their paths begin with path.
func modelRelay(v *model.Relay, path string, visit func(Number)) {
	visit(number(Count, path+"capacity", v, &v.Capacity))
}

// modelUDF visits the numbers in field order; their paths begin with path.
func modelUDF(v *model.UDF, path string, visit func(Number)) {
	for i := range v.Arguments {
		modelUDFArgument(&v.Arguments[i], path+"arguments["+strconv.Itoa(i)+"].", visit)
	}
	datatypeType(&v.Returns, path+"returns.", visit)
	if v.Body != nil {
		modelExpression(v.Body, path+"body.", visit)
	}
}

// modelIngestor visits the numbers in field order; their paths begin with path.
func modelIngestor(v *model.Ingestor, path string, visit func(Number)) {
	modelSource(v.Source, path+"source.", visit)
	if v.Quiesce != nil {
		modelQuiesce(v.Quiesce, path+"quiesce.", visit)
	}
	if v.Filter != nil {
		modelExpression(v.Filter, path+"filter.", visit)
	}
	for i := range v.Routes {
		modelEntryRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
	if v.GeneralRoute != nil {
		modelGeneralRoute(v.GeneralRoute, path+"general_route.", visit)
	}
}

// modelReingestor visits the numbers in field order; their paths begin with path.
func modelReingestor(v *model.Reingestor, path string, visit func(Number)) {
	for i := range v.Inputs {
		modelInput(&v.Inputs[i], path+"inputs["+strconv.Itoa(i)+"].", visit)
	}
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
	if v.Filter != nil {
		modelExpression(v.Filter, path+"filter.", visit)
	}
	for i := range v.States {
		modelStateDependency(&v.States[i], path+"states["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Routes {
		modelEntryRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
}

// modelGenerator visits the numbers in field order; their paths begin with path.
func modelGenerator(v *model.Generator, path string, visit func(Number)) {
	modelDuration(&v.Interval, path+"interval.", visit)
	for i := range v.Routes {
		modelSetRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
}

// modelJunction visits the numbers in field order; their paths begin with path.
func modelJunction(v *model.Junction, path string, visit func(Number)) {
	for i := range v.Inputs {
		modelInput(&v.Inputs[i], path+"inputs["+strconv.Itoa(i)+"].", visit)
	}
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
	if v.Filter != nil {
		modelExpression(v.Filter, path+"filter.", visit)
	}
	for i := range v.States {
		modelStateDependency(&v.States[i], path+"states["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Routes {
		modelRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Order {
		modelRankingKey(&v.Order[i], path+"order["+strconv.Itoa(i)+"].", visit)
	}
	visit(number(Count, path+"limit", v, &v.Limit))
}

// modelDeduplicator visits the numbers in field order; their paths begin with path.
func modelDeduplicator(v *model.Deduplicator, path string, visit func(Number)) {
	for i := range v.Inputs {
		modelInput(&v.Inputs[i], path+"inputs["+strconv.Itoa(i)+"].", visit)
	}
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
	if v.Filter != nil {
		modelExpression(v.Filter, path+"filter.", visit)
	}
	for i := range v.Keys {
		modelExpression(v.Keys[i], path+"keys["+strconv.Itoa(i)+"].", visit)
	}
	modelDuration(&v.MaxTime, path+"max_time.", visit)
	for i := range v.States {
		modelStateDependency(&v.States[i], path+"states["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Routes {
		modelRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
}

// modelReorderer visits the numbers in field order; their paths begin with path.
func modelReorderer(v *model.Reorderer, path string, visit func(Number)) {
	for i := range v.Inputs {
		modelInput(&v.Inputs[i], path+"inputs["+strconv.Itoa(i)+"].", visit)
	}
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
	if v.Filter != nil {
		modelExpression(v.Filter, path+"filter.", visit)
	}
	for i := range v.By {
		modelExpression(v.By[i], path+"by["+strconv.Itoa(i)+"].", visit)
	}
	modelDuration(&v.MaxTime, path+"max_time.", visit)
	for i := range v.States {
		modelStateDependency(&v.States[i], path+"states["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Routes {
		modelRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
}

// modelWindowProcessor visits the numbers in field order; their paths begin with path.
func modelWindowProcessor(v *model.WindowProcessor, path string, visit func(Number)) {
	for i := range v.Inputs {
		modelInput(&v.Inputs[i], path+"inputs["+strconv.Itoa(i)+"].", visit)
	}
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
	if v.Filter != nil {
		modelExpression(v.Filter, path+"filter.", visit)
	}
	modelWindowBound(&v.Width, path+"width.", visit)
	modelWindowBound(&v.Step, path+"step.", visit)
	for i := range v.States {
		modelStateDependency(&v.States[i], path+"states["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Routes {
		modelWindowRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
	if v.Alignment != nil {
		modelWindowAlignment(v.Alignment, path+"alignment.", visit)
	}
	if v.Session != nil {
		modelWindowSession(v.Session, path+"session.", visit)
	}
	if v.Emit != nil {
		modelWindowEmit(v.Emit, path+"emit.", visit)
	}
	if v.Latest != nil {
		modelWindowLatest(v.Latest, path+"latest.", visit)
	}
}

// modelCorrelator visits the numbers in field order; their paths begin with path.
func modelCorrelator(v *model.Correlator, path string, visit func(Number)) {
	modelCorrelatorSide(&v.Left, path+"left.", visit)
	modelCorrelatorSide(&v.Right, path+"right.", visit)
	modelExpression(v.Where, path+"where.", visit)
	modelDuration(&v.MaxTime, path+"max_time.", visit)
	for i := range v.States {
		modelStateDependency(&v.States[i], path+"states["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Routes {
		modelSetRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
}

// modelInferencer visits the numbers in field order; their paths begin with path.
func modelInferencer(v *model.Inferencer, path string, visit func(Number)) {
	for i := range v.Inputs {
		modelInput(&v.Inputs[i], path+"inputs["+strconv.Itoa(i)+"].", visit)
	}
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
	if v.Filter != nil {
		modelExpression(v.Filter, path+"filter.", visit)
	}
	for i := range v.Tensors {
		modelTensorInput(&v.Tensors[i], path+"tensors["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Outputs {
		modelTensor(&v.Outputs[i], path+"outputs["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.States {
		modelStateDependency(&v.States[i], path+"states["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Routes {
		modelRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
}

// modelWASMProcessor visits the numbers in field order; their paths begin with path.
func modelWASMProcessor(v *model.WASMProcessor, path string, visit func(Number)) {
	for i := range v.Inputs {
		modelInput(&v.Inputs[i], path+"inputs["+strconv.Itoa(i)+"].", visit)
	}
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
	if v.Filter != nil {
		modelExpression(v.Filter, path+"filter.", visit)
	}
	visit(number(GuestMemory, path+"max_memory", v, &v.MaxMemory))
	for i := range v.States {
		modelStateDependency(&v.States[i], path+"states["+strconv.Itoa(i)+"].", visit)
	}
	for i := range v.Routes {
		modelGuestRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
}

// modelEmitter visits the numbers in field order; their paths begin with path.
func modelEmitter(v *model.Emitter, path string, visit func(Number)) {
	for i := range v.Inputs {
		modelEmitterInput(&v.Inputs[i], path+"inputs["+strconv.Itoa(i)+"].", visit)
	}
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
	for i := range v.States {
		modelStateDependency(&v.States[i], path+"states["+strconv.Itoa(i)+"].", visit)
	}
	modelSink(v.Sink, path+"sink.", visit)
	modelConstruction(&v.Construction, path+"construction.", visit)
	if v.Batch != nil {
		modelClientBatch(v.Batch, path+"batch.", visit)
	}
	modelFlush(v.Flush, path+"flush.", visit)
	modelMessageError(v.MessageError, path+"message_error.", visit)
}

// modelJoin visits the numbers in field order; their paths begin with path.
func modelJoin(v *model.Join, path string, visit func(Number)) {
	modelJoinSide(&v.Left, path+"left.", visit)
	modelJoinSide(&v.Right, path+"right.", visit)
	modelExpression(v.Condition, path+"condition.", visit)
	modelJoinMatch(v.Match, path+"match.", visit)
	for i := range v.Routes {
		modelRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
}

// modelLookupJoin visits the numbers in field order; their paths begin with path.
func modelLookupJoin(v *model.LookupJoin, path string, visit func(Number)) {
	modelJoinSide(&v.Left, path+"left.", visit)
	modelLookupTarget(v.Target, path+"target.", visit)
	if v.Cache != nil {
		modelDuration(v.Cache, path+"cache.", visit)
	}
	for i := range v.Routes {
		modelRoute(&v.Routes[i], path+"routes["+strconv.Itoa(i)+"].", visit)
	}
}

// modelEndpointAck visits the numbers in field order; their paths begin with path.
func modelEndpointAck(v *model.EndpointAck, path string, visit func(Number)) {
	visit(number(Count, path+"max", v, &v.Max))
	modelDuration(&v.Timeout, path+"timeout.", visit)
}

// modelSourceMode visits the numbers in field order; their paths begin with path.
func modelSourceMode(v model.SourceMode, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.AckSequential:
		modelAckSequential(v, path, visit)
	case *model.AckParallel:
		modelAckParallel(v, path, visit)
	}
}

// modelAckSequential visits the numbers in field order; their paths begin with path.
func modelAckSequential(v *model.AckSequential, path string, visit func(Number)) {
	modelDuration(&v.Timeout, path+"timeout.", visit)
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelQueueParallel visits the numbers in field order; their paths begin with path.
func modelQueueParallel(v *model.QueueParallel, path string, visit func(Number)) {
	visit(number(Count, path+"max", v, &v.Max))
	modelDuration(&v.BatchTimeout, path+"batch_timeout.", visit)
}

// modelCaseArm visits the numbers in field order; their paths begin with path.
func modelCaseArm(v *model.CaseArm, path string, visit func(Number)) {
	modelExpression(v.When, path+"when.", visit)
	modelExpression(v.Then, path+"then.", visit)
}

// modelDefaultAssignment visits the numbers in field order; their paths begin with path.
func modelDefaultAssignment(v *model.DefaultAssignment, path string, visit func(Number)) {
	modelExpression(v.Value, path+"value.", visit)
}

// modelInvocation visits the numbers in field order; their paths begin with path.
func modelInvocation(v *model.Invocation, path string, visit func(Number)) {
	for i := range v.Arguments {
		modelExpression(v.Arguments[i], path+"arguments["+strconv.Itoa(i)+"].", visit)
	}
}

// modelSendError visits the numbers in field order; their paths begin with path.
func modelSendError(v *model.SendError, path string, visit func(Number)) {
	for i := range v.Set {
		modelAssignment(&v.Set[i], path+"set["+strconv.Itoa(i)+"].", visit)
	}
}

// modelFIFOGroup visits the numbers in field order; their paths begin with path.
func modelFIFOGroup(v model.FIFOGroup, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.FIFOGroupValue:
		modelFIFOGroupValue(v, path, visit)
	}
}

// modelColumnValue visits the numbers in field order; their paths begin with path.
func modelColumnValue(v *model.ColumnValue, path string, visit func(Number)) {
	modelExpression(v.Value, path+"value.", visit)
}

// modelConflict visits the numbers in field order; their paths begin with path.
func modelConflict(v *model.Conflict, path string, visit func(Number)) {
	if v.Delete != nil {
		modelExpression(v.Delete, path+"delete.", visit)
	}
}

// modelObjects visits the numbers in field order; their paths begin with path.
func modelObjects(v *model.Objects, path string, visit func(Number)) {
	for i := range v.Partitions {
		modelColumnValue(&v.Partitions[i], path+"partitions["+strconv.Itoa(i)+"].", visit)
	}
	modelCommitPolicy(&v.Commit, path+"commit.", visit)
}

// modelDecimalEncoding visits the numbers in field order; their paths begin with path.
func modelDecimalEncoding(v *model.DecimalEncoding, path string, visit func(Number)) {
	visit(number(Places, path+"places", v, &v.Places))
}

// modelUDFArgument visits the numbers in field order; their paths begin with path.
func modelUDFArgument(v *model.UDFArgument, path string, visit func(Number)) {
	datatypeType(&v.Type, path+"type.", visit)
}

// modelRankingKey visits the numbers in field order; their paths begin with path.
func modelRankingKey(v *model.RankingKey, path string, visit func(Number)) {
	modelExpression(v.Value, path+"value.", visit)
}

// modelWindowBound visits the numbers in field order; their paths begin with path.
func modelWindowBound(v *model.WindowBound, path string, visit func(Number)) {
	visit(number(Count, path+"messages", v, &v.Messages))
	if v.Duration != nil {
		modelDuration(v.Duration, path+"duration.", visit)
	}
}

// modelWindowRoute visits the numbers in field order; their paths begin with path.
func modelWindowRoute(v *model.WindowRoute, path string, visit func(Number)) {
	for i := range v.Set {
		modelAssignment(&v.Set[i], path+"set["+strconv.Itoa(i)+"].", visit)
	}
	if v.Where != nil {
		modelExpression(v.Where, path+"where.", visit)
	}
	modelMessageError(v.MessageError, path+"message_error.", visit)
	if v.Ranking != nil {
		modelRanking(v.Ranking, path+"ranking.", visit)
	}
}

// modelWindowAlignment visits the numbers in field order; their paths begin with path.
func modelWindowAlignment(v *model.WindowAlignment, path string, visit func(Number)) {
	if v.Offset != nil {
		modelDuration(v.Offset, path+"offset.", visit)
	}
	if v.Lateness != nil {
		modelDuration(v.Lateness, path+"lateness.", visit)
	}
}

// modelWindowSession visits the numbers in field order; their paths begin with path.
func modelWindowSession(v *model.WindowSession, path string, visit func(Number)) {
	modelDuration(&v.Gap, path+"gap.", visit)
	modelDuration(&v.Lateness, path+"lateness.", visit)
}

// modelWindowEmit visits the numbers in field order; their paths begin with path.
func modelWindowEmit(v *model.WindowEmit, path string, visit func(Number)) {
	modelDuration(&v.Each, path+"each.", visit)
	if v.TTL != nil {
		modelDuration(v.TTL, path+"ttl.", visit)
	}
}

// modelWindowLatest visits the numbers in field order; their paths begin with path.
func modelWindowLatest(v *model.WindowLatest, path string, visit func(Number)) {
	if v.Delete != nil {
		modelExpression(v.Delete, path+"delete.", visit)
	}
}

// modelCorrelatorSide visits the numbers in field order; their paths begin with path.
func modelCorrelatorSide(v *model.CorrelatorSide, path string, visit func(Number)) {
	for i := range v.Inputs {
		modelInput(&v.Inputs[i], path+"inputs["+strconv.Itoa(i)+"].", visit)
	}
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
}

// modelTensorInput visits the numbers in field order; their paths begin with path.
func modelTensorInput(v *model.TensorInput, path string, visit func(Number)) {
	modelTensor(&v.Tensor, path+"tensor.", visit)
	modelExpression(v.Value, path+"value.", visit)
}

// modelTensor visits the numbers in field order; their paths begin with path.
func modelTensor(v *model.Tensor, path string, visit func(Number)) {
	for i := range v.Dimensions {
		modelTensorDimension(&v.Dimensions[i], path+"dimensions["+strconv.Itoa(i)+"].", visit)
	}
}

// modelGuestRoute visits the numbers in field order; their paths begin with path.
func modelGuestRoute(v *model.GuestRoute, path string, visit func(Number)) {
	for i := range v.Set {
		modelAssignment(&v.Set[i], path+"set["+strconv.Itoa(i)+"].", visit)
	}
	if v.Where != nil {
		modelExpression(v.Where, path+"where.", visit)
	}
	modelMessageError(v.MessageError, path+"message_error.", visit)
}

// modelEmitterInput visits the numbers in field order; their paths begin with path.
func modelEmitterInput(v *model.EmitterInput, path string, visit func(Number)) {
	if v.Where != nil {
		modelExpression(v.Where, path+"where.", visit)
	}
}

// modelClientBatch visits the numbers in field order; their paths begin with path.
func modelClientBatch(v *model.ClientBatch, path string, visit func(Number)) {
	visit(number(ClientBatch, path+"max_messages", v, &v.MaxMessages))
	modelByteSize(&v.MaxSize, path+"max_size.", visit)
}

// modelJoinSide visits the numbers in field order; their paths begin with path.
func modelJoinSide(v *model.JoinSide, path string, visit func(Number)) {
	for i := range v.Inputs {
		modelInput(&v.Inputs[i], path+"inputs["+strconv.Itoa(i)+"].", visit)
	}
	if v.Collect != nil {
		modelCollect(v.Collect, path+"collect.", visit)
	}
}

// modelJoinMatch visits the numbers in field order; their paths begin with path.
func modelJoinMatch(v model.JoinMatch, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.MatchLatest:
		modelMatchLatest(v, path, visit)
	case *model.MatchAsof:
		modelMatchAsof(v, path, visit)
	case *model.MatchWithin:
		modelMatchWithin(v, path, visit)
	}
}

// modelLookupTarget visits the numbers in field order; their paths begin with path.
func modelLookupTarget(v model.LookupTarget, path string, visit func(Number)) {
	switch v := v.(type) {
	case *model.PostgresLookup:
		modelPostgresLookup(v, path, visit)
	case *model.RedisLookup:
		modelRedisLookup(v, path, visit)
	case *model.HTTPLookup:
		modelHTTPLookup(v, path, visit)
	}
}

// modelAckParallel visits the numbers in field order; their paths begin with path.
func modelAckParallel(v *model.AckParallel, path string, visit func(Number)) {
	visit(number(Count, path+"max", v, &v.Max))
	if v.BatchTimeout != nil {
		modelDuration(v.BatchTimeout, path+"batch_timeout.", visit)
	}
	modelDuration(&v.Timeout, path+"timeout.", visit)
	modelRetry(&v.Retry, path+"retry.", visit)
}

// modelFIFOGroupValue visits the numbers in field order; their paths begin with path.
func modelFIFOGroupValue(v *model.FIFOGroupValue, path string, visit func(Number)) {
	modelExpression(v.Value, path+"value.", visit)
}

// modelRanking visits the numbers in field order; their paths begin with path.
func modelRanking(v *model.Ranking, path string, visit func(Number)) {
	for i := range v.Keys {
		modelRankingKey(&v.Keys[i], path+"keys["+strconv.Itoa(i)+"].", visit)
	}
	visit(number(Count, path+"limit", v, &v.Limit))
}

// modelTensorDimension visits the numbers in field order; their paths begin with path.
func modelTensorDimension(v *model.TensorDimension, path string, visit func(Number)) {
	visit(number(Elements, path+"length", v, &v.Length))
}

// modelMatchLatest visits the numbers in field order; their paths begin with path.
func modelMatchLatest(v *model.MatchLatest, path string, visit func(Number)) {
	modelDuration(&v.MaxLag, path+"max_lag.", visit)
	modelJoinTable(&v.Table, path+"table.", visit)
}

// modelMatchAsof visits the numbers in field order; their paths begin with path.
func modelMatchAsof(v *model.MatchAsof, path string, visit func(Number)) {
	modelJoinTiming(&v.Timing, path+"timing.", visit)
	modelJoinTable(&v.Table, path+"table.", visit)
}

// modelMatchWithin visits the numbers in field order; their paths begin with path.
func modelMatchWithin(v *model.MatchWithin, path string, visit func(Number)) {
	if v.Before != nil {
		modelDuration(v.Before, path+"before.", visit)
	}
	if v.After != nil {
		modelDuration(v.After, path+"after.", visit)
	}
	modelJoinTiming(&v.Timing, path+"timing.", visit)
}

// modelPostgresLookup visits the numbers in field order; their paths begin with path.
func modelPostgresLookup(v *model.PostgresLookup, path string, visit func(Number)) {
	for i := range v.Key {
		modelColumnValue(&v.Key[i], path+"key["+strconv.Itoa(i)+"].", visit)
	}
}

// modelRedisLookup visits the numbers in field order; their paths begin with path.
func modelRedisLookup(v *model.RedisLookup, path string, visit func(Number)) {
	modelExpression(v.Key, path+"key.", visit)
}

// modelHTTPLookup visits the numbers in field order; their paths begin with path.
func modelHTTPLookup(v *model.HTTPLookup, path string, visit func(Number)) {
	modelExpression(v.Method, path+"method.", visit)
	modelExpression(v.Path, path+"path.", visit)
	if v.Body != nil {
		modelExpression(v.Body, path+"body.", visit)
	}
	visit(number(Requests, path+"parallel", v, &v.Parallel))
}

// modelJoinTable visits the numbers in field order; their paths begin with path.
func modelJoinTable(v *model.JoinTable, path string, visit func(Number)) {
	if v.Delete != nil {
		modelExpression(v.Delete, path+"delete.", visit)
	}
	if v.TTL != nil {
		modelDuration(v.TTL, path+"ttl.", visit)
	}
}

// modelJoinTiming visits the numbers in field order; their paths begin with path.
func modelJoinTiming(v *model.JoinTiming, path string, visit func(Number)) {
	modelDuration(&v.Lateness, path+"lateness.", visit)
	modelDuration(&v.Idle, path+"idle.", visit)
}
