package grammar

import (
	"fmt"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/nspl"
)

// mostBatchMessages is the largest batch of records that one delivery to a client holds.
const mostBatchMessages = 65_536

func (b *builder) emitter(tree nspl.ICreateEmitterContext, detached bool) model.Model {
	inputs, collect := b.inputs("", tree.Inputs())
	result := &model.Emitter{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Collect: collect, States: b.states(tree.AllStateDependency()), PerPartition: tree.PerPartition() != nil,
		MessageError: b.messageError("message_error", tree.MessageError()),
		GeneralError: b.generalError(tree.GeneralError()),
	}
	if result.PerPartition {
		b.mark("per_partition", tree.PerPartition())
	}
	for _, input := range inputs {
		result.Inputs = append(result.Inputs, model.EmitterInput(input))
	}
	of, flush := b, tree.Flush()
	if tree.EmitTarget().RowSink() != nil {
		of, flush = filled(b, flush, &nspl.DefaultTableFlush)
	}
	result.Flush = of.flush("flush", flush)
	b.emitTarget(result, tree.EmitTarget())
	return result
}

// emitTarget builds the sink of an emitter with what only some sinks have.
func (b *builder) emitTarget(result *model.Emitter, tree nspl.IEmitTargetContext) {
	result.Sink = nspl.VisitEmitTarget(tree, emitTargets{b, result})
	if encoding := tree.EmitEncoding(); encoding != nil {
		result.Codec = b.encoding(result.Name, encoding)
	}
	if construction := tree.Construction(); construction != nil {
		result.Construction = b.construction("construction", construction)
		if construction.GetChildCount() == 0 {
			b.mark("construction", tree) // an implied INHERIT has no text of its own
		}
	}
	if batch := tree.ClientBatch(); batch != nil {
		result.Batch = b.clientBatch(batch)
	} else if _, is := result.Sink.(*model.ClientSink); is {
		b.abbreviated()
		of, usual := filled(b, batch, &nspl.DefaultClientBatch)
		result.Batch = of.clientBatch(usual)
	}
}

// emitTargets builds the sink of an emitter, and the clauses that only this sink has.
type emitTargets struct {
	build  *builder
	result *model.Emitter
}

func (b emitTargets) VisitCodecSink(tree nspl.IEmitTargetContext) model.Sink {
	return b.build.codecSink("sink", tree.CodecSink())
}

func (b emitTargets) VisitRowSink(tree nspl.IEmitTargetContext) model.Sink {
	sink := b.build.rowSink("sink", tree.RowSink(), tree.RequestMode())
	b.result.Construction.Where = b.build.where("construction.where", tree.WhereClause())
	return sink
}

func (b emitTargets) VisitHttpSinkEmitEncoding(tree nspl.IEmitTargetContext) model.Sink {
	return b.build.httpSink("sink", tree.HttpSink())
}

func (b emitTargets) VisitHttpSinkWithoutBody(tree nspl.IEmitTargetContext) model.Sink {
	return b.build.httpSink("sink", tree.HttpSink())
}

func (b emitTargets) VisitClientSink(tree nspl.IEmitTargetContext) model.Sink {
	return b.build.clientSink("sink", tree.ClientSink())
}

func (b emitTargets) VisitDerivedSink(tree nspl.IEmitTargetContext) model.Sink {
	b.build.abbreviated().Schema = true
	return b.build.toClient("sink", b.result.Name, tree.DerivedSink())
}

// codecSink builds a sink whose payloads a codec encodes.
func (b *builder) codecSink(path string, tree nspl.ICodecSinkContext) model.Sink {
	b.mark(path, tree)
	return nspl.VisitCodecSink(tree, codecSinks{b, path})
}

// codecSinks builds the sinks that take encoded payloads.
type codecSinks part

