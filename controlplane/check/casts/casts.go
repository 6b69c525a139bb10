package casts

import (
	"nervix/controlplane/planner"
	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/clause"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/program"
)

// Failing returns a warning for each such cast of a model, with its path.
func Failing(m model.Model) (warnings []*failure.FailingCast) {
	model.Expressions(m, func(path string, whole model.Expression) {
		model.WalkExpression(path, whole, func(path string, e model.Expression) bool {
			cast, is := e.(*model.Cast)
			if !is || !constant(cast) {
				return true
			}
			if failed := compute(cast); failed != nil {
				warning := &failure.FailingCast{Type: failed.Type, Place: failure.AtPath(path)}
				if failed.Type == datatype.KindDatetime.String() {
					warning.Advice = "an instant has a date, a time and an offset, as in '2026-03-01T00:00:00Z'; parse_time reads other spellings"
				}
				warnings = append(warnings, warning)
			}
			return false
		})
	})
	return warnings
}

// constant reports whether an expression has only literals and operators.
func constant(e model.Expression) bool {
	switch e := e.(type) {
	case *model.IntegerLiteral, *model.FloatLiteral, *model.StringLiteral, *model.BoolLiteral:
		return true
	case *model.Cast:
		return constant(e.Operand)
	case *model.Unary:
		return constant(e.Operand)
	case *model.Binary:
		return constant(e.Left) && constant(e.Right)
	}
	return false
}

// compute returns the failure of a cast; nil if it gives a value, or has a fault of another kind.
func compute(cast *model.Cast) *failure.CastFailed {
	typed := typing.Check(&violation.Report{}, &typing.Environment{Clause: clause.RouteSet}, "", cast)
	if typed == nil {
		return nil
	}
	values, err := program.CompileValues("a constant", planner.Constant(typed), program.Schemas{}, program.OperationSet)
	if err != nil {
		return nil
	}
	result, err := values.Run(&program.Machine{}, &program.Frame{Rows: 1})
	if err != nil || len(result.Errors) == 0 {
		return nil
	}
	failed, _ := result.Errors[0].Failure.(*failure.CastFailed)
	return failed
}
