package program

import "math"

// exponential returns e to the power of x. On some platforms math.Exp overflows from 709.44 on, before its result does.
func exponential(x float64) float64 {
	if x > 709 {
		return math.Exp(x-1) * math.E
	}
	return math.Exp(x)
}

// nearOne is where math.Asin and math.Acos begin to lose digits, because they subtract a rounded square from 1.
const nearOne = 0.9

func arcSine(x float64) float64 {
	if math.Abs(x) > nearOne {
		return math.Atan2(x, math.Sqrt((1-x)*(1+x)))
	}
	return math.Asin(x)
}

func arcCosine(x float64) float64 {
	if math.Abs(x) > nearOne {
		return math.Atan2(math.Sqrt((1-x)*(1+x)), x)
	}
	return math.Acos(x)
}

// largeExponent is where math.Pow begins to lose digits: each of its squarings doubles the error so far.
const largeExponent = 16

// largePower returns x to the power of a large y. It squares with twice the digits of F64.
func largePower(x, y float64) float64 {
	rough := math.Pow(x, y)
	if rough == 0 || math.IsInf(rough, 0) || math.IsNaN(rough) || math.Abs(y) >= 1<<63 {
		return rough
	}
	whole, fraction := math.Modf(y)
	product, square := doubleOf(1, 0, 0), doubleOf(x, 0, 0)
	for n := uint64(math.Abs(whole)); n > 0; n >>= 1 {
		if n&1 == 1 {
			product = product.times(square)
		}
		square = square.times(square)
	}
	if y < 0 {
		return math.Ldexp(math.Pow(x, fraction)/product.high, -product.exponent)
	}
	return math.Ldexp(math.Pow(x, fraction)*product.high, product.exponent)
}

// doubled is the number (high + low) × 2^exponent, where low holds the digits that high has no room for.
type doubled struct {
	high, low float64
	exponent  int
}

func doubleOf(high, low float64, exponent int) doubled {
	high, shift := math.Frexp(high)
	return doubled{high, math.Ldexp(low, -shift), exponent + shift}
}

func (a doubled) times(b doubled) doubled {
	high := float64(a.high * b.high) // the conversion forbids fusing it with the sum
	low := math.FMA(a.high, b.high, -high) + (a.high*b.low + a.low*b.high)
	sum := high + low
	return doubleOf(sum, low-(sum-high), a.exponent+b.exponent)
}
