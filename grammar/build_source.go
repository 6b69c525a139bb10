package grammar

import (
	"fmt"
	"strings"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/grammar/quantity"
)

func (b *builder) ingestor(tree nspl.ICreateIngestorContext) model.Model {
	origin := tree.IngestOrigin()
	result := &model.Ingestor{Name: b.folded("name", tree.FreshName()), Filter: b.filter(tree.Filter()), Routes: b.entryRoutes(tree.AllEntryRoute())}
	if policy := tree.IngestError(); policy != nil {
		b.mark("general_error", policy)
		result.GeneralError, result.GeneralRoute = errorAction(policy.IGNORE()), b.generalRoute("general_route", policy.GeneralRoute())
	} else {
		result.GeneralError = b.generalError(nil)
	}
	source := origin.GetChild(0)
	if client := origin.ClientSource(); client != nil {
		result.Source = b.clientSource("source", client)
	} else if fields := origin.FieldsSource(); fields != nil {
		result.Source = b.fieldsSource(result.Name, fields)
	} else if path := origin.PathSource(); path != nil {
		result.Source = b.pathSource(result.Name, path)
	} else {
		result.Source, source = b.ingestSource("source", origin.IngestSource()), source.GetChild(0)
	}
	if decoding := origin.Decoding(); decoding != nil {
		result.Codec = b.decoding(result.Name, decoding)
	}
	if quiesce := origin.Quiesce(); quiesce != nil {
		result.Quiesce = b.quiesce("quiesce", quiesce.QuiesceMode())
	} else if !writesMode(source) {
		result.Quiesce = DefaultQuiesce(result.Source)
	}
	if timestamp := tree.Timestamp(); timestamp != nil {
		result.Timestamp = b.timestamp("timestamp", timestamp)
	}
	return result
}

func (b *builder) generalRoute(path string, tree nspl.IGeneralRouteContext) *model.GeneralRoute {
	if tree == nil {
		return nil
	}
	b.mark(path, tree)
	return &model.GeneralRoute{Relay: b.folded(join(path, "relay"), tree.RelayRef()), Set: b.errorSets(path, tree.AllErrorSet())}
}

func (b *builder) timestamp(path string, tree nspl.ITimestampContext) model.Timestamp {
	b.mark(path, tree)
	if field := tree.Field(); field != nil {
		return &model.TimestampAt{Field: b.folded(join(path, "field"), field), Metadata: b.flag(join(path, "metadata"), tree.METADATA())}
	}
	return &model.TimestampNow{}
}

// ingestSource builds a source whose records a codec decodes.
func (b *builder) ingestSource(path string, tree nspl.IIngestSourceContext) model.Source {
	b.mark(path, tree)
	return nspl.VisitIngestSource(tree, sources{b, path})
}

// sources builds each kind of source.
type sources part

func (b sources) VisitKafkaSource(source nspl.IKafkaSourceContext) model.Source {
	result := &model.KafkaSource{
		Client: b.build.folded(join(b.path, "client"), source.ClientRef()), Topic: b.build.external(join(b.path, "topic"), source.ExternalName(0)),
		Instances: b.build.instances(b.path, source.Instances()), Mode: b.build.sourceMode(join(b.path, "mode"), source.LogMode()),
	}
	for i, topic := range source.AllExternalName()[1:] {
		result.Others = append(result.Others, b.build.external(list(b.path, "others", i), topic))
	}
	if rule := source.TombstoneRule(); rule != nil {
		b.build.mark(join(b.path, "tombstones"), rule)
		result.Tombstones, _ = model.ParseTombstones(strings.ToUpper(rule.GetStop().GetText()))
	}
	if group := source.KafkaOffset().ExternalName(); group != nil {
		name := b.build.external(join(b.path, "consumer_group"), group)
		result.ConsumerGroup = &name
	}
	return result
}

func (b sources) VisitNatsSource(source nspl.INatsSourceContext) model.Source {
	return &model.NatsSource{
		Client:     b.build.folded(join(b.path, "client"), source.ClientRef()),
		Subject:    b.build.external(join(b.path, "subject"), source.ExternalName(0)),
		QueueGroup: b.build.external(join(b.path, "queue_group"), source.ExternalName(1)),
		Instances:  b.build.instances(b.path, source.Instances()),
	}
}

