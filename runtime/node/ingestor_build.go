package node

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
	"nervix/runtime/program"
	"nervix/runtime/watermark"
)

// Ingestor is a running source with its task.
type Ingestor struct {
	*Task
	work *ingestor
}

// NewIngestor prepares an ingestor and its source, which does not run yet.
func NewIngestor(ctx context.Context, env *Environment, planned *revision.Node, plan *revision.Ingestor) (*Ingestor, error) {
	task := newTask(env, planned.Identity)
	external := &env.Revision.Codecs[plan.Codec]
	builder := &builder{env: env, task: task, planned: planned, input: env.Schema(external.Schema)}
	paced, _ := env.Clock.(*clock.Paced)
	work := &ingestor{
		task: task, plan: plan, paced: paced, codec: external,
		received: newEdge(env, task.identity, metric.None, false), failures: newIngestFailures(env, task.identity),
	}
	if driver.UseSource(plan.Source).Client != nil {
		work.link = newConnection(env, task.identity)
	}
	task.listens = env.Shared[planned.Identity]
	task.work, task.source, task.progress = work, work, watermark.New(env.Clock, plan.TimestampColumn != nil)
	work.openWindow()
	builder.headers, builder.caseless = true, driver.UseSource(plan.Source).Caseless
	if len(plan.Metadata) > 0 {
		builder.metadata = &revision.Schema{Fields: plan.Metadata}
	}
	work.filter = builder.filter(plan.Filter, program.OperationFilterWhere)
	for i := range plan.Routes {
		builder.output(&plan.Routes[i], program.Schemas{Input: builder.input, Metadata: builder.metadata}, env.Wall)
	}
	work.refusals = builder.refusalRoute(plan)
	work.checksTime = plan.TimestampColumn != nil && (paced != nil || builder.input.Fields[*plan.TimestampColumn].Nullable)
	if err := work.compileDecoder(builder.input); err != nil {
		builder.fault(err)
	}
	builder.fault(work.compileShown(builder.input))
	work.positions, work.headers = builder.readsMetadata, builder.readsHeaders
	work.topic = revision.VisitSource[string](plan.Source, sourcePlace{env.Revision})
	if builder.err != nil {
		return nil, builder.err
	}
	source, err := openSource(ctx, env, task, plan, work.headers, work.positions)
	if err != nil {
		return nil, openingFailure(planned.Identity, err)
	}
	work.source = source
	return &Ingestor{Task: task, work: work}, nil
}

// compileDecoder compiles the codec and keeps the decoder.
func (n *ingestor) compileDecoder(schema *revision.Schema) error {
	decoder, err := format.Decoder(n.codec, schema, n.task.env.files())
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
func (n *Ingestor) Readiness() *Readiness { return n.work.status.Load() }
