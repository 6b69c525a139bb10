package program

import (
	"bytes"
	"slices"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/runtime/columnar"
)

var textsType = datatype.Type{Kind: datatype.KindVec, Element: &stringType}

func (functions) Split(a []term) (term, error) {
	return term{step: &splitting{a[0].register, a[1].register, nullOf(&textsType)}}, nil
}

// splitting cuts texts into lists.
type splitting struct {
	text, delimiter uint32
	null            *vector
}

func (s *splitting) run(m *Machine, to *vector) *vector {
	left, right := m.registers[s.text], m.registers[s.delimiter]
	if !m.strict(to, datatype.KindVec, left, right) {
		return s.null
	}
	text, delimiter := index(left), index(right)
	rows, size, parts := make([]int32, to.rows+1), 0, 0
	for row := range to.rows {
		if !to.isNull(row) {
			if size, parts = size+len(text.at(row)), parts+1; len(delimiter.at(row)) > 0 {
				parts += bytes.Count(text.at(row), delimiter.at(row))
			}
		}
		rows[row+1] = int32(parts)
	}
	if !m.spend(&m.computed, size+4*parts) {
		return s.null
	}
	offsets, joined := make([]int32, 1, parts+1), make([]byte, 0, size)
	for row := range to.rows {
		rest := text.at(row)
		for left := rows[row+1] - rows[row]; left > 0; left-- {
			part := rest
			if left > 1 {
				part, rest, _ = bytes.Cut(rest, delimiter.at(row))
			}
			joined = append(joined, part...)
			offsets = append(offsets, int32(len(joined)))
		}
	}
	to.column = columnar.Vecs(s.null.column.DataType(), slices.Clone(to.valid), rows, columnar.Strings(parts, nil, offsets, joined))
	return to
}

func (functions) Join(a []term) (term, error) { return written(a, join) }

func join(_ *Machine, operands []*vector) writer {
	view, separator, elements := listsOf(operands[0]), index(operands[1]), new(vector)
	elementsOf(elements, operands[0], datatype.KindString)
	return func(text []byte, row int) ([]byte, failure.Failure) {
		start, first := len(text), true
		for at, until := view.at(row); at < until; at++ {
			if elements.isNull(int(at)) {
				continue
			}
			if !first {
				text = append(text, separator.at(row)...)
			}
			if text, first = append(text, elements.textAt(int(at))...), false; len(text)-start > maximumText {
				return text, textTooLarge
			}
		}
		return text, nil
	}
}

func (functions) ConcatWS(a []term) (term, error) { return term{step: &separated{registersOf(a)}}, nil }

// separated joins the texts that are not null; the first operand stands between them.
type separated struct{ operands []uint32 }

func (s *separated) run(m *Machine, to *vector) *vector {
	var list [8]*vector
	operands := m.operands(list[:0], s.operands)
	separator := operands[0]
	if !m.strict(to, datatype.KindString, separator) {
		return to
	}
	if to.constant && slices.ContainsFunc(operands, func(v *vector) bool { return !v.constant }) {
		to.reset(datatype.KindString, m.rows, false)
	}
	m.writeText(to, func(text []byte, row int) ([]byte, failure.Failure) {
		start, first := len(text), true
		for _, operand := range operands[1:] {
			if operand.isNull(row) {
				continue
			}
			if !first {
				text = append(text, index(separator).at(row)...)
			}
			if text, first = append(text, index(operand).at(row)...), false; len(text)-start > maximumText {
				return text, textTooLarge
			}
		}
		return text, nil
	})
	return to
}
