package program

import (
	"errors"
	"fmt"
	"math/bits"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/columnar"
)

// scriptCall computes a call of a Roto function.
type scriptCall struct {
	script    *script
	arguments []uint32
	types     []arrow.DataType
	// elements are the kinds in the arguments that are collections.
	elements  []datatype.Kind
	kind      datatype.Kind
	result    arrow.DataType
	null      *vector
	sensitive bool
}

func (c *stepCompiler) VisitScriptStep(s *revision.ScriptStep) made {
	compiled, err := compileScript(&s.Script)
	if err != nil {
		return failed("udf %s: %w", s.Script.Name, err)
	}
	if len(s.Arguments) != len(s.Script.Parameters) {
		return failed("udf %s does not take %d arguments", s.Script.Name, len(s.Arguments))
	}
	call := &scriptCall{
		script: compiled, arguments: s.Arguments, elements: make([]datatype.Kind, len(s.Arguments)), sensitive: s.Sensitive,
		kind: c.in.Type.Kind, result: columnar.ArrowType(c.in.Type), null: nullOf(&c.in.Type),
	}
	for i, register := range s.Arguments {
		t, err := c.typeOf(register)
		if err != nil {
			return made{err: err}
		}
		if call.types = append(call.types, columnar.ArrowType(*t)); t.Element != nil {
			call.elements[i] = t.Element.Kind
		}
	}
	c.program.clock = c.program.clock || compiled.clock
	return made{step: call}
}

func (s *scriptCall) run(m *Machine, to *vector) *vector {
	at := m.enter()
	defer m.leave()
	seen := s.seen(m, at)
	if seen == 0 {
		return s.null
	}
	r := m.interpret(s.script, s.sensitive)
	defer r.end()
	if s.script.ByRow {
		s.byRow(r, to, at.chosen[0])
		return to
	}
	return s.byColumn(r, to, at, seen)
}

// seen lets the rows that the script sees choose the first source, and counts them.
func (s *scriptCall) seen(m *Machine, at *level) (count int) {
	rows := at.next()
	copy(rows, at.undecided)
	if m.frame.Selection != nil {
		clear(rows)
		for _, row := range m.frame.Selection {
			rows[row>>6] |= 1 << (row & 63)
		}
	}
	for _, f := range m.faults[m.earlier:] {
		rows[f.row>>6] &^= 1 << (f.row & 63)
	}
	for i, word := range rows {
		for _, reach := range m.reach {
			word &= reach[i]
		}
		for j, register := range s.arguments {
			switch argument := m.registers[register]; {
			case s.script.Parameters[j].Optional:
			case !argument.constant:
				word &= argument.validWord(i << 6)
			case argument.isNull(0):
				word = 0
			}
		}
		count += at.take(rows, i, word)
	}
	return count
}

// byRow calls the script for each row of a set.
func (s *scriptCall) byRow(r *interpreter, to *vector, seen []uint64) {
	m := r.m
	to.reset(s.kind, m.rows, false)
	to.ownValid()
	for i, word := range seen {
		putWord(to.valid, i<<6, word)
	}
	r.sources = r.sources[:0]
	for i, register := range s.arguments {
		r.sources = append(r.sources, r.source(m.registers[register], s.elements[i]))
	}
	r.reserved = r.used
	if s.kind == datatype.KindString {
		m.writeText(to, func(text []byte, row int) ([]byte, failure.Failure) {
			result, why := r.row(to, row)
			return append(text, result.text()...), why
		})
		return
	}
	clear(to.ownValues(m.rows * max(1, width(s.kind))))
	if s.kind == datatype.KindBool {
		to.ownBits()
	}
	for i, word := range seen {
		for ; word != 0; word &= word - 1 {
			row := i<<6 + bits.TrailingZeros64(word)
			if result, why := r.row(to, row); why != nil {
				m.fail(to, row, why)
			} else {
				to.set(row, result)
			}
		}
	}
}

// row calls the entry function for one row. For None it makes the row of the result null.
func (r *interpreter) row(to *vector, row int) (result value, why failure.Failure) {
	mark := len(r.m.faults)
	r.begin(1, maximumRowSteps)
	result = r.attempt(r.script.Entry, func() {
		for i := range r.sources {
			r.stack[i] = r.sources[i].at(r, row)
		}
	})
	for i := range r.m.faults[mark:] {
		r.m.faults[mark+i].row = int32(row)
	}
	if r.trapped != "" {
		return value{}, &failure.ScriptTrap{Function: r.script.Name, Line: int(r.line), Reason: r.trapped}
	}
	if result.isNone() {
		to.invalidate(row)
		return value{}, nil
	}
	return result, nil
}

