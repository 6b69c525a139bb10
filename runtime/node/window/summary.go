package window

import (
	"math"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
)

// summary stands for some rows: it has a record for each of their groups, in the order of their first rows. Rows are
// folded into it and other summaries merged, each behind what it has.
type summary struct {
	*layout
	groups int
	// The records lie one after the other in each of these lists.
	words []uint64
	texts []string
	lists []arrow.Array
	// tallies may end before the last group.
	tallies []tally
	// index is an open hash table of the groups, which it counts from 1. Its size is a power of two.
	index []int32
	// unsavedValues have come into the tallies since the last capture, if the layout tracks them.
	unsavedValues []distinctValue
}

// The words with which every record begins. Two for each grouped field follow: whether it has a value, and its bits; for a text see textWords.
const (
	hashWord = iota
	rowsWord
	lowWord  // the earliest time
	highWord // the latest time
	keyWords
)

// layout tells where a record has the state of each aggregate of a plan.
type layout struct {
	slots []slot // by accumulator
	keys  []*slot
	// The lengths of a record, and how many of its texts are those of grouped fields.
	wordsEach, textsEach, listsEach, talliesEach, keyTexts int
	// readsRows tells that some aggregate has no summary.
	readsRows bool
	// lasting tells that the summaries are those of running totals, and tracks that somebody saves what their tallies get.
	lasting, tracks bool

	// Memory that all summaries of a set use in turn.
	numbers    []int32
	probes     []uint64
	probeTexts []string
	spreads    []spread
}

// slot is the state of one aggregate in a record.
type slot struct {
	*revision.Accumulator
	method method
	// value is the form of the argument. A choice compares the argument by, and pairs have it as their second value.
	// key is its form.
	value, key form
	by         uint32
	// The places in the record. Only a text has text or keyText, and only a collection has list.
	word, text, keyText, list, tally int
	// words is how many it has of those.
	words int
	// sketched tells that its tally is a sketch, and required that the routes expect no null.
	sketched, required bool
}

// method is how the state of an aggregate takes rows.
type method uint8

const (
	stateless method = iota
	counting         // one word
	adding           // the words of a total
	choosing         // those of a choice
	spreading        // those of a spread
	pairing          // those of pairs
	tallying
	reading // the rows of each window
)

// form is the list of a series that has its values.
type form uint8

const (
	noForm form = iota
	integerForm
	naturalForm
	realForm
	textForm
	listForm
)

func formOf(t datatype.Type) form {
	switch seriesType(t).ID() {
	case arrow.INT64:
		return integerForm
	case arrow.UINT64:
		return naturalForm
	case arrow.FLOAT64:
		return realForm
	case arrow.STRING:
		return textForm
	}
	return listForm
}

func newLayout(plan *revision.WindowProcessor) *layout {
	l := &layout{slots: make([]slot, len(plan.Accumulators)), wordsEach: keyWords, lasting: plan.Emit != nil}
	for _, i := range plan.Groups {
		s := &l.slots[i]
		s.value, s.word = formOf(plan.Accumulators[i].Type), reserve(&l.wordsEach, 2)
		if l.keys = append(l.keys, s); s.value == textForm {
			s.text = reserve(&l.textsEach, 1)
		}
	}
	l.keyTexts, l.probeTexts = l.textsEach, make([]string, l.textsEach)
	for i := range l.slots {
		s := &l.slots[i]
		if s.Accumulator = &plan.Accumulators[i]; methodOf(s.Aggregate) != stateless {
			s.method, s.value = methodOf(s.Aggregate), formOf(plan.ArgumentTypes[s.Argument])
			l.place(s, plan)
		} else if s.Aggregate == revision.AggregateRows {
			s.word, s.words = rowsWord, 1
		}
		s.required = l.lasting && slices.Contains(plan.Emit.Required, uint32(i))
	}
	return l
}

func reserve(length *int, more int) int {
	*length += more
	return *length - more
}

