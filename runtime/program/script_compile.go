package program

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"nervix/generated/datatype"
	"nervix/generated/method"
	"nervix/generated/revision"
)

// script is a compiled revision.Script. It is immutable.
type script struct {
	*revision.Script
	functions []scriptFunction
	clock     bool
}

type scriptFunction struct {
	body code
	// weight is the number of its nodes. Calls and rounds of loops count theirs as steps, so no other node counts.
	slots, weight int
	line          uint32
}

// code computes a node. If it sets returning, its value is that of the function, and its caller passes it on at once.
type code func(r *interpreter) value

// piece is a compiled node.
type piece struct {
	code   code
	weight int
	// returns tells that it may set returning.
	returns bool
}

// scriptCompiler makes the closures of one function.
type scriptCompiler struct {
	*script
	function *scriptFunction
	err      error
}

func compileScript(source *revision.Script) (*script, error) {
	s := &script{Script: source, functions: make([]scriptFunction, len(source.Functions))}
	if int(source.Entry) >= len(s.functions) || int(source.Functions[source.Entry].Slots) < len(source.Parameters) {
		return nil, fmt.Errorf("there is no entry function")
	}
	for i, declared := range source.Functions {
		c := &scriptCompiler{script: s, function: &s.functions[i]}
		c.function.slots = int(declared.Slots)
		body := c.compile(declared.Body, uint32(len(source.Nodes)))
		if c.err != nil {
			return nil, c.err
		}
		c.function.body, c.function.weight, c.function.line = body.code, body.weight+4, source.Nodes[declared.Body].Line
	}
	return s, nil
}

// operandCounts has the operations that take a fixed number of operands.
var operandCounts = map[revision.ScriptOperation]int{
	revision.ScriptOperationSome: 1, revision.ScriptOperationAssign: 1, revision.ScriptOperationUnwrap: 1, revision.ScriptOperationReturn: 1,
	revision.ScriptOperationNegate: 1, revision.ScriptOperationNot: 1,
	revision.ScriptOperationWhile: 2, revision.ScriptOperationFor: 2, revision.ScriptOperationBinary: 2, revision.ScriptOperationIf: 3,
}

// compile makes a node, which must stand before another.
func (c *scriptCompiler) compile(index, before uint32) piece {
	if index >= before {
		c.err = fmt.Errorf("node %d is out of order", index)
		return piece{}
	}
	n := &c.Nodes[index]
	whole := piece{weight: 1, returns: n.Operation == revision.ScriptOperationReturn}
	operands, codes := make([]piece, len(n.Operands)), make([]code, len(n.Operands))
	for i, operand := range n.Operands {
		operands[i] = c.compile(operand, index)
		codes[i], whole.weight, whole.returns = operands[i].code, whole.weight+operands[i].weight, whole.returns || operands[i].returns
	}
	if count, fixed := operandCounts[n.Operation]; !fixed || count == len(codes) {
		if whole.code = control(n, codes, whole.weight); whole.code == nil {
			whole.code = c.eager(n, codes, whole.returns)
		}
	}
	if whole.code == nil {
		c.err = fmt.Errorf("node %d is no valid %s", index, n.Operation)
	}
	return whole
}

// control makes the nodes that decide which of their operands run; nil for all others.
func control(n *revision.ScriptNode, operands []code, weight int) code {
	line, slot := n.Line, int(n.Bits)
	switch n.Operation {
	case revision.ScriptOperationSequence:
		return func(r *interpreter) (last value) {
			for _, operand := range operands {
				if last = operand(r); r.returning {
					break
				}
			}
			return last
		}
	case revision.ScriptOperationIf:
		condition, yes, no := operands[0], operands[1], operands[2]
		return func(r *interpreter) value {
			switch v := condition(r); {
			case r.returning:
				return v
			case v.bits != 0:
				return yes(r)
			}
			return no(r)
		}
	case revision.ScriptOperationWhile:
		condition, body := operands[0], operands[1]
		return func(r *interpreter) value {
			for {
				if v := condition(r); r.returning || v.bits == 0 {
					return v
				}
				r.line = line
				r.step(weight)
				if v := body(r); r.returning {
					return v
				}
			}
		}
	case revision.ScriptOperationFor:
		head, body := operands[0], operands[1]
		return func(r *interpreter) value {
			v := head(r)
			if r.returning {
				return v
			}
			for i, list := 0, v.list(); i < len(*list); i++ {
				r.line, r.stack[r.base+slot] = line, (*list)[i]
				r.step(weight)
				if v := body(r); r.returning {
					return v
				}
			}
			return value{}
		}
	case revision.ScriptOperationReturn:
		operand := operands[0]
		return func(r *interpreter) value {
			v := operand(r)
			r.returning = true
			return v
		}
	case revision.ScriptOperationBinary:
		if operation := revision.BinaryOperation(n.Bits); operation >= revision.BinaryOperationAnd {
			left, right, decided := operands[0], operands[1], uint64(bit(operation == revision.BinaryOperationOr))
			return func(r *interpreter) value {
				if v := left(r); r.returning || v.bits == decided {
					return v
				}
				return right(r)
			}
		}
	default:
	}
	return nil
}

