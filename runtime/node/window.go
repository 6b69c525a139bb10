package node

import (
	"context"
	"math"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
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
	grid      grid
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema
	windowStates
	found   []*window // those of the batch in process, in the order of its key table
	spare   sparePanes
	probe   probe
	resumed *upstream // whose sources were told how far they had come
	// nextProbe is the domain time of the next barrier of ALIGNED windows. Rows may bring it forward to earliestProbe.
	nextProbe, earliestProbe int64
	// listeners joins the readings of endpoints, and expected is what closed may be after the next barrier.
	listeners watermark.Listeners
	expected  int64
	lateRows  prometheus.Counter
	emitted   emissions
	row       int32 // the arriving row of the batch in process
	// owners and buckets serve percentiles.
	owners  []int
	buckets []uint32
	saved   savedWindows
}

// windowStates is what a window processor passes to its successor.
type windowStates struct {
	meaning string
	windows map[*branch.Key]*window
	due     timerHeap[*window]
	// closed is the time, of the kind that due holds, up to which windows are over. It never goes back.
	closed  int64
	running runningTime
	// latest is the latest time of a row of ALIGNED windows, which came at the running time arrived.
	latest, arrived int64
	sources         map[int64]int64 // the latest time of each, by name, where there are several
	// origin is the version of the START AT that closed belongs to.
	origin uint64

	rows, pins  int
	bytes, late int64
}

func newWindowStates() windowStates {
	return windowStates{windows: map[*branch.Key]*window{}, sources: map[int64]int64{}, closed: watermark.None, latest: watermark.None}
}

// emissions are finished windows that wait for the routes.
type emissions struct {
	columns   []outcome // one per accumulator
	low, high []int64
	keys      []*branch.Key
	rows      []int32 // of the batch in process that completed each; none on idle closing
	failed    []failedWindow
}

// failedWindow is an emission whose aggregate failed.
type failedWindow struct {
	row   int32
	cause failure.Failure
}

func newWindowProcessor(task *Task, plan *revision.WindowProcessor, arguments *program.Values) *windowProcessor {
	w := &windowProcessor{task: task, plan: plan, arguments: arguments, windowStates: newWindowStates(), owners: owners(plan.Accumulators)}
	w.grid, w.nextProbe, w.earliestProbe = gridOf(plan), math.MinInt64, math.MinInt64
	w.reset()
	return w
}

func (w *windowProcessor) reset() {
	columns := make([]outcome, len(w.plan.Accumulators))
	for i := range columns {
		columns[i].builder = array.NewBuilder(memory.DefaultAllocator, columnar.ArrowType(w.plan.Accumulators[i].Type))
	}
	w.emitted = emissions{columns: columns}
}

func (w *windowProcessor) process(ctx context.Context, r *rows) {
	result, whole := w.task.keepValues(ctx, r, w.arguments, program.OperationWindow, w)
	if !whole {
		return
	}
	values := newArguments(result.Columns)
	if w.find(r.keys); w.plan.Width.Duration > 0 {
		w.running.read(r.frame.Now, w.task.upstream.Load())
	}
	late := w.late
	var refused []failedRow
	for i := range r.count() {
		w.row = rowAt(r.frame.Selection, i)
		state := w.found[0]
		if r.keys.Row != nil {
			state = w.found[r.keys.Row[w.row]]
		}
		switch accumulator, cause := w.unfit(values, i); {
		case cause != nil:
			refused = append(refused, w.failure(w.row, int32(w.plan.Accumulators[accumulator].Argument), cause))
		case w.plan.Alignment == nil:
			w.arrive(state, r.low[w.row], values, i, r.frame.Now)
		case !w.arriveAligned(state, r.low[w.row], r.mark(w.row), values, i, r.frame.Now):
			refused = append(refused, failedRow{row: w.row, code: string(failure.CodeLateRow), operation: program.OperationWindow.String(), index: -1, cause: errLate})
		}
	}
	for _, state := range w.found {
		w.arm(state)
	}
	clear(w.found)
	if w.late > late {
		w.lateRows.Add(float64(w.late - late))
		w.task.late.Store(w.late)
	}
	w.fail(ctx, r, refused)
	r.acks.Resolve(nil)
	w.emit(ctx, r.frame.Now, &r.frame)
}

var errLate = &failure.LateRow{}

// mark returns the watermark that a row was read at.
func (r *rows) mark(row int32) int64 {
	if r.marks == nil {
		return watermark.None
	}
	return r.marks[row]
}

// find looks the windows of a batch up, once per branch.
func (w *windowProcessor) find(keys batch.Keys) {
	w.found = w.found[:0]
	table := keys.Table
	if len(table) == 0 {
		table = unbranched[:]
	}
	for _, key := range table {
		state := w.windows[key]
		if state == nil {
			state = newWindow(key, len(w.plan.Arguments.Blocks))
			w.windows[key] = state
		}
		w.found = append(w.found, state)
	}
}

