package script

import (
	"slices"
	"strconv"

	"nervix/generated/revision"
	"nervix/grammar/roto"
)

// Bounds of the tree. It is deeper than the text, because one construct may become several nodes.
const (
	maximumNodes = 30000
	maximumDepth = 4 * roto.MaximumDepth
)

// body checks one item and emits its nodes.
type body struct {
	*compiler
	index  int
	item   *roto.Item
	result *term
	// scope has the variables that can be named, the innermost last.
	scope []variable
	slots uint32
	// pending completes what depends on types that later uses may still decide.
	pending []func()
}

type variable struct {
	name string
	slot uint64
	is   *term
}

// value is a checked expression.
type value struct {
	node uint32
	is   *term
	// leaves tells that it always leaves the function, so that it fits any type.
	leaves bool
}

func (b *body) bind(name string, is *term) (slot uint64) {
	b.scope = append(b.scope, variable{name, uint64(b.slots), is})
	b.slots++
	return uint64(b.slots - 1)
}

func (b *body) variable(name string) *variable {
	for i := len(b.scope) - 1; i >= 0; i-- {
		if b.scope[i].name == name {
			return &b.scope[i]
		}
	}
	return nil
}

// closeScope is deferred with the length that the scope had.
func (b *body) closeScope(length int) { b.scope = b.scope[:length] }

// emit adds a node. It leaves if an operand does, which who emits a branch corrects.
func (b *body) emit(at *roto.Node, operation revision.ScriptOperation, bits uint64, is *term, operands ...value) value {
	made, depth := value{node: uint32(len(b.script.Nodes)), is: is}, 0
	node := revision.ScriptNode{Operation: operation, Line: uint32(b.line(at.Word)), Bits: bits}
	for _, operand := range operands {
		node.Operands, depth = append(node.Operands, operand.node), max(depth, b.depths[operand.node])
		made.leaves = made.leaves || operand.leaves
	}
	b.script.Nodes, b.depths = append(b.script.Nodes, node), append(b.depths, depth+1)
	switch {
	case len(b.script.Nodes) > maximumNodes:
		fail(at.Word, "the code has more than "+strconv.Itoa(maximumNodes)+" operations", "")
	case depth >= maximumDepth:
		fail(at.Word, "the code nests too deep", "give a part a name with let")
	}
	return made
}

// later changes a node once the types of the item are settled.
func (b *body) later(v value, finish func(node *revision.ScriptNode)) value {
	b.pending = append(b.pending, func() { finish(&b.script.Nodes[v.node]) })
	return v
}

func (b *body) require(at *roto.Node, v value, wanted *term) value {
	for at.Kind == roto.Block {
		at = at.Parts[len(at.Parts)-1]
	}
	if v.is.deeperThan(roto.MaximumDepth) { // unify walks down a type
		fail(at.Span, "the type of this value nests deeper than "+strconv.Itoa(roto.MaximumDepth)+" levels", "")
	}
	if !unify(v.is, wanted) {
		fail(at.Span, "expected "+wanted.String()+", found "+v.is.String(), "")
	}
	return v
}

func (b *body) expect(n *roto.Node, wanted *term) value { return b.require(n, b.check(n), wanted) }

func (b *body) nothing(at *roto.Node) value {
	return b.emit(at, revision.ScriptOperationConstant, 0, unit)
}

