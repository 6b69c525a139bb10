package onnx

import (
	"slices"

	"nervix/generated/operator"
)

func identity(_ *Session, in []*tensor) *tensor { return in[0] }

func (builder) Identity() kernel { return identity }

func (b builder) Constant(a operator.Constant) kernel {
	value := b.tensor(a.Value)
	switch {
	case b.has("value_float"):
		value = vector([]float32{a.ValueFloat}).reshaped()
	case b.has("value_int"):
		value = vector([]int64{a.ValueInt}).reshaped()
	case b.has("value_string"):
		value = vector([]string{a.ValueString}).reshaped()
	case b.has("value_floats"):
		value = vector(a.ValueFloats)
	case b.has("value_ints"):
		value = vector(a.ValueInts)
	case b.has("value_strings"):
		value = vector(a.ValueStrings)
	case b.has("sparse_value"):
		fail(byLack, "sparse tensors")
	}
	demand(value != nil, "it has no value")
	return func(*Session, []*tensor) *tensor { return value }
}

func (b builder) ConstantOfShape(a operator.ConstantOfShape) kernel {
	value := b.tensor(a.Value)
	if value == nil {
		value = vector([]float32{0})
	}
	value = value.reshaped()
	return func(s *Session, in []*tensor) *tensor { return s.expand(value, shapeOf(s.integers(in[0], nil))) }
}

// clamped resolves a position that may count from the end, and keeps it within bounds.
func clamped(position int64, length, lowest, highest int) int {
	if position < 0 {
		position += int64(length)
	}
	return int(min(max(position, int64(lowest)), int64(highest)))
}

func (b builder) Shape(a operator.Shape) kernel {
	if !b.has("end") {
		a.End = maximumRank
	}
	return func(s *Session, in []*tensor) *tensor {
		rank := len(in[0].shape)
		from := clamped(a.Start, rank, 0, rank)
		out, to := fresh[int64](s, clamped(a.End, rank, from, rank)-from)
		for i := range to {
			to[i] = int64(in[0].shape[from+i])
		}
		return out
	}
}

func (builder) Reshape(a operator.Reshape) kernel {
	return func(s *Session, in []*tensor) *tensor {
		shape := shapeOf(s.integers(in[1], nil))
		for i, length := range shape {
			if length == 0 && a.Allowzero == 0 {
				demand(i < len(in[0].shape), "an axis lies outside of the tensor")
				shape[i] = in[0].shape[i]
			}
		}
		if open := slices.Index(shape, -1); open >= 0 {
			shape[open] = 1
			shape[open] = in[0].size() / max(sizeOf(shape), 1)
		}
		return in[0].reshaped(shape...)
	}
}

func (builder) Flatten(a operator.Flatten) kernel {
	return func(_ *Session, in []*tensor) *tensor {
		shape := in[0].shape
		axis := len(shape)
		if a.Axis != int64(axis) {
			axis = axisOf(a.Axis, len(shape))
		}
		return in[0].reshaped(sizeOf(shape[:axis]), sizeOf(shape[axis:]))
	}
}

func (builder) Squeeze(a operator.Squeeze) kernel {
	return func(s *Session, in []*tensor) *tensor {
		axes := s.integers(in[1], a.Axes)
		var shape []int
		for i, listed := range marked(axes, len(in[0].shape)) {
			length := in[0].shape[i]
			demand(!listed || length == 1, "an axis to remove is longer than 1")
			if !listed && (len(axes) > 0 || length != 1) {
				shape = append(shape, length)
			}
		}
		return in[0].reshaped(shape...)
	}
}

func (builder) Unsqueeze(a operator.Unsqueeze) kernel {
	return func(s *Session, in []*tensor) *tensor {
		axes, shape := s.integers(in[1], a.Axes), slices.Clone(in[0].shape)
		for i, listed := range marked(axes, len(shape)+len(axes)) {
			if listed {
				shape = slices.Insert(shape, i, 1)
			}
		}
		return in[0].reshaped(shape...)
	}
}

