package check

import (
	"slices"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/grammar"
)

// constantComparisons finds the tests of literals alone, which "First Name" = 'Ann' is.
func constantComparisons(m model.Model) (warnings []error) {
	model.Expressions(m, func(path string, whole model.Expression) {
		model.WalkExpression(path, whole, func(path string, e model.Expression) bool {
			if operands := grammar.Compared(e); len(operands) > 0 && !slices.ContainsFunc(operands, isComputed) {
				warnings = append(warnings, &failure.ConstantComparison{Place: failure.AtPath(path)})
			}
			return true
		})
	})
	return warnings
}

func isComputed(e model.Expression) bool {
	switch e := e.(type) {
	case *model.IntegerLiteral, *model.FloatLiteral, *model.StringLiteral, *model.BoolLiteral, *model.NullLiteral:
		return false
	case *model.Unary:
		return isComputed(e.Operand)
	}
	return true
}