// unbranched stands for the table of a batch without branches.
var unbranched [1]*branch.Key

// unfit finds the first accumulator that cannot take its argument of a row, because it is null or no
// bucket of a histogram has a place for it. COUNT counts rows and needs no value.
func (w *windowProcessor) unfit(values arguments, row int) (accumulator int, cause failure.Failure) {
	for i := range w.plan.Accumulators {
		accumulator := &w.plan.Accumulators[i]
		switch accumulator.Aggregate {
		case revision.AggregateCount, revision.AggregateWindowStart, revision.AggregateWindowEnd:
			continue
		}
		switch argument := &values[accumulator.Argument]; {
		case argument.isNull(row):
			return i, &failure.WindowNullArgument{Function: accumulator.Aggregate.String()}
		case accumulator.Aggregate == revision.AggregatePercentile && argument.reals != nil && !finite(argument.reals[row]):
			return i, &failure.InvalidArgument{Operation: "PERCENTILE_LINEAR_HISTOGRAM", Reason: "the value is not finite"}
		}
	}
	return 0, nil
}

func finite(value float64) bool { return value-value == 0 }

// failure describes a row that an argument keeps out of its window, or a window whose aggregate failed.
func (w *windowProcessor) failure(row, argument int32, cause failure.Failure) failedRow {
	return failedRow{row: row, code: "evaluation", operation: program.OperationWindow.String(), index: argument, fields: w.plan.Arguments.Fields, cause: cause}
}

// fail gives rows to the message policy of every route.
func (w *windowProcessor) fail(ctx context.Context, r *rows, failed []failedRow) {
	if len(failed) == 0 {
		return
	}
	for _, out := range w.task.outputs {
		out.failed.apply(ctx, r, failed, nil)
	}
}

// arrive closes the windows that end before a row, adds the row, and closes the window if that fills it.
func (w *windowProcessor) arrive(state *window, at int64, values arguments, row int, now int64) {
	timed := w.plan.Width.Duration > 0
	if timed {
		if at = min(at, now); state.latest > now {
			state.rewind(now)
		}
	}
	for state.over(w.plan.Width, at) {
		w.close(state, at, now)
	}
	switch {
	case state.rows() == 0:
		state.start, state.latest, state.arrived = at, at, w.running.total
	case at > state.latest:
		state.latest, state.arrived = at, w.running.total
	case timed && at < state.start:
		w.late++
	}
	w.retain(state, &state.pane, at, values, row)
	for state.full(w.plan.Width) {
		w.close(state, at, now)
	}
}

// retain adds a row to a pane of a branch.
func (w *windowProcessor) retain(state *window, to *pane, at int64, values arguments, row int) {
	w.saved.change(state)
	if to != &state.pane && to.saved == to.rows() && w.saved.kept {
		state.grown = append(state.grown, to)
	}
	before := to.bytes
	to.append(at, values, row)
	w.rows, w.bytes = w.rows+1, w.bytes+to.bytes-before
	if w.task.taking && !state.pinned {
		state.key.Pin()
		state.pinned, w.pins = true, w.pins+1
	}
}

func (s *windowStates) unpin(state *window) {
	if state.pinned {
		state.key.Unpin()
		state.pinned, s.pins = false, s.pins-1
	}
}

// close emits a window at a time of its clock and steps it.
func (w *windowProcessor) close(state *window, at, now int64) {
	w.saved.change(state)
	w.finish(state, &state.pane, at, now)
	before := state.bytes
	leaving := state.leaving(w.plan.Step, state.full(w.plan.Width))
	w.depart(state, &state.pane, leaving, at)
	state.leave(leaving)
	state.restart()
	state.rewritten = true
	if w.rows, w.bytes = w.rows-leaving, w.bytes+state.bytes-before; state.rows() == 0 {
		w.unpin(state)
	}
}

// finish computes the aggregates over the rows of the earliest window of a branch.
func (w *windowProcessor) finish(state *window, rows *pane, at, now int64) {
	index, low := int32(len(w.emitted.low)), rows.lowest()
	for i := range w.plan.Accumulators {
		switch accumulator, out := &w.plan.Accumulators[i], &w.emitted.columns[i]; accumulator.Aggregate {
		case revision.AggregatePercentile:
			w.percentile(state, rows, i, at, out)
		case revision.AggregateWindowStart:
			start, _ := state.bounds(w.plan.Width)
			appendSigned(out.builder, start)
		case revision.AggregateWindowEnd:
			_, end := state.bounds(w.plan.Width)
			appendSigned(out.builder, end)
		default:
			if cause := rows.aggregate(accumulator, out); cause != nil {
				w.emitted.failed = append(w.emitted.failed, failedWindow{row: index, cause: cause})
			}
		}
	}
	w.emitted.low = append(w.emitted.low, low)
	w.emitted.high = append(w.emitted.high, now)
	w.emitted.rows = append(w.emitted.rows, w.row)
	w.emitted.keys = append(w.emitted.keys, state.key)
}

