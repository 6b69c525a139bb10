package program

import (
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"unsafe"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/text/pattern"
)

// The methods of columns run the steps of expressions over the registers 0 to 2. No column of a script is a constant,
// and outside of a test each has the rows of the call.

// apply runs a step over operands, which are columns or constants.
func (m methods) apply(r *interpreter, s step, operands ...*vector) value {
	machine, mark := r.m, len(r.m.faults)
	machine.rows = r.rowsOf(operands)
	for _, operand := range operands {
		if !operand.constant {
			r.step(operand.size(machine.rows) / bytesPerStep)
		}
	}
	r.allocate(vectorBytes + 8*machine.rows)
	copy(r.operands[:], operands)
	worked := machine.worked
	result := s.run(machine, r.vector())
	// Half of the average of a row counts. So a loop of searches ends, and one search has its own limit.
	r.step((machine.worked - worked) / (2 * max(1, r.count)))
	if failed := len(machine.faults) - mark; failed > 0 {
		machine.name(mark, m.prefix)
		r.allocate(failed * int(unsafe.Sizeof(fault{})))
	}
	machine.rows = r.count
	return value{ref: result}
}

// rowsOf returns the length of columns. Only a test can have columns of its own lengths.
func (r *interpreter) rowsOf(operands []*vector) int {
	if len(operands) == 0 {
		return r.count
	}
	for _, operand := range operands {
		if !operand.constant && operand.rows != operands[0].rows {
			r.trap("two columns have different lengths")
		}
	}
	return operands[0].rows
}

// constant makes a vector of one value for all rows.
func (r *interpreter) constant(kind datatype.Kind, of value) *vector {
	r.allocate(vectorBytes)
	v := r.vector()
	if v.reset(kind, 1, true); kind == datatype.KindString {
		v.ownOffsets()[0], v.offsets[1], v.text = 0, int32(of.bits), of.bytes()
		return v
	}
	v.ownValues(width(kind))
	v.set(0, of)
	return v
}

// stepFunc is a step that only scripts have.
type stepFunc func(m *Machine, to *vector) *vector

func (f stepFunc) run(m *Machine, to *vector) *vector { return f(m, to) }

func (m methods) ofOne(s step) routine {
	return func(r *interpreter, a, _, _ value) value { return m.apply(r, s, a.column()) }
}

// ofTwo makes a method of a column and another one, or a scalar of its kind. The kind picks the step.
func (m methods) ofTwo(scalar bool, steps func(datatype.Kind) step) routine {
	var byKind [datatype.KindDatetime + 1]step
	for kind := range byKind {
		byKind[kind] = steps(datatype.Kind(kind))
	}
	return func(r *interpreter, a, b, _ value) value {
		left := a.column()
		if scalar {
			return m.apply(r, byKind[left.kind], left, r.constant(left.kind, b))
		}
		return m.apply(r, byKind[left.kind], left, b.column())
	}
}

func always(s step) func(datatype.Kind) step { return func(datatype.Kind) step { return s } }

func (m methods) computing(operation revision.BinaryOperation, scalar bool) routine {
	return m.ofTwo(scalar, func(kind datatype.Kind) step {
		if kind > datatype.KindF64 {
			return nil
		}
		s := &arithmetic{kind: kind, right: 1, kernel: arithmeticKernels[operation][kind], failure: arithmeticFailure(symbols[operation], kind)}
		divides := operation == revision.BinaryOperationDivide
		if divides {
			s.failure = &failure.DivisionByZero{}
		}
		switch {
		case isFloat(kind) && divides:
			s.kernel.failures = zeroDivisors
		case isFloat(kind):
			s.kernel.failures = func(_, _ *vector, _, _ int) uint64 { return 0 }
		}
		return s
	})
}

// zeroDivisors marks the rows of a division of floats that fail.
func zeroDivisors(_, right *vector, first, count int) (failed uint64) {
	for i := range count {
		failed |= uint64(bit(right.get((first+i)*right.step()).float() == 0)) << i
	}
	return failed
}

