package onnx

import (
	"math"
	"slices"

	"nervix/generated/operator"
)

// window says how a kernel moves over the axes behind batch and channel.
type window struct {
	autoPad                  int
	ceil                     bool
	dilations, pads, strides []int64
}

const (
	explicitPads = iota
	noPads
	sameUpper
	sameLower
)

// The places of a window that hold no value: in the padding, and beyond it.
const (
	padding = -1
	beyond  = -2
)

func newWindow(autoPad string, ceil int64, dilations, pads, strides []int64) window {
	return window{choice("auto_pad", autoPad, "NOTSET", "VALID", "SAME_UPPER", "SAME_LOWER"), ceil != 0, dilations, pads, strides}
}

// places returns the lengths of the output axes, and for each of their positions the places that the kernel covers.
func (w window) places(s *Session, input, lengths []int) (output []int, places []int64) {
	rank := len(lengths)
	demand(rank > 0 && len(input) == rank+2, "the kernel does not fit the axes of the input")
	listed := func(list []int64, count, i int, lowest int64) int {
		if len(list) == 0 {
			return int(lowest)
		}
		demand(len(list) == count && list[i] >= lowest && list[i] <= maximumElements, "pads, strides or dilations are not valid")
		return int(list[i])
	}
	positions, covered := 1, 1
	places = []int64{0}
	for i, length := range lengths {
		n, stride, dilation := input[2+i], listed(w.strides, rank, i, 1), listed(w.dilations, rank, i, 1)
		demand(length > 0 && length <= maximumElements, "the kernel is not valid")
		span, before, after := (length-1)*dilation+1, 0, 0
		switch total := max(((n+stride-1)/stride-1)*stride+span-n, 0); w.autoPad {
		case explicitPads:
			before, after = listed(w.pads, 2*rank, i, 0), listed(w.pads, 2*rank, rank+i, 0)
		case sameUpper:
			before, after = total/2, total-total/2
		case sameLower:
			before, after = total-total/2, total/2
		}
		free := n + before + after - span
		if w.ceil && w.autoPad == explicitPads {
			free += stride - 1
		}
		demand(free >= 0, "the kernel is larger than the input")
		count := free/stride + 1
		if w.ceil && (count-1)*stride >= n+before { // no window begins behind the input
			count--
		}
		_, next := fresh[int64](s, positions, count, covered, length)
		for at := range next {
			earlier := places[at/(count*covered*length)*covered+at/length%covered]
			switch x := at/(covered*length)%count*stride + at%length*dilation - before; {
			case earlier == beyond || x >= n+after:
				next[at] = beyond
			case earlier == padding || x < 0 || x >= n:
				next[at] = padding
			default:
				next[at] = earlier*int64(n) + int64(x)
			}
		}
		s.spend(len(next) * costly)
		output, places, positions, covered = append(output, count), next, positions*count, covered*length
	}
	return output, places
}

// Conv writes what each position covers into a row, and multiplies the rows with the filters.
func (builder) Conv(a operator.Conv) kernel {
	w := newWindow(a.AutoPad, 0, a.Dilations, a.Pads, a.Strides)
	demand(a.Group > 0 && a.Group <= maximumElements, "group is not valid")
	return func(s *Session, in []*tensor) *tensor {
		from, weights, groups := s.reals(in[0]), s.reals(in[1]), int(a.Group)
		demand(len(in[1].shape) > 2, "the kernel does not fit the axes of the input")
		axes, places := w.places(s, in[0].shape, in[1].shape[2:])
		filters, channels := in[1].shape[0], in[1].shape[1]
		demand(in[0].shape[1] == channels*groups && filters%groups == 0, "the channels do not fit the filters")
		out, to := fresh[float64](s, slices.Concat([]int{in[0].shape[0], filters}, axes)...)
		positions, covered, image := sizeOf(axes), sizeOf(in[1].shape[2:]), sizeOf(in[0].shape[2:])
		if in[2] != nil {
			bias := s.reals(in[2])
			demand(len(bias) == filters, "the bias has not one value for each filter")
			for i := range to {
				to[i] = bias[i/positions%filters]
			}
		}
		s.expect(len(to) * channels * covered)
		_, rows := fresh[float64](s, positions, channels, covered)
		for part := 0; len(to) > 0; part, to = part+1, to[filters/groups*positions:] {
			s.spend(len(rows))
			for at := 0; at < len(rows); at += covered {
				values := from[(part*channels+at/covered%channels)*image:]
				for i, place := range places[at/covered/channels*covered:][:covered] {
					if rows[at+i] = 0; place >= 0 {
						rows[at+i] = values[place]
					}
				}
			}
			addProducts(s, to[:filters/groups*positions], weights[part%groups*(len(weights)/groups):], rows, positions, channels*covered)
		}
		return s.cast(out, in[0].element())
	}
}

