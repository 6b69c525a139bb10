package window

import (
	"cmp"
	"math"
	"slices"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/store/nodestate"
)

// closing is a window whose rows are in aggregator.whole.
type closing struct {
	state *window
	// start and end are its bounds if it has a duration. at is the time of its clock, and now that of the domain.
	start, end, at, now int64
	// tallied has the tallies of its groups.
	tallied *summary
	// rows are its rows, where an aggregate reads them.
	rows *pane
	// version is that of an emission of a running total, and closed tells that it is the last one.
	version int64
	closed  bool
	// endless tells that the window has no bounds. Each group then has the times of its rows.
	endless bool
	// failed are those of its emissions that have failed already.
	failed []Failed
}

// errNoValue is the cause for a group that lacks a value which cannot be null.
var errNoValue = &failure.InvalidArgument{Operation: "window", Reason: "a change has made a field required, and the group has no value for it"}

// finishPane emits a window that is one pane.
func (w *aggregator) finishPane(c closing, p *pane) {
	w.whole.reset()
	w.whole.add(p)
	c.tallied, c.rows = &w.whole, p
	w.finish(&c)
}

// finish emits a row for each group of a window.
func (w *aggregator) finish(c *closing) {
	whole, out := &w.whole, &w.emitted
	first, failed := len(out.Low), len(out.Failed)
	out.Failed = append(out.Failed, c.failed...)
	low, high := int64(math.MaxInt64), int64(math.MinInt64)
	for group := range whole.groups {
		record := whole.record(group)
		low, high = min(low, int64(record[lowWord])), max(high, int64(record[highWord]))
		out.Low = append(out.Low, int64(record[lowWord]))
	}
	if w.plan.TimestampAtEnd && (w.plan.Emit == nil || c.closed) {
		out.Low = repeated(out.Low[:first], c.end-1, whole.groups)
	}
	out.High, out.Keys = repeated(out.High, c.now, whole.groups), repeated(out.Keys, c.state.key, whole.groups)
	out.Rows, out.Windows = repeated(out.Rows, w.row, whole.groups), repeated(out.Windows, int32(first), whole.groups)
	if w.plan.Width.Duration == 0 {
		c.start, c.end = low, high
	}
	var rows grouped
	if whole.readsRows {
		rows = whole.sortRows(c.rows)
	}
	for i := range whole.slots {
		slot, to := &whole.slots[i], &out.columns[i]
		if whole.plainResults(c, slot, to) {
			continue
		}
		for group := range whole.groups {
			var cause failure.Failure
			nulls := len(to.nulls)
			switch slot.method {
			case tallying:
				cause = w.finishTally(c, i, c.tallied.tally(c.tallied.match(whole, group), slot), to)
			case reading:
				cause = w.finishRows(slot, c.rows, rows.of(group), to)
			default:
				cause = whole.result(slot, group, to)
			}
			if slot.required && len(to.nulls) > nulls {
				if to.nulls = to.nulls[:nulls]; slot.Aggregate != revision.AggregateSum { // the sum of nothing is 0
					cause = errNoValue
				}
			}
			if cause != nil {
				out.Failed = append(out.Failed, Failed{int32(first + group), -1, cause, slot.Text})
			}
		}
	}
	if list := out.Failed[failed:]; len(list) > 1 {
		slices.SortStableFunc(list, func(a, b Failed) int { return cmp.Compare(a.Row, b.Row) })
		out.Failed = out.Failed[:failed+len(slices.CompactFunc(list, func(a, b Failed) bool { return a.Row == b.Row }))]
	}
}

func repeated[T any](list []T, value T, times int) []T {
	list = slices.Grow(list, times)[:len(list)+times]
	for i := len(list) - times; i < len(list); i++ {
		list[i] = value
	}
	return list
}

