package window

import (
	"slices"

	"nervix/runtime/batch"
)

// foldsInPlace reports whether rows can be summed up where they lie in their batch. The summary must then keep no
// text but the keys, and give the same results however the rows are cut, which the rounding of a spread does not.
func foldsInPlace(l *layout) bool {
	return !l.lasting && !l.readsRows && l.textsEach == l.keyTexts && l.listsEach+l.talliesEach == 0 &&
		!slices.ContainsFunc(l.slots, func(s slot) bool { return s.method == spreading })
}

// look shows the selected rows of a batch in the view.
func (w *Set) look(r *Rows, values arguments) {
	if w.view.times = r.Times; r.Selection != nil {
		w.view.times = batch.Pick(r.Times, r.Selection)
	}
	for i, shown := range values {
		if w.whole.listsEach == 0 {
			shown.lists = nil // they are only counted, but a pane may still retain other rows of the batch
		}
		w.view.values[i] = shown.view(r.Count, w.view.values[i].texts)
	}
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

// placement sorts the rows of a batch by their ledgers, so that each sums up one range of the view.
type placement struct {
	ledgers []*ledger
	// rows are those that count, and owners has for each the number of its ledger.
	rows, owners, sorted []int32
	// times has those of all selected rows. A window may count a row at another time than its own.
	times []int64
}

// place notes the pane of a row, where windows have ledgers.
func (w *Set) place(state *window, to *pane, at int64, row int) {
	p, l := &w.placement, w.ledgerOf(state, to)
	if l.placed == 0 {
		l.ordinal, p.ledgers = int32(len(p.ledgers)), append(p.ledgers, l)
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
	if len(p.ledgers) > 1 || len(p.rows) < count {
		start := int32(0)
		for _, l := range p.ledgers {
			l.placed, start = start, start+l.placed
		}
		p.sorted = slices.Grow(p.sorted[:0], len(p.rows))[:len(p.rows)]
		for i, row := range p.rows {
			l := p.ledgers[p.owners[i]]
			p.sorted[l.placed] = row
			l.placed++
		}
		w.view.keep(p.sorted)
	}
	from := 0
	for _, l := range p.ledgers { // placed is now the end of its range
		w.enter(l, from, int(l.placed), now)
		from, l.placed = int(l.placed), 0
	}
	clear(p.ledgers)
	p.ledgers, p.rows, p.owners = p.ledgers[:0], p.rows[:0], p.owners[:0]
}