func (m methods) comparing(operation revision.BinaryOperation, scalar bool) routine {
	return m.ofTwo(scalar, func(kind datatype.Kind) step {
		kernel, _ := comparisonOf(operation, kind)
		return &comparison{0, 1, kernel}
	})
}

func (m methods) NumbersAdd() routine { return m.computing(revision.BinaryOperationAdd, false) }
func (m methods) NumbersSub() routine { return m.computing(revision.BinaryOperationSubtract, false) }

func (m methods) NumbersMul() routine  { return m.computing(revision.BinaryOperationMultiply, false) }
func (m methods) NumbersDiv() routine  { return m.computing(revision.BinaryOperationDivide, false) }
func (m methods) NumbersAddS() routine { return m.computing(revision.BinaryOperationAdd, true) }
func (m methods) NumbersSubS() routine { return m.computing(revision.BinaryOperationSubtract, true) }

func (m methods) NumbersMulS() routine { return m.computing(revision.BinaryOperationMultiply, true) }
func (m methods) NumbersDivS() routine { return m.computing(revision.BinaryOperationDivide, true) }
func (m methods) NumbersEq() routine   { return m.comparing(revision.BinaryOperationEqual, false) }
func (m methods) NumbersLt() routine   { return m.comparing(revision.BinaryOperationLess, false) }
func (m methods) NumbersGt() routine   { return m.comparing(revision.BinaryOperationGreater, false) }
func (m methods) NumbersEqS() routine  { return m.comparing(revision.BinaryOperationEqual, true) }
func (m methods) NumbersLtS() routine  { return m.comparing(revision.BinaryOperationLess, true) }
func (m methods) NumbersGtS() routine  { return m.comparing(revision.BinaryOperationGreater, true) }
func (m methods) InstantsLtS() routine { return m.comparing(revision.BinaryOperationLess, true) }

func (methods) ColumnLen() routine {
	return func(_ *interpreter, a, _, _ value) value { return value{bits: uint64(a.column().rows)} }
}

// extreme makes a method that gives the least value, or the greatest.
func extreme(greatest bool) routine {
	return func(r *interpreter, a, _, _ value) value {
		column, best := a.column(), noValue
		r.step(column.rows)
		for row := range column.rows {
			if column.isNull(row) {
				continue
			}
			if v := column.get(row); best.isNone() || greatest && before(column.kind, best, v) || !greatest && before(column.kind, v, best) {
				best = v
			}
		}
		return best
	}
}

// before orders numbers, with NaN behind all others.
func before(kind datatype.Kind, a, b value) bool {
	switch {
	case isFloat(kind):
		return a.float() < b.float() || math.IsNaN(b.float())
	case kind == datatype.KindU64:
		return a.bits < b.bits
	}
	return int64(a.bits) < int64(b.bits)
}

func (methods) NumbersMin() routine { return extreme(false) }
func (methods) NumbersMax() routine { return extreme(true) }

func (m methods) IntegersCastF64() routine {
	return m.ofOne(castOf(0, datatype.KindI64, datatype.KindF64))
}

// strictly is AND or OR with a null wherever an operand has one.
func strictly(or bool) stepFunc {
	return func(m *Machine, to *vector) *vector {
		left, right := m.registers[0], m.registers[1]
		m.strict(to, datatype.KindBool, left, right)
		for i := range to.ownBits() {
			if to.values[i] = left.values[i] & right.values[i]; or {
				to.values[i] = left.values[i] | right.values[i]
			}
		}
		return to
	}
}

func (m methods) BoolsAnd() routine { return m.ofTwo(false, always(strictly(false))) }
func (m methods) BoolsOr() routine  { return m.ofTwo(false, always(strictly(true))) }
func (m methods) BoolsNot() routine { return m.ofOne(&negatedBool{0}) }

