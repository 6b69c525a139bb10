package program

import (
	"math"
	"strconv"
)

// On some platforms math.Log, and through it math.Pow, misreads subnormal numbers. They are scaled
// by 2^subnormalShift first, which is exact.
const subnormalShift = 64

func subnormal(x float64) bool { return x < 0x1p-1022 && x > 0 }

// naturalLog returns the logarithm to base e.
func naturalLog(x float64) float64 {
	if subnormal(x) {
		return math.Log(x*(1<<subnormalShift)) - subnormalShift*math.Ln2
	}
	return math.Log(x)
}

// decimalLog returns the logarithm to base 10.
func decimalLog(x float64) float64 { return exactAtPowers(10, x, naturalLog(x)*(1/math.Ln10)) }

// logarithm returns the logarithm to any base.
func logarithm(base, x float64) float64 {
	return exactAtPowers(base, x, naturalLog(x)/naturalLog(base))
}

// exactAtPowers corrects an estimated logarithm that is nearly whole. A power of the base gets its
// exponent and its neighbours stay on their sides, so that truncating the result counts digits.
func exactAtPowers(base, x, estimate float64) float64 {
	whole := math.RoundToEven(estimate)
	if math.Abs(estimate-whole) > 1e-12 {
		return estimate
	}
	switch exact := power(base, whole); {
	case x == exact:
		return whole
	case (x > exact) == (base > 1):
		return max(estimate, whole)
	}
	return min(estimate, whole)
}

// power returns x to the power of y.
func power(x, y float64) float64 {
	switch {
	case x == 10 && y >= lowestTen && y <= highestTen && y == math.Trunc(y):
		return powersOfTen[int(y)-lowestTen]
	case subnormal(x):
		return math.Pow(x*(1<<subnormalShift), y) * math.Exp2(-subnormalShift*y)
	case math.Abs(y) > largeExponent:
		return largePower(x, y)
	}
	return math.Pow(x, y)
}

// The exponents of the powers of ten that F64 holds.
const lowestTen, highestTen = -323, 308

// powersOfTen are rounded once, as literals are; math.Pow10 rounds some twice.
var powersOfTen = func() (table [highestTen - lowestTen + 1]float64) {
	for i := range table {
		table[i], _ = strconv.ParseFloat("1e"+strconv.Itoa(i+lowestTen), 64) // all are in range
	}
	return table
}()