func (b sources) VisitEndpointSource(tree nspl.IEndpointSourceContext) model.Source {
	return &model.EndpointSource{Endpoint: b.build.folded(join(b.path, "endpoint"), tree.EndpointRef()), Ack: b.build.endpointAck(b.path, tree.EndpointMode())}
}

// endpointAck builds the mode of an endpoint; nil for NO_ACK.
func (b *builder) endpointAck(path string, tree nspl.IEndpointModeContext) *model.EndpointAck {
	if b, tree = filled(b, tree, &nspl.DefaultEndpointMode); tree.ACK() == nil {
		return nil
	}
	return &model.EndpointAck{Max: b.most(join(path, "ack"), tree.Parallel()), Timeout: b.ackTimeout(join(path, "ack"), tree.AckTimeout())}
}

func (b sources) VisitHttpSource(source nspl.IHttpSourceContext) model.Source {
	result := &model.HTTPSource{Client: b.build.folded(join(b.path, "client"), source.ClientRef()), Every: b.build.duration(join(b.path, "every"), source.Duration())}
	if page := source.NextPage(); page != nil {
		b.build.mark(join(b.path, "page"), page)
		result.Page = &model.NextPage{
			Program: b.build.optionalText(join(b.path, "page.program"), page.QUOTED(0)), Parameter: b.build.optionalText(join(b.path, "page.parameter"), page.QUOTED(1)),
		}
	}
	if cursor := source.PollCursor(); cursor != nil {
		b.build.mark(join(b.path, "cursor"), cursor)
		result.Cursor = &model.PollCursor{
			Program: *b.build.optionalText(join(b.path, "cursor.program"), cursor.QUOTED(0)), Parameter: *b.build.optionalText(join(b.path, "cursor.parameter"), cursor.QUOTED(1)),
		}
	}
	return result
}

// optionalText reads a string that may be left out.
func (b *builder) optionalText(path string, quoted antlr.TerminalNode) *string {
	if quoted == nil {
		return nil
	}
	b.markToken(path, quoted)
	return new(b.unquoted(quoted.GetSymbol()))
}

func (b sources) VisitJetStreamSource(source nspl.IJetStreamSourceContext) model.Source {
	result := &model.JetStreamSource{
		Client: b.build.folded(join(b.path, "client"), source.ClientRef()),
		Stream: b.build.external(join(b.path, "stream"), source.ExternalName(0)), Consumer: b.build.external(join(b.path, "consumer"), source.ExternalName(1)),
		Instances: b.build.instances(b.path, source.Instances()), Mode: b.build.sourceMode(join(b.path, "mode"), source.LogMode()),
	}
	if subject := source.ExternalName(2); subject != nil {
		result.Subject = new(b.build.external(join(b.path, "subject"), subject))
	}
	return result
}

func (b sources) VisitRedisStreamSource(source nspl.IRedisStreamSourceContext) model.Source {
	return &model.RedisStreamSource{
		Client: b.build.folded(join(b.path, "client"), source.ClientRef()),
		Stream: b.build.external(join(b.path, "stream"), source.ExternalName(0)), Group: b.build.external(join(b.path, "group"), source.ExternalName(1)),
		Field:     b.build.payloadField(b.path, source.PayloadField()),
		Instances: b.build.instances(b.path, source.Instances()), Mode: b.build.sourceMode(join(b.path, "mode"), source.LogMode()),
	}
}

func (b sources) VisitPostgresSource(source nspl.IPostgresSourceContext) model.Source {
	return &model.PostgresSource{
		Client:      b.build.folded(join(b.path, "client"), source.ClientRef()),
		Publication: b.build.external(join(b.path, "publication"), source.ExternalName(0)), Slot: b.build.external(join(b.path, "slot"), source.ExternalName(1)),
		WithoutSnapshot: b.build.flag(join(b.path, "without_snapshot"), source.SNAPSHOT()), Mode: b.acknowledging(source.QueueMode()),
	}
}