func (b codecSinks) VisitKafkaSink(sink nspl.IKafkaSinkContext) model.Sink {
	result := &model.KafkaSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Topic: b.build.external(join(b.path, "topic"), sink.ExternalName()),
		Mode: b.build.brokerMode(join(b.path, "mode"), sink.BrokerMode()),
	}
	if once := sink.ExactlyOnce(); once != nil {
		result.Positions = new(b.build.external(join(b.path, "positions"), once.ExternalName()))
	}
	return result
}

func (b codecSinks) VisitNatsSink(sink nspl.INatsSinkContext) model.Sink {
	mode := sink.NatsSinkMode()
	return &model.NatsSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Subject: b.build.external(join(b.path, "subject"), sink.ExternalName()),
		Mode: b.build.sinkMode(join(b.path, "mode"), mode.NoAckMode(), mode.AckMode()),
	}
}

func (b codecSinks) VisitPulsarSink(sink nspl.IPulsarSinkContext) model.Sink {
	return &model.PulsarSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Topic: b.build.external(join(b.path, "topic"), sink.ExternalName()),
		Mode: b.build.brokerMode(join(b.path, "mode"), sink.BrokerMode()),
	}
}

func (b codecSinks) VisitRabbitmqSink(sink nspl.IRabbitmqSinkContext) model.Sink {
	return &model.RabbitMQSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Queue: b.build.external(join(b.path, "queue"), sink.ExternalName()),
		Mode: b.build.brokerMode(join(b.path, "mode"), sink.BrokerMode()),
	}
}

func (b codecSinks) VisitRedisSink(sink nspl.IRedisSinkContext) model.Sink {
	return &model.RedisSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Channel: b.build.external(join(b.path, "channel"), sink.ExternalName()),
		Mode: b.build.noAckMode(join(b.path, "mode"), sink.NoAckMode()),
	}
}

func (b codecSinks) VisitRedisStreamSink(sink nspl.IRedisStreamSinkContext) model.Sink {
	result := &model.RedisStreamSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Stream: b.build.external(join(b.path, "stream"), sink.ExternalName()),
		Field: b.build.payloadField(b.path, sink.PayloadField()), Mode: b.build.brokerMode(join(b.path, "mode"), sink.BrokerMode()),
	}
	if keep := sink.Count(); keep != nil {
		result.Keep = new(b.build.count(join(b.path, "keep"), keep))
	}
	return result
}

func (b codecSinks) VisitMqttSink(sink nspl.IMqttSinkContext) model.Sink {
	result := &model.MQTTSink{Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Topic: b.build.external(join(b.path, "topic"), sink.ExternalName())}
	result.QoS, result.Mode = b.build.mqttSinkMode(b.path, sink.MqttSinkMode())
	return result
}

func (b codecSinks) VisitZeromqSink(sink nspl.IZeromqSinkContext) model.Sink {
	return &model.ZeroMQSink{Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Mode: b.build.noAckMode(join(b.path, "mode"), sink.NoAckMode())}
}

func (b codecSinks) VisitSqsSink(tree nspl.ISqsSinkContext) model.Sink {
	return b.build.sqsSink(b.path, tree)
}

func (b codecSinks) VisitSentrySink(sink nspl.ISentrySinkContext) model.Sink {
	return &model.SentrySink{Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Retry: b.build.requestRetry(b.path, sink.RequestMode())}
}

func (b codecSinks) VisitSyslogSink(sink nspl.ISyslogSinkContext) model.Sink {
	return &model.SyslogSink{Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Mode: b.build.noAckMode(join(b.path, "mode"), sink.NoAckMode())}
}

// sinkMode builds whichever of the two modes is written.
func (b *builder) sinkMode(path string, noAck nspl.INoAckModeContext, ack nspl.IAckModeContext) model.SinkMode {
	if noAck != nil {
		mode := b.noAckMode(path, noAck)
		return &mode
	}
	return b.ackMode(path, ack)
}

func (b *builder) brokerMode(path string, tree nspl.IBrokerModeContext) model.SinkMode {
	b, tree = filled(b, tree, &nspl.DefaultSinkMode)
	return b.sinkMode(path, tree.NoAckMode(), tree.AckMode())
}

