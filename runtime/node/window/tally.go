package window

import (
	"maps"
	"slices"
	"strings"

	"nervix/generated/revision"
)

// tally counts how often each value occurs; for a histogram, each bucket. Counts can be taken out again without an error.
type tally struct {
	numbers map[uint64]int64
	texts   map[string]int64
	// sketch takes the place of both where the slot says so; nil without a value.
	sketch *sketch
	// textBytes are those of the texts that a running total remembers.
	textBytes int64
}

// sketches reports whether an aggregate of a plan tallies its values in a sketch.
func sketches(plan *revision.WindowProcessor, a *revision.Accumulator) bool {
	switch a.Aggregate {
	case revision.AggregateApproxCountDistinct:
		// Nothing can be taken out of its sketch. A window that slides has all of its values anyway, and counts them exactly.
		return !maySlide(plan)
	case revision.AggregatePercentile:
		return plan.Emit != nil // a sketch knows what it has to save
	}
	return a.Aggregate == revision.AggregateApproxPercentile
}

// keptTally is the size up to which the maps of a tally are used again. To empty one takes as long as it is large.
const keptTally = 64

func (t *tally) reset() {
	if t.distinct() > keptTally {
		*t = tally{}
	}
	clear(t.numbers)
	clear(t.texts)
	if s := t.sketch; s != nil && s.registers == nil && s.used <= keptTally {
		clear(s.keys)
		clear(s.counts)
		s.used = 0
	} else {
		t.sketch = nil
	}
}

// unshare gives a copy of a tally its own memory.
func (t *tally) unshare() {
	t.numbers, t.texts = maps.Clone(t.numbers), maps.Clone(t.texts)
	if shared := t.sketch; shared != nil {
		t.sketch = &sketch{}
		t.sketch.merge(shared, 1)
	}
}

// made returns a sketch, which it makes if there is none.
func made(s **sketch) *sketch {
	if *s == nil {
		*s = &sketch{}
	}
	return *s
}

func (t *tally) distinct() int { return len(t.numbers) + len(t.texts) }

func change[Value comparable](counts *map[Value]int64, value Value, by int64) {
	if *counts == nil {
		*counts = map[Value]int64{}
	}
	if by < 0 && (*counts)[value] == -by {
		delete(*counts, value)
	} else {
		(*counts)[value] += by
	}
}

func (s *summary) tally(group int, slot *slot) *tally { return &s.talliesOf(group)[slot.tally] }

func (s *summary) talliesOf(group int) []tally {
	if length := s.groups * s.talliesEach; len(s.tallies) < length {
		s.tallies = slices.Grow(s.tallies, length-len(s.tallies))[:length] // those beyond the end are empty
	}
	return s.tallies[group*s.talliesEach : (group+1)*s.talliesEach]
}

// countRows adds some rows of a pane to the tallies, or takes them out with the sign -1.
func (s *summary) countRows(p *pane, from, to int, sign int64) {
	if s.talliesEach > 0 {
		s.countValues(p, from, s.number(p, from, to), sign)
	}
}

// countValues is countRows for rows whose groups are known.
func (s *summary) countValues(p *pane, from int, groups []int32, sign int64) {
	for i := range s.slots {
		slot := &s.slots[i]
		if slot.method != tallying {
			continue
		}
		values := &p.values[slot.Argument]
		for n, group := range groups {
			switch row, t := from+n, s.tally(int(group), slot); {
			case values.isNull(row):
			case slot.sketched:
				s.sketchValue(made(&t.sketch), slot, values, row, sign)
			case s.lasting && slot.value == textForm:
				s.remember(t, distinctValue{group: group, accumulator: int32(i), text: values.texts[row]})
			case s.lasting:
				s.remember(t, distinctValue{group: group, accumulator: int32(i), number: identity(slot.value, values.bits(row))})
			case slot.Histogram != nil:
				change(&t.numbers, uint64(bucketOf(slot.Histogram, values.number(row))), sign)
			case slot.value == textForm:
				change(&t.texts, values.texts[row], sign)
			default:
				change(&t.numbers, identity(slot.value, values.bits(row)), sign)
			}
		}
	}
}

func (s *summary) sketchValue(into *sketch, slot *slot, values *series, row int, sign int64) {
	var key uint64
	switch {
	case slot.Histogram != nil:
		key = uint64(bucketOf(slot.Histogram, values.number(row))) + 1
	case slot.Aggregate == revision.AggregateApproxPercentile:
		key = roundedKey(values.number(row))
	case slot.value == textForm:
		key = hashOfText(values.texts[row])
	default:
		key = hashOfBits(identity(slot.value, values.bits(row)))
	}
	if slot.Aggregate != revision.AggregateApproxCountDistinct {
		if into.count(key, sign); s.tracks {
			made(&into.unsaved).count(key, sign)
		}
	} else if into.note(key) && s.tracks {
		made(&into.unsaved).note(key)
	}
}

// distinctValue is one that COUNT_DISTINCT has met in a group.
type distinctValue struct {
	group, accumulator int32
	number             uint64
	text               string
}

// remember adds a value to a tally of a running total. Nothing is ever taken out there, so only its first row counts.
func (s *summary) remember(t *tally, value distinctValue) {
	if s.slots[value.accumulator].value != textForm {
		if t.numbers[value.number] != 0 {
			return
		}
		change(&t.numbers, value.number, 1)
	} else {
		if t.texts[value.text] != 0 {
			return
		}
		value.text = strings.Clone(value.text)
		t.textBytes += int64(len(value.text))
		change(&t.texts, value.text, 1)
	}
	if s.tracks {
		s.unsavedValues = append(s.unsavedValues, value)
	}
}

// count adds the tallies of another summary, or takes them out with the sign -1.
func (s *summary) count(from *summary, sign int64) {
	for other := 0; s.talliesEach > 0 && other < from.groups; other++ {
		group := s.match(from, other)
		for i := range s.slots {
			if s.slots[i].method != tallying {
				continue
			}
			t, more := s.tally(group, &s.slots[i]), from.tally(other, &s.slots[i])
			for value, count := range more.numbers {
				change(&t.numbers, value, sign*count)
			}
			for value, count := range more.texts {
				change(&t.texts, value, sign*count)
			}
			if more.sketch != nil {
				made(&t.sketch).merge(more.sketch, sign)
			}
		}
	}
}
