package meter

import "sort"

// Bounds of a new module. The engine cannot be interrupted while it compiles, and some of its passes take quadratic time
// or memory. A function of Go with 18,000 places to resume at needs 2 % of the values and 0.4 % of the steps.
const (
	maximumFunction = 7_654_321 // bytes, as in browsers
	// Go nests a block for each place at which a function can resume, 65,536 at most, and Rust one for each arm of a match.
	maximumBlocks = 1 << 17
	maximumLoops  = 1000
	// maximumValues is for one function. A value takes 50 to 170 bytes while that is compiled.
	maximumValues = 1 << 24
	// maximumSteps is for the module. A step takes some 100 ns, so more would not meet the deadline of a compilation.
	maximumSteps = 1 << 33

	stepsOfValue, stepsOfLoop = 16, 16
)

// effort estimates the work of compiling that grows faster than the size of a module.
type effort struct {
	steps uint64
	// perCall is the values of a call, which passes its own and loads all globals again. perJump is those of a jump.
	perCall, perJump uint64

	// The rest is about the present function. blocks counts its basic blocks so far, and dominators those that lie on
	// every way to the present one. touched has, for each local, the blocks at its last use.
	values, blocks, dominators uint64
	touched                    []uint64
	open                       []label
	loops                      []loop
}

// label is a block, a loop or an if that has not ended.
type label struct {
	op byte
	// first is the dominators at its beginning, and fewest those of the jumps to its end.
	first, fewest, jumps uint64
}

// loop counts the locals from outside that it reads. The engine looks for those in all of its blocks.
type loop struct{ begun, carried uint64 }

// begin comes before the instructions of a function.
func (e *effort) begin(m *module, c *copier, locals uint64) {
	if len(c.in) > maximumFunction {
		c.refuse("has a function of more than %d bytes; split it", maximumFunction)
	}
	*e = effort{
		steps: e.steps, perCall: uint64(m.globals + m.parameters + m.results), perJump: uint64(m.results),
		touched: append(e.touched[:0], make([]uint64, min(locals, maximumLocals)+uint64(m.parameters))...), open: e.open[:0],
	}
	e.hold(e.perCall)
	e.push(opBlock)
}

// count notes an instruction whose first byte was read. It reads the immediates from a copy.
func (e *effort) count(c *copier, op byte) {
	switch ahead := *c; op {
	case opBlock, opLoop, opIf:
		e.push(op)
	case opElse:
		e.jump(0)
		e.dominators = e.open[len(e.open)-1].first + 1
	case opEnd:
		e.pop()
	case opBranch:
		e.jump(ahead.readNumber())
	case opBranchIf:
		e.jump(ahead.readNumber())
		e.dominators++
	case opBranchTable:
		for range ahead.readCount() + 1 {
			e.jump(ahead.readNumber())
		}
	case opLocalGet, opLocalSet, opLocalTee:
		e.touch(ahead.readNumber(), op == opLocalGet)
	case opCall, opCallIndirect, opMemoryGrow:
		e.hold(e.perCall)
	case opBulk:
		if ahead.readNumber() >= firstBulk {
			e.check()
		}
	}
	switch {
	case len(e.loops) > maximumLoops:
		c.refuse("nests more than %d loops", maximumLoops)
	case len(e.open) > maximumBlocks:
		c.refuse("nests more than %d blocks", maximumBlocks)
	case e.values > maximumValues || e.steps > maximumSteps:
		c.refuse("would take too long to compile; split its largest functions, or build it with optimisation")
	}
}

// block notes a basic block. The engine walks up its dominators, and tells it what is live in each loop around it.
func (e *effort) block() {
	e.blocks++
	e.steps += e.dominators + stepsOfLoop*uint64(len(e.loops))
}

func (e *effort) hold(values uint64) {
	e.values += values
	e.steps += stepsOfValue * values
}

// check notes the look at the fuel that the meter adds.
func (e *effort) check() {
	e.dominators += 2
	e.block()
	e.block()
	e.hold(e.perCall)
}

// touch notes the use of a local. For a read, the engine searches the blocks back to the last one.
func (e *effort) touch(local uint32, reads bool) {
	if uint64(local) >= uint64(len(e.touched)) {
		return // the engine refuses it
	}
	if last := e.touched[local]; reads {
		e.hold(e.blocks - last)
		if outermost := sort.Search(len(e.loops), func(i int) bool { return e.loops[i].begun >= last }); outermost < len(e.loops) {
			e.loops[outermost].carried++
		}
	}
	e.touched[local] = e.blocks
}

func (e *effort) push(op byte) {
	e.open = append(e.open, label{op: op, first: e.dominators})
	switch op {
	case opLoop:
		e.loops = append(e.loops, loop{begun: e.blocks})
		e.check()
	case opIf:
		e.jump(0)
		e.dominators++
	}
}

func (e *effort) jump(outwards uint32) {
	if uint64(outwards) >= uint64(len(e.open)) {
		return // the engine refuses it
	}
	to := &e.open[len(e.open)-1-int(outwards)]
	if to.jumps == 0 || e.dominators < to.fewest {
		to.fewest = e.dominators
	}
	to.jumps++
	e.steps += to.jumps / 8 // the engine searches the jumps to a label for each of them, which is quick
	e.hold(e.perJump)
	e.block()
}

func (e *effort) pop() {
	ended := e.open[len(e.open)-1]
	e.open = e.open[:len(e.open)-1]
	if ended.op == opLoop {
		inner := e.loops[len(e.loops)-1]
		e.loops = e.loops[:len(e.loops)-1]
		e.hold(inner.carried * (e.blocks - inner.begun))
	} else if ended.jumps > 0 {
		e.dominators = min(e.dominators, ended.fewest)
	}
	e.dominators++
	e.hold(e.perJump)
	e.block()
}
