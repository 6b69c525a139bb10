package ingest

import (
	"context"
	"encoding/base64"
	"slices"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/driver"
	"nervix/generated/revision"
	"nervix/generated/shape"
	"nervix/runtime/ack"
	"nervix/runtime/codec"
	"nervix/runtime/columnar"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/report"
)

// recordSchema is the part of refusedSchema that tells of the record.
var recordSchema = shape.RefusedRecord()

// refusedSchema is the shape of the ERROR source of ON GENERAL ERROR SEND TO.
var refusedSchema = &revision.Schema{Fields: slices.Concat(recordSchema.Fields, shape.ErrorRecord().Fields)}

// refusalRoute is ON GENERAL ERROR SEND TO. Its rows leave at once.
type refusalRoute struct {
	operator.Route
	of        *ingestor
	host      *node.Host
	construct *program.Construction
	source    string
}

// newRefusalRoute returns the route of an ingestor's refused records; nil without one.
func newRefusalRoute(b *node.Builder, n *ingestor) *refusalRoute {
	plan, env := n.plan, n.host.Env()
	policy := plan.GeneralRoute
	if policy == nil {
		return nil
	}
	row := env.Schema(env.Revision.Relays[policy.Relay].Schema)
	return &refusalRoute{
		Route: b.SideRoute(policy.Relay), of: n, host: n.host,
		construct: b.Construction(policy.Construction, program.Schemas{Error: refusedSchema}, program.Output(row)),
		source:    strings.TrimSpace(driver.UseSource(plan.Source).Name + " " + revision.VisitSource[string](plan.Source, sourcePlace{env.Revision})),
	}
}

// sourcePlace visits a source and returns what it reads in its system.
type sourcePlace struct{ *revision.ExecutionRevision }

func (p sourcePlace) VisitEndpointSource(s *revision.EndpointSource) string {
	return p.Endpoints[s.Endpoint].Path
}
func (sourcePlace) VisitKafkaSource(s *revision.KafkaSource) string       { return s.Topic }
func (sourcePlace) VisitMQTTSource(s *revision.MQTTSource) string         { return s.Topic }
func (sourcePlace) VisitNatsSource(s *revision.NatsSource) string         { return s.Subject }
func (sourcePlace) VisitRedisSource(s *revision.RedisSource) string       { return s.Channel }
func (sourcePlace) VisitRabbitMQSource(s *revision.RabbitMQSource) string { return s.Queue }
func (sourcePlace) VisitSQSSource(s *revision.SQSSource) string           { return s.Queue }
func (sourcePlace) VisitPulsarSource(s *revision.PulsarSource) string     { return s.Topic }

func (sourcePlace) VisitJetStreamSource(s *revision.JetStreamSource) string     { return s.Stream }
func (sourcePlace) VisitRedisStreamSource(s *revision.RedisStreamSource) string { return s.Stream }
func (sourcePlace) VisitFileSource(s *revision.FileSource) string               { return s.Location }

func (sourcePlace) VisitPostgresSource(s *revision.PostgresSource) string { return s.Publication }

func (p sourcePlace) VisitZeroMQSource(s *revision.ZeroMQSource) string {
	return p.Clients[s.Client].Name
}

// A listener reads no place, so a record from a file has no peer_addr.
func (sourcePlace) VisitSyslogSource(*revision.SyslogSource) string { return "" }

func (p sourcePlace) VisitPrometheusSource(s *revision.PrometheusSource) string {
	return p.Clients[s.Client].Name
}

func (p sourcePlace) VisitClientSource(s *revision.ClientSource) string {
	return p.Schemas[s.Exchange.Schema].Name
}

// A URL may hold a login, so a web source is named by its client.
func (p sourcePlace) VisitHTTPSource(s *revision.HTTPSource) string { return p.Clients[s.Client].Name }

func (p sourcePlace) VisitWebsocketsSource(s *revision.WebsocketsSource) string {
	return p.Clients[s.Client].Name
}

