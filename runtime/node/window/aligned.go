package window

import (
	"cmp"
	"math"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/watermark"
)

// grid holds the starts of ALIGNED windows.
type grid struct {
	width, step, offset int64
	// calendar tells the windows in place of those numbers, unless it is nil.
	calendar *calendar
}

func hasGrid(plan *revision.WindowProcessor) bool { return plan.Alignment != nil && plan.Gap == 0 }

func gridOf(plan *revision.WindowProcessor) (g grid) {
	if hasGrid(plan) {
		g = grid{width: plan.Width.Duration, step: plan.Step.Duration, offset: plan.Alignment.Offset}
	}
	if plan.Calendar != nil {
		g.calendar = newCalendar(plan.Calendar)
	}
	return g
}

// end returns that of the window with a start.
func (g grid) end(start int64) int64 {
	if g.calendar != nil {
		return g.calendar.spanOf(start).end
	}
	return clock.Add(start, g.width)
}

// slot returns the last window that covers a time, and the times that share it.
func (g grid) slot(at int64) span {
	if g.calendar != nil {
		return g.calendar.spanOf(at)
	}
	start := g.last(at)
	if start == math.MinInt64 {
		return span{start: start, end: g.end(start)} // its true start may lie before the range of instants
	}
	return span{start, g.end(start), start, clock.Add(start, g.step)}
}

// overlap returns the most windows that cover one time.
func (g grid) overlap() int64 { return (g.width-1)/g.step + 1 }

// last returns the start of the last window that covers a time, where there is no calendar.
func (g grid) last(at int64) int64 {
	past := at % g.step
	if past < 0 {
		past += g.step
	}
	past -= g.offset
	if past < 0 {
		past += g.step
	}
	return clock.Sub(at, past)
}

// first returns the start of the first window that covers a time, which is the first one that ends after it.
func (g grid) first(at int64) int64 {
	if g.calendar != nil {
		return g.calendar.first(at)
	}
	last := g.last(at)
	return clock.Sub(last, (g.width-1-(at-last))/g.step*g.step)
}

// arriveAligned adds a row to those of its windows that are open, and reports whether there were any. Windows are over
// up to closed.
//
// A row is stored once, in the pane of the rows that count in the same windows.
func (w *Set) arriveAligned(state *window, at, closed int64, values arguments, row int) bool {
	if !w.slot.has(at) { // a division takes as long as all the rest
		w.slot = w.grid.slot(at)
		w.earliest = w.slot.start
		if w.grid.width > w.grid.step {
			w.earliest = w.grid.first(at)
			w.slot.end = clock.Add(w.earliest, w.grid.width)
			w.slot.from, w.slot.to = max(w.slot.from, clock.Sub(w.slot.end, w.grid.step)), min(w.slot.to, w.slot.end)
			if w.earliest == math.MinInt64 || w.slot.end == math.MaxInt64 {
				w.slot.to = w.slot.from // it is cut off, and tells nothing of other times
			}
		}
	}
	first, last, end := w.earliest, w.slot.start, w.slot.end
	if end <= closed {
		w.Late++
		first = w.grid.first(closed)
		if first > last {
			return false
		}
	}
	if len(state.panes) == 0 || first < state.start {
		state.start = first
		w.due.Arm(state, w.grid.end(first))
	}
	if state.slide != nil && first <= state.slide.at {
		state.slide = nil // windows were opened again
	}
	before := len(state.panes)
	p := w.paneOf(state, first, last)
	state.slide.expect(p, len(state.panes) > before)
	w.retain(state, p, at, values, row)
	if end > closed {
		w.filling = p
	}
	return true
}

