package window

import "slices"

// tally counts how often each value occurs; for a histogram, each bucket. Counts can be taken out again without an error.
type tally struct {
	numbers map[uint64]int64
	texts   map[string]int64
}

// keptTally is the size up to which the maps of a tally are used again. To empty one takes as long as it is large.
const keptTally = 64

func (t *tally) reset() {
	if t.distinct() > keptTally {
		*t = tally{}
	}
	clear(t.numbers)
	clear(t.texts)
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

func (s *summary) tally(group int, slot *slot) *tally {
	if length := s.groups * s.talliesEach; len(s.tallies) < length {
		s.tallies = slices.Grow(s.tallies, length-len(s.tallies))[:length] // those beyond the end are empty
	}
	return &s.tallies[group*s.talliesEach+slot.tally]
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
		}
	}
}