func (b *builder) ackMode(path string, tree nspl.IAckModeContext) model.SinkMode {
	b, tree = filled(b, tree, &nspl.DefaultClientMode)
	b.mark(path, tree)
	timeout, retry := b.ackTimeout(path, tree.AckTimeout()), b.retry(join(path, "retry"), tree.Retry())
	var parallel nspl.IParallelContext
	if window := tree.AckWindow(); window != nil {
		if parallel = window.Parallel(); parallel == nil {
			return &model.SinkAckSequential{Timeout: timeout, Retry: retry}
		}
	}
	return &model.SinkAckParallel{Max: b.most(path, parallel), Timeout: timeout, Retry: retry}
}

func (b *builder) noAckMode(path string, tree nspl.INoAckModeContext) model.SinkNoAck {
	b, tree = filled(b, tree, &nspl.DefaultPlainMode)
	b.mark(path, tree)
	return model.SinkNoAck{Retry: b.retry(join(path, "retry"), tree.Retry())}
}

// mqttSinkMode builds the fields qo_s and mode below a path. Quality 0 confirms nothing, and the
// others always do.
func (b *builder) mqttSinkMode(path string, tree nspl.IMqttSinkModeContext) (uint8, model.SinkMode) {
	b, tree = filled(b, tree, &nspl.DefaultMQTTSinkMode)
	at := join(path, "mode")
	b.mark(at, tree)
	quality, good := b.quality(join(path, "qo_s"), tree.Unsigned(), 2)
	if ack := tree.AckMode(); ack != nil || quality > 0 && tree.Retry() == nil {
		if good && quality == 0 {
			b.fault(&failure.InvalidClause{Clause: "QOS 0", Reason: "takes no ACK", Place: b.place(ack)})
		}
		return quality, b.sinkMode(at, nil, ack)
	}
	if good && quality > 0 {
		b.fault(&failure.InvalidClause{Clause: "QOS " + b.source(tree.Unsigned()), Reason: "needs an ACK mode", Place: b.place(tree)})
	}
	return quality, &model.SinkNoAck{Retry: b.retry(join(at, "retry"), tree.Retry())}
}

func (b *builder) sqsSink(path string, tree nspl.ISqsSinkContext) model.Sink {
	result := &model.SQSSink{
		Client: b.folded(join(path, "client"), tree.ClientRef()), Queue: b.sqsQueue(join(path, "queue"), tree.SqsQueue()),
		Batch: b.flag(join(path, "batch"), tree.SqsSinkMode().BATCH()), Retry: b.retry(join(path, "retry"), tree.SqsSinkMode().Retry()),
	}
	if group := tree.FifoGroup(); group != nil {
		at := join(path, "group")
		b.mark(at, group)
		result.Group = &model.FIFOGroupBranch{}
		if value := group.Expr(); value != nil {
			result.Group = &model.FIFOGroupValue{Value: b.expr(join(at, "value"), value, 0)}
		}
	}
	return result
}

func (b *builder) sqsQueue(path string, tree nspl.ISqsQueueContext) string {
	b.mark(path, tree)
	if quoted := tree.QUOTED(); quoted != nil {
		return b.nonEmpty(tree, b.unquoted(quoted.GetSymbol()))
	}
	b.atoms("queue name", tree.AllHostAtom())
	return strings.ToLower(b.compact(tree))
}

// rowSink builds a sink that writes columns.
func (b *builder) rowSink(path string, tree nspl.IRowSinkContext, mode nspl.IRequestModeContext) model.Sink {
	b.mark(path, tree)
	if tree.GetChild(0).(interface{ ValuesMap() nspl.IValuesMapContext }).ValuesMap() == nil {
		b.abbreviated()
	}
	return nspl.VisitRowSink(tree, rowSinks{part{b, path}, b.requestRetry(path, mode)})
}

// rowSinks builds the sinks that take rows.
type rowSinks struct {
	part
	policy model.Retry
}

