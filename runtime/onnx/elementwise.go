package onnx

import (
	"math"

	"nervix/generated/operator"
)

// costly is how many copied values a function such as the logarithm counts for.
const costly = 16

// operation selects a loop, so that no value needs a call.
type operation uint8

const (
	add operation = iota
	subtract
	multiply
	divide
	least
	greatest
	negate
	absolute
	sign
	rectify
	equal
	less
	lessOrEqual
	mean
	sumOfSquares
	logSumExp
)

func (builder) Add() kernel  { return folding(add) }
func (builder) Sum() kernel  { return folding(add) }
func (builder) Sub() kernel  { return folding(subtract) }
func (builder) Mul() kernel  { return folding(multiply) }
func (builder) Div() kernel  { return folding(divide) }
func (builder) Min() kernel  { return folding(least) }
func (builder) Max() kernel  { return folding(greatest) }
func (builder) Neg() kernel  { return unary(negate) }
func (builder) Abs() kernel  { return unary(absolute) }
func (builder) Sign() kernel { return unary(sign) }
func (builder) Relu() kernel { return unary(rectify) }

func folding(op operation) kernel {
	return func(s *Session, in []*tensor) *tensor {
		out := in[0]
		for _, next := range in[1:] {
			out = s.arithmetic(op, out, next)
		}
		return out
	}
}

func unary(op operation) kernel {
	return func(s *Session, in []*tensor) *tensor { return s.arithmetic(op, in[0], in[0]) }
}

// broadcast gives two tensors of one element the same shape.
func (s *Session) broadcast(a, b *tensor) (*tensor, *tensor) {
	sameElements(a, b)
	shape := broadcastShape(a.shape, b.shape)
	return s.expand(a, shape), s.expand(b, shape)
}

func (s *Session) arithmetic(op operation, a, b *tensor) *tensor {
	a, b = s.broadcast(a, b)
	out := s.tensor(a.element(), a.shape)
	switch to := out.storage.(type) {
	case values[float32]:
		arithmetic(op, to, a, b)
	case values[float64]:
		arithmetic(op, to, a, b)
	case values[int32]:
		arithmetic(op, to, a, b)
	case values[int64]:
		arithmetic(op, to, a, b)
	default:
		a.refuse()
	}
	return out
}

func arithmetic[T number](op operation, out values[T], left, right *tensor) {
	a, b := valuesOf[T](left)[:len(out)], valuesOf[T](right)[:len(out)]
	switch op {
	case add:
		for i := range out {
			out[i] = a[i] + b[i]
		}
	case subtract:
		for i := range out {
			out[i] = a[i] - b[i]
		}
	case multiply:
		for i := range out {
			out[i] = a[i] * b[i]
		}
	case divide:
		whole := !out.element().isFloat()
		for i := range out {
			if whole && b[i] == 0 {
				fail(byValue, "an integer is divided by zero")
			}
			out[i] = a[i] / b[i]
		}
	case least:
		for i := range out {
			out[i] = min(a[i], b[i])
		}
	case greatest:
		for i := range out {
			out[i] = max(a[i], b[i])
		}
	case negate:
		for i := range out {
			out[i] = -a[i]
		}
	case absolute:
		for i := range out {
			out[i] = max(a[i], -a[i])
		}
	case sign:
		for i, x := range a {
			if out[i] = x; x > 0 || x < 0 {
				out[i] = T(truth(x > 0)) - T(truth(x < 0))
			}
		}
	default:
		for i := range out {
			out[i] = max(a[i], 0)
		}
	}
}

func (b builder) Clip(a operator.Clip) kernel {
	bounds := [2]*tensor{}
	if b.has("min") {
		bounds[0] = vector([]float32{a.Min}).reshaped()
	}
	if b.has("max") {
		bounds[1] = vector([]float32{a.Max}).reshaped()
	}
	return func(s *Session, in []*tensor) *tensor {
		out := in[0]
		for i, op := range [2]operation{greatest, least} {
			if in[1+i] != nil {
				out = s.arithmetic(op, out, in[1+i].reshaped())
			} else if bounds[i] != nil {
				out = s.arithmetic(op, out, s.cast(bounds[i], out.element()))
			}
		}
		return out
	}
}

func (builder) Pow() kernel {
	return func(s *Session, in []*tensor) *tensor {
		base, exponent := s.broadcast(s.numeric(in[0], F64), s.numeric(in[1], F64))
		out, to := fresh[float64](s, base.shape...)
		x, y := valuesOf[float64](base), valuesOf[float64](exponent)
		for i := range to {
			if to[i] = x[i] * x[i]; y[i] != 2 {
				s.spend(4 * costly)
				to[i] = math.Pow(x[i], y[i])
			}
		}
		return s.cast(out, in[0].element())
	}
}

func (builder) Sqrt() kernel       { return mapping(math.Sqrt) }
func (builder) Exp() kernel        { return mapping(math.Exp) }
func (builder) Log() kernel        { return mapping(math.Log) }
func (builder) Erf() kernel        { return mapping(math.Erf) }
func (builder) Floor() kernel      { return mapping(math.Floor) }
func (builder) Ceil() kernel       { return mapping(math.Ceil) }
func (builder) Tanh() kernel       { return mapping(math.Tanh) }
func (builder) Sigmoid() kernel    { return mapping(logistic) }
func (builder) Reciprocal() kernel { return mapping(func(x float64) float64 { return 1 / x }) }

