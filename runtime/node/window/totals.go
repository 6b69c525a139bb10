package window

import (
	"slices"
	"strings"

	"nervix/generated/revision"
	"nervix/runtime/batch"
)

// foldsBatches reports whether a window over all rows can sum up each batch where it lies. Its summary must then keep no
// text but the keys, and give the same results however the rows are cut, which the rounding of a spread does not.
func foldsBatches(plan *revision.WindowProcessor, l *layout) bool {
	return plan.UntilEnd && plan.Alignment == nil && !l.readsRows && l.textsEach == l.keyTexts && l.listsEach+l.talliesEach == 0 &&
		!slices.ContainsFunc(l.slots, func(s slot) bool { return s.method == spreading })
}

// foldBatch sums up the rows of a window without branches, and retains none.
func (w *Set) foldBatch(state *window, r *Rows, values arguments) {
	view := &w.view
	if view.times = r.Times; r.Selection != nil {
		view.times = batch.Pick(r.Times, r.Selection)
	}
	for i, a := range values {
		texts := view.values[i].texts[:0]
		for row := 0; a.texts != nil && row < r.Count; row++ {
			texts = append(texts, a.texts.Value(row))
		}
		view.values[i] = series{nulls: a.nulls, integers: a.integers, naturals: a.naturals, reals: a.reals, texts: texts}
	}
	s := w.keptSummary(&state.pane)
	known := len(s.texts)
	s.fold(view, 0, r.Count)
	for i := known; i < len(s.texts); i++ {
		s.texts[i] = strings.Clone(s.texts[i]) // or each new key would keep its batch alive
	}
	state.dropped, w.rows = state.dropped+r.Count, w.rows+r.Count
	w.saved.change(state)
	w.keepAlive(state)
}
