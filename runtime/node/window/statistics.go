package window

import (
	"cmp"
	"math"
	"math/bits"
	"slices"

	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/failure"
)

// mean returns the mean of the values. Integers are added exactly.
func (s *series) mean(count int) float64 {
	n := float64(count)
	if s.reals != nil {
		if total := sumReals(s.reals); !math.IsInf(total, 0) {
			return total / n
		}
		mean := 0.0
		for _, v := range s.reals {
			mean += v / n
		}
		return mean
	}
	var high int64
	var low, carry uint64
	for _, v := range s.integers {
		low, carry = bits.Add64(low, uint64(v), 0)
		high += v>>63 + int64(carry)
	}
	for _, v := range s.naturals {
		low, carry = bits.Add64(low, v, 0)
		high += int64(carry)
	}
	// The low word counts as signed, so that a small negative sum is no difference of two large numbers.
	return (float64(high+int64(low>>63))*0x1p64 + float64(int64(low))) / n
}

// halfFromFirst returns half the difference of a value from the first one, which never overflows. Large integers that
// lie close together keep their distance, which a conversion of each would round away.
func (s *series) halfFromFirst(row int) float64 {
	var value, first uint64
	switch {
	case s.integers != nil:
		value, first = uint64(s.integers[row]), uint64(s.integers[0])
	case s.naturals != nil:
		value, first = s.naturals[row], s.naturals[0]
	default:
		return s.reals[row]/2 - s.reals[0]/2
	}
	if s.compare(row, 0) < 0 {
		return -float64(first-value) / 2
	}
	return float64(value-first) / 2
}

// deviation returns the sample standard deviation. The values are scaled by a power of two, so that no square
// overflows or vanishes.
func (s *series) deviation(count int) float64 {
	largest, mean, squares := 0.0, 0.0, 0.0
	for row := range count {
		largest = max(largest, math.Abs(s.halfFromFirst(row)))
	}
	_, exponent := math.Frexp(largest)
	for row := range count {
		mean += math.Ldexp(s.halfFromFirst(row), -exponent)
	}
	mean /= float64(count)
	for row := range count {
		d := math.Ldexp(s.halfFromFirst(row), -exponent) - mean
		squares += d * d
	}
	return math.Ldexp(math.Sqrt(squares/float64(max(1, count-1))), exponent+1)
}

// distinct counts the different values.
func (s *series) distinct() int {
	return countDistinct(s.integers) + countDistinct(s.naturals) + countDistinct(s.reals) + countDistinct(s.texts)
}

func countDistinct[T cmp.Ordered](values []T) int {
	sorted := slices.Clone(values)
	slices.Sort(sorted)
	return len(slices.CompactFunc(sorted, func(a, b T) bool { return cmp.Compare(a, b) == 0 })) // NaN equals NaN
}

// appendFinite appends the F64 result of an aggregate.
func appendFinite(to array.Builder, operation string, value float64) failure.Failure {
	if !finite(value) {
		to.AppendNull()
		return &failure.InvalidArgument{Operation: operation, Reason: "the result is not finite"}
	}
	to.(*array.Float64Builder).Append(value)
	return nil
}
