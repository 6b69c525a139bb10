package meter

// The instructions that the meter tells apart, or writes.
const (
	opNop          = 0x01
	opBlock        = 0x02
	opLoop         = 0x03
	opIf           = 0x04
	opElse         = 0x05
	opEnd          = 0x0b
	opBranch       = 0x0c
	opBranchIf     = 0x0d
	opBranchTable  = 0x0e
	opReturn       = 0x0f
	opCall         = 0x10
	opCallIndirect = 0x11
	opDrop         = 0x1a
	opSelect       = 0x1b
	opSelectTyped  = 0x1c
	opLocalGet     = 0x20
	opLocalSet     = 0x21
	opLocalTee     = 0x22
	opGlobalGet    = 0x23
	opGlobalSet    = 0x24
	opMemorySize   = 0x3f
	opMemoryGrow   = 0x40
	opI32Const     = 0x41
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opI64Less      = 0x53
	opI64Subtract  = 0x7d
	opI64Shift     = 0x88 // to the right, unsigned
	opI64Extend    = 0xad // from an unsigned i32
	opNull         = 0xd0
	opIsNull       = 0xd1
	opFunction     = 0xd2
	opBulk         = 0xfc
	opVector       = 0xfd
	firstBulk      = 8 // of that group; those before it are conversions
	emptyBlock     = 0x40
)

// HostCall is the fuel for leaving compiled code, which takes as long as about so many instructions. The engine does that
// for memory.grow, table.grow and ref.func too.
const HostCall = 256

// body meters a function.
//
// Fuel is taken before every instruction that may leave a run of straight code, and looked at wherever code can be
// repeated: at the entry of a function and at the head of a loop.
func (m *module) body(c *copier) []byte {
	locals := uint64(0)
	c.list(0, func() {
		locals += uint64(c.number())
		c.valueType()
	})
	if m.locals += locals; locals > maximumLocals || m.locals > allLocals {
		c.refuse("has too many locals; a function may have %d", maximumLocals)
	}
	if m.effort != nil {
		m.effort.begin(m, c, locals)
	}
	m.check(c)
	for spent, depth := int64(0), 1; depth > 0 && !c.failed(); {
		op := c.readByte()
		if m.effort != nil {
			m.effort.count(c, op)
		}
		switch op {
		case opNop, opDrop, opBlock, opLoop, opElse, opEnd:
		case opMemoryGrow, opFunction:
			spent += HostCall
		default:
			spent++
		}
		switch op {
		case opLoop, opIf, opElse, opEnd, opBranch, opBranchIf, opBranchTable, opReturn:
			m.spend(c, spent)
			spent = 0
		}
		m.instruction(c, op)
		switch op {
		case opLoop:
			m.check(c)
			depth++
		case opBlock, opIf:
			depth++
		case opEnd:
			depth--
		}
	}
	return c.done()
}

func (m *module) global(c *copier, op byte, index uint32) {
	c.write(op)
	c.writeNumber(index)
}

func (m *module) spend(c *copier, fuel int64) {
	if fuel > 0 {
		m.global(c, opGlobalGet, m.fuel())
		c.write(opI64Const)
		c.writeSigned(fuel)
		c.write(opI64Subtract)
		m.global(c, opGlobalSet, m.fuel())
	}
}

func (m *module) check(c *copier) {
	m.global(c, opGlobalGet, m.fuel())
	c.write(opI64Const, 0, opI64Less, opIf, emptyBlock)
	m.global(c, opGlobalGet, m.fuel())
	c.write(opCall)
	c.writeNumber(m.refuel())
	m.global(c, opGlobalSet, m.fuel())
	c.write(opEnd)
}

// spendLength takes one fuel for each 1<<shift of the length on the stack, before the work is done.
func (m *module) spendLength(c *copier, shift byte) {
	m.global(c, opGlobalSet, m.scratch())
	m.global(c, opGlobalGet, m.scratch())
	m.global(c, opGlobalGet, m.fuel())
	m.global(c, opGlobalGet, m.scratch())
	c.write(opI64Extend, opI64Const, shift, opI64Shift, opI64Subtract)
	m.global(c, opGlobalSet, m.fuel())
	m.check(c)
}