func (b sources) VisitFilesSource(source nspl.IFilesSourceContext) model.Source {
	place := source.ObjectPlace()
	result := &model.FileSource{Location: *b.build.optionalText(join(b.path, "location"), place.QUOTED()), Mode: b.acknowledging(source.QueueMode())}
	result.Storage, result.Client = b.build.objectStorage(b.path, place)
	if match := source.FileMatch(); match != nil {
		result.Match = b.build.optionalText(join(b.path, "match"), match.QUOTED())
	}
	if every := source.ListEvery(); every != nil {
		result.Every = new(b.build.duration(join(b.path, "every"), every.Duration()))
	}
	if order := source.TimeOrder(); order != nil {
		result.InTimeOrder = b.build.flag(join(b.path, "in_time_order"), order.ORDER())
	}
	if skip := source.SkipChanged(); skip != nil {
		result.SkipsChanged = b.build.flag(join(b.path, "skips_changed"), skip.CHANGE())
	}
	return result
}

// acknowledging builds the mode of a source that has only the ACK modes.
func (b sources) acknowledging(mode nspl.IQueueModeContext) model.SourceMode {
	path := join(b.path, "mode")
	switch {
	case mode == nil:
		return b.build.sourceMode(path, nil)
	case mode.AckParallel() == nil:
		return b.build.ackSequential(path, mode.AckSequential())
	}
	b.build.mark(path, mode)
	return logModes{b.build, path}.VisitAckParallel(mode.AckParallel())
}

func (b *builder) payloadField(path string, tree nspl.IPayloadFieldContext) string {
	b, tree = filled(b, tree, &nspl.DefaultPayloadField)
	return b.external(join(path, "field"), tree.ExternalName())
}

func (b sources) VisitPrometheusSource(source nspl.IPrometheusSourceContext) model.Source {
	b.build.markToken(join(b.path, "query"), source.QUOTED())
	return &model.PrometheusSource{
		Client: b.build.folded(join(b.path, "client"), source.ClientRef()), Query: b.build.unquoted(source.QUOTED().GetSymbol()),
		Every: b.build.duration(join(b.path, "every"), source.Duration()),
	}
}

func (b sources) VisitPulsarSource(source nspl.IPulsarSourceContext) model.Source {
	return &model.PulsarSource{
		Client: b.build.folded(join(b.path, "client"), source.ClientRef()),
		Topic:  b.build.external(join(b.path, "topic"), source.ExternalName(0)), Subscription: b.build.external(join(b.path, "subscription"), source.ExternalName(1)),
		Instances: b.build.instances(b.path, source.Instances()), Mode: b.build.sourceMode(join(b.path, "mode"), source.LogMode()),
	}
}

func (b sources) VisitRabbitmqSource(source nspl.IRabbitmqSourceContext) model.Source {
	result := &model.RabbitMQSource{
		Client: b.build.folded(join(b.path, "client"), source.ClientRef()), Queue: b.build.external(join(b.path, "queue"), source.ExternalName()),
		Instances: b.build.instances(b.path, source.Instances()),
	}
	result.Mode, result.Parallel = b.build.queueMode(b.path, source.QueueMode())
	return result
}

func (b sources) VisitSqsSource(source nspl.ISqsSourceContext) model.Source {
	result := &model.SQSSource{
		Client: b.build.folded(join(b.path, "client"), source.ClientRef()), Queue: b.build.external(join(b.path, "queue"), source.ExternalName()),
		Instances: b.build.instances(b.path, source.Instances()),
	}
	result.Mode, result.Parallel = b.build.queueMode(b.path, source.QueueMode())
	return result
}

// queueMode builds the mode of a queue. One that is left out is open, and stands as ACK SEQUENTIAL meanwhile.
func (b *builder) queueMode(source string, tree nspl.IQueueModeContext) (model.AckSequential, *model.QueueParallel) {
	path := join(source, "mode")
	if b.openMode = tree == nil; b.openMode {
		return *b.ackSequential(path, nil), nil
	}
	if tree.AckParallel() == nil {
		return *b.ackSequential(path, tree.AckSequential()), nil
	}
	b.mark(path, tree)
	b.mark(join(source, "parallel"), tree)
	return split(logModes{b, path}.VisitAckParallel(tree.AckParallel()))
}

