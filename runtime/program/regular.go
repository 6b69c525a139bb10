package program

import (
	"errors"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/runtime/text/pattern"
)

// compileSteps is the work of compiling a pattern that fails, which may be found late.
const compileSteps = 1 << 16

// compile returns the pattern of a text that came with a row.
func (m *Machine) compile(text string) (*pattern.Pattern, error) {
	made, err := pattern.Compile(text)
	if err != nil {
		m.step(compileSteps)
		return nil, err
	}
	if m.step(made.Size()); made.Excessive() {
		return nil, pattern.ErrUnrolled
	}
	return made, nil
}

type compiled struct {
	pattern *pattern.Pattern
	wrong   error
}

// regular is what the functions of regular expressions share: the operands and the pattern, which
// is compiled with the program when it is a constant.
type regular struct {
	name     string
	operands []uint32
	fixed    compiled
}

func (f functions) regularOf(name string, a []term) regular {
	r := regular{name: name, operands: registersOf(a)}
	switch known := a[1].known; {
	case known == nil || known.isNull(0):
	case f.inlined:
		r.fixed = f.compiler.inlinedPattern(string(known.textAt(0)))
	default:
		r.fixed.pattern, r.fixed.wrong = pattern.Compile(string(known.textAt(0)))
	}
	return r
}

// inlinedPattern compiles a pattern once for all calls of functions. The bounds of a statement have seen neither the
// number of calls nor a pattern that is an argument. So it has the bounds of one that comes with a row, and those
// that find no room are left to the cache of the machine.
func (c *compiler) inlinedPattern(text string) compiled {
	found, met := c.patterns[text]
	if met || c.patternBytes > pattern.MaximumSize {
		return found
	}
	if found.pattern, found.wrong = pattern.Compile(text); found.wrong != nil {
		c.patternBytes += compileSteps
	} else if c.patternBytes += found.pattern.Size(); found.pattern.Excessive() {
		found = compiled{wrong: pattern.ErrUnrolled}
	}
	c.patterns[text] = found
	return found
}

// pattern returns the pattern of a row, or why the row fails.
func (r *regular) pattern(m *Machine, from indexed, row int) (*pattern.Pattern, failure.Failure) {
	found := r.fixed
	if found == (compiled{}) {
		found.pattern, found.wrong = m.patterns.Of(from.at(row), m.compile)
	}
	if found.wrong != nil {
		return nil, &failure.InvalidArgument{Operation: r.name, Reason: "invalid regular expression: " + found.wrong.Error()}
	}
	return found.pattern, nil
}

// givenUp returns the failure of a row whose search has an error.
func (r *regular) givenUp(m *Machine) failure.Failure {
	err := m.matcher.Err()
	if !errors.Is(err, pattern.ErrSteps) {
		m.abandon(err)
	}
	return &failure.InvalidArgument{Operation: r.name, Reason: err.Error()}
}

// matching tells whether a pattern matches.
type matching struct{ regular }

func (s *matching) run(m *Machine, to *vector) *vector {
	left, right := m.registers[s.operands[0]], m.registers[s.operands[1]]
	if !m.strict(to, datatype.KindBool, left, right) {
		return to
	}
	clear(to.ownBits())
	text, from := index(left), index(right)
	for row := range to.rows {
		if to.isNull(row) {
			continue
		}
		if found, why := s.pattern(m, from, row); why != nil {
			m.fail(to, row, why)
		} else if found.Match(&m.matcher, text.at(row)) {
			setBit(to.values, row)
		} else if m.matcher.Err() != nil {
			m.fail(to, row, s.givenUp(m))
		}
	}
	return to
}

// matched gives the first match of a pattern, null without one.
type matched struct{ regular }

func (s *matched) run(m *Machine, to *vector) *vector {
	left, right := m.registers[s.operands[0]], m.registers[s.operands[1]]
	if !m.strict(to, datatype.KindString, left, right) {
		return to
	}
	source, from := index(left), index(right)
	m.writeText(to, func(text []byte, row int) ([]byte, failure.Failure) {
		found, why := s.pattern(m, from, row)
		if why != nil {
			return text, why
		}
		match, any := found.Find(&m.matcher, source.at(row))
		if m.matcher.Err() != nil {
			return text, s.givenUp(m)
		}
		if !any {
			to.invalidate(row)
		}
		return append(text, match...), nil
	})
	return to
}

// extracted gives a group of the first match of a pattern, null without one.
type extracted struct{ regular }

var noSuchGroup = &failure.InvalidArgument{Operation: "regexp_extract", Reason: "the pattern has no such group"}

func (f functions) RegexpExtract(a []term) (term, error) {
	return term{step: &extracted{f.regularOf("regexp_extract", a)}}, nil
}

func (s *extracted) run(m *Machine, to *vector) *vector {
	var list [3]*vector
	operands := m.operands(list[:0], s.operands)
	if !m.strict(to, datatype.KindString, operands...) {
		return to
	}
	source, from, group := index(operands[0]), index(operands[1]), integers{values: []int64{0}}
	if len(operands) == 3 {
		group = m.integers(0, operands[2])
	}
	m.writeText(to, func(text []byte, row int) ([]byte, failure.Failure) {
		found, why := s.pattern(m, from, row)
		if why != nil {
			return text, why
		}
		if group.at(row) < 0 || group.at(row) >= int64(len(found.Groups())) {
			return text, noSuchGroup
		}
		match, any := found.Group(&m.matcher, source.at(row), int(group.at(row)))
		if m.matcher.Err() != nil {
			return text, s.givenUp(m)
		}
		if !any {
			to.invalidate(row)
		}
		return append(text, match...), nil
	})
	return to
}

// replaced gives a text with all matches of a pattern replaced.
type replaced struct{ regular }

func (s *replaced) run(m *Machine, to *vector) *vector {
	var list [3]*vector
	operands := m.operands(list[:0], s.operands)
	if !m.strict(to, datatype.KindString, operands...) {
		return to
	}
	source, from, by := index(operands[0]), index(operands[1]), index(operands[2])
	defer m.replacement.Clear()
	m.writeText(to, func(text []byte, row int) ([]byte, failure.Failure) {
		found, why := s.pattern(m, from, row)
		if why != nil {
			return text, why
		}
		m.replacement.Parse(found, by.at(row))
		written, fits := found.Replace(&m.matcher, text, source.at(row), &m.replacement, maximumText)
		if m.worked += m.matcher.Steps(); m.matcher.Err() != nil {
			return text, s.givenUp(m)
		}
		if !fits {
			return written, textTooLarge
		}
		return written, nil
	})
	return to
}
