package window

import (
	"cmp"
	"slices"

	"nervix/runtime/clock"
)

// The panes of sessions are runs of rows without a gap, in order of time. first and last are their earliest and latest
// time. A run is cut at WIDTH only when its first session closes, because an earlier row moves every cut.
//
// Invariant: no row of a branch lies before latest, the end of its last closed session.

// end returns the end of a session that begins at a time, in a run that has its last row at another.
func (w *Set) end(first, last int64) int64 {
	return min(clock.Add(last, w.plan.Gap), clock.Add(first, w.plan.Width.Duration))
}

// arriveInSession adds a row unless it is late, and reports whether it did. Sessions are over up to closed.
func (w *Set) arriveInSession(state *window, at, closed int64, values arguments, row int) bool {
	if clock.Add(at, w.plan.Gap) <= closed || at < state.latest || at < closed && w.ended(state, at, closed) {
		w.Late++
		return false
	}
	w.retain(state, w.runOf(state, at), at, values, row)
	return true
}

// reaching returns the first run that a row at a time joins or lies before.
func (w *Set) reaching(state *window, at int64) int {
	index, _ := slices.BinarySearchFunc(state.panes, at, func(p *pane, at int64) int {
		if clock.Sub(at, p.last) >= w.plan.Gap {
			return -1
		}
		return 1
	})
	return index
}

// ended reports whether a session that ends after a time is over, although it is not emitted yet.
func (w *Set) ended(state *window, at, closed int64) bool {
	for _, p := range state.panes[w.reaching(state, at):] {
		for first := p.first; ; {
			end := w.end(first, p.last)
			if end > at {
				return end <= closed
			}
			if end > p.last {
				break
			}
			first = p.last
			for _, time := range p.times {
				if time >= end {
					first = min(first, time)
				}
			}
		}
	}
	return false
}

// runOf returns the run that a row at a time belongs to. The row may join two.
func (w *Set) runOf(state *window, at int64) *pane {
	if count := len(state.panes); count > 0 {
		if p := state.panes[count-1]; at >= p.last && clock.Sub(at, p.last) < w.plan.Gap {
			p.last = at
			return p
		}
	}
	index := w.reaching(state, at)
	joins := func(index int) bool {
		return index < len(state.panes) && clock.Sub(state.panes[index].first, at) < w.plan.Gap
	}
	if !joins(index) {
		state.panes = slices.Insert(state.panes, index, w.spare.take(len(w.plan.ArgumentTypes)))
		state.panes[index].first, state.panes[index].last = at, at
	}
	p := state.panes[index]
	if joins(index + 1) {
		// The longer one takes the rows of the other, so that a row is copied a few times at most.
		other, first, last := state.panes[index+1], p.first, state.panes[index+1].last
		if other.rows() > p.rows() {
			p, other = other, p
		}
		p.extend(other, 0)
		p.first, p.last, p.bytes = first, last, p.bytes+other.bytes
		state.panes, state.rewritten = slices.Replace(state.panes, index, index+2, p), true
	}
	p.first, p.last = min(p.first, at), max(p.last, at)
	return p
}

// closeSession emits the earliest session of a branch. Its rows count in order of time, however they came.
func (w *Set) closeSession(state *window, now int64) {
	w.saved.change(state)
	p := state.panes[0]
	end, before := w.end(p.first, p.last), p.bytes
	if !slices.IsSorted(p.times) {
		p.keep(p.sortByTime(rowNumbers(0, p.rows())))
	}
	var rest *pane
	if count, _ := slices.BinarySearch(p.times, end); count < p.rows() {
		// The session is copied and not the rest, which may be many more sessions.
		rest, p = p, p.head(count)
		rest.leave(count)
		rest.first, state.rewritten, before = rest.times[0], true, before-rest.bytes
	}
	w.finishPane(closing{state: state, start: p.times[0], end: end, at: end, now: now}, p)
	w.depart(state, p, p.rows(), end)
	w.rows, w.bytes, state.latest = w.rows-p.rows(), w.bytes-before, end
	if rest == nil {
		w.dropFirst(state)
	}
	w.arm(state)
}

// head returns a copy of the first rows.
func (p *pane) head(count int) *pane {
	copied := &pane{times: p.times, values: slices.Clone(p.values)}
	copied.keep(rowNumbers(0, count))
	return copied
}

// sortByTime orders some rows of a pane; those of one time stay in their order.
func (p *pane) sortByTime(rows []int32) []int32 {
	slices.SortStableFunc(rows, func(a, b int32) int { return cmp.Compare(p.times[a], p.times[b]) })
	return rows
}

func rowNumbers(from, to int) []int32 {
	rows := make([]int32, to-from)
	for i := range rows {
		rows[i] = int32(from + i)
	}
	return rows
}

// restoreSessions puts the saved rows of a branch into runs. Those of closed sessions are still among them.
func (w *Set) restoreSessions(state *window) {
	saved := state.pane
	state.pane = pane{values: make([]series, len(saved.values))}
	saved.keep(saved.sortByTime(slices.DeleteFunc(rowNumbers(0, saved.rows()), func(row int32) bool { return saved.times[row] < state.latest })))
	for saved.rows() > 0 {
		count := 1
		for count < saved.rows() && clock.Sub(saved.times[count], saved.times[count-1]) < w.plan.Gap {
			count++
		}
		run := saved.head(count)
		run.first, run.last = run.times[0], run.times[count-1]
		state.panes = append(state.panes, run)
		saved.leave(count)
	}
}
