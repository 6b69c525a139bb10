package script

import (
	"math"
	"strconv"
	"strings"
	"unicode/utf8"

	"nervix/generated/datatype"
	"nervix/generated/method"
	"nervix/generated/revision"
	"nervix/grammar/roto"
)

func (b *body) literal(n *roto.Node) value {
	switch n.Kind {
	case roto.Truth:
		return b.emit(n, revision.ScriptOperationConstant, bit(n.Text == "true"), boolean)
	case roto.Char:
		r, _ := utf8.DecodeRuneInString(n.Text)
		return b.emit(n, revision.ScriptOperationConstant, uint64(r), character)
	case roto.String:
		return b.later(b.emit(n, revision.ScriptOperationConstant, 0, text), func(node *revision.ScriptNode) {
			node.Kind, node.Text = datatype.KindString, n.Text
		})
	default:
	}
	made := b.emit(n, revision.ScriptOperationConstant, 0, unknown(integers))
	if n.Kind == roto.Float {
		made.is.class = floats
	}
	if n.Type != nil {
		b.require(n, made, written(n.Type, nil))
	}
	return b.later(made, func(node *revision.ScriptNode) {
		is, fits := made.is.settled(), false
		node.Kind, _ = is.kind()
		if node.Bits, fits = number(n.Text, is.name); !fits {
			fail(n.Span, "the number does not fit "+is.name, "")
		}
	})
}

// number returns the bits of a literal in a number type.
func number(digits, name string) (_ uint64, fits bool) {
	size, _ := strconv.Atoi(name[1:])
	base := 10
	if strings.Contains(digits, "0x") {
		digits, base = strings.Replace(digits, "0x", "", 1), 16
	}
	switch name[0] {
	case 'f':
		parsed, err := strconv.ParseFloat(digits, size)
		return math.Float64bits(parsed), err == nil
	case 'i':
		parsed, err := strconv.ParseInt(digits, base, size)
		return uint64(parsed), err == nil
	}
	parsed, err := strconv.ParseUint(digits, base, size)
	return parsed, err == nil
}

func (b *body) format(n *roto.Node) value {
	texts := make([]value, len(n.Parts))
	for i, part := range n.Parts {
		shown := b.check(part)
		texts[i] = b.later(b.emit(part, revision.ScriptOperationMethod, 0, text, shown), func(node *revision.ScriptNode) {
			is := shown.is.settled()
			found, _ := methodOf(is, "to_string")
			if found == nil {
				fail(part.Span, is.String()+" cannot stand in a text", "")
			}
			node.Bits = uint64(found.ID)
			node.Kind, _ = is.kind()
		})
	}
	return b.emit(n, revision.ScriptOperationJoin, 0, text, texts...)
}

func (b *body) unary(n *roto.Node) value {
	if n.Text == "!" {
		return b.emit(n, revision.ScriptOperationNot, 0, boolean, b.expect(n.Parts[0], boolean))
	}
	operand := b.check(n.Parts[0])
	return b.later(b.emit(n, revision.ScriptOperationNegate, 0, operand.is, operand), func(node *revision.ScriptNode) {
		is := operand.is.settled()
		if is.classOf() == others || is.name[0] == 'u' {
			undefined(n, is)
		}
		node.Kind, _ = is.kind()
	})
}

var operations = map[string]revision.BinaryOperation{
	"+": revision.BinaryOperationAdd, "-": revision.BinaryOperationSubtract, "*": revision.BinaryOperationMultiply,
	"/": revision.BinaryOperationDivide, "%": revision.BinaryOperationRemainder,
	"==": revision.BinaryOperationEqual, "!=": revision.BinaryOperationNotEqual,
	"<": revision.BinaryOperationLess, "<=": revision.BinaryOperationLessOrEqual,
	">": revision.BinaryOperationGreater, ">=": revision.BinaryOperationGreaterOrEqual,
	"&&": revision.BinaryOperationAnd, "||": revision.BinaryOperationOr,
}

func (b *body) binary(n *roto.Node) value {
	operation := operations[n.Text]
	if operation >= revision.BinaryOperationAnd {
		left := b.expect(n.Parts[0], boolean)
		made := b.emit(n, revision.ScriptOperationBinary, uint64(operation), boolean, left, b.expect(n.Parts[1], boolean))
		made.leaves = left.leaves
		return made
	}
	left := b.check(n.Parts[0])
	if is := left.is.resolved(); is.name == column {
		undefined(n, is)
	}
	result, arithmetic := boolean, operation <= revision.BinaryOperationRemainder
	if arithmetic {
		result = left.is
	}
	made := b.emit(n, revision.ScriptOperationBinary, uint64(operation), result, left, b.expect(n.Parts[1], left.is))
	return b.later(made, func(node *revision.ScriptNode) {
		is := left.is.settled()
		kind, comparable := content(is)
		switch node.Kind = kind; {
		case n.Text == "+" && is.name == text.name:
			node.Operation, node.Bits = revision.ScriptOperationJoin, 0
		case n.Text == "+" && is.name == list:
			node.Operation, node.Bits = revision.ScriptOperationMethod, uint64(method.ListConcat)
		case is.classOf() != others:
		case arithmetic, !comparable:
			undefined(n, is)
		case n.Text != "==" && n.Text != "!=" && is.name != character.name && is.name != "Timestamp":
			undefined(n, is)
		}
	})
}

// content returns the scalar that a type is, or holds in options and lists. Only such types can be compared.
func content(t *term) (_ datatype.Kind, comparable bool) {
	for t = t.settled(); t.name == option || t.name == list; {
		t = t.of.settled()
	}
	return t.kind()
}

func undefined(n *roto.Node, is *term) {
	advice := ""
	if is.name == column {
		advice = "a column has methods, such as add, add_s and lt_s"
	}
	fail(n.Word, "operator "+n.Text+" is not defined for "+is.String(), advice)
}
