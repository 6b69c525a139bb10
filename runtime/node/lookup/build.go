package lookup

import (
	"context"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/codec"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/report"
	"nervix/runtime/stopwatch"
)

// Host is what a lookup needs of its task, because it waits on the goroutine of that task.
type Host interface {
	operator.Host
	Watch() *stopwatch.Watch
	// Queued returns the number of batches in the inboxes.
	Queued() int
	// Draining reports whether a drain waits for the task. It is safe for concurrent use.
	Draining() bool
	// BeforeWait publishes what the routes hold, and shows drains and metrics what is left.
	BeforeWait(ctx context.Context)
	GiveUpAll(batches []*batch.Batch, err error)
	// Abandon fails rows although the task goes on, and tells of those that no source delivers again.
	Abandon(ctx context.Context, b *batch.Batch)
	General(kind report.Kind, err error, rows int)
	CountGeneral()
}

// A kind that lacks a method of its role would silently have no timers, or let barriers pass.
var _ interface {
	operator.Timed
	operator.Buffering
	operator.External
	operator.Joining
} = (*Lookup)(nil)

// New builds a lookup whose answers a decoder reads. The schemas are what its key can read, and routed what its routes can.
func New(host Host, b operator.Builder, plan *revision.Lookup, decoder codec.Decoder, notices *connector.Notices, schemas, routed program.Schemas) *Lookup {
	env, step := host.Env(), host.Identity()
	declared := revision.VisitLookupTarget[*uint32](plan.Target, clientOf{})
	l := &Lookup{
		host: host, plan: plan, codec: &env.Revision.Codecs[plan.Codec], decoder: decoder, inputs: len(schemas.Input.Fields),
		buffer: flush.New(revision.Flush{}), client: &env.Revision.Clients[*declared],
	}
	l.right = env.Schema(l.codec.Schema)
	for _, field := range l.right.Fields {
		l.nulls = append(l.nulls, columnar.Nulls(columnar.ArrowType(field.Type), 1))
	}
	l.keys = b.Values(&plan.Key, schemas, program.OperationJoin)
	if plan.MissingRelay != nil {
		l.missingTo = b.SideRoute(*plan.MissingRelay)
	}
	l.keySchema = b.DerivedRoutes(routed)
	l.link = link{host: host, client: l.client.Name, backoff: connector.NewBackoff(retry), gauge: operator.NewConnection(env, step)}
	l.link.opener = operator.Opener[connector.Asker]{
		Client: func() (*revision.Client, error) { return env.Instantiate(declared) },
		With: func(_ context.Context, client *revision.Client) (connector.Asker, error) {
			return env.Connectors.Asker(connector.AskerConfig{
				Domain: env.Revision.Domain, Join: step.Name, Target: plan.Target, Client: client, Codec: l.codec, Notices: notices,
			})
		},
	}
	l.counts.open(env, step)
	return l
}

// clientOf visits a target and returns the index of its client.
type clientOf struct{}

func (clientOf) VisitPostgresLookup(t *revision.PostgresLookup) *uint32 { return &t.Client }
func (clientOf) VisitRedisLookup(t *revision.RedisLookup) *uint32       { return &t.Client }
func (clientOf) VisitHTTPLookup(t *revision.HTTPLookup) *uint32         { return &t.Client }

// SameAs lets only the routes change, so the cache and the connection stay right.
func (l *Lookup) SameAs(next operator.Transform) bool {
	other, same := next.(*Lookup)
	if !same || (l.missingTo == nil) != (other.missingTo == nil) || l.missingTo != nil && l.missingTo.Relay() != other.missingTo.Relay() {
		return false
	}
	// Indexes differ between revisions, so what they stand for is compared.
	plan, decoding := other.plan.Clone(), *other.codec
	plan.Codec, plan.MissingRelay, decoding.Schema = l.plan.Codec, l.plan.MissingRelay, l.codec.Schema
	*revision.VisitLookupTarget[*uint32](plan.Target, clientOf{}) = *revision.VisitLookupTarget[*uint32](l.plan.Target, clientOf{})
	return plan.Equal(l.plan) && decoding.Equal(l.codec) && other.right.Equal(l.right) && other.client.Equal(l.client)
}

// Adopt implements operator.Transform.
func (l *Lookup) Adopt(next operator.Transform) {
	other := next.(*Lookup)
	l.keys, l.keySchema = other.keys, other.keySchema
}
