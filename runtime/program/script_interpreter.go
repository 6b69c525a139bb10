package program

import (
	"strconv"

	"nervix/generated/failure"
)

// Bounds of a call of a script. A step is about one node, or eight bytes of a text.
const (
	maximumSteps    = 1 << 28
	maximumRowSteps = 1 << 24
	// leastRowSteps is what a call over columns has for each row, so that it does not fail for the size of its batch.
	leastRowSteps = 1 << 16
	maximumCalls  = 200
	maximumSlots  = 1 << 20
	// idleVectors and idleSlots are what an interpreter keeps for its next call.
	idleVectors = 64
	idleSlots   = 1 << 12
)

// interpreter is the scratch memory of the scripts of a Machine. While one runs, it lends the rows and the registers of
// the machine to the kernels of columns.
type interpreter struct {
	m         *Machine
	script    *script
	sensitive bool
	// outer and outerRows are what the machine has outside of the script.
	outer     []*vector
	outerRows int
	operands  [3]*vector
	// count is the number of rows of the call; 0 in a test.
	count int
	// stack has the slots of the running functions; those of the innermost are from base up to top.
	stack            []value
	base, top, depth int
	// returning tells that the value in hand is that of the function.
	returning bool
	// globals has the constants that are computed by the index of their function; defined lists these indexes.
	globals []*value
	defined []uint32
	// left are the steps of the limit that remain; at look they are passed on to the machine.
	left, limit, look, looked int
	// unbooked are the bytes that the machine does not know of yet.
	unbooked int
	line     uint32
	// trapped is why the call has failed; empty if it has not.
	trapped string
	// vectors are used up to used, and up to reserved for all rows.
	vectors        []*vector
	used, reserved int
	rows           []int32
	arguments      []*vector
	sources        []rowSource
}

// interpret prepares for calls of a script. end must follow.
func (m *Machine) interpret(s *script, sensitive bool) *interpreter {
	if m.interpreter == nil {
		m.interpreter = new(interpreter)
	}
	r := m.interpreter
	r.m, r.script, r.sensitive, r.outer, r.outerRows = m, s, sensitive, m.registers, m.rows
	r.globals, r.defined, r.used, r.reserved = grow(r.globals, len(s.functions)), r.defined[:0], 0, 0
	return r
}

// end drops every reference to the batch.
func (r *interpreter) end() {
	if clear(r.stack); len(r.stack) > idleSlots {
		r.stack = nil
	}
	if len(r.vectors) > idleVectors {
		r.vectors = nil
	}
	kept := 0
	for _, v := range r.vectors {
		v.idle()
		if kept += cap(v.scratch.text) + cap(v.scratch.values); kept > maximumIdle {
			*v = vector{}
		}
	}
	clear(r.globals)
	clear(r.sources)
	clear(r.arguments)
	r.script, r.outer, r.operands = nil, nil, [3]*vector{}
}

// begin starts a call over so many rows.
func (r *interpreter) begin(count, limit int) {
	for _, i := range r.defined {
		r.globals[i] = nil
	}
	r.count, r.left, r.limit, r.defined, r.used = count, limit, limit, r.defined[:0], r.reserved
	r.base, r.top, r.depth, r.returning, r.trapped, r.unbooked = 0, 0, 0, false, "", 0
}

// attempt calls a function, whose arguments fill puts into the first slots. What the call allocates counts only
// while it runs: its caller counts the result.
func (r *interpreter) attempt(index uint32, fill func()) value {
	m, called := r.m, &r.script.functions[index]
	computed := m.computed
	defer func() {
		m.registers, m.rows, m.computed = r.outer, r.outerRows, computed
		if r.trapped != "" {
			_ = recover()
			m.step(trapSteps + r.looked - r.left)
		}
	}()
	m.registers, m.rows = r.operands[:], r.count
	r.looked, r.look, r.line = r.left, r.left-lookEvery, called.line
	r.reserve(called)
	fill()
	result := r.enter(called, 0)
	m.step(r.looked - r.left)
	return result
}

// trap leaves the call from any depth. The reason holds no value of a row.
func (r *interpreter) trap(reason string) {
	r.trapped = reason
	panic(reason)
}

// trapSteps is the work of leaving a call by a panic.
const trapSteps = 256

// lookEvery is the number of steps that are passed on together.
const lookEvery = 1 << 12

func (r *interpreter) step(steps int) {
	if r.left -= steps; r.left < r.look {
		r.pass()
	}
}

func (r *interpreter) pass() {
	if r.left < 0 {
		r.trap("it needs more than " + strconv.Itoa(r.limit) + " steps")
	}
	r.m.step(r.looked - r.left)
	r.looked, r.look = r.left, max(0, r.left-lookEvery)
}

// bookEvery is the number of bytes that are passed on together.
const bookEvery = 1 << 12

// allocate counts bytes before they are made. Several rows are split where they exceed the bound together.
func (r *interpreter) allocate(bytes int) {
	r.step(bytes/bytesPerStep + 8)
	if r.unbooked += bytes; r.unbooked < bookEvery {
		return
	}
	m := r.m
	if m.computed+r.unbooked > m.room() {
		r.trap(m.overflow().(*failure.InvalidArgument).Reason)
	}
	m.spend(&m.computed, r.unbooked)
	r.unbooked = 0
}

// newText counts a text before it is made.
func (r *interpreter) newText(bytes int) {
	if bytes > maximumText {
		r.trap("a text is larger than 16 MiB")
	}
	r.allocate(bytes)
}

func (r *interpreter) newList(capacity int) *[]value {
	r.allocate((capacity + 1) * valueBytes)
	list := make([]value, 0, capacity)
	return &list
}

// vectorBytes stands for what a vector needs without any row.
const vectorBytes = 256

// vector returns one that is not in use, with undefined content.
func (r *interpreter) vector() *vector {
	if r.used == len(r.vectors) {
		r.vectors = append(r.vectors, new(vector))
	}
	r.used++
	return r.vectors[r.used-1]
}

// reserve makes room for the slots of a function, and returns the first.
func (r *interpreter) reserve(called *scriptFunction) (base int) {
	base = r.top
	if r.top += called.slots; r.top > len(r.stack) {
		if r.top > maximumSlots {
			r.trap("its calls have too many variables")
		}
		r.stack = append(r.stack, make([]value, r.top)...)
	}
	return base
}

// enter runs a function whose slots are reserved.
func (r *interpreter) enter(called *scriptFunction, base int) value {
	if r.depth++; r.depth > maximumCalls {
		r.trap("its calls nest deeper than " + strconv.Itoa(maximumCalls) + " levels")
	}
	r.step(called.weight)
	outer := r.base
	r.base = base
	result := called.body(r)
	r.base, r.top, r.depth, r.returning = outer, base, r.depth-1, false
	return result
}
