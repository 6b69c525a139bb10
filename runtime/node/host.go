package node

import (
	"context"
	"math"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/stopwatch"
)

// Host is a task as its operation sees it: the means to publish and settle rows, and none to run or stop the task.
// A transform gets the part of it that is operator.Host. The rest is for a step that implements operator.Operation itself.
type Host Task

func (h *Host) task() *Task { return (*Task)(h) }

// Env implements operator.Host. That of an ingestor or an emitter never changes, so any goroutine may ask for it.
func (h *Host) Env() *operator.Environment { return h.env }

// Identity implements operator.Host.
func (h *Host) Identity() revision.Identity { return h.identity }

// Clock implements operator.Host.
func (h *Host) Clock() clock.Clock { return h.clock }

// Machine implements operator.Host.
func (h *Host) Machine() *program.Machine { return &h.machine }

// Branches implements operator.Host.
func (h *Host) Branches() *branch.Registry { return h.branches }

// NeedsMarks reports whether a step downstream needs the watermark of every row. It is safe for concurrent use.
func (h *Host) NeedsMarks() bool { return h.task().isAsked(operator.NeedsMarks) }

// NeedsWatermark reports whether a step downstream follows the watermark. It is safe for concurrent use.
func (h *Host) NeedsWatermark() bool { return h.task().isAsked(operator.NeedsWatermark) }

// Watch returns what must be told whenever the operation waits.
func (h *Host) Watch() *stopwatch.Watch { return h.watch }

// Intake returns the account of the rows that wait for Poll. It is open once the task is attached.
func (h *Host) Intake() *budget.Account { return h.accounts.intake }

// Measure shows drains and metrics what the step holds. An operation calls it before a long wait.
func (h *Host) Measure() { h.task().measure() }

// Account is Measure for the memory alone.
func (h *Host) Account() { h.task().accountRoutes() }

// WakeUp makes the task poll and ask for the deadline again. It is safe for concurrent use.
func (h *Host) WakeUp() { h.task().wakeUp() }

// Urge is WakeUp, and makes the task call Hurry too.
func (h *Host) Urge() { h.task().urge() }

// Offer leaves a hot change for the goroutine of the task, in place of one that still waits. It is safe for concurrent use.
func (h *Host) Offer(change func(context.Context)) { h.task().offer(change) }

// Ended is closed when the goroutine of the task has ended.
func (h *Host) Ended() <-chan struct{} { return h.ended }

// Resume brings rows that were set aside to Consume again.
func (h *Host) Resume(ctx context.Context, input int, b *batch.Batch) { h.task().resume(ctx, input, b) }

// PassAside gives rows of an input to the successor that reads the same relay, which is an operator.Sink that has not
// started. It is false when there is none.
func (h *Host) PassAside(successors []*Task, input int, b *batch.Batch) bool {
	next, to := h.inputs[input].among(successors)
	if next == nil {
		return false
	}
	next.work.(operator.Sink).SetAside(to, b)
	next.pending.Add(int64(b.Rows))
	return true
}

// Where applies the predicate of an input, and reports whether rows are left.
func (h *Host) Where(input int, r *operator.Rows) bool { return h.restrict(h.inputs[input].where, r) }

// Begin makes the rows of a batch, which the task processes until End.
func (h *Host) Begin(b *batch.Batch, state []arrow.Array) *operator.Rows {
	r := &h.rows
	r.Load(b, h.env.Clock.Now())
	r.Frame.State = state
	return r
}

// End forgets the rows in process, so that they do not stay in memory.
func (h *Host) End() { h.rows = operator.Rows{} }

// FailRoutes narrows the rows to those whose node operation succeeded. A failed row fails on
// every route, each with its own policy.
func (h *Host) FailRoutes(ctx context.Context, r *operator.Rows, result *program.Result) {
	if len(result.Errors) == 0 && result.Selected == nil {
		return
	}
	failed := operator.FailedRows(r, result)
	for i := range failed {
		failed[i].Share.Fork(len(h.outputs) - 1)
	}
	if len(failed) > 0 {
		for _, out := range h.outputs {
			out.failed.Apply(ctx, r, failed, nil)
		}
	}
	if result.Selected != nil {
		r.DropOthers(result.Selected)
		r.Frame.Selection = result.Selected
	}
}

// restrict applies a predicate and reports whether rows are left. A nil predicate keeps all.
func (h *Host) restrict(filter *program.Filter, r *operator.Rows) bool {
	if filter == nil {
		return true
	}
	result, err := filter.Run(&h.machine, &r.Frame)
	if err != nil {
		h.FailAll(r, err)
		return false
	}
	r.Restrict(&result, func(failed *program.RowError, share ack.Share) {
		h.logRow(failed, share, r.Origins.At(int(failed.Row)))
	})
	return r.Count() > 0
}

// FanOut runs every route over the rows and takes over their shares.
func (h *Host) FanOut(ctx context.Context, r *operator.Rows) {
	r.Acks.Fork(len(h.outputs) - 1)
	for i, out := range h.outputs {
		routed := r
		if i < len(h.outputs)-1 {
			routed = r.Fork()
		}
		out.Run(ctx, routed)
	}
}

// DomainTime converts a span of wall time.
func (h *Host) DomainTime(span time.Duration) int64 {
	if paced := h.env.Revision.Clock; paced != nil {
		return int64(max(1, min(float64(span)*paced.Rate, math.MaxInt64/2)))
	}
	return int64(span)
}
