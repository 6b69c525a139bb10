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
	"nervix/runtime/node/window"
	"nervix/runtime/program"
	"nervix/runtime/watermark"
)

// windowProcessor aggregates the rows of each concrete branch over windows.
// Emissions of all branches that one input batch or tick causes leave together.
type windowProcessor struct {
	noHooks
	task      *Task
	plan      *revision.WindowProcessor
	arguments *program.Values
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema
	windows   *window.Set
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

func (w *windowProcessor) process(ctx context.Context, r *rows) {
	result, whole := w.task.keepValues(ctx, r, w.arguments, program.OperationWindow, w)
	if !whole {
		return
	}
	from := w.task.upstream.Load()
	w.readClock(r.frame.Now, from)
	late := w.windows.Late
	refused, beyond := w.windows.Add(window.Rows{
		Arguments: result.Columns, Selection: r.frame.Selection, Count: r.count(), Branches: r.keys, Times: r.low, Marks: r.marks, Pin: w.task.taking,
		Undated: from.undated,
	}, r.frame.Now)
	w.noteRows(r.frame.Now, beyond)
	if w.windows.Late > late {
		w.lateRows.Add(float64(w.windows.Late - late))
		w.task.late.Store(w.windows.Late)
	}
	w.fail(ctx, r, refused, w.task.outputs)
	r.acks.Resolve(nil)
	w.emit(ctx, r.frame.Now, &r.frame, w.task.outputs)
}

// fail gives rows or emissions to the message policy of each of some routes.
func (w *windowProcessor) fail(ctx context.Context, r *rows, list []window.Failed, routes []*output) {
	if len(list) == 0 {
		return
	}
	failed := make([]failedRow, len(list))
	for i, f := range list {
		failed[i] = failedRow{row: f.Row, code: "evaluation", operation: program.OperationWindow.String(), index: f.Argument, fields: w.plan.Arguments.Fields, cause: f.Cause}
		if f.Cause == window.ErrLate {
			failed[i].code, failed[i].fields = string(failure.CodeLateRow), nil
		}
	}
	for _, out := range routes {
		out.failed.apply(ctx, r, failed, nil)
	}
}

// state returns the materialized states of finished windows: those that the completing rows of a frame
// are bound to, or the current ones when windows were closed by time.
func (w *windowProcessor) state(completing []int32, keys batch.Keys, from *program.Frame) ([]arrow.Array, error) {
	if w.task.states == nil {
		return nil, nil
	}
	if from != nil {
		return spread(from.State, from.Rows, completing), nil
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
	r := &rows{low: done.Low, high: done.High, keys: tableOf(done.Keys)}
	r.frame.Rows, r.frame.Now, r.frame.Aggregate = count, now, aggregates
	if err == nil {
		r.frame.State, err = w.state(done.Rows, r.keys, from)
	}
	if err != nil {
		w.task.internal(err, count)
		return
	}
	if w.keySchema != nil {
		r.frame.Branch = branchColumns(w.keySchema, r.keys, count)
	}
	if failed := done.Failed; len(failed) > 0 {
		w.fail(ctx, r, failed, routes)
		r.frame.Selection = make([]int32, 0, count)
		for row := range int32(count) {
			if len(failed) > 0 && failed[0].Row == row {
				failed = failed[1:]
			} else {
				r.frame.Selection = append(r.frame.Selection, row)
			}
		}
	}
	if r.count() > 0 {
		w.route(ctx, r, done.Windows, routes)
	}
}

// route runs some routes over the rows of finished windows, which have no shares. A window is ranked as a whole.
func (w *windowProcessor) route(ctx context.Context, r *rows, windows []int32, routes []*output) {
	parts := []*rows{r}
	if r.count() > mostEmissions && slices.ContainsFunc(routes, func(out *output) bool { return out.ranking == nil }) {
		selected := r.frame.Selection
		if parts = nil; selected == nil {
			selected = ascending(r.frame.Rows)
		}
		for some := range slices.Chunk(selected, mostEmissions) {
			parts = append(parts, r.part(some, 0))
		}
	}
	for _, out := range routes {
		if out.ranking == nil {
			for _, part := range parts {
				out.run(ctx, part.fork())
			}
			continue
		}
		ranked := r.fork()
		ranked.order = []arrow.Array{columnar.Fixed(arrow.PrimitiveTypes.Int32, len(windows), nil, arrow.GetBytes(windows))}
		for _, accumulator := range w.plan.Groups {
			ranked.order = append(ranked.order, r.frame.Aggregate[accumulator])
		}
		ranked.order = columnar.TakeAll(ranked.order, r.frame.Selection)
		out.rank(ctx, ranked)
	}
}

func (w *windowProcessor) earliest() int64 {
	switch {
	case !w.plan.UntilEnd:
		return w.windows.Earliest()
	case w.concluded:
		return math.MaxInt64
	}
	return watermark.None
}

// storesResults is true for all windows that hold their branches. The TTL may have passed, and only a stored result pins them on its way.
func (w *windowProcessor) storesResults() bool {
	return w.windows.Pinned() || w.plan.Emit != nil || window.HoldsBranches(w.plan) && w.task.branches != nil
}

func (w *windowProcessor) holds() (int, int64)       { return w.windows.Size() }
func (w *windowProcessor) savedPart() savedTransform { return w.windows }
func (w *windowProcessor) forgetEnded()              { w.drop(w.windows.Evicted()) }
func (w *windowProcessor) takeState() stoppedState   { return stoppedWindows{w.windows} }

func (w *windowProcessor) drop(keys []*branch.Key) {
	w.task.discarded(w.windows.Drop(keys), ack.ErrEvicted)
}

func (w *windowProcessor) stop(error) {
	w.readClock(w.task.clock.Now(), w.task.upstream.Load())
	if w.plan.Alignment != nil && !w.plan.UntilEnd {
		w.followSources(w.task.upstream.Load())
	}
	w.windows.Stop()
}
