package onnx

import (
	"fmt"
	"slices"
)

// Element is the type of the values of a tensor, by its number in ONNX.
type Element int64

// The elements that models may use.
const (
	F32    Element = 1
	I32    Element = 6
	I64    Element = 7
	String Element = 8
	Bool   Element = 9
	F64    Element = 11
	// u8 stands only in attributes.
	u8 Element = 2
)

var elementNames = [...]string{"no tensor", "F32", "U8", "I8", "U16", "I16", "I32", "I64", "STRING", "BOOL", "F16", "F64", "U32", "U64", "COMPLEX64", "COMPLEX128", "BF16"}

func (e Element) String() string {
	if e >= 0 && e < Element(len(elementNames)) {
		return elementNames[e]
	}
	return fmt.Sprintf("number %d", int64(e))
}

func (e Element) isFloat() bool { return e == F32 || e == F64 }

// check fails for an element that does not run.
func (e Element) check() {
	if !e.isFloat() && e != I32 && e != I64 && e != String && e != Bool {
		fail(byLack, "elements of type %s", e)
	}
}

// A BOOL is a uint8 of 0 or 1.
type (
	float  interface{ float32 | float64 }
	number interface {
		float | int32 | int64 | uint8
	}
	scalar interface{ number | string }
)

const (
	maximumRank     = 16
	maximumElements = 1 << 28
)

// tensor is dense and in row-major order. Nothing changes one that a kernel has returned, so tensors share shapes and values.
type tensor struct {
	shape []int
	storage
}

// storage is values of any element, with the ways of copying that all operators on shapes are made of. A source has the
// element of the receiver.
type storage interface {
	element() Element
	size() int
	// part shares a range.
	part(from, to int) storage
	// copyBlocks copies count blocks of a length, which lie a step apart on each side.
	copyBlocks(to, toStep int, source storage, from, fromStep, count, length int)
	// copyStrided fills the receiver with a view of the source.
	copyStrided(source storage, from int, shape, strides []int)
	// copyIndexed fills the receiver with the indexed blocks of inner values, out of each run of so many blocks.
	copyIndexed(source storage, indexes []int64, blocks, inner int)
}

type values[T scalar] []T

func (v values[T]) element() Element {
	switch any((*T)(nil)).(type) {
	case *float32:
		return F32
	case *float64:
		return F64
	case *int32:
		return I32
	case *int64:
		return I64
	case *uint8:
		return Bool
	}
	return String
}

func (v values[T]) size() int                 { return len(v) }
func (v values[T]) part(from, to int) storage { return v[from:to] }

func (v values[T]) copyBlocks(to, toStep int, source storage, from, fromStep, count, length int) {
	given := source.(values[T])
	for i := 0; i < count && length > 0; i++ {
		copy(v[to+i*toStep:], given[from+i*fromStep:][:length])
	}
}

func (v values[T]) copyStrided(source storage, from int, shape, strides []int) {
	if len(v) > 0 {
		copyStrided(v, source.(values[T]), from, shape, strides)
	}
}

func copyStrided[T any](to, source []T, from int, shape, strides []int) {
	switch {
	case len(to) == 1:
		to[0] = source[from]
	case len(shape) > 1:
		inner := len(to) / shape[0]
		for i := range shape[0] {
			copyStrided(to[i*inner:][:inner], source, from+i*strides[0], shape[1:], strides[1:])
		}
	case strides[0] == 1:
		copy(to, source[from:])
	default:
		for i, step := 0, strides[0]; i < len(to); i++ {
			to[i] = source[from+i*step]
		}
	}
}

func (v values[T]) copyIndexed(source storage, indexes []int64, blocks, inner int) {
	given := source.(values[T])
	for at := 0; at < len(v); given = given[blocks*inner:] {
		for _, index := range indexes {
			if inner == 1 {
				v[at] = given[index]
			} else {
				copy(v[at:], given[int(index)*inner:][:inner])
			}
			at += inner
		}
	}
}

// vector makes a tensor with one axis.
func vector[T scalar](list []T) *tensor { return &tensor{[]int{len(list)}, values[T](list)} }

// valuesOf returns the values of a tensor that must have the element T.
func valuesOf[T scalar](t *tensor) []T {
	list, is := t.storage.(values[T])
	if !is {
		t.refuse()
	}
	return list
}

func (t *tensor) refuse() { fail(byElement, "an input has elements of type %s", t.element()) }

func sameElements(a, b *tensor) {
	if a.element() != b.element() {
		fail(byElement, "its inputs have elements of the types %s and %s", a.element(), b.element())
	}
}

