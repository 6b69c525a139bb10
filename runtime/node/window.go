package node

import (
	"context"
	"math"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/window"
	"nervix/runtime/program"
	"nervix/runtime/watermark"
)

// windowProcessor aggregates the rows of each concrete branch over windows.
// Emissions of all branches that one input batch or tick causes leave together.
type windowProcessor struct {
	operator.NoHooks
	task      *Task
	plan      *revision.WindowProcessor
	arguments *program.Values
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema
	windows   *window.Set
	latest    *latestBy // nil without LATEST BY
	running   runningTime
	probe     probe
	resumed   *upstream // whose sources were told how far they had come
	// nextProbe is the domain time of the next barrier of ALIGNED windows. Rows may bring it forward to earliestProbe.
	nextProbe, earliestProbe int64
	// lastRows is the domain time at which rows came last, or the task started.
	lastRows int64
	// listeners joins the readings of endpoints, and expected is up to when windows may be over after the next barrier.
	listeners watermark.Listeners
	expected  int64
	lateRows  prometheus.Counter
	// concluded tells that the end of the input has closed the windows that waited for it.
	concluded bool
	// emitted is the offset in the outbox behind the last emission of changes. One that has to wait is tried again at nextTry.
	emitted, nextTry int64
	// step is the digest of the plan with its routes, and of the START of the domain.
	step int64
}

func (w *windowProcessor) Process(ctx context.Context, r *operator.Rows) {
	if w.latest != nil {
		w.update(ctx, r)
		return
	}
	result, whole := w.task.host.keepValues(ctx, r, w.arguments, program.OperationWindow, w)
	if !whole {
		return
	}
	from := w.task.upstream.Load()
	w.readClock(r.Frame.Now, from)
	late := w.windows.Late
	refused, beyond := w.windows.Add(window.Rows{
		Arguments: result.Columns, Selection: r.Frame.Selection, Count: r.Count(), Branches: r.Keys, Times: r.Low, Marks: r.Marks, Pin: w.task.taking,
		Undated: from.undated,
	}, r.Frame.Now)
	w.noteRows(r.Frame.Now, beyond)
	if w.windows.Late > late {
		w.lateRows.Add(float64(w.windows.Late - late))
		w.task.late.Store(w.windows.Late)
	}
	w.fail(ctx, r, refused, w.task.outputs)
	r.Acks.Resolve(nil)
	w.emit(ctx, r.Frame.Now, &r.Frame, w.task.outputs)
}

// fail gives rows or emissions to the message policy of each of some routes.
func (w *windowProcessor) fail(ctx context.Context, r *operator.Rows, list []window.Failed, routes []*output) {
	if len(list) == 0 {
		return
	}
	failed := make([]FailedRow, len(list))
	for i, f := range list {
		failed[i] = FailedRow{Row: f.Row, Code: "evaluation", Operation: program.OperationWindow.String(), Index: f.Argument, Fields: w.plan.Arguments.Fields, Text: f.Text, Cause: f.Cause}
		if f.Cause == window.ErrLate {
			failed[i].Code, failed[i].Fields = string(failure.CodeLateRow), nil
		}
	}
	for _, out := range routes {
		out.failed.Apply(ctx, r, failed, nil)
	}
}

// state returns the materialized states of finished windows: those that the completing rows of a frame
// are bound to, or the current ones when windows were closed by time.
func (w *windowProcessor) state(completing []int32, keys batch.Keys, from *program.Frame) ([]arrow.Array, error) {
	if w.task.states == nil {
		return nil, nil
	}
	if from != nil {
		return operator.Spread(from.State, from.Rows, completing), nil
	}
	bound, err := w.task.states.read(keys)
	if err != nil {
		return nil, err
	}
	return w.task.states.state(bound, keys, nil)
}

// emit runs some routes over the finished windows, which rows of a frame completed; nil is time.
func (w *windowProcessor) emit(ctx context.Context, now int64, from *program.Frame, routes []*output) {
	done, aggregates, err := w.windows.Take()
	count := len(done.Low)
	if count == 0 {
		return
	}
	r := &operator.Rows{Low: done.Low, High: done.High, Keys: tableOf(done.Keys)}
	r.Frame.Rows, r.Frame.Now, r.Frame.Aggregate = count, now, aggregates
	if err == nil {
		r.Frame.State, err = w.state(done.Rows, r.Keys, from)
	}
	if err != nil {
		w.task.host.Internal(err, count)
		return
	}
	if w.keySchema != nil {
		r.Frame.Branch = operator.BranchColumns(w.keySchema, r.Keys, count)
	}
	if failed := done.Failed; len(failed) > 0 {
		w.fail(ctx, r, failed, routes)
		r.Frame.Selection = make([]int32, 0, count)
		for row := range int32(count) {
			if len(failed) > 0 && failed[0].Row == row {
				failed = failed[1:]
			} else {
				r.Frame.Selection = append(r.Frame.Selection, row)
			}
		}
	}
	if r.Count() > 0 {
		w.route(ctx, r, done.Windows, routes)
	}
}

// route runs some routes over the rows of finished windows, which have no shares. A window is ranked as a whole.
func (w *windowProcessor) route(ctx context.Context, r *operator.Rows, windows []int32, routes []*output) {
	parts := []*operator.Rows{r}
	if r.Count() > mostEmissions && slices.ContainsFunc(routes, func(out *output) bool { return out.ranking == nil }) {
		selected := r.Frame.Selection
		if parts = nil; selected == nil {
			selected = ascending(r.Frame.Rows)
		}
		for some := range slices.Chunk(selected, mostEmissions) {
			parts = append(parts, r.Part(some, 0))
		}
	}
	for _, out := range routes {
		if out.ranking == nil {
			for _, part := range parts {
				out.run(ctx, part.Fork())
			}
			continue
		}
		ranked := r.Fork()
		ranked.Order = []arrow.Array{columnar.Fixed(arrow.PrimitiveTypes.Int32, len(windows), nil, arrow.GetBytes(windows))}
		for _, accumulator := range w.plan.Groups {
			ranked.Order = append(ranked.Order, r.Frame.Aggregate[accumulator])
		}
		ranked.Order = columnar.TakeAll(ranked.Order, r.Frame.Selection)
		out.rank(ctx, ranked)
	}
}

func (w *windowProcessor) Earliest() int64 {
	switch {
	case !w.plan.UntilEnd:
		return w.windows.Earliest()
	case w.concluded:
		return math.MaxInt64
	}
	return watermark.None
}

// StoresResults is true for all windows that hold their branches. The TTL may have passed, and only a stored result pins them on its way.
func (w *windowProcessor) StoresResults() bool {
	return w.windows.Pinned() || w.plan.Emit != nil || window.HoldsBranches(w.plan) && w.task.branches != nil
}

func (w *windowProcessor) Holds() (int, int64)                { return w.windows.Size() }
func (w *windowProcessor) SavedPart() operator.SavedTransform { return w.windows }
func (w *windowProcessor) ForgetEnded()                       { w.Drop(w.windows.Evicted()) }
func (w *windowProcessor) TakeState() operator.StoppedState   { return stoppedWindows{w.windows} }

func (w *windowProcessor) Drop(keys []*branch.Key) {
	w.task.host.Discarded(w.windows.Drop(keys), ack.ErrEvicted)
}

func (w *windowProcessor) Stop(error) {
	w.readClock(w.task.clock.Now(), w.task.upstream.Load())
	if w.plan.Alignment != nil && !w.plan.UntilEnd {
		w.followSources(w.task.upstream.Load())
	}
	w.windows.Stop()
}
