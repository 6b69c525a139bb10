package node

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/program"
)

// processor runs what all relay-consuming processors share: source predicates, the filter, the
// node operation and the routes.
type processor struct {
	transform
	task   *Task
	filter *program.Filter
	// keySchema is the branch schema when some program reads the key; nil otherwise.
	keySchema *revision.Schema
	// derivesKey tells that the rows which the transform makes get key columns.
	derivesKey bool
}

// transform is what distinguishes one kind of processor.
type transform interface {
	hooks
	// process handles the selected rows and takes over their shares.
	process(ctx context.Context, r *rows)
	// sameAs reports whether next differs only in what adopt takes over. It runs beside the task,
	// so it must not read what adopt writes.
	sameAs(next transform) bool
	// adopt takes over the hot-applicable values of a transform that sameAs accepted.
	adopt(next transform)
}

// NewProcessor prepares the task of a processor.
func NewProcessor(env *Environment, planned *revision.Node, plan *revision.Processor) (*Task, error) {
	task := newTask(env, planned.Identity)
	b := &processorBuilder{
		builder: builder{env: env, task: task, planned: planned, input: env.Schema(plan.Schema), key: env.branchSchema(planned.Branch)},
		plan:    plan, work: &processor{task: task},
	}
	task.work = b.work
	b.work.transform = revision.VisitProcessorOperation[transform](plan.Operation, b)
	b.work.keySchema = b.keyIf(b.readsKey)
	task.key, task.branches, task.branchName = b.key, env.Registry(planned.Branch), branchOf(env.Revision, planned)
	if own, is := b.work.transform.(timed); is && task.timed == nil {
		task.timed = processorTimers{task, own}
	}
	task.stateful, _ = b.work.transform.(stateful)
	if task.stateful != nil {
		task.meaning = meaningOf(planned)
		task.keep(newWriteAhead())
	}
	return task, b.err
}

// processorBuilder visits a plan and builds its transform. Each kind calls inputSide, then routes or derivedRoutes.
type processorBuilder struct {
	builder
	plan *revision.Processor
	work *processor
}

// inputSide adds dependencies, inputs and the filter. It returns what programs over the input can read.
func (b *processorBuilder) inputSide() program.Schemas {
	b.dependencies(b.plan.States)
	b.inputs(b.plan.Inputs, b.plan.Detached, b.env.Clock)
	b.work.filter = b.filter(b.plan.Filter, program.OperationFilterWhere)
	return program.Schemas{Input: b.input, Left: b.left, Right: b.right, Branch: b.key, State: b.state}
}

// routes adds routes that run over the input rows.
func (b *processorBuilder) routes(schemas program.Schemas, flushes clock.Clock) {
	for i := range b.plan.Routes {
		b.output(&b.plan.Routes[i], schemas, flushes)
	}
}

// derivedRoutes adds routes that run over rows which the transform makes. It returns the branch schema if they
// read the key, and nil otherwise. The input rows need no key columns for them.
func (b *processorBuilder) derivedRoutes(schemas program.Schemas) *revision.Schema {
	return b.derivedRoutesOf(func(*revision.Route) program.Schemas { return schemas })
}

// derivedRoutesOf is derivedRoutes for a transform that makes other rows for each route.
func (b *processorBuilder) derivedRoutesOf(schemas func(*revision.Route) program.Schemas) *revision.Schema {
	inputReadsKey := b.readsKey
	b.readsKey = false
	for i := range b.plan.Routes {
		b.output(&b.plan.Routes[i], schemas(&b.plan.Routes[i]), b.env.Clock)
	}
	keySchema := b.keyIf(b.readsKey)
	b.readsKey, b.work.derivesKey = inputReadsKey, keySchema != nil
	return keySchema
}

// SideRelays returns the relays that an operation publishes to apart from its routes. A drain must cover them.
func SideRelays(plan revision.ProcessorOperation) []uint32 {
	return revision.VisitProcessorOperation[[]uint32](plan, sideRelays{})
}

// sideRelays is the visitor of SideRelays.
type sideRelays struct{}

func (p *processor) consume(ctx context.Context, input int, b *batch.Batch, state []arrow.Array) {
	r := p.task.begin(b, state)
	defer p.task.end()
	if p.task.writeAhead == nil {
		p.run(ctx, input, r)
		return
	}
	p.task.changeState(ctx, func() {
		// Only the callback of a guest tells which rows its state takes over.
		if _, decides := p.transform.(*guestProcessor); decides || !p.task.isAsked(needsPositions) || r.acks.Unawaited(b.Rows) == b.Rows {
			p.run(ctx, input, r)
			return
		}
		p.task.takeOver(r)
		if r.count() > 0 {
			p.run(ctx, input, r)
		}
		for _, key := range b.Keys.Table {
			key.Unpin()
		}
	})
}

func (p *processor) run(ctx context.Context, input int, r *rows) {
	if (p.keySchema != nil || p.derivesKey) && r.keys.Row != nil && tooMany(r.frame.Rows, widestKey(r.keys)) {
		for _, part := range p.task.halves(r, program.ErrSplit) {
			p.run(ctx, input, part)
		}
		return
	}
	if c, is := p.transform.(*correlator); is {
		c.place(input, &r.frame)
	}
	if p.keySchema != nil {
		r.frame.Branch = branchColumns(p.keySchema, r.keys, r.frame.Rows)
	}
	if !p.task.restrict(p.task.inputs[input].where, r) || !p.task.restrict(p.filter, r) {
		return
	}
	p.process(ctx, r)
}

// restrict applies a predicate and reports whether rows are left. A nil predicate keeps all.
func (t *Task) restrict(filter *program.Filter, r *rows) bool {
	if filter == nil {
		return true
	}
	result, err := filter.Run(&t.machine, &r.frame)
	if err != nil {
		t.failAll(r, err)
		return false
	}
	r.restrict(&result, t.logRow)
	return r.count() > 0
}

// fanOut runs every route over the rows and takes over their shares.
func (t *Task) fanOut(ctx context.Context, r *rows) {
	r.acks.Fork(len(t.outputs) - 1)
	for i, out := range t.outputs {
		routed := r
		if i < len(t.outputs)-1 {
			routed = r.fork()
		}
		out.run(ctx, routed)
	}
}

// processorTimers stand still while the task is Frozen, and tick as a change of its state.
type processorTimers struct {
	task      *Task
	transform timed
}

func (p processorTimers) deadline() (int64, bool) {
	if p.task.in(Frozen) {
		return 0, false
	}
	return p.transform.deadline()
}

func (p processorTimers) tick(ctx context.Context, now int64) (more bool) {
	if p.task.writeAhead == nil {
		return p.transform.tick(ctx, now)
	}
	p.task.changeState(ctx, func() { more = p.transform.tick(ctx, now) })
	return more
}

// locked runs a change of the transform that has no results.
func (t *Task) locked(change func()) {
	if c := t.writeAhead; c != nil {
		c.mu.Lock()
		defer c.mu.Unlock()
	}
	change()
}

func (p *processor) start()                  { p.task.locked(p.transform.start) }
func (p *processor) drop(keys []*branch.Key) { p.task.locked(func() { p.transform.drop(keys) }) }

func (p *processor) stop(err error) {
	p.task.locked(func() {
		p.transform.stop(err)
		if p.task.writeAhead != nil {
			p.task.writeAhead.outbox.Abandon(func(b *batch.Batch) { p.task.giveUp(b, err) })
		}
	})
}
