package window

import (
	"math"
	"math/big"
)

// exactBits holds any sum of F64 values without rounding: their exponents span 2098 bits, and the
// rest takes the carries.
const exactBits = 2098 + 64

// sumReals returns the sum of the values. If it overflows on the way, it is computed again exactly:
// only the result must be in range.
func sumReals(values []float64) float64 {
	total := 0.0
	for _, v := range values {
		total += v
	}
	if !math.IsInf(total, 0) {
		return total
	}
	exact, term := new(big.Float).SetPrec(exactBits), new(big.Float)
	for _, v := range values {
		// No value is NaN and no infinities oppose each other, or the total would be NaN.
		exact.Add(exact, term.SetFloat64(v))
	}
	total, _ = exact.Float64()
	return total
}
