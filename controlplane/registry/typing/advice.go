package typing

import (
	"nervix/generated/datatype"
	"nervix/generated/model"
)

// People follow a help without a second look. So none proposes a cast that cuts a fraction, counts nanoseconds or
// compares numbers as texts.

// castAdvice tells how a value gets the type that its place expects.
func castAdvice(expected, found datatype.Type) string {
	switch {
	case IsDocument(expected) || IsDocument(found):
		return documentAdvice(expected, found)
	case IsCollection(expected) || IsCollection(found):
		return ""
	case IsInteger(expected) && IsNumeric(found) && !IsInteger(found):
		return TypeText(expected) + " has no fractions; use " + TypeText(found) + " in its place"
	case expected.Kind == datatype.KindDatetime && IsNumeric(found):
		return "from_epoch(n) makes an instant of seconds since 1970"
	case IsNumeric(expected) && found.Kind == datatype.KindDatetime:
		return "to_epoch(t) gives the seconds since 1970"
	case isBool(expected) && IsNumeric(found):
		return "compare the number, as in n != 0"
	case isBool(expected) && found.Kind == datatype.KindDatetime, expected.Kind == datatype.KindDatetime && isBool(found):
		return ""
	}
	return "convert it with AS " + TypeText(expected)
}

// Wider returns the type in which two different numeric types meet.
func Wider(a, b datatype.Type) datatype.Type {
	if IsInteger(a) && IsInteger(b) {
		return Scalar(datatype.KindI64)
	}
	return Scalar(datatype.KindF64)
}

// operandAdvice tells which side of an operator to convert; empty where the advice for the right side holds.
func operandAdvice(e *model.Binary, left, right Expression) string {
	l, r := left.Facts().Type, right.Facts().Type
	_, leftLiteral := literals(left)
	_, rightLiteral := literals(right)
	switch {
	case l.Kind == datatype.KindString && (IsNumeric(r) || r.Kind == datatype.KindDatetime):
		advice := "convert the text with AS " + TypeText(r)
		if rightLiteral && (e.Operator == model.BinaryOperatorEqual || e.Operator == model.BinaryOperatorNotEqual) {
			advice += ", or write the number in quotes to compare texts"
		}
		return advice
	case !IsNumeric(l) || !IsNumeric(r), leftLiteral || rightLiteral: // the advice for a literal names the number
		return ""
	}
	wider, advice := Wider(l, r), ""
	if !l.Equal(&wider) {
		advice = castOf(e.Left, "the left side", wider)
	}
	if !r.Equal(&wider) {
		if advice != "" {
			advice += " and "
		}
		advice += castOf(e.Right, "the right side", wider)
	}
	return "write " + advice
}

// castOf spells the cast of a field, or of a side that is none.
func castOf(e model.Expression, side string, to datatype.Type) string {
	field, is := e.(*model.FieldReference)
	switch {
	case !is || field.Scope == model.ScopeRelayState:
		return "(" + side + ") AS " + TypeText(to)
	case field.Scope == model.ScopeBare:
		return field.Field + " AS " + TypeText(to)
	}
	return scopeText(field.Scope) + "." + field.Field + " AS " + TypeText(to)
}