func (b rowSinks) VisitClickhouseSink(sink nspl.IClickhouseSinkContext) model.Sink {
	return &model.ClickhouseSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Table: b.build.external(join(b.path, "table"), sink.ExternalName()),
		Values: b.build.values(b.path, sink.ValuesMap()), MaxBatch: b.build.maxBatch(b.path, sink.MaxBatch()), Retry: b.policy,
	}
}

func (b rowSinks) VisitPostgresSink(sink nspl.IPostgresSinkContext) model.Sink {
	values := b.build.values(b.path, sink.ValuesMap())
	return &model.PostgresSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Table: b.build.external(join(b.path, "table"), sink.ExternalName()), Values: values,
		Conflict: b.build.conflict(join(b.path, "conflict"), sink.ConflictTarget(), sink.ConflictAction(), values),
		MaxBatch: b.build.maxBatch(b.path, sink.MaxBatch()), Retry: b.policy,
	}
}

func (b rowSinks) VisitMysqlSink(sink nspl.IMysqlSinkContext) model.Sink {
	result := &model.MySQLSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Table: b.build.external(join(b.path, "table"), sink.ExternalName()),
		Values: b.build.values(b.path, sink.ValuesMap()), MaxBatch: b.build.maxBatch(b.path, sink.MaxBatch()), Retry: b.policy,
	}
	if action := sink.ConflictAction(); action != nil {
		result.Conflict = b.build.conflictAction(join(b.path, "conflict"), action)
	}
	return result
}

func (b rowSinks) VisitMongodbSink(sink nspl.IMongodbSinkContext) model.Sink {
	values := b.build.values(b.path, sink.ValuesMap())
	if target := sink.ConflictTarget(); target != nil && values != nil {
		b.build.mapped(target, values)
	}
	return &model.MongoDBSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef()), Collection: b.build.external(join(b.path, "collection"), sink.ExternalName()), Values: values,
		Conflict: b.build.conflict(join(b.path, "conflict"), sink.ConflictTarget(), sink.ConflictAction(), values),
		MaxBatch: b.build.maxBatch(b.path, sink.MaxBatch()), Retry: b.policy,
	}
}

func (b rowSinks) VisitIcebergSink(sink nspl.IIcebergSinkContext) model.Sink {
	b.build.markToken(join(b.path, "location"), sink.QUOTED())
	result := &model.IcebergSink{
		Client: b.build.folded(join(b.path, "client"), sink.ClientRef(0)), Table: b.build.external(join(b.path, "table"), sink.ExternalName()),
		Values: b.build.values(b.path, sink.ValuesMap()), Location: b.build.unquoted(sink.QUOTED().GetSymbol()),
		Catalog: b.build.folded(join(b.path, "catalog"), sink.ClientRef(1)), Commit: b.build.commitPolicy(join(b.path, "commit"), sink.CommitPolicy()), Retry: b.policy,
	}
	switch {
	case b.build.flag(join(b.path, "storage"), sink.GCS()):
		result.Storage = model.IcebergStorageGcs
	case b.build.flag(join(b.path, "storage"), sink.AZURE_BLOB()):
		result.Storage = model.IcebergStorageAzureBlob
	}
	return result
}

func (b *builder) values(path string, tree nspl.IValuesMapContext) []model.ColumnValue {
	if tree == nil {
		return nil
	}
	b.mark(join(path, "values"), tree)
	return b.valueItems(path, "values", tree.AllValueItem())
}

func (b *builder) valueItems(path, field string, items []nspl.IValueItemContext) (all []model.ColumnValue) {
	for i, item := range items {
		at := list(path, field, i)
		b.mark(at, item)
		all = append(all, model.ColumnValue{
			Column: b.unquoted(item.QUOTED().GetSymbol()), Value: b.expr(join(at, "value"), item.Expr(), 0),
		})
	}
	return all
}

func (b *builder) conflictAction(path string, action nspl.IConflictActionContext) *model.Conflict {
	b.mark(path, action)
	result := &model.Conflict{Update: b.flag(join(path, "update"), action.UPDATE()), Newer: b.optionalText(join(path, "newer"), action.QUOTED())}
	if deletion := action.ConflictDelete(); deletion != nil {
		result.Delete = b.expr(join(path, "delete"), deletion.Expr(), 0)
	}
	return result
}

