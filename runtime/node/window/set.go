package window

import (
	"cmp"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/node/timers"
	"nervix/runtime/store/statename"
	"nervix/runtime/watermark"
)

// Set has the windows of all branches of one step.
type Set struct {
	plan *revision.WindowProcessor
	grid grid
	State
	saved savedWindows
	spare sparePanes
	// owners and buckets serve percentiles.
	owners  []int
	buckets []uint32
	emitted Emissions

	// Of the batch in process: its windows in the order of its key table, the arriving row, whether its rows pin their
	// branches, and whether one of them lies beyond the end of an open ALIGNED window.
	found       []*window
	row         int32
	pin, beyond bool
}

// State is what a set passes to its successor.
type State struct {
	// Running is the domain time during which rows could have come. Only that is silence which closes a window.
	Running int64
	// Closed is the time up to which windows are over: event time for ALIGNED ones, and otherwise Running. It never goes back.
	Closed int64
	// Latest is the latest time of a row of ALIGNED windows, which came at the running time arrived.
	Latest, arrived int64
	// Late counts the late rows.
	Late int64

	windows map[*branch.Key]*window
	due     timers.Heap[*window]
	sources map[int64]int64 // the latest time of each, by name, where there are several
	// origin is the version of the START AT that Closed belongs to.
	origin     uint64
	rows, pins int
	bytes      int64
}

// Emissions are finished windows.
type Emissions struct {
	columns   []outcome // one per accumulator
	Low, High []int64
	Keys      []*branch.Key
	Rows      []int32 // of the batch that completed each; they mean nothing when time did
	// Failed are those with an aggregate that failed, each with the first cause.
	Failed []Failed
}

// Failed is a row of a batch that counts in no window, or an emission.
type Failed struct {
	Row int32
	// Argument is the one that kept the row out, or -1.
	Argument int32
	Cause    failure.Failure
}

// ErrLate is the cause for a row whose ALIGNED windows have all closed.
var ErrLate failure.Failure = &failure.LateRow{}

// NewSet returns an empty set; origin is the version of the START AT of its domain.
func NewSet(plan *revision.WindowProcessor, origin uint64) *Set {
	w := &Set{plan: plan, grid: gridOf(plan), owners: owners(plan.Accumulators), State: State{
		windows: map[*branch.Key]*window{}, sources: map[int64]int64{}, Closed: watermark.None, Latest: watermark.None, origin: origin,
	}}
	w.reset()
	return w
}

func (w *Set) reset() {
	columns := make([]outcome, len(w.plan.Accumulators))
	for i := range columns {
		columns[i].builder = array.NewBuilder(memory.DefaultAllocator, columnar.ArrowType(w.plan.Accumulators[i].Type))
	}
	w.emitted = Emissions{columns: columns}
}

// Take returns the windows that have finished since the last call, with one column for each accumulator.
func (w *Set) Take() (done Emissions, columns []arrow.Array, err error) {
	if len(w.emitted.Low) == 0 {
		return done, nil, nil
	}
	done, columns = w.emitted, make([]arrow.Array, len(w.emitted.columns))
	w.reset()
	for i := 0; i < len(columns) && err == nil; i++ {
		columns[i], err = done.columns[i].column()
	}
	return done, columns, err
}

// Rows are the selected rows of a batch. Arguments hold the values of each of them.
type Rows struct {
	Arguments []arrow.Array
	Selection []int32
	Count     int
	Branches  batch.Keys
	// Times and Marks, the watermarks that the rows were read at, are those of the whole batch. Marks may be nil.
	Times, Marks []int64
	// Pin tells that the rows were taken over from their source, and keep their branches alive.
	Pin bool
}

