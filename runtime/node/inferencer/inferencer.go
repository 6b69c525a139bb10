package inferencer

import (
	"context"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/onnx"
	"nervix/runtime/program"
	"nervix/runtime/store/content"
)

// inferencer keeps the input tensors of each branch until the earliest flush of its routes, and then runs a model over
// them. The routes have no buffers of their own.
type inferencer struct {
	operator.NoHooks
	host    operator.Host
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

var _ interface {
	operator.Timed
	operator.Buffering
} = (*inferencer)(nil)

// Kind is the operator.Kind of an inferencer.
type Kind struct{ Plan *revision.Inference }

// Needs implements operator.Kind.
func (Kind) Needs() operator.Needs { return 0 }

// SideRelays implements operator.Kind.
func (Kind) SideRelays() []uint32 { return nil }

// Redates implements operator.Kind.
func (Kind) Redates() bool { return false }

// Restore implements operator.Kind.
func (Kind) Restore(operator.Planned) operator.RestoredTransform { return nil }

// Build implements operator.Kind.
func (k Kind) Build(host operator.Host, b operator.Builder) operator.Transform {
	plan, env, schemas := k.Plan, host.Env(), b.Input()
	n := &inferencer{host: host, plan: plan, tensors: b.Values(&plan.Values, schemas, program.OperationInferencer)}
	schemas.Generated = &revision.Schema{}
	for i := range plan.Outputs {
		schemas.Generated.Fields = append(schemas.Generated.Fields, revision.Field{Name: plan.Outputs[i].Name, Type: onnx.RowType(&plan.Outputs[i])})
	}
	n.keySchema = b.DerivedRoutes(schemas)
	n.buffer = flush.New(takeEarliestFlush(host.Outputs()))
	n.buffer.Lingering.Wake, n.buffer.Width = host.Urge, len(plan.Inputs)
	if slices.ContainsFunc(b.Plan().Routes, func(r revision.Route) bool { return r.OnError.Action == revision.ErrorActionSend }) {
		n.inputs = len(schemas.Input.Fields)
	}
	model, err := onnx.Load(content.Files{Library: env.Content, Domain: env.Revision.Domain}, plan)
	if err != nil {
		b.ResourceFault(err)
		return n
	}
	n.model, n.session = model, model.NewSession(&host.Machine().Work)
	return n
}

func takeEarliestFlush(routes []operator.Output) revision.Flush {
	earliest := routes[0].TakeFlush()
	for _, out := range routes[1:] {
		policy := out.TakeFlush()
		earliest.Interval = min(earliest.Interval, policy.Interval)
		if earliest.MaxBytes == 0 || policy.MaxBytes > 0 && policy.MaxBytes < earliest.MaxBytes {
			earliest.MaxBytes = policy.MaxBytes
		}
	}
	return earliest
}

func (n *inferencer) Buffer() *flush.Buffer { return n.buffer }
func (n *inferencer) Fence() func() bool    { return n.buffer.Fence() }

func (n *inferencer) SameAs(next operator.Transform) bool {
	other, same := next.(*inferencer)
	return same && n.plan.Equal(other.plan)
}

func (n *inferencer) Adopt(next operator.Transform) {
	other := next.(*inferencer)
	n.keySchema = other.keySchema
	n.buffer.SetPolicy(other.buffer.Policy())
}

// Pace keeps the flushes of a replay where a result may depend on the other rows of its batch.
func (n *inferencer) Pace() operator.Pace {
	if n.model.Batched() {
		return operator.ByInstant
	}
	return operator.ByBatch
}

func (n *inferencer) Process(ctx context.Context, r *operator.Rows) {
	result, whole := n.host.KeepValues(ctx, r, n.tensors, program.OperationInferencer, n)
	if !whole || r.Count() == 0 {
		return
	}
	selected := r.Frame.Selection
	columns := slices.Concat(result.Columns, columnar.TakeAll(r.Frame.Input[:n.inputs], selected), operator.EveryRow(r.Frame.State, r.Frame.Rows, selected, r.Count()))
	n.buffer.Add(r.Gather(nil, columns, selected), n.host.Clock().Now())
	n.Tick(ctx, n.host.Clock().Now())
}

func (n *inferencer) Deadline() (int64, bool) { return n.buffer.Deadline() }

func (n *inferencer) Tick(ctx context.Context, now int64) (more bool) {
	n.release(ctx, n.buffer.TakeDue(now))
	return false
}

func (n *inferencer) Hurry(ctx context.Context) {
	if n.buffer.Lingering.Hurried() {
		n.Flush(ctx)
	}
}

func (n *inferencer) Flush(ctx context.Context) { n.release(ctx, n.buffer.TakeAll()) }
func (n *inferencer) Drop(keys []*branch.Key) {
	n.host.GiveUpAll(n.buffer.Drop(keys), ack.ErrEvicted)
}
func (n *inferencer) Stop(err error)     { n.host.GiveUpAll(n.buffer.TakeAll(), err) }
func (n *inferencer) Held() int          { return n.buffer.Rows() }
func (n *inferencer) Unpublished() int64 { return n.buffer.Bytes() }

// release runs the model over rows that have left the buffer together.
func (n *inferencer) release(ctx context.Context, parts []*batch.Batch) {
	if len(parts) == 0 {
		return
	}
	b, err := batch.Concat(parts)
	if clear(parts); err != nil {
		n.host.Internal(err, 0) // the rows have been failed
		return
	}
	r := &operator.Rows{Low: b.Low, High: b.High, Marks: b.Marks, Origins: b.Origins, Keys: b.Keys, Acks: b.Acks}
	r.Frame.Rows, r.Frame.Now = b.Rows, n.host.Clock().Now()
	tensors := len(n.plan.Inputs)
	// The tensors stand in the place of the results, so that they are split with the rows.
	r.Frame.Generated, r.Frame.Input, r.Frame.State = b.Columns[:tensors], b.Columns[tensors:][:n.inputs], b.Columns[tensors+n.inputs:]
	n.infer(ctx, r)
}

func (n *inferencer) infer(ctx context.Context, r *operator.Rows) {
	result, err := program.Result{}, program.ErrSplit
	if n.keySchema == nil || r.Keys.Row == nil || !operator.TooMany(r.Frame.Rows, operator.WidestKey(r.Keys)) {
		result, err = n.session.Run(r.Frame.Generated, operator.ByBranch(r))
	}
	if err != nil {
		for _, part := range n.host.Halves(r, err) {
			n.infer(ctx, part)
		}
		return
	}
	if r.Frame.Generated = result.Columns; n.keySchema != nil {
		r.Frame.Branch = operator.BranchColumns(n.keySchema, r.Keys, r.Frame.Rows)
	}
	if n.host.FailRoutes(ctx, r, &result); r.Count() > 0 {
		n.host.FanOut(ctx, r)
	}
}
