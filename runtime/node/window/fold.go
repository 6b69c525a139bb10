package window

import (
	"cmp"
	"math"
	"strings"

	"nervix/generated/revision"
)

// fold adds some rows of a pane without their tallies, and returns what number does.
func (s *summary) fold(p *pane, from, to int) []int32 {
	return s.foldInto(s.number(p, from, to), p, from, to)
}

// foldInto sums up rows whose groups are known, and returns those groups.
func (s *summary) foldInto(groups []int32, p *pane, from, to int) []int32 {
	words, each := s.words, s.wordsEach
	for i, at := range p.times[from:to] {
		record := words[int(groups[i])*each:][:keyWords]
		record[rowsWord]++
		record[lowWord], record[highWord] = uint64(min(int64(record[lowWord]), at)), uint64(max(int64(record[highWord]), at))
	}
	for i := range s.slots {
		switch slot := &s.slots[i]; slot.method {
		case counting:
			values := &p.values[slot.Argument]
			for n, group := range groups {
				if !values.isNull(from + n) {
					s.record(int(group))[slot.word]++
				}
			}
		case adding:
			s.foldTotal(slot, &p.values[slot.Argument], from, groups)
		case choosing:
			s.foldChoice(slot, p, from, groups)
		case spreading:
			s.foldSpread(slot, &p.values[slot.Argument], from, groups)
		case pairing:
			s.foldPairs(slot, p, from, groups)
		case stateless, tallying, reading:
		}
	}
	return groups
}

// complete adds the rows that a pane has not summed up, and the tallies of all that it retains.
func (s *summary) complete(p *pane) {
	s.countRows(p, 0, p.summed, 1)
	s.countValues(p, p.summed, s.fold(p, p.summed, p.rows()), 1)
}

// add adds all rows of a pane, also those that only its summary has.
func (s *summary) add(p *pane) {
	if p.summary != nil {
		s.merge(p.summary)
		s.count(p.summary, 1)
	}
	s.complete(p)
}

// merge adds another summary, without its tallies.
func (s *summary) merge(from *summary) {
	for other := range from.groups {
		s.combine(s.match(from, other), from, other)
	}
}

// combine adds a record of another summary to one of the same group.
func (s *summary) combine(group int, from *summary, other int) {
	record, more := s.record(group), from.record(other)
	if record[rowsWord] == 0 {
		s.set(group, from, other)
		return
	}
	record[rowsWord] += more[rowsWord]
	record[lowWord] = uint64(min(int64(record[lowWord]), int64(more[lowWord])))
	record[highWord] = uint64(max(int64(record[highWord]), int64(more[highWord])))
	for i := range s.slots {
		switch slot := &s.slots[i]; slot.method {
		case counting:
			record[slot.word] += more[slot.word]
		case adding:
			s.total(group, slot).merge(slot.value, from.total(other, slot))
		case choosing:
			s.mergeChoice(slot, group, from, other)
		case spreading:
			loadSpread(record[slot.word:]).merged(slot.value, loadSpread(more[slot.word:])).store(record[slot.word:])
		case pairing:
			loadPairs(record[slot.word:]).merged(slot, loadPairs(more[slot.word:])).store(record[slot.word:])
		case stateless, tallying, reading:
		}
	}
}

// The words of a choice, which is the best row so far.
const (
	chosenWord = iota // 0 without one
	valueWord
	orderWord // of its key
	timeWord
	choiceWords
)

// The other values of chosenWord. A choice that is borrowed has its texts where its row had them.
const (
	owned = iota + 1
	borrowed
)

// beats reports whether a row that came later takes the place of the chosen one.
func (s *summary) beats(slot *slot, group int, order uint64, text string, at int64) bool {
	choice := s.record(group)[slot.word:]
	compared := cmp.Compare(order, choice[orderWord])
	if slot.key == textForm {
		compared = strings.Compare(text, s.textsOf(group)[slot.keyText])
	}
	switch {
	case choice[chosenWord] == 0:
		return true
	case compared != 0:
		return compared > 0 == (slot.Aggregate == revision.AggregateMax || slot.Aggregate == revision.AggregateArgMax)
	}
	return at >= int64(choice[timeWord]) == (slot.Aggregate == revision.AggregateLast)
}

