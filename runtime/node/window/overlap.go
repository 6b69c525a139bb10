package window

import (
	"cmp"
	"math"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/clock"
)

// slide gives the overlapping windows of a branch a cost that does not grow with their overlap.
//
// Where n windows cover a row, n windows in a row are a block. The parts (panes, or STEP rows) that leave during a block
// are summed up backwards into tails, and those that join during it into one running summary. A window is one tail merged
// with that summary. Nothing is subtracted but counts, so floats do not drift.
//
// The order of all merges follows from the rows and the grid alone. A slide that is made anew in the middle of a block, as
// after a restart, therefore gives the same digits.
type slide struct {
	// tail sums up the parts that have not left. undone holds the records that each part has replaced in it.
	tail, undone summary
	parts        []part // the oldest is the last
	replaced     []int  // the group of each record of undone
	// ranks orders the groups of tail by their first rows; rankings holds those of the records of undone.
	ranks, rankings []int
	running         summary
	// tallied has the tallies of the whole window. It outlasts blocks, so that a row is counted in once and out once.
	tallied summary
	// entered and left count the rows that have come into the window and gone out of it.
	entered, left int

	valid bool
	// block is the start of the first window of the block, and at that of the last one emitted.
	block, at int64
	// waiting are the panes before horizon that have not joined, in the order in which they will.
	waiting []*pane
	horizon int64
}

// part is what tail and undone had before a part was put in front.
type part struct {
	pane                 *pane
	groups, undone, rank int
}

const (
	// leastOverlap is the number of windows over a row from which a slide costs less than folding the row for each.
	leastOverlap = 5
	// summedRows is the size from which a pane keeps its summary, which a slide needs up to three times.
	summedRows = 32
	// turnover is the number of rows that may have left for each one in the window. A slide keeps room for the groups and
	// values of all of them, so it is made anew then.
	turnover = 4
)

// maySlide reports whether the windows of a plan overlap enough for a slide.
func maySlide(plan *revision.WindowProcessor) bool {
	width, step := plan.Width, plan.Step
	if hasGrid(plan) {
		return grid{width: width.Duration, step: step.Duration}.overlap() >= leastOverlap
	}
	return width.Duration == 0 && step.Messages > 0 && width.Messages/step.Messages >= leastOverlap
}

// restart empties the slide of a branch, but for its tallies.
func (w *Set) restart(state *window) *slide {
	if s := state.slide; s == nil || s.left > turnover*(s.entered-s.left) {
		empty := summary{layout: w.whole.layout}
		state.slide = &slide{tail: empty, undone: empty, running: empty, tallied: empty}
	}
	s := state.slide
	for _, each := range []*summary{&s.tail, &s.undone, &s.running} {
		each.reset()
	}
	s.parts, s.replaced, s.ranks, s.rankings, s.waiting, s.valid = s.parts[:0], s.replaced[:0], s.ranks[:0], s.rankings[:0], nil, true
	return s
}

// prepend puts a part in front of the tail.
func (s *slide) prepend(p *pane, from *summary) {
	rank := -from.groups
	if len(s.parts) > 0 {
		rank += s.parts[len(s.parts)-1].rank
	}
	s.parts = append(s.parts, part{p, s.tail.groups, s.undone.groups, rank})
	for other := range from.groups {
		group := s.tail.match(from, other)
		if group == len(s.ranks) {
			s.tail.set(group, from, other)
			s.ranks = append(s.ranks, rank+other)
			continue
		}
		before := s.undone.grow()
		s.undone.set(before, &s.tail, group)
		s.tail.set(group, from, other)
		s.tail.combine(group, &s.undone, before)
		s.replaced, s.rankings, s.ranks[group] = append(s.replaced, group), append(s.rankings, s.ranks[group]), rank+other
	}
}

// leave takes the oldest part out of the tail. The groups that only it had were added last.
func (s *slide) leave() {
	oldest := s.parts[len(s.parts)-1]
	for before := oldest.undone; before < s.undone.groups; before++ {
		s.tail.set(s.replaced[before], &s.undone, before)
		s.ranks[s.replaced[before]] = s.rankings[before]
	}
	s.tail.truncate(oldest.groups)
	s.undone.truncate(oldest.undone)
	s.parts, s.ranks, s.replaced, s.rankings = s.parts[:len(s.parts)-1], s.ranks[:oldest.groups], s.replaced[:oldest.undone], s.rankings[:oldest.undone]
}

// enter counts the rows of a pane in, unless they are.
func (s *slide) enter(p *pane) {
	if p.counted != s {
		p.counted, s.entered = s, s.entered+s.count(p, 1)
	}
}

// count changes the tallies by a pane, and returns the number of its rows.
func (s *slide) count(p *pane, sign int64) int {
	if s.tallied.countRows(p, 0, p.rows(), sign); p.dropped > 0 {
		s.tallied.count(p.summary, sign)
	}
	return p.rows() + p.dropped
}

// join adds the first of the waiting panes to the running summary.
func (w *Set) join(s *slide) {
	s.running.merge(w.summaryOf(s.waiting[0]))
	s.enter(s.waiting[0])
	s.waiting = s.waiting[1:]
}

