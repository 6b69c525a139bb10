package onnx

import (
	"math"

	"nervix/generated/operator"
)

func (builder) ReduceSum(a operator.ReduceSum) kernel { return reduction(add, a) }
func (builder) ReduceMean(a operator.ReduceMean) kernel {
	return reduction(mean, operator.ReduceSum(a))
}

func (builder) ReduceMax(a operator.ReduceMax) kernel {
	return reduction(greatest, operator.ReduceSum(a))
}

func (builder) ReduceMin(a operator.ReduceMin) kernel { return reduction(least, operator.ReduceSum(a)) }

func (builder) ReduceProd(a operator.ReduceProd) kernel {
	return reduction(multiply, operator.ReduceSum(a))
}

func (builder) ReduceSumSquare(a operator.ReduceSumSquare) kernel {
	return reduction(sumOfSquares, operator.ReduceSum(a))
}

func (builder) ReduceLogSumExp(a operator.ReduceLogSumExp) kernel {
	return reduction(logSumExp, operator.ReduceSum(a))
}

func reduction(op operation, a operator.ReduceSum) kernel {
	return func(s *Session, in []*tensor) *tensor {
		axes := s.integers(in[1], a.Axes)
		reduced := marked(axes, len(in[0].shape))
		for i := range reduced {
			reduced[i] = reduced[i] || len(axes) == 0 && a.NoopWithEmptyAxes == 0
		}
		return s.reduce(op, in[0], reduced, a.Keepdims != 0)
	}
}

// runs moves some axes to the end, so that each result comes from one run of values. It returns the shape of the results.
func (s *Session) runs(t *tensor, reduced []bool, keep bool) (moved *tensor, shape []int, length int) {
	var front, back []int
	length = 1
	for axis, n := range t.shape {
		if !reduced[axis] {
			front, shape = append(front, axis), append(shape, n)
			continue
		}
		if back, length = append(back, axis), length*n; keep {
			shape = append(shape, 1)
		}
	}
	if t.element() == String {
		t.refuse()
	}
	return s.transpose(t, append(front, back...)...), shape, length
}

func (s *Session) reduce(op operation, t *tensor, reduced []bool, keep bool) *tensor {
	t, shape, length := s.runs(t, reduced, keep)
	element := t.element()
	if element.isFloat() || op == logSumExp {
		if op == logSumExp {
			s.spend(t.size() * costly)
		}
		return s.cast(reduceRuns(s, op, s.cast(t, F64), shape, length, math.Inf(-1), math.Inf(1)), element)
	}
	lowest, highest := int64(math.MinInt64), int64(math.MaxInt64)
	switch element {
	case I32:
		lowest, highest = math.MinInt32, math.MaxInt32
	case Bool:
		lowest, highest = 0, 1
	}
	demand(op != mean || length > 0, "the axis is empty")
	return s.cast(reduceRuns(s, op, s.cast(t, I64), shape, length, lowest, highest), element)
}

func reduceRuns[T float64 | int64](s *Session, op operation, t *tensor, shape []int, length int, lowest, highest T) *tensor {
	out, to := fresh[T](s, shape...)
	from := valuesOf[T](t)
	for i := range to {
		var result T
		switch run := from[i*length:][:length]; op {
		case add, mean:
			for _, x := range run {
				result += x
			}
			if op == mean {
				result /= T(length)
			}
		case sumOfSquares:
			for _, x := range run {
				result += x * x
			}
		case multiply:
			result = 1
			for _, x := range run {
				result *= x
			}
		case least:
			result = highest
			for _, x := range run {
				result = min(result, x)
			}
		default:
			result = lowest
			for _, x := range run {
				result = max(result, x)
			}
			if op == logSumExp && result > lowest && result < highest {
				sum := 0.0
				for _, x := range run {
					sum += math.Exp(float64(x - result))
				}
				result += T(math.Log(sum))
			}
		}
		to[i] = result
	}
	return out
}

func (builder) ArgMax(a operator.ArgMax) kernel { return position(greatest, a) }
func (builder) ArgMin(a operator.ArgMin) kernel { return position(least, operator.ArgMax(a)) }

func position(op operation, a operator.ArgMax) kernel {
	return func(s *Session, in []*tensor) *tensor {
		t, shape, length := s.runs(in[0], marked([]int64{a.Axis}, len(in[0].shape)), a.Keepdims != 0)
		demand(length > 0, "the axis is empty")
		out, to := fresh[int64](s, shape...)
		if t.element().isFloat() {
			positions(op, to, s.reals(t), length, a.SelectLastIndex != 0)
		} else {
			positions(op, to, s.integers(t, nil), length, a.SelectLastIndex != 0)
		}
		return out
	}
}

// positions finds the greatest or least value of each run.
func positions[T number](op operation, to []int64, from []T, length int, last bool) {
	for i := range to {
		run, best := from[i*length:][:length], 0
		for at, x := range run {
			if op == greatest && x > run[best] || op == least && x < run[best] || last && x == run[best] {
				best = at
			}
		}
		to[i] = int64(best)
	}
}