func (b *body) check(n *roto.Node) value {
	switch n.Kind {
	case roto.Integer, roto.Float, roto.Truth, roto.Char, roto.String:
		return b.literal(n)
	case roto.Format:
		return b.format(n)
	case roto.List:
		element, elements := unknown(anything), make([]value, len(n.Parts))
		for i, part := range n.Parts {
			elements[i] = b.expect(part, element)
		}
		return b.emit(n, revision.ScriptOperationList, 0, of(list, element), elements...)
	case roto.Variable:
		return b.read(n)
	case roto.Call:
		return b.call(n)
	case roto.Method:
		return b.method(n)
	case roto.Unary:
		return b.unary(n)
	case roto.Binary:
		return b.binary(n)
	case roto.Try:
		return b.try(n)
	case roto.Block:
		return b.block(n)
	case roto.Let, roto.Assign:
		return b.assign(n)
	case roto.If:
		return b.conditional(n)
	case roto.While, roto.For:
		return b.loop(n)
	case roto.Match:
		return b.match(n)
	case roto.Return, roto.Verdict:
		return b.leave(n)
	case roto.Unit, roto.Arm:
	}
	return b.nothing(n)
}

func (b *body) read(n *roto.Node) value {
	if n.Text == "None" {
		return b.emit(n, revision.ScriptOperationNone, 0, of(option, unknown(anything)))
	}
	if found := b.variable(n.Text); found != nil {
		return b.emit(n, revision.ScriptOperationLocal, found.slot, found.is)
	}
	i, declared := b.declared[n.Text]
	switch {
	case !declared:
		lacking(roto.Name{Span: n.Word, Text: n.Text}, "variable", b.names(roto.Constant))
	case b.items[i].Kind != roto.Constant:
		fail(n.Word, "a function needs brackets: "+n.Text+"()", "")
	case b.item.Kind == roto.Constant && i >= b.index:
		fail(n.Word, "a constant can use only those above it", "")
	}
	return b.emit(n, revision.ScriptOperationGlobal, uint64(i), b.signatures[i][0])
}

// names lists the items of a kind, and with the constants the variables.
func (b *body) names(kind roto.ItemKind) (names []string) {
	for _, item := range b.items {
		if item.Kind == kind {
			names = append(names, item.Name.Text)
		}
	}
	for _, known := range b.scope {
		if kind == roto.Constant && known.name != "" {
			names = append(names, known.name)
		}
	}
	return names
}

func (b *body) assign(n *roto.Node) value {
	if n.Kind == roto.Let {
		is := unknown(anything)
		if n.Type != nil {
			is = written(n.Type, nil)
		}
		assigned := b.expect(n.Parts[0], is)
		return b.emit(n, revision.ScriptOperationAssign, b.bind(n.Text, is), unit, assigned)
	}
	found := b.variable(n.Text)
	if found == nil {
		fail(n.Word, "'"+n.Text+"' is no variable", "declare it with let")
	}
	target := *found
	return b.emit(n, revision.ScriptOperationAssign, target.slot, unit, b.expect(n.Parts[0], target.is))
}

func (b *body) block(n *roto.Node) value {
	defer b.closeScope(len(b.scope))
	parts := make([]value, len(n.Parts))
	for i, part := range n.Parts {
		parts[i] = b.check(part)
	}
	whole := parts[len(parts)-1]
	if len(parts) > 1 {
		whole = b.emit(n, revision.ScriptOperationSequence, 0, whole.is, parts...)
	}
	if whole.leaves {
		whole.is = unknown(anything)
	}
	return whole
}

// branch emits a choice between two values of one type.
func (b *body) branch(at *roto.Node, condition, yes, no value) value {
	made := b.emit(at, revision.ScriptOperationIf, 0, yes.is, condition, yes, no)
	made.leaves = condition.leaves || yes.leaves && no.leaves
	return made
}

func (b *body) conditional(n *roto.Node) value {
	condition, yes := b.expect(n.Parts[0], boolean), b.check(n.Parts[1])
	if len(n.Parts) > 2 {
		return b.branch(n, condition, yes, b.expect(n.Parts[2], yes.is))
	}
	if !unify(yes.is, unit) {
		fail(n.Word, "an if with a value needs an else", "")
	}
	return b.branch(n, condition, yes, b.nothing(n))
}