// picking is a conditional over texts: each condition has its source, and one more source takes the rest.
func picking(conditions, sources []*vector) stepFunc {
	return func(m *Machine, to *vector) *vector {
		at := m.enter()
		defer m.leave()
		for i, condition := range conditions {
			at.decide(condition)
			at.sources = append(at.sources, sources[i])
		}
		at.rest(sources[len(conditions)])
		m.merge(to, datatype.KindString, at)
		return to
	}
}

func (m methods) BoolsSelect() routine {
	return func(r *interpreter, a, yes, no value) value {
		operands := []*vector{a.column(), yes.column(), no.column()}
		return m.apply(r, picking(operands[:1], operands[1:]), operands...)
	}
}

// textCase is a StringCase. It is never changed.
type textCase struct{ conditions, texts []*vector }

const maximumArms = 1024

func (c *textCase) when(r *interpreter, condition, text value) value {
	if len(c.texts) == maximumArms {
		r.trap("a case has more than " + strconv.Itoa(maximumArms) + " arms")
	}
	r.allocate(16 * len(c.texts))
	return value{ref: &textCase{append(slices.Clip(c.conditions), condition.column()), c.and(r, text)}}
}

func (c *textCase) and(r *interpreter, text value) []*vector {
	return append(slices.Clip(c.texts), r.constant(datatype.KindString, text))
}

func (methods) FunctionWhenS() routine {
	return func(r *interpreter, condition, text, _ value) value { return new(textCase).when(r, condition, text) }
}

func (methods) CaseWhenS() routine {
	return func(r *interpreter, a, condition, text value) value {
		return a.ref.(*textCase).when(r, condition, text)
	}
}

func (m methods) CaseOtherwiseS() routine {
	return func(r *interpreter, a, text, _ value) value {
		c := a.ref.(*textCase)
		r.step(8 * len(c.texts))
		return m.apply(r, picking(c.conditions, c.and(r, text)), c.conditions...)
	}
}

func (m methods) StringsTrim() routine      { return m.ofOne(&textual{[]uint32{0}, trim}) }
func (m methods) StringsContainsS() routine { return m.ofTwo(true, always(&search{0, 1, contains})) }

func (m methods) FunctionCoalesce() routine {
	return m.ofTwo(false, always(&coalesce{datatype.KindString, []uint32{0, 1}}))
}

func (m methods) StringsRegexpReplace() routine {
	return func(r *interpreter, a, text, replacement value) value {
		s := &replaced{regular{name: "regexp_replace", operands: []uint32{0, 1, 2}}}
		found, wrong := r.m.patterns.Of(text.bytes(), func(text string) (*pattern.Pattern, error) {
			made, err := r.m.compile(text)
			if err == nil {
				r.step(compileSteps + 4*made.Size())
			}
			return made, err
		})
		switch {
		case wrong != nil && r.sensitive:
			r.trap("invalid regular expression")
		case wrong != nil:
			r.trap("invalid regular expression: " + wrong.Error())
		}
		s.fixed.pattern = found
		r.step(int(text.bits))
		return m.apply(r, s, a.column(), r.constant(datatype.KindString, text), r.constant(datatype.KindString, replacement))
	}
}

func (methods) StringsGet() routine {
	return func(_ *interpreter, a, row, _ value) value {
		if column := a.column(); row.bits < uint64(column.rows) && !column.isNull(int(row.bits)) {
			return borrowed(column.textAt(int(row.bits)))
		}
		return noValue
	}
}

func hasElement(m *Machine, to *vector) *vector {
	list, wanted, elements := m.registers[0], m.registers[1].textAt(0), &m.temporary
	m.strict(to, datatype.KindBool, list)
	clear(to.ownBits())
	view := listsOf(list)
	elementsOf(elements, list, datatype.KindString)
	for row := range to.rows {
		for at, until := view.at(row); at < until && !to.isNull(row); at++ {
			if !elements.isNull(int(at)) && string(elements.textAt(int(at))) == string(wanted) {
				setBit(to.values, row)
				break
			}
		}
	}
	elements.reset(0, 0, false)
	return to
}

