package window

import (
	"math"
	"math/bits"
	"slices"
)

// quantile interpolates between the values next to a percentile, with NaNs as the greatest. It overwrites the values.
func quantile(values []float64, percent float64) float64 {
	whole, fraction := math.Modf(percent * float64(len(values)-1) / 100)
	rank, numbers := int(whole), slices.DeleteFunc(values, math.IsNaN)
	if rank >= len(numbers) || fraction > 0 && rank+1 == len(numbers) {
		return math.NaN()
	}
	selectRank(numbers, rank)
	if fraction == 0 {
		return numbers[rank]
	}
	return between(numbers[rank], slices.Min(numbers[rank+1:]), fraction)
}

// between returns the value at a fraction of the way from one to another.
func between(below, above, fraction float64) float64 {
	if fraction == 0 {
		return below
	}
	if !finite(above - below) {
		return below*(1-fraction) + above*fraction
	}
	return below + (above-below)*fraction
}

// selectRank puts the value of a rank where sorting would, and the greater ones behind it. After too many bad pivots it
// does sort, so that no input takes quadratic time.
func selectRank(values []float64, rank int) {
	for tries := 2 * bits.Len(uint(len(values))); tries > 0 && len(values) > 8; tries-- {
		a, b, c := values[len(values)/4], values[len(values)/2], values[len(values)*3/4]
		pivot := max(min(a, b), min(max(a, b), c))
		front := moveAhead(values, pivot)
		if front == 0 { // the pivot is the least value, so those that equal it go ahead
			if front = moveAhead(values, math.Nextafter(pivot, math.Inf(1))); rank < front {
				return
			}
		}
		if rank < front {
			values = values[:front]
		} else {
			values, rank = values[front:], rank-front
		}
	}
	slices.Sort(values)
}

// moveAhead puts the values below a bound first, and counts them. It always swaps, because half of all jumps would be
// mispredicted.
func moveAhead(values []float64, bound float64) (count int) {
	for i, value := range values {
		values[i], values[count] = values[count], value
		less := 0
		if value < bound {
			less = 1
		}
		count += less
	}
	return count
}