// send publishes a row for each record, with its share. A row that cannot be built is logged and counted.
func (o *refusalRoute) send(ctx context.Context, refused []refusedRecord) {
	count := len(refused)
	times, shares, headers := make([]int64, count), make([]ack.Share, count), &header.Rows{}
	for i := range refused {
		times[i], shares[i] = refused[i].arrived, refused[i].share
		headers.Row, headers.Lists = append(headers.Row, int32(i)), append(headers.Lists, refused[i].headers)
	}
	r := &operator.Rows{Low: times, High: times, Marks: o.of.arrive(times), Acks: ack.Shares(shares)}
	r.Frame.Rows, r.Frame.Now, r.Frame.Headers = count, o.host.Env().Clock.Now(), headers
	r.Frame.Error = append(o.recordColumns(refused), o.errorColumns(refused)...)
	o.build(ctx, r, refused)
}

func (o *refusalRoute) build(ctx context.Context, r *operator.Rows, refused []refusedRecord) {
	result, err := o.construct.Run(o.host.Machine(), &r.Frame)
	if err != nil {
		for _, part := range o.host.Halves(r, err) {
			o.build(ctx, part, refused)
			refused = refused[part.Frame.Rows:]
		}
		return
	}
	for i := range result.Errors {
		broken := &result.Errors[i]
		o.host.General(report.GeneralError, refused[broken.Row].reason, 1)
		o.host.LogUnbuilt(broken, r.Acks.Remove(int(broken.Row)))
	}
	o.Add(ctx, r.Gather(o.Relay().Schema, result.Columns, result.Selected))
}

// recordColumns returns the columns of shape.RefusedRecord.
func (o *refusalRoute) recordColumns(refused []refusedRecord) []arrow.Array {
	builders := make([]array.Builder, len(recordSchema.Fields))
	for i := range builders {
		builders[i] = array.NewBuilder(memory.DefaultAllocator, columnar.ArrowType(refusedSchema.Fields[i].Type))
	}
	text := func(column int, value string) {
		builders[column].(*array.StringBuilder).Append(strings.ToValidUTF8(value, "\ufffd"))
	}
	exact := builders[shape.RefusedRecordBytes].(*array.ListBuilder)
	partition, offset := builders[shape.RefusedRecordPartition].(*array.Int32Builder), builders[shape.RefusedRecordOffset].(*array.Int64Builder)
	for i := range refused {
		record := &refused[i]
		text(shape.RefusedRecordPayload, string(record.payload))
		text(shape.RefusedRecordPayloadBase64, base64.StdEncoding.EncodeToString(record.payload))
		if system, _, _ := strings.Cut(o.source, " "); record.position != nil && (system == driver.Kafka || system == driver.File) {
			text(shape.RefusedRecordSource, system+" "+record.position.Topic) // the ingestor may read several
		} else {
			text(shape.RefusedRecordSource, o.source)
		}
		text(shape.RefusedRecordReason, record.reason.Error())
		exact.Append(true)
		exact.ValueBuilder().(*array.Uint8Builder).AppendValues(record.payload, nil)
		if record.position == nil || record.position.Partition == connector.NoPartition {
			partition.AppendNull()
			offset.AppendNull()
		} else {
			partition.Append(record.position.Partition)
			offset.Append(record.position.Offset)
		}
	}
	columns := make([]arrow.Array, len(builders))
	for i, builder := range builders {
		columns[i] = builder.NewArray()
	}
	return columns
}

// errorColumns returns the columns of shape.ErrorRecord.
func (o *refusalRoute) errorColumns(refused []refusedRecord) []arrow.Array {
	failed := make([]operator.FailedRow, len(refused))
	for i := range refused {
		fault := codec.Describe(refused[i].reason)
		failed[i] = operator.FailedRow{Code: report.CodeOf(fault.Cause), Operation: refused[i].operation, Index: -1, Cause: fault.Cause}
		if fault.Field != "" {
			failed[i].Fields = []string{fault.Field}
		}
	}
	return o.host.ErrorColumns(failed)
}
