package pattern

import (
	"fmt"
	"regexp/syntax"

	"nervix/generated/failure"
)

const (
	// MaximumUnrolled bounds the instructions that counted repetitions add to a pattern. A search may follow all of
	// them for each character. Compile does not apply it, so that stored patterns go on running.
	MaximumUnrolled = 8192
	// maximumSteps bounds the searches of one text. A step is one instruction at one position.
	maximumSteps = 1 << 28
	// maximumStandard bounds the steps of a search by the standard library, which cannot be interrupted.
	maximumStandard = 1 << 24
)

var (
	// ErrUnrolled describes a pattern that is Excessive.
	ErrUnrolled = fmt.Errorf("the repetitions of the pattern compile to more than %d instructions", MaximumUnrolled)
	// ErrSteps ends a search that takes too long.
	ErrSteps = fmt.Errorf("the search needs more than %d steps", maximumSteps)
)

// Unrolled returns the instructions that counted repetitions add.
func (p *Pattern) Unrolled() int { return p.unrolled }

// Excessive reports whether the pattern is beyond MaximumUnrolled.
func (p *Pattern) Excessive() bool { return p.unrolled > MaximumUnrolled }

// instructionsOf returns about how many instructions a tree has as it is written, and with its repetitions unrolled.
func instructionsOf(tree *syntax.Regexp) (written, compiled int) {
	if tree.Op == syntax.OpLiteral {
		return len(tree.Rune), len(tree.Rune)
	}
	for _, part := range tree.Sub {
		w, c := instructionsOf(part)
		written, compiled = written+w, compiled+c
	}
	if tree.Op == syntax.OpRepeat {
		compiled *= max(1, tree.Min, tree.Max)
	}
	return written + 1, compiled + 1
}

// Err returns why the last call with the Matcher was given up, in which case its result means nothing: ErrSteps, or
// failure.ExecutionStopped at the end of the Work.
func (m *Matcher) Err() error { return m.err }

// Steps returns those of the last call.
func (m *Matcher) Steps() int { return m.steps + m.unchecked }

// begin starts to count for another text. The Work still hears of what is unchecked.
func (m *Matcher) begin() { m.steps, m.err = -m.unchecked, nil }

// checkedSteps is the number of steps between two checks.
const checkedSteps = 1 << 14

// step counts steps and reports whether the search may go on.
func (m *Matcher) step(steps int) bool {
	m.unchecked += steps
	return m.unchecked < checkedSteps || m.check()
}

func (m *Matcher) check() bool {
	switch {
	case m.Steps() > maximumSteps:
		m.err = ErrSteps
	case m.Work != nil && !m.Work.Step(m.unchecked):
		m.err = &failure.ExecutionStopped{}
	default:
		m.steps, m.unchecked = m.Steps(), 0
	}
	return m.err == nil
}