// plainResults appends the values of all groups for an aggregate that is never null and never fails. It is false for others.
func (s *summary) plainResults(c *closing, slot *slot, to *outcome) bool {
	word := func(at int) {
		for ; at < len(s.words); at += s.wordsEach {
			to.bits = append(to.bits, s.words[at])
		}
	}
	bound := func(value int64, own int) {
		if c.endless {
			word(own)
		} else {
			to.bits = repeated(to.bits, uint64(value), s.groups)
		}
	}
	switch slot.Aggregate {
	case revision.AggregateWindowStart:
		bound(c.start, lowWord)
	case revision.AggregateWindowEnd:
		bound(c.end, highWord)
	case revision.AggregateWindowVersion:
		to.bits = repeated(to.bits, uint64(c.version), s.groups)
	case revision.AggregateWindowClosed:
		to.bits = repeated(to.bits, uint64(nodestate.Flag(c.closed)), s.groups)
	case revision.AggregateRows:
		word(rowsWord)
	case revision.AggregateCount:
		word(slot.word + countWord)
	case revision.AggregateCountIf:
		word(slot.word + sumWord)
	default:
		return false
	}
	to.rows += s.groups
	return true
}

// result appends the value of another aggregate that a record holds.
func (s *summary) result(slot *slot, group int, to *outcome) (cause failure.Failure) {
	var value uint64
	switch state := s.words[group*s.wordsEach+slot.word:]; {
	case state[0] == 0: // every such state begins with a word that is 0 without a value
		to.none()
		return nil
	case slot.Aggregate == revision.AggregateSum:
		value, cause = s.total(group, slot).sum(slot.value, slot.Type.Kind)
	case slot.Aggregate == revision.AggregateAvg:
		value, cause = finiteResult("AVG", s.total(group, slot).divided(slot.value, float64(state[countWord])))
	case slot.method == spreading:
		return to.real(loadSpread(state).result(slot.Aggregate))
	case slot.method == pairing:
		return to.real(loadPairs(state).result(slot.Aggregate))
	case slot.value == textForm:
		to.text(s.textsOf(group)[slot.text])
		return nil
	case slot.value == listForm:
		to.list(s.listsOf(group)[slot.list])
		return nil
	default: // a choice, or a grouped field
		value = state[valueWord]
	}
	to.fixed(value)
	return cause
}

func (w *aggregator) finishTally(c *closing, accumulator int, t *tally, to *outcome) failure.Failure {
	switch plan := &w.plan.Accumulators[accumulator]; {
	case plan.Histogram != nil:
		return to.real(w.percentile(c.state, t, accumulator, c.at))
	case plan.Aggregate == revision.AggregateApproxPercentile:
		return to.real(w.approximate(t.sketch, plan.Percent))
	case t.sketch != nil:
		to.fixed(uint64(t.sketch.distinct()))
	default:
		to.fixed(uint64(t.distinct()))
	}
	return nil
}

// grouped are the rows of a pane by group, each in their order.
type grouped struct{ rows, starts []int32 }

func (g grouped) of(group int) []int32 { return g.rows[g.starts[group]:g.starts[group+1]] }

func (s *summary) sortRows(p *pane) grouped {
	groups := s.number(p, 0, p.rows())
	sorted := grouped{make([]int32, len(groups)), make([]int32, s.groups+2)}
	for _, group := range groups {
		sorted.starts[group+2]++
	}
	for group := 1; group < len(sorted.starts); group++ {
		sorted.starts[group] += sorted.starts[group-1]
	}
	for row, group := range groups {
		sorted.rows[sorted.starts[group+1]] = int32(row)
		sorted.starts[group+1]++
	}
	return sorted
}

// finishRows appends the value of an aggregate that reads the rows of a group.
func (w *aggregator) finishRows(slot *slot, p *pane, rows []int32, to *outcome) failure.Failure {
	values := &p.values[slot.Argument]
	w.picked = slices.DeleteFunc(append(w.picked[:0], rows...), func(row int32) bool { return values.isNull(int(row)) })
	switch {
	case len(w.picked) == 0:
		to.none()
	case slot.Aggregate == revision.AggregateCollect:
		p.sortByTime(w.picked)
		to.collect(values, w.picked)
	default:
		w.ranked = w.ranked[:0]
		for _, row := range w.picked {
			w.ranked = append(w.ranked, values.number(int(row)))
		}
		value, cause := finiteResult("PERCENTILE", quantile(w.ranked, slot.Percent))
		to.fixed(value)
		return cause
	}
	return nil
}