// reshaped shares the values.
func (t *tensor) reshaped(shape ...int) *tensor {
	demand(sizeOf(shape) == t.size(), "the new shape has another number of elements")
	return &tensor{shape, t.storage}
}

// extent is the product of the axes that are not empty, and so bounds every loop over a shape.
func extent(shape []int) int {
	demand(len(shape) <= maximumRank, "a tensor has more than 16 axes")
	product := 1
	for _, length := range shape {
		demand(length >= 0, "an axis has a negative length")
		if length > maximumElements || product*length > maximumElements {
			panic(&fault{byLimit, tooLarge})
		}
		product *= max(length, 1)
	}
	return product
}

func sizeOf(shape []int) int {
	if product := extent(shape); !slices.Contains(shape, 0) {
		return product
	}
	return 0
}

func stridesOf(shape []int) []int {
	strides := make([]int, len(shape))
	for i, stride := len(shape)-1, 1; i >= 0; i-- {
		strides[i], stride = stride, stride*shape[i]
	}
	return strides
}

// axisOf resolves an axis that may count from the end.
func axisOf(axis int64, rank int) int {
	demand(axis >= -int64(rank) && axis < int64(rank), "an axis lies outside of the tensor")
	return (int(axis) + rank) % rank
}

// marked tells for each axis whether it is listed.
func marked(axes []int64, rank int) []bool {
	demand(rank <= maximumRank, "a tensor has more than 16 axes")
	marks := make([]bool, rank)
	for _, axis := range axes {
		demand(!marks[axisOf(axis, rank)], "an axis is named twice")
		marks[axisOf(axis, rank)] = true
	}
	return marks
}

// around returns the sizes before, of and behind an axis.
func around(shape []int, axis int) (outer, length, inner int) {
	return sizeOf(shape[:axis]), shape[axis], sizeOf(shape[axis+1:])
}

func shapeOf(lengths []int64) []int {
	demand(len(lengths) <= maximumRank, "a tensor has more than 16 axes")
	shape := make([]int, len(lengths))
	for i, length := range lengths {
		shape[i] = int(length)
	}
	return shape
}

func withAxis(shape []int, axis, length int) []int {
	shape = slices.Clone(shape)
	shape[axis] = length
	return shape
}

// broadcastShape is the shape that two have in common, by the rules of NumPy.
func broadcastShape(a, b []int) []int {
	if len(a) < len(b) {
		a, b = b, a
	}
	shape := a
	for i, length := range b {
		if at := len(a) - len(b) + i; length != a[at] && length != 1 {
			demand(a[at] == 1, "the shapes of its inputs do not broadcast")
			shape = withAxis(shape, at, length)
		}
	}
	return shape
}

// view copies the values that lie at some strides.
func (s *Session) view(t *tensor, from int, shape, strides []int) *tensor {
	out := s.tensor(t.element(), shape)
	out.copyStrided(t.storage, from, shape, strides)
	return out
}

// expand repeats a tensor into a shape.
func (s *Session) expand(t *tensor, shape []int) *tensor {
	if slices.Equal(t.shape, shape) {
		return t
	}
	demand(slices.Equal(broadcastShape(shape, t.shape), shape), "the shapes of its inputs do not broadcast")
	strides := make([]int, len(shape))
	for i, stride := range stridesOf(t.shape) {
		if t.shape[i] != 1 {
			strides[len(shape)-len(t.shape)+i] = stride
		}
	}
	return s.view(t, 0, shape, strides)
}

// transpose puts the axes into an order.
func (s *Session) transpose(t *tensor, order ...int) *tensor {
	if slices.IsSorted(order) {
		return t
	}
	shape, strides, given := make([]int, len(order)), make([]int, len(order)), stridesOf(t.shape)
	for i, axis := range order {
		shape[i], strides[i] = t.shape[axis], given[axis]
	}
	return s.view(t, 0, shape, strides)
}

// gather takes the indexed positions of an axis, which the shape of the indexes replaces.
func (s *Session) gather(t *tensor, axis int, indexes []int64, shape ...int) *tensor {
	_, length, inner := around(t.shape, axis)
	resolved := scratch[int64](s, len(indexes))
	for i, index := range indexes {
		if index < 0 {
			index += int64(length)
		}
		if resolved[i] = index; index < 0 || index >= int64(length) {
			fail(byValue, "an index lies outside of its axis")
		}
	}
	out := s.tensor(t.element(), slices.Concat(t.shape[:axis], shape, t.shape[axis+1:]))
	out.copyIndexed(t.storage, resolved, length, inner)
	return out
}
