package ingest

import (
	"context"
	"runtime"

	"nervix/generated/driver"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/codec/format"
	"nervix/runtime/codec/text"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/watermark"
)

// Ingestor is a running source with its task.
type Ingestor struct {
	*node.Task
	work *ingestor
}

// An ingestor that lacked a method of its role would silently have no watermark, or stay paused.
var _ interface {
	operator.Origin
	operator.Timed
} = (*ingestor)(nil)

// New prepares an ingestor and its source, which does not run yet.
func New(ctx context.Context, env *operator.Environment, planned *revision.Node, plan *revision.Ingestor) (*Ingestor, error) {
	external := &env.Revision.Codecs[plan.Codec]
	input := env.Schema(external.Schema)
	builder := node.NewBuilder(env, planned, input)
	host := builder.Host()
	paced, _ := env.Clock.(*clock.Paced)
	work := &ingestor{
		host: host, plan: plan, paced: paced, codec: external,
		listens: env.Shared[planned.Identity], progress: watermark.New(env.Clock, plan.TimestampColumn != nil),
		joins:    joins{resumed: map[joinSide]bool{}, pauses: map[joinSide]int64{}},
		received: operator.NewEdge(env, host.Identity(), metric.None, false), failures: newIngestFailures(env, host.Identity()),
	}
	if driver.UseSource(plan.Source).Client != nil {
		work.link = operator.NewConnection(env, host.Identity())
	}
	work.openLimit()
	builder.Headers, builder.Caseless = true, driver.UseSource(plan.Source).Caseless
	if len(plan.Metadata) > 0 {
		builder.Metadata = &revision.Schema{Fields: plan.Metadata}
	}
	work.filter = builder.Filter(plan.Filter, program.OperationFilterWhere)
	for i := range plan.Routes {
		builder.Output(&plan.Routes[i], program.Schemas{Input: input, Metadata: builder.Metadata}, env.Wall)
	}
	work.refusals = newRefusalRoute(builder, work)
	if dated := input.Fields; plan.TimestampColumn != nil {
		if plan.TimestampMetadata {
			dated = plan.Metadata
		}
		work.checksTime = paced != nil || dated[*plan.TimestampColumn].Nullable
	}
	if err := work.compileDecoder(input); err != nil {
		builder.Fault(err)
	}
	builder.Fault(work.compileShown(input))
	work.positions, work.headers = builder.ReadsMetadata || plan.TimestampMetadata, builder.ReadsHeaders
	work.topic = revision.VisitSource[string](plan.Source, sourcePlace{env.Revision})
	task, err := builder.Finish(work, env.Clock)
	if err != nil {
		return nil, err
	}
	source, err := work.openSource(ctx, planned.Identity, builder.Notices())
	if err != nil {
		return nil, node.OpeningFailure(planned.Identity, err)
	}
	work.source = source
	return &Ingestor{Task: task, work: work}, nil
}

// compileDecoder compiles the codec and keeps the decoder.
func (n *ingestor) compileDecoder(schema *revision.Schema) error {
	decoder, err := format.Decoder(n.codec, schema, n.host.Env().Files())
	if _, plain := n.plan.Source.(*revision.RedisStreamSource); plain {
		text.Untyped(decoder)
	}
	if err == nil {
		err = n.bindSchemas(schema)
	}
	if err == nil {
		decoder = n.schemas.Decoder(decoder)
		decoder = withTombstones(decoder, n.plan.Source)
		n.first, n.spare = decoder, append(n.spare, decoder)
		if decoder.Swelling().Possible {
			n.turns = make(chan struct{}, runtime.GOMAXPROCS(0))
		}
	}
	return err
}

// Assignment tells which consumer of the source takes which partitions; nil for other sources.
func (n *Ingestor) Assignment() map[string]*connector.Assignment {
	if source, is := n.work.source.(connector.Partitioned); is {
		return source.Assignment()
	}
	return nil
}

// AwaitStartup waits until the opened source has reached its startup boundary, or has ended.
func (n *Ingestor) AwaitStartup(ctx context.Context) error {
	select {
	case <-n.work.source.Ready():
		return nil
	case <-n.work.ended:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Readiness returns the state of the connection; nil before the first report.
func (n *Ingestor) Readiness() *operator.Readiness { return n.work.status.Load() }
