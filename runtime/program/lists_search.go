package program

import (
	"math"
	"slices"

	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/datatype"
	"nervix/runtime/columnar"
)

// listContains tells whether an element equals a value.
type listContains struct {
	list, value uint32
	holds       func(list *vector, from, to int, value *vector, at int) bool
}

func (s *listContains) run(m *Machine, to *vector) *vector {
	list, value := m.registers[s.list], m.registers[s.value]
	if !m.strict(to, datatype.KindBool, list, value) {
		return to
	}
	view, elements := listsOf(list), &m.temporary
	elementsOf(elements, list, value.kind)
	defer elements.reset(0, 0, false)
	clear(to.ownBits())
	for row := range to.rows {
		if from, until := view.at(row); !to.isNull(row) && s.holds(elements, int(from), int(until), value, row*value.step()) {
			setBit(to.values, row)
		}
	}
	return to
}

func (functions) ListMin(a []term) (term, error) { return extremeElement(a, false) }
func (functions) ListMax(a []term) (term, error) { return extremeElement(a, true) }

func extremeElement(a []term, greatest bool) (term, error) {
	beats := beats(a[0].element.Kind, greatest)
	pick := func(elements *vector, from, to int32, _ int64) int32 {
		best := int32(-1)
		for at := from; at < to; at++ {
			if !elements.isNull(int(at)) && (best < 0 || beats(elements, int(at), elements, int(best))) {
				best = at
			}
		}
		return best
	}
	return term{step: &listElement{a[0].element.Kind, registersOf(a), pick}}, nil
}

func (functions) ListMean(a []term) (term, error) {
	return term{step: &listMean{a[0].register, a[0].element.Kind}}, nil
}

// listMean gives the mean of the elements that are not null; null when there is none.
type listMean struct {
	list    uint32
	element datatype.Kind
}

var meanNotFinite = notFinite("mean")

func (s *listMean) run(m *Machine, to *vector) *vector {
	list := m.registers[s.list]
	if !m.strict(to, datatype.KindF64, list) {
		return to
	}
	view, elements, converted := listsOf(list), &m.temporary, &m.tests[0]
	elementsOf(elements, list, s.element)
	defer elements.reset(0, 0, false)
	converted.reset(datatype.KindF64, elements.rows, false)
	converted.floats(elements)
	numbers, means := values[float64](converted.values), values[float64](to.ownValues(8*to.rows))
	for row := range means {
		sum, count := 0.0, 0.0
		for at, until := view.at(row); at < until; at++ {
			if !elements.isNull(int(at)) {
				sum, count = sum+numbers[at], count+1
			}
		}
		if means[row] = sum / count; count == 0 {
			to.invalidate(row)
		}
	}
	m.requireFinite(to, meanNotFinite)
	return to
}

func (functions) Slice(a []term) (term, error) {
	return term{step: &listSlice{registersOf(a), nullOf(&datatype.Type{Kind: datatype.KindVec, Element: a[0].element})}}, nil
}

// listSlice gives a range of the elements.
type listSlice struct {
	operands []uint32
	null     *vector
}

func (s *listSlice) run(m *Machine, to *vector) *vector {
	list, first, count := m.registers[s.operands[0]], m.registers[s.operands[1]], m.registers[s.operands[2]]
	if !m.strict(to, datatype.KindVec, list, first, count) || !m.spend(&m.computed, list.size(to.rows)) {
		return s.null
	}
	view, starts, counts := listsOf(list), m.integers(0, first), m.integers(1, count)
	offsets, taken := make([]int32, to.rows+1), grow(m.elements, 1)[:0] // nil would take every element
	for row := range to.rows {
		if start, n := starts.at(row), counts.at(row); n > 0 && !to.isNull(row) {
			from, until := view.at(row)
			end := start + min(n, math.MaxInt64-max(start, 0))
			for i := max(start, 0); i < min(end, int64(until-from)); i++ {
				taken = append(taken, from+int32(i))
			}
		}
		offsets[row+1] = int32(len(taken))
	}
	m.elements = taken
	elements := columnar.Take(array.MakeFromData(list.column.Data().Children()[0]), taken)
	to.column = columnar.Vecs(s.null.column.DataType(), slices.Clone(to.valid), offsets, elements)
	return to
}
