package node

import (
	"context"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/flush"
	"nervix/runtime/onnx"
	"nervix/runtime/program"
	"nervix/runtime/store/content"
)

// inferencer keeps the input tensors of each branch until the earliest flush of its routes, and then runs a model over
// them. The routes have no buffers of their own.
type inferencer struct {
	noHooks
	task    *Task
	plan    *revision.Inference
	tensors *program.Values
	model   *onnx.Model
	session *onnx.Session
	// buffer has the tensors, then so many columns of the input for error records, then the materialized states.
	buffer *flush.Buffer
	inputs int
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema
}

func (b *processorBuilder) VisitInference(plan *revision.Inference) transform {
	schemas := b.inputSide()
	n := &inferencer{task: b.task, plan: plan, tensors: b.values(&plan.Values, schemas, program.OperationInferencer)}
	schemas.Generated = &revision.Schema{}
	for i := range plan.Outputs {
		schemas.Generated.Fields = append(schemas.Generated.Fields, revision.Field{Name: plan.Outputs[i].Name, Type: onnx.RowType(&plan.Outputs[i])})
	}
	n.keySchema = b.derivedRoutes(schemas)
	earliest := b.task.outputs[0].buffer.Policy()
	for _, out := range b.task.outputs {
		policy := out.buffer.Policy()
		earliest.Interval, out.buffer = min(earliest.Interval, policy.Interval), nil
		if earliest.MaxBytes == 0 || policy.MaxBytes > 0 && policy.MaxBytes < earliest.MaxBytes {
			earliest.MaxBytes = policy.MaxBytes
		}
	}
	n.buffer, b.task.timed = flush.New(earliest), n // like any flush, it goes on while the task is Frozen
	n.buffer.Lingering.Wake = b.task.urge
	if n.buffer.Width = len(plan.Inputs); len(b.task.errors) > 0 {
		n.inputs = len(b.input.Fields)
	}
	var err error
	if n.model, err = onnx.Load(content.Files{Library: b.env.Content, Domain: b.env.Revision.Domain}, plan); err == nil {
		n.session = n.model.NewSession(&b.task.machine.Work)
	} else if b.err == nil {
		b.err = buildFailure(stepResource, b.task.identity, err)
	}
	return n
}

func (restorers) VisitInference(*revision.Inference) restoredTransform { return nil }
func (sideRelays) VisitInference(*revision.Inference) []uint32         { return nil }

func (n *inferencer) sameAs(next transform) bool {
	other, same := next.(*inferencer)
	return same && n.plan.Equal(other.plan)
}

func (n *inferencer) adopt(next transform) {
	other := next.(*inferencer)
	n.keySchema = other.keySchema
	n.buffer.SetPolicy(other.buffer.Policy())
}

// pace keeps the flushes of a replay where a result may depend on the other rows of its batch.
func (n *inferencer) pace() Pace {
	if n.model.Batched() {
		return ByInstant
	}
	return ByBatch
}

func (n *inferencer) process(ctx context.Context, r *rows) {
	result, whole := n.task.keepValues(ctx, r, n.tensors, program.OperationInferencer, n)
	if !whole || r.count() == 0 {
		return
	}
	selected := r.frame.Selection
	columns := slices.Concat(result.Columns, columnar.TakeAll(r.frame.Input[:n.inputs], selected), everyRow(r.frame.State, r.frame.Rows, selected, r.count()))
	n.buffer.Add(r.gather(nil, columns, selected), n.task.clock.Now())
	n.tick(ctx, n.task.clock.Now())
}

func (n *inferencer) deadline() (int64, bool) { return n.buffer.Deadline() }

func (n *inferencer) tick(ctx context.Context, now int64) (more bool) {
	n.release(ctx, n.buffer.TakeDue(now))
	return false
}

func (n *inferencer) flush(ctx context.Context) { n.release(ctx, n.buffer.TakeAll()) }
func (n *inferencer) drop(keys []*branch.Key)   { n.task.giveUpAll(n.buffer.Drop(keys), ack.ErrEvicted) }
func (n *inferencer) stop(err error)            { n.task.giveUpAll(n.buffer.TakeAll(), err) }
func (n *inferencer) held() int                 { return n.buffer.Rows() }
func (n *inferencer) unpublished() int64        { return n.buffer.Bytes() }

// release runs the model over rows that have left the buffer together.
func (n *inferencer) release(ctx context.Context, parts []*batch.Batch) {
	if len(parts) == 0 {
		return
	}
	b, err := batch.Concat(parts)
	if clear(parts); err != nil {
		n.task.internal(err, 0) // the rows have been failed
		return
	}
	r := &rows{low: b.Low, high: b.High, marks: b.Marks, keys: b.Keys, acks: b.Acks}
	r.frame.Rows, r.frame.Now = b.Rows, n.task.env.Clock.Now()
	tensors := len(n.plan.Inputs)
	// The tensors stand in the place of the results, so that they are split with the rows.
	r.frame.Generated, r.frame.Input, r.frame.State = b.Columns[:tensors], b.Columns[tensors:][:n.inputs], b.Columns[tensors+n.inputs:]
	n.infer(ctx, r)
}

func (n *inferencer) infer(ctx context.Context, r *rows) {
	result, err := program.Result{}, program.ErrSplit
	if n.keySchema == nil || r.keys.Row == nil || !tooMany(r.frame.Rows, widestKey(r.keys)) {
		result, err = n.session.Run(r.frame.Generated, byBranch(r))
	}
	if err != nil {
		for _, part := range n.task.halves(r, err) {
			n.infer(ctx, part)
		}
		return
	}
	if r.frame.Generated = result.Columns; n.keySchema != nil {
		r.frame.Branch = branchColumns(n.keySchema, r.keys, r.frame.Rows)
	}
	if r.restrictRoutes(ctx, n.task, &result); r.count() > 0 {
		n.task.fanOut(ctx, r)
	}
}
