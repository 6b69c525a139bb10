package window

import (
	"cmp"
	"math"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/clock"
)

// grid holds the starts of ALIGNED windows.
type grid struct{ width, step, offset int64 }

func gridOf(plan *revision.WindowProcessor) grid {
	if plan.Alignment == nil {
		return grid{}
	}
	return grid{plan.Width.Duration, plan.Step.Duration, plan.Alignment.Offset}
}

// last returns the start of the last window that covers a time.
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
	last := g.last(at)
	return clock.Sub(last, (g.width-1-(at-last))/g.step*g.step)
}

// arriveAligned adds a row to those of its windows that are open, and reports whether there were any. mark is the
// watermark of its partition.
//
// A row is stored once, in the pane of the rows that count in the same windows.
func (w *Set) arriveAligned(state *window, at, mark int64, values arguments, row int, now int64) bool {
	first, last := w.grid.first(at), w.grid.last(at)
	if closed := max(w.Closed, clock.Sub(mark, w.plan.Alignment.Lateness)); clock.Add(first, w.grid.width) <= closed {
		w.Late++
		first = w.grid.first(closed)
		if first > last {
			return false
		}
	}
	if len(state.panes) == 0 || first < state.start {
		state.start = first
		w.due.Arm(state, clock.Add(first, w.grid.width))
	}
	w.retain(state, state.paneOf(first, last, len(values), &w.spare), at, values, row)
	if at > w.Latest && at <= now {
		w.Latest, w.arrived = at, w.Running
		w.beyond = w.beyond || w.DueAt(clock.Sub(at, w.plan.Alignment.Lateness))
	}
	return true
}

// paneOf returns the pane of the rows that count in the windows with starts from first to last.
func (w *window) paneOf(first, last int64, arguments int, spare *sparePanes) *pane {
	if n := len(w.panes); n > 0 && w.panes[n-1].last == last && w.panes[n-1].first == first {
		return w.panes[n-1]
	}
	at, found := slices.BinarySearchFunc(w.panes, last, func(p *pane, last int64) int {
		return cmp.Or(cmp.Compare(p.last, last), cmp.Compare(p.first, first))
	})
	if !found {
		w.panes = slices.Insert(w.panes, at, spare.take(arguments))
		w.panes[at].first, w.panes[at].last = first, last
	}
	return w.panes[at]
}

// sparePanes are emptied panes. With many branches and few rows in each window, making panes costs as much as filling them.
type sparePanes struct{ list []*pane }

const (
	// mostSparePanes bounds the spare panes, and spareRows the room of each.
	mostSparePanes, spareRows = 4096, 32
	// fewPanes is the length up to which a list of panes keeps its storage when the first one leaves.
	fewPanes = 8
)

func (s *sparePanes) take(arguments int) (p *pane) {
	last := len(s.list) - 1
	if last < 0 {
		return &pane{values: make([]series, arguments)}
	}
	p, s.list = s.list[last], s.list[:last]
	return p
}

// keep empties a pane for the next window, and reports whether it was wanted.
func (s *sparePanes) keep(p *pane) bool {
	if len(s.list) == mostSparePanes || cap(p.times) > spareRows {
		return false
	}
	p.leave(p.rows())
	p.bytes, p.saved, s.list = 0, 0, append(s.list, p)
	return true
}

// closeAligned emits the earliest window of a branch, and forgets the rows for which it was the last one.
func (w *Set) closeAligned(state *window, now int64) {
	w.saved.change(state)
	start, end := state.start, clock.Add(state.start, w.grid.width)
	w.finish(state, state.covered(start, end), end, now)
	for len(state.panes) > 0 && state.panes[0].last <= start {
		p := state.panes[0]
		w.depart(state, p, p.rows(), end)
		w.rows, w.bytes = w.rows-p.rows(), w.bytes-p.bytes
		state.panes[0] = nil
		if len(state.panes) <= fewPanes {
			state.panes = shift(state.panes, 1)
		} else {
			state.panes = state.panes[1:]
		}
		if w.saved.checkpointed || !w.spare.keep(p) { // a capture may still list the pane
			*p = pane{}
		}
	}
	if len(state.panes) == 0 {
		state.rewritten = true
		w.due.Disarm(state)
		w.unpin(state)
		return
	}
	next := int64(math.MaxInt64)
	for _, p := range state.panes {
		if clock.Sub(p.last, w.grid.width) >= next {
			break
		}
		next = min(next, p.first)
	}
	state.start = max(next, w.grid.last(clock.Add(start, w.grid.step)))
	w.due.Arm(state, clock.Add(state.start, w.grid.width))
}

// covered returns the rows of the earliest window.
func (w *window) covered(start, end int64) *pane {
	var list []*pane
	for _, p := range w.panes {
		if p.last >= end {
			break
		}
		if p.first <= start {
			list = append(list, p)
		}
	}
	if len(list) <= 1 {
		return append(list, w.panes[0])[0] // none only where a start lies before the range of instants
	}
	all := &pane{values: make([]series, len(list[0].values))}
	for _, p := range list {
		all.extend(p, 0)
	}
	return all
}