// split returns the parts in which a queue stores ACK PARALLEL.
func split(parallel model.SourceMode) (model.AckSequential, *model.QueueParallel) {
	m := parallel.(*model.AckParallel)
	return model.AckSequential{Timeout: m.Timeout, Retry: m.Retry}, &model.QueueParallel{Max: m.Max, BatchTimeout: *m.BatchTimeout}
}

func (b sources) VisitRedisSource(source nspl.IRedisSourceContext) model.Source {
	return &model.RedisSource{Client: b.build.folded(join(b.path, "client"), source.ClientRef()), Channel: b.build.external(join(b.path, "channel"), source.ExternalName())}
}

func (b sources) VisitMqttSource(source nspl.IMqttSourceContext) model.Source {
	result := &model.MQTTSource{
		Client: b.build.folded(join(b.path, "client"), source.ClientRef()), Topic: b.build.external(join(b.path, "topic"), source.ExternalName()),
		Instances: b.build.instances(b.path, source.Instances()), Persistent: b.build.flag(join(b.path, "persistent"), source.PERSISTENT()),
		Mode: &model.NoAckSequential{},
	}
	if quality := source.Unsigned(); quality != nil {
		result.QoS, _ = b.build.quality(join(b.path, "qo_s"), quality, 1)
	}
	var log nspl.ILogModeContext
	place, reason := b.build.place(source), "is the default, and needs QOS 1; with QOS 0 write MODE NO_ACK SEQUENTIAL"
	if mode := source.MqttMode(); mode != nil {
		b.build.mark(join(b.path, "mode"), mode)
		if log, place, reason = mode.LogMode(), b.build.place(mode), "needs SESSION PERSISTENT and QOS 1"; log == nil {
			return result
		}
	}
	if result.Mode = b.build.sourceMode(join(b.path, "mode"), log); log == nil || log.NoAckParallel() == nil {
		if source.CLEAN() != nil || source.Unsigned() != nil && result.QoS == 0 {
			b.build.fault(&failure.InvalidClause{Clause: "MODE ACK", Reason: reason, Place: place})
		}
		result.Persistent, result.QoS = true, 1
	}
	return result
}

func (b sources) VisitZeromqSource(tree nspl.IZeromqSourceContext) model.Source {
	return &model.ZeroMQSource{Client: b.build.folded(join(b.path, "client"), tree.ClientRef())}
}

func (b sources) VisitWebsocketsSource(tree nspl.IWebsocketsSourceContext) model.Source {
	return &model.WebsocketsSource{Client: b.build.folded(join(b.path, "client"), tree.ClientRef())}
}

func (b sources) VisitSyslogSource(tree nspl.ISyslogSourceContext) model.Source {
	return &model.SyslogSource{Client: b.build.folded(join(b.path, "client"), tree.ClientRef())}
}

// instances reads INSTANCES, which is 1 when it is not written.
func (b *builder) instances(path string, tree nspl.IInstancesContext) uint64 {
	if tree == nil {
		return 1
	}
	return b.count(join(path, "instances"), tree.Count())
}

// quality reads an MQTT quality of service up to the highest that its place admits; good tells
// whether it is one.
func (b *builder) quality(path string, tree nspl.IUnsignedContext, highest uint8) (value uint8, good bool) {
	b.mark(path, tree)
	level, err := quantity.Unsigned(b.source(tree))
	if err != nil || level > uint64(highest) {
		b.invalid("quality of service", tree, fmt.Errorf("it must be a whole number up to %d", highest))
		return highest, false
	}
	return uint8(level), true
}

// clientTerms is FROM CLIENT or TO CLIENT, however it gets its schema.
type clientTerms interface {
	antlr.ParserRuleContext
	RequiredUsers() nspl.IRequiredUsersContext
	AckMode() nspl.IAckModeContext
}

func (b *builder) clientSource(path string, tree nspl.IClientSourceContext) model.Source {
	return b.fromClient(path, b.folded(join(path, "schema"), tree.SchemaRef()), tree)
}