// constant copies an expression that the engine computes when the module starts.
func (m *module) constant(c *copier) {
	for op := byte(0); op != opEnd && !c.failed(); {
		switch op = c.readByte(); op {
		case opEnd, opI32Const, opI64Const, opF32Const, opF64Const, opNull, opFunction, opVector:
			m.instruction(c, op)
		default:
			c.refuse("has a constant that is not of WebAssembly 2.0")
		}
	}
}

// instruction writes one whose first byte was read, with its immediates.
func (m *module) instruction(c *copier, op byte) {
	if op == opBulk {
		m.bulk(c)
		return
	}
	switch c.write(op); op {
	case 0, opNop, opElse, opEnd, opReturn, opDrop, opSelect, opIsNull:
	case opBlock, opLoop, opIf:
		kind := c.readSigned(33)
		if c.writeSigned(kind); kind >= int64(m.types) || kind < -64 || kind < 0 && kind != -64 && !isValueType(byte(kind)&0x7f) {
			c.refuse("names a type that it does not have")
		}
	case opBranch, opBranchIf, opLocalGet, opLocalSet, opLocalTee, 0x25, 0x26, opMemorySize, opMemoryGrow: // with those of tables
		c.number()
	case opBranchTable:
		c.list(0, func() { c.number() })
		c.number()
	case opCall, opFunction:
		m.function(c)
	case opCallIndirect:
		c.index(m.types, "type")
		c.number()
	case opSelectTyped:
		if c.list(0, c.valueType) != 1 {
			c.refuse("%s", damaged)
		}
	case opGlobalGet, opGlobalSet:
		c.index(m.globals, "global")
	case opI32Const:
		c.writeSigned(c.readSigned(32))
	case opI64Const:
		c.writeSigned(c.readSigned(64))
	case opF32Const:
		c.write(c.take(4)...)
	case opF64Const:
		c.write(c.take(8)...)
	case opNull:
		c.valueType()
	case opVector:
		vector(c)
	default:
		plain(c, op)
	}
}

// plain copies the immediates of loads, stores and arithmetic, and refuses all else.
func plain(c *copier, op byte) {
	switch {
	case op >= 0x28 && op <= 0x3e:
		address(c)
	case op >= 0x45 && op <= 0xc4:
	case op >= 0x06 && op <= 0x0a, op == 0x18, op == 0x19, op == 0x1f:
		c.refuse("uses exceptions, which are not of WebAssembly 2.0")
	case op == 0x12, op == 0x13:
		c.refuse("uses tail calls, which are not of WebAssembly 2.0")
	case op == 0xfe:
		c.refuse("uses threads, which are not of WebAssembly 2.0")
	default:
		c.refuse("has the instruction 0x%02x, which is not of WebAssembly 2.0", op)
	}
}

func address(c *copier) {
	if c.number() > 4 { // a larger alignment announces another memory
		c.refuse("%s", damaged)
	}
	c.number()
}

// bulk writes an instruction of the group that copies and fills. Those pay one more for each 64 bytes: a single
// amount of fuel could last for hours otherwise.
func (m *module) bulk(c *copier) {
	const ofBytes, ofEntries = 6, 3
	op, immediates := c.readNumber(), 1
	switch op {
	case 0, 1, 2, 3, 4, 5, 6, 7: // conversions
		immediates = 0
	case 8, 10: // memory.init, memory.copy
		immediates = 2
		fallthrough
	case 11: // memory.fill
		m.spendLength(c, ofBytes)
	case 12, 14: // table.init, table.copy
		immediates = 2
		fallthrough
	case 15, 17: // table.grow, table.fill
		m.spend(c, HostCall)
		m.spendLength(c, ofEntries)
	case 9, 13, 16: // data.drop, elem.drop, table.size
	default:
		c.refuse("has the instruction 0xfc %d, which is not of WebAssembly 2.0", op)
	}
	c.write(opBulk, byte(op))
	for range immediates {
		c.number()
	}
}

func vector(c *copier) {
	switch op := c.number(); {
	case op <= 11, op == 92, op == 93: // loads and stores
		address(c)
	case op <= 13: // a constant, a shuffle
		c.write(c.take(16)...)
	case op >= 21 && op <= 34: // of a lane
		c.byte()
	case op >= 84 && op <= 91: // loads and stores of a lane
		address(c)
		c.byte()
	case op > 255:
		c.refuse("uses relaxed vector instructions, which are not of WebAssembly 2.0")
	}
}