func logistic(x float64) float64 { return 1 / (1 + math.Exp(-x)) }

func (builder) Softplus() kernel {
	return mapping(func(x float64) float64 { return max(x, 0) + math.Log1p(math.Exp(-math.Abs(x))) })
}

func (builder) LeakyRelu(a operator.LeakyRelu) kernel {
	return mapping(func(x float64) float64 {
		if x < 0 {
			return float64(a.Alpha) * x
		}
		return x
	})
}

func (builder) Elu(a operator.Elu) kernel {
	return mapping(func(x float64) float64 {
		if x < 0 {
			return float64(a.Alpha) * math.Expm1(x)
		}
		return x
	})
}

func (builder) Gelu(a operator.Gelu) kernel {
	if choice("Gelu with approximate", a.Approximate, "none", "tanh") == 0 {
		return mapping(func(x float64) float64 { return x / 2 * (1 + math.Erf(x/math.Sqrt2)) })
	}
	return mapping(func(x float64) float64 { return x / 2 * (1 + math.Tanh(math.Sqrt2/math.SqrtPi*(x+0.044715*x*x*x))) })
}

// mapping applies a function to floats.
func mapping(f func(float64) float64) kernel {
	return func(s *Session, in []*tensor) *tensor {
		if in[0].element() == F32 {
			return mapped[float32](s, in[0], f)
		}
		return mapped[float64](s, in[0], f)
	}
}

func mapped[T float](s *Session, t *tensor, f func(float64) float64) *tensor {
	out, to := fresh[T](s, t.shape...)
	for i, x := range valuesOf[T](t) {
		if i%1024 == 0 {
			s.spend(min(1024, len(to)) * costly)
		}
		to[i] = T(f(float64(x)))
	}
	return out
}

func (builder) Equal() kernel          { return comparison(equal, 0) }
func (builder) Less() kernel           { return comparison(less, 0) }
func (builder) LessOrEqual() kernel    { return comparison(lessOrEqual, 0) }
func (builder) Greater() kernel        { return comparison(less, 1) }
func (builder) GreaterOrEqual() kernel { return comparison(lessOrEqual, 1) }

// comparison has one of its inputs on the left side.
func comparison(op operation, left int) kernel {
	return func(s *Session, in []*tensor) *tensor { return s.compare(op, in[left], in[1-left]) }
}

func (s *Session) compare(op operation, a, b *tensor) *tensor {
	a, b = s.broadcast(a, b)
	out, to := fresh[uint8](s, a.shape...)
	switch from := a.storage.(type) {
	case values[float32]:
		compare(op, to, from, b)
	case values[float64]:
		compare(op, to, from, b)
	case values[int32]:
		compare(op, to, from, b)
	case values[int64]:
		compare(op, to, from, b)
	case values[uint8]:
		compare(op, to, from, b)
	case values[string]:
		s.read(from)
		compare(op, to, from, b)
	}
	return out
}

// read counts the work on texts, which many values may share.
func (s *Session) read(texts []string) {
	bytes := 0
	for _, text := range texts {
		bytes += len(text)
	}
	s.spend(bytes / 8)
}

func compare[T scalar](op operation, out []uint8, a []T, right *tensor) {
	for i, y := range valuesOf[T](right) {
		out[i] = truth(op != equal && a[i] < y || op != less && a[i] == y)
	}
}

func (builder) IsNaN() kernel {
	return func(s *Session, in []*tensor) *tensor { return s.not(s.compare(equal, in[0], in[0])) }
}

func (builder) Not() kernel {
	return func(s *Session, in []*tensor) *tensor { return s.not(in[0]) }
}

func (s *Session) not(t *tensor) *tensor {
	out, to := fresh[uint8](s, t.shape...)
	for i, x := range valuesOf[uint8](t) {
		to[i] = 1 - x
	}
	return out
}

func (builder) And() kernel { return logic(least) }
func (builder) Or() kernel  { return logic(greatest) }

func logic(op operation) kernel {
	return func(s *Session, in []*tensor) *tensor {
		a, b := s.broadcast(in[0], in[1])
		out, to := fresh[uint8](s, a.shape...)
		arithmetic(op, to, a, b)
		return out
	}
}

// Where gathers from both alternatives, one behind the other.
func (builder) Where() kernel {
	return func(s *Session, in []*tensor) *tensor {
		shape := broadcastShape(in[0].shape, broadcastShape(in[1].shape, in[2].shape))
		count := sizeOf(shape)
		both := s.concat(0, s.expand(in[2], shape).reshaped(count), s.expand(in[1], shape).reshaped(count))
		indexes := scratch[int64](s, count)
		for i, holds := range valuesOf[uint8](s.expand(in[0], shape)) {
			indexes[i] = int64(int(holds)*count + i)
		}
		return s.gather(both, 0, indexes, shape...)
	}
}