func (m methods) ListsContainsS() routine {
	return func(r *interpreter, a, element, _ value) value {
		return m.apply(r, stepFunc(hasElement), a.column(), r.constant(datatype.KindString, element))
	}
}

// boolBuilder is a BoolColumnBuilder.
type boolBuilder struct {
	rows          int
	values, valid []byte
}

func (b *boolBuilder) push(r *interpreter, truth, valid byte) value {
	if b.rows&7 == 0 {
		r.allocate(4)
		b.values, b.valid = append(b.values, 0), append(b.valid, 0)
	}
	b.values[b.rows>>3] |= truth << (b.rows & 7)
	b.valid[b.rows>>3] |= valid << (b.rows & 7)
	b.rows++
	return value{}
}

func (methods) FunctionColumnBuilderBool() routine {
	return func(r *interpreter, _, _, _ value) value {
		r.allocate(int(unsafe.Sizeof(boolBuilder{})))
		return value{ref: new(boolBuilder)}
	}
}

func (methods) BuilderPush() routine {
	return func(r *interpreter, a, truth, _ value) value {
		return a.ref.(*boolBuilder).push(r, byte(truth.bits), 1)
	}
}

func (methods) BuilderPushNull() routine {
	return func(r *interpreter, a, _, _ value) value { return a.ref.(*boolBuilder).push(r, 0, 0) }
}

// maximumTested bounds the rows of a column in a test.
const maximumTested = 1 << 16

func (methods) BuilderFinish() routine {
	return func(r *interpreter, a, _, _ value) value {
		b := a.ref.(*boolBuilder)
		switch {
		case r.count > 0 && b.rows != r.count:
			r.trap("a builder has another number of rows than the call")
		case r.count == 0 && b.rows > maximumTested:
			r.trap("a column of a test has more than " + strconv.Itoa(maximumTested) + " rows")
		}
		r.allocate(vectorBytes + 2*len(b.values))
		column := r.vector()
		column.reset(datatype.KindBool, b.rows, false)
		copy(column.ownBits(), b.values)
		if countBits(b.valid, b.rows) < b.rows {
			copy(column.ownValid(), b.valid)
		}
		*b = boolBuilder{}
		return value{ref: column}
	}
}

// longestReason bounds the text of a rejection.
const longestReason = 1 << 10

func (m methods) FunctionRejectWhereS() routine {
	return func(r *interpreter, condition, reason, _ value) value {
		why := &failure.InvalidArgument{Reason: "<masked>"}
		if m.literal || !r.sensitive {
			why.Reason = strings.Clone(strings.ToValidUTF8(reason.text()[:min(reason.bits, longestReason)], ""))
			r.allocate(len(why.Reason))
		}
		m.apply(r, stepFunc(func(m *Machine, to *vector) *vector {
			m.elements = m.registers[0].appendTrue(m.elements[:0])
			for _, row := range m.elements {
				m.faults = append(m.faults, fault{row: row, failure: why})
			}
			return to
		}), condition.column())
		return value{}
	}
}

func (methods) FunctionNow() routine {
	return func(r *interpreter, _, _, _ value) value { return value{bits: uint64(r.m.frame.Now)} }
}

func (m methods) ofNone(s step) routine {
	return func(r *interpreter, _, _, _ value) value { return m.apply(r, s) }
}

func (m methods) FunctionUuidV4() routine { return m.ofNone(unique{version: 4}) }

func (m methods) FunctionRandF64() routine {
	return m.ofNone(stepFunc(func(m *Machine, to *vector) *vector {
		to.reset(datatype.KindF64, m.rows, false)
		list := values[float64](to.ownValues(8 * m.rows))
		for row := range list {
			list[row] = rand.Float64()
		}
		return to
	}))
}
