package program

import (
	"fmt"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
)

func (functions) Concatenate(a []term) (term, error) { return written(a, concatenate) }

func concatenate(_ *Machine, operands []*vector) writer {
	left, right := index(operands[0]), index(operands[1])
	return func(text []byte, row int) ([]byte, failure.Failure) {
		if len(left.at(row))+len(right.at(row)) > maximumText {
			return text, textTooLarge
		}
		return append(append(text, left.at(row)...), right.at(row)...), nil
	}
}

func (functions) In(a []term) (term, error) {
	s := &membership{operand: a[0].register}
	s.equal, _ = comparisonOf(revision.BinaryOperationEqual, a[0].kind)
	var constants []*vector
	for _, item := range a[1:] {
		if item.known != nil && !item.known.isNull(0) {
			constants = append(constants, item.known)
		} else {
			s.others = append(s.others, item.register)
		}
	}
	s.inSet = kernelsOf[a[0].kind].set(constants)
	return term{step: s}, nil
}

// membership computes IN: a search among the constants, OR a comparison with each other item.
type membership struct {
	operand uint32
	inSet   func(to, from *vector)
	others  []uint32
	equal   comparisonKernel
}

func (s *membership) run(m *Machine, to *vector) *vector {
	operand := m.registers[s.operand]
	// Each OR goes from one of these to the other, and the last ends in to.
	found, next := to, &m.tests[0]
	if len(s.others)%2 == 1 {
		found, next = next, found
	}
	if m.strict(found, datatype.KindBool, operand) {
		clear(found.ownBits())
		s.inSet(found, operand)
	}
	for _, item := range s.others {
		m.connect(next, found, m.compare(&m.tests[1], &s.equal, operand, m.registers[item]), true)
		found, next = next, found
	}
	return to
}

func (functions) Between(a []term) (term, error) {
	s := &rangeTest{operand: a[0].register, low: a[1].register, high: a[2].register}
	var ordered bool
	if s.atLeast, ordered = comparisonOf(revision.BinaryOperationGreaterOrEqual, a[0].kind); !ordered {
		return term{}, fmt.Errorf("%s has no order", a[0].kind)
	}
	s.atMost, _ = comparisonOf(revision.BinaryOperationLessOrEqual, a[0].kind)
	return term{step: s}, nil
}

// rangeTest computes BETWEEN.
type rangeTest struct {
	operand, low, high uint32
	atLeast, atMost    comparisonKernel
}

func (s *rangeTest) run(m *Machine, to *vector) *vector {
	operand := m.registers[s.operand]
	return m.connect(to, m.compare(&m.tests[0], &s.atLeast, operand, m.registers[s.low]), m.compare(&m.tests[1], &s.atMost, operand, m.registers[s.high]), false)
}

func (functions) IsDistinct(a []term) (term, error) {
	differ, _ := comparisonOf(revision.BinaryOperationNotEqual, a[0].kind)
	return term{step: &distinction{a[0].register, a[1].register, differ}}, nil
}

// distinction computes IS DISTINCT FROM.
type distinction struct {
	left, right uint32
	differ      comparisonKernel
}

func (s *distinction) run(m *Machine, to *vector) *vector {
	left, right := m.registers[s.left], m.registers[s.right]
	differ := m.compare(&m.tests[0], &s.differ, left, right)
	if to.reset(datatype.KindBool, m.rows, false); left.constant && right.constant {
		to.reset(datatype.KindBool, 1, true)
	}
	for i := range to.ownBits() {
		differs, both := differ.truth(i, 0)
		to.values[i] = differs&both | (left.validByte(i) ^ right.validByte(i))
	}
	return to
}

// validByte returns the validity of eight rows.
func (v *vector) validByte(i int) byte {
	switch {
	case v.constant && v.isNull(0):
		return 0
	case v.constant || v.valid == nil:
		return 0xff
	}
	return v.valid[i]
}
