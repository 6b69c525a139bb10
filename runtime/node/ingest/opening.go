package ingest

import (
	"context"

	"nervix/generated/driver"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/net/socket"
	"nervix/runtime/node/operator"
)

// openSource opens the source of an ingestor, or one that keeps trying. The unit also names the partition.
func (n *ingestor) openSource(ctx context.Context, unit revision.Identity, notices *connector.Notices) (connector.Source, error) {
	env, plan := n.host.Env(), n.plan
	declared := driver.UseSource(plan.Source).Client
	return newReopeningSource(ctx, n.host.Identity().Name, operator.Opener[connector.Source]{
		Client: func() (*revision.Client, error) { return env.Instantiate(declared) },
		With: func(ctx context.Context, client *revision.Client) (connector.Source, error) {
			return n.makeSource(ctx, unit, notices, client)
		},
	})
}

func (n *ingestor) makeSource(ctx context.Context, unit revision.Identity, notices *connector.Notices, client *revision.Client) (connector.Source, error) {
	env, plan, identity := n.host.Env(), n.plan, n.host.Identity()
	config := connector.SourceConfig{
		Domain: env.Revision.Domain, Ingestor: identity.Name, Source: plan.Source, Delivery: plan.Delivery, Quiesce: plan.Quiesce, Progress: n.progress,
		Headers: n.headers, Metadata: n.positions, Clock: env.Clock, Origin: env.Revision.Origin, Holding: env.Holding(identity), Backlog: env.Backlogs[identity],
		Sessions: env.Sessions, Notices: notices, Client: client, Host: env.HostIdentity, Limit: &n.limit, Upgrading: env.Upgrading,
	}
	if env.Ownership != nil {
		config.Ownership = env.Ownership(config.Domain, unit)
	}
	if env.Rewind != nil {
		config.Rewind = env.Rewind(config.Domain, unit.Name)
	}
	use := driver.UseSource(plan.Source)
	var err error
	if plan.Rewind != nil {
		config.Rewound = *plan.Rewind
	}
	config.Codec, config.Schema, config.Originals = n.codec, env.Schema(n.codec.Schema), n.checksTime && n.refusals != nil
	config.Retained = func(bytes int64) {
		labels := metric.TargetLabels{Domain: config.Domain, TargetKind: identity.Kind.String(), Target: identity.Name}
		env.Metrics.RetainedWalBytes.With(labels).Set(float64(bytes))
	}
	drops := env.Drops // a WebSocket outlives the task, and must not keep it in memory
	domain := config.Domain
	config.Dropped = func(records int) { drops.Add(domain, identity, records) }
	config.Framing = connector.FramingOf(&env.Revision.Codecs[plan.Codec])
	if use.Endpoint != nil {
		config.Endpoint, config.Secrets = &env.Revision.Endpoints[*use.Endpoint], env.Secrets
		config.Signaling, err = socket.Compile(config.Endpoint.Signaling, env.Files())
	} else if use.Client != nil {
		config.Signaling, err = socket.Compile(env.Revision.Clients[*use.Client].Signaling, env.Files())
	}
	if err != nil {
		return nil, err
	}
	config.Offsets = env.Offsets[identity]
	return env.Connectors.Source(ctx, use.Name, config)
}
