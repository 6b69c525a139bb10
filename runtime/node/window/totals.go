package window

import "slices"

// foldsInPlace reports whether rows can be summed up where they lie in their batch. The summary must then keep no
// text but the keys, and give the same results however the rows are cut, which the rounding of a spread does not.
func foldsInPlace(l *layout) bool {
	return !l.lasting && !l.readsRows && l.textsEach == l.keyTexts && l.listsEach+l.talliesEach == 0 &&
		!slices.ContainsFunc(l.slots, func(s slot) bool { return s.method == spreading })
}

// foldBatch sums up the rows of a window without branches, and retains none.
func (w *Set) foldBatch(state *window, r *Rows, values arguments) {
	w.look(r, values)
	w.foldView(&state.pane, 0, r.Count)
	w.rows += r.Count
	w.saved.change(state)
	w.keepAlive(state)
}

// foldView sums up some rows of the view for a pane that retains none.
func (w *Set) foldView(p *pane, from, to int) {
	s := w.keptSummary(p)
	known := len(s.texts)
	s.fold(&w.view, from, to)
	for i := known; i < len(s.texts); i++ {
		s.texts[i] = w.recent.clone(s.texts[i]) // or each new key would keep its batch alive
	}
	p.dropped += to - from
}

// placement sorts the rows of a batch by their running totals, so that each sums up one range of the view.
type placement struct {
	runningTotals []*runningTotal
	// rows are those that count, and owners has for each the number of its running total.
	rows, owners, sorted []int32
	// times has those of all selected rows. A window may count a row at another time than its own.
	times []int64
}

// place notes the pane of a row, where windows have running totals.
func (w *Set) place(state *window, to *pane, at int64, row int) {
	p, l := &w.placement, w.runningTotalOf(state, to)
	if l.placed == 0 {
		l.ordinal, p.runningTotals = int32(len(p.runningTotals)), append(p.runningTotals, l)
	}
	l.placed++
	p.rows, p.owners, p.times[row] = append(p.rows, int32(row)), append(p.owners, l.ordinal), at
}

// enterPlaced sums up the rows that were placed.
func (w *Set) enterPlaced(count int, values arguments, now int64) {
	p := &w.placement
	if len(p.rows) == 0 {
		return
	}
	w.look(&Rows{Count: count, Times: p.times}, values)
	if len(p.runningTotals) > 1 || len(p.rows) < count {
		start := int32(0)
		for _, l := range p.runningTotals {
			l.placed, start = start, start+l.placed
		}
		p.sorted = slices.Grow(p.sorted[:0], len(p.rows))[:len(p.rows)]
		for i, row := range p.rows {
			l := p.runningTotals[p.owners[i]]
			p.sorted[l.placed] = row
			l.placed++
		}
		w.view.keep(p.sorted)
	}
	from := 0
	for _, l := range p.runningTotals { // placed is now the end of its range
		w.enter(l, from, int(l.placed), now)
		from, l.placed = int(l.placed), 0
	}
	clear(p.runningTotals)
	p.runningTotals, p.rows, p.owners = p.runningTotals[:0], p.rows[:0], p.owners[:0]
}
