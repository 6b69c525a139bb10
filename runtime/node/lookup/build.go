package lookup

import (
	"context"

	"nervix/generated/revision"
	"nervix/runtime/codec/format"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

var _ interface {
	operator.Timed
	operator.Buffering
	operator.External
	operator.Joining
} = (*Lookup)(nil)

// Kind is the operator.Kind of a lookup.
type Kind struct{ Plan *revision.Lookup }

// Needs implements operator.Kind.
func (Kind) Needs() operator.Needs { return 0 }

// SideRelays implements operator.Kind.
func (k Kind) SideRelays() []uint32 { return operator.Relays(k.Plan.MissingRelay) }

// Redates implements operator.Kind.
func (Kind) Redates() bool { return false }

// Restore implements operator.Kind.
func (Kind) Restore(operator.Planned) operator.RestoredTransform { return nil }

// Build implements operator.Kind.
func (k Kind) Build(host operator.Host, b operator.Builder) operator.Transform {
	plan, env, step, notices := k.Plan, host.Env(), host.Identity(), b.Notices()
	schemas, external := b.Input(), &env.Revision.Codecs[plan.Codec]
	routed := schemas
	routed.Right = env.Schema(external.Schema)
	decoder, err := format.Decoder(external, routed.Right, env.Files())
	b.Fault(err)
	b.FailsUnpaired()
	if plan.KeepsMissing {
		routed.Right = operator.Nullable(routed.Right)
	}
	declared := revision.VisitLookupTarget[*uint32](plan.Target, clientOf{})
	l := &Lookup{
		host: host, plan: plan, codec: external, decoder: decoder, inputs: len(schemas.Input.Fields),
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
