package node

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
	"nervix/runtime/program"
	"nervix/runtime/report"
)

// refusedSchema is the shape of the ERROR source of ON GENERAL ERROR SEND TO.
var refusedSchema = &revision.Schema{Fields: slices.Concat(shape.RefusedRecord().Fields, errorSchema.Fields)}

// refusalRoute is ON GENERAL ERROR SEND TO. Its rows leave at once.
type refusalRoute struct {
	*output
	source string
}

// refusalRoute returns the route of an ingestor's refused records; nil without one.
func (b *builder) refusalRoute(plan *revision.Ingestor) *refusalRoute {
	policy := plan.GeneralRoute
	if policy == nil {
		return nil
	}
	out, row := b.route(policy.Relay, nil, b.env.Clock)
	out.construct = b.construction(policy.Construction, program.Schemas{Error: refusedSchema}, program.Output(row))
	b.task.errors = append(b.task.errors, out)
	return &refusalRoute{out, strings.TrimSpace(driver.UseSource(plan.Source).Name + " " + revision.VisitSource[string](plan.Source, sourcePlace{b.env.Revision}))}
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
	r := &rows{low: times, high: times, marks: o.task.arrive(times), acks: ack.Shares(shares)}
	r.frame.Rows, r.frame.Now, r.frame.Headers = count, o.clock.Now(), headers
	r.frame.Error = append(o.recordColumns(refused), o.errorColumns(refused)...)
	o.build(ctx, r, refused)
}

func (o *refusalRoute) build(ctx context.Context, r *rows, refused []refusedRecord) {
	result, err := o.construct.Run(&o.task.machine, &r.frame)
	if err != nil {
		for _, part := range o.task.halves(r, err) {
			o.build(ctx, part, refused)
			refused = refused[part.frame.Rows:]
		}
		return
	}
	for i := range result.Errors {
		broken := &result.Errors[i]
		o.task.general(report.GeneralError, refused[broken.Row].reason, 1)
		share := r.acks.Remove(int(broken.Row))
		o.task.countUnbuilt(share, unlessFinal(broken.Failure))
		o.task.logRow(broken, share)
	}
	o.add(ctx, r.gather(o.target.Schema, result.Columns, result.Selected))
}

// recordColumns returns the columns of shape.RefusedRecord.
func (o *refusalRoute) recordColumns(refused []refusedRecord) []arrow.Array {
	builders := make([]array.Builder, len(refusedSchema.Fields)-len(errorSchema.Fields))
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
		if record.position != nil && strings.HasPrefix(o.source, driver.Kafka) {
			text(shape.RefusedRecordSource, driver.Kafka+" "+record.position.Topic) // the ingestor may read several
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
	failed, references := make([]failedRow, len(refused)), make([]string, len(refused))
	for i := range refused {
		fault := codec.Describe(refused[i].reason)
		failed[i] = failedRow{code: report.CodeOf(fault.Cause), operation: refused[i].operation, index: -1, cause: fault.Cause}
		if references[i] = reference(); fault.Field != "" {
			failed[i].fields = []string{fault.Field}
		}
	}
	return errorColumns(report.Name(o.task.identity), o.task.env.Wall.Now(), failed, references)
}
