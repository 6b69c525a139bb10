package window

import (
	"math"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/node/timers"
	"nervix/runtime/store/statename"
	"nervix/runtime/watermark"
)

// Set has the windows of all branches of one step.
type Set struct {
	aggregator
	grid grid
	// slot has the start of the last window of the latest row, and the times that share all its windows. The first of those
	// lies between earliest and the end of slot.
	slot     span
	earliest int64
	// filling is the pane that a row has just come to in time.
	filling *pane
	// endless is what Endless tells.
	endless bool
	// stored is nil without running totals.
	stored *groupsForm
	State
	saved savedWindows
	spare sparePanes
	// part is a part of the window that closes, and covered lists the panes of that window.
	part    summary
	covered []*pane
	recent  *recentTexts
	// drops tells that a pane needs its rows no longer once it has summed them up. Only a replay saves none.
	drops bool
	// foldsRuns tells that a pane need not retain a run of rows at all, and foldsAll the same for every batch.
	foldsRuns, foldsAll bool
	// viewed is the number of the last batch that a run has put into the view.
	viewed    int64
	placement placement
	keptTimes []groupTime // memory of foldKeepingTimes
	// begun counts the branches that have got rows for WIDTH ALL.
	begun int64

	// Of the batch in process: its windows in the order of its key table, and whether its rows pin their branches.
	found []*window
	// warmed only keeps the compiler from leaving out the reads of warm.
	warmed int64
	pin    bool
}

// State is what a set passes to its successor.
type State struct {
	// Running is the domain time during which rows could have come. Only that is silence which closes a window or ends a group.
	Running int64
	// Closed is the time up to which windows are over: event time for ALIGNED ones, and otherwise Running. It never goes back.
	Closed int64
	// Latest is the latest time of a row of ALIGNED windows, which came at the running time arrived.
	Latest, arrived int64
	// Late counts the late rows.
	Late int64

	windows map[*branch.Key]*window
	due     timers.Heap[*window]
	sources watermark.Resumable
	// origin is the version of the START AT that Closed belongs to.
	origin     uint64
	rows, pins int
	bytes      int64

	// changed has the running totals with groups that wait for an emission. All of those leave together, which ends a round.
	changed timers.Heap[*runningTotal]
	// version is that of the last emission, and batches counts the calls of Add.
	round, version, batches int64
	entries                 int // of all running totals
	// step is that of EmitFor.
	step int64
}

// ErrLate is the cause for a row whose ALIGNED windows have all closed, or whose session has.
var ErrLate failure.Failure = &failure.LateRow{Reason: "every window that covers its time has closed"}

// NewSet returns an empty set; origin is the version of the START AT of its domain.
func NewSet(plan *revision.WindowProcessor, origin uint64) *Set {
	w := &Set{aggregator: newAggregator(plan), grid: gridOf(plan), State: State{
		windows: map[*branch.Key]*window{}, sources: watermark.Resumable{}, Closed: watermark.None, Latest: watermark.None, origin: origin,
		round: 1, version: math.MinInt64,
	}}
	w.part.layout = w.whole.layout
	w.drops = plan.UntilEnd && !w.whole.readsRows && !slices.ContainsFunc(w.owners, func(owner int) bool { return owner >= 0 })
	w.endless = Endless(plan)
	if plan.Emit != nil {
		w.stored = newGroupsForm(w.whole.layout)
	}
	w.foldsAll = plan.UntilEnd && plan.Alignment == nil && foldsInPlace(w.whole.layout)
	if w.whole.keyTexts > 0 && plan.Emit == nil {
		w.recent = new(recentTexts)
	}
	return w
}

// Transient tells that the set will neither be saved nor have a successor, as in a replay.
func (w *Set) Transient() { w.foldsRuns = hasGrid(w.plan) && foldsInPlace(w.whole.layout) }

// Rows are the selected rows of a batch. Arguments hold the values of each of them.
type Rows struct {
	Arguments []arrow.Array
	Selection []int32
	Count     int
	Branches  batch.Keys
	// Times and Marks, the watermarks that the rows were read at, are those of the whole batch. Marks may be nil.
	Times, Marks []int64
	// Undated tells that no row has a time of its own, whatever its mark.
	Undated bool
	// Pin tells that the rows were taken over from their source, and keep their branches alive.
	Pin bool
}

