package node

import (
	"cmp"
	"context"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/codec/format"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node/flush"
	"nervix/runtime/program"
)

// Emitter is a running sink with its task.
type Emitter struct {
	*Task
	work *emitter
}

// soleRelay names the relay of an only input: what an emitter sends is told apart by it.
func soleRelay(env *Environment, inputs []revision.Input) string {
	if len(inputs) != 1 {
		return metric.None
	}
	return env.Relays[inputs[0].Relay].Name
}

// NewEmitter prepares an emitter and opens its sink.
func NewEmitter(ctx context.Context, env *Environment, planned *revision.Node, plan *revision.Emitter) (*Emitter, error) {
	task := newTask(env, planned.Identity)
	external := &env.Revision.Codecs[plan.Codec]
	output := env.Schema(external.Schema)
	builder := &builder{env: env, task: task, planned: planned, input: env.Schema(plan.Schema)}
	work := &emitter{
		task: task, plan: plan, width: len(output.Fields), buffer: flush.New(plan.Flush),
		sent: newEdge(env, task.identity, soleRelay(env, plan.Inputs), true), schema: columnar.ArrowSchema(output),
		link: newConnection(env, task.identity),
	}
	task.work, task.timed, task.clock = work, work, env.Wall
	builder.dependencies(plan.States)
	builder.inputs(plan.Inputs, plan.Detached, task.clock)
	schemas := program.Schemas{Input: builder.input, State: builder.state}
	work.construct = builder.construction(&plan.Construction, schemas, work.target(env, output))
	work.failed = builder.errorRoute(&plan.OnError, metric.None, schemas, output, &plan.Flush)
	work.keepsInput, work.inputs = work.failed.send != nil, len(builder.input.Fields)
	encoder, err := encoderOf(plan.Sink, external, output, env.files())
	if err != nil {
		builder.fault(err)
	}
	work.encoder, work.format = encoder, format.Name(external)
	if builder.err != nil {
		return nil, builder.err
	}
	work.buffer.Width = work.recordWidth()
	if work.keepsInput {
		work.buffer.Width += work.inputs
		if builder.state != nil {
			work.buffer.Width += len(builder.state.Fields)
		}
	}
	work.origin = newOrigin(work, work.buffer.Width)
	sink, fault, err := openSink(ctx, env, task, plan)
	if err != nil {
		return nil, openingFailure(planned.Identity, err)
	}
	_, connects := sink.current().(connector.ConnectingSink)
	work.sink, work.connects = sink, connects || fault != nil
	work.stage.policy, work.stage.used = commitOf(env, plan.Sink)
	work.buffer.Lingering.Wake, work.stage.lingering.Wake = task.urge, task.urge
	work.offers.bind(sink.current(), plan.Sink, output)
	if fault != nil {
		work.unready(plan, fault, 0, 0)
	}
	return &Emitter{Task: task, work: work}, nil
}

// Readiness returns the state of the connection; nil until the first attempt has ended.
func (e *Emitter) Readiness() *Readiness {
	status := e.work.status.Load()
	if status == nil || status.Ready {
		if err := troubleOf(e.work.sink); err != nil {
			return &Readiness{Err: err, Since: cmp.Or(status, &Readiness{}).Since}
		}
	}
	return status
}

// AdoptFlush applies a new flush policy; pending rows stay. Like Adopt it does not wait.
func (e *Emitter) AdoptFlush(plan *revision.Emitter) {
	e.offer(func(context.Context) {
		e.work.plan = plan
		e.work.buffer.SetPolicy(plan.Flush)
		if send := e.work.failed.send; send != nil {
			send.buffer.SetPolicy(plan.Flush) // error records follow the flush of their route
		}
	})
}

// CloseSink releases the connection after the task has stopped.
func (e *Emitter) CloseSink(ctx context.Context) error { return e.work.sink.Close(ctx) }

// Undelivered returns how many records the closed sink had accepted without delivering them.
func (e *Emitter) Undelivered() uint64 { return undeliveredOf(e.work.sink) }