// state returns the materialized states of finished windows: those that the completing rows of a frame
// are bound to, or the current ones when windows were closed by time.
func (w *windowProcessor) state(done *emissions, keys batch.Keys, from *program.Frame) ([]arrow.Array, error) {
	if w.task.states == nil {
		return nil, nil
	}
	if from != nil {
		return spread(from.State, from.Rows, done.rows), nil
	}
	bound, err := w.task.states.read(keys)
	if err != nil {
		return nil, err
	}
	return w.task.states.state(bound, keys, nil)
}

// emit runs the routes over the finished windows, which rows of a frame completed; nil is time.
func (w *windowProcessor) emit(ctx context.Context, now int64, from *program.Frame) {
	count := len(w.emitted.low)
	if count == 0 {
		return
	}
	done := w.emitted
	w.reset()
	r := &rows{low: done.low, high: done.high, keys: tableOf(done.keys)}
	r.frame.Rows, r.frame.Now = count, now
	r.frame.Aggregate = make([]arrow.Array, len(done.columns))
	for i := range done.columns {
		column, err := done.columns[i].column()
		if err != nil {
			w.task.internal(err, count)
			return
		}
		r.frame.Aggregate[i] = column
	}
	state, err := w.state(&done, r.keys, from)
	if err != nil {
		w.task.internal(err, count)
		return
	}
	r.frame.State = state
	if w.keySchema != nil {
		r.frame.Branch = branchColumns(w.keySchema, r.keys, count)
	}
	w.failWindows(ctx, r, done.failed)
	if r.count() > 0 {
		w.task.fanOut(ctx, r)
	}
}

// failWindows gives windows whose aggregate failed to the message policies of the routes.
func (w *windowProcessor) failWindows(ctx context.Context, r *rows, list []failedWindow) {
	if len(list) == 0 {
		return
	}
	broken := map[int32]bool{}
	var failed []failedRow
	for _, f := range list {
		if broken[f.row] {
			continue
		}
		broken[f.row] = true
		failed = append(failed, w.failure(f.row, -1, f.cause))
	}
	w.fail(ctx, r, failed)
	whole := make([]int32, 0, r.frame.Rows)
	for row := range int32(r.frame.Rows) {
		if !broken[row] {
			whole = append(whole, row)
		}
	}
	r.frame.Selection = whole
}

// tableOf builds the keys of emitted rows.
func tableOf(list []*branch.Key) batch.Keys {
	if list[0] == nil {
		return batch.Keys{}
	}
	ordinals := make(map[*branch.Key]uint32, len(list))
	keys := batch.Keys{Row: make([]uint32, len(list)), Table: make([]*branch.Key, 0, len(list))}
	for i, key := range list {
		ordinal, known := ordinals[key]
		if !known {
			ordinal = uint32(len(keys.Table))
			ordinals[key] = ordinal
			keys.Table = append(keys.Table, key)
		}
		keys.Row[i] = ordinal
	}
	if len(keys.Table) == 1 {
		keys.Row = nil
	}
	return keys
}

// arm schedules the closing of the earliest window of a branch. A timer that is too early stays until it expires:
// most batches move the end of the silence, and following each cost 3 % of the whole benchmark.
func (w *windowProcessor) arm(state *window) {
	switch {
	case w.plan.Width.Duration == 0:
	case len(state.panes) > 0:
		w.due.arm(state, clock.Add(state.start, w.plan.Width.Duration))
	case state.rows() > 0:
		if due := state.silent(w.plan.Width); state.slot == 0 || due < state.due {
			w.due.arm(state, due)
		}
	default:
		w.due.disarm(state)
	}
}

func (w *windowProcessor) remembered() (int64, bool) { return w.bytes, true }
func (w *windowProcessor) retains() int              { return w.rows }
func (w *windowProcessor) owes() bool                { return w.pins > 0 }

func (w *windowProcessor) drop(keys []*branch.Key) {
	before := w.rows
	for _, key := range keys {
		state := w.windows[key]
		if state == nil {
			continue
		}
		size := state.size()
		w.rows, w.bytes = w.rows-size.Rows, w.bytes-size.Bytes
		w.due.disarm(state)
		w.unpin(state)
		w.saved.end(state)
		if delete(w.windows, key); len(w.windows) == 0 {
			w.windows = map[*branch.Key]*window{} // a map keeps the room of everything that it ever held
		}
	}
	w.task.discarded(before-w.rows, ack.ErrEvicted)
}

func (w *windowProcessor) stop(error) {
	w.running.read(w.task.clock.Now(), w.task.upstream.Load())
	if w.plan.Alignment != nil {
		w.followSources(w.task.upstream.Load())
	}
	w.saved.stopped = true
}