// pool makes one value of what each position covers of each channel. The function also gets the number of the result.
func (s *Session) pool(w window, t *tensor, lengths []int64, begin func(shape []int), one func(i int, image []float64, places []int64) float64) *tensor {
	from := s.reals(t)
	axes, places := w.places(s, t.shape, shapeOf(lengths))
	out, to := fresh[float64](s, slices.Concat(t.shape[:2], axes)...)
	positions, covered, image := sizeOf(axes), sizeOf(shapeOf(lengths)), sizeOf(t.shape[2:])
	s.expect(len(to) * (covered + valuesPerStep))
	begin(out.shape)
	for i := range to {
		s.spend(covered)
		to[i] = one(i, from[i/positions*image:][:image], places[i%positions*covered:][:covered])
	}
	return s.cast(out, t.element())
}

func (builder) AveragePool(a operator.AveragePool) kernel {
	w := newWindow(a.AutoPad, a.CeilMode, a.Dilations, a.Pads, a.Strides)
	return func(s *Session, in []*tensor) *tensor {
		return s.pool(w, in[0], a.KernelShape, func([]int) {}, func(_ int, image []float64, places []int64) float64 {
			sum, count := 0.0, 0.0
			for _, place := range places {
				if place >= 0 {
					sum, count = sum+image[place], count+1
				} else if place == padding && a.CountIncludePad != 0 {
					count++
				}
			}
			return sum / count
		})
	}
}

func (b builder) MaxPool(a operator.MaxPool) kernel {
	w, indexed := newWindow(a.AutoPad, a.CeilMode, a.Dilations, a.Pads, a.Strides), len(b.node.outputs) > 1
	return func(s *Session, in []*tensor) *tensor {
		var indexes []int64
		positions := 0
		return s.pool(w, in[0], a.KernelShape, func(shape []int) {
			if indexed {
				s.more, positions = append(s.more, s.tensor(I64, shape)), sizeOf(shape[2:])
				indexes = valuesOf[int64](s.more[0])
			}
		}, func(i int, image []float64, places []int64) float64 {
			highest, best := math.Inf(-1), int64(padding)
			for _, place := range places {
				if place >= 0 && (best < 0 || image[place] > highest || math.IsNaN(image[place])) {
					highest, best = image[place], place
				}
			}
			if indexed {
				if a.StorageOrder != 0 && best >= 0 {
					best = columnMajor(best, in[0].shape[2:])
				}
				indexes[i] = int64(i/positions*len(image)) + best
			}
			return highest
		})
	}
}

func columnMajor(place int64, shape []int) (other int64) {
	for _, length := range slices.Backward(shape) {
		other, place = other*int64(length)+place%int64(length), place/int64(length)
	}
	return other
}

func (builder) GlobalAveragePool() kernel {
	return func(s *Session, in []*tensor) *tensor {
		reduced := make([]bool, len(in[0].shape))
		for axis := range reduced {
			reduced[axis] = axis >= 2
		}
		return s.reduce(mean, in[0], reduced, true)
	}
}