// followRun adds the rows behind one that count in the same windows, without branches. It returns their number.
// times are those of the selected rows.
func (w *Set) followRun(r *Rows, times []int64, values arguments, row int, now int64) int {
	p, from, to, end := w.filling, row+1, row+1, r.Count
	folds := w.foldsRuns && (w.grid.width <= w.grid.step || w.slides(w.earliest) && w.slides(w.slot.start))
	if w.drops && !folds {
		end = min(end, row+droppedRows-p.rows()) // retain sums them up
	}
	marked, lateFrom, latest := r.Marks != nil && !w.plan.UntilEnd, clock.Add(w.slot.end, w.plan.Alignment.Lateness), w.Latest
	for ; to < end && w.slot.has(times[to]); to++ {
		if marked {
			if mark := r.Marks[batch.RowAt(r.Selection, to)]; mark >= lateFrom || mark == watermark.Undated {
				break
			}
		}
		if w.histograms {
			if _, cause := w.unfit(values, to); cause != nil {
				break
			}
		}
		if times[to] <= now {
			latest = max(latest, times[to])
		}
	}
	if latest > w.Latest {
		w.Latest, w.arrived = latest, w.Running
	}
	before := p.bytes
	if folds && (to-from >= summedRows || w.drops && p.rows()+to-from >= droppedRows) {
		w.sumUp(p)
		if w.viewed != w.batches {
			w.viewed = w.batches
			w.look(r, values)
		}
		w.foldView(p, from, to)
	} else if to > from {
		p.appendRun(times[from:to], values, from)
	}
	w.row = batch.RowAt(r.Selection, to-1)
	w.rows, w.bytes, w.saved.changes = w.rows+to-from, w.bytes+p.bytes-before, w.saved.changes+to-from
	return to - from
}

// EndAfter returns the first end of an ALIGNED window behind a time, whether that window has rows or not.
func (w *Set) EndAfter(at int64) int64 { return w.grid.end(w.grid.first(at)) }

// paneOf returns the pane of the rows that count in the windows with starts from first to last.
func (w *Set) paneOf(state *window, first, last int64) *pane {
	at, found := len(state.panes), false
	if at > 0 && state.panes[at-1].last == last && state.panes[at-1].first == first {
		return state.panes[at-1]
	}
	if state.unsorted == nil {
		if at, found = slices.BinarySearchFunc(state.panes, last, func(p *pane, last int64) int {
			return cmp.Or(cmp.Compare(p.last, last), cmp.Compare(p.first, first))
		}); found {
			return state.panes[at]
		}
	} else if p := state.unsorted[[2]int64{last, first}]; p != nil {
		return p
	}
	p := w.spare.take(len(w.plan.ArgumentTypes))
	p.first, p.last = first, last
	if w.plan.UntilEnd && len(state.panes)-at > mostMoved {
		state.unsorted, at = make(map[[2]int64]*pane, len(state.panes)), len(state.panes)
		for _, known := range state.panes {
			state.unsorted[[2]int64{known.last, known.first}] = known
		}
	}
	if state.panes = slices.Insert(state.panes, at, p); state.unsorted != nil {
		state.unsorted[[2]int64{last, first}] = p
	}
	return p
}

// mostMoved bounds the panes that a new one moves aside under LATENESS ALL, where a file may come in any order.
const mostMoved = 1024

// sparePanes are emptied panes. With many branches and few rows in each window, making panes costs as much as filling them.
type sparePanes struct {
	list []*pane
	room int // in rows
	// summary is an empty one, or nil.
	summary *summary
}

// mostSparePanes bounds the spare panes, and spareRows the room of all.
const mostSparePanes, spareRows = 4096, 1 << 17

func (s *sparePanes) take(arguments int) (p *pane) {
	last := len(s.list) - 1
	if last < 0 {
		return &pane{values: make([]series, arguments)}
	}
	p, s.list = s.list[last], s.list[:last]
	s.room -= cap(p.times)
	return p
}