func (builder) Transpose(a operator.Transpose) kernel {
	marked(a.Perm, len(a.Perm))
	return func(s *Session, in []*tensor) *tensor {
		order := make([]int, len(in[0].shape))
		demand(len(a.Perm) == 0 || len(a.Perm) == len(order), "perm does not list every axis")
		for i := range order {
			if order[i] = len(order) - 1 - i; len(a.Perm) > 0 {
				order[i] = axisOf(a.Perm[i], len(order))
			}
		}
		return s.transpose(in[0], order...)
	}
}

func (builder) Concat(a operator.Concat) kernel {
	return func(s *Session, in []*tensor) *tensor { return s.concat(axisOf(a.Axis, len(in[0].shape)), in...) }
}

func (s *Session) concat(axis int, parts ...*tensor) *tensor {
	shape := withAxis(parts[0].shape, axis, 0)
	for _, part := range parts {
		sameElements(parts[0], part)
		fits := len(part.shape) == len(shape) && slices.Equal(part.shape[:axis], shape[:axis]) && slices.Equal(part.shape[axis+1:], shape[axis+1:])
		demand(fits, "its inputs differ in another axis")
		shape[axis] += part.shape[axis]
	}
	out, at := s.tensor(parts[0].element(), shape), 0
	outer, length, inner := around(shape, axis)
	for _, part := range parts {
		block := part.shape[axis] * inner
		out.copyBlocks(at, length*inner, part.storage, 0, block, outer, block)
		at += block
	}
	return out
}

func (b builder) Split(a operator.Split) kernel {
	count := len(b.node.outputs)
	return func(s *Session, in []*tensor) *tensor {
		const reason = "the parts do not add up to the axis"
		t, lengths := in[0], s.integers(in[1], a.Split)
		axis := axisOf(a.Axis, len(t.shape))
		demand(len(lengths) == 0 || len(lengths) == count, reason)
		outer, length, inner := around(t.shape, axis)
		at := 0
		for i := range count {
			n := min((length+count-1)/count, length-at)
			if len(lengths) > 0 {
				n = int(lengths[i])
			}
			demand(n >= 0 && n <= length-at, reason)
			part := s.tensor(t.element(), withAxis(t.shape, axis, n))
			part.copyBlocks(0, n*inner, t.storage, at*inner, length*inner, outer, n*inner)
			s.more, at = append(s.more, part), at+n
		}
		demand(at == length, reason)
		first := s.more[0]
		s.more = slices.Delete(s.more, 0, 1)
		return first
	}
}

func (builder) Slice(a operator.Slice) kernel {
	return func(s *Session, in []*tensor) *tensor {
		starts, ends, axes, steps := s.integers(in[1], a.Starts), s.integers(in[2], a.Ends), s.integers(in[3], a.Axes), s.integers(in[4], nil)
		fits := func(list []int64) bool { return len(list) == 0 || len(list) == len(starts) }
		demand(len(ends) == len(starts) && fits(axes) && fits(steps), "starts, ends, axes and steps differ in length")
		shape, strides, from := slices.Clone(in[0].shape), stridesOf(in[0].shape), 0
		marked(axes, len(shape))
		for i := range starts {
			axis, step := axisOf(int64(i), len(shape)), 1
			if len(axes) > 0 {
				axis = axisOf(axes[i], len(shape))
			}
			if len(steps) > 0 {
				step = int(min(max(steps[i], -maximumElements), maximumElements))
			}
			demand(step != 0, "a step is 0")
			n := shape[axis]
			first := clamped(starts[i], n, 0, n)
			span := clamped(ends[i], n, 0, n) - first
			if step < 0 {
				first = clamped(starts[i], n, 0, n-1)
				span = first - clamped(ends[i], n, -1, n-1)
			}
			shape[axis] = (max(span, 0) + max(step, -step) - 1) / max(step, -step)
			from, strides[axis] = from+first*strides[axis], strides[axis]*step
		}
		return s.view(in[0], from, shape, strides)
	}
}

func (builder) Gather(a operator.Gather) kernel {
	return func(s *Session, in []*tensor) *tensor {
		return s.gather(in[0], axisOf(a.Axis, len(in[0].shape)), s.integers(in[1], nil), in[1].shape...)
	}
}

func (builder) Expand() kernel {
	return func(s *Session, in []*tensor) *tensor {
		return s.expand(in[0], broadcastShape(in[0].shape, shapeOf(s.integers(in[1], nil))))
	}
}
