package node

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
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
func openSource(ctx context.Context, env *Environment, task *Task, plan *revision.Ingestor, headers bool) (connector.Source, error) {
	task.notices = newNotices(env, task.identity)
	open := func(ctx context.Context) (connector.Source, error) {
		return makeSource(ctx, env, task, plan, headers)
	}
	opened, err := open(ctx)
	if curable(err) {
		return &unopenedSource{ingestor: task.identity.Name, open: open, fault: err, ready: make(chan struct{})}, nil
	}
	return opened, err
}

func makeSource(ctx context.Context, env *Environment, task *Task, plan *revision.Ingestor, headers bool) (connector.Source, error) {
	identity := task.identity
	config := connector.SourceConfig{
		Domain: env.Revision.Domain, Ingestor: identity.Name, Source: plan.Source, Delivery: plan.Delivery, Quiesce: plan.Quiesce, Progress: task.progress,
		Headers: headers, Clock: env.Clock, Origin: env.Revision.Origin, Holding: env.holding(identity), Backlog: env.Backlogs[identity],
		Sessions: env.Sessions, Notices: task.notices,
	}
	use := driver.UseSource(plan.Source)
	var err error
	if config.Client, err = env.instantiate(use.Client); err != nil {
		return nil, err
	}
	config.Framing = framing(&env.Revision.Codecs[plan.Codec])
	if use.Endpoint != nil {
		config.Endpoint = &env.Revision.Endpoints[*use.Endpoint]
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

// unopenedSource is a source whose client could not be used. It says why and tries again.
type unopenedSource struct {
	ingestor string
	open     func(context.Context) (connector.Source, error)
	fault    error // of the last try; it belongs to Run
	ready    chan struct{}
	once     sync.Once
	opened   atomic.Pointer[connector.Source]
}

// Ready is closed once the first failure is reported.
func (s *unopenedSource) Ready() <-chan struct{} { return s.ready }

// Run opens the source, however often it takes, and runs it.
func (s *unopenedSource) Run(ctx context.Context, admission connector.Admission) error {
	backoff := connector.NewBackoff(connector.DefaultRetry)
	for {
		delay := backoff.Next()
		admission.Unready((&failure.SourceNotStarted{Ingestor: s.ingestor}).WithCause(s.fault), delay)
		s.once.Do(func() { close(s.ready) })
		if !clock.Sleep(ctx, delay) {
			return nil
		}
		opened, err := s.open(ctx)
		switch {
		case err == nil:
			s.opened.Store(&opened)
			return opened.Run(ctx, admission)
		case !curable(err):
			return err
		}
		s.fault = err
	}
}

// Assignment is that of the opened source; nil as long as there is none.
func (s *unopenedSource) Assignment() *connector.Assignment {
	opened := s.opened.Load()
	if opened == nil {
		return nil
	}
	partitioned, is := (*opened).(connector.Partitioned)
	if !is {
		return nil
	}
	return partitioned.Assignment()
}

// openSink opens the sink of an emitter, or one that tries with every delivery; then fault tells why.
func openSink(ctx context.Context, env *Environment, task *Task, plan *revision.Emitter) (opened connector.Sink, fault, err error) {
	task.notices = newNotices(env, task.identity)
	open := func(ctx context.Context) (connector.Sink, error) { return makeSink(ctx, env, task, plan) }
	opened, err = open(ctx)
	if curable(err) {
		waiting := &unopenedSink{emitter: task.identity.Name, open: open}
		return waiting, waiting.because(err), nil
	}
	return opened, nil, err
}

func makeSink(ctx context.Context, env *Environment, task *Task, plan *revision.Emitter) (connector.Sink, error) {
	config := connector.SinkConfig{
		Domain: env.Revision.Domain, Emitter: task.identity.Name, Sink: plan.Sink, Delivery: plan.Delivery,
		Holding: env.holding(task.identity), Notices: task.notices,
	}
	use := driver.UseSink(plan.Sink)
	if use.Rows {
		config.Columns = env.Schema(env.Revision.Codecs[plan.Codec].Schema).Fields
	}
	var err error
	if config.Client, err = env.instantiate(use.Client); err != nil {
		return nil, err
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
	return &framedSink{Sink: sink, framer: framer}, nil
}
