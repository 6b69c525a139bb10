package program

import (
	"math"
	"math/big"

	"nervix/generated/datatype"
	"nervix/generated/failure"
)

// numberSteps make the steps of the functions from one numeric type to itself that are computed row by row.
type numberSteps struct{ round, trunc, sign, clamp func(a []term) step }

var stepsOf = [...]numberSteps{
	datatype.KindU8: integerSteps[uint8](), datatype.KindI8: integerSteps[int8](),
	datatype.KindU16: integerSteps[uint16](), datatype.KindI16: integerSteps[int16](),
	datatype.KindU32: integerSteps[uint32](), datatype.KindI32: integerSteps[int32](),
	datatype.KindU64: integerSteps[uint64](), datatype.KindI64: integerSteps[int64](),
	datatype.KindF32: floatSteps[float32](), datatype.KindF64: floatSteps[float64](),
}

func (functions) Trunc(a []term) (term, error) { return term{step: stepsOf[a[0].kind].trunc(a)}, nil }

func (functions) Sign(a []term) (term, error) { return term{step: stepsOf[a[0].kind].sign(a)}, nil }

func (functions) Clamp(a []term) (term, error) { return term{step: stepsOf[a[0].kind].clamp(a)}, nil }

func (functions) Round(a []term) (term, error) {
	if len(a) == 1 {
		return checked(a, &roundings, notFinite("round"))
	}
	return term{step: stepsOf[a[0].kind].round(a)}, nil
}

func integerSteps[T integer]() numberSteps {
	return numberSteps{
		sign: signOf[T], clamp: clampOf[T],
		trunc: func(a []term) step { return &identity{a[0].register} },
		round: func(a []term) step {
			return &numberMap[T]{a[0].kind, registersOf(a), roundInteger[T], &failure.Overflow{Operation: "round", Type: a[0].kind.String()}}
		},
	}
}

func floatSteps[T float]() numberSteps {
	return numberSteps{
		sign: signOf[T], clamp: clampOf[T],
		trunc: func(a []term) step {
			cut := func(x T, _ int64) (T, bool) { return T(math.Trunc(float64(x))), x-x == 0 }
			return &numberMap[T]{a[0].kind, registersOf(a), cut, notFinite("trunc")}
		},
		round: func(a []term) step {
			round := func(x T, digits int64) (T, bool) {
				rounded := T(roundDecimals(float64(x), digits))
				return rounded, rounded-rounded == 0
			}
			return &numberMap[T]{a[0].kind, registersOf(a), round, notFinite("round")}
		},
	}
}

func signOf[T number](a []term) step {
	sign := func(x T, _ int64) (T, bool) { return T(bit(x > 0)) - T(bit(x < 0)), !isNaN(x) }
	return &numberMap[T]{a[0].kind, registersOf(a), sign, notFinite("sign")}
}

// numberMap computes a number from one of its type, and perhaps an integer.
type numberMap[T number] struct {
	kind     datatype.Kind
	operands []uint32
	compute  func(x T, n int64) (result T, ok bool)
	failure  failure.Failure
}

func (s *numberMap[T]) run(m *Machine, to *vector) *vector {
	var list [2]*vector
	operands := m.operands(list[:0], s.operands)
	if !m.strict(to, s.kind, operands...) {
		return to
	}
	from, step, second := values[T](operands[0].values), operands[0].step(), justOne
	if len(operands) == 2 {
		second = m.integers(0, operands[1])
	}
	results := values[T](to.ownValues(to.rows * width(s.kind)))
	for row := range results {
		var ok bool
		if results[row], ok = s.compute(from[row*step], second.at(row)); !ok && !to.isNull(row) {
			m.fail(to, row, s.failure)
		}
	}
	return to
}

// roundInteger rounds to tens, hundreds and so on for negative digits, half away from zero.
func roundInteger[T integer](x T, digits int64) (T, bool) {
	if digits >= 0 {
		return x, true
	}
	if digits < -19 {
		return 0, true
	}
	magnitude, unit := uint64(x), uint64(1)
	if x < 0 {
		magnitude = -magnitude
	}
	for range -digits {
		unit *= 10
	}
	rounded := magnitude - magnitude%unit
	if magnitude%unit >= unit/2 {
		if rounded += unit; rounded < unit {
			return 0, false
		}
	}
	if x < 0 {
		result := T(-rounded)
		return result, result <= 0 && -uint64(result) == rounded
	}
	return T(rounded), T(rounded) >= 0 && uint64(T(rounded)) == rounded
}

// roundDecimals returns the float nearest to the stored value of x with so many decimals, half away from zero.
func roundDecimals(x float64, digits int64) float64 {
	const exactPowers, beyondFloats = 22, 400
	if x == 0 || x-x != 0 {
		return x
	}
	digits = min(max(digits, -beyondFloats), beyondFloats)
	places := max(digits, -digits)
	if places > exactPowers {
		return roundExactly(x, digits)
	}
	// excess has the sign of what the rounding of the product or quotient has taken away.
	power, size := math.Pow10(int(places)), math.Abs(x)
	scaled := float64(size * power)
	excess := math.FMA(size, power, -scaled)
	if digits < 0 {
		scaled = size / power
		excess = math.FMA(-scaled, power, size)
	}
	switch {
	case scaled >= 1<<54:
		return x
	case scaled >= 1<<52:
		return roundExactly(x, digits)
	}
	whole := math.Round(scaled)
	if whole-scaled == 0.5 && excess < 0 {
		whole--
	}
	if digits < 0 {
		return math.Copysign(whole*power, x)
	}
	return math.Copysign(whole/power, x)
}

// roundExactly is roundDecimals for the few cases that floats cannot decide.
func roundExactly(x float64, digits int64) float64 {
	power := new(big.Rat).SetInt(new(big.Int).Exp(big.NewInt(10), big.NewInt(max(digits, -digits)), nil))
	if digits < 0 {
		power.Inv(power)
	}
	scaled := new(big.Rat).SetFloat64(math.Abs(x))
	scaled.Add(scaled.Mul(scaled, power), big.NewRat(1, 2))
	rounded, _ := scaled.Quo(scaled.SetInt(new(big.Int).Quo(scaled.Num(), scaled.Denom())), power).Float64()
	return math.Copysign(rounded, x)
}

func clampOf[T number](a []term) step { return &clamped[T]{a[0].kind, registersOf(a)} }

type clamped[T number] struct {
	kind     datatype.Kind
	operands []uint32
}

var noRange = &failure.InvalidArgument{Operation: "clamp", Reason: "an argument is NaN, or the lower bound is above the upper one"}

func (s *clamped[T]) run(m *Machine, to *vector) *vector {
	value, low, high := m.registers[s.operands[0]], m.registers[s.operands[1]], m.registers[s.operands[2]]
	if !m.strict(to, s.kind, value, low, high) {
		return to
	}
	xs, lows, highs := values[T](value.values), values[T](low.values), values[T](high.values)
	results := values[T](to.ownValues(to.rows * width(s.kind)))
	for row := range results {
		x, least, most := xs[row*value.step()], lows[row*low.step()], highs[row*high.step()]
		if results[row] = min(max(x, least), most); (least > most || isNaN(results[row])) && !to.isNull(row) {
			m.fail(to, row, noRange)
		}
	}
	return to
}
