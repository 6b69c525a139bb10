package check

import (
	"fmt"
	"slices"
	"strings"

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

// fractions finds the calls of approx_percentile that seem to count from 0 to 1, as other systems do.
func fractions(m *model.WindowProcessor) (warnings []error) {
	model.Expressions(m, func(path string, whole model.Expression) {
		model.WalkExpression(path, whole, func(path string, e model.Expression) bool {
			call, is := e.(*model.Call)
			if !is || len(call.Arguments) != 2 || !strings.EqualFold(call.Function, "approx_percentile") {
				return true
			}
			if percent, is := call.Arguments[1].(*model.FloatLiteral); is && percent.Value > 0 && percent.Value < 1 {
				warnings = append(warnings, &failure.OutOfRange{
					Subject: "approx_percentile", Place: failure.AtPath(path + ".arguments[1]"),
					Requirement: fmt.Sprintf("counts from 0 to 100, so %g gives almost the smallest value; did you mean %.12g?", percent.Value, 100*percent.Value),
				})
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
