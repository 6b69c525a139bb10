package meter

// Bounds of a new module. The engine cannot be interrupted while it compiles, and some of its passes take quadratic time.
const (
	maximumFunction = 7_654_321 // bytes, as in browsers
	// Go nests a block for each place at which a function can resume, 65,536 at most, and Rust one for each arm of a match.
	maximumBlocks = 1 << 17
	maximumLoops  = 1000
	maximumEffort = 1 << 35
)

// What the engine spends, relative to one step up its tree of dominators.
const (
	perLoop     = 64  // a basic block learns what is live from each loop around it
	perVariable = 8   // a variable is looked for in each basic block
	perValue    = 256 // a call loads all globals again, and passes its values
)

// effort estimates the work of compiling that grows faster than the size of a module.
type effort struct {
	total uint64
	// The rest is about the present function. dominators counts the basic blocks on every way to the present instruction.
	variables, values, dominators, loops uint64
	open                                 []label
}

// label is a block, a loop or an if that has not ended.
type label struct {
	op byte
	// first is the dominators at its beginning, and fewest those of the jumps to its end.
	first, fewest, jumps uint64
}

// begin comes before the instructions of a function.
func (e *effort) begin(m *module, c *copier, locals uint64) {
	if len(c.in) > maximumFunction {
		c.refuse("has a function of more than %d bytes; split it", maximumFunction)
	}
	*e = effort{total: e.total, variables: locals + m.widest, values: uint64(m.globals) + m.widest, open: e.open[:0]}
	e.total += perValue * e.values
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
	case opBulk: // the meter may add a look at the fuel
		e.block()
		e.dominators++
		e.total += perValue * e.values
	case opCall, opCallIndirect:
		e.total += perValue * e.values
	}
	switch {
	case e.loops > maximumLoops:
		c.refuse("nests more than %d loops", maximumLoops)
	case len(e.open) > maximumBlocks:
		c.refuse("nests more than %d blocks", maximumBlocks)
	case e.total > maximumEffort:
		c.refuse("would take too long to compile; split its largest functions, or build it with optimisation")
	}
}

func (e *effort) block() { e.total += e.dominators + perLoop*e.loops + perVariable*e.variables }

func (e *effort) push(op byte) {
	e.open = append(e.open, label{op: op, first: e.dominators})
	switch op {
	case opLoop: // with its look at the fuel, which calls
		e.loops++
		e.dominators += 2
		e.total += perValue * e.values
		e.block()
		e.block()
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
	e.total += to.jumps // the engine searches the jumps to a label for each of them
	e.block()
}

func (e *effort) pop() {
	ended := e.open[len(e.open)-1]
	e.open = e.open[:len(e.open)-1]
	if ended.op == opLoop {
		e.loops--
	} else if ended.jumps > 0 {
		e.dominators = min(e.dominators, ended.fewest)
	}
	e.dominators++
	e.block()
}
