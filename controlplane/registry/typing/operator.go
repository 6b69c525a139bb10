package typing

import (
	"slices"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// The operators of this file become calls of functions that have no name, so that their operands are computed once.

// VisitTryCast types a cast that gives null where it fails.
func (v *visitor) VisitTryCast(e *model.TryCast) Expression {
	cast, is := v.VisitCast(&model.Cast{Operand: e.Operand, Target: e.Target}).(*Cast)
	if !is {
		return nil
	}
	cast.Try, cast.value.Nullable = true, true
	return cast
}

// VisitIn types a test for one of several values.
func (v *visitor) VisitIn(e *model.In) Expression {
	operands := []Expression{v.check(v.path+".operand", e.Operand)}
	for i, item := range e.Items {
		operands = append(operands, v.check(indexed(v.path, "items", i), item))
	}
	return v.test(function.In, "IN", comparable, operands, e.Negated)
}

// VisitBetween types a test for a range.
func (v *visitor) VisitBetween(e *model.Between) Expression {
	operands := []Expression{v.check(v.path+".operand", e.Operand), v.check(v.path+".low", e.Low), v.check(v.path+".high", e.High)}
	return v.test(function.Between, "BETWEEN", ordered, operands, e.Negated)
}

// distinction types IS DISTINCT FROM, on whose right side NULL takes the type of the left.
func (v *visitor) distinction(e *model.Binary) Expression {
	operands := []Expression{v.check(v.path+".left", e.Left), nil}
	if _, null := e.Right.(*model.NullLiteral); !null {
		operands[1] = v.check(v.path+".right", e.Right)
	} else if operands[0] != nil {
		operands[1] = Null(operands[0].Facts().Type)
	}
	return v.test(function.IsDistinct, "IS DISTINCT FROM", comparable, operands, e.Operator == model.BinaryOperatorNotDistinct)
}

// test types an operator that gives a truth value for operands of one type.
func (v *visitor) test(id function.ID, text string, accepts func(datatype.Type) bool, operands []Expression, negated bool) Expression {
	if slices.Contains(operands, nil) || !v.alike(operands) {
		return nil
	}
	if kind := operands[0].Facts().Type; !accepts(kind) {
		v.report.Add(v.path, &failure.UnsupportedBinary{Operator: text, Type: TypeText(kind)})
		return nil
	}
	call := operation(id, datatype.KindBool, operands)
	if negated {
		return &Unary{facts: call.facts, Operation: revision.UnaryOperationNot, Operand: call}
	}
	return call
}

// alike gives all operands one type; false after recording a violation.
func (v *visitor) alike(operands []Expression) bool {
	common := commonType(operands...)
	for i, operand := range operands {
		fitted, refused := fit(operand, common)
		if refused == nil {
			operands[i] = fitted
			continue
		}
		found := operand.Facts().Type
		switch _, literal := literals(operand); {
		case IsNumeric(common) && IsNumeric(found) && !literal:
			refused.Advice = "give all of them one type with AS " + TypeText(Wider(common, found))
		case common.Kind == datatype.KindString && (IsNumeric(found) || found.Kind == datatype.KindDatetime):
			refused.Advice = "convert the text with AS " + TypeText(found)
		}
		v.report.Add(v.path, refused)
		return false
	}
	return true
}

func (v *visitor) concatenation(e *model.Binary) Expression {
	operands := []Expression{v.check(v.path+".left", e.Left), v.check(v.path+".right", e.Right)}
	if slices.Contains(operands, nil) {
		return nil
	}
	for _, operand := range operands {
		if kind := operand.Facts().Type; kind.Kind != datatype.KindString {
			advice := castAdvice(Scalar(datatype.KindString), kind)
			if isBool(kind) {
				advice = "|| joins texts; conditions are joined by OR"
			}
			v.report.Add(v.path, &failure.UnsupportedBinary{Operator: "||", Type: TypeText(kind), Advice: advice})
			return nil
		}
	}
	return operation(function.Concatenate, datatype.KindString, operands)
}

func operation(id function.ID, result datatype.Kind, operands []Expression) *Call {
	called := function.ByID(id)
	return &Call{facts: facts{combine(called, Scalar(result), operands)}, Function: called, Arguments: operands}
}