// finishSlide emits the window that a slide stands for.
func (w *Set) finishSlide(c closing, s *slide) {
	if cap(w.ordered) > 16*max(len(s.ranks), 64) {
		w.ordered = nil
	}
	w.ordered = w.ordered[:0]
	for group, rank := range s.ranks {
		w.ordered = append(w.ordered, int64(rank)<<32|int64(group))
	}
	slices.Sort(w.ordered)
	w.whole.reset()
	for _, ranked := range w.ordered {
		group := int(uint32(ranked))
		w.whole.set(w.whole.match(&s.tail, group), &s.tail, group)
	}
	w.whole.merge(&s.running)
	c.tallied = &s.tallied
	w.finish(&c)
}

// summaryOf sums up a pane, without tallies. The result may be valid until the next call only.
func (w *Set) summaryOf(p *pane) *summary {
	if p.summary == nil && p.rows() < summedRows {
		return w.summaryOfRows(p, 0, p.rows())
	}
	w.keptSummary(p).fold(p, p.summed, p.rows())
	p.summed = p.rows()
	return p.summary
}

func (w *Set) summaryOfRows(p *pane, from, to int) *summary {
	w.part.reset()
	w.part.fold(p, from, to)
	return &w.part
}

func (w *Set) keptSummary(p *pane) *summary {
	if p.summary == nil {
		p.summary, w.spare.summary = cmp.Or(w.spare.summary, &summary{layout: w.whole.layout}), nil
	}
	return p.summary
}

// slides reports whether the ALIGNED window with a start is made by a slide. Near the ends of time no block fits.
func (w *Set) slides(start int64) bool {
	reach := clock.Add(w.grid.width, clock.Add(w.grid.width, w.grid.width))
	return maySlide(w.plan) && !w.whole.readsRows && reach < math.MaxInt64 &&
		clock.Add(start, reach) < math.MaxInt64 && clock.Sub(start, reach) > math.MinInt64
}

// slideTo returns the slide of the earliest ALIGNED window of a branch.
func (w *Set) slideTo(state *window) *slide {
	start, span := state.start, w.grid.overlap()*w.grid.step
	block := grid{step: span, offset: w.grid.offset}.last(start)
	// A pane of late rows may leave before the block ends, although it joins after the beginning.
	inTail := func(p *pane) bool { return p.first <= block || p.last < block+span-w.grid.step }
	s := state.slide
	for s != nil && s.valid && len(s.waiting) > 0 && s.waiting[0].first <= start {
		if s.valid = s.block == block && !inTail(s.waiting[0]); s.valid {
			w.join(s)
		}
	}
	if s == nil || !s.valid || s.block != block {
		s = w.restart(state)
		s.block, s.horizon = block, block+span+w.grid.width
		reached, _ := slices.BinarySearchFunc(state.panes, s.horizon, func(p *pane, last int64) int { return cmp.Compare(p.last, last) })
		for _, p := range slices.Backward(state.panes[:reached]) {
			if p.first <= start && inTail(p) {
				s.prepend(p, w.summaryOf(p))
				s.enter(p)
			} else {
				s.waiting = append(s.waiting, p)
			}
		}
		slices.SortFunc(s.waiting, joinOrder)
		for len(s.waiting) > 0 && s.waiting[0].first <= start {
			w.join(s)
		}
	}
	s.at = start
	return s
}

func joinOrder(a, b *pane) int {
	return cmp.Or(cmp.Compare(a.first, b.first), cmp.Compare(a.last, b.last))
}

// expect tells of a pane that gets a row. A nil slide expects nothing.
func (s *slide) expect(p *pane, fresh bool) {
	if s != nil && s.valid && fresh && p.last < s.horizon {
		at, _ := slices.BinarySearchFunc(s.waiting, p, joinOrder)
		s.waiting = slices.Insert(s.waiting, at, p)
	}
}

// dismiss takes a pane out of the slide of a branch, if it has one. Those of the running summary leave with their block.
func (s *slide) dismiss(p *pane) {
	if s == nil {
		return
	}
	if p.counted == s {
		s.left += s.count(p, -1)
	}
	if s.valid = s.valid && len(s.parts) > 0 && s.parts[len(s.parts)-1].pane == p; s.valid {
		s.leave()
	}
}

// slidesByRows reports whether the full window of a branch is one of MESSAGES that a slide makes.
func (w *Set) slidesByRows(state *window) bool {
	return maySlide(w.plan) && !w.whole.readsRows && uint64(state.rows()) == w.plan.Width.Messages
}

// finishByRows emits such a window. Its start, which is saved, counts the windows of its block before it.
func (w *Set) finishByRows(c closing) {
	state, rows, step := c.state, c.state.rows(), int(w.plan.Step.Messages)
	overlap := int64((rows + step - 1) / step)
	if state.start < 0 || state.start >= overlap {
		state.start = 0 // releases 1 and 2 have saved a time there
	}
	s, joined := state.slide, rows-step
	if s == nil || state.start == 0 {
		s, joined = w.restart(state), rows-int(state.start)*step
		for from := (joined - 1) / step * step; from >= 0; from -= step {
			s.prepend(nil, w.summaryOfRows(&state.pane, from, min(from+step, joined)))
		}
	}
	for ; joined < rows; joined += step {
		s.running.merge(w.summaryOfRows(&state.pane, joined, joined+step))
	}
	s.tallied.countRows(&state.pane, s.entered-s.left, rows, 1)
	w.finishSlide(c, s)
	s.leave()
	s.tallied.countRows(&state.pane, 0, step, -1)
	s.entered, s.left = s.left+rows, s.left+step
	state.start = (state.start + 1) % overlap
}
