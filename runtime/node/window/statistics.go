package window

import (
	"math"

	"nervix/generated/revision"
)

// spread is how far some values lie apart. It measures each by half its distance from the first one, which never
// overflows and keeps large integers apart that a conversion would round together. These are scaled by a power of two,
// so that no square overflows or vanishes.
type spread struct {
	count, first uint64
	exponent     int
	// mean is that of the scaled values, and squares sums up their squared distances from it.
	mean, squares float64
}

const spreadWords = 5

func loadSpread(words []uint64) spread {
	return spread{words[0], words[1], int(words[2]), math.Float64frombits(words[3]), math.Float64frombits(words[4])}
}

func (s spread) store(words []uint64) {
	words[0], words[1], words[2], words[3], words[4] = s.count, s.first, uint64(s.exponent), math.Float64bits(s.mean), math.Float64bits(s.squares)
}

// spreadOf returns that of one value.
func spreadOf(of form, value uint64) spread {
	s := spread{count: 1, first: value, exponent: leastExponent}
	s.squares = s.half(of, value) // 0 unless the value is not finite
	return s
}

// half returns half the distance of a value from the first one.
func (s *spread) half(of form, value uint64) float64 {
	switch {
	case of == realForm:
		return math.Float64frombits(value)/2 - math.Float64frombits(s.first)/2
	case orderOf(of, value) < orderOf(of, s.first):
		return -float64(s.first-value) / 2
	}
	return float64(value-s.first) / 2
}

// leastExponent lies below that of every float but 0.
const leastExponent = -1100

func exponentOf(value float64) int {
	if value == 0 {
		return leastExponent
	}
	_, exponent := math.Frexp(value)
	return exponent
}

// scaled is math.Ldexp, which takes many times as long for a power of two that is a float itself.
func scaled(value float64, exponent int) float64 {
	const bias, fractionBits = 1023, 52
	switch {
	case value == 0:
		return value
	case exponent > -bias && exponent <= bias:
		return value * math.Float64frombits(uint64(exponent+bias)<<fractionBits)
	}
	return math.Ldexp(value, exponent)
}

// foldSpread walks the rows for the scale, for the mean and for the squares. Invariant: spreads are zero between calls.
func (s *summary) foldSpread(slot *slot, values *series, from int, groups []int32) {
	if s.lasting { // the digits must not depend on how the rows were cut into batches
		for n, group := range groups {
			if words := s.record(int(group))[slot.word:]; !values.isNull(from + n) {
				loadSpread(words).merged(slot.value, spreadOf(slot.value, values.bits(from+n))).store(words)
			}
		}
		return
	}
	if len(s.spreads) < s.groups {
		s.spreads = make([]spread, 2*s.groups)
	}
	each := func(visit func(group int32, of *spread, value uint64)) {
		for n, group := range groups {
			if !values.isNull(from + n) {
				visit(group, &s.spreads[group], values.bits(from+n))
			}
		}
	}
	each(func(_ int32, of *spread, value uint64) {
		if of.count++; of.count == 1 {
			of.first, of.exponent = value, leastExponent
		}
		of.exponent = max(of.exponent, exponentOf(of.half(slot.value, value)))
	})
	each(func(_ int32, of *spread, value uint64) {
		of.mean += scaled(of.half(slot.value, value), -of.exponent)
	})
	each(func(_ int32, of *spread, value uint64) {
		distance := scaled(of.half(slot.value, value), -of.exponent) - of.mean/float64(of.count)
		of.squares += distance * distance
	})
	each(func(group int32, of *spread, _ uint64) {
		if of.count > 0 {
			words := s.record(int(group))[slot.word:]
			of.mean /= float64(of.count)
			loadSpread(words).merged(slot.value, *of).store(words)
			*of = spread{}
		}
	})
}

// merged returns the spread of the values of both.
func (s spread) merged(of form, more spread) spread {
	if s.count == 0 {
		return more
	}
	if more.count == 0 {
		return s
	}
	both, _ := s.joined(of, more)
	return both
}

// joined is merged for spreads with values. It also returns the distance of their means, in the scale of the result.
func (s spread) joined(of form, more spread) (spread, float64) {
	apart := s.half(of, more.first)
	exponent, share := max(s.exponent, more.exponent, exponentOf(apart)), float64(more.count)/float64(s.count+more.count)
	mean := scaled(s.mean, s.exponent-exponent)
	distance := scaled(apart, -exponent) + scaled(more.mean, more.exponent-exponent) - mean
	squares := scaled(s.squares, 2*(s.exponent-exponent)) + scaled(more.squares, 2*(more.exponent-exponent))
	return spread{s.count + more.count, s.first, exponent, mean + distance*share, squares + distance*distance*share*float64(s.count)}, distance
}

// result returns a variance or a standard deviation; false where there are too few values.
func (s spread) result(aggregate revision.Aggregate) (float64, bool) {
	freedom := int64(s.count)
	switch aggregate {
	case revision.AggregateVarSamp, revision.AggregateStddevSamp:
		freedom--
	case revision.AggregateStddev:
		freedom = max(min(freedom, 1), freedom-1)
	}
	variance := s.squares / float64(freedom)
	if aggregate == revision.AggregateVarPop || aggregate == revision.AggregateVarSamp {
		return scaled(variance, 2*(s.exponent+1)), freedom > 0
	}
	return scaled(math.Sqrt(variance), s.exponent+1), freedom > 0
}
