package onnx

import (
	"math"
	"slices"

	"nervix/generated/operator"
)

// addProducts adds to out[i][j] the product of row i of a and row j of b. The matrix b has so many rows, of a length
// that those of a have too.
func addProducts[T number](s *Session, out, a, b []T, rows, length int) {
	s.expect(len(out) * length)
	for ; len(out) > 0; out, a = out[rows:], a[length:] {
		s.spend(rows * length)
		x, to, j := a[:length], out[:rows], 0
		for ; j+4 <= rows; j += 4 { // four sums do not wait for each other
			b0, b1, b2, b3 := b[j*length:][:len(x)], b[(j+1)*length:][:len(x)], b[(j+2)*length:][:len(x)], b[(j+3)*length:][:len(x)]
			var s0, s1, s2, s3 T
			for k, v := range x {
				s0, s1, s2, s3 = s0+v*b0[k], s1+v*b1[k], s2+v*b2[k], s3+v*b3[k]
			}
			to[j], to[j+1], to[j+2], to[j+3] = to[j]+s0, to[j+1]+s1, to[j+2]+s2, to[j+3]+s3
		}
		for ; j < rows; j++ {
			var sum T
			for k, v := range b[j*length:][:len(x)] {
				sum += x[k] * v
			}
			to[j] += sum
		}
	}
}

// product multiplies the matrices of a with the transposed ones of b. Both have at least two axes.
func (s *Session) product(a, b *tensor) *tensor {
	sameElements(a, b)
	left, right := a.shape[len(a.shape)-2:], b.shape[len(b.shape)-2:]
	demand(left[1] == right[1], "the matrices do not fit together")
	stack := broadcastShape(a.shape[:len(a.shape)-2], b.shape[:len(b.shape)-2])
	count := 1 // one matrix on the right serves all rows on the left
	if len(b.shape) > 2 {
		count, a, b = sizeOf(stack), s.expand(a, slices.Concat(stack, left)), s.expand(b, slices.Concat(stack, right))
	}
	out := s.tensor(a.element(), slices.Concat(stack, []int{left[0], right[0]}))
	s.expect(out.size() * right[1])
	switch to := out.storage.(type) {
	case values[float32]:
		products(s, to, a, b, count, right)
	case values[float64]:
		products(s, to, a, b, count, right)
	case values[int32]:
		products(s, to, a, b, count, right)
	case values[int64]:
		products(s, to, a, b, count, right)
	default:
		a.refuse()
	}
	return out
}

func products[T number](s *Session, out []T, left, right *tensor, count int, matrix []int) {
	a, b := valuesOf[T](left), valuesOf[T](right)
	for i := 0; i < count && len(out) > 0; i++ {
		addProducts(s, out[len(out)/count*i:][:len(out)/count], a[len(a)/count*i:], b[len(b)/count*i:], matrix[0], matrix[1])
	}
}

func (builder) MatMul() kernel {
	return func(s *Session, in []*tensor) *tensor {
		a, b := in[0], in[1]
		demand(len(a.shape) > 0 && len(b.shape) > 0, "an input has no axis")
		if len(a.shape) == 1 {
			a = a.reshaped(1, a.size())
		}
		if rank := len(b.shape); rank == 1 {
			b = b.reshaped(1, b.size())
		} else {
			order := make([]int, rank)
			for i := range order {
				order[i] = i
			}
			slices.Reverse(order[rank-2:])
			b = s.transpose(b, order...)
		}
		out := s.product(a, b)
		shape := slices.Clone(out.shape)
		if len(in[0].shape) == 1 {
			shape = slices.Delete(shape, len(shape)-2, len(shape)-1)
		}
		if len(in[1].shape) == 1 {
			shape = shape[:len(shape)-1]
		}
		return out.reshaped(shape...)
	}
}

func (builder) Gemm(a operator.Gemm) kernel {
	return func(s *Session, in []*tensor) *tensor {
		left, right := in[0], in[1]
		demand(len(left.shape) == 2 && len(right.shape) == 2, "an input is no matrix")
		if a.TransA != 0 {
			left = s.transpose(left, 1, 0)
		}
		if a.TransB == 0 {
			right = s.transpose(right, 1, 0)
		}
		out := s.scaled(s.product(left, right), a.Alpha)
		if in[2] == nil {
			return out
		}
		return s.arithmetic(add, out, s.expand(s.scaled(in[2], a.Beta), out.shape))
	}
}

