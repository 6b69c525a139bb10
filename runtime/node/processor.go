package node

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// processor runs what all relay-consuming processors share: source predicates, the filter, the
// node operation and the routes.
type processor struct {
	operator.Transform
	task   *Task
	filter *program.Filter
	sided  operator.Sided // nil unless the transform is
	// keySchema is the branch schema when some program reads the key; nil otherwise.
	keySchema *revision.Schema
	// derivesKey tells that the rows which the transform makes get key columns.
	derivesKey bool
}

// NewProcessor prepares the task of a processor.
func NewProcessor(env *operator.Environment, planned *revision.Node, plan *revision.Processor) (*Task, error) {
	task := newTask(env, planned.Identity)
	b := &processorBuilder{
		Builder: Builder{env: env, task: task, planned: planned, input: env.Schema(plan.Schema), key: env.BranchSchema(planned.Branch)},
		plan:    plan, work: &processor{task: task},
	}
	task.work = b.work
	b.work.Transform = revision.VisitProcessorOperation[operator.Transform](plan.Operation, b)
	b.work.sided, _ = b.work.Transform.(operator.Sided)
	b.work.keySchema = b.keyIf(b.readsKey)
	task.key, task.branches, task.branchName = b.key, env.Registry(planned.Branch), branchOf(env.Revision, planned)
	if own, is := b.work.Transform.(operator.Timed); is && task.timed == nil {
		task.timed = processorTimers{task, own}
	}
	task.stateful, _ = b.work.Transform.(operator.Stateful)
	if task.stateful != nil {
		task.meaning = meaningOf(planned)
		task.keep(newWriteAhead())
	}
	return task, b.err
}

// processorBuilder visits a plan and builds its transform. Each kind calls inputSide, then routes or DerivedRoutes.
type processorBuilder struct {
	Builder
	plan *revision.Processor
	work *processor
}

// inputSide adds dependencies, inputs and the filter. It returns what programs over the input can read.
func (b *processorBuilder) inputSide() program.Schemas {
	b.Dependencies(b.plan.States)
	b.Inputs(b.plan.Inputs, b.plan.Detached, b.env.Clock)
	b.work.filter = b.Filter(b.plan.Filter, program.OperationFilterWhere)
	return program.Schemas{Input: b.input, Left: b.left, Right: b.right, Branch: b.key, State: b.State}
}

// routes adds routes that run over the input rows.
func (b *processorBuilder) routes(schemas program.Schemas, flushes clock.Clock) {
	for i := range b.plan.Routes {
		b.Output(&b.plan.Routes[i], schemas, flushes)
	}
}

// DerivedRoutes adds routes that run over rows which the transform makes. It returns the branch schema if they
// read the key, and nil otherwise. The input rows need no key columns for them.
func (b *processorBuilder) DerivedRoutes(schemas program.Schemas) *revision.Schema {
	return b.derivedRoutesOf(func(*revision.Route) program.Schemas { return schemas })
}

// RoutesRead implements operator.Builder.
func (b *processorBuilder) RoutesRead(source revision.ColumnSource, column uint32) bool {
	for out := range b.task.buffered() {
		if b.err != nil || out.construct != nil && out.construct.ReadsColumn(source, column) { // a side route has none
			return true
		}
	}
	return false
}

// derivedRoutesOf is DerivedRoutes for a transform that makes other rows for each route.
func (b *processorBuilder) derivedRoutesOf(schemas func(*revision.Route) program.Schemas) *revision.Schema {
	inputReadsKey := b.readsKey
	b.readsKey = false
	for i := range b.plan.Routes {
		b.Output(&b.plan.Routes[i], schemas(&b.plan.Routes[i]), b.env.Clock)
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

func (p *processor) Consume(ctx context.Context, input int, b *batch.Batch, state []arrow.Array) {
	r := p.task.host.Begin(b, state)
	defer p.task.host.End()
	if p.task.writeAhead == nil {
		p.run(ctx, input, r)
		return
	}
	p.task.changeState(ctx, func() {
		// Only the callback of a guest tells which rows its state takes over.
		if _, decides := p.Transform.(*guestProcessor); decides || !p.task.isAsked(needsPositions) || r.Acks.Unawaited(b.Rows) == b.Rows {
			p.run(ctx, input, r)
			return
		}
		p.task.takeOver(r)
		if r.Count() > 0 {
			p.run(ctx, input, r)
		}
		for _, key := range b.Keys.Table {
			key.Unpin()
		}
	})
}

func (p *processor) run(ctx context.Context, input int, r *operator.Rows) {
	if (p.keySchema != nil || p.derivesKey) && r.Keys.Row != nil && operator.TooMany(r.Frame.Rows, widestKey(r.Keys)) {
		for _, part := range p.task.host.Halves(r, program.ErrSplit) {
			p.run(ctx, input, part)
		}
		return
	}
	if p.sided != nil {
		p.sided.Place(input, &r.Frame)
	}
	if p.keySchema != nil {
		r.Frame.Branch = operator.BranchColumns(p.keySchema, r.Keys, r.Frame.Rows)
	}
	if !p.task.host.Where(input, r) || !p.task.host.restrict(p.filter, r) {
		return
	}
	p.Process(ctx, r)
}

// processorTimers stand still while the task is Frozen, and tick as a change of its state.
type processorTimers struct {
	task      *Task
	transform operator.Timed
}

func (p processorTimers) Deadline() (int64, bool) {
	if p.task.in(Frozen) {
		return 0, false
	}
	return p.transform.Deadline()
}

func (p processorTimers) Tick(ctx context.Context, now int64) (more bool) {
	if p.task.writeAhead == nil {
		return p.transform.Tick(ctx, now)
	}
	p.task.changeState(ctx, func() { more = p.transform.Tick(ctx, now) })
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

func (p *processor) Start()                  { p.task.locked(p.Transform.Start) }
func (p *processor) Drop(keys []*branch.Key) { p.task.locked(func() { p.Transform.Drop(keys) }) }

func (p *processor) Stop(err error) {
	p.task.locked(func() {
		p.Transform.Stop(err)
		if p.task.writeAhead != nil {
			p.task.writeAhead.outbox.Abandon(func(b *batch.Batch) { p.task.host.GiveUp(b, err) })
		}
	})
}

// A kind that lacks a method of its role would silently have no timers or no state.
var (
	_                    = []operator.Timed{(*generator)(nil), (*windowProcessor)(nil), (*guestProcessor)(nil), (*inferencer)(nil)}
	_                    = []operator.Stateful{(*deduplicator)(nil), (*reorderer)(nil), (*windowProcessor)(nil), (*guestProcessor)(nil)}
	_ operator.Buffering = (*inferencer)(nil)
)