// Add puts rows into their windows, which may finish some. beyond tells that an ALIGNED window may be over now.
func (w *Set) Add(r Rows, now int64) (refused []Failed, beyond bool) {
	values := newArguments(r.Arguments)
	w.find(r.Branches)
	w.pin, w.beyond = r.Pin, false
	for i := range r.Count {
		w.row = batch.RowAt(r.Selection, i)
		state, mark := w.found[0], watermark.None
		if r.Branches.Row != nil {
			state = w.found[r.Branches.Row[w.row]]
		}
		if r.Marks != nil {
			mark = r.Marks[w.row]
		}
		switch accumulator, cause := w.unfit(values, i); {
		case cause != nil:
			refused = append(refused, Failed{w.row, int32(w.plan.Accumulators[accumulator].Argument), cause})
		case w.plan.Alignment == nil:
			w.arrive(state, r.Times[w.row], values, i, now)
		case !w.arriveAligned(state, r.Times[w.row], mark, values, i, now):
			refused = append(refused, Failed{w.row, -1, ErrLate})
		}
	}
	for _, state := range w.found {
		w.arm(state)
	}
	clear(w.found)
	return refused, w.beyond
}

// find looks the windows of a batch up, once per branch.
func (w *Set) find(keys batch.Keys) {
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

// unfit finds the first histogram that has no bucket for its argument of a row.
func (w *Set) unfit(values arguments, row int) (accumulator int, cause failure.Failure) {
	for i := range w.plan.Accumulators {
		if w.plan.Accumulators[i].Aggregate != revision.AggregatePercentile {
			continue
		}
		if argument := &values[w.plan.Accumulators[i].Argument]; argument.reals != nil && !argument.isNull(row) && !finite(argument.reals[row]) {
			return i, &failure.InvalidArgument{Operation: "PERCENTILE_LINEAR_HISTOGRAM", Reason: "the value is not finite"}
		}
	}
	return 0, nil
}

func finite(value float64) bool { return value-value == 0 }

// arrive closes the windows that end before a row, adds the row, and closes the window if that fills it.
func (w *Set) arrive(state *window, at int64, values arguments, row int, now int64) {
	timed := w.plan.Width.Duration > 0
	if timed {
		at = min(at, now)
		if state.latest > now {
			state.rewind(now)
		}
	}
	for state.over(w.plan.Width, at) {
		w.close(state, at, now)
	}
	switch {
	case state.rows() == 0:
		state.start, state.latest, state.arrived = at, at, w.Running
	case at > state.latest:
		state.latest, state.arrived = at, w.Running
	case timed && at < state.start:
		w.Late++
	}
	w.retain(state, &state.pane, at, values, row)
	for state.full(w.plan.Width) {
		w.close(state, at, now)
	}
}

// retain adds a row to a pane of a branch.
func (w *Set) retain(state *window, to *pane, at int64, values arguments, row int) {
	w.saved.change(state)
	if to != &state.pane && to.saved == to.rows() && w.saved.checkpointed {
		state.grown = append(state.grown, to)
	}
	before := to.bytes
	to.append(at, values, row)
	w.rows, w.bytes = w.rows+1, w.bytes+to.bytes-before
	if w.pin && !state.pinned {
		state.key.Pin()
		state.pinned, w.pins = true, w.pins+1
	}
}

func (w *Set) unpin(state *window) {
	if state.pinned {
		state.key.Unpin()
		state.pinned, w.pins = false, w.pins-1
	}
}

// close emits a window at a time of its clock and steps it.
func (w *Set) close(state *window, at, now int64) {
	w.saved.change(state)
	w.finish(state, &state.pane, at, now)
	before := state.bytes
	leaving := state.leaving(w.plan.Step, state.full(w.plan.Width))
	w.depart(state, &state.pane, leaving, at)
	state.leave(leaving)
	state.restart()
	state.rewritten = true
	w.rows, w.bytes = w.rows-leaving, w.bytes+state.bytes-before
	if state.rows() == 0 {
		w.unpin(state)
	}
}

// finish computes the aggregates over the rows of the earliest window of a branch.
func (w *Set) finish(state *window, rows *pane, at, now int64) {
	index, low := int32(len(w.emitted.Low)), rows.lowest()
	var cause failure.Failure
	for i := range w.plan.Accumulators {
		switch accumulator, out := &w.plan.Accumulators[i], &w.emitted.columns[i]; accumulator.Aggregate {
		case revision.AggregatePercentile:
			w.percentile(state, rows, i, at, out)
		case revision.AggregateRows:
			branch.AppendValue(out.builder, accumulator.Type.Kind, int64(rows.rows()))
		case revision.AggregateWindowStart:
			start, _ := state.bounds(w.plan.Width)
			branch.AppendValue(out.builder, accumulator.Type.Kind, start)
		case revision.AggregateWindowEnd:
			_, end := state.bounds(w.plan.Width)
			branch.AppendValue(out.builder, accumulator.Type.Kind, end)
		default:
			cause = cmp.Or(cause, rows.aggregate(accumulator, out))
		}
	}
	if cause != nil {
		w.emitted.Failed = append(w.emitted.Failed, Failed{index, -1, cause})
	}
	w.emitted.Low = append(w.emitted.Low, low)
	w.emitted.High = append(w.emitted.High, now)
	w.emitted.Rows = append(w.emitted.Rows, w.row)
	w.emitted.Keys = append(w.emitted.Keys, state.key)
}

// arm schedules the closing of the earliest window of a branch. A timer that is too early stays until it expires:
// most batches move the end of the silence, and following each cost 3 % of the whole benchmark.
func (w *Set) arm(state *window) {
	switch {
	case w.plan.Width.Duration == 0:
	case len(state.panes) > 0:
		w.due.Arm(state, clock.Add(state.start, w.plan.Width.Duration))
	case state.rows() > 0:
		due := state.silent(w.plan.Width)
		if before, armed := state.Due(); !armed || due < before {
			w.due.Arm(state, due)
		}
	default:
		w.due.Disarm(state)
	}
}

// Drop forgets branches, and returns the number of their rows.
func (w *Set) Drop(keys []*branch.Key) int {
	before := w.rows
	for _, key := range keys {
		state := w.windows[key]
		if state == nil {
			continue
		}
		_, rows, bytes := state.size()
		w.rows, w.bytes = w.rows-rows, w.bytes-bytes
		w.due.Disarm(state)
		w.unpin(state)
		w.saved.end(state)
		delete(w.windows, key)
		if len(w.windows) == 0 {
			w.windows = map[*branch.Key]*window{} // a map keeps the room of everything that it ever held
		}
	}
	return before - w.rows
}

// Evicted lists the branches that have ended and are not dropped yet.
func (w *Set) Evicted() []*branch.Key { return branch.Ended(w.windows) }

// Size returns the retained rows and their bytes.
func (w *Set) Size() (rows int, bytes int64) { return w.rows, w.bytes }

// Open counts the windows that have rows.
func (w *Set) Open() (count int) {
	for _, state := range w.windows {
		open, _, _ := state.size()
		count += open
	}
	return count
}

// Pinned reports whether any row was taken over from its source.
func (w *Set) Pinned() bool { return w.pins > 0 }

// Discard unpins the branches of a set that is not used any more.
func (w *Set) Discard() {
	for _, state := range w.windows {
		w.unpin(state)
	}
}

// TakeOver continues from another set. It leaves the times of the rows alone even if the domain clock was set back:
// they are event times.
func (w *Set) TakeOver(from *Set, carry statename.Carry, now int64) {
	origin := w.origin
	w.State = from.State
	if carry.Arguments != nil {
		w.rearrange(carry)
	}
	// START AT reads the past again on purpose, and a watermark is never later than domain time.
	reopens := w.origin != origin || from.plan.Alignment != nil && w.Closed > now
	if reopens {
		w.origin, w.Closed, w.Latest = origin, watermark.None, watermark.None
		clear(w.sources)
	}
	for _, state := range w.windows {
		for i := 0; reopens && i < len(state.panes); i++ {
			state.panes[i].first = max(state.panes[i].first, state.start) // the rows stay out of the windows that have closed
		}
		w.arm(state)
	}
}