func (s *Session) scaled(t *tensor, factor float32) *tensor {
	if factor == 1 {
		return t
	}
	return s.arithmetic(multiply, t, s.cast(vector([]float32{factor}).reshaped(), t.element()))
}

func (b builder) Softmax(a operator.Softmax) kernel       { return b.softmax(a.Axis, false) }
func (b builder) LogSoftmax(a operator.LogSoftmax) kernel { return b.softmax(a.Axis, true) }

// softmax works along one axis. Before version 13 that includes all axes behind it.
func (b builder) softmax(axis int64, logarithm bool) kernel {
	flattens := b.version < 13
	if flattens && !b.has("axis") {
		axis = 1
	}
	return func(s *Session, in []*tensor) *tensor {
		from := s.reals(in[0])
		outer, length, inner := around(in[0].shape, axisOf(axis, len(in[0].shape)))
		if flattens {
			length, inner = length*inner, 1
		}
		out, to := fresh[float64](s, in[0].shape...)
		run := scratch[float64](s, length)
		for i := 0; i < outer*inner && length > 0; i++ {
			s.spend(length * costly)
			first := i/inner*length*inner + i%inner
			for j := range run {
				run[j] = from[first+j*inner]
			}
			shift := softmax(run)
			for j, share := range run {
				if to[first+j*inner] = share; logarithm {
					to[first+j*inner] = from[first+j*inner] - shift
				}
			}
		}
		return s.cast(out, in[0].element())
	}
}

// softmax replaces values by their shares, and returns the logarithm of the sum of their exponentials.
func softmax(run []float64) float64 {
	highest, sum := slices.Max(run), 0.0
	for i, x := range run {
		run[i] = math.Exp(x - highest)
		sum += run[i]
	}
	for i := range run {
		run[i] /= sum
	}
	return highest + math.Log(sum)
}

func (builder) BatchNormalization(a operator.BatchNormalization) kernel {
	if a.TrainingMode != 0 || a.Spatial != 1 {
		fail(byLack, "BatchNormalization in training mode or by element")
	}
	return func(s *Session, in []*tensor) *tensor {
		from, scale, bias, center, variance := s.reals(in[0]), s.reals(in[1]), s.reals(in[2]), s.reals(in[3]), s.reals(in[4])
		channels, inner := 1, 1
		if len(in[0].shape) > 1 {
			_, channels, inner = around(in[0].shape, 1)
		}
		for _, t := range in[1:] {
			demand(t.size() == channels, "an input has not one value for each channel")
		}
		out, to := fresh[float64](s, in[0].shape...)
		for c := range channels {
			factor := scale[c] / math.Sqrt(variance[c]+float64(a.Epsilon))
			for first := c * inner; first < len(to); first += channels * inner {
				for i := first; i < first+inner; i++ {
					to[i] = (from[i]-center[c])*factor + bias[c]
				}
			}
		}
		return s.cast(out, in[0].element())
	}
}

func (builder) LayerNormalization(a operator.LayerNormalization) kernel {
	return func(s *Session, in []*tensor) *tensor {
		from, shape := s.reals(in[0]), slices.Clone(in[0].shape)
		axis := axisOf(a.Axis, len(shape))
		length := sizeOf(shape[axis:])
		for i := axis; i < len(shape); i++ {
			shape[i] = 1
		}
		out, to := fresh[float64](s, in[0].shape...)
		centers, center := fresh[float32](s, shape...)
		factors, factor := fresh[float32](s, shape...)
		for i := range center {
			run, sum, squares := from[i*length:][:length], 0.0, 0.0
			for _, x := range run {
				sum += x
			}
			average := sum / float64(length)
			for _, x := range run {
				squares += (x - average) * (x - average)
			}
			inverse := 1 / math.Sqrt(squares/float64(length)+float64(a.Epsilon))
			for j, x := range run {
				to[i*length+j] = (x - average) * inverse
			}
			center[i], factor[i] = float32(average), float32(inverse)
		}
		s.more = append(s.more, centers, factors)
		out = s.arithmetic(multiply, s.cast(out, in[0].element()), s.expand(in[1], out.shape))
		if in[2] == nil {
			return out
		}
		return s.arithmetic(add, out, s.expand(in[2], out.shape))
	}
}