func (b *body) loop(n *roto.Node) value {
	defer b.closeScope(len(b.scope))
	operation, slot, head := revision.ScriptOperationWhile, uint64(0), value{}
	if n.Kind == roto.While {
		head = b.expect(n.Parts[0], boolean)
	} else {
		element := unknown(anything)
		head = b.expect(n.Parts[0], of(list, element))
		operation, slot = revision.ScriptOperationFor, b.bind(n.Text, element)
	}
	made := b.emit(n, operation, slot, unit, head, b.check(n.Parts[1]))
	made.leaves = head.leaves
	return made
}

// match becomes a chain of conditionals over a variable without a name.
func (b *body) match(n *roto.Node) value {
	defer b.closeScope(len(b.scope))
	content, result := unknown(anything), unknown(anything)
	matched := b.expect(n.Parts[0], of(option, content))
	slot := b.bind("", matched.is)
	kept := b.emit(n, revision.ScriptOperationAssign, slot, unit, matched)
	var arms [][2]value
	some, none := false, false
	for _, arm := range n.Parts[1:] {
		if arm.Parts[1].Kind == roto.Unit {
			some, none = some || arm.Text != "None", none || arm.Text != "Some"
		}
		arms = append(arms, b.arm(arm, slot, content, result))
	}
	if !some || !none {
		fail(n.Word, "the match must have an arm for both Some and None", "")
	}
	chain := value{b.nothing(n).node, result, true} // never reached
	for _, arm := range slices.Backward(arms) {
		chain = b.branch(n, arm[0], arm[1], chain)
	}
	return b.emit(n, revision.ScriptOperationSequence, 0, result, kept, chain)
}

// arm returns the condition and the value of an arm.
func (b *body) arm(n *roto.Node, matched uint64, content, result *term) [2]value {
	defer b.closeScope(len(b.scope))
	var condition value
	if n.Text == "_" {
		condition = b.emit(n, revision.ScriptOperationConstant, 1, boolean)
	} else {
		operand := b.emit(n, revision.ScriptOperationLocal, matched, nil)
		condition = b.emit(n, revision.ScriptOperationUnwrap, b.bind(n.Parts[0].Text, content), boolean, operand)
	}
	if n.Text == "None" {
		condition = b.emit(n, revision.ScriptOperationNot, 0, boolean, condition)
	}
	if guard := n.Parts[1]; guard.Kind != roto.Unit {
		condition = b.emit(n, revision.ScriptOperationBinary, uint64(revision.BinaryOperationAnd), boolean, condition, b.expect(guard, boolean))
		condition.leaves = false
	}
	return [2]value{condition, b.expect(n.Parts[2], result)}
}

func (b *body) try(n *roto.Node) value {
	defer b.closeScope(len(b.scope))
	content := unknown(anything)
	operand := b.expect(n.Parts[0], of(option, content))
	if b.item.Kind != roto.Function || b.result.name != option {
		fail(n.Word, "? needs a function that returns an option", "use match")
	}
	slot := b.bind("", content)
	return b.branch(n, b.emit(n, revision.ScriptOperationUnwrap, slot, boolean, operand), b.emit(n, revision.ScriptOperationLocal, slot, content),
		b.emit(n, revision.ScriptOperationReturn, 0, nil, b.emit(n, revision.ScriptOperationNone, 0, nil)))
}

func (b *body) leave(n *roto.Node) value {
	var returned value
	switch {
	case n.Kind == roto.Return && b.item.Kind == roto.Function:
		returned = b.expect(n.Parts[0], b.result)
	case n.Kind == roto.Return:
		fail(n.Word, "return can stand only in a function", "")
	case b.item.Kind == roto.Test:
		returned = b.emit(n, revision.ScriptOperationConstant, bit(n.Text == "accept"), boolean)
	default:
		fail(n.Word, n.Text+" can stand only in a test", "")
	}
	made := b.emit(n, revision.ScriptOperationReturn, 0, unknown(anything), returned)
	made.leaves = true
	return made
}

func bit(condition bool) uint64 {
	if condition {
		return 1
	}
	return 0
}
