package jaq

import (
	"context"
	"math"
	"runtime"
	"strconv"
	"time"

	"github.com/itchyny/gojq"

	"nervix/generated/failure"
	"nervix/runtime/budget"
)

// DefaultFuel is the number of instructions of one run for a codec without MAX FUEL.
const DefaultFuel = 50_000_000

// A built-in function is one instruction however large its operands are, so fuel also bounds
// processor time, at several times what ordinary instructions take.
const (
	timePerFuel = 200 * time.Nanosecond
	// timedEvery is the number of instructions between looks at the clock.
	timedEvery = 256
	// watchedBytes is the memory from which every instruction of a run is looked at.
	watchedBytes = 256 << 10
	// untimed is how long a run lasts before its processor time counts; most runs end sooner.
	untimed = 10 * time.Millisecond
)

// limits bound the work of one run. Waiting for a processor uses up neither.
type limits struct {
	fuel      uint64
	processor time.Duration
}

// limitsOf returns the limits for the MAX FUEL of a codec, which is 0 if it has none.
func limitsOf(fuel uint64) limits {
	if fuel == 0 {
		fuel = DefaultFuel
	}
	timed := min(max(fuel, DefaultFuel), uint64(math.MaxInt64/timePerFuel))
	return limits{fuel: fuel, processor: time.Duration(timed) * timePerFuel}
}

// meter counts the work of the runs of a program. It is a context because the interpreter has no other hook: it
// calls Done before each instruction, on the goroutine of the run.
type meter struct {
	context.Context
	limits
	searching
	usage
}

// usage is what belongs to one run.
type usage struct {
	holding
	work        *budget.Work
	input       any
	outputs     gojq.Iter
	interpreter *interpreter // of outputs; nil until it is needed

	used  uint64
	steps int // since the last look at the clock
	err   error

	due    time.Time     // when the processor time is read next
	pinned bool          // the run stays on one thread, whose processor time is therefore its own
	base   time.Duration // of that thread when the run was pinned
}

var closed = func() chan struct{} {
	c := make(chan struct{})
	close(c)
	return c
}()

// Done counts one instruction.
func (m *meter) Done() <-chan struct{} {
	switch m.used++; {
	case m.used > m.fuel:
		m.end(failed("needs more than " + strconv.FormatUint(m.fuel, 10) + " instructions" + advice))
	case m.used%timedEvery == 0:
		m.reserve(timedEvery * instructionBytes)
	}
	if m.held+m.made > watchedBytes {
		m.watchIteration()
	}
	if m.err != nil {
		return closed
	}
	return nil
}

// step counts steps of work and reports whether the run goes on.
func (m *meter) step(steps int) bool {
	if !m.work.Step(steps) {
		return m.end(&failure.ExecutionStopped{})
	}
	if m.steps += steps; m.steps >= timedEvery {
		if m.steps = 0; m.overtime() {
			m.end(failed("needs more than " + m.processor.String() + " of processor time" + advice))
		}
	}
	return m.err == nil
}

// end gives the run its failure, which the program cannot catch, and returns false.
func (m *meter) end(err error) bool {
	if m.err == nil {
		m.err = err
	}
	return false
}

func (m *meter) inside() *interpreter {
	if m.interpreter == nil {
		m.interpreter = interpreterOf(m.outputs)
	}
	return m.interpreter
}

const advice = "; MAX FUEL of the codec raises the limit"

// Err returns the failure of a run that reached a limit.
func (m *meter) Err() error { return m.err }

// overtime reports whether the run has used up its processor time.
func (m *meter) overtime() bool {
	now := time.Now()
	if m.due.IsZero() {
		m.due = now.Add(untimed)
	}
	if now.Before(m.due) {
		return false
	}
	if !m.pinned {
		runtime.LockOSThread()
		m.pinned, m.base = true, threadTime()
	}
	left := m.processor - (threadTime() - m.base)
	m.due = now.Add(left)
	return left <= 0
}

// stop ends the run.
func (m *meter) stop() {
	if m.pinned {
		runtime.UnlockOSThread()
	}
	m.work.Hold(0)
	m.usage = usage{}
}