// Add puts rows into their windows, which may finish some. beyond tells that an ALIGNED window may be over now.
func (w *Set) Add(r Rows, now int64) (refused []Failed, beyond bool) {
	values := newArguments(r.Arguments)
	for _, key := range w.whole.keys {
		values[key.Argument].recent = w.recent
	}
	w.find(r.Branches)
	w.pin = r.Pin
	w.batches++
	if w.endless {
		w.Expire()
	}
	switch {
	case r.Count == 0:
	case w.endless && len(w.found) == 1 && !w.histograms:
		w.look(&r, values)
		w.enter(w.runningTotalOf(w.found[0], w.onlyPane(w.found[0])), 0, r.Count, now)
		r.Count = 0
	case w.plan.Emit != nil:
		w.placement.times = slices.Grow(w.placement.times[:0], r.Count)[:r.Count]
	case w.foldsAll && len(r.Branches.Table) == 0:
		w.foldBatch(w.found[0], &r, values)
		r.Count = 0
	}
	latest, inRuns := w.Latest, r.Branches.Row == nil && !r.Undated && w.plan.Emit == nil
	times := r.Times
	if inRuns && r.Selection != nil && r.Count > 0 && hasGrid(w.plan) {
		times = batch.Pick(times, r.Selection)
	}
	for i := 0; i < r.Count; i++ {
		w.filling = nil
		w.row = batch.RowAt(r.Selection, i)
		state, mark := w.found[0], watermark.None
		if r.Branches.Row != nil {
			state = w.found[r.Branches.Row[w.row]]
		}
		if r.Undated {
			mark = watermark.Undated
		} else if r.Marks != nil && !w.plan.UntilEnd {
			mark = r.Marks[w.row]
		}
		switch accumulator, cause := w.unfit(values, i); {
		case cause != nil:
			refused = append(refused, Failed{w.row, int32(w.plan.Accumulators[accumulator].Argument), cause, w.plan.Accumulators[accumulator].Text})
		case w.endless:
			w.place(state, w.onlyPane(state), r.Times[w.row], i)
		case w.plan.Alignment == nil && w.plan.UntilEnd:
			w.retain(state, &state.pane, r.Times[w.row], values, i)
		case w.plan.Alignment == nil:
			w.arrive(state, r.Times[w.row], values, i, now)
		case !w.arriveDated(state, r.Times[w.row], mark, values, i, now):
			refused = append(refused, Failed{w.row, -1, ErrLate, ""})
		case inRuns && w.filling != nil:
			i += w.followRun(&r, times, values, i, now)
		}
	}
	w.filling = nil
	w.enterPlaced(r.Count, values, now)
	for _, state := range w.found {
		w.arm(state)
	}
	clear(w.found)
	return refused, w.Latest > latest && w.DueAt(clock.Sub(w.Latest, w.plan.Alignment.Lateness))
}

// arriveDated adds a row to windows that the watermark closes, and reports whether one was open. mark is the watermark
// of its partition.
//
// A row without a time of its own is never late. Windows close without asking a cluster node that counts as lost or has
// yet to join, so its rows may come after their time. They count as if they had arrived at the earliest time that is open.
func (w *Set) arriveDated(state *window, at, mark int64, values arguments, row int, now int64) (added bool) {
	if mark == watermark.Undated {
		at, mark = max(at, w.Closed), watermark.None
	}
	if closed := max(w.Closed, clock.Sub(mark, w.plan.Alignment.Lateness)); w.plan.Gap > 0 {
		added = w.arriveInSession(state, at, closed, values, row)
	} else {
		added = w.arriveAligned(state, at, closed, values, row)
	}
	if added && at > w.Latest && at <= now {
		w.Latest, w.arrived = at, w.Running
	}
	return added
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
			state = w.newWindow(key)
			w.windows[key] = state
		}
		w.found = append(w.found, state)
	}
	w.warm()
}

// warm reads the ends of the panes that the batch will likely fill. The processor then waits for the memory of many
// branches at once, where the rows would make it wait for one after the other.
func (w *Set) warm() {
	sum := int64(0)
	for _, state := range w.found {
		p := &state.pane
		if count := len(state.panes); count > 0 {
			p = state.panes[count-1]
		}
		if last := p.rows() - 1; last >= 0 {
			sum += p.times[last] + p.last + state.latest
			for i := range p.values {
				if s := &p.values[i]; last < len(s.integers) {
					sum += s.integers[last]
				} else if last < len(s.reals) {
					sum += int64(s.reals[last])
				}
			}
		}
	}
	w.warmed = sum
}

func (w *Set) newWindow(key *branch.Key) *window {
	state := &window{key: key, pane: pane{values: make([]series, len(w.plan.ArgumentTypes))}}
	if w.plan.Gap > 0 {
		state.latest = watermark.None
	}
	return state
}

