package node

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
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
	// selective tells that the transform is an operator.Selective.
	selective bool
	// keySchema is the branch schema when some program reads the key; nil otherwise.
	keySchema *revision.Schema
	// derivesKey tells that the rows which the transform makes get key columns.
	derivesKey bool
}

func (p *processor) Consume(ctx context.Context, input int, b *batch.Batch, state []arrow.Array) {
	r := p.task.host.Begin(b, state)
	defer p.task.host.End()
	if p.task.writeAhead == nil {
		p.run(ctx, input, r)
		return
	}
	p.task.changeState(ctx, func() {
		if p.selective || !p.task.isAsked(operator.NeedsPositions) || r.Acks.Unawaited(b.Rows) == b.Rows {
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
	if (p.keySchema != nil || p.derivesKey) && r.Keys.Row != nil && operator.TooMany(r.Frame.Rows, operator.WidestKey(r.Keys)) {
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
	if p.task.in(operator.Frozen) {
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

// Transform returns the transform of a processor, and nil for any other step.
func (t *Task) Transform() operator.Transform {
	p, is := t.work.(*processor)
	if !is {
		return nil
	}
	return p.Transform
}

// roleOf returns the operation of a task, or the transform of a processor, if that has a role.
func roleOf[T any](t *Task) (found T, is bool) {
	p, isProcessor := t.work.(*processor)
	if isProcessor {
		found, is = p.Transform.(T)
	} else {
		found, is = t.work.(T)
	}
	return found, is
}