// conflict builds ON CONFLICT. An update needs target columns, and another column to write unless it has OR DELETE.
func (b *builder) conflict(path string, target nspl.IConflictTargetContext, action nspl.IConflictActionContext, values []model.ColumnValue) *model.Conflict {
	if action == nil {
		return nil
	}
	result := b.conflictAction(path, action)
	targets := map[string]bool{}
	if target != nil {
		for i, column := range target.AllQUOTED() {
			b.markToken(list(path, "columns", i), column)
			name := b.unquoted(column.GetSymbol())
			result.Columns = append(result.Columns, name)
			targets[name] = true
		}
	}
	refuse := func(reason string) {
		b.fault(&failure.InvalidClause{Clause: "ON CONFLICT … DO UPDATE", Reason: reason, Place: b.place(action)})
	}
	switch {
	case result.Update && target == nil:
		refuse("needs the columns that conflict")
	case result.Update && action.ConflictDelete() == nil && values != nil && !anyOther(values, targets):
		refuse("needs a column in VALUES that is no conflict target")
	}
	return result
}

// anyOther reports whether a column is written that the set does not hold.
func anyOther(values []model.ColumnValue, targets map[string]bool) bool {
	for _, value := range values {
		if !targets[value.Column] {
			return true
		}
	}
	return false
}

// mapped refuses conflict targets that no value is written to.
func (b *builder) mapped(tree nspl.IConflictTargetContext, values []model.ColumnValue) {
	written := map[string]bool{}
	for _, value := range values {
		written[value.Column] = true
	}
	for _, column := range tree.AllQUOTED() {
		if name := b.unquoted(column.GetSymbol()); !written[name] {
			b.fault(&failure.InvalidClause{
				Clause: "ON CONFLICT", Reason: "names '" + clip(name) + "', which VALUES does not",
				Place: placeOf(column.GetSymbol()),
			})
		}
	}
}

func (b *builder) commitPolicy(path string, tree nspl.ICommitPolicyContext) model.CommitPolicy {
	b.mark(path, tree)
	return model.CommitPolicy{
		Interval: b.duration(join(path, "interval"), tree.Duration()), MaxSize: b.byteSize(join(path, "max_size"), tree.ByteSize()),
	}
}

func (b *builder) httpSink(path string, tree nspl.IHttpSinkContext) model.Sink {
	b.mark(path, tree)
	of, method := filled(b, tree.Method(), &nspl.DefaultMethod)
	return &model.HTTPSink{
		Client: b.folded(join(path, "client"), tree.ClientRef()),
		Method: of.expr(join(path, "method"), method.Expr(), 0), Path: b.expr(join(path, "path"), tree.Expr(), 0),
		Retry: b.requestRetry(path, tree.RequestMode()),
	}
}

func (b *builder) clientSink(path string, tree nspl.IClientSinkContext) *model.ClientSink {
	return b.toClient(path, b.folded(join(path, "schema"), tree.SchemaRef()), tree)
}

func (b *builder) toClient(path, schema string, tree clientTerms) *model.ClientSink {
	b.mark(path, tree)
	return &model.ClientSink{Schema: schema, Users: b.requiredUsers(path, tree.RequiredUsers()), Mode: b.sinkMode(join(path, "mode"), nil, tree.AckMode())}
}

func (b *builder) clientBatch(tree nspl.IClientBatchContext) *model.ClientBatch {
	b.mark("batch", tree)
	result := &model.ClientBatch{
		MaxMessages: b.count("batch.max_messages", tree.Count()), MaxSize: b.byteSize("batch.max_size", tree.ByteSize()),
	}
	if result.MaxMessages > mostBatchMessages {
		b.invalid("number", tree.Count(), fmt.Errorf("it must be at most %d", mostBatchMessages))
	}
	return result
}