func (s *summary) foldChoice(slot *slot, p *pane, from int, groups []int32) {
	values, keys := &p.values[slot.Argument], &p.values[slot.by]
	if slot.key != noForm && slot.key < textForm && slot.value < textForm && len(values.nulls)+len(keys.nulls) == 0 {
		s.foldExtreme(slot, values.words()[from:], keys.words()[from:], p.times[from:], groups)
		return
	}
	for n, number := range groups {
		row, group, order, text := from+n, int(number), uint64(0), ""
		switch {
		case values.isNull(row) || keys.isNull(row):
			continue
		case slot.key == textForm:
			text = keys.texts[row]
		case slot.key != noForm:
			order = orderOf(slot.key, keys.bits(row))
		}
		if !s.beats(slot, group, order, text, p.times[row]) {
			continue
		}
		choice := s.record(group)[slot.word:]
		if choice[chosenWord], choice[orderWord], choice[timeWord] = borrowed, order, uint64(p.times[row]); slot.key == textForm {
			s.textsOf(group)[slot.keyText] = text
		}
		switch slot.value {
		case textForm:
			s.textsOf(group)[slot.text] = values.texts[row]
		case listForm:
			s.listsOf(group)[slot.list] = values.lists[row]
		default:
			choice[valueWord] = values.bits(row)
		}
	}
}

// foldExtreme is foldChoice for numbers without nulls. Of equal keys the earliest wins.
func (s *summary) foldExtreme(slot *slot, values, keys []uint64, times []int64, groups []int32) {
	words, each, of, flipped := s.words, s.wordsEach, slot.key, uint64(0)
	if slot.Aggregate != revision.AggregateMax && slot.Aggregate != revision.AggregateArgMax {
		flipped = math.MaxUint64
	}
	for n, group := range groups {
		choice, order := (*[choiceWords]uint64)(words[int(group)*each+slot.word:]), orderOf(of, keys[n])
		if choice[chosenWord] == 0 || order^flipped > choice[orderWord]^flipped || order == choice[orderWord] && times[n] < int64(choice[timeWord]) {
			*choice = [...]uint64{chosenWord: borrowed, valueWord: values[n], orderWord: order, timeWord: uint64(times[n])}
		}
	}
}

func (s *summary) mergeChoice(slot *slot, group int, from *summary, other int) {
	choice, text := from.record(other)[slot.word:][:choiceWords], ""
	if slot.key == textForm {
		text = from.textsOf(other)[slot.keyText]
	}
	if choice[chosenWord] == 0 || !s.beats(slot, group, choice[orderWord], text, int64(choice[timeWord])) {
		return
	}
	if copy(s.record(group)[slot.word:], choice); slot.key == textForm {
		s.textsOf(group)[slot.keyText] = text
	}
	if slot.value == textForm {
		s.textsOf(group)[slot.text] = from.textsOf(other)[slot.text]
	} else if slot.value == listForm {
		s.listsOf(group)[slot.list] = from.listsOf(other)[slot.list]
	}
}

// orderOf returns a number that is ordered as the values are. Floats have the total order of IEEE 754:
// -NaN < -inf … -0 < +0 … +inf < NaN.
func orderOf(of form, value uint64) uint64 {
	switch {
	case of == naturalForm:
		return value
	case of == realForm && value>>63 != 0:
		return ^value
	}
	return value ^ 1<<63
}

// valueOf undoes orderOf.
func valueOf(of form, order uint64) uint64 {
	switch {
	case of == naturalForm:
		return order
	case of == realForm && order>>63 == 0:
		return ^order
	}
	return order ^ 1<<63
}
