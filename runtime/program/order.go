package program

import (
	"fmt"
	"slices"

	"nervix/generated/datatype"
)

// scalarKernels are the loops over single values of one kind. The place of a constant is 0.
type scalarKernels struct {
	// less orders two values; NaN is above all numbers.
	less func(a *vector, i int, b *vector, j int) bool
	// holds reports whether one of the places [from, to) that is not null equals a value.
	holds func(list *vector, from, to int, value *vector, at int) bool
	// set prepares constants, and returns what sets the bits of the rows that equal one of them.
	set func(constants []*vector) func(to, from *vector)
}

var kernelsOf = [...]scalarKernels{
	datatype.KindU8: numberKernels[uint8](), datatype.KindI8: numberKernels[int8](),
	datatype.KindU16: numberKernels[uint16](), datatype.KindI16: numberKernels[int16](),
	datatype.KindU32: numberKernels[uint32](), datatype.KindI32: numberKernels[int32](),
	datatype.KindU64: numberKernels[uint64](), datatype.KindI64: numberKernels[int64](),
	datatype.KindF32: numberKernels[float32](), datatype.KindF64: numberKernels[float64](),
	datatype.KindDatetime: numberKernels[int64](),
	datatype.KindBool:     kernelsOver(func(v *vector, at int) byte { return bit(bitAt(v.values, at)) }),
	datatype.KindString:   kernelsOver(func(v *vector, at int) string { return bytesAsString(v.textAt(at)) }),
}

func numberKernels[T number]() scalarKernels {
	return kernelsOver(func(v *vector, at int) T { return values[T](v.values)[at] })
}

func isNaN[T comparable](value T) bool {
	same := value
	return value != same
}

func kernelsOver[T number | string](read func(v *vector, at int) T) scalarKernels {
	return scalarKernels{
		less: func(a *vector, i int, b *vector, j int) bool {
			x, y := read(a, i), read(b, j)
			return x < y || isNaN(y) && !isNaN(x)
		},
		holds: func(list *vector, from, to int, value *vector, at int) bool {
			for wanted := read(value, at); from < to; from++ {
				if read(list, from) == wanted && !list.isNull(from) {
					return true
				}
			}
			return false
		},
		set: func(constants []*vector) func(to, from *vector) {
			var sorted []T
			for _, constant := range constants {
				if value := read(constant, 0); !isNaN(value) {
					sorted = append(sorted, value)
				}
			}
			slices.Sort(sorted)
			return func(to, from *vector) {
				for row := range to.rows {
					if _, found := slices.BinarySearch(sorted, read(from, row)); found {
						setBit(to.values, row)
					}
				}
			}
		},
	}
}

func (functions) Greatest(a []term) (term, error) { return extremeOf(a, true) }
func (functions) Least(a []term) (term, error)    { return extremeOf(a, false) }

func extremeOf(a []term, greatest bool) (term, error) {
	if len(a) >= noChoice {
		return term{}, fmt.Errorf("the extreme of %d arguments", len(a))
	}
	return term{step: &extremeOperand{a[0].kind, registersOf(a), beats(a[0].kind, greatest)}}, nil
}

// beats returns whether a value takes the place of the best so far. Of equal values the first stays.
func beats(kind datatype.Kind, greatest bool) func(value *vector, i int, best *vector, j int) bool {
	less := kernelsOf[kind].less
	if greatest {
		return func(value *vector, i int, best *vector, j int) bool { return less(best, j, value, i) }
	}
	return less
}

// extremeOperand gives the greatest or least operand that is not null.
type extremeOperand struct {
	kind     datatype.Kind
	operands []uint32
	beats    func(value *vector, i int, best *vector, j int) bool
}

func (s *extremeOperand) run(m *Machine, to *vector) *vector {
	at := m.enter()
	defer m.leave()
	at.sources = m.operands(at.sources, s.operands)
	m.elements = grow(m.elements, m.rows)
	for row := range m.elements {
		m.elements[row] = -1
	}
	for n, operand := range at.sources {
		m.read(operand, m.rows)
		for row, best := range m.elements {
			if !operand.isNull(row) && (best < 0 || s.beats(operand, row*operand.step(), at.sources[best], row*at.sources[best].step())) {
				m.elements[row] = int32(n)
			}
		}
	}
	at.sources = at.sources[:0]
	for _, register := range s.operands {
		clear(at.next())
		at.sources = append(at.sources, m.registers[register])
	}
	for row, best := range m.elements {
		if best >= 0 {
			at.chosen[best][row>>6] |= 1 << (row & 63)
			at.undecided[row>>6] &^= 1 << (row & 63)
		}
	}
	m.merge(to, s.kind, at)
	return to
}