// eager makes a node that needs all its operands. If one may return, they are first computed into slots of their own,
// so that no operation has to ask.
func (c *scriptCompiler) eager(n *revision.ScriptNode, operands []code, returns bool) code {
	if !returns {
		return c.operation(n, operands)
	}
	first, kept := c.function.slots, make([]code, len(operands))
	c.function.slots += len(operands)
	for i := range kept {
		kept[i] = local(first + i)
	}
	operation := c.operation(n, kept)
	if operation == nil {
		return nil
	}
	return func(r *interpreter) value {
		for i, operand := range operands {
			v := operand(r)
			if r.returning {
				return v
			}
			r.stack[r.base+first+i] = v
		}
		return operation(r)
	}
}

func local(slot int) code { return func(r *interpreter) value { return r.stack[r.base+slot] } }

// operation returns nil for a node that is not valid.
func (c *scriptCompiler) operation(n *revision.ScriptNode, operands []code) code {
	line, slot := n.Line, int(n.Bits)
	var a code
	if len(operands) > 0 {
		a = operands[0]
	}
	switch n.Operation {
	case revision.ScriptOperationConstant:
		constant := value{bits: n.Bits}
		if n.Kind == datatype.KindString {
			constant = textValue(n.Text)
		}
		return func(*interpreter) value { return constant }
	case revision.ScriptOperationNone:
		return func(*interpreter) value { return noValue }
	case revision.ScriptOperationSome:
		return func(r *interpreter) value { return a(r).some() }
	case revision.ScriptOperationList:
		return func(r *interpreter) value {
			r.line = line
			list := r.newList(len(operands))
			for _, operand := range operands {
				*list = append(*list, operand(r))
			}
			return value{ref: list}
		}
	case revision.ScriptOperationJoin:
		return joined(operands, line)
	case revision.ScriptOperationLocal:
		return local(slot)
	case revision.ScriptOperationAssign:
		return func(r *interpreter) value {
			v := a(r) // it may move the stack
			r.stack[r.base+slot] = v
			return value{}
		}
	case revision.ScriptOperationUnwrap:
		return func(r *interpreter) value {
			v := a(r)
			if v.isNone() {
				return value{}
			}
			if v.isAbsent() {
				v.bits--
			}
			r.stack[r.base+slot] = v
			return value{bits: 1}
		}
	case revision.ScriptOperationCall, revision.ScriptOperationGlobal:
		return c.call(n, operands)
	case revision.ScriptOperationMethod:
		return c.method(n, operands)
	case revision.ScriptOperationNegate:
		if isFloat(n.Kind) {
			return func(r *interpreter) value { return floatValue(-a(r).float()) }
		}
		return binaryOf(revision.BinaryOperationSubtract, n.Kind, line, func(*interpreter) value { return value{} }, a)
	case revision.ScriptOperationNot:
		return func(r *interpreter) value { return value{bits: a(r).bits ^ 1} }
	case revision.ScriptOperationBinary:
		return binaryOf(revision.BinaryOperation(n.Bits), n.Kind, line, a, operands[1])
	default:
		return nil
	}
}

func joined(operands []code, line uint32) code {
	return func(r *interpreter) value {
		var few [4]string
		texts, bytes := few[:0], 0
		for _, operand := range operands {
			text := operand(r).text()
			texts, bytes = append(texts, text), bytes+len(text)
		}
		r.line = line
		r.newText(bytes)
		return textValue(strings.Join(texts, ""))
	}
}

func (c *scriptCompiler) call(n *revision.ScriptNode, operands []code) code {
	if n.Bits >= uint64(len(c.functions)) || len(operands) > int(c.Functions[n.Bits].Slots) {
		return nil
	}
	index, called, line := uint32(n.Bits), &c.functions[n.Bits], n.Line
	call := func(r *interpreter) value {
		base := r.reserve(called)
		for i, operand := range operands {
			v := operand(r) // it may move the stack
			r.stack[base+i] = v
		}
		r.line = line
		return r.enter(called, base)
	}
	if n.Operation == revision.ScriptOperationCall {
		return call
	}
	return func(r *interpreter) value {
		if r.globals[index] == nil {
			computed := call(r)
			r.globals[index], r.defined = &computed, append(r.defined, index)
		}
		return *r.globals[index]
	}
}

