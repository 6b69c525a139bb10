package check

import (
	"fmt"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
)

// keyParts is what the key of a table is computed from, in the terms of the window whose results it gets.
type keyParts struct {
	groups        []string
	rank, version bool
	// other is anything else that may differ between the groups of a window.
	other bool
	// traced are the assignments that were followed.
	traced []int
}

// keyWarning tells of a conflict key under which a table cannot be equal to the results. One grouped field may follow from
// another, and a condition may leave a single group, so it is silent about those.
func (v *versions) keyWarning(conflict *model.Conflict, values []model.ColumnValue) *failure.ChangingResults {
	if !v.direct || conflict == nil || len(conflict.Columns) == 0 || conflict.Delete != nil || len(v.window.Groups) == 0 {
		return nil
	}
	var key keyParts
	for _, value := range values {
		if slices.Contains(conflict.Columns, value.Column) {
			v.trace(&key, value.Value, v.set)
		}
	}
	ranking, groups := v.ranking, v.window.Groups
	if ranking == nil {
		ranking = &model.Ranking{}
	}
	warning := &failure.ChangingResults{Place: failure.AtPath("sink.conflict")}
	switch {
	case key.rank || key.other:
		return nil
	case len(key.groups) == len(groups) && ranking.Limit > 0 && !key.version:
		warning.Effect = fmt.Sprintf("under this key a group stays in the table when it drops out of the first %d", ranking.Limit)
		warning.Advice = "use the field of RANK AS in the key, in place of " + strings.Join(groups, ", ")
	case len(key.groups) == 0 && ranking.Limit != 1 && len(v.tested)+len(conditions(v.window, "")) == 0:
		warning.Effect, warning.Advice = "this key is the same for all its groups, so the table keeps only one of them", "add "+strings.Join(groups, ", ")+" to the key"
		if ranking.Limit > 0 {
			warning.Advice = "add the field of RANK AS to the key"
		}
	default:
		return nil
	}
	return warning
}

// trace adds what an expression reads, behind some assignments of the route.
func (v *versions) trace(key *keyParts, e model.Expression, set []model.Assignment) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		switch part := part.(type) {
		case *model.Call:
			if called, aggregates := function.LookupAggregate(part.Function); aggregates {
				key.version = key.version || called.ID == function.WindowVersion
				bound := !v.window.All && (called.ID == function.WindowStart || called.ID == function.WindowEnd)
				key.other = key.other || !bound && called.ID != function.WindowVersion
			} else if called, known := function.Lookup(part.Function); !known || called.Volatility != function.Immutable {
				key.other = true
			}
		case *model.FieldReference:
			v.traceField(key, part, set)
		}
		return !key.other
	})
}

func (v *versions) traceField(key *keyParts, field *model.FieldReference, set []model.Assignment) {
	// The input of the emitter, which comes behind all assignments, is the output of the route.
	built := field.Scope != model.ScopeInput || len(set) == len(v.set)
	if field.Scope == model.ScopeBranch || field.Scope == model.ScopeRelayState {
		key.other = true
		return
	}
	for i, assignment := range slices.Backward(set) {
		if built && assignment.Target == field.Field {
			if !slices.Contains(key.traced, i) {
				key.traced = append(key.traced, i)
				v.trace(key, assignment.Value, set[:i])
			}
			return
		}
	}
	switch {
	case built && v.ranking != nil && v.ranking.Field == field.Field:
		key.rank = true
	case !slices.Contains(v.window.Groups, field.Field):
		key.other = true
	case !slices.Contains(key.groups, field.Field):
		key.groups = append(key.groups, field.Field)
	}
}
