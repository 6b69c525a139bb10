package emit

import (
	"context"

	"nervix/generated/driver"
	"nervix/generated/revision"
	"nervix/runtime/codec/confluent"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/position"
)

// catalogOf instantiates the second client of a sink.
func catalogOf(env *operator.Environment, sink revision.Sink) (*revision.Client, error) {
	if table, is := sink.(*revision.IcebergSink); is {
		return env.Instantiate(&table.Catalog)
	}
	return nil, nil
}

// openSink opens the sink of an emitter, or one that tries with every call; then fault tells why.
func (e *emitter) openSink(ctx context.Context, env *operator.Environment, plan *revision.Emitter) (opened *reopeningSink, fault, err error) {
	declared := driver.UseSink(plan.Sink).Client
	sink := &reopeningSink{emitter: e.host.Identity().Name, lost: e.host.LoseQueued, Opener: operator.Opener[connector.Sink]{
		Client:  func() (*revision.Client, error) { return env.Instantiate(declared) },
		Catalog: func() (*revision.Client, error) { return catalogOf(env, plan.Sink) },
		With: func(ctx context.Context, client *revision.Client) (connector.Sink, error) {
			return e.makeSink(ctx, env, plan, client)
		},
	}}
	switch err := sink.try(ctx); {
	case err == nil:
		return sink, nil, nil
	case operator.Curable(err):
		return sink, sink.because(err), nil
	default:
		return nil, nil, err
	}
}

func (e *emitter) makeSink(ctx context.Context, env *operator.Environment, plan *revision.Emitter, client *revision.Client) (connector.Sink, error) {
	catalog, err := catalogOf(env, plan.Sink)
	if err != nil {
		return nil, err
	}
	config := connector.SinkConfig{
		Domain: env.Revision.Domain, Emitter: e.host.Identity().Name, Sink: plan.Sink, Delivery: plan.Delivery,
		Holding: env.Holding(e.host.Identity()), Notices: e.notices, Client: client, Catalog: catalog, Host: env.HostIdentity, Permit: e.permit,
	}
	use := driver.UseSink(plan.Sink)
	if use.Rows {
		config.Columns = env.Schema(env.Revision.Codecs[plan.Codec].Schema).Fields
	}
	kafka, is := plan.Sink.(*revision.KafkaSink)
	if !is {
		return env.Connectors.Sink(ctx, use.Name, config)
	}
	if kafka.Positions != "" {
		config.Written = &position.Set{}
		config.OfPeer = position.OfPeer
		if env.Ownership != nil {
			config.Ownership = env.Ownership(config.Domain, e.host.Identity())
		}
	}
	external := &env.Revision.Codecs[plan.Codec]
	schemas, err := confluent.New(config.Client, external, env.Schema(external.Schema), env.Files())
	if err != nil {
		return nil, err
	}
	framer, err := schemas.Framer(kafka.Topic)
	if err != nil {
		return nil, err
	}
	sink, err := env.Connectors.Sink(ctx, use.Name, config)
	if err != nil || framer == nil {
		return sink, err
	}
	framed := &framedSink{Sink: sink, framer: framer}
	if framer.BySubject() {
		framed.subjects = newSubjects(kafka.Topic, plan.Delivery, func(topic string) headerWriter { return framer.Of(topic) })
	}
	return framed, nil
}
