package node

import (
	"context"
	"errors"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/confluent"
	"nervix/runtime/connector"
	"nervix/runtime/net/socket"
)

// instantiate returns a client of the revision as it is used on this node; nil for none.
func (e *Environment) instantiate(client *uint32) (*revision.Client, error) {
	if client == nil {
		return nil, nil
	}
	return connector.Instantiate(&e.Revision.Clients[*client], e.files())
}

// catalog is instantiate for the second client of a sink.
func (e *Environment) catalog(sink revision.Sink) (*revision.Client, error) {
	if table, is := sink.(*revision.IcebergSink); is {
		return e.instantiate(&table.Catalog)
	}
	return nil, nil
}

// curable reports whether the fault of an opening lies in a client and what it names. Such a node runs
// without its system, shows why and tries again, because a file may appear or be replaced. Everything
// else fails the build.
func curable(err error) bool { return errors.Is(err, failure.ClassExternal) }

// openingFailure tells which step of a build an opening failed in: bound content belongs to resources.
func openingFailure(node revision.Identity, cause error) error {
	step := stepConnector
	if errors.Is(cause, failure.CodeResourceMissing) || errors.Is(cause, failure.CodeUnknownResourceVersion) {
		step = stepResource
	}
	return buildFailure(step, node, cause)
}

// openSource opens the source of an ingestor, or one that keeps trying.
func openSource(ctx context.Context, env *Environment, task *Task, plan *revision.Ingestor, headers, metadata bool) (connector.Source, error) {
	task.notices = newNotices(env, task.identity)
	declared := driver.UseSource(plan.Source).Client
	return newReopeningSource(ctx, task.identity.Name, opener[connector.Source]{
		client: func() (*revision.Client, error) { return env.instantiate(declared) },
		with: func(ctx context.Context, client *revision.Client) (connector.Source, error) {
			return makeSource(ctx, env, task, plan, client, headers, metadata)
		},
	})
}

func makeSource(ctx context.Context, env *Environment, task *Task, plan *revision.Ingestor, client *revision.Client, headers, metadata bool) (connector.Source, error) {
	identity := task.identity
	config := connector.SourceConfig{
		Domain: env.Revision.Domain, Ingestor: identity.Name, Source: plan.Source, Delivery: plan.Delivery, Quiesce: plan.Quiesce, Progress: task.progress,
		Headers: headers, Metadata: metadata, Clock: env.Clock, Origin: env.Revision.Origin, Holding: env.holding(identity), Backlog: env.Backlogs[identity],
		Sessions: env.Sessions, Notices: task.notices, Client: client, Host: env.HostIdentity,
	}
	if n, is := task.work.(*ingestor); is {
		config.Window = &n.window
	}
	if env.Ownership != nil {
		config.Ownership = env.Ownership(config.Domain, task.unit.Name)
	}
	if env.Rewind != nil {
		config.Rewind = env.Rewind(config.Domain, task.unit.Name)
	}
	use := driver.UseSource(plan.Source)
	var err error
	config.Framing = connector.FramingOf(&env.Revision.Codecs[plan.Codec])
	if use.Endpoint != nil {
		config.Endpoint, config.Secrets = &env.Revision.Endpoints[*use.Endpoint], env.Secrets
		config.Signaling, err = socket.Compile(config.Endpoint.Signaling, env.files())
	} else if use.Client != nil {
		config.Signaling, err = socket.Compile(env.Revision.Clients[*use.Client].Signaling, env.files())
	}
	if err != nil {
		return nil, err
	}
	config.Offsets = env.Offsets[identity]
	return env.Connectors.Source(ctx, use.Name, config)
}

// openSink opens the sink of an emitter, or one that tries with every call; then fault tells why.
func openSink(ctx context.Context, env *Environment, task *Task, plan *revision.Emitter) (opened *reopeningSink, fault, err error) {
	task.notices = newNotices(env, task.identity)
	declared := driver.UseSink(plan.Sink).Client
	sink := &reopeningSink{emitter: task.identity.Name, lost: task.loseQueued, opener: opener[connector.Sink]{
		client:  func() (*revision.Client, error) { return env.instantiate(declared) },
		catalog: func() (*revision.Client, error) { return env.catalog(plan.Sink) },
		with: func(ctx context.Context, client *revision.Client) (connector.Sink, error) {
			return makeSink(ctx, env, task, plan, client)
		},
	}}
	switch err := sink.try(ctx); {
	case err == nil:
		return sink, nil, nil
	case curable(err):
		return sink, sink.because(err), nil
	default:
		return nil, nil, err
	}
}

func makeSink(ctx context.Context, env *Environment, task *Task, plan *revision.Emitter, client *revision.Client) (connector.Sink, error) {
	catalog, err := env.catalog(plan.Sink)
	if err != nil {
		return nil, err
	}
	config := connector.SinkConfig{
		Domain: env.Revision.Domain, Emitter: task.identity.Name, Sink: plan.Sink, Delivery: plan.Delivery,
		Holding: env.holding(task.identity), Notices: task.notices, Client: client, Catalog: catalog, Host: env.HostIdentity,
	}
	use := driver.UseSink(plan.Sink)
	if use.Rows {
		config.Columns = env.Schema(env.Revision.Codecs[plan.Codec].Schema).Fields
	}
	kafka, is := plan.Sink.(*revision.KafkaSink)
	if !is {
		return env.Connectors.Sink(ctx, use.Name, config)
	}
	external := &env.Revision.Codecs[plan.Codec]
	schemas, err := confluent.New(config.Client, external, env.Schema(external.Schema), env.files())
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
