package onnx

import (
	"math"
	"strconv"

	"nervix/generated/operator"
)

func (builder) Cast(a operator.Cast) kernel {
	Element(a.To).check()
	return func(s *Session, in []*tensor) *tensor { return s.cast(in[0], Element(a.To)) }
}

// cast returns the tensor itself if it has the element.
func (s *Session) cast(t *tensor, to Element) *tensor {
	if t.element() == to {
		return t
	}
	out := s.tensor(to, t.shape)
	switch from := t.storage.(type) {
	case values[float32]:
		castNumbers(s, out, from)
	case values[float64]:
		castNumbers(s, out, from)
	case values[int32]:
		castNumbers(s, out, from)
	case values[int64]:
		castNumbers(s, out, from)
	case values[uint8]:
		castNumbers(s, out, from)
	case values[string]:
		if to.isFloat() {
			castNumbers(s, out, parsed(s, from, func(text string) (float64, error) { return strconv.ParseFloat(text, 64) }))
		} else {
			castNumbers(s, out, parsed(s, from, func(text string) (int64, error) { return strconv.ParseInt(text, 10, 64) }))
		}
	}
	return out
}

func parsed[T number](s *Session, texts []string, parse func(string) (T, error)) values[T] {
	list := scratch[T](s, len(texts))
	for i, text := range texts {
		s.spend(costly + len(text))
		var err error
		if list[i], err = parse(text); err != nil {
			fail(byValue, "a text is no number")
		}
	}
	return list
}

func castNumbers[T number](s *Session, out *tensor, from values[T]) {
	switch to := out.storage.(type) {
	case values[float32]:
		convert(to, from)
	case values[float64]:
		convert(to, from)
	case values[int32]:
		convert(to, from)
	case values[int64]:
		convert(to, from)
	case values[uint8]:
		for i, x := range from {
			to[i] = truth(x != 0)
		}
	case values[string]:
		s.hold(24 * len(from))
		for i, x := range from {
			switch s.spend(8 * costly); {
			case math.IsInf(float64(x), 1):
				to[i] = "INF"
			case math.IsInf(float64(x), -1):
				to[i] = "-INF"
			case from.element().isFloat():
				to[i] = strconv.FormatFloat(float64(x), 'g', 8, 64)
			default:
				to[i] = strconv.FormatInt(int64(x), 10)
			}
		}
	}
}

func convert[To, From number](to []To, from []From) {
	for i, x := range from {
		to[i] = To(x)
	}
}

func truth(holds bool) uint8 {
	if holds {
		return 1
	}
	return 0
}

// reals returns the values of a tensor of floats. Most kernels compute in F64, and cast their result.
func (s *Session) reals(t *tensor) []float64 {
	if !t.element().isFloat() {
		t.refuse()
	}
	return valuesOf[float64](s.cast(t, F64))
}

// integers returns the values of a tensor of integers, or otherwise those of the attribute that it has replaced.
func (s *Session) integers(t *tensor, attribute []int64) []int64 {
	if t == nil {
		return attribute
	}
	if t.element() == I32 {
		t = s.cast(t, I64)
	}
	return valuesOf[int64](t)
}

// numeric casts a tensor of floats or integers.
func (s *Session) numeric(t *tensor, to Element) *tensor {
	if t.element() == String || t.element() == Bool {
		t.refuse()
	}
	return s.cast(t, to)
}