// keep empties a pane for the next window, and reports whether it was wanted.
func (s *sparePanes) keep(p *pane) bool {
	if len(s.list) == mostSparePanes || s.room+cap(p.times) > spareRows {
		return false
	}
	p.leave(p.rows())
	*p = pane{times: p.times, values: p.values}
	s.list, s.room = append(s.list, p), s.room+cap(p.times)
	return true
}

// closeAligned emits the earliest window of a branch, and forgets the rows for which it was the last one.
func (w *Set) closeAligned(state *window, now int64) {
	w.saved.change(state)
	if state.unsorted != nil {
		slices.SortFunc(state.panes, func(a, b *pane) int { return cmp.Or(cmp.Compare(a.last, b.last), cmp.Compare(a.first, b.first)) })
		state.unsorted = nil
	}
	start, end := state.start, w.grid.end(state.start)
	w.finishAligned(closing{state: state, start: start, end: end, at: end, now: now})
	for len(state.panes) > 0 && state.panes[0].last <= start {
		p := state.panes[0]
		w.depart(state, p, p.rows(), end)
		state.slide.dismiss(p)
		w.rows, w.bytes = w.rows-p.rows()-p.dropped, w.bytes-p.bytes
		w.dropFirst(state)
	}
	if len(state.panes) == 0 {
		w.due.Disarm(state)
		return
	}
	state.start = w.nextStart(state.panes, start)
	w.due.Arm(state, w.grid.end(state.start))
}

// nextStart returns that of the first window behind one that covers any of some panes.
func (w *Set) nextStart(panes []*pane, start int64) int64 {
	if w.grid.calendar != nil {
		return panes[0].first
	}
	next := int64(math.MaxInt64)
	for _, p := range panes {
		if clock.Sub(p.last, w.grid.width) >= next || next <= clock.Add(start, w.grid.step) {
			break
		}
		next = min(next, p.first)
	}
	return max(next, w.grid.last(clock.Add(start, w.grid.step)))
}

// dropFirst forgets the first pane of a branch.
func (w *Set) dropFirst(state *window) {
	w.endRunningTotal(state.panes[0])
	if s := state.panes[0].summary; s != nil && s.groups <= spareRows/4 && s.talliesEach == 0 {
		s.reset()
		w.spare.summary = s
	}
	if p := state.panes[0]; w.saved.checkpointed || !w.spare.keep(p) { // a capture may still list the pane
		*p = pane{}
	}
	if state.panes = shift(state.panes, 1); len(state.panes) == 0 {
		state.rewritten, state.slide = true, nil
		w.unpin(state)
	}
}

// finishAligned emits the earliest window of a branch.
func (w *Set) finishAligned(c closing) {
	if l := c.state.panes[0].runningTotal; l != nil {
		w.closeRunningTotal(l, c.now)
		return
	}
	if w.slides(c.start) {
		w.finishSlide(c, w.slideTo(c.state))
		return
	}
	c.state.slide = nil
	covered := w.covered[:0]
	for _, p := range c.state.panes {
		if p.last >= c.end {
			break
		}
		if p.first <= c.start {
			covered = append(covered, p)
		}
	}
	switch p := c.state.panes[0]; {
	case w.foldsRuns && len(covered) == 1 && covered[0] == p && p.summary != nil && w.grid.width <= w.grid.step: // no other window needs it
		p.summary.complete(p)
		w.whole, *p.summary = *p.summary, w.whole
		c.tallied = &w.whole
		w.finish(&c)
	case len(covered) <= 1:
		w.finishPane(c, append(covered, c.state.panes[0])[0]) // none only where a start lies before the range of instants
	case w.whole.readsRows:
		all := &pane{values: make([]series, len(covered[0].values))}
		for _, p := range covered {
			all.extend(p, 0)
		}
		w.finishPane(c, all)
	default:
		w.whole.reset()
		for _, p := range covered {
			w.whole.add(p)
		}
		c.tallied = &w.whole
		w.finish(&c)
	}
	clear(covered)
	w.covered = covered
}