func (c *scriptCompiler) method(n *revision.ScriptNode, operands []code) code {
	if n.Bits >= uint64(len(method.All)) || len(operands) != len(method.All[n.Bits].Parameters) {
		return nil
	}
	id := method.ID(n.Bits)
	literal := len(operands) > 0 && c.Nodes[n.Operands[len(operands)-1]].Operation == revision.ScriptOperationConstant
	run, line := method.Make(methods{n.Kind, "UDF '" + c.Name + "': " + method.All[id].Name + " failed: ", literal}, id), n.Line
	c.clock = c.clock || id == method.FunctionNow
	padded := slices.Concat(operands, make([]code, 3))
	first, second, third := padded[0], padded[1], padded[2]
	return func(r *interpreter) value {
		var x, y, z value
		if first != nil {
			x = first(r)
		}
		if second != nil {
			y = second(r)
		}
		if third != nil {
			z = third(r)
		}
		r.line = line
		return run(r, x, y, z)
	}
}

func binaryOf(operation revision.BinaryOperation, kind datatype.Kind, line uint32, a, b code) code {
	switch {
	case operation == revision.BinaryOperationEqual || operation == revision.BinaryOperationNotEqual:
		wanted := operation == revision.BinaryOperationEqual
		return func(r *interpreter) value { return truthValue(r.equal(kind, a(r), b(r)) == wanted) }
	case kind == datatype.KindF32:
		return floatOperation[float32](operation, a, b)
	case kind == datatype.KindF64:
		return floatOperation[float64](operation, a, b)
	case numeric(kind) > datatype.KindI64:
		return nil
	}
	return integerOperations[numeric(kind)](operation, line, a, b)
}

var integerOperations = [...]func(revision.BinaryOperation, uint32, code, code) code{
	integerOperation[uint8], integerOperation[int8], integerOperation[uint16], integerOperation[int16],
	integerOperation[uint32], integerOperation[int32], integerOperation[uint64], integerOperation[int64],
}

func integerOperation[T integer](operation revision.BinaryOperation, line uint32, a, b code) code {
	switch operation {
	case revision.BinaryOperationAdd:
		return func(r *interpreter) value { return value{bits: uint64(T(a(r).bits + b(r).bits))} }
	case revision.BinaryOperationSubtract:
		return func(r *interpreter) value { return value{bits: uint64(T(a(r).bits - b(r).bits))} }
	case revision.BinaryOperationMultiply:
		return func(r *interpreter) value { return value{bits: uint64(T(a(r).bits * b(r).bits))} }
	case revision.BinaryOperationDivide, revision.BinaryOperationRemainder:
		return func(r *interpreter) value {
			x, y := T(a(r).bits), T(b(r).bits)
			if y == 0 {
				r.line = line
				r.trap("division by zero")
			}
			if operation == revision.BinaryOperationDivide {
				return value{bits: uint64(x / y)}
			}
			return value{bits: uint64(x % y)}
		}
	default:
	}
	// The bit of each outcome of cmp.Compare, from less on.
	outcomes := map[revision.BinaryOperation]uint64{
		revision.BinaryOperationLess: 0b001, revision.BinaryOperationLessOrEqual: 0b011,
		revision.BinaryOperationGreater: 0b100, revision.BinaryOperationGreaterOrEqual: 0b110,
	}[operation]
	return func(r *interpreter) value {
		return value{bits: outcomes >> (cmp.Compare(T(a(r).bits), T(b(r).bits)) + 1) & 1}
	}
}

// floatOperation computes in float64. Rounding that result gives the same as computing in float32.
func floatOperation[T float](operation revision.BinaryOperation, a, b code) code {
	switch operation {
	case revision.BinaryOperationAdd:
		return func(r *interpreter) value { return floatValue(float64(T(a(r).float() + b(r).float()))) }
	case revision.BinaryOperationSubtract:
		return func(r *interpreter) value { return floatValue(float64(T(a(r).float() - b(r).float()))) }
	case revision.BinaryOperationMultiply:
		return func(r *interpreter) value { return floatValue(float64(T(a(r).float() * b(r).float()))) }
	case revision.BinaryOperationDivide:
		return func(r *interpreter) value { return floatValue(float64(T(a(r).float() / b(r).float()))) }
	case revision.BinaryOperationRemainder:
		return func(r *interpreter) value {
			x, y := a(r).float(), b(r).float()
			_, above := math.Frexp(x)
			_, below := math.Frexp(y)
			r.step(max(0, above-below)) // math.Mod takes a round for each bit
			return floatValue(math.Mod(x, y))
		}
	case revision.BinaryOperationLess:
		return func(r *interpreter) value { return truthValue(a(r).float() < b(r).float()) }
	case revision.BinaryOperationLessOrEqual:
		return func(r *interpreter) value { return truthValue(a(r).float() <= b(r).float()) }
	case revision.BinaryOperationGreater:
		return func(r *interpreter) value { return truthValue(a(r).float() > b(r).float()) }
	default:
		return func(r *interpreter) value { return truthValue(a(r).float() >= b(r).float()) }
	}
}