// byColumn calls the script once, with the rows of the first source of a level.
func (s *scriptCall) byColumn(r *interpreter, to *vector, at *level, seen int) *vector {
	m, mark := r.m, len(r.m.faults)
	rows := r.rows[:0]
	for i := 0; seen < m.rows && i < len(at.undecided); i++ {
		for word := at.chosen[0][i]; word != 0; word &= word - 1 {
			rows = append(rows, int32(i<<6+bits.TrailingZeros64(word)))
		}
	}
	r.rows, r.arguments = rows, r.arguments[:0]
	r.begin(seen, max(maximumSteps, seen*leastRowSteps))
	result, _ := r.attempt(s.script.Entry, func() {
		for i, register := range s.arguments {
			r.arguments = append(r.arguments, r.narrow(r.outer[register], s.types[i], rows))
			r.stack[i] = value{ref: r.arguments[i]}
		}
	}).ref.(*vector)
	if r.trapped == "" {
		r.line, r.trapped = s.script.Nodes[s.script.Functions[s.script.Entry].Body].Line, s.misfit(r, result, m.faults[mark:])
	}
	if r.trapped != "" {
		m.abandon(&failure.ScriptFailed{Function: s.script.Name, Line: int(r.line), Reason: r.trapped})
	}
	for i := 0; seen < m.rows && mark+i < len(m.faults); i++ {
		m.faults[mark+i].row = rows[m.faults[mark+i].row]
	}
	for i, argument := range r.arguments {
		if argument == result { // the only way to return a collection
			at.sources = append(at.sources, m.registers[s.arguments[i]])
			if seen == m.rows {
				return at.sources[0]
			}
			m.merge(to, s.kind, at)
			return to
		}
	}
	if seen < m.rows {
		m.scatter(to, result, rows)
		return to
	}
	*to, *result = *result, *to
	m.spend(&m.computed, len(to.text))
	return to
}

// narrow returns some rows of an argument, or all for none, as a vector that is no constant.
func (r *interpreter) narrow(argument *vector, dataType arrow.DataType, rows []int32) *vector {
	if len(rows) == 0 && !argument.constant {
		return argument
	}
	r.allocate(argument.size(r.count))
	narrowed := r.vector()
	if argument.constant {
		narrowed.load(argument.repeat(dataType, r.count), argument.kind, false)
	} else {
		narrowed.load(argument.take(dataType, rows), argument.kind, false)
	}
	return narrowed
}

// misfit says why a column cannot be the result; empty if it can.
func (s *scriptCall) misfit(r *interpreter, result *vector, faults []fault) string {
	if result.kind != s.kind || !columnar.IsScalar(s.kind) && !columnar.IsOf(result.column, s.result) {
		return "its result has another type than RETURNS"
	}
	if s.script.ReturnsOptional || result.nulls() == 0 {
		return ""
	}
	excused := r.vector()
	excused.reset(datatype.KindBool, result.rows, false)
	copy(excused.ownValid(), result.valid)
	for _, f := range faults {
		setBit(excused.valid, int(f.row))
	}
	if excused.nulls() > 0 {
		return "its result has a null, and RETURNS is not OPTIONAL"
	}
	return ""
}

// scatter fills to with the values of from in some rows, and with null in all others.
func (m *Machine) scatter(to, from *vector, rows []int32) {
	to.reset(from.kind, m.rows, false)
	clear(to.ownValid())
	m.elements = grow(m.elements, m.rows)
	clear(m.elements)
	for i, row := range rows {
		if m.elements[row] = int32(i); !from.isNull(i) {
			setBit(to.valid, int(row))
		}
	}
	m.gather(to, from, m.elements)
}

// TestScript runs functions of a script that give a verdict, with the steps of one call for all. It returns the first
// that does not accept and what it does instead, which is empty if all accept. They end early when done is closed.
func TestScript(source *revision.Script, tests []uint32, done <-chan struct{}) (failed uint32, outcome string) {
	compiled, err := compileScript(source)
	if err != nil {
		return 0, "cannot run: " + err.Error()
	}
	m := &Machine{frame: &Frame{}, Work: budget.Work{Done: done}}
	m.matcher.Work = &m.Work
	r, steps := m.interpret(compiled, false), maximumSteps
	defer func() {
		if m.abandoned != nil {
			_ = recover()
			if outcome = "takes too long"; errors.Is(m.abandoned, ErrSplit) {
				outcome = "needs too much memory"
			}
		}
	}()
	for _, test := range tests {
		failed = test
		r.begin(0, maximumSteps)
		r.left = steps
		switch verdict := r.attempt(test, func() {}); {
		case r.trapped != "":
			return test, fmt.Sprintf("fails in line %d of the code: %s", r.line, r.trapped)
		case verdict.bits == 0:
			return test, "rejects"
		}
		steps = r.left
	}
	return 0, ""
}

// namedFailure is the failure of a row inside of a user-defined function.
type namedFailure struct {
	failure.Failure
	prefix string
}

func (f *namedFailure) Error() string { return f.Message() }

func (f *namedFailure) Message() string {
	if rejected, is := f.Failure.(*failure.InvalidArgument); is && rejected.Operation == "" {
		return f.prefix + rejected.Reason
	}
	return f.prefix + f.Failure.Message()
}

// name puts a prefix before the texts of the faults from mark on.
func (m *Machine) name(mark int, prefix string) {
	var last *namedFailure
	for i := mark; i < len(m.faults); i++ {
		if last == nil || last.Failure != m.faults[i].failure {
			last = &namedFailure{m.faults[i].failure, prefix}
		}
		m.faults[i].failure = last
	}
}

// inlined is a step of an expression function that may fail.
type inlined struct {
	step
	prefix string
}

func (s *inlined) run(m *Machine, to *vector) *vector {
	mark := len(m.faults)
	result := s.step.run(m, to)
	m.name(mark, s.prefix)
	return result
}