// unbranched stands for the table of a batch without branches.
var unbranched [1]*branch.Key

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
		if state.latest, state.arrived = at, w.Running; timed {
			state.start = at
		}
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
	if w.plan.Emit != nil {
		w.place(state, to, at, row)
		return
	}
	w.saved.change(state)
	if to != &state.pane && to.saved == to.rows() && w.saved.checkpointed {
		state.grown = append(state.grown, to)
	}
	before := to.bytes
	if to.append(at, values, row); w.drops && to.rows() == droppedRows {
		w.sumUp(to)
	}
	w.rows, w.bytes = w.rows+1, w.bytes+to.bytes-before
	w.keepAlive(state)
}

// sumUp leaves the rows of a pane to its summary.
func (w *Set) sumUp(p *pane) {
	rows := p.rows()
	w.keptSummary(p).complete(p)
	p.leave(rows)
	p.summed, p.dropped = 0, p.dropped+rows
}

// keepAlive pins a branch that has got rows, where they need that.
func (w *Set) keepAlive(state *window) {
	w.hold(state)
	if w.pin && !state.pinned {
		state.key.Pin()
		state.pinned, w.pins = true, w.pins+1
	}
}

// droppedRows is the number of rows that a pane sums up and drops at once, so that its memory grows with its groups only.
const droppedRows = 4096

// HoldsBranches reports whether the windows of a plan may outlast the TTL of their branch on a server.
func HoldsBranches(plan *revision.WindowProcessor) bool {
	return plan.Gap > 0 || plan.Calendar != nil || plan.Emit != nil
}

// hold keeps a branch with rows from expiring where no TTL can be known to outlast its windows.
func (w *Set) hold(state *window) {
	if !state.held && (HoldsBranches(w.plan) || w.plan.UntilEnd) {
		state.key.Pin()
		state.held = true
	}
}

func (w *Set) unpin(state *window) {
	if state.held {
		state.key.Unpin()
		state.held = false
	}
	if state.pinned {
		state.key.Unpin()
		state.pinned, w.pins = false, w.pins-1
	}
}

// close emits a window at a time of its clock and steps it.
func (w *Set) close(state *window, at, now int64) {
	w.saved.change(state)
	if c := (closing{state: state, start: state.start, end: clock.Add(state.start, w.plan.Width.Duration), at: at, now: now}); w.slidesByRows(state) {
		w.finishByRows(c)
	} else {
		state.slide = nil
		w.finishPane(c, &state.pane)
	}
	before := state.bytes
	leaving := state.leaving(w.plan.Step, state.full(w.plan.Width))
	w.depart(state, &state.pane, leaving, at)
	state.leave(leaving)
	state.restart(w.plan.Width)
	state.rewritten = true
	w.rows, w.bytes = w.rows-leaving, w.bytes+state.bytes-before
	if state.rows() == 0 {
		w.unpin(state)
	}
}

// arm schedules the closing of the earliest window of a branch. A timer that is too early stays until it expires:
// most batches move the end of the silence, and following each cost 3 % of the whole benchmark.
func (w *Set) arm(state *window) {
	switch {
	case w.endless:
		w.armExpiry(state)
	case w.plan.Width.Duration == 0:
		if _, armed := state.Due(); state.held && !armed {
			w.begun++
			w.due.Arm(state, w.begun) // WIDTH ALL emits its branches in the order in which they began
		}
	case len(state.panes) > 0 && w.plan.Gap > 0:
		w.due.Arm(state, w.end(state.panes[0].first, state.panes[0].last))
	case len(state.panes) > 0:
		w.due.Arm(state, w.grid.end(state.start))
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
		for _, p := range state.panes {
			w.endRunningTotal(p)
		}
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
func (w *Set) Evicted() []*branch.Key {
	return branch.Ended(w.windows)
}

// Size returns the retained rows and their bytes. Each group of a running total is a row.
func (w *Set) Size() (rows int, bytes int64) {
	return w.rows, w.bytes
}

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
	if w.plan.Emit != nil {
		w.resume(carry.Aggregates, now)
	}
	// START AT reads the past again on purpose, and a watermark is never later than domain time. But with EMIT EACH a clock
	// that is behind opens nothing: one late row would begin a total anew, and replace the final one.
	reopens := w.origin != origin || from.plan.Alignment != nil && w.Closed > now && w.plan.Emit == nil
	if reopens {
		w.origin, w.Closed, w.Latest = origin, watermark.None, watermark.None
		clear(w.sources)
	}
	for _, state := range w.windows {
		// Summaries have the layout of the plan that made them.
		state.slide = nil
		for _, p := range state.panes {
			if p.summary, p.summed, p.counted = nil, 0, nil; reopens && w.plan.Gap == 0 {
				p.first = max(p.first, state.start) // the rows stay out of the windows that have closed
			}
		}
		if reopens && w.plan.Gap > 0 {
			state.latest, state.rewritten = watermark.None, true
		}
		w.arm(state)
	}
}