func methodOf(aggregate revision.Aggregate) method {
	switch aggregate {
	case revision.AggregateCount:
		return counting
	case revision.AggregateSum, revision.AggregateAvg, revision.AggregateCountIf:
		return adding
	case revision.AggregateMin, revision.AggregateMax, revision.AggregateFirst, revision.AggregateLast, revision.AggregateArgMin, revision.AggregateArgMax:
		return choosing
	case revision.AggregateStddev, revision.AggregateStddevPop, revision.AggregateStddevSamp, revision.AggregateVarPop, revision.AggregateVarSamp:
		return spreading
	case revision.AggregateCorr, revision.AggregateCovarSamp:
		return pairing
	case revision.AggregateCountDistinct, revision.AggregatePercentile, revision.AggregateApproxCountDistinct, revision.AggregateApproxPercentile:
		return tallying
	case revision.AggregateQuantile, revision.AggregateCollect:
		return reading
	}
	return stateless
}

func (l *layout) place(s *slot, plan *revision.WindowProcessor) {
	switch s.method {
	case counting:
		s.words = 1
	case adding:
		s.words = totalWords
	case spreading:
		s.words = spreadWords
	case pairing:
		s.words, s.by, s.key = pairsWords, s.By, formOf(plan.ArgumentTypes[s.By])
	case tallying:
		s.tally, s.sketched = reserve(&l.talliesEach, 1), sketches(plan, s.Accumulator)
	case reading:
		l.readsRows = true
	case choosing:
		s.words, s.by = choiceWords, s.Argument
		if s.Aggregate == revision.AggregateArgMin || s.Aggregate == revision.AggregateArgMax {
			s.by = s.By
		}
		if s.Aggregate != revision.AggregateFirst && s.Aggregate != revision.AggregateLast {
			s.key = formOf(plan.ArgumentTypes[s.by])
		}
		if s.key == textForm {
			s.keyText = reserve(&l.textsEach, 1)
		}
		if s.value == textForm {
			s.text = reserve(&l.textsEach, 1)
		} else if s.value == listForm {
			s.list = reserve(&l.listsEach, 1)
		}
	case stateless:
	}
	s.word = reserve(&l.wordsEach, s.words)
}

func (s *summary) record(group int) []uint64 {
	return s.words[group*s.wordsEach : (group+1)*s.wordsEach]
}

func (s *summary) textsOf(group int) []string {
	return s.texts[group*s.textsEach : (group+1)*s.textsEach]
}

func (s *summary) listsOf(group int) []arrow.Array {
	return s.lists[group*s.listsEach : (group+1)*s.listsEach]
}

// reset empties the summary. One large window must not make all later ones pay for its room.
func (s *summary) reset() {
	if len(s.index) > 32*max(s.groups, 64) {
		*s = summary{layout: s.layout}
		s.numbers, s.spreads = nil, nil
	}
	clear(s.index)
	for i := range s.tallies {
		s.tallies[i].reset()
	}
	s.tallies = s.tallies[:0]
	s.truncate(0)
}

// truncate forgets the last groups. The index is of no use afterwards.
func (s *summary) truncate(groups int) {
	clear(s.texts[groups*s.textsEach:])
	clear(s.lists[groups*s.listsEach:])
	s.groups, s.words, s.texts, s.lists = groups, s.words[:groups*s.wordsEach], s.texts[:groups*s.textsEach], s.lists[:groups*s.listsEach]
}

// grow appends a record without rows, which the index does not know.
func (s *summary) grow() int {
	s.words = append(s.words, make([]uint64, s.wordsEach)...)
	// truncate has cleared what lies beyond the ends of these.
	s.texts, s.lists = slices.Grow(s.texts, s.textsEach)[:len(s.texts)+s.textsEach], slices.Grow(s.lists, s.listsEach)[:len(s.lists)+s.listsEach]
	record := s.record(s.groups)
	record[lowWord], record[highWord] = math.MaxInt64, 1<<63
	return reserve(&s.groups, 1)
}

// set overwrites a record with one of another summary, without its tallies.
func (s *summary) set(group int, from *summary, other int) {
	copy(s.record(group), from.record(other))
	copy(s.textsOf(group), from.textsOf(other))
	copy(s.listsOf(group), from.listsOf(other))
}