func (b *builder) fromClient(path, schema string, tree clientTerms) model.Source {
	b.mark(path, tree)
	result := &model.ClientSource{Schema: schema, Users: b.requiredUsers(path, tree.RequiredUsers())}
	at := join(path, "mode")
	switch mode := b.ackMode(at, tree.AckMode()).(type) {
	case *model.SinkAckParallel:
		result.Mode = &model.AckParallel{Max: mode.Max, Timeout: mode.Timeout, Retry: mode.Retry}
	case *model.SinkAckSequential:
		result.Mode = &model.AckSequential{Timeout: mode.Timeout, Retry: mode.Retry}
	}
	return result
}

func (b *builder) sourceMode(path string, tree nspl.ILogModeContext) model.SourceMode {
	b, tree = filled(b, tree, &nspl.DefaultSourceMode)
	b.mark(path, tree)
	return nspl.VisitLogMode(tree, logModes{b, path})
}

// logModes builds the acknowledgement mode of a source that reads a log.
type logModes part

func (b logModes) VisitAckParallel(mode nspl.IAckParallelContext) model.SourceMode {
	of, wait := filled(b.build, mode.BatchTimeout(), &nspl.DefaultBatchTimeout)
	batch := of.duration(join(b.path, "batch_timeout"), wait.Duration())
	return &model.AckParallel{
		Max:          b.build.most(b.path, mode.Parallel()),
		BatchTimeout: &batch,
		Timeout:      b.build.ackTimeout(b.path, mode.AckTimeout()),
		Retry:        b.build.retry(join(b.path, "retry"), mode.Retry()),
	}
}

func (b logModes) VisitAckSequential(tree nspl.IAckSequentialContext) model.SourceMode {
	return b.build.ackSequential(b.path, tree)
}

func (logModes) VisitNoAckParallel(nspl.INoAckParallelContext) model.SourceMode {
	return &model.NoAckParallel{}
}

func (b *builder) ackSequential(path string, tree nspl.IAckSequentialContext) *model.AckSequential {
	b, tree = filled(b, tree, &nspl.DefaultQueueMode)
	b.mark(path, tree)
	return &model.AckSequential{
		Timeout: b.ackTimeout(path, tree.AckTimeout()), Retry: b.retry(join(path, "retry"), tree.Retry()),
	}
}

func (b *builder) quiesce(path string, tree nspl.IQuiesceModeContext) model.Quiesce {
	b.mark(path, tree)
	return nspl.VisitQuiesceMode(tree, quiesceModes{b, path})
}

// quiesceModes builds what follows ON QUIESCE.
type quiesceModes part

func (quiesceModes) VisitSuspend(nspl.IQuiesceModeContext) model.Quiesce {
	return &model.QuiesceSuspend{}
}

func (b quiesceModes) VisitBufferMaxSize(tree nspl.IQuiesceModeContext) model.Quiesce {
	buffer := &model.QuiesceBuffer{MaxSize: b.build.byteSize(join(b.path, "max_size"), tree.ByteSize())}
	switch {
	case tree.OLDEST() != nil:
		buffer.Overflow = model.OverflowOldest
	case tree.NEWEST() != nil:
		buffer.Overflow = model.OverflowNewest
	}
	return buffer
}

func (quiesceModes) VisitDrop(nspl.IQuiesceModeContext) model.Quiesce {
	return &model.QuiesceDrop{}
}

func (b quiesceModes) VisitRejectRetryAfter(tree nspl.IQuiesceModeContext) model.Quiesce {
	return &model.QuiesceReject{RetryAfter: b.build.duration(join(b.path, "retry_after"), tree.Duration())}
}

func (b *builder) reingestor(tree nspl.ICreateReingestorContext, detached bool) model.Model {
	inputs, collect := b.inputs("", tree.Inputs())
	return &model.Reingestor{
		Name: b.folded("name", tree.FreshName()), Detached: detached,
		Inputs: inputs, Collect: collect, Filter: b.filter(tree.Filter()),
		States: b.states(tree.AllStateDependency()), Routes: b.entryRoutes(tree.AllEntryRoute()),
	}
}

func (b *builder) generator(tree nspl.ICreateGeneratorContext) model.Model {
	return &model.Generator{
		Name: b.folded("name", tree.FreshName()), State: b.folded("state", tree.RelayRef()),
		Interval:  b.duration("interval", tree.Duration()),
		Branching: b.ownBranching(tree.Branching()), Routes: b.setRoutes(tree.AllSetRoute()),
	}
}
