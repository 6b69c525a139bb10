package window

import (
	"math"

	"nervix/generated/revision"
)

// pairs is how two values of some rows vary together: the spread of each, and the sum of the products of their distances
// from the means, in the scales of both.
type pairs struct {
	one, other spread
	products   float64
}

const pairsWords = 2*spreadWords + 1

func loadPairs(words []uint64) pairs {
	return pairs{loadSpread(words), loadSpread(words[spreadWords:]), math.Float64frombits(words[2*spreadWords])}
}

func (p pairs) store(words []uint64) {
	p.one.store(words)
	p.other.store(words[spreadWords:])
	words[2*spreadWords] = math.Float64bits(p.products)
}

func (p pairs) exponent() int { return p.one.exponent + p.other.exponent }

func (s *summary) foldPairs(slot *slot, p *pane, from int, groups []int32) {
	ones, others := &p.values[slot.Argument], &p.values[slot.by]
	for n, group := range groups {
		if row, words := from+n, s.record(int(group))[slot.word:]; !ones.isNull(row) && !others.isNull(row) {
			loadPairs(words).merged(slot, pairs{one: spreadOf(slot.value, ones.bits(row)), other: spreadOf(slot.key, others.bits(row))}).store(words)
		}
	}
}

// merged returns the pairs of both.
func (p pairs) merged(slot *slot, more pairs) (both pairs) {
	if p.one.count == 0 {
		return more
	}
	if more.one.count == 0 {
		return p
	}
	var oneApart, otherApart float64
	both.one, oneApart = p.one.joined(slot.value, more.one)
	both.other, otherApart = p.other.joined(slot.key, more.other)
	weight := float64(more.one.count) / float64(both.one.count) * float64(p.one.count)
	both.products = scaled(p.products, p.exponent()-both.exponent()) + scaled(more.products, more.exponent()-both.exponent()) + oneApart*otherApart*weight
	return both
}

// result returns a correlation or a covariance; false where there is none.
func (p pairs) result(aggregate revision.Aggregate) (float64, bool) {
	if aggregate == revision.AggregateCovarSamp {
		return scaled(p.products/float64(p.one.count-1), p.exponent()+2), p.one.count > 1
	}
	squares := p.one.squares * p.other.squares
	return max(-1, min(1, p.products/math.Sqrt(squares))), p.one.count > 1 && squares != 0
}
