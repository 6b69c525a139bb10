package emit

import (
	"cmp"
	"context"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/codec/format"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// Emitter is a running sink with its task.
type Emitter struct {
	*node.Task
	work *emitter
}

// An emitter that lacked a method of a role would silently lose that role.
var _ interface {
	operator.Timed
	operator.Sink
} = (*emitter)(nil)

// soleRelay names the relay of an only input: what an emitter sends is told apart by it.
func soleRelay(env *operator.Environment, inputs []revision.Input) string {
	if len(inputs) != 1 {
		return metric.None
	}
	return env.Relays[inputs[0].Relay].Name
}

// New prepares an emitter and opens its sink.
func New(ctx context.Context, env *operator.Environment, planned *revision.Node, plan *revision.Emitter) (*Emitter, error) {
	external := &env.Revision.Codecs[plan.Codec]
	output := env.Schema(external.Schema)
	input := env.Schema(plan.Schema)
	builder := node.NewBuilder(env, planned, input)
	host := builder.Host()
	work := &emitter{
		host: host, notices: builder.Notices(), plan: plan, width: len(output.Fields), buffer: flush.New(plan.Flush),
		sent: operator.NewEdge(env, host.Identity(), soleRelay(env, plan.Inputs), true), schema: columnar.ArrowSchema(output),
		link:   operator.NewConnection(env, host.Identity()),
		idSeed: idSeed(env.Revision.Domain, host.Identity().Name),
	}
	builder.Need(operator.EmitterNeeds(plan))
	builder.Dependencies(plan.States)
	relays := builder.Inputs(plan.Inputs, plan.Detached, env.Wall)
	schemas := program.Schemas{Input: input, State: builder.State}
	work.construct = builder.Construction(&plan.Construction, schemas, work.target(env, output))
	work.failed = builder.ErrorRoute(&plan.OnError, metric.None, schemas, output, &plan.Flush)
	work.keepsInput, work.inputs = work.failed.Sends(), len(input.Fields)
	encoder, err := encoderOf(plan.Sink, external, output, env.Files())
	if err != nil {
		builder.Fault(err)
	}
	work.encoder, work.format = encoder, format.Name(external)
	task, err := builder.Finish(work, env.Wall)
	if err != nil {
		return nil, err
	}
	work.buffer.Width = work.recordWidth()
	if work.keepsInput {
		work.buffer.Width += work.inputs
		if builder.State != nil {
			work.buffer.Width += len(builder.State.Fields)
		}
	}
	work.origin = newOrigin(work, relays, work.buffer.Width)
	sink, fault, err := work.openSink(ctx, env, plan)
	if err != nil {
		return nil, node.OpeningFailure(planned.Identity, err)
	}
	_, connects := sink.current().(connector.ConnectingSink)
	work.sink, work.connects = sink, connects || fault != nil
	work.stage.policy, work.stage.used = operator.CommitOf(plan.Sink)
	work.stage.used = work.stage.used && !env.Replayed // a replay shows the records one by one
	work.buffer.Lingering.Wake, work.stage.lingering.Wake = host.Urge, host.Urge
	work.offers.bind(sink.current(), plan.Sink, output)
	if fault != nil {
		work.unready(plan, fault, 0, 0)
	}
	return &Emitter{Task: task, work: work}, nil
}

// Readiness returns the state of the connection; nil until the first attempt has ended.
func (e *Emitter) Readiness() *operator.Readiness {
	status := e.work.status.Load()
	if status == nil || status.Ready {
		if err := troubleOf(e.work.sink); err != nil {
			return &operator.Readiness{Err: err, Since: cmp.Or(status, &operator.Readiness{}).Since}
		}
	}
	return status
}

// AdoptFlush applies a new flush policy; pending rows stay. Like Adopt it does not wait.
func (e *Emitter) AdoptFlush(plan *revision.Emitter) {
	e.work.host.Offer(func(context.Context) {
		e.work.plan = plan
		e.work.buffer.SetPolicy(plan.Flush)
		e.work.failed.SetFlush(plan.Flush)
	})
}

// CloseSink releases the connection after the task has stopped.
func (e *Emitter) CloseSink(ctx context.Context) error { return e.work.sink.Close(ctx) }

// Undelivered returns how many records the closed sink had accepted without delivering them.
func (e *Emitter) Undelivered() uint64 { return undeliveredOf(e.work.sink) }
